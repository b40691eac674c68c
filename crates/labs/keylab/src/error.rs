//! Input errors. An invalid line is listed and skipped; other errors stop the parser.

use thiserror::Error;

use crate::{KeyError, SampleError, limits};

/// The first line of a file that is not UTF-8.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InvalidLine {
    /// From 1.
    pub number: u32,
    /// A part of the line for previews. It begins at the start of a character in every charset, but may end inside one.
    pub sample: Vec<u8>,
}

/// Why reading stopped.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum InputError {
    /// The file is full of NUL bytes or other control characters.
    #[error("this is a binary file, or UTF-16 without a byte order mark; save the keys as UTF-8 text")]
    NotText,
    /// The file is not UTF-8 and does not say what it is, so the user must choose a charset.
    #[error("line {} is not valid UTF-8, so the file's encoding is unknown", .0.number)]
    NotUtf8(InvalidLine),
    /// The file is not valid in the charset that the user has chosen, or that its byte order mark names.
    #[error("the file is not valid {0}; choose another encoding, or export the keys again")]
    NotInCharset(String),
    /// The file has the byte order mark of UTF-8, and invalid bytes after it.
    #[error("the file is marked as UTF-8, but line {line} is not valid UTF-8; export the keys again")]
    DamagedUtf8 {
        /// The first invalid line.
        line: u32,
    },
    /// A binary format that is recognized by its first bytes, with an article: "a Parquet file".
    #[error("this is {0}, which cannot be read here; save the keys as CSV or text")]
    Unsupported(&'static str),
    /// A workbook that is damaged or too large, with the reason.
    #[error("this workbook cannot be read ({0}); save the sheet as CSV")]
    Workbook(String),
    /// The number of distinct keys exceeds the limit.
    #[error("line {line}: more than {max} distinct keys; use a sample", max = limits::KEYS_MAX)]
    TooManyKeys {
        /// The line of the first key that does not fit.
        line: u32,
    },
    /// The total size of the keys exceeds the limit.
    #[error("line {line}: the total size of the keys exceeds {max}; use a sample", max = units::bytes(limits::KEY_BYTES_MAX as u64))]
    TooManyKeyBytes {
        /// The line of the first key that does not fit.
        line: u32,
    },
    /// The size of the input exceeds the limit.
    #[error("line {line}: the input is larger than {max}; use a sample", max = units::bytes(limits::INPUT_BYTES_MAX))]
    TooManyBytes {
        /// The line at which the limit was reached.
        line: u32,
    },
    /// Keys without partitions, or the reverse, where both are needed.
    #[error(
        "expected a key and a partition in each record. Run the console consumer with print.key=true and \
         print.partition=true, run kcat with -J, or use a table with the columns \"key\" and \"partition\""
    )]
    NoPartitions,
    /// The samples exceed a limit.
    #[error("{0}")]
    Samples(#[from] SampleError),
    /// A column that does not exist.
    #[error("line {line}: there is no column {wanted}; the columns are {}", columns.join(", "))]
    UnknownColumn {
        /// The line of the header, or the first row.
        line: u32,
        /// The requested column.
        wanted: String,
        /// The available columns.
        columns: Vec<String>,
    },
}

impl InputError {
    /// The code of the error in the JavaScript API.
    pub fn code(&self) -> &'static str {
        match self {
            Self::NotUtf8(_) | Self::NotInCharset(_) => "keys.encoding",
            Self::NotText
            | Self::DamagedUtf8 { .. }
            | Self::Unsupported(_)
            | Self::Workbook(_)
            | Self::UnknownColumn { .. }
            | Self::NoPartitions => "keys.unreadable",
            Self::Samples(error) => error.code(),
            Self::TooManyKeys { .. } | Self::TooManyKeyBytes { .. } | Self::TooManyBytes { .. } => "keys.too_large",
        }
    }

    /// The message with a capital letter and a full stop.
    pub fn sentence(&self) -> String {
        let mut sentence = format!("{}.", self.to_string().trim_end_matches('.'));
        sentence[..1].make_ascii_uppercase();
        sentence
    }
}

/// A line that gave no key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SkippedLine {
    /// 1-based number of the line on which the row starts.
    pub line: u32,
    /// Why it was skipped.
    pub reason: Reason,
    /// The start of the row as it was written.
    pub excerpt: String,
}

/// Why a line was skipped.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum Reason {
    /// It is part of the file but not of the data. The text is a noun phrase: "A comment".
    #[error("{0}.")]
    NotData(&'static str),
    /// It is not in the format of the other lines. The text is a noun phrase: "a JSON object".
    #[error("Expected {0}.")]
    Expected(&'static str),
    /// The row has too many fields, so the count may be in another one.
    #[error("Expected {wanted} columns in this row, found {found}. Quote fields that contain the separator.")]
    ExtraColumn {
        /// How many columns the table has.
        wanted: usize,
        /// How many fields the row has.
        found: usize,
    },
    /// The key is not written in the chosen notation.
    #[error("{0}")]
    Key(#[from] KeyError),
    /// The row has too few fields.
    #[error("Expected at least {wanted} columns in this row, found {found}.")]
    MissingColumn {
        /// 1-based number of the column that is read.
        wanted: usize,
        /// How many fields the row has.
        found: usize,
    },
    /// The count is not a whole number.
    #[error("Expected a whole number of 0 or more as the count.")]
    CountNotANumber,
    /// The partition is missing or out of range.
    #[error("Expected a whole number below {max} as the partition.", max = limits::PARTITIONS_MAX)]
    NotAPartition,
    /// The count is too large.
    #[error("The count is larger than {max}.", max = limits::COUNT_MAX)]
    CountTooLarge,
    /// The key is too long.
    #[error("The key is {length} bytes long. The limit is {max} bytes.", max = limits::KEY_LENGTH_MAX)]
    KeyTooLong {
        /// In bytes.
        length: usize,
    },
    /// The row is too long.
    #[error("The row has more than {bytes} bytes or {fields} fields.", bytes = limits::ROW_BYTES_MAX, fields = limits::COLUMNS_MAX)]
    RowTooLong,
    /// A closing quotation mark is followed by text.
    #[error("There is text after a closing quote. To put a quote inside a quoted field, write it twice.")]
    TextAfterQuote,
    /// A quoted field does not end.
    #[error("A quote is not closed. Add the closing quote. If the quote is part of the text, write it twice.")]
    QuoteNotClosed,
}

/// The skipped lines. All are counted, and the first ones are listed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SkippedLines {
    listed: Vec<SkippedLine>,
    count: u32,
}

impl SkippedLines {
    /// The first [`SKIPPED_LINES_LISTED_MAX`](limits::SKIPPED_LINES_LISTED_MAX) of them, in the order of the input.
    pub fn listed(&self) -> &[SkippedLine] {
        &self.listed
    }

    /// How many there are in all.
    pub fn count(&self) -> u32 {
        self.count
    }

    pub(crate) fn push(&mut self, line: u32, reason: Reason, row: &str) {
        self.count += 1;
        // A totals row is only recognized at the end of the input, so lines do not always come in order.
        let place = self.listed.partition_point(|listed| listed.line <= line);
        if place < limits::SKIPPED_LINES_LISTED_MAX {
            self.listed.insert(place, SkippedLine { line, reason, excerpt: excerpt(row) });
            self.listed.truncate(limits::SKIPPED_LINES_LISTED_MAX);
        }
    }
}

/// The start of a long text, for display.
pub(crate) fn excerpt(text: &str) -> String {
    match text.char_indices().nth(limits::EXCERPT_CHARACTERS_MAX) {
        Some((end, _)) => format!("{}\u{2026}", &text[..end]),
        None => text.to_owned(),
    }
}
