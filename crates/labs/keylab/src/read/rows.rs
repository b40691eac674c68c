//! Splits text into rows and fields, in each of the formats, and numbers the lines.

use std::ops::Range;

use memchr::{memchr, memchr_iter};

use super::placed_line::{LabeledPairs, Pieces};
use super::{console::ConsoleFormat, csv::CsvReader, json::JsonFormat, labeled, noise, oddities::Oddity};
use crate::{Format, Reason, limits};

/// The column separators of SQL clients and Markdown, and of tools that draw boxes.
pub const PIPES: [char; 3] = ['|', '│', '┆'];

/// A [`Format`] with the details that were detected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Split {
    Lines,
    Csv(u8),
    Pipes {
        has_borders: bool,
        is_padded: bool,
    },
    /// With a `gap` of two spaces, a single one can be part of a field.
    Spaces {
        gap: &'static str,
    },
    Uniq,
    Console(ConsoleFormat),
    Labeled {
        has_count: bool,
    },
    Json(JsonFormat),
    List,
    LabeledPairs(LabeledPairs),
    Pieces(Pieces),
}

impl Split {
    pub fn format(&self) -> Format {
        match self {
            Self::Lines => Format::Lines,
            Self::Csv(b'\t') => Format::Tab,
            Self::Csv(b';') => Format::Semicolon,
            Self::Csv(_) => Format::Comma,
            Self::Pipes { .. } => Format::Pipe,
            Self::Spaces { .. } => Format::Spaces,
            Self::Uniq => Format::Uniq,
            Self::Console(_) | Self::Pieces(_) => Format::Console,
            Self::Labeled { .. } | Self::LabeledPairs(_) => Format::Labeled,
            Self::Json(_) => Format::Json,
            Self::List => Format::List,
        }
    }

    pub fn separator_name(&self) -> Option<&'static str> {
        match self.format() {
            Format::Comma => Some("comma"),
            Format::Semicolon => Some("semicolon"),
            Format::Tab => Some("tab"),
            Format::Spaces => Some("space"),
            _ => None,
        }
    }

    /// The names of the columns, if they come from the format instead of a header.
    pub fn columns(&self) -> Option<Vec<String>> {
        let names = match self {
            Self::Uniq => vec!["count", "key"],
            Self::Labeled { has_count: true } => vec!["key", "count"],
            Self::Labeled { has_count: false } | Self::List => vec!["key"],
            Self::LabeledPairs(_) => vec!["key", "partition"],
            Self::Console(format) => format.columns(),
            Self::Json(format) => return format.columns(),
            _ => return None,
        };
        Some(names.into_iter().map(str::to_owned).collect())
    }
}

/// The fields of one row. The buffers are reused for the next row.
#[derive(Debug, Default)]
pub struct Fields {
    text: String,
    /// Where each field is in `text`, and whether it was quoted.
    spans: Vec<(Range<usize>, bool)>,
    /// What the format had to guess about the key.
    pub doubt: Option<Oddity>,
}

/// A field without its quotes. A quoted field is never trimmed or taken for a null.
#[derive(Clone, Copy, Debug)]
pub struct Field<'a> {
    pub text: &'a str,
    pub is_quoted: bool,
}

impl Fields {
    pub fn push(&mut self, text: &str, is_quoted: bool) {
        self.spans.push((self.text.len()..self.text.len() + text.len(), is_quoted));
        self.text.push_str(text);
    }

    /// Adds the fields of a line without quotes, up to one more than a row may have.
    fn push_delimited(&mut self, line: &str, delimiter: u8) {
        let (mut start, mut rest) = (self.text.len(), line);
        self.text.push_str(line);
        while let Some(length) = memchr(delimiter, rest.as_bytes()).filter(|_| self.len() < limits::COLUMNS_MAX) {
            self.spans.push((start..start + length, false));
            (start, rest) = (start + length + 1, &rest[length + 1..]);
        }
        self.spans.push((start..self.text.len(), false));
    }

    /// Adds unquoted fields, up to one more than a row may have.
    pub fn extend<'a>(&mut self, fields: impl Iterator<Item = &'a str>) {
        fields.take(limits::COLUMNS_MAX + 1).for_each(|field| self.push(field, false));
    }

    pub fn clear(&mut self) {
        self.text.clear();
        self.spans.clear();
        self.doubt = None;
    }

    pub fn len(&self) -> usize {
        self.spans.len()
    }

    pub fn get(&self, index: usize) -> Option<Field<'_>> {
        let (span, is_quoted) = self.spans.get(index)?;
        Some(Field { text: &self.text[span.clone()], is_quoted: *is_quoted })
    }

    pub fn iter(&self) -> impl Iterator<Item = Field<'_>> {
        (0..self.len()).filter_map(|index| self.get(index))
    }
}

/// One row, valid until the next one is read.
pub struct Row<'a> {
    /// The 1-based line on which it starts.
    pub line: u32,
    /// As it was written, without the line end.
    pub text: &'a str,
    /// A blank row has no fields.
    pub fields: Result<&'a Fields, Reason>,
}

/// What a format found at the start of some text.
pub enum Scan {
    /// A row of this many bytes, with its fields filled in, or the reason to skip it.
    Row(usize, Result<(), Reason>),
    /// This many bytes between rows.
    Filler(usize),
    /// The row continues in text that has not arrived yet.
    Incomplete,
}

pub struct Splitter {
    split: Split,
    is_literal: bool,
    csv: Option<CsvReader>,
    fields: Fields,
    line: u32,
    is_in_overlong_line: bool,
}

impl Splitter {
    pub fn new(split: Split, is_literal: bool) -> Self {
        Self { split, is_literal, csv: None, fields: Fields::default(), line: 1, is_in_overlong_line: false }
    }

    /// The 1-based line that is being read.
    pub fn line(&self) -> u32 {
        self.line
    }

    /// Hands each complete row of `text` to `on_row`, and returns how many bytes they took. The last text must end
    /// with a line end.
    pub fn split<E>(
        &mut self,
        text: &str,
        at_end: bool,
        on_row: &mut dyn FnMut(&Row<'_>) -> Result<(), E>,
    ) -> Result<usize, E> {
        let mut used = 0;
        while used < text.len() {
            let rest = &text[used..];
            let window = &rest[..rest.floor_char_boundary(limits::ROW_BYTES_MAX)];
            self.fields.clear();
            let scan = match self.scan(window, at_end && window.len() == rest.len(), window.len() < rest.len()) {
                Scan::Incomplete if window.len() < rest.len() => {
                    self.is_in_overlong_line = true;
                    Scan::Row(window.len(), Err(Reason::RowTooLong))
                }
                Scan::Row(length, Ok(())) if self.fields.len() > limits::COLUMNS_MAX => {
                    Scan::Row(length, Err(Reason::RowTooLong))
                }
                scan => scan,
            };
            let length = match scan {
                Scan::Incomplete => break,
                Scan::Filler(length) => length,
                Scan::Row(length, result) => {
                    let text = rest[..length].trim_end_matches('\n');
                    on_row(&Row { line: self.line, text, fields: result.map(|()| &self.fields) })?;
                    length
                }
            };
            self.line += line_ends(&rest[..length]);
            used += length;
        }
        Ok(used)
    }

    /// `at_end`: the input ends with `text`. `is_full`: it goes on, but a row cannot be longer than `text`.
    fn scan(&mut self, text: &str, at_end: bool, is_full: bool) -> Scan {
        if self.is_in_overlong_line {
            let end = text.find('\n');
            self.is_in_overlong_line = end.is_none();
            return Scan::Filler(end.map_or(text.len(), |end| end + 1));
        }
        // Files that were joined with `cat` have a byte order mark each.
        if !self.is_literal && text.starts_with('\u{feff}') {
            return Scan::Filler('\u{feff}'.len_utf8());
        }
        let end = match &mut self.split {
            Split::Json(format) => return format.scan(text, at_end, &mut self.fields),
            Split::List => text.find(['\n', ',', ';']),
            Split::Labeled { .. } | Split::LabeledPairs(_) => labeled::row_end(text),
            _ => memchr(b'\n', text.as_bytes()),
        };
        let Some(end) = end else { return Scan::Incomplete };
        let line = &text[..end];
        if line.is_empty() || !self.is_literal && is_blank(line) {
            if let Split::LabeledPairs(pairs) = &mut self.split {
                pairs.end_record();
            }
            return Scan::Row(end + 1, Ok(()));
        }
        if !self.is_literal
            && let Some(what) = noise::describe(line)
        {
            return Scan::Row(end + 1, Err(Reason::NotData(what)));
        }
        if let Split::Csv(delimiter) = self.split
            && memchr(b'"', line.as_bytes()).is_some()
        {
            let csv = self.csv.get_or_insert_with(|| CsvReader::new(delimiter));
            match csv.scan(text, at_end || is_full, &mut self.fields) {
                // Most tools that write tabs know nothing of quoting, so a stray quote is just text.
                Scan::Row(_, Err(Reason::QuoteNotClosed | Reason::TextAfterQuote)) if delimiter == b'\t' => {
                    self.fields.clear();
                }
                scan => return scan,
            }
        }
        Scan::Row(end + 1, split_line(&mut self.split, line, &mut self.fields))
    }
}

fn split_line(split: &mut Split, line: &str, fields: &mut Fields) -> Result<(), Reason> {
    match split {
        Split::Lines | Split::Json(_) => fields.push(line, false),
        Split::List => fields.push(line.trim(), false),
        Split::Csv(delimiter) => fields.push_delimited(line, *delimiter),
        Split::Pipes { has_borders, is_padded } => split_pipes(line, *has_borders, *is_padded, fields),
        Split::Spaces { gap } => fields.extend(line.split(*gap).map(str::trim).filter(|field| !field.is_empty())),
        Split::Uniq => {
            let (count, key) = split_uniq(line).ok_or(Reason::Expected("a count, a space and a key"))?;
            fields.extend([count, key].into_iter());
        }
        Split::LabeledPairs(pairs) => return pairs.split(line, fields),
        Split::Pieces(pieces) => pieces.split(line, fields),
        Split::Console(format) => return format.split(line, fields),
        Split::Labeled { has_count } => return labeled::split(line, *has_count, fields),
    }
    Ok(())
}

fn line_ends(text: &str) -> u32 {
    memchr_iter(b'\n', text.as_bytes()).count() as u32
}

/// Whether it is all white space. The first byte nearly always tells.
#[inline]
pub fn is_blank(text: &str) -> bool {
    !text.as_bytes().first().is_some_and(u8::is_ascii_graphic) && text.trim_start().is_empty()
}

fn split_pipes(mut line: &str, has_borders: bool, is_padded: bool, fields: &mut Fields) {
    if has_borders {
        line = line.trim();
        line = line.strip_prefix(PIPES).unwrap_or(line);
        line = line.strip_suffix(PIPES).unwrap_or(line);
    }
    // Markdown escapes a pipe inside a cell. SQL clients do not, but they put a space before each separator.
    let mut previous = ' ';
    let is_separator = |next: char| {
        let previous = std::mem::replace(&mut previous, next);
        PIPES.contains(&next) && if is_padded { previous == ' ' } else { previous != '\\' }
    };
    for cell in line.split(is_separator).take(limits::COLUMNS_MAX + 1).map(str::trim) {
        if cell.contains('\\') { fields.push(&cell.replace("\\|", "|"), false) } else { fields.push(cell, false) }
    }
}

/// The count and the key in a line of `uniq -c`.
pub fn split_uniq(line: &str) -> Option<(&str, &str)> {
    let text = line.trim_start_matches(' ');
    let (count, rest) = text.split_at(text.bytes().take_while(u8::is_ascii_digit).count());
    // An editor may have removed the space before an empty key.
    let key = rest.strip_prefix(' ').or((rest.is_empty() && text.len() < line.len()).then_some(""))?;
    (!count.is_empty()).then_some((count, key))
}
