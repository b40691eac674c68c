//! Reasons for segment rolls, segment deletions and metadata refreshes, and the states of network links.

use serde::Serialize;

/// Why a segment was rolled.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum RollReason {
    /// The next batch would exceed `segment.bytes`.
    Size,
    /// Record timestamps are `segment.ms` apart.
    Time,
    /// The offset index is full.
    OffsetIndex,
    /// The time index is full.
    TimeIndex,
    /// A relative offset would not fit in 32 bits.
    Offsets,
    /// Retention is about to delete the active segment.
    Retention,
    /// A command or the scenario requested the roll.
    Command,
}

/// Why a segment was deleted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum DeleteReason {
    /// The segment is entirely below the log start offset.
    LogStart,
    /// The log would still reach `retention.bytes` without the segment.
    Size,
    /// The segment's newest record is older than `retention.ms`.
    Time,
    /// The segment is in remote storage and is past `local.retention.ms` or `local.retention.bytes`.
    Local,
    /// The replica truncated its whole log and restarted at the leader's log start offset.
    Truncated,
}

/// The state of the network link between two nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(tag = "state", rename_all = "snake_case")]
pub enum LinkState {
    /// The link is healthy and has the normal network latency.
    Whole,
    /// No messages are delivered.
    Cut,
    /// Messages are delayed.
    Slow {
        /// The additional latency.
        delay: crate::time::Duration,
    },
}

/// Why a client refreshed its metadata.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum RefreshReason {
    /// A topic was used for the first time.
    FirstUse,
    /// `metadata.max.age.ms` elapsed.
    Age,
    /// An error indicated that the metadata is stale.
    Error,
}
