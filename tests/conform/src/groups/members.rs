//! Maps random member ids to their placeholders in a recording.
//!
//! A member is identified by the prefix before the random part: its `client.id` or `group.instance.id`. Placeholder
//! numbers are valid only within one text.

use std::collections::BTreeMap;

use serde_json::{Map, Value};

/// The length of a UUID.
const LENGTH: usize = 36;

/// What the recordings' uuids begin with.
const PLACEHOLDER: &str = "00000000-0000-0000-0000-";

/// Maps a run's ids to the placeholders in a recorded text.
#[derive(Debug, Default)]
pub(super) struct Ids {
    /// Unused placeholders by prefix, in order.
    free: BTreeMap<String, Vec<String>>,
    /// The placeholder of each random part.
    known: BTreeMap<String, String>,
}

impl Ids {
    /// Collects the placeholders of related texts.
    pub fn of(texts: &[&str]) -> Ids {
        let mut ids = Ids::default();
        let mut met = Vec::new();
        for (name, uuid) in texts.iter().flat_map(|text| found(text)) {
            if !met.contains(&uuid) {
                met.push(uuid);
                ids.free.entry(name.to_owned()).or_default().push(uuid.to_owned());
            }
        }
        ids.free.values_mut().for_each(|list| list.reverse());
        ids
    }

    /// Replaces the ids in a run's text with the recording's placeholders.
    pub fn in_text(&mut self, text: &str) -> String {
        let mut renamed = text.to_owned();
        for (name, uuid) in found(text).into_iter().filter(|(_, uuid)| !uuid.starts_with(PLACEHOLDER)) {
            if !self.known.contains_key(uuid) {
                let Some(stand_in) = self.free.get_mut(name).and_then(Vec::pop) else { continue };
                self.known.insert(uuid.to_owned(), stand_in);
            }
            renamed = renamed.replace(uuid, &self.known[uuid]);
        }
        renamed
    }

    /// The same for every text of a value.
    pub fn rename(&mut self, value: &Value) -> Value {
        match value {
            Value::String(text) => Value::from(self.in_text(text)),
            Value::Array(list) => list.iter().map(|value| self.rename(value)).collect(),
            Value::Object(map) => {
                map.iter().map(|(name, value)| (name.clone(), self.rename(value))).collect::<Map<_, _>>().into()
            }
            other => other.clone(),
        }
    }
}

/// A classic member of a consumer group gets 22 random letters from the coordinator. In a table, an id of that kind
/// that no step has chosen becomes the `client.id` of its row and a placeholder.
pub(super) fn without_drawn(text: &str, chosen: &[&str]) -> String {
    let row = |line: &str| {
        let (before, after) = line.split_once(" /127.0.0.1 ")?;
        // An instance id may appear between the id and the host.
        let id = before.split_whitespace().rev().take(2).find(|word| word.len() == 22)?;
        let client = after.split_whitespace().next().filter(|_| !chosen.contains(&id))?;
        Some(line.replace(id, &format!("{client}-{PLACEHOLDER}000000000000")))
    };
    text.split('\n').map(|line| row(line).unwrap_or_else(|| line.to_owned())).collect::<Vec<_>>().join("\n")
}

/// Each uuid of a text with the name before it.
fn found(text: &str) -> Vec<(&str, &str)> {
    let bytes = text.as_bytes();
    let mut found = Vec::new();
    let mut at = 0;
    while at + LENGTH <= bytes.len() {
        if !is_uuid(&bytes[at..at + LENGTH]) {
            at += 1;
            continue;
        }
        let before = text[..at].trim_end_matches('-');
        let is_part = |letter: char| letter.is_alphanumeric() || matches!(letter, '-' | '_' | '.');
        let start = before.rfind(|letter| !is_part(letter)).map_or(0, |last| last + 1);
        found.push((before.get(start..).unwrap_or_default(), &text[at..at + LENGTH]));
        at += LENGTH;
    }
    found
}

fn is_uuid(bytes: &[u8]) -> bool {
    bytes.iter().enumerate().all(|(place, letter)| match place {
        8 | 13 | 18 | 23 => *letter == b'-',
        _ => letter.is_ascii_hexdigit(),
    })
}

/// Whether a text has an id with a placeholder.
pub(super) fn has_placeholder(text: &str) -> bool {
    found(text).iter().any(|(_, uuid)| uuid.starts_with(PLACEHOLDER))
}

/// The first id with a placeholder in a text, with the name before it.
pub(super) fn first_id(text: &str) -> Option<(&str, &str)> {
    found(text).into_iter().find(|(_, uuid)| uuid.starts_with(PLACEHOLDER))
}

#[cfg(test)]
mod tests {
    use super::Ids;

    #[test]
    fn a_member_is_known_by_its_name() {
        let recorded = ["B-00000000-0000-0000-0000-000000000001 /127.0.0.1", "A-00000000-0000-0000-0000-000000000002"];
        let mut ids = Ids::of(&recorded);
        let uuid = "01234567-89ab-cdef-0123-456789abcdef";
        assert_eq!(ids.in_text(&format!("x A-{uuid} y")), "x A-00000000-0000-0000-0000-000000000002 y");
        assert_eq!(ids.in_text(&format!("A-{uuid}")), "A-00000000-0000-0000-0000-000000000002");
        let other = "11234567-89ab-cdef-0123-456789abcdef";
        assert_eq!(ids.in_text(&format!("A-{other}")), format!("A-{other}"));
        assert_eq!(ids.in_text(&format!("B-{other}")), "B-00000000-0000-0000-0000-000000000001");
    }
}
