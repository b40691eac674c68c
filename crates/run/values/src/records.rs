//! Queries that follow records from the producer to the consumer.

use std::rc::Rc;

use engine::event::{Record, TopicPartition};
use engine::{EventKind, KafkaError, Time};

use crate::{QueryInput, state};

/// A producer's choice of partition for a record.
#[derive(Clone, Copy, Debug)]
pub struct Sent<'a> {
    pub time: Time,
    pub record: &'a Record,
    pub to: &'a TopicPartition,
    /// The partition count in the producer's metadata.
    pub partitions: u32,
}

/// The key's text, which is empty for a null key.
pub(crate) fn key_of(record: &Record) -> &str {
    record.key_text.as_deref().unwrap_or_default()
}

pub(crate) fn has_key(record: &Record, key: &str) -> bool {
    record.key_text.as_deref() == Some(key)
}

/// The records of one producer or of all, in the order in which they were partitioned.
fn sent<'a>(run: QueryInput<'a>, by: Option<&str>) -> impl DoubleEndedIterator<Item = Sent<'a>> {
    run.events.iter().filter_map(move |event| match &event.kind {
        EventKind::RecordPartitioned { record, producer, partition, partitions, .. }
            if by.is_none_or(|name| **producer == *name) =>
        {
            Some(Sent { time: event.moment.time, record, to: partition, partitions: *partitions })
        }
        _ => None,
    })
}

/// The last record that a producer had partitioned by `time`.
pub fn last_sent<'a>(run: QueryInput<'a>, producer: &str, time: Time) -> Option<Sent<'a>> {
    sent(run, Some(producer)).rfind(|sent| sent.time <= time)
}

/// Consecutive records that went to the same partition number, as `[partition, records]`.
pub fn streaks(run: QueryInput<'_>) -> Vec<[u64; 2]> {
    let mut streaks: Vec<[u64; 2]> = Vec::new();
    for partition in sent(run, None).map(|sent| u64::from(sent.to.partition)) {
        match streaks.last_mut() {
            Some([last, records]) if *last == partition => *records += 1,
            _ => streaks.push([partition, 1]),
        }
    }
    streaks
}

/// How many records were sent before the first switch of partition.
pub fn first_streak(run: QueryInput<'_>) -> u64 {
    streaks(run).first().map_or(0, |[_, records]| *records)
}

/// Returns the last record that was sent with a key.
pub fn last_with_key<'a>(run: QueryInput<'a>, key: &str) -> Option<Sent<'a>> {
    sent(run, None).rfind(|sent| has_key(sent.record, key))
}

/// Returns the key of the records that were sent, if they have exactly one key between them.
pub fn only_key(run: QueryInput<'_>) -> Option<&str> {
    let mut keys = sent(run, None).filter_map(|sent| sent.record.key_text.as_deref());
    let first = keys.next()?;
    keys.all(|key| key == first).then_some(first)
}

/// The batches appended to a partition such as `clicks-2`, as `[records, bytes]`.
pub fn batches(run: QueryInput<'_>, partition: &str) -> impl Iterator<Item = [u64; 2]> {
    run.events.iter().filter_map(move |event| match &event.kind {
        EventKind::BatchAppended { batch, .. } if batch.partition.to_string() == partition => {
            Some([batch.records.len() as u64, batch.size_bytes.into()])
        }
        _ => None,
    })
}

/// The time, error and records of each failed send.
pub fn failures(run: QueryInput<'_>) -> impl Iterator<Item = (Time, &KafkaError, &[Rc<Record>])> {
    run.events.iter().filter_map(|event| match &event.kind {
        EventKind::SendFailed { error, records, .. } => Some((event.moment.time, &**error, &records[..])),
        _ => None,
    })
}

/// The records that one consumer or all have received, in that order.
pub(crate) fn received<'a>(
    run: QueryInput<'a>,
    by: Option<&str>,
) -> impl Iterator<Item = (&'a TopicPartition, &'a Record)> {
    let polls = run.events.iter().filter_map(move |event| match &event.kind {
        EventKind::RecordsRead { consumer, partition, records, .. } if by.is_none_or(|name| **consumer == *name) => {
            Some(records.iter().map(move |record| (partition, &**record)))
        }
        _ => None,
    });
    polls.flatten()
}

/// The values of a key in the order in which one consumer or all received them. A tombstone is `null`.
pub fn received_values<'a>(run: QueryInput<'a>, consumer: Option<&str>, key: &str) -> Vec<&'a str> {
    let records = received(run, consumer).filter(|(_, record)| has_key(record, key));
    records.map(|(_, record)| record.value.as_deref().unwrap_or("null")).collect()
}

/// Counts the acknowledged records of a topic that are lost, or will be if its offline partitions never come back.
pub fn lost(run: QueryInput<'_>, topic: &str) -> Option<u64> {
    let partitions = &state::topic(run.snapshot, topic)?.partitions;
    let is_offline = |of: &TopicPartition| {
        *of.topic == *topic && partitions.get(of.partition as usize).is_some_and(|it| it.leader.is_none())
    };
    let stranded = run.events.iter().map(|event| match &event.kind {
        EventKind::BatchAcknowledged { batch, .. } if is_offline(&batch.partition) => {
            batch.records.iter().filter(|record| !run.audit.is_lost(record)).count() as u64
        }
        _ => 0,
    });
    Some(run.audit.lost_in(topic) + stranded.sum::<u64>())
}

/// Counts the keys whose `send()` failed and that never reached a topic.
pub fn dropped(run: QueryInput<'_>, topic: &str) -> Option<usize> {
    let entries = state::topic(run.snapshot, topic)?.partitions.iter().flat_map(|partition| &partition.records);
    let failed = ordering::set(failures(run).flat_map(|(_, _, records)| records).map(|record| key_of(record)));
    Some(failed.difference(&ordering::set(entries.map(|entry| key_of(&entry.record)))).count())
}

/// Counts the keys for which a consumer did not receive exactly what a producer sent, in order.
pub fn garbled(run: QueryInput<'_>, producer: &str, consumer: &str) -> usize {
    let sent: Vec<&Record> = sent(run, Some(producer)).map(|sent| sent.record).collect();
    let received: Vec<&Record> = received(run, Some(consumer)).map(|(_, record)| record).collect();
    let values = |records: &[&Record], key: &str| -> Vec<_> {
        records.iter().filter(|record| key_of(record) == key).map(|record| record.value.clone()).collect()
    };
    let keys = ordering::set(sent.iter().map(|record| key_of(record)));
    keys.into_iter().filter(|key| values(&sent, key) != values(&received, key)).count()
}
