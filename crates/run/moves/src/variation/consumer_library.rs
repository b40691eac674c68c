//! Changes a consumer's client library, and translates its configs.

use engine::client::configs::{consumer_definition, is_librdkafka_config};
use engine::client::libraries::{Assignor, Library};
use engine::scenario::ConsumerSpec;

use crate::variation::configs::{self, Switchable};
use crate::variation::protocol::STRATEGY;

pub use config_keys::names::RESET as OFFSET_RESET;

/// Java's and librdkafka's names for the same config.
const NAMES: [(&str, &str); 2] =
    [("fetch.max.wait.ms", "fetch.wait.max.ms"), ("metadata.max.age.ms", "topic.metadata.refresh.interval.ms")];

/// Returns whether `name` is the consumer's name or its `group.id`.
pub fn is_named(spec: &ConsumerSpec, name: &str) -> bool {
    spec.name == name || spec.configs.get("group.id").is_some_and(|group| group == name)
}

/// Switches a consumer to another client library. Unsupported configs are disabled but keep their values, so that a
/// later switch can restore them. An unsupported protocol or assignor is kept, so the user sees an error about it.
pub fn set_consumer_library(spec: &mut ConsumerSpec, client: &str) {
    let (old, new) = (configs::consumer_library(spec), Library::of(client));
    spec.client = Some(client.to_owned());
    if old.is_librdkafka() != new.is_librdkafka() {
        rename(&mut spec.configs, new);
        translate_values(&mut spec.configs, old, new);
        translate_values(&mut spec.disabled_configs, old, new);
    }
    keep_supported(Switchable::of_consumer(spec), old, new, has_consumer_config);
    keep_supported(Switchable::of_output(spec), old, new, Library::has_producer_config);
}

/// Restores the configs that only the new library has, and disables those that it lacks. If neither library knows a
/// name, it is disabled only for librdkafka, which rejects unknown names.
fn keep_supported(mut own: Switchable<'_>, old: &Library, new: &Library, has: fn(&Library, &str) -> bool) {
    own.enable_if(&|name, _| !has(old, name) && has(new, name));
    own.disable_if(&|name, _| !has(new, name) && (has(old, name) || new.is_librdkafka()));
}

/// Writes out the library's default for `auto.offset.reset` if the consumer has no group. Such a consumer would
/// otherwise start at the earliest offset, which is the default of a scenario and not of Kafka.
pub fn pin_default_reset(spec: &mut ConsumerSpec) {
    if spec.configs.contains_key("group.id") || !configs::is_java(spec) {
        return;
    }
    if let Some(default) = configs::consumer_library(spec).consumer_default(OFFSET_RESET) {
        spec.configs.entry(OFFSET_RESET.to_owned()).or_insert(default);
    }
}

fn has_consumer_config(library: &Library, name: &str) -> bool {
    if library.is_librdkafka() { is_librdkafka_config(name) } else { consumer_definition(name).is_some() }
}

fn rename(own: &mut configs::Configs, new: &Library) {
    for (java, librdkafka) in NAMES {
        let (from, to) = if new.is_librdkafka() { (java, librdkafka) } else { (librdkafka, java) };
        if let Some(value) = own.remove(from) {
            own.insert(to.to_owned(), value);
        }
    }
}

fn translate_values(own: &mut configs::Configs, old: &Library, new: &Library) {
    let respelled = |entry: &str| {
        let known =
            Assignor::ALL.into_iter().find(|it| entry.trim().rsplit('.').next() == Some(old.assignor_name(*it)));
        known.map_or(entry, |assignor| new.assignor_name(assignor)).to_owned()
    };
    for (name, value) in own {
        *value = match (name.as_str(), value.as_str()) {
            (STRATEGY, list) => Vec::from_iter(list.split(',').map(respelled)).join(","),
            ("auto.offset.reset", "smallest" | "beginning") => "earliest".to_owned(),
            ("auto.offset.reset", "largest" | "end") => "latest".to_owned(),
            ("auto.offset.reset", "error") => "none".to_owned(),
            ("auto.offset.reset", "none") => "error".to_owned(),
            _ => continue,
        };
    }
}
