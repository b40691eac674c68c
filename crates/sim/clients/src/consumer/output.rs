//! The consumer's interface to a consume-transform-produce application, whose loop is in `crate::pipeline`.
//!
//! That loop has the application's thread from the moment `poll` returns records until their offsets are committed. No
//! callback runs meanwhile, so partitions are only revoked between two transactions.

use std::collections::VecDeque;
use std::rc::Rc;

use protocol::error::KafkaError;
use protocol::group::CommitKind;
use protocol::ids::TopicPartition;
use protocol::note::Note;
use protocol::record::Record;
use protocol::time::{Duration, Time};
use runtime::outbox::Outbox;

use super::Consumer;
use super::membership::Membership;
use super::plan::CommitOrder;
use super::subscriptions::PartitionState;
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

impl Consumer {
    /// Takes the result of `poll`, if it has returned records.
    pub(crate) fn take_poll(&mut self) -> Option<Poll> {
        let work = self.thread.work.as_ref().filter(|_| self.thread.is_producing)?;
        let part = |(partition, first, end, _): &(TopicPartition, u64, u64, u64)| {
            let position = self.subscriptions.partitions.get(partition).and_then(|state| state.position);
            (partition.clone(), *first, position.unwrap_or(*end))
        };
        let (parts, started, until) = (work.parts.iter().map(part).collect(), work.started, work.until);
        let each = self.thread.processing.0;
        let times = (1..).map(|count: u64| started + Duration(each.saturating_mul(count)));
        let records = times.zip(std::mem::take(&mut self.thread.inputs)).collect();
        Some(Poll { records, until, parts })
    }

    /// The offsets of a poll with `groupMetadata()`, by which the coordinator fences a zombie (KIP-447).
    pub(crate) fn offsets_to_send(&self, poll: &Poll) -> OffsetsToSend {
        let member = match &self.membership {
            _ if !self.subscriptions.is_auto_assigned() => None,
            Membership::Classic(classic) => Some(classic.group_metadata()),
            Membership::Consumer(background) => {
                Some((background.member().generation(), Rc::clone(background.member().id())))
            }
            Membership::None => None,
        };
        OffsetsToSend { group: self.plan.group(), offsets: poll.offsets(), member }
    }

    /// `commitSync` of a poll's offsets, unless commits are automatic or came before the processing.
    pub(crate) fn commit_poll(&mut self, poll: &Poll, outbox: &mut Outbox) {
        if self.plan.settings.member.auto_commit.is_none() && self.plan.commit.order != Some(CommitOrder::Before) {
            self.thread.commit_sync(poll.offsets(), CommitKind::Sync, None, outbox);
        }
    }

    /// Goes back to the committed offsets, or to the start of the poll where there is none.
    pub(crate) fn rewind(&mut self, poll: &Poll, outbox: &mut Outbox) {
        self.plan.note(outbox, |consumer, _| Note::WorkEnded { consumer, is_complete: false });
        if self.thread.writes_in_transactions() {
            self.thread.work = None;
        }
        poll.parts.iter().for_each(|(partition, first, _)| self.rewind_partition(partition, *first));
    }

    pub(super) fn rewind_partition(&mut self, partition: &TopicPartition, first: u64) {
        if let Some(state) = self.subscriptions.partitions.get_mut(partition) {
            let (is_paused, is_held) = (state.is_paused, state.is_held);
            *state = PartitionState { rewound_to: Some(first), is_paused, is_held, ..PartitionState::default() };
        }
        self.subscriptions.purge_queued(std::slice::from_ref(partition));
        self.fetcher.cancel_stale_fetches(&self.subscriptions);
    }

    /// The loop hands the application's thread back.
    pub(crate) fn poll_again(&mut self, outbox: &mut Outbox) {
        self.thread.is_producing = false;
        self.complete_work(outbox);
        self.run(outbox);
    }

    /// Closes the consumer after an unrecoverable application error.
    pub(crate) fn stop(&mut self, error: KafkaError, outbox: &mut Outbox) {
        self.thread.error = Some(error);
        self.close(Default::default(), None, outbox);
        self.poll_again(outbox);
    }

    /// Whether its process has started.
    pub(crate) fn has_started(&self) -> bool {
        self.thread.has_started
    }
}
