//! Reads the logs of Kafka clients and brokers, and explains the rebalances in them. It runs no simulation.

mod explain;
pub mod incident;
pub mod limits;
pub mod observation;
mod quote;
mod read;
mod sniff;

pub use explain::explain;
pub use read::{ChooseDecoder, Decoder, Reader, read};
pub use sniff::looks_like_logs;
