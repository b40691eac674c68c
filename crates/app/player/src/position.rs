//! A place of the playhead across all compared runs.

use engine::{Moment, Time, Timeline};
use run_stats::{RunStats, stepping};

/// Runs that can be compared at once.
pub const SIDES_MAX: usize = 3;

/// A simulated time, and how far each run has got within that instant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Position {
    /// Shared by all runs.
    pub time: Time,
    /// Queue entries processed by each run; `u64::MAX` means all up to and including `time`.
    pub(crate) sequences: [u64; SIDES_MAX],
}

impl Position {
    /// After everything that happens at `time`.
    pub fn after(time: Time) -> Position {
        Position { time, sequences: [u64::MAX; SIDES_MAX] }
    }

    /// At a moment of the first run, and after that instant in the others.
    pub fn at(moment: Moment) -> Position {
        Position { time: moment.time, sequences: [moment.sequence, u64::MAX, u64::MAX] }
    }

    /// The moment of one run.
    pub fn moment(self, side: usize) -> Moment {
        Moment { time: self.time, sequence: self.sequences[side] }
    }

    /// Moves one run here.
    pub(crate) fn place(self, side: usize, timeline: &mut Timeline<RunStats>) {
        stepping::go_to(timeline, self.moment(side));
    }
}
