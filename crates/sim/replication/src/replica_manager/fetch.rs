//! Fetch and ListOffsets requests, from followers and from consumers.
//!
//! Follows `ReplicaManager.fetchMessages` and `fetchOffset` of Kafka 4.3.1.

use std::rc::Rc;

use protocol::error::KafkaError;
use protocol::event::MessageView;
use protocol::ids::{Target, TopicPartition};
use protocol::message::{OffsetSpec, Payload, ReplicaFetch, ReplicaFetchPartition, ReplicaFetched, ReplicaResponse};
use protocol::time::Time;
use runtime::outbox::{Outbox, OutgoingMessage};

use super::{PartitionListener, ReplicaManager};
use crate::context::Context;
use crate::fetch_sessions::FetchTrigger;
use crate::responses::not_leader;

impl ReplicaManager {
    /// Handles a follower's fetch.
    #[inline(never)]
    pub fn replica_fetch(
        &mut self,
        message: &Rc<MessageView>,
        fetch: &ReplicaFetch,
        listener: &mut dyn PartitionListener,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        if !self.sessions.begin_fetch(fetch, outbox.now()) {
            // The connection that the session belonged to is gone.
            let sender = outbox.broker_target(fetch.replica);
            outbox.refuse(cx.id, sender);
            return;
        }
        let mut failed = Vec::new();
        let mut readable = Vec::new();
        for position in &fetch.partitions {
            match self.check_replica_fetch(fetch.replica, position, cx) {
                Err(response) => {
                    self.sessions.remove_partition(fetch.replica, &position.partition);
                    failed.push(ReplicaFetched { partition: position.partition.clone(), answer: response });
                }
                Ok(()) => {
                    self.sessions.add_partition(fetch.replica, position);
                    if self.follower_fetched(fetch, position, listener, cx, outbox) {
                        readable.push(position.partition.clone());
                    }
                }
            }
        }
        self.run_deferred_isr_checks(fetch.replica, cx, outbox);
        self.complete_fetches(&readable, listener, cx, outbox);
        let trigger = FetchTrigger::Request { message: Rc::clone(message), failed, is_once: fetch.is_once };
        self.sessions.serve(fetch.replica, trigger, &self.replicas, &mut self.uplink, cx, outbox);
    }

    fn check_replica_fetch(
        &self,
        follower: u32,
        position: &ReplicaFetchPartition,
        cx: &Context,
    ) -> Result<(), ReplicaResponse> {
        let failed = |error: KafkaError| Err(ReplicaResponse::Failed(error));
        let Some(replica) = self.replicas.get(&position.partition) else {
            return failed(cx.not_hosted(&position.partition));
        };
        let Some(leadership) = replica.leadership() else { return failed(not_leader()) };
        if position.leader_epoch < replica.leader_epoch {
            let text = "The leader epoch in the request is older than the epoch on the broker.";
            return failed(KafkaError::new("FENCED_LEADER_EPOCH", "FencedLeaderEpochException", text));
        }
        if position.leader_epoch > replica.leader_epoch {
            let text = "The leader epoch in the request is newer than the epoch on the broker.";
            return failed(KafkaError::new("UNKNOWN_LEADER_EPOCH", "UnknownLeaderEpochException", text));
        }
        if !leadership.remotes.iter().any(|remote| remote.id == follower) {
            return failed(not_leader());
        }
        let log = &replica.log;
        if let Some(epoch) = position.last_fetched_epoch
            && let Some((known, end_offset)) = log.end_offset_for_epoch(epoch)
            && (known < epoch || end_offset < position.fetch_offset)
        {
            return Err(ReplicaResponse::Diverging { epoch: known, end_offset });
        }
        if position.fetch_offset < log.log_start_offset || position.fetch_offset > log.log_end_offset {
            let (log_start_offset, log_end_offset) = (log.log_start_offset, log.log_end_offset);
            return Err(ReplicaResponse::OutOfRange { log_start_offset, log_end_offset });
        }
        if position.fetch_offset < log.remote_end() && position.fetch_offset < log.local_log_start_offset() {
            // Simplified: OFFSET_MOVED_TO_TIERED_STORAGE carries the leader's local log start offset. A real follower
            // requests it with ListOffsets.
            let (log_start_offset, local_start_offset) = (log.log_start_offset, log.local_log_start_offset());
            return Err(ReplicaResponse::MovedToTieredStorage {
                log_start_offset,
                local_start_offset,
                remote: log.remote(),
            });
        }
        Ok(())
    }

    /// Records a follower's fetch position. Returns true if the high watermark advanced.
    fn follower_fetched(
        &mut self,
        fetch: &ReplicaFetch,
        position: &ReplicaFetchPartition,
        listener: &mut dyn PartitionListener,
        cx: &Context,
        outbox: &mut Outbox,
    ) -> bool {
        let replica = self.replicas.get_mut(&position.partition).expect("it was checked");
        let (log, leadership) = Rc::make_mut(replica).leading().expect("it was checked");
        let log_end = log.log_end_offset;
        let remote = leadership.remote_mut(fetch.replica).expect("it was checked");
        let has_moved = remote.log_end_offset != Some(position.fetch_offset);
        remote.log_start_offset = position.log_start_offset;
        remote.fetched(position.fetch_offset, fetch.broker_epoch, outbox.now(), log_end);
        self.expand_isr(&position.partition, fetch.replica, cx, outbox);
        has_moved && self.advance_high_watermark(&position.partition, listener, cx, outbox)
    }

    /// Handles a consumer's ListOffsets request.
    pub fn list_offsets(
        &self,
        message: &MessageView,
        partitions: &[TopicPartition],
        at: OffsetSpec,
        sender: u32,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let offset = |partition: &TopicPartition| {
            let replica = self.replicas.get(partition).ok_or_else(|| cx.not_hosted(partition))?;
            replica.leadership().ok_or_else(not_leader)?;
            Ok(match at {
                OffsetSpec::Earliest => replica.log.log_start_offset,
                OffsetSpec::Latest => replica.log.high_watermark,
                OffsetSpec::LastStable => replica.log.last_stable_offset(),
                OffsetSpec::Since(millis) => {
                    let found = replica.log.timestamp_path(millis).map(|path| path.found.1);
                    found.unwrap_or(replica.log.high_watermark).min(replica.log.high_watermark)
                }
            })
        };
        let offsets: Vec<_> = partitions.iter().map(|partition| (partition.clone(), offset(partition))).collect();
        let error = offsets.iter().find_map(|(_, offset)| offset.as_ref().err().cloned());
        let payload = Payload::ListOffsetsResponse { request: message.id, offsets };
        let outgoing = OutgoingMessage::response(message, Target::Consumer(sender), payload, true);
        outbox.send(OutgoingMessage { error, ..outgoing });
    }

    /// Drops a follower's parked fetch, because it has disconnected or stopped fetching.
    pub fn drop_follower_fetch(&mut self, follower: u32, now: Time, cx: &Context) {
        self.sessions.withdraw_fetch(follower, now, cx);
    }

    /// Handles a consumer's fetch.
    pub fn consumer_fetch(
        &mut self,
        message: &Rc<MessageView>,
        payload: &Rc<Payload>,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        self.consumer_fetches.fetch(message, payload, &self.replicas, &mut self.uplink, cx, outbox);
    }

    /// Tries to complete the delayed share fetches and consumer fetches for these partitions.
    pub fn complete_fetches(
        &mut self,
        partitions: &[TopicPartition],
        listener: &mut dyn PartitionListener,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        listener.on_readable(partitions, &mut self.log_reader(), cx, outbox);
        self.consumer_fetches.complete_waiting(partitions, &self.replicas, &mut self.uplink, cx, outbox);
    }
}
