//! An application that calls `commitSync` for each poll: before processing (at-most-once) or after it (at-least-once).

use protocol::group::CommitKind;
use protocol::ids::TopicPartition;
use protocol::note::Note;
use runtime::outbox::Outbox;

use super::Consumer;
use super::plan::CommitOrder;
use super::thread::Parts;

impl Consumer {
    /// `poll` has returned records.
    pub(super) fn receive_poll(&mut self, parts: Parts, outbox: &mut Outbox) {
        if self.plan.commit.order != Some(CommitOrder::Before) {
            return self.thread.start_work(parts, outbox);
        }
        self.commit_parts(&parts, outbox);
        self.thread.uncommitted = Some(parts);
    }

    /// Processes the records that waited for their commit. If it failed, they are fetched again instead.
    pub(super) fn process_committed(&mut self, parts: Parts, outbox: &mut Outbox) {
        if !self.coordinator.commits.has_sync_failed {
            return self.thread.start_work(parts, outbox);
        }
        self.plan.note(outbox, |consumer, _| Note::WorkEnded { consumer, is_complete: false });
        self.thread.inputs.clear();
        self.thread.pause(outbox.now());
        parts.iter().for_each(|(partition, first, ..)| self.rewind_partition(partition, *first));
    }

    /// Ends the work on a poll. Returns whether that started a commit.
    pub(super) fn finish_poll(&mut self, outbox: &mut Outbox) -> bool {
        let work = self.thread.work.as_ref().filter(|_| self.plan.commit.order == Some(CommitOrder::After));
        let parts = work.map(|work| work.parts.clone());
        self.complete_work(outbox);
        let Some(parts) = parts else { return false };
        self.commit_parts(&parts, outbox);
        true
    }

    fn commit_parts(&mut self, parts: &Parts, outbox: &mut Outbox) {
        let offset = |(partition, _, end, _): &(TopicPartition, u64, u64, u64)| {
            let position = self.subscriptions.partitions.get(partition).and_then(|state| state.position);
            (partition.clone(), position.unwrap_or(*end))
        };
        self.thread.commit_sync(parts.iter().map(offset).collect(), CommitKind::Sync, None, outbox);
    }
}
