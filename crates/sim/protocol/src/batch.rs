//! Record batches, and their sizes in the v2 format, to the byte.
//!
//! Follows `DefaultRecord.sizeInBytes` and `DefaultRecordBatch.RECORD_BATCH_OVERHEAD` of Kafka 4.3.1. The producer
//! estimates compressed sizes.

mod records;

use std::rc::Rc;

use crate::event::{BatchView, Codec};
use crate::ids::{Moment, Name, TopicPartition};
use crate::record::Record;
use crate::transaction::MarkerKind;

pub use records::{Records, Templates};

/// Bytes of a batch header.
pub const BATCH_OVERHEAD: u32 = 61;
/// Upper bound for a record's own overhead (`DefaultRecord.MAX_RECORD_OVERHEAD`).
const RECORD_OVERHEAD_MAX: u32 = 21;

/// The producer id, epoch and base sequence of a batch from an idempotent producer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ProducerStamp {
    pub producer_id: u64,
    pub epoch: u16,
    pub base_sequence: i32,
}

/// The transaction marker in a control batch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Control {
    pub marker: MarkerKind,
    pub coordinator_epoch: u32,
}

/// An immutable record batch, shared by replicas, segments and checkpoints.
#[derive(Clone, Debug, PartialEq)]
pub struct Batch {
    pub base_offset: u64,
    /// Kept by compaction even when the last record is gone.
    pub last_offset: u64,
    pub leader_epoch: u32,
    pub stamp: Option<ProducerStamp>,
    pub is_transactional: bool,
    /// Set for a control batch, whose single record is stored without a key or value.
    pub control: Option<Control>,
    pub size_bytes: u32,
    pub codec: Codec,
    /// The number of records, excluding those removed by compaction.
    pub count: u32,
    /// Empty for filler records (see `Preload`), which only `count` accounts for.
    pub records: Records,
    /// Behind a pointer, because most batches are never compacted.
    pub compacted: Option<Box<Compacted>>,
    /// Timestamp of the first record when it was written, in milliseconds.
    pub base_timestamp: i64,
    pub max_timestamp: i64,
    /// Whether the broker stamped it (`message.timestamp.type=LogAppendTime`).
    pub is_log_append_time: bool,
    /// When the leader appended it.
    pub appended: Moment,
}

/// What compaction adds to a batch.
#[derive(Clone, Debug, PartialEq)]
pub struct Compacted {
    /// The offset of each retained record.
    pub offsets: Vec<u64>,
    /// When its tombstones may be removed, in milliseconds.
    pub delete_horizon: Option<i64>,
}

impl Batch {
    /// When its tombstones may be removed, in milliseconds.
    pub fn delete_horizon(&self) -> Option<i64> {
        self.compacted.as_ref()?.delete_horizon
    }

    /// The offset after the batch.
    pub fn end(&self) -> u64 {
        self.last_offset + 1
    }

    /// The batch as a message shows it.
    pub fn view(&self, partition: &TopicPartition) -> BatchView {
        BatchView {
            partition: partition.clone(),
            records: self.records.get(),
            size_bytes: self.size_bytes,
            codec: self.codec,
        }
    }

    /// The retained records and their offsets. Filler records are not included.
    pub fn entries(&self) -> impl Iterator<Item = (u64, Rc<Record>)> {
        let offset = |index: usize| match &self.compacted {
            Some(compacted) => compacted.offsets[index],
            None => self.base_offset + index as u64,
        };
        let records = self.records.get();
        (0..records.len()).map(move |index| (offset(index), Rc::clone(&records[index])))
    }
}

/// Bytes of one record inside a batch, its length prefix included. `key` and `value` are sizes in bytes.
pub fn record_size(
    offset_delta: u32,
    timestamp_delta_millis: i64,
    key: Option<u32>,
    value: Option<u32>,
    headers: &[(Name, Name)],
) -> u32 {
    framed_size(offset_delta, timestamp_delta_millis, content_size(key, value, headers))
}

/// The size in bytes of a record's key, value and headers, which does not depend on its position in a batch.
#[inline]
pub fn content_size(key: Option<u32>, value: Option<u32>, headers: &[(Name, Name)]) -> u32 {
    field_size(key) + field_size(value) + if headers.is_empty() { 1 } else { headers_size(headers) }
}

/// Bytes of one record inside a batch; `content` comes from [`content_size`].
#[inline]
pub fn framed_size(offset_delta: u32, timestamp_delta_millis: i64, content: u32) -> u32 {
    let body = 1 + varint_size(timestamp_delta_millis) + varint_size(i64::from(offset_delta)) + content;
    varint_size(i64::from(body)) + body
}

/// The size in bytes of a record within a batch; see [`record_size`].
pub fn stored_size(record: &Record, offset_delta: u32, timestamp_delta_millis: i64) -> u32 {
    let key = record.key.as_ref().map(|key| key.len() as u32);
    let value = record.value.as_ref().map(|_| record.value_size);
    record_size(offset_delta, timestamp_delta_millis, key, value, record.headers.as_deref().unwrap_or(&[]))
}

/// The producer's upper bound for the size of a single-record batch. `content` comes from [`content_size`].
pub fn upper_bound(content: u32) -> u32 {
    BATCH_OVERHEAD + RECORD_OVERHEAD_MAX + content
}

/// The number of headers, then name and value of each.
fn headers_size(headers: &[(Name, Name)]) -> u32 {
    let sizes =
        headers.iter().map(|(name, value)| field_size(Some(name.len() as u32)) + field_size(Some(value.len() as u32)));
    varint_size(headers.len() as i64) + sizes.sum::<u32>()
}

#[inline]
fn field_size(bytes: Option<u32>) -> u32 {
    match bytes {
        // No Java array is larger, and every client rejects a record of this size.
        Some(bytes) => varint_size(i64::from(bytes)) + bytes.min(i32::MAX as u32),
        None => varint_size(-1),
    }
}

/// Bytes of a number as a zigzag varint.
#[inline]
fn varint_size(value: i64) -> u32 {
    let zigzag = ((value << 1) ^ (value >> 63)) as u64;
    match zigzag {
        0..0x80 => 1,
        0x80..0x4000 => 2,
        _ => zigzag.ilog2() / 7 + 1,
    }
}

impl ProducerStamp {
    /// Advances the base sequence by `records`, wrapping to 0 after `i32::MAX`.
    pub fn after(self, records: u32) -> ProducerStamp {
        let sequence = (i64::from(self.base_sequence) + i64::from(records)) % (1 << 31);
        ProducerStamp { base_sequence: sequence as i32, ..self }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_agree_with_the_java_client() {
        // A keyless record with a value of 1,024 bytes takes 1,033 bytes; 15 of them fill a batch.
        assert_eq!(record_size(0, 0, None, Some(1024), &[]), 1033);
        assert_eq!(BATCH_OVERHEAD + 15 * 1033, 15_556);
        // Kafka reports 2,087 bytes for the key `k` and a value of 2,000 bytes.
        assert_eq!(upper_bound(content_size(Some(1), Some(2000), &[])), 2087);
    }

    #[test]
    fn header_size_includes_names_and_values() {
        let headers = [("trace".into(), "abc".into()), ("empty".into(), "".into())];
        let without = record_size(0, 0, Some(1), Some(10), &[]);
        // Each header has two length bytes: 2 + 5 + 3 and 2 + 5 + 0.
        assert_eq!(record_size(0, 0, Some(1), Some(10), &headers), without + 10 + 7);
        assert_eq!(upper_bound(content_size(Some(1), Some(10), &headers)), 61 + 21 + 2 + 11 + 1 + 17);
    }

    #[test]
    fn varints_grow_every_seven_bits() {
        let cases = [(0, 1), (-1, 1), (63, 1), (64, 2), (-64, 1), (-65, 2), (8191, 2), (8192, 3), (i64::MIN, 10)];
        for (value, size) in cases {
            assert_eq!(varint_size(value), size, "{value}");
        }
    }
}
