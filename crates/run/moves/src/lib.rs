//! What a user can do to a run: act on one of its things, or vary its scenario.
#![cfg_attr(not(test), warn(clippy::disallowed_methods))]

pub mod actions;
pub mod board;
pub mod variation;
