//! The reasons for client warnings.

/// Why a client logged a warning. Look it up with `Simulation::warning_reason`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum WarningReason {
    /// The client ignored, adjusted or advised against one of its configs at startup.
    Config,
    /// The consumer exceeded `max.poll.interval.ms`.
    PollTimeout,
    /// A consume-transform-produce application stopped because its producer cannot continue.
    ProducerFailed,
}
