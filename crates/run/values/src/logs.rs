//! Queries about what logs hold: their records, how long those are retained, and their files.

use std::collections::BTreeMap;

use engine::snapshot::{LogRecord, PartitionSnapshot, TopicSnapshot};
use engine::{Duration, EventKind, Time};
use ordering::Order;

use crate::records::{has_key, key_of};
use crate::{Fraction, QueryInput, Source, state};

fn entries(topic: &TopicSnapshot) -> impl Iterator<Item = &LogRecord> {
    topic.partitions.iter().flat_map(|partition| &partition.records)
}

/// Counts the partitions of a topic that have been written to.
pub fn partitions_used(run: QueryInput<'_>, name: &str) -> usize {
    let topics = run.snapshot.topics.iter().filter(|topic| *topic.name == *name);
    topics.flat_map(|topic| &topic.partitions).filter(|partition| partition.log_end_offset > 0).count()
}

/// One partition's share of the records written to a topic.
pub fn share(run: QueryInput<'_>, topic: &str, partition: u32) -> Option<Fraction> {
    let offsets = state::topic(run.snapshot, topic)?.partitions.iter().map(|partition| partition.log_end_offset);
    Some(Fraction(offsets.clone().nth(partition as usize).unwrap_or(0), offsets.sum()))
}

/// Where the matching records are, such as `orders-1@2`, in log order.
pub fn locations(run: QueryInput<'_>, key: Option<&str>, value: Option<&str>, producer: Option<&str>) -> Vec<String> {
    let mut found = Vec::new();
    for topic in &run.snapshot.topics {
        for partition in &topic.partitions {
            let matching = partition.records.iter().filter(|entry| {
                key.is_none_or(|key| has_key(&entry.record, key))
                    && value.is_none_or(|value| entry.record.value.as_deref() == Some(value))
                    && producer.is_none_or(|name| &*entry.record.producer == name)
            });
            found.extend(matching.map(|entry| format!("{}-{}@{}", topic.name, partition.partition, entry.offset)));
        }
    }
    found
}

/// A partition's records, such as `40 trip-9001 4001/0` or `41 ABORT 4001/1`: the offset, then the
/// marker, key or value, then the producer id and epoch.
pub fn lines(run: QueryInput<'_>, partition: &str) -> Option<Vec<String>> {
    let line = |entry: &LogRecord| {
        let label = state::marker(entry).or(entry.record.key_text.as_deref()).or(entry.record.value.as_deref());
        let origin = entry.origin.as_ref().map(|origin| format!(" {}/{}", origin.producer_id, origin.epoch));
        format!("{} {}{}", entry.offset, label.unwrap_or("none"), origin.unwrap_or_default())
    };
    let records = &state::partition(run.snapshot, partition)?.records;
    Some(records.iter().map(line).collect())
}

/// The value that a key ends up with if whole partitions are read in `order`.
/// It is `Some(None)` after a tombstone, or if the key has no record.
pub fn latest_value<'a>(run: QueryInput<'a>, topic: &str, order: &[u32], key: &str) -> Option<Option<&'a str>> {
    let partitions = &state::topic(run.snapshot, topic)?.partitions;
    let last_in =
        |number: &u32| partitions.get(*number as usize)?.records.iter().rfind(|entry| has_key(&entry.record, key));
    Some(order.iter().rev().find_map(last_in).and_then(|entry| entry.record.value.as_deref()))
}

/// The latest value of one key or of all, in each partition of a topic. Sorted, without tombstones.
pub fn live_values<'a>(run: QueryInput<'a>, topic: &str, key: Option<&str>) -> Option<Vec<&'a str>> {
    let mut values = Vec::new();
    for partition in &state::topic(run.snapshot, topic)?.partitions {
        let mut latest = BTreeMap::new();
        latest.extend(partition.records.iter().map(|entry| (key_of(&entry.record), entry.record.value.as_deref())));
        let asked = latest.into_iter().filter(|(known, _)| key.is_none_or(|key| key == *known));
        values.extend(asked.filter_map(|(_, value)| value));
    }
    values.order();
    Some(values)
}

/// Counts the keys that have records in more than one partition of a topic.
pub fn split_keys(run: QueryInput<'_>, topic: &str) -> Option<usize> {
    let topic = state::topic(run.snapshot, topic)?;
    let has = |partition: &PartitionSnapshot, key| partition.records.iter().any(|entry| key_of(&entry.record) == key);
    let keys = ordering::set(entries(topic).map(|entry| key_of(&entry.record))).into_iter();
    Some(keys.filter(|key| topic.partitions.iter().filter(|partition| has(partition, *key)).count() > 1).count())
}

/// Counts the pairs of a topic's records that share a partition, and so have a defined order.
pub fn ordered_pairs(run: QueryInput<'_>, topic: &str) -> Option<u64> {
    let counts = state::topic(run.snapshot, topic)?.partitions.iter().map(|partition| partition.record_count);
    Some(counts.map(|count| count * count.saturating_sub(1) / 2).sum())
}

/// The longest or shortest time for which a topic with one partition retained a batch during the period.
/// For the longest time, an older batch counts from the start of the period.
pub fn retention(run: QueryInput<'_>, topic: &str, is_longest: bool) -> Option<Duration> {
    let topic = &state::topic(run.snapshot, topic)?.name;
    // The base offset of each batch, when it was written, and when it was deleted.
    let mut batches: Vec<(u64, Time, Option<Time>)> = Vec::new();
    for event in run.history {
        match &event.kind {
            EventKind::BatchAppended { batch, base_offset, .. } if batch.partition.topic == *topic => {
                batches.push((*base_offset, event.moment.time, None));
            }
            EventKind::LogStartMoved { partition, log_start_offset, .. } if partition.topic == *topic => {
                for (_, _, deleted) in batches.iter_mut().filter(|(offset, ..)| offset < log_start_offset) {
                    deleted.get_or_insert(event.moment.time);
                }
            }
            _ => {}
        }
    }
    let batches = batches.into_iter().filter(|(_, _, deleted)| deleted.is_none_or(|deleted| deleted > run.start));
    let ages = batches.clone().map(|(_, written, deleted)| deleted.unwrap_or(run.now()).since(written.max(run.start)));
    let shortest = batches.filter_map(|(_, written, deleted)| Some(deleted?.since(written))).min();
    shortest.filter(|_| !is_longest).or(ages.max())
}

/// How many batches a partition's leader scans to find an offset.
pub fn scanned(run: QueryInput<'_>, source: &impl Source, topic: &str, partition: u32, offset: u64) -> Option<u32> {
    let leader = state::topic(run.snapshot, topic)?.partitions.get(partition as usize)?.leader?;
    Some(source.lookup(leader, topic, partition, offset)?.batches_scanned)
}

/// One broker's replica of a partition.
#[derive(Clone, Copy, Debug)]
pub struct Replica<'a> {
    pub broker: u32,
    pub topic: &'a str,
    pub partition: u32,
}

impl Replica<'_> {
    /// The steps to an offset: the segment's base offset, the index entry's relative offset and position, the batches
    /// scanned, and the position found.
    pub fn lookup(self, source: &impl Source, offset: u64) -> Option<[u64; 5]> {
        let found = source.lookup(self.broker, self.topic, self.partition, offset)?;
        Some([found.segment, found.entry.0.into(), found.entry.1.into(), found.batches_scanned.into(), found.position])
    }

    /// The offset index of a segment, as `[relative offset, position]`.
    pub fn index_entries(self, source: &impl Source, base_offset: u64) -> Option<Vec<[u32; 2]>> {
        let log = source.log_view(self.broker, self.topic, self.partition)?;
        let segment = log.segments.iter().filter(|segment| segment.base_offset == base_offset);
        Some(segment.flat_map(|segment| &segment.offset_index).map(|entry| (*entry).into()).collect())
    }

    /// The file names in the replica's directory that have this ending.
    pub fn files(self, source: &impl Source, ending: &str) -> Option<Vec<String>> {
        let files = source.log_view(self.broker, self.topic, self.partition)?.files;
        Some(files.into_iter().map(|(name, _)| name).filter(|name| name.ends_with(ending)).collect())
    }
}
