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

use super::Reader;

impl Reader {
    /// The broker's log diverges at `end`. Any reset policy resumes there; without one, `poll` reports the truncation.
    pub(super) fn truncated(&mut self, partition: &TopicPartition, end: EpochOffset, broker: u32, outbox: &mut Outbox) {
        let is_librdkafka = self.is_librdkafka();
        let Some(reading) = self.partitions.get_mut(partition) else { return };
        let Some(read) = reading.last_read().filter(|read| read.offset > end.offset) else { return };
        reading.watched = None;
        // Only the leader's log counts, so a consumer that fetches from a follower asks the leader first.
        if reading.preferred.take().is_some() {
            return;
        }
        if self.plan.settings.reset == Reset::None {
            return match is_librdkafka {
                true => self.stop_truncated(partition, read, end, broker),
                false => self.fail(exception(partition, read, end), outbox),
            };
        }
        reading.position = Some(end.offset);
        reading.epoch = Some(end.epoch);
        reading.stored = None;
        if let Some(consumer) = self.consumer.as_mut().filter(|_| is_librdkafka) {
            // An offset of a newer epoch is committed even if it is lower than the last one.
            consumer.commits.known.remove(partition);
        }
        outbox.emit(EventKind::PositionReset {
            consumer: Rc::clone(&self.plan.name),
            partition: partition.clone(),
            before: read.offset,
            position: end.offset,
            error: Some(exception(partition, read, end).into()),
        });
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
