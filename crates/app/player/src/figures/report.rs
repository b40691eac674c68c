//! Recognizes a figure file, and reports its problems in the shapes that scripts get.

use std::fmt;

use engine::InputError;
use serde::Serialize;

use crate::lesson::Severity;

/// The text of a file that is a figure, by its content or by the extension `.logarium`.
pub fn text_of(name: &str, bytes: &[u8]) -> Option<String> {
    let text = decode::file(bytes).ok()?.text;
    (name.ends_with(".logarium") || figure::is_figure(&text)).then(|| text.into_owned())
}

/// One thing to fix. Lines and columns count from 1.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct FigureProblem {
    pub severity: Severity,
    pub line: usize,
    pub column: usize,
    pub message: String,
    pub hint: Option<String>,
}

/// Why a figure cannot be shown.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct FigureError {
    pub code: &'static str,
    /// One line for each problem.
    pub message: String,
    /// Empty if the text is not to blame.
    pub problems: Vec<FigureProblem>,
}

/// The result of a check, in the shape of a [`crate::LessonReport`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct FigureReport {
    title: Option<String>,
    steps: usize,
    /// The errors, or else the warnings.
    pub problems: Vec<FigureProblem>,
}

impl FigureProblem {
    pub fn warning(problem: &figure::Problem) -> FigureProblem {
        let figure::Problem { line, column, message, hint } = problem.clone();
        FigureProblem {
            severity: Severity::Warning,
            line,
            column,
            message,
            hint: Some(hint).filter(|it| !it.is_empty()),
        }
    }
}

impl fmt::Display for FigureProblem {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "Line {}, column {}: {}", self.line, self.column, self.message)?;
        self.hint.iter().try_for_each(|hint| write!(out, " {hint}"))
    }
}

impl From<Vec<figure::Problem>> for FigureError {
    fn from(found: Vec<figure::Problem>) -> FigureError {
        let error = |problem| FigureProblem { severity: Severity::Error, ..FigureProblem::warning(problem) };
        let problems: Vec<FigureProblem> = found.iter().map(error).collect();
        let lines: Vec<String> = problems.iter().map(ToString::to_string).collect();
        FigureError { code: "figure.invalid", message: lines.join("\n"), problems }
    }
}

impl From<InputError> for FigureError {
    fn from(error: InputError) -> FigureError {
        FigureError { code: error.code, message: error.to_string(), problems: Vec::new() }
    }
}

impl FigureReport {
    pub(super) fn of(checked: Result<Vec<figure::Problem>, Vec<figure::Problem>>) -> FigureReport {
        let problems = match checked {
            Ok(warnings) => warnings.iter().map(FigureProblem::warning).collect(),
            Err(errors) => FigureError::from(errors).problems,
        };
        FigureReport { problems, ..FigureReport::default() }
    }
}
