//! Errors and warnings, with their places in the text.

use std::fmt;

/// Something that is wrong with a figure's text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// From 1.
    pub line: usize,
    /// From 1, in characters.
    pub column: usize,
    pub message: String,
    /// What to write instead.
    pub hint: String,
}

impl fmt::Display for Problem {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "Line {}, column {}: {} {}", self.line, self.column, self.message, self.hint)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Place {
    pub line: usize,
    pub column: usize,
}

impl Place {
    pub const START: Place = Place { line: 1, column: 1 };

    pub fn problem(self, message: impl Into<String>, hint: impl Into<String>) -> Problem {
        // Some of Kafka's messages have no period.
        let message = format!("{}.", message.into().trim_end_matches('.'));
        Problem { line: self.line, column: self.column, message, hint: hint.into() }
    }
}

/// In the order of the text, and only the first of each place, because every variant finds it again.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Report {
    pub errors: Vec<Problem>,
    pub warnings: Vec<Problem>,
}

impl Report {
    pub fn error(&mut self, problem: Problem) {
        insert(&mut self.errors, problem);
    }

    pub fn warn(&mut self, problem: Problem) {
        insert(&mut self.warnings, problem);
    }

    /// Keeps the error of a result.
    pub fn take<T>(&mut self, result: Result<T, Problem>) -> Option<T> {
        result.map_err(|problem| self.error(problem)).ok()
    }

    /// The warnings, if there are no errors.
    pub fn finish(self) -> Result<Vec<Problem>, Vec<Problem>> {
        if self.errors.is_empty() { Ok(self.warnings) } else { Err(self.errors) }
    }
}

fn insert(list: &mut Vec<Problem>, problem: Problem) {
    if let Err(index) = list.binary_search_by_key(&(problem.line, problem.column), |it| (it.line, it.column)) {
        list.insert(index, problem);
    }
}
