//! Log truncation.
//!
//! The follower derives the truncation offset from leader epochs. `retention.rs` deletes from the start of the log.

use std::rc::Rc;

use protocol::batch::Batch;
use protocol::time::Time;

use super::transactions::Transactions;
use super::{Log, draw_jitter};
use crate::segment::Segment;

impl Log {
    /// Removes everything at or above `offset`.
    pub fn truncate_to(&mut self, offset: u64, now: Time) {
        if offset >= self.log_end_offset {
            // There is nothing to truncate, but an epoch without records may conflict with the leader's.
            self.epochs.truncate_from_end(offset);
            return;
        }
        if self.segments[0].base_offset > offset {
            return self.truncate_fully_and_start_at(offset, now);
        }
        let kept = self.segments.partition_point(|segment| segment.base_offset < offset).max(1);
        self.drop_segments(kept, now);
        self.active_mut().truncate(offset, now);
        self.log_end_offset = offset;
        self.log_start_offset = self.log_start_offset.min(offset);
        self.set_high_watermark(self.high_watermark, now);
        self.clean_until = self.clean_until.map(|until| until.min(offset));
        self.size_bytes = self.segments.iter().map(|segment| segment.size_bytes).sum();
        self.epochs.truncate_from_end(offset);
        self.rebuild_producers();
    }

    /// Deletes the whole log and restarts it at `offset`.
    pub fn truncate_fully_and_start_at(&mut self, offset: u64, now: Time) {
        let jitter_ms = draw_jitter(&self.settings, &mut self.jitter);
        self.drop_segments(0, now);
        self.segments.push(Rc::new(Segment::new(offset, now, jitter_ms)));
        self.log_start_offset = offset;
        self.log_end_offset = offset;
        self.set_high_watermark(offset, now);
        self.size_bytes = 0;
        self.epochs.clear();
        self.producers = Rc::default();
        self.transactions = Transactions::default();
        self.snapshots.clear();
        self.clean_until = self.clean_until.map(|until| until.min(offset));
    }

    /// Restarts the local log after the remote segment that precedes the leader's local log, and restores the leader
    /// epochs and the producer state from remote storage (`TierStateMachine`).
    pub fn start_after_remote(&mut self, leader_start: u64, leader_local_start: u64, now: Time) {
        let mut ends = self.remote.iter().map(|segment| segment.end());
        let offset = ends.find(|end| *end >= leader_local_start).unwrap_or(leader_local_start);
        self.truncate_fully_and_start_at(offset, now);
        self.log_start_offset = leader_start;
        for segment in self.remote.iter().take_while(|segment| segment.base_offset < offset) {
            for stored in segment.batches.iter() {
                self.epochs.assign(stored.batch.leader_epoch, stored.batch.base_offset);
            }
        }
        self.epochs.truncate_from_start(leader_start);
        self.rebuild_producers();
        self.snapshots.push((offset, Rc::clone(&self.producers)));
    }

    /// Removes the segments from this index onward and schedules their files for deletion.
    fn drop_segments(&mut self, place: usize, now: Time) {
        let gone = now + self.settings.file_delete_delay;
        let dropped: Vec<_> = self.segments.drain(place..).collect();
        dropped.iter().for_each(|segment| self.files.delete_segment(segment, gone));
    }

    /// Rebuilds the producer state from the last snapshot and the batches after it.
    fn rebuild_producers(&mut self) {
        let end = self.log_end_offset;
        self.snapshots.retain(|(offset, _)| *offset <= end);
        let (from, states) = match self.snapshots.last() {
            Some((offset, states)) => (*offset, Rc::clone(states)),
            None => (self.log_start_offset, Rc::default()),
        };
        self.transactions.load(&states);
        self.producers = states;
        let batches: Vec<Rc<Batch>> = self.batches_from(from).map(Rc::clone).collect();
        for batch in batches {
            // The transaction indexes have already been truncated.
            self.update_producer_state(&batch);
        }
        self.transactions.replicated(self.high_watermark);
    }
}
