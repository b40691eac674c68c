//! Filters that pick, count and order whole lines. Text is compared by bytes, as in the C locale.

use std::cmp::Ordering;

use super::flags::number;
use super::{Call, or_standard_input};
use crate::interrupt::Interrupt;
use crate::session::interpreter::Status;

pub(super) fn head_or_tail(call: &mut Call<'_, '_>) -> Status {
    let flags = call.flags("n|#|lines: c|bytes: q|quiet")?;
    let amount = flags.value("c").or(flags.value("n")).unwrap_or("10");
    let count = number(amount.trim_start_matches(['+', '-']))?;
    for (index, path) in or_standard_input(&flags.operands).into_iter().enumerate() {
        let text = call.read(path)?;
        if flags.operands.len() > 1 && !flags.has("q") {
            call.print(&format!("{}==> {path} <==\n", if index > 0 { "\n" } else { "" }))?;
        }
        let lines: Vec<&str> = text.split_inclusive('\n').collect();
        let size = if flags.has("c") { text.len() } else { lines.len() };
        let range = match call.name {
            "head" if amount.starts_with('-') => 0..size.saturating_sub(count),
            "head" => 0..count.min(size),
            _ if amount.starts_with('+') => count.saturating_sub(1).min(size)..size,
            _ => size.saturating_sub(count)..size,
        };
        let part = if flags.has("c") {
            String::from_utf8_lossy(&text.as_bytes()[range]).into()
        } else {
            lines[range].concat()
        };
        call.print(&part)?;
    }
    Ok(0)
}

pub(super) fn wc(call: &mut Call<'_, '_>) -> Status {
    let flags = call.flags("l|lines w|words m|chars c|bytes")?;
    let mut is_shown = ["l", "w", "m", "c"].map(|key| flags.has(key));
    if !is_shown.contains(&true) {
        is_shown = [true, true, false, true];
    }
    let (mut rows, mut total) = (Vec::new(), [0; 4]);
    for path in or_standard_input(&flags.operands) {
        let text = call.read(path)?;
        let counts = [text.matches('\n').count(), text.split_whitespace().count(), text.chars().count(), text.len()];
        total = std::array::from_fn(|at| total[at] + counts[at]);
        rows.push((counts, path));
    }
    if rows.len() > 1 {
        rows.push((total, "total"));
    }
    // GNU wc makes room for the size of the files, or for seven digits if it cannot know the size.
    let is_one_number = rows.len() == 1 && is_shown.iter().filter(|is_shown| **is_shown).count() == 1;
    let width = if is_one_number {
        0
    } else if flags.operands.is_empty() {
        7
    } else {
        total[3].to_string().len()
    };
    for (counts, path) in rows {
        let numbers =
            counts.iter().zip(is_shown).filter(|(_, is_shown)| *is_shown).map(|(count, _)| format!("{count:>width$}"));
        let words: Vec<String> = numbers.chain((!flags.operands.is_empty()).then(|| path.to_string())).collect();
        call.print(&(words.join(" ") + "\n"))?;
    }
    Ok(0)
}

/// The most `-k` options of `sort`.
const KEYS_MAX: usize = 16;

/// A `-k` option: the first and last field, from 1, and the letters that say how to compare.
struct Key {
    first: usize,
    last: Option<usize>,
    modes: String,
}

pub(super) fn sort(call: &mut Call<'_, '_>) -> Status {
    let flags = call.flags(
        "n|g|numeric-sort r|reverse f|ignore-case V|version-sort b u|unique s|stable k|key: t|field-separator: o|output:",
    )?;
    let modes: String = ["n", "r", "f", "V", "b"].into_iter().filter(|mode| flags.has(mode)).collect();
    let mut keys = flags.values("k").into_iter().map(|text| key(text, &modes)).collect::<Result<Vec<_>, _>>()?;
    crate::limits::check(keys.len(), KEYS_MAX, "sort keys")?;
    if keys.is_empty() {
        keys.push(Key { first: 1, last: None, modes });
    }
    let separator = flags.value("t").and_then(|text| text.chars().next());
    let by_keys = |left: &str, right: &str| {
        let compare = |key: &Key| compare(&key.modes, field(left, key, separator), field(right, key, separator));
        keys.iter().map(compare).find(|ordering| ordering.is_ne()).unwrap_or(Ordering::Equal)
    };
    let breaks_ties = !flags.has("s") && !flags.has("u");
    let last_resort = if flags.has("r") { "r" } else { "" };
    let text = call.input(&flags.operands)?;
    let mut lines: Vec<&str> = text.split_terminator('\n').collect();
    lines.sort_by(|left, right| match by_keys(left, right) {
        Ordering::Equal if breaks_ties => compare(last_resort, left, right),
        ordering => ordering,
    });
    lines.dedup_by(|later, earlier| flags.has("u") && by_keys(later, earlier).is_eq());
    let sorted: String = lines.into_iter().flat_map(|line| [line, "\n"]).collect();
    let sink = call.streams.open(call.shell, flags.value("o").unwrap_or("/dev/stdout"), false)?;
    call.shell.write(&sink, &sorted).map(|()| 0)
}

fn key(text: &str, default_modes: &str) -> Result<Key, Interrupt> {
    let (modes, fields): (String, String) = text.chars().partition(char::is_ascii_alphabetic);
    if fields.contains('.') || modes.contains(|mode| !"ngrfVb".contains(mode)) {
        return Err(Interrupt::unsupported(&format!("the key {text}")));
    }
    let (first, last) = fields.split_once(',').map_or((fields.as_str(), None), |(first, last)| (first, Some(last)));
    let modes = if modes.is_empty() { default_modes.to_string() } else { modes.replace('g', "n") };
    Ok(Key { first: number(first)?.max(1), last: last.map(number).transpose()?, modes })
}

/// The part of a line that a key covers. Without a separator, a field includes the blanks before it.
fn field<'a>(line: &'a str, key: &Key, separator: Option<char>) -> &'a str {
    let end_of = |field: usize| {
        let mut follows_text = false;
        let mut ends = line.char_indices().filter(|(_, letter)| match separator {
            Some(separator) => *letter == separator,
            None => std::mem::replace(&mut follows_text, !letter.is_whitespace()) && letter.is_whitespace(),
        });
        ends.nth(field.saturating_sub(1)).map_or(line.len(), |(at, _)| at)
    };
    let start = if key.first == 1 { 0 } else { end_of(key.first - 1) + separator.map_or(0, char::len_utf8) };
    line.get(start..key.last.map_or(line.len(), end_of)).unwrap_or_default()
}

fn compare(modes: &str, mut left: &str, mut right: &str) -> Ordering {
    if modes.contains('b') {
        (left, right) = (left.trim_start(), right.trim_start());
    }
    let ordering = if modes.contains('n') {
        leading_number(left).total_cmp(&leading_number(right))
    } else if modes.contains('V') {
        version_parts(left).cmp(version_parts(right))
    } else if modes.contains('f') {
        left.to_ascii_uppercase().cmp(&right.to_ascii_uppercase())
    } else {
        left.cmp(right)
    };
    if modes.contains('r') { ordering.reverse() } else { ordering }
}

/// The number that a text starts with, or 0.
pub(super) fn leading_number(text: &str) -> f64 {
    let text = text.trim_start();
    let mut has_point = false;
    let is_end = |(at, letter): &(usize, char)| match letter {
        '-' => *at > 0,
        '.' => std::mem::replace(&mut has_point, true),
        _ => !letter.is_ascii_digit(),
    };
    // Adding zero turns -0 into 0.
    text[..text.char_indices().find(is_end).map_or(text.len(), |(at, _)| at)].parse().unwrap_or(0.0) + 0.0
}

/// Runs of digits and of other characters. A longer number is a larger one.
fn version_parts(text: &str) -> impl Iterator<Item = (usize, &[u8])> {
    let runs = text.as_bytes().chunk_by(|left, right| left.is_ascii_digit() == right.is_ascii_digit());
    runs.map(|run| (if run[0].is_ascii_digit() { run.len() } else { usize::MAX }, run))
}

pub(super) fn uniq(call: &mut Call<'_, '_>) -> Status {
    let flags = call.flags("c|count d|repeated u|unique i|ignore-case")?;
    if flags.operands.len() > 1 {
        return Err(Interrupt::unsupported("an output file"));
    }
    let text = call.input(&flags.operands)?;
    let lines: Vec<&str> = text.split_terminator('\n').collect();
    let ignores_case = flags.has("i");
    for run in lines.chunk_by(|left, right| left == right || (ignores_case && left.eq_ignore_ascii_case(right))) {
        if !flags.has(if run.len() == 1 { "d" } else { "u" }) {
            let count = if flags.has("c") { format!("{:>7} ", run.len()) } else { String::new() };
            call.print(&format!("{count}{}\n", run[0]))?;
        }
    }
    Ok(0)
}

pub(super) fn tac(call: &mut Call<'_, '_>) -> Status {
    let text = call.input(&call.flags("")?.operands)?;
    call.print_lines(&mut text.lines().rev())
}
