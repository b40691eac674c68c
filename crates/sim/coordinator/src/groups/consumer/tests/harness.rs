//! A test harness for one group, without a network or a log.

use std::rc::Rc;

use crate::requester::Requester;
use protocol::error::KafkaError;
use protocol::event::{Api, MessageView};
use protocol::group::GroupEvent;
use protocol::ids::{Moment, Name, NodeId, Target, TopicPartition};
use protocol::message::{ClusterImage, ConsumerGroupHeartbeat, MemberHeartbeat, PartitionImage, Payload, TopicImage};
use protocol::record::internal::InternalRecord;
use protocol::time::{Duration, Time};

use crate::groups::classic::assignment_settled;
use crate::groups::consumer::{ConsumerGroup, expire, heartbeat as serve};
use crate::groups::effects::{Effects, GroupConfig, GroupContext, MigrationPolicy};
use crate::groups::group::{Group, Slot};

/// The session timeout of groups here.
pub(super) const SESSION: Duration = Duration::from_secs(45);
/// `max.poll.interval.ms` of members here.
pub(super) const REBALANCE: Duration = Duration::from_secs(300);

pub(super) struct Harness {
    pub slot: Slot,
    pub now: Time,
    pub image: Rc<ClusterImage>,
    pub settings: GroupConfig,
    pub events: Vec<GroupEvent>,
    pub records: Vec<InternalRecord>,
}

impl Harness {
    /// A new group in a cluster with these topics.
    pub fn new(topics: &[(&str, u32)]) -> Harness {
        let mut harness = Harness {
            slot: None,
            now: Time::from_millis(10_000),
            image: Rc::default(),
            settings: settings(),
            events: Vec::new(),
            records: Vec::new(),
        };
        topics.iter().for_each(|(name, partitions)| harness.topic(name, *partitions));
        harness
    }

    /// Creates a topic, or changes its partition count.
    pub fn topic(&mut self, name: &str, partitions: u32) {
        let image = Rc::make_mut(&mut self.image);
        let number = image.topics.len() as u64;
        let known = image.topics.entry(name.into()).or_insert_with(|| {
            Rc::new(TopicImage { number, topic_id: format!("{:A>22}", name).into(), ..TopicImage::default() })
        });
        Rc::make_mut(known).partitions = vec![PartitionImage::default(); partitions as usize].into();
    }

    pub fn later(&mut self, millis: u64) -> &mut Harness {
        self.now = self.now + Duration::from_millis(millis);
        self
    }

    /// Panics unless the group is a consumer group.
    pub fn group(&self) -> &ConsumerGroup {
        match self.slot.as_deref() {
            Some(Group::Consumer(group)) => group,
            _ => panic!("no group of the protocol"),
        }
    }

    /// Sends a heartbeat and returns the response.
    pub fn send(&mut self, request: &ConsumerGroupHeartbeat) -> Result<MemberHeartbeat, KafkaError> {
        let reply = self.act(|slot, context, effects| serve(slot, requester(), request, context, effects));
        let Some(Payload::ConsumerGroupHeartbeatResponse { result, .. }) = reply else { panic!("unexpected response") };
        result
    }

    /// Fires the timers that are due.
    pub fn expire(&mut self) {
        self.act(expire);
    }

    /// Runs an operation on the group and returns the last response.
    pub fn act(&mut self, act: impl FnOnce(&mut Slot, &GroupContext<'_>, &mut Effects)) -> Option<Payload> {
        let context = GroupContext { broker: 1, now: self.now, image: &self.image, settings: &self.settings };
        let mut effects = Effects::default();
        act(&mut self.slot, &context, &mut effects);
        if let Some(assignment) = effects.assignment.take() {
            assignment_settled(&mut self.slot, &assignment, None, &context, &mut effects);
        }
        let reply = effects.replies.pop().or_else(|| effects.at_once.pop());
        self.take(effects);
        reply.map(|reply| reply.payload)
    }

    fn take(&mut self, effects: Effects) {
        self.records.extend(effects.records);
        self.events.extend(effects.events);
    }

    pub fn join(&mut self, member: &str, topics: &[&str]) -> (i32, Option<Vec<String>>) {
        summary(self.send(&joining(member, topics)).expect("it joins"))
    }

    /// Sends a heartbeat without changes.
    pub fn beat(&mut self, member: &str, epoch: i32) -> (i32, Option<Vec<String>>) {
        summary(self.send(&heartbeat(member, epoch)).expect("it is a member"))
    }

    /// Sends a heartbeat that reports the owned partitions.
    pub fn owns(&mut self, member: &str, epoch: i32, owned: &[&str]) -> (i32, Option<Vec<String>>) {
        let owned = Some(partitions(owned));
        summary(self.send(&ConsumerGroupHeartbeat { owned, ..heartbeat(member, epoch) }).expect("it is a member"))
    }

    /// Group epoch, assignment epoch and state.
    pub fn status(&self) -> (i32, i32, &'static str) {
        let group = self.group().view();
        (group.epoch, group.assignment_epoch, group.state.name())
    }

    /// Epoch, state and partitions of a member.
    pub fn member(&self, id: &str) -> (i32, &'static str, Vec<String>) {
        let group = self.group().view();
        let member = group.members.iter().find(|member| *member.member == *id).expect("it is a member");
        (member.epoch, member.state.name(), texts(&member.assigned))
    }
}

pub(crate) fn settings() -> GroupConfig {
    GroupConfig {
        initial_delay: Duration::from_secs(3),
        session_timeouts: (Duration::from_secs(6), Duration::from_secs(1800)),
        size_max: u32::MAX,
        consumer_session_timeout: SESSION,
        consumer_heartbeat_interval: Duration::from_secs(5),
        consumer_size_max: u32::MAX,
        assignment_interval: Duration::from_secs(1),
        regex_refresh_interval: Duration::from_secs(600),
        migration: MigrationPolicy::Bidirectional,
        share_session_timeout: Duration::from_secs(45),
        share_heartbeat_interval: Duration::from_secs(5),
        share_size_max: 200,
        share_assignment_interval: Duration::from_secs(1),
        offsets_retention: Duration::from_secs(604_800),
    }
}

/// A heartbeat with no optional fields.
pub fn heartbeat(member: &str, epoch: i32) -> ConsumerGroupHeartbeat {
    ConsumerGroupHeartbeat {
        group: "g".into(),
        member: member.into(),
        epoch,
        instance: None,
        client_id: "c".into(),
        rack: None,
        rebalance_timeout: None,
        topics: None,
        pattern: None,
        assignor: None,
        owned: None,
        sender: Target::Consumer(0),
    }
}

pub(super) fn joining(member: &str, topics: &[&str]) -> ConsumerGroupHeartbeat {
    ConsumerGroupHeartbeat {
        rebalance_timeout: Some(REBALANCE),
        topics: Some(topics.iter().map(|topic| Name::from(*topic)).collect()),
        owned: Some(Vec::new()),
        ..heartbeat(member, 0)
    }
}

pub(crate) fn requester() -> Requester {
    let at = Moment { time: Time::ZERO, sequence: 0 };
    let message = MessageView {
        id: 1,
        api: Api::ConsumerGroupHeartbeat,
        version: None,
        is_response: false,
        from: NodeId::Consumer { name: "c".into() },
        to: NodeId::Broker { id: 1 },
        sent: at,
        arrives: Time::ZERO,
        batches: Vec::new(),
        is_notable: false,
        error: None,
        end: None,
        markers: Vec::new(),
    };
    Requester { message: Rc::new(message), sender: Target::Consumer(0) }
}

pub(super) fn partitions(names: &[&str]) -> Vec<TopicPartition> {
    let split = |name: &&str| {
        let (topic, partition) = TopicPartition::split(name).expect("a partition");
        TopicPartition { topic: topic.into(), partition }
    };
    names.iter().map(split).collect()
}

pub(crate) fn texts(partitions: &[TopicPartition]) -> Vec<String> {
    partitions.iter().map(|partition| format!("{}-{}", partition.topic, partition.partition)).collect()
}

fn summary(response: MemberHeartbeat) -> (i32, Option<Vec<String>>) {
    (response.epoch, response.assignment.map(|assignment| texts(&assignment)))
}

/// An expected response: the member epoch and the assignment.
pub(super) fn response(epoch: i32, assignment: Option<&[&str]>) -> (i32, Option<Vec<String>>) {
    (epoch, assignment.map(|names| names.iter().map(ToString::to_string).collect()))
}
