//! Finds what may separate a key from a value in lines without quoting. `key.separator` can be any text.

use super::literal;
use super::sample::most;

/// These are likelier part of a key, or of a table, than a separator of their own.
const AMBIGUOUS: [&str; 8] = ["-", "_", ".", "/", " ", ",", ";", "\t"];

pub fn is_separator(character: char) -> bool {
    !character.is_alphanumeric() && !"{}[]()\"'_".contains(character)
}

/// The punctuation and spaces that `text` starts with.
fn leading(text: &str) -> &str {
    &text[..text.len() - text.trim_start_matches(is_separator).len()]
}

/// A separator that every line has. It is only worth a note.
pub fn possible<'a>(lines: &[&'a str]) -> Option<&'a str> {
    let is_everywhere = |separator: &&str| lines.len() > 1 && lines.iter().all(|line| line.contains(*separator));
    distinctive(lines).into_iter().chain([":", "|", "=", "#", "~", "^", "\u{1}"]).find(is_everywhere)
}

/// A run of punctuation that most lines have, such as ` - `, `::` or `->`.
pub fn distinctive<'a>(lines: &[&'a str]) -> Option<&'a str> {
    let is_distinctive = |run: &&str| {
        let signs = run.trim_matches(' ');
        let is_spaced = run.starts_with(' ') && run.ends_with(' ');
        !signs.is_empty()
            && !run.contains([',', ';', '\t', '.'])
            && (is_spaced || signs.chars().count() > 1 && !signs.contains('/'))
    };
    let runs = lines.first()?.split(|it| !is_separator(it)).filter(is_distinctive);
    runs.take(8).find(|run| most(lines, |line| line.contains(*run)))
}

/// A distinctive separator with spaces around it, after single words such as `box-1`. Names such as `EU - North` are
/// left whole.
pub fn after_ids<'a>(lines: &[&'a str]) -> Option<&'a str> {
    let separator = distinctive(lines).filter(|separator| separator.starts_with(' '))?;
    let is_id = |key: &str| key == "null" || !key.contains(' ') && key.contains(|it: char| it.is_ascii_digit());
    most(lines, |line| line.split_once(separator).is_some_and(|(key, _)| is_id(key))).then_some(separator)
}

/// What follows `null` at the start of a line, which is how the console consumer prints a record without a key.
pub fn after_null<'a>(lines: &[&'a str]) -> Option<&'a str> {
    let separator = leading(lines.iter().find_map(|line| line.strip_prefix("null"))?);
    let is_table = most(lines, |line| line.matches(separator).count() > 1) || separator.contains([',', ';']);
    let is_clear = !separator.is_empty() && !AMBIGUOUS.contains(&separator) && separator.trim() != "|" && !is_table;
    (is_clear && most(lines, |line| line.contains(separator))).then_some(separator)
}

/// What follows the key in the output of Python's `print(message.key, message.value)`.
pub fn after_python_bytes<'a>(lines: &[&'a str]) -> Option<&'a str> {
    let after_key = |line: &&'a str| literal::bytes_length(line).map(|length| leading(&line[length..]));
    let separator = lines.iter().find_map(after_key).filter(|it| !it.trim_end_matches([',', ';']).is_empty())?;
    // With a number as the second field, it is a table of counts.
    let has_value = |line: &&str| !line.rsplit(separator).next().is_some_and(super::count::is_number);
    let is_record =
        |line: &&'a str| (after_key(line) == Some(separator) || line.starts_with("None")) && has_value(line);
    most(lines, is_record).then_some(separator)
}
