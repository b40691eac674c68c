//! The franz-go library. Its client is configured with option functions, and can both produce and consume.

use super::commits::{COMMIT, ELSEWHERE, Methods, NO_METHODS, put_timing};
use super::entries::{constructor, library, topic, unreadable};
use super::literals::{boolean, either, nonzero, reset};
use super::order::Timing;
use super::settings::*;
use crate::language::Language;
use crate::reading::{Client, Role, Value};
use crate::table::{Arguments, Library, Makes, Scope, Setting, TOPICS, Usage};

/// The reset policy that applies if `ConsumeStartOffset` is not set.
const RESET_OFFSET: Setting = setting(Scope::Consumer, "ConsumeResetOffset", reset);
const GREEDY: Setting = setting(Scope::Consumer, "GreedyAutoCommit", boolean);
const MARKS: Setting = setting(Scope::Consumer, "AutoCommitMarks", boolean);

const OPTIONS: &[Setting] = &[
    ACKS.called("RequiredAcks"),
    IDEMPOTENCE.called("DisableIdempotentWrite").with(|flag| either(flag, "false", "true")),
    RETRIES.called("RecordRetries"),
    IN_FLIGHT.called("MaxProduceRequestsInflightPerBroker"),
    DELIVERY_TIMEOUT.called("RecordDeliveryTimeout").with(nonzero),
    REQUEST_TIMEOUT.called("ProduceRequestTimeout"),
    LINGER.called("ProducerLinger"),
    TRANSACTIONAL_ID.called("TransactionalID"),
    TRANSACTION_TIMEOUT.called("TransactionTimeout"),
    Setting { scope: Scope::Producer, ..CLIENT_TOPICS.called("DefaultProduceTopic") },
    Setting { scope: Scope::Consumer, ..CLIENT_TOPICS.called("ConsumeTopics") },
    GROUP.called("ConsumerGroup"),
    INSTANCE.called("InstanceID"),
    AUTO_COMMIT.called("DisableAutoCommit").with(|flag| either(flag, "false", "true")),
    COMMIT_INTERVAL.called("AutoCommitInterval"),
    RESET.called("ConsumeStartOffset"),
    POLL_INTERVAL.called("RebalanceTimeout"),
    SESSION.called("SessionTimeout"),
    HEARTBEAT.called("HeartbeatInterval"),
    ISOLATION.called("FetchIsolationLevel"),
    ASSIGNORS.called("Balancers"),
    RESET_OFFSET,
    GREEDY,
    MARKS,
];

const POLLS: &[&str] = &["PollFetches", "PollRecords"];
const CLIENT: Makes = Makes::Either { sends: &["Produce", "ProduceSync", "TryProduce"], polls: POLLS };
/// The arguments of kadm's methods that create topics.
const NEW_TOPIC: &[&str] = &["context", "partitions", "replication.factor", "configs", TOPICS];

const METHODS: Methods = Methods {
    polls: POLLS,
    batch_polls: POLLS,
    commits: &[
        "CommitRecords",
        "CommitUncommittedOffsets",
        "CommitOffsets",
        "CommitOffsetsSync",
        "MarkCommitRecords",
        "MarkCommitOffsets",
    ],
    has_optional_group: true,
    ..NO_METHODS
};

fn finish(client: &mut Client, usage: &Usage) {
    if let Some(offset) = client.take(RESET_OFFSET.name).filter(|_| client.config(RESET.name).is_none()) {
        client.put(RESET.name, offset.value, offset.line);
    }
    let limited_poll = usage.calls.iter().find(|call| call.name == "PollRecords");
    if let Some(poll) = limited_poll.filter(|_| client.role == Role::Consumer) {
        client.put_argument(
            POLL_RECORDS.with(|limit| nonzero(if limit.starts_with('-') { "0" } else { limit })),
            poll,
            1,
        );
    }
    METHODS.finish(client, usage);
    if let Some(marks) = client.take(MARKS.name)
        && !usage.calls.iter().any(|call| METHODS.commits.contains(&call.name))
    {
        client.put_unknown(COMMIT, ELSEWHERE, marks.line);
    }
    if let Some(greedy) = client.take(GREEDY.name) {
        match greedy.value {
            Value::Known(_) => put_timing(client, Timing::Before, greedy.line),
            unknown => client.put(COMMIT, unknown, greedy.line),
        }
    }
}

pub(super) const FRANZ_GO: Library = Library {
    imports: &["github.com/twmb/franz-go"],
    marks: &["kgo", "kadm"],
    constructors: &[
        constructor("kgo.NewClient", CLIENT, &[]).taking(Arguments::Functions),
        constructor("kgo.NewGroupTransactSession", CLIENT, &[]).taking(Arguments::Functions),
        topic("CreateTopic", NEW_TOPIC),
        topic("CreateTopics", NEW_TOPIC),
        unreadable("kgo.ShareGroup", Some(Role::Consumer), "it uses a share group, which the check does not support"),
        unreadable("kgo.ConsumePartitions", Some(Role::Consumer), "it chooses its own partitions and offsets"),
    ],
    settings: &[OPTIONS, &[TOPIC_NAME, PARTITIONS, REPLICAS], TOPIC_CONFIGS],
    constants: &[
        ("NoAck", "0"),
        ("LeaderAck", "1"),
        ("AllISRAcks", "all"),
        ("AtStart", "earliest"),
        ("AtEnd", "latest"),
        ("ReadCommitted", "read_committed"),
        ("ReadUncommitted", "read_uncommitted"),
        ("RangeBalancer", "RangeAssignor"),
        ("RoundRobinBalancer", "RoundRobinAssignor"),
        ("StickyBalancer", "StickyAssignor"),
        ("CooperativeStickyBalancer", "CooperativeStickyAssignor"),
    ],
    finish,
    ..library("franz-go", &[Language::Go])
};
