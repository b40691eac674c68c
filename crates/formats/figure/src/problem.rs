//! Errors and warnings, with their positions in the figure text.
//! Figure text is the small language in which an author describes a simulation and its picture.

use course::{Diagnostic, Severity};

/// A position in the text. Lines and columns start from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Place {
    pub line: usize,
    pub column: usize,
}

impl Place {
    pub const START: Place = Place { line: 1, column: 1 };

    /// Creates an error at this position. [`Reporter::warn`] turns it into a warning.
    pub fn problem(self, message: impl Into<String>, hint: impl Into<String>) -> Diagnostic {
        // Some of Kafka's messages have no period.
        let message = format!("{}.", message.into().trim_end_matches('.'));
        let error = Diagnostic::new(Severity::Error, message, hint.into());
        Diagnostic { line: Some(self.line), column: Some(self.column), ..error }
    }
}

/// A result, or all the reasons why there is none.
pub type Checked<T> = Result<T, Vec<Diagnostic>>;

/// Collects diagnostics in text order. Only one is kept per position, because the text is checked once for each switch
/// value and would report the same error again.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Reporter {
    pub errors: Vec<Diagnostic>,
    pub warnings: Vec<Diagnostic>,
}

impl Reporter {
    pub fn error(&mut self, problem: Diagnostic) {
        insert(&mut self.errors, problem);
    }

    pub fn warn(&mut self, problem: Diagnostic) {
        insert(&mut self.warnings, Diagnostic { severity: Severity::Warning, ..problem });
    }

    pub fn include(&mut self, other: Reporter) {
        other.errors.into_iter().for_each(|error| self.error(error));
        other.warnings.into_iter().for_each(|warning| self.warn(warning));
    }

    /// Returns the value of `result`, or records its error and returns `None`.
    pub fn take<T>(&mut self, result: Result<T, Diagnostic>) -> Option<T> {
        result.map_err(|problem| self.error(problem)).ok()
    }

    /// Returns the errors if there are any, and otherwise the warnings.
    pub fn finish(self) -> Result<Vec<Diagnostic>, Vec<Diagnostic>> {
        if self.errors.is_empty() { Ok(self.warnings) } else { Err(self.errors) }
    }
}

fn insert(list: &mut Vec<Diagnostic>, problem: Diagnostic) {
    if let Err(index) = list.binary_search_by_key(&(problem.line, problem.column), |it| (it.line, it.column)) {
        list.insert(index, problem);
    }
}
