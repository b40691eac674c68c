//! Chooses a record's partition and appends the record to a batch.
//!
//! Follows `KafkaProducer.doSend` and `RecordAccumulator.append` of Kafka 4.3.1, including the sticky partition switch
//! before and after the append. The algorithms are in the `partitioner` crate.

use std::rc::Rc;

use litemap::LiteMap;
use partitioner::{Keyless, View};
use protocol::event::EventKind;
use protocol::ids::{Name, TopicPartition};
use protocol::record::{Decision, Record};
use protocol::snapshot::LastRecord;
use protocol::time::Time;
use runtime::outbox::Outbox;
use runtime::rng::{PartitionerSource, Stream};

use super::accumulator::{Accumulator, Appended, Attempt, Key};
use super::draining::Drainer;
use super::key_memory::{Hashed, KeyMemories};
use super::plan::ProducerPlan;
use crate::metadata::{KnownTopic, Metadata};

/// One topic's partitioner state for records without a key.
#[derive(Clone, Debug)]
pub struct Sticky {
    pub keyless: Keyless,
    /// The length of each partition's queue at the sender's last iteration.
    pub queue_sizes: Option<Vec<u32>>,
    records: u64,
    bytes: u64,
}

/// The partition of a record, and why.
#[derive(Clone, Debug)]
pub(super) struct Choice {
    pub partition: u32,
    /// For a record without a usable key, this is `None` until after the append.
    decision: Option<Decision>,
    /// The key's previous partition, if it was different.
    moved_from: Option<u32>,
    /// The sticky partition before this record.
    sticky_before: Option<u32>,
}

impl Choice {
    fn of(partition: u32, decision: Decision, moved_from: Option<u32>) -> Choice {
        Choice { partition, decision: Some(decision), moved_from, sticky_before: None }
    }
}

impl Sticky {
    pub fn new(keyless: Keyless) -> Sticky {
        Sticky { keyless, queue_sizes: None, records: 0, bytes: 0 }
    }

    /// Counts a record for the current partition.
    pub fn count(&mut self, bytes: u64) {
        self.records += 1;
        self.bytes += bytes;
    }

    /// Takes the record and byte counts of the previous partition after a switch.
    pub fn take_counts(&mut self) -> (u64, u64) {
        (std::mem::take(&mut self.records), std::mem::take(&mut self.bytes))
    }
}

/// A record that is about to be appended.
pub(super) struct Unassigned<'a> {
    pub record: &'a Rc<Record>,
    pub topic: &'a Name,
    /// The partition that the application specified.
    pub partition: Option<u32>,
    /// The size of the buffer that the pool granted while `send` was blocked.
    pub granted: Option<u32>,
}

/// Chooses each record's partition (`BuiltInPartitioner`, or the equivalent in another library).
#[derive(Clone, Debug)]
pub struct Partitioner {
    plan: Rc<ProducerPlan>,
    pub sticky: LiteMap<Name, Sticky>,
    pub(super) keys: Rc<KeyMemories>,
    random: PartitionerSource,
    pub last: Option<LastRecord>,
}

impl Partitioner {
    pub fn new(plan: &Rc<ProducerPlan>, seed: u64) -> Partitioner {
        let random = match plan.random_start {
            Some(start) => PartitionerSource::Counting(start),
            None => PartitionerSource::Seeded(Stream::new(seed, "partitioner", &plan.name)),
        };
        Partitioner { plan: Rc::clone(plan), sticky: LiteMap::new(), keys: Rc::default(), random, last: None }
    }

    /// Chooses a partition, unless that was done before the record had to wait, and appends.
    #[inline(always)]
    pub(super) fn choose_and_append(
        &mut self,
        send: &Unassigned,
        chosen: Option<Choice>,
        topic: &KnownTopic,
        accumulator: &mut Accumulator,
        outbox: &mut Outbox,
    ) -> (Choice, Attempt) {
        let count = topic.leaders.len() as u32;
        let fixed = match chosen {
            Some(choice) if choice.decision.is_some() => Some(choice),
            Some(choice) => return self.append_keyless(send, Some(choice), topic, accumulator, outbox),
            None => match send.partition {
                Some(partition) => Some(Choice::of(partition, Decision::Explicit, None)),
                None => self.keys.hash(self.plan.rules, send.topic, send.record.key.as_ref(), count).map(
                    |Hashed { partition, explanation, moved_from }| {
                        Choice::of(partition, Decision::Hashed { explanation }, moved_from)
                    },
                ),
            },
        };
        match fixed {
            Some(choice) => {
                let key = (Rc::clone(send.topic), choice.partition);
                let (settings, now) = (&self.plan.settings, outbox.now());
                let attempt = match accumulator.append_open(&key, send.record, settings.batch_records_max) {
                    Some(appended) => {
                        accumulator.deallocate(send.granted);
                        Attempt::Appended(appended)
                    }
                    None => accumulator.allocate_and_append(&key, send.record, settings.batch_size, send.granted, now),
                };
                (choice, attempt)
            }
            None => self.append_keyless(send, None, topic, accumulator, outbox),
        }
    }

    fn append_keyless(
        &mut self,
        send: &Unassigned,
        chosen: Option<Choice>,
        topic: &KnownTopic,
        accumulator: &mut Accumulator,
        outbox: &mut Outbox,
    ) -> (Choice, Attempt) {
        let rules = self.plan.rules;
        let settings = self.plan.settings.keyless();
        let mut sticky = self.sticky.remove(send.topic).unwrap_or_else(|| Sticky::new(rules.keyless(&settings)));
        let sizes = sticky.queue_sizes.take();
        let view = View {
            now_us: outbox.now().0,
            partitions: topic.leaders.len() as u32,
            available: &topic.available,
            queue_sizes: sizes.as_deref(),
        };
        let before = chosen.as_ref().map_or(sticky.keyless.current(), |choice| choice.sticky_before);
        let chosen = chosen.map(|choice| choice.partition);
        let (partition, attempt) =
            self.append_sticky(&mut sticky.keyless, send, &view, chosen, accumulator, outbox.now());
        let mut choice = Choice { partition, decision: None, moved_from: None, sticky_before: before };
        if let Attempt::Appended(appended) = &attempt {
            if let Some(before) = before.filter(|before| *before != partition) {
                outbox.emit(EventKind::StickyPartitionSwitched {
                    producer: Rc::clone(&self.plan.name),
                    topic: Rc::clone(send.topic),
                    before,
                    after: partition,
                    records: std::mem::take(&mut sticky.records),
                    bytes: std::mem::take(&mut sticky.bytes),
                });
            }
            sticky.records += 1;
            sticky.bytes += u64::from(appended.bytes);
            choice.decision = Some(Decision::Keyless {
                partitions: view.partitions,
                produced_bytes: sticky.keyless.produced_bytes(),
                threshold_bytes: sticky.keyless.threshold_bytes().unwrap_or(0),
            });
        }
        sticky.queue_sizes = sizes;
        self.sticky.insert(Rc::clone(send.topic), sticky);
        (choice, attempt)
    }

    /// Appends to the sticky partition. This loops because opening a new batch may switch the partition.
    fn append_sticky(
        &mut self,
        keyless: &mut Keyless,
        send: &Unassigned,
        view: &View,
        chosen: Option<u32>,
        accumulator: &mut Accumulator,
        now: Time,
    ) -> (u32, Attempt) {
        let settings = &self.plan.settings;
        let (records_max, batch_size) = (settings.batch_records_max, settings.batch_size);
        let record = send.record;
        let key = |partition: u32| -> Key { (Rc::clone(send.topic), partition) };
        let record_bytes = record.value_size + record.key.as_ref().map_or(0, |key| key.len() as u32);
        let mut may_move = chosen.is_none();
        let mut partition = chosen.unwrap_or_else(|| keyless.choose_for(record_bytes, view, &mut self.random));
        loop {
            if accumulator.no_incomplete_batch(&key(partition)) {
                // KAFKA-14156: a switch that an open batch had postponed is completed first.
                keyless.complete_switch(view, &mut self.random);
                partition = keyless.current().unwrap_or(partition);
            }
            let open = accumulator.append_open(&key(partition), record, records_max);
            let appended = match open {
                Some(appended) => {
                    accumulator.deallocate(send.granted);
                    appended
                }
                None => {
                    // Any open batch is now closed, so check for a switch again.
                    keyless.complete_switch(view, &mut self.random);
                    if let Some(switched) = keyless.current().filter(|current| *current != partition) {
                        partition = switched;
                        continue;
                    }
                    if may_move && let Some(moved) = keyless.opens_new_batch(view, partition, &mut self.random) {
                        may_move = false;
                        partition = moved;
                        continue;
                    }
                    match accumulator.allocate_and_append(&key(partition), record, batch_size, send.granted, now) {
                        Attempt::Appended(appended) => appended,
                        blocked_or_rejected => return (partition, blocked_or_rejected),
                    }
                }
            };
            let no_incomplete = accumulator.no_incomplete_batch(&key(partition));
            keyless.appended(appended.bytes, no_incomplete, view, &mut self.random);
            return (partition, Attempt::Appended(appended));
        }
    }

    /// Emits `RecordPartitioned` for an appended record.
    #[inline(always)]
    pub(super) fn emit_choice(
        &mut self,
        send: &Unassigned,
        partitions: u32,
        choice: Choice,
        appended: Appended,
        outbox: &mut Outbox,
    ) {
        let Choice { partition, decision, moved_from, .. } = choice;
        let decision = decision.expect("a record in a batch has its partition for a reason");
        self.last = Some(LastRecord {
            record: Rc::clone(send.record),
            topic: Rc::clone(send.topic),
            partition,
            decision: decision.clone(),
        });
        outbox.emit_with(|| EventKind::RecordPartitioned {
            record: Rc::clone(send.record),
            producer: Rc::clone(&self.plan.name),
            partition: TopicPartition { topic: Rc::clone(send.topic), partition },
            decision,
            partitions,
            opened_batch: appended.opened_batch,
            batch_size_bytes: appended.batch_size_bytes,
            moved_from,
        });
    }

    /// `updatePartitionLoadStats`.
    pub(super) fn update_load_stats(&mut self, metadata: &Metadata, accumulator: &Accumulator, drainer: &Drainer) {
        let timeout = self.plan.settings.availability;
        for (topic, sticky) in self.sticky.iter_mut() {
            let Some(known) = metadata.topics.get(topic) else { continue };
            sticky.queue_sizes = accumulator.queue_sizes(topic, known.leaders.len() as u32);
            let (Some(timeout), Some(sizes)) = (timeout, &mut sticky.queue_sizes) else { continue };
            for (size, leader) in sizes.iter_mut().zip(&known.leaders) {
                if leader.is_some_and(|leader| drainer.is_stalled(leader, timeout)) {
                    *size = View::LEFT_OUT;
                }
            }
        }
    }

    /// The estimated heap bytes of a clone, without the shared keys.
    pub fn own_bytes(&self) -> usize {
        self.sticky.values().map(|sticky| 1_024 + sticky.queue_sizes.as_ref().map_or(0, Vec::len) * 4).sum()
    }
}
