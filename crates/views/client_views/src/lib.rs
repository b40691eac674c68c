//! The views of what producers and consumers do.

pub mod buffer;
mod idle;
mod key_mapping;
pub mod keys;
mod library;
pub mod producer;
pub mod topic;
