//! A Kafka broker: it leads some partitions, follows others, and hosts the coordinators.
//!
//! [`Broker`] owns the parts and routes messages and timers to them. The parts follow those of Kafka 4.3.1. Each has
//! private state, and gets what else it needs as arguments: a read-only `Context`, the outbox, and parts below it.
//!
//! | Part | Job | Uses |
//! |---|---|---|
//! | `transaction_coordinator` | Transactional ids and markers | `replica_manager` |
//! | `group_coordinator` | Groups and their offsets | `replica_manager`, `persister` |
//! | `share_coordinator` | The stored state of share partitions | `replica_manager` |
//! | `share_partition_manager` | Record locks and share sessions | `log_reader`, `persister` |
//! | `socket_server` | One request at a time from each client's connection | |
//! | `produce_queue` | Produce requests before their append | `replica_manager` |
//! | `add_partitions_manager` | Verification requests to transaction coordinators | |
//!
//! The replicas themselves are in the `replication` crate.
//!
//! A broker learns about other nodes only through messages. The `engine` crate simulates its process and connections.
//! An idle broker sets no timers: long polls, checkpoints and periodic tasks keep Kafka's schedule, but are computed
//! only when something depends on them.

mod add_partitions_manager;
mod broker;
mod group_coordinator;
mod metadata_requests;
mod persister;
mod produce_queue;
mod share_coordinator;
mod share_partition_manager;
mod socket_server;
mod transaction_coordinator;

pub use broker::{Broker, snapshots};
pub use replication::log_manager::Preloads;
pub use replication::replica::{Replica, Replicas};
pub use runtime::partition_map::PartitionMap;
