//! Confluent's .NET client, which accepts typed properties or librdkafka's config names.

use super::commits::{Methods, NO_METHODS};
use super::entries::{config, consumer, ignored, library, producer, topic};
use super::librdkafka::{OWN, SOCKET_TIMEOUT, STRATEGY};
use super::settings::*;
use crate::language::Language;
use crate::reading::{Client, Role};
use crate::table::{Library, Setting, Usage};

const PROPERTIES: &[Setting] = &[
    ACKS.called("Acks"),
    IDEMPOTENCE.called("EnableIdempotence"),
    RETRIES.called("MessageSendMaxRetries"),
    IN_FLIGHT.called("MaxInFlight"),
    DELIVERY_TIMEOUT.called("MessageTimeoutMs"),
    REQUEST_TIMEOUT.called("RequestTimeoutMs"),
    SOCKET_TIMEOUT.called("SocketTimeoutMs"),
    LINGER.called("LingerMs"),
    BATCH_SIZE.called("BatchSize"),
    BACKOFF.called("RetryBackoffMs"),
    BACKOFF_MAX.called("RetryBackoffMaxMs"),
    TRANSACTIONAL_ID.called("TransactionalId"),
    TRANSACTION_TIMEOUT.called("TransactionTimeoutMs"),
    GROUP.called("GroupId"),
    INSTANCE.called("GroupInstanceId"),
    PROTOCOL.called("GroupProtocol"),
    AUTO_COMMIT.called("EnableAutoCommit"),
    AUTO_STORE.called("EnableAutoOffsetStore"),
    COMMIT_INTERVAL.called("AutoCommitIntervalMs"),
    RESET.called("AutoOffsetReset"),
    POLL_INTERVAL.called("MaxPollIntervalMs"),
    SESSION.called("SessionTimeoutMs"),
    HEARTBEAT.called("HeartbeatIntervalMs"),
    ISOLATION.called("IsolationLevel"),
    STRATEGY.called("PartitionAssignmentStrategy"),
];

const METHODS: Methods =
    Methods { polls: &["Consume"], commits: &["Commit"], stores: &["StoreOffset"], commits_ahead: true, ..NO_METHODS };

/// The producer class before version 1.0. That version replaced it with builders and changed the default of `acks`.
const OLD_PRODUCER: &str = "Producer";

fn finish(client: &mut Client, usage: &Usage) {
    if client.syntax.constructor == OLD_PRODUCER && client.omits(ACKS.name) {
        client.put_unknown(ACKS.name, "the default of a release before 1.0", client.line);
    }
    METHODS.finish(client, usage);
}

pub(super) const DOTNET: Library = Library {
    imports: &["Confluent.Kafka"],
    marks: &["BootstrapServers", "ProducerBuilder", "ConsumerBuilder"],
    constructors: &[
        producer("ProducerBuilder", &[0]),
        producer(OLD_PRODUCER, &[0]),
        consumer("ConsumerBuilder", &[0]),
        config("ProducerConfig", Some(Role::Producer), &[0]),
        config("ConsumerConfig", Some(Role::Consumer), &[0]),
        config("ClientConfig", None, &[0]),
        topic("TopicSpecification", &[]),
        ignored("AdminClientBuilder"),
        ignored("AdminClientConfig"),
    ],
    settings: &[PROPERTIES, SHARED, OWN, TOPIC_FIELDS, TOPIC_CONFIGS],
    constants: &[
        ("Acks.None", "0"),
        ("Acks.Leader", "1"),
        ("Acks.All", "all"),
        ("AutoOffsetReset.Earliest", "earliest"),
        ("AutoOffsetReset.Latest", "latest"),
        ("AutoOffsetReset.Error", "error"),
        ("IsolationLevel.ReadCommitted", "read_committed"),
        ("IsolationLevel.ReadUncommitted", "read_uncommitted"),
        ("GroupProtocol.Classic", "classic"),
        ("GroupProtocol.Consumer", "consumer"),
        ("PartitionAssignmentStrategy.Range", "range"),
        ("PartitionAssignmentStrategy.RoundRobin", "roundrobin"),
        ("PartitionAssignmentStrategy.CooperativeSticky", "cooperative-sticky"),
    ],
    topic_calls: &["Subscribe", "Produce", "ProduceAsync"],
    finish,
    ..library("confluent-kafka-dotnet", &[Language::CSharp])
};
