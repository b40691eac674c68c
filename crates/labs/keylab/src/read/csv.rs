//! Reads a CSV row that contains quotes. `csv-core` accepts any input, so misplaced quotes are reported here.

use csv_core::{ReadFieldResult, Reader, ReaderBuilder};

use super::rows::{Fields, Scan};
use crate::{Reason, limits};

pub struct CsvReader {
    reader: Box<Reader>,
    field: Vec<u8>,
}

impl CsvReader {
    pub fn new(delimiter: u8) -> Self {
        Self { reader: Box::new(ReaderBuilder::new().delimiter(delimiter).build()), field: Vec::new() }
    }

    /// Reads the row at the start of `text`. `is_all` means that the row cannot continue beyond it. A row with a
    /// misplaced quote takes only its first line, so that one stray quote does not swallow the rows below it.
    pub fn scan(&mut self, text: &str, is_all: bool, fields: &mut Fields) -> Scan {
        let line_end = |from: usize| text[from..].find('\n').map_or(text.len(), |end| from + end + 1);
        self.reader.reset();
        if self.field.len() <= text.len() {
            self.field.resize(text.len() + 1, 0);
        }
        let mut used = 0;
        while fields.len() <= limits::COLUMNS_MAX {
            let unpadded = text[used..].trim_start_matches(' ');
            let is_quoted = unpadded.starts_with('"');
            if is_quoted {
                used = text.len() - unpadded.len();
            }
            let (result, read, mut written) = match &text.as_bytes()[used..] {
                // The library takes empty input for the end of the file.
                [] => (ReadFieldResult::InputEmpty, 0, 0),
                input => self.reader.read_field(input, &mut self.field),
            };
            let ReadFieldResult::Field { record_end } = result else {
                return if is_all { Scan::Row(line_end(0), Err(Reason::QuoteNotClosed)) } else { Scan::Incomplete };
            };
            if is_quoted {
                let raw = &text[used..used + read - 1];
                let quoted = raw.trim_end_matches(' ');
                if !quoted.ends_with('"') || quoted[1..quoted.len() - 1].split("\"\"").any(|part| part.contains('"')) {
                    let reason = if raw.contains('\n') { Reason::QuoteNotClosed } else { Reason::TextAfterQuote };
                    return Scan::Row(line_end(0), Err(reason));
                }
                written -= raw.len() - quoted.len();
            }
            fields.push(&String::from_utf8_lossy(&self.field[..written]), is_quoted);
            used += read;
            if record_end {
                return Scan::Row(used, Ok(()));
            }
        }
        Scan::Row(line_end(used), Err(Reason::RowTooLong))
    }
}
