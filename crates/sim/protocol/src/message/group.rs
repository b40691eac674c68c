//! Group requests: membership, assignments, heartbeats and offsets.
//!
//! Follows the request schemas of Kafka 4.3.1, including generations, member epochs and sizes. Data that Kafka passes
//! between members as opaque bytes is kept in decoded form.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::error::KafkaError;
use crate::ids::{Name, Target, TopicPartition};
use crate::time::Duration;

/// JoinGroup of the classic protocol.
#[derive(Clone, Debug)]
pub struct JoinGroup {
    pub group: Name,
    /// Empty until the coordinator has assigned a member id.
    pub member: Name,
    /// `group.instance.id`.
    pub instance: Option<Name>,
    pub client_id: Name,
    /// `consumer`, or another protocol type.
    pub protocol_type: Name,
    /// Assignor names in order of preference, each with its subscription metadata.
    pub protocols: Vec<(Name, Rc<Subscription>)>,
    pub session_timeout: Duration,
    pub rebalance_timeout: Duration,
    /// Whether a rejoining static leader can skip the assignment (JoinGroup version 9).
    pub can_skip_assignment: bool,
    /// The client's reason for joining.
    pub reason: Name,
    pub sender: Target,
}

/// A classic member's subscription metadata (`ConsumerProtocolSubscription` version 3, and the user data of the sticky
/// assignors).
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Subscription {
    pub topics: Vec<Name>,
    pub owned: Vec<TopicPartition>,
    /// The generation in which `owned` was assigned, or -1.
    pub generation: i32,
    pub rack: Option<Name>,
    /// User data of `sticky`: the previous assignment and its generation. Of `cooperative-sticky`: its generation.
    pub user_data: Option<(Vec<TopicPartition>, Option<i32>)>,
}

/// With `MEMBER_ID_REQUIRED`, `member` is the id to rejoin with.
#[derive(Clone, Debug)]
pub struct JoinGroupResponse {
    pub request: u64,
    pub member: Name,
    pub result: Result<Joined, KafkaError>,
}

/// The body of a successful JoinGroup response.
#[derive(Clone, Debug)]
pub struct Joined {
    pub generation: i32,
    /// The assignor that was chosen.
    pub protocol: Name,
    pub leader: Name,
    /// For the leader only, in the coordinator's order.
    pub members: Vec<JoinedMember>,
    /// Set for a rejoining static leader, which must not compute a new assignment.
    pub skip_assignment: bool,
}

/// An entry of the member list that the group leader receives.
#[derive(Clone, Debug)]
pub struct JoinedMember {
    pub member: Name,
    pub instance: Option<Name>,
    pub subscription: Rc<Subscription>,
}

/// The leader sends the group's assignment, and each member receives its own part.
#[derive(Clone, Debug)]
pub struct SyncGroup {
    pub group: Name,
    pub generation: i32,
    pub member: Name,
    pub instance: Option<Name>,
    pub protocol_type: Name,
    pub protocol: Name,
    /// By member id. Empty unless the sender is the group leader.
    pub assignments: Vec<(Name, Vec<TopicPartition>)>,
    pub sender: Target,
}

/// Heartbeat of the classic protocol.
#[derive(Clone, Debug)]
pub struct Heartbeat {
    pub group: Name,
    pub generation: i32,
    pub member: Name,
    pub instance: Option<Name>,
    pub sender: Target,
}

/// LeaveGroup: members by id, or by instance id with an empty member id.
#[derive(Clone, Debug)]
pub struct LeaveGroup {
    pub group: Name,
    pub members: Vec<(Name, Option<Name>)>,
    pub reason: Name,
    pub sender: Target,
}

#[derive(Clone, Debug)]
pub struct OffsetCommit {
    pub group: Name,
    /// Generation or member epoch; -1 without membership.
    pub generation: i32,
    /// Empty without membership.
    pub member: Name,
    pub instance: Option<Name>,
    pub offsets: Vec<(TopicPartition, u64)>,
    pub leader_epochs: LeaderEpochs,
    pub sender: Target,
}

/// The leader epochs of committed offsets, with which the next owner of a partition detects log truncation (KIP-320).
/// An offset that the application or an operator chose has none.
pub type LeaderEpochs = BTreeMap<TopicPartition, u32>;

#[derive(Clone, Debug)]
pub struct OffsetFetch {
    pub group: Name,
    /// Member id and epoch of a member of the consumer protocol.
    pub member: Option<(Name, i32)>,
    /// `None` means all partitions.
    pub partitions: Option<Vec<TopicPartition>>,
    /// Whether pending transactional offsets cause `UNSTABLE_OFFSET_COMMIT`, so that the consumer retries.
    pub require_stable: bool,
    pub sender: Target,
}

/// The body of an OffsetFetch response: each partition's committed offset, if any, or its error.
pub type FetchedOffsets = Vec<(TopicPartition, Result<Option<u64>, KafkaError>)>;

/// ConsumerGroupHeartbeat (KIP-848). Fields that are unchanged since the last request are `None`.
#[derive(Clone, Debug)]
pub struct ConsumerGroupHeartbeat {
    pub group: Name,
    pub member: Name,
    /// 0 joins, -1 leaves, -2 leaves temporarily (static members).
    pub epoch: i32,
    pub instance: Option<Name>,
    pub client_id: Name,
    pub rack: Option<Name>,
    pub rebalance_timeout: Option<Duration>,
    pub topics: Option<Vec<Name>>,
    /// An RE2/J pattern that the broker evaluates. An empty string clears it.
    pub pattern: Option<Name>,
    /// `group.remote.assignor`.
    pub assignor: Option<Name>,
    pub owned: Option<Vec<TopicPartition>>,
    pub sender: Target,
}

/// The body of a ConsumerGroupHeartbeat or ShareGroupHeartbeat response.
#[derive(Clone, Debug, PartialEq)]
pub struct MemberHeartbeat {
    pub member: Name,
    pub epoch: i32,
    pub interval: Duration,
    /// `None` if the member has already been sent its current assignment.
    pub assignment: Option<Vec<TopicPartition>>,
}

/// DeleteGroups with one group.
#[derive(Clone, Debug)]
pub struct DeleteGroup {
    pub group: Name,
    pub sender: Target,
}

#[derive(Clone, Debug)]
pub struct OffsetDelete {
    pub group: Name,
    pub partitions: Vec<TopicPartition>,
    pub sender: Target,
}
