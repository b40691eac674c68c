//! Invariants of the state: ISRs, log end offsets and every replica's records. Those of events are in `model.rs`.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use engine::event::{Record, RecordId};
use engine::snapshot::{PartitionSnapshot, ReplicaSnapshot, Snapshot, TopicSnapshot};

use super::model::{Guarantees, PartitionState};
use crate::model::Watched;

/// The high watermarks that leaders have exposed to consumers, by topic id, partition and leader epoch.
pub(super) type HighWatermarks = BTreeMap<(String, u32, u32), u64>;

/// Leader epoch and record by offset.
type Records = BTreeMap<u64, (u32, Rc<Record>)>;

/// Checks the present state.
pub(super) fn check(seed: u64, timeline: &Watched, watermarks: &mut HighWatermarks) {
    let snapshot = timeline.snapshot(0);
    for topic in &snapshot.topics {
        let guarantees = timeline.observer().guarantees(&topic.name);
        let mut written = BTreeSet::new();
        for partition in &topic.partitions {
            let place = format!("seed {seed}: {}-{} at {}", topic.name, partition.partition, timeline.now());
            check_isr(&place, &snapshot, partition);
            check_ends(&place, guarantees, partition);
            check_high_watermark(&place, topic, partition, watermarks);
            let logs = contents(&place, guarantees, timeline, topic, partition);
            if guarantees.is_clean {
                check_agreement(&place, partition, &logs);
            }
            let leader = partition.leader.and_then(|leader| logs.get(&leader));
            let known = timeline.observer().known(&topic.name, partition.partition);
            if let (Some(leader), Some(known)) = (leader, known) {
                check_guarantees(&place, guarantees, partition, known, leader);
            }
            if let (Some(leader), true) = (leader, guarantees.is_clean) {
                check_once(&place, timeline, leader, &mut written);
            }
        }
    }
}

/// Only live replicas are in sync. Without eligible leader replicas, the last one stays in the set.
fn check_isr(place: &str, snapshot: &Snapshot, partition: &PartitionSnapshot) {
    let PartitionSnapshot { isr, replicas, leader, .. } = partition;
    assert!(isr.iter().all(|broker| replicas.contains(broker)), "{place}: ISR {isr:?} is not among {replicas:?}");
    assert!(leader.is_none_or(|leader| isr.contains(&leader)), "{place}: {leader:?} leads outside of {isr:?}");
    let is_fenced = |broker: &u32| snapshot.brokers.iter().any(|found| found.id == *broker && found.is_fenced);
    let is_last = isr.len() == 1 && leader.is_none();
    assert!(is_last || !isr.iter().any(is_fenced), "{place}: a fenced broker is in {isr:?}");
}

fn check_ends(place: &str, guarantees: Guarantees, partition: &PartitionSnapshot) {
    for log in &partition.logs {
        let (start, mark, end) = (log.log_start_offset, log.high_watermark, log.log_end_offset);
        assert!(start <= end && mark <= end, "{place}: {start}, {mark}, {end} at broker {}", log.broker);
        let is_member = partition.isr.contains(&log.broker) && partition.leader.is_some();
        let least = partition.high_watermark;
        assert!(
            !(is_member && guarantees.is_clean) || end >= least,
            "{place}: {} is in sync and ends at {end}, below {least}",
            log.broker
        );
    }
}

/// The high watermark that one leader exposes to consumers never decreases.
fn check_high_watermark(
    place: &str,
    topic: &TopicSnapshot,
    partition: &PartitionSnapshot,
    watermarks: &mut HighWatermarks,
) {
    let leads = |log: &&ReplicaSnapshot| {
        let knows_it = log.epochs.last().is_none_or(|(epoch, _)| *epoch <= partition.leader_epoch);
        Some(log.broker) == partition.leader && log.is_leader && knows_it
    };
    let Some(log) = partition.logs.iter().find(leads) else { return };
    let key = (topic.topic_id.to_string(), partition.partition, partition.leader_epoch);
    let before = watermarks.insert(key, log.high_watermark).unwrap_or(0);
    assert!(log.high_watermark >= before, "{place}: the high watermark fell from {before} to {}", log.high_watermark);
}

/// Every replica's records by offset: offsets rise, and none is missing unless something was compacted.
fn contents(
    place: &str,
    guarantees: Guarantees,
    timeline: &Watched,
    topic: &TopicSnapshot,
    partition: &PartitionSnapshot,
) -> BTreeMap<u32, Records> {
    let mut logs = BTreeMap::new();
    for log in &partition.logs {
        let mut records = Records::new();
        let Some(directory) = timeline.log_view(log.broker, &topic.name, partition.partition) else { continue };
        for segment in &directory.segments {
            let batches = timeline.batches(log.broker, &topic.name, partition.partition, segment.base_offset);
            for batch in batches {
                for (offset, record) in &batch.records {
                    let last = records.last_key_value().map(|(last, _)| *last);
                    let is_next = last.is_none_or(|last| *offset == last + 1);
                    let rises = last.is_none_or(|last| *offset > last);
                    assert!(rises, "{place}: offset {offset} follows {last:?} at {}", log.broker);
                    assert!(is_next || !guarantees.has_no_gaps, "{place}: {offset} follows {last:?} at {}", log.broker);
                    records.insert(*offset, (batch.leader_epoch, Rc::clone(record)));
                }
            }
        }
        let last = records.last_key_value().map(|(last, _)| *last);
        assert!(last.is_none_or(|last| last < log.log_end_offset), "{place}: {last:?} is past the log end");
        logs.insert(log.broker, records);
    }
    logs
}

/// Below the high watermark all replicas have the same record at an offset.
fn check_agreement(place: &str, partition: &PartitionSnapshot, logs: &BTreeMap<u32, Records>) {
    let mark = |broker: u32| partition.logs.iter().find(|log| log.broker == broker).map_or(0, |log| log.high_watermark);
    let mut agreed: BTreeMap<u64, (u32, (u32, RecordId))> = BTreeMap::new();
    for (broker, records) in logs {
        for (offset, (epoch, record)) in records.range(..mark(*broker)) {
            let record = (*epoch, record.id);
            let (other, first) = agreed.entry(*offset).or_insert((*broker, record));
            assert_eq!(*first, record, "{place}: {other} and {broker} differ at {offset}");
        }
    }
}

/// What was acknowledged or read is still there, at its offset.
fn check_guarantees(
    place: &str,
    guarantees: Guarantees,
    partition: &PartitionSnapshot,
    known: &PartitionState,
    leader: &Records,
) {
    let start = partition.log_start_offset;
    for (offset, id) in known.acknowledged.range(start..).filter(|_| guarantees.is_durable) {
        let found = leader.get(offset).map(|(_, record)| &record.id);
        assert_eq!(found, Some(id), "{place}: acknowledged offset {offset} is lost");
    }
    for (offset, id) in known.read.range(start..).filter(|_| guarantees.is_clean) {
        let found = leader.get(offset).map(|(_, record)| &record.id);
        let may_miss = !guarantees.has_no_gaps && found.is_none();
        assert!(may_miss || found == Some(id), "{place}: offset {offset} was read as {id:?} and is {found:?}");
    }
}

/// An idempotent producer's record is in a topic once.
fn check_once(place: &str, timeline: &Watched, leader: &Records, written: &mut BTreeSet<RecordId>) {
    for (offset, (_, record)) in leader {
        let is_new = written.insert(record.id);
        let may_repeat = !timeline.observer().is_idempotent(&record.producer);
        assert!(is_new || may_repeat, "{place}: {:?} is written twice, at {offset} again", record.id);
    }
}
