//! Raw protocol requests with an explicit API version, for inspecting a response without client logic in between.
//!
//! The Admin client routes them to the coordinator or leader.

use serde::{Deserialize, Serialize};

use super::PartitionName;
use crate::transaction::MarkerKind;

/// A Kafka protocol request. The field `request` names its type.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(tag = "request", rename_all = "snake_case", deny_unknown_fields)]
pub enum RawRequest {
    /// InitProducerId.
    InitProducerId {
        /// The transactional id. Omit it for a producer that is only idempotent.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        transactional_id: Option<String>,
        /// The transaction timeout in milliseconds. The default is 60000.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        timeout_ms: Option<i32>,
        /// The sender's current producer id.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        producer_id: Option<u64>,
        /// The sender's current producer epoch.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        epoch: Option<u16>,
        /// `Enable2Pc`: an external coordinator decides, and there is no timeout. Needs
        /// `transaction.two.phase.commit.enable` at the brokers.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        enable_2pc: bool,
        /// `KeepPreparedTxn`: keeps an open transaction. Kafka 4.3.1 does not support it yet.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        keep_prepared_txn: bool,
    },
    /// AddPartitionsToTxn.
    AddPartitionsToTxn {
        /// The transactional id.
        transactional_id: String,
        producer_id: u64,
        /// The producer epoch.
        epoch: u16,
        partition: PartitionName,
        /// The API version.
        api_version: u16,
    },
    /// EndTxn.
    EndTxn {
        /// The transactional id.
        transactional_id: String,
        producer_id: u64,
        /// The producer epoch.
        epoch: u16,
        /// Commit or abort.
        end: MarkerKind,
        /// The API version.
        api_version: u16,
    },
    /// Produce, with one batch. Record i has the key `k<i>` and the value `<value_prefix><sequence>`.
    Produce {
        /// The transactional id, if the batch is part of a transaction.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        transactional_id: Option<String>,
        partition: PartitionName,
        producer_id: u64,
        /// The producer epoch.
        epoch: u16,
        /// The sequence number of the first record, or -1 for a batch without a producer id.
        base_sequence: i32,
        /// The number of records.
        records: u32,
        /// The text before the sequence number in each value.
        value_prefix: String,
        /// The API version.
        api_version: u16,
        /// The required acknowledgements: 0, 1 or -1 (all).
        acks: i16,
        /// An explicit timestamp of the records, in milliseconds after the start of the run.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        timestamp_ms: Option<i64>,
    },
    /// WriteTxnMarkers, sent directly to a partition's leader as `kafka-transactions.sh abort` does.
    AbortPartition {
        partition: PartitionName,
        producer_id: u64,
        /// The producer epoch.
        epoch: u16,
        /// The coordinator's epoch.
        coordinator_epoch: u32,
    },
}
