//! The log of one replica: segments in offset order, with log start, end and high watermark.
//!
//! Follows `UnifiedLog` and `LocalLog` of Kafka 4.3.1. Segments are shared between checkpoints, so a clone of a log
//! costs one pointer per segment. The broker schedules retention and compaction.

pub(crate) mod append;
mod cleaner;
mod filter;
mod lookup;
pub mod markers;
pub mod preload;
mod reading;
mod remote;
mod restart;
pub(crate) mod retention;
mod transactions;
mod truncation;
mod view;

use std::rc::Rc;

use protocol::batch::{Batch, Templates};
use protocol::event::RollReason;
use protocol::heap;
use protocol::time::{Duration, Time};
use runtime::rng::Stream;

use super::checkpoint::Checkpoint;
use super::epochs::LeaderEpochs;
use super::files::Files;
use super::producers::{ProducerExpiry, ProducerState, ProducerStates};
use super::segment::Segment;
use super::settings::LogConfig;
use remote::RemoteSegments;
use transactions::Transactions;

/// The result of rolling a new segment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Roll {
    pub base_offset: u64,
    pub reason: RollReason,
}

/// One replica's log.
#[derive(Clone, Debug)]
pub struct Log {
    pub(super) settings: Rc<LogConfig>,
    /// Draws the jitter of each new segment.
    pub(super) jitter: Stream,
    /// Oldest first, never empty; the last one is active.
    pub(super) segments: Vec<Rc<Segment>>,
    /// First offset, remote storage included. Moved by [`Log::advance_log_start`] and retention.
    pub log_start_offset: u64,
    pub log_end_offset: u64,
    /// This replica's own high watermark. Updated by [`Log::set_high_watermark`].
    pub high_watermark: u64,
    /// Bytes of all local segments.
    pub size_bytes: u64,
    pub(super) epochs: LeaderEpochs,
    pub(super) producers: Rc<ProducerStates>,
    pub(super) producer_expiry: ProducerExpiry,
    pub(super) transactions: Transactions,
    /// Producer states at the start of segments, by offset: the `.snapshot` files.
    pub(super) snapshots: Vec<(u64, Rc<ProducerStates>)>,
    pub(super) checkpoint: Checkpoint,
    /// The cleaner's checkpoint.
    pub(super) clean_until: Option<u64>,
    pub(super) files: Files,
    pub(super) remote: RemoteSegments,
    /// `None` until a batch is packed.
    pub(super) templates: Option<Templates>,
}

impl Log {
    /// An empty log with one segment.
    pub fn new(settings: Rc<LogConfig>, now: Time, mut jitter: Stream) -> Log {
        let mut first = Segment::new(0, now, draw_jitter(&settings, &mut jitter));
        // Loading a log opens the index of its active segment.
        first.has_index_file = true;
        Log {
            settings,
            jitter,
            segments: vec![Rc::new(first)],
            log_start_offset: 0,
            log_end_offset: 0,
            high_watermark: 0,
            size_bytes: 0,
            epochs: LeaderEpochs::default(),
            producers: Rc::default(),
            producer_expiry: ProducerExpiry { since: now, ..ProducerExpiry::default() },
            transactions: Transactions::default(),
            snapshots: Vec::new(),
            checkpoint: Checkpoint::new(now),
            clean_until: None,
            files: Files::default(),
            remote: RemoteSegments::default(),
            templates: None,
        }
    }

    pub fn set_settings(&mut self, settings: Rc<LogConfig>) {
        self.settings = settings;
    }

    pub fn settings(&self) -> &LogConfig {
        &self.settings
    }

    /// The segment that is appended to.
    pub(super) fn active(&self) -> &Rc<Segment> {
        self.segments.last().expect("a log has a segment")
    }

    pub(super) fn active_mut(&mut self) -> &mut Segment {
        Rc::make_mut(self.segments.last_mut().expect("a log has a segment"))
    }

    /// First offset of the active segment.
    pub fn active_base_offset(&self) -> u64 {
        self.active().base_offset
    }

    pub fn segment_count(&self) -> u32 {
        self.segments.len() as u32
    }

    /// Appends a batch whose offsets the leader has assigned, rolling first if necessary. Simplified: a follower
    /// decides whether to roll a segment for each batch. Kafka decides once per fetch, so a real follower's segments
    /// can start at different offsets than the leader's.
    pub fn append_as_follower(&mut self, batch: &Rc<Batch>, now: Time) -> Option<Roll> {
        let roll = self.roll_for(batch, now);
        self.push(Rc::clone(batch), now);
        roll
    }

    /// Rolls a new segment if the batch requires one.
    pub(super) fn roll_for(&mut self, batch: &Batch, now: Time) -> Option<Roll> {
        let reason = self.active().roll_reason(&self.settings, batch, now)?;
        // In a compacted log, a follower may see an offset gap before the batch.
        self.roll_at(self.log_end_offset.max(batch.base_offset), now, reason)
    }

    pub(super) fn push(&mut self, batch: Rc<Batch>, now: Time) {
        self.epochs.assign(batch.leader_epoch, batch.base_offset);
        self.log_end_offset = batch.end();
        self.size_bytes += u64::from(batch.size_bytes);
        let aborted = if batch.stamp.is_some() { self.update_producer_state(&batch) } else { None };
        let interval = self.settings.index_interval_bytes;
        let active = self.active_mut();
        active.append(batch, interval, now);
        active.aborted.extend(aborted);
    }

    /// Rolls the active segment, unless it is empty.
    pub fn roll(&mut self, now: Time, reason: RollReason) -> Option<Roll> {
        self.roll_at(self.log_end_offset, now, reason)
    }

    fn roll_at(&mut self, base_offset: u64, now: Time, reason: RollReason) -> Option<Roll> {
        if self.active().size_bytes == 0 {
            return None;
        }
        self.active_mut().close();
        let jitter_ms = draw_jitter(&self.settings, &mut self.jitter);
        self.segments.push(Rc::new(Segment::new(base_offset, now, jitter_ms)));
        self.expire_producers(now);
        if self.snapshots.last().is_none_or(|last| last.0 < base_offset) {
            self.snapshots.push((base_offset, Rc::clone(&self.producers)));
        }
        Some(Roll { base_offset, reason })
    }

    /// Sets `producer.id.expiration.ms` and its check interval.
    pub fn set_producer_expiry(&mut self, after: Duration, every: Duration) {
        self.producer_expiry = ProducerExpiry { after, every, ..self.producer_expiry };
    }

    /// Removes the producers that had expired at the last periodic check.
    pub(super) fn expire_producers(&mut self, now: Time) {
        let (expiry, now_ms) = (self.producer_expiry, now.millis() as i64);
        if self.producers.iter().any(|(_, state)| expiry.is_expired(state, now_ms)) {
            Rc::make_mut(&mut self.producers).retain(|_, state| !expiry.is_expired(state, now_ms));
        }
    }

    /// A producer's state, unless it had expired at the last periodic check.
    pub fn producer(&self, producer_id: u64, now: Time) -> Option<&ProducerState> {
        let state = self.producers.get(producer_id)?;
        (!self.producer_expiry.is_expired(state, now.millis() as i64)).then_some(state)
    }

    /// All producers that have not expired.
    pub fn known_producers(&self, now: Time) -> impl Iterator<Item = (u64, &ProducerState)> {
        let (expiry, now_ms) = (self.producer_expiry, now.millis() as i64);
        self.producers.iter().filter(move |(_, state)| !expiry.is_expired(state, now_ms))
    }

    /// Schedules a deleted segment's producer snapshot for removal.
    pub(super) fn delete_snapshot(&mut self, offset: u64, gone: Time) {
        if let Ok(place) = self.snapshots.binary_search_by_key(&offset, |(offset, _)| *offset) {
            let (_, states) = self.snapshots.remove(place);
            self.files.delete(Files::snapshot(offset), Files::snapshot_bytes(&states), gone);
        }
    }

    /// Records the start offset of a leader epoch.
    pub fn assign_epoch_start(&mut self, epoch: u32, offset: u64) {
        self.epochs.assign(epoch, offset);
    }

    /// The latest leader epoch in the log.
    pub fn latest_epoch(&self) -> Option<u32> {
        self.epochs.latest()
    }

    /// Leader epochs and their start offsets, oldest first.
    pub fn leader_epochs(&self) -> &[(u32, u64)] {
        self.epochs.entries()
    }

    /// The largest known epoch that is at most `epoch`, and its end offset. Returns `None` if `epoch` is newer than
    /// every known epoch.
    pub fn end_offset_for_epoch(&self, epoch: u32) -> Option<(u32, u64)> {
        self.epochs.end_offset(epoch, self.log_end_offset)
    }

    /// Sets the high watermark, clamped to the log's offset range. It may decrease.
    pub fn set_high_watermark(&mut self, offset: u64, now: Time) {
        let offset = offset.clamp(self.log_start_offset, self.log_end_offset);
        self.checkpoint.change(self.high_watermark, now);
        self.high_watermark = offset;
        self.transactions.replicated(offset);
    }

    /// The high watermark in the checkpoint file, which is written every
    /// `replica.high.watermark.checkpoint.interval.ms`.
    pub fn checkpointed_high_watermark(&self, now: Time) -> u64 {
        self.checkpoint.value(self.high_watermark, now)
    }

    /// Advances the log start offset, at most to the log end offset. Used by DeleteRecords and by followers. Segments
    /// below it remain until the next retention pass.
    pub fn advance_log_start(&mut self, offset: u64) {
        let offset = offset.min(self.log_end_offset);
        if offset > self.log_start_offset {
            self.log_start_offset = offset;
            self.high_watermark = self.high_watermark.max(offset);
            self.epochs.truncate_from_start(offset);
        }
    }

    /// Heap bytes not shared with an earlier clone, excluding batches and index entries.
    pub fn bytes_beyond(&self, earlier: Option<&Log>) -> u64 {
        let lists = heap::list::<Rc<Segment>>(self.segments.len())
            + heap::list::<(u64, Rc<ProducerStates>)>(self.snapshots.len())
            + heap::list::<(u32, u64)>(self.leader_epochs().len());
        let active = match earlier.map(Log::active) {
            Some(before) if Rc::ptr_eq(before, self.active()) => 0,
            before => self.active().bytes_beyond(before.unwrap_or(self.active())),
        };
        let is_shared = earlier.is_some_and(|earlier| Rc::ptr_eq(&earlier.producers, &self.producers));
        let producers = if is_shared { 0 } else { self.producers.bytes() };
        lists + active + producers + self.files.own_bytes() + self.transactions.own_bytes()
    }

    /// Bytes of a clone that shares only batches and index entries.
    pub fn own_bytes(&self) -> u64 {
        self.bytes_beyond(None)
    }
}

/// How much earlier than `segment.ms` a new segment may be rolled, in milliseconds.
pub(super) fn draw_jitter(settings: &LogConfig, source: &mut Stream) -> i64 {
    match settings.segment_jitter_ms.min(settings.segment_ms) {
        0 => 0,
        bound => source.below(bound as u64) as i64,
    }
}
