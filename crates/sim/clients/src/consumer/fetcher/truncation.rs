//! Truncation detection (KIP-320): what a consumer does when a new leader lacks records that it has already read.
//!
//! Follows `SubscriptionState.maybeCompleteValidation` of Kafka 4.3.1 and the offset validation of librdkafka 2.16.0.
//! Simplified: a consumer validates its position in the Fetch request, as followers do. Kafka's consumers send a
//! separate OffsetForLeaderEpoch request after a leader change.

use std::rc::Rc;

use config::reset::Reset;
use protocol::error::KafkaError;
use protocol::event::EventKind;
use protocol::ids::TopicPartition;
use protocol::message::EpochOffset;
use runtime::outbox::Outbox;

use super::Fetcher;
use crate::consumer::subscriptions::SubscriptionState;

impl Fetcher {
    /// The broker's log diverges at `end`. Any reset policy resumes there; without one, `poll` reports the truncation.
    /// Returns whether the position has moved.
    pub fn truncated(
        &self,
        partition: &TopicPartition,
        end: EpochOffset,
        broker: u32,
        subscriptions: &mut SubscriptionState,
        outbox: &mut Outbox,
    ) -> Result<bool, KafkaError> {
        let Some(state) = subscriptions.partitions.get_mut(partition) else { return Ok(false) };
        let Some(read) = state.last_read().filter(|read| read.offset > end.offset) else { return Ok(false) };
        state.watched = None;
        // Only the leader's log counts, so a consumer that fetches from a follower asks the leader first.
        if state.preferred.take().is_some() {
            return Ok(false);
        }
        if state.queued_to.is_some() {
            state.is_draining = true;
            return Ok(false);
        }
        if self.plan.settings.reset == Reset::None {
            return Err(match self.plan.is_librdkafka() {
                true => subscriptions.stop_truncated(partition, read, end, broker),
                false => exception(partition, read, end),
            });
        }
        state.position = Some(end.offset);
        state.epoch = Some(end.epoch);
        (state.stored, state.processed) = (None, None);
        self.plan.note_position(partition, end.offset, false, outbox);

        outbox.emit(EventKind::PositionReset {
            consumer: Rc::clone(&self.plan.name),
            partition: partition.clone(),
            before: read.offset,
            position: end.offset,
            error: Some(exception(partition, read, end).into()),
        });
        Ok(true)
    }
}

/// The protocol has no error code for truncation, so the name is librdkafka's.
fn exception(partition: &TopicPartition, read: EpochOffset, end: EpochOffset) -> KafkaError {
    let text = format!(
        "Detected truncated partitions: [(partition={partition}, fetchOffset={}, fetchEpoch=Optional[{}], \
         divergentOffset={}, divergentEpoch=Optional[{}])]",
        read.offset, read.epoch, end.offset, end.epoch
    );
    KafkaError::new("_LOG_TRUNCATION", "LogTruncationException", text)
}
