//! Group records in `__consumer_offsets`, with one variant per key type.
//!
//! A record without a value is a tombstone. `coordinator::groups` writes and reads them.

use std::rc::Rc;

use crate::group::MemberState;
use crate::ids::{Name, TopicPartition};
use crate::time::{Duration, Time};

#[derive(Clone, Debug, PartialEq)]
pub enum GroupRecord {
    /// `GroupMetadataKey`: a classic group.
    Classic { group: Name, value: Option<Rc<ClassicGroupValue>> },
    /// `ConsumerGroupMetadataKey`: the group epoch.
    Consumer { group: Name, value: Option<EpochValue> },
    /// `ConsumerGroupMemberMetadataKey`.
    Member {
        group: Name,
        /// The member's id.
        member: Name,
        value: Option<Rc<MemberValue>>,
    },
    /// `ConsumerGroupTargetAssignmentMetadataKey`: the assignment epoch.
    Target { group: Name, value: Option<TargetValue> },
    /// `ConsumerGroupTargetAssignmentMemberKey`.
    TargetMember {
        group: Name,
        /// The member's id.
        member: Name,
        /// The member's target assignment.
        value: Option<Rc<[TopicPartition]>>,
    },
    /// `ConsumerGroupCurrentMemberAssignmentKey`.
    Current {
        group: Name,
        /// The member's id.
        member: Name,
        value: Option<Rc<CurrentValue>>,
    },
    /// `ConsumerGroupRegularExpressionKey`.
    Regex {
        group: Name,
        pattern: Name,
        /// Topics that match.
        value: Option<Rc<RegexValue>>,
    },
    /// A record of a share group.
    Share { group: Name, record: ShareGroupRecord },
    /// A tombstone for an `OffsetCommitKey`.
    OffsetRemoved { group: Name, partition: TopicPartition },
}

/// A record of a share group; without a value it is a tombstone. The values are those of the consumer protocol.
#[derive(Clone, Debug, PartialEq)]
pub enum ShareGroupRecord {
    /// `ShareGroupMetadataKey`: the group epoch.
    Epoch(Option<EpochValue>),
    /// `ShareGroupMemberMetadataKey`.
    Member {
        /// The member's id.
        member: Name,
        value: Option<Rc<MemberValue>>,
    },
    /// `ShareGroupTargetAssignmentMetadataKey`: the assignment epoch.
    Target(Option<TargetValue>),
    /// `ShareGroupTargetAssignmentMemberKey`.
    TargetMember {
        /// The member's id.
        member: Name,
        /// The member's target assignment.
        value: Option<Rc<[TopicPartition]>>,
    },
    /// `ShareGroupCurrentMemberAssignmentKey`.
    Current {
        /// The member's id.
        member: Name,
        value: Option<Rc<CurrentValue>>,
    },
    /// `ShareGroupStatePartitionMetadataKey`: the partitions whose share state is initialized.
    Initialized(Option<Rc<[TopicPartition]>>),
}

/// `GroupMetadataValue`.
#[derive(Clone, Debug, PartialEq)]
pub struct ClassicGroupValue {
    /// Such as `consumer`; empty for a group that has only offsets.
    pub protocol_type: Name,
    pub generation: i32,
    /// The assignor, if one was chosen.
    pub protocol: Option<Name>,
    /// The group leader's member id.
    pub leader: Option<Name>,
    pub members: Vec<ClassicMemberValue>,
}

/// A member of a classic group.
#[derive(Clone, Debug, PartialEq)]
pub struct ClassicMemberValue {
    /// The member id.
    pub member: Name,
    /// The `group.instance.id` of a static member.
    pub instance: Option<Name>,
    /// The member's `client.id`.
    pub client: Name,
    pub host: Name,
    /// `session.timeout.ms`.
    pub session_timeout: Duration,
    /// `max.poll.interval.ms`.
    pub rebalance_timeout: Duration,
    /// The subscribed topics in the member's metadata for the chosen assignor.
    pub topics: Vec<Name>,
    /// The partitions that the member owned when it joined.
    pub owned: Vec<TopicPartition>,
    /// The partitions assigned to the member.
    pub assigned: Vec<TopicPartition>,
}

/// `ConsumerGroupMemberMetadataValue`.
#[derive(Clone, Debug, PartialEq)]
pub struct MemberValue {
    /// The `group.instance.id` of a static member.
    pub instance: Option<Name>,
    /// The consumer's `client.rack`.
    pub rack: Option<Name>,
    /// The member's `client.id`.
    pub client: Name,
    pub host: Name,
    /// The topics subscribed to by name.
    pub topics: Vec<Name>,
    /// The subscription's RE2/J pattern, which the broker evaluates.
    pub pattern: Option<Name>,
    /// `max.poll.interval.ms`.
    pub rebalance_timeout: Duration,
    /// `group.remote.assignor`.
    pub assignor: Option<Name>,
    /// For a member that uses the classic protocol: its session timeout, and its assignors in order.
    pub classic: Option<(Duration, Vec<Name>)>,
}

/// `ConsumerGroupCurrentMemberAssignmentValue`.
#[derive(Clone, Debug, PartialEq)]
pub struct CurrentValue {
    /// The member's epoch.
    pub epoch: i32,
    pub previous_epoch: i32,
    pub state: MemberState,
    /// The assigned partitions, each with the epoch in which it was assigned.
    pub assigned: Vec<(TopicPartition, i32)>,
    /// The partitions pending revocation.
    pub revoking: Vec<(TopicPartition, i32)>,
}

/// `ConsumerGroupMetadataValue`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EpochValue {
    /// The group epoch.
    pub epoch: i32,
    /// A hash of the subscribed topics' metadata. The group epoch is bumped when it changes.
    pub metadata_hash: u64,
}

/// `ConsumerGroupTargetAssignmentMetadataValue`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TargetValue {
    /// The assignment epoch.
    pub epoch: i32,
    /// When the assignment was computed, if it has been.
    pub computed: Option<Time>,
}

/// `ConsumerGroupRegularExpressionValue`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RegexValue {
    /// Topics that match, by name.
    pub topics: Vec<Name>,
    /// The number of topics that had been created when the pattern was resolved.
    pub version: u64,
    /// When the pattern was resolved.
    pub resolved: Time,
}

impl ShareGroupRecord {
    /// The tombstones for all of a member's records.
    pub fn tombstones_of(member: &Name) -> [ShareGroupRecord; 3] {
        [
            ShareGroupRecord::Current { member: Name::clone(member), value: None },
            ShareGroupRecord::TargetMember { member: Name::clone(member), value: None },
            ShareGroupRecord::Member { member: Name::clone(member), value: None },
        ]
    }
}
