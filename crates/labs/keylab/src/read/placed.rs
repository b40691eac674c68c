//! Finds the partition of each record beside its key: by a column's name, by a label, or by what the columns hold.

use std::collections::{BTreeMap, BTreeSet};

use super::layout::Table;
use super::placed_line::{LabeledPairs, Pieces, partition_in};
use super::rows::Split;
use super::sample::{Head, Sample, SampleRow, is_numeric, is_time, most};
use super::stored::StoredCell;
use super::{console, names, sniff};
use crate::error::excerpt;
use crate::{Column, Format, InputError, ParseOptions};

/// What `kcat -f` formats put between fields, besides the separators of tables.
const SEPARATORS: [&str; 9] = [",", " ", "->", "=>", ":", "=", "@", "/", "#"];

/// Like [`Table::detect`], for a table with a partition column.
pub fn detect(
    head: Head<'_>,
    workbook: Option<Split>,
    stored: &[StoredCell],
    options: &ParseOptions,
) -> Result<Table, InputError> {
    let is_workbook = workbook.is_some();
    let splits = workbook.map_or_else(|| splits(head), |split| vec![split]);
    let table = |split: &Split, key_column| {
        Table::with_split(head, split.clone(), is_workbook, stored, &ParseOptions { key_column, ..options.clone() })
    };
    let mut found = None;
    for split in &splits {
        let Sample { mut rows, width } = Sample::of(head, split, false);
        if width < 2 {
            continue;
        }
        let Table { layout, first_line, .. } = table(split, Column::Auto)?;
        rows.retain(|row| row.line >= first_line + u32::from(layout.header));
        let cells = Cells { rows: &rows, names: &layout.columns };
        let is_named = |column: &usize| {
            names::is_partition(&layout.columns[*column])
                && (layout.has_fixed_columns
                    || rows.is_empty()
                    || rows.iter().any(|row| partition_in(row.cell(*column)).is_some()))
        };
        let named = (0..layout.columns.len()).find(is_named);
        let may_guess = found.is_none() && !layout.has_fixed_columns;
        let Some(partition) = named.or_else(|| may_guess.then(|| cells.partition()).flatten()) else { continue };
        let rank = names::key_rank(&layout.columns[layout.key_column]).filter(|_| layout.key_column != partition);
        let Some(key) = rank.map(|_| layout.key_column).or_else(|| cells.key(partition)) else { continue };
        let is_guess = named.is_none() || rank.is_none_or(|rank| rank > names::RANK_KEY);
        found = Some((split, key, partition, cells.note(key, partition).filter(|_| is_guess)));
        if named.is_some() {
            break;
        }
    }
    let (split, key, partition, note) = found.ok_or(InputError::NoPartitions)?;
    let mut table = table(split, Column::Number(key + 1))?;
    table.partition_column = Some(partition);
    // The other notes advise options that only the comparison of clients has.
    table.notes = note.into_iter().collect();
    if let Split::Console(format) = split
        && format.columns().last() == Some(&"key")
    {
        table.notes.extend(format.note());
    }
    Ok(table)
}

/// The ways to split the text, the most reliable first.
fn splits(head: Head<'_>) -> Vec<Split> {
    let lines = head.data_lines();
    // A terminal turns tabs into runs of spaces.
    let is_aligned =
        most(&lines, |line| !line.contains('\t') && line.split('{').next().is_some_and(|it| it.contains("  ")));
    let has_key_labels = most(&lines, |line| {
        ["Key:", "Key=", "key=", "key: "].iter().any(|label| {
            line.split(['\t', ',', '|'])
                .find(|field| !console::is_metadata(field))
                .is_some_and(|it| it.trim_start().starts_with(label))
        }) || !line.contains('\t') && [" key=", " Key:"].iter().any(|label| line.contains(label))
    });
    let mut splits = Vec::new();
    match sniff::split(head, Format::Auto) {
        json @ Split::Json(_) => return vec![json],
        _ if has_key_labels => {}
        _ if is_aligned => splits.extend(console::ConsoleFormat::with_expanded_tabs(&lines).map(Split::Console)),
        Split::Console(format) if format.columns().contains(&"offset") => return vec![Split::Console(format)],
        console @ Split::Console(_) => splits.push(console),
        _ => {}
    }
    splits
        .extend([Format::Tab, Format::Pipe, Format::Semicolon, Format::Comma].map(|format| sniff::split(head, format)));
    splits.extend(LabeledPairs::detect(&lines).map(Split::LabeledPairs));
    if is_aligned {
        splits.push(Split::Spaces { gap: "  " });
    }
    if is_aligned || most(&lines, |line| line.starts_with(' ')) {
        splits.push(Split::Spaces { gap: " " });
    }
    splits.extend(SEPARATORS.into_iter().filter_map(|separator| Pieces::detect(&lines, separator)).map(Split::Pieces));
    splits
}

/// The first rows of a table whose header, if it has one, does not say enough.
struct Cells<'a> {
    rows: &'a [SampleRow],
    names: &'a [String],
}

impl Cells<'_> {
    fn most(&self, column: usize, test: impl Fn(&str) -> bool) -> bool {
        most(self.rows, |row| test(row.cell(column)))
    }

    /// Of the columns with small numbers, one that is labeled, or else the one with the fewest different values.
    fn partition(&self) -> Option<usize> {
        let is_possible = |column: &usize| {
            let name = &self.names[*column];
            let is_other = names::is_known(name) && !names::is_partition(name);
            !is_other && self.most(*column, |cell| partition_in(cell).is_some())
        };
        (0..self.names.len()).filter(is_possible).min_by_key(|column| {
            let is_labeled = self.most(*column, |cell| cell.contains("artition") || cell.contains('['))
                || *column > 0 && self.most(column - 1, names::is_partition);
            let values: BTreeSet<u32> = self.rows.iter().filter_map(|row| partition_in(row.cell(*column))).collect();
            let is_offset = self.names.len() > 2
                && *column > 0
                && is_possible(&(column - 1))
                && !self.is_count(column - 1)
                && most(&self.steps(*column, column - 1), |step| *step == 1);
            (!is_labeled, is_offset || self.is_count(*column), values.len(), values.last().copied())
        })
    }

    /// The first column that is not a topic, a label, a time or an offset.
    fn key(&self, partition: usize) -> Option<usize> {
        let is_possible = |column: &usize| {
            *column != partition
                && !names::is_metadata(&self.names[*column])
                && self.rows.iter().any(|row| row.cell(*column).contains(char::is_alphanumeric))
                && !self.most(*column, console::is_metadata)
        };
        (0..self.names.len()).filter(is_possible).min_by_key(|column| {
            let is_constant = self.rows.iter().all(|row| row.cell(*column) == self.rows[0].cell(*column));
            (is_constant || self.is_count(*column), self.most(*column, is_time) || self.is_offset(*column, partition))
        })
    }

    /// Whether the column numbers the records of each partition, or the rows of a table with a later column of ids.
    fn is_offset(&self, column: usize, partition: usize) -> bool {
        let is_label = |cell: &str| cell == "@" || cell.to_lowercase().trim_end_matches([':', '=']) == "offset";
        if column > 0 && self.most(column - 1, is_label) || self.most(column, |cell| cell.starts_with("offset=")) {
            return true;
        }
        let steps = self.steps(column, partition);
        let precedes_id =
            self.most(column + 1, |cell| cell.starts_with(char::is_alphanumeric)) && !is_numeric(self.rows, column + 1);
        most(&steps, |step| *step == 1)
            || precedes_id && is_numeric(self.rows, column) && steps.iter().all(|step| *step > 0)
    }

    /// How a number changes from each record to the next one of the same partition.
    fn steps(&self, column: usize, partition: usize) -> Vec<i64> {
        let mut last = BTreeMap::new();
        let step = |row: &SampleRow| {
            let number: i64 = row.cell(column).trim_matches([':', '@']).parse().ok()?;
            number.checked_sub(last.insert(partition_in(row.cell(partition)), number)?)
        };
        self.rows.iter().filter_map(step).collect()
    }

    /// Whether it is the indented count that `uniq -c` adds.
    fn is_count(&self, column: usize) -> bool {
        column == 0
            && self.names.len() > 2
            && is_numeric(self.rows, 0)
            && most(self.rows, |row| row.text.starts_with("  "))
    }

    fn note(&self, key: usize, partition: usize) -> Option<String> {
        let (row, partition) = self
            .rows
            .iter()
            .filter(|row| !row.cell(key).is_empty())
            .find_map(|row| Some((row, partition_in(row.cell(partition))?)))?;
        Some(format!(
            "Line {} was read as the key \"{}\" in partition {partition}. If that is wrong, add a header that names \
             the columns, including \"key\" and \"partition\".",
            row.line,
            excerpt(row.cell(key))
        ))
    }
}
