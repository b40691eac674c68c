//! The clients of a scenario, as data. Commands that add a client carry the same types.

mod application;
mod consumer;
mod producer;
mod share_consumer;

pub use application::{CommitOrder, ConsumerApplication, ProducerApplication};
pub use consumer::{ConsumerSpec, CopyTo, Listener};
pub use producer::{KeyPattern, ProducerSpec, WhenFull, Workload};
pub use share_consumer::{Acknowledging, ShareConsumerSpec};
