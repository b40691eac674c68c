//! Partitions that a librdkafka consumer does not fetch: paused by the application, or stopped by an error.
//!
//! Follows librdkafka 2.16.0. A pause belongs to the partition and outlasts every assignment. With
//! `auto.offset.reset=error`, a partition without a valid offset reports one error and stays stopped until it is
//! assigned again.

use protocol::error::KafkaError;
use protocol::ids::TopicPartition;
use protocol::message::EpochOffset;

use crate::consumer::reader::{Reader, Reading};
use crate::librdkafka::errors;

impl Reader {
    /// `pause` and `resume`, which also accept partitions that are not assigned.
    pub(super) fn set_library_paused(&mut self, partitions: &[TopicPartition], is_paused: bool) {
        for partition in partitions {
            let paused = &mut self.inner_mut().library.paused;
            if is_paused {
                paused.insert(partition.clone());
            } else {
                paused.remove(partition);
            }
            if let Some(reading) = self.partitions.get_mut(partition) {
                reading.is_paused = is_paused;
            }
        }
    }

    /// The state of a partition that was just assigned.
    pub(crate) fn new_reading(&self, partition: &TopicPartition) -> Reading {
        Reading { is_paused: self.inner().library.paused.contains(partition), ..Reading::default() }
    }

    /// The group has no committed offset for the partition.
    pub(super) fn stop_uncommitted(&mut self, partition: &TopicPartition) {
        self.stop(partition, format!("no previously committed offset available: {}", errors::text("_NO_OFFSET")));
    }

    /// The position is outside the broker's log.
    pub(crate) fn stop_out_of_range(&mut self, partition: &TopicPartition, broker: u32) {
        let cause = errors::text("OFFSET_OUT_OF_RANGE");
        let text =
            format!("fetch failed due to requested offset not available on the broker: {cause} (broker {broker})");
        self.stop(partition, text);
    }

    /// The broker's log diverges before the position.
    pub(crate) fn stop_truncated(
        &mut self,
        partition: &TopicPartition,
        read: EpochOffset,
        end: EpochOffset,
        broker: u32,
    ) {
        let text = format!(
            "Partition log truncation detected at offset {} (leader epoch {}): broker end offset is {} (offset leader \
             epoch {}). Reset to INVALID.: {} (broker {broker})",
            read.offset,
            read.epoch,
            end.offset,
            end.epoch,
            errors::text("_LOG_TRUNCATION")
        );
        self.stop(partition, text);
    }

    fn stop(&mut self, partition: &TopicPartition, text: String) {
        let Some(reading) = self.partitions.get_mut(partition) else { return };
        reading.is_stopped = true;
        self.inner_mut().failures.push_back(errors::worded("_AUTO_OFFSET_RESET", text));
    }

    /// `assign` starts stopped partitions again, from their committed offsets.
    pub(super) fn restart_stopped(&mut self) {
        for reading in self.partitions.values_mut().filter(|reading| reading.is_stopped) {
            *reading = Reading { is_paused: reading.is_paused, ..Reading::default() };
        }
    }

    /// `seek` fails on a stopped partition.
    pub(super) fn check_seek(&self, partition: &TopicPartition, offset: i128) -> Result<(), KafkaError> {
        if self.partitions.get(partition).is_some_and(|reading| reading.is_stopped) {
            let text = format!("Failed to seek to offset {offset}: {}", errors::text("_STATE"));
            return Err(errors::worded("_STATE", text));
        }
        Ok(())
    }
}
