//! The fuzzers' scenarios and commands, for tests of other crates to replay.

use engine::timeline::TimedCommand;
use engine::{Scenario, Time};

/// What a fuzzer does with one seed, up to the point where it starts to repair its faults.
pub struct Recording {
    pub scenario: Scenario,
    /// Without those that were refused.
    pub commands: Vec<TimedCommand>,
    pub end: Time,
}
