//! The lines that `kcat -f` and applications print with a key and its partition, with labels or without.

use super::rows::Fields;
use super::sample::{is_time, most};
use super::{json_text, labeled, names, separator::is_separator};
use crate::{Reason, limits};

/// Labels that are only safe to take for a key's where a partition is named too.
const SHORT_LABELS: [&str; 8] = ["key ", "Key ", "key=", "key:", "Key=", "Key:", "k=", "k:"];

/// The partition in a field such as `3`, `3.0`, `P3`, `partition=3`, `orders[3]`, `3:1042` or `orders-3@1042`.
pub fn partition_in(field: &str) -> Option<u32> {
    let field = field.trim().trim_matches(['"', '\'', '`', '=']);
    let is_offset =
        |text: &str| !text.is_empty() && text.trim_end_matches(':').bytes().all(|byte| byte.is_ascii_digit());
    let with_offset = field.rsplit_once(['@', ':', '/']).filter(|(before, offset)| {
        is_offset(offset) && before.ends_with(|it: char| it.is_ascii_digit() || it == ']') && !is_time(field)
    });
    let text = with_offset.map_or(field, |(before, _)| before).trim_end_matches([':', ',', ']', ')']);
    let text = [".0", ".00", ",0", ",00"].iter().find_map(|zeros| text.strip_suffix(zeros)).unwrap_or(text);
    let label = text.trim_end_matches(|it: char| it.is_ascii_digit());
    let is_topic = !label.contains(['{', '"'])
        && (label.ends_with('[')
            || with_offset.is_some() && label.starts_with(char::is_alphabetic) && label.ends_with(['-', ':', '/']));
    let is_label =
        ["", "(", "+"].contains(&label) || !label.contains(['"', '{']) && names::is_partition(label.trim_end());
    text[label.len()..].parse().ok().filter(|partition| (is_topic || is_label) && *partition < limits::PARTITIONS_MAX)
}

/// Records whose key has a label. Their fields are the key and the partition.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LabeledPairs {
    /// Are the key and the partition on different lines? Then the first of them waits for the other.
    spans_lines: bool,
    key_line: Option<String>,
    partition: Option<u32>,
}

impl LabeledPairs {
    pub fn detect(lines: &[&str]) -> Option<Self> {
        let count = |test: fn(&str) -> bool| lines.iter().filter(|line| test(line)).count();
        let (keys, partitions) = (count(has_key), count(|line| partition(line).is_some()));
        let both = count(|line| has_key(line) && partition(line).is_some());
        let is_paired = keys.min(partitions) * 2 > keys.max(partitions);
        (is_paired || both * 2 > keys && labeled::detect(lines).is_some())
            .then(|| Self { spans_lines: both == 0, ..Self::default() })
    }

    /// Forgets half a record, as at the start of a paste that was cut off.
    pub fn end_record(&mut self) {
        (self.key_line, self.partition) = (None, None);
    }

    /// A line that completes no record gets no fields.
    pub fn split(&mut self, line: &str, fields: &mut Fields) -> Result<(), Reason> {
        if !self.spans_lines || !line.contains(char::is_alphanumeric) && !line.starts_with(' ') {
            self.end_record();
        }
        self.partition = partition(line).or(self.partition);
        if has_key(line) {
            self.key_line = Some(line.to_owned());
        }
        let (Some(line), Some(partition)) = (&self.key_line, self.partition) else {
            return if self.spans_lines { Ok(()) } else { Err(Reason::Expected("a line with a key and a partition")) };
        };
        let result = push_key(line, fields);
        fields.push(&partition.to_string(), false);
        self.end_record();
        result
    }
}

fn has_key(line: &str) -> bool {
    push_key(line, &mut Fields::default()).is_ok()
}

fn push_key(line: &str, fields: &mut Fields) -> Result<(), Reason> {
    labeled::split(line, false, fields).or_else(|reason| {
        let start = line.split('{').next().unwrap_or_default();
        let mut labels = SHORT_LABELS.iter().flat_map(|label| start.match_indices(label));
        let is_word = |at: usize| at == 0 || line[..at].ends_with([' ', '\t', ',', ';', '|']);
        let (at, label) = labels.find(|(at, _)| is_word(*at)).ok_or(reason)?;
        labeled::split(&format!("with key={}", &line[at + label.len()..]), false, fields)
    })
}

/// The number after a label, or in `orders [3]` or `orders-3@1042`. A JSON value may have a partition of its own.
fn partition(line: &str) -> Option<u32> {
    let start = line.split('{').next()?;
    let marked = start.split([' ', '\t', ',']).filter(|word| word.contains(['[', '@']));
    labeled::partition(start)
        .or_else(|| marked.filter_map(partition_in).next_back())
        .or_else(|| labeled::partition(line))
}

/// Fields with some separator between them and no quoting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pieces {
    separator: &'static str,
    cut: Cut,
}

/// Which separators count. The others are part of the key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Cut {
    All,
    First(usize),
    Last,
}

impl Pieces {
    pub fn detect(lines: &[&str], separator: &'static str) -> Option<Self> {
        let pieces = |line| around_json(line, separator).0.trim_end().split(separator).collect();
        let rows: Vec<Vec<&str>> = lines.iter().copied().map(pieces).collect();
        let is_number = |piece: Option<&&str>| piece.is_some_and(|piece| piece.trim().parse::<u64>().is_ok());
        // Either some keys have no separator, or all have the same prefix, as in `user:17`.
        let is_one_key = |start: usize, fields: usize| {
            let has_prefix = |row: &Vec<&str>| row.len() > fields && row.get(start) == rows[0].get(start);
            rows.iter().filter(|row| row.len() == fields).count() * 4 >= rows.len()
                || separator != " " && rows.iter().all(has_prefix)
        };
        let numbers = (0..limits::COLUMNS_MAX).take_while(|at| most(&rows, |row| is_number(row.get(*at)))).count();
        let cut = match numbers {
            1.. if is_one_key(numbers, numbers + 1) => Cut::First(numbers),
            0 if most(&rows, |row| is_number(row.last()) && !is_number(row.get(1).filter(|_| row.len() > 3)))
                && is_one_key(0, 2) =>
            {
                Cut::Last
            }
            _ => Cut::All,
        };
        most(lines, |line| line.contains(separator)).then_some(Self { separator, cut })
    }

    pub fn split(&self, line: &str, fields: &mut Fields) {
        let (start, json) = around_json(line, self.separator);
        match (self.cut, start.trim_end().rsplit_once(self.separator)) {
            (Cut::First(count), _) => fields.extend(start.splitn(count + 1, self.separator)),
            (Cut::Last, Some((key, partition))) => fields.extend([key, partition].into_iter()),
            _ => fields.extend(start.split(self.separator)),
        }
        if let Some((object, end)) = json {
            fields.extend(std::iter::once(object).chain(end.split(self.separator).skip(1)));
        }
    }
}

/// The text before a JSON object, the object, and the text after it. The object may follow a separator of its own.
fn around_json<'a>(line: &'a str, separator: &str) -> (&'a str, Option<(&'a str, &'a str)>) {
    let Some((start, rest)) = line.find("{\"").map(|at| line.split_at(at)) else { return (line, None) };
    let start = start.strip_suffix(separator).unwrap_or_else(|| start.trim_end_matches(is_separator));
    (start, Some(rest.split_at(json_text::object_length(rest).unwrap_or(rest.len()))))
}
