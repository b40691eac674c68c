//! Applies a leader's fetch response to a follower's log: appends, truncates, or starts over.
//!
//! Follows `ReplicaFetcherThread.processPartitionData` and the truncation in `AbstractFetcherThread` of Kafka 4.3.1.

use std::rc::Rc;

use protocol::batch::Batch;
use protocol::event::EventKind;
use protocol::ids::TopicPartition;
use protocol::message::{RemoteMetadata, ReplicaResponse};
use runtime::outbox::Outbox;

use super::ReplicaManager;
use crate::context::Context;
use crate::log_manager::emit_roll;

/// What the fetcher does with a partition after a response.
pub enum Next {
    /// Nothing changed.
    Quiet,
    /// Include the partition in the next request.
    Fetch,
    /// As `Fetch`, but these bytes count against the follower's throttle.
    Throttled(u64),
    /// Retry the partition after a backoff.
    Later,
    /// Stop fetching the partition.
    Never,
}

impl ReplicaManager {
    /// Applies one partition of a fetch response. Also returns whether its high watermark has advanced.
    pub fn apply_fetch_response(
        &mut self,
        partition: &TopicPartition,
        response: &ReplicaResponse,
        cx: &Context,
        outbox: &mut Outbox,
    ) -> (Next, bool) {
        let next = match response {
            ReplicaResponse::Records { batches, high_watermark, log_start_offset, remote } => {
                self.update_remote_metadata(partition, remote, cx, outbox);
                return self.append_fetched(partition, batches, *high_watermark, *log_start_offset, cx, outbox);
            }
            ReplicaResponse::Diverging { epoch, end_offset } => {
                let log = &self.replicas.get(partition).expect("what is followed is a replica").log;
                let end = log.log_end_offset;
                let to = match log.end_offset_for_epoch(*epoch) {
                    None => log.high_watermark,
                    Some((own, own_end)) if own != *epoch => own_end.min(end),
                    Some((_, own_end)) => own_end.min(end).min(*end_offset),
                };
                self.truncate(partition, to, cx, outbox)
            }
            ReplicaResponse::OutOfRange { log_start_offset, log_end_offset } => {
                let log = &self.replicas.get(partition).expect("what is followed is a replica").log;
                if log.log_end_offset > *log_end_offset {
                    self.truncate(partition, *log_end_offset, cx, outbox)
                } else if log.log_end_offset < *log_start_offset {
                    self.start_at(partition, *log_start_offset, cx, outbox);
                    return (Next::Fetch, true);
                } else {
                    Next::Later
                }
            }
            ReplicaResponse::Failed(error) if error.error == "FENCED_LEADER_EPOCH" => Next::Never,
            ReplicaResponse::Failed(_) => Next::Later,
        };
        (next, false)
    }

    fn append_fetched(
        &mut self,
        partition: &TopicPartition,
        batches: &[Rc<Batch>],
        high_watermark: u64,
        leader_start: u64,
        cx: &Context,
        outbox: &mut Outbox,
    ) -> (Next, bool) {
        let now = outbox.now();
        let replica = Rc::make_mut(self.replicas.get_mut(partition).expect("what is followed is a replica"));
        let is_throttled = replica.is_throttled_follower();
        let high_watermark_before = replica.log.high_watermark;
        let (before, start_before) = (replica.log.log_end_offset, replica.log.log_start_offset);
        let mut rolls = Vec::new();
        let mut bytes = 0;
        for batch in batches.iter().filter(|batch| batch.base_offset >= before) {
            rolls.extend(replica.log.append_as_follower(batch, now));
            bytes += u64::from(batch.size_bytes);
        }
        let log = &mut replica.log;
        let end = log.log_end_offset;
        let high_watermark = high_watermark.min(end);
        let is_advanced = high_watermark > log.high_watermark;
        if is_advanced {
            log.set_high_watermark(high_watermark, now);
        }
        let leader_start = leader_start.min(log.high_watermark);
        let has_start = leader_start > start_before;
        if has_start {
            log.advance_log_start(leader_start);
        }
        rolls.into_iter().for_each(|roll| emit_roll(partition, Some(roll), cx, outbox));
        let broker = cx.id;
        if end > before {
            outbox.emit_with(|| EventKind::BatchReplicated {
                broker,
                partition: partition.clone(),
                log_end_offset: end,
            });
        }
        if is_advanced {
            let partition = partition.clone();
            outbox.emit_with(|| EventKind::FollowerHighWatermarkAdvanced { broker, partition, high_watermark });
        }
        if has_start {
            let partition = partition.clone();
            outbox.emit(EventKind::LogStartMoved { broker, partition, log_start_offset: leader_start });
        }
        if has_start {
            self.log_manager.log_changed(partition, &mut self.replicas, cx, outbox);
        }
        if is_advanced {
            self.log_manager.high_watermark_moved(partition, high_watermark_before, &mut self.replicas, cx, outbox);
        }
        let next = match (end > before, is_throttled) {
            (true, true) => Next::Throttled(bytes),
            (true, false) => Next::Fetch,
            (false, _) if has_start => Next::Fetch,
            (false, _) => Next::Quiet,
        };
        (next, is_advanced)
    }

    /// Stores the leader's remote segment metadata, which allows uploaded segments to be deleted locally.
    fn update_remote_metadata(
        &mut self,
        partition: &TopicPartition,
        remote: &RemoteMetadata,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let replica = self.replicas.get_mut(partition).expect("what is followed is a replica");
        if !replica.log.knows_remote(remote) {
            Rc::make_mut(replica).log.set_remote(Rc::clone(remote));
            self.log_manager.log_changed(partition, &mut self.replicas, cx, outbox);
        }
    }

    fn truncate(&mut self, partition: &TopicPartition, to: u64, cx: &Context, outbox: &mut Outbox) -> Next {
        let replica = Rc::make_mut(self.replicas.get_mut(partition).expect("what is followed is a replica"));
        let log = &mut replica.log;
        let (before, epoch) = (log.log_end_offset, log.latest_epoch());
        log.truncate_to(to, outbox.now());
        let log_end_offset = log.log_end_offset;
        let is_same = log.latest_epoch() == epoch;
        if log_end_offset < before {
            let partition = partition.clone();
            outbox.emit(EventKind::LogTruncated { broker: cx.id, partition, before, log_end_offset });
        } else if is_same {
            return Next::Later;
        }
        Next::Fetch
    }

    /// Restarts the log at the leader's log start offset, which is beyond the local log end offset.
    fn start_at(&mut self, partition: &TopicPartition, offset: u64, cx: &Context, outbox: &mut Outbox) {
        let replica = Rc::make_mut(self.replicas.get_mut(partition).expect("what is followed is a replica"));
        let before = replica.log.log_end_offset;
        replica.log.truncate_fully_and_start_at(offset, outbox.now());
        let (broker, log_end_offset) = (cx.id, offset);
        outbox.emit(EventKind::LogTruncated { broker, partition: partition.clone(), before, log_end_offset });
        let partition = partition.clone();
        outbox.emit(EventKind::LogStartMoved { broker, partition, log_start_offset: offset });
    }
}
