//! The options of a failure search.

use engine::{Duration, InputError};

use crate::incidents;

/// The maximum number of runs. It limits memory use, because the search stores a hash for every run.
pub const RUNS_MAX: u32 = 100_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Options {
    /// The number of different fault sequences to simulate.
    pub runs: u32,
    /// The seed for generating fault schedules. The simulation itself uses the scenario's seed.
    pub seed: u64,
    /// The longest consumer downtime to test.
    pub away: Duration,
}

impl Default for Options {
    fn default() -> Options {
        Options { runs: 1_000, seed: 0, away: Duration::from_secs(3_600) }
    }
}

impl Options {
    pub(crate) fn check(self) -> Result<(), InputError> {
        if !(1..=RUNS_MAX).contains(&self.runs) {
            let text = format!("runs must be a whole number from 1 to {}.", units::grouped(RUNS_MAX));
            return Err(InputError::new("failures.runs", text).at("runs"));
        }
        incidents::check_away(self.away)
    }
}
