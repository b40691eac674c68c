//! Every command of the public API, with extreme arguments and configs, on every shipped scenario.
//!
//! The rules are that nothing panics and that the work stays bounded; what a command does is not checked.

mod case;
mod configs;
mod generator;
mod meter;
mod scenarios;
mod shrink;

pub use case::replay;
pub use generator::generate;
pub use shrink::{pretty, shrink};

/// Runs one seed; panics with the rule that it breaks.
pub fn run(seed: u64) {
    replay(&generate(seed));
}
