//! Simulating up to a version's playhead, in slices.

use course::link::Placing;
use engine::{InputError, Time};
use player::Position;

use super::opening::Opening;
use super::version::Version;

/// Queue entries between clock checks. On a large cluster, one entry can take a millisecond.
const ENTRIES: usize = 16;
/// Thousandths of a link's work that placing its commands takes. It keeps no checkpoints, so it is the faster part.
const PLACING_SHARE: u64 = 400;

/// The progress of long-running work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    /// The simulated time that it has to reach.
    pub goal: Time,
    /// From 0 to 1,000.
    pub thousandths: u64,
}

pub struct Work {
    pub phase: Phase,
    pub purpose: Purpose,
    pub was_playing: bool,
    /// Whether the result plays.
    pub plays: bool,
    /// Thousandths of the whole that earlier phases have done.
    pub done: u64,
}

pub enum Phase {
    /// A link's commands are placed in the run.
    Placing(Box<(Placing, Opening)>),
    /// The runs go to the playhead.
    Running(Version),
}

pub enum Purpose {
    Open {
        notices: Vec<String>,
    },
    Change,
    /// A change that the picture shows against the run before it.
    Switch,
    Undo,
    Redo,
}

impl Work {
    /// The version, once its runs are at its playhead. If they need more than `bytes_max` to get there, an
    /// opening ends at that limit, and other work fails.
    pub fn advance(
        &mut self,
        bytes_max: u64,
        has_time: &mut dyn FnMut() -> bool,
    ) -> Result<Option<Version>, InputError> {
        loop {
            match &mut self.phase {
                Phase::Placing(link) => {
                    if link.0.advance(bytes_max) {
                        let opening = link.1.clone().placed(link.0.replay());
                        self.done = self.progress().thousandths;
                        self.phase = Phase::Running(opening.version()?);
                        self.purpose = Purpose::Open { notices: opening.notices };
                    }
                }
                Phase::Running(version) => {
                    let (position, mut runs) = (version.position, version.timelines.iter_mut().enumerate());
                    if runs.all(|(side, timeline)| timeline.approach(position.moment(side), ENTRIES)) {
                        return Ok(Some(version.clone()));
                    }
                    let share = bytes_max / version.timelines.len() as u64;
                    let mut behind = version.timelines.iter().filter(|run| run.now() < position.time);
                    if let Some(full) = behind.find(|run| run.is_full(share)) {
                        if !matches!(self.purpose, Purpose::Open { .. }) {
                            return Err(player::memory_error(full.now(), bytes_max));
                        }
                        version.position = Position::after(full.now());
                    }
                }
            }
            if !has_time() {
                return Ok(None);
            }
        }
    }

    pub fn progress(&self) -> Progress {
        let share = |now: Time, goal: Time| (u128::from(now.min(goal).0) * 1_000 / u128::from(goal.0.max(1))) as u64;
        match &self.phase {
            Phase::Placing(link) => {
                let (now, goal) = link.0.times();
                Progress { goal, thousandths: share(now, goal) * PLACING_SHARE / 1_000 }
            }
            Phase::Running(Version { timelines, position, .. }) => {
                let sum: u64 = timelines.iter().map(|timeline| share(timeline.now(), position.time)).sum();
                let thousandths = self.done + sum / timelines.len() as u64 * (1_000 - self.done) / 1_000;
                Progress { goal: position.time, thousandths }
            }
        }
    }
}
