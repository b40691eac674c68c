//! Command outcomes, and the value types that commands and outcomes share.

use serde::{Deserialize, Serialize};

use crate::error::KafkaError;
use crate::share::DeliveredRecord;

/// A partition and its new replicas.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Reassignment {
    pub topic: String,
    /// The partition number.
    pub partition: u32,
    /// The broker ids of the new replicas, preferred leader first.
    pub replicas: Vec<u32>,
}

/// A partition of a topic.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct PartitionName {
    pub topic: String,
    /// The partition number.
    pub partition: u32,
}

/// A type of leader election.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum ElectionKind {
    /// Elects the preferred replica.
    Preferred,
    /// Elects any live replica, even if records are lost.
    Unclean,
}

/// The result of an Admin request for one partition.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PartitionOutcome {
    #[serde(flatten)]
    pub partition: PartitionName,
    /// The Kafka error, if the request failed for this partition.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<KafkaError>,
    /// The new log start offset, for `delete_records`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub low_watermark: Option<u64>,
}

/// The result of a command.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Outcome {
    /// The command's index on its branch, starting at 0.
    pub command: u64,
    pub status: Status,
    /// Partition and offset of a record that was sent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub record: Option<RecordMetadata>,
    /// Kafka's error, if it failed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<KafkaError>,
    /// How the error reached the application. Set together with `error` for producer calls.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub surfaced: Option<Surface>,
    /// The producer id and epoch returned by a `request` command.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub identity: Option<(u64, u16)>,
    /// Per-partition results, for requests that cover several partitions.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub partitions: Vec<PartitionOutcome>,
    /// The records that `share_poll` returned, in order.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub delivered: Vec<DeliveredRecord>,
}

impl Outcome {
    /// The outcome of a command that has not completed yet.
    pub fn pending(command: u64) -> Outcome {
        Outcome {
            command,
            status: Status::Pending,
            record: None,
            error: None,
            surfaced: None,
            identity: None,
            partitions: Vec::new(),
            delivered: Vec::new(),
        }
    }
}

/// How a client reports an error to the application.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Surface {
    /// The call itself throws, or returns an error.
    Thrown,
    /// The returned `Future` fails. With librdkafka, the delivery report carries the error.
    Future,
}

/// The completion status of a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Status {
    /// The command takes simulated time. A `command_finished` event reports its result.
    Pending,
    /// The command succeeded.
    Done,
    /// The command failed with the Kafka error in `error`.
    Failed,
}

/// Where a record was written (`RecordMetadata` in the Java client).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct RecordMetadata {
    pub topic: crate::ids::Name,
    /// The partition number.
    pub partition: u32,
    /// Null if the broker returned no offset, as with `acks=0`.
    pub offset: Option<u64>,
}
