//! Selects the records that a share group member acquires.
//!
//! Follows `SharePartition.acquire` of Kafka 4.3.1: redeliveries come first, then new records. Records with high
//! delivery counts are delivered in smaller and smaller groups, so that a poison record does not cause its neighbors to
//! reach the delivery limit too. See `fetching.rs` for how a fetch waits for records.

use std::ops::Range;
use std::rc::Rc;

use litemap::LiteMap;
use protocol::ids::Name;
use protocol::record::Record;
use protocol::record::internal::RecordState;
use protocol::share::{ArchiveReason, ShareEvent};
use protocol::time::Time;

use super::partition::{InFlight, SharePartition, ShareRules, Tracking, runs};

/// `MINIMUM_THROTTLE_RECORDS_DELIVERY_LIMIT`: records with a lower delivery count are never throttled.
const THROTTLED_DELIVERY_COUNT_MIN: u16 = 2;

/// A member's request to acquire records.
#[derive(Clone, Copy, Debug)]
pub(crate) struct AcquireRequest<'a> {
    pub member: &'a Name,
    pub records_max: u32,
    /// Whether `records_max` is a strict limit. If it is not, whole batches are acquired.
    pub is_limited: bool,
}

/// The part of a log that may be delivered.
#[derive(Clone, Debug, Default)]
pub(crate) struct Readable {
    /// The first offset that consumers cannot read yet.
    pub end_offset: u64,
    /// The records by offset, without markers and aborted records. The value is `None` if a record has no content.
    pub records: LiteMap<u64, Option<Rc<Record>>>,
    /// The last offset of each batch.
    pub batch_ends: Vec<u64>,
}

impl Readable {
    /// Returns the last offset of the batch that contains `offset`.
    pub(super) fn batch_end(&self, offset: u64) -> u64 {
        let place = self.batch_ends.partition_point(|end| *end < offset);
        self.batch_ends.get(place).copied().unwrap_or(offset)
    }
}

/// The records chosen so far for one fetch.
struct Selection<'a> {
    readable: &'a Readable,
    is_limited: bool,
    /// How many more offsets the fetch may acquire.
    remaining: u64,
    taken: Vec<u64>,
    /// Offsets without a record to deliver.
    gone: Vec<u64>,
}

impl Selection<'_> {
    fn take(&mut self, offset: u64) {
        let list = if self.readable.records.contains_key(&offset) { &mut self.taken } else { &mut self.gone };
        list.push(offset);
        self.remaining = self.remaining.saturating_sub(1);
    }
}

impl SharePartition {
    /// Returns the offset of the first in-flight record that can be acquired.
    pub fn first_available(&self) -> Option<u64> {
        self.records.iter().position(InFlight::is_free).map(|place| self.start_offset + place as u64)
    }

    /// Whether any record below `end_offset` can be acquired.
    pub fn can_acquire(&self, end_offset: u64, rules: &ShareRules) -> bool {
        let is_new = self.end_offset() < end_offset && self.records.len() < rules.locks_max as usize;
        is_new || self.first_available().is_some()
    }

    /// Locks records for a member. Returns their offsets in order, with their delivery counts.
    pub fn acquire(
        &mut self,
        wanted: AcquireRequest<'_>,
        readable: &Readable,
        rules: &ShareRules,
        now: Time,
    ) -> (Vec<(u64, u16)>, Vec<ShareEvent>) {
        let before = self.start_offset;
        let Selection { taken, gone, .. } = self.select(wanted, readable, rules);
        for offset in &gone {
            self.record_mut(*offset).state = RecordState::Archived;
        }
        let mut events = self.archived(gone, ArchiveReason::NotForReaders);
        let locked_until = now + rules.lock_duration;
        for offset in &taken {
            let record = self.record_mut(*offset);
            record.state = RecordState::Acquired;
            record.delivery_count += 1;
            record.lock = Some((Rc::clone(wanted.member), locked_until));
        }
        let counted = |offset: u64| (offset, self.record(offset).delivery_count);
        let acquired: Vec<(u64, u16)> = taken.into_iter().map(counted).collect();
        for ((first, last), delivery_count) in runs(acquired.iter().copied()) {
            let (range, member) = (self.range(first, last), Rc::clone(wanted.member));
            events.push(ShareEvent::RecordsAcquired { range, member, delivery_count, locked_until });
        }
        self.drop_settled();
        events.extend(self.moved_from(before));
        (acquired, events)
    }

    /// Selects available records from the in-flight batches first, and then new records up to the lock limit.
    fn select<'a>(&mut self, wanted: AcquireRequest<'_>, readable: &'a Readable, rules: &ShareRules) -> Selection<'a> {
        let free_locks = u64::from(rules.locks_max).saturating_sub(self.records.len() as u64);
        // In-flight records can be redelivered even if the limit on record locks has been reached.
        let remaining = u64::from(wanted.records_max).min(if free_locks == 0 { u64::MAX } else { free_locks });
        let mut selection =
            Selection { readable, is_limited: wanted.is_limited, remaining, taken: Vec::new(), gone: Vec::new() };
        let mut offset = self.first_available().unwrap_or(self.end_offset());
        while selection.remaining > 0 && offset < self.end_offset().min(readable.end_offset) {
            let batch = self.batch_of(offset);
            let record = self.record(offset);
            if record.tracking == Tracking::Gap && record.is_free() {
                offset = self.select_new(offset..batch.end, &mut selection);
                (offset..batch.end).for_each(|rest| self.record_mut(rest).batch = offset);
            } else {
                self.select_from_batch(&batch, rules, &mut selection);
                offset = batch.end;
            }
        }
        if selection.remaining > 0 && free_locks > 0 && self.end_offset() < readable.end_offset {
            self.select_new(self.end_offset()..readable.end_offset, &mut selection);
        }
        selection
    }

    /// Selects records from an in-flight batch (`acquireSubsetBatchRecords`). A throttled batch is delivered alone.
    fn select_from_batch(&mut self, batch: &Range<u64>, rules: &ShareRules, selection: &mut Selection<'_>) {
        let offsets = batch.start.max(self.start_offset)..batch.end.min(selection.readable.end_offset);
        let free: Vec<u64> = offsets.filter(|offset| self.record(*offset).is_free()).collect();
        let is_throttled = free.iter().any(|offset| self.record(*offset).delivery_count >= threshold(rules));
        if is_throttled && !selection.taken.is_empty() {
            selection.remaining = 0;
            return;
        }
        if is_throttled || (selection.is_limited && free.len() as u64 > selection.remaining) {
            self.split(batch);
        }
        let mut portion = None;
        let before = selection.taken.len();
        for offset in free {
            let delivery_count = self.record(offset).delivery_count;
            let is_final =
                rules.delivery_limit > THROTTLED_DELIVERY_COUNT_MIN && delivery_count + 1 == rules.delivery_limit;
            if is_final && selection.taken.len() > before {
                break;
            }
            portion = portion.or_else(|| portion_size(batch, delivery_count, rules));
            selection.take(offset);
            let count = (selection.taken.len() - before) as u64;
            if (is_final && count > 0) || portion == Some(count) || (selection.is_limited && selection.remaining == 0) {
                break;
            }
        }
        if is_throttled && !selection.taken.is_empty() {
            selection.remaining = 0;
        }
    }

    /// Creates an in-flight batch from new records and returns its end offset (`acquireNewBatchRecords`). The batch
    /// always ends at a batch boundary in the log, even if the member acquires only some of its records.
    fn select_new(&mut self, offsets: Range<u64>, selection: &mut Selection<'_>) -> u64 {
        let Range { start, end } = offsets;
        let readable = selection.readable;
        let end = (readable.batch_end(start + selection.remaining - 1) + 1).min(end).min(readable.end_offset);
        let is_cut = selection.is_limited && end - start > selection.remaining;
        let record = InFlight::new(start, if is_cut { Tracking::PerOffset } else { Tracking::PerBatch });
        for offset in start..end {
            if offset < self.end_offset() {
                *self.record_mut(offset) = record.clone();
            } else {
                self.records.push_back(record.clone());
            }
            if !is_cut || selection.remaining > 0 {
                selection.take(offset);
            }
        }
        end
    }
}

/// The delivery count at which throttling starts.
fn threshold(rules: &ShareRules) -> u16 {
    rules.delivery_limit.div_ceil(2).max(THROTTLED_DELIVERY_COUNT_MIN)
}

/// Returns how many records of a throttled batch are delivered together: first half, then a quarter, and so on. Returns
/// `None` if a record with this delivery count is not throttled.
fn portion_size(batch: &Range<u64>, delivery_count: u16, rules: &ShareRules) -> Option<u64> {
    let halvings = u32::from(delivery_count.checked_sub(threshold(rules))?) + 1;
    Some((batch.end - batch.start).checked_shr(halvings).unwrap_or(0).max(1))
}
