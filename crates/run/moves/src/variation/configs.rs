//! Reads and changes the configs of one client.

use std::collections::BTreeMap;

pub use config_keys::names::{AUTO_COMMIT, IDEMPOTENCE, INSTANCE_ID, TRANSACTIONAL_ID};
use config_keys::{Configured, Key};
pub use config_keys::{commit_order, of_consumer, of_producer};
use engine::client::configs::{self, ConfigLibrary, Definition, canonical_name};
use engine::client::libraries::{Acks, Feature, Library};
use engine::scenario::{ConsumerSpec, ProducerSpec};
use engine::snapshot::ProducerSnapshot;
use engine::spelling::{RESEND, Spelled};

pub type Configs = BTreeMap<String, String>;

pub const SELECTOR: &str = "replica.selector.class";

pub fn given_or_default<'a>(given: &'a Configs, table: &'static [Definition], name: &str) -> Option<&'a str> {
    given.get(name).map(String::as_str).or_else(|| Some(table.iter().find(|known| known.name == name)?.default))
}

pub fn library(client: &str) -> ConfigLibrary {
    Library::of(client).dialect.configs()
}

pub fn consumer_library(spec: &ConsumerSpec) -> &'static Library {
    Library::of_consumer(spec.client.as_deref())
}

/// Whether it takes the Java consumer's config names.
pub fn is_java(spec: &ConsumerSpec) -> bool {
    !consumer_library(spec).is_librdkafka()
}

/// The `acks` of a running producer: `0`, `1` or `all`.
pub fn acks_of(producer: &ProducerSnapshot) -> &'static str {
    let mut given = Configs::new();
    producer.configs.iter().for_each(|(name, value)| set(&mut given, name, value));
    match Library::of(&producer.client).delivery(&given).acks {
        Acks::None => "0",
        Acks::Leader => "1",
        Acks::All => "all",
    }
}

fn prevents_idempotence(name: &str, value: &str) -> bool {
    match name {
        "acks" | "request.required.acks" => matches!(value, "0" | "1"),
        "retries" | "message.send.max.retries" => value == "0",
        "max.in.flight" | "max.in.flight.requests.per.connection" => value.parse().is_ok_and(|count: u32| count > 5),
        _ => false,
    }
}

/// How long a member may go without polling, in milliseconds; `None` if its library sets no limit.
pub fn poll_timeout_ms(spec: &ConsumerSpec) -> Option<u64> {
    spec.number(Key::PollInterval).filter(|_| consumer_library(spec).has(Feature::PollTimeout))
}

pub fn set(configs: &mut Configs, name: &str, value: &str) {
    configs.insert(name.to_owned(), value.to_owned());
}

/// Configs that a switch can disable and restore.
pub struct Switchable<'a> {
    pub enabled: &'a mut Configs,
    pub disabled: &'a mut Configs,
}

impl<'a> Switchable<'a> {
    pub fn of_producer(spec: &'a mut ProducerSpec) -> Switchable<'a> {
        Switchable { enabled: &mut spec.configs, disabled: &mut spec.disabled_configs }
    }

    pub fn of_consumer(spec: &'a mut ConsumerSpec) -> Switchable<'a> {
        Switchable { enabled: &mut spec.configs, disabled: &mut spec.disabled_configs }
    }

    /// The configs of the producer that a consumer's application has.
    pub fn of_output(spec: &'a mut ConsumerSpec) -> Switchable<'a> {
        Switchable {
            enabled: &mut spec.application.producer_configs,
            disabled: &mut spec.disabled_application.producer_configs,
        }
    }

    /// Disables the configs whose name and value pass a test.
    pub fn disable_if(&mut self, test: &dyn Fn(&str, &str) -> bool) {
        for (name, value) in self.enabled.clone().into_iter().filter(|(name, value)| test(name, value)) {
            self.enabled.remove(&name);
            self.disabled.insert(name, value);
        }
    }

    /// Restores disabled configs. A value that has been set since takes precedence.
    pub fn enable_if(&mut self, test: &dyn Fn(&str, &str) -> bool) {
        for (name, value) in self.disabled.clone().into_iter().filter(|(name, value)| test(name, value)) {
            self.disabled.remove(&name);
            self.enabled.entry(name).or_insert(value);
        }
    }

    pub fn disable(&mut self, name: &str) {
        self.disable_if(&|own, _| own == name);
    }

    /// Makes sure that a config is set: to the value that it has or had, or else to `fallback`.
    pub fn enable_or(&mut self, name: &str, fallback: &str) {
        self.enable_if(&|own, _| own == name);
        self.enabled.entry(name.to_owned()).or_insert_with(|| fallback.to_owned());
    }
}

/// Disables a field of an application, if it is set.
pub fn disable_field<T>(enabled: &mut Option<T>, disabled: &mut Option<T>) {
    *disabled = enabled.take().or(disabled.take());
}

/// Restores a disabled field of an application. A value that has been set since takes precedence.
pub fn enable_field<T>(enabled: &mut Option<T>, disabled: &mut Option<T>) {
    *enabled = enabled.take().or(disabled.take());
}

/// Whether the producer of a client library has this config.
pub fn has_producer_config(client: &str, name: &str) -> bool {
    Library::of(client).has_producer_config(name) || (name == RESEND && library(client) == ConfigLibrary::Java)
}

/// Sets a config, in place of its aliases.
pub fn set_of_producer(spec: &mut ProducerSpec, name: &str, value: &str) {
    let library = library(&spec.client);
    spec.edit_configs(|configs| {
        configs.retain(|own, _| canonical_name(library, own) != canonical_name(library, name));
        set(configs, name, value);
    });
}

/// Changes a producer's library. Configs that the new one lacks are disabled until a library has them again.
pub fn set_library(spec: &mut ProducerSpec, client: &str) {
    let (old, new) = (Library::of(&spec.client), Library::of(client));
    client.clone_into(&mut spec.client);
    if old.id == new.id {
        return;
    }
    let accepts = |library: &Library, name: &str, value: &str| {
        library.why_lacking(name).is_none() && configs::validate(library.dialect.configs(), name, value).is_ok()
    };
    let old_names = old.dialect.configs();
    for (name, value) in spec.configs.clone().into_iter().filter(|(name, _)| !has_producer_config(client, name)) {
        let is_alias = |other: &&Definition| canonical_name(old_names, other.name) == canonical_name(old_names, &name);
        if let Some(alias) = configs::definitions(new.dialect.configs()).iter().find(is_alias) {
            spec.configs.remove(&name);
            set(&mut spec.configs, alias.name, &value);
        }
    }
    let resend = &mut spec.application.resend;
    let disabled_resend = &mut spec.disabled_application.resend;
    match [old, new].map(|library| library.dialect.configs() == ConfigLibrary::Java) {
        [false, true] => enable_field(resend, disabled_resend),
        [true, false] => disable_field(resend, disabled_resend),
        _ => {}
    }
    let mut own = Switchable::of_producer(spec);
    own.enable_if(&|name, value| !accepts(old, name, value) && accepts(new, name, value));
    // Only librdkafka refuses a name that no library knows.
    own.disable_if(&|name, value| {
        !accepts(new, name, value) && (accepts(old, name, value) || (new.is_librdkafka() && !old.is_librdkafka()))
    });
}

pub fn prevents_transactions(name: &str, value: &str) -> bool {
    prevents_idempotence(name, value) || (name == IDEMPOTENCE && value.eq_ignore_ascii_case("false"))
}

/// Resolves a conflict between `enable.idempotence=true` and other configs in favor of the one that was just set.
pub fn settle_idempotence(spec: &mut ProducerSpec, changed: &str) {
    let is_demand = |name: &str, value: &str| name == IDEMPOTENCE && value.eq_ignore_ascii_case("true");
    let mut own = Switchable::of_producer(spec);
    let has = |test: &dyn Fn(&str, &str) -> bool| own.enabled.iter().any(|(name, value)| test(name, value));
    match changed {
        _ if own.enabled.contains_key(TRANSACTIONAL_ID) => {}
        IDEMPOTENCE if has(&is_demand) => own.disable_if(&prevents_idempotence),
        IDEMPOTENCE => own.enable_if(&prevents_idempotence),
        _ if has(&prevents_idempotence) => own.disable_if(&is_demand),
        _ => own.enable_if(&is_demand),
    }
}

/// Whether a producer has a `transactional.id`, even a disabled one.
pub fn has_id(spec: &ProducerSpec) -> bool {
    spec.configs.contains_key(TRANSACTIONAL_ID) || spec.disabled_configs.contains_key(TRANSACTIONAL_ID)
}
