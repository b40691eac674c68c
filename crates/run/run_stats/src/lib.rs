//! The observer of every timeline that is played, and the loops that move such a timeline.
//!
//! This is a crate of its own so that tests optimize what runs for every queue entry, and not the whole player.
#![cfg_attr(not(test), warn(clippy::disallowed_methods))]

mod bookmarks;
mod instants;
mod observer;
mod routes;
pub mod stepping;
mod tally;
mod user_actions;

pub use bookmarks::Bookmarks;
pub use observer::RunStats;
pub use routes::{Route, Routes};
pub use tally::Tally;
pub use user_actions::UserAction;
