//! The result of explaining logs, which `explainLogs()` returns as JSON.
//!
//! Times are milliseconds since 1970, taken from the logs after their clocks were aligned.

use std::collections::BTreeMap;

use serde::Serialize;

/// Everything that a set of logs shows.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Explanation {
    /// One incident for each group or transactional id, most severe first.
    pub incidents: Vec<Incident>,
    /// Remarks on the input, such as clocks that disagree.
    pub notices: Vec<String>,
}

/// Why a group rebalanced or a producer failed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Cause {
    Joined,
    Left,
    SessionTimeout,
    PollTimeout,
    PartitionsAdded,
    CoordinatorMoved,
    InstanceFenced,
    ProducerFenced,
    TransactionTimeout,
    /// The logs do not suggest a cause, or they state a cause that is not in this list.
    #[default]
    Unknown,
}

impl Cause {
    /// A short label, such as "Polled too late".
    pub fn label(self) -> &'static str {
        match self {
            Self::Joined => "Joined",
            Self::Left => "Left",
            Self::SessionTimeout => "Session timed out",
            Self::PollTimeout => "Polled too late",
            Self::PartitionsAdded => "Partitions added",
            Self::CoordinatorMoved => "Coordinator moved",
            Self::InstanceFenced => "Instance id in use",
            Self::ProducerFenced => "Producer fenced",
            Self::TransactionTimeout => "Transaction timed out",
            Self::Unknown => "Another cause",
        }
    }
}

/// How a group rebalances.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Protocol {
    Eager,
    Cooperative,
    /// The consumer protocol of KIP-848.
    Consumer,
}

/// The client library that wrote a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Library {
    Java,
    Librdkafka,
}

/// What happened to one group or transactional id.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Incident {
    /// The group id. `None` for a producer, or if the consumer's lines do not mention a group.
    pub group: Option<String>,
    pub transactional_id: Option<String>,
    /// The cause with the most downtime, not counting joins. If `certain` is false, this is only the most likely cause.
    pub main: Cause,
    /// The id of the client that caused `main`. `None` if it is not in the logs, or if no single client is responsible.
    pub member: Option<String>,
    pub certain: bool,
    /// If `certain` is false, explains what is unclear and which log or log level would clarify it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub missing: Option<String>,
    /// If `certain` is false, the causes that are consistent with the logs.
    pub candidates: Vec<Cause>,
    pub headline: String,
    pub detail: String,
    /// The usual fix for the main cause.
    pub advice: String,
    /// The slug of the lesson that explains the main cause.
    pub lesson: &'static str,
    /// The events, oldest first. There is always at least one.
    pub events: Vec<Event>,
    /// The index of the event that the headline is about.
    pub main_event: usize,
    /// The range of generations. It is set only if the group rebalanced more often than the logs show.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub generations: Option<Generations>,
    /// The client id that owns each partition at the end, where the logs show it.
    pub owners: BTreeMap<String, String>,
    /// The members, in order of appearance. A client that restarts counts as one member.
    pub members: Vec<Member>,
    pub protocol: Option<Protocol>,
    /// The assignor's name on the wire, such as `range`.
    pub assignor: Option<String>,
    pub library: Option<Library>,
    pub topics: Vec<Topic>,
    /// The configs of the member that caused the incident, with the relevant configs first. If that member's log is
    /// missing, another member's configs are used.
    pub configs: Vec<Config>,
    /// The partition owners over time. `None` for a producer, or if the logs have no timestamps.
    pub timeline: Option<Timeline>,
}

/// How much a group's generation increased. With KIP-848, this describes the group epoch.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Generations {
    pub first: i32,
    pub last: i32,
    /// The number of rebalances. Each generation counts, so a cooperative rebalance with two rounds counts twice.
    pub rebalances: usize,
    pub duration_ms: Option<i64>,
}

/// A rebalance and its cause. The two rounds of a cooperative rebalance count as one event.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Event {
    pub cause: Cause,
    /// The client id of the member that caused the event.
    pub member: Option<String>,
    /// An index into [`Incident::members`].
    pub member_index: Option<usize>,
    /// A short description, such as "invoicing-2 joined again".
    pub title: String,
    pub time_ms: Option<i64>,
    /// The causes that are consistent with the logs. Empty if `cause` is certain.
    pub candidates: Vec<Cause>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub missing: Option<String>,
    /// The longest time for which the event left a partition without an owner, where the logs show it.
    pub ownerless_ms: Option<i64>,
    pub evidence: Vec<Evidence>,
}

/// A log line that supports a finding. Its text must never be stored or included in a share link.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Evidence {
    pub file: String,
    /// The line number, starting from 1.
    pub line: usize,
    pub time_ms: Option<i64>,
    pub text: String,
}

/// A consumer or producer.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Member {
    /// A name that is unique in the incident. It is the client id (numbered if shared), the instance id or the member
    /// id.
    pub name: String,
    pub client_id: Option<String>,
    /// The `group.instance.id` of a static member.
    pub instance_id: Option<String>,
}

/// A topic that the group reads.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Topic {
    pub name: String,
    /// A lower bound on the partition count, based on the highest partition in the logs. It is 0 if the logs mention no
    /// partition.
    pub partitions: u32,
    /// The previous partition count, if partitions were added.
    pub grew_from: Option<u32>,
}

/// A config as a client logged it.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Config {
    pub name: String,
    pub value: String,
    pub file: String,
    pub line: usize,
    /// Whether the config is relevant to the main cause.
    pub deciding: bool,
}

/// The owner of each partition over time.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Timeline {
    pub start_ms: i64,
    pub end_ms: i64,
    /// One lane per partition, ordered by topic and partition. Empty if the logs mention no partition.
    pub lanes: Vec<Lane>,
    pub late_polls: Vec<LatePoll>,
}

/// The history of one partition.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Lane {
    pub topic: String,
    pub partition: u32,
    /// Consecutive spans that cover the whole timeline. The last span may have zero length.
    pub spans: Vec<Span>,
}

/// A period during which a partition's ownership did not change.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Span {
    pub from_ms: i64,
    pub to_ms: i64,
    pub ownership: Ownership,
}

/// The ownership of a partition, according to the logs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Ownership {
    /// The partition is owned by the member with this index in [`Incident::members`].
    Owned(usize),
    Ownerless,
    NotCovered,
}

/// A time between two polls that exceeded `max.poll.interval.ms`.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct LatePoll {
    /// An index into [`Incident::members`].
    pub member: usize,
    /// The time of the previous poll, inferred from `max.poll.interval.ms` if the logs contain that config.
    pub polled_ms: Option<i64>,
    pub expired_ms: i64,
    /// When the member was next active.
    pub returned_ms: Option<i64>,
}
