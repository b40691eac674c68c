//! The changes that a user can make to a simulation: actions on brokers, clients and topics, and edits to its scenario.
//!
//! A scenario describes the cluster, the clients and the scripted commands of a simulation.

pub mod actions;
pub mod board;
pub mod variation;
