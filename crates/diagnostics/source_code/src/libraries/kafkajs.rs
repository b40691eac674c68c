//! The tables for KafkaJS and for the KafkaJS-style API of Confluent's JavaScript client.

use super::commits::{Methods, NO_METHODS};
use super::entries::{NODE_LANGUAGES, config, constructor, consumer, ignored, library, producer};
use super::librdkafka;
use super::literals::either;
use super::settings::*;
use crate::reading::{Client, Role, Value};
use crate::table::{Constructor, Library, Makes, Setting, Usage};

const FROM_BEGINNING: Setting = RESET.with(|flag| either(flag, "earliest", "latest"));

const OPTIONS: &[Setting] = &[
    IDEMPOTENCE.called("idempotent"),
    RETRIES.called("retry.retries"),
    BACKOFF.called("retry.initialRetryTime"),
    BACKOFF_MAX.called("retry.maxRetryTime"),
    IN_FLIGHT.called("maxInFlightRequests"),
    TRANSACTIONAL_ID.called("transactionalId"),
    TRANSACTION_TIMEOUT.called("transactionTimeout"),
    GROUP.called("groupId"),
    SESSION.called("sessionTimeout"),
    HEARTBEAT.called("heartbeatInterval"),
    POLL_INTERVAL.called("rebalanceTimeout"),
    ISOLATION.called("readUncommitted").with(|flag| either(flag, "read_uncommitted", "read_committed")),
    TOPIC_NAME.called("topic"),
    PARTITIONS.called("numPartitions"),
    REPLICAS.called("replicationFactor"),
    ASSIGNMENT.called("replicaAssignment"),
];

const CONSTRUCTORS: &[Constructor] = &[
    config("Kafka", None, &[0]),
    producer("producer", &[0]),
    consumer("consumer", &[0]),
    constructor("createTopics", Makes::Topic, &[0]),
    ignored("admin"),
];

const METHODS: Methods =
    Methods { polls: &["run"], commits: &["commitOffsets", "commitOffsetsIfNecessary"], ..NO_METHODS };

fn finish(client: &mut Client, usage: &Usage) {
    METHODS.finish(client, usage);
    if client.role == Role::Producer {
        let send = usage.calls.iter().find(|call| call.is_on_client && matches!(call.name, "send" | "sendBatch"));
        client.syntax.use_line = send.map(|call| call.line);
    }
}

/// Marks `acks` or the reset policy as unknown if the `send()` or `subscribe()` that sets it is in another file.
fn finish_kafkajs(client: &mut Client, usage: &Usage) {
    let elsewhere = if client.is_made_elsewhere() { client.unseen.take() } else { None };
    finish(client, usage);
    if client.role == Role::Consumer && !client.subscribes() {
        match client.config(RESET.name) {
            Some(config) => client.syntax.subscribe_line = Some(config.line),
            None => client.put_unknown(RESET.name, "a subscribe() outside this file", client.line),
        }
    }
    // An idempotent producer requires `acks=all`, so its `acks` is known even without a `send()` call.
    let is_idempotent = client.config(IDEMPOTENCE.name).is_some_and(|it| it.value == Value::Known("true".to_owned()));
    let lacks_send = client.role == Role::Producer && client.is_constructed() && !client.is_used();
    if lacks_send && !is_idempotent && client.config(ACKS.name).is_none() {
        client.put_unknown(ACKS.name, "a send() outside this file", client.line);
    }
    client.unseen = client.unseen.take().or(elsewhere);
}

/// The table for KafkaJS, which ignores `acks`, `fromBeginning` and `autoCommit` in the constructor options.
pub(super) const KAFKAJS: Library = Library {
    imports: &["kafkajs"],
    marks: &["eachMessage", "eachBatch", "fromBeginning", "brokers"],
    constructors: CONSTRUCTORS,
    settings: &[
        OPTIONS,
        &[
            ACKS.called("send.acks"),
            ACKS.called("sendBatch.acks"),
            REQUEST_TIMEOUT.called("requestTimeout"),
            FROM_BEGINNING.called("subscribe.fromBeginning"),
            AUTO_COMMIT.called("run.autoCommit"),
        ],
        TOPIC_CONFIGS,
    ],
    later_calls: &["send", "sendBatch", "subscribe", "run"],
    finish: finish_kafkajs,
    ..library("kafkajs", NODE_LANGUAGES)
};

pub(super) const CONFLUENT: Library = Library {
    imports: &["@confluentinc/kafka-javascript"],
    marks: &["kafkaJS"],
    constructors: CONSTRUCTORS,
    settings: &[
        SHARED,
        librdkafka::OWN,
        OPTIONS,
        &[
            REQUEST_TIMEOUT.called("timeout"),
            FROM_BEGINNING.called("fromBeginning"),
            AUTO_COMMIT.called("autoCommit"),
            COMMIT_INTERVAL.called("autoCommitInterval"),
        ],
        TOPIC_CONFIGS,
    ],
    topic_calls: &["send", "subscribe"],
    finish,
    ..library("confluent-kafka-javascript", NODE_LANGUAGES)
};
