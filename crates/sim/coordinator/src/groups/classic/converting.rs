//! Converts between classic groups and consumer groups.
//!
//! Follows `ConsumerGroup.fromClassicGroup` and `ClassicGroup.fromConsumerGroup` of Kafka 4.3.1.
//! `consumer/converting.rs` decides when.
//! Simplified: a member's assignor metadata is lost when its group changes protocol. Until the member rejoins, only its
//! subscription and owned partitions are known.

use std::rc::Rc;

use ordering::Order;
use protocol::error::KafkaError;
use protocol::group::GroupState;
use protocol::ids::{Name, TopicPartition};
use protocol::message::group::Subscription;
use protocol::record::internal::{InternalRecord, MemberValue};
use protocol::time::Duration;

use super::joining::respond_to_join;
use super::member::Member;
use super::requests::respond_to_sync;
use super::{CONSUMER, ClassicGroup};
use crate::groups::classic::HOST;
use crate::groups::effects::{Effects, GroupContext};

impl ClassicGroup {
    pub fn is_empty(&self) -> bool {
        self.members.is_empty()
    }

    pub fn size(&self) -> u32 {
        self.members.len() as u32
    }

    /// Fails all pending JoinGroup and SyncGroup requests with `REBALANCE_IN_PROGRESS`.
    pub fn fail_pending_requests(&self, effects: &mut Effects) {
        let error = || KafkaError::protocol("REBALANCE_IN_PROGRESS");
        for member in self.in_map_order() {
            member.joining.iter().for_each(|requester| respond_to_join(effects, requester, &member.id, Err(error())));
        }
        for member in self.in_map_order() {
            member.syncing.iter().for_each(|requester| respond_to_sync(effects, requester, Err(error())));
        }
    }

    /// The members as consumer group members, with their assigned partitions.
    pub fn upgraded_members(&self) -> Vec<(Name, MemberValue, Vec<TopicPartition>)> {
        self.in_map_order().into_iter().map(|member| self.upgraded_member(member)).collect()
    }

    fn upgraded_member(&self, member: &Member) -> (Name, MemberValue, Vec<TopicPartition>) {
        let by_protocol = self.protocol.as_ref().and_then(|protocol| member.subscription(protocol));
        let metadata = by_protocol.or_else(|| member.protocols.first().map(|(_, metadata)| metadata));
        let mut topics = metadata.map_or(Vec::new(), |metadata| metadata.topics.clone());
        topics.order();
        topics.dedup();
        let mut assigned = member.assigned.to_vec();
        assigned.order();
        let names = member.protocols.iter().map(|(name, _)| Rc::clone(name)).collect();
        let value = MemberValue {
            instance: member.instance.clone(),
            rack: metadata.and_then(|metadata| metadata.rack.clone()),
            client: Rc::clone(&member.client),
            host: HOST.into(),
            topics,
            pattern: None,
            rebalance_timeout: member.rebalance_timeout,
            assignor: None,
            classic: Some((member.session_timeout, names)),
        };
        (Rc::clone(&member.id), value, assigned)
    }

    /// Converts a consumer group with only classic members into a stable classic group, whose generation is the group
    /// epoch. `before` is the previous state, and `rebalances` is set if the assignment must change.
    pub fn downgraded<'a>(
        name: Name,
        (generation, before): (i32, GroupState),
        members: impl Iterator<Item = (Name, &'a MemberValue, Rc<[TopicPartition]>)>,
        rebalances: bool,
        context: &GroupContext,
        effects: &mut Effects,
    ) -> ClassicGroup {
        let mut group = ClassicGroup::empty(name, context.now);
        group.members = members.map(|(id, value, assigned)| Rc::new(downgraded_member(id, value, assigned))).collect();
        (group.generation, group.protocol_type) = (generation, Some(CONSUMER.into()));
        group.leader = group.in_map_order().first().map(|member| Rc::clone(&member.id));
        group.protocol = group.select_protocol();
        group.subscribed = group.subscribed_topics();
        for member in &mut group.members {
            let member = Rc::make_mut(member);
            member.session_ends = Some(context.now + member.session_timeout);
        }
        effects.records.push(InternalRecord::Group(group.record()));
        group.state = before;
        group.transition(GroupState::Stable, context, effects);
        if rebalances {
            group.prepare_rebalance(context, effects);
        }
        group
    }
}

fn downgraded_member(id: Name, value: &MemberValue, assigned: Rc<[TopicPartition]>) -> Member {
    let metadata = Rc::new(Subscription {
        topics: value.topics.clone(),
        owned: assigned.to_vec(),
        generation: -1,
        rack: value.rack.clone(),
        user_data: None,
    });
    let (session_timeout, names) = value.classic.clone().unwrap_or((Duration::ZERO, Vec::new()));
    Member {
        id,
        instance: value.instance.clone(),
        client: Rc::clone(&value.client),
        session_timeout,
        rebalance_timeout: value.rebalance_timeout,
        protocols: names.into_iter().map(|name| (name, Rc::clone(&metadata))).collect(),
        assigned,
        is_new: false,
        joining: None,
        syncing: None,
        session_ends: None,
    }
}
