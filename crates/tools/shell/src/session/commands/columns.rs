//! Filters that work inside lines: `cut`, `tr`, `paste` and `column`.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use super::flags::number;
use super::{Call, or_standard_input};
use crate::interrupt::Interrupt;
use crate::limits::check;
use crate::patterns::unescape;
use crate::session::interpreter::Status;

/// Ranges in a list of `cut`, and characters in a set of `tr`.
const LIST_MAX: usize = 1_024;

const CLASSES: [(&str, &str); 8] = [
    ("[:upper:]", "A-Z"),
    ("[:lower:]", "a-z"),
    ("[:digit:]", "0-9"),
    ("[:alpha:]", "A-Za-z"),
    ("[:alnum:]", "0-9A-Za-z"),
    ("[:space:]", "\t-\r "),
    ("[:blank:]", "\t "),
    ("[:punct:]", "!-/:-@[-`{-~"),
];

pub(super) fn cut(call: &mut Call<'_, '_>) -> Status {
    let flags =
        call.flags("d|delimiter: f|fields: c|b|characters|bytes: s|only-delimited complement output-delimiter:")?;
    let list = flags.value("f").or(flags.value("c"));
    let list = list.ok_or_else(|| Interrupt::failed("you must specify a list of bytes, characters, or fields"))?;
    let ranges = list.split(',').map(range).collect::<Result<Vec<_>, _>>()?;
    check(ranges.len(), LIST_MAX, "ranges in a list")?;
    let is_complement = flags.has("complement");
    let is_kept = |at: usize| ranges.iter().any(|range| range.contains(&(at + 1))) != is_complement;
    let delimiter = flags.value("d").unwrap_or("\t");
    if delimiter.chars().count() != 1 {
        return Err(Interrupt::failed("the delimiter must be a single character"));
    }
    for line in call.input(&flags.operands)?.split_terminator('\n') {
        if !flags.has("f") {
            let kept = line.chars().enumerate().filter(|(at, _)| is_kept(*at)).map(|(_, letter)| letter);
            call.print(&kept.chain(['\n']).collect::<String>())?;
        } else if line.contains(delimiter) {
            let mut separator = "";
            for (_, field) in line.split(delimiter).enumerate().filter(|(at, _)| is_kept(*at)) {
                call.print(&format!("{separator}{field}"))?;
                separator = flags.value("output-delimiter").unwrap_or(delimiter);
            }
            call.print("\n")?;
        } else if !flags.has("s") {
            call.print(&format!("{line}\n"))?;
        }
    }
    Ok(0)
}

fn range(text: &str) -> Result<RangeInclusive<usize>, Interrupt> {
    let (first, last) = text.split_once('-').unwrap_or((text, text));
    let bound = |digits: &str, open| if digits.is_empty() && text.len() > 1 { Ok(open) } else { number(digits) };
    match bound(first, 1)? {
        0 => Err(Interrupt::failed("fields are numbered from 1")),
        first => Ok(first..=bound(last, usize::MAX)?),
    }
}

pub(super) fn tr(call: &mut Call<'_, '_>) -> Status {
    let flags = call.flags("d|delete s|squeeze-repeats c|C|complement")?;
    let (deletes, squeezes, is_complement) = (flags.has("d"), flags.has("s"), flags.has("c"));
    let (from, to) = match &flags.operands[..] {
        [from] if deletes || squeezes => (set(from)?, Vec::new()),
        [from, to] => (set(from)?, set(to)?),
        _ => return Err(Interrupt::failed("expected two sets, or one with -d or -s")),
    };
    let mut places = BTreeMap::new();
    places.extend(from.iter().enumerate().map(|(place, letter)| (*letter, place)));
    let place = |letter: char| match places.get(&letter) {
        place if is_complement => place.is_none().then_some(usize::MAX),
        place => place.copied(),
    };
    let mut text = String::new();
    for mut letter in call.read("-")?.chars() {
        match place(letter) {
            Some(_) if deletes => continue,
            Some(place) => letter = to.get(place).or(to.last()).copied().unwrap_or(letter),
            None => {}
        }
        let is_squeezed = || if to.is_empty() { place(letter).is_some() } else { to.contains(&letter) };
        if !(squeezes && text.ends_with(letter) && is_squeezed()) {
            text.push(letter);
        }
    }
    call.print(&text)
}

fn set(text: &str) -> Result<Vec<char>, Interrupt> {
    let text = CLASSES.iter().fold(unescape(text), |text, (class, ranges)| text.replace(class, ranges));
    if text.contains("[:") && text.contains(":]") {
        return Err(Interrupt::unsupported(&format!("the class in {text}")));
    }
    let letters: Vec<char> = text.chars().collect();
    let (mut set, mut rest) = (Vec::new(), &letters[..]);
    while !rest.is_empty() {
        let (first, last, length) =
            if let [first, '-', last, ..] = rest { (*first, *last, 3) } else { (rest[0], rest[0], 1) };
        set.extend(first..=last);
        check(set.len(), LIST_MAX, "characters in a set")?;
        rest = &rest[length..];
    }
    Ok(set)
}

pub(super) fn paste(call: &mut Call<'_, '_>) -> Status {
    let flags = call.flags("s|serial d|delimiters:")?;
    let delimiter = unescape(flags.value("d").unwrap_or("\t"));
    if delimiter.chars().count() > 1 || !flags.has("s") {
        return Err(Interrupt::unsupported("any use but paste -s with one delimiter"));
    }
    for path in or_standard_input(&flags.operands) {
        let text = call.read(path)?;
        call.print(&(text.lines().collect::<Vec<_>>().join(&delimiter) + "\n"))?;
    }
    Ok(0)
}

pub(super) fn column(call: &mut Call<'_, '_>) -> Status {
    let flags = call.flags("t|table s|separator:")?;
    if !flags.has("t") {
        return Err(Interrupt::unsupported("any use but column -t"));
    }
    let text = call.input(&flags.operands)?;
    let (mut rows, mut widths) = (Vec::new(), Vec::new());
    for line in text.lines().filter(|line| !line.trim().is_empty()) {
        let cells: Vec<&str> = match flags.value("s") {
            Some(separators) => line.split(|letter| separators.contains(letter)).collect(),
            None => line.split_whitespace().collect(),
        };
        widths.resize(widths.len().max(cells.len()), 0);
        widths.iter_mut().zip(&cells).for_each(|(width, cell)| *width = cell.chars().count().max(*width));
        rows.push(cells);
    }
    for cells in rows {
        let padded = cells
            .iter()
            .zip(&widths)
            .map(|(cell, width)| cell.to_string() + &" ".repeat(width + 2 - cell.chars().count()));
        call.print_lines(&mut [padded.collect::<String>().trim_end()].into_iter())?;
    }
    Ok(0)
}
