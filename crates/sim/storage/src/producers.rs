//! A log's producer state: epochs, open transactions, and recent batches for detecting duplicates and sequence gaps.
//!
//! Follows `ProducerStateEntry` and `ProducerAppendInfo` of Kafka 4.3.1. `transactions.rs` tracks the last stable
//! offset.

use std::collections::VecDeque;

use protocol::batch::{Batch, Control, ProducerStamp};
use protocol::error::KafkaError;
use protocol::heap;
use protocol::time::{Duration, Time};

/// `NUM_BATCHES_TO_RETAIN`: the number of batches per producer that are cached for duplicate detection.
const BATCHES_RETAINED: usize = 5;
/// `Short.MAX_VALUE`: the epoch after which a producer id is exhausted.
const EPOCH_MAX: u16 = 32_767;

/// The state of all producers of a log, sorted by producer id. A log has few, and every checkpoint copies them.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct ProducerStates(Vec<(u64, ProducerState)>);

impl ProducerStates {
    fn place(&self, producer_id: u64) -> Result<usize, usize> {
        self.0.binary_search_by_key(&producer_id, |(id, _)| *id)
    }

    pub fn get(&self, producer_id: u64) -> Option<&ProducerState> {
        self.place(producer_id).ok().map(|place| &self.0[place].1)
    }

    /// Gets or creates the state of a batch's producer, and updates its epoch and timestamp.
    fn of_batch(&mut self, stamp: ProducerStamp, timestamp: i64) -> &mut ProducerState {
        let place = self.place(stamp.producer_id).unwrap_or_else(|place| {
            self.0.reserve_exact(1);
            self.0.insert(place, (stamp.producer_id, ProducerState::new(stamp.epoch, timestamp)));
            place
        });
        let state = &mut self.0[place].1;
        state.update_epoch(stamp.epoch);
        state.last_timestamp = timestamp;
        state
    }

    pub fn retain(&mut self, is_kept: impl Fn(u64, &ProducerState) -> bool) {
        self.0.retain(|(id, state)| is_kept(*id, state));
    }

    pub fn iter(&self) -> impl Iterator<Item = (u64, &ProducerState)> {
        self.0.iter().map(|(id, state)| (*id, state))
    }

    /// The heap bytes of a copy.
    pub fn bytes(&self) -> u64 {
        let batches: u64 = self.iter().map(|(_, state)| heap::list::<KnownBatch>(state.batches.capacity())).sum();
        heap::shared::<ProducerStates>(1) + heap::list::<(u64, ProducerState)>(self.0.len()) + batches
    }
}

/// Kafka's `ProducerStateEntry`.
#[derive(Clone, Debug, PartialEq)]
pub struct ProducerState {
    pub epoch: u16,
    /// The last batches of this epoch, oldest first.
    pub batches: VecDeque<KnownBatch>,
    /// Timestamp of the last batch or marker, in milliseconds.
    pub last_timestamp: i64,
    /// The coordinator epoch of the last marker.
    pub coordinator_epoch: Option<u32>,
    /// First offset of the open transaction.
    pub transaction_start: Option<u64>,
}

/// Batch metadata cached for duplicate detection.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct KnownBatch {
    pub base_sequence: i32,
    pub last_sequence: i32,
    pub base_offset: u64,
    pub last_offset: u64,
    pub timestamp: i64,
}

/// A producer expires at the first check (`producer.id.expiration.check.interval.ms`) that is at least
/// `producer.id.expiration.ms` after its last batch. Checks are evaluated lazily and need no timers.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct ProducerExpiry {
    /// When the log was opened; checks are counted from here.
    pub since: Time,
    pub after: Duration,
    pub every: Duration,
}

impl Default for ProducerExpiry {
    fn default() -> ProducerExpiry {
        ProducerExpiry { since: Time::ZERO, after: Duration::from_secs(86_400), every: Duration::from_secs(600) }
    }
}

impl ProducerExpiry {
    /// Whether the producer had expired at the last check. A producer with an open transaction never expires.
    pub fn is_expired(&self, state: &ProducerState, now_ms: i64) -> bool {
        if state.transaction_start.is_some() {
            return false;
        }
        let since = self.since.millis() as i64;
        let every = (self.every.millis() as i64).max(1);
        let checked = now_ms - (now_ms - since).rem_euclid(every);
        checked > since && checked.saturating_sub(state.last_timestamp) >= self.after.millis() as i64
    }
}

impl ProducerState {
    fn new(epoch: u16, last_timestamp: i64) -> ProducerState {
        let batches = VecDeque::new();
        ProducerState { epoch, batches, last_timestamp, coordinator_epoch: None, transaction_start: None }
    }

    /// Updates the epoch, clearing the cached batches if it changed (`maybeUpdateProducerEpoch`).
    fn update_epoch(&mut self, epoch: u16) {
        if self.epoch != epoch {
            self.epoch = epoch;
            self.batches.clear();
        }
    }

    /// The cached batch that this one duplicates (`findDuplicateBatch`).
    fn find_duplicate(&self, stamp: ProducerStamp, count: u32) -> Option<&KnownBatch> {
        if stamp.base_sequence < 0 {
            return None;
        }
        let last_sequence = sequence_after(stamp.base_sequence, count - 1);
        let is_same =
            |batch: &&KnownBatch| batch.base_sequence == stamp.base_sequence && batch.last_sequence == last_sequence;
        self.batches.iter().find(is_same).filter(|_| stamp.epoch == self.epoch)
    }

    /// Offset of the last record, if a batch is cached.
    pub fn last_data_offset(&self) -> Option<u64> {
        self.batches.back().map(|last| last.last_offset)
    }
}

/// Advances a sequence number by `count`, wrapping to 0 after `i32::MAX`.
pub(crate) fn sequence_after(sequence: i32, count: u32) -> i32 {
    ((i64::from(sequence) + i64::from(count)) % (i64::from(i32::MAX) + 1)) as i32
}

/// Updates the producer state for an appended data batch. Returns true if the batch starts a transaction.
pub(crate) fn record_batch(states: &mut ProducerStates, batch: &Batch) -> bool {
    let Some(stamp) = batch.stamp else { return false };
    let known = KnownBatch {
        base_sequence: stamp.base_sequence,
        last_sequence: match stamp.base_sequence {
            -1 => -1,
            base => sequence_after(base, (batch.last_offset - batch.base_offset) as u32),
        },
        base_offset: batch.base_offset,
        last_offset: batch.last_offset,
        timestamp: batch.max_timestamp,
    };
    let state = states.of_batch(stamp, batch.max_timestamp);
    if state.batches.len() == BATCHES_RETAINED {
        state.batches.pop_front();
    }
    state.batches.reserve_exact(1);
    state.batches.push_back(known);
    let begins = batch.is_transactional && state.transaction_start.is_none();
    if begins {
        state.transaction_start = Some(batch.base_offset);
    }
    begins
}

/// Updates the producer state for an appended marker (`appendEndTxnMarker`). Returns the first offset of the
/// transaction that it completes, if one was open.
pub(crate) fn complete(states: &mut ProducerStates, batch: &Batch, control: Control) -> Option<u64> {
    let stamp = batch.stamp?;
    let state = states.of_batch(stamp, batch.max_timestamp);
    state.coordinator_epoch = Some(control.coordinator_epoch);
    state.transaction_start.take()
}

/// A batch of records that a client wants to append.
#[derive(Clone, Copy, Debug)]
pub(super) struct Incoming {
    pub stamp: ProducerStamp,
    pub count: u32,
    pub is_transactional: bool,
    /// The batch requires verification but has no valid guard.
    pub lacks_verification: bool,
    /// The lowest sequence seen during verification, and whether the producer uses transaction version 2.
    pub verification: Option<(i32, bool)>,
}

/// Validates a batch's sequence, epoch and transaction against the producer's state. For a duplicate, returns the base
/// offset of the original batch.
pub(super) fn check(state: Option<&ProducerState>, incoming: &Incoming) -> Result<Option<u64>, KafkaError> {
    let stamp = incoming.stamp;
    if let Some(same) = state.and_then(|state| state.find_duplicate(stamp, incoming.count)) {
        return Ok(Some(same.base_offset));
    }
    // Since Kafka 4.2 (KAFKA-19999), the epoch is checked before the verification.
    if state.is_some_and(|state| stamp.epoch < state.epoch) {
        return Err(KafkaError::protocol("INVALID_PRODUCER_EPOCH"));
    }
    if incoming.lacks_verification {
        return Err(KafkaError::protocol("INVALID_TXN_STATE"));
    }
    check_sequence(state, incoming)?;
    if !incoming.is_transactional && state.is_some_and(|state| state.transaction_start.is_some()) {
        return Err(KafkaError::protocol("INVALID_TXN_STATE"));
    }
    Ok(None)
}

/// `ProducerAppendInfo.checkSequence`.
fn check_sequence(state: Option<&ProducerState>, incoming: &Incoming) -> Result<(), KafkaError> {
    let sequence = incoming.stamp.base_sequence;
    // Coordinator writes have no sequence numbers.
    if sequence < 0 {
        return Ok(());
    }
    let last = state.filter(|state| state.epoch == incoming.stamp.epoch).and_then(|state| state.batches.back());
    let expected = last.map_or(0, |last| sequence_after(last.last_sequence, 1));
    let is_unknown = state.is_none_or(|state| state.batches.is_empty());
    let refused_by_verification = incoming
        .verification
        .is_some_and(|(lowest, is_version_2)| sequence > lowest || (is_version_2 && is_unknown && sequence != 0));
    if refused_by_verification || (state.is_some() && sequence != expected) {
        return Err(KafkaError::protocol("OUT_OF_ORDER_SEQUENCE_NUMBER"));
    }
    Ok(())
}

/// Checks a marker against the producer's state (`checkProducerEpoch`, `checkCoordinatorEpoch`).
pub(super) fn check_marker(
    state: Option<&ProducerState>,
    epoch: u16,
    coordinator_epoch: u32,
    transaction_version: u16,
) -> Result<(), KafkaError> {
    let Some(state) = state else { return Ok(()) };
    // Transaction version 2 bumps the epoch on every commit or abort (KIP-1228), so a marker with the current epoch is
    // valid only as a retry for a completed transaction.
    let is_repeated = epoch == state.epoch && (state.transaction_start.is_none() || epoch == EPOCH_MAX);
    let is_old = if transaction_version >= 2 { epoch <= state.epoch && !is_repeated } else { epoch < state.epoch };
    if is_old {
        return Err(KafkaError::protocol("INVALID_PRODUCER_EPOCH"));
    }
    if state.coordinator_epoch.is_some_and(|known| known > coordinator_epoch) {
        return Err(KafkaError::protocol("TRANSACTION_COORDINATOR_FENCED"));
    }
    Ok(())
}
