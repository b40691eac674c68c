//! Applies a leader's fetch response to a follower's log: appends, truncates, or starts over.
//!
//! Follows `ReplicaFetcherThread.processPartitionData` and the truncation in `AbstractFetcherThread` of Kafka 4.3.1.

use std::rc::Rc;

use protocol::batch::Batch;
use protocol::event::EventKind;
use protocol::ids::TopicPartition;
use protocol::message::{RemoteMetadata, ReplicaResponse};
use protocol::time::Time;
use runtime::outbox::Outbox;
use storage::Log;

use super::ReplicaManager;
use crate::context::Context;
use crate::log_manager::emit_roll;
use crate::quota::Transfer;

/// What the fetcher does with a partition after a response.
pub enum Next {
    /// Nothing changed.
    Quiet,
    /// Include the partition in the next request.
    Fetch,
    /// As `Fetch`, but the transfer counts against the follower's throttle.
    Throttled { transfer: Transfer, is_lagging: bool },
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
                    self.restart_log(
                        partition,
                        |log, now| log.truncate_fully_and_start_at(*log_start_offset, now),
                        cx,
                        outbox,
                    );
                    return (Next::Fetch, true);
                } else {
                    Next::Later
                }
            }
            ReplicaResponse::MovedToTieredStorage { log_start_offset, local_start_offset, remote } => {
                self.update_remote_metadata(partition, remote, cx, outbox);
                let log = &self.replicas.get(partition).expect("what is followed is a replica").log;
                if log.log_end_offset < *local_start_offset {
                    let restart =
                        |log: &mut Log, now| log.start_after_remote(*log_start_offset, *local_start_offset, now);
                    self.restart_log(partition, restart, cx, outbox);
                }
                return (Next::Fetch, true);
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
        let is_throttled = replica.follower_throttled;
        let high_watermark_before = replica.log.high_watermark;
        let (before, start_before) = (replica.log.log_end_offset, replica.log.log_start_offset);
        let mut rolls = Vec::new();
        for batch in batches.iter().filter(|batch| batch.base_offset >= before) {
            rolls.extend(replica.log.append_as_follower(batch, now));
        }
        let log = &mut replica.log;
        let end = log.log_end_offset;
        let is_lagging = end < high_watermark;
        let transfer = is_throttled.then(|| Transfer::of(batches, is_lagging, log, &cx.config));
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
        let next = match transfer {
            _ if end == before && !has_start => Next::Quiet,
            Some(transfer) => Next::Throttled { transfer, is_lagging },
            None => Next::Fetch,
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

    /// Discards the local log, which ends before the leader's begins, and emits the events for its new offsets.
    fn restart_log(
        &mut self,
        partition: &TopicPartition,
        restart: impl FnOnce(&mut Log, Time),
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let log = &mut Rc::make_mut(self.replicas.get_mut(partition).expect("what is followed is a replica")).log;
        let (start_before, before) = (log.log_start_offset, log.log_end_offset);
        restart(log, outbox.now());
        let (broker, log_start_offset, log_end_offset) = (cx.id, log.log_start_offset, log.log_end_offset);
        outbox.emit(EventKind::LogTruncated { broker, partition: partition.clone(), before, log_end_offset });
        if log_start_offset > start_before {
            outbox.emit(EventKind::LogStartMoved { broker, partition: partition.clone(), log_start_offset });
        }
    }
}
