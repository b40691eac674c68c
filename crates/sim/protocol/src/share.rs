//! Record states, acknowledgements and events of share groups (KIP-932).
//!
//! The logic is in `broker`, `coordinator::shares` and `clients::share_consumer`. Membership and assignment changes are
//! emitted as [`crate::group::GroupEvent`].

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use serde::{Deserialize, Serialize};

use crate::error::KafkaError;
use crate::ids::{Name, TopicPartition};
use crate::record::Record;
use crate::time::Time;

/// How a share consumer acknowledges a record (`AcknowledgeType` in the Java client).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum AcknowledgeType {
    /// The record was processed.
    #[default]
    Accept,
    /// The record should be delivered again.
    Release,
    /// The record cannot be processed and should not be delivered again.
    Reject,
    /// The record is still being processed, so its lock is renewed.
    Renew,
}

impl AcknowledgeType {
    /// The name in the Java client.
    pub fn name(self) -> &'static str {
        match self {
            AcknowledgeType::Accept => "ACCEPT",
            AcknowledgeType::Release => "RELEASE",
            AcknowledgeType::Reject => "REJECT",
            AcknowledgeType::Renew => "RENEW",
        }
    }
}

/// Why a record was archived.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum ArchiveReason {
    /// A member rejected the record.
    Rejected,
    /// The record reached `share.delivery.count.limit`.
    DeliveryLimit,
    /// The log start offset moved past the record.
    LogStartMoved,
    /// The offset holds a transaction marker or a record of an aborted transaction.
    NotForReaders,
}

/// A record delivered to a share consumer.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct DeliveredRecord {
    #[serde(flatten)]
    pub partition: TopicPartition,
    pub offset: u64,
    /// The number of deliveries, including this one (`ConsumerRecord.deliveryCount`).
    pub delivery_count: u16,
    /// Absent for a preloaded filler record.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub record: Option<Rc<Record>>,
}

/// Covers only the numbers, because a poll may return hundreds of records and the trace hash includes each one.
impl Hash for DeliveredRecord {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.partition.partition, self.offset, self.delivery_count).hash(state);
    }
}

/// The result of the acknowledgements for one partition.
#[derive(Clone, Debug, PartialEq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct AcknowledgementResult {
    #[serde(flatten)]
    pub partition: TopicPartition,
    /// Offsets that were acknowledged, in order.
    pub offsets: Vec<u64>,
    /// The error, if the acknowledgements failed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<KafkaError>,
}

/// An inclusive range of offsets in one share partition.
#[derive(Clone, Debug, PartialEq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct RecordRange {
    /// The leader's broker id.
    pub broker: u32,
    pub group: Name,
    #[serde(flatten)]
    pub partition: TopicPartition,
    pub first_offset: u64,
    pub last_offset: u64,
}

/// A share group event, emitted by a partition leader, a coordinator or a member.
#[derive(Clone, Debug, PartialEq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum ShareEvent {
    /// A share coordinator loaded a partition of `__share_group_state`.
    ShareCoordinatorLoaded {
        /// The broker id.
        broker: u32,
        /// The partition of `__share_group_state`.
        partition: u32,
        /// The number of share partitions loaded.
        share_partitions: u32,
    },
    /// The group coordinator initialized share partitions, which can now be assigned.
    SharePartitionsInitialized {
        /// The group coordinator's broker id.
        broker: u32,
        group: Name,
        partitions: Vec<TopicPartition>,
    },
    /// A leader loaded a share partition's state and can now deliver its records.
    SharePartitionOpened {
        /// The leader's broker id.
        broker: u32,
        group: Name,
        #[serde(flatten)]
        partition: TopicPartition,
        /// The share-partition start offset (SPSO).
        start_offset: u64,
        /// The number of records from the start offset onward that already have a state.
        in_flight: u32,
    },
    /// A member acquired records, which moved from AVAILABLE to ACQUIRED.
    RecordsAcquired {
        #[serde(flatten)]
        range: RecordRange,
        /// The member's id.
        member: Name,
        /// The number of deliveries, including this one (`ConsumerRecord.deliveryCount`).
        delivery_count: u16,
        /// When the locks expire.
        locked_until: Time,
    },
    /// An acknowledgement took effect after being written to `__share_group_state`. RENEW takes effect without a write.
    RecordsAcknowledged {
        #[serde(flatten)]
        range: RecordRange,
        /// The member's id.
        member: Name,
        acknowledgement: AcknowledgeType,
    },
    /// A member did not acknowledge in time: the records are AVAILABLE again, or ARCHIVED if they reached the delivery
    /// limit.
    LocksExpired {
        #[serde(flatten)]
        range: RecordRange,
        /// The member's id.
        member: Name,
    },
    /// A member's share session ended while it held records: they are AVAILABLE again, or ARCHIVED if they reached the
    /// delivery limit.
    LocksReleased {
        #[serde(flatten)]
        range: RecordRange,
        /// The member's id.
        member: Name,
    },
    /// Records were archived and will not be delivered again.
    RecordsArchived {
        #[serde(flatten)]
        range: RecordRange,
        reason: ArchiveReason,
    },
    /// A share coordinator persisted a share partition's state.
    ShareStateWritten {
        /// The share coordinator's broker id.
        broker: u32,
        group: Name,
        #[serde(flatten)]
        partition: TopicPartition,
        /// The start offset at the time of the write. The leader advances it afterward.
        start_offset: u64,
        /// The number of acknowledged or archived records at or above the start offset.
        delivery_complete_count: u64,
    },
    /// A share partition's start offset advanced. All records below it are acknowledged or archived.
    ShareStartOffsetMoved {
        /// The leader's broker id.
        broker: u32,
        group: Name,
        #[serde(flatten)]
        partition: TopicPartition,
        /// The previous start offset.
        before: u64,
        /// The new start offset.
        start_offset: u64,
    },
    /// `poll` returned records.
    RecordsPolled {
        /// The share consumer's name.
        consumer: Name,
        /// The records in order. Never empty.
        records: Vec<DeliveredRecord>,
    },
    /// The application started processing a record.
    RecordWorkStarted {
        /// The share consumer's name.
        consumer: Name,
        #[serde(flatten)]
        partition: TopicPartition,
        offset: u64,
        /// When processing will finish.
        until: Time,
    },
    /// The application called `acknowledge`, or a record was accepted implicitly. A `records_acknowledged` event
    /// follows when the acknowledgement takes effect.
    AcknowledgementChosen {
        /// The share consumer's name.
        consumer: Name,
        #[serde(flatten)]
        partition: TopicPartition,
        offset: u64,
        acknowledgement: AcknowledgeType,
    },
    /// A share consumer received the results of its acknowledgements.
    AcknowledgementsReturned {
        /// The share consumer's name.
        consumer: Name,
        /// One result per partition.
        results: Vec<AcknowledgementResult>,
    },
}

impl ShareEvent {
    /// The value of `kind` in JSON, such as `records_acquired`.
    pub fn name(&self) -> &'static str {
        match self {
            ShareEvent::ShareCoordinatorLoaded { .. } => "share_coordinator_loaded",
            ShareEvent::SharePartitionsInitialized { .. } => "share_partitions_initialized",
            ShareEvent::SharePartitionOpened { .. } => "share_partition_opened",
            ShareEvent::RecordsAcquired { .. } => "records_acquired",
            ShareEvent::RecordsAcknowledged { .. } => "records_acknowledged",
            ShareEvent::LocksExpired { .. } => "locks_expired",
            ShareEvent::LocksReleased { .. } => "locks_released",
            ShareEvent::RecordsArchived { .. } => "records_archived",
            ShareEvent::ShareStateWritten { .. } => "share_state_written",
            ShareEvent::ShareStartOffsetMoved { .. } => "share_start_offset_moved",
            ShareEvent::RecordsPolled { .. } => "records_polled",
            ShareEvent::RecordWorkStarted { .. } => "record_work_started",
            ShareEvent::AcknowledgementChosen { .. } => "acknowledgement_chosen",
            ShareEvent::AcknowledgementsReturned { .. } => "acknowledgements_returned",
        }
    }
}
