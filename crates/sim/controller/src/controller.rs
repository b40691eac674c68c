//! The controller's state, and the routing of its requests and timers.

mod brokers;
mod configs;
mod elections;
mod isr;
mod partitions;
mod reassign;
mod topics;

#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use config::plan::ClusterPlan;
use config::view::{ConfigView, StaticConfigs};
use litemap::LiteMap;
use protocol::command::PartitionOutcome;
use protocol::error::KafkaError;
use protocol::event::{Api, EventKind, MessageView, WarningReason};
use protocol::heap;
use protocol::ids::{Name, NodeId, Target, TopicPartition};
use protocol::message::{AdminRequest, ClusterImage, PartitionImage, Payload};
use protocol::time::{Duration, Time};
use runtime::outbox::{Outbox, OutgoingMessage};
use runtime::queue::Timer;
use runtime::rng::{JavaRandom, Stream};

use brokers::Session;

#[derive(Clone, Debug)]
pub struct Controller {
    image: Rc<ClusterImage>,
    /// The last image sent to the brokers.
    published: Rc<ClusterImage>,
    fixed: Rc<StaticConfigs>,
    /// Whether eligible leader replicas (KIP-966) are on.
    elr: bool,
    /// Whether Kafka 3.9's limits on configs apply.
    is_kafka_3: bool,
    /// The broker whose process is the active controller.
    host: Option<u32>,
    /// Ids and racks, in the order of the plan and then of joining.
    brokers: Rc<[(u32, Option<Name>)]>,
    sessions: LiteMap<u32, Session>,
    next_broker_epoch: u64,
    placement: JavaRandom,
    topic_ids: Stream,
    next_topic: u64,
    /// The coordinator that the scenario chooses for each transactional id or group.
    coordinators: Rc<BTreeMap<Name, u32>>,
    partitions_default: u32,
    replication_default: u32,
    /// Partitions without a leader.
    leaderless: Rc<BTreeSet<TopicPartition>>,
    /// Partitions whose leader is not the preferred replica.
    imbalanced: Rc<BTreeSet<TopicPartition>>,
    /// When this controller became active. Periodic checks are scheduled relative to this time.
    activated: Time,
    /// When the next periodic checks are due, if they are armed.
    preferred_due: Option<Time>,
    unclean_due: Option<Time>,
}

/// The result of an Admin request: a top-level error, or one outcome per requested partition.
type Response = Result<Vec<PartitionOutcome>, KafkaError>;

impl Controller {
    /// The controller of a cluster before anything is registered; the first broker hosts it.
    pub fn new(plan: &ClusterPlan) -> Controller {
        let broker = |broker: &config::plan::BrokerPlan| (broker.id, broker.rack.as_deref().map(Name::from));
        let mut controller = Controller {
            image: Rc::default(),
            published: Rc::default(),
            fixed: Rc::clone(&plan.fixed),
            elr: plan.features.elr,
            is_kafka_3: plan.features.is_kafka_3(),
            host: plan.brokers.first().map(|broker| broker.id),
            brokers: plan.brokers.iter().map(broker).collect(),
            sessions: LiteMap::from_iter(plan.brokers.iter().map(|broker| (broker.id, Session::default()))),
            next_broker_epoch: 0,
            placement: JavaRandom::new(plan.placement),
            topic_ids: Stream::new(plan.seed, "topic id", ""),
            next_topic: 0,
            coordinators: Rc::clone(&plan.coordinators),
            partitions_default: plan.partitions_default,
            replication_default: plan.replication_default,
            leaderless: Rc::default(),
            imbalanced: Rc::default(),
            activated: Time::ZERO,
            preferred_due: None,
            unclean_due: None,
        };
        controller.register_all();
        controller.published = Rc::clone(&controller.image);
        controller
    }

    pub fn image(&self) -> &Rc<ClusterImage> {
        &self.image
    }

    /// The heap bytes not shared with an earlier clone.
    pub fn bytes_beyond(&self, earlier: Option<&Controller>) -> u64 {
        let sessions = heap::list::<(u32, Session)>(self.sessions.len());
        if earlier.is_some_and(|earlier| Rc::ptr_eq(&earlier.image, &self.image)) {
            return sessions;
        }
        let topics = self.image.topics.iter().map(|(name, topic)| {
            let before = earlier.and_then(|earlier| earlier.image.topics.get(name));
            let copied = topic.partitions.unshared(before.map(|before| &before.partitions)).count();
            256 + topic.partitions.len() / 4 + copied * (size_of::<PartitionImage>() + 64)
        });
        let tracked = heap::tree::<TopicPartition>(self.leaderless.len() + self.imbalanced.len());
        2 * sessions + tracked + topics.sum::<usize>() as u64
    }

    /// The broker whose process is the active controller.
    pub fn host(&self) -> Option<u32> {
        self.host
    }

    /// The effective configs of a broker. The default is the active controller's node, or else the first broker.
    pub fn configs(&self, broker: Option<u32>) -> ConfigView<'_> {
        let broker = broker.or(self.host).unwrap_or(self.brokers[0].0);
        ConfigView { fixed: &self.fixed, image: &self.image, broker }
    }

    /// Bootstraps a formatted cluster: creates the scenario's topics and publishes the first image.
    pub fn start(&mut self, plan: &ClusterPlan, outbox: &mut Outbox) {
        for broker in &plan.brokers {
            outbox.emit(EventKind::BrokerRegistered { broker: broker.id });
        }
        for warning in &plan.ignored {
            outbox.warn(NodeId::Controller, WarningReason::Config, &warning.message);
        }
        for topic in &plan.topics {
            let created = self.create_topic(topic, outbox);
            assert!(created.is_ok(), "the plan has tried every topic of the scenario: {created:?}");
        }
        self.send_image(outbox);
        self.arm_checks(outbox);
    }

    pub fn handle(&mut self, message: &MessageView, payload: &Payload, outbox: &mut Outbox) {
        match payload {
            Payload::Admin(request) => self.administer(message, request, outbox),
            Payload::AlterPartition(request) => self.alter_partition(message, request, outbox),
            Payload::ControlledShutdown { broker } => self.controlled_shutdown(message, *broker, outbox),
            _ => panic!("the controller does not handle this {:?} message", message.api),
        }
        self.publish(outbox);
    }

    /// Handles a timer.
    pub fn wake(&mut self, timer: Timer, outbox: &mut Outbox) {
        match timer {
            Timer::Session { broker, generation } => self.session_expired(broker, generation, outbox),
            Timer::Unfence { broker, generation } => self.heartbeat_processed(broker, generation, outbox),
            Timer::PreferredLeaders if self.preferred_due == Some(outbox.now()) => {
                self.preferred_due = None;
                self.balance_leaders(outbox);
            }
            Timer::UncleanElections if self.unclean_due == Some(outbox.now()) => {
                self.unclean_due = None;
                self.elect_unclean_leaders(outbox);
            }
            // Armed by a controller that is no longer active.
            _ => {}
        }
        self.publish(outbox);
    }

    /// Fails over to the controller on `host`, or to none. Metadata is preserved, and broker sessions restart.
    pub fn activate(&mut self, host: Option<u32>, outbox: &mut Outbox) {
        self.host = host;
        self.activated = outbox.now();
        self.preferred_due = None;
        self.unclean_due = None;
        outbox.emit_cause(EventKind::ControllerElected { controller: host });
        self.restart_sessions(outbox);
        self.publish(outbox);
    }

    fn administer(&mut self, message: &MessageView, request: &AdminRequest, outbox: &mut Outbox) {
        let response: Response = match request {
            AdminRequest::CreateTopic(topic) => self.create_topic(topic, outbox).map(|()| Vec::new()),
            AdminRequest::CreatePartitions { topic, partitions, assignment } => {
                self.create_partitions(topic, *partitions, assignment.as_deref(), outbox).map(|()| Vec::new())
            }
            AdminRequest::DeleteTopic { topic } => self.delete_topic(topic, outbox).map(|()| Vec::new()),
            AdminRequest::AlterConfigs { resource, changes } => {
                self.alter_configs(resource, changes, outbox).map(|()| Vec::new())
            }
            AdminRequest::AlterReassignments { changes, allow_factor_change } => {
                Ok(self.alter_reassignments(changes, *allow_factor_change, outbox))
            }
            AdminRequest::ElectLeaders { election, partitions } => {
                Ok(self.elect_leaders(*election, partitions.as_deref(), outbox))
            }
            AdminRequest::DeleteRecords { .. } => panic!("a partition's leader deletes records, not the controller"),
        };
        // Publish first, so that brokers see the change before the client does.
        self.publish(outbox);
        if message.from == NodeId::Admin {
            let (result, partitions) = match response {
                Ok(partitions) => (Ok(()), partitions),
                Err(error) => (Err(error), Vec::new()),
            };
            let error = result.as_ref().err().cloned();
            let payload = Payload::AdminResponse { request: message.id, result, partitions };
            let outgoing = OutgoingMessage::response(message, Target::Admin, payload, true);
            outbox.send(OutgoingMessage { error, ..outgoing });
        }
    }

    /// Sends the image to all brokers if it has changed since the last time.
    fn publish(&mut self, outbox: &mut Outbox) {
        if self.host.is_none() || Rc::ptr_eq(&self.image, &self.published) {
            return;
        }
        Rc::make_mut(&mut self.image).version += 1;
        self.send_image(outbox);
        self.arm_checks(outbox);
    }

    fn send_image(&mut self, outbox: &mut Outbox) {
        self.published = Rc::clone(&self.image);
        for (broker, _) in &*self.brokers {
            self.send_image_to(*broker, outbox);
        }
    }

    fn send_image_to(&self, broker: u32, outbox: &mut Outbox) {
        let payload = Payload::Image(Rc::clone(&self.image));
        let (to, target) = (NodeId::Broker { id: broker }, outbox.broker_target(broker));
        outbox.send(OutgoingMessage::request(Api::Metadata, NodeId::Controller, to, target, payload, false));
    }

    /// The next run of a periodic check.
    fn next_check(&self, every: Duration, now: Time) -> Time {
        let passed = now.since(self.activated).0 / every.0.max(1);
        self.activated + Duration((passed + 1).saturating_mul(every.0.max(1)))
    }
}
