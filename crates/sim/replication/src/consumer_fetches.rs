//! Fetch requests of consumers: reads below the high watermark, and requests that wait for records.
//!
//! Follows `KafkaApis.handleFetchRequest` and `DelayedFetch` of Kafka 4.3.1, and KIP-392 for fetching from followers.
//!
//! A fetch does not read a partition that it has found quiet, until the consumer moves or the partition is
//! marked as changed. So whatever changes a leader's high watermark, log start offset or role must mark it.

use std::collections::BTreeSet;
use std::rc::Rc;

use litemap::LiteMap;
use ordering::Order;
use protocol::error::KafkaError;
use protocol::event::{BatchView, MessageView};
use protocol::heap;
use protocol::ids::{Name, NodeId, Target, TopicPartition};
use protocol::message::{EpochOffset, FetchPosition, FetchedPartition, Payload, ShareFetch};
use protocol::time::Time;
use runtime::outbox::{Outbox, OutgoingMessage};
use runtime::partition_map::search_partition;
use runtime::queue::Timer;

use crate::context::Context;
use crate::replica::{Replica, Replicas};
use crate::responses::not_leader;
use crate::throttle::Throttle;

/// The delayed consumer fetches at a broker.
#[derive(Clone, Debug, Default)]
pub(crate) struct ConsumerFetches {
    /// By the consumer's number.
    readers: LiteMap<u32, Reader>,
    /// The topics that they have ever asked for. A write to any other, such as a commit, need not visit them all.
    topics: Rc<BTreeSet<Name>>,
}

/// What is known from a consumer's last fetch.
#[derive(Clone, Debug)]
struct Reader {
    consumer: NodeId,
    request: u64,
    partitions: Rc<[TopicPartition]>,
    /// The sorted indexes of the partitions that may have something to return.
    candidates: Vec<u32>,
    /// The request, until it is answered.
    waiting: Option<(Rc<MessageView>, Rc<Payload>)>,
    /// When the broker read that request.
    since: Time,
    /// The last attempt found nothing to return.
    found_nothing: bool,
}

impl ConsumerFetches {
    /// Rough size in bytes of what a checkpoint copies.
    pub fn own_bytes(&self) -> u64 {
        let bytes = |reader: &Reader| {
            heap::list::<u32>(reader.candidates.len()) + reader.waiting.as_ref().map_or(0, |(_, it)| it.own_bytes())
        };
        heap::list::<(u32, Reader)>(self.readers.len()) + self.readers.values().map(bytes).sum::<u64>()
    }

    /// Makes fetches read a partition again.
    pub fn mark_changed(&mut self, partition: &TopicPartition) {
        if !self.may_read(partition) {
            return;
        }
        for (_, reader) in &mut self.readers {
            if let Ok(index) = search_partition(&reader.partitions, partition) {
                reader.mark(index as u32);
            }
        }
    }

    fn may_read(&self, partition: &TopicPartition) -> bool {
        self.topics.contains(&partition.topic)
    }

    /// Checkpoints share the set until a topic is added.
    fn add_topics(&mut self, partitions: &[TopicPartition]) {
        for partition in partitions {
            if !self.may_read(partition) {
                Rc::make_mut(&mut self.topics).insert(Rc::clone(&partition.topic));
            }
        }
    }

    /// Makes fetches read all their partitions again.
    pub fn mark_all_changed(&mut self) {
        self.readers.iter_mut().map(|(_, value)| value).for_each(Reader::mark_all);
    }

    /// Handles a consumer's fetch, replacing any delayed fetch from the same consumer.
    #[inline(never)]
    pub fn fetch(
        &mut self,
        message: &Rc<MessageView>,
        payload: &Rc<Payload>,
        replicas: &Replicas,
        uplink: &mut Throttle,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let Payload::Fetch { from, sender, .. } = &**payload else { panic!("only Fetch requests come here") };
        if self.readers.get(sender).is_none_or(|reader| Some(reader.request) != from.previous) {
            // A restarted consumer has the same name and another number.
            self.readers.retain(|_, reader| reader.consumer != message.from);
            self.readers.insert(*sender, Reader::new(message, &from.partitions));
            self.add_topics(&from.partitions);
        }
        let reader = self.readers.get_mut(sender).expect("it was just there");
        from.moved.iter().for_each(|index| reader.mark(*index));
        (reader.request, reader.waiting) = (message.id, Some((Rc::clone(message), Rc::clone(payload))));
        reader.since = outbox.now();
        reader.try_complete(replicas, uplink, cx, outbox);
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
        if let Some(reader) = self.readers.iter_mut().map(|(_, value)| value).find(|reader| reader.request == request)
            && let Some((message, payload)) = reader.waiting.take()
        {
            let found = read(&payload, &mut reader.candidates, replicas, cx);
            respond(&message, &payload, found, uplink, outbox);
        }
    }

    /// Tries to complete the delayed fetches for these partitions, oldest first.
    pub fn complete_waiting(
        &mut self,
        partitions: &[TopicPartition],
        replicas: &Replicas,
        uplink: &mut Throttle,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        if !partitions.iter().any(|partition| self.may_read(partition)) {
            return;
        }
        let mut ready: Vec<_> = self
            .readers
            .iter_mut()
            .map(|(_, value)| value)
            .filter(|it| it.may_find(partitions, replicas, cx))
            .collect();
        ready.order_by_key(|reader| reader.request);
        ready.into_iter().for_each(|reader| reader.try_complete(replicas, uplink, cx, outbox));
    }
}

impl Reader {
    fn new(message: &MessageView, partitions: &Rc<[TopicPartition]>) -> Reader {
        Reader {
            consumer: message.from.clone(),
            request: message.id,
            partitions: Rc::clone(partitions),
            candidates: (0..partitions.len() as u32).collect(),
            waiting: None,
            since: Time::ZERO,
            found_nothing: false,
        }
    }

    fn mark(&mut self, index: u32) {
        if let Err(place) = self.candidates.binary_search(&index) {
            self.candidates.insert(place, index);
        }
    }

    fn mark_all(&mut self) {
        self.candidates = (0..self.partitions.len() as u32).collect();
    }

    /// Whether a change of these partitions is a reason to try the waiting fetch again.
    fn may_find(&self, changed: &[TopicPartition], replicas: &Replicas, cx: &Context) -> bool {
        let Some((_, payload)) = self.waiting.as_ref().filter(|_| !self.candidates.is_empty()) else { return false };
        let Payload::Fetch { from, rack, is_committed_only, .. } = &**payload else { return false };
        changed.iter().any(|partition| {
            let Ok(index) = search_partition(&self.partitions, partition) else { return false };
            let FetchPosition { offset, last_read } = from.positions[index];
            !self.found_nothing
                || diverging(partition, last_read, replicas).is_some()
                || read_partition(partition, offset, rack.as_ref(), *is_committed_only, 1, replicas, cx).is_some()
        })
    }

    /// Completes the fetch if enough data is available. A fetch with no data waits without a timer, because an empty
    /// response followed by the same request would change nothing. It stands for a series of fetches, each of
    /// `fetch.max.wait.ms`. If the last of them has ended, its empty response is sent now.
    fn try_complete(&mut self, replicas: &Replicas, uplink: &mut Throttle, cx: &Context, outbox: &mut Outbox) {
        let Some((message, payload)) = &self.waiting else { return };
        let Payload::Fetch { limits, sender, .. } = &**payload else { panic!("only Fetch requests wait here") };
        let found = read(payload, &mut self.candidates, replicas, cx);
        self.found_nothing = found.is_empty();
        if found.is_empty() {
            return;
        }
        let sizes = found.iter().flat_map(|fetched| &fetched.batches).map(|batch| u64::from(batch.size_bytes));
        let is_urgent = |part: &FetchedPartition| {
            part.error.is_some() || part.diverging.is_some() || part.preferred_read_replica.is_some()
        };
        let now = outbox.now();
        let wait_end = |at: Time| ShareFetch::wait_end(self.since, limits.wait_max, at.max(self.since));
        let has_ended = self.since + limits.wait_max < now
            && outbox.fetch_abandoned_at(Target::Consumer(*sender), message).is_some_and(|at| wait_end(at) < now);
        if has_ended || sizes.sum::<u64>() >= u64::from(limits.bytes_min) || found.iter().any(is_urgent) {
            respond(message, payload, if has_ended { Vec::new() } else { found }, uplink, outbox);
            self.waiting = None;
        } else {
            outbox.wake(cx.target(), wait_end(now), Timer::FetchExpired { request: self.request });
        }
    }
}

/// Reads the candidates, and removes those that are quiet.
fn read(payload: &Payload, candidates: &mut Vec<u32>, replicas: &Replicas, cx: &Context) -> Vec<FetchedPartition> {
    let Payload::Fetch { from, rack, limits, is_committed_only, .. } = payload else {
        panic!("only Fetch requests are read for")
    };
    let mut found = Vec::new();
    let mut bytes_left = limits.bytes_max;
    candidates.retain(|index| {
        let partition = &from.partitions[*index as usize];
        let FetchPosition { offset, last_read } = from.positions[*index as usize];
        let bytes_max = limits.partition_bytes_max.min(bytes_left);
        let read = diverging(partition, last_read, replicas)
            .or_else(|| read_partition(partition, offset, rack.as_ref(), *is_committed_only, bytes_max, replicas, cx));
        let Some(fetched) = read else { return !is_quiet(partition, offset, rack.as_ref(), replicas, cx) };
        bytes_left = bytes_left.saturating_sub(fetched.batches.iter().map(|batch| batch.size_bytes).sum());
        found.push(fetched);
        true
    });
    found
}

/// Whether the consumer has reached a leader's high watermark, and cannot be sent to a follower.
fn is_quiet(partition: &TopicPartition, offset: u64, rack: Option<&Name>, replicas: &Replicas, cx: &Context) -> bool {
    let is_caught_up = |replica: &Rc<Replica>| replica.leadership().is_some() && offset >= replica.log.high_watermark;
    other_rack(rack, cx).is_none() && replicas.get(partition).is_some_and(is_caught_up)
}

/// The consumer's rack, if this broker looks for a follower there.
fn other_rack<'a>(rack: Option<&'a Name>, cx: &Context) -> Option<&'a Name> {
    rack.filter(|rack| cx.config.is_rack_aware && cx.rack.as_ref() != Some(*rack))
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
    let rack = other_rack(rack, cx)?;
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
    let mut batches: Vec<BatchView> = Vec::with_capacity(found.iter().map(|part| part.batches.len()).sum());
    for part in &found {
        batches.extend(part.batches.iter().map(|batch| batch.view(&part.partition)));
    }
    let bytes = batches.iter().map(|batch| u64::from(batch.size_bytes)).sum();
    let error = found.iter().find_map(|part| part.error.clone());
    let is_notable = !found.is_empty();
    let response = Payload::FetchResponse { request: message.id, partitions: found };
    let mut outgoing = OutgoingMessage::response(message, Target::Consumer(*sender), response, is_notable);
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

#[cfg(test)]
mod tests {
    use super::{ConsumerFetches, TopicPartition};

    #[test]
    fn only_writes_to_requested_topics_visit_the_fetches() {
        let partitions = ["__consumer_offsets", "orders", "payments"]
            .map(|topic| TopicPartition { topic: topic.into(), partition: 0 });
        let visited = |fetches: &ConsumerFetches| partitions.each_ref().map(|partition| fetches.may_read(partition));
        let mut fetches = ConsumerFetches::default();
        fetches.add_topics(&partitions[1..2]);
        let checkpoint = fetches.clone();
        fetches.add_topics(&partitions[..1]);
        assert_eq!(visited(&checkpoint), [false, true, false]);
        assert_eq!(visited(&fetches), [true, true, false]);
    }
}
