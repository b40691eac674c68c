//! The batches that a partition already contains at time 0.
//!
//! They are built once and shared by all replicas. The inputs were validated with the scenario.

use std::rc::Rc;

use protocol::batch::{BATCH_OVERHEAD, Batch, record_size, stored_size};
use protocol::event::{Codec, RollReason};
use protocol::ids::{Moment, Name};
use protocol::limits::VALUE_TEXT_BYTES_MAX;
use protocol::record::{Record, RecordId};
use protocol::scenario::Preload;
use protocol::time::Time;

use super::Log;

/// The `RecordId::producer` of preloaded records.
const PRELOAD_PRODUCER: u32 = u32::MAX;

/// How many batches a partition holds at time 0.
pub fn batch_count(preload: &Preload) -> u64 {
    preload.records.map_or(preload.keys.len() as u64, |records| records.div_ceil(per_batch(preload)))
}

/// Builds a partition's batches, starting at offset 0. The last one has timestamp 0. `record_number` is the counter
/// that keeps record ids unique within a run.
pub fn batches(preload: &Preload, record_number: &mut u64) -> Vec<Rc<Batch>> {
    let count = batch_count(preload);
    let every = preload.every.map_or(0, |every| every.millis() as i64);
    let timestamp = |number: u64| (number as i64 + 1 - count as i64) * every;
    (0..count)
        .map(|number| match preload.records {
            Some(records) => Rc::new(filler_batch(preload, records, number, timestamp(number))),
            None => {
                *record_number += 1;
                Rc::new(filled(preload, number, timestamp(number), *record_number - 1))
            }
        })
        .collect()
}

fn per_batch(preload: &Preload) -> u64 {
    u64::from(preload.batch_records.unwrap_or(1).max(1))
}

/// Builds the filler batch with index `number`.
fn filler_batch(preload: &Preload, records: u64, number: u64, timestamp: i64) -> Batch {
    let base_offset = number * per_batch(preload);
    let count = per_batch(preload).min(records - base_offset);
    let without_size = || u64::from(BATCH_OVERHEAD) + count * u64::from(record_size(0, 0, None, None, &[]));
    let size = preload.batch_size.map_or_else(without_size, |size| size.0);
    let size_bytes = u32::try_from(size).expect("a batch is below 4 GiB");
    Batch { size_bytes, ..empty(base_offset, count as u32, timestamp) }
}

/// Builds the single-record batch with index `number`.
fn filled(preload: &Preload, number: u64, timestamp: i64, record_number: u64) -> Batch {
    let (keys, values) = (&preload.keys, &preload.values);
    let place = number as usize;
    let has_value = !values.is_empty() && !preload.tombstones.contains(&number);
    let value = has_value.then(|| values[place % values.len()].as_str());
    let record = Rc::new(record(&keys[place], value, timestamp, record_number));
    let size_bytes = BATCH_OVERHEAD + stored_size(&record, 0, 0);
    Batch { size_bytes, records: [record].into_iter().collect(), ..empty(number, 1, timestamp) }
}

fn record(key: &str, value: Option<&str>, create_time: i64, number: u64) -> Record {
    let shown = |value: &str| Name::from(&value[..value.floor_char_boundary(VALUE_TEXT_BYTES_MAX)]);
    Record {
        id: RecordId { producer: PRELOAD_PRODUCER, number },
        producer: "".into(),
        key: Some(key.as_bytes().into()),
        key_text: Some(key.into()),
        value: value.map(shown),
        value_size: value.map_or(0, |value| value.len() as u32),
        timestamp: Time::ZERO,
        create_time,
        headers: None,
        command: None,
        internal: None,
    }
}

fn empty(base_offset: u64, count: u32, timestamp: i64) -> Batch {
    Batch {
        base_offset,
        last_offset: base_offset + u64::from(count) - 1,
        leader_epoch: 0,
        stamp: None,
        is_transactional: false,
        control: None,
        size_bytes: 0,
        codec: Codec::None,
        count,
        records: Default::default(),
        compacted: None,
        base_timestamp: timestamp,
        max_timestamp: timestamp,
        is_log_append_time: false,
        appended: Moment::default(),
    }
}

impl Log {
    /// Appends the batches one by one and moves the high watermark to the log end offset. A segment is rolled at each
    /// offset in `segments`, in addition to the rolls that the configs cause.
    pub fn preload(&mut self, batches: &[Rc<Batch>], segments: &[u64], now: Time) {
        for batch in batches {
            if segments.contains(&batch.base_offset) {
                self.roll(now, RollReason::Command);
            }
            self.append_as_follower(batch, now);
        }
        if segments.contains(&self.log_end_offset) {
            self.roll(now, RollReason::Command);
        }
        self.set_high_watermark(self.log_end_offset, now);
    }
}
