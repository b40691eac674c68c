//! What connects the nodes of a run: the queue of messages and timers, the network, and random streams.

mod digest;
pub mod links;
pub mod outbox;
pub mod partition_map;
mod processed;
pub mod queue;
pub mod rng;
pub mod sockets;
pub mod transport;
