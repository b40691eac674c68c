//! The partition assignors of Apache Kafka 4.3.1, for consumer groups and share groups.
//!
//! An assignor is a pure function from topics and members (with their subscriptions and previous assignments) to a list
//! of partitions per member. [`client`] has the assignors that a classic group's leader runs (range, roundrobin,
//! sticky, cooperative-sticky). [`server`] has those that the coordinator runs for the consumer protocol (uniform,
//! range), and [`share`] has the one for share groups (simple).
//!
//! ```
//! use assignor::client::{Assignor, Group, Member, Topic};
//!
//! let topics = [Topic::new("orders", 3)];
//! let member = |id| Member { id, topics: &[0], ..Member::default() };
//! let members = [member("c1"), member("c2")];
//! let assignment = Assignor::Range.assign(&Group { topics: &topics, members: &members })?;
//! let partitions = |member: usize| assignment[member].iter().map(|own| own.partition).collect::<Vec<_>>();
//! assert_eq!((partitions(0), partitions(1)), (vec![0, 1], vec![2]));
//! # Ok::<(), assignor::AssignorError>(())
//! ```
//!
//! The results match those of Kafka's own classes, including the order within each list. Kafka iterates over hash maps
//! in several places, and [`java`] reproduces that order.
//!
//! Reading order: [`TopicPartition`], [`AssignorError`], [`client`], [`server`], [`share`], [`java`].
//!
//! Group membership and rebalancing are out of scope. Topics and members are identified by their index in the input,
//! not by name.

#![no_std]
#![warn(missing_docs)]

extern crate alloc;

mod check;
mod error;
mod partition;
mod ranges;
mod sort;

pub mod client;
pub mod java;
pub mod server;
pub mod share;

pub use error::{AssignorError, InputProblem};
pub use partition::{Assignment, TopicPartition, Uuid};
