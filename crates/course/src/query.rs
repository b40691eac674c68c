//! Reads values from a run.

pub mod keys;
pub(crate) mod recording;
pub mod state;
