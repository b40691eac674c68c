//! Tells a row of totals from a key that happens to be called "Total": its count is the sum of other rows.

use crate::limits;

/// A row whose label says that it is a total.
pub struct Candidate {
    pub line: u32,
    pub text: String,
    pub key: String,
    pub count: u64,
    sum_above: u64,
}

/// Holds such rows back until all counts are known.
#[derive(Default)]
pub struct Totals {
    candidates: Vec<Candidate>,
    sum: u64,
    rows: u32,
    /// The line of the last row, if its count is the sum of all rows above it.
    sum_line: Option<u32>,
}

impl Totals {
    /// Returns whether there was room to hold the row back.
    pub fn hold(&mut self, line: u32, text: &str, key: &str, count: u64) -> bool {
        let has_room = self.candidates.len() < limits::TOTAL_ROWS_MAX;
        if has_room {
            let text = crate::error::excerpt(text);
            self.candidates.push(Candidate { line, text, key: key.to_owned(), count, sum_above: self.sum });
        }
        has_room
    }

    /// Counts an ordinary row.
    pub fn add(&mut self, line: u32, count: u64) {
        self.sum_line = self.is_sum(count).then_some(line);
        self.sum += count;
        self.rows += 1;
    }

    /// Whether this is the sum of the rows so far, of which there must be at least two.
    pub fn is_sum(&self, count: u64) -> bool {
        self.rows >= 2 && count == self.sum && count > 0
    }

    /// The line of a last row that may be a total although its label does not say so.
    pub fn unlabeled(&self) -> Option<u32> {
        self.sum_line
    }

    /// The rows that were held back, each with whether it is a total.
    pub fn resolve(&mut self) -> Vec<(Candidate, bool)> {
        let mut sum_at_previous = 0;
        let resolve = |candidate: Candidate| {
            let subtotal = candidate.sum_above - std::mem::replace(&mut sum_at_previous, candidate.sum_above);
            // A total is larger than the sum if rows were invalid, or if the export has only the top keys.
            let is_total = self.rows > 0
                && (candidate.count >= self.sum || [candidate.sum_above, subtotal].contains(&candidate.count));
            (candidate, is_total)
        };
        std::mem::take(&mut self.candidates).into_iter().map(resolve).collect()
    }
}
