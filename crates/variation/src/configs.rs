//! Reads and changes the configs of one client.

use std::collections::BTreeMap;

use engine::application::COMMIT;
use engine::client::configs::{self, ConfigLibrary, Definition, canonical_name};
use engine::pipeline::OUTPUT_TOPIC;
use engine::scenario::{ConsumerSpec, ProducerSpec};

pub type Configs = BTreeMap<String, String>;

pub const INSTANCE_ID: &str = "group.instance.id";
pub const SELECTOR: &str = "replica.selector.class";
pub const TRANSACTIONAL_ID: &str = "transactional.id";
pub const AUTO_COMMIT: &str = "enable.auto.commit";
const IDEMPOTENCE: &str = "enable.idempotence";

pub fn given_or_default<'a>(given: &'a Configs, table: &'static [Definition], name: &str) -> Option<&'a str> {
    given.get(name).map(String::as_str).or_else(|| Some(table.iter().find(|known| known.name == name)?.default))
}

pub fn library(client: &str) -> ConfigLibrary {
    partitioner::client(client).map_or(ConfigLibrary::Java, ConfigLibrary::of)
}

pub fn is_java(spec: &ConsumerSpec) -> bool {
    spec.client.as_deref().is_none_or(|client| client == "java")
}

/// The value that a producer runs with, under any alias. `acks=-1` reads as `all`.
pub fn of_producer<'a>(spec: &'a ProducerSpec, name: &str) -> Option<&'a str> {
    let library = library(&spec.client);
    let given = spec.configs.iter().find(|(own, _)| canonical_name(library, own) == canonical_name(library, name));
    let value = match given {
        Some((_, value)) => value,
        None if name == IDEMPOTENCE && spec.configs.contains_key(TRANSACTIONAL_ID) => "true",
        None if name == IDEMPOTENCE && spec.configs.iter().any(|(name, value)| prevents_idempotence(name, value)) => {
            "false"
        }
        None => configs::definition(library, name)?.default,
    };
    Some(if name.ends_with("acks") && value == "-1" { "all" } else { value })
}

fn prevents_idempotence(name: &str, value: &str) -> bool {
    match name {
        "acks" | "request.required.acks" => matches!(value, "0" | "1"),
        "retries" | "message.send.max.retries" => value == "0",
        "max.in.flight" | "max.in.flight.requests.per.connection" => value.parse().is_ok_and(|count: u32| count > 5),
        _ => false,
    }
}

pub fn of_consumer<'a>(spec: &'a ConsumerSpec, name: &str) -> Option<&'a str> {
    match spec.configs.get(name) {
        Some(value) => Some(value),
        None if name == AUTO_COMMIT && commit_order(spec) != "auto" => Some("false"),
        None if is_java(spec) => Some(configs::consumer_definition(name)?.default),
        None => Some(configs::librdkafka_consumer_definitions().find(|known| known.name == name)?.default),
    }
}

/// `auto`, `before` or `after`, or `manual` for an application that commits only on command.
pub fn commit_order(spec: &ConsumerSpec) -> &str {
    let is_automatic = spec.configs.get(AUTO_COMMIT).map(|value| value.eq_ignore_ascii_case("true"));
    match (spec.configs.get(COMMIT), is_automatic) {
        (Some(order), _) => order,
        (None, None | Some(false)) if spec.configs.contains_key(OUTPUT_TOPIC) => "after",
        (None, Some(false)) => "manual",
        (None, _) => "auto",
    }
}
