//! A list of the user's files. They are joined into one text only for the parsers and for `selectFiles`.

use crate::formats::is_valid_scenario;
use crate::paths;
use crate::patterns::{EXCLUDED, Pattern, UNMATCHED};
use crate::sections::{self, Arrival};

/// The user's input files. They may contain secrets, so they must never be stored.
#[derive(Clone, Debug, Default)]
pub struct Files {
    entries: Vec<Entry>,
}

#[derive(Clone, Debug, PartialEq)]
struct Entry {
    /// The file name. Empty for text that precedes the first file heading.
    name: String,
    arrival: Arrival,
    text: String,
}

impl Files {
    /// Splits a joined text into files at its `==> name <==` headings.
    pub fn split(joined: &str) -> Files {
        let mut files = Files::default();
        files.push_text("", Arrival::Named, joined);
        files
    }

    /// Splits pasted text into files, at headings or at comments that contain a file name. Unnamed text is called
    /// `name`.
    pub fn pasted(name: &str, paste: &str) -> Files {
        let (mut lines, mut files) = (Vec::from_iter(paste.lines().map(str::to_string)), Files::default());
        for section in sections::take(&mut lines) {
            let (text, is_named) = (lines[section.lines].join("\n") + "\n", !section.name.is_empty());
            if is_named || !text.trim().is_empty() {
                files.push_text(if is_named { &section.name } else { name }, section.arrival, &text);
            }
        }
        files
    }

    /// Creates the list from files that the user selected. The order of `chosen` does not matter.
    pub fn named(mut chosen: Vec<(String, String)>) -> Files {
        chosen.sort_by(|(one, _), (other, _)| one.cmp(other));
        let mut files = Files::default();
        chosen.into_iter().for_each(|(name, text)| files.push(&name, Arrival::Named, text));
        files
    }

    pub(crate) fn push(&mut self, name: &str, arrival: Arrival, text: String) {
        self.push_text(name, arrival, &(text + "\n"));
    }

    /// Adds a text as a file. Each heading in the text starts another file.
    fn push_text(&mut self, name: &str, arrival: Arrival, text: &str) {
        let start = |(name, arrival): (&str, Arrival)| Entry { name: name.to_owned(), arrival, text: String::new() };
        let mut entry = start((name, arrival));
        for line in text.split_inclusive('\n') {
            match sections::heading(line) {
                Some(title) => self.entries.push(std::mem::replace(&mut entry, start(Arrival::parse(title)))),
                None => entry.text.push_str(line),
            }
        }
        self.entries.push(entry);
    }

    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.entries.iter().map(|entry| entry.name.as_str())
    }

    /// Adds files, replacing existing files with the same names. Returns the names of the files that changed.
    pub fn add(&mut self, added: Files) -> Vec<String> {
        let old = self.entries.extract_if(.., |old| added.names().any(|name| name == old.name));
        let replaced = old.filter(|old| !added.entries.contains(old)).map(|old| old.name).collect();
        self.entries.extend(added.entries);
        // Sort by name, so that the result does not depend on the order in which the files were added.
        self.entries.sort_by(|one, other| one.name.cmp(&other.name));
        replaced
    }

    pub fn remove(&mut self, name: &str) {
        self.entries.retain(|entry| entry.name != name);
    }

    /// Removes each `logarium.toml` that is neither skipped nor a scenario, and returns its folder and its text.
    pub fn take_answers(&mut self) -> Vec<(String, String)> {
        let folder = |entry: &Entry| {
            paths::answers_folder(&entry.name)
                .filter(|_| !matches!(entry.arrival, Arrival::Skipped(_)) && !is_valid_scenario(&entry.text))
                .map(str::to_owned)
        };
        let taken = self.entries.extract_if(.., |entry| folder(entry).is_some());
        taken.filter_map(|entry| Some((folder(&entry)?, entry.text))).collect()
    }

    /// Marks the files that match a pattern as excluded. The patterns are relative to `folder`.
    #[must_use]
    pub fn excluding(mut self, folder: &str, patterns: &[Pattern]) -> Files {
        let matches = |path: &str| !path.is_empty() && patterns.iter().any(|pattern| pattern.covers(path));
        for entry in self.entries.iter_mut().filter(|entry| entry.arrival != Arrival::Skipped(UNMATCHED.to_owned())) {
            if entry.name.strip_prefix(folder).is_some_and(matches) {
                (entry.arrival, entry.text) = (Arrival::Skipped(EXCLUDED.to_owned()), String::new());
            }
        }
        self
    }

    /// Joins the files into one text for [`crate::file::read`]. Skipped and unreadable files also have a heading.
    pub fn joined(&self) -> String {
        let heading =
            |entry: &Entry| if entry.name.is_empty() { String::new() } else { entry.arrival.heading(&entry.name) };
        self.entries.iter().map(|entry| heading(entry) + &entry.text).collect()
    }
}
