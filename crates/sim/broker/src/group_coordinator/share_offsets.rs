//! Initializes, alters and deletes a share group's start offsets through the share coordinators.
//!
//! Follows `GroupCoordinatorService.alterShareGroupOffsets` and `deleteShareGroupOffsets` of Kafka 4.3.1. Offsets can
//! be changed only while the group has no members.

use std::collections::BTreeSet;
use std::rc::Rc;

use coordinator::groups::group::{Group, Slot, group_mut};
use coordinator::groups::share::ShareGroup;
use coordinator::requester::Requester;
use ordering::Order;
use protocol::error::KafkaError;
use protocol::event::EventKind;
use protocol::group::GroupState;
use protocol::ids::{Name, TopicPartition};
use protocol::message::{ClusterImage, PartitionResults, Payload};
use protocol::record::internal::ShareKey;
use protocol::share::ShareEvent;
use replication::context::Context;
use replication::replica_manager::ReplicaManager;
use replication::responses::send_response;
use runtime::outbox::Outbox;

use super::{GroupCoordinator, Place, group_partition};
use crate::persister::{CallFor, Persister};

/// A request that is waiting for share coordinators.
#[derive(Clone, Debug)]
pub(super) struct Changing {
    requester: Requester,
    group: Name,
    /// Deletes the state instead of setting the start offset.
    is_deletion: bool,
    left: BTreeSet<TopicPartition>,
    results: PartitionResults,
}

/// Checks that the group's offsets can be changed.
fn changeable(slot: Option<&Group>, name: &str) -> Result<(), KafkaError> {
    let not_found = |text| Err(KafkaError::new("GROUP_ID_NOT_FOUND", "GroupIdNotFoundException", text));
    match slot {
        None => not_found(format!("Group {name} not found.")),
        Some(Group::Share(group)) if group.state() == GroupState::Empty => Ok(()),
        Some(Group::Share(_)) => Err(KafkaError::protocol("NON_EMPTY_GROUP")),
        Some(_) => not_found(format!("Group {name} is not a share group.")),
    }
}

impl GroupCoordinator {
    /// Handles AlterShareGroupOffsets, which creates a missing group, and DeleteShareGroupOffsets.
    pub(super) fn change_share_offsets(
        &mut self,
        requester: Requester,
        payload: &Payload,
        replicas: &mut ReplicaManager,
        persister: &mut Persister,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let request = requester.message.id;
        let (group, is_deletion) = match payload {
            Payload::AlterShareOffsets(alter) => (Rc::clone(&alter.group), false),
            Payload::DeleteShareOffsets(delete) => (Rc::clone(&delete.group), true),
            _ => panic!("the request changes no offsets of share groups"),
        };
        let partition = group_partition(&group, cx);
        if !is_deletion {
            let place = Place { partition, group: Rc::clone(&group) };
            self.change_group(&place, replicas, persister, cx, outbox, |slot: &mut Slot, _, _, _| {
                slot.get_or_insert_with(|| Rc::new(Group::Share(ShareGroup::new(Rc::clone(&group)))));
            });
        }
        let known = self.partitions.get(&partition).and_then(|own| own.groups.get(&group));
        if let Err(error) = changeable(known.map(|group| &**group), &group) {
            let payload = Payload::ShareOffsetsResponse { request, result: Err(error.clone()) };
            return send_response(&requester, payload, Some(error), outbox);
        }
        let share = match known.map(|group| &**group) {
            Some(Group::Share(share)) => share.clone(),
            _ => unreachable!("it was just found to be one"),
        };
        let (calls, results) = match payload {
            Payload::AlterShareOffsets(alter) => alterations(&share, &alter.offsets, request, cx),
            Payload::DeleteShareOffsets(delete) => deletions(&share, &delete.topics, &cx.image, request),
            _ => unreachable!("it was looked at above"),
        };
        let left = ordering::set(calls.iter().map(|(partition, _)| partition.clone()));
        let changing = Changing { requester, group: Rc::clone(&group), is_deletion, left, results };
        self.changing.insert(request, changing);
        for (partition, call) in calls {
            persister.call_share_coordinator(ShareKey { group: Rc::clone(&group), partition }, call, cx, outbox);
        }
        self.respond_with_share_offsets(request, replicas, persister, cx, outbox);
    }

    /// Records a share coordinator's result for one partition of a request.
    pub fn share_offset_changed(
        &mut self,
        (request, key): (u64, &ShareKey),
        result: Result<(), KafkaError>,
        replicas: &mut ReplicaManager,
        persister: &mut Persister,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let Some(changing) = self.changing.get_mut(&request) else { return };
        changing.left.remove(&key.partition);
        changing.results.push((key.partition.clone(), result));
        self.respond_with_share_offsets(request, replicas, persister, cx, outbox);
    }

    /// Once all share coordinators have responded, updates the initialized partitions and responds.
    fn respond_with_share_offsets(
        &mut self,
        request: u64,
        replicas: &mut ReplicaManager,
        persister: &mut Persister,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let Some(changing) = self.changing.remove(&request) else { return };
        if !changing.left.is_empty() {
            self.changing.insert(request, changing);
            return;
        }
        let Changing { requester, group, is_deletion, mut results, .. } = changing;
        results.order_by(|one, other| one.0.cmp(&other.0));
        let done: Vec<TopicPartition> =
            results.iter().filter(|(_, result)| result.is_ok()).map(|(partition, _)| partition.clone()).collect();
        let place = Place { partition: group_partition(&group, cx), group };
        let error = results.iter().find_map(|(_, result)| result.as_ref().err().cloned());
        let payload = Payload::ShareOffsetsResponse { request, result: Ok(results) };
        self.change_group(&place, replicas, persister, cx, outbox, |slot: &mut Slot, _, _, effects| {
            if let Some(Group::Share(group)) = group_mut(slot) {
                let before = group.initialized.clone();
                match is_deletion {
                    true => group.initialized.retain(|partition| !done.contains(partition)),
                    false => group.initialized.extend(done),
                }
                if group.initialized != before {
                    group.write_initialized(effects);
                }
            }
            effects.respond(requester, payload, error);
        });
    }

    /// Handles the result of initializing a share partition.
    pub fn share_partition_initialized(
        &mut self,
        key: &ShareKey,
        is_taken: bool,
        replicas: &mut ReplicaManager,
        persister: &mut Persister,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let (broker, group) = (cx.id, Rc::clone(&key.group));
        let place = Place { partition: group_partition(&group, cx), group: Rc::clone(&group) };
        let mut taken = None;
        self.change_group(&place, replicas, persister, cx, outbox, |slot: &mut Slot, _, _, effects| {
            if let Some(Group::Share(group)) = group_mut(slot) {
                taken = group.take_initialized(&key.partition, is_taken, effects);
            }
        });
        if let Some(partitions) = taken {
            let event = ShareEvent::SharePartitionsInitialized { broker, group, partitions };
            outbox.emit(EventKind::Share(event));
        }
    }

    /// Share partitions that groups of this coordinator may use.
    pub fn initialized_share_partitions(&self) -> Vec<ShareKey> {
        let groups = self.partitions.values().flat_map(|own| own.groups.values());
        let keys = groups.filter_map(|group| match &**group {
            Group::Share(group) => Some(group),
            _ => None,
        });
        let of = |group: &ShareGroup| {
            let name = Rc::clone(group.name());
            let key = |partition: &TopicPartition| ShareKey { group: Rc::clone(&name), partition: partition.clone() };
            group.initialized().iter().map(key).collect::<Vec<_>>()
        };
        keys.flat_map(of).collect()
    }
}

fn alterations(
    group: &ShareGroup,
    offsets: &[(TopicPartition, u64)],
    request: u64,
    cx: &Context,
) -> (Vec<(TopicPartition, CallFor)>, PartitionResults) {
    let (known, unknown): (Vec<_>, Vec<_>) =
        offsets.iter().cloned().partition(|(partition, _)| cx.image.has_partition(partition));
    let call =
        |(partition, start_offset)| (partition, CallFor::Alter { request, state_epoch: group.epoch(), start_offset });
    let refused = |(partition, _)| (partition, Err(KafkaError::protocol("UNKNOWN_TOPIC_OR_PARTITION")));
    (known.into_iter().map(call).collect(), unknown.into_iter().map(refused).collect())
}

/// Asks the share coordinators to initialize a group's partitions.
pub(super) fn initialize_share_partitions(
    group: &Name,
    partitions: Vec<(TopicPartition, i32)>,
    persister: &mut Persister,
    cx: &Context,
    outbox: &mut Outbox,
) {
    for (partition, state_epoch) in partitions {
        let key = ShareKey { group: Rc::clone(group), partition };
        persister.call_share_coordinator(key, CallFor::Initialize { state_epoch }, cx, outbox);
    }
}

/// Deletes the share partition states of a deleted group.
pub(super) fn forget_share_states(
    group: &Name,
    partitions: Vec<TopicPartition>,
    persister: &mut Persister,
    cx: &Context,
    outbox: &mut Outbox,
) {
    for partition in partitions {
        let key = ShareKey { group: Rc::clone(group), partition };
        persister.call_share_coordinator(key, CallFor::Delete { request: None }, cx, outbox);
    }
}

fn deletions(
    group: &ShareGroup,
    topics: &[Name],
    image: &ClusterImage,
    request: u64,
) -> (Vec<(TopicPartition, CallFor)>, PartitionResults) {
    let (mut calls, mut results) = (Vec::new(), Vec::new());
    for topic in topics {
        let own: Vec<_> = group.initialized().iter().filter(|partition| partition.topic == *topic).cloned().collect();
        if own.is_empty() {
            let mut error = KafkaError::protocol("UNKNOWN_TOPIC_OR_PARTITION");
            if image.topics.contains_key(topic) {
                error.message = "There is no offset information to delete.".into();
            }
            results.push((TopicPartition { topic: Rc::clone(topic), partition: 0 }, Err(error)));
        }
        calls.extend(own.into_iter().map(|partition| (partition, CallFor::Delete { request: Some(request) })));
    }
    (calls, results)
}
