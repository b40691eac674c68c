//! What every part of a broker may read: its identity, its metadata image and its configs.

use std::rc::Rc;

use config::internal_topics::internal_topic;
use config::view::{ConfigView, StaticConfigs};
use protocol::error::KafkaError;
use protocol::event::Api;
use protocol::ids::{Name, NodeId, Target, TopicPartition};
use protocol::message::{AdminRequest, AppendError, ClusterImage, Payload};
use protocol::time::{Duration, Time};
use runtime::outbox::{Outbox, OutgoingMessage};

use crate::configs::BrokerConfig;
use crate::responses::not_leader;

/// Only `Broker` changes this. The parts get a shared reference.
#[derive(Clone, Debug)]
pub struct Context {
    pub id: u32,
    pub rack: Option<Name>,
    /// The broker's position in the plan.
    pub number: u32,
    pub fixed: Rc<StaticConfigs>,
    pub config: Rc<BrokerConfig>,
    /// The newest metadata image that has reached this broker.
    pub image: Rc<ClusterImage>,
    /// The controller bumps it with every registration.
    pub broker_epoch: u64,
    /// A restarted broker has no epoch, and fetches nothing, until the controller has registered it.
    pub awaits_epoch: bool,
    /// When the process started. Periodic tasks are scheduled relative to this time.
    pub started: Time,
    /// The cluster's `transaction.version`.
    pub transaction_version: u16,
    /// Whether both `group.version` and this broker's configs enable the consumer protocol.
    pub has_consumer_protocol: bool,
    /// Whether `share.version` enables share groups.
    pub has_share_groups: bool,
}

impl Context {
    /// The broker's name in events and messages.
    pub fn node(&self) -> NodeId {
        NodeId::Broker { id: self.id }
    }

    /// The broker's address in the event queue.
    pub fn target(&self) -> Target {
        Target::Broker(self.number)
    }

    /// The effective configs according to the broker's metadata image.
    pub fn view(&self) -> ConfigView<'_> {
        ConfigView { fixed: &self.fixed, image: &self.image, broker: self.id }
    }

    /// The next run after `now` of a periodic task that first runs `delay` after startup.
    pub fn next_on_grid(&self, delay: Duration, interval: Duration, now: Time) -> Time {
        let origin = self.started + delay;
        if now < origin {
            return origin;
        }
        let passed = now.since(origin).0 / interval.0.max(1);
        origin + Duration((passed + 1).saturating_mul(interval.0.max(1)))
    }

    /// The error for a partition that this broker has no replica of.
    pub fn not_hosted(&self, partition: &TopicPartition) -> KafkaError {
        let topic = self.image.topics.get(&partition.topic);
        if topic.is_some_and(|topic| topic.partitions.len() > partition.partition as usize) {
            return not_leader();
        }
        KafkaError::protocol("UNKNOWN_TOPIC_OR_PARTITION")
    }

    /// Names the partition's leader in `NOT_LEADER_OR_FOLLOWER`.
    pub fn with_current_leader(&self, mut failed: AppendError, partition: &TopicPartition) -> AppendError {
        if failed.error.error == "NOT_LEADER_OR_FOLLOWER"
            && let Some(topic) = self.image.topics.get(&partition.topic)
            && let Some(state) = topic.partitions.get(partition.partition as usize)
        {
            failed.current_leader = state.leader.map(|leader| Box::new((leader, state.leader_epoch)));
        }
        failed
    }

    /// Requests the creation of an internal topic.
    pub fn create_internal(&self, topic: &str, outbox: &mut Outbox) {
        let payload = Payload::Admin(AdminRequest::CreateTopic(internal_topic(topic, &self.view())));
        let (to, target) = (NodeId::Controller, Target::Controller);
        outbox.send(OutgoingMessage::request(Api::CreateTopics, self.node(), to, target, payload, true));
    }
}

/// How many partitions an internal topic has; `None` before it exists.
pub fn partition_count(image: &ClusterImage, topic: &str) -> Option<u32> {
    image.topics.get(topic).map(|topic| topic.partitions.len() as u32)
}
