//! The record accumulator: a queue of batches for each partition.
//!
//! Follows `RecordAccumulator` and `ProducerBatch` of Kafka 4.3.1, as far as partitioning and sending need them. Memory
//! accounting is in `pool.rs`.

use std::cell::{Cell, RefCell};
use std::cmp::{Ordering, Reverse};
use std::collections::{BinaryHeap, VecDeque};
use std::rc::Rc;

use litemap::LiteMap;
use protocol::batch::{BATCH_OVERHEAD, ProducerStamp, content_size, framed_size, upper_bound};
use protocol::error::KafkaError;
use protocol::ids::Name;
use protocol::record::Record;
use protocol::time::{Duration, Time};

use super::pool::{Allocation, BufferPool};
use super::queues::{Queue, Queues, Slot, TopicQueues};

/// A topic and a partition inside a producer.
pub(crate) type Key = (Name, u32);

/// The largest initial capacity of a batch, in records.
const INITIAL_RECORDS_MAX: u32 = 16;

/// A batch that is being filled or waits to be sent.
#[derive(Clone, Debug)]
pub struct Batch {
    /// Empty if the batch failed while its request was in flight.
    pub records: Vec<Rc<Record>>,
    /// With compression, this is an estimate until the batch is closed.
    pub size_bytes: u32,
    /// The uncompressed size of the records, without the batch header.
    plain_bytes: u32,
    /// The estimated compression ratio, in millionths; `None` without compression.
    estimate: Option<u32>,
    write_limit: u32,
    pub is_closed: bool,
    /// The bytes allocated from the pool; 0 for a split batch, or if there is no pool.
    pub memory: u32,
    pub created: Time,
    pub attempts: u32,
    /// The end of the retry backoff.
    pub not_before: Time,
    /// The producer id, epoch and base sequence, assigned when the batch is first sent.
    pub stamp: Option<ProducerStamp>,
    /// Its sequence was reassigned after an epoch bump or a failed batch.
    pub is_renumbered: bool,
    /// It was split from a batch that was too large.
    pub is_part: bool,
    /// The latest known leader epoch, and the number of attempts when that epoch was first seen.
    leader_epoch: Option<(u32, u32)>,
    /// An upper bound on the size of the largest record.
    pub record_bytes_max: u32,
    /// The first record's timestamp. The other records store a delta.
    base_timestamp: i64,
}

impl Batch {
    fn new(record: &Record, batch_size: u32, created: Time) -> Batch {
        let bound = size_upper_bound(record);
        let write_limit = batch_size.max(bound);
        Batch {
            // Assume that later records are the size of the first one.
            records: Vec::with_capacity((write_limit / (bound - BATCH_OVERHEAD)).min(INITIAL_RECORDS_MAX) as usize),
            size_bytes: BATCH_OVERHEAD,
            plain_bytes: 0,
            estimate: None,
            write_limit,
            is_closed: false,
            memory: 0,
            created,
            attempts: 0,
            not_before: Time::ZERO,
            stamp: None,
            is_renumbered: false,
            is_part: false,
            leader_epoch: None,
            record_bytes_max: 0,
            base_timestamp: record.create_time,
        }
    }

    /// Whether an earlier attempt to send it failed.
    pub fn is_in_retry(&self) -> bool {
        self.attempts > 0
    }

    /// A batch skips its backoff if the leader has changed since the last attempt (KIP-951).
    pub fn is_backing_off(&self, now: Time) -> bool {
        let has_new_leader = self.leader_epoch.is_some_and(|(_, attempts)| attempts == self.attempts);
        self.attempts > 0 && self.not_before > now && !has_new_leader
    }

    /// Updates the known leader epoch.
    pub fn update_leader_epoch(&mut self, epoch: u32) {
        if self.leader_epoch.is_none_or(|(known, _)| known < epoch) {
            self.leader_epoch = Some((epoch, self.attempts));
        }
    }

    pub fn is_full(&self) -> bool {
        self.is_closed || (!self.records.is_empty() && self.size_bytes >= self.write_limit)
    }

    /// Appends if there is room; returns the growth in bytes.
    fn try_append(&mut self, record: &Rc<Record>, records_max: u32) -> Option<u32> {
        let count = self.records.len() as u32;
        let delta = record.create_time - self.base_timestamp;
        let content = content(record);
        let size = framed_size(count, delta, content);
        let has_room = count == 0 || (!self.is_full() && self.size_bytes + size <= self.write_limit);
        if self.is_closed || !has_room || count >= records_max {
            return None;
        }
        self.records.push(Rc::clone(record));
        let before = self.size_bytes;
        self.plain_bytes += size;
        self.size_bytes = self.estimated();
        self.record_bytes_max = self.record_bytes_max.max(upper_bound(content));
        Some(self.size_bytes - before)
    }

    /// `estimatedBytesWritten`: adds 5% in case the records compress worse than estimated.
    fn estimated(&self) -> u32 {
        let plain = u64::from(self.plain_bytes);
        let share = self.estimate.map_or(plain, |millionths| plain * u64::from(millionths) / 1_000_000 * 105 / 100);
        BATCH_OVERHEAD + share as u32
    }

    /// Closes the batch and sets its compressed size. Returns the compression ratio, in millionths.
    pub fn close(&mut self, percent: u32) -> Option<u32> {
        self.is_closed = true;
        self.estimate?;
        let compressed = u64::from(self.plain_bytes) * u64::from(percent) / 100;
        self.size_bytes = BATCH_OVERHEAD + compressed as u32;
        Some(percent * 10_000)
    }

    /// `ProducerBatch.split`, after MESSAGE_TOO_LARGE. The first split uses `batch.size` as the limit, and each later
    /// split halves the size. Records keep their sequences.
    pub fn split(self, batch_size: u32) -> Vec<Batch> {
        let limit = if self.is_part { self.record_bytes_max.max(self.size_bytes / 2) } else { batch_size };
        let mut parts: Vec<Batch> = Vec::new();
        for record in &self.records {
            if parts.last_mut().is_none_or(|part| part.try_append(record, u32::MAX).is_none()) {
                let mut part = Batch { estimate: self.estimate, ..Batch::new(record, limit, self.created) };
                let room = part.try_append(record, u32::MAX);
                assert!(room.is_some(), "an empty batch takes any record");
                parts.push(part);
            }
        }
        let mut stamp = self.stamp;
        for part in &mut parts {
            part.is_closed = true;
            part.is_part = true;
            part.is_renumbered = self.is_renumbered;
            part.stamp = stamp;
            stamp = stamp.map(|stamp| stamp.after(part.records.len() as u32));
        }
        parts
    }
}

#[derive(Clone, Copy, Debug)]
pub struct Appended {
    /// Growth of the batch's size; a new batch counts its header too.
    pub bytes: u32,
    pub batch_size_bytes: u32,
    pub opened_batch: bool,
    pub is_full: bool,
}

/// The result of trying to append a record.
pub(super) enum Attempt {
    Appended(Appended),
    /// The caller must wait for a buffer: its ticket in the pool, and the buffer's size.
    Waits(u64, u32),
    /// The buffer would be larger than the whole pool.
    Refused(Box<KafkaError>),
}

/// The queued batches and the memory for them.
#[derive(Clone, Debug, Default)]
pub struct Accumulator {
    pub queues: Queues,
    /// Only the Java client has a buffer pool.
    pub pool: Option<BufferPool>,
    /// The number of queued batches. It is usually 0, which lets the sender skip the queues.
    waiting: u32,
    /// Records in all queues.
    records: u64,
    /// The number of queued batches that are retries.
    retried: u32,
    /// While there are retries: the version of the leaders whose epochs the first batches know.
    leaders_version: Option<u64>,
    /// The queues whose first batch may have changed since then.
    new_firsts: Vec<Key>,
    /// A cache. Appends update it; removing or re-enqueueing a batch invalidates it.
    summary: Cell<Option<Summary>>,
    /// A cache too. After a broker has failed, hundreds of backoffs end one by one while no queue changes.
    timers: RefCell<BinaryHeap<Reverse<Time>>>,
    compresses: bool,
    /// Each topic's estimated compression ratio, in millionths.
    estimates: LiteMap<Name, u32>,
}

/// A summary of each queue's first batch, so that most sender iterations need not scan the queues.
#[derive(Clone, Copy, Debug)]
pub struct Summary {
    /// When the oldest was created; [`Time::MAX`] if there is none.
    pub oldest: Time,
    /// Whether one of them does not wait for `linger.ms`: it is full, has a successor, or was sent before.
    pub has_urgent: bool,
    /// Whether the accumulator's `timers` are those of these batches.
    has_timers: bool,
}

impl Accumulator {
    pub fn new(compresses: bool, pool: Option<BufferPool>) -> Accumulator {
        Accumulator { compresses, pool, ..Accumulator::default() }
    }

    /// Removes every batch without returning its buffer to the pool.
    pub fn abandon(&mut self) -> impl Iterator<Item = Batch> {
        let empty = Accumulator::new(self.compresses, self.pool.take());
        std::mem::replace(self, empty).queues.into_batches().map(Rc::unwrap_or_clone)
    }

    /// Appends to a new batch if there is memory for it. `granted` is the size of a buffer that the caller already
    /// holds.
    pub(super) fn allocate_and_append(
        &mut self,
        key: &Key,
        record: &Rc<Record>,
        batch_size: u32,
        granted: Option<u32>,
        now: Time,
    ) -> Attempt {
        let memory = match granted {
            Some(size) => size,
            None => match self.reserve(record, batch_size) {
                Ok((size, Allocation::Granted)) => size,
                Ok((size, Allocation::Waits(ticket))) => return Attempt::Waits(ticket, size),
                Err(error) => return Attempt::Refused(Box::new(error)),
            },
        };
        Attempt::Appended(self.append_new(key, record, batch_size, memory, now))
    }

    /// Allocates a buffer that is large enough for the record.
    fn reserve(&mut self, record: &Record, batch_size: u32) -> Result<(u32, Allocation), KafkaError> {
        let Some(pool) = &mut self.pool else { return Ok((0, Allocation::Granted)) };
        let size = batch_size.max(size_upper_bound(record));
        if u64::from(size) > pool.total() {
            let text = format!(
                "Attempt to allocate {size} bytes, but there is a hard limit of {} on memory allocations.",
                pool.total()
            );
            return Err(KafkaError::new("", "IllegalArgumentException", text));
        }
        Ok((size, pool.allocate(size)))
    }

    /// Returns a completed batch's buffer, or an unused one, to the pool.
    pub fn deallocate(&mut self, bytes: Option<u32>) {
        if let (Some(pool), Some(bytes)) = (&mut self.pool, bytes.filter(|bytes| *bytes > 0)) {
            pool.release(bytes);
        }
    }

    /// `CompressionRatioEstimator`: the estimate rises quickly and falls slowly.
    pub fn learn_ratio(&mut self, topic: &Name, observed: u32) {
        let estimate = self.estimates.entry(Rc::clone(topic)).or_insert(1_000_000);
        *estimate = match observed.cmp(estimate) {
            Ordering::Greater => observed.max(*estimate + 50_000),
            Ordering::Less => observed.max(estimate.saturating_sub(5_000)),
            Ordering::Equal => observed,
        };
    }

    #[inline]
    pub fn summary(&self) -> Summary {
        self.summary.get().unwrap_or_else(|| self.summarize())
    }

    fn summarize(&self) -> Summary {
        let mut summary = Summary { oldest: Time::MAX, has_urgent: false, has_timers: false };
        for (_, slots) in self.queues.topics() {
            for Slot { queue, .. } in slots.filled() {
                let Some(first) = queue.front() else { continue };
                summary.oldest = summary.oldest.min(first.created);
                summary.has_urgent |= queue.len() > 1 || first.is_full() || first.is_in_retry();
            }
        }
        self.summary.set(Some(summary));
        summary
    }

    /// When the next first batch becomes ready or expires. A batch that is already ready is waiting for an in-flight
    /// slot, so it needs no timer for that.
    pub fn next_timer(&self, linger: Duration, delivery_timeout: Duration, now: Time) -> Option<Time> {
        let (summary, mut timers) = (self.summary(), self.timers.borrow_mut());
        let first = summary.oldest + linger.min(delivery_timeout);
        if self.retried == 0 && !self.is_empty() && first > now {
            return Some(first);
        }
        if !summary.has_timers {
            timers.clear();
            for batch in self.firsts().filter_map(|(_, queue)| queue.front()) {
                let ready = if batch.is_in_retry() { batch.not_before } else { batch.created + linger };
                for at in [ready, batch.created + delivery_timeout].into_iter().filter(|at| *at > now) {
                    timers.push(Reverse(at));
                }
            }
            self.summary.set(Some(Summary { has_timers: true, ..summary }));
        }
        while timers.peek()?.0 <= now {
            timers.pop();
        }
        timers.peek().map(|Reverse(at)| *at)
    }

    /// Appends to the partition's open batch. Returns `None` if there is none, or if the record does not fit, which
    /// closes the batch.
    #[inline(always)]
    pub fn append_open(&mut self, key: &Key, record: &Rc<Record>, records_max: u32) -> Option<Appended> {
        let last = Rc::make_mut(self.queues.get_mut(key)?.back_mut()?);
        let bytes = last.try_append(record, records_max);
        if let Some(summary) = self.summary.get_mut() {
            summary.has_urgent |= bytes.is_none() || last.is_full();
        }
        match bytes {
            Some(bytes) => {
                self.records += 1;
                Some(Appended {
                    bytes,
                    batch_size_bytes: last.size_bytes,
                    opened_batch: false,
                    is_full: last.is_full(),
                })
            }
            None => {
                last.is_closed = true;
                None
            }
        }
    }

    /// Appends to a new batch that holds `memory` bytes of the pool.
    fn append_new(&mut self, key: &Key, record: &Rc<Record>, batch_size: u32, memory: u32, now: Time) -> Appended {
        let estimate = self.compresses.then(|| self.estimates.get(&key.0).copied().unwrap_or(1_000_000));
        let mut batch = Batch { memory, estimate, ..Batch::new(record, batch_size, now) };
        let room = batch.try_append(record, u32::MAX);
        assert!(room.is_some(), "an empty batch takes any record");
        let (bytes, is_full) = (batch.size_bytes, batch.is_full());
        self.note_new_first(key);
        let queue = self.queues.add_to(key);
        if let Some(summary) = self.summary.get_mut() {
            summary.oldest = summary.oldest.min(now);
            summary.has_urgent |= is_full || !queue.is_empty();
            summary.has_timers &= !queue.is_empty();
        }
        queue.push_back(Rc::new(batch));
        self.waiting += 1;
        self.records += 1;
        Appended { bytes, batch_size_bytes: bytes, opened_batch: true, is_full }
    }

    /// Whether the partition has no batch that could still take a record.
    pub fn no_incomplete_batch(&self, key: &Key) -> bool {
        self.queues.get(key).and_then(VecDeque::back).is_none_or(|last| last.is_full())
    }

    /// The length of each partition's queue, or `None` until every partition has had a batch.
    pub fn queue_sizes(&self, topic: &Name, partitions: u32) -> Option<Vec<u32>> {
        self.queues.sizes(topic, partitions)
    }

    /// Re-enqueues a batch at the front of its queue, but behind batches with lower sequences.
    pub fn put_back(&mut self, key: &Key, batch: Batch) {
        self.note_new_first(key);
        let queue = self.queues.add_to(key);
        let sequence = |batch: &Batch| batch.stamp.map(|stamp| stamp.base_sequence);
        let is_earlier = |other: &&Rc<Batch>| match (sequence(other), sequence(&batch)) {
            (Some(other), Some(own)) => other < own,
            _ => false,
        };
        let place = queue.iter().take_while(is_earlier).count();
        self.retried += u32::from(batch.is_in_retry());
        self.waiting += 1;
        self.records += batch.records.len() as u64;
        queue.insert(place, Rc::new(batch));
        self.summary.set(None);
    }

    /// Updates the leader epoch of each queue's first batch. This only matters for retries: a new batch gets the epoch
    /// when it is drained.
    pub fn update_leader_epochs(&mut self, leaders_version: u64, epoch: impl Fn(&Key) -> Option<u32>) {
        let update = |key: &Key, first: &mut Rc<Batch>| {
            if let Some(epoch) = epoch(key) {
                Rc::make_mut(first).update_leader_epoch(epoch);
            }
        };
        if self.retried == 0 {
            self.leaders_version = None;
        } else if self.leaders_version.replace(leaders_version) != Some(leaders_version) {
            self.queues.change_firsts(update);
        } else {
            for key in &self.new_firsts {
                if let Some(first) = self.queues.get_mut(key).and_then(VecDeque::front_mut) {
                    update(key, first);
                }
            }
        }
        self.new_firsts.clear();
    }

    fn note_new_first(&mut self, key: &Key) {
        if self.leaders_version.is_some() {
            self.new_firsts.push(key.clone());
        }
    }

    /// Takes the first batch of a partition, if it passes the test.
    pub fn take_first(&mut self, key: &Key, test: impl FnOnce(&Batch) -> bool) -> Option<Batch> {
        let batch = self.queues.take_from(key, |queue| queue.pop_front_if(|batch| test(batch)))??;
        self.summary.set(None);
        self.note_new_first(key);
        self.waiting -= 1;
        self.records -= batch.records.len() as u64;
        self.retried -= u32::from(batch.is_in_retry());
        Some(Rc::unwrap_or_clone(batch))
    }

    /// Takes all batches of a partition that pass the test.
    pub fn take_all(&mut self, key: &Key, test: impl Fn(&Batch) -> bool) -> Vec<Batch> {
        let take = |queue: &mut Queue| {
            let (taken, left): (Vec<_>, Vec<_>) = queue.drain(..).partition(|batch| test(batch));
            *queue = left.into();
            taken
        };
        let taken = self.queues.take_from(key, take).unwrap_or_default();
        self.summary.set(None);
        self.note_new_first(key);
        self.waiting -= taken.len() as u32;
        self.records -= taken.iter().map(|batch| batch.records.len() as u64).sum::<u64>();
        self.retried -= taken.iter().filter(|batch| batch.is_in_retry()).count() as u32;
        taken.into_iter().map(Rc::unwrap_or_clone).collect()
    }

    /// Detaches the last appended record from its command, which has already failed.
    pub fn forget_command(&mut self, key: &Key) {
        let last = self.queues.get_mut(key).and_then(VecDeque::back_mut);
        if let Some(record) = last.and_then(|batch| Rc::make_mut(batch).records.last_mut()) {
            *record = Rc::new(Record { command: None, ..(**record).clone() });
        }
    }

    pub fn first(&self, key: &Key) -> Option<&Batch> {
        self.queues.get(key)?.front().map(|first| &**first)
    }

    /// The queues that are not empty.
    pub fn firsts(&self) -> impl Iterator<Item = (&Key, &Queue)> {
        self.queues.slots().map(|slot| (&slot.key, &slot.queue))
    }

    /// The partitions that have had a batch, by topic.
    pub fn topics(&self) -> impl Iterator<Item = (&Name, &TopicQueues)> {
        self.queues.topics()
    }

    pub fn is_empty(&self) -> bool {
        self.waiting == 0
    }

    /// Batches in all queues.
    pub fn waiting(&self) -> u32 {
        self.waiting
    }

    /// The heap bytes of a clone, which shares the batches.
    pub fn own_bytes(&self) -> usize {
        self.queues.own_bytes()
            + self.queues.slots().count() * 32
            + (self.waiting as usize + self.timers.borrow().len()) * 8
    }

    /// Records in all queues.
    pub fn record_count(&self) -> u64 {
        self.records
    }
}

/// Upper bound of the size of a batch with this record alone.
#[inline]
pub(crate) fn size_upper_bound(record: &Record) -> u32 {
    upper_bound(content(record))
}

/// Bytes of its key, its value and its headers.
fn content(record: &Record) -> u32 {
    content_size(key_size(record), value_size(record), headers(record))
}

fn key_size(record: &Record) -> Option<u32> {
    record.key.as_ref().map(|key| key.len() as u32)
}

/// The value's size; `None` for a null value.
fn value_size(record: &Record) -> Option<u32> {
    record.value.as_ref().map(|_| record.value_size)
}

fn headers(record: &Record) -> &[(Name, Name)] {
    record.headers.as_deref().unwrap_or_default()
}
