//! An error or a warning about a catalog.

use std::fmt;

/// A mistake in a catalog.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// The line number, starting from 1. `None` if the problem concerns the whole file.
    pub line: Option<usize>,
    pub message: String,
    /// An error fails a check of the catalog. Other problems are warnings.
    pub is_error: bool,
}

impl Problem {
    pub(crate) fn error(line: Option<usize>, message: impl Into<String>) -> Problem {
        Problem { line, message: message.into(), is_error: true }
    }

    pub(crate) fn warning(line: usize, message: impl Into<String>) -> Problem {
        Problem { line: Some(line), message: message.into(), is_error: false }
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.line.iter().try_for_each(|line| write!(out, "Line {line}: "))?;
        out.write_str(&self.message)
    }
}
