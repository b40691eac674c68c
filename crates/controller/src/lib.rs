//! The active controller: topics, partitions, leaders, ISRs and dynamic configs.
//!
//! Follows `QuorumController` of Kafka 4.3.1.
//! Simplified: there is no metadata log or quorum. The controller decides immediately and sends each broker the
//! complete new metadata image.
#![cfg_attr(not(test), warn(clippy::disallowed_methods))]

mod change;
mod controller;
pub mod placement;
mod quotas;
mod refusals;

pub use controller::Controller;
