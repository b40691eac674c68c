//! A table of the Kafka configs that the app reads outside the simulation engine. It lists each config's aliases, and
//! the delivery problems (such as lost records) that the config affects.
//!
//! The table contains no default values. [`Configured`] looks them up in the engine's config and library definitions.

mod effective;
mod harm;
mod owner;
mod row;
pub mod rows;
mod table;

pub use effective::{Broker, Configured, commit_order, of_consumer, of_producer};
pub use harm::{HarmKind, OF_READS, OF_WRITES};
pub use owner::{Owner, Side};
pub use table::{Key, names};
