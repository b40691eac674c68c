//! Replays a simulation run that had a delivery problem, to collect the history of the affected record.

use std::rc::Rc;

use engine::event::{Api, DeleteReason, Name, Record, TopicPartition, WarningReason};
use engine::group::GroupEvent;
use engine::simulation::evidence::{Evidence, Note};
use engine::transaction::TransactionEvent;
use engine::{Event, EventKind, NodeId, Time};

use crate::run::FaultRun;
use crate::trial::Trial;

/// An event that concerns the affected record, its partition or its group.
#[derive(Clone, Copy, PartialEq)]
pub enum Fact {
    Sent,
    /// An application created the record from another record that it had consumed.
    Derived,
    Appended,
    Acknowledged,
    Retried,
    SendFailed,
    /// The record's key went to a different partition than before.
    KeyMoved,
    Polled,
    /// The consumer that first polled the record crashed.
    ConsumerCrashed,
    PollTimedOut,
    /// The group committed an offset at or before the record.
    CommittedBefore,
    CommittedPast,
    /// The record's consumer sent a commit.
    CommitSent,
    OffsetRemoved,
    /// A consumer's position was out of range, or beyond a truncation.
    PositionLost,
    PartitionAdded,
    LeaderChanged,
    /// The new leader was neither in sync nor eligible.
    UncleanElection,
    /// A broker restarted with an empty disk. `had_appended` is true if that broker had appended the record.
    DiskLost {
        had_appended: bool,
    },
    SegmentDeleted(DeleteReason),
    /// The log start offset moved past the record.
    Deleted,
}

pub struct History {
    pub harmed: audit::Finding,
    /// Whether the partition contains a record without a delivery problem before the affected record.
    pub has_intact_before: bool,
    pub has_intact_after: bool,
    /// The group member that first polled the record.
    pub consumer: Option<Name>,
    /// The events up to the time of the problem.
    facts: Vec<(Time, Fact)>,
    appended_by: Option<u32>,
    /// The brokers in the ISR or the ELR. This is `None` until the ISR first changes.
    eligible: Option<Vec<u32>>,
}

impl History {
    pub fn of(trial: &Trial, harmed: audit::Finding) -> Option<History> {
        let mut history = History {
            harmed,
            has_intact_before: false,
            has_intact_after: false,
            consumer: None,
            facts: Vec::new(),
            appended_by: None,
            eligible: None,
        };
        let mut commands = Vec::new();
        trial.injections.iter().for_each(|it| it.fault.schedule(&trial.scenario, &mut commands));
        let stops = commands.iter().map(|(time, command)| (*time, Some(command))).chain([(trial.run.now(), None)]);
        let mut run = FaultRun::new(&trial.scenario).ok()?;
        for (time, command) in stops {
            while run.step(time) {
                history.observe(&run, trial);
                if history.has_intact_after && run.now() > history.harmed.time {
                    return Some(history);
                }
            }
            if let Some(command) = command {
                run.act(command).ok()?;
                history.observe(&run, trial);
            }
        }
        Some(history)
    }

    pub fn times(&self, fact: Fact) -> impl Iterator<Item = Time> {
        self.facts.iter().filter(move |(_, own)| *own == fact).map(|(time, _)| *time)
    }

    pub fn first(&self, fact: Fact) -> Option<Time> {
        self.times(fact).next()
    }

    pub fn has(&self, fact: Fact) -> bool {
        self.first(fact).is_some()
    }

    fn observe(&mut self, run: &FaultRun, trial: &Trial) {
        self.find_neighbors(run, trial);
        if run.now() > self.harmed.time {
            return;
        }
        for note in Evidence(&run.simulation).notes() {
            let fact = self.noted(note);
            self.facts.extend(fact.map(|fact| (run.now(), fact)));
        }
        for event in &run.events {
            let fact = self.of_record(event).or_else(|| self.of_log(event, run)).or_else(|| self.of_group(event));
            self.facts.extend(fact.map(|fact| (run.now(), fact)));
        }
        // Update this list last, because an election is compared with the replicas that were eligible before it.
        for event in &run.events {
            if let EventKind::IsrChanged { partition, isr, elr, .. } = &event.kind
                && *partition == self.harmed.partition
            {
                self.eligible = Some([&isr[..], &elr[..]].concat());
            }
        }
    }

    /// Looks for unaffected records before and after the affected record. For a problem in a consumer group, it checks
    /// the polled records. For other problems, it checks the appended records.
    fn find_neighbors(&mut self, run: &FaultRun, trial: &Trial) {
        let (audit, own) = (&trial.run.audit, &self.harmed.partition);
        let is_intact = |offset, record: &Record| {
            !audit.is_lost(record) && audit.harm_at(&own.topic, own.partition, offset).is_none()
        };
        let is_polled = Evidence(&run.simulation).notes().iter().any(|note| {
            matches!(note, Note::Polled { group, part, .. } if self.is_group(group) && part.partition == *own
                && part.records.iter().any(|(offset, record)| is_intact(*offset, record)))
        });
        let is_appended = run.events.iter().any(|event| {
            matches!(&event.kind, EventKind::BatchAppended { batch, base_offset, .. } if batch.partition == *own
                && (*base_offset..).zip(batch.records.iter()).any(|(offset, record)| is_intact(offset, record)))
        });
        let (is_seen, start) = match self.harmed.group {
            Some(_) => (is_polled, Fact::Polled),
            None => (is_appended, Fact::Sent),
        };
        if is_seen && run.now() >= self.harmed.time {
            self.has_intact_after = true;
        } else if is_seen && !self.has(start) {
            self.has_intact_before = true;
        }
    }

    fn is_group(&self, group: &Name) -> bool {
        self.harmed.group.as_ref() == Some(group)
    }

    fn is_past(&self, offset: u64) -> bool {
        self.harmed.offset.is_some_and(|own| own < offset)
    }

    fn noted(&mut self, note: &Note) -> Option<Fact> {
        let id = self.harmed.record.as_ref().map(|record| record.id);
        match note {
            Note::Derived { output, .. } => (id == Some(*output)).then_some(Fact::Derived),
            Note::Polled { consumer, group, part }
                if self.is_group(group) && part.partition == self.harmed.partition =>
            {
                // After a truncation, a different record can have the same offset.
                let mut records = part.records.iter();
                records.find(|(offset, it)| self.harmed.offset == Some(*offset) && id.is_none_or(|id| id == it.id))?;
                self.consumer.get_or_insert_with(|| consumer.clone());
                Some(Fact::Polled)
            }
            _ => None,
        }
    }

    fn of_record(&mut self, event: &Event) -> Option<Fact> {
        let own = self.harmed.record.as_ref()?;
        let is_in = |records: &[Rc<Record>]| records.iter().any(|record| record.id == own.id);
        Some(match &event.kind {
            EventKind::RecordPartitioned { record, .. } if record.id == own.id => Fact::Sent,
            EventKind::RecordPartitioned { record, moved_from: Some(_), .. } if record.key == own.key => Fact::KeyMoved,
            EventKind::BatchAppended { batch, broker, .. } if is_in(&batch.records) => {
                self.appended_by = Some(*broker);
                Fact::Appended
            }
            EventKind::BatchAcknowledged { batch, .. } if is_in(&batch.records) => Fact::Acknowledged,
            EventKind::BatchRetried { batch, .. } if is_in(&batch.records) => Fact::Retried,
            EventKind::SendFailed { records, .. } if is_in(records) => Fact::SendFailed,
            _ => return None,
        })
    }

    fn of_log(&self, event: &Event, run: &FaultRun) -> Option<Fact> {
        let own = &self.harmed.partition;
        match &event.kind {
            EventKind::PartitionsCreated { topic, before, .. } if *topic == own.topic => {
                (*before <= own.partition).then_some(Fact::PartitionAdded)
            }
            EventKind::LeaderElected { partition, leader, leader_epoch: 1.. } if partition == own => {
                let is_clean = self.eligible.as_ref().is_none_or(|eligible| eligible.contains(leader));
                Some(if is_clean { Fact::LeaderChanged } else { Fact::UncleanElection })
            }
            EventKind::BrokerStarted { broker } if run.now() > Time::ZERO => {
                let had_appended = self.appended_by == Some(*broker);
                Evidence(&run.simulation).is_ephemeral(*broker).then_some(Fact::DiskLost { had_appended })
            }
            EventKind::SegmentDeleted { partition, reason, .. } if partition == own => {
                Some(Fact::SegmentDeleted(*reason))
            }
            EventKind::LogStartMoved { partition, log_start_offset, .. } if partition == own => {
                self.is_past(*log_start_offset).then_some(Fact::Deleted)
            }
            _ => None,
        }
    }

    fn of_group(&self, event: &Event) -> Option<Fact> {
        let is_own = |partition: &TopicPartition| *partition == self.harmed.partition;
        let is_consumer =
            |node: &NodeId| matches!(node, NodeId::Consumer { name } if self.consumer.as_ref() == Some(name));
        match &event.kind {
            EventKind::Group(GroupEvent::OffsetsCommitted { group, offsets, .. }) if self.is_group(group) => {
                let (_, offset) = offsets.iter().find(|(partition, _)| is_own(partition))?;
                Some(if self.is_past(*offset) { Fact::CommittedPast } else { Fact::CommittedBefore })
            }
            EventKind::Group(GroupEvent::OffsetsRemoved { group, partitions, .. }) if self.is_group(group) => {
                partitions.iter().any(is_own).then_some(Fact::OffsetRemoved)
            }
            EventKind::PositionReset { partition, error: Some(_), .. } if is_own(partition) => Some(Fact::PositionLost),
            EventKind::Transaction(TransactionEvent::ClientCrashed { client }) if is_consumer(client) => {
                Some(Fact::ConsumerCrashed)
            }
            EventKind::MessageSent { message } if message.api == Api::OffsetCommit && is_consumer(&message.from) => {
                Some(Fact::CommitSent)
            }
            EventKind::Warned { client, reason: WarningReason::PollTimeout, .. } if is_consumer(client) => {
                Some(Fact::PollTimedOut)
            }
            _ => None,
        }
    }
}
