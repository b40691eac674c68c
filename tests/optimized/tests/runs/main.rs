//! Integration tests of the engine's public API.
//!
//! They form one binary, because separate ones would each compile the scenario and command deserializers.

#![expect(clippy::unwrap_used, reason = "a test that cannot go on says so by a panic")]

mod appends;
mod buffers;
mod causes;
mod checkpoints;
mod client_behavior;
mod client_state;
mod commit_epochs;
mod consumer_protocol;
mod consumers;
mod descriptions;
mod features;
mod network;
mod partitions_and_time;
mod pipeline;
mod progress;
mod replication;
mod scripts;
mod share_groups;
mod spellings;
mod totals;
mod transactions;
mod warnings;
