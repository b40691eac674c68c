//! Builds the pictures and text of the "Explain a rebalance" page from the diagnosis that `client_logs` produces.
//!
//! The pictures show only what the logs contain. A recreation is a simulation of the incident. It uses names and
//! numbers from the logs, but never includes a log line.
//! An incident is what the logs show about one consumer group or transactional id.

mod poster;
mod recreate;
mod timeline;
pub mod wording;

pub use poster::poster;
pub use recreate::{Recreation, recreate};
pub use timeline::{event_of_item, timeline};
