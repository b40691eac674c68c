//! Compares a catalog with the messages that Logarium has now, and with those of its earlier releases.

use std::collections::BTreeMap;

use crate::entries::{self, Entry};
use crate::problem::Problem;

/// The share of their words, in percent, that two messages must have in common to count as wordings of one message.
const SIMILARITY_MIN: usize = 50;

/// The catalogs that list Logarium's messages.
#[derive(Clone, Copy, Debug)]
pub struct Templates<'a> {
    /// The content of `messages.pot`.
    pub current: &'a str,
    /// The content of `released.pot`, which lists the messages of all earlier releases.
    pub released: &'a str,
}

/// The entries of a template, by their keys.
type Messages = BTreeMap<String, Entry>;

impl Templates<'_> {
    /// Returns a warning for each entry that does not match an entry of the current template.
    pub(crate) fn unused(self, entries: &[Entry]) -> Vec<Problem> {
        let Some(current) = messages(self.current) else { return Vec::new() };
        let released = messages(self.released).unwrap_or_default();
        // A rewording creates a new message. One that was already released has a meaning of its own.
        let added = Vec::from_iter(current.values().filter(|entry| !released.contains_key(&entry.key)));
        let warning = |entry: &Entry| {
            let message = match (current.get(&entry.key), released.get(&entry.key)) {
                (Some(now), _) if now.plural == entry.plural => return None,
                (Some(now), earlier) => other_plural(entry, now, earlier),
                (None, Some(_)) => reworded(entry, &added),
                (None, None) => {
                    "Logarium has no message with this msgid and msgctxt, so the translation is not used.".to_owned()
                }
            };
            Some(Problem::warning(entry.line, message))
        };
        entries.iter().filter_map(warning).collect()
    }
}

fn messages(template: &str) -> Option<Messages> {
    let mut messages = Messages::new();
    for entry in entries::read(template).ok()?.entries {
        messages.insert(entry.key.clone(), entry);
    }
    Some(messages)
}

/// Describes an entry whose plural is not that of the current message.
fn other_plural(entry: &Entry, now: &Entry, earlier: Option<&Entry>) -> String {
    let was_released = earlier.is_some_and(|earlier| earlier.plural == entry.plural);
    match (&entry.plural, &now.plural) {
        _ if !was_released => "The msgid_plural differs from the one in messages.pot.".to_owned(),
        (Some(old), Some(new)) => format!("Logarium has reworded the plural \"{old}\" as \"{new}\"."),
        _ => format!("Logarium has reworded \"{}\". Take its plural forms from messages.pot.", entry.english()),
    }
}

/// Describes a released message that the current template lacks.
fn reworded(entry: &Entry, added: &[&Entry]) -> String {
    let old = entry.english();
    let scored = added.iter().map(|other| (similarity(old, other.english()), other.english()));
    match scored.filter(|(score, _)| *score >= SIMILARITY_MIN).max_by_key(|(score, _)| *score) {
        Some((_, new)) if new == old => {
            format!("Logarium has reworded the msgctxt of \"{old}\", so its translation is not used.")
        }
        Some((_, new)) => format!(
            "Logarium has reworded \"{old}\", so its translation is not used. The closest new message is \"{new}\"."
        ),
        None => format!("Logarium has reworded or retired \"{old}\", so its translation is not used."),
    }
}

/// Returns the share of their words that two messages have in common, in percent.
fn similarity(one: &str, other: &str) -> usize {
    let own = words(one);
    let mut unmatched = words(other);
    let total = own.len() + unmatched.len();
    let mut common = 0;
    for word in own {
        if let Some(index) = unmatched.iter().position(|other| other.eq_ignore_ascii_case(word)) {
            unmatched.swap_remove(index);
            common += 2;
        }
    }
    100 * common / total.max(1)
}

fn words(message: &str) -> Vec<&str> {
    message.split(|sign: char| !sign.is_alphanumeric()).filter(|word| !word.is_empty()).collect()
}
