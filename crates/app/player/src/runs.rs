//! One to three timelines that share a simulated time. Nothing here knows about real time or pictures.

mod commands;
mod memory;
mod seeking;
mod start;

use std::cell::Cell;

use engine::{Duration, Snapshot, Time, Timeline};
use run_stats::RunStats;

use crate::position::{Position, SIDES_MAX};
pub use memory::memory_error;

/// How much further the time bar reaches when the user acts or plays at its end.
const EXTENSION: Duration = Duration::from_secs(10);
/// What is left to see after the last command that was given.
const HORIZON_TAIL: Duration = Duration::from_secs(2);

/// A single run, or the two or three sides of a comparison.
#[derive(Clone, Debug)]
pub struct Runs {
    timelines: Vec<Timeline<RunStats>>,
    now: Time,
    horizon: Time,
    /// The user has acted, or has played past the end of the time bar.
    is_open_ended: bool,
    memory_limit: u64,
    revision: u64,
    /// The future has changed since the viewport last asked.
    is_edited: Cell<bool>,
    /// The position has changed since the viewport last asked.
    has_jumped: Cell<bool>,
}

impl Runs {
    /// Starts at the time of the first timeline.
    pub(crate) fn new(timelines: Vec<Timeline<RunStats>>) -> Runs {
        assert!(timelines.len() <= SIDES_MAX, "a player has at most three sides");
        let horizon = |run: &Timeline<RunStats>| {
            run.horizon().max(run.commands().last().map_or(Time::ZERO, |last| last.moment.time + HORIZON_TAIL))
        };
        let mut runs = Runs {
            horizon: timelines.iter().map(horizon).max().expect("a player has at least one side"),
            timelines,
            now: Time::ZERO,
            memory_limit: engine::limits::PLAYER_BYTES_MAX,
            is_open_ended: false,
            revision: 0,
            is_edited: Cell::new(false),
            has_jumped: Cell::new(false),
        };
        runs.settle(runs.timelines[0].now());
        runs
    }

    /// Becomes `other`, but keeps its memory limit.
    pub(crate) fn replace(&mut self, other: Runs) {
        *self = Runs { memory_limit: self.memory_limit, revision: self.revision + 1, ..other };
    }

    pub fn timelines(&self) -> &[Timeline<RunStats>] {
        &self.timelines
    }

    /// For reading event logs, which may have to be derived again. After moving a timeline, go to a position.
    pub fn timelines_mut(&mut self) -> &mut [Timeline<RunStats>] {
        &mut self.timelines
    }

    /// Unlike a copy, this does not duplicate every checkpoint.
    pub(crate) fn into_timelines(self) -> Vec<Timeline<RunStats>> {
        self.timelines
    }

    /// The state of a side, with the newest records of each partition. Share consumers are also among its consumers.
    pub fn snapshot(&self, side: usize, records_max: usize) -> Snapshot {
        self.timelines[side].snapshot(records_max).with_share_members()
    }

    pub fn now(&self) -> Time {
        self.now
    }

    pub fn position(&self) -> Position {
        let mut position = Position::after(self.now);
        position
            .sequences
            .iter_mut()
            .zip(&self.timelines)
            .for_each(|(sequence, run)| *sequence = run.moment().sequence);
        position
    }

    /// Whether the playhead is at a position or beyond it. The first run decides.
    pub fn has_reached(&self, position: Position) -> bool {
        let first = &self.timelines[0];
        let is_instant_over = || first.peek().is_none_or(|next| next.time > position.time);
        self.now > position.time
            || (self.now == position.time && (first.moment().sequence >= position.sequences[0] || is_instant_over()))
    }

    /// How far the time bar reaches.
    pub fn horizon(&self) -> Time {
        self.horizon
    }

    pub(crate) fn is_open_ended(&self) -> bool {
        self.is_open_ended
    }

    pub fn set_horizon(&mut self, horizon: Time) {
        self.horizon = horizon;
    }

    pub(crate) fn extend_to(&mut self, time: Time) {
        self.horizon = self.horizon.max(time);
    }

    /// Makes room on the time bar to see what follows from now.
    pub(crate) fn extend(&mut self) {
        self.extend_to(self.now + EXTENSION);
        self.is_open_ended = true;
        self.is_edited.set(true);
    }

    /// At the end of the time bar, makes it longer. False if nothing is left to happen, or at the memory limit.
    pub(crate) fn make_room_to_play(&mut self) -> bool {
        if self.is_out_of_memory() || self.next_time().is_none() {
            return false;
        }
        if self.now >= self.horizon {
            self.extend();
        }
        true
    }

    /// Changes whenever something that a panel shows may have changed.
    pub fn revision(&self) -> u64 {
        self.revision
    }

    /// Starts a new revision, for a change in how the runs are shown.
    pub(crate) fn touch(&mut self) {
        self.revision += 1;
    }

    /// Whether the future has changed since the last call.
    pub(crate) fn take_edit(&self) -> bool {
        self.is_edited.take()
    }

    /// Whether the position has changed since the last call.
    pub(crate) fn take_jump(&self) -> bool {
        self.has_jumped.take()
    }

    /// Takes every side back to the time that one of them has gone back to.
    fn rewind(&mut self, now: Time) {
        for run in &mut self.timelines {
            if run.now() > now {
                run.seek(now);
            }
        }
        self.settle(now);
    }

    /// Sets the shared time after a jump.
    fn settle(&mut self, now: Time) {
        self.now = now;
        self.has_jumped.set(true);
        self.revision += 1;
        self.align();
    }

    /// Sets every timeline's own clock to the shared one, where that takes no entry from its queue.
    pub(crate) fn align(&mut self) {
        for run in &mut self.timelines {
            let is_free = run.peek().is_none_or(|next| next.time > self.now);
            if run.now() < self.now && is_free {
                run.advance_to(self.now);
            }
        }
    }

    fn next_time(&self) -> Option<Time> {
        self.timelines.iter().filter_map(Timeline::peek).map(|next| next.time).min()
    }
}
