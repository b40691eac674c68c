//! The delivery-related defaults of old library releases, where they differ from the simulator's defaults.

use super::number::Number;
use crate::reading::Role::{self, Consumer, Producer};

type ConfigDefault = (Role, &'static str, &'static str);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Release {
    /// The id of the most similar client library that the simulator supports.
    pub row: &'static str,
    /// The defaults that differ from those of the simulated library named in `row`. The producer defaults do not apply
    /// if idempotence or transactions are enabled.
    pub defaults: Vec<ConfigDefault>,
}

impl Release {
    /// Whether two releases have the same delivery-related defaults, as the Java clients 3 and 4 do.
    pub fn is_like(&self, other: &Release) -> bool {
        self.defaults == other.defaults && (self.row == JAVA_2) == (other.row == JAVA_2)
    }
}

const JAVA_2: &str = "java-2.4";
const LEADER_ACKS: ConfigDefault = (Producer, "acks", "1");
const NO_IDEMPOTENCE: ConfigDefault = (Producer, "enable.idempotence", "false");
const NO_RETRIES: ConfigDefault = (Producer, "retries", "0");
const SHORT_SESSION: ConfigDefault = (Consumer, "session.timeout.ms", "10000");

/// Old defaults, each with the version that changed it. Entries for the same config are ordered oldest first.
type History = &'static [([u32; 3], ConfigDefault)];

/// The old defaults of librdkafka. Confluent's bindings use the same version numbers.
const LIBRDKAFKA: History = &[
    ([1, 0, 0], LEADER_ACKS),
    ([1, 5, 2], (Producer, "retries", "2")),
    ([1, 0, 0], (Consumer, SHORT_SESSION.1, "30000")),
    ([1, 7, 0], SHORT_SESSION),
];

const KAFKA_PYTHON: History =
    &[([3, 0, 0], LEADER_ACKS), ([3, 0, 0], NO_IDEMPOTENCE), ([2, 2, 0], NO_RETRIES), ([3, 0, 0], SHORT_SESSION)];

/// The old defaults of every library except the Java client.
const HISTORIES: [(&str, History); 13] = [
    ("librdkafka", LIBRDKAFKA),
    ("confluent-kafka-python", LIBRDKAFKA),
    ("confluent-kafka-go", LIBRDKAFKA),
    ("confluent-kafka-dotnet", LIBRDKAFKA),
    ("kafka-python", KAFKA_PYTHON),
    ("confluent-kafka-javascript", &[]),
    ("confluent-kafka-javascript-rdkafka", &[]),
    ("node-rdkafka", &[]),
    ("kafkajs", &[]),
    ("aiokafka", &[]),
    ("sarama", &[]),
    ("franz-go", &[]),
    ("kafka-go", &[]),
];

/// Returns the defaults of `library` at `version`. If `version` is not a number, the newest version is assumed.
pub fn release(library: &str, version: &str) -> Release {
    let number = Number::parse(version).map_or([u32::MAX; 3], |number| number.0);
    if let Some((row, history)) = HISTORIES.iter().find(|(id, _)| *id == library) {
        let defaults = history.iter().filter(|(changed, _)| number < *changed).map(|(_, default)| *default);
        let mut defaults = Vec::from_iter(defaults);
        defaults.dedup_by_key(|(_, name, _)| *name);
        return Release { row, defaults };
    }
    let (row, default) = match number {
        // Retries were off by default until Kafka 2.1 (KIP-91).
        [0 | 1, ..] | [2, 0, _] => (JAVA_2, Some(NO_RETRIES)),
        [2, ..] => (JAVA_2, None),
        // Because of KAFKA-13598, idempotence was not actually enabled by default in 3.0.0 and 3.1.0.
        [3, 0 | 1, 0] => ("java-3", Some(NO_IDEMPOTENCE)),
        [3, ..] => ("java-3", None),
        _ => ("java", None),
    };
    Release { row, defaults: Vec::from_iter(default) }
}

/// Returns two old versions with different producer defaults, newer first. Returns `None` if the defaults never
/// changed.
pub fn old_versions(library: &str) -> Option<[&'static str; 2]> {
    match HISTORIES.iter().find(|(id, _)| *id == library) {
        Some((_, [])) => None,
        Some(("kafka-python", _)) => Some(["2.2.0", "2.0.2"]),
        Some(_) => Some(["1.4.2", "0.11.6"]),
        None => Some(["2.8.2", "2.0.1"]),
    }
}
