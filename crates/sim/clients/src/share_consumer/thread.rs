//! The user thread: runs the application's calls in order, and blocks where they do.
//!
//! Follows `ShareConsumerImpl` of Kafka 4.3.1, including its exception messages (verified on a running broker where the
//! recordings have them). The application loop is in `application.rs`.

use std::collections::BTreeSet;
use std::rc::Rc;

use protocol::command::{Outcome, PartitionName, PartitionOutcome, Status};
use protocol::error::KafkaError;
use protocol::group::GroupEvent;
use protocol::ids::{Name, TopicPartition};
use protocol::share::{AcknowledgeType, DeliveredRecord, ShareEvent};
use protocol::snapshot::{ClientProcess, ReadRecord};
use protocol::time::{Duration, Time};
use runtime::outbox::Outbox;

use super::acknowledgements::Carrier;
use super::buffer::{Buffer, Buffered};
use super::{Held, ShareCall, ShareConsumer};
use crate::consumer_call::Membership;

/// `KafkaShareConsumer.close()` waits that long at most (`DEFAULT_CLOSE_TIMEOUT_MS`).
const CLOSE_TIMEOUT: Duration = Duration::from_secs(30);
/// The number of recent records kept for snapshots.
const RECENT_MAX: usize = 64;

/// A call that has not returned.
#[derive(Clone, Debug)]
pub(super) enum Frame {
    /// Without a deadline, the application polls repeatedly.
    Poll {
        deadline: Option<Time>,
        command: Option<u64>,
        /// It waits for a renewal, whose result the user thread only reads when the call has timed out.
        is_blocked: bool,
    },
    Commit {
        left: BTreeSet<(TopicPartition, u64)>,
        results: Vec<PartitionOutcome>,
        deadline: Time,
        command: Option<u64>,
    },
    Leave {
        is_close: bool,
        is_leaving: bool,
        deadline: Time,
        command: Option<u64>,
    },
}

impl Frame {
    pub fn due(&self) -> Option<Time> {
        match self {
            Frame::Poll { deadline, .. } => *deadline,
            Frame::Commit { deadline, .. } | Frame::Leave { deadline, .. } => Some(*deadline),
        }
    }
}

/// Whether the thread can continue.
enum Progress {
    Continues,
    Waits,
}

impl ShareConsumer {
    /// Whether the application is in `poll`.
    pub(super) fn is_polling(&self) -> bool {
        matches!(self.frame, Some(Frame::Poll { .. })) && self.process == ClientProcess::Running
    }

    /// Whether `commitSync` has all its results, or `close` has ended all sessions.
    pub(super) fn is_call_complete(&self) -> bool {
        match &self.frame {
            Some(Frame::Commit { left, .. }) => left.is_empty(),
            _ => self.is_ending_sessions() && self.sessions.is_empty(),
        }
    }

    pub(super) fn is_ending_sessions(&self) -> bool {
        matches!(self.frame, Some(Frame::Leave { is_leaving: false, .. }))
    }

    /// Runs the user thread until it waits for something.
    pub(super) fn advance(&mut self, outbox: &mut Outbox) {
        while let Progress::Continues = self.turn(outbox) {}
    }

    fn turn(&mut self, outbox: &mut Outbox) -> Progress {
        match self.frame.clone() {
            Some(Frame::Poll { deadline, command, is_blocked }) => {
                self.resume_poll_call(deadline, command, is_blocked, outbox)
            }
            Some(Frame::Commit { left, results, deadline, command }) => {
                if !left.is_empty() && deadline > outbox.now() {
                    return Progress::Waits;
                }
                self.frame = None;
                self.end_commit(left, results, command, outbox);
                Progress::Continues
            }
            Some(Frame::Leave { is_close, is_leaving, deadline, command }) => {
                self.resume_leave(is_close, is_leaving, deadline, command, outbox)
            }
            None if self.application.is_working() => self.work(outbox),
            None => match self.calls.pop_front() {
                Some((call, command)) => {
                    self.begin(call, command, outbox);
                    Progress::Continues
                }
                None => self.act_by_itself(outbox),
            },
        }
    }

    fn work(&mut self, outbox: &mut Outbox) -> Progress {
        if self.resume_work(outbox) { Progress::Continues } else { Progress::Waits }
    }

    fn act_by_itself(&mut self, outbox: &mut Outbox) -> Progress {
        let rests = self.plan.is_manual || self.is_paused || self.is_closed || self.topics.is_empty();
        if rests || self.process != ClientProcess::Running {
            return Progress::Waits;
        }
        self.take_next(outbox);
        Progress::Continues
    }

    fn begin(&mut self, call: ShareCall, command: u64, outbox: &mut Outbox) {
        if self.is_closed {
            return match call {
                ShareCall::Close => outbox.finish(command, Ok(None)),
                _ => outbox.throw(command, illegal_state("This consumer has already been closed.")),
            };
        }
        match call {
            ShareCall::Subscribe(topics) if topics.is_empty() => self.leave(false, Some(command), outbox),
            ShareCall::Subscribe(topics) => {
                self.subscribe(topics, outbox.now());
                outbox.finish(command, Ok(None));
            }
            ShareCall::Unsubscribe => self.leave(false, Some(command), outbox),
            ShareCall::Poll(timeout) => {
                let deadline = Some(outbox.now() + timeout);
                if let Err(error) = self.begin_poll(deadline, Some(command), outbox) {
                    outbox.throw(command, error);
                }
            }
            ShareCall::Acknowledge(partition, offset, ack) => match self.acknowledge(&partition, offset, ack, outbox) {
                Ok(()) => outbox.finish(command, Ok(None)),
                Err(error) => outbox.throw(command, error),
            },
            ShareCall::CommitSync => self.commit(Some(command), outbox),
            ShareCall::CommitAsync => {
                self.accept_implicitly(outbox);
                self.queue_acknowledgements(Carrier::Acknowledge);
                outbox.finish(command, Ok(None));
            }
            ShareCall::Close => self.leave(true, Some(command), outbox),
            ShareCall::SetProcessing(time) => {
                self.application.processing = time;
                outbox.finish(command, Ok(None));
            }
            ShareCall::SetAcknowledging(rules) => {
                self.application.rules = rules;
                outbox.finish(command, Ok(None));
            }
        }
    }

    pub(super) fn subscribe(&mut self, topics: Vec<Name>, now: Time) {
        topics.iter().for_each(|topic| self.metadata.want(topic, now));
        self.member.subscribe(topics.clone(), None);
        self.topics = topics;
    }

    /// Starts `poll`, or returns the exception that it throws.
    pub(super) fn begin_poll(
        &mut self,
        deadline: Option<Time>,
        command: Option<u64>,
        outbox: &mut Outbox,
    ) -> Result<(), KafkaError> {
        if self.topics.is_empty() {
            return Err(illegal_state("Consumer is not subscribed to any topics."));
        }
        self.accept_implicitly(outbox);
        let is_open = |held: &Held| held.ack.is_none() && !held.is_sent && !held.is_renewed;
        if self.plan.is_explicit && self.held.iter().any(is_open) {
            return Err(illegal_state("All records must be acknowledged in explicit acknowledgement mode."));
        }
        let is_renewing = self.held.iter().any(|held| held.ack == Some(AcknowledgeType::Renew));
        let has_renewed = self.held.iter().any(|held| held.is_renewed);
        let fetches = is_renewing || (!has_renewed && self.buffer.is_empty());
        self.wants_records |= fetches;
        self.queue_acknowledgements(if fetches { Carrier::Fetch } else { Carrier::Acknowledge });
        let is_blocked = is_renewing && !has_renewed && deadline.is_some();
        self.frame = Some(Frame::Poll { deadline, command, is_blocked });
        self.poll_membership(outbox);
        Ok(())
    }

    pub(super) fn end_poll(&mut self, now: Time) {
        self.frame = None;
        self.polled = now;
    }

    fn resume_poll_call(
        &mut self,
        deadline: Option<Time>,
        command: Option<u64>,
        is_blocked: bool,
        outbox: &mut Outbox,
    ) -> Progress {
        if let Some(error) = self.failures.pop_front() {
            self.end_poll(outbox.now());
            self.throw_from_poll(error, command, outbox);
            return Progress::Continues;
        }
        let records = if is_blocked { Vec::new() } else { self.collect(outbox) };
        let is_over = deadline.is_some_and(|deadline| deadline <= outbox.now());
        // A command can interrupt the application's own poll loop.
        let is_interrupted = command.is_none() && !self.calls.is_empty();
        if records.is_empty() && !is_over && !is_interrupted {
            return Progress::Waits;
        }
        self.end_poll(outbox.now());
        if !records.is_empty() {
            self.application.take_in(&records);
            let (consumer, records) = (Rc::clone(self.name()), records.clone());
            self.emit(ShareEvent::RecordsPolled { consumer, records }, outbox);
        }
        if let Some(command) = command {
            let outcome = Outcome { status: Status::Done, delivered: records, ..Outcome::pending(command) };
            outbox.finish_with(outcome);
        }
        Progress::Continues
    }

    pub(super) fn throw_from_poll(&mut self, error: KafkaError, command: Option<u64>, outbox: &mut Outbox) {
        let consumer = Rc::clone(self.name());
        let failed = GroupEvent::PollFailed { consumer, error: error.clone().into(), is_librdkafka: false };
        self.emit_group(failed, outbox);
        match command {
            Some(command) => outbox.throw(command, error),
            None => {
                // The application loop stops at its first exception.
                self.error = Some(error);
                self.leave(true, None, outbox);
            }
        }
    }

    /// Records whose locks were renewed are returned again, and nothing else with them (KIP-1222).
    fn collect(&mut self, outbox: &Outbox) -> Vec<DeliveredRecord> {
        let renewed = self.take_renewed();
        if renewed.is_empty() { self.take_fetched(outbox) } else { renewed }
    }

    fn take_renewed(&mut self) -> Vec<DeliveredRecord> {
        let renewed = self.held.iter_mut().filter(|held| held.is_renewed && !held.is_sent && held.ack.is_none());
        let take = |held: &mut Held| {
            held.is_renewed = false;
            held.record.clone()
        };
        renewed.map(take).collect()
    }

    fn take_fetched(&mut self, outbox: &Outbox) -> Vec<DeliveredRecord> {
        let taken = self.buffer.take(self.plan.member.settings.records_max as usize, outbox.now());
        let mut records = Vec::with_capacity(taken.len());
        for Buffered { broker, record, .. } in taken {
            if let Some(content) = &record.record {
                self.recent.push_back(ReadRecord {
                    topic: Rc::clone(&record.partition.topic),
                    partition: record.partition.partition,
                    offset: record.offset,
                    read: outbox.moment,
                    record: Rc::clone(content),
                });
            }
            records.push(record.clone());
            self.held.push(Held { broker, record, ack: None, is_sent: false, is_renewed: false });
        }
        self.read_count += records.len() as u64;
        let surplus = self.recent.len().saturating_sub(RECENT_MAX);
        self.recent.drain(..surplus);
        records
    }

    /// In implicit mode, a poll or commit accepts the records delivered before it.
    fn accept_implicitly(&mut self, outbox: &mut Outbox) {
        if self.plan.is_explicit {
            return;
        }
        let mut chosen = Vec::new();
        for held in self.held.iter_mut().filter(|held| held.ack.is_none() && !held.is_sent) {
            held.ack = Some(AcknowledgeType::Accept);
            chosen.push((held.record.partition.clone(), held.record.offset));
        }
        for (partition, offset) in chosen {
            if self.plan.is_manual {
                self.note_processed(&partition, offset, outbox);
            }
            self.emit_chosen(partition, offset, AcknowledgeType::Accept, outbox);
        }
    }

    /// `acknowledge`.
    pub(super) fn acknowledge(
        &mut self,
        partition: &TopicPartition,
        offset: u64,
        ack: AcknowledgeType,
        outbox: &mut Outbox,
    ) -> Result<(), KafkaError> {
        if !self.plan.is_explicit {
            return Err(illegal_state("Implicit acknowledgement of delivery is being used."));
        }
        // A renewed record can only be acknowledged again once `poll` has returned it again.
        let held = self.held.iter_mut().find(|held| !held.is_sent && !held.is_renewed && held.is_at(partition, offset));
        let Some(held) = held else { return Err(illegal_state("The record cannot be acknowledged.")) };
        let is_first = held.ack.replace(ack).is_none_or(|before| before == AcknowledgeType::Renew);
        if self.plan.is_manual && is_first && ack != AcknowledgeType::Renew {
            self.note_processed(partition, offset, outbox);
        }
        self.emit_chosen(partition.clone(), offset, ack, outbox);
        Ok(())
    }

    fn emit_chosen(
        &self,
        partition: TopicPartition,
        offset: u64,
        acknowledgement: AcknowledgeType,
        outbox: &mut Outbox,
    ) {
        let consumer = Rc::clone(self.name());
        self.emit(ShareEvent::AcknowledgementChosen { consumer, partition, offset, acknowledgement }, outbox);
    }

    /// `commitSync` waits for the results of all acknowledgements.
    pub(super) fn commit(&mut self, command: Option<u64>, outbox: &mut Outbox) {
        self.accept_implicitly(outbox);
        let left = ordering::set(self.queue_acknowledgements(Carrier::Acknowledge));
        let deadline = outbox.now() + self.plan.member.settings.member.api_timeout;
        self.frame = Some(Frame::Commit { left, results: Vec::new(), deadline, command });
    }

    /// Records a partition's acknowledgement result for `commitSync`.
    pub(super) fn note_result(&mut self, partition: &TopicPartition, offsets: &[u64], error: Option<&KafkaError>) {
        let Some(Frame::Commit { left, results, .. }) = &mut self.frame else { return };
        let before = left.len();
        for offset in offsets {
            left.remove(&(partition.clone(), *offset));
        }
        if left.len() < before {
            let name = PartitionName { topic: partition.topic.to_string(), partition: partition.partition };
            let known = results.iter_mut().find(|known| known.partition == name);
            match known {
                Some(known) => known.error = known.error.take().or_else(|| error.cloned()),
                None => results.push(PartitionOutcome { partition: name, error: error.cloned(), low_watermark: None }),
            }
        }
    }

    fn end_commit(
        &mut self,
        left: BTreeSet<(TopicPartition, u64)>,
        mut results: Vec<PartitionOutcome>,
        command: Option<u64>,
        outbox: &mut Outbox,
    ) {
        for partition in ordering::set(left.into_iter().map(|(partition, _)| partition)) {
            let name = PartitionName { topic: partition.topic.to_string(), partition: partition.partition };
            let error = Some(KafkaError::protocol("REQUEST_TIMED_OUT"));
            results.push(PartitionOutcome { partition: name, error, low_watermark: None });
        }
        if let Some(command) = command {
            outbox.finish_partitions(command, Ok(None), results);
        }
    }

    /// `close` or `unsubscribe`: sends the acknowledgements, closes the sessions and leaves the group.
    pub(super) fn leave(&mut self, is_close: bool, command: Option<u64>, outbox: &mut Outbox) {
        self.queue_acknowledgements(Carrier::Acknowledge);
        self.wants_records = false;
        self.application.stop();
        let deadline = outbox.now() + CLOSE_TIMEOUT;
        self.frame = Some(Frame::Leave { is_close, is_leaving: false, deadline, command });
    }

    fn resume_leave(
        &mut self,
        is_close: bool,
        is_leaving: bool,
        deadline: Time,
        command: Option<u64>,
        outbox: &mut Outbox,
    ) -> Progress {
        let is_late = deadline <= outbox.now();
        if !is_leaving {
            if !self.sessions.is_empty() && !is_late {
                return Progress::Waits;
            }
            self.frame = Some(Frame::Leave { is_close, is_leaving: true, deadline, command });
            match is_close {
                true => self.member.close(Membership::Default),
                false => self.member.unsubscribe(),
            }
            self.take_steps(outbox);
            self.run_membership(outbox);
            return Progress::Continues;
        }
        if !self.has_left() && !is_late {
            return Progress::Waits;
        }
        self.frame = None;
        self.sessions.clear();
        self.buffer = Buffer::default();
        self.held.clear();
        self.topics.clear();
        if is_close {
            self.is_closed = true;
            outbox.hang_up(self.target(), None);
            let consumer = Rc::clone(self.name());
            self.emit_group(GroupEvent::ConsumerClosed { consumer }, outbox);
        }
        if let Some(command) = command {
            outbox.finish(command, Ok(None));
        }
        Progress::Continues
    }
}

fn illegal_state(text: &str) -> KafkaError {
    KafkaError::new("", "IllegalStateException", text)
}
