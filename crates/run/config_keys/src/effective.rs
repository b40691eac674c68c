//! The values that clients and brokers run with.

use engine::client::configs::broker_definitions;
use engine::client::libraries::Library;
use engine::pipeline::OUTPUT_TOPIC;
use engine::scenario::{ConsumerSpec, ProducerSpec};
use engine::snapshot::{BrokerSnapshot, ProducerSnapshot};
use engine::{Scenario, sorting};

use crate::row::{Row, Scope};
use crate::rows::normalized;
use crate::table::Key;
use crate::table::names::{AUTO_COMMIT, COMMIT};

/// A client or a broker, whose configs fall back to defaults.
pub trait Configured {
    /// The value that is set under any alias, or else the default of its library. `None` if it has no such config.
    fn effective(&self, key: Key) -> Option<String>;

    /// The effective value as a number. `None` also for -1, which turns a limit or a timer off.
    fn number(&self, key: Key) -> Option<u64> {
        self.effective(key)?.parse().ok()
    }

    /// Whether the effective value is this one, as the Java client spells it.
    fn runs_with(&self, key: Key, value: &str) -> bool {
        self.effective(key).is_some_and(|own| own.eq_ignore_ascii_case(value))
    }

    fn is_on(&self, key: Key) -> bool {
        self.runs_with(key, "true")
    }
}

impl Configured for ProducerSpec {
    fn effective(&self, key: Key) -> Option<String> {
        of_producer(self, key.name())
    }
}

impl Configured for ProducerSnapshot {
    fn effective(&self, key: Key) -> Option<String> {
        let given = sorting::map(self.configs.iter().map(|(name, value)| (name.to_string(), value.to_string())));
        Library::of(&self.client).producer_value(&given, key.name())
    }
}

impl Configured for ConsumerSpec {
    fn effective(&self, key: Key) -> Option<String> {
        let is_librdkafka = library(self).is_librdkafka();
        // librdkafka accepts this config, but its poll returns one record.
        if is_librdkafka && key == Key::PollRecords {
            return Some("1".to_owned());
        }
        let name = key.row().librdkafka_name.filter(|_| is_librdkafka).unwrap_or(key.name());
        Some(normalized(name, &of_consumer(self, name)?))
    }
}

/// The static configs of a broker, including the internal ones that it does not list.
pub struct Broker<'a> {
    pub scenario: &'a Scenario,
    /// The broker, or `None` for what all brokers share.
    pub state: Option<&'a BrokerSnapshot>,
}

impl Configured for Broker<'_> {
    fn effective(&self, key: Key) -> Option<String> {
        let own = self.state.and_then(|state| state.static_configs.get(key.name())).map(|value| &**value);
        let set = own.or(self.scenario.cluster.configs.get(key.name()).map(String::as_str));
        set.map(|value| value.trim().to_owned()).or_else(|| key.row().default_value())
    }
}

impl Row {
    /// The default of the Java client or of a broker. A topic's default depends on its cluster.
    pub fn default_value(&self) -> Option<String> {
        match self.scope {
            Scope::Producer => Library::of("java").producer_value(&Default::default(), self.name),
            Scope::Consumer => Library::of("java").consumer_default(self.name),
            Scope::Cluster => Some(broker_definitions().iter().find(|it| it.name == self.name)?.default.to_owned()),
            Scope::Topic => None,
        }
    }
}

impl Key {
    /// [`Row::default_value`] as a number, for when there is no client to ask. It is 0 for other kinds of value.
    pub fn default_number(self) -> u64 {
        self.row().default_value().and_then(|value| value.parse().ok()).unwrap_or(0)
    }
}

fn library(spec: &ConsumerSpec) -> &'static Library {
    Library::of_consumer(spec.client.as_deref())
}

/// The value that a producer runs with, for a name that may have no key. `acks=-1` reads as `all`.
pub fn of_producer(spec: &ProducerSpec, name: &str) -> Option<String> {
    Library::of(&spec.client).producer_value(&spec.configs, name)
}

/// The value that a consumer runs with, as it is written, for a name that may have no key.
pub fn of_consumer(spec: &ConsumerSpec, name: &str) -> Option<String> {
    match spec.configs.get(name) {
        Some(value) => Some(value.clone()),
        None if name == AUTO_COMMIT && commit_order(spec) != "auto" => Some("false".to_owned()),
        None => library(spec).consumer_default(name),
    }
}

/// When a consumer commits: `auto`, `before` or `after`, or `manual` if it does so only on command.
pub fn commit_order(spec: &ConsumerSpec) -> &str {
    let is_automatic = spec.configs.get(AUTO_COMMIT).map(|value| value.eq_ignore_ascii_case("true"));
    match (spec.configs.get(COMMIT), is_automatic) {
        (Some(order), _) => order,
        (None, None | Some(false)) if spec.configs.contains_key(OUTPUT_TOPIC) => "after",
        (None, Some(false)) => "manual",
        (None, _) => "auto",
    }
}
