//! The limits of the source code analysis. A Kafka-related file that exceeds one is reported as unreadable.

pub(crate) const BYTES_MAX: usize = 1 << 20;
/// The maximum nesting depth of brackets, blocks and string interpolations.
pub(crate) const NESTING_MAX: usize = 64;
/// The maximum depth of expressions, inlined calls and merged objects.
pub(crate) const DEPTH_MAX: usize = 96;
/// The maximum number of steps. It applies separately to the data flow analysis and to reading the configs.
pub(crate) const STEPS_MAX: usize = 400_000;
/// The maximum number of clients and topics in one file.
pub(crate) const CLIENTS_MAX: usize = 200;
/// The maximum length of a config name or value.
pub(crate) const TEXT_BYTES_MAX: usize = 300;

/// A limit was exceeded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct TooComplex;
