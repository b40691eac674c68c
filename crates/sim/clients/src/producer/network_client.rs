//! The producer's connections and metadata.
//!
//! Follows `NetworkClient` and `ProducerMetadata` of Kafka 4.3.1.

use std::collections::BTreeSet;
use std::rc::Rc;

use config::definitions::Dialect;
use protocol::event::{Api, BatchView, EventKind, MessageView, RefreshReason};
use protocol::ids::{NodeId, Target};
use protocol::message::{ClusterImage, Payload};
use protocol::time::Time;
use runtime::outbox::{Outbox, OutgoingMessage};
use runtime::rng::Stream;

use super::in_flight::InFlightRequests;
use super::plan::ProducerPlan;
use crate::Bootstrap;
use crate::connections::Connections;
use crate::metadata::Metadata;

#[derive(Clone, Debug)]
pub struct NetworkClient {
    plan: Rc<ProducerPlan>,
    number: u32,
    pub metadata: Metadata,
    pub(super) connections: Connections,
    /// Messages with a smaller id were sent on a connection that has since closed.
    connected_since: u64,
    /// An injected fault: the connection closes after the next Produce request.
    breaks_next: bool,
    /// The brokers to which a request without a response was written. The producer assumes that they are still there.
    written_to: BTreeSet<u32>,
}

impl NetworkClient {
    pub fn new(number: u32, plan: &Rc<ProducerPlan>, bootstrap: &Bootstrap, seed: u64) -> NetworkClient {
        let settings = &plan.settings;
        let backoff = settings.reconnect_backoff();
        let mut metadata = Metadata::new(
            settings.metadata_age_max,
            plan.metadata_age,
            settings.metadata_idle_max,
            settings.retry_backoff(),
        );
        metadata.lookup = plan.library.producer.topic_lookup;

        let connections = Connections::new(bootstrap, backoff, Stream::new(seed, "reconnect", &plan.name));
        NetworkClient {
            plan: Rc::clone(plan),
            number,
            metadata,
            connections,
            connected_since: 0,
            breaks_next: false,
            written_to: BTreeSet::new(),
        }
    }

    pub fn node(&self) -> NodeId {
        NodeId::Producer { name: Rc::clone(&self.plan.name) }
    }

    pub fn target(&self) -> Target {
        Target::Producer(self.number)
    }

    /// `NetworkClient.ready`. The Java client drains batches only for a broker that it is connected to, so a refused
    /// connection costs no retry and loses no record with `acks=0`.
    pub fn ready(&mut self, broker: u32, now: Time) -> bool {
        if !self.connections.may_send(broker, now) {
            return false;
        }
        let is_refused = self.plan.dialect == Dialect::Java && self.connections.is_refused(broker);
        if is_refused && !self.connections.is_open(broker) {
            self.connections.broke(broker, now);
            self.metadata.request(RefreshReason::Error);
        }
        !is_refused
    }

    /// Whether a Produce request with `acks=0` fails before it is written. The first write to a dead broker's
    /// connection succeeds. The next one needs a new connection, which is refused.
    pub fn refuses_write(&mut self, broker: u32, now: Time) -> bool {
        if !self.plan.library.producer.retries_refused_writes {
            return false;
        }
        if !self.connections.is_refused(broker) {
            self.written_to.insert(broker);
            return false;
        }
        if self.written_to.remove(&broker) {
            return false;
        }
        self.connections.broke(broker, now);
        true
    }

    /// When the Java sender's `poll` ends if nothing wakes it. It looks for timed-out requests only after a `poll`, so
    /// it can notice one up to `request.timeout.ms` late.
    pub fn poll_end(&self, now: Time) -> Option<Time> {
        (self.plan.dialect == Dialect::Java).then(|| self.request_deadline(now))
    }

    /// Sends a request and returns its id. Only a Produce request has `batches`.
    pub fn send(
        &mut self,
        broker: u32,
        api: Api,
        payload: Payload,
        batches: Vec<BatchView>,
        outbox: &mut Outbox,
    ) -> u64 {
        let (to, target) = (NodeId::Broker { id: broker }, outbox.broker_target(broker));
        let request = OutgoingMessage::request(api, self.node(), to, target, payload, true);
        let id = outbox.send(OutgoingMessage { batches, ..request });
        self.connections.sent(broker);
        if self.metadata.refreshed.is_none() && matches!(api, Api::Metadata | Api::InitProducerId) {
            // A transactional producer has connected to its coordinator by now.
            let is_first = self.plan.dialect == Dialect::Java && self.plan.settings.transactional_id.is_none();
            self.connections.bootstrap_only = is_first.then_some(broker);
        } else {
            self.connections.bootstrap_only.take_if(|only| *only == broker);
        }
        if api == Api::Produce && std::mem::take(&mut self.breaks_next) {
            self.connected_since = id + 1;
        }
        id
    }

    /// When a request that is sent now times out.
    pub fn request_deadline(&self, now: Time) -> Time {
        now + self.plan.settings.answer_timeout
    }

    pub fn break_after_next_produce(&mut self) {
        self.breaks_next = true;
    }

    /// Marks every message sent so far as lost.
    pub fn drop_sent_messages(&mut self, outbox: &mut Outbox) {
        self.connected_since = outbox.next_message_id();
        outbox.hang_up(self.target(), None);
    }

    pub fn has_lost(&self, message: &MessageView) -> bool {
        message.id < self.connected_since
    }

    /// Sends a Metadata request if a refresh is due and a broker is available.
    pub fn refresh_metadata(&mut self, in_flight: &InFlightRequests, outbox: &mut Outbox) {
        let Some((_, reason)) = self.metadata.due().filter(|(at, _)| *at <= outbox.now()) else { return };
        let (load, load_max) = (|broker| in_flight.sent_to(broker).count() as u32, self.plan.settings.in_flight_max);
        let Some(broker) = self.connections.least_loaded(&load, load_max, outbox.now()) else { return };
        let creates =
            if self.plan.settings.creates_topics { self.metadata.to_request(outbox.now()) } else { Vec::new() };
        let payload = Payload::Metadata { creates, sender: self.target() };
        let id = self.send(broker, Api::Metadata, payload, Vec::new(), outbox);
        self.metadata.sent(id, reason, broker, outbox.now(), self.plan.settings.answer_timeout);
    }

    /// Returns false if the response is stale.
    pub fn metadata_response(&mut self, request: u64, image: &Rc<ClusterImage>, outbox: &mut Outbox) -> bool {
        let Some((broker, reason)) = self.metadata.update(request, image, outbox.now()) else { return false };
        self.metadata.cache(image, outbox.now());
        self.connections.responded(broker);
        crate::bootstrap::discover(&mut self.connections.brokers, image);
        let topics =
            self.metadata.topics.iter().map(|(name, topic)| (Rc::clone(name), topic.leaders.len() as u32)).collect();
        outbox.emit_cause(EventKind::MetadataRefreshed { client: self.node(), reason, topics });
        true
    }
}
