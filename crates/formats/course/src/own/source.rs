//! The text of a teacher's file: decoding it, and finding the line and a fix for each mistake in it.

use std::rc::Rc;

use engine::InputError;

use super::error::FileError;
use crate::read::{self, Refused};
use crate::scenario_file::{FILE_BYTES_MAX, clean};
use crate::tree::Path;
use crate::{text_file, typography};

const CODE: &str = "lesson.invalid";
/// How many lines below the start of a table or a text a misspelled name is looked for.
const LINES_SEARCHED: usize = 20;

/// A file's name and its clean text, whose lines have the same numbers as the file's.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Source {
    name: String,
    text: Rc<str>,
}

/// Refuses a file that is too large to read.
pub fn check_size(name: &str, bytes: usize) -> Result<(), FileError> {
    if bytes <= FILE_BYTES_MAX {
        return Ok(());
    }
    let error =
        InputError::new("file.too_large", format!("The file is larger than {}.", units::memory(FILE_BYTES_MAX as u64)));
    Err(FileError::new(
        name,
        error.hint(
            "Check that it is the right file. To make it smaller, replace long lists of keys with a key_pattern.",
        ),
    ))
}

/// Removes the indentation that all lines share. The first line may have less, because it may follow an opening tag
/// or quote.
pub(super) fn dedent(text: &str) -> String {
    let indentation = |line: &str| line.len() - line.trim_start_matches([' ', '\t']).len();
    let counted = text.split('\n').enumerate().filter(|(_, line)| !line.trim().is_empty());
    let depths = counted.map(|(place, line)| (place, indentation(line))).filter(|found| *found != (0, 0));
    let shared = depths.map(|(_, depth)| depth).min().unwrap_or(0);
    text.split('\n').map(|line| &line[shared.min(indentation(line))..]).collect::<Vec<_>>().join("\n")
}

impl Source {
    pub fn decode(name: &str, bytes: &[u8]) -> Result<Source, FileError> {
        check_size(name, bytes.len())?;
        let text = text_file::decode(bytes).map_err(|error| FileError::new(name, error))?;
        let source = Source { name: name.to_owned(), text: dedent(&clean(&text)).into() };
        if source.text.trim_start().starts_with('<') {
            let hint = "Check the address: a server may send an error page, a login page or a preview instead of the \
                        file. On GitHub, use the Raw link.";
            let error = InputError::new("file.html", "This is an HTML page, not a lesson file.").hint(hint);
            return Err(FileError::new(name, error));
        }
        Ok(source)
    }

    pub fn text(&self) -> &str {
        &self.text
    }

    pub fn empty(&self) -> FileError {
        let hint = "A lesson needs a title, a [scenario] and at least one [[step]].";
        FileError::new(&self.name, InputError::new(CODE, "The file is empty.").hint(hint))
    }

    /// The text is not TOML or JSON.
    pub fn syntax_error(&self, refused: &Refused) -> FileError {
        let line = refused.line.and_then(|line| self.text.lines().nth(line - 1)).unwrap_or_default();
        let odd_character = typography::hint("This line", line).filter(|_| !line.contains(['—', '–', '…']));
        let hint = if line.contains(['“', '”', '„', '‘', '’']) {
            "Replace the curly quotes around the value with straight ones (\")."
        } else if line.contains('\u{a0}') {
            "Replace the non-breaking spaces in this line with ordinary ones."
        } else if let Some(hint) = &odd_character {
            hint
        } else if refused.message.contains("duplicate") {
            "Remove one of the two definitions. Each step must start with [[step]], in double brackets."
        } else if refused.message.contains("escape") {
            "Write a backslash twice, or put the text in single quotes."
        } else {
            "Write name = \"value\", and close every quote and bracket. Put multi-line text in triple quotes."
        };
        let cause = refused.input_error(CODE).at("").hint(hint);
        FileError { line: refused.line, ..FileError::new(&self.name, cause) }
    }

    /// A field is unknown, missing or of the wrong type.
    pub fn type_error(&self, refused: &Refused) -> FileError {
        let mut cause = refused.input_error(CODE).at(&refused.path);
        let (message, field) = (refused.message.as_str(), refused.path.rsplit('.').next().unwrap_or_default());
        let name = message.split('`').nth(1).unwrap_or_default();
        if message.starts_with("unknown variant") && field.starts_with("commands[") {
            cause.message = format!("There is no command \"{name}\".");
            if !refused.is_typo() {
                cause.hint += " See docs/reference/scenarios.md for all commands.";
            }
        } else if message.starts_with("unknown field") && !refused.is_typo() {
            if let Some(hint) = misplaced(name, &refused.path) {
                cause.hint = hint;
            }
        } else if message.starts_with("missing field") && cause.hint.is_empty() {
            cause.hint = format!("Add {name} = ... here.");
        } else if cause.hint.is_empty() {
            cause.hint = expected(message, field);
        }
        let line =
            refused.line.map(|line| self.line_with(line, if message.starts_with("unknown") { name } else { "" }));
        FileError { line, ..FileError::new(&self.name, cause) }
    }

    /// Finds the line of an error's path. In a value of several lines it is that of the name that the error quotes.
    pub fn locate(&self, error: InputError) -> FileError {
        let line = read::line_of(&self.text, &Path::parse(&error.path));
        let line = line.map(|line| self.line_with(line, error.message.split('"').nth(1).unwrap_or_default()));
        FileError { line, ..FileError::new(&self.name, error) }
    }

    /// The first line from `first` on that contains a name, up to the next step; otherwise `first`.
    fn line_with(&self, first: usize, name: &str) -> usize {
        let lines = self.text.lines().skip(first - 1).take(LINES_SEARCHED).enumerate();
        let mut lines = lines.take_while(|(place, line)| *place == 0 || !line.trim_end().ends_with("step]]"));
        first + lines.find(|(_, line)| line.contains(name)).map_or(0, |(place, _)| place)
    }
}

/// Where a field belongs that is known, but not at this path.
fn misplaced(name: &str, path: &str) -> Option<String> {
    let is_top_level = !path.contains('.');
    match name {
        "title" | "intro" | "takeaway" | "view" if !is_top_level => {
            Some(format!("Move {name} to the top of the file, above the first line in [brackets]."))
        }
        "topic" | "producer" | "consumer" | "cluster" if is_top_level => {
            Some(format!("In a lesson, write scenario.{name} instead."))
        }
        "label" | "run_to" | "commands" | "console" | "instant" if path.contains("step[") => {
            Some(format!("Put it in the step's action: action = {{ {name} = ... }}."))
        }
        _ => None,
    }
}

/// How to write the kind of value that a message from serde expects.
fn expected(message: &str, field: &str) -> String {
    let kind = message.rsplit_once("expected ").map_or("", |(_, kind)| kind);
    match kind {
        "a sequence" if message.contains("type: map") => format!("Write [[{field}]] with double brackets, or a list."),
        "a sequence" => "Write a list in square brackets.".to_owned(),
        "a string" => "Put the value in quotes.".to_owned(),
        "a boolean" => "Write true or false, without quotes.".to_owned(),
        "u16" | "u32" | "u64" | "i32" | "i64" => "Write a whole number, without quotes.".to_owned(),
        _ if kind.starts_with("struct") || kind == "a map" => format!("Write a table: {field} = {{ name = value }}."),
        _ => String::new(),
    }
}
