//! The views of what brokers hold.
#![cfg_attr(not(test), warn(clippy::disallowed_methods))]

mod buttons;
pub mod cluster;
mod folding;
mod health;
mod receipt;
pub mod replication;
pub mod sizing;
pub mod storage;
mod timers;
