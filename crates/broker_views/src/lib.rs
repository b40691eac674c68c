//! The views of what brokers hold.
#![cfg_attr(not(test), warn(clippy::disallowed_methods))]

pub mod cluster;
pub mod replication;
pub mod storage;
