//! The result of explaining logs. It serializes to what `explainLogs()` returns.
//!
//! Times are milliseconds since 1970 on the logs' own clock, after logs that disagree were aligned.

use std::collections::BTreeMap;

use serde::Serialize;

/// Everything that a set of logs shows.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Explanation {
    /// One for each group or transactional id, the worst first.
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
    /// The logs favor no cause, or name one that is not in this list.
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
    /// KIP-848.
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
    /// `None` for a producer, and for consumer lines that name no group.
    pub group: Option<String>,
    pub transactional_id: Option<String>,
    /// The costliest cause other than a join. Unless `certain`, it is only the likeliest.
    pub main: Cause,
    /// The client id behind `main`. `None` if the logs do not give it, or no single client is to blame.
    pub member: Option<String>,
    pub certain: bool,
    /// Unless `certain`: what is open, and which log or log level would settle it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub missing: Option<String>,
    /// Unless `certain`: the causes that fit the logs.
    pub candidates: Vec<Cause>,
    pub headline: String,
    pub detail: String,
    /// The usual fix.
    pub advice: String,
    /// The slug of the lesson on `main`.
    pub lesson: &'static str,
    /// Oldest first, and never empty.
    pub events: Vec<Event>,
    /// The index of the event that the headline is about.
    pub main_event: usize,
    /// Set if the group rebalanced more often than the logs show.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub generations: Option<Generations>,
    /// The client id that owns each partition at the end, where the logs show it.
    pub owners: BTreeMap<String, String>,
    /// In order of appearance. A client that restarts stays one member.
    pub members: Vec<Member>,
    pub protocol: Option<Protocol>,
    /// The assignor's name on the wire, such as `range`.
    pub assignor: Option<String>,
    pub library: Option<Library>,
    pub topics: Vec<Topic>,
    /// The configs of the member behind `main`, or else of another member. The deciding ones come first.
    pub configs: Vec<Config>,
    /// `None` for a producer, and for lines without times.
    pub timeline: Option<Timeline>,
}

/// The rise of a group's generation, or with KIP-848 of its epoch.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Generations {
    pub first: i32,
    pub last: i32,
    /// One for each generation, so both rounds of a cooperative rebalance count.
    pub rebalances: usize,
    pub duration_ms: Option<i64>,
}

/// One cause with its rebalance. The two rounds of a cooperative rebalance are one event.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Event {
    pub cause: Cause,
    /// The client id.
    pub member: Option<String>,
    /// An index into [`Incident::members`].
    pub member_index: Option<usize>,
    /// Such as "invoicing-2 joined again".
    pub title: String,
    pub time_ms: Option<i64>,
    /// The causes that fit the logs. Empty if `cause` is certain.
    pub candidates: Vec<Cause>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub missing: Option<String>,
    /// The longest time for which the event left a partition without an owner, where the logs show it.
    pub ownerless_ms: Option<i64>,
    pub evidence: Vec<Evidence>,
}

/// A log line. Its text must never go into a link or storage.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Evidence {
    pub file: String,
    /// Counted from 1.
    pub line: usize,
    pub time_ms: Option<i64>,
    pub text: String,
}

/// A consumer or producer.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Member {
    /// Unique in the incident: the client id, numbered if it is shared, or else the instance id or member id.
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
    /// One more than the highest partition in the logs, so a lower bound. 0 if they name none.
    pub partitions: u32,
    /// The count before partitions were added.
    pub grew_from: Option<u32>,
}

/// A config as a client logged it.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Config {
    pub name: String,
    pub value: String,
    pub file: String,
    pub line: usize,
    /// Whether it bears on the main cause.
    pub deciding: bool,
}

/// Who owned what, and when.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Timeline {
    pub start_ms: i64,
    pub end_ms: i64,
    /// Ordered by topic and partition. Empty if the logs name no partition.
    pub lanes: Vec<Lane>,
    pub late_polls: Vec<LatePoll>,
}

/// The history of one partition.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Lane {
    pub topic: String,
    pub partition: u32,
    /// Without gaps, from the timeline's start to its end. The last one may have no length.
    pub spans: Vec<Span>,
}

/// A time in which a partition's ownership did not change.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Span {
    pub from_ms: i64,
    pub to_ms: i64,
    pub ownership: Ownership,
}

/// What the logs say about a partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Ownership {
    /// Holds an index into [`Incident::members`].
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
    /// The poll before, inferred from the interval if the logs give that.
    pub polled_ms: Option<i64>,
    pub expired_ms: i64,
    /// When the member was next active.
    pub returned_ms: Option<i64>,
}
