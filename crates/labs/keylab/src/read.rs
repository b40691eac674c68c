//! Reads keys from a file as people save it, in pieces of any size.
//!
//! The bytes are decoded (a `workbook` becomes CSV first). From the start of the text, `sniff` picks a way to split
//! `rows`, and `layout` finds the `header` and the columns. `collect` then takes every row. Each guess that could be
//! wrong leaves a note, and each line that gives no key is listed.

mod archive;
mod binary;
mod collect;
mod columns;
mod console;
mod count;
mod csv;
mod header;
mod json;
mod json_text;
mod labeled;
mod labeled_value;
mod layout;
mod literal;
mod names;
mod nested;
mod noise;
mod number_format;
mod oddities;
mod options;
mod placed;
mod placed_line;
mod rows;
mod sample;
mod separator;
mod shared_strings;
mod sheet;
mod sniff;
mod stored;
mod styles;
mod text;
mod totals;
mod workbook;

use self::collect::Collector;
pub use self::layout::{Layout, PreviewRow};
pub use self::options::{Column, Format, Header, ParseOptions};
use self::rows::{Split, Splitter};
use self::sheet::Output;
use self::stored::StoredCell;
use self::text::TextFile;
pub use self::text::{Charset, ChooseCharset};
use self::workbook::Workbook;
use crate::{InputError, Keys, Samples, SkippedLines, limits};

/// The result of parsing an input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Parsed {
    /// The distinct keys.
    pub keys: Keys,
    /// The keys with their partitions. Only [`Parser::with_partitions`] reads them.
    pub samples: Samples,
    /// Records without a key. They are not part of `keys`.
    pub keyless_records: u64,
    /// How the input was read.
    pub layout: Layout,
    /// Sentences about what was guessed, or could be read another way.
    pub notes: Vec<String>,
    /// Lines that gave no key, other than blank lines and the header.
    pub skipped: SkippedLines,
    /// Rows that gave a key, repeated keys included.
    pub rows: u32,
    /// Blank lines that were left out.
    pub blank_lines: u32,
}

impl Parsed {
    /// Rows whose key was on an earlier row already.
    pub fn repeated_rows(&self) -> u32 {
        self.rows - self.keys.len() as u32
    }

    /// The notes, followed by a sentence for each listed skipped line.
    pub fn all_notes(&self) -> Vec<String> {
        let mut notes = self.notes.clone();
        let listed = self.skipped.listed();
        notes.extend(listed.iter().map(|it| format!("Skipped line {}: \"{}\". {}", it.line, it.excerpt, it.reason)));
        let unlisted = self.skipped.count() as usize - listed.len();
        if unlisted > 0 {
            notes.push(format!("More lines were skipped: {unlisted}."));
        }
        notes
    }

    /// If the input held no record at all, a sentence that says why.
    pub fn why_empty(&self) -> Option<String> {
        if !self.keys.is_empty() || self.keyless_records > 0 {
            return None;
        }
        let listed = self.skipped.listed();
        let invalid = listed.iter().find(|skipped| !matches!(skipped.reason, crate::Reason::NotData(_)));
        Some(match invalid.or(listed.first()) {
            None if self.layout.header => "The input has a header but no rows.".to_owned(),
            None => "The input is empty.".to_owned(),
            Some(it) => format!("Every line was skipped, such as line {}: \"{}\". {}", it.line, it.excerpt, it.reason),
        })
    }
}

/// A streaming parser. Feed it chunks, then finish it.
pub struct Parser {
    source: Source,
    /// It is called when the start of the file shows that the file is text.
    charset: Option<ChooseCharset>,
    text: TextReader,
    bytes_read: u64,
}

enum Source {
    /// Too few bytes to tell.
    Unknown(Vec<u8>),
    Text(TextFile),
    /// A zip archive has its directory at the end, so all of it is needed.
    Zip(Vec<u8>),
    Workbook(Box<Workbook>),
}

impl Parser {
    pub fn new(options: ParseOptions) -> Self {
        let text = TextReader {
            options,
            has_partitions: false,
            split: None,
            pending: String::new(),
            stored: Vec::new(),
            wanted: limits::HEAD_BYTES_MAX,
            body: None,
        };
        Self { source: Source::Unknown(Vec::new()), charset: None, text, bytes_read: 0 }
    }

    /// Reads a text file in the charset that `choose` returns, instead of UTF-8.
    #[must_use]
    pub fn in_charset(self, choose: ChooseCharset) -> Self {
        Self { charset: Some(choose), ..self }
    }

    /// A parser for records that each have a key and a partition.
    pub fn with_partitions() -> Self {
        let mut parser = Self::new(ParseOptions { count_column: None, ..ParseOptions::default() });
        parser.text.has_partitions = true;
        parser
    }

    /// Parses a chunk.
    ///
    /// # Errors
    /// Parsing cannot continue. Lines that are merely invalid are listed instead.
    pub fn feed(&mut self, piece: &[u8]) -> Result<(), InputError> {
        self.bytes_read += piece.len() as u64;
        let line = self.text.line();
        if self.bytes_read > limits::INPUT_BYTES_MAX {
            return Err(InputError::TooManyBytes { line });
        }
        match &mut self.source {
            Source::Unknown(start) => {
                start.extend_from_slice(piece);
                if start.len() >= binary::SIGNATURE_BYTES {
                    let start = std::mem::take(start);
                    self.identify(start)?;
                }
            }
            Source::Text(file) => file.feed(piece, &mut self.text.pending, line)?,
            Source::Zip(bytes) => {
                Workbook::check_size(self.bytes_read)?;
                bytes.extend_from_slice(piece);
            }
            Source::Workbook(_) => {}
        }
        self.text.read(false)
    }

    fn identify(&mut self, start: Vec<u8>) -> Result<(), InputError> {
        binary::check_signature(&start)?;
        if start.starts_with(binary::ZIP) {
            self.source = Source::Zip(start);
        } else {
            let charset = self.charset.take().and_then(|choose| choose(&start));
            if charset.is_none() {
                binary::check_unmarked_utf16(&start)?;
            }
            let mut file = TextFile::new(charset);
            file.feed(&start, &mut self.text.pending, 1)?;
            self.source = Source::Text(file);
        }
        Ok(())
    }

    /// After the last piece, does a little of the work that is left, which is all of it for a workbook. Returns its
    /// progress in bytes, or `None` when it is done. Only a caller that must not block needs this.
    ///
    /// # Errors
    /// As [`feed`](Self::feed).
    pub fn advance(&mut self) -> Result<Option<crate::Progress>, InputError> {
        if let Source::Unknown(start) = &mut self.source {
            let start = std::mem::take(start);
            self.identify(start)?;
        }
        if let Source::Zip(bytes) = &mut self.source {
            self.source = Source::Workbook(Box::new(Workbook::open(std::mem::take(bytes))?));
            self.text.split = Some(Split::Csv(b','));
        }
        let Source::Workbook(workbook) = &mut self.source else { return Ok(None) };
        let progress = workbook.advance(&mut Output { csv: &mut self.text.pending, stored: &mut self.text.stored })?;
        self.text.read(false)?;
        Ok(progress)
    }

    /// Reads what is left.
    ///
    /// # Errors
    /// As [`feed`](Self::feed).
    pub fn finish(mut self) -> Result<Parsed, InputError> {
        while self.advance()?.is_some() {}
        let line = self.text.line();
        let note = match self.source {
            Source::Text(file) => file.finish(&mut self.text.pending, line)?,
            Source::Workbook(workbook) => workbook.note(),
            Source::Unknown(_) | Source::Zip(_) => None,
        };
        let mut parsed = self.text.finish()?;
        parsed.notes.splice(..0, note);
        Ok(parsed)
    }

    /// Bytes read so far.
    pub fn bytes_read(&self) -> u64 {
        self.bytes_read
    }
}

/// Turns decoded text into keys.
struct TextReader {
    options: ParseOptions,
    has_partitions: bool,
    /// Set if the text was made from a workbook, so that its format is known.
    split: Option<Split>,
    /// Text that has not been split into rows yet.
    pending: String,
    /// What a workbook adds to the cells in `pending`.
    stored: Vec<StoredCell>,
    /// The length of `pending` at which parsing resumes. It doubles while a row is incomplete, to keep the work linear.
    wanted: usize,
    body: Option<(Splitter, Collector)>,
}

impl TextReader {
    /// The number of the line on which `pending` begins.
    fn line(&self) -> u32 {
        self.body.as_ref().map_or(1, |(splitter, _)| splitter.line())
    }

    fn read(&mut self, at_end: bool) -> Result<(), InputError> {
        if self.pending.len() <= self.wanted && !at_end {
            return Ok(());
        }
        let body = self.body.take().map_or_else(|| self.start(), Ok)?;
        let (splitter, collector) = self.body.insert(body);
        let cells = &self.stored;
        let used =
            splitter.split(&self.pending, at_end, &mut |row| collector.take(row, stored::in_line(cells, row.line)))?;
        self.stored.retain(|cell| cell.line >= splitter.line());
        self.pending.drain(..used);
        self.wanted = self.pending.len() * 2;
        Ok(())
    }

    fn start(&self) -> Result<(Splitter, Collector), InputError> {
        let head = sample::Head::of(&self.pending);
        if !self.options.is_literal() && self.split.is_none() {
            binary::check_text(head.text)?;
        }
        let detect = if self.has_partitions { placed::detect } else { layout::Table::detect };
        let table = detect(head, self.split.clone(), &self.stored, &self.options)?;
        Ok((Splitter::new(table.split.clone(), self.options.is_literal()), Collector::new(table, &self.options)))
    }

    fn finish(mut self) -> Result<Parsed, InputError> {
        if !self.pending.is_empty() && !self.pending.ends_with('\n') {
            self.pending.push('\n');
        }
        self.read(true)?;
        self.body.expect("reading to the end starts the body").1.finish()
    }
}
