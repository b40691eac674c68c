//! Control batches: the markers that end transactions.
//!
//! Follows `MemoryRecords.withEndTransactionMarker` and `EndTransactionMarker` of Kafka 4.3.1. The transaction
//! coordinator sends markers, and `producers.rs` validates them.

use std::rc::Rc;

use protocol::batch::{BATCH_OVERHEAD, Batch, Control, ProducerStamp, record_size};
use protocol::error::KafkaError;
use protocol::event::Codec;
use protocol::ids::Moment;
use protocol::message::ProducerIdentity;
use protocol::record::{Record, RecordId};
use protocol::time::Time;

use super::Log;
use super::append::Appended;
use crate::producers;

/// The `RecordId::producer` of marker records.
const COORDINATOR: u32 = u32::MAX - 1;
/// Version and type of the marker.
const KEY_BYTES: u32 = 4;
/// Version and coordinator epoch.
const VALUE_BYTES: u32 = 6;

/// A marker to append.
#[derive(Clone, Copy, Debug)]
pub struct Marker {
    pub identity: ProducerIdentity,
    pub control: Control,
    /// With version 2, the marker's epoch must be greater than the producer's.
    pub transaction_version: u16,
    /// The `RecordId::number` of the marker's record, unique within the run.
    pub number: u64,
}

impl Log {
    /// Validates and appends a marker, which occupies one offset.
    pub fn append_marker(
        &mut self,
        marker: &Marker,
        leader_epoch: u32,
        moment: Moment,
    ) -> Result<Appended, KafkaError> {
        // A marker has a key and the broker's own time, so its record is always valid.
        self.check_message_size(marker_size(0))?;
        self.check_segment_size(marker_size(0))?;
        let ProducerIdentity { producer_id, epoch } = marker.identity;
        let now_ms = moment.time.millis() as i64;
        let offset = self.log_end_offset;
        let batch = Rc::new(Batch {
            base_offset: offset,
            last_offset: offset,
            leader_epoch,
            stamp: Some(ProducerStamp { producer_id, epoch, base_sequence: -1 }),
            is_transactional: true,
            control: Some(marker.control),
            size_bytes: marker_size(0),
            codec: Codec::None,
            count: 1,
            records: [Rc::new(marker_record(marker.number, now_ms))].into_iter().collect(),
            compacted: None,
            base_timestamp: now_ms,
            max_timestamp: now_ms,
            is_log_append_time: self.settings.is_log_append_time,
            appended: moment,
        });
        let roll = self.roll_for(&batch, moment.time);
        let state = self.producer(producer_id, moment.time);
        let is_dropped = state.is_none() && self.producers.get(producer_id).is_some();
        producers::check_marker(state, epoch, marker.control.coordinator_epoch, marker.transaction_version)?;
        if is_dropped {
            Rc::make_mut(&mut self.producers).retain(|id, _| id != producer_id);
        }
        self.push(batch, moment.time);
        Ok(Appended { base_offset: offset, last_offset: offset, roll, duplicate_of: None })
    }
}

/// The size of a control batch in bytes. It depends on the timestamp delta, which a delete horizon changes.
pub(crate) fn marker_size(timestamp_delta_millis: i64) -> u32 {
    BATCH_OVERHEAD + record_size(0, timestamp_delta_millis, Some(KEY_BYTES), Some(VALUE_BYTES), &[])
}

/// Simplified: the key and value of a transaction marker are not encoded. The batch holds that information instead.
fn marker_record(number: u64, now_ms: i64) -> Record {
    Record {
        id: RecordId { producer: COORDINATOR, number },
        producer: "".into(),
        key: None,
        key_text: None,
        value: None,
        value_size: 0,
        timestamp: Time::from_millis(now_ms as u64),
        create_time: now_ms,
        headers: None,
        command: None,
        internal: None,
    }
}
