//! Leader appends: validation, offset assignment and timestamps.
//!
//! Follows `UnifiedLog.append` and `LogValidator` of Kafka 4.3.1. The replica manager checks `min.insync.replicas`.
//!
//! Simplified: a leader stores a batch with its producer's codec. Kafka recompresses it if the topic's
//! `compression.type` differs, and then checks its size again.

use std::rc::Rc;

use protocol::batch::{Batch, ProducerStamp};
use protocol::error::KafkaError;
use protocol::event::BatchView;
use protocol::ids::Moment;
use protocol::message::{AppendError, RecordError};
use protocol::record::Record;
use protocol::time::RUN_START_MS;

use super::{Log, Roll};
use crate::producers::{self, Incoming};

/// The minimum number of recent batches that stay unpacked, because followers and consumers are about to read them.
const UNPACKED_BATCHES: usize = 4;
/// Batches that are packed together, so that their templates are read from memory together. Batches with this many
/// records are packed one at a time, while they are still in the cache.
const PACKED_AT_ONCE: usize = 8;
/// Kafka's timestamp -1, counted from the start of the run.
const NO_TIMESTAMP: i64 = -1 - RUN_START_MS;

/// The verification state of a transactional batch.
#[derive(Clone, Copy, Debug)]
pub struct Verified {
    /// The guard obtained when verification started.
    pub guard: Option<u64>,
    /// `transaction.partition.verification.enable`: a batch without the right guard is rejected.
    pub is_demanded: bool,
}

/// The result of an append.
#[derive(Clone, Debug)]
pub struct Appended {
    pub base_offset: u64,
    pub last_offset: u64,
    /// Set if the append rolled a segment, which can happen even for a duplicate.
    pub roll: Option<Roll>,
    /// For a duplicate, the base offset of the original batch. Nothing was appended.
    pub duplicate_of: Option<u64>,
}

impl Log {
    /// Appends a non-transactional batch.
    #[cfg(test)]
    pub fn append_as_leader(
        &mut self,
        view: &BatchView,
        stamp: Option<ProducerStamp>,
        leader_epoch: u32,
        moment: Moment,
    ) -> Result<Appended, KafkaError> {
        self.append_produced(view, stamp, None, leader_epoch, moment).map_err(|failed| failed.summary())
    }

    /// Validates and appends a producer's batch, which may be transactional.
    pub fn append_produced(
        &mut self,
        view: &BatchView,
        stamp: Option<ProducerStamp>,
        transactional: Option<Verified>,
        leader_epoch: u32,
        moment: Moment,
    ) -> Result<Appended, AppendError> {
        let now_ms = moment.time.millis() as i64;
        self.check_message_size(view.size_bytes)?;
        self.check_records(view, now_ms)?;
        self.check_segment_size(view.size_bytes)?;
        let batch = Rc::new(Batch {
            is_transactional: transactional.is_some(),
            ..self.number(view, stamp, leader_epoch, moment)
        });
        let (base_offset, last_offset) = (batch.base_offset, batch.last_offset);
        let roll = self.roll_for(&batch, moment.time);
        let duplicate_of = match stamp {
            Some(stamp) => self.check_producer(stamp, batch.count, transactional, moment)?,
            None => None,
        };
        match duplicate_of {
            Some(first) => {
                let last_offset = first + (last_offset - base_offset);
                Ok(Appended { base_offset: first, last_offset, roll, duplicate_of })
            }
            None => {
                self.push(batch, moment.time);
                self.pack_old_batches(view.records.len());
                Ok(Appended { base_offset, last_offset, roll, duplicate_of })
            }
        }
    }

    /// Packs the batches that are no longer recent. Compacted logs stay unpacked, because the cleaner rereads them.
    fn pack_old_batches(&mut self, appended_records: usize) {
        let batches = &self.segments[self.segments.len() - 1].batches;
        let Some(end) = batches.len().checked_sub(UNPACKED_BATCHES).filter(|_| !self.settings.is_compacted) else {
            return;
        };
        let count = match batches.len() % PACKED_AT_ONCE {
            0 => PACKED_AT_ONCE,
            _ if appended_records >= PACKED_AT_ONCE => 1,
            _ => return,
        };
        if let Some(first) = end.checked_sub(count) {
            let templates = self.templates.get_or_insert_default();
            templates.pack_all(batches.from(first).take(count).map(|old| &old.batch.records));
        }
    }

    /// Validates a batch's sequence, epoch and transaction against the producer's state. For a duplicate, returns the
    /// base offset of the original batch.
    fn check_producer(
        &mut self,
        stamp: ProducerStamp,
        count: u32,
        transactional: Option<Verified>,
        moment: Moment,
    ) -> Result<Option<u64>, KafkaError> {
        let lacks_verification = transactional.is_some_and(|verified| {
            verified.is_demanded
                && !self.has_ongoing_transaction(stamp.producer_id, stamp.epoch)
                && !self.transactions.is_verified(stamp.producer_id, verified.guard)
        });
        let verification = self.transactions.verification(stamp.producer_id);
        let is_transactional = transactional.is_some();
        let incoming = Incoming { stamp, count, is_transactional, lacks_verification, verification };
        let state = self.producer(stamp.producer_id, moment.time);
        let is_dropped = state.is_none() && self.producers.get(stamp.producer_id).is_some();
        let duplicate_of = producers::check(state, &incoming)?;
        if is_dropped {
            Rc::make_mut(&mut self.producers).retain(|id, _| id != stamp.producer_id);
        }
        Ok(duplicate_of)
    }

    /// Assigns offsets, the leader epoch and, with `LogAppendTime`, the broker's timestamp.
    fn number(&self, view: &BatchView, stamp: Option<ProducerStamp>, leader_epoch: u32, moment: Moment) -> Batch {
        let times = || view.records.iter().map(|record| record.create_time);
        let count = view.records.len() as u32;
        let is_log_append_time = self.settings.is_log_append_time;
        let max_timestamp =
            if is_log_append_time { moment.time.millis() as i64 } else { times().max().unwrap_or_default() };
        Batch {
            base_offset: self.log_end_offset,
            last_offset: self.log_end_offset + u64::from(count) - 1,
            leader_epoch,
            stamp,
            is_transactional: false,
            control: None,
            size_bytes: view.size_bytes,
            codec: view.codec,
            count,
            records: Rc::clone(&view.records).into(),
            compacted: None,
            base_timestamp: times().next().unwrap_or_default(),
            max_timestamp,
            is_log_append_time,
            appended: moment,
        }
    }

    /// Rejects a batch above `max.message.bytes`.
    pub(super) fn check_message_size(&self, size_bytes: u32) -> Result<(), KafkaError> {
        let fits = u64::from(size_bytes) <= self.settings.max_message_bytes;
        if fits { Ok(()) } else { Err(KafkaError::protocol("MESSAGE_TOO_LARGE")) }
    }

    /// Rejects a batch above `segment.bytes`.
    pub(super) fn check_segment_size(&self, size_bytes: u32) -> Result<(), KafkaError> {
        let fits = u64::from(size_bytes) <= self.settings.segment_bytes;
        if fits { Ok(()) } else { Err(KafkaError::protocol("RECORD_LIST_TOO_LARGE")) }
    }

    /// Rejects the batch if it has invalid records, listing all of them.
    fn check_records(&self, view: &BatchView, now_ms: i64) -> Result<(), AppendError> {
        let (mut invalid, mut has_bad_timestamp) = (Vec::new(), false);
        for (index, record) in (0..).zip(view.records.iter()) {
            if let Some((is_timestamp, message)) = self.fault(view, index, record, now_ms) {
                has_bad_timestamp |= is_timestamp;
                invalid.push(RecordError { index, message });
            }
        }
        if invalid.is_empty() { Ok(()) } else { Err(AppendError::of_records(invalid, has_bad_timestamp)) }
    }

    /// For an invalid record, returns whether the timestamp is at fault, and the error message.
    fn fault(&self, view: &BatchView, index: u32, record: &Record, now_ms: i64) -> Option<(bool, String)> {
        if self.settings.is_compacted && record.key.is_none() {
            let (topic, partition) = (&view.partition.topic, view.partition.partition);
            let text =
                format!("Compacted topic cannot accept message without key in topic partition {topic}-{partition}");
            return Some((false, text));
        }
        let age = now_ms.saturating_sub(record.create_time);
        let (before, after) = (self.settings.timestamp_before_max_ms, self.settings.timestamp_after_max_ms);
        let is_in_range = age <= before && age.saturating_neg() <= after;
        if is_in_range || self.settings.is_log_append_time || record.create_time == NO_TIMESTAMP {
            return None;
        }
        let text = format!(
            "Timestamp {} of message with offset {index} is out of range. The timestamp should be within [{}, {}]",
            record.create_time,
            now_ms.saturating_sub(before),
            now_ms.saturating_add(after)
        );
        Some((true, text))
    }
}
