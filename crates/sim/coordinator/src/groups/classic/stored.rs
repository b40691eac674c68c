//! Records and snapshots of a classic group, and its loading and unloading.
//!
//! Follows `GroupMetadataValue`, `GroupMetadataManager.onLoaded` and `onUnloaded` of Kafka 4.3.1.

use std::rc::Rc;

use protocol::error::KafkaError;
use protocol::group::{GroupState, GroupType};
use protocol::ids::Name;
use protocol::message::group::Subscription;
use protocol::record::internal::{ClassicGroupValue, ClassicMemberValue, GroupRecord};
use protocol::snapshot::{GroupMemberSnapshot, GroupSnapshot};
use protocol::time::Time;

use super::joining::respond_to_join;
use super::member::Member;
use super::requests::respond_to_sync;
use super::{CONSUMER, ClassicGroup};
use crate::groups::effects::{Effects, GroupContext};

/// Simplified: every group member reports 127.0.0.1 as its host.
pub(crate) const HOST: &str = "/127.0.0.1";

impl ClassicGroup {
    /// The group's metadata record. It has no protocol until a member has joined.
    pub(super) fn record(&self) -> GroupRecord {
        let value = ClassicGroupValue {
            protocol_type: self.protocol_type.clone().unwrap_or_else(|| "".into()),
            generation: self.generation,
            protocol: self.protocol.clone(),
            leader: self.leader.clone(),
            members: self.members.iter().map(|member| self.stored_member(member)).collect(),
        };
        // During the first join phase, the group is stored as empty and without a protocol.
        let value = if self.generation == 0 {
            ClassicGroupValue { protocol_type: "".into(), leader: None, members: Vec::new(), ..value }
        } else {
            value
        };
        GroupRecord::Classic { group: Rc::clone(&self.name), value: Some(Rc::new(value)) }
    }

    fn stored_member(&self, member: &Member) -> ClassicMemberValue {
        let metadata = self.protocol.as_ref().and_then(|protocol| member.subscription(protocol));
        ClassicMemberValue {
            member: Rc::clone(&member.id),
            instance: member.instance.clone(),
            client: Rc::clone(&member.client),
            host: HOST.into(),
            session_timeout: member.session_timeout,
            rebalance_timeout: member.rebalance_timeout,
            topics: metadata.map_or(Vec::new(), |metadata| metadata.topics.clone()),
            owned: metadata.map_or(Vec::new(), |metadata| metadata.owned.clone()),
            assigned: member.assigned.to_vec(),
        }
    }

    /// Restores a group from its record.
    pub fn restore(name: &Name, value: &ClassicGroupValue, written: Time) -> ClassicGroup {
        let some = |text: &Name| Some(Rc::clone(text)).filter(|text| !text.is_empty());
        let member = |stored: &ClassicMemberValue| {
            let subscription = Subscription {
                topics: stored.topics.clone(),
                owned: stored.owned.clone(),
                generation: -1,
                ..Subscription::default()
            };
            let protocol = value.protocol.clone().unwrap_or_else(|| "".into());
            Rc::new(Member {
                id: Rc::clone(&stored.member),
                instance: stored.instance.clone(),
                client: Rc::clone(&stored.client),
                session_timeout: stored.session_timeout,
                rebalance_timeout: stored.rebalance_timeout,
                // The log only has the subscription for the selected protocol.
                protocols: vec![(protocol, Rc::new(subscription))],
                assigned: stored.assigned.as_slice().into(),
                is_new: false,
                joining: None,
                syncing: None,
                session_ends: None,
            })
        };
        let members: Vec<_> = value.members.iter().map(member).collect();
        let mut group = ClassicGroup {
            state: if members.is_empty() { GroupState::Empty } else { GroupState::Stable },
            protocol_type: some(&value.protocol_type),
            generation: value.generation,
            protocol: value.protocol.clone(),
            leader: value.leader.clone(),
            members,
            ..ClassicGroup::empty(Rc::clone(name), written)
        };
        group.subscribed = group.subscribed_topics();
        group
    }

    /// Restarts all sessions after the log has been loaded.
    pub fn loaded(&mut self, context: &GroupContext, effects: &mut Effects) {
        for member in &mut self.members {
            let member = Rc::make_mut(member);
            member.session_ends = Some(context.now + member.session_timeout);
        }
        if self.members.len() > context.settings.size_max as usize {
            self.prepare_rebalance(context, effects);
        }
    }

    /// Fails pending requests with `NOT_COORDINATOR`.
    pub fn unload(&self, effects: &mut Effects) {
        let elsewhere = || KafkaError::protocol("NOT_COORDINATOR");
        for member in &self.members {
            member
                .joining
                .iter()
                .for_each(|requester| respond_to_join(effects, requester, &member.id, Err(elsewhere())));
            member.syncing.iter().for_each(|requester| respond_to_sync(effects, requester, Err(elsewhere())));
        }
    }

    pub fn tombstones(&self) -> Vec<GroupRecord> {
        vec![GroupRecord::Classic { group: Rc::clone(&self.name), value: None }]
    }

    /// A snapshot of the group. The caller fills in the partition and the coordinator.
    pub fn view(&self) -> GroupSnapshot {
        GroupSnapshot {
            group: Rc::clone(&self.name),
            group_type: GroupType::Classic,
            state: self.state,
            epoch: self.generation,
            assignment_epoch: self.generation,
            assignor: self.protocol.clone().unwrap_or_else(|| "".into()),
            protocol_type: self.protocol_type.clone().unwrap_or_else(|| "".into()),
            leader: self.leader.clone(),
            members: self.in_map_order().into_iter().map(|member| self.member_view(member)).collect(),
            due: self.join.map(|timer| timer.due),
            ..GroupSnapshot::default()
        }
    }

    fn member_view(&self, member: &Member) -> GroupMemberSnapshot {
        let is_consumer = self.protocol_type.as_deref() == Some(CONSUMER);
        let metadata = match &self.protocol {
            Some(protocol) => member.subscription(protocol),
            None => member.protocols.first().map(|(_, metadata)| metadata),
        };
        GroupMemberSnapshot {
            member: Rc::clone(&member.id),
            instance: member.instance.clone(),
            client: Rc::clone(&member.client),
            host: HOST.into(),
            rack: metadata.and_then(|metadata| metadata.rack.clone()),
            epoch: self.generation,
            topics: metadata.filter(|_| is_consumer).map_or(Vec::new(), |metadata| metadata.topics.clone()),
            assigned: member.assigned.to_vec(),
            is_joining: member.joining.is_some(),
            session_ends: member.session_ends,
            ..GroupMemberSnapshot::default()
        }
    }
}
