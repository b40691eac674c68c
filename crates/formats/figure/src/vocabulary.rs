//! The views, and the options of each kind of line. Spellings are separated by spaces, with the usual one first.

use config_keys::names::POLL_RECORDS;
use engine::limits::{BURST_MAX, PARTITIONS_MAX};

use crate::limits;

/// What an option's value is.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Kind {
    Text,
    /// Between two bounds.
    Number(u64, u64),
    Numbers(u64, u64),
    /// A number between two bounds, which may end in `px`.
    Pixels(u64, u64),
    Time,
    Size,
    Rate,
    /// `on` or `off`. The name alone means `on`.
    Flag,
    Choice(&'static [&'static str]),
    Choices(&'static [&'static str]),
    Client,
    /// The name of an icon.
    Icon,
    /// A Kafka version.
    Version,
    /// A language tag.
    Language,
    /// A Kafka config. A table with one of these also takes every name with dots.
    Config,
}

use Kind::{Choice, Choices, Client, Config, Flag, Number, Numbers, Rate, Size, Text, Time, Version};

pub type Table = &'static [(&'static str, Kind)];

#[derive(Debug, PartialEq)]
pub struct View {
    pub spellings: &'static str,
    pub layers: &'static str,
    /// Those that are drawn unless the figure names some.
    pub usual_layers: &'static str,
    pub options: Table,
}

const fn view(spellings: &'static str, layers: &'static str, usual_layers: &'static str, options: Table) -> View {
    View { spellings, layers, usual_layers, options }
}

pub static VIEWS: [View; 15] = [
    view("cluster brokers", "offsets producers coordinators rates groups", "producers groups", CLUSTER),
    view("keys key", "", "", &[("keys", Text), ("topic", Text), PARTITIONS, CLIENT, ENCODING]),
    view("producer", "code offsets empty-partitions batches", "offsets empty-partitions", &[]),
    view(
        "topic topics",
        "offsets replicas states empty-partitions split-keys values backlog positions",
        "empty-partitions",
        &[],
    ),
    view(
        "transaction transactions",
        "calls coordinator-log epochs offsets brokers timeout pending ids rates",
        "timeout",
        &[],
    ),
    view(
        "group groups",
        "heartbeats history epochs states future caches cleared-caches turns applications offsets",
        "",
        HEADLINE,
    ),
    view("timeline", "future counts heartbeats", "", HEADLINE),
    view("sequence", "times waits sequence-numbers followers setup heartbeats", "times waits sequence-numbers", &[]),
    view("replication", "isr min-isr watermark offsets epochs fetches clients positions history", "", &[]),
    view("storage", "indexes figures zones table", "", &[("find", OFFSET)]),
    view("buffer", "chart", "chart", &[]),
    view("pipeline", "epochs steps", "", &[]),
    view("sizing", "need batches brokers", "need", SIZING),
    view("consumer", "heartbeats deadline callbacks history ledger", "", &[]),
    view("overview", "offsets replicas record-offsets values hashing followers last-read positions", "", &[]),
];

/// The view that sets no defaults.
pub static OVERVIEW: &View = &VIEWS[VIEWS.len() - 1];

pub const KEYWORDS: &[&str] = &[
    "topic topics",
    "partition partitions",
    "producer producers",
    "consumer consumers member",
    "group consumer-group",
    "share-group share",
    "pipeline",
    "cluster network",
    "broker brokers",
    "expect",
    "caption",
];

pub const BROKER_ID: Kind = Number(0, i32::MAX as u64);
pub const BROKER_IDS: Kind = Numbers(0, i32::MAX as u64);
pub const OFFSET: Kind = Number(0, 1_000_000_000);
pub const PARTITIONS: (&str, Kind) = ("partitions", Number(1, PARTITIONS_MAX as u64));
pub const PROCESSING: (&str, Kind) = ("processing processing-time", Time);
pub const DRAIN: (&str, Kind) = ("drain", Rate);
pub const REPLICAS: (&str, Kind) = ("replicas replication-factor replication.factor replication rf", BROKER_IDS);
pub const MIN_ISR: (&str, Kind) = ("min.insync.replicas min-isr", Config);
pub const SHARE_RESET: &str = "share.auto.offset.reset";
/// The configs that are left at their defaults.
pub const UNSET: (&str, Kind) = ("unset", Text);
/// The same range as that of a widget's `height` attribute.
pub const HEIGHT: (&str, Kind) = ("height", Kind::Pixels(200, 4_000));
pub const LANGUAGE: (&str, Kind) = ("language", Kind::Language);
const CLIENT: (&str, Kind) = ("client library", Client);
const ENCODING: (&str, Kind) = ("encoding key-encoding", Text);
const TRANSACTIONS: (&str, Kind) = ("transactions transactional", Flag);
const COUNT: Kind = Number(1, limits::RECORDS);
const HEADLINE: Table = &[("headline", Choice(&["stopped", "moved", "unread time"]))];

const SIZING: Table =
    &[("peak", Rate), ("growth", Number(1, 1_000)), ("produce", Rate), ("consume", Rate), ("second", Rate)];

/// The options of a `view` line.
pub const VIEW_LINE: Table = &[("focus", Text), ("layers layer", Text)];

pub const FIGURE: Table = &[
    ("from", Time),
    ("until to duration", Time),
    ("at", Time),
    ("layers layer", Text),
    ("show panels", Text),
    ("focus", Text),
    ("select", Text),
    ("lead", Text),
    ("seed", Number(0, u32::MAX as u64)),
    ("caption title", Text),
    ("infer", Flag),
    ("text", Choice(&["normal", "large"])),
    HEIGHT,
    LANGUAGE,
];

pub const PANELS: &str = "describe log code strip hash-steps sign-rules key-bytes residue-wheel counter terminal";

pub const TOPIC: Table = &[
    PARTITIONS,
    REPLICAS,
    ("compact compacted", Flag),
    ("offset records", OFFSET),
    MIN_ISR,
    ("retention.ms retention", Config),
    ("placement", Choice(&["ordered", "random"])),
    UNSET,
];

pub const PARTITION: Table = &[
    ("offset records", OFFSET),
    ("leader", BROKER_ID),
    ("replicas", BROKER_IDS),
    ("segments segment", Numbers(0, 1_000_000_000)),
    ("keys", Text),
    ("values", Text),
    ("every", Time),
    ("compact compacted", Flag),
    MIN_ISR,
];

pub const CLUSTER: Table =
    &[("brokers", BROKER_IDS), ("racks", Text), DRAIN, ("delay latency", Time), ("version", Version), MIN_ISR, UNSET];
pub const BROKER: Table = &[("rack broker.rack", Text), ("bandwidth", Rate), ("label", Text), MIN_ISR];

pub const PRODUCER: Table = &[
    CLIENT,
    TRANSACTIONS,
    ("id producer-id pid", Number(0, 1 << 48)),
    ("coordinator", BROKER_ID),
    ("label", Text),
    ("icon", Kind::Icon),
    ENCODING,
    ("acks", Config),
    ("retries", Config),
    ("partitioner", Config),
    ("enable.idempotence idempotence idempotent", Config),
    ("linger.ms linger", Config),
    ("compression.type compression", Config),
    UNSET,
];

pub const CONSUMER: Table = &[
    ("group group.id", Text),
    ("topics topic subscribe reads from input", Text),
    ("assign", Text),
    ("offset offsets position", Numbers(0, 1_000_000_000)),
    ("committed", Numbers(0, 1_000_000_000)),
    ("to output", Text),
    ("protocol", Choice(&["eager classic", "cooperative incremental", "consumer kip-848"])),
    (
        "assignor assignors",
        Choices(&[
            "range RangeAssignor",
            "roundrobin RoundRobinAssignor",
            "sticky StickyAssignor",
            "cooperative-sticky CooperativeStickyAssignor",
            "uniform",
        ]),
    ),
    ("membership", Choice(&["dynamic", "static"])),
    ("commit", Choice(&["auto", "before", "after", "manual"])),
    ("fetch_from", Choice(&["leader", "rack follower"])),
    CLIENT,
    TRANSACTIONS,
    PROCESSING,
    ("reload", Time),
    ("coordinator", BROKER_ID),
    ("label", Text),
    ("icon", Kind::Icon),
    ("isolation.level isolation", Config),
    ("auto.offset.reset reset", Config),
    ("client.rack rack", Config),
    UNSET,
];

pub const GROUP: Table = &[("name id group group.id", Text), ("members consumers", Number(1, limits::THINGS as u64))];

pub const SHARE_GROUP: Table = &[
    ("topics topic subscribe reads from", Text),
    PROCESSING,
    ("release-every", COUNT),
    ("reject-every", COUNT),
    ("share.auto.offset.reset reset", Config),
    (POLL_RECORDS, Config),
    UNSET,
];

pub const SEND: Table = &[
    ("topic to", Text),
    ("keys key", Text),
    ("value values", Text),
    ("rate", Rate),
    ("every", Time),
    ("count records", COUNT),
    ("size", Size),
    ("skew", Number(1, 100)),
    ("per-transaction", COUNT),
    ("partition", Number(0, PARTITIONS_MAX as u64 - 1)),
    ("burst", Number(1, BURST_MAX as u64)),
    ("after", Time),
    ("spread", PARTITIONS.1),
];

/// The options of the declaration with this keyword.
pub fn options_of(keyword: &str) -> &'static [Table] {
    match keyword {
        "topic" => &[TOPIC],
        "partition" => &[PARTITION],
        "producer" => &[PRODUCER],
        "consumer" => &[CONSUMER],
        "group" | "pipeline" => &[GROUP, CONSUMER],
        "share-group" => &[GROUP, SHARE_GROUP],
        "broker" => &[BROKER],
        _ => &[CLUSTER],
    }
}
