//! The transaction of a record or a marker: what it wrote, and which marker decided it.

use std::ops::RangeInclusive;
use std::rc::Rc;

use engine::event::{BatchView, Name, TopicPartition};
use engine::simulation::evidence::Batch;
use engine::snapshot::Fate;
use engine::transaction::{MarkerKind, TransactionEvent, TransactionState};
use engine::{EventKind, Moment};
use explain::RunEntity;
use messages::{tr, trn};

use crate::entry::Entry;
use crate::step::{Kind, Step};
use crate::storing::Presence;
use crate::target::{Target, transaction_of};

/// The number of partitions that a sentence lists by name.
const NAMED_MAX: usize = 3;

/// The records of a transaction in one partition.
struct Written {
    partition: TopicPartition,
    count: u64,
    /// The broker, the moment and the offset of the first.
    first: (u32, Moment, u64),
}

/// The records of one transaction. They are consecutive sends of one producer instance.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sends {
    /// As in `RecordId`.
    pub producer: u32,
    pub numbers: RangeInclusive<u64>,
}

/// What is known of the producer's latest transaction.
#[derive(Default)]
struct Story {
    producer: Option<Name>,
    /// The coordinator and the moment at which it opened the transaction.
    opened: Option<(u32, Moment)>,
    /// The same for its decision.
    decided: Option<(u32, Moment)>,
    written: Vec<Written>,
    sends: Option<Sends>,
    has_timed_out: bool,
}

#[derive(Default)]
pub struct Transaction {
    story: Story,
    transactional_id: Option<Name>,
    /// The marker that decides the target, which may be the target itself.
    marker: Option<Rc<Batch>>,
    /// Once there is a marker, the producer's later transactions are of no interest.
    is_story_over: bool,
    /// The epoch of the leader in whose log the marker was last looked for.
    leader_epoch: Option<u32>,
}

impl Transaction {
    /// `None` outside a transaction.
    pub fn fate(&self, target: &Target) -> Option<Fate> {
        target.transaction()?;
        Some(match self.marker.as_ref().and_then(|marker| marker.control).map(|control| control.marker) {
            None => Fate::Open,
            Some(MarkerKind::Commit) => Fate::Committed,
            Some(MarkerKind::Abort) => Fate::Aborted,
        })
    }

    /// The records that a marker decides, in all partitions. `None` if the target is a record.
    pub fn decided_sends(&self, target: &Target) -> Option<Sends> {
        target.marker().and(self.story.sends.clone())
    }

    pub fn is_settled(&self, target: &Target, presence: Presence) -> bool {
        self.fate(target) != Some(Fate::Open) || presence != Presence::Held
    }

    pub fn take(&mut self, target: &Target, entry: Entry<'_>, presence: Option<Presence>) {
        let Some(producer_id) = target.transaction() else { return };
        let mut has_marker = false;
        for kind in entry.kinds() {
            match kind {
                EventKind::Transaction(TransactionEvent::MarkerAppended { partition, producer_id: own, .. }) => {
                    has_marker |= *own == producer_id && *partition == target.partition;
                }
                _ if self.is_story_over => {}
                EventKind::BatchAppended { broker, batch, base_offset } => {
                    let replica = entry.evidence.replica(*broker, &batch.partition);
                    let stored = replica.and_then(|replica| replica.log.batch_at(*base_offset));
                    if stored.and_then(|stored| transaction_of(stored)) == Some(producer_id) {
                        self.story.add(batch, (*broker, entry.moment, *base_offset));
                    }
                }
                EventKind::Transaction(event) => self.take_state(event, producer_id, entry.moment),
                _ => {}
            }
        }

        if target.marker().is_some() {
            self.marker = presence.map(|_| Rc::clone(&target.batch));
        } else if presence == Some(Presence::Held)
            && let Some((_, replica)) = target.leader(entry.evidence)
        {
            // An election can take a marker away, and the coordinator then writes another.
            let has_taken_over = self.leader_epoch.replace(replica.leader_epoch) != Some(replica.leader_epoch);
            if has_taken_over || (has_marker && self.marker.is_none()) {
                let is_marker =
                    |batch: &&Rc<Batch>| batch.control.is_some() && transaction_of(batch) == Some(producer_id);
                self.marker = replica.log.batches_from(target.offset).find(is_marker).cloned();
            }
        }
        self.is_story_over |= self.marker.is_some();
    }

    fn take_state(&mut self, event: &TransactionEvent, own_id: u64, moment: Moment) {
        match event {
            TransactionEvent::TransactionStateChanged {
                broker, transactional_id, before, state, producer_id, ..
            } if *producer_id == own_id => {
                self.transactional_id = Some(transactional_id.clone());
                if *state == TransactionState::Ongoing && before.is_over() {
                    self.story = Story { opened: Some((*broker, moment)), ..Story::default() };
                } else if matches!(state, TransactionState::PrepareCommit | TransactionState::PrepareAbort) {
                    self.story.decided = Some((*broker, moment));
                }
            }
            TransactionEvent::TransactionTimedOut { transactional_id, .. } => {
                self.story.has_timed_out |= self.transactional_id.as_ref() == Some(transactional_id);
            }
            _ => {}
        }
    }

    pub fn steps(self, target: &Target, presence: Presence) -> Vec<Step> {
        let producer = target.record.as_ref().map(|record| &record.producer).or(self.story.producer.as_ref());
        let producer = producer.cloned().map(RunEntity::Producer);
        match (self.fate(target), &self.marker) {
            (Some(fate), Some(_)) if target.marker().is_some() => self.story.of_marker(target, fate, producer),
            (Some(fate), Some(marker)) => vec![self.story.decision(target, fate, marker).by(producer)],
            (Some(_), None) if presence == Presence::Held => {
                let detail = tr!("No marker has decided it yet.");
                vec![Step::new(Kind::Open, None, tr!("Its transaction is open"), detail).by(producer)]
            }
            _ => Vec::new(),
        }
    }
}

impl Story {
    fn add(&mut self, batch: &BatchView, first: (u32, Moment, u64)) {
        let count = batch.records.len() as u64;
        self.producer = batch.records.first().map(|record| record.producer.clone());
        for id in batch.records.iter().map(|record| record.id) {
            let known = self.sends.take().map_or(id.number..=id.number, |sends| sends.numbers);
            let numbers = id.number.min(*known.start())..=id.number.max(*known.end());
            self.sends = Some(Sends { producer: id.producer, numbers });
        }
        match self.written.iter_mut().find(|written| written.partition == batch.partition) {
            Some(written) => written.count += count,
            None => self.written.push(Written { partition: batch.partition.clone(), count, first }),
        }
    }

    fn partitions(&self) -> impl Iterator<Item = RunEntity> {
        self.written.iter().map(|written| RunEntity::Partition(written.partition.clone()))
    }

    fn timeout(&self, fate: Fate) -> &'static str {
        if self.has_timed_out && fate == Fate::Aborted {
            tr!("The transaction exceeded transaction.timeout.ms.")
        } else {
            ""
        }
    }

    /// The step in which a marker decides a record.
    fn decision(&self, target: &Target, fate: Fate, marker: &Batch) -> Step {
        let offset = marker.base_offset;
        let others = Vec::from_iter(self.written.iter().filter(|written| written.partition != target.partition));
        let count: u64 = others.iter().map(|written| written.count).sum();
        let partitions = messages::list_at_most(others.iter().map(|written| &written.partition), NAMED_MAX);
        let (kind, title) = match fate {
            Fate::Committed => (Kind::Committed, tr!("Committed by the marker at offset {offset}")),
            _ => (Kind::Aborted, tr!("Aborted by the marker at offset {offset}")),
        };
        let mut step = Step::new(kind, Some(marker.appended), title, self.timeout(fate)).at(offset);
        step.add(&match (count, fate) {
            (0, _) => String::new(),
            (_, Fate::Committed) => trn!(
                count,
                "It also committed a record in {partitions}.",
                "It also committed {count} records in {partitions}."
            ),
            _ => trn!(
                count,
                "It also aborted a record in {partitions}.",
                "It also aborted {count} records in {partitions}."
            ),
        });
        step.about(self.partitions()).about(self.decided.map(|(broker, _)| RunEntity::Broker(broker)))
    }

    /// The steps that lead to a marker.
    fn of_marker(&self, target: &Target, fate: Fate, producer: Option<RunEntity>) -> Vec<Step> {
        let mut steps = Vec::new();
        if let Some((broker, moment)) = self.opened {
            let step = Step::new(
                Kind::Sent,
                Some(moment),
                tr!("The transaction began"),
                tr!("Broker {broker} coordinates it."),
            );
            steps.push(step.by(producer.clone()).about([RunEntity::Broker(broker)]));
        }
        for &Written { ref partition, count, first: (broker, moment, offset) } in &self.written {
            let title =
                trn!(count, "It wrote {count} record to {partition}", "It wrote {count} records to {partition}");
            let mut step = Step::new(Kind::Stored, Some(moment), title, tr!("It starts there at offset {offset}."));
            step.offset = (*partition == target.partition).then_some(offset);
            steps.push(step.by(RunEntity::Broker(broker)).about([RunEntity::Partition(partition.clone())]));
        }

        // As in a record's journey, the transaction ends in this partition when the marker is written.
        let (kind, title) = match fate {
            Fate::Committed => (Kind::Committed, tr!("This marker committed the transaction")),
            _ => (Kind::Aborted, tr!("This marker aborted the transaction")),
        };
        let mut step = Step::new(kind, Some(target.batch.appended), title, self.timeout(fate)).at(target.offset);
        if let Some((broker, moment)) = self.decided {
            step.add(&tr!(
                "Broker {broker} had logged the decision at {time}.",
                // A number stays on one line with its unit.
                time = messages::clock(moment.time.0, 3).replace(' ', "\u{a0}")
            ));
            step.subjects.push(RunEntity::Broker(broker));
        }
        steps.push(step.by(producer).about(self.partitions()));
        steps
    }
}
