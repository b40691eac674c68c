//! The views of transactions, and of the requests behind them.
#![cfg_attr(not(test), warn(clippy::disallowed_methods))]

mod badge;
mod call;
mod code;
mod noun;
mod owner;
pub mod pipeline;
pub mod sequence;
pub mod transaction;
