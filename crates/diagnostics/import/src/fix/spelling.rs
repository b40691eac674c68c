//! Records how each config is written, so that a fix can be shown without keeping the file's text.

use crate::names::letters;
use crate::origins::{Origins, Place, Spelling};
use crate::sections::Section;

/// The maximum line length. A longer line probably contains a whole document.
const LINE_BYTES_MAX: usize = 1_000;
const KEY_BYTES_MAX: usize = 200;

/// Records how each config is written in its file. `text` contains all files joined together, but the line numbers in
/// `origins` must already be relative to each file.
pub(crate) fn record(text: &str, sections: &[Section], origins: &mut Origins) {
    let lines = Vec::from_iter(text.lines());
    let line_at = |place: &Place| {
        let section = place.file.as_ref().and_then(|file| sections.iter().find(|it| it.name == *file));
        let index = (section.map_or(0, |it| it.lines.start) + place.line).checked_sub(1)?;
        lines.get(index).filter(|line| line.len() <= LINE_BYTES_MAX)
    };
    let spelled = origins.entries.iter().filter_map(|entry| {
        let place = entry.origin.place()?;
        find(line_at(place)?, &entry.name, place)
    });
    origins.spellings = spelled.collect();
}

/// Finds the assignment whose key shares the most words with the config's name. The rest of the line is discarded.
fn find(line: &str, name: &str, place: &Place) -> Option<Spelling> {
    let is_key_letter = |letter: char| letter.is_ascii_alphanumeric() || "._-%[]\"'".contains(letter);
    let assignments = line.match_indices(['=', ':']).map(|(sign, _)| {
        let start = line[..sign].trim_end().trim_end_matches(is_key_letter).len();
        let key = letters(&line[start..sign]).replace("replicas", "replicas replication");
        (name.split('.').filter(|word| key.contains(word)).count(), start, sign)
    });
    let fitting = assignments.filter(|(words, start, sign)| *words > 0 && sign - start <= KEY_BYTES_MAX);
    let (_, start, sign) = fitting.rev().max_by_key(|(words, ..)| *words)?;
    let rest = line[sign + 1..].trim_start().trim_start_matches(['"', '\'']);
    let lead = &line[start..line.len() - rest.len()];
    let quote = ['"', '\''].into_iter().find(|quote| !lead.matches(*quote).count().is_multiple_of(2));
    let dash = if line[..start].trim() == "-" { "- " } else { "" };
    let comma = if line.trim_end().ends_with(',') { "," } else { "" };
    let tail = format!("{}{comma}", String::from_iter(quote));
    Some(Spelling { place: place.clone(), name: name.to_owned(), lead: format!("{dash}{lead}"), tail })
}
