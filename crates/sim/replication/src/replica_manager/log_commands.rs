//! Operations on a log that a user requests: roll, clean and DeleteRecords.
//!
//! Follows `ReplicaManager.deleteRecords` of Kafka 4.3.1.

use std::rc::Rc;

use protocol::command::{PartitionName, PartitionOutcome};
use protocol::error::KafkaError;
use protocol::event::{MessageView, RollReason};
use protocol::ids::{Target, TopicPartition};
use protocol::message::Payload;
use runtime::outbox::{Outbox, OutgoingMessage};

use super::ReplicaManager;
use crate::context::Context;
use crate::log_manager::{clean, emit_roll, log_start_moved};
use crate::responses::not_leader;

impl ReplicaManager {
    /// Rolls the active segment of a replica.
    pub fn roll_segment(&mut self, partition: &TopicPartition, cx: &Context, outbox: &mut Outbox) {
        let Some(replica) = self.replicas.get_mut(partition) else { return };
        let roll = Rc::make_mut(replica).log.roll(outbox.now(), RollReason::Command);
        emit_roll(partition, roll, cx, outbox);
        self.log_manager.log_changed(partition, &mut self.replicas, cx, outbox);
    }

    /// DeleteRecords.
    /// Simplified: DeleteRecords returns once the leader has moved its log start offset and sent it to the followers.
    /// Kafka waits until they have fetched it.
    pub fn delete_records(
        &mut self,
        message: &MessageView,
        partition: &TopicPartition,
        before_offset: i64,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let result = self.delete_below(partition, before_offset, cx, outbox);
        let error = result.as_ref().err().cloned();
        let outcome = PartitionOutcome {
            partition: PartitionName { topic: partition.topic.to_string(), partition: partition.partition },
            error: error.clone(),
            low_watermark: result.as_ref().ok().copied(),
        };
        let payload =
            Payload::AdminResponse { request: message.id, result: result.map(|_| ()), partitions: vec![outcome] };
        let outgoing = OutgoingMessage::response(message, Target::Admin, payload, true);
        outbox.send(OutgoingMessage { error, ..outgoing });
    }

    fn delete_below(
        &mut self,
        partition: &TopicPartition,
        before_offset: i64,
        cx: &Context,
        outbox: &mut Outbox,
    ) -> Result<u64, KafkaError> {
        let replica = self.replicas.get_mut(partition).filter(|replica| replica.leadership().is_some());
        let Some(replica) = replica else { return Err(not_leader()) };
        let log = &mut Rc::make_mut(replica).log;
        if log.settings().is_compacted && !log.settings().is_deleted {
            let text = "Request parameters do not satisfy the configured policy.";
            return Err(KafkaError::new("POLICY_VIOLATION", "PolicyViolationException", text));
        }
        let offset = if before_offset == -1 { Some(log.high_watermark) } else { u64::try_from(before_offset).ok() };
        let Some(offset) = offset.filter(|offset| *offset <= log.high_watermark) else {
            let text = "The requested offset is not within the range of offsets maintained by the server.";
            return Err(KafkaError::new("OFFSET_OUT_OF_RANGE", "OffsetOutOfRangeException", text));
        };
        if offset > log.log_start_offset {
            log.advance_log_start(offset);
            self.consumer_fetches.mark_changed(partition);
            log_start_moved(partition, offset, &self.replicas, &mut self.sessions, cx, outbox);
            self.log_manager.log_changed(partition, &mut self.replicas, cx, outbox);
            // A follower that became the leader without the new offset would bring the records back.
            self.sessions.flush_followers(&self.replicas, &mut self.uplink, cx, outbox);
        }
        Ok(self.replicas.get(partition).map_or(0, |replica| replica.log.log_start_offset))
    }

    /// Cleans a replica's log now.
    pub fn clean_log(&mut self, partition: &TopicPartition, cx: &Context, outbox: &mut Outbox) {
        if self.replicas.get(partition).is_some() {
            clean(partition, true, &mut self.replicas, cx, outbox);
            self.log_manager.log_changed(partition, &mut self.replicas, cx, outbox);
        }
    }
}
