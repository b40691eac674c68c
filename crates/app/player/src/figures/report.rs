//! Recognizes figure files, and converts their errors to the format of the JavaScript API.

use course::Diagnostic;
use engine::InputError;
use serde::Serialize;

/// Returns the file's text if the file is a figure, judging by its content or its `.logarium` extension.
pub fn text_of(name: &str, bytes: &[u8]) -> Option<String> {
    let text = course::text_file::decode(bytes).ok()?;
    (name.ends_with(".logarium") || figure::is_figure(&text)).then(|| text.into_owned())
}

/// Why a figure cannot be shown.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct FigureError {
    pub code: &'static str,
    /// One line for each problem.
    pub message: String,
    /// The errors in the figure text. This is empty if the failure has another cause.
    pub problems: Vec<Diagnostic>,
}

impl From<Vec<Diagnostic>> for FigureError {
    fn from(problems: Vec<Diagnostic>) -> FigureError {
        let lines: Vec<String> = problems.iter().map(ToString::to_string).collect();
        FigureError { code: "figure.invalid", message: lines.join("\n"), problems }
    }
}

impl From<InputError> for FigureError {
    fn from(error: InputError) -> FigureError {
        FigureError { code: error.code, message: error.to_string(), problems: Vec::new() }
    }
}
