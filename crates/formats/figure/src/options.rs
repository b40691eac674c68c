//! Reads `name=value` terms against the tables of the vocabulary.

mod typed;

use std::collections::BTreeMap;

use course::Diagnostic;
use engine::client::configs::Valid;
use moves::variation::KafkaVersion;
use suggest::{CLIENT_IDS, did_you_mean};
use units::{DAY, HOUR, SECOND};

use crate::limits;
use crate::names::{self, is_one_of, suggest, usual};
use crate::problem::Place;
use crate::syntax::{Picked, Value};
use crate::vocabulary::{self, Kind, Table};

pub use typed::{ConsumerOptions, PartitionOptions, SendOptions};

/// The name of a setting whose value is a config that is left at its default.
const UNSET: &str = vocabulary::UNSET.0;
/// The name of an implied setting, which marks a member whose `offset` or `committed` is its group's.
pub const SHARES_OFFSET: &str = "shares-offset";
const ON_OFF: &[&str] = &["on true yes", "off false no"];

/// An option with a valid value. Both have their usual spelling.
#[derive(Clone, Debug)]
pub struct Setting {
    pub name: String,
    pub place: Place,
    pub value: Value,
    /// Times are in microseconds.
    pub numbers: Vec<u64>,
    pub rate: Option<Rate>,
    pub is_config: bool,
    /// It has a `|` or `vs`, so other options give way to it.
    pub is_varied: bool,
}

impl Setting {
    fn text(&self) -> &str {
        &self.value.text
    }

    fn items(&self) -> &[String] {
        &self.value.items
    }

    fn is_on(&self) -> bool {
        self.text() == "on"
    }

    fn number(&self) -> u64 {
        self.numbers.first().copied().unwrap_or_default()
    }

    /// For an option whose bounds in the vocabulary fit.
    fn small_number(&self) -> u32 {
        self.number() as u32
    }

    fn given<T>(&self, value: T) -> Option<Given<T>> {
        Some(Given { value, place: self.place, value_place: self.value.place, is_varied: self.is_varied })
    }
}

/// The value of an option that a diagnostic may have to point at.
#[derive(Clone, Copy)]
pub struct Given<T> {
    pub value: T,
    /// Of the option's name.
    pub place: Place,
    pub value_place: Place,
    pub is_varied: bool,
}

/// Records or bytes. They count per hour, so that slow rates are whole too.
#[derive(Clone, Copy, Debug)]
pub struct Rate {
    pub per_hour: u64,
    pub is_in_bytes: bool,
}

impl Rate {
    const PER_HOUR_LIMIT: u64 = 1 << 52;

    /// The error is a hint.
    fn parse(text: &str) -> Result<Rate, String> {
        let rate = units::parse_rate(text, HOUR)
            .filter(|rate| (1..Rate::PER_HOUR_LIMIT).contains(&rate.amount()))
            .ok_or("Write a rate above 0, such as 100/s, 6/min or 5MB/s.")?;
        Ok(Rate { per_hour: rate.amount(), is_in_bytes: matches!(rate, units::Rate::Bytes(_)) })
    }

    /// Rounded up.
    pub fn per_second(self) -> u64 {
        self.per_hour.div_ceil(HOUR / SECOND)
    }
}

/// Options in the order of the text. A later one overrides an earlier one. Their values are read through `typed`.
#[derive(Clone, Debug, Default)]
pub struct Options(pub Vec<std::rc::Rc<Setting>>);

impl Options {
    /// A Kafka config, by its name in Kafka.
    pub fn config(&self, name: &str) -> Option<&Setting> {
        self.configs().rfind(|config| config.name == name)
    }

    pub fn config_text(&self, name: &str) -> Option<&str> {
        self.config(name).map(Setting::text)
    }

    pub fn configs(&self) -> impl DoubleEndedIterator<Item = &Setting> {
        self.0.iter().map(|setting| &**setting).filter(|setting| setting.is_config)
    }

    /// The configs that are given as `default`, or listed in `unset`.
    pub fn unset(&self) -> impl Iterator<Item = &str> {
        self.0.iter().filter(|setting| setting.name == UNSET).flat_map(|setting| setting.text().split(','))
    }

    /// Whether the author has decided a config, by setting it or by asking for its default.
    pub fn mentions(&self, config: &str) -> bool {
        self.config(config).is_some() || self.unset().any(|name| name == config)
    }

    /// Removes the configs that are [unset](Options::unset), which another line or an option may have set.
    pub fn restore_defaults(&self, configs: &mut BTreeMap<String, String>) {
        self.unset().for_each(|name| drop(configs.remove(name)));
    }

    pub fn push(&mut self, setting: Option<Setting>) {
        self.0.extend(setting.map(Into::into));
    }

    pub fn extend(&mut self, other: &Options) {
        self.0.extend_from_slice(&other.0);
    }

    /// Sets an option that the text only implies.
    pub fn imply(&mut self, name: &str, text: &str, place: Place) {
        self.imply_list(name, vec![text.to_owned()], place);
    }

    pub fn imply_list(&mut self, name: &str, items: Vec<String>, place: Place) {
        let value = Value { place, text: items.join(","), items, is_quoted: false, nulls: Vec::new() };
        let is_config = name.contains('.');
        self.push(Some(Setting {
            name: name.to_owned(),
            place,
            value,
            numbers: Vec::new(),
            rate: None,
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
    if matches!(kind, Kind::Config | Kind::Choice(_) | Kind::Choices(_)) && picked.is_default_of(name) {
        let (value, name) = (Value { text: name.to_owned(), ..value }, UNSET.to_owned());
        return Ok(Setting { name, place, value, numbers: Vec::new(), rate: None, is_config: false, is_varied: true });
    }
    let wrong =
        |hint| picked.value.place.problem(format!("\"{}\" is not a valid value for {name}.", picked.value.text), hint);
    let numbers = numbers(kind, &value).map_err(wrong)?;
    let mut rate = None;
    match kind {
        Kind::Rate => rate = Some(Rate::parse(&value.text).map_err(wrong)?),
        Kind::Flag => value.text = choose(&value.text, ON_OFF).map_err(wrong)?,
        Kind::Choice(known) => value.text = choose(&value.text, known).map_err(wrong)?,
        Kind::Choices(known) => {
            value.items =
                value.items.iter().map(|item| choose(item, known)).collect::<Result<_, _>>().map_err(wrong)?;
            value.text = value.items[0].clone();
        }
        Kind::Pixels(..) | Kind::Language if picked.term.values.len() > 1 => {
            return Err(place.problem(format!("A figure can have only one {name}."), "Remove the other values."));
        }
        Kind::Icon => value.text = choose(&value.text, &Vec::from_iter(parts::icon_names())).map_err(wrong)?,
        Kind::Client => value.text = client(&value.text).map_err(wrong)?,
        Kind::Language => check_language(&value.text).map_err(wrong)?,
        Kind::Version => check_version(&value.text).map_err(wrong)?,
        Kind::Config => value.text = config_value(name, &value.text),
        _ => {}
    }
    Ok(Setting {
        name: name.to_owned(),
        place,
        value,
        numbers,
        rate,
        is_config: kind == Kind::Config,
        is_varied: picked.term.values.len() > 1,
    })
}

/// Checks only the form of a tag, because a teacher's catalog can add any language. The error is a hint.
fn check_language(tag: &str) -> Result<(), String> {
    let primary = tag.split(['-', '_', '@']).next().unwrap_or_default();
    let is_tag = (2..=3).contains(&primary.len()) && primary.bytes().all(|letter| letter.is_ascii_alphabetic());
    if is_tag { Ok(()) } else { Err("Write a language tag, such as de, es or zh.".to_owned()) }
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
        Kind::Pixels(least, most) => whole(text.strip_suffix("px").unwrap_or(text), least, most)?,
        Kind::Numbers(least, most) => return value.items.iter().map(|item| whole(item, least, most)).collect(),
        Kind::Time => time(text)?,
        Kind::Size => units::parse_size(text)
            .filter(|size| (1..=100_000_000).contains(size))
            .ok_or("Write a size of at most 100 MB, such as 1024 or 16KB.")?,
        _ => return Ok(Vec::new()),
    }])
}

fn choose(word: &str, known: &[&str]) -> Result<String, String> {
    let found = known.iter().find(|spellings| is_one_of(word, spellings));
    found.map(|spellings| usual(spellings).to_owned()).ok_or_else(|| suggest(word, known))
}

fn client(word: &str) -> Result<String, String> {
    let ids: Vec<&str> = partitioner::clients().iter().map(|client| client.id).collect();
    let hint = || did_you_mean(word, &ids).unwrap_or_else(|| CLIENT_IDS.to_owned());
    ids.iter().find(|id| is_one_of(word, id)).map(|id| (*id).to_owned()).ok_or_else(hint)
}

/// The error is a hint.
fn check_version(word: &str) -> Result<(), String> {
    match KafkaVersion::from_text(word) {
        Some(_) => Ok(()),
        None => {
            let known = units::alternatives(KafkaVersion::ALL.map(KafkaVersion::text));
            Err(format!("Use {known}, whichever is closer to your version. Other versions are not simulated."))
        }
    }
}

/// The value of an application's config that has its own words, among which `off` is not `false`.
fn application_word(name: &str, text: &str) -> Option<&'static str> {
    let definition = engine::spelling::CONSUMER_SPELLINGS.iter().find(|definition| definition.name == name)?;
    let Valid::OneOf(words) = definition.valid else { return None };
    words.iter().copied().find(|word| is_one_of(text, word))
}

/// Converts units and keywords to what Kafka expects.
fn config_value(name: &str, text: &str) -> String {
    if let Some(word) = application_word(name, text) {
        return word.to_owned();
    }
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
