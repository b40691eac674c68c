//! What a broker keeps on disk: logs made of segments, segments made of batches.
//!
//! Follows the `storage` module of Kafka 4.3.1. Who may append or read is decided by the broker, and when
//! retention and the cleaner run, too.
//!
//! Batches have their real sizes. Lookups, rolling, retention, compaction and `kafka-dump-log.sh` read one structure.

#![expect(missing_docs, reason = "only the simulator's crates use this, so obvious fields have no comment")]

mod append;
mod checkpoint;
mod cleaner;
mod epochs;
mod files;
mod filter;
pub(crate) mod log;
mod lookup;
pub mod markers;
pub mod preload;
pub(crate) mod producers;
mod reading;
mod remote;
mod restart;
mod retention;
mod segment;
pub mod settings;
mod shelves;
mod transactions;
mod truncation;
mod view;

#[cfg(test)]
mod tests;

pub use append::Verified;
pub use log::{Log, Roll};
pub use retention::RetentionOutcome;
pub use settings::LogConfig;
