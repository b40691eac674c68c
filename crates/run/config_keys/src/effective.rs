//! Resolves the effective config values of clients and brokers, including defaults.

use engine::Scenario;
use engine::client::configs::broker_definitions;
use engine::client::libraries::Library;
use engine::scenario::{ConsumerSpec, ProducerSpec};
use engine::snapshot::{BrokerSnapshot, ProducerSnapshot};
use engine::spelling::Spelled;

use crate::row::{Row, Scope};
use crate::rows::normalized;
use crate::table::Key;
use crate::table::names::AUTO_COMMIT;

/// Provides the config values of a client or a broker, with defaults for configs that are not set.
pub trait Configured {
    /// Returns the value that is set for a config or its alias, or the default. `None` if the config is not supported.
    fn effective(&self, key: Key) -> Option<String>;

    /// Returns the effective value as a number. Returns `None` for -1, which disables a limit or a timer.
    fn number(&self, key: Key) -> Option<u64> {
        self.effective(key)?.parse().ok()
    }

    /// Returns whether the effective value equals `value`, which must use the Java client's spelling.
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
        let given = ordering::map(self.configs.iter().map(|(name, value)| (name.to_string(), value.to_string())));
        Library::of(&self.client).producer_value(&given, key.name())
    }
}

impl Configured for ConsumerSpec {
    fn effective(&self, key: Key) -> Option<String> {
        let is_librdkafka = library(self).is_librdkafka();
        // librdkafka accepts `max.poll.records`, but each poll still returns only one record.
        if is_librdkafka && key == Key::PollRecords {
            return Some("1".to_owned());
        }
        let name = key.row().librdkafka_name.filter(|_| is_librdkafka).unwrap_or(key.name());
        Some(normalized(name, &of_consumer(self, name)?))
    }
}

/// A broker's static configs, including internal configs that the broker does not report.
pub struct Broker<'a> {
    pub scenario: &'a Scenario,
    /// The broker's state, or `None` to read the configs that all brokers share.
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
    /// Returns the Java client's or the broker's default. Returns `None` for a topic config, because its default
    /// depends on the cluster.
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
    /// Returns [`Row::default_value`] as a number, or 0 if it is not numeric. Use this when no client is available.
    pub fn default_number(self) -> u64 {
        self.row().default_value().and_then(|value| value.parse().ok()).unwrap_or(0)
    }
}

fn library(spec: &ConsumerSpec) -> &'static Library {
    Library::of_consumer(spec.client.as_deref())
}

/// Returns a producer's effective config value by name, so no `Key` is required. `acks=-1` is returned as `all`.
pub fn of_producer(spec: &ProducerSpec, name: &str) -> Option<String> {
    Library::of(&spec.client).producer_value(&spec.spelled_configs(), name)
}

/// Returns a consumer's effective config value by name, so no `Key` is required. The value is not normalized.
pub fn of_consumer(spec: &ConsumerSpec, name: &str) -> Option<String> {
    match spec.spelled_config(name) {
        Some(value) => Some(value),
        None if name == AUTO_COMMIT && commit_order(spec) != "auto" => Some("false".to_owned()),
        None => library(spec).consumer_default(name),
    }
}

/// Returns a consumer's commit mode: `auto`, `before` (commits before processing), `after` (commits after processing)
/// or `manual` (commits only on a command).
pub fn commit_order(spec: &ConsumerSpec) -> &'static str {
    let is_automatic = spec.configs.get(AUTO_COMMIT).map(|value| value.eq_ignore_ascii_case("true"));
    match (spec.application.commit, is_automatic) {
        (Some(order), _) => order.text(),
        (None, None | Some(false)) if spec.application.is_pipeline() => "after",
        (None, Some(false)) => "manual",
        (None, _) => "auto",
    }
}
