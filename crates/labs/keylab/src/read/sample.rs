//! The start of an input, from which its format and columns are detected.

use super::rows::{Split, Splitter};
use super::{count, noise};
use crate::{Reason, limits};

/// The first characters of an input: always the same ones, however it was cut into pieces.
#[derive(Clone, Copy)]
pub struct Head<'a> {
    pub text: &'a str,
    pub is_whole: bool,
}

impl<'a> Head<'a> {
    pub fn of(text: &'a str) -> Self {
        let end = text.floor_char_boundary(limits::HEAD_BYTES_MAX);
        Self { text: &text[..end], is_whole: end == text.len() }
    }

    pub fn lines(self) -> impl Iterator<Item = &'a str> {
        self.text.lines().filter(|line| !line.trim().is_empty()).take(limits::SAMPLE_ROWS_MAX)
    }

    /// The lines that may be data.
    pub fn data_lines(self) -> Vec<&'a str> {
        self.lines().filter(|line| noise::describe(line).is_none()).collect()
    }
}

/// A row that is not blank and not skipped.
pub struct SampleRow {
    pub line: u32,
    pub text: String,
    pub cells: Vec<String>,
    /// Whether a blank row precedes this one.
    pub follows_gap: bool,
    /// Whether a table border follows this row.
    pub is_underlined: bool,
}

impl SampleRow {
    /// The trimmed cell, or nothing if the row is too short.
    pub fn cell(&self, column: usize) -> &str {
        self.cells.get(column).map_or("", |cell| cell.trim())
    }

    pub fn filled(&self) -> impl Iterator<Item = &str> {
        self.cells.iter().map(|cell| cell.trim()).filter(|cell| !cell.is_empty())
    }
}

/// The first rows, split in one way.
pub struct Sample {
    pub rows: Vec<SampleRow>,
    /// The most common number of cells. A table of several columns is preferred to its titles, which have one.
    pub width: usize,
}

impl Sample {
    pub fn of(head: Head<'_>, split: &Split, is_literal: bool) -> Self {
        let mut rows: Vec<SampleRow> = Vec::new();
        let mut follows_gap = false;
        // An error only means that there are enough rows.
        let _ = Splitter::new(split.clone(), is_literal).split(head.text, head.is_whole, &mut |row| {
            match (&row.fields, rows.last_mut()) {
                (Ok(fields), _) if fields.iter().all(|it| it.text.trim().is_empty() && !is_literal) => {
                    follows_gap = true
                }
                (Ok(fields), _) => {
                    let cells = fields.iter().map(|field| field.text.to_owned()).collect();
                    let (line, text) = (row.line, row.text.to_owned());
                    rows.push(SampleRow { line, text, cells, follows_gap, is_underlined: false });
                    follows_gap = false;
                }
                (Err(Reason::NotData(noise::BORDER)), Some(last)) => last.is_underlined |= last.line + 1 == row.line,
                (Err(_), _) => {}
            }
            if rows.len() < limits::SAMPLE_ROWS_MAX { Ok(()) } else { Err(()) }
        });
        let frequency = |width: usize| rows.iter().filter(|row| row.cells.len() == width).count();
        let widths = rows.iter().rev().map(|row| row.cells.len()).filter(|width| *width > 1);
        Self { width: widths.max_by_key(|width| frequency(*width)).unwrap_or(1), rows }
    }

    /// Whether most rows from this one on have several cells.
    pub fn is_table_from(&self, first: usize) -> bool {
        self.width > 1 && most(&self.rows[first..], |row| row.cells.len() > 1)
    }
}

/// Whether there are items, and at least 60% of them pass the test.
pub fn most<T>(items: &[T], test: impl Fn(&T) -> bool) -> bool {
    !items.is_empty() && items.iter().filter(|item| test(item)).count() * 100 >= items.len() * 60
}

pub fn is_numeric(rows: &[SampleRow], column: usize) -> bool {
    most(rows, |row| count::is_number(row.cell(column)))
}

/// A date, a time of day, or seconds or milliseconds since 1970.
pub fn is_time(cell: &str) -> bool {
    let starts_like = |pattern: &str| {
        let fits = |(byte, wanted): (u8, u8)| if wanted == b'0' { byte.is_ascii_digit() } else { byte == wanted };
        cell.len() >= pattern.len() && cell.bytes().zip(pattern.bytes()).all(fits)
    };
    let is_epoch = matches!(cell.len(), 10 | 13) && cell.parse::<u64>().is_ok() && ("14".."20").contains(&cell);
    is_epoch
        || ["0000-00-00", "0000/00/00", "00.00.0000", "00/00/0000", "0/0/0000", "0/00/0000", "00/0/0000", "00:00:00"]
            .into_iter()
            .any(starts_like)
}

/// Whether every row has a different value in this column.
pub fn is_distinct(rows: &[SampleRow], column: usize) -> bool {
    let is_new = |(index, row): (usize, &SampleRow)| rows[..index].iter().all(|it| it.cell(column) != row.cell(column));
    rows.iter().enumerate().all(is_new)
}
