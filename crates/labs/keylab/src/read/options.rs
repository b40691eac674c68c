//! The user's parsing options. Whatever is left on `Auto` is detected.

use std::fmt;

use crate::KeyEncoding;

/// How to read an input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParseOptions {
    /// How rows are split into fields.
    pub format: Format,
    /// Whether the first row is a header.
    pub header: Header,
    /// The notation of the keys.
    pub encoding: KeyEncoding,
    /// The column that holds the keys.
    pub key_column: Column,
    /// The column that holds how many records a line stands for; `None`: one each.
    pub count_column: Option<Column>,
    /// Whether an empty line is an empty key. Otherwise it is skipped and counted.
    pub blank_lines_are_keys: bool,
    /// Whether `null` and an empty field are keys. Otherwise they stand for a record without a key.
    pub nulls_are_keys: bool,
}

impl Default for ParseOptions {
    /// Everything is detected, keys are text.
    fn default() -> Self {
        Self {
            format: Format::Auto,
            header: Header::Auto,
            encoding: KeyEncoding::Text,
            key_column: Column::Auto,
            count_column: Some(Column::Auto),
            blank_lines_are_keys: false,
            nulls_are_keys: false,
        }
    }
}

impl ParseOptions {
    /// Whether the options leave nothing to detect. No line is then treated as a title, a comment or a null key. Links
    /// that carry keys rely on this.
    pub fn is_literal(&self) -> bool {
        let is_spelled_out = self.header == Header::Absent && matches!(self.key_column, Column::Number(_));
        self.format == Format::Lines || self.format == Format::Comma && is_spelled_out
    }
}

/// A column of a table.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Column {
    /// Detect it.
    #[default]
    Auto,
    /// By number, from 1.
    Number(usize),
    /// By its name in the header; case and the kind of separators may differ.
    Name(String),
}

impl fmt::Display for Column {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Auto => f.write_str("auto"),
            Self::Number(number) => write!(f, "{number}"),
            Self::Name(name) => write!(f, "\"{name}\""),
        }
    }
}

/// How an input is cut into fields.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Format {
    /// Detect it.
    #[default]
    Auto,
    /// Every line is a key, exactly as written.
    Lines,
    /// CSV with commas.
    Comma,
    /// CSV with semicolons.
    Semicolon,
    /// Columns separated by tabs.
    Tab,
    /// Columns separated by `|`, as psql, mysql and Markdown write them.
    Pipe,
    /// Columns separated by spaces.
    Spaces,
    /// A count, a space and the key.
    Uniq,
    /// Key, separator and value, after the metadata that the console consumer may print.
    Console,
    /// Lines that contain `key: …` or `key=…`.
    Labeled,
    /// JSON lines, or one JSON document.
    Json,
    /// Keys separated by commas or semicolons.
    List,
}

impl Format {
    /// Every format, with its name in links and its menu label.
    pub const ALL: [(Self, &'static str, &'static str); 12] = [
        (Self::Auto, "auto", "Auto-detect"),
        (Self::Lines, "lines", "One key per line"),
        (Self::Comma, "comma", "CSV, comma"),
        (Self::Semicolon, "semicolon", "CSV, semicolon"),
        (Self::Tab, "tab", "Tab-separated"),
        (Self::Pipe, "pipe", "Table with | (SQL, Markdown)"),
        (Self::Spaces, "spaces", "Space-separated"),
        (Self::Uniq, "uniq", "Output of uniq -c"),
        (Self::Console, "console", "Console consumer or kcat"),
        (Self::Labeled, "labeled", "Log lines with key=…"),
        (Self::Json, "json", "JSON"),
        (Self::List, "list", "Comma-separated list"),
    ];

    /// The name in links.
    pub fn name(self) -> &'static str {
        Self::ALL[self as usize].1
    }

    /// The menu label.
    pub fn words(self) -> &'static str {
        Self::ALL[self as usize].2
    }

    /// The format with this name.
    pub fn by_name(name: &str) -> Option<Self> {
        Self::ALL.iter().find(|entry| entry.1 == name).map(|entry| entry.0)
    }
}

/// Whether the first row is a header.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Header {
    /// Detect it.
    #[default]
    Auto,
    Present,
    Absent,
}
