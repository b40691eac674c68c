//! The reasons for warnings.

use serde::Serialize;

/// Why a client or the controller logged a warning.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum WarningReason {
    /// The client ignored, adjusted or advised against one of its configs at startup, or the simulator ignores a
    /// feature or a broker config.
    Config,
    /// The consumer exceeded `max.poll.interval.ms`.
    PollTimeout,
    /// A consume-transform-produce application stopped because its producer cannot continue.
    ProducerFailed,
    /// A group leader assigned no partitions because a topic does not exist.
    MissingTopic,
}
