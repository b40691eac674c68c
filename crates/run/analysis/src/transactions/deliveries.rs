//! What the consumers of one isolation level have received of the records in some logs.

use engine::snapshot::{ConsumerSnapshot, Fate, LogRecord};
use ordering::Order;

use super::{Log, fate, marker_in};

/// A consumer's snapshot remembers this many records.
const RECENT_MAX: usize = 64;

pub struct Deliveries<'a> {
    /// The newest records of the run, oldest first.
    pub receipts: Vec<Receipt<'a>>,
    /// How many records the consumers have received.
    pub received: u64,
    /// Whether the run is so short that `receipts` has all of its records.
    pub is_complete: bool,
}

/// One record as the consumers see it.
#[derive(Clone, Copy)]
pub struct Receipt<'a> {
    /// The place of its partition.
    pub lane: usize,
    pub record: &'a LogRecord,
    pub delivery: Delivery,
}

/// Whether a record has reached the application, or why not.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Delivery {
    Received,
    /// Aborted, and filtered out.
    Skipped,
    /// Its own transaction is open.
    AwaitsMarker,
    /// It is at or above the last stable offset.
    Held,
    NotFetched,
}

/// Whether a consumer has a position in a log, or has lately read from it.
pub fn reads(consumer: &ConsumerSnapshot, log: &Log<'_>) -> bool {
    let is_log = |topic: &str, partition: u32| *topic == *log.at.topic && partition == log.at.partition;
    consumer.positions.iter().any(|at| is_log(&at.topic, at.partition))
        || consumer.recent.iter().any(|at| is_log(&at.topic, at.partition))
}

/// The consumers of one isolation level that read some of these logs.
pub fn readers<'a>(
    all: &'a [ConsumerSnapshot],
    logs: &[Log<'_>],
    is_read_committed: bool,
) -> Vec<&'a ConsumerSnapshot> {
    let of_level = all.iter().filter(|one| one.is_read_committed == is_read_committed);
    of_level.filter(|one| logs.iter().any(|log| reads(one, log))).collect()
}

impl<'a> Deliveries<'a> {
    pub fn new(logs: &[Log<'a>], members: &[&ConsumerSnapshot], is_read_committed: bool) -> Deliveries<'a> {
        // Collect the newest data records of the run, in the order in which they were appended.
        let mut records: Vec<(usize, &LogRecord)> = Vec::new();
        for (lane, log) in logs.iter().enumerate().filter(|(_, log)| !log.at.topic.starts_with("__")) {
            let is_data = |record: &&LogRecord| record.offset >= log.first_offset && marker_in(record).is_none();
            records.extend(log.records().iter().filter(is_data).map(|record| (lane, record)));
        }
        records.order_by_key(|(_, record)| record.appended);
        let is_whole =
            |log: &Log<'_>| log.lists_all || log.records().first().is_none_or(|first| first.offset < log.first_offset);
        let is_complete = records.len() < RECENT_MAX && logs.iter().all(is_whole);
        records.drain(..records.len().saturating_sub(RECENT_MAX));

        // If older records are missing, use the consumers' own counts.
        let receipts = receipts(logs, &records, members, is_read_committed);
        let known = receipts.iter().filter(|receipt| receipt.delivery == Delivery::Received).count() as u64;
        let received = if is_complete { known } else { members.iter().map(|one| one.read_count).sum() };
        Deliveries { receipts, received, is_complete }
    }

    /// Whether they have received this record after an aborted attempt to send it. A workload repeats by design.
    pub fn repeats_aborted(&self, receipt: &Receipt<'_>) -> bool {
        let record = &receipt.record.record;
        let is_attempt = |other: &Receipt<'_>| {
            (other.lane, other.delivery, fate(other.record)) == (receipt.lane, Delivery::Received, Some(Fate::Aborted))
                && other.record.offset < receipt.record.offset
                && (&other.record.record.key, &other.record.record.value) == (&record.key, &record.value)
        };
        let is_identifiable = record.command.is_some() && record.key.is_some();
        receipt.delivery == Delivery::Received && is_identifiable && self.receipts.iter().any(is_attempt)
    }
}

fn receipts<'a>(
    logs: &[Log<'a>],
    records: &[(usize, &'a LogRecord)],
    members: &[&ConsumerSnapshot],
    is_read_committed: bool,
) -> Vec<Receipt<'a>> {
    let read = members.iter().flat_map(|one| &one.recent);
    let read = ordering::set(read.map(|read| (read.offset, read.partition, &*read.topic)));
    // What a busy consumer read may have dropped out of its recent records.
    let busy: Vec<_> =
        members.iter().filter(|one| one.recent.len() >= RECENT_MAX).flat_map(|one| &one.positions).collect();
    let receipt = |&(lane, record): &(usize, &'a LogRecord)| {
        let at = &logs[lane].at;
        let is_passed = || {
            busy.iter()
                .any(|own| own.partition == at.partition && own.position > record.offset && own.topic == at.topic)
        };
        let is_unstable = record.offset >= logs[lane].state.map_or(0, |state| state.last_stable_offset);
        let delivery = match fate(record) {
            Some(Fate::Aborted) if is_read_committed => Delivery::Skipped,
            _ if read.contains(&(record.offset, at.partition, &*at.topic)) || is_passed() => Delivery::Received,
            Some(Fate::Open) if is_read_committed => Delivery::AwaitsMarker,
            _ if is_read_committed && is_unstable => Delivery::Held,
            _ => Delivery::NotFetched,
        };
        Receipt { lane, record, delivery }
    };
    records.iter().map(receipt).collect()
}
