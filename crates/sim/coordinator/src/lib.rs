//! The state machines of Kafka's coordinators. A request goes in; records, events and responses come out.
//!
//! The `broker` crate appends the records and sends the responses.

pub mod groups;
pub mod requester;
pub mod shares;
pub mod transactions;
