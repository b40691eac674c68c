//! The errors and warnings from checking a lesson, a scenario or a figure. The JSON form of these types is part of the
//! JavaScript API.

use std::fmt;

use serde::{Deserialize, Serialize};

/// An error or a warning, with its position in the file.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct Diagnostic {
    pub severity: Severity,
    /// The line number, starting from 1. `None` if the diagnostic applies to the whole file.
    pub line: Option<usize>,
    /// The column in characters, starting from 1. Only the diagnostics of figures include a column.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub column: Option<usize>,
    pub message: String,
    /// A suggested fix.
    pub hint: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Severity {
    /// The file cannot be opened, or it does not behave as its text claims.
    Error,
    /// The file works, but perhaps not as intended.
    Warning,
}

/// The result of a check.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Report {
    /// The lesson's title. `None` if the file is not a lesson or could not be parsed.
    pub title: Option<String>,
    /// How many steps were played.
    pub steps: usize,
    /// The errors and warnings. A lesson lists problems from parsing before problems from playing its steps. A figure
    /// lists errors before warnings.
    pub problems: Vec<Diagnostic>,
}

impl Diagnostic {
    /// Creates a diagnostic about the whole file. `hint` may be empty.
    pub fn new(severity: Severity, message: String, hint: String) -> Diagnostic {
        let hint = (!hint.is_empty()).then_some(hint);
        Diagnostic { severity, line: None, column: None, message, hint }
    }
}

impl fmt::Display for Diagnostic {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.line, self.column) {
            (Some(line), Some(column)) => write!(out, "Line {line}, column {column}: ")?,
            (Some(line), None) => write!(out, "Line {line}: ")?,
            (None, _) => {}
        }
        out.write_str(&self.message)?;
        self.hint.iter().try_for_each(|hint| write!(out, " {hint}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_missing_column_is_left_out_of_the_json() {
        let of_file = Diagnostic::new(Severity::Warning, "Odd.".into(), String::new());
        let error = Diagnostic::new(Severity::Error, "Wrong.".into(), "Fix it.".into());
        let of_figure = Diagnostic { line: Some(2), column: Some(7), ..error };
        assert_eq!(of_figure.to_string(), "Line 2, column 7: Wrong. Fix it.");
        let report = Report { problems: vec![of_file, of_figure], ..Report::default() };
        let expected = concat!(
            r#"{"title":null,"steps":0,"problems":[{"severity":"warning","line":null,"message":"Odd.","hint":null},"#,
            r#"{"severity":"error","line":2,"column":7,"message":"Wrong.","hint":"Fix it."}]}"#,
        );
        assert_eq!(serde_json::to_string(&report).unwrap(), expected);
    }
}
