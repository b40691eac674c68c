//! Resolves a producer's configs, using the defaults of its client library.

use super::{Acks, Configs, Feature, Library};
use crate::definitions::{
    ConfigRefusal, Dialect, Effective, Warning, canonical_name, check_together, definition, is_librdkafka_config,
};

const ACKS: &str = "acks";
const AUTO_CREATE: &str = "allow.auto.create.topics";
const IDEMPOTENCE: &str = "enable.idempotence";
const RETRIES: &str = "retries";
const IN_FLIGHT: &str = "max.in.flight.requests.per.connection";
const TRANSACTIONAL_ID: &str = "transactional.id";
/// The number of recent batches per producer and partition that a broker remembers in order to detect duplicates.
const DEDUPLICATED_BATCHES: u32 = 5;

/// The names of the configs that correspond to the fields of [`Delivery`].
pub const DELIVERY_CONFIGS: [&str; 4] = [ACKS, IDEMPOTENCE, RETRIES, IN_FLIGHT];

/// The values that decide whether a producer can lose, duplicate or reorder records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Delivery {
    pub acks: Acks,
    pub is_idempotent: bool,
    pub retries: u32,
    pub in_flight: u32,
}

impl Delivery {
    /// Returns the fields as config values, in the order of [`DELIVERY_CONFIGS`].
    pub fn values(&self) -> [String; 4] {
        let acks = match self.acks {
            Acks::None => "0",
            Acks::Leader => "1",
            Acks::All => "all",
        };
        [acks.to_owned(), self.is_idempotent.to_string(), self.retries.to_string(), self.in_flight.to_string()]
    }
}

/// What a producer does with a record whose partition no longer exists, because the topic was deleted and recreated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RemovedPartition {
    /// The record waits for the partition until it expires.
    Wait,
    Fail,
    /// The partitioner chooses among the new partitions.
    Repartition,
}

fn feature_of(config: &str) -> Option<Feature> {
    match config {
        IDEMPOTENCE => Some(Feature::Idempotence),
        RETRIES => Some(Feature::RetryLimit),
        IN_FLIGHT => Some(Feature::InFlightLimit),
        TRANSACTIONAL_ID | "transaction.timeout.ms" => Some(Feature::Transactions),
        _ => None,
    }
}

fn is_true(value: &str) -> bool {
    ["true", "t", "1"].iter().any(|on| value.eq_ignore_ascii_case(on))
}

impl Library {
    /// Returns an explanation if a producer config requires a feature that this library does not support.
    pub fn why_lacking(&self, config: &str) -> Option<String> {
        self.require(feature_of(config)?).err()
    }

    pub fn has_producer_config(&self, name: &str) -> bool {
        match self.dialect {
            Dialect::Librdkafka => is_librdkafka_config(name),
            dialect => definition(dialect.configs(), name).is_some() && self.why_lacking(name).is_none(),
        }
    }

    fn is_same_config(&self, one: &str, other: &str) -> bool {
        let canonical = |name| canonical_name(self.dialect.configs(), name);
        one == other || (self.is_librdkafka() && canonical(one.trim_start_matches("topic.")) == canonical(other))
    }

    /// Returns the value that is set for a config or one of its aliases, if this library supports the config.
    fn given<'a>(&self, given: &'a Configs, name: &str) -> Option<&'a str> {
        let (_, value) = given.iter().rfind(|(own, _)| self.is_same_config(own, name))?;
        self.why_lacking(name).is_none().then(|| value.trim())
    }

    fn given_count(&self, given: &Configs, name: &str) -> Option<u32> {
        self.given(given, name)?.parse().ok()
    }

    /// Returns the name of a config whose given value is incompatible with idempotence.
    fn conflict(&self, given: &Configs) -> Option<&'static str> {
        if matches!(self.given(given, ACKS), Some("0" | "1")) {
            Some(ACKS)
        } else if self.given_count(given, RETRIES) == Some(0) {
            Some(RETRIES)
        } else {
            (self.given_count(given, IN_FLIGHT) > Some(DEDUPLICATED_BATCHES)).then_some(IN_FLIGHT)
        }
    }

    /// Resolves the delivery configs from the given values and the library's defaults, which can depend on each other.
    pub fn delivery(&self, given: &Configs) -> Delivery {
        let is_idempotent = match self.given(given, IDEMPOTENCE) {
            _ if self.given(given, TRANSACTIONAL_ID).is_some_and(|id| !id.is_empty()) => true,
            Some(value) => is_true(value),
            None => self.is_idempotent && self.conflict(given).is_none(),
        };
        let acks = match self.given(given, ACKS) {
            Some("0") => Acks::None,
            Some("1") => Acks::Leader,
            None if !is_idempotent => self.acks,
            _ => Acks::All,
        };
        let in_flight = if is_idempotent { self.idempotent_in_flight } else { self.in_flight };
        Delivery {
            acks,
            is_idempotent,
            retries: self.given_count(given, RETRIES).unwrap_or(self.retries),
            in_flight: self.given_count(given, IN_FLIGHT).unwrap_or(in_flight),
        }
    }

    /// Whether a producer with these configs asks the broker to create a missing topic.
    pub fn creates_topics(&self, given: &Configs) -> bool {
        self.given(given, AUTO_CREATE).filter(|_| self.is_librdkafka()).map_or(self.producer_creates_topics, is_true)
    }

    /// Returns the effective value of a producer config. `acks=-1` is returned as `all`.
    pub fn producer_value(&self, given: &Configs, name: &str) -> Option<String> {
        if let Some(index) = DELIVERY_CONFIGS.iter().position(|known| self.is_same_config(known, name)) {
            return self.delivery(given).values().into_iter().nth(index);
        }
        if name == AUTO_CREATE && self.is_librdkafka() {
            return Some(self.creates_topics(given).to_string());
        }
        let own = || Some(self.producer_defaults.iter().find(|(known, _)| *known == name)?.1);
        let of_dialect = || Some(definition(self.dialect.configs(), name)?.default);
        self.given(given, name).or_else(own).or_else(of_dialect).map(str::to_owned)
    }

    /// Separates the producer configs that this library uses from the configs that it ignores.
    pub fn effective_producer(&self, given: &Configs) -> Result<Effective, ConfigRefusal> {
        let mut effective = Effective::producer(self.dialect.configs(), given)?;
        for (name, value) in given {
            if let Some(reason) = self.why_lacking(name) {
                effective.configs.remove(name);
                let text = format!("{reason} \"{name}\" is ignored.");
                effective.ignored.push(Warning { name: name.clone(), value: value.clone(), text });
            }
        }
        Ok(effective)
    }

    /// Validates a combination of producer configs. It works like [`check_together`], but uses this library's defaults.
    pub fn check_producer(&self, given: &Configs) -> Result<Vec<Warning>, ConfigRefusal> {
        // The config definitions already contain the defaults and error messages of these two libraries.
        if self.id == "java" || self.is_librdkafka() {
            return check_together(self.dialect.configs(), given);
        }
        let Effective { mut configs, ignored: mut warnings } = self.effective_producer(given)?;
        let is_idempotent = self.delivery(given).is_idempotent;
        let idempotence = is_idempotent.to_string();
        for (name, value) in self.producer_defaults.iter().copied().chain([(IDEMPOTENCE, idempotence.as_str())]) {
            configs.entry(name.to_owned()).or_insert_with(|| value.to_owned());
        }
        warnings.extend(check_together(self.dialect.configs(), &configs)?);
        let Some(name) = self.conflict(given) else { return Ok(warnings) };
        let value = self.given(given, name).unwrap_or_default();
        let text = if is_idempotent {
            format!("Idempotence does not work with {name}={value}, and a real producer may refuse to start.")
        } else if self.is_idempotent && !given.contains_key(IDEMPOTENCE) {
            format!("Idempotence will be disabled because {name} is set to {value}.")
        } else {
            return Ok(warnings);
        };
        warnings.push(Warning { name: IDEMPOTENCE.to_owned(), value: idempotence, text });
        Ok(warnings)
    }
}
