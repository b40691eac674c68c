//! Takes the rows of an input one by one. Each is a key, a record without a key, blank, the header, or skipped.

use std::borrow::Cow;

use super::layout::{PreviewRow, Table};
use super::oddities::{Oddities, Oddity};
use super::placed_line::partition_in;
use super::rows::{Field, Fields, Row, Split, is_blank};
use super::stored::{self, StoredCell};
use super::totals::Totals;
use super::{count, literal, names};
use crate::error::excerpt;
use crate::keys::KeysBuilder;
use crate::{InputError, KeyEncoding, ParseOptions, Parsed, Reason, Samples, SkippedLines, limits};

/// How Kafka's tools, databases and pivot tables print a null.
const NULLS: [&str; 10] = ["", "(blank)", "<nil>", "null", "NULL", "\\N", "<null>", "(null)", "[NULL]", "<NULL>"];
const TOTAL: Reason = Reason::NotData("A row that contains the total of other rows");

pub struct Collector {
    table: Table,
    options: ParseOptions,
    is_literal: bool,
    keys: KeysBuilder,
    /// The bytes of the current key.
    key: Vec<u8>,
    /// The partition of the current row, if partitions are read.
    partition: Option<u32>,
    samples: Samples,
    /// The current row with its nested fields.
    extended: Fields,
    /// What a workbook stores for the key and the count of the current row.
    key_doubt: Option<Oddity>,
    stored_count: Option<f64>,
    keyless_records: u64,
    totals: Totals,
    oddities: Oddities,
    skipped: SkippedLines,
    rows: u32,
    blank_lines: u32,
}

impl Collector {
    pub fn new(table: Table, options: &ParseOptions) -> Self {
        Self {
            table,
            options: options.clone(),
            is_literal: options.is_literal(),
            keys: KeysBuilder::new(),
            key: Vec::new(),
            partition: None,
            samples: Samples::default(),
            extended: Fields::default(),
            key_doubt: None,
            stored_count: None,
            keyless_records: 0,
            totals: Totals::default(),
            oddities: Oddities::default(),
            skipped: SkippedLines::default(),
            rows: 0,
            blank_lines: 0,
        }
    }

    /// `stored` is what a workbook adds to the row's cells.
    pub fn take(&mut self, row: &Row<'_>, stored: &[StoredCell]) -> Result<(), InputError> {
        let cell = |column: usize| stored.iter().find(|cell| cell.column == column);
        self.key_doubt = cell(self.table.layout.key_column).and_then(|cell| cell.doubt);
        self.stored_count = self.table.layout.count_column.and_then(|column| cell(column)?.number);
        match row.fields.clone().and_then(|fields| self.read_with_nested(row, fields)) {
            Ok(Some(weight)) => return self.add(weight, row.line),
            Ok(None) => {}
            Err(reason) => self.skipped.push(row.line, reason, row.text),
        }
        Ok(())
    }

    /// Nested fields take time to find, so after the preview only those in use are looked up.
    fn read_with_nested(&mut self, row: &Row<'_>, own: &Fields) -> Result<Option<u64>, Reason> {
        let Table { layout, nested, partition_column, .. } = &self.table;
        let is_needed = |column| {
            layout.preview.len() < limits::PREVIEW_ROWS_MAX
                || column == layout.key_column
                || Some(column) == layout.count_column
                || Some(column) == *partition_column
        };
        let first = layout.columns.len() - nested.len();
        if own.len() != first || !(first..layout.columns.len()).any(is_needed) {
            return self.read(row, own);
        }
        let mut fields = std::mem::take(&mut self.extended);
        fields.clear();
        own.iter().for_each(|field| fields.push(field.text, field.is_quoted));
        for (column, field) in (first..).zip(nested) {
            if is_needed(column) { field.push(own, &mut fields) } else { fields.push("", false) }
        }
        let result = self.read(row, &fields);
        self.extended = fields;
        result
    }

    /// If the row has a key, puts it into `self.key` and returns its weight.
    fn read(&mut self, row: &Row<'_>, fields: &Fields) -> Result<Option<u64>, Reason> {
        let Table { layout, first_line, header_text, .. } = &self.table;
        let is_empty = |field: Field<'_>| is_blank(field.text) && (!field.is_quoted || fields.len() > 1);
        if fields.len() == 0 || !self.is_literal && !layout.has_fixed_columns && fields.iter().all(is_empty) {
            if self.options.blank_lines_are_keys && layout.columns.len() == 1 && row.line >= *first_line {
                self.key.clear();
                return Ok(Some(1));
            }
            self.blank_lines += 1;
            return Ok(None);
        }
        if row.line < *first_line {
            return Err(Reason::NotData("A title above the table"));
        }
        if layout.header && row.line == *first_line {
            return Ok(None);
        }
        if !self.is_literal && header_text.as_deref() == Some(row.text) {
            return Err(Reason::NotData("A repeated header"));
        }
        let (key, weight) = self.key_and_count(row, fields)?;
        let text = self.clean(key, row.line);
        let is_null = !key.is_quoted && self.is_null(text);
        let (text, notation) = self.without_notation(key, text)?;
        let text = text.as_ref();
        if !self.is_literal && self.is_total(row, fields, (!is_null).then_some(text), weight)? {
            return Ok(None);
        }
        self.partition = self.partition(fields, text)?;
        if is_null {
            self.keyless_records += weight;
        } else {
            self.decode(text, row.line)?;
            if let Some(doubt) = self.key_doubt.or(fields.doubt).or(notation) {
                self.oddities.add(doubt, row.line, text);
            }
        }
        self.totals.add(row.line, weight);
        let layout = &mut self.table.layout;
        if layout.preview.len() < limits::PREVIEW_ROWS_MAX {
            let cell =
                |column| if column == layout.key_column { text } else { fields.get(column).map_or("", |it| it.text) };
            let cells = (0..layout.columns.len()).map(|column| excerpt(cell(column))).collect();
            layout.preview.push(PreviewRow { line: row.line, cells });
        }
        Ok((!is_null).then_some(weight))
    }

    fn key_and_count<'a>(&mut self, row: &Row<'a>, fields: &'a Fields) -> Result<(Field<'a>, u64), Reason> {
        let layout = &self.table.layout;
        let (wanted, found) = (layout.columns.len(), fields.len());
        let field = |index: usize| fields.get(index).ok_or(Reason::MissingColumn { wanted: index + 1, found });
        let mut key = field(layout.key_column)?;
        let has_extra = || fields.iter().skip(wanted).any(|field| !field.text.trim().is_empty());
        if !self.is_literal && found != wanted && self.table.nested.is_empty() {
            let is_csv = matches!(self.table.split, Split::Csv(b',' | b';'));
            if wanted == 1 && !key.is_quoted && !layout.is_workbook && has_extra() {
                key.text = if is_csv { row.text } else { row.text.trim() };
            } else if layout.count_column.is_some() && has_extra() && !layout.is_workbook {
                return Err(Reason::ExtraColumn { wanted, found });
            } else if found == 1 && !layout.is_workbook && (!is_csv || layout.header && key.text.contains(' ')) {
                // Text below a table, or a further line of a value.
                return Err(Reason::MissingColumn { wanted, found });
            }
        }
        let Some(column) = layout.count_column else { return Ok((key, 1)) };
        if let Some(number) = self.stored_count {
            return Ok((key, stored::count(number)?));
        }
        let text = field(column)?.text;
        let weight = count::parse(text)?;
        // A comma between thousands is only unusual where the semicolon is the list separator.
        let is_unusual = text.bytes().any(|byte| byte == b'.') || matches!(self.table.split, Split::Csv(b';'));
        if is_unusual && count::is_ambiguous(text) {
            self.oddities.add(Oddity::AmbiguousCount, row.line, text);
        }
        Ok((key, weight))
    }

    fn partition(&self, fields: &Fields, key: &str) -> Result<Option<u32>, Reason> {
        let Some(column) = self.table.partition_column else { return Ok(None) };
        if self.table.layout.header && names::is_total(key) {
            return Err(TOTAL);
        }
        let partition = fields.get(column).and_then(|field| partition_in(field.text));
        partition.map(Some).ok_or(Reason::NotAPartition)
    }

    fn is_null(&self, text: &str) -> bool {
        // The lab's own export writes an empty key as no hex digits.
        let is_empty_key = text.is_empty() && self.options.encoding == KeyEncoding::Hex;
        let is_null = NULLS.contains(&text) || self.table.has_python_bytes && text == "None";
        !self.is_literal && !self.options.nulls_are_keys && !is_empty_key && is_null
    }

    /// The key inside Python's `b'…'`, or inside the JSON of a Node.js buffer.
    fn without_notation<'a>(&self, key: Field<'_>, text: &'a str) -> Result<(Cow<'a, str>, Option<Oddity>), Reason> {
        if self.table.has_python_bytes && literal::bytes_length(text) == Some(text.len()) {
            return Ok((literal::unquote(text)?, Some(Oddity::PythonBytes)));
        }
        let is_object = matches!(self.table.split, Split::Json(_)) && !key.is_quoted && text.starts_with('{');
        Ok(match is_object.then(|| literal::byte_list(text)).flatten() {
            Some(bytes) => (bytes?.into(), Some(Oddity::ByteList)),
            None => (text.into(), is_object.then_some(Oddity::Structured)),
        })
    }

    /// The key without the padding and the wrapper that all keys have.
    fn clean<'a>(&mut self, key: Field<'a>, line: u32) -> &'a str {
        let Table { layout, is_padded, wrapper, split, .. } = &self.table;
        let mut text = key.text;
        if *is_padded && !key.is_quoted && text.trim().len() < text.len() {
            self.oddities.add(Oddity::Trimmed, line, text);
            text = text.trim();
        }
        if let Some(inner) = wrapper.and_then(|(before, after)| text.trim().strip_prefix(before)?.strip_suffix(after)) {
            self.oddities.add(Oddity::Unwrapped, line, text);
            text = inner;
        }
        match split {
            Split::Csv(_) if key.is_quoted && !layout.header && !layout.is_workbook && !self.is_literal => {
                self.oddities.add(Oddity::Unquoted, line, text);
            }
            Split::Json(_) if !key.is_quoted && text.starts_with('[') => {
                self.oddities.add(Oddity::Structured, line, text)
            }
            _ => {}
        }
        text
    }

    /// Skips a row that is certainly a total, and returns whether it was held back because it may be one.
    fn is_total(&mut self, row: &Row<'_>, fields: &Fields, key: Option<&str>, weight: u64) -> Result<bool, Reason> {
        let layout = &self.table.layout;
        let is_table = !layout.has_fixed_columns || self.table.split == Split::Uniq;
        let Some(key) = key else {
            let is_labeled = fields.iter().find(|it| !it.text.is_empty()).is_some_and(|it| names::is_total(it.text));
            // `WITH ROLLUP` writes the total with a null key.
            let is_rollup = layout.count_column.is_some() && self.totals.is_sum(weight);
            let is_total = is_labeled && layout.key_column > 0 || is_rollup;
            return if is_total && !layout.has_fixed_columns { Err(TOTAL) } else { Ok(false) };
        };
        if !is_table || self.table.partition_column.is_some() || !names::is_total(key) {
            return Ok(false);
        }
        let is_held = layout.count_column.is_some() && self.totals.hold(row.line, row.text, key, weight);
        if !is_held {
            self.oddities.add(Oddity::Total, row.line, key);
        }
        Ok(is_held)
    }

    fn decode(&mut self, text: &str, line: u32) -> Result<(), Reason> {
        self.key.clear();
        self.options.encoding.decode_text(text, &mut self.key)?;
        if self.key.len() > limits::KEY_LENGTH_MAX {
            return Err(Reason::KeyTooLong { length: self.key.len() });
        }
        if self.options.encoding == KeyEncoding::Text {
            self.oddities.inspect(text, line);
        }
        Ok(())
    }

    fn add(&mut self, weight: u64, line: u32) -> Result<(), InputError> {
        self.rows += 1;
        if let Some(partition) = self.partition {
            self.samples.add(&self.key, partition)?;
        }
        self.keys.add(&self.key, weight, line)
    }

    pub fn finish(mut self) -> Result<Parsed, InputError> {
        for (row, is_total) in self.totals.resolve() {
            match if is_total { Err(TOTAL) } else { self.decode(&row.key, row.line) } {
                Ok(()) => {
                    self.oddities.add(Oddity::Total, row.line, &row.key);
                    self.add(row.count, row.line)?;
                }
                Err(reason) => self.skipped.push(row.line, reason, &row.text),
            }
        }
        let Table { layout, mut notes, .. } = self.table;
        if let Some(line) = self.totals.unlabeled().filter(|_| !self.is_literal && layout.count_column.is_some()) {
            notes.push(format!(
                "The count in line {line} is the sum of all other counts, so that row may be a total. The row was \
                 still read as a key."
            ));
        }
        if self.keyless_records > 0 {
            let records = units::agree(self.keyless_records, "record has", "records have");
            notes.push(format!(
                "{} {records} no key (null or an empty field). Such records are not partitioned by a hash.",
                self.keyless_records
            ));
        }
        notes.extend(self.oddities.notes());
        let Self { keys, samples, keyless_records, skipped, rows, blank_lines, .. } = self;
        Ok(Parsed { keys: keys.finish(), samples, keyless_records, layout, notes, skipped, rows, blank_lines })
    }
}
