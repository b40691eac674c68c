//! Group and member states, rebalance callbacks, and group events.
//!
//! These types appear in events, snapshots and messages. The logic is in `coordinator` and `clients`.

use serde::{Deserialize, Serialize};

use crate::error::KafkaError;
use crate::ids::{Name, TopicPartition};

/// The protocol of a group (`GroupType` of Kafka).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub enum GroupType {
    /// JoinGroup and SyncGroup. The group leader computes the assignment.
    #[default]
    Classic,
    /// ConsumerGroupHeartbeat (KIP-848). The coordinator computes the assignment.
    Consumer,
    /// Share group (KIP-932).
    Share,
}

impl GroupType {
    /// The name that Kafka's tools print.
    pub fn name(self) -> &'static str {
        match self {
            GroupType::Classic => "Classic",
            GroupType::Consumer => "Consumer",
            GroupType::Share => "Share",
        }
    }
}

/// A group's state (`GroupState` of Kafka's Admin client).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub enum GroupState {
    /// No members.
    #[default]
    Empty,
    /// Classic protocol: the coordinator is waiting for members to rejoin.
    PreparingRebalance,
    /// Classic protocol: a new generation is waiting for the leader's assignment.
    CompletingRebalance,
    /// Consumer protocol: the target assignment is older than the group epoch.
    Assigning,
    /// Consumer protocol: at least one member has not reached its target assignment.
    Reconciling,
    /// Every member has its assignment.
    Stable,
    /// The group has been deleted.
    Dead,
}

impl GroupState {
    /// The name that Kafka's tools print.
    pub fn name(self) -> &'static str {
        match self {
            GroupState::Empty => "Empty",
            GroupState::PreparingRebalance => "PreparingRebalance",
            GroupState::CompletingRebalance => "CompletingRebalance",
            GroupState::Assigning => "Assigning",
            GroupState::Reconciling => "Reconciling",
            GroupState::Stable => "Stable",
            GroupState::Dead => "Dead",
        }
    }
}

/// The coordinator's state for a member that uses the consumer protocol (the broker's `MemberState`).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum MemberState {
    /// The member has reached its target assignment.
    #[default]
    Stable,
    /// The member must revoke partitions before it can advance.
    UnrevokedPartitions,
    /// The member is waiting for other members to revoke partitions.
    UnreleasedPartitions,
}

impl MemberState {
    pub fn name(self) -> &'static str {
        match self {
            MemberState::Stable => "STABLE",
            MemberState::UnrevokedPartitions => "UNREVOKED_PARTITIONS",
            MemberState::UnreleasedPartitions => "UNRELEASED_PARTITIONS",
        }
    }
}

/// A member's client-side state: the Java client's `MemberState` for the consumer protocol, or
/// `AbstractCoordinator.MemberState` for the classic protocol.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum ClientMemberState {
    /// The consumer has no subscription or has left the group.
    #[default]
    Unsubscribed,
    /// The member is joining the group.
    Joining,
    /// Classic protocol: the member is running its callbacks before it rejoins.
    PreparingRebalance,
    /// Classic protocol: the member is waiting for its assignment.
    CompletingRebalance,
    /// Consumer protocol: the member is running its callbacks for a new assignment.
    Reconciling,
    /// Consumer protocol: the member has yet to acknowledge its new assignment.
    Acknowledging,
    /// The member owns its assigned partitions.
    Stable,
    /// The coordinator no longer recognizes the member.
    Fenced,
    /// The member is running its callbacks before it leaves.
    PrepareLeaving,
    /// The member's leave request is in flight.
    Leaving,
    /// The member left the group because it exceeded `max.poll.interval.ms`.
    Stale,
    /// The member hit an unrecoverable error.
    Fatal,
}

impl ClientMemberState {
    /// The name in the Java client.
    pub fn name(self) -> &'static str {
        match self {
            ClientMemberState::Unsubscribed => "UNSUBSCRIBED",
            ClientMemberState::Joining => "JOINING",
            ClientMemberState::PreparingRebalance => "PREPARING_REBALANCE",
            ClientMemberState::CompletingRebalance => "COMPLETING_REBALANCE",
            ClientMemberState::Reconciling => "RECONCILING",
            ClientMemberState::Acknowledging => "ACKNOWLEDGING",
            ClientMemberState::Stable => "STABLE",
            ClientMemberState::Fenced => "FENCED",
            ClientMemberState::PrepareLeaving => "PREPARE_LEAVING",
            ClientMemberState::Leaving => "LEAVING",
            ClientMemberState::Stale => "STALE",
            ClientMemberState::Fatal => "FATAL",
        }
    }
}

/// A callback of `ConsumerRebalanceListener`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "RebalanceCallback"))]
#[serde(rename_all = "snake_case")]
pub enum Callback {
    /// `onPartitionsRevoked`: the consumer still owns the partitions and can commit offsets.
    Revoked,
    /// `onPartitionsLost`: another consumer may already own the partitions.
    Lost,
    /// `onPartitionsAssigned`.
    Assigned,
}

impl Callback {
    /// The method's name.
    pub fn method(self) -> &'static str {
        match self {
            Callback::Revoked => "onPartitionsRevoked",
            Callback::Lost => "onPartitionsLost",
            Callback::Assigned => "onPartitionsAssigned",
        }
    }

    /// What the callback is called in Java or librdkafka.
    pub fn name_in(self, is_librdkafka: bool) -> &'static str {
        match self {
            Callback::Revoked if is_librdkafka => "on_revoke",
            Callback::Lost if is_librdkafka => "on_lost",
            Callback::Assigned if is_librdkafka => "on_assign",
            callback => callback.method(),
        }
    }
}

/// What triggered the offset commit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum CommitKind {
    /// `commitSync()`.
    Sync,
    /// `commitAsync()`.
    Async,
    /// `enable.auto.commit`.
    Auto,
    /// `commitSync()` in `onPartitionsRevoked`.
    InRevoked,
    /// `commitSync()` in `onPartitionsLost`.
    InLost,
}

impl CommitKind {
    /// The call as Java or librdkafka names it, with the callback that it was made in.
    pub fn call_in(self, is_librdkafka: bool) -> &'static str {
        match (self, is_librdkafka) {
            (CommitKind::Auto, _) => "the automatic commit",
            (CommitKind::Sync, false) => "commitSync()",
            (CommitKind::Sync, true) => "commit()",
            (CommitKind::Async, false) => "commitAsync()",
            (CommitKind::Async, true) => "commit(async)",
            (CommitKind::InRevoked, false) => "commitSync() in onPartitionsRevoked",
            (CommitKind::InRevoked, true) => "commit() in on_revoke",
            (CommitKind::InLost, false) => "commitSync() in onPartitionsLost",
            (CommitKind::InLost, true) => "commit() in on_lost",
        }
    }
}

/// How `poll` reports an error: Java's throws it, librdkafka's returns it like a message.
pub fn poll_failed_in(is_librdkafka: bool) -> &'static str {
    if is_librdkafka { "consumer_poll() returned" } else { "poll() threw" }
}

/// Why a member was removed from its group.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum RemovalReason {
    /// The member left the group.
    Left,
    /// The member sent no heartbeat within the session timeout.
    SessionExpired,
    /// The member did not rejoin within the rebalance timeout.
    RebalanceTimeout,
    /// The member did not revoke its partitions within the rebalance timeout.
    RevocationTimeout,
    /// The member never sent SyncGroup.
    NeverSynced,
    /// Another consumer joined with the same `group.instance.id`.
    Replaced,
    /// An Admin client removed the member.
    ByAdmin,
}

/// A group event, emitted by a coordinator or a member.
#[derive(Clone, Debug, PartialEq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum GroupEvent {
    /// A coordinator loaded a partition of `__consumer_offsets`.
    GroupsLoaded {
        /// The coordinator's broker id.
        broker: u32,
        partition: u32,
        /// The number of groups loaded.
        groups: u32,
    },
    /// A group's state changed.
    GroupStateChanged {
        /// The coordinator's broker id.
        broker: u32,
        group: Name,
        group_type: GroupType,
        /// The previous state. Absent for a new group.
        #[serde(skip_serializing_if = "Option::is_none")]
        before: Option<GroupState>,
        /// The new state.
        state: GroupState,
        /// Generation or group epoch.
        epoch: i32,
    },
    /// The coordinator added a member to a group.
    MemberJoined {
        /// The coordinator's broker id.
        broker: u32,
        group: Name,
        /// The member's id.
        member: Name,
        /// The member's `client.id`.
        client: Name,
        /// The `group.instance.id` of a static member.
        #[serde(skip_serializing_if = "Option::is_none")]
        instance: Option<Name>,
    },
    /// The coordinator removed a member from a group.
    MemberRemoved {
        /// The coordinator's broker id.
        broker: u32,
        group: Name,
        /// The member's id.
        member: Name,
        reason: RemovalReason,
    },
    /// Classic protocol: the join phase completed and a new generation started.
    GenerationStarted {
        /// The coordinator's broker id.
        broker: u32,
        group: Name,
        generation: i32,
        /// The assignor that the members agreed on.
        protocol: Name,
        /// The group leader's member id.
        leader: Name,
        /// Ids of all members.
        members: Vec<Name>,
    },
    /// A new assignment was computed: by the leader of a classic group, or by the coordinator as its target assignment.
    AssignmentMade {
        /// The coordinator's broker id.
        broker: u32,
        group: Name,
        /// Generation or assignment epoch.
        epoch: i32,
        assignor: Name,
        /// Partitions by member id.
        assignment: Vec<(Name, Vec<TopicPartition>)>,
        /// The subscribed topics, all of whose partitions should be assigned.
        topics: Vec<Name>,
    },
    /// Consumer protocol: a member's epoch, state or assignment changed.
    MemberReconciled {
        /// The coordinator's broker id.
        broker: u32,
        group: Name,
        /// The member's id.
        member: Name,
        /// The member epoch.
        epoch: i32,
        state: MemberState,
        /// The partitions assigned to the member.
        assigned: Vec<TopicPartition>,
    },
    /// A coordinator accepted an offset commit.
    OffsetsCommitted {
        /// The coordinator's broker id.
        broker: u32,
        group: Name,
        /// The next offset to read, by partition.
        offsets: Vec<(TopicPartition, u64)>,
    },
    /// A group's committed offsets expired or were deleted.
    OffsetsRemoved {
        /// The coordinator's broker id.
        broker: u32,
        group: Name,
        partitions: Vec<TopicPartition>,
    },
    /// A member's client-side state changed.
    ClientMemberStateChanged {
        /// The consumer's name.
        consumer: Name,
        /// The previous state.
        before: ClientMemberState,
        /// The new state.
        state: ClientMemberState,
    },
    /// A consumer obtained its member id.
    MemberIdAssigned {
        /// The consumer's name.
        consumer: Name,
        /// The member id.
        member: Name,
    },
    /// librdkafka's main thread received a JoinGroup response. The application is not notified.
    JoinAnswered {
        /// The consumer's name.
        consumer: Name,
        /// The generation; -1 with an error.
        generation: i32,
        /// The assignor that the members agreed on; empty with an error.
        protocol: Name,
        /// Whether the member is the group leader.
        is_leader: bool,
        /// The number of members in the response. Only the leader receives the member list.
        members: u32,
        /// The error, if the join failed.
        #[serde(skip_serializing_if = "Option::is_none")]
        error: Option<Box<KafkaError>>,
    },
    /// A rebalance callback started.
    CallbackStarted {
        /// The consumer's name.
        consumer: Name,
        callback: Callback,
        /// The callback's argument, in the order that the client passes it.
        partitions: Vec<TopicPartition>,
        /// `groupMetadata().generationId()` during the callback.
        generation: i32,
        /// `assignment()` during the callback.
        owned: Vec<TopicPartition>,
        /// True for librdkafka, false for the Java client.
        #[serde(skip_serializing_if = "std::ops::Not::not")]
        is_librdkafka: bool,
    },
    /// A rebalance callback returned.
    CallbackReturned {
        /// The consumer's name.
        consumer: Name,
        callback: Callback,
        /// True for librdkafka, false for the Java client.
        #[serde(skip_serializing_if = "std::ops::Not::not")]
        is_librdkafka: bool,
    },
    /// A consumer's assignment changed, after its rebalance callbacks ran.
    AssignmentChanged {
        /// The consumer's name.
        consumer: Name,
        /// The partitions that the consumer now owns.
        owned: Vec<TopicPartition>,
    },
    /// `poll` threw an exception or, with librdkafka, returned an error.
    PollFailed {
        /// The consumer's name.
        consumer: Name,
        error: Box<KafkaError>,
        /// True for librdkafka, false for the Java client.
        #[serde(skip_serializing_if = "std::ops::Not::not")]
        is_librdkafka: bool,
    },
    /// A consumer's offset commit completed or failed.
    CommitReturned {
        /// The consumer's name.
        consumer: Name,
        /// What triggered the offset commit.
        how: CommitKind,
        offsets: Vec<(TopicPartition, u64)>,
        /// The error that the call threw or passed to its callback, if any.
        #[serde(skip_serializing_if = "Option::is_none")]
        error: Option<Box<KafkaError>>,
        /// True for librdkafka, false for the Java client.
        #[serde(skip_serializing_if = "std::ops::Not::not")]
        is_librdkafka: bool,
    },
    /// A consumer read records that its group had already processed.
    RecordsReadAgain {
        /// The consumer's name.
        consumer: Name,
        #[serde(flatten)]
        partition: TopicPartition,
        /// The offset of the first record.
        first_offset: u64,
        /// The number of records.
        count: u64,
    },
    /// A consumer was closed.
    ConsumerClosed {
        /// The consumer's name.
        consumer: Name,
    },
}

impl GroupEvent {
    /// The value of `kind` in JSON, such as `member_joined`.
    pub fn name(&self) -> &'static str {
        match self {
            GroupEvent::GroupsLoaded { .. } => "groups_loaded",
            GroupEvent::GroupStateChanged { .. } => "group_state_changed",
            GroupEvent::MemberJoined { .. } => "member_joined",
            GroupEvent::MemberRemoved { .. } => "member_removed",
            GroupEvent::GenerationStarted { .. } => "generation_started",
            GroupEvent::AssignmentMade { .. } => "assignment_made",
            GroupEvent::MemberReconciled { .. } => "member_reconciled",
            GroupEvent::OffsetsCommitted { .. } => "offsets_committed",
            GroupEvent::OffsetsRemoved { .. } => "offsets_removed",
            GroupEvent::ClientMemberStateChanged { .. } => "client_member_state_changed",
            GroupEvent::MemberIdAssigned { .. } => "member_id_assigned",
            GroupEvent::JoinAnswered { .. } => "join_answered",
            GroupEvent::CallbackStarted { .. } => "callback_started",
            GroupEvent::CallbackReturned { .. } => "callback_returned",
            GroupEvent::AssignmentChanged { .. } => "assignment_changed",
            GroupEvent::PollFailed { .. } => "poll_failed",
            GroupEvent::CommitReturned { .. } => "commit_returned",
            GroupEvent::RecordsReadAgain { .. } => "records_read_again",
            GroupEvent::ConsumerClosed { .. } => "consumer_closed",
        }
    }
}
