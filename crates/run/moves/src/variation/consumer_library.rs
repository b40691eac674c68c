//! Changes a consumer's client library, and translates its configs.

use engine::client::configs::{consumer_definition, is_librdkafka_config};
use engine::client::libraries::{Assignor, Library};
use engine::pipeline::PRODUCER_PREFIX;
use engine::scenario::ConsumerSpec;

use crate::variation::configs;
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
        translate(&mut spec.configs, old, new);
    }
    configs::enable_if(&mut spec.configs, &|name, _| !has(old, name) && has(new, name));
    // Disable the configs that the new library lacks. If neither library knows a name, it is disabled only for
    // librdkafka, which rejects unknown names.
    configs::disable_if(&mut spec.configs, &|name, _| !has(new, name) && (has(old, name) || new.is_librdkafka()));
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

fn has(library: &Library, name: &str) -> bool {
    match name.strip_prefix(PRODUCER_PREFIX) {
        Some(name) => library.has_producer_config(name),
        None if name.starts_with("app.") => true,
        None if library.is_librdkafka() => is_librdkafka_config(name),
        None => consumer_definition(name).is_some(),
    }
}

fn translate(own: &mut configs::Configs, old: &Library, new: &Library) {
    for (java, librdkafka) in NAMES {
        let (from, to) = if new.is_librdkafka() { (java, librdkafka) } else { (librdkafka, java) };
        if let Some(value) = own.remove(from) {
            own.insert(to.to_owned(), value);
        }
    }
    let respelled = |entry: &str| {
        let known =
            Assignor::ALL.into_iter().find(|it| entry.trim().rsplit('.').next() == Some(old.assignor_name(*it)));
        known.map_or(entry, |assignor| new.assignor_name(assignor)).to_owned()
    };
    for (name, value) in own {
        *value = match (configs::enabled_name(name), value.as_str()) {
            (STRATEGY, list) => Vec::from_iter(list.split(',').map(respelled)).join(","),
            ("auto.offset.reset", "smallest" | "beginning") => "earliest".to_owned(),
            ("auto.offset.reset", "largest" | "end") => "latest".to_owned(),
            ("auto.offset.reset", "error") => "none".to_owned(),
            ("auto.offset.reset", "none") => "error".to_owned(),
            _ => continue,
        };
    }
}
