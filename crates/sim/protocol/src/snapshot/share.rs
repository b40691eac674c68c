//! Snapshots of share partitions and share consumers.
//!
//! The group itself (state, epochs, members and their partitions) is a [`super::GroupSnapshot`] of type Share.

use serde::Serialize;

use super::{ClientProcess, ConsumerSnapshot, ConsumerState, MembershipSnapshot, ReadRecord, Snapshot};
use crate::error::KafkaError;
use crate::group::{ClientMemberState, GroupType};
use crate::ids::{Name, TopicPartition};
use crate::record::internal::RecordState;
use crate::share::AcknowledgeType;
use crate::time::{Duration, Time};

impl Snapshot {
    /// Lists the share consumers after the other consumers too, for code that treats all members of groups alike.
    #[must_use]
    pub fn with_share_members(mut self) -> Snapshot {
        self.consumers.extend(self.share_consumers.iter().map(ShareConsumerSnapshot::as_member));
        self
    }
}

/// A share partition: one share group's state for one partition.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct SharePartitionSnapshot {
    pub group: Name,
    #[serde(flatten)]
    pub partition: TopicPartition,
    /// The leader's broker id. Null while the partition is offline.
    pub leader: Option<u32>,
    /// The partition of `__share_group_state` that stores the state.
    pub state_partition: u32,
    /// The broker id of the share coordinator, which is the leader of `state_partition`.
    pub coordinator: Option<u32>,
    /// The share-partition start offset (SPSO). Null until the leader has loaded the share partition.
    pub start_offset: Option<u64>,
    /// The offset after the last one ever acquired (SPEO). Null until the leader has loaded the share partition.
    pub end_offset: Option<u64>,
    /// The records from the start offset up to the end offset, in order.
    pub in_flight: Vec<InFlightRecord>,
    /// The state in `__share_group_state`. Null until the first write.
    pub persisted: Option<ShareStateSnapshot>,
}

/// A record of a share partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct InFlightRecord {
    pub offset: u64,
    pub state: RecordState,
    /// The number of times the record has been delivered.
    pub delivery_count: u16,
    /// The id of the member that has acquired the record, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub member: Option<Name>,
    /// When the lock expires.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub locked_until: Option<Time>,
}

/// A share partition's persisted state, as shown by `SharePartitionOffsetInfo` and `kafka-share-groups.sh --describe`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ShareStateSnapshot {
    /// The persisted start offset, which trails the leader's by one write.
    pub start_offset: u64,
    /// The leader epoch of the last write.
    pub leader_epoch: u32,
    /// The number of acknowledged or archived records at or above the start offset.
    pub delivery_complete_count: u64,
    /// The partition's end offset minus `start_offset` and `delivery_complete_count`. Null without a leader.
    pub lag: Option<u64>,
}

/// The client-side state of a share consumer.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ShareConsumerSnapshot {
    pub name: Name,
    /// `group.id`.
    pub group: Name,
    /// The member id.
    pub member: Name,
    pub state: ClientMemberState,
    /// The member epoch.
    pub epoch: i32,
    pub process: ClientProcess,
    /// Whether `share.acknowledgement.mode` is `explicit`.
    pub is_explicit: bool,
    /// Whether the consumer polls and acknowledges only on command.
    pub is_manual: bool,
    /// Whether the application has stopped polling.
    pub is_paused: bool,
    pub is_closed: bool,
    /// The fatal error that stopped the consumer, if any.
    pub error: Option<KafkaError>,
    /// The subscribed topics.
    pub topics: Vec<Name>,
    /// The assigned partitions.
    pub assigned: Vec<TopicPartition>,
    /// Records returned by `poll` whose acknowledgement is not yet confirmed, in order.
    pub held: Vec<HeldRecord>,
    /// The record being processed, if any.
    pub working_on: Option<WorkSnapshot>,
    /// Records polled so far.
    pub read_count: u64,
    /// The numbers of successful ACCEPT, RELEASE and REJECT acknowledgements, in that order.
    pub acknowledged_counts: [u64; 3],
    /// The most recently consumed records (at most 64), oldest first.
    pub recent: Vec<ReadRecord>,
    /// When the next heartbeat is due.
    pub heartbeat_due: Option<Time>,
    /// What the consumer as a whole is doing. `state` is only that of its membership.
    pub consumer_state: ConsumerState,
    /// The subscribed topics, with the partition count in its metadata.
    pub metadata: Vec<(Name, Option<u32>)>,
}

impl ShareConsumerSnapshot {
    fn as_member(&self) -> ConsumerSnapshot {
        ConsumerSnapshot {
            name: self.name.clone(),
            is_paused: self.is_paused,
            process: self.process,
            error: self.error.clone(),
            read_count: self.read_count,
            recent: self.recent.clone(),
            membership: Some(MembershipSnapshot {
                group: self.group.clone(),
                protocol: GroupType::Share,
                member: self.member.clone(),
                state: self.state,
                generation: self.epoch,
                owned: self.assigned.clone(),
                topics: self.topics.clone(),
                busy_until: self.working_on.as_ref().map(|work| work.until),
                heartbeat_due: self.heartbeat_due,
                is_closed: self.is_closed,
                ..MembershipSnapshot::default()
            }),
            state: self.consumer_state,
            is_subscribed: !self.topics.is_empty(),
            topics: self.metadata.clone(),
            processing: self.working_on.as_ref().map_or(Duration::ZERO, |work| work.until.since(work.since)),
            ..ConsumerSnapshot::default()
        }
    }
}

/// A record that `poll` has returned to the application.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct HeldRecord {
    #[serde(flatten)]
    pub partition: TopicPartition,
    pub offset: u64,
    /// The number of deliveries, including this one (`ConsumerRecord.deliveryCount`).
    pub delivery_count: u16,
    /// Absent until the application acknowledges the record.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub acknowledgement: Option<AcknowledgeType>,
}

/// A record that an application is processing.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct WorkSnapshot {
    #[serde(flatten)]
    pub partition: TopicPartition,
    pub offset: u64,
    /// When processing started.
    pub since: Time,
    /// When processing will finish.
    pub until: Time,
}
