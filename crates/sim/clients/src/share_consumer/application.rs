//! The share consumer's application loop: poll, process each record, and acknowledge it.
//!
//! This models user code, not a part of Kafka's client.

use std::collections::VecDeque;
use std::rc::Rc;

use protocol::ids::TopicPartition;
use protocol::note::Note;
use protocol::share::{AcknowledgeType, DeliveredRecord, ShareEvent};
use protocol::spec::Acknowledging;
use protocol::time::{Duration, Time};
use runtime::outbox::Outbox;

use super::ShareConsumer;
use super::acknowledgements::Carrier;
use crate::share_consumer::plan::ShareConsumerPlan;

#[derive(Clone, Debug)]
pub(super) struct Application {
    /// The processing time per record.
    pub processing: Duration,
    pub rules: Acknowledging,
    /// Whether it acknowledges records explicitly.
    is_explicit: bool,
    is_manual: bool,
    /// The records that it has not started processing.
    ahead: VecDeque<(TopicPartition, u64)>,
    work: Option<Work>,
    /// The number of processed records.
    done_count: u64,
    /// The number of records acknowledged since the last commit.
    uncommitted_count: u32,
}

/// The record being processed.
#[derive(Clone, Debug)]
pub(super) struct Work {
    pub partition: TopicPartition,
    pub offset: u64,
    pub since: Time,
    pub until: Time,
    /// When it next renews the acquisition lock.
    renews: Option<Time>,
}

impl Application {
    pub fn new(plan: &ShareConsumerPlan) -> Application {
        Application {
            processing: plan.processing,
            rules: plan.acknowledge.clone(),
            is_explicit: plan.is_explicit,
            is_manual: plan.is_manual,
            ahead: VecDeque::new(),
            work: None,
            done_count: 0,
            uncommitted_count: 0,
        }
    }

    /// Queues the records that `poll` returned. A manual application processes none.
    pub fn take_in(&mut self, records: &[DeliveredRecord]) {
        if self.is_manual {
            return;
        }
        self.ahead.extend(records.iter().map(|record| (record.partition.clone(), record.offset)));
    }

    pub fn is_working(&self) -> bool {
        self.work.is_some()
    }

    pub fn work(&self) -> Option<&Work> {
        self.work.as_ref()
    }

    pub fn due(&self) -> Option<Time> {
        let work = self.work.as_ref()?;
        Some(work.renews.map_or(work.until, |renews| renews.min(work.until)))
    }

    /// Drops all pending work.
    pub fn stop(&mut self) {
        self.ahead.clear();
        self.work = None;
    }

    /// Chooses the acknowledgement type for the next processed record.
    fn choose_acknowledgement(&mut self) -> AcknowledgeType {
        self.done_count += 1;
        let is_nth = |every: Option<u32>| every.is_some_and(|every| self.done_count.is_multiple_of(u64::from(every)));
        if is_nth(self.rules.reject_every) {
            AcknowledgeType::Reject
        } else if is_nth(self.rules.release_every) {
            AcknowledgeType::Release
        } else {
            AcknowledgeType::Accept
        }
    }
}

impl ShareConsumer {
    /// Starts the application's next action: processing a record, committing, or polling.
    pub(super) fn take_next(&mut self, outbox: &mut Outbox) {
        let now = outbox.now();
        if self.application.rules.commit_every.is_some_and(|every| self.application.uncommitted_count >= every) {
            self.application.uncommitted_count = 0;
            return self.commit(None, outbox);
        }
        let Some((partition, offset)) = self.next_record() else {
            self.application.uncommitted_count = 0;
            if let Err(error) = self.begin_poll(None, None, outbox) {
                self.throw_from_poll(error, None, outbox);
            }
            return;
        };
        let processing = self.application.processing;
        let until = now + processing;
        let renews = self.application.rules.renew_after.map(|after| now + after).filter(|at| *at < until);
        if processing > Duration::ZERO {
            let (consumer, partition) = (Rc::clone(self.name()), partition.clone());
            self.emit(ShareEvent::RecordWorkStarted { consumer, partition, offset, until }, outbox);
        }
        self.application.work = Some(Work { partition, offset, since: now, until, renews });
    }

    /// The next record to process. Skips records that a command has acknowledged meanwhile.
    fn next_record(&mut self) -> Option<(TopicPartition, u64)> {
        while let Some((partition, offset)) = self.application.ahead.pop_front() {
            let held = self.held.iter().find(|held| !held.is_sent && held.is_at(&partition, offset));
            let is_acknowledged = held.is_none_or(|held| held.ack.is_some());
            if !self.application.is_explicit || !is_acknowledged {
                return Some((partition, offset));
            }
        }
        None
    }

    /// Continues processing the current record. Returns whether it made progress.
    pub(super) fn resume_work(&mut self, outbox: &mut Outbox) -> bool {
        let now = outbox.now();
        let Some(work) = self.application.work.clone() else { return false };
        let mut renewing = self.held.iter().filter(|held| held.is_sent && held.ack == Some(AcknowledgeType::Renew));
        let is_in_flight = renewing.any(|held| held.is_at(&work.partition, work.offset));
        if work.until <= now && !is_in_flight {
            self.application.work = None;
            self.note_processed(&work.partition, work.offset, outbox);
            self.take_back_renewed(&work);
            if self.application.is_explicit {
                let ack = self.application.choose_acknowledgement();
                // The lock may have expired, which the commit will report.
                let _ = self.acknowledge(&work.partition, work.offset, ack, outbox);
                self.application.uncommitted_count += 1;
            }
            return true;
        }
        if work.renews.is_some_and(|at| at <= now) && work.until > now && !is_in_flight {
            self.take_back_renewed(&work);
            let ack = self.acknowledge(&work.partition, work.offset, AcknowledgeType::Renew, outbox);
            self.queue_renewal(&work, ack.is_ok());
            return true;
        }
        false
    }

    pub(super) fn note_processed(&self, partition: &TopicPartition, offset: u64, outbox: &mut Outbox) {
        outbox.note(Note::ShareProcessed { group: self.plan.member.group(), partition: partition.clone(), offset });
    }

    /// Takes back a renewed record that is still being processed, as the next `poll` would.
    fn take_back_renewed(&mut self, work: &Work) {
        for held in self.held.iter_mut().filter(|held| held.is_at(&work.partition, work.offset)) {
            held.is_renewed = false;
        }
    }

    /// Sends the renewal immediately with any other acknowledgements, and schedules the next one.
    fn queue_renewal(&mut self, work: &Work, is_acknowledged: bool) {
        if is_acknowledged {
            self.queue_acknowledgements(Carrier::Acknowledge);
        }
        let after = self.application.rules.renew_after;
        if let Some(own) = &mut self.application.work {
            let next = work.renews.zip(after).map(|(at, after)| at + after);
            own.renews = next.filter(|at| is_acknowledged && *at < own.until);
        }
    }
}
