//! Reads batches starting at an offset, and the most recent records.
//!
//! The broker supplies the upper bound of a read. Batches are located directly, without the indexes; `lookup.rs` models
//! Kafka's index lookup.

use std::rc::Rc;

use protocol::batch::{Batch, ProducerStamp};
use protocol::record::Record;
use protocol::snapshot::{AbortedTransaction, Fate, LogRecord, RecordOrigin};

use super::Log;
use crate::producers::sequence_after;
use crate::segment::Segment;

impl Log {
    /// Reads whole batches, starting with the one that contains `offset` and ending at or before `below`. Their total
    /// size is limited to `bytes_max`, except that the first batch may exceed it.
    pub fn read(&self, offset: u64, bytes_max: u32, below: u64) -> Vec<Rc<Batch>> {
        let mut bytes = 0;
        let fits = |batch: &&Rc<Batch>| {
            let is_first = bytes == 0;
            bytes += u64::from(batch.size_bytes);
            batch.end() <= below && (is_first || bytes <= u64::from(bytes_max))
        };
        let active = self.active();
        if offset >= active.base_offset {
            // Followers and most consumers read here.
            let rest = active.batches.from(active.index_of(offset));
            return rest.map(|stored| &stored.batch).take_while(fits).cloned().collect();
        }
        self.batches_from(offset).take_while(fits).cloned().collect()
    }

    /// The batch that holds an offset, or the next one.
    pub fn batch_at(&self, offset: u64) -> Option<&Rc<Batch>> {
        self.batches_from(offset).next()
    }

    /// The batches starting with the one that contains `offset`, including those that are only in remote storage.
    pub fn batches_from(&self, offset: u64) -> impl Iterator<Item = &Rc<Batch>> {
        let local_base = self.segments[0].base_offset;
        let remote = self.remote.partition_point(|segment| segment.end() <= offset);
        let remote = self.remote[remote..].iter().take_while(move |segment| segment.base_offset < local_base);
        // The segment before the first one that begins above the offset; earlier ones end below it.
        let first = self.segments.partition_point(|segment| segment.base_offset <= offset).saturating_sub(1);
        let segments = remote.chain(&self.segments[first..]);
        segments.flat_map(move |segment| segment.batches.from(segment.index_of(offset))).map(|stored| &stored.batch)
    }

    /// All segments, oldest first: remote ones that are no longer on the local disk, and the local ones.
    pub(crate) fn all_segments(&self) -> impl DoubleEndedIterator<Item = &Rc<Segment>> {
        let local_base = self.segments[0].base_offset;
        let remote_only = self.remote.partition_point(|segment| segment.base_offset < local_base);
        self.remote[..remote_only].iter().chain(&self.segments)
    }

    /// The number of records at or above the log start offset.
    pub fn record_count(&self) -> u64 {
        let all: u64 = self.all_segments().map(|segment| segment.record_count).sum();
        let start = self.log_start_offset;
        let below = self.all_segments().take_while(|segment| segment.base_offset < start);
        let batches = below.flat_map(|segment| segment.batches.iter().take_while(|stored| stored.batch.end() <= start));
        all - batches.map(|stored| u64::from(stored.batch.count)).sum::<u64>()
    }

    /// Like [`Log::record_count`], but without transaction markers, and with only the visible part of the first batch.
    pub fn data_record_count(&self) -> u64 {
        let all: u64 = self.all_segments().map(|segment| segment.record_count - segment.marker_count).sum();
        let start = self.log_start_offset;
        let below = self.all_segments().take_while(|segment| segment.base_offset < start);
        let batches =
            below.flat_map(|segment| segment.batches.iter().take_while(|stored| stored.batch.base_offset < start));
        let hidden = batches.filter(|stored| stored.batch.control.is_none()).map(|stored| {
            let visible = stored.batch.end().saturating_sub(start);
            u64::from(stored.batch.count).saturating_sub(visible)
        });
        all - hidden.sum::<u64>()
    }

    /// The outcome of a batch's transaction, according to this log.
    fn fate(&self, batch: &Batch) -> Option<Fate> {
        let stamp = batch.stamp.filter(|_| batch.is_transactional && batch.control.is_none())?;
        let state = self.producers.get(stamp.producer_id);
        if state.and_then(|state| state.transaction_start).is_some_and(|start| start <= batch.base_offset) {
            return Some(Fate::Open);
        }
        let covers = |entry: &AbortedTransaction| {
            let range = entry.first_offset..=entry.last_offset;
            entry.producer_id == stamp.producer_id && range.contains(&batch.base_offset)
        };
        // Its marker is in the batch's segment or in a later one.
        let from = |segment: &&Rc<Segment>| segment.end() > batch.base_offset;
        let mut later = self.all_segments().rev().take_while(from);
        let is_aborted = later.any(|segment| segment.aborted.iter().any(covers));
        Some(if is_aborted { Fate::Aborted } else { Fate::Committed })
    }

    /// The last records, oldest first.
    pub fn last_records(&self, count: usize) -> Vec<LogRecord> {
        let mut known: Option<(u64, Option<Fate>)> = None;
        let record = |(batch, offset, record): (&Batch, u64, Rc<Record>)| {
            let base = batch.base_offset;
            let (_, fate) = match known {
                Some(known) if known.0 == base => known,
                _ => (base, self.fate(batch)),
            };
            known = Some((base, fate));
            LogRecord {
                offset,
                appended: batch.appended,
                leader_epoch: batch.leader_epoch,
                origin: batch.stamp.map(|stamp| origin(batch, stamp, (offset - base) as u32, fate)),
                record,
            }
        };
        self.last_entries(count).into_iter().map(record).collect()
    }

    /// The last records with their batches and offsets, oldest first.
    pub fn last_entries(&self, count: usize) -> Vec<(&Batch, u64, Rc<Record>)> {
        let mut entries = Vec::new();
        let batches = self
            .all_segments()
            .rev()
            .flat_map(|segment| (0..segment.batches.len()).rev().filter_map(|place| segment.batches.get(place)));
        let mut missing = count as u64;
        for stored in batches.take_while(|stored| stored.batch.end() > self.log_start_offset) {
            if missing == 0 {
                break;
            }
            let (batch, first) = (&*stored.batch, entries.len());
            let left = batch.entries().filter(|(offset, _)| *offset >= self.log_start_offset);
            entries.extend(left.map(|(offset, record)| (batch, offset, record)));
            let surplus = (entries.len() - first).saturating_sub(missing as usize);
            entries.drain(first..first + surplus);
            entries[first..].reverse();
            // Filler records count toward the limit too, which bounds the scan.
            missing = missing.saturating_sub(u64::from(batch.count));
        }
        entries.reverse();
        entries
    }
}

/// The producer metadata of the record with offset delta `delta`.
fn origin(batch: &Batch, stamp: ProducerStamp, delta: u32, fate: Option<Fate>) -> RecordOrigin {
    RecordOrigin {
        producer_id: stamp.producer_id,
        epoch: stamp.epoch,
        sequence: (stamp.base_sequence >= 0).then(|| sequence_after(stamp.base_sequence, delta)),
        batch: (batch.base_offset, batch.last_offset),
        is_transactional: batch.is_transactional,
        marker: batch.control.map(|control| control.marker),
        coordinator_epoch: batch.control.map(|control| control.coordinator_epoch),
        fate,
    }
}
