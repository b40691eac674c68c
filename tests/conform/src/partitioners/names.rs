//! Resolves the client and the partitioner that a recording names in free text to an entry of the catalogue.
//!
//! The text is searched for a partitioner's name, a hash function and a version. The expected values play no part, and
//! a text that names nothing known is a failure.

use partitioner::{Client, HashFunction, HashInput, KeyRule};
use serde_json::Value;

use super::aliases::{LIBRARIES, Library};

/// Parts of the names of hash functions.
const FUNCTIONS: [(&str, HashFunction); 8] = [
    ("crc", HashFunction::Crc32),
    ("fnv", HashFunction::Fnv1a),
    ("new32a", HashFunction::Fnv1a),
    ("murmur2", HashFunction::Murmur2),
    ("phash2", HashFunction::Phash2),
    ("xxh", HashFunction::XxHash32),
    ("sha1", HashFunction::Sha1),
    ("lookup3", HashFunction::Lookup3),
];

/// The rule that a recording's names stand for. `library` is the text with name and version, if there is one.
///
/// # Errors
/// If the client or the partitioner is not known.
pub(super) fn client(client: &str, partitioner: &str, library: &str) -> Result<Client, String> {
    let aliases = find_library(client).or_else(|| find_library(library));
    let entries = entries(client, aliases);
    if entries.is_empty() {
        return Err(format!("unknown client {client:?}"));
    }
    let (words, function) = (words(partitioner), function(partitioner));
    let found = aliases.and_then(|aliases| by_alias(aliases, &words, function));
    let found = found.or_else(|| by_catalogue(&entries, &words, function));
    let found = found.ok_or_else(|| format!("unknown partitioner {partitioner:?} of client {client:?}"))?;
    Ok(version(client)
        .or_else(|| version(partitioner))
        .and_then(|version| of_version(&found, version))
        .unwrap_or(found))
}

/// The 32 bits of a hash as a signed number if `expected` is negative, else as an unsigned one.
pub(super) fn nearest_reading(bits: u32, expected: &Value) -> i64 {
    let negative = expected.as_i64().is_some_and(|number| number < 0);
    if negative { i64::from(bits as i32) } else { i64::from(bits) }
}

fn find_library(text: &str) -> Option<&'static Library> {
    let text = text.to_lowercase();
    LIBRARIES.iter().find(|library| library.names.iter().any(|name| text.contains(name)))
}

/// The library's entries: those that its aliases name, or else those whose id or project is the client's first word.
fn entries(client: &str, aliases: Option<&Library>) -> Vec<&'static Client> {
    let name = words(client).into_iter().next().filter(|name| name != "kafka" && name != "apache");
    let is_own = |entry: &&Client| match aliases {
        Some(aliases) => aliases.partitioners.iter().any(|row| row.id == entry.id),
        None => {
            name.as_ref().is_some_and(|name| words(entry.library).contains(name)) || words(client).join("-") == entry.id
        }
    };
    partitioner::clients().iter().filter(is_own).collect()
}

/// The first word that names a partitioner decides, unless the text names a hash function that it does not use.
fn by_alias(aliases: &Library, words: &[String], function: Option<HashFunction>) -> Option<Client> {
    let has = |wanted: &&str| words.iter().any(|word| word == wanted);
    let rows = words.iter().flat_map(|word| aliases.partitioners.iter().filter(move |row| row.head == word));
    rows.filter(|row| row.words.iter().all(has)).find_map(|row| {
        let entry = *partitioner::client(row.id)?;
        match (function, entry.key_rule) {
            (Some(function), KeyRule::Hash { sign, .. }) if row.takes_any_hash => {
                Some(Client { key_rule: KeyRule::Hash { function, sign, input: HashInput::Bytes }, ..entry })
            }
            _ => function.is_none_or(|function| uses(&entry, function)).then_some(entry),
        }
    })
}

/// The entry that has the partitioner's name, or else the first one with the hash function, or else the default.
fn by_catalogue(entries: &[&Client], text: &[String], function: Option<HashFunction>) -> Option<Client> {
    let possible = || entries.iter().filter(|entry| function.is_none_or(|function| uses(entry, function)));
    let named = possible().find(|entry| words(entry.partitioner).first().is_some_and(|head| text.contains(head)));
    let is_default = text.iter().any(|word| word.starts_with("default"));
    named.or_else(|| possible().find(|entry| function.is_some() || (is_default && entry.is_default))).map(|it| **it)
}

fn uses(entry: &Client, named: HashFunction) -> bool {
    match entry.key_rule {
        // It is murmur2, computed with doubles.
        KeyRule::Hash { function: HashFunction::KafkaJsLegacy, .. } => named == HashFunction::Murmur2,
        KeyRule::Hash { function, .. } => function == named,
        _ => false,
    }
}

/// The first version in a text: `v1`, `0.11.4`, `1.x`, or the end of a name such as `kafkajs1.16`.
fn version(text: &str) -> Option<&str> {
    text.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '.').find_map(|word| {
        let (name, number) = word.split_at(word.find(|letter: char| letter.is_ascii_digit())?);
        let number = number.trim_end_matches(['x', '.']);
        let is_number = number.chars().all(|letter| letter.is_ascii_digit() || letter == '.');
        let is_version = matches!(name, "" | "v") || number.contains('.') || find_library(name).is_some();
        (is_number && is_version).then_some(number)
    })
}

/// The same partitioner in an older release. The ids of such entries hold the version, or the start of it.
fn of_version(entry: &Client, version: &str) -> Option<Client> {
    let mut starts = std::iter::successors(Some(version), |version| Some(version.rsplit_once('.')?.0));
    starts.find_map(|start| {
        let is_same = |old: &&Client| {
            let rest: Vec<&str> = old.id.split('-').filter(|part| *part != start).collect();
            old.id != entry.id && rest.join("-") == entry.id
        };
        partitioner::clients().iter().find(is_same).copied()
    })
}

/// The words of a text in lower case; letters, digits and underscores hold a word together.
fn words(text: &str) -> Vec<String> {
    let text = text.to_lowercase();
    text.split(|letter: char| !letter.is_alphanumeric() && letter != '_')
        .filter(|word| !word.is_empty())
        .map(String::from)
        .collect()
}

/// The hash function that a text names first.
fn function(text: &str) -> Option<HashFunction> {
    let text = text.to_lowercase();
    let found = FUNCTIONS.iter().filter_map(|(name, function)| Some((text.find(name)?, *function)));
    found.min_by_key(|(place, _)| *place).map(|(_, function)| function)
}

#[cfg(test)]
mod tests {
    #[test]
    fn names_resolve_by_partitioner_function_and_version() {
        for (client, partitioner, id) in [
            ("KafkaJS", "v1 DefaultPartitioner = LegacyPartitioner", Some("kafkajs-1")),
            ("KafkaJS 1.x", "the default", Some("kafkajs-1")),
            ("KafkaJS", "v2 DefaultPartitioner (v1 JavaCompatiblePartitioner)", Some("kafkajs")),
            ("librdkafka 0.11.4", "murmur2_random", Some("librdkafka-0.11.4-murmur2_random")),
            ("librdkafka", "partitioner=murmur2", Some("librdkafka-murmur2")),
            ("kafka_ex 0.10.1", "Default", Some("kafka-ex-0.10")),
            ("Beats", "FNV-1a (uint32)", Some("beats")),
            ("Vector", "default", Some("vector")),
            ("Logstash", "murmur2", Some("logstash")),
            ("Sarama", "NewHashPartitioner with sha1", None),
            ("librdkafka", "murmur3", None),
            ("kafka-cobol", "default", None),
        ] {
            let found = super::client(client, partitioner, "").ok().map(|entry| entry.id);
            assert_eq!(found, id, "{client}: {partitioner}");
        }
    }
}
