//! Determines how the real client would react to a config that the engine rejects.

use std::collections::BTreeMap;

use config_keys::rows;
use engine::Scenario;
use engine::client::configs::{self, ConfigRefusal, Dialect};
use engine::client::libraries::Library;
use engine::client::{check_consumer, check_producer};
use engine::scenario::{ConsumerSpec, ProducerSpec};
use engine::spelling::Spelled;

use crate::origins::{Origins, Owner};

type Configs = BTreeMap<String, String>;

/// If a numeric config's value is unknown, these values are tried to see whether either lets the client start.
const EXTREMES: [&str; 2] = ["1", "3600000"];

pub(super) enum Refusal {
    /// The client's constructor fails with this error, regardless of the unknown values.
    CannotStart(ConfigRefusal),
    /// The value is invalid regardless of other configs, and may be a placeholder.
    Unreadable,
    /// The real client may accept the value. It is either not simulated, or conflicts with a value that we guessed.
    NotSimulated,
}

impl Refusal {
    /// Determines why the engine rejects a config of `owner`.
    pub fn of(scenario: &Scenario, owner: &Owner, origins: &Origins) -> Refusal {
        let Some(client) = Client::find(scenario, owner) else { return Refusal::NotSimulated };
        let Some(error) = client.error(client.configs().clone()).filter(ConfigRefusal::is_by_kafka) else {
            return Refusal::NotSimulated;
        };
        let mut unknowns = origins.entries.iter().filter(|it| it.owner == *owner && it.origin.is_unknown());
        if client.is_unreadable(&error.name) {
            Refusal::Unreadable
        } else if unknowns.any(|unknown| client.can_start_by_changing(owner, &unknown.name)) {
            Refusal::NotSimulated
        } else {
            Refusal::CannotStart(error)
        }
    }
}

#[derive(Clone, Copy)]
enum Client<'a> {
    Producer(&'a ProducerSpec),
    Consumer(&'a ConsumerSpec),
}

impl<'a> Client<'a> {
    fn find(scenario: &'a Scenario, owner: &Owner) -> Option<Client<'a>> {
        match owner {
            Owner::Producer(name) => scenario.producers.iter().find(|it| it.name == *name).map(Client::Producer),
            Owner::Consumer(name) => scenario.consumers.iter().find(|it| it.name == *name).map(Client::Consumer),
            Owner::Topic(_) | Owner::Cluster => None,
        }
    }

    fn configs(self) -> &'a Configs {
        match self {
            Client::Producer(spec) => &spec.configs,
            Client::Consumer(spec) => &spec.configs,
        }
    }

    fn library(self) -> &'static Library {
        match self {
            Client::Producer(spec) => Library::of(&spec.client),
            Client::Consumer(spec) => Library::of_consumer(spec.client.as_deref()),
        }
    }

    /// Returns the error that the client's constructor would report with `configs`.
    fn error(self, configs: Configs) -> Option<ConfigRefusal> {
        match self {
            Client::Producer(spec) => check_producer(&with_configs(spec, configs)).err(),
            Client::Consumer(spec) => check_consumer(&with_configs(spec, configs)).err(),
        }
    }

    /// Whether a value is valid, ignoring conflicts with other configs.
    fn accepts(self, name: &str, value: &str) -> bool {
        match self {
            Client::Consumer(_) if !self.library().is_librdkafka() => configs::validate_consumer(name, value).is_ok(),
            _ => configs::validate(self.library().dialect.configs(), name, value).is_ok(),
        }
    }

    /// Whether an invalid value should count as unknown, because it may be a placeholder or may be valid in the real
    /// client. We know the valid number ranges only of Java and librdkafka.
    fn is_unreadable(self, name: &str) -> bool {
        let Some(value) = self.configs().get(name) else { return false };
        let is_unknown_name = self.library().is_librdkafka() && !configs::is_librdkafka_config(name);
        let is_checked_number = self.library().dialect != Dialect::Other && value.trim().parse::<i64>().is_ok();
        !is_unknown_name && !is_checked_number && !self.accepts(name, value)
    }

    /// Whether the client can start if the config `unknown` is changed or removed.
    fn can_start_by_changing(self, owner: &Owner, unknown: &str) -> bool {
        let samples = rows::find(owner, unknown).map_or(&[][..], |row| row.samples);
        let values = samples.iter().chain(&EXTREMES).filter(|value| self.accepts(unknown, value));
        values.map(Some).chain([None]).any(|value| {
            let mut configs = self.configs().clone();
            configs.remove(unknown);
            configs.extend(value.map(|value| (unknown.to_owned(), value.to_string())));
            self.error(configs).is_none()
        })
    }
}

fn with_configs<T: Spelled>(spec: &T, configs: Configs) -> T {
    let mut changed = spec.clone();
    changed.edit_configs(|own| *own = configs);
    changed
}
