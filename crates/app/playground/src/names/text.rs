//! Renames a topic, client or group in the script, without changing comments, spacing or record keys.
//! The script is the editable text that describes the playground's simulation.

use std::collections::BTreeSet;

use figure::script::{Line, quote};

use super::mentions::{self, Mention};
use super::{Kind, Renaming};

const TOPIC: Mention = Mention::Partition;
const CLIENT: Mention = Mention::Name(Kind::Client);
const GROUP: Mention = Mention::Name(Kind::Group);
/// The characters that separate names in lists, switches and paths such as `group/billing/lag`.
const SEPARATORS: [char; 6] = [',', '|', ' ', '/', ':', '"'];

/// Returns the script with the new name. `taken` is needed to distinguish a topic named `orders-2` from a partition.
pub fn renamed(text: &str, renaming: &Renaming<'_>, taken: &BTreeSet<String>) -> String {
    let words = |written: &str, mentions: &[Mention]| {
        let renamed = |word: &str| {
            let is_other = word != renaming.old && taken.contains(word);
            mentions
                .iter()
                .filter(|mention| !(is_other && **mention == TOPIC))
                .find_map(|mention| renaming.of(*mention, word))
        };
        let written = renamed(renaming.old).filter(|_| written == quote(renaming.old)).unwrap_or(written.to_owned());
        String::from_iter(written.split_inclusive(SEPARATORS).map(|part| {
            let word = part.trim_end_matches(SEPARATORS);
            renamed(word).map_or(part.to_owned(), |new| new + &part[word.len()..])
        }))
    };
    let lines = text.split('\n').map(|written| {
        let (line, mut result) = (Line::new(written), written.to_owned());
        for (index, term) in line.terms.iter().enumerate().rev() {
            let start =
                if line.keyword() == Some("expect") { term.span.start } else { term.span.end - term.value.len() };
            let span = start..term.span.end;
            result.replace_range(span.clone(), &words(&written[span], &mentions_at(&line, index)));
        }
        result
    });
    Vec::from_iter(lines).join("\n")
}

/// Returns the kinds of name (topic, client or group) that can appear at position `index` of a script line.
fn mentions_at(line: &Line<'_>, index: usize) -> Vec<Mention> {
    let before = index.checked_sub(1).map_or("", |before| line.terms[before].value);
    match (line.keyword(), line.terms[index].name, index) {
        (Some("expect"), _, 1..) | (Some("note"), "", 1) | (_, "focus" | "select" | "name", _) => {
            vec![TOPIC, CLIENT, GROUP]
        }
        (Some("topic" | "partition"), "", 1) => vec![TOPIC],
        (Some("producer" | "consumer"), "", 1) => vec![CLIENT],
        (Some("group" | "share-group" | "pipeline"), "", 1) => vec![CLIENT, GROUP],
        (None, "", 0) if line.verb().is_some() => vec![TOPIC, CLIENT, GROUP],
        (None, "", _) if before == "join" => vec![GROUP],
        (None, "", _) if ["send", "tombstone", "subscribe", "assign", "seek", "pause", "resume"].contains(&before) => {
            vec![TOPIC]
        }
        (_, "from" | "to" | "reads" | "input" | "output", _) => vec![TOPIC, CLIENT],
        (_, "client", _) if line.terms[0].value != "do" => Vec::new(),
        (_, option, _) => Vec::from_iter(mentions::in_field(engine::spelling::field_of(option))),
    }
}
