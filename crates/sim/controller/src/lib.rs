//! The active controller: topics, partitions, leaders, ISRs and dynamic configs.
//!
//! Follows `QuorumController` of Kafka 4.3.1.
//! Simplified: there is no metadata log or quorum. The controller decides immediately and sends each broker the
//! complete new metadata image.

mod change;
mod controller;
mod errors;
pub mod placement;
mod quotas;

pub use controller::Controller;
