//! Finds the header of a table, below any titles.

use super::sample::{Sample, SampleRow, is_numeric, is_time, most};
use super::{count, names};
use crate::limits;

/// The index of a row that is underlined, or that names a key or count column.
pub fn named(sample: &Sample) -> Option<usize> {
    let rows = &sample.rows;
    let score = |index: usize| {
        let (row, above, below) = (&rows[index], &rows[..index], &rows[index + 1..]);
        let filled = row.filled().count();
        let is_wide = most(below, |row| row.filled().count() > 1);
        if !has_only_names(row, below) || filled < 2 && is_wide && !is_count_heading(row) {
            return None;
        }
        let has_key = (0..row.cells.len()).any(|column| names_keys(row, below, column));
        let has_count = (0..row.cells.len()).any(|column| {
            names::is_count(row.cell(column)) && (has_key || below.is_empty() || is_numeric(below, column))
        });
        let known = row.filled().filter(|cell| names::is_known(cell)).count();
        // Some tools draw a border below every row.
        let is_underlined = row.is_underlined && !above.iter().any(|row| row.is_underlined && row.cells.len() > 1);
        let follows_titles = row.follows_gap || above.iter().all(|row| is_title(row, filled));
        let is_header = (has_key || has_count || known >= 2 || is_underlined) && follows_titles || has_key && has_count;
        is_header.then_some(known + usize::from(has_key) + usize::from(has_count) + usize::from(is_underlined))
    };
    let candidates = (0..rows.len().min(limits::TITLE_ROWS_MAX)).rev();
    candidates.filter_map(|index| Some((index, score(index)?))).max_by_key(|(_, score)| *score).map(|(index, _)| index)
}

/// The index of the first row that is not a title.
pub fn first_row(sample: &Sample) -> usize {
    let rows = &sample.rows;
    let is_phrase = |row: &SampleRow| row.text.trim().contains(' ');
    let is_wide = most(&rows[rows.len() / 2..], |row| row.filled().count() > 1);
    let is_title = |row: &&SampleRow| row.filled().count() == 1 && (is_phrase(row) || is_wide && row.cells.len() == 1);
    let titles = rows.iter().take(limits::TITLE_ROWS_MAX).take_while(is_title).count();
    // Above a single column, it takes a blank line to tell titles from keys.
    let is_set_apart = rows.get(titles).is_some_and(|row| row.follows_gap) && !rows[titles..].iter().any(is_phrase);
    if is_wide || is_set_apart { titles } else { 0 }
}

/// Whether the first row is a header with unknown names, that is, has text above a column of numbers or times.
pub fn is_unnamed(rows: &[SampleRow]) -> bool {
    let [row, below @ ..] = rows else { return false };
    let is_typed = |column: usize| {
        let is_value = |row: &SampleRow| count::is_number(row.cell(column)) || is_time(row.cell(column));
        !row.cell(column).is_empty() && most(below, is_value) && (row.cells.len() > 1 || below.iter().all(is_value))
    };
    let is_missing_value = |cell: &str| ["n/a", "nan", "na", "-"].contains(&cell.to_lowercase().as_str());
    // In `user-1,oops` above `user-2,35`, the first row is data with an invalid count.
    let is_like_data = has_digit(row.cell(0)) && most(below, |it| shape(it.cell(0)) == shape(row.cell(0)));
    has_only_names(row, below)
        && !is_like_data
        && !row.filled().any(is_missing_value)
        && (0..row.cells.len()).any(is_typed)
}

/// Whether the first row differs enough from the others to deserve a note.
pub fn stands_out(rows: &[SampleRow], key_column: usize) -> bool {
    let [row, below @ ..] = rows else { return false };
    let first = row.cell(key_column);
    let all = |test: fn(&str) -> bool| below.iter().all(|row| test(row.cell(key_column)));
    let differs = !has_digit(first) && all(has_digit) || first.contains(' ') && all(|cell| !cell.contains(' '));
    below.len() >= 2 && has_only_names(row, below) && (differs || names::key_rank(first).is_some())
}

fn has_only_names(row: &SampleRow, below: &[SampleRow]) -> bool {
    let is_data = |cell: &str| {
        count::is_number(cell) || is_time(cell) || cell.eq_ignore_ascii_case("null") || cell.contains(['{', '"'])
    };
    // A whole row may come again, as the header of a second file.
    let recurs = |column: usize| {
        let cell = row.cell(column);
        !cell.is_empty() && below.iter().any(|other| other.cell(column) == cell && other.cells != row.cells)
    };
    let is_certain = || row.filled().any(|cell| names::key_rank(cell) == Some(0));
    !row.filled().any(is_data) && (!(0..row.cells.len()).any(recurs) || is_certain())
}

/// Whether this cell names a key column, rather than being a key such as `api-key` or `user`.
fn names_keys(row: &SampleRow, below: &[SampleRow], column: usize) -> bool {
    let cell = row.cell(column);
    let Some(rank) = names::key_rank(cell) else { return false };
    // A header of one column gets a note, so there a wrong guess does less harm.
    let is_plain_word = row.cells.len() > 1 && (rank > names::RANK_ID || cell == "user");
    let is_unlike_word = |row: &SampleRow| row.cell(column).contains(|it: char| !it.is_lowercase());
    let is_alike = most(below, |other| other.cell(column) != cell && names::key_rank(other.cell(column)).is_some());
    rank == 0 || !is_alike && (!is_plain_word || below.is_empty() || most(below, is_unlike_word))
}

/// pandas leaves the name of its index column empty: `,count`.
fn is_count_heading(row: &SampleRow) -> bool {
    row.cell(0).is_empty() && row.filled().all(names::is_count)
}

/// Whether this row could be a title above a header with this many columns.
fn is_title(row: &SampleRow, names: usize) -> bool {
    let first = row.filled().next().unwrap_or_default();
    row.filled().count() < names || first.ends_with(':') || names == 1 && first.contains(' ')
}

fn has_digit(text: &str) -> bool {
    text.contains(|it: char| it.is_ascii_digit())
}

fn shape(text: &str) -> String {
    text.replace(|it: char| it.is_ascii_digit(), "")
}
