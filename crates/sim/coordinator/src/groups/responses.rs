//! Error responses to group requests. The groups build their own successful responses.

use std::rc::Rc;

use protocol::error::KafkaError;
use protocol::ids::{Name, Target, TopicPartition};
use protocol::message::{JoinGroupResponse, Payload};

use super::effects::Reply;

/// The group id and the sender of a request.
pub fn group_and_sender(payload: &Payload) -> (Name, Target) {
    let group = match payload {
        Payload::JoinGroup(request) => &request.group,
        Payload::SyncGroup(request) => &request.group,
        Payload::Heartbeat(request) => &request.group,
        Payload::LeaveGroup(request) => &request.group,
        Payload::OffsetCommit(request) => &request.group,
        Payload::OffsetFetch(request) => &request.group,
        Payload::ConsumerGroupHeartbeat(request) => &request.group,
        Payload::DeleteGroup(request) => &request.group,
        Payload::OffsetDelete(request) => &request.group,
        Payload::ShareGroupHeartbeat(request) => &request.group,
        Payload::AlterShareOffsets(request) => &request.group,
        Payload::DeleteShareOffsets(request) => &request.group,
        _ => panic!("the request is not for a group"),
    };
    (Rc::clone(group), payload.sender().expect("requests of groups have a sender"))
}

/// The response to a request that was rejected before it reached its group.
pub fn refused(payload: &Payload, id: u64, error: &KafkaError) -> Payload {
    let error = error.clone();
    let request_id = id;
    match payload {
        Payload::JoinGroup(request) => Payload::JoinGroupResponse(JoinGroupResponse {
            request: request_id,
            member: Rc::clone(&request.member),
            result: Err(error),
        }),
        Payload::SyncGroup(_) => Payload::SyncGroupResponse { request: id, result: Err(error) },
        Payload::Heartbeat(_) => Payload::HeartbeatResponse { request: id, result: Err(error) },
        Payload::LeaveGroup(_) => Payload::LeaveGroupResponse { request: id, result: Err(error) },
        Payload::OffsetCommit(request) => {
            let all = request.offsets.iter().map(|(partition, _)| partition);
            Payload::OffsetCommitResponse { request: id, results: all_failed(all, &error) }
        }
        Payload::OffsetFetch(_) => {
            Payload::OffsetFetchResponse { request: id, result: Err(error), leader_epochs: Default::default() }
        }
        Payload::ConsumerGroupHeartbeat(_) => {
            Payload::ConsumerGroupHeartbeatResponse { request: id, result: Err(error) }
        }
        Payload::DeleteGroup(_) => Payload::DeleteGroupResponse { request: id, result: Err(error) },
        Payload::OffsetDelete(_) => Payload::OffsetDeleteResponse { request: id, result: Err(error) },
        Payload::ShareGroupHeartbeat(_) => Payload::ShareGroupHeartbeatResponse { request: id, result: Err(error) },
        Payload::AlterShareOffsets(_) | Payload::DeleteShareOffsets(_) => {
            Payload::ShareOffsetsResponse { request: id, result: Err(error) }
        }
        _ => panic!("the request is not for a group"),
    }
}

/// Turns a response into an error because its records could not be written. Existing errors are kept.
pub fn failed(reply: Reply, error: &KafkaError) -> Reply {
    let Reply { requester, payload, error: before } = reply;
    let payload = match payload {
        Payload::JoinGroupResponse(response) => {
            let result = response.result.and_then(|_| Err(error.clone()));
            Payload::JoinGroupResponse(JoinGroupResponse { result, ..response })
        }
        Payload::SyncGroupResponse { request, result } => {
            Payload::SyncGroupResponse { request, result: result.and_then(|_| Err(error.clone())) }
        }
        Payload::HeartbeatResponse { request, result } => {
            Payload::HeartbeatResponse { request, result: result.and_then(|()| Err(error.clone())) }
        }
        Payload::LeaveGroupResponse { request, result } => {
            Payload::LeaveGroupResponse { request, result: result.and_then(|_| Err(error.clone())) }
        }
        Payload::OffsetCommitResponse { request, results } => {
            let results = results.into_iter().map(|(partition, result)| (partition, failing(result, error)));
            Payload::OffsetCommitResponse { request, results: results.collect() }
        }
        Payload::ConsumerGroupHeartbeatResponse { request, result } => {
            Payload::ConsumerGroupHeartbeatResponse { request, result: result.and_then(|_| Err(error.clone())) }
        }
        Payload::ShareGroupHeartbeatResponse { request, result } => {
            Payload::ShareGroupHeartbeatResponse { request, result: result.and_then(|_| Err(error.clone())) }
        }
        Payload::ShareOffsetsResponse { request, result } => {
            Payload::ShareOffsetsResponse { request, result: result.and_then(|_| Err(error.clone())) }
        }
        Payload::DeleteGroupResponse { request, result } => {
            Payload::DeleteGroupResponse { request, result: failing(result, error) }
        }
        Payload::OffsetDeleteResponse { request, result } => {
            Payload::OffsetDeleteResponse { request, result: result.and_then(|_| Err(error.clone())) }
        }
        other => other,
    };
    Reply { requester, payload, error: before.or_else(|| Some(error.clone())) }
}

fn failing(result: Result<(), KafkaError>, error: &KafkaError) -> Result<(), KafkaError> {
    result.and_then(|()| Err(error.clone()))
}

fn all_failed<'a>(
    partitions: impl Iterator<Item = &'a TopicPartition>,
    error: &KafkaError,
) -> Vec<(TopicPartition, Result<(), KafkaError>)> {
    partitions.map(|partition| (partition.clone(), Err(error.clone()))).collect()
}
