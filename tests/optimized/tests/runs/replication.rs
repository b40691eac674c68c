//! Replication in whole clusters with faults.
//!
//! Times and offsets match the lessons. Individual rules have unit tests.

mod connections;
mod consumer_connections;
mod disks;
mod elections;
mod epochs;
mod high_watermark;
mod in_sync;
mod joining;
mod moves;
mod nearby;
pub mod run;
