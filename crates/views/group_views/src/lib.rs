//! The views of consumer groups.

pub mod consumer;
mod folding;
pub mod group;
mod ownership;
mod situation;
pub mod timeline;

// These items are exported so that the same bars can show partition ownership from real client logs.
pub use ownership::{Axis, Bars, Ledger, Roster, Span, unowned};
