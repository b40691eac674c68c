//! A broker's storage layer: logs, segments and their batches.
//!
//! Follows the `storage` module of Kafka 4.3.1. The broker decides which appends and reads are allowed, and schedules
//! retention and compaction.
//!
//! Batches have their real sizes. Lookups, rolling, retention, compaction and `kafka-dump-log.sh` read one structure.

mod checkpoint;
mod chunked_list;
mod epochs;
mod files;
pub(crate) mod log;
pub(crate) mod producers;
mod segment;
pub mod settings;

#[cfg(test)]
mod tests;

pub use log::append::Verified;
pub use log::retention::RetentionOutcome;
pub use log::{Log, Roll, markers, preload};
pub use settings::LogConfig;
