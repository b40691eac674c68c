//! Finds the Spring and Quarkus profiles that a manifest, a Dockerfile or a script activates, in any file format.

use std::collections::BTreeSet;

use crate::lines::is_name_letter;
use crate::sections::Section;
use crate::{clues, paths};

/// The maximum number of profile activations to read from one file.
const ACTIVATIONS_MAX: usize = 64;
/// The words of each property that selects profiles. Any characters except letters and digits may separate them.
const SELECTORS: [&[&str]; 4] = [
    &["spring", "profiles", "active"],
    &["spring", "profiles", "include"],
    &["spring", "boot", "run", "profiles"],
    &["quarkus", "profile"],
];

/// The profiles with which a file starts an application.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Deployment {
    /// The file name. The folder is omitted, because it depends on where the check is run.
    pub file: String,
    /// The active profiles. Empty if a variable or a template chooses them.
    pub profiles: Vec<String>,
}

pub(crate) fn find(lines: &[&str], sections: &[Section]) -> Vec<Deployment> {
    let files = sections.iter().filter(|section| !section.is_alone && !section.name.is_empty());
    files.flat_map(|section| of_file(&section.name, &lines[section.lines.clone()])).collect()
}

pub(crate) fn of_file(path: &str, lines: &[&str]) -> BTreeSet<Deployment> {
    let only_reads = ["logback", "log4j"].iter().any(|name| paths::split(path).1.starts_with(name));
    if only_reads || paths::is_application(path) || paths::is_code(path) || paths::is_documentation(path) {
        return BTreeSet::new();
    }
    let text = Vec::from_iter(lines.iter().copied().filter(|line| clues::is_content(line))).join("\n");
    let lowered = text.to_ascii_lowercase();
    let starts = SELECTORS.iter().flat_map(|words| lowered.match_indices(words[0]).map(move |(at, _)| (at, words)));
    let values = starts.filter_map(|(at, words)| {
        let (before, rest) = text.split_at(at);
        let is_reference = ["$", "${", "</"].iter().any(|mark| before.ends_with(mark));
        words.iter().try_fold(rest, |rest, word| after_word(rest, word)).filter(|_| !is_reference)
    });
    values
        .take(ACTIVATIONS_MAX)
        .map(|rest| Deployment { file: paths::split(path).1.to_owned(), profiles: profiles(rest) })
        .collect()
}

fn after_word<'a>(text: &'a str, word: &str) -> Option<&'a str> {
    let (first, rest) = text.trim_start_matches(|it: char| !it.is_alphanumeric()).split_at_checked(word.len())?;
    first.eq_ignore_ascii_case(word).then_some(rest)
}

/// Parses the profile list after a property name or in a Kubernetes `value` key. Returns an empty list if the value is
/// a variable or a template.
fn profiles(rest: &str) -> Vec<String> {
    let rest = after_word(rest, "value").unwrap_or(rest);
    let value = rest.trim_start_matches([' ', '=', ':', '"', '\'', '>']);
    let (list, after) = value.split_at(value.find(|it| !is_name_letter(it) && it != ',').unwrap_or(value.len()));
    let names = Vec::from_iter(list.split(',').map(String::from));
    let is_plain = value != rest && !after.starts_with(['$', '{', ':']) && !list.contains('.');
    if is_plain && !names.iter().any(String::is_empty) { names } else { Vec::new() }
}
