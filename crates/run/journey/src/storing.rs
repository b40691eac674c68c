//! The brokers' steps: each copy of a record that is stored, and what takes it out of the leader's log.
//!
//! As in the audit, a record is lost when a leader without it takes over, and not when the old leader truncates.

use std::rc::Rc;

use analysis::Find;
use engine::event::DeleteReason;
use engine::simulation::evidence::{Batch, Log};
use engine::transaction::TransactionEvent;
use engine::{Command, EventKind, Moment};
use explain::RunEntity;
use messages::{tr, trn};
use ordering::Order;

use crate::entry::Entry;
use crate::step::{Kind, Step};
use crate::target::{Target, batch_with};

/// Whether the leader has a record, or why not.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Presence {
    Held,
    BelowStart,
    Compacted,
    Lost,
    TopicDeleted,
}

impl Presence {
    pub fn of(log: &Log, offset: u64, batch: &Batch) -> Presence {
        let epoch = log.leader_epochs().iter().rfind(|(_, start)| *start <= offset).map(|(epoch, _)| *epoch);
        match batch_with(log, offset) {
            Some(own) if own.appended == batch.appended => Presence::Held,
            None if offset < log.log_start_offset => Presence::BelowStart,
            // Compaction leaves the epochs as they were written.
            None if offset < log.log_end_offset && epoch == Some(batch.leader_epoch) => Presence::Compacted,
            _ => Presence::Lost,
        }
    }
}

/// One write of the record to its partition.
pub struct Write {
    pub offset: u64,
    pub presence: Presence,
    batch: Rc<Batch>,
}

#[derive(Default)]
pub struct Storing {
    pub steps: Vec<Step>,
    pub writes: Vec<Write>,
    /// The last leader that took over, with its epoch.
    leader: Option<(u32, u32)>,
    is_election_unclean: bool,
    /// The highest offset that a DeleteRecords request has named.
    deleted_before: u64,
}

impl Storing {
    /// `None` until the target is stored.
    pub fn presence(&self, target: &Target) -> Option<Presence> {
        let is_target = |write: &&Write| write.offset == target.offset && write.batch.appended == target.batch.appended;
        self.writes.iter().find(is_target).map(|write| write.presence)
    }

    pub fn take(&mut self, target: &Target, entry: Entry<'_>) {
        let write_count = self.writes.len();
        let mut is_log_cut = false;
        for kind in entry.kinds() {
            is_log_cut |= self.take_event(target, kind, entry);
        }

        // Preloaded records and those of coordinators have no event.
        if entry.moment >= target.batch.appended && self.presence(target).is_none() {
            self.store_silent(target, entry);
        }

        let Some((broker, replica)) = target.leader(entry.evidence) else { return };
        let leader = Some((broker, replica.leader_epoch));
        let has_taken_over = std::mem::replace(&mut self.leader, leader) != leader;
        if has_taken_over || is_log_cut || self.writes.len() > write_count {
            self.compare(target, broker, &replica.log, entry);
        }
    }

    /// Returns whether the event has removed something from a log of the partition.
    fn take_event(&mut self, target: &Target, kind: &EventKind, entry: Entry<'_>) -> bool {
        match kind {
            EventKind::BatchAppended { broker, batch, base_offset } if batch.partition == target.partition => {
                for (offset, _) in (*base_offset..).zip(&*batch.records).filter(|(_, record)| target.is(record)) {
                    self.store(target, *broker, offset, entry);
                }
            }
            EventKind::Transaction(TransactionEvent::MarkerAppended { broker, partition, offset, .. })
                if entry.moment == target.batch.appended
                    && *partition == target.partition
                    && *offset == target.offset =>
            {
                self.store(target, *broker, *offset, entry);
            }
            EventKind::LeaderElected { partition, .. } if *partition == target.partition => {
                let snapshot = entry.snapshot();
                let state = snapshot.partition(&partition.topic, partition.partition);
                self.is_election_unclean = state.is_some_and(|state| state.is_recovering);
            }
            EventKind::TopicDeleted { topic } if *topic == target.partition.topic => self.delete_topic(target, entry),
            EventKind::CommandApplied { command, .. } => {
                if let Command::DeleteRecords { topic, partition, before_offset, .. } = &**command
                    && (topic.as_str(), *partition) == (&*target.partition.topic, target.partition.partition)
                {
                    self.deleted_before = self.deleted_before.max(u64::try_from(*before_offset).unwrap_or(u64::MAX));
                }
            }
            EventKind::LogCleaned { partition, .. }
            | EventKind::LogStartMoved { partition, .. }
            | EventKind::SegmentDeleted { partition, .. } => return *partition == target.partition,
            _ => {}
        }
        false
    }

    fn store(&mut self, target: &Target, broker: u32, offset: u64, entry: Entry<'_>) {
        let replica = entry.evidence.replica(broker, &target.partition);
        let Some(batch) = replica.and_then(|replica| replica.log.batch_at(offset)) else { return };
        let snapshot = entry.snapshot();
        let state = snapshot.partition(&target.partition.topic, target.partition.partition);
        let mut followers = Vec::from_iter(state.iter().flat_map(|state| &state.replicas).filter(|id| **id != broker));
        followers.order();

        let (title, detail) = match self.writes.iter().find(|write| write.presence != Presence::Lost) {
            Some(first) => (
                tr!("Stored again at offset {offset}"),
                tr!("This is a duplicate of offset {offset}.", offset = first.offset),
            ),
            None if self.writes.is_empty() => (tr!("Stored at offset {offset}"), roles(broker, &followers)),
            None => (tr!("Stored again at offset {offset}"), tr!("This replaces the copy that was lost.").to_owned()),
        };
        let step = Step::new(Kind::Stored, Some(entry.moment), title, detail).by(RunEntity::Broker(broker)).at(offset);
        let step = step.about([RunEntity::Partition(target.partition.clone())]);
        self.steps.push(step.about(followers.into_iter().map(|id| RunEntity::Broker(*id))));
        self.writes.push(Write { offset, presence: Presence::Held, batch: Rc::clone(batch) });
    }

    fn store_silent(&mut self, target: &Target, entry: Entry<'_>) {
        let offset = target.offset;
        let title = tr!("Stored at offset {offset}");
        let step = if target.is_preloaded() {
            Step::new(Kind::Stored, Some(Moment::default()), title, tr!("It was in the log when the run began."))
        } else {
            let leader = target.leader(entry.evidence).map(|(broker, _)| RunEntity::Broker(broker));
            Step::new(Kind::Stored, Some(target.batch.appended), title, "").by(leader)
        };
        self.steps.push(step.at(offset).about([RunEntity::Partition(target.partition.clone())]));
        self.writes.push(Write { offset, presence: Presence::Held, batch: Rc::clone(&target.batch) });
    }

    fn delete_topic(&mut self, target: &Target, entry: Entry<'_>) {
        for write in &mut self.writes {
            let before = std::mem::replace(&mut write.presence, Presence::TopicDeleted);
            if before == Presence::Held && write.offset == target.offset {
                let step = Step::new(Kind::Deleted, Some(entry.moment), tr!("Deleted with its topic"), "");
                self.steps.push(step.at(write.offset).about([RunEntity::Topic(target.partition.topic.clone())]));
            }
        }
    }

    /// Adds a step for each copy that has left the leader's log or has come back.
    fn compare(&mut self, target: &Target, broker: u32, log: &Log, entry: Entry<'_>) {
        for index in 0..self.writes.len() {
            let Write { offset, presence: before, ref batch } = self.writes[index];
            let presence = Presence::of(log, offset, batch);
            if before == Presence::TopicDeleted || (before == Presence::Held) == (presence == Presence::Held) {
                continue;
            }
            let (kind, title, detail) = match presence {
                Presence::Held => (
                    Kind::Stored,
                    tr!("Back at offset {offset}"),
                    tr!("The new leader, broker {broker}, still has it."),
                ),
                Presence::Lost => (Kind::Lost, tr!("Lost from offset {offset}"), self.loss(batch, broker, entry)),
                _ => {
                    let (title, detail) = self.deletion(target, presence, log, entry);
                    (Kind::Deleted, title.to_owned(), detail)
                }
            };
            self.writes[index].presence = presence;
            // The end of a duplicate belongs to that duplicate's journey, but a loss explains the next copy.
            if offset == target.offset || kind != Kind::Deleted {
                self.steps
                    .push(Step::new(kind, Some(entry.moment), title, detail).by(RunEntity::Broker(broker)).at(offset));
            }
        }
    }

    fn loss(&self, batch: &Batch, broker: u32, entry: Entry<'_>) -> String {
        if batch.appended == entry.moment {
            tr!("Broker {broker} had already taken over as the leader.")
        } else if self.is_election_unclean {
            tr!("Broker {broker} won an unclean election without it.")
        } else {
            tr!("Broker {broker} became the leader without it.")
        }
    }

    fn deletion(&self, target: &Target, presence: Presence, log: &Log, entry: Entry<'_>) -> (&'static str, String) {
        if presence == Presence::Compacted {
            let is_replaced = target.transaction().is_none()
                && target.record.as_ref().is_some_and(|it| it.key.is_some() && it.value.is_some());
            let detail = if is_replaced { tr!("A later record has the same key.") } else { "" };
            return (tr!("Removed by compaction"), detail.to_owned());
        }
        let retention = entry.kinds().find_map(|kind| match kind {
            EventKind::SegmentDeleted { partition, reason, .. } if *partition == target.partition => match reason {
                DeleteReason::Time => Some(tr!("Its segment was older than retention.ms.")),
                DeleteReason::Size => Some(tr!("The log was larger than retention.bytes.")),
                _ => None,
            },
            _ => None,
        });
        let start = tr!("The log now starts at offset {offset}.", offset = log.log_start_offset);
        match retention {
            Some(reason) => (tr!("Deleted by retention"), reason.to_owned()),
            None if self.deleted_before >= log.log_start_offset => (tr!("Deleted by a DeleteRecords request"), start),
            None => (tr!("Deleted from the log"), start),
        }
    }
}

fn roles(broker: u32, followers: &[&u32]) -> String {
    if followers.is_empty() {
        return tr!("Broker {broker} has the only replica.");
    }
    trn!(
        count = followers.len(),
        "Broker {broker} leads. Broker {followers} follows.",
        "Broker {broker} leads. Brokers {followers} follow.",
        followers = messages::list(followers)
    )
}
