//! Writes the cells of an .xlsx worksheet as CSV, one record for each row, with the text that a spreadsheet shows.

use std::borrow::Cow;

use super::archive::{Node, Xml, attribute, damaged};
use super::number_format;
use super::oddities::Oddity;
use super::plain_xml::Plain;
use super::scan::position;
use super::shared_strings::{Content, STEP_NODES, SharedStrings};
use super::stored::StoredCell;
use super::styles::Styles;
use crate::{InputError, limits};

/// Bytes of CSV in one step.
const STEP_BYTES: usize = 64 << 10;
/// Excel's own limit.
const ROWS_MAX: usize = 1 << 20;

/// What cells refer to by number.
pub struct Tables {
    pub strings: SharedStrings,
    pub styles: Styles,
}

/// Where the cells are written.
pub struct Output<'a> {
    pub csv: &'a mut String,
    pub stored: &'a mut Vec<StoredCell>,
}

pub struct Sheet {
    pub xml: Xml,
    grid: Grid,
    cell_type: Option<String>,
    content: Content,
    bytes_written: u64,
}

impl Sheet {
    pub fn new(xml: Xml, width: usize) -> Self {
        let grid = Grid { width, written_column: 1, ..Grid::default() };
        Self { xml, grid, cell_type: None, content: Content::default(), bytes_written: 0 }
    }

    /// The most columns that a row had.
    pub fn width(&self) -> usize {
        self.grid.width
    }

    /// Appends a few cells to `out`, and returns whether there are more.
    pub fn advance(&mut self, tables: &Tables, out: &mut Output<'_>) -> Result<bool, InputError> {
        let (start, mut nodes) = (out.csv.len(), 0);
        while nodes < STEP_NODES && out.csv.len() - start <= STEP_BYTES {
            let (mut grid, row_start, stored_before) = (self.grid, out.csv.len(), out.stored.len());
            if let Some(row_nodes) = self.xml.plain(|plain| grid.write_plain_row(plain, tables, out)) {
                self.grid = grid;
                nodes += row_nodes;
                continue;
            }
            out.csv.truncate(row_start);
            out.stored.truncate(stored_before);
            nodes += 1;
            match self.xml.next()? {
                Node::End => return Ok(false),
                Node::Open(element) if element.local_name().as_ref() == "row" => {
                    self.grid.start_row(attribute(&element, "r").as_ref().map(String::as_bytes), out.csv);
                }
                Node::Open(element) if element.local_name().as_ref() == "c" => {
                    let [reference, style] = ["r", "s"].map(|name| attribute(&element, name).map(String::into_bytes));
                    self.grid.start_cell(reference.as_deref(), style.as_deref());
                    self.cell_type = attribute(&element, "t");
                    self.content.text.clear();
                }
                Node::Close(element) if element.local_name().as_ref() == "c" => {
                    let kind = self.cell_type.as_ref().map(String::as_bytes);
                    self.grid.write_cell(kind, self.content.text.as_bytes(), tables, out)?;
                }
                Node::Close(element) if element.local_name().as_ref() == "row" => self.grid.end_row(out.csv),
                node => self.content.take(&node)?,
            }
        }
        self.bytes_written += (out.csv.len() - start) as u64;
        if self.bytes_written > limits::INPUT_BYTES_MAX {
            Err(damaged("it is too large when unpacked"))
        } else {
            Ok(true)
        }
    }
}

/// How far the CSV has been written.
#[derive(Clone, Copy, Default)]
struct Grid {
    /// The most columns that a row had. Shorter rows are filled up, because empty cells are not stored.
    width: usize,
    row: usize,
    /// The line on which the row starts, and how many line breaks there have been inside cells.
    line: usize,
    breaks: usize,
    /// The column of the current cell, and the last one that was written, from 1.
    column: usize,
    written_column: usize,
    /// The style of the current cell.
    style: usize,
}

impl Grid {
    /// Returns about how many XML nodes the row has. After `None`, the caller undoes what was written.
    fn write_plain_row(&mut self, plain: &mut Plain<'_>, tables: &Tables, out: &mut Output<'_>) -> Option<usize> {
        self.start_row(Some(plain.row_start()?), out.csv);
        let (start, mut nodes) = (out.csv.len(), 2);
        while !plain.row_end() {
            // A long row takes several steps, which only the library can do.
            let (tag, stored) = plain.cell().filter(|_| out.csv.len() - start <= STEP_BYTES)?;
            self.start_cell(tag.reference, tag.style);
            self.write_cell(tag.kind, stored, tables, out).ok()?;
            nodes += 5;
        }
        self.end_row(out.csv);
        Some(nodes)
    }

    fn start_row(&mut self, reference: Option<&[u8]>, csv: &mut String) {
        let number = reference.and_then(decimal).unwrap_or(0).min(ROWS_MAX).max(self.row + 1);
        (self.row + 1..number).for_each(|_| csv.push('\n'));
        (self.row, self.column, self.written_column) = (number, 0, 1);
        self.line = number + self.breaks;
    }

    fn end_row(&mut self, csv: &mut String) {
        self.move_to(self.width, csv);
        csv.push('\n');
    }

    fn start_cell(&mut self, reference: Option<&[u8]>, style: Option<&[u8]>) {
        self.style = style.and_then(decimal).unwrap_or(0);
        self.column = reference.map_or(self.column + 1, column_number);
    }

    fn move_to(&mut self, column: usize, csv: &mut String) {
        // One column more than a row may have is enough for it to be reported.
        let column = column.min(limits::COLUMNS_MAX + 1).max(self.written_column);
        (self.written_column..column).for_each(|_| csv.push(','));
        self.written_column = column;
    }

    #[inline(always)]
    fn write_cell(
        &mut self,
        kind: Option<&[u8]>,
        stored: &[u8],
        tables: &Tables,
        out: &mut Output<'_>,
    ) -> Result<(), InputError> {
        if stored.is_empty() {
            return Ok(());
        }
        self.move_to(self.column, out.csv);
        let (text, number, doubt) = show(kind, stored, self.style, tables)?;
        if self.column <= limits::COLUMNS_MAX {
            self.width = self.width.max(self.column);
            // Cells out of order share a column, and must not fill the memory.
            let (line, column) = (self.line as u32, self.written_column - 1);
            let is_new = || out.stored.last().is_none_or(|last| (last.line, last.column) != (line, column));
            if (number.is_some() || doubt.is_some()) && is_new() {
                out.stored.push(StoredCell { line, column, number, doubt });
            }
        }
        if position(text.as_bytes(), *b",\"\n\r", 0).is_some() {
            self.breaks += text.matches('\n').count();
            out.csv.extend(["\"", &text.replace('"', "\"\""), "\""]);
        } else {
            out.csv.push_str(&text);
        }
        Ok(())
    }
}

/// The text of a cell, and the fields of its [`StoredCell`].
type Cell<'a> = (Cow<'a, str>, Option<f64>, Option<Oddity>);

#[inline(always)]
fn show<'a>(kind: Option<&[u8]>, stored: &'a [u8], style: usize, tables: &'a Tables) -> Result<Cell<'a>, InputError> {
    let format = tables.styles.format(style);
    let stored = if matches!(kind, Some(b"s")) {
        let text = decimal(stored.trim_ascii()).and_then(|index| tables.strings.get(index));
        text.ok_or_else(|| damaged("a cell refers to a missing string"))?
    } else {
        std::str::from_utf8(stored).map_err(damaged)?
    };
    let text = match kind {
        Some(b"b") => return Ok((if stored == "0" { "FALSE" } else { "TRUE" }.into(), None, None)),
        // A date in ISO 8601, as strict workbooks store it.
        Some(b"d") => return Ok((stored.into(), None, Some(Oddity::Unformatted))),
        None | Some(b"n") if format.shows_as_stored(stored) => return Ok((stored.into(), None, None)),
        None | Some(b"n") => {
            let Some(number) = number_format::number(stored) else { return Ok((stored.into(), None, None)) };
            let shown = format.show(stored, number, &tables.styles.options);
            return Ok((shown.text.into(), (!format.is_date()).then_some(number), shown.doubt));
        }
        _ => stored,
    };
    Ok(format.show_text(text).map_or((text.into(), None, None), |shown| (shown.into(), None, Some(Oddity::Formatted))))
}

fn decimal(digits: &[u8]) -> Option<usize> {
    let add = |number: usize, digit: &u8| {
        (digit.is_ascii_digit() && number < usize::MAX / 10).then(|| number * 10 + usize::from(digit - b'0'))
    };
    digits.iter().try_fold(0, add).filter(|_| !digits.is_empty())
}

/// 28 for `AB7`.
fn column_number(cell: &[u8]) -> usize {
    let letters = cell.iter().take_while(|byte| byte.is_ascii_uppercase()).take(3);
    letters.fold(0, |number, letter| number * 26 + usize::from(letter - b'A') + 1)
}
