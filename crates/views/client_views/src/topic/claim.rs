//! The claims of the topic view, which lessons can check. Clients are identified by their display labels.
//!
//! A claim has words only if it says something that no explanation does. Otherwise the leading explanation is the
//! headline.

use messages::{tr, trn};
use serde::Serialize;
use viewkit::{Context, Kind, Outcome, Severity};

#[derive(Serialize)]
#[serde(tag = "claim", rename_all = "kebab-case")]
pub enum Claim<'a> {
    NoTopic,
    Offline { partitions: usize },
    Unwritable { partitions: usize },
    ConsumerFailed { consumer: &'a str, error: &'a str },
    SendsFailed { producer: &'a str, sends: u64, error: String },
    Stalled { partitions: usize, consumer: &'a str, cause: Stall },
    Locked { records: usize, holder: &'a str },
    KeysSplit(KeysSplit),
    KeysRerouted { key: &'a str, before: String, now: String },
    KeyLeftBehind { key: &'a str, first: String, second: String },
    // Reordering that the `audit` crate does not detect, because the records have no key, come from several producers,
    // or are read without a group.
    ReadOutOfOrder,
    PartitionsUnused { first: String, known: u32, partitions: usize },
    OldMetadata { client: &'a str, is_producer: bool },
    ConsumerError { consumer: &'a str, error: &'a str, summary: &'a str, wordings: Context<[&'a str; 2]> },
    StartedLate { reader: String, records: u64 },
    DeletedUnread { reader: String, records: u64 },
    Missed { consumer: &'a str, records: u64 },
    Unreplicated { records: u64 },
    Unprocessed { reader: Option<String>, records: u64, polled: u64 },
    Waiting { records: u64, reader: String, group: &'a str, cause: Delay },
    // Used instead of the `Waiting` warning if the picture already shows the open transaction.
    AwaitingCommit { records: u64, reader: String },
    ReadAgain { reader: String, records: u64 },
    KeepingUp { records: u64, are_all_live: bool },
    Stored { records: u64 },
    Empty,
}

#[derive(Serialize)]
pub struct KeysSplit {
    pub split: usize,
    /// The total number of keys, or `None` if there are too many to track.
    pub total: Option<u64>,
    /// The largest number of partitions that contain the same key.
    pub partitions: usize,
    pub reordered: u64,
}

/// Why a member keeps partitions that it does not read.
#[derive(Clone, Copy, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Stall {
    NotPolling,
    Crashed,
    Frozen,
    Closed,
}

/// The reason why records have not been read yet.
#[derive(Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Delay {
    Rebalance,
    NotPolling,
    // Lessons cannot check this cause, because a variant with fields is not reported.
    Paused {},
    OpenTransaction,
    Queued,
    Behind,
    Slowest,
    OldMetadata,
    NoAssignment,
    NoConsumer,
}

impl Claim<'_> {
    /// The explanations that state the same fact as this claim.
    fn tells(&self) -> &'static [Kind] {
        match self {
            Claim::KeysSplit(_) | Claim::KeyLeftBehind { .. } => &[Kind::KeysSplit],
            Claim::PartitionsUnused { .. } | Claim::OldMetadata { .. } => &[Kind::OldMetadata, Kind::Unassigned],
            Claim::StartedLate { .. } => &[Kind::StartedLate],
            Claim::DeletedUnread { .. } => &[Kind::DeletedUnread],
            Claim::Waiting { cause: Delay::NotPolling, .. } => &[Kind::NotPolling],
            Claim::Waiting { cause: Delay::Behind | Delay::Slowest, .. } => &[Kind::Behind],
            Claim::KeepingUp { .. } | Claim::Stored { .. } => &[Kind::Healthy],
            _ => &[],
        }
    }
}

impl viewkit::Claim for Claim<'_> {
    fn words(&self) -> Outcome {
        let outcome = match *self {
            Claim::NoTopic => Outcome::warning(tr!("The topic does not exist")),
            Claim::Empty => {
                Outcome::neutral(tr!("Your cluster is empty")).because(tr!("Add a topic to begin, or open an example."))
            }
            // The comparison of the two runs has the words.
            Claim::KeysRerouted { .. } => Outcome::unworded(Severity::Neutral),
            Claim::KeyLeftBehind { key, ref first, ref second } => key_left_behind(key, [first, second]),
            Claim::ReadOutOfOrder => Outcome::bad(tr!("Records were read out of order"))
                .because(tr!("Kafka guarantees order only within a partition."))
                .because(tr!("Records are ordered only within a partition.")),
            Claim::ConsumerError { consumer, wordings: Context([error, summary]), .. } => {
                Outcome::warning(summary).because(tr!("{consumer}: {error}.")).because(error)
            }
            Claim::StartedLate { ref reader, records } => started_late(reader, records),
            Claim::Missed { consumer, records } => missed(consumer, records),
            Claim::Waiting { records, ref reader, ref cause, .. } => waiting(records, reader, cause),
            Claim::ReadAgain { ref reader, records } => read_again(reader, records),
            Claim::KeysSplit(KeysSplit { reordered: 1.., .. }) => {
                Outcome { harms: vec![audit::Harm::Reordered], ..Outcome::unworded(Severity::Bad) }
            }
            Claim::Offline { .. }
            | Claim::Unwritable { .. }
            | Claim::ConsumerFailed { .. }
            | Claim::SendsFailed { .. } => Outcome::unworded(Severity::Bad),
            Claim::Stalled { .. }
            | Claim::Locked { .. }
            | Claim::KeysSplit(_)
            | Claim::PartitionsUnused { .. }
            | Claim::OldMetadata { .. }
            | Claim::DeletedUnread { .. }
            | Claim::Unreplicated { .. }
            | Claim::Unprocessed { .. } => Outcome::unworded(Severity::Warning),
            Claim::KeepingUp { .. } => Outcome::unworded(Severity::Good),
            Claim::AwaitingCommit { .. } => Outcome::unworded(Severity::Neutral),
            // The explanations count records only while nothing at all is waiting.
            Claim::Stored { records: 0 } => Outcome::neutral(tr!("No records are stored")),
            Claim::Stored { records } => {
                Outcome::neutral(trn!(records, "{records} record stored", "{records} records stored"))
            }
        };
        outcome.telling(self.tells())
    }
}

/// For a consumer that was moved past records, or that has no group.
fn started_late(reader: &str, records: u64) -> Outcome {
    // Translators: The reader is the name of a consumer, or a label such as "Group billing".
    let headline = trn!(records, "{reader} will not read {records} record", "{reader} will not read {records} records");
    Outcome::warning(headline)
        .or(trn!(records, "{records} record left unread", "{records} records left unread"))
        .because(tr!("Reading started at a later offset."))
}

/// For a consumer without a group, which the audit does not check.
fn missed(consumer: &str, records: u64) -> Outcome {
    Outcome::warning(trn!(records, "{consumer} missed {records} record", "{consumer} missed {records} records"))
        .or(trn!(records, "{records} record missed", "{records} records missed"))
        .because(tr!("The data was deleted before it was read."))
}

fn read_again(reader: &str, records: u64) -> Outcome {
    // Translators: The reader is the name of a consumer, or a label such as "Group billing".
    let headline =
        trn!(records, "{reader} has read {records} record again", "{reader} has read {records} records again");
    Outcome::neutral(headline).or(trn!(records, "{records} record read again", "{records} records read again"))
}

/// Also for preloaded records, whose partitions no explanation questions.
fn key_left_behind(key: &str, [first, second]: [&str; 2]) -> Outcome {
    // Translators: {first} and {second} are the names of partitions.
    Outcome::warning(tr!("{key} has records in {first} and {second}"))
        .or(tr!("A key is split"))
        .because(tr!("Partitions were added, and existing records do not move."))
        .because(tr!("Partitions were added."))
}

/// Counts the records between the positions and the ends of the logs, as the picture draws them.
fn waiting(records: u64, reader: &str, cause: &Delay) -> Outcome {
    let headline = trn!(records, "{records} record is waiting to be read", "{records} records are waiting to be read");
    let outcome = Outcome::warning(headline).or(trn!(records, "{records} record unread", "{records} records unread"));
    match cause {
        Delay::NotPolling => outcome.because(tr!("{consumer} is not polling.", consumer = reader)),
        // Translators: The reader is the name of a consumer, or a label such as "Group billing".
        Delay::Behind => outcome.because(tr!("{reader} has not caught up.")),
        Delay::Slowest => outcome.because(tr!("{reader} has the highest lag.")),
        Delay::Queued => outcome.because(tr!("Any member can acquire the next record.")),
        // Translators: "It" and "them" are the unread records.
        Delay::NoConsumer => {
            outcome.because(trn!(records, "{reader} has no consumer for it.", "{reader} has no consumer for them."))
        }
        _ => outcome,
    }
}
