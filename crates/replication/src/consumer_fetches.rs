//! Fetch requests of consumers: reads below the high watermark, and requests that wait for records.
//!
//! Follows `KafkaApis.handleFetchRequest` and `DelayedFetch` of Kafka 4.3.1, and KIP-392 for fetching from followers.

use std::collections::BTreeMap;
use std::rc::Rc;

use protocol::error::KafkaError;
use protocol::event::{BatchView, MessageView};
use protocol::ids::{Name, Target, TopicPartition};
use protocol::message::{EpochOffset, FetchedPartition, Payload};
use runtime::outbox::{Outbox, OutgoingMessage};
use runtime::queue::Timer;

use crate::context::Context;
use crate::replica::{Replica, Replicas};
use crate::responses::not_leader;
use crate::throttle::Throttle;

/// The delayed consumer fetches at a broker.
#[derive(Clone, Debug, Default)]
pub(crate) struct ConsumerFetches {
    /// By request id.
    fetches: BTreeMap<u64, WaitingFetch>,
}

/// A consumer's fetch that waits for records.
#[derive(Clone, Debug)]
struct WaitingFetch {
    message: Rc<MessageView>,
    payload: Rc<Payload>,
    /// The last attempt found nothing to return.
    found_nothing: bool,
}

impl ConsumerFetches {
    /// Rough size in bytes of what a checkpoint copies.
    pub fn own_bytes(&self) -> u64 {
        let payloads: u64 = self.fetches.values().map(|waiting| waiting.payload.own_bytes()).sum();
        protocol::heap::tree::<(u64, WaitingFetch)>(self.fetches.len()) + payloads
    }

    /// Handles a consumer's fetch, replacing any delayed fetch from the same consumer.
    pub fn fetch(
        &mut self,
        message: &Rc<MessageView>,
        payload: &Rc<Payload>,
        replicas: &Replicas,
        uplink: &mut Throttle,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        self.fetches.retain(|_, waiting| waiting.message.from != message.from);
        let (message, payload) = (Rc::clone(message), Rc::clone(payload));
        let id = message.id;
        self.fetches.insert(id, WaitingFetch { message, payload, found_nothing: false });
        self.try_complete(id, replicas, uplink, cx, outbox);
    }

    /// Completes a fetch if enough data is available. A fetch with no data waits without a timer, because an empty
    /// response followed by the same request would change nothing.
    fn try_complete(&mut self, id: u64, replicas: &Replicas, uplink: &mut Throttle, cx: &Context, outbox: &mut Outbox) {
        let Some(WaitingFetch { message, payload, .. }) = self.fetches.get(&id).cloned() else { return };
        let Payload::Fetch { limits, .. } = &*payload else { panic!("only Fetch requests wait here") };
        let found = read(&payload, replicas, cx);
        let sizes = found.iter().flat_map(|fetched| &fetched.batches).map(|batch| u64::from(batch.size_bytes));
        let is_enough = sizes.sum::<u64>() >= u64::from(limits.bytes_min);
        if let Some(waiting) = self.fetches.get_mut(&id) {
            waiting.found_nothing = found.is_empty();
        }
        if found.is_empty() {
            return;
        }
        let is_urgent = |part: &FetchedPartition| {
            part.error.is_some() || part.diverging.is_some() || part.preferred_read_replica.is_some()
        };
        if is_enough || found.iter().any(is_urgent) {
            self.fetches.remove(&id);
            respond(&message, &payload, found, uplink, outbox);
        } else {
            let timer = Timer::FetchExpired { request: id };
            outbox.wake(cx.target(), outbox.now() + limits.wait_max, timer);
        }
    }

    /// Responds with whatever is available once `fetch.max.wait.ms` has elapsed.
    pub fn fetch_expired(
        &mut self,
        request: u64,
        replicas: &Replicas,
        uplink: &mut Throttle,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        if let Some(WaitingFetch { message, payload, .. }) = self.fetches.remove(&request) {
            let found = read(&payload, replicas, cx);
            respond(&message, &payload, found, uplink, outbox);
        }
    }

    /// Tries to complete the delayed fetches for these partitions.
    pub fn complete_waiting(
        &mut self,
        partitions: &[TopicPartition],
        replicas: &Replicas,
        uplink: &mut Throttle,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        if self.fetches.is_empty() || partitions.is_empty() {
            return;
        }
        let may_find = |waiting: &WaitingFetch| {
            let Payload::Fetch { from, last_read, rack, is_committed_only, .. } = &*waiting.payload else {
                return false;
            };
            let place = |partition| from.binary_search_by(|(other, _)| other.cmp(partition)).ok();
            let mut changed = partitions.iter().filter_map(place).map(|place| (&from[place], &last_read[place]));
            // If the last attempt found nothing, only the changed partitions need checking.
            changed.any(|((partition, offset), last_read)| {
                let rack = rack.as_ref();
                !waiting.found_nothing
                    || diverging(partition, *last_read, replicas).is_some()
                    || read_partition(partition, *offset, rack, *is_committed_only, 1, replicas, cx).is_some()
            })
        };
        let ready: Vec<u64> = self.fetches.iter().filter(|(_, waiting)| may_find(waiting)).map(|(id, _)| *id).collect();
        ready.into_iter().for_each(|id| self.try_complete(id, replicas, uplink, cx, outbox));
    }
}

fn read(payload: &Payload, replicas: &Replicas, cx: &Context) -> Vec<FetchedPartition> {
    let Payload::Fetch { from, last_read, rack, limits, is_committed_only, .. } = payload else {
        panic!("only Fetch requests are read for")
    };
    let mut found = Vec::new();
    let mut bytes_left = limits.bytes_max;
    for ((partition, offset), last_read) in from.iter().zip(last_read) {
        let bytes_max = limits.partition_bytes_max.min(bytes_left);
        let read = diverging(partition, *last_read, replicas)
            .or_else(|| read_partition(partition, *offset, rack.as_ref(), *is_committed_only, bytes_max, replicas, cx));
        let Some(fetched) = read else { continue };
        bytes_left = bytes_left.saturating_sub(fetched.batches.iter().map(|batch| batch.size_bytes).sum());
        found.push(fetched);
    }
    found
}

/// The response for a consumer whose position is past the end of its leader epoch in this log (KIP-320).
fn diverging(
    partition: &TopicPartition,
    last_read: Option<EpochOffset>,
    replicas: &Replicas,
) -> Option<FetchedPartition> {
    let read = last_read?;
    let log = &replicas.get(partition).filter(|replica| !replica.is_idle())?.log;
    if log.latest_epoch()? <= read.epoch {
        return None;
    }
    let (epoch, offset) = log.end_offset_for_epoch(read.epoch).filter(|(_, end)| *end < read.offset)?;
    let empty = without_records(partition, (log.high_watermark, log.last_stable_offset()));
    Some(FetchedPartition { diverging: Some(EpochOffset { epoch, offset }), ..empty })
}

/// Reads one partition for a consumer. Returns `None` if there is nothing to return yet.
fn read_partition(
    partition: &TopicPartition,
    offset: u64,
    rack: Option<&Name>,
    is_committed_only: bool,
    bytes_max: u32,
    replicas: &Replicas,
    cx: &Context,
) -> Option<FetchedPartition> {
    let fetched = |offsets| without_records(partition, offsets);
    let Some(replica) = replicas.get(partition) else {
        return Some(FetchedPartition { error: Some(cx.not_hosted(partition)), ..fetched((0, 0)) });
    };
    let log = &replica.log;
    let offsets = (log.high_watermark, log.last_stable_offset());
    if replica.is_idle() {
        return Some(FetchedPartition { error: Some(not_leader()), ..fetched(offsets) });
    }
    if offset < log.log_start_offset || offset > log.log_end_offset {
        let text = "The requested offset is not within the range of offsets maintained by the server.";
        let error = KafkaError::new("OFFSET_OUT_OF_RANGE", "OffsetOutOfRangeException", text);
        return Some(FetchedPartition { error: Some(error), ..fetched(offsets) });
    }
    if let Some(preferred) = preferred_read_replica(replica, offset, rack, cx) {
        let preferred_read_replica = Some(preferred);
        return Some(FetchedPartition { preferred_read_replica, ..fetched(offsets) });
    }
    let bound = if is_committed_only { offsets.1 } else { offsets.0 };
    if offset >= bound || bytes_max == 0 {
        return None;
    }
    let batches = log.read(offset, bytes_max, bound);
    let end = batches.last()?.end();
    let aborted = if is_committed_only { log.aborted_between(offset, end) } else { Vec::new() };
    let aborted = aborted.iter().map(|entry| (entry.producer_id, entry.first_offset)).collect();
    Some(FetchedPartition { batches, aborted, ..fetched(offsets) })
}

/// `RackAwareReplicaSelector`: the most caught-up in-sync follower in the consumer's rack, unless the
/// leader is there itself.
fn preferred_read_replica(replica: &Replica, offset: u64, rack: Option<&Name>, cx: &Context) -> Option<u32> {
    let rack = rack.filter(|rack| cx.config.is_rack_aware && cx.rack.as_ref() != Some(*rack))?;
    let leadership = replica.leadership()?;
    let in_rack = |id: u32| cx.image.brokers.get(&id).is_some_and(|broker| broker.rack.as_ref() == Some(rack));
    let nearby = leadership.remotes.iter().filter(|remote| {
        let holds = remote.log_start_offset <= offset && remote.log_end_offset.is_some_and(|end| end >= offset);
        holds && leadership.isr.contains(&remote.id) && in_rack(remote.id)
    });
    nearby.max_by_key(|remote| (remote.log_end_offset, remote.last_caught_up)).map(|remote| remote.id)
}

fn respond(
    message: &MessageView,
    payload: &Payload,
    found: Vec<FetchedPartition>,
    uplink: &mut Throttle,
    outbox: &mut Outbox,
) {
    let Payload::Fetch { sender, .. } = payload else { panic!("only Fetch requests are answered here") };
    let views =
        |part: &FetchedPartition| part.batches.iter().map(|batch| batch.view(&part.partition)).collect::<Vec<_>>();
    let batches: Vec<BatchView> = found.iter().flat_map(views).collect();
    let bytes = batches.iter().map(|batch| u64::from(batch.size_bytes)).sum();
    let error = found.iter().find_map(|part| part.error.clone());
    let response = Payload::FetchResponse { request: message.id, partitions: found };
    let mut outgoing = OutgoingMessage::response(message, Target::Consumer(*sender), response, true);
    outgoing.batches = batches;
    outgoing.error = error;
    outgoing.held_until = uplink.take(outbox.now(), outbox.now(), bytes);
    outbox.send(outgoing);
}

fn without_records(partition: &TopicPartition, (high_watermark, last_stable_offset): (u64, u64)) -> FetchedPartition {
    FetchedPartition {
        partition: partition.clone(),
        high_watermark,
        last_stable_offset,
        aborted: Vec::new(),
        batches: Vec::new(),
        error: None,
        preferred_read_replica: None,
        diverging: None,
    }
}
