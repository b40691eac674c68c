//! A mistake in a file, with the file's name and the line.

use std::fmt;

use engine::InputError;

use crate::diagnostic::{Diagnostic, Report, Severity};

/// What is wrong with a file, and where.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileError {
    /// The file's name.
    pub file: String,
    /// The line, from 1; `None` if the whole file is meant.
    pub line: Option<usize>,
    /// The message, the suggested fix and the path of the field.
    pub cause: Box<InputError>,
    /// Further mistakes that the same reading has found.
    pub others: Vec<FileError>,
}

impl FileError {
    /// An error about the whole file.
    pub fn new(file: &str, cause: InputError) -> FileError {
        FileError { file: file.to_owned(), line: None, cause: Box::new(cause), others: Vec::new() }
    }

    fn place(&self) -> String {
        self.line.map_or_else(|| self.file.clone(), |line| format!("{}, line {line}", self.file))
    }
}

impl fmt::Display for FileError {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let InputError { message, hint, .. } = &*self.cause;
        write!(out, "{}: {message}{}{hint}", self.place(), if hint.is_empty() { "" } else { " " })
    }
}

impl std::error::Error for FileError {}

/// The path of the result is the file and the line.
impl From<FileError> for InputError {
    fn from(error: FileError) -> InputError {
        let place = error.place();
        error.cause.at(place)
    }
}

impl Report {
    /// Adds the error itself, but not its [`FileError::others`].
    pub fn add(&mut self, severity: Severity, error: FileError) {
        let InputError { message, hint, .. } = *error.cause;
        self.problems.push(Diagnostic { line: error.line, ..Diagnostic::new(severity, message, hint) });
    }
}
