//! The replicas of one broker: appends, fetches, the ISR and the high watermark. It follows Kafka's `ReplicaManager`.
//!
//! | Part | Job | Uses |
//! |---|---|---|
//! | `replica_fetcher` | Fetching from leaders | `replica_manager` |
//! | `replica_manager` | Replicas, appends, ISR | `log_manager`, `fetch_sessions`, `consumer_fetches` |
//!
//! Every record passes through here several times, so the site builds this crate for speed, and `broker` for size.

pub mod configs;
mod consumer_fetches;
pub mod context;
mod fetch_sessions;
pub mod log_manager;
pub mod log_reader;
mod quota;
pub mod replica;
pub mod replica_fetcher;
pub mod replica_manager;
pub mod responses;
pub mod throttle;
