//! Parses and formats settings. Producer and consumer names are checked when they are applied to a scenario.

use std::collections::BTreeMap;

use engine::limits::{BROKERS_MAX, BURST_MAX, CONSUMERS_MAX, PARTITIONS_MAX};
use engine::{Duration, InputError};
use moves::variation;
use moves::variation::{SWITCHES, Switch};
use partitioner::encoding::Encoding;
use partitioner::key_list;
use secrets::Dropped;
use serde::de::{Deserializer, Error as _};
use serde::ser::SerializeMap;
use serde::{Deserialize, Serialize, Serializer};

use super::side::side;
use super::{KeyKind, Settings, Side};
use crate::{lenient, suggest};

/// The names of all settings. `NAME` is a placeholder, such as for a producer, a consumer or a Kafka config.
pub const NAMES: [&str; 43] = [
    "client",
    "client.NAME",
    "compare",
    "partitions",
    "grow",
    "seed",
    "keys",
    "key",
    "key_encoding",
    "partition",
    "linger",
    "every",
    "skew",
    "metadata_age.NAME",
    "behind.NAME",
    "replication_factor",
    "topic.NAME",
    "cluster.NAME",
    "producer.NAME",
    "consumer.NAME",
    "choice.NAME",
    "feature.NAME",
    "delay",
    "value_size",
    "records_per_transaction",
    "rate",
    "batch_time",
    "reload",
    "processing",
    "members",
    "partitions.NAME",
    "sizing.consume",
    "sizing.growth",
    "sizing.peak",
    "sizing.produce",
    "sizing.second",
    "protocol",
    "assignor",
    "membership",
    "commit",
    "transactions",
    "fetch_from",
    "version",
];

/// Bursts per second: one per microsecond.
const RATE_MAX: u64 = 1_000_000;
/// The largest value in bytes, which is the size of Kafka's largest array.
const VALUE_MAX: u64 = i32::MAX as u64;
/// The largest integer that both JavaScript and TOML represent exactly.
pub(super) const SEED_MAX: u64 = (1 << 53) - 1;

impl Settings {
    /// Every name that [`Settings::set`] accepts.
    pub const NAMES: [&'static str; 43] = NAMES;

    /// Parses and sets one setting. An empty value clears it.
    ///
    /// Keys are separated by commas, and `user-1..30` expands to user-1 to user-30. A key in double quotes is literal,
    /// with `""` for a quote: `a,"",c` has an empty key. In multi-line text, each line is one literal key.
    ///
    /// A config that holds a secret is not set; the error names it.
    pub fn set(&mut self, name: &str, value: &str) -> Result<(), InputError> {
        let value = if name == "keys" { value } else { value.trim() };
        if value.is_empty() {
            return self.clear(name);
        }
        let mut dropped = Dropped::default();
        if is_config(name) && dropped.catches(name, value) {
            let path = dropped.names().collect::<String>();
            return Err(InputError::new("settings.secret", dropped.notice().unwrap_or_default()).at(path));
        }
        if name == "keys" && secrets::hide_url_credentials(value).is_some() {
            let error =
                InputError::new("settings.secret", "A key has credentials in a URL, and those are never stored.");
            return Err(error.at(name).hint("Remove them from the key."));
        }
        match name.split_once('.') {
            Some(("client", producer)) => {
                self.clients.insert(producer.to_string(), client(name, value)?);
            }
            Some(("partitions", _)) => {
                self.variations.insert(name.to_string(), count(name, value)?.to_string());
            }
            Some(("sizing", what)) if NAMES.contains(&name) => {
                let max = if what == "growth" { sizelab::GROWTH_MAX } else { sizelab::RATE_MAX };
                self.variations
                    .insert(name.to_string(), number(name, value, (what != "second").into(), max)?.to_string());
            }
            Some(("metadata_age", producer)) => {
                self.metadata_age.insert(producer.to_string(), duration(name, value)?);
            }
            Some(("behind", consumer)) => {
                self.behind.insert(consumer.to_string(), number(name, value, 0, u64::from(u32::MAX))?);
            }
            Some(("feature", feature)) => {
                self.features.insert(feature.to_string(), number(name, value, 0, u64::from(u16::MAX))? as u16);
            }
            Some((owner, config)) => {
                let configs = self.configs_mut(owner).ok_or_else(|| unknown(name))?;
                configs.insert(config.to_string(), value.to_string());
            }
            None => self.set_plain(name, value)?,
        }
        Ok(())
    }

    /// The map of configs or choices for a prefix such as `topic`.
    fn configs_mut(&mut self, owner: &str) -> Option<&mut BTreeMap<String, String>> {
        match owner {
            "topic" => Some(&mut self.topic_configs),
            "cluster" => Some(&mut self.cluster_configs),
            "producer" => Some(&mut self.producer_configs),
            "consumer" => Some(&mut self.consumer_configs),
            "choice" => Some(&mut self.choices),
            _ => None,
        }
    }

    /// [`Settings::set`] for the settings that are attributes of a widget, which can then be read without the rest.
    pub fn set_attribute(&mut self, name: &str, value: &str) -> Result<(), InputError> {
        match name {
            "client" => self.client = Some(client(name, value)?),
            "compare" => self.compare = Some(side(value)?),
            "partitions" => self.partitions = Some(count(name, value)?),
            "seed" => self.seed = Some(number(name, value, 0, SEED_MAX)?),
            "keys" => self.keys = Some(keys(value)?),
            _ => return Err(unknown(name)),
        }
        Ok(())
    }

    fn set_plain(&mut self, name: &str, value: &str) -> Result<(), InputError> {
        match name {
            "grow" => self.grow = Some(count(name, value)?),
            "key" => self.key = Some(key_kind(value)?),
            "key_encoding" => self.key_encoding = Some(encoding(value)?),
            "partition" => self.partition = Some(explicit(value)?),
            "linger" => self.linger = Some(whole_millis(name, value)?),
            "every" => self.every = Some(duration(name, value)?),
            "skew" => self.skew = Some(number(name, value, 1, 100)? as u32),
            "replication_factor" => {
                self.replication_factor = Some(number(name, value, 1, u64::from(BROKERS_MAX))? as u32);
            }
            "delay" => self.delay = Some(duration(name, value)?),
            "batch_time" => self.batch_time = Some(duration(name, value)?),
            "reload" => self.reload = Some(duration(name, value)?),
            "processing" => self.processing = Some(duration(name, value)?),
            "rate" => self.rate = Some(number(name, value, 1, RATE_MAX)? as u32),
            "records_per_transaction" => {
                self.records_per_transaction = Some(number(name, value, 1, u64::from(BURST_MAX))? as u32);
            }
            "value_size" => self.value_size = Some(number(name, value, 0, VALUE_MAX)? as u32),
            "members" => {
                self.variations.insert(name.to_string(), number(name, value, 1, CONSUMERS_MAX.into())?.to_string());
            }
            "compare" => {
                let side = side(value)?;
                side.values.iter().try_for_each(|value| Settings::default().set(&side.name, value))?;
                self.compare = Some(side);
            }
            _ if Switch::find(name).is_some() => {
                self.variations.insert(name.to_string(), switch_value(name, value)?);
            }
            _ => return self.set_attribute(name, value),
        }
        Ok(())
    }

    fn clear(&mut self, name: &str) -> Result<(), InputError> {
        if let Some((kind, owner)) = name.split_once('.') {
            match kind {
                "client" => self.clients.retain(|known, _| known != owner),
                "metadata_age" => self.metadata_age.retain(|known, _| known != owner),
                "partitions" | "sizing" => drop(self.variations.remove(name)),
                "behind" => self.behind.retain(|known, _| known != owner),
                "feature" => self.features.retain(|known, _| known != owner),
                _ => {
                    let configs = self.configs_mut(kind).ok_or_else(|| unknown(name))?;
                    configs.remove(owner);
                }
            }
            return Ok(());
        }
        match name {
            "client" => self.client = None,
            "compare" => self.compare = None,
            "partitions" => self.partitions = None,
            "grow" => self.grow = None,
            "seed" => self.seed = None,
            "keys" => self.keys = None,
            "key" => self.key = None,
            "key_encoding" => self.key_encoding = None,
            "partition" => self.partition = None,
            "linger" => self.linger = None,
            "every" => self.every = None,
            "skew" => self.skew = None,
            "replication_factor" => self.replication_factor = None,
            "delay" => self.delay = None,
            "value_size" => self.value_size = None,
            "records_per_transaction" => self.records_per_transaction = None,
            "rate" => self.rate = None,
            "batch_time" => self.batch_time = None,
            "reload" => self.reload = None,
            "processing" => self.processing = None,
            _ if variation::is_variation(name) => drop(self.variations.remove(name)),
            _ => return Err(unknown(name)),
        }
        Ok(())
    }

    /// A setting's value in the form that [`Settings::set`] accepts; `None` if it is not set.
    pub fn get(&self, name: &str) -> Option<String> {
        self.entries().into_iter().find(|(known, _)| known == name).map(|(_, value)| value)
    }

    /// Names and values of all that are set, in the order of [`NAMES`].
    pub fn entries(&self) -> Vec<(String, String)> {
        let mut entries = Vec::new();
        let mut add = |name: &str, value: Option<String>| {
            entries.extend(value.map(|value| (name.to_string(), value)));
        };
        add("client", self.client.clone());
        for (producer, client) in &self.clients {
            add(&format!("client.{producer}"), Some(client.clone()));
        }
        add("compare", self.compare.as_ref().map(Side::text));
        add("partitions", self.partitions.map(|count| count.to_string()));
        add("grow", self.grow.map(|count| count.to_string()));
        add("seed", self.seed.map(|seed| seed.to_string()));
        add("keys", self.keys.as_ref().map(|keys| key_list::write(keys.iter().map(String::as_str))));
        add("key", self.key.map(|kind| kind.text().to_string()));
        add("key_encoding", self.key_encoding.clone());
        add("partition", self.partition.map(|partition| partition.to_string()));
        add("linger", self.linger.map(|linger| linger.to_string()));
        add("every", self.every.map(|every| every.to_string()));
        add("skew", self.skew.map(|skew| skew.to_string()));
        for (producer, age) in &self.metadata_age {
            add(&format!("metadata_age.{producer}"), Some(age.to_string()));
        }
        for (consumer, behind) in &self.behind {
            add(&format!("behind.{consumer}"), Some(behind.to_string()));
        }
        add("replication_factor", self.replication_factor.map(|factor| factor.to_string()));
        let configs = [
            ("topic", &self.topic_configs),
            ("cluster", &self.cluster_configs),
            ("producer", &self.producer_configs),
            ("consumer", &self.consumer_configs),
            ("choice", &self.choices),
        ];
        for (owner, configs) in configs {
            for (name, value) in configs {
                add(&format!("{owner}.{name}"), Some(value.clone()));
            }
        }
        for (name, level) in &self.features {
            add(&format!("feature.{name}"), Some(level.to_string()));
        }
        add("delay", self.delay.map(|delay| delay.to_string()));
        add("value_size", self.value_size.map(|size| size.to_string()));
        add("records_per_transaction", self.records_per_transaction.map(|count| count.to_string()));
        add("rate", self.rate.map(|rate| rate.to_string()));
        add("batch_time", self.batch_time.map(|time| time.to_string()));
        add("reload", self.reload.map(|time| time.to_string()));
        add("processing", self.processing.map(|time| time.to_string()));
        for (name, value) in self.variations.iter().filter(|(name, _)| Switch::find(name).is_none()) {
            add(name, Some(value.clone()));
        }
        for Switch { name, .. } in SWITCHES {
            add(name, self.variations.get(name).cloned());
        }
        entries
    }
}

impl KeyKind {
    const ALL: [KeyKind; 3] = [KeyKind::Keyed, KeyKind::Null, KeyKind::Empty];

    fn text(self) -> &'static str {
        match self {
            KeyKind::Keyed => "keyed",
            KeyKind::Null => "null",
            KeyKind::Empty => "empty",
        }
    }
}

/// Whether a setting stands for a Kafka config, such as `producer.acks`.
pub(crate) fn is_config(name: &str) -> bool {
    matches!(name.split_once('.'), Some(("topic" | "cluster" | "producer" | "consumer", _)))
}

fn unknown(name: &str) -> InputError {
    InputError::new("settings.unknown", format!("\"{}\" is not a setting.", short(name)))
        .hint(suggest::full_hint(name, NAMES))
        .at(short(name))
}

pub(super) fn wrong(name: &str, value: &str, expected: &str) -> InputError {
    InputError::new("settings.value", format!("\"{}\" is not {expected}.", short(value))).at(name)
}

/// Truncates user input for an error message.
fn short(text: &str) -> String {
    match text.char_indices().nth(60) {
        Some((end, _)) => format!("{}...", &text[..end]),
        None => text.to_string(),
    }
}

pub(super) fn client(name: &str, value: &str) -> Result<String, InputError> {
    if partitioner::client(value).is_some() {
        return Ok(value.to_string());
    }
    let ids = partitioner::clients().iter().map(|client| client.id);
    Err(wrong(name, value, "a known client library").hint(suggest::client_hint(value, ids)))
}

/// Checks the value of a setting that has a fixed list of them.
pub(super) fn switch_value(name: &str, value: &str) -> Result<String, InputError> {
    let expected = if name == "protocol" { "a group protocol".to_owned() } else { format!("a value of {name}") };
    match Switch::find(name).filter(|switch| switch.title(value).is_none()) {
        Some(switch) => {
            Err(wrong(name, value, &expected).hint(suggest::hint(value, switch.values.iter().map(|(value, _)| *value))))
        }
        None => Ok(value.to_string()),
    }
}

pub(super) fn number(name: &str, value: &str, min: u64, max: u64) -> Result<u64, InputError> {
    let number = value.parse::<u64>().ok().filter(|number| (min..=max).contains(number));
    number.ok_or_else(|| wrong(name, value, &format!("a whole number from {min} to {max}")))
}

pub(super) fn count(name: &str, value: &str) -> Result<u32, InputError> {
    Ok(number(name, value, 1, u64::from(PARTITIONS_MAX))? as u32)
}

fn explicit(value: &str) -> Result<i32, InputError> {
    value.parse().map_err(|_| wrong("partition", value, "a partition number"))
}

fn duration(name: &str, value: &str) -> Result<Duration, InputError> {
    // No valid duration is long enough to be truncated, so this affects only error messages.
    let text = lenient::strict_duration(value).unwrap_or_else(|| short(value));
    Duration::parse(&text).map_err(|message| InputError::new("settings.value", message).at(name))
}

/// `linger.ms` takes whole milliseconds, and rounding would silently change the value.
fn whole_millis(name: &str, value: &str) -> Result<Duration, InputError> {
    let length = duration(name, value)?;
    if length.0.is_multiple_of(1_000) { Ok(length) } else { Err(wrong(name, value, "a whole number of milliseconds")) }
}

fn key_kind(value: &str) -> Result<KeyKind, InputError> {
    let kind = KeyKind::ALL.into_iter().find(|kind| kind.text() == value);
    kind.ok_or_else(|| {
        let names = KeyKind::ALL.map(KeyKind::text);
        wrong("key", value, "a kind of key").hint(suggest::hint(value, names))
    })
}

fn encoding(value: &str) -> Result<String, InputError> {
    let encoding = Encoding::from_id(value).map(Encoding::id);
    encoding.ok_or_else(|| wrong("key_encoding", value, "a key encoding").hint(suggest::hint(value, Encoding::IDS)))
}

fn keys(value: &str) -> Result<Vec<String>, InputError> {
    key_list::read(value).map_err(|error| InputError::new("settings.value", error.to_string()).at("keys"))
}

impl Serialize for Settings {
    /// A map from names to texts; keys are a list.
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let entries = self.entries();
        let mut map = serializer.serialize_map(Some(entries.len()))?;
        for (name, value) in &entries {
            match self.keys.as_ref().filter(|_| name == "keys") {
                Some(keys) => map.serialize_entry(name, keys)?,
                None => map.serialize_entry(name, value)?,
            }
        }
        map.end()
    }
}

/// In a file a value may be text, a number or a list of keys.
#[derive(Deserialize)]
#[serde(untagged)]
enum Given {
    Text(String),
    Number(i64),
    List(Vec<String>),
}

impl<'de> Deserialize<'de> for Settings {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Settings, D::Error> {
        let mut settings = Settings::default();
        for (name, given) in BTreeMap::<String, Given>::deserialize(deserializer)? {
            let text = match given {
                Given::Text(text) => text,
                Given::Number(number) => number.to_string(),
                Given::List(list) if name == "keys" => list.iter().map(|key| format!("{key}\n")).collect(),
                Given::List(_) => {
                    return Err(D::Error::custom(format!("{name} takes one value, not a list")));
                }
            };
            settings.set(&name, &text).map_err(D::Error::custom)?;
        }
        Ok(settings)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(name: &str, value: &str, expected: Result<&str, &str>) {
        let mut settings = Settings::default();
        let got = settings.set(name, value).map(|()| settings.get(name).unwrap_or_default());
        let got = got.map_err(|error| error.to_string());
        assert_eq!(got.as_deref().map_err(String::as_str), expected, "{name} = {value:?}");
    }

    #[test]
    fn what_is_set_reads_back_as_the_same_text() {
        let cases = [
            ("client", "librdkafka"),
            ("client.billing-job", "java"),
            ("compare", "java"),
            ("compare", "6"),
            ("compare", "client.billing-job=sarama"),
            ("compare", "partitions.orders.v1=12"),
            ("compare", "seed=8"),
            ("compare", "protocol=cooperative+consumer"),
            ("compare", "producer.acks=0+1"),
            ("compare", "partitions=4+6"),
            ("partitions.orders.v1", "12"),
            ("members", "4"),
            ("commit", "before"),
            ("partitions", "12"),
            ("grow", "16"),
            ("seed", "9007199254740991"),
            ("keys", "user-1,user-2"),
            ("keys", "a,\"\",c"),
            ("keys", "\"\""),
            ("keys", "{\"id\":7}"),
            ("key", "empty"),
            ("key_encoding", "int32"),
            ("partition", "-1"),
            ("linger", "100 ms"),
            ("every", "50 us"),
            ("skew", "60"),
            ("metadata_age.P1", "4 min"),
            ("behind.R1", "40"),
            ("choice.crash", "between"),
            ("feature.transaction.version", "1"),
            ("delay", "20 ms"),
            ("value_size", "1018"),
            ("records_per_transaction", "500"),
            ("rate", "10000"),
            ("batch_time", "2500 us"),
        ];
        for (name, value) in cases {
            check(name, value, Ok(value));
        }
    }

    #[test]
    fn a_quoted_key_ends_before_the_next_comma() {
        let hint = "has an unmatched double quote. Close the quote before the next comma, and write a quote inside a key twice.";
        check("keys", "a,\"b,c", Err(&format!("The key \"b,c {hint} (keys)")));
        check("keys", "\"b\":2", Err(&format!("The key \"b\":2 {hint} (keys)")));
    }

    #[test]
    fn empty_text_takes_a_setting_back() {
        for name in NAMES {
            check(&name.replace("NAME", "x"), "", Ok(""));
        }
    }

    #[test]
    fn ranges_stand_for_their_keys() {
        check("keys", "user-2..4", Ok("user-2,user-3,user-4"));
        check("keys", "user-2..user-3, x", Ok("user-2,user-3,x"));
        check("keys", "a..b", Ok("a..b"));
        let message = "A list takes at most 10000 keys. The key lab takes up to a million. (keys)";
        check("keys", "k0..18446744073709551615", Err(message));
    }

    #[test]
    fn wrong_text_is_answered_with_what_is_allowed() {
        check("cleint", "java", Err("\"cleint\" is not a setting. Did you mean \"client\"? (cleint)"));
        check("client", "jav", Err("\"jav\" is not a known client library. Did you mean \"java\"? (client)"));
        check("partitions", "0", Err("\"0\" is not a whole number from 1 to 4096. (partitions)"));
        check("commit", "befor", Err("\"befor\" is not a value of commit. Did you mean \"before\"? (commit)"));
        check("compare", "protocol=eagr", Err("\"eagr\" is not a group protocol. Did you mean \"eager\"? (compare)"));
        check("compare", "skew=101", Err("\"101\" is not a whole number from 1 to 100. (skew)"));
        check("skew", "101", Err("\"101\" is not a whole number from 1 to 100. (skew)"));
        check("key", "nul", Err("\"nul\" is not a kind of key. Did you mean \"null\"? (key)"));
        check("linger", "50 us", Err("\"50 us\" is not a whole number of milliseconds. (linger)"));
        check("partition", "one", Err("\"one\" is not a partition number. (partition)"));
        let message =
            "\"5\" is not a duration; write a whole number and us, ms, s, min or h, such as \"500 ms\" (linger)";
        check("linger", "5", Err(message));
    }
}
