//! Snapshots of groups and their members.
//!
//! A group snapshot is the coordinator's state, and a membership snapshot is the client's.

use ordering::Order;
use serde::Serialize;

use super::Snapshot;
use crate::group::{Callback, ClientMemberState, GroupState, GroupType, MemberState};
use crate::ids::{Name, TopicPartition};
use crate::time::Time;

impl Snapshot {
    /// The members of all groups.
    pub fn members(&self) -> impl Iterator<Item = &GroupMemberSnapshot> {
        self.groups.iter().flat_map(|group| &group.members)
    }

    /// Whether a coordinator counts a consumer among its members. A consumer that has been removed may not know it.
    pub fn is_member(&self, consumer: &str) -> bool {
        self.members().any(|member| member.consumer.as_deref() == Some(consumer))
    }

    /// The group's lag (high watermark minus committed offset), summed over the selected partitions. This is the LAG
    /// column of `kafka-consumer-groups.sh`. Returns `None` if none of them has a committed offset.
    pub fn lag(&self, group: &str, is_asked: &dyn Fn(&TopicPartition) -> bool) -> Option<u64> {
        let committed = &self.group_offsets.iter().find(|known| &*known.group == group)?.committed;
        let of = |(partition, offset): &(TopicPartition, u64)| {
            let topic = self.topics.iter().find(|topic| topic.name == partition.topic)?;
            let log = topic.partitions.get(partition.partition as usize)?;
            Some(log.high_watermark.saturating_sub(*offset))
        };
        let lags = committed.iter().filter(|(partition, _)| is_asked(partition)).filter_map(of);
        lags.fold(None, |sum, lag| Some(sum.unwrap_or(0) + lag))
    }
}

/// The coordinator's state for a group.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct GroupSnapshot {
    /// The group id.
    pub group: Name,
    /// The partition of `__consumer_offsets` that stores this group.
    pub partition: u32,
    /// The coordinator's broker id. Null while there is no coordinator.
    pub coordinator: Option<u32>,
    pub group_type: GroupType,
    pub state: GroupState,
    /// The group epoch, or the generation of a classic group.
    pub epoch: i32,
    /// Epoch of the target assignment; the generation of a classic group.
    pub assignment_epoch: i32,
    /// The assignor in use; empty while there is none.
    pub assignor: Name,
    /// Classic protocol: the protocol type, such as `consumer`; empty for a group that has only offsets.
    pub protocol_type: Name,
    /// Classic protocol: the group leader's member id.
    pub leader: Option<Name>,
    /// Members, in the coordinator's order.
    pub members: Vec<GroupMemberSnapshot>,
    /// When the initial rebalance delay or the rebalance timeout expires, if either is running.
    pub due: Option<Time>,
}

/// The coordinator's state for a group member.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct GroupMemberSnapshot {
    /// The member id.
    pub member: Name,
    /// The `group.instance.id` of a static member.
    pub instance: Option<Name>,
    /// The member's `client.id`.
    pub client: Name,
    /// The client's host, such as `/127.0.0.1`.
    pub host: Name,
    /// The consumer's `client.rack`.
    pub rack: Option<Name>,
    /// Whether the member uses the classic protocol in a group that uses the consumer protocol.
    pub is_classic: bool,
    /// The member epoch, or -2 for a static member that has left temporarily. In a classic group, the generation.
    pub epoch: i32,
    /// Consumer protocol: the member's reconciliation state.
    pub state: MemberState,
    /// The subscribed topics.
    pub topics: Vec<Name>,
    /// The subscription's RE2/J pattern, which the broker evaluates.
    pub pattern: Option<Name>,
    /// The partitions assigned to the member.
    pub assigned: Vec<TopicPartition>,
    /// Consumer protocol: the member's target assignment.
    pub target: Vec<TopicPartition>,
    /// Consumer protocol: the partitions pending revocation.
    pub revoking: Vec<TopicPartition>,
    /// Classic protocol: whether the member is waiting for its JoinGroup response.
    pub is_joining: bool,
    /// When the member's session expires unless it sends a heartbeat.
    pub session_ends: Option<Time>,
    /// The name of the consumer that joined with this member id. Null if no consumer of the run matches.
    pub consumer: Option<Name>,
    /// False if that consumer has restarted or has joined again under another id.
    pub is_current: bool,
}

impl GroupMemberSnapshot {
    /// The assignment reported when the group is described. It includes partitions pending revocation (verified on a
    /// running broker).
    pub fn described(&self) -> Vec<TopicPartition> {
        let mut described = [&self.assigned[..], &self.revoking].concat();
        described.order();
        described
    }
}

/// A consumer's client-side group membership.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct MembershipSnapshot {
    /// `group.id`.
    pub group: Name,
    /// True for librdkafka, false for the Java client.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_librdkafka: bool,
    /// `group.protocol`.
    pub protocol: GroupType,
    /// The member id. Empty until one is assigned.
    pub member: Name,
    /// The `group.instance.id` of a static member.
    pub instance: Option<Name>,
    pub state: ClientMemberState,
    /// Generation or member epoch; -1 or 0 before the consumer has joined.
    pub generation: i32,
    /// The owned partitions, as returned by `assignment()`.
    pub owned: Vec<TopicPartition>,
    /// The paused partitions, as returned by `paused()`.
    pub paused: Vec<TopicPartition>,
    /// Owned partitions that cannot be fetched, because they are being revoked or their callback is still running.
    pub held: Vec<TopicPartition>,
    /// The subscribed topics.
    pub topics: Vec<Name>,
    /// The running rebalance callback and its partitions, if any.
    pub callback: Option<(Callback, Vec<TopicPartition>)>,
    /// The number of records fetched but not yet returned by `poll`.
    pub buffered_count: u64,
    /// When the application will finish processing the last poll's records. Null while it is idle.
    pub busy_until: Option<Time>,
    /// When the next heartbeat is due.
    pub heartbeat_due: Option<Time>,
    /// The consumer's last committed offsets, by partition.
    pub committed: Vec<(TopicPartition, u64)>,
    /// The number of consumed records that the group had already processed.
    pub repeated_count: u64,
    pub is_closed: bool,
    /// Its latest member ids whose heartbeats a KafkaJS handler has blocked for longer than a session.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub blocked_members: Vec<Name>,
}
