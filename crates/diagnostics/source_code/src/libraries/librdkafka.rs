//! The language bindings that accept librdkafka's config names.

use super::commits::{Methods, NO_METHODS};
use super::entries::{NODE_LANGUAGES, config, constructor, consumer, ignored, library, producer, topic};
use super::literals::{int, librdkafka_assignors};
use super::settings::*;
use crate::language::Language;
use crate::table::{Arguments, Constructor, Library, Makes, Scope, Setting};

pub(super) const STRATEGY: Setting = ASSIGNORS.with(librdkafka_assignors);
pub(super) const SOCKET_TIMEOUT: Setting = setting(Scope::Producer, "socket.timeout.ms", int);

/// The librdkafka configs and aliases that the Java client does not have.
pub(super) const OWN: &[Setting] = &[
    ACKS.called("request.required.acks"),
    ACKS.called("topic.request.required.acks"),
    ACKS.called("topic.acks"),
    RETRIES.called("message.send.max.retries"),
    IN_FLIGHT.called("max.in.flight"),
    DELIVERY_TIMEOUT.called("message.timeout.ms"),
    DELIVERY_TIMEOUT.called("topic.message.timeout.ms"),
    LINGER.called("queue.buffering.max.ms"),
    RESET.called("topic.auto.offset.reset"),
    SOCKET_TIMEOUT,
    AUTO_STORE,
    STRATEGY,
];

const PYTHON_METHODS: Methods = Methods {
    polls: &["poll", "consume"],
    batch_polls: &["consume"],
    commits: &["commit"],
    stores: &["store_offsets"],
    commits_ahead: true,
    ..NO_METHODS
};

pub(super) const PYTHON: Library = Library {
    imports: &["confluent_kafka"],
    marks: &["confluent_kafka", "produce", "store_offsets", "KafkaException"],
    constructors: &[
        producer("Producer", &[0]),
        producer("SerializingProducer", &[0]),
        producer("AvroProducer", &[0]),
        producer("AIOProducer", &[0]),
        consumer("Consumer", &[0]),
        consumer("DeserializingConsumer", &[0]),
        consumer("AvroConsumer", &[0]),
        consumer("AIOConsumer", &[0]),
        topic("NewTopic", &["topic", "num_partitions", "replication_factor"]),
        ignored("AdminClient"),
    ],
    settings: &[SHARED, OWN, TOPIC_KEYWORDS, TOPIC_CONFIGS],
    topic_calls: &["subscribe", "produce"],
    finish: |client, usage| PYTHON_METHODS.finish(client, usage),
    ..library("confluent-kafka-python", &[Language::Python])
};

const GO_METHODS: Methods = Methods {
    polls: &["Poll", "ReadMessage", "Events"],
    commits: &["Commit", "CommitMessage", "CommitOffsets"],
    stores: &["StoreMessage", "StoreOffsets"],
    commits_ahead: true,
    ..NO_METHODS
};

pub(super) const GO: Library = Library {
    imports: &["github.com/confluentinc/confluent-kafka-go", "gopkg.in/confluentinc/confluent-kafka-go.v1"],
    marks: &["ConfigMap", "SubscribeTopics", "PartitionAny"],
    constructors: &[
        producer("kafka.NewProducer", &[0]),
        consumer("kafka.NewConsumer", &[0]),
        config("kafka.ConfigMap", None, &[]),
        topic("kafka.TopicSpecification", &[]),
        ignored("kafka.NewAdminClient"),
    ],
    settings: &[SHARED, OWN, TOPIC_FIELDS, TOPIC_CONFIGS],
    topic_calls: &["Subscribe", "SubscribeTopics", "Produce"],
    finish: |client, usage| GO_METHODS.finish(client, usage),
    ..library("confluent-kafka-go", &[Language::Go])
};

const NODE_METHODS: Methods = Methods {
    polls: &["consume"],
    commits: &["commit", "commitSync", "commitMessage", "commitMessageSync"],
    stores: &["offsetsStore"],
    commits_ahead: true,
    ..NO_METHODS
};

/// Returns the constructors of the Node.js bindings. Their second argument replaces librdkafka's default topic config.
/// If it is omitted, node-rdkafka passes an empty config.
const fn node_constructors(is_second_implied: bool) -> [Constructor; 9] {
    const OF_TOPICS: &[&str] = &[ACKS.name, DELIVERY_TIMEOUT.name, REQUEST_TIMEOUT.name, RESET.name];
    let configs = Arguments::Split { resets: OF_TOPICS, is_second_implied };
    [
        producer("Producer", &[]).taking(configs),
        producer("HighLevelProducer", &[]).taking(configs),
        producer("Producer.createWriteStream", &[]).taking(configs),
        producer("Kafka.createWriteStream", &[]).taking(configs),
        consumer("KafkaConsumer", &[]).taking(configs),
        consumer("KafkaConsumer.createReadStream", &[]).taking(configs),
        consumer("Kafka.createReadStream", &[]).taking(configs),
        constructor("createTopic", Makes::Topic, &[0]),
        ignored("AdminClient.create"),
    ]
}

pub(super) const NODE: Library = Library {
    imports: &["node-rdkafka"],
    marks: &["KafkaConsumer", "dr_cb", "setPollInterval"],
    constructors: &node_constructors(true),
    settings: &[SHARED, OWN, TOPIC_KEYWORDS, TOPIC_CONFIGS],
    topic_calls: &["subscribe", "produce"],
    finish: |client, usage| NODE_METHODS.finish(client, usage),
    ..library("node-rdkafka", NODE_LANGUAGES)
};

pub(super) const CONFLUENT_NODE: Library = Library {
    key: "confluent-kafka-javascript-rdkafka",
    id: Some("confluent-kafka-javascript-rdkafka"),
    imports: &["@confluentinc/kafka-javascript"],
    constructors: &node_constructors(false),
    ..NODE
};
