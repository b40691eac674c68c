//! The client's topic metadata, and the messages that have no partition yet.
//!
//! Follows `rd_kafka_topic_metadata_update` and `rd_kafka_topic_assign_uas` of librdkafka 2.16.0.

use std::rc::Rc;

use protocol::error::KafkaError;
use protocol::event::{EventKind, RefreshReason};
use protocol::ids::{Name, Target};
use protocol::message::{ClusterImage, Payload};
use protocol::time::{Duration, Time};
use protocol::topic_names::check_name;
use runtime::outbox::{Outbox, OutgoingMessage};

use super::Librdkafka;
use super::backlog::Backlog;
use super::identity::Numbering;
use super::message::{Key, Message, MessageQueue};
use crate::librdkafka::errors;
use crate::producer::partitioning::Sticky;

/// Whether a topic is known to exist.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Existence {
    /// There has been no conclusive response yet.
    Unknown,
    Exists,
    /// It has not appeared within `topic.metadata.propagation.max.ms`.
    Missing,
    /// Its name is invalid.
    Illegal(KafkaError),
}

/// A topic that the application has used.
#[derive(Clone, Debug)]
pub(super) struct Topic {
    pub existence: Existence,
    /// When the application first used it.
    created: Time,
    /// Messages without a partition.
    pub unassigned: MessageQueue,
    partitions: Vec<Partition>,
    pub backlog: Backlog,
    /// Partitions that have a leader.
    pub available: Vec<u32>,
    pub sticky: Option<Sticky>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Partition {
    pub leader: Option<u32>,
    pub queue: MessageQueue,
    /// The number of the last message.
    pub last_number: u64,
    /// Sequences of an idempotent producer.
    pub numbering: Option<Numbering>,
    /// Requests in flight.
    pub in_flight: u32,
    /// The broker that got the last request, unless a request has to be retried since.
    pub sending_to: Option<u32>,
}

/// Schedules Metadata requests.
#[derive(Clone, Debug, Default)]
pub(super) struct Query {
    requested: Option<PendingRequest>,
    wanted: Option<RefreshReason>,
    tries: u32,
    not_before: Time,
    pub refreshed: Option<Time>,
    pub due_by_age: Option<Time>,
    age_at_start: Duration,
}

#[derive(Clone, Copy, Debug)]
struct PendingRequest {
    request: u64,
    broker: u32,
    reason: RefreshReason,
    deadline: Time,
}

impl Query {
    pub fn new(age_at_start: Duration) -> Query {
        Query { age_at_start, ..Query::default() }
    }

    /// Requests a refresh as soon as the backoff allows.
    pub fn want(&mut self, reason: RefreshReason) {
        self.wanted.get_or_insert(reason);
    }

    /// When the next request is due.
    pub fn due(&self) -> Option<(Time, RefreshReason)> {
        if self.requested.is_some() {
            return None;
        }
        let by_age = self.due_by_age.map(|at| (at, RefreshReason::Age));
        self.wanted.map(|reason| (self.not_before, reason)).or(by_age)
    }

    /// The broker and deadline of the request in flight.
    pub fn request_deadlines(&self) -> Option<(u32, Time)> {
        self.requested.map(|requested| (requested.broker, requested.deadline))
    }

    pub fn lost(&mut self, broker: u32) {
        if let Some(requested) = self.requested.take_if(|requested| requested.broker == broker) {
            self.want(requested.reason);
        }
    }
}

impl Topic {
    pub fn new(created: Time) -> Topic {
        Topic {
            existence: Existence::Unknown,
            created,
            unassigned: MessageQueue::default(),
            partitions: Vec::new(),
            backlog: Backlog::default(),
            available: Vec::new(),
            sticky: None,
        }
    }

    /// The first message of each partition that has one.
    pub fn firsts(&self) -> impl Iterator<Item = (u32, &Message)> {
        self.backlog
            .partitions
            .iter()
            .filter_map(|number| Some((number, self.partitions.get(number as usize)?.queue.front()?)))
    }

    pub fn partitions(&self) -> &[Partition] {
        &self.partitions
    }

    pub fn partitions_mut(&mut self) -> &mut Vec<Partition> {
        self.backlog.is_current = false;
        &mut self.partitions
    }

    pub fn update_backlog(&mut self, linger: Duration, now: Time) {
        self.backlog.update(&self.partitions, linger, now);
    }

    fn is_settled(&self) -> bool {
        match self.existence {
            Existence::Unknown => false,
            Existence::Exists => self.partitions.iter().all(|partition| partition.leader.is_some()),
            Existence::Missing | Existence::Illegal(_) => true,
        }
    }
}

impl Librdkafka {
    /// Probes disconnected brokers, and sends a Metadata request if one is due.
    pub(super) fn refresh_metadata(&mut self, outbox: &mut Outbox) {
        let now = outbox.now();
        for broker in self.brokers.to_probe(now) {
            let request = self.send_metadata(broker, outbox);
            self.brokers.probed(broker, request);
            self.probes.insert(request, (broker, now + self.settings.socket_timeout));
        }
        if self.topics.is_empty() {
            return;
        }
        let Some((_, reason)) = self.query.due().filter(|(at, _)| *at <= now) else { return };
        let Some(broker) = self.brokers.choose() else { return };
        let request = self.send_metadata(broker, outbox);
        let deadline = now + self.settings.socket_timeout;
        let query = &mut self.query;
        query.requested = Some(PendingRequest { request, broker, reason, deadline });
        query.wanted = None;
        // The backoff doubles while the metadata stays incomplete, and resets after an idle second.
        if now >= query.not_before + Duration::from_secs(1) {
            query.tries = 0;
        }
        let pause = self.settings.refresh_fast.0 << query.tries.min(10);
        query.not_before = now + Duration(pause.min(self.plan.settings.retry_backoff().longest().0));
        query.tries += 1;
    }

    fn send_metadata(&mut self, broker: u32, outbox: &mut Outbox) -> u64 {
        let topics = self.topics.keys().cloned().collect();
        let payload = Payload::Metadata { creates: topics, sender: Target::Producer(self.number) };
        self.request(protocol::event::Api::Metadata, broker, None, payload, outbox)
    }

    pub(super) fn request(
        &mut self,
        api: protocol::event::Api,
        broker: u32,
        version: Option<u16>,
        payload: Payload,
        outbox: &mut Outbox,
    ) -> u64 {
        let (to, target) = (protocol::ids::NodeId::Broker { id: broker }, outbox.broker_target(broker));
        let outgoing = OutgoingMessage::request(api, self.node(), to, target, payload, true);
        let version = version.or(outgoing.version);
        self.brokers.sent(broker);
        outbox.send(OutgoingMessage { version, ..outgoing })
    }

    pub fn metadata_response(&mut self, request: u64, image: &ClusterImage, outbox: &mut Outbox) {
        let reason = match self.query.requested.take_if(|requested| requested.request == request) {
            Some(requested) => {
                self.brokers.responded(requested.broker);
                requested.reason
            }
            None => match self.probes.remove(&request) {
                Some((broker, _)) => {
                    self.brokers.responded(broker);
                    RefreshReason::Error
                }
                None => return,
            },
        };
        let now = outbox.now();
        self.query.refreshed = Some(now);
        let age = std::mem::take(&mut self.query.age_at_start);
        let interval = self.settings.refresh_interval;
        self.query.due_by_age = interval.map(|interval| now + Duration(interval.0.saturating_sub(age.0)));
        for name in self.topics.keys().cloned().collect::<Vec<_>>() {
            self.update_topic(&name, image, outbox);
        }
        if self.topics.values().any(|topic| !topic.is_settled()) {
            self.query.want(RefreshReason::FirstUse);
        }
        let known = |(name, topic): (&Name, &Topic)| (Rc::clone(name), topic.partitions.len() as u32);
        let exists = |(_, topic): &(&Name, &Topic)| topic.existence == Existence::Exists;
        let topics = self.topics.iter().filter(exists).map(known).collect();
        outbox.emit_cause(EventKind::MetadataRefreshed { client: self.node(), reason, topics });
        self.assign_all(outbox);
        self.run(outbox);
    }

    fn update_topic(&mut self, name: &Name, image: &ClusterImage, outbox: &mut Outbox) {
        let now = outbox.now();
        let topic = self.topics.get_mut(name).expect("it is one of the topics");
        match image.topics.get(name).filter(|found| !found.partitions.is_empty()) {
            Some(found) => {
                topic.existence = Existence::Exists;
                topic.partitions.resize_with(found.partitions.len().max(topic.partitions.len()), Partition::default);
                for (partition, image) in topic.partitions_mut().iter_mut().zip(&found.partitions) {
                    partition.leader = image.leader;
                }
                let leaders = (0..).zip(&topic.partitions);
                let led = leaders.filter(|(_, partition)| partition.leader.is_some());
                topic.available = led.map(|(number, _)| number).collect();
            }
            None => match check_name(name) {
                // The broker returns INVALID_TOPIC_EXCEPTION.
                Err(_) => {
                    let error = errors::plain("TOPIC_EXCEPTION");
                    topic.existence = Existence::Illegal(error.clone());
                    self.lose_topic(name, error, outbox);
                }
                Ok(()) if now < topic.created + self.settings.propagation_max => {}
                Ok(()) => {
                    topic.existence = Existence::Missing;
                    self.lose_topic(name, errors::plain("UNKNOWN_TOPIC_OR_PART"), outbox);
                }
            },
        }
    }

    /// Fails the messages of a missing topic: unassigned ones with `error`, the others with `_UNKNOWN_PARTITION`.
    fn lose_topic(&mut self, name: &Name, error: KafkaError, outbox: &mut Outbox) {
        let topic = self.topics.get_mut(name).expect("it is one of the topics");
        topic.available.clear();
        topic.sticky = None;
        let unassigned = topic.unassigned.take_all();
        let partitions = std::mem::take(topic.partitions_mut());
        self.report_failed(unassigned, None, &error, outbox);
        for (number, mut partition) in (0..).zip(partitions) {
            let key: Key = (Rc::clone(name), number);
            let queued = partition.queue.take_all();
            self.report_failed(queued, Some(&key), &errors::plain("_UNKNOWN_PARTITION"), outbox);
        }
    }

    /// Partitions the messages that were waiting for metadata.
    fn assign_all(&mut self, outbox: &mut Outbox) {
        for name in self.topics.keys().cloned().collect::<Vec<_>>() {
            let topic = self.topics.get_mut(&name).expect("it is one of the topics");
            if topic.existence != Existence::Exists {
                continue;
            }
            for message in topic.unassigned.take_all() {
                if let Err((message, error)) = self.assign(&name, message, outbox) {
                    self.report_failed(vec![message], None, &error, outbox);
                }
            }
        }
    }

    /// Also adds the partition to the backlog, so every enqueue must go through this method.
    pub(super) fn partition_mut(&mut self, key: &Key) -> Option<&mut Partition> {
        let topic = self.topics.get_mut(&key.0)?;
        topic.backlog.partitions.insert(key.1);
        topic.partitions_mut().get_mut(key.1 as usize)
    }

    /// A partition's requests in flight and its sequences. They do not affect the backlog.
    pub(super) fn progress_mut(&mut self, key: &Key) -> Option<(&mut u32, &mut Option<Numbering>)> {
        let partition = self.topics.get_mut(&key.0)?.partitions.get_mut(key.1 as usize)?;
        Some((&mut partition.in_flight, &mut partition.numbering))
    }
}
