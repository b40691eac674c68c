//! The views of what brokers hold.

mod buttons;
pub mod cluster;
mod folding;
mod health;
mod receipt;
pub mod replication;
pub mod sizing;
pub mod storage;
mod timers;
