//! Initializes a share group's partitions and computes its target assignment.
//!
//! Follows `TargetAssignmentBuilder.ShareTargetAssignmentBuilder` and `subscribedTopicsChangeMap` of Kafka 4.3.1. The
//! assignor itself is in the crate `assignor`.

use std::rc::Rc;

use assignor::java::hash_map_order;
use assignor::{TopicPartition as Place, server};
use litemap::LiteMap;
use ordering::Order;
use protocol::error::KafkaError;
use protocol::group::GroupEvent;
use protocol::ids::{Name, TopicPartition};
use protocol::message::ClusterImage;
use protocol::record::internal::{ShareGroupRecord, TargetValue};

use super::ShareGroup;
use crate::groups::effects::{Effects, GroupContext};
use crate::groups::topics::Topics;

/// The target assignment of each member.
type Targets = Vec<(Name, Rc<[TopicPartition]>)>;

impl ShareGroup {
    fn topics<'a>(&'a self, image: &'a ClusterImage) -> Topics<'a> {
        Topics::of(self.members.values().flat_map(|member| &member.value.topics), image)
    }

    /// The metadata hash of the subscribed topics. A change bumps the group epoch.
    pub(super) fn hash(&self, image: &ClusterImage) -> u64 {
        self.topics(image).hash()
    }

    /// `initializedAssignmentPending`: whether the up-to-date target omits a partition that has since been initialized.
    pub(super) fn has_unassigned(&self, image: &ClusterImage) -> bool {
        let topics = self.topics(image);
        let assigned = ordering::set(self.members.values().flat_map(|member| member.target.iter().cloned()));
        let is_left_out =
            |partition: &TopicPartition| topics.numbers.contains_key(&partition.topic) && !assigned.contains(partition);
        self.assignment_epoch >= self.epoch && self.initialized.iter().any(is_left_out)
    }

    /// Requests the initialization of subscribed partitions that are neither initialized nor in progress.
    pub(super) fn request_initialization(&mut self, context: &GroupContext<'_>, effects: &mut Effects) {
        let mut missing = Vec::new();
        for topic in self.topics(context.image).names {
            let count = context.image.topics[topic].partitions.len() as u32;
            let all = (0..count).map(|partition| TopicPartition { topic: Rc::clone(topic), partition });
            missing.extend(all.filter(|own| !self.initialized.contains(own) && !self.initializing.contains(own)));
        }
        self.initializing.extend(missing.iter().cloned());
        effects.initialize.extend(missing.into_iter().map(|partition| (partition, self.epoch)));
    }

    /// Records the result of an initialization. A failure is retried with the next heartbeat. Once none is pending, the
    /// successful partitions become assignable and are returned.
    pub fn take_initialized(
        &mut self,
        partition: &TopicPartition,
        is_taken: bool,
        effects: &mut Effects,
    ) -> Option<Vec<TopicPartition>> {
        if !self.initializing.remove(partition) {
            return None;
        }
        self.taken.extend(is_taken.then(|| partition.clone()));
        if !self.initializing.is_empty() || self.taken.is_empty() {
            return None;
        }
        let taken = std::mem::take(&mut self.taken);
        self.initialized.extend(taken.iter().cloned());
        self.write_initialized(effects);
        Some(taken)
    }

    /// Drops the partitions of a deleted topic.
    pub fn forget_topic(&mut self, topic: &str, effects: &mut Effects) {
        let before = self.initialized.len();
        self.initialized.retain(|partition| *partition.topic != *topic);
        self.initializing.retain(|partition| *partition.topic != *topic);
        if self.initialized.len() < before {
            self.write_initialized(effects);
        }
    }

    /// Recomputes the target if it is behind the group epoch and the assignment interval has passed.
    pub(super) fn update_target(
        &mut self,
        context: &GroupContext<'_>,
        effects: &mut Effects,
    ) -> Result<(), KafkaError> {
        let interval = context.settings.share_assignment_interval;
        let is_due = self.computed.is_none_or(|computed| context.now >= computed + interval);
        if self.epoch <= self.assignment_epoch || !is_due {
            return Ok(());
        }
        for (id, target) in self.compute(context.image)? {
            let member = self.member_mut(&id);
            let is_known = member.current.epoch != 0 || !member.target.is_empty();
            if is_known && member.target == target {
                continue;
            }
            member.target = Rc::clone(&target);
            self.write(ShareGroupRecord::TargetMember { member: id, value: Some(target) }, effects);
        }
        self.assignment_epoch = self.epoch;
        self.computed = Some(context.now);
        let value = TargetValue { epoch: self.assignment_epoch, computed: self.computed };
        self.write(ShareGroupRecord::Target(Some(value)), effects);
        effects.events.push(GroupEvent::AssignmentMade {
            broker: context.broker,
            group: Rc::clone(&self.name),
            epoch: self.assignment_epoch,
            assignor: assignor::share::SIMPLE.into(),
            assignment: self.members.iter().map(|(id, member)| (Rc::clone(id), member.target.to_vec())).collect(),
            topics: ordering::set(self.members.values().flat_map(|member| &member.value.topics).cloned())
                .into_iter()
                .collect(),
        });
        Ok(())
    }

    fn compute(&self, image: &ClusterImage) -> Result<Targets, KafkaError> {
        let topics = self.topics(image);
        let mut usable: LiteMap<&Name, Vec<u32>> = LiteMap::new();
        for partition in &self.initialized {
            usable.entry(&partition.topic).or_default().push(partition.partition);
        }
        let of = |name: &Name| usable.get(name).map_or(&[][..], Vec::as_slice);
        let described: Vec<server::Topic<'_>> =
            topics.names.iter().map(|name| topics.describe(name, Some(of(name)))).collect();
        // Unlike a consumer group, a share group already holds a new member at this point.
        let ids: Vec<&Name> = self.order.iter().collect();
        let texts: Vec<&str> = ids.iter().map(|id| &***id).collect();
        let order: Vec<&Name> = hash_map_order(&texts).into_iter().map(|place| ids[place as usize]).collect();
        let subscribed = |id: &&Name| -> Vec<u32> {
            let mut numbers: Vec<u32> =
                self.members[*id].value.topics.iter().filter_map(|topic| topics.numbers.get(topic)).copied().collect();
            numbers.order();
            numbers
        };
        let subscriptions: Vec<Vec<u32>> = order.iter().map(subscribed).collect();
        let previous: Vec<Vec<Place>> = order.iter().map(|id| topics.places(&self.members[*id].target)).collect();
        let members: Vec<server::Member<'_>> = (order.iter().zip(&subscriptions).zip(&previous))
            .map(|((id, topics), previous)| server::Member { id, instance_id: None, topics, previous })
            .collect();
        let assigned = assignor::share::assign(&server::Group { topics: &described, members: &members });
        let assigned = assigned.map_err(|error| {
            let text = format!("Failed to compute a new target assignment for epoch {}: {error}", self.epoch);
            KafkaError::new("UNKNOWN_SERVER_ERROR", "UnknownServerException", text)
        })?;
        Ok(order.into_iter().zip(assigned).map(|(id, places)| (Rc::clone(id), topics.partitions(places))).collect())
    }
}
