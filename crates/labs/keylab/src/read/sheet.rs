//! Writes the cells of an .xlsx worksheet as CSV, one record for each row, with the text that a spreadsheet shows.

use std::borrow::Cow;

use super::archive::{Node, Xml, attribute, damaged};
use super::number_format;
use super::oddities::Oddity;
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
    /// The attribute `t` of the current cell, or empty.
    cell_type: String,
    content: Content,
    bytes_written: u64,
}

impl Sheet {
    pub fn new(xml: Xml, width: usize) -> Self {
        let grid = Grid { width, written_column: 1, ..Grid::default() };
        Self { xml, grid, cell_type: String::new(), content: Content::default(), bytes_written: 0 }
    }

    /// The most columns that a row had.
    pub fn width(&self) -> usize {
        self.grid.width
    }

    /// Appends a few cells to `out`, and returns whether there are more.
    pub fn advance(&mut self, tables: &Tables, out: &mut Output<'_>) -> Result<bool, InputError> {
        let start = out.csv.len();
        for _ in 0..STEP_NODES {
            if out.csv.len() - start > STEP_BYTES {
                break;
            }
            match self.xml.next()? {
                Node::End => return Ok(false),
                Node::Open(element) if element.local_name().as_ref() == "row" => {
                    self.grid.start_row(attribute(&element, "r").as_deref(), out.csv);
                }
                Node::Open(element) if element.local_name().as_ref() == "c" => {
                    self.grid.start_cell();
                    self.cell_type.clear();
                    // One pass without copies, because a workbook has millions of cells.
                    for attribute in element.attributes().with_checks(false).map_while(Result::ok) {
                        match attribute.key.local_name().as_ref() {
                            "r" => self.grid.column = column_number(&attribute.value),
                            "s" => self.grid.style = attribute.value.parse().unwrap_or(0),
                            "t" => self.cell_type.push_str(&attribute.value),
                            _ => {}
                        }
                    }
                    self.content.text.clear();
                }
                Node::Close(element) if element.local_name().as_ref() == "c" => {
                    self.grid.write_cell(&self.cell_type, &self.content.text, tables, out)?;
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
#[derive(Default)]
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
    fn start_row(&mut self, reference: Option<&str>, csv: &mut String) {
        let number = reference.and_then(|text| text.parse().ok()).unwrap_or(0).min(ROWS_MAX).max(self.row + 1);
        (self.row + 1..number).for_each(|_| csv.push('\n'));
        (self.row, self.column, self.written_column) = (number, 0, 1);
        self.line = number + self.breaks;
    }

    fn end_row(&mut self, csv: &mut String) {
        self.move_to(self.width, csv);
        csv.push('\n');
    }

    /// A cell without attributes follows the one before, and has the default style.
    fn start_cell(&mut self) {
        self.style = 0;
        self.column += 1;
    }

    fn move_to(&mut self, column: usize, csv: &mut String) {
        // One column more than a row may have is enough for it to be reported.
        let column = column.min(limits::COLUMNS_MAX + 1).max(self.written_column);
        (self.written_column..column).for_each(|_| csv.push(','));
        self.written_column = column;
    }

    fn write_cell(
        &mut self,
        kind: &str,
        stored: &str,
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
        if text.bytes().any(|byte| matches!(byte, b',' | b'"' | b'\n' | b'\r')) {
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

fn show<'a>(kind: &str, stored: &'a str, style: usize, tables: &'a Tables) -> Result<Cell<'a>, InputError> {
    let format = tables.styles.format(style);
    let stored = if kind == "s" {
        let text = stored.trim_ascii().parse().ok().and_then(|index| tables.strings.get(index));
        text.ok_or_else(|| damaged("a cell refers to a missing string"))?
    } else {
        stored
    };
    let text = match kind {
        "b" => return Ok((if stored == "0" { "FALSE" } else { "TRUE" }.into(), None, None)),
        // A date in ISO 8601, as strict workbooks store it.
        "d" => return Ok((stored.into(), None, Some(Oddity::Unformatted))),
        "" | "n" if format.shows_as_stored(stored) => return Ok((stored.into(), None, None)),
        "" | "n" => {
            let Some(number) = number_format::number(stored) else { return Ok((stored.into(), None, None)) };
            let shown = format.show(stored, number, &tables.styles.options);
            return Ok((shown.text.into(), (!format.is_date()).then_some(number), shown.doubt));
        }
        _ => stored,
    };
    Ok(format.show_text(text).map_or((text.into(), None, None), |shown| (shown.into(), None, Some(Oddity::Formatted))))
}

/// 28 for `AB7`.
fn column_number(cell: &str) -> usize {
    let letters = cell.bytes().take_while(u8::is_ascii_uppercase).take(3);
    letters.fold(0, |number, letter| number * 26 + usize::from(letter - b'A') + 1)
}
