//! Converts between typed fields or commands and their spellings as configs, such as `app.commit=after`.
//!
//! Settings, figure text, the config editor and the setup check address everything by a name and a value, and scenario
//! files and stored links may do so too. Deserialization converts the spellings by itself. Code that takes names from a
//! user goes through [`Spelled`]. All other code sees only fields and commands.
//!
//! A conversion never fails. An invalid value stays among the configs, where [`Spelled::check_spellings`] reports it
//! with its path when the scenario or command is validated.

mod fields;
mod whole;

use std::collections::BTreeMap;

use crate::error::InputError;

pub use whole::{check_alter_configs, read_command, read_scenario, spelled_command, spelled_scenario};

type Configs = BTreeMap<String, String>;

/// A consumer's `application.commit`.
pub const COMMIT: &str = "app.commit";
/// A consumer's `application.store_offsets`, with `after` for true and `off` for false.
pub const OFFSET_STORE: &str = "app.offset.store";
/// A consumer's `application.poll_ahead`.
pub const POLL_AHEAD: &str = "app.poll.ahead";
/// A consumer's `application.output_topic`.
pub const OUTPUT_TOPIC: &str = "app.output.topic";
/// A consumer's `application.transactional_id_prefix`.
pub const TRANSACTIONAL_ID_PREFIX: &str = "app.transactional.id.prefix";
/// What precedes each name in a consumer's `application.producer_configs`.
pub const PRODUCER_PREFIX: &str = "app.producer.";
/// A producer's `application.resend`.
pub const RESEND: &str = "app.resend";
/// What precedes each name in a client's `disabled_configs` and `disabled_application`.
pub const DISABLED_PREFIX: &str = "app.disabled.";
/// The `storage` of the cluster or a broker.
pub const STORAGE: &str = "simulator.storage";
/// `network.jitter`, as a cluster config in milliseconds.
pub const JITTER_MS: &str = "simulator.network.jitter.ms";
/// `network.loss_per_million`, as a cluster config in percent.
pub const LOSS_PERCENT: &str = "simulator.network.loss.percent";
/// The command `drop_response`, as the only config that `alter_configs` sets. Its value is the producer.
pub const DROP_RESPONSE: &str = "simulator.network.drop.response";

/// The spellings of an application's plain fields, each with the name of its field.
const APPLICATION_FIELDS: [(&str, &str); 6] = [
    (COMMIT, "commit"),
    (OFFSET_STORE, "store_offsets"),
    (POLL_AHEAD, "poll_ahead"),
    (OUTPUT_TOPIC, "output_topic"),
    (TRANSACTIONAL_ID_PREFIX, "transactional_id_prefix"),
    (RESEND, "resend"),
];

/// A client, a broker or a scenario's cluster, some of whose fields can be spelled as configs.
pub trait Spelled: Clone {
    /// Its Kafka configs.
    fn kafka_configs(&self) -> &Configs;

    /// Its Kafka configs, for changing them.
    fn kafka_configs_mut(&mut self) -> &mut Configs;

    /// Sets the field that a config spells. Returns false if the name spells no field.
    ///
    /// # Errors
    /// The value is invalid. The error says what it must be.
    fn set_field(&mut self, name: &str, value: &str) -> Result<bool, &'static str>;

    /// Unsets the fields that have a spelling.
    fn clear_fields(&mut self);

    /// The fields that are set, as configs.
    fn spelled_fields(&self) -> Configs;

    /// Its Kafka configs together with its spelled fields.
    fn spelled_configs(&self) -> Configs {
        let mut all = self.spelled_fields();
        all.extend(self.kafka_configs().clone());
        all
    }

    /// The value of a Kafka config or a spelled field.
    fn spelled_config(&self, name: &str) -> Option<String> {
        self.kafka_configs().get(name).cloned().or_else(|| self.spelled_fields().remove(name))
    }

    /// Moves the spellings among its configs into their fields. A spelling replaces the field's value.
    fn read_spellings(&mut self) {
        let mut configs = std::mem::take(self.kafka_configs_mut());
        configs.retain(|name, value| self.set_field(name, value) != Ok(true));
        *self.kafka_configs_mut() = configs;
    }

    /// Moves its fields into its configs. The result cannot be simulated until it has been read again.
    fn write_spellings(&mut self) {
        *self.kafka_configs_mut() = self.spelled_configs();
        self.clear_fields();
    }

    /// Edits its Kafka configs and its spelled fields as one map.
    fn edit_configs(&mut self, edit: impl FnOnce(&mut Configs)) {
        self.write_spellings();
        edit(self.kafka_configs_mut());
        self.read_spellings();
    }

    /// Rejects a spelling that is left among its configs, which a client would ignore. `path` is its place in the input.
    fn check_spellings(&self, path: &str) -> Result<(), InputError> {
        for (name, value) in self.kafka_configs().iter().filter(|(name, _)| is_spelling(name)) {
            let text = match self.clone().set_field(name, value) {
                Ok(false) => continue,
                Ok(true) => format!("{name} is not a Kafka config. Set its field, or call read_spellings() first."),
                Err(expected) => format!("{name} must be {expected}."),
            };
            return Err(InputError::new("scenario.config", text).at(format!("{path}.configs.\"{name}\"")));
        }
        Ok(())
    }
}

/// Whether a name has the form of a spelling, which no Kafka config has.
pub fn is_spelling(name: &str) -> bool {
    name.starts_with("app.") || name.starts_with("simulator.")
}

/// Whether a consumer's config spells something about its application's output.
pub fn is_of_pipeline(name: &str) -> bool {
    name == OUTPUT_TOPIC || name == TRANSACTIONAL_ID_PREFIX || name.starts_with(PRODUCER_PREFIX)
}

/// The name of the field or Kafka config that holds the value of a client's or a command's config.
pub fn field_of(name: &str) -> &str {
    let name = name.trim_start_matches(DISABLED_PREFIX);
    if name == DROP_RESPONSE {
        return "producer";
    }
    APPLICATION_FIELDS.iter().find(|(spelling, _)| *spelling == name).map_or(name, |(_, field)| field)
}

/// An error's path in terms of configs: `consumer[0].configs."app.commit"` for `consumer[0].application.commit`.
pub fn spelled_path(path: &str) -> String {
    let Some((client, field)) = path.split_once(".application.") else { return path.to_owned() };
    if let Some(quoted_rest) = field.strip_prefix("producer_configs.\"") {
        return format!("{client}.configs.\"{PRODUCER_PREFIX}{quoted_rest}");
    }
    match APPLICATION_FIELDS.iter().find(|(_, own)| *own == field) {
        Some((spelling, _)) => format!("{client}.configs.\"{spelling}\""),
        None => path.to_owned(),
    }
}
