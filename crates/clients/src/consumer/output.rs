//! What a consume-transform-produce application asks of its consumer. Its loop is in `client/pipeline.rs`.
//!
//! The user thread belongs to that loop from the moment `poll` returns records until the loop hands it back. No
//! callback runs meanwhile, so partitions are only revoked between two transactions.

use std::collections::VecDeque;
use std::rc::Rc;

use protocol::error::KafkaError;
use protocol::group::CommitKind;
use protocol::ids::TopicPartition;
use protocol::record::Record;
use protocol::time::{Duration, Time};
use runtime::outbox::Outbox;

use super::membership::Membership;
use crate::consumer::reader::{Reader, Reading};
use crate::producer::calls::OffsetsToSend;

/// A record that `poll` returned.
#[derive(Clone, Debug)]
pub(crate) struct Input {
    pub partition: TopicPartition,
    pub offset: u64,
    pub record: Rc<Record>,
}

/// What one `poll` returned.
#[derive(Clone, Debug, Default)]
pub(crate) struct Poll {
    /// The records that are not sent yet, each with the time at which it is transformed.
    pub records: VecDeque<(Time, Input)>,
    /// When the work on all of them is done.
    pub until: Time,
    /// Each partition with its first offset and the position after the poll.
    parts: Vec<(TopicPartition, u64, u64)>,
}

impl Poll {
    fn offsets(&self) -> Vec<(TopicPartition, u64)> {
        self.parts.iter().map(|(partition, _, position)| (partition.clone(), *position)).collect()
    }
}

impl Reader {
    /// Keeps records of the present `poll` for the application's producer.
    /// Simplified: a consume-transform-produce application writes nothing for preloaded filler records.
    pub(super) fn keep_for_output(&mut self, partition: &TopicPartition, records: &[(u64, Rc<Record>)]) {
        if self.plan.pipeline.is_some() {
            let input = |(offset, record): &(u64, Rc<Record>)| Input {
                partition: partition.clone(),
                offset: *offset,
                record: Rc::clone(record),
            };
            self.inner_mut().thread.inputs.extend(records.iter().map(input));
        }
    }

    /// What `poll` has returned, if it has.
    pub(crate) fn take_poll(&mut self) -> Option<Poll> {
        let thread = &self.inner().thread;
        let work = thread.work.as_ref().filter(|_| thread.is_producing)?;
        let part = |(partition, first, end, _): &(TopicPartition, u64, u64, u64)| {
            let position = self.partitions.get(partition).and_then(|reading| reading.position);
            (partition.clone(), *first, position.unwrap_or(*end))
        };
        let (parts, started, until) = (work.parts.iter().map(part).collect(), work.started, work.until);
        let each = thread.processing.0;
        let times = (1..).map(|count: u64| started + Duration(each.saturating_mul(count)));
        let records = times.zip(std::mem::take(&mut self.inner_mut().thread.inputs)).collect();
        Some(Poll { records, until, parts })
    }

    /// The offsets of a poll with `groupMetadata()`, by which the coordinator fences a zombie (KIP-447).
    pub(crate) fn offsets_to_send(&self, poll: &Poll) -> OffsetsToSend {
        let member = match &self.inner().membership {
            _ if !self.is_auto_assigned() => None,
            Membership::Classic(classic) => Some(classic.group_metadata()),
            Membership::Consumer(network) => Some((network.member().generation(), Rc::clone(network.member().id()))),
            Membership::None => None,
        };
        OffsetsToSend { group: self.group(), offsets: poll.offsets(), member }
    }

    /// `commitSync` of a poll's offsets, unless commits are automatic.
    pub(crate) fn commit_poll(&mut self, poll: &Poll, outbox: &mut Outbox) {
        if self.plan.settings.member.auto_commit.is_none() {
            self.commit_sync(poll.offsets(), CommitKind::Sync, None, outbox);
        }
    }

    /// Goes back to the committed offsets, or to the start of the poll where there is none.
    pub(crate) fn rewind(&mut self, poll: &Poll) {
        if self.writes_in_transactions() {
            self.inner_mut().thread.work = None;
        }
        for (partition, first, _) in &poll.parts {
            if let Some(reading) = self.partitions.get_mut(partition) {
                let (is_paused, is_held) = (reading.is_paused, reading.is_held);
                *reading = Reading { rewound_to: Some(*first), is_paused, is_held, ..Reading::default() };
            }
        }
    }

    /// The loop hands the user thread back.
    pub(crate) fn poll_again(&mut self, outbox: &mut Outbox) {
        self.inner_mut().thread.is_producing = false;
        self.finish_work(outbox.now(), outbox);
        self.run(outbox);
    }

    /// The application cannot go on, and closes its consumer.
    pub(crate) fn give_up(&mut self, error: KafkaError, outbox: &mut Outbox) {
        self.error = Some(error);
        self.close(Default::default(), None, outbox);
        self.poll_again(outbox);
    }

    /// Whether its process has started.
    pub(crate) fn has_started(&self) -> bool {
        self.inner().thread.has_started
    }

    /// Whether its records count as processed only once a transaction is committed.
    pub(super) fn writes_in_transactions(&self) -> bool {
        self.plan.pipeline.as_ref().is_some_and(|pipeline| pipeline.is_transactional())
    }
}
