//! The supported configs under their Kafka names. Each library table maps its own option names to them.

use config_keys::names;

use super::literals::{acks, boolean, int, java_assignors, list, long, name, one_of, reset};
use crate::table::Scope::{self, Clients, Consumer, Producer, Topic};
use crate::table::{Setting, TOPICS};

type Convert = fn(&str) -> Option<String>;

pub(super) const fn setting(scope: Scope, name: &'static str, convert: Convert) -> Setting {
    Setting { option: name, name, scope, convert }
}

impl Setting {
    pub(super) const fn called(self, option: &'static str) -> Setting {
        Setting { option, ..self }
    }

    pub(super) const fn with(self, convert: Convert) -> Setting {
        Setting { convert, ..self }
    }
}

pub(super) const ACKS: Setting = setting(Producer, "acks", acks);
pub(super) const IDEMPOTENCE: Setting = setting(Producer, names::IDEMPOTENCE, boolean);
pub(super) const RETRIES: Setting = setting(Producer, "retries", int);
pub(super) const IN_FLIGHT: Setting = setting(Producer, names::IN_FLIGHT, int);
pub(super) const DELIVERY_TIMEOUT: Setting = setting(Producer, names::DELIVERY_TIMEOUT, int);
pub(super) const REQUEST_TIMEOUT: Setting = setting(Producer, names::REQUEST_TIMEOUT, int);
pub(super) const MAX_BLOCK: Setting = setting(Producer, names::MAX_BLOCK, int);
pub(super) const LINGER: Setting = setting(Producer, names::LINGER, int);
pub(super) const BATCH_SIZE: Setting = setting(Producer, names::BATCH_SIZE, int);
pub(super) const BACKOFF: Setting = setting(Producer, names::BACKOFF, int);
pub(super) const BACKOFF_MAX: Setting = setting(Producer, names::BACKOFF_MAX, int);
pub(super) const TRANSACTIONAL_ID: Setting = setting(Producer, names::TRANSACTIONAL_ID, name);
pub(super) const TRANSACTION_TIMEOUT: Setting = setting(Producer, names::TRANSACTION_TIMEOUT, int);

pub(super) const GROUP: Setting = setting(Consumer, names::GROUP_ID, name);
pub(super) const INSTANCE: Setting = setting(Consumer, names::INSTANCE_ID, name);
pub(super) const PROTOCOL: Setting =
    setting(Consumer, names::GROUP_PROTOCOL, |it| one_of(it, &["classic", "consumer"]));
pub(super) const AUTO_COMMIT: Setting = setting(Consumer, names::AUTO_COMMIT, boolean);
pub(super) const AUTO_STORE: Setting = setting(Consumer, names::AUTO_STORE, boolean);
pub(super) const COMMIT_INTERVAL: Setting = setting(Consumer, names::COMMIT_INTERVAL, int);
pub(super) const RESET: Setting = setting(Consumer, names::RESET, reset);
pub(super) const POLL_INTERVAL: Setting = setting(Consumer, names::POLL_INTERVAL, int);
pub(super) const POLL_RECORDS: Setting = setting(Consumer, names::POLL_RECORDS, int);
pub(super) const SESSION: Setting = setting(Consumer, names::SESSION_TIMEOUT, int);
pub(super) const HEARTBEAT: Setting = setting(Consumer, names::HEARTBEAT, int);
pub(super) const ASSIGNORS: Setting = setting(Consumer, names::STRATEGY, java_assignors);
pub(super) const ISOLATION: Setting =
    setting(Consumer, names::ISOLATION, |it| one_of(it, &["read_committed", "read_uncommitted"]));

pub(super) const CLIENT_TOPICS: Setting = setting(Clients, TOPICS, |it| list(it, name));

pub(super) const TOPIC_NAME: Setting = setting(Topic, TOPICS, name);
pub(super) const PARTITIONS: Setting = setting(Topic, "partitions", int);
pub(super) const REPLICAS: Setting = setting(Topic, names::REPLICATION_FACTOR, int);
/// An explicit replica assignment. It makes the replication factor unknown.
pub(super) const ASSIGNMENT: Setting = REPLICAS.with(|_| None);

/// The configs that have the same name in Java and librdkafka.
pub(super) const SHARED: &[Setting] = &[
    ACKS,
    IDEMPOTENCE,
    RETRIES,
    IN_FLIGHT,
    DELIVERY_TIMEOUT,
    REQUEST_TIMEOUT,
    LINGER,
    BATCH_SIZE,
    BACKOFF,
    BACKOFF_MAX,
    TRANSACTIONAL_ID,
    TRANSACTION_TIMEOUT,
    GROUP,
    INSTANCE,
    PROTOCOL,
    AUTO_COMMIT,
    COMMIT_INTERVAL,
    RESET,
    POLL_INTERVAL,
    SESSION,
    HEARTBEAT,
    ISOLATION,
];

pub(super) const TOPIC_CONFIGS: &[Setting] = &[
    setting(Topic, names::MIN_ISR, int),
    setting(Topic, names::UNCLEAN, boolean),
    setting(Topic, names::RETENTION_TIME, long),
    setting(Topic, names::RETENTION_SIZE, long),
    setting(Topic, names::SEGMENT_TIME, long),
    setting(Topic, names::SEGMENT_SIZE, int),
    setting(Topic, names::CLEANUP, |it| list(it, |policy| one_of(policy, &["delete", "compact"]))),
];

/// The fields of a topic in Go and C#.
pub(super) const TOPIC_FIELDS: &[Setting] = &[
    TOPIC_NAME.called("Topic"),
    TOPIC_NAME.called("Name"),
    PARTITIONS.called("NumPartitions"),
    REPLICAS.called("ReplicationFactor"),
    ASSIGNMENT.called("ReplicaAssignment"),
    ASSIGNMENT.called("ReplicaAssignments"),
    ASSIGNMENT.called("ReplicasAssignments"),
];

/// The names of the arguments for creating a topic in Python and node-rdkafka.
pub(super) const TOPIC_KEYWORDS: &[Setting] = &[
    TOPIC_NAME.called("topic"),
    TOPIC_NAME.called("name"),
    PARTITIONS.called("num_partitions"),
    REPLICAS.called("replication_factor"),
    ASSIGNMENT.called("replica_assignment"),
    ASSIGNMENT.called("replica_assignments"),
];
