//! What a client is doing and waiting for. Unlike snapshots, these types may gain fields and variants.

use protocol::ids::{Name, TopicPartition};
use protocol::time::{Duration, Time};

/// The state of a consumer or a share consumer. If several apply, it is the one that is listed first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConsumerState {
    /// Its process was killed.
    Crashed,
    /// Its start time is still in the future.
    NotStarted,
    /// An error has stopped it.
    Failed,
    /// `close` has returned.
    Closed,
    /// Its process is suspended.
    Frozen,
    /// `close` or `unsubscribe` is running.
    Leaving,
    /// It exceeded `max.poll.interval.ms`, and has not polled since.
    TimedOut,
    /// The application has stopped calling `poll`.
    NotPolling,
    /// It is joining its group, or is changing its assignment.
    Rebalancing,
    /// It polls the partitions that it has, if any.
    Running,
}

impl ConsumerState {
    /// Whether it has started and has not ended. A frozen consumer is alive.
    pub fn is_alive(self) -> bool {
        use ConsumerState::{Closed, Crashed, Failed, NotStarted};
        !matches!(self, Crashed | NotStarted | Failed | Closed)
    }

    /// Whether it sends heartbeats, if it is in a group.
    pub fn sends_heartbeats(self) -> bool {
        self.is_alive() && !matches!(self, ConsumerState::Frozen | ConsumerState::TimedOut)
    }
}

/// When a consumer commits its offsets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CommitTiming {
    /// Auto-commit, inside `poll`.
    InPoll,
    /// Auto-commit, on a timer of another thread.
    InBackground,
    /// After each `poll`, before its records are processed.
    BeforeProcessing,
    /// After the records of each `poll` are processed.
    AfterProcessing,
    /// Only on a command, or never.
    OnCommand,
}

/// A `max.poll.interval.ms` that the application is going to exceed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PollDeadline {
    /// When the application left `poll`.
    pub since: Time,
    /// When the interval ends.
    pub until: Time,
    /// When the client acts on it. librdkafka checks twice a second, and a Java member of a KIP-848 group checks at its
    /// next heartbeat, so this is exact only once the interval has ended.
    pub noticed: Time,
}

/// The latest instance of a consumer or a share consumer.
#[derive(Clone, Debug, PartialEq)]
pub struct ConsumerInspection {
    /// The consumer's name.
    pub name: Name,
    /// What it is doing.
    pub state: ConsumerState,
    /// Its `group.id`.
    pub group: Option<Name>,
    /// Whether it subscribes, and so joins its group. Otherwise it assigns itself partitions.
    pub is_subscribed: bool,
    /// Whether it is a share consumer.
    pub is_share: bool,
    /// Whether its library is built on librdkafka.
    pub is_librdkafka: bool,
    /// Whether `auto.offset.reset=latest` decides where it starts without a committed offset.
    pub starts_at_end: bool,
    /// The topics of which it assigns itself every partition, including new ones.
    pub whole_topics: Vec<Name>,
    /// The topics that it subscribes to or has partitions of, with the partition count in its metadata.
    pub topics: Vec<(Name, Option<u32>)>,
    /// When its next periodic metadata refresh is due.
    pub metadata_due: Option<Time>,
    /// The time between those refreshes.
    pub metadata_age_max: Duration,
    /// The next offset that `poll` returns, for each partition in which it has a position.
    pub positions: Vec<(TopicPartition, u64)>,
    /// How many records of its last `poll` the application has not finished, by partition.
    pub unprocessed: Vec<(TopicPartition, u64)>,
    /// The time that the application takes for a record.
    pub processing: Duration,
    /// When it commits.
    pub commits: CommitTiming,
    /// Its `max.poll.interval.ms`, if it is going to exceed it.
    pub poll_deadline: Option<PollDeadline>,
}

impl ConsumerInspection {
    /// How many records of its last `poll` the application has not finished.
    pub fn unprocessed_count(&self) -> u64 {
        self.unprocessed.iter().map(|(_, count)| count).sum()
    }

    /// Whether it subscribes to a topic or has partitions of it.
    pub fn reads(&self, topic: &str) -> bool {
        self.topics.iter().any(|(name, _)| **name == *topic)
    }
}

/// Where one instance of a consumer is in one partition.
#[derive(Clone, Copy, Debug)]
pub struct Cursor<'a> {
    pub consumer: &'a Name,
    pub group: Option<&'a Name>,
    /// The next offset that `poll` returns.
    pub position: Option<u64>,
    /// The records that it has read from all its partitions.
    pub read_count: u64,
    pub is_read_committed: bool,
}

/// The state of a producer. If several apply, it is the one that is listed first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProducerCondition {
    /// Its process was killed.
    Crashed,
    /// `close` has returned.
    Closed,
    /// Its process is suspended.
    Frozen,
    /// Its process is running.
    Running,
}

/// One instance of a producer, with the configs that decide what can happen to its records.
#[derive(Clone, Debug)]
pub struct ProducerInspection {
    /// The producer's name.
    pub name: Name,
    /// What it is doing.
    pub state: ProducerCondition,
    /// Its library and partitioner.
    pub client: &'static partitioner::Client,
    /// Whether its library is built on librdkafka.
    pub is_librdkafka: bool,
    /// `acks`, with -1 for `all`.
    pub acks: i8,
    /// `enable.idempotence`.
    pub is_idempotent: bool,
    /// Whether the application sends a record again after the client has reported it as failed.
    pub resends: bool,
    /// Whether its workload sends a record again that librdkafka's full queue has refused.
    pub retries_when_full: bool,
    /// `linger.ms`.
    pub linger: Duration,
}
