//! Which client library a catalogue entry sends through.

use partitioner::Client;

use super::ConfigLibrary;

/// How a client library behaves between `send` and the wire.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialect {
    /// The Java client: `send` blocks for metadata, one request carries batches of many partitions.
    Java,
    /// librdkafka and its bindings: nothing blocks, one request for each partition.
    Librdkafka,
    /// Every other library.
    /// Simplified: libraries other than the Java client and librdkafka batch like the Java client, but send at once.
    Other,
}

/// Families of the catalogue that send through the Java client.
const ON_JAVA: [&str; 7] =
    ["java", "kafka-streams", "kafka-connect", "mirrormaker-2", "logstash", "flink", "spring-cloud-stream"];

/// Families of the catalogue that send through librdkafka.
const ON_LIBRDKAFKA: [&str; 15] = [
    "librdkafka",
    "confluent-kafka-python",
    "confluent-kafka-go",
    "confluent-kafka-dotnet",
    "confluent-kafka-javascript",
    "node-rdkafka",
    "rust-rdkafka",
    "php-rdkafka",
    "hw-kafka-client",
    "swift-kafka-client",
    "kcat",
    "fluent-bit",
    "vector",
    "quix-streams",
    "karafka",
];

impl Dialect {
    /// The dialect of a catalogue entry.
    pub fn of(client: &Client) -> Dialect {
        if ON_LIBRDKAFKA.contains(&client.family) {
            Dialect::Librdkafka
        } else if ON_JAVA.contains(&client.family) {
            Dialect::Java
        } else {
            Dialect::Other
        }
    }

    /// The library whose configuration names apply.
    pub fn configs(self) -> ConfigLibrary {
        match self {
            Dialect::Java => ConfigLibrary::Java,
            Dialect::Librdkafka => ConfigLibrary::Librdkafka,
            Dialect::Other => ConfigLibrary::Other,
        }
    }
}
