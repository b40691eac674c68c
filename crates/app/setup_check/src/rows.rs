//! The values that the table lists, the harms that each can decide, and what is tried when one is unknown.

use engine::application::{POLL_AHEAD, RESEND};
use failures::Kind::{self, Duplicated, Lost, Rebalancing, Reordered, Reprocessed, Skipped, Unavailable, Undelivered};
use failures::{OF_READS, OF_WRITES};
use import::origins::{Owner, Side};

use crate::names::*;

#[derive(Debug, PartialEq)]
pub struct Row {
    pub name: &'static str,
    pub decides: &'static [Kind],
    /// The safest first. The values of one owner that have the same index must work together.
    pub samples: &'static [&'static str],
    /// Whether every value behaves like one of the samples.
    pub is_exhaustive: bool,
    /// Whether it is listed only if the setup mentions it.
    pub is_optional: bool,
}

const fn row(name: &'static str, decides: &'static [Kind]) -> Row {
    Row { name, decides, samples: &[], is_exhaustive: false, is_optional: false }
}

const fn optional(name: &'static str, decides: &'static [Kind]) -> Row {
    Row { is_optional: true, ..row(name, decides) }
}

impl Row {
    const fn one_of(self, samples: &'static [&'static str]) -> Row {
        Row { samples, is_exhaustive: true, ..self }
    }

    const fn such_as(self, samples: &'static [&'static str]) -> Row {
        Row { samples, ..self }
    }
}

const RETRYING: &[Kind] = &[Duplicated, Reordered, Undelivered];
const STORING: &[Kind] = &[Lost, Duplicated, Skipped, Reordered, Reprocessed, Unavailable, Undelivered];
const REPLICATING: &[Kind] = &[Lost, Unavailable, Undelivered];
const COMMITTING: &[Kind] = &[Skipped, Reprocessed];
const POLLING: &[Kind] = &[Reprocessed, Rebalancing];

static PRODUCER: &[Row] = &[
    row(LIBRARY, &OF_WRITES).such_as(&["java", "librdkafka"]),
    row(LIBRARY_VERSION, &OF_WRITES),
    row(TOPIC, &[]),
    row(ACKS, &OF_WRITES).one_of(&["all", "1", "0"]),
    row(IDEMPOTENCE, &OF_WRITES).one_of(&["true", "false"]),
    row(RETRIES, RETRYING).such_as(&["2147483647", "1", "0"]),
    row(IN_FLIGHT, &[Duplicated, Reordered]).such_as(&["1", "5"]),
    row("delivery.timeout.ms", RETRYING),
    optional("request.timeout.ms", &[Undelivered]),
    optional("retry.backoff.ms", &[Undelivered]),
    optional("retry.backoff.max.ms", &[Undelivered]),
    optional("max.block.ms", &[Undelivered]),
    optional("linger.ms", &[]),
    optional("transactional.id", RETRYING),
    optional("transaction.timeout.ms", &[Undelivered]),
    optional(RESEND, RETRYING).one_of(&["false", "true"]),
];

static TOPICS: &[Row] = &[
    row(REPLICATION_FACTOR, REPLICATING).such_as(&["3", "2", "1"]),
    row(MIN_ISR, REPLICATING).one_of(&["2", "1", "3"]),
    row(UNCLEAN, STORING).one_of(&["false", "true"]),
    row(PARTITIONS, &[]),
    row("retention.ms", &[Skipped]),
    optional("retention.bytes", &[Skipped]),
    optional("segment.ms", &[Skipped]),
    optional("segment.bytes", &[Skipped]),
    optional("cleanup.policy", &[Skipped]).one_of(&["compact", "delete"]),
];

static CLUSTER: &[Row] = &[
    row(HOST, &[Lost]),
    row(BROKERS, REPLICATING),
    row(STORAGE, STORING).one_of(&["persistent", "ephemeral"]),
    row(AWAY, &[Skipped]),
    optional("offsets.retention.minutes", COMMITTING),
    optional("offsets.topic.replication.factor", &[Reprocessed]),
    optional("transaction.state.log.replication.factor", &[Unavailable]),
    optional("transaction.state.log.min.isr", &[Unavailable]),
    optional("replica.lag.time.max.ms", &[Unavailable, Undelivered]),
    optional("broker.session.timeout.ms", &[Unavailable, Undelivered]),
    optional("log.retention.check.interval.ms", &[Skipped]),
    optional("group.min.session.timeout.ms", &[]),
    optional("group.max.session.timeout.ms", &[]),
];

static CONSUMER: &[Row] = &[
    row(LIBRARY, &OF_READS).such_as(&["java", "librdkafka"]),
    row(LIBRARY_VERSION, &[]),
    row(TOPIC, &[]),
    row(COMMIT_STYLE, &[]),
    optional(COMMIT, COMMITTING).one_of(&["after", "before"]),
    row(AUTO_COMMIT, COMMITTING).one_of(&["false", "true"]),
    row(AUTO_STORE, COMMITTING).one_of(&["false", "true"]),
    optional(OFFSET_STORE, COMMITTING).such_as(&["after", "off"]),
    row(COMMIT_INTERVAL, &[Reprocessed]),
    row(RESET, COMMITTING).one_of(&["earliest", "latest"]),
    row(PROCESSING, POLLING),
    row("max.poll.interval.ms", POLLING),
    row("max.poll.records", POLLING),
    optional("session.timeout.ms", POLLING),
    optional("heartbeat.interval.ms", &[]),
    optional("group.protocol", &[]),
    optional("partition.assignment.strategy", &[]),
    optional("isolation.level", &[Reprocessed]),
    optional(POLL_AHEAD, &OF_READS),
];

pub fn of(owner: &Owner) -> &'static [Row] {
    match owner {
        Owner::Producer(_) => PRODUCER,
        Owner::Topic(_) => TOPICS,
        Owner::Cluster => CLUSTER,
        Owner::Consumer(_) => CONSUMER,
    }
}

pub fn find(owner: &Owner, name: &str) -> Option<&'static Row> {
    of(owner).iter().find(|row| row.name == name)
}

/// The harms that anything on a side can decide.
pub fn decided_by(side: Side) -> &'static [Kind] {
    match side {
        Side::Producer => &OF_WRITES,
        Side::Cluster => STORING,
        Side::Consumer => &OF_READS,
    }
}
