//! Decides which batches are ready, and which of them share a request.
//!
//! Follows `RecordAccumulator.ready` and `drain` of Kafka 4.3.1. The request itself is made in `sender.rs`.

use std::cmp::Ordering;
use std::rc::Rc;

use litemap::LiteMap;
use protocol::event::RefreshReason;
use protocol::heap;
use protocol::ids::Name;
use protocol::time::{Duration, Time};

use super::accumulator::{Accumulator, Batch, Key};
use super::idempotence::Idempotence;
use super::in_flight::InFlightRequests;
use super::metrics::Metrics;
use super::plan::ProducerPlan;
use super::queues::{Queue, Slot};
use crate::metadata::Metadata;
use crate::named::compare;

/// The compression ratio if the workload does not specify one.
/// Simplified: compression shrinks a batch by a fixed ratio. In Kafka the ratio depends on the data.
const COMPRESSED_PERCENT: u32 = 50;

/// The state for one broker that persists between drains.
#[derive(Clone, Copy, Debug, Default)]
struct NodeState {
    /// The index among the broker's partitions at which the next drain starts (`drainIndex`).
    begin: u32,
    /// When a batch was last ready for the broker, and when one could last be drained (`NodeLatencyStats`).
    ready: Time,
    drained: Time,
}

/// The read-only inputs of a drain.
#[derive(Clone, Copy)]
pub(super) struct DrainOptions<'a> {
    pub metadata: &'a Metadata,
    pub in_flight: &'a InFlightRequests,
    /// The workload's compression ratio, if it specifies one.
    pub compressed_percent: Option<u32>,
}

/// Selects the batches of each Produce request.
#[derive(Clone, Debug)]
pub(super) struct Drainer {
    plan: Rc<ProducerPlan>,
    nodes: LiteMap<u32, NodeState>,
}

impl Drainer {
    pub fn new(plan: &Rc<ProducerPlan>) -> Drainer {
        Drainer { plan: Rc::clone(plan), nodes: LiteMap::default() }
    }

    /// The heap bytes of a clone.
    pub fn own_bytes(&self) -> u64 {
        heap::list::<(u32, NodeState)>(self.nodes.len())
    }

    /// `updateNodeLatencyStats`: a batch is ready for the broker.
    pub fn update_latency_stats(&mut self, broker: u32, can_drain: bool, now: Time) {
        let node = self.nodes.entry(broker).or_default();
        node.ready = now;
        if can_drain {
            node.drained = now;
        }
    }

    /// Whether ready batches have waited for the broker for longer than `timeout`.
    pub fn is_stalled(&self, broker: u32, timeout: Duration) -> bool {
        self.nodes.get(&broker).is_some_and(|node| node.ready.since(node.drained) > timeout)
    }

    /// The leaders of the partitions that have a ready batch, in order.
    pub fn ready_brokers(
        &self,
        is_flushing: bool,
        metadata: &Metadata,
        accumulator: &Accumulator,
        in_flight: &InFlightRequests,
        now: Time,
    ) -> Vec<u32> {
        let is_exhausted = accumulator.pool.as_ref().is_some_and(|pool| pool.waiting() > 0);
        let ignores_linger = is_exhausted || is_flushing;
        let mut brokers = Vec::new();
        if !ignores_linger && self.all_linger_until(accumulator).is_some_and(|until| until > now) {
            return brokers;
        }
        for (topic, slots) in accumulator.topics() {
            let Some(known) = metadata.topics.get(topic) else { continue };
            for partition in slots.filled_numbers() {
                if let Some(leader) = known.leader(partition)
                    && !brokers.contains(&leader)
                    && let Some(slot) = slots.slot(partition)
                    && self.is_ready(&slot.key, &slot.queue, ignores_linger, in_flight, now)
                {
                    brokers.insert(brokers.partition_point(|known| *known < leader), leader);
                }
            }
        }
        brokers
    }

    /// `drainBatchesForOneNode`: takes at most one batch per partition, round-robin from where the last drain stopped.
    /// Stops when the request is full or a partition must wait for its batches in flight.
    pub fn drain(
        &mut self,
        broker: u32,
        options: DrainOptions,
        accumulator: &mut Accumulator,
        idempotence: &mut Option<Idempotence>,
        metrics: &mut Metrics,
        now: Time,
    ) -> Vec<(Key, Batch)> {
        let DrainOptions { metadata, in_flight, compressed_percent } = options;
        let places = metadata.led_by(broker);
        if places.is_empty() {
            return Vec::new();
        }
        let begin = self.nodes.get(&broker).map_or(0, |node| node.begin as usize % places.len());
        // A full round ends one index before its start.
        let mut stopped = (begin + places.len() - 1) % places.len();
        let mut waiting = waiting_at(broker, &places, metadata, accumulator);
        let later = waiting.partition_point(|place| *place < begin);
        waiting.rotate_left(later);
        let size_max = self.plan.settings.request_size_max;
        let (mut batches, mut size) = (Vec::with_capacity(waiting.len()), 0);
        for place in waiting {
            let key = &places[place];
            if self.is_muted(key, in_flight) {
                continue;
            }
            let Some(first) = accumulator.first(key) else { continue };
            if first.is_backing_off(now) {
                continue;
            }
            let is_in_sequence = idempotence.as_ref().is_none_or(|own| own.may_send(key, first));
            if !is_in_sequence || (size > 0 && size + first.size_bytes > size_max) {
                stopped = place;
                break;
            }
            let Some(mut batch) = accumulator.take_first(key, |_| true) else { continue };
            let ratio = batch.close(compressed_percent.unwrap_or(COMPRESSED_PERCENT));
            if let Some(ratio) = ratio.filter(|_| !batch.is_in_retry()) {
                accumulator.learn_ratio(&key.0, ratio);
            }
            batch.update_leader_epoch(metadata.epoch(&key.0, key.1).unwrap_or(0));
            // A batch gets its sequence when it is drained, not when it is filled.
            if let Some(idempotence) = idempotence {
                idempotence.number(key, &mut batch);
            }
            let ratio = u64::from(ratio.unwrap_or(1_000_000));
            metrics.drained(now.since(batch.created), batch.size_bytes, batch.record_bytes_max, ratio, now);
            size += batch.size_bytes;
            batches.push((key.clone(), batch));
        }
        self.nodes.entry(broker).or_default().begin = stopped as u32;
        batches
    }

    /// With at most one request in flight per connection, a partition also waits while its last batch is in flight to a
    /// previous leader (`guaranteeMessageOrder`).
    fn is_muted(&self, key: &Key, in_flight: &InFlightRequests) -> bool {
        self.plan.settings.mutes_partitions && in_flight.batches().any(|(other, ..)| other == key)
    }

    /// `batchReady`.
    fn is_ready(
        &self,
        key: &Key,
        queue: &Queue,
        ignores_linger: bool,
        in_flight: &InFlightRequests,
        now: Time,
    ) -> bool {
        let Some(first) = queue.front() else { return false };
        if first.is_backing_off(now) || self.is_muted(key, in_flight) {
            return false;
        }
        queue.len() > 1 || first.is_full() || ignores_linger || first.is_in_retry() || self.lingered(first) <= now
    }

    fn lingered(&self, batch: &Batch) -> Time {
        batch.created + self.plan.settings.linger
    }

    /// When the oldest batch's `linger.ms` ends; `None` if some batch need not linger.
    fn all_linger_until(&self, accumulator: &Accumulator) -> Option<Time> {
        let summary = accumulator.summary();
        (!summary.has_urgent).then(|| summary.oldest + self.plan.settings.linger)
    }
}

/// Updates the leader epochs of the queued batches, and requests metadata if a batch has no leader.
pub(super) fn check_leaders(accumulator: &mut Accumulator, metadata: &mut Metadata, now: Time) {
    accumulator.update_leader_epochs(metadata.leaders_version, |(topic, partition)| metadata.epoch(topic, *partition));
    let mut leaderless: Vec<Name> = Vec::new();
    for (topic, slots) in accumulator.topics() {
        let known = metadata.topics.get(topic);
        let leader = |slot: &Slot| known.and_then(|known| known.leader(slot.key.1));
        let has_all = known.is_some_and(|known| known.available.len() >= known.leaders.len().max(slots.span()));
        if !has_all && slots.filled().any(|slot| leader(slot).is_none()) {
            leaderless.push(Rc::clone(topic));
        }
    }
    for topic in &leaderless {
        metadata.want(topic, now);
        metadata.request(RefreshReason::Error);
    }
}

/// The indexes in `places` of the broker's partitions that have a batch.
fn waiting_at(broker: u32, places: &[Key], metadata: &Metadata, accumulator: &Accumulator) -> Vec<usize> {
    let mut waiting = Vec::new();
    for (topic, slots) in accumulator.topics() {
        let start = places.partition_point(|(name, _)| compare(name, topic) == Ordering::Less);
        let length = places[start..].partition_point(|(name, _)| compare(name, topic) == Ordering::Equal);
        let own = &places[start..start + length];
        let Some(known) = metadata.topics.get(topic) else { continue };
        for number in slots.filled_numbers().filter(|number| known.leader(*number) == Some(broker)) {
            if let Ok(place) = own.binary_search_by_key(&number, |(_, partition)| *partition) {
                waiting.push(start + place);
            }
        }
    }
    waiting
}
