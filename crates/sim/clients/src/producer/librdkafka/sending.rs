//! Builds batches and sends them in Produce requests.
//!
//! Follows `rd_kafka_toppar_producer_serve` and `rd_kafka_msgset_writer` of librdkafka 2.16.0. Each request contains a
//! batch for only one partition. A batch is sent when it is full or its first message has waited for `linger.ms`.

mod actions;
mod responses;

use std::rc::Rc;

use litemap::LiteMap;
use protocol::batch::{BATCH_OVERHEAD, ProducerStamp, stored_size};
use protocol::event::BatchView;
use protocol::ids::TopicPartition;
use protocol::message::{Acks, Produce, ProduceBatch, ProducerIdentity};
use protocol::time::{Duration, Time};
use runtime::outbox::Outbox;
use runtime::rng::Stream;

use super::eos::Eos;
use super::identity::Numbering;
use super::message::{Key, Message, MessageQueue, wire_size_max};
use super::metadata::Query;
use super::network::Network;
use super::reports::Reports;
use super::requests::Requests;
use super::settings::{IDEMPOTENT_IN_FLIGHT_MAX, Settings};
use super::timeouts::ScanTimer;
use super::topics::Topics;
use crate::librdkafka::errors;
use crate::producer::plan::ProducerPlan;

/// The API version of Produce that librdkafka uses.
const PRODUCE_VERSION: u16 = 10;
/// The short timeout that a request gets if its first message has already expired.
const LAST_CHANCE: Duration = Duration::from_millis(100);

/// A Produce request that has not completed.
#[derive(Clone, Debug)]
pub(super) struct InFlight {
    pub key: Key,
    pub broker: u32,
    pub messages: Vec<Message>,
    pub view: BatchView,
    pub stamp: Option<ProducerStamp>,
    /// Whether the request has been sent. If not, it is waiting in the client's output queue for that broker.
    pub is_sent: bool,
    pub deadline: Time,
}

/// Sends Produce requests, keeps their messages until the response arrives, and decides whether to retry.
#[derive(Clone, Debug)]
pub(super) struct Sender {
    plan: Rc<ProducerPlan>,
    settings: Rc<Settings>,
    requests: Requests,
    /// For each broker, the partition at which sending resumes after the in-flight limit was reached.
    turns: LiteMap<u32, Key>,
    jitter: Stream,
}

/// The other parts of the producer that a Produce request and its response affect.
pub(super) struct Context<'a> {
    pub network: &'a mut Network,
    pub query: &'a mut Query,
    pub topics: &'a mut Topics,
    pub eos: &'a mut Eos,
    pub reports: &'a mut Reports,
}

/// The values that stay constant during one pass over the partitions with queued messages.
#[derive(Clone, Copy)]
struct Pass {
    now: Time,
    identity: Option<ProducerIdentity>,
    /// Whether the application is flushing, in which case `linger.ms` is ignored.
    is_flushing: bool,
}

impl Sender {
    pub fn new(plan: &Rc<ProducerPlan>, settings: &Rc<Settings>, seed: u64) -> Sender {
        Sender {
            plan: Rc::clone(plan),
            settings: Rc::clone(settings),
            requests: Requests::default(),
            turns: LiteMap::new(),
            jitter: Stream::new(seed, "backoff", &plan.name),
        }
    }

    pub fn requests(&self) -> &Requests {
        &self.requests
    }

    /// Fails the messages in flight, which may still reach the log.
    pub fn purge_in_flight(&mut self, context: &mut Context, outbox: &mut Outbox) {
        while let Some(request) = self.requests.take_oldest() {
            self.settle(request, Err(errors::plain("_PURGE_INFLIGHT").into()), context, outbox);
        }
    }

    /// Fails the requests that have been built but not sent yet.
    pub fn purge_unsent(&mut self, context: &mut Context, outbox: &mut Outbox) {
        for request in std::mem::take(&mut self.requests.unsent) {
            self.settle(request, Err(errors::plain("_PURGE_QUEUE").into()), context, outbox);
        }
    }

    /// Sends the requests in the output queues, up to the in-flight limit. Without idempotence, these requests can
    /// overtake a batch that has just failed, even with `max.in.flight=1`. If the leader has changed or the partition
    /// is draining, the messages return to the partition's queue instead.
    pub fn serve_output_queues(&mut self, scans: &ScanTimer, context: &mut Context, outbox: &mut Outbox) {
        for request in std::mem::take(&mut self.requests.unsent) {
            let has_id = context.eos.identity.as_ref().is_some_and(|identity| identity.usable().is_some());
            let heeds_drain = has_id && context.eos.may_send(&request.key);
            let is_outdated = context.topics.partition(&request.key).is_none_or(|partition| {
                partition.leader != Some(request.broker) || (heeds_drain && partition.sending_to.is_none())
            });
            if is_outdated {
                self.take_back(request, scans, context, outbox);
            } else {
                self.transmit(request, context, outbox);
            }
        }
    }

    /// Returns an unsent request's messages to their partition's queue. librdkafka's broker thread sets no timer in
    /// this case, so it sleeps until a response arrives or the next timeout scan starts.
    fn take_back(&mut self, request: InFlight, scans: &ScanTimer, context: &mut Context, outbox: &mut Outbox) {
        let (key, broker) = (request.key.clone(), request.broker);
        self.settle(request, Err(errors::plain("_RETRY").into()), context, outbox);
        if self.requests.at(broker) == 0
            && let Some(partition) = context.topics.partition_mut(&key).filter(|it| it.leader == Some(broker))
        {
            partition.queue.hold_until(scans.scan_at(outbox.now() + Duration(1)));
        }
    }

    /// Removes all messages in flight, without delivery reports.
    pub fn take_messages(&mut self) -> impl Iterator<Item = Message> {
        self.requests.take().flat_map(|request| request.messages)
    }

    /// Sends the batches that are ready, until the limit on in-flight requests is reached.
    pub fn send_ready_batches(&mut self, is_flushing: bool, context: &mut Context, outbox: &mut Outbox) {
        if context.eos.errors.fatal().is_some() {
            return;
        }
        let identity = match &context.eos.identity {
            Some(own) => match own.usable() {
                Some(identity) => Some(identity),
                None => return,
            },
            None => None,
        };
        let pass = Pass { now: outbox.now(), identity, is_flushing };
        let mut waiting = self.waiting_keys(pass, context);
        waiting.retain(|(_, key)| context.eos.may_send(key) && renumber(context.topics, key, identity));
        while !waiting.is_empty() {
            waiting.retain(|(leader, key)| self.take_turn(*leader, key, pass, context, outbox));
        }
    }

    /// Builds the next Produce request for a partition, if possible. Returns whether a request was built.
    fn take_turn(&mut self, leader: u32, key: &Key, pass: Pass, context: &mut Context, outbox: &mut Outbox) -> bool {
        if !self.is_ready(context.topics, key, pass) {
            return false;
        }
        // No new batch is created while a Produce or Metadata request waits in the output queue.
        if self.requests.unsent.iter().any(|request| request.broker == leader)
            || self.outstanding(leader, context.query, pass.now) > self.settings.in_flight_max
        {
            self.turns.entry(leader).or_insert_with(|| key.clone());
            return false;
        }
        self.send_batch(leader, key, context, outbox);
        true
    }

    /// Returns the number of unanswered requests to a broker.
    ///
    /// Simplified: only Produce and Metadata requests count toward librdkafka's `max.in.flight`.
    fn outstanding(&self, broker: u32, query: &Query, now: Time) -> u32 {
        self.requests.at(broker) + query.outstanding(broker, now)
    }

    /// Returns the leader and key of each partition that has queued messages and a reachable leader. A broker's
    /// partitions are served round-robin (`rkb_active_toppar_next`).
    ///
    /// Simplified: librdkafka resumes sending at the first partition that it skipped because of the in-flight limit.
    /// The real library advances by one partition each time its broker thread wakes up.
    fn waiting_keys(&mut self, pass: Pass, context: &Context) -> Vec<(u32, Key)> {
        let identity = pass.identity;
        let brokers = &context.network.brokers;
        let mut waiting: Vec<(u32, Key)> = Vec::new();
        for (name, topic) in context.topics.iter() {
            if topic.backlog.is_current && !topic.backlog.leaders.iter().any(|leader| brokers.is_up(*leader)) {
                continue;
            }
            for (number, first) in topic.firsts() {
                let partition = &topic.partitions()[number as usize];
                // After a leader change or before a retry, wait for in-flight batches to keep the order (`wait_drain`).
                if identity.is_some() && partition.in_flight > 0 && partition.sending_to != partition.leader {
                    continue;
                }
                let is_numbered = partition.numbering.map(|numbering| numbering.identity) == identity;
                // When sending resumes in round-robin order (`turns`), include partitions whose batch is not ready.
                if (!is_numbered || !self.turns.is_empty() || self.has_batch(&partition.queue, first, pass))
                    && let Some(leader) = partition.leader.filter(|leader| brokers.is_up(*leader))
                {
                    waiting.push((leader, (Rc::clone(name), number)));
                }
            }
        }
        for (broker, turn) in std::mem::take(&mut self.turns) {
            let places: Vec<usize> = (0..waiting.len()).filter(|place| waiting[*place].0 == broker).collect();
            let mut own: Vec<Key> = places.iter().map(|place| waiting[*place].1.clone()).collect();
            let earlier = own.partition_point(|key| *key < turn);
            own.rotate_left(earlier);
            places.into_iter().zip(own).for_each(|(place, key)| waiting[place].1 = key);
        }
        waiting
    }

    /// Returns whether a partition has a batch that is ready to send (`rd_kafka_msgq_allow_wakeup_at`).
    fn is_ready(&self, topics: &Topics, key: &Key, pass: Pass) -> bool {
        let Some(partition) = topics.partition(key) else {
            return false;
        };
        // The limit of five is meant for requests, but librdkafka compares it with the number of in-flight messages.
        let has_room = pass.identity.is_none() || partition.in_flight < IDEMPOTENT_IN_FLIGHT_MAX;
        has_room && partition.queue.front().is_some_and(|first| self.has_batch(&partition.queue, first, pass))
    }

    #[inline(always)]
    fn has_batch(&self, queue: &MessageQueue, first: &Message, pass: Pass) -> bool {
        if first.not_before > pass.now {
            return false;
        }
        let settings = &self.settings;
        pass.is_flushing
            || first.enqueued + settings.linger <= pass.now
            || queue.len() >= u64::from(settings.batch_records_max)
            || queue.payload_bytes() >= u64::from(settings.batch_size)
    }

    fn send_batch(&mut self, broker: u32, key: &Key, context: &mut Context, outbox: &mut Outbox) {
        let now = outbox.now();
        let Some(partition) = context.topics.partition_mut(key) else { return };
        let (messages, size_bytes) = take_batch(&mut partition.queue, &self.settings, key, now);
        let first = messages.first().map_or(0, |message| message.number);
        let stamp = partition.numbering.map(|numbering| numbering.stamp(first));
        partition.in_flight += messages.len() as u32;
        partition.sending_to = Some(broker);
        let view = BatchView {
            partition: TopicPartition { topic: Rc::clone(&key.0), partition: key.1 },
            records: messages.iter().map(|message| Rc::clone(&message.record)).collect(),
            size_bytes,
            codec: Default::default(),
        };
        // A request times out when its first message expires or after `socket.timeout.ms` (`rd_kafka_ProduceRequest`).
        let expires = messages.first().and_then(|message| message.expires).unwrap_or(Time::MAX);
        let deadline = context.network.deadline(now).min(if expires > now { expires } else { now + LAST_CHANCE });
        let request = InFlight { key: key.clone(), broker, messages, view, stamp, is_sent: false, deadline };
        self.transmit(request, context, outbox);
    }

    /// Sends a request, or leaves it in the output queue if its broker is at the in-flight limit.
    fn transmit(&mut self, mut request: InFlight, context: &mut Context, outbox: &mut Outbox) {
        if self.outstanding(request.broker, context.query, outbox.now()) >= self.settings.in_flight_max {
            return self.requests.unsent.push(request);
        }
        request.is_sent = true;
        let acks = self.plan.settings.acks;
        let produce = Produce {
            acks,
            batches: vec![ProduceBatch { view: request.view.clone(), stamp: request.stamp }],
            sender: context.network.target(),
            timeout: self.plan.settings.request_timeout,
            transactional_id: self.settings.transactional_id.clone(),
            version: PRODUCE_VERSION,
        };
        let id = context.network.produce(request.broker, produce, request.view.clone(), outbox);
        if acks == Acks::None {
            self.settle(request, Ok(None), context, outbox);
        } else {
            self.requests.insert(id, request);
        }
    }
}

/// Restarts a partition's sequences for a new producer id or epoch. Returns false while older requests are in
/// flight.
fn renumber(topics: &mut Topics, key: &Key, identity: Option<ProducerIdentity>) -> bool {
    let Some(identity) = identity else { return true };
    let Some(partition) = topics.partition_mut(key) else { return false };
    if partition.numbering.is_some_and(|numbering| numbering.identity == identity) {
        return true;
    }
    if partition.in_flight > 0 {
        return false;
    }
    let Some(first) = partition.queue.front().map(|message| message.number) else { return false };
    partition.numbering = Some(Numbering { identity, base: first, next_ack: 0, next_error: 0, unacknowledged: first });
    true
}

/// Removes the messages for one batch from the queue, and returns them with the batch's size. The first message is
/// always included. Each further message is added only if its maximum encoded size still fits in the request.
fn take_batch(queue: &mut MessageQueue, settings: &Settings, key: &Key, now: Time) -> (Vec<Message>, u32) {
    let limit = u64::from(settings.batch_size.min(settings.record_size_max));
    let overhead = settings.request_overhead + key.0.len() as u32;
    let mut batch: Vec<Message> = Vec::new();
    let mut size = BATCH_OVERHEAD;
    let end = queue.front().and_then(|message| message.batch_end);
    while let Some(next) = queue.front() {
        let used = u64::from(overhead + size - BATCH_OVERHEAD);
        let is_full = batch.len() as u32 >= settings.batch_records_max || used + wire_size_max(&next.record) > limit;
        if !batch.is_empty() && end.map_or(is_full || next.not_before > now, |end| next.number > end) {
            break;
        }
        let base = batch.first().map_or(next.record.create_time, |first| first.record.create_time);
        size += stored_size(&next.record, batch.len() as u32, next.record.create_time - base);
        batch.extend(queue.pop_front());
    }
    (batch, size)
}
