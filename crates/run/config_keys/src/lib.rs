//! The table of configs that code above the engine reads: their keys, aliases and the harms that each decides.
//!
//! The table repeats no default. [`Configured`] takes them from the engine's definitions and its table of libraries.
#![cfg_attr(not(test), warn(clippy::disallowed_methods))]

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
