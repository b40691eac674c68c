//! The configs whose meaning is known: those of Kafka and librdkafka, and Logarium's own.
//!
//! The names come from the tables that the engine validates with, so no second list has to be kept or downloaded.

use engine::client::configs::{self, ConfigLibrary};
use engine::quota::Entity;
use engine::spelling;

/// Kafka configs that no simulated node reads.
const OTHER_NAMES: [&str; 2] = ["bootstrap.controllers", "internal.throw.on.fetch.stable.offset.unsupported"];

/// Whether any broker, topic, group or client has a config of exactly this name. The value of any other config has no
/// effect on a run.
pub fn is_known(name: &str) -> bool {
    if let Some((entity, quota)) = Entity::split_key(name) {
        return entity.parts().iter().any(|(kind, _)| kind.quotas().contains(&quota));
    }
    if let Some(rest) = name.strip_prefix("listener.name.") {
        // The listener's name, and for some configs a SASL mechanism, come before the broker config.
        return rest.match_indices('.').take(2).any(|(at, _)| is_defined(&rest[at + 1..]));
    }
    let name = name.strip_prefix(spelling::DISABLED_PREFIX).unwrap_or(name);
    let name = name.strip_prefix(spelling::PRODUCER_PREFIX).unwrap_or(name);
    [spelling::JITTER_MS, spelling::LOSS_PERCENT, spelling::DROP_RESPONSE].contains(&name)
        || OTHER_NAMES.contains(&name)
        || is_defined(name)
        || configs::is_librdkafka_config(name)
}

fn is_defined(name: &str) -> bool {
    let tables = [
        configs::definitions(ConfigLibrary::Java),
        configs::consumer_definitions(),
        configs::topic_definitions(),
        configs::broker_definitions(),
        configs::dynamic_only_definitions(),
        configs::group_definitions(),
        spelling::CONSUMER_SPELLINGS,
        spelling::PIPELINE_SPELLINGS,
        spelling::PRODUCER_SPELLINGS,
        spelling::BROKER_SPELLINGS,
    ];
    tables.into_iter().flatten().any(|definition| definition.name == name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn real_configs_and_our_own_are_known() {
        let names = "acks fetch.min.bytes retention.ms num.io.threads leader.replication.throttled.rate ssl.ca.location
            share.isolation.level queue.buffering.max.ms topic.request.required.acks enable.partition.eof
            listener.name.internal.ssl.keystore.location listener.name.a.plain.connections.max.reauth.ms
            app.output.topic app.producer.linger.ms simulator.network.jitter.ms users/ann/producer_byte_rate
            ips/::1/connection_creation_rate";
        for name in names.split_whitespace() {
            assert!(is_known(name), "{name}");
        }
    }

    #[test]
    fn a_known_prefix_does_not_make_a_config_known() {
        let names = "encryption.key ACKS app.encryption.key app.producer.encryption.key topic.encryption.key
            listener.name.a.encryption.key users/ann/encryption.key go.delivery.reports schema.registry.url";
        for name in names.split_whitespace() {
            assert!(!is_known(name), "{name}");
        }
    }
}
