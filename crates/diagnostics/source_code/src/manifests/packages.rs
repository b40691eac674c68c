//! The manifests of Python, npm and Go, in which a package's name is followed by its version.

use super::number::Number;
use super::version::Version;

const QUOTES: [char; 2] = ['"', '\''];

const NPM: [(&str, &str); 4] = [
    ("kafkajs", "kafkajs"),
    ("node-rdkafka", "node-rdkafka"),
    ("@confluentinc/kafka-javascript", "confluent-kafka-javascript"),
    ("@confluentinc/kafka-javascript", "confluent-kafka-javascript-rdkafka"),
];

fn python_package(name: &str, requirement: &str, line: usize) -> Option<Version> {
    let number = Number::of_requirement(requirement).map(|number| number.to_string());
    let (library, version) = match name.to_lowercase().replace('_', "-").as_str() {
        "kafka-python" | "kafka" => ("kafka-python", number?),
        // This fork of kafka-python 2.0 has its own version numbers, so they are ignored.
        "kafka-python-ng" => ("kafka-python", "2.0.x (from kafka-python-ng)".to_owned()),
        "confluent-kafka" => ("confluent-kafka-python", number?),
        "aiokafka" => ("aiokafka", number?),
        _ => return None,
    };
    Some(Version::pinned(library, version, line))
}

/// Parses a requirement of the form `name[extras] (>=1,<2); marker`.
fn python_requirement(text: &str, line: usize) -> Option<Version> {
    let text = text.split(';').next()?.trim();
    let (name, rest) =
        text.split_at(text.find(|c: char| !c.is_alphanumeric() && !"-_".contains(c)).unwrap_or(text.len()));
    python_package(name, rest.rsplit(']').next()?.trim_start_matches([' ', '(']), line)
}

/// Parses an entry of the form `name = "^1"` or `name = { version = "^1" }`.
fn python_entry(text: &str, line: usize) -> Option<Version> {
    let (name, value) = text.split_once('=')?;
    let value = value.split_once("version").map_or(value, |(_, rest)| rest);
    let requirement = value.trim_start_matches([' ', '=']).strip_prefix(QUOTES)?.split(QUOTES).next()?;
    python_package(name.trim().trim_matches(QUOTES), requirement, line)
}

pub(super) fn python(text: &str) -> Vec<Version> {
    let mut versions = Vec::new();
    for (line, text) in (1..).zip(text.lines()) {
        let code = text.split('#').next().unwrap_or_default();
        let listed = Vec::from_iter(code.split(QUOTES).filter_map(|part| python_requirement(part, line)));
        versions.extend(python_entry(code, line).filter(|_| listed.is_empty()));
        versions.extend(listed);
    }
    versions
}

pub(super) fn python_lock(text: &str) -> Vec<Version> {
    let package = |(line, (name, version)): (usize, (&str, &str))| {
        let (name, version) = (name.strip_prefix("name = ")?, version.strip_prefix("version = ")?);
        python_package(name.trim_matches('"'), version.trim_matches('"'), line)
    };
    (2..).zip(text.lines().zip(text.lines().skip(1))).filter_map(package).collect()
}

pub(super) fn npm(text: &str) -> Vec<Version> {
    let mut versions = Vec::new();
    for (line, text) in (1..).zip(text.lines()) {
        for entry in Vec::from_iter(text.split('"')).windows(3).filter(|entry| entry[1].trim() == ":") {
            let Some(number) = Number::of_requirement(entry[2]) else { continue };
            let libraries = NPM.iter().filter(|(package, _)| *package == entry[0]);
            versions.extend(libraries.map(|(_, library)| Version::pinned(library, number.to_string(), line)));
        }
    }
    versions
}

pub(super) fn go(text: &str) -> Vec<Version> {
    let module = |(line, text): (usize, &str)| {
        let mut words = text.rsplit("=>").next()?.split_whitespace().skip_while(|word| *word == "require");
        let library = match words.next()?.trim_start_matches("github.com/") {
            "IBM/sarama" | "Shopify/sarama" => "sarama",
            "segmentio/kafka-go" => "kafka-go",
            "twmb/franz-go" => "franz-go",
            "confluentinc/confluent-kafka-go"
            | "confluentinc/confluent-kafka-go/v2"
            | "gopkg.in/confluentinc/confluent-kafka-go.v1" => "confluent-kafka-go",
            _ => return None,
        };
        // A commit without a tag has the version 0.0.0.
        let number = Number::parse(words.next()?).filter(|number| number.0 != [0; 3])?;
        Some((text.contains("=>"), Version::pinned(library, number.to_string(), line)))
    };
    let code = text.lines().map(|line| line.split("//").next().unwrap_or_default());
    let mut versions = Vec::<Version>::new();
    for (is_replacement, version) in (1..).zip(code).filter_map(module) {
        match versions.iter_mut().find(|known| known.library == version.library) {
            Some(known) if is_replacement => *known = version,
            Some(_) => {}
            None => versions.push(version),
        }
    }
    versions
}
