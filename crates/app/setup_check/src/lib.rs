//! Judges a setup: each harm is found, not found, or not judged. See `docs/reference/setup-check.md`.
//!
//! A [`Setup`] is a scenario with a `table` of its deciding values and their origins. A [`Check`] runs one failure
//! search for each of the `variants` that its unknown values allow, and draws a `verdict` from all of them. What stays
//! open becomes `questions`, to which [`Answers`] respond.

mod answers;
mod causes;
mod check;
mod distinct;
mod edit;
mod fix;
pub mod json;
mod link;
pub mod messages;
mod probes;
mod questions;
mod searches;
mod setup;
mod standing;
mod table;
mod variants;
mod verdict;

pub use answers::{Answers, Question};
pub use causes::Cause;
pub use check::{Check, Report};
pub use config_keys::names;
use config_keys::rows;
pub use import::origins::{Origin, Owner};
pub use setup::Setup;
pub use table::Value;
pub use verdict::{Judgment, Obstacle, Verdict};
