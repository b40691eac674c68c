//! The consumer's network client: connections, metadata, and sending requests.
//!
//! Follows `ConsumerNetworkClient` and `ConsumerMetadata` of Kafka 4.3.1.

use std::collections::{BTreeSet, VecDeque};
use std::rc::Rc;

use litemap::LiteMap;
use protocol::event::{Api, RefreshReason};
use protocol::ids::{Name, NodeId, Target};
use protocol::message::{ClusterImage, Payload};
use protocol::time::{Duration, Time};
use runtime::outbox::{Outbox, OutgoingMessage};
use runtime::rng::Stream;
use runtime::sockets::Channel;

use super::plan::ConsumerPlan;
use crate::Bootstrap;
use crate::alarm::Earliest;
use crate::connections::{
    CONSUMER_IN_FLIGHT_MAX, Connections, NEVER_IDLE, RECONNECT, REQUEST_TIMEOUT, RETRY, consumer_channel,
};
use crate::metadata::Metadata;

/// When a frozen librdkafka consumer resumes, it sometimes fetches before it refreshes its metadata. A value of 4 means
/// that this happens one time in four.
const THAWS_PER_LATE_REFRESH: u64 = 4;

/// The consumer's connections and its view of the cluster.
#[derive(Clone, Debug)]
pub(crate) struct NetworkClient {
    plan: Rc<ConsumerPlan>,
    /// The consumer's index in the simulation. Messages to the consumer use it as their address.
    pub number: u32,
    pub connections: Connections,
    pub metadata: Metadata,
    /// The cluster according to the last Metadata response.
    pub image: Rc<ClusterImage>,
    /// The number of Metadata responses so far.
    pub metadata_version: u64,
    /// The number of Metadata responses to librdkafka's periodic refreshes.
    pub periodic_refreshes: u64,
    /// The random number stream that adds jitter to backoffs.
    pub jitter: Stream,
    /// Responses that wait until a thread polls the network.
    pub inbox: VecDeque<Rc<Payload>>,
    /// For each broker, the id of the Fetch request that the consumer would repeat after an empty response.
    pub long_polls: LiteMap<u32, u64>,
}

impl NetworkClient {
    pub fn new(number: u32, plan: &Rc<ConsumerPlan>, bootstrap: &Bootstrap) -> NetworkClient {
        let age = plan.settings.metadata_age_max;
        let mut metadata = Metadata::new(age, Duration::ZERO, NEVER_IDLE, RETRY);
        metadata.tries_missing = !plan.is_librdkafka();
        NetworkClient {
            plan: Rc::clone(plan),
            number,
            connections: Connections::new(bootstrap, RECONNECT, Stream::new(plan.seed, "reconnect", &plan.name)),
            metadata,
            image: Rc::default(),
            metadata_version: 0,
            periodic_refreshes: 0,
            jitter: Stream::new(plan.seed, "backoff", &plan.name),
            inbox: VecDeque::new(),
            long_polls: LiteMap::default(),
        }
    }

    /// Adds three deadlines to `next`: the metadata refresh, the Metadata request timeout and the next reconnect.
    pub fn add_deadlines(&self, now: Time, next: &mut Earliest) {
        next.add(self.metadata.due().map(|(at, _)| at));
        next.add(self.metadata.pending().map(|(_, deadline)| deadline));
        next.add(self.connections.next_attempt(now));
    }

    /// Returns the broker whose Metadata response is overdue, if any.
    pub fn timed_out(&self, now: Time) -> Option<u32> {
        self.metadata.pending().filter(|(_, deadline)| *deadline <= now).map(|(broker, _)| broker)
    }

    /// Handles a broken connection to a broker, after which the metadata may be stale.
    pub fn disconnected(&mut self, broker: u32, now: Time) {
        self.long_polls.remove(&broker);
        self.connections.broke(broker, now);
        self.metadata.lost(broker, now);
        self.metadata.request(RefreshReason::Error);
    }

    /// A topic's partition count, if the topic is in the metadata.
    pub fn partition_count(&self, topic: &Name) -> Option<u32> {
        self.metadata.topics.get(topic).map(|known| known.leaders.len() as u32)
    }

    /// Returns all topics in the last Metadata response, with their partition counts.
    pub fn all_topics(&self) -> LiteMap<Name, u32> {
        let topics = self.image.topics.iter();
        LiteMap::from_iter(topics.map(|(name, topic)| (Rc::clone(name), topic.partitions.len() as u32)))
    }

    /// The retry backoff, with 20% jitter.
    pub fn retry_pause(&mut self, failures: u32) -> Duration {
        self.plan.settings.member.retry_backoff.pause(failures, &mut self.jitter)
    }

    /// Returns the names of the topics in the consumer's metadata.
    pub fn known_topics(&self) -> BTreeSet<Name> {
        ordering::set(self.metadata.topics.iter().map(|(name, _)| Rc::clone(name)))
    }

    /// Requests metadata if it is time to refresh it. `creates` returns the topics that the request may auto-create.
    pub fn refresh_metadata(&mut self, creates: impl FnOnce() -> Vec<Name>, outbox: &mut Outbox) {
        let Some((_, reason)) = self.metadata.due().filter(|(at, _)| *at <= outbox.now()) else { return };
        let Some(broker) = self.choose_broker(outbox.now()) else { return };
        self.send_metadata(broker, Channel::Main, reason, creates(), outbox);
    }

    /// Sometimes delays an overdue metadata refresh when a frozen consumer resumes.
    ///
    /// Simplified: when a frozen librdkafka consumer resumes, the seed decides whether its overdue Metadata request
    /// waits behind a new Fetch request. In the real library, this is a race between two threads.
    pub fn queue_overdue_refresh(&mut self, now: Time) {
        let Some(due) = self.metadata.due_by_age.as_mut().filter(|due| **due <= now) else { return };
        if Stream::new(self.plan.seed, "refresh after a thaw", &self.plan.name).below(THAWS_PER_LATE_REFRESH) == 0 {
            *due = now + self.plan.settings.limits.wait_max;
        }
    }

    /// Requests metadata on the coordinator's connection, without a backoff. Sends nothing if a request is already in
    /// flight, unless the new request may create topics.
    ///
    /// Simplified: a librdkafka group leader waits for a Metadata request that is already in flight, even if it is
    /// queued behind a fetch. The real library sends another request to the coordinator.
    pub fn request_metadata_from(&mut self, broker: Option<u32>, creates: Vec<Name>, outbox: &mut Outbox) {
        match broker {
            _ if self.metadata.pending().is_some() && creates.is_empty() => {}
            Some(broker) => self.send_metadata(broker, Channel::Coordinator, RefreshReason::FirstUse, creates, outbox),
            None => self.metadata.request(RefreshReason::FirstUse),
        }
    }

    /// Applies a Metadata response. In librdkafka, other Metadata requests do not restart the periodic refresh timer.
    ///
    /// Simplified: a librdkafka consumer measures its metadata refresh interval from the response, so one delayed
    /// refresh also delays later refreshes. The real library refreshes at fixed intervals.
    pub fn update_metadata(&mut self, request: u64, image: &ClusterImage, now: Time) -> Option<(u32, RefreshReason)> {
        let timer = self.metadata.due_by_age.filter(|_| self.plan.is_librdkafka());
        let updated = self.metadata.update(request, image, now)?;
        match timer {
            Some(due) if due > now => self.metadata.due_by_age = timer,
            Some(_) => self.periodic_refreshes += 1,
            None => {}
        }
        Some(updated)
    }

    fn send_metadata(
        &mut self,
        broker: u32,
        channel: Channel,
        reason: RefreshReason,
        creates: Vec<Name>,
        outbox: &mut Outbox,
    ) {
        let payload = Payload::Metadata { creates, sender: Target::Consumer(self.number) };
        let request = self.request(Api::Metadata, broker, payload, true, outbox);
        let id = outbox.send(OutgoingMessage { channel, ..request });
        self.metadata.sent(id, reason, broker, outbox.now(), REQUEST_TIMEOUT);
    }

    pub fn send(&mut self, api: Api, broker: u32, payload: Payload, is_notable: bool, outbox: &mut Outbox) -> u64 {
        let mut request = self.request(api, broker, payload, is_notable, outbox);
        request.channel = consumer_channel(api);
        outbox.send(request)
    }

    fn request(
        &mut self,
        api: Api,
        broker: u32,
        payload: Payload,
        is_notable: bool,
        outbox: &Outbox,
    ) -> OutgoingMessage {
        let (to, target) = (NodeId::Broker { id: broker }, outbox.broker_target(broker));
        self.connections.sent(broker);
        OutgoingMessage::request(api, self.plan.node(), to, target, payload, is_notable)
    }

    pub fn target(&self) -> Target {
        Target::Consumer(self.number)
    }

    /// The broker for a Metadata or FindCoordinator request. Only Java prefers a connection without a fetch.
    /// Simplified: a librdkafka consumer always requests metadata from the same broker. The real library prefers
    /// recently used connections. It also avoids a connection with a pending fetch if `fetch.wait.max.ms` is at least a
    /// second.
    pub fn choose_broker(&mut self, now: Time) -> Option<u32> {
        if self.plan.is_librdkafka() {
            return self.connections.choose(now);
        }
        let load = |broker: u32| u32::from(self.long_polls.contains_key(&broker));
        self.connections.least_loaded(&load, CONSUMER_IN_FLIGHT_MAX, now)
    }

    /// Stops resending empty fetches after the time `at`. Brokers for which `is_kept` returns true are not affected.
    pub fn abandon_fetches(&mut self, at: Time, is_kept: impl Fn(u32) -> bool, outbox: &mut Outbox) {
        let client = self.target();
        self.long_polls.retain(|broker, request| {
            let is_kept = is_kept(*broker);
            if !is_kept {
                outbox.abandon_fetch(client, *broker, *request, at);
            }
            is_kept
        });
    }

    /// Marks an in-flight fetch to be sent again if its response is empty. This reverses `abandon_fetches`.
    pub fn repeat_fetch(&mut self, broker: u32, request: u64, outbox: &mut Outbox) {
        if !self.long_polls.contains_key(&broker) {
            self.long_polls.insert(broker, request);
            outbox.resume_fetch(self.target(), broker);
        }
    }

    pub fn replica_racks(&self, topic: &Name, partition: u32) -> Vec<Name> {
        let image = &self.image;
        let replicas = image.topics.get(topic).and_then(|topic| topic.partitions.get(partition as usize));
        let rack = |id: &u32| image.brokers.get(id).and_then(|broker| broker.rack.clone());
        replicas.map(|partition| partition.replicas.iter().filter_map(rack).collect()).unwrap_or_default()
    }
}
