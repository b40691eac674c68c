//! The ways in which a run can be varied. Switches and comparisons share them.
#![cfg_attr(not(test), warn(clippy::disallowed_methods))]

mod protocol;

pub use protocol::Protocol;
