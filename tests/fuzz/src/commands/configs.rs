//! Random configs from the engine's own tables, with values at the edges of what they allow.

use engine::client::configs::{Definition, Kind, Valid};
use engine::rng::Stream;
use serde_json::{Map, Value};

/// Up to `count_max` configs. Nearly all are ones that the simulation acts on. Sometimes the retry and reconnect
/// backoffs are as short as possible as well.
pub(super) fn some(definitions: &[&Definition], count_max: u64, random: &mut Stream) -> Map<String, Value> {
    let mut configs = Map::new();
    if random.below(5) == 0 {
        for definition in definitions
            .iter()
            .filter(|definition| definition.name.starts_with("re") && definition.name.contains("backoff"))
        {
            let least = if let Valid::Range { min, .. } = definition.valid { min } else { 0 };
            configs.insert(definition.name.to_string(), least.to_string().into());
        }
    }
    for _ in 0..random.below(count_max + 1) {
        let definition = one(definitions, random);
        configs.insert(definition.name.to_string(), value(definition, random).into());
    }
    configs
}

/// A config that is likely to change something.
pub(super) fn one<'a>(definitions: &[&'a Definition], random: &mut Stream) -> &'a Definition {
    // The tables do not mark every timeout that has an effect.
    let matters = |definition: &&Definition| {
        definition.is_modelled || ["backoff", "transaction.", "offsets."].iter().any(|it| definition.name.contains(it))
    };
    let tries = (0..12).map(|_| pick(definitions, random));
    tries.into_iter().find(matters).unwrap_or(definitions[0])
}

/// A value that the config's own validator accepts, unless the config is free text.
pub(super) fn value(definition: &Definition, random: &mut Stream) -> String {
    let texts: &[&str] = match (definition.valid, definition.kind) {
        (Valid::OneOf(texts) | Valid::OneOfIgnoringCase(texts), _) => texts,
        (Valid::Decimal { min, max }, _) => &[min, max, definition.default],
        (Valid::OffsetReset, _) => &["earliest", "latest", "none", "by_duration:PT1S", "by_duration:P9999D"],
        (Valid::ThrottledReplicas, _) => &["*", "0:1,0:2,1:3"],
        (_, Kind::Boolean) => &["true", "false"],
        (_, Kind::Int | Kind::Long | Kind::Short) => return number(definition, random).to_string(),
        _ => match definition.name {
            "partition.assignment.strategy" if definition.kind == Kind::List => &[
                "org.apache.kafka.clients.consumer.CooperativeStickyAssignor",
                "org.apache.kafka.clients.consumer.StickyAssignor",
                "org.apache.kafka.clients.consumer.RoundRobinAssignor",
            ],
            "partition.assignment.strategy" => &["cooperative-sticky", "roundrobin"],
            "partitioner.class" => &["org.apache.kafka.clients.producer.RoundRobinPartitioner"],
            "replica.selector.class" => &["org.apache.kafka.common.replica.RackAwareReplicaSelector"],
            "group.remote.assignor" => &["range", "uniform", "unknown"],
            "group.instance.id" => &["i0", "i1"],
            "client.id" | "client.rack" | "group.id" | "transactional.id" => &["a", "tx", ""],
            _ => &[definition.default],
        },
    };
    pick(texts, random).to_string()
}

fn number(definition: &Definition, random: &mut Stream) -> i64 {
    let largest = match definition.kind {
        Kind::Short => i64::from(i16::MAX),
        Kind::Int => i64::from(i32::MAX),
        _ => i64::MAX,
    };
    let (min, max) = match definition.valid {
        Valid::Range { min, max } => (min, max.unwrap_or(largest)),
        _ => (-1, largest),
    };
    pick(&[min, min, 0, 0, 1, 2, 50, 100, 1_000, 7_000, max, max], random).clamp(min, max)
}

/// One of the items.
pub(super) fn pick<T: Clone>(items: &[T], random: &mut Stream) -> T {
    items[random.below(items.len() as u64) as usize].clone()
}
