//! The views of what brokers hold.

mod buttons;
mod clients;
pub mod cluster;
mod folding;
pub mod replication;
pub mod sizing;
pub mod storage;
mod timers;
