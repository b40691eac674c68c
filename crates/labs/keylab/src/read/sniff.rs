//! Detects the format of an input. Formats with clear marks are tried first; one key per line is what remains.

use super::console::ConsoleFormat;
use super::json::JsonFormat;
use super::nested::Nested;
use super::rows::{PIPES, Split, split_uniq};
use super::sample::{Head, Sample, is_distinct, is_numeric, most};
use super::{count, header, labeled, names, noise, separator};
use crate::{Format, limits};

/// The way to split an input in this format.
pub fn split(head: Head<'_>, format: Format) -> Split {
    let lines = head.data_lines();
    match format {
        Format::Auto => detect(head, &lines),
        Format::Lines => Split::Lines,
        Format::Comma => Split::Csv(b','),
        Format::Semicolon => Split::Csv(b';'),
        Format::Tab => Split::Csv(b'\t'),
        Format::Pipe => pipes(&lines),
        Format::Spaces => spaces(&lines),
        Format::Uniq => Split::Uniq,
        Format::Console => {
            let detected = ConsoleFormat::with_metadata(&lines).or_else(|| ConsoleFormat::plain(head, &lines, true));
            Split::Console(detected.unwrap_or_else(|| ConsoleFormat::with(separator::possible(&lines).unwrap_or("\t"))))
        }
        Format::Labeled => labeled::detect(&lines).unwrap_or(Split::Labeled { has_count: false }),
        Format::Json => Split::Json(JsonFormat::detect(head).unwrap_or_else(|| JsonFormat::of_values(head))),
        Format::List => Split::List,
    }
}

fn detect(head: Head<'_>, lines: &[&str]) -> Split {
    if let Some(delimiter) = head.lines().next().and_then(noise::declared_delimiter) {
        return if delimiter == b'|' { pipes(lines) } else { Split::Csv(delimiter) };
    }
    if let Some(json) = JsonFormat::detect(head) {
        let has_one_per_line = most(lines, |line| line.starts_with('{') && line.trim_end().ends_with('}'));
        let may_be_keys = json.has_no_key() && has_one_per_line;
        let split = Split::Json(json);
        return if may_be_keys && !has_nested_key(head, &split) { Split::Lines } else { split };
    }
    // In the order of how rarely their separator is part of a field.
    let tables = [Split::Csv(b'\t'), pipes(lines), Split::Csv(b';'), Split::Csv(b','), spaces(lines)]
        .map(|split| (Sample::of(head, &split, false), split));
    let table = |test: fn(&Sample, &Split) -> bool| tables.iter().find(|it| test(&it.0, &it.1)).map(|it| it.1.clone());
    let uniq = most(lines, |line| split_uniq(line).is_some()).then_some(Split::Uniq);
    table(has_named_header)
        .or_else(|| ConsoleFormat::with_metadata(lines).map(Split::Console))
        .or_else(|| uniq.clone().filter(|_| lines.iter().any(|line| line.starts_with(' ')) && !has_pipes(lines)))
        .or_else(|| labeled::detect(lines))
        .or_else(|| ConsoleFormat::plain(head, lines, false).map(Split::Console))
        .or_else(|| is_list(lines).then_some(Split::List))
        .or_else(|| table(is_table))
        .or_else(|| separator::after_ids(lines).map(|separator| Split::Console(ConsoleFormat::with(separator))))
        .or(uniq)
        .unwrap_or_else(|| one_column(head, lines))
}

fn has_nested_key(head: Head<'_>, split: &Split) -> bool {
    let columns = split.columns().unwrap_or_default();
    Nested::find(&Sample::of(head, split, false).rows).iter().any(|it| names::key_rank(&it.name(&columns)).is_some())
}

fn has_pipes(lines: &[&str]) -> bool {
    most(lines, |line| line.contains(PIPES))
}

fn pipes(lines: &[&str]) -> Split {
    let rows: Vec<&str> = lines.iter().map(|line| line.trim_end()).filter(|line| line.contains(PIPES)).collect();
    let has_borders = most(&rows, |row| row.trim_start().starts_with(PIPES));
    let is_padded = |row: &&str| row.contains(" | ") || !has_borders && row.ends_with(" |");
    Split::Pipes { has_borders, is_padded: rows.iter().all(is_padded) }
}

fn spaces(lines: &[&str]) -> Split {
    let is_aligned = lines.iter().all(|line| line.trim().contains("  ") || !line.trim().contains(' '));
    Split::Spaces { gap: if is_aligned { "  " } else { " " } }
}

fn has_named_header(sample: &Sample, split: &Split) -> bool {
    let Some(index) = header::named(sample) else { return false };
    let row = &sample.rows[index];
    let fits = row.cells.len() > 1 && sample.is_table_from(index);
    match split {
        // The words of one name, such as `customer id`, are not two columns.
        Split::Spaces { gap } => {
            let is_second_name = |cell: &str| names::is_count(cell) || cell.eq_ignore_ascii_case("value");
            let is_clear = gap.len() > 1 || row.is_underlined || row.filled().any(is_second_name);
            // `key = a value = b` is a record.
            let has_labels = row.filled().any(|cell| ["=", ":", "->", "=>"].contains(&cell));
            fits && is_clear && !has_labels && row.cells.len() == sample.width
        }
        _ => fits,
    }
}

fn is_table(sample: &Sample, split: &Split) -> bool {
    let first = header::first_row(sample);
    let rows = &sample.rows[first..];
    let data = &rows[usize::from(header::is_unnamed(rows))..];
    let has_counts = || sample.width == 2 && is_numeric(data, 1) && is_distinct(data, 0);
    // Below a header of one name, separators are part of the keys.
    let has_one_name =
        sample.rows.first().is_some_and(|row| row.cells.len() == 1 && names::key_rank(&row.text).is_some());
    sample.is_table_from(first)
        && match split {
            // Keys often contain pipes and spaces, so it takes more than these to make a table.
            Split::Pipes { has_borders, is_padded } => *has_borders || *is_padded || has_counts(),
            Split::Spaces { .. } => has_counts() && data.len() > 1,
            _ => !has_one_name || has_counts(),
        }
}

/// One line with three or more keys of the same kind.
fn is_list(lines: &[&str]) -> bool {
    let [line] = lines else { return false };
    let items: Vec<&str> = line.split([',', ';']).map(str::trim).filter(|item| !item.is_empty()).collect();
    let is_alike = |item: &&str| {
        count::is_number(item) == count::is_number(items[0]) && item.matches('"').count().is_multiple_of(2)
    };
    // Only the first items are compared, because the head may end inside the last one.
    items.len() >= 3 && !line.contains('\t') && items.iter().take(limits::SAMPLE_ROWS_MAX).all(is_alike)
}

fn one_column(head: Head<'_>, lines: &[&str]) -> Split {
    let is_quoted =
        |line: &&str| line.starts_with('"') && (line.trim_end().ends_with('"') || line.matches('"').count() == 1);
    if head.lines().any(|line| noise::describe(line) == Some(noise::BORDER)) {
        pipes(lines)
    } else if lines.iter().any(is_quoted) {
        Split::Csv(b',')
    } else {
        Split::Lines
    }
}
