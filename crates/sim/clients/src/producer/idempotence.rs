//! The idempotent producer: its id and epoch, and the sequences of each partition.
//!
//! Follows the sequence tracking in `TransactionManager` of Kafka 4.3.1. The transaction's states and requests are in
//! `transactions.rs`.

use std::collections::BTreeSet;
use std::rc::Rc;

use litemap::LiteMap;
use ordering::Order;
use protocol::batch::ProducerStamp;
use protocol::error::KafkaError;
use protocol::event::{Api, EventKind};
use protocol::heap;
use protocol::ids::{Name, TopicPartition};
use protocol::message::{InitProducerId, Payload, ProducerIdentity};
use protocol::time::{Duration, Time};
use protocol::transaction::TransactionEvent;
use runtime::outbox::Outbox;
use runtime::partition_map::PartitionMap;

use super::accumulator::{Accumulator, Batch, Key};
use super::in_flight::InFlightRequests;
use super::network_client::NetworkClient;

/// The largest producer epoch; the next bump needs a new producer id.
const EPOCH_MAX: u16 = i16::MAX as u16;

/// An InitProducerId request in flight.
#[derive(Clone, Copy, Debug)]
struct IdRequest {
    request: u64,
    broker: u32,
    deadline: Time,
}

/// The producer id, epoch and sequences.
#[derive(Clone, Debug, Default)]
pub(crate) struct Idempotence {
    producer: Name,
    pub identity: Option<ProducerIdentity>,
    requested: Option<IdRequest>,
    partitions: PartitionMap<Sequences>,
    /// Partitions where a batch expired after it may have reached the broker, and the sequence after it.
    unresolved: LiteMap<Key, i32>,
    /// Partitions that need an epoch bump because of a gap in their sequences.
    bumped: BTreeSet<Key>,
    /// The partitions in the transaction, which are the only ones that may be written to. `None` unless transactional.
    pub added_partitions: Option<BTreeSet<Key>>,
    /// A transactional producer could not determine whether an expired batch was written.
    is_unresolvable: bool,
    /// The end of the backoff after a failed InitProducerId.
    not_before: Time,
}

/// The sequences of one partition.
#[derive(Clone, Debug)]
struct Sequences {
    identity: ProducerIdentity,
    next: i32,
    last_acknowledged: Option<i32>,
    /// The base sequences of the batches in flight or awaiting a retry, lowest first.
    in_flight: Vec<i32>,
}

impl Sequences {
    fn new(identity: ProducerIdentity) -> Sequences {
        Sequences { identity, next: 0, last_acknowledged: None, in_flight: Vec::new() }
    }

    /// `isNextSequence`.
    fn is_next(&self, sequence: i32) -> bool {
        self.last_acknowledged.map_or(0, |last| after(last, 1)) == sequence
    }
}

impl Idempotence {
    pub fn new(producer: Name, is_transactional: bool) -> Idempotence {
        Idempotence { producer, added_partitions: is_transactional.then(BTreeSet::new), ..Idempotence::default() }
    }

    /// The heap bytes of a clone.
    pub fn own_bytes(&self) -> u64 {
        let added_partitions = self.added_partitions.as_ref().map_or(0, BTreeSet::len);
        self.partitions.own_bytes() + heap::tree::<Key>(added_partitions)
    }

    /// Whether a partition's first batch may be sent. A retry waits until it has the lowest sequence. A new batch waits
    /// while earlier batches have an old epoch or are unresolved.
    pub fn may_send(&self, key: &Key, batch: &Batch) -> bool {
        let Some(identity) = self.identity else { return false };
        if self.added_partitions.as_ref().is_some_and(|partitions| !partitions.contains(key)) {
            return false;
        }
        let Some(known) = self.partitions.get(&partition(key)) else { return true };
        match batch.stamp {
            Some(stamp) => known.in_flight.first().is_none_or(|first| *first == stamp.base_sequence),
            None => {
                let is_stale = known.identity != identity && !known.in_flight.is_empty();
                !is_stale && !self.unresolved.contains_key(key)
            }
        }
    }

    /// Assigns a sequence to a batch that has none yet.
    pub fn number(&mut self, key: &Key, batch: &mut Batch) {
        let Some(identity) = self.identity.filter(|_| batch.stamp.is_none()) else { return };
        let known = self.partitions.or_insert_with(&partition(key), || Sequences::new(identity));
        if known.identity != identity {
            *known = Sequences::new(identity);
        }
        let ProducerIdentity { producer_id, epoch } = identity;
        batch.stamp = Some(ProducerStamp { producer_id, epoch, base_sequence: known.next });
        known.in_flight.push(known.next);
        known.next = after(known.next, batch.records.len() as u32);
    }

    pub fn acknowledged(&mut self, key: &Key, stamp: ProducerStamp, count: u32) {
        let last = after(stamp.base_sequence, count - 1);
        if let Some(known) = self.known(key, stamp) {
            known.last_acknowledged = known.last_acknowledged.max(Some(last));
        }
        self.forget(key, stamp);
    }

    /// Forgets a failed batch. `is_gap` means that its sequences were not written, which requires an epoch bump.
    pub fn failed(&mut self, key: &Key, stamp: ProducerStamp, is_gap: bool) {
        self.forget(key, stamp);
        if is_gap && !self.is_transactional() {
            self.bumped.insert(key.clone());
        }
    }

    /// Whether no partition has been added to the transaction yet.
    pub fn has_no_added_partitions(&self) -> bool {
        self.added_partitions.as_ref().is_some_and(BTreeSet::is_empty)
    }

    /// If so, only the coordinator can bump the epoch.
    pub fn is_transactional(&self) -> bool {
        self.added_partitions.is_some()
    }

    /// Resets every partition to sequence 0 (`resetSequenceNumbers`).
    pub fn reset_sequences(&mut self) {
        self.partitions = PartitionMap::default();
        self.unresolved.clear();
    }

    /// Resets one partition to sequence 0, because its leader has lost the producer's state.
    pub fn forget_partition(&mut self, key: &Key) {
        self.partitions.remove(&partition(key));
        self.unresolved.remove(key);
    }

    /// Whether a partition has turned out to be unresolvable since the last call.
    pub fn take_unresolvable(&mut self) -> bool {
        std::mem::take(&mut self.is_unresolvable)
    }

    /// Replaces a batch with its split parts, which keep its sequences.
    pub fn split(&mut self, key: &Key, whole: ProducerStamp, parts: &[Batch]) {
        let Some(known) = self.known(key, whole) else { return };
        let Some(place) = known.in_flight.iter().position(|first| *first == whole.base_sequence) else { return };
        let firsts = parts.iter().filter_map(|part| part.stamp).map(|stamp| stamp.base_sequence);
        known.in_flight.splice(place..=place, firsts);
    }

    /// Marks a partition as unresolved: a retried batch expired, and it may or may not have been written.
    pub fn leave_unresolved(&mut self, key: &Key, stamp: ProducerStamp, count: u32) {
        let next = after(stamp.base_sequence, count);
        let known = self.unresolved.entry(key.clone()).or_insert(next);
        *known = next.max(*known);
    }

    /// Whether to retry a batch after OUT_OF_ORDER_SEQUENCE_NUMBER. If the broker should have expected this batch, the
    /// log has a gap: an idempotent producer bumps its epoch first, and a transaction fails.
    pub fn out_of_order(&mut self, key: &Key, batch: &Batch) -> bool {
        let Some(stamp) = batch.stamp else { return true };
        let is_gap = match self.unresolved.get(key) {
            Some(next) => *next == stamp.base_sequence,
            None => {
                let is_next = self.known(key, stamp).is_some_and(|known| known.is_next(stamp.base_sequence));
                is_next && !batch.is_renumbered
            }
        };
        if self.is_transactional() {
            return !is_gap && !self.unresolved.contains_key(key);
        }
        if is_gap {
            self.bumped.insert(key.clone());
        }
        true
    }

    /// Whether to retry a batch after UNKNOWN_PRODUCER_ID, which brokers before 4.0 sent.
    /// Simplified: after UNKNOWN_PRODUCER_ID, the producer assumes that the log start offset is known and unchanged.
    /// Kafka's client uses that offset to distinguish retention from data loss.
    pub fn unknown_id(&mut self, key: &Key, batch: &Batch) -> bool {
        if batch.is_renumbered {
            return true;
        }
        if self.is_transactional() {
            return false;
        }
        self.bumped.insert(key.clone());
        true
    }

    fn known(&mut self, key: &Key, stamp: ProducerStamp) -> Option<&mut Sequences> {
        let identity = ProducerIdentity { producer_id: stamp.producer_id, epoch: stamp.epoch };
        self.partitions.get_mut(&partition(key)).filter(|known| known.identity == identity)
    }

    fn forget(&mut self, key: &Key, stamp: ProducerStamp) {
        if let Some(known) = self.known(key, stamp) {
            known.in_flight.retain(|first| *first != stamp.base_sequence);
        }
    }

    /// `maybeResolveSequences`: once an unresolved partition has nothing in flight, checks whether later batches
    /// succeeded. If not, the epoch must be bumped.
    fn resolve(&mut self) {
        if self.unresolved.is_empty() {
            return;
        }
        for key in std::mem::take(&mut self.unresolved) {
            let Some(known) = self.partitions.get(&partition(&key.0)) else { continue };
            if !known.in_flight.is_empty() {
                self.unresolved.insert(key.0, key.1);
            } else if !known.is_next(known.next) {
                match self.is_transactional() {
                    true => self.is_unresolvable = true,
                    false => {
                        self.bumped.insert(key.0);
                    }
                }
            }
        }
    }

    /// When the InitProducerId request times out.
    pub fn deadline(&self) -> Option<Time> {
        self.requested.map(|requested| requested.deadline)
    }

    /// When InitProducerId may be retried, if it is backing off.
    pub fn retry_at(&self, now: Time) -> Option<Time> {
        (self.identity.is_none() && self.not_before > now).then_some(self.not_before)
    }

    /// The broker to which InitProducerId is in flight.
    pub fn requested(&self) -> Option<u32> {
        self.requested.map(|requested| requested.broker)
    }

    pub fn lost(&mut self, broker: u32) {
        self.requested.take_if(|requested| requested.broker == broker);
    }

    /// Resolves sequences and bumps the epoch if a partition needs it. `Sender.runOnce` does this first, so a batch
    /// that expires later in an iteration is handled in the next one.
    pub fn resolve_sequences(
        &mut self,
        in_flight: &mut InFlightRequests,
        accumulator: &mut Accumulator,
        outbox: &mut Outbox,
    ) {
        self.resolve();
        if !self.bumped.is_empty() {
            self.bump_epoch(in_flight, accumulator, outbox);
        }
    }

    /// `bumpIdempotentProducerEpoch`, which needs no request. The affected partitions renumber their batches in flight
    /// from 0. The others reset once their batches complete.
    fn bump_epoch(&mut self, in_flight: &mut InFlightRequests, accumulator: &mut Accumulator, outbox: &mut Outbox) {
        let keys = std::mem::take(&mut self.bumped);
        self.identity = self.identity.filter(|identity| identity.epoch < EPOCH_MAX);
        let Some(identity) = &mut self.identity else { return };
        identity.epoch += 1;
        let identity = *identity;
        self.emit_epoch(identity, outbox);
        for key in keys {
            self.unresolved.remove(&key);
            let before = self.partitions.remove(&partition(&key)).map(|known| known.in_flight).unwrap_or_default();
            let mut renewed = Sequences::new(identity);
            renumber(&key, &before, &mut renewed, in_flight, accumulator);
            self.partitions.insert(&partition(&key), renewed);
        }
    }

    /// `adjustSequencesDueToFailedBatch`: forgets a transaction's rejected batch. Later batches take its sequences.
    pub fn close_gap(
        &mut self,
        key: &Key,
        stamp: ProducerStamp,
        in_flight: &mut InFlightRequests,
        accumulator: &mut Accumulator,
    ) {
        let Some(known) = self.known(key, stamp) else { return };
        let Some(place) = known.in_flight.iter().position(|first| *first == stamp.base_sequence) else { return };
        let before = known.in_flight.split_off(place + 1);
        known.in_flight.pop();
        let mut renewed = Sequences { next: stamp.base_sequence, ..known.clone() };
        renumber(key, &before, &mut renewed, in_flight, accumulator);
        self.partitions.insert(&partition(key), renewed);
    }

    /// Sets the producer id and epoch, and emits an event if they changed.
    pub fn take_identity(&mut self, identity: Option<ProducerIdentity>, outbox: &mut Outbox) {
        let before = self.identity;
        self.identity = identity;
        let Some(now) = identity.filter(|_| identity != before) else { return };
        if before.is_some_and(|before| before.producer_id == now.producer_id) {
            self.emit_epoch(now, outbox);
        } else {
            let ProducerIdentity { producer_id, epoch } = now;
            let producer = Rc::clone(&self.producer);
            let event = TransactionEvent::ProducerIdAssigned { producer, producer_id, epoch };
            outbox.emit(EventKind::Transaction(event));
        }
    }

    fn emit_epoch(&self, identity: ProducerIdentity, outbox: &mut Outbox) {
        let ProducerIdentity { producer_id, epoch } = identity;
        let producer = Rc::clone(&self.producer);
        let event = TransactionEvent::ProducerEpochRaised { producer, producer_id, epoch };
        outbox.emit(EventKind::Transaction(event));
    }

    /// Sends InitProducerId if the producer has no id, no request is in flight and the backoff has passed.
    pub fn request_producer_id(&mut self, client: &mut NetworkClient, outbox: &mut Outbox) {
        let now = outbox.now();
        if self.identity.is_some() || self.requested.is_some() || self.not_before > now {
            return;
        }
        let Some(broker) = client.connections.choose(now) else { return };
        let payload = Payload::InitProducerId(InitProducerId {
            transactional_id: None,
            timeout: Duration::ZERO,
            expected: None,
            keep_prepared: false,
            enable_two_phase_commit: false,
            sender: client.target(),
        });
        let request = client.send(broker, Api::InitProducerId, payload, Vec::new(), outbox);
        self.requested = Some(IdRequest { request, broker, deadline: client.request_deadline(now) });
    }

    /// Returns the broker that responded, or `None` if the response is stale.
    pub fn producer_id_response(
        &mut self,
        request: u64,
        result: &Result<ProducerIdentity, KafkaError>,
        backoff: Duration,
        outbox: &mut Outbox,
    ) -> Option<u32> {
        let requested = self.requested.take_if(|requested| requested.request == request)?;
        // Simplified: an idempotent producer retries InitProducerId after any error. Kafka's client gives up on
        // non-retriable errors, but brokers return none of those without a transactional id.
        self.not_before = outbox.now() + backoff;
        if let Ok(identity) = *result {
            self.take_identity(Some(identity), outbox);
        }
        Some(requested.broker)
    }
}

/// Assigns new sequences to the partition's batches whose base sequences are in `before`, in that order.
fn renumber(
    key: &Key,
    before: &[i32],
    renewed: &mut Sequences,
    in_flight: &mut InFlightRequests,
    accumulator: &mut Accumulator,
) {
    let sent = in_flight.batches_mut().filter(|(other, ..)| other == key).map(|(_, batch, _)| batch);
    let queued = accumulator.queues.get_mut(key).into_iter().flatten();
    let queued = queued.filter(|batch| batch.stamp.is_some()).map(Rc::make_mut);
    let place = |batch: &Batch| before.iter().position(|first| Some(*first) == first_sequence(batch));
    let mut batches: Vec<_> = sent
        .chain(queued)
        .filter(|batch| !batch.records.is_empty())
        .filter_map(|batch| Some((place(batch)?, batch)))
        .collect();
    batches.order_by_key(|(place, _)| *place);
    for (_, batch) in batches {
        batch.is_renumbered = true;
        let ProducerIdentity { producer_id, epoch } = renewed.identity;
        batch.stamp = Some(ProducerStamp { producer_id, epoch, base_sequence: renewed.next });
        renewed.in_flight.push(renewed.next);
        renewed.next = after(renewed.next, batch.records.len() as u32);
    }
}

/// `DefaultRecordBatch.incrementSequence`: wraps from 2147483647 to 0.
fn after(sequence: i32, count: u32) -> i32 {
    ((i64::from(sequence) + i64::from(count)) % (1 << 31)) as i32
}

/// Unlike a `Key`, a `TopicPartition` skips the string comparison if both sides share the name.
fn partition(key: &Key) -> TopicPartition {
    TopicPartition { topic: Rc::clone(&key.0), partition: key.1 }
}

fn first_sequence(batch: &Batch) -> Option<i32> {
    batch.stamp.map(|stamp| stamp.base_sequence)
}

#[cfg(test)]
mod tests {
    use super::*;

    const IDENTITY: ProducerIdentity = ProducerIdentity { producer_id: 7, epoch: 0 };

    fn stamp(base_sequence: i32) -> ProducerStamp {
        ProducerStamp { producer_id: 7, epoch: 0, base_sequence }
    }

    #[test]
    fn sequences_wrap_to_zero() {
        assert_eq!(after(i32::MAX - 1, 1), i32::MAX);
        assert_eq!(after(i32::MAX, 1), 0);
        assert_eq!(after(i32::MAX - 2, 5), 2);
        assert_eq!(stamp(i32::MAX).after(3).base_sequence, 2);
    }

    /// Runs `script` on three batches of two records, and checks whether the epoch must be bumped.
    fn check(what: &str, script: impl Fn(&mut Idempotence, &Key), is_bumped: bool) {
        let key: Key = ("t".into(), 0);
        let mut own = Idempotence { identity: Some(IDENTITY), ..Idempotence::default() };
        let known = Sequences { identity: IDENTITY, next: 6, last_acknowledged: None, in_flight: vec![0, 2, 4] };
        own.partitions.insert(&partition(&key), known);
        script(&mut own, &key);
        own.resolve();
        assert_eq!(!own.bumped.is_empty(), is_bumped, "{what}");
        assert!(own.unresolved.is_empty(), "{what}");
    }

    #[test]
    fn an_expired_batch_raises_the_epoch_only_if_nothing_after_it_went_through() {
        let expire = |own: &mut Idempotence, key: &Key, first: i32| {
            own.failed(key, stamp(first), false);
            own.leave_unresolved(key, stamp(first), 2);
        };
        check("all expired", |own, key| [0, 2, 4].into_iter().for_each(|first| expire(own, key, first)), true);
        check(
            "the last one went through",
            |own, key| {
                expire(own, key, 0);
                own.acknowledged(key, stamp(2), 2);
                own.acknowledged(key, stamp(4), 2);
            },
            false,
        );
        check(
            "the last one expired",
            |own, key| {
                own.acknowledged(key, stamp(0), 2);
                own.acknowledged(key, stamp(2), 2);
                expire(own, key, 4);
            },
            true,
        );
    }
}
