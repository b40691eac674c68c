//! The ways in which a run can be varied. Switches and comparisons share them.
#![cfg_attr(not(test), warn(clippy::disallowed_methods))]

mod assignor;
mod clients;
mod configs;
mod current;
mod protocol;
mod transactions;

pub use current::current;
pub use protocol::Protocol;
