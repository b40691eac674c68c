//! What is lost when a sheet is written as CSV: the number behind a cell's text, and any doubt about that text.

use super::oddities::Oddity;
use super::sample::SampleRow;
use crate::{Reason, limits};

/// A cell whose text does not say everything about it.
#[derive(Clone, Copy)]
pub struct StoredCell {
    /// The line of the CSV on which its row starts.
    pub line: u32,
    /// From 0.
    pub column: usize,
    /// Text and dates have none.
    pub number: Option<f64>,
    pub doubt: Option<Oddity>,
}

/// The cells of one row, among cells in the order of their lines.
pub fn in_line(cells: &[StoredCell], line: u32) -> &[StoredCell] {
    let rest = &cells[cells.partition_point(|cell| cell.line < line)..];
    &rest[..rest.iter().take_while(|cell| cell.line == line).count()]
}

/// A stored number has no thousands separators, whatever its cell shows.
pub fn count(number: f64) -> Result<u64, Reason> {
    if number < 0.0 || number.fract() != 0.0 {
        Err(Reason::CountNotANumber)
    } else if number > limits::COUNT_MAX as f64 {
        Err(Reason::CountTooLarge)
    } else {
        Ok(number as u64)
    }
}

/// Writes the numbers of a sample so that detection reads them in only one way: 1.125 is no count, and `12 pcs` is.
pub fn reveal_numbers(cells: &[StoredCell], rows: &mut [SampleRow]) {
    for row in rows {
        for cell in in_line(cells, row.line) {
            if let (Some(number), Some(text)) = (cell.number, row.cells.get_mut(cell.column)) {
                *text = if number.fract() == 0.0 { number.to_string() } else { format!("{number:.9}") };
            }
        }
    }
}
