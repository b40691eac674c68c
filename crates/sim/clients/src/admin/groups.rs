//! Admin calls to a group coordinator: altering and deleting offsets, removing members, and deleting groups.
//!
//! Follows the handlers of `KafkaAdminClient` in Kafka 4.3.1: each call looks up the coordinator first, and again if it
//! has moved.
//! Simplified: to remove all members of a group, the Admin client sends one request to the coordinator. Kafka's client
//! lists the members first.

use std::rc::Rc;

use protocol::command::{PartitionName, PartitionOutcome};
use protocol::error::KafkaError;
use protocol::event::Api;
use protocol::ids::{Name, Target};
use protocol::message::{
    AlterShareOffsets, CoordinatorKind, DeleteGroup, DeleteShareOffsets, FindCoordinator, LeaveGroup, OffsetCommit,
    OffsetDelete, PartitionResults, Payload,
};
use runtime::outbox::Outbox;

use super::{Admin, CallKind, Sent};
use protocol::ids::TopicPartition;

impl Admin {
    /// Makes a call for a command.
    pub fn group_request(&mut self, requested: GroupAct, command: u64, outbox: &mut Outbox) {
        self.call(CallKind::Group(requested), command, outbox);
    }

    /// Looks up the call's coordinator.
    pub(super) fn advance_group(&mut self, command: u64, outbox: &mut Outbox) {
        let CallKind::Group(requested) = &self.calls[&command].request else { return };
        let key = Rc::clone(group_of(requested));
        let requested = FindCoordinator { kind: CoordinatorKind::Group, key, sender: Target::Admin };
        self.send_to_any(command, Sent::Finding, Api::FindCoordinator, Payload::FindCoordinator(requested), outbox);
    }

    /// Handles a group coordinator's response.
    pub fn group_response(&mut self, response: &Payload, outbox: &mut Outbox) {
        let (request, result) = match response {
            Payload::OffsetCommitResponse { request, results } => (*request, Ok(results.clone())),
            Payload::OffsetDeleteResponse { request, result } => (*request, result.clone()),
            Payload::DeleteGroupResponse { request, result } => (*request, result.clone().map(|()| Vec::new())),
            Payload::LeaveGroupResponse { request, result } => (*request, left(result)),
            Payload::ShareOffsetsResponse { request, result } => (*request, result.clone()),
            _ => panic!("a coordinator does not send this response"),
        };
        let Some((command, sent)) = self.take(request) else { return };
        self.responded(sent);
        let partition_errors = result.iter().flatten().filter_map(|(_, result)| result.as_ref().err());
        if partition_errors.chain(result.as_ref().err()).any(is_retriable) {
            return self.try_later(command, outbox);
        }
        self.calls.remove(&command);
        match result {
            Ok(results) => finish(command, results, outbox),
            Err(error) => outbox.finish(command, Err(error)),
        }
    }
}

/// Finishes a command. It fails if any partition failed.
fn finish(command: u64, results: PartitionResults, outbox: &mut Outbox) {
    let error = results.iter().find_map(|(_, result)| result.as_ref().err().cloned());
    let outcome = |(partition, result): (protocol::ids::TopicPartition, Result<(), KafkaError>)| PartitionOutcome {
        partition: PartitionName { topic: partition.topic.to_string(), partition: partition.partition },
        error: result.err(),
        low_watermark: None,
    };
    let partitions = results.into_iter().map(outcome).collect();
    outbox.finish_partitions(command, error.map_or(Ok(None), Err), partitions);
}

/// The first member that could not be removed fails the call.
fn left(result: &Result<Vec<Result<(), KafkaError>>, KafkaError>) -> Result<PartitionResults, KafkaError> {
    result.clone().and_then(|members| members.into_iter().collect::<Result<Vec<()>, _>>()).map(|_| Vec::new())
}

fn group_of(requested: &GroupAct) -> &Name {
    match requested {
        GroupAct::AlterOffsets { group, .. }
        | GroupAct::DeleteOffsets { group, .. }
        | GroupAct::Delete { group }
        | GroupAct::AlterShareOffsets { group, .. }
        | GroupAct::DeleteShareOffsets { group, .. }
        | GroupAct::RemoveMembers { group, .. } => group,
    }
}

/// The request as it is sent to the coordinator.
pub(super) fn wire(requested: &GroupAct) -> (Api, Payload) {
    let sender = Target::Admin;
    match requested {
        GroupAct::AlterOffsets { group, offsets } => {
            // Commit as a non-member.
            let (group, offsets, member) = (Rc::clone(group), offsets.clone(), "".into());
            let requested = OffsetCommit {
                group,
                generation: -1,
                member,
                instance: None,
                offsets,
                leader_epochs: Default::default(),
                sender,
            };
            (Api::OffsetCommit, Payload::OffsetCommit(requested))
        }
        GroupAct::DeleteOffsets { group, partitions } => {
            let requested = OffsetDelete { group: Rc::clone(group), partitions: partitions.clone(), sender };
            (Api::OffsetDelete, Payload::OffsetDelete(requested))
        }
        GroupAct::AlterShareOffsets { group, offsets } => {
            let requested = AlterShareOffsets { group: Rc::clone(group), offsets: offsets.clone(), sender };
            (Api::AlterShareGroupOffsets, Payload::AlterShareOffsets(requested))
        }
        GroupAct::DeleteShareOffsets { group, topics } => {
            let requested = DeleteShareOffsets { group: Rc::clone(group), topics: topics.clone(), sender };
            (Api::DeleteShareGroupOffsets, Payload::DeleteShareOffsets(requested))
        }
        GroupAct::Delete { group } => {
            (Api::DeleteGroups, Payload::DeleteGroup(DeleteGroup { group: Rc::clone(group), sender }))
        }
        GroupAct::RemoveMembers { group, instances } => {
            let members = instances.iter().map(|instance| ("".into(), Some(Rc::clone(instance)))).collect();
            let reason = "member was removed by an admin".into();
            (Api::LeaveGroup, Payload::LeaveGroup(LeaveGroup { group: Rc::clone(group), members, reason, sender }))
        }
    }
}

/// Errors after which the coordinator is looked up again; a commit also waits for the end of a rebalance.
fn is_retriable(error: &KafkaError) -> bool {
    let names =
        ["NOT_COORDINATOR", "COORDINATOR_NOT_AVAILABLE", "COORDINATOR_LOAD_IN_PROGRESS", "REBALANCE_IN_PROGRESS"];
    names.contains(&error.error.as_str())
}

/// An Admin call to a group coordinator.
#[derive(Clone, Debug)]
pub enum GroupAct {
    AlterOffsets { group: Name, offsets: Vec<(TopicPartition, u64)> },
    DeleteOffsets { group: Name, partitions: Vec<TopicPartition> },
    Delete { group: Name },
    AlterShareOffsets { group: Name, offsets: Vec<(TopicPartition, u64)> },
    DeleteShareOffsets { group: Name, topics: Vec<Name> },
    RemoveMembers { group: Name, instances: Vec<Name> },
}
