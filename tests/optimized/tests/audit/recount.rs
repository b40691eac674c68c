//! Counts the harms of a run at rest, record by record, from all its events and its final logs.
//!
//! It shares no code with the audit. Of the simulator's notes it uses only positions, which no event has.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use engine::event::{Name, Record, RecordId, TopicPartition};
use engine::group::GroupEvent;
use engine::scenario::ConsumerSpec;
use engine::snapshot::{Fate, LogRecord};
use engine::transaction::{MarkerKind, TransactionEvent};
use engine::{Command, Event, EventKind, NodeId, Scenario, Snapshot};

pub struct History<'a> {
    pub scenario: &'a Scenario,
    pub events: &'a [Event],
    /// Each position that a member of a group was given.
    pub positions: &'a BTreeMap<(Name, TopicPartition), Vec<u64>>,
    pub snapshot: &'a Snapshot,
}

/// A record that a member has polled, and when it was done with it.
struct Processing<'a> {
    micros: u64,
    consumer: &'a str,
    group: &'a str,
    partition: &'a TopicPartition,
    offset: u64,
    record: &'a Record,
}

fn fate(entry: &LogRecord) -> Option<Fate> {
    entry.origin.as_ref().and_then(|origin| origin.fate)
}

/// The records that first appear in their scope after a later one with the same producer and key.
fn overtaken<'a, S: Ord + Copy>(sequence: impl Iterator<Item = (S, &'a Record)>) -> BTreeSet<RecordId> {
    let mut seen: BTreeMap<_, BTreeSet<RecordId>> = BTreeMap::new();
    let mut found = BTreeSet::new();
    for (scope, record) in sequence.filter(|it| it.1.key.is_some() && it.1.id.producer < engine::limits::PRODUCERS_MAX)
    {
        let ids = seen.entry((scope, &record.producer, &record.key)).or_default();
        if ids.insert(record.id) && ids.last() != Some(&record.id) {
            found.insert(record.id);
        }
    }
    found
}

impl History<'_> {
    /// In the order of `Harm::ALL`.
    pub fn counts(&self) -> [u64; 5] {
        let processed = self.processed();
        let mut reordered = overtaken(self.appended().into_iter());
        reordered.extend(overtaken(processed.iter().map(|it| ((it.group, &it.partition.topic), it.record))));
        let mut seen = BTreeSet::new();
        let again = processed.iter().filter(|it| !seen.insert((it.group, it.partition, it.offset, it.record.id)));
        let reprocessed: BTreeSet<_> = again.map(|it| (it.partition, it.offset, it.record.id)).collect();
        [self.lost(), self.duplicated(), self.skipped(&processed), reordered.len(), reprocessed.len()]
            .map(|it| it as u64)
    }

    fn stored(&self) -> Vec<(TopicPartition, &LogRecord)> {
        let mut stored = Vec::new();
        for topic in self.snapshot.topics.iter().filter(|topic| !topic.is_internal) {
            for state in &topic.partitions {
                let partition = TopicPartition { topic: Rc::clone(&topic.name), partition: state.partition };
                let records = state.records.iter().filter(|it| it.origin.as_ref().is_none_or(|it| it.marker.is_none()));
                stored.extend(records.map(|entry| (partition.clone(), entry)));
            }
        }
        stored
    }

    /// The topic and record of each append, in order. A truncated append gives way to a retry that has survived.
    fn appended(&self) -> Vec<(&Name, &Record)> {
        let survivors: BTreeMap<_, _> = self.stored().iter().rev().map(|(_, it)| (it.record.id, it.appended)).collect();
        let mut appended = Vec::new();
        for event in self.events {
            if let EventKind::BatchAppended { batch, .. } = &event.kind {
                let records =
                    batch.records.iter().filter(|it| survivors.get(&it.id).is_none_or(|at| *at == event.moment));
                appended.extend(records.map(|record| (&batch.partition.topic, &**record)));
            }
        }
        appended
    }

    fn lost(&self) -> usize {
        let mut kept: BTreeSet<RecordId> = self.stored().iter().map(|(_, entry)| entry.record.id).collect();
        let (mut acknowledged, mut failed) = (BTreeSet::new(), BTreeSet::new());
        for event in self.events {
            match &event.kind {
                EventKind::BatchAcknowledged { batch, .. } => acknowledged.extend(batch.records.iter().map(|it| it.id)),
                EventKind::SendFailed { records, .. } => failed.extend(records.iter().map(|it| it.id)),
                EventKind::RecordPartitioned { record, .. } => _ = failed.remove(&record.id),
                _ => {}
            }
        }
        kept.extend(failed);
        kept.extend(self.aborted());
        acknowledged.difference(&kept).count()
    }

    /// The records that an abort marker has followed, whether or not a log still has them.
    fn aborted(&self) -> Vec<RecordId> {
        let mut producer_ids: BTreeMap<&Name, u64> = BTreeMap::new();
        let mut open: BTreeMap<(&TopicPartition, u64), Vec<RecordId>> = BTreeMap::new();
        let mut aborted = Vec::new();
        for event in self.events {
            match &event.kind {
                EventKind::Transaction(
                    TransactionEvent::ProducerIdAssigned { producer, producer_id, .. }
                    | TransactionEvent::ProducerEpochRaised { producer, producer_id, .. },
                ) => _ = producer_ids.insert(producer, *producer_id),
                EventKind::BatchAppended { batch, .. } => {
                    if let Some(id) = batch.records.first().and_then(|first| producer_ids.get(&first.producer)) {
                        open.entry((&batch.partition, *id)).or_default().extend(batch.records.iter().map(|it| it.id));
                    }
                }
                EventKind::Transaction(TransactionEvent::MarkerAppended { partition, marker, producer_id, .. }) => {
                    let ended = open.remove(&(partition, *producer_id)).unwrap_or_default();
                    if *marker == MarkerKind::Abort {
                        aborted.extend(ended);
                    }
                }
                _ => {}
            }
        }
        aborted
    }

    fn duplicated(&self) -> usize {
        let (stored, mut seen) = (self.stored(), BTreeSet::new());
        let counted = stored.iter().filter(|(_, entry)| matches!(fate(entry), None | Some(Fate::Committed)));
        let identities = counted.map(|(partition, LogRecord { record, .. })| {
            let mut headers = record.headers.iter().flat_map(|headers| headers.iter());
            (&partition.topic, headers.find(|it| &*it.0 == engine::pipeline::SOURCE_HEADER).ok_or(record.id))
        });
        identities.filter(|identity| !seen.insert(*identity)).count()
    }

    /// In order of time.
    fn processed(&self) -> Vec<Processing<'_>> {
        let mut specs: BTreeMap<&str, &ConsumerSpec> =
            self.scenario.consumers.iter().map(|it| (&*it.name, it)).collect();
        let (mut all, mut frozen) = (Vec::<Processing>::new(), Vec::new());
        let (stored, mut offsets) = (self.stored(), BTreeMap::<RecordId, Vec<u64>>::new());
        stored.iter().for_each(|(_, entry)| offsets.entry(entry.record.id).or_default().push(entry.offset));
        for event in self.events {
            let now = event.moment.time.0;
            match &event.kind {
                EventKind::CommandApplied { command, .. } => {
                    if let Command::Consumer(spec) = &**command {
                        specs.insert(&spec.name, spec);
                    }
                }
                EventKind::RecordsRead { consumer, partition, first_offset, records } => {
                    let spec = specs[&**consumer];
                    let Some(group) = spec.configs.get("group.id") else { continue };
                    let mut micros =
                        all.last().filter(|it| *it.consumer == **consumer).map_or(now, |it| it.micros.max(now));
                    let mut next = *first_offset;
                    for record in records {
                        let offset =
                            *offsets.get(&record.id).into_iter().flatten().find(|it| **it >= next).unwrap_or(&next);
                        (micros, next) = (micros + spec.processing.map_or(0, |each| each.0), offset + 1);
                        all.push(Processing { micros, consumer, group, partition, offset, record });
                    }
                }
                EventKind::Transaction(TransactionEvent::ClientFrozen { client: NodeId::Consumer { name } }) => {
                    frozen.extend(all.extract_if(.., |it| *it.consumer == **name && it.micros > now));
                }
                EventKind::Transaction(TransactionEvent::ClientThawed { client: NodeId::Consumer { name } }) => {
                    let resumed = frozen.extract_if(.., |it| *it.consumer == **name);
                    all.extend(resumed.map(|it| Processing { micros: it.micros.max(now), ..it }));
                }
                EventKind::Transaction(TransactionEvent::ClientCrashed { client: NodeId::Consumer { name } }) => {
                    all.retain(|it| *it.consumer != **name || it.micros <= now);
                    frozen.retain(|it| *it.consumer != **name);
                }
                _ => {}
            }
        }
        all.retain(|it| it.micros <= self.snapshot.moment.time.0);
        all.sort_by_key(|it| it.micros);
        all
    }

    fn skipped(&self, processed: &[Processing]) -> usize {
        let (stored, mut skipped) = (self.stored(), BTreeSet::new());
        for ((group, partition), positions) in self.positions {
            let own = processed.iter().filter(|it| *it.group == **group && it.partition == partition);
            let done: BTreeSet<u64> = own.map(|it| it.offset).collect();
            let start = if self.is_newer(partition, group) { 0 } else { positions[0] };
            let passed = start..*positions.iter().chain(&done).max().unwrap_or(&0);
            let records = stored.iter().filter(|it| it.0 == *partition && fate(it.1) != Some(Fate::Aborted));
            let missed =
                records.map(|it| it.1.offset).filter(|offset| passed.contains(offset) && !done.contains(offset));
            skipped.extend(missed.map(|offset| (partition, offset)));
        }
        skipped.len()
    }

    /// Whether a partition was created after a group had formed.
    fn is_newer(&self, wanted: &TopicPartition, name: &Name) -> bool {
        let first = self.events.iter().find_map(|event| match &event.kind {
            EventKind::LeaderElected { partition, .. } if partition == wanted => Some(false),
            EventKind::Group(GroupEvent::AssignmentMade { group, .. }) if group == name => Some(true),
            _ => None,
        });
        first == Some(true)
    }
}
