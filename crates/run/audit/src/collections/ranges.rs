//! A set of offsets, stored as ranges.

use super::Table;

/// A first offset, and the offset after the last.
pub type Span = (u64, u64);

/// The number of offsets in all spans.
pub fn length(spans: &[Span]) -> u64 {
    spans.iter().map(|(first, end)| end - first).sum()
}

/// Maps the first offset of each range to its end. No two ranges touch.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Ranges(Table);

impl Ranges {
    /// The offset after the highest one, or 0.
    #[inline]
    pub fn end(&self) -> u64 {
        self.0.last_value().unwrap_or(0)
    }

    #[inline]
    pub fn contains(&self, offset: u64) -> bool {
        offset < self.end() && self.around(offset).is_some()
    }

    fn around(&self, offset: u64) -> Option<Span> {
        self.0.at_or_before((offset, 0)).map(|(key, end)| (key.0, end)).filter(|(_, end)| *end > offset)
    }

    /// The first range that overlaps a span.
    fn first_in(&self, (first, end): Span) -> Option<Span> {
        if first >= end.min(self.end()) {
            return None;
        }
        let next = || self.0.at_or_after((first, 0)).map(|(key, until)| (key.0, until));
        self.around(first).or_else(next).filter(|(from, _)| *from < end)
    }

    /// The parts of a span that are in the set.
    pub fn within(&self, (mut first, end): Span) -> Vec<Span> {
        let mut parts = Vec::new();
        while let Some((from, until)) = self.first_in((first, end)) {
            parts.push((from.max(first), until.min(end)));
            first = until;
        }
        parts
    }

    /// The parts of the spans that are not in the set.
    pub fn missing(&self, spans: &[Span]) -> Vec<Span> {
        let mut parts = Vec::new();
        for &(mut first, end) in spans {
            while first < end {
                let (from, until) = self.first_in((first, end)).unwrap_or((end, end));
                if first < from {
                    parts.push((first, from));
                }
                first = until;
            }
        }
        parts
    }

    pub fn insert(&mut self, (mut first, mut end): Span) {
        if first >= end {
            return;
        }
        if first == self.end()
            && let Some(last) = self.0.last_value_mut()
        {
            *last = end;
            return;
        }
        while let Some((from, until)) = self.first_in((first.saturating_sub(1), end.saturating_add(1))) {
            self.0.remove((from, 0));
            (first, end) = (first.min(from), end.max(until));
        }
        self.0.insert((first, 0), end);
    }

    pub fn extend(&mut self, spans: &[Span]) {
        spans.iter().for_each(|span| self.insert(*span));
    }

    /// Returns the parts of the span that were in the set.
    pub fn remove(&mut self, (first, end): Span) -> Vec<Span> {
        let mut removed = Vec::new();
        while let Some((from, until)) = self.first_in((first, end)) {
            self.0.remove((from, 0));
            if from < first {
                self.0.insert((from, 0), first);
            }
            if end < until {
                self.0.insert((end, 0), until);
            }
            removed.push((from.max(first), until.min(end)));
        }
        removed
    }

    /// Adds one offset. Returns whether it is new.
    pub fn add(&mut self, offset: u64) -> bool {
        let is_new = !self.contains(offset);
        if is_new {
            self.insert((offset, offset + 1));
        }
        is_new
    }

    /// Removes one offset. Returns whether it was in the set.
    #[inline]
    pub fn take(&mut self, offset: u64) -> bool {
        offset < self.end() && !self.remove((offset, offset + 1)).is_empty()
    }

    pub fn bytes_beyond(&self, earlier: &Ranges) -> u64 {
        self.0.bytes_beyond(&earlier.0)
    }
}
