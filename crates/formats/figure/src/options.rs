//! Reads `name=value` terms against the tables of the vocabulary.

use course::Diagnostic;
use suggest::did_you_mean;
use units::{DAY, HOUR};

use crate::limits;
use crate::names::{self, is_one_of, suggest, usual};
use crate::problem::Place;
use crate::syntax::Value;
use crate::variants::Picked;
use crate::vocabulary::{self, Kind, Table};

const ON_OFF: &[&str] = &["on true yes", "off false no"];

/// An option with a valid value. Both have their usual spelling.
#[derive(Clone, Debug)]
pub struct Setting {
    pub name: String,
    pub place: Place,
    pub value: Value,
    /// Times are in microseconds, and rates per hour.
    pub numbers: Vec<u64>,
    pub is_config: bool,
    /// It has a `|` or `vs`, so other options give way to it.
    pub is_varied: bool,
}

/// A later option overrides an earlier one.
#[derive(Clone, Debug, Default)]
pub struct Options(pub Vec<std::rc::Rc<Setting>>);

impl Options {
    pub fn get(&self, name: &str) -> Option<&Setting> {
        self.0.iter().rfind(|setting| setting.name == name).map(|setting| &**setting)
    }

    pub fn has(&self, name: &str) -> bool {
        self.get(name).is_some()
    }

    pub fn text(&self, name: &str) -> Option<&str> {
        self.get(name).map(|setting| setting.value.text.as_str())
    }

    pub fn items(&self, name: &str) -> &[String] {
        self.get(name).map_or(&[], |setting| &setting.value.items)
    }

    pub fn numbers(&self, name: &str) -> &[u64] {
        self.get(name).map_or(&[], |setting| &setting.numbers)
    }

    pub fn number(&self, name: &str) -> Option<u64> {
        self.numbers(name).first().copied()
    }

    pub fn configs(&self) -> impl Iterator<Item = &Setting> {
        self.0.iter().map(|setting| &**setting).filter(|setting| setting.is_config)
    }

    pub fn push(&mut self, setting: Option<Setting>) {
        self.0.extend(setting.map(Into::into));
    }

    pub fn extend(&mut self, other: &Options) {
        self.0.extend_from_slice(&other.0);
    }

    /// Sets an option that the text only implies.
    pub fn imply(&mut self, name: &str, text: &str, place: Place) {
        let value = Value { place, text: text.to_owned(), items: vec![text.to_owned()], is_quoted: false };
        let is_config = name.contains('.');
        self.push(Some(Setting {
            name: name.to_owned(),
            place,
            value,
            numbers: Vec::new(),
            is_config,
            is_varied: false,
        }));
    }
}

pub fn find(name: &str, tables: &[Table]) -> Option<(&'static str, Kind)> {
    let entry = tables.iter().copied().flatten().find(|(spellings, _)| is_one_of(name, spellings));
    entry.map(|(spellings, kind)| (usual(spellings), *kind))
}

/// Reads a term as the option `name` of `owner`.
pub fn read(name: &str, picked: Picked<'_>, tables: &[Table], owner: &str) -> Result<Setting, Diagnostic> {
    let takes_configs = tables.iter().copied().flatten().any(|(_, kind)| *kind == Kind::Config);
    let (place, lower) = (picked.term.place, name.to_ascii_lowercase());
    let (name, kind) = match find(name, tables) {
        Some(entry) => entry,
        None if takes_configs && name.contains('.') => (lower.as_str(), Kind::Config),
        None => return Err(place.problem(format!("\"{name}\" is not an option of {owner}."), misplaced(name, tables))),
    };
    let mut value = picked.value.clone();
    let wrong =
        |hint| picked.value.place.problem(format!("\"{}\" is not a valid value for {name}.", picked.value.text), hint);
    let numbers = numbers(kind, &value).map_err(wrong)?;
    match kind {
        Kind::Flag => value.text = choose(&value.text, ON_OFF).map_err(wrong)?,
        Kind::Choice(known) => value.text = choose(&value.text, known).map_err(wrong)?,
        Kind::Choices(known) => {
            value.items =
                value.items.iter().map(|item| choose(item, known)).collect::<Result<_, _>>().map_err(wrong)?;
            value.text = value.items[0].clone();
        }
        Kind::Client => value.text = client(&value.text).map_err(wrong)?,
        Kind::Config => value.text = config_value(name, &value.text),
        _ => {}
    }
    Ok(Setting {
        name: name.to_owned(),
        place,
        value,
        numbers,
        is_config: kind == Kind::Config,
        is_varied: picked.term.values.len() > 1,
    })
}

fn misplaced(name: &str, tables: &[Table]) -> String {
    let lines = [
        ("a topic line", vocabulary::TOPIC),
        ("a partition line", vocabulary::PARTITION),
        ("a producer line", vocabulary::PRODUCER),
        ("the first line", vocabulary::FIGURE),
        ("a group line", vocabulary::CONSUMER),
        ("a cluster line", vocabulary::CLUSTER),
    ];
    let known: Vec<&str> = tables.iter().copied().flatten().map(|(spellings, _)| *spellings).collect();
    match lines.iter().find(|(_, table)| find(name, &[table]).is_some()) {
        Some((line, _)) => format!("Put it on {line}."),
        None if is_one_of(name, "rate size count") => "Put it on an action, as in: p send orders rate=5/s".to_owned(),
        None if name.contains('.') => "Put a config on the line of its topic, producer, group or cluster.".to_owned(),
        None if known.is_empty() => "Remove it.".to_owned(),
        None if tables[0] == vocabulary::SEND => {
            suggest(name, &known[..tables[0].len()]) + " A record's value needs quotes if it contains =."
        }
        None => suggest(name, &known),
    }
}

pub fn time(text: &str) -> Result<u64, String> {
    let time = units::parse_duration(text).filter(|time| *time <= limits::DAYS * DAY);
    time.ok_or_else(|| {
        format!("Write a time of at most {} days with its unit, such as 500ms, 5s or 2min.", limits::DAYS)
    })
}

/// The error is a hint.
fn numbers(kind: Kind, value: &Value) -> Result<Vec<u64>, String> {
    let whole = |text: &str, least: u64, most: u64| {
        let number = units::parse_count(text).or(names::broker(text).map(u64::from));
        let hint = || format!("Use a whole number from {least} to {}.", units::grouped(most));
        number.filter(|number| (least..=most).contains(number)).ok_or_else(hint)
    };
    let text = &value.text;
    Ok(vec![match kind {
        Kind::Number(least, most) => whole(text, least, most)?,
        Kind::Numbers(least, most) => return value.items.iter().map(|item| whole(item, least, most)).collect(),
        Kind::Time => time(text)?,
        Kind::Size => units::parse_size(text)
            .filter(|size| (1..=100_000_000).contains(size))
            .ok_or("Write a size of at most 100 MB, such as 1024 or 16KB.")?,
        Kind::Rate => units::parse_rate(text, HOUR)
            .map(units::Rate::amount)
            .filter(|rate| (1..1 << 52).contains(rate))
            .ok_or("Write a rate above 0, such as 100/s, 6/min or 5MB/s.")?,
        _ => return Ok(Vec::new()),
    }])
}

fn choose(word: &str, known: &[&str]) -> Result<String, String> {
    let found = known.iter().find(|spellings| is_one_of(word, spellings));
    found.map(|spellings| usual(spellings).to_owned()).ok_or_else(|| suggest(word, known))
}

fn client(word: &str) -> Result<String, String> {
    let ids: Vec<&str> = partitioner::clients().iter().map(|client| client.id).collect();
    let hint = || {
        did_you_mean(word, &ids)
            .unwrap_or("Use a client id, such as java, librdkafka, sarama, kafkajs or kafka-python.".to_owned())
    };
    ids.iter().find(|id| is_one_of(word, id)).map(|id| (*id).to_owned()).ok_or_else(hint)
}

/// Converts units and keywords to what Kafka expects.
fn config_value(name: &str, text: &str) -> String {
    let number = match name.rsplit('.').next() {
        Some("ms") => units::parse_duration(text)
            .filter(|time| time.is_multiple_of(1_000))
            .map(|time| time / 1_000)
            .or(units::parse_count(text)),
        Some("bytes" | "size" | "memory") => units::parse_size(text),
        _ => None,
    };
    let keywords = [
        "true on yes",
        "false off no",
        "all",
        "earliest",
        "latest",
        "compact",
        "delete",
        "read_committed committed",
        "read_uncommitted uncommitted",
    ];
    let is_name = name.ends_with(".id") || name.ends_with(".rack");
    let keyword = keywords.into_iter().find(|spellings| !is_name && is_one_of(text, spellings));
    number.map_or_else(|| keyword.map_or(text, usual).to_owned(), |number| number.to_string())
}
