//! Loops that process the simulation's event queue. They are not generic or `async`, so they are compiled with this
//! crate's optimization level instead of the caller's.
//!
//! A moment is a simulated time plus a sequence number that orders the queue entries with the same timestamp.

use engine::{Moment, Time, Timeline};

use crate::observer::RunStats;

/// Why a loop has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Halt {
    /// The loop has reached its target.
    Arrived,
    OutOfMemory,
    /// The loop has processed the maximum number of queue entries.
    OutOfEntries,
}

/// Moves the timeline to a moment. The sequence number `u64::MAX` means after all entries with that timestamp.
pub fn go_to(timeline: &mut Timeline<RunStats>, moment: Moment) {
    match moment {
        moment if moment == timeline.moment() => {}
        Moment { time, sequence: u64::MAX } => timeline.seek(time),
        moment => timeline.seek_moment(moment),
    }
}

/// Moves the timeline toward a moment, by at most `entries` steps after its nearest checkpoint. Returns whether it has
/// arrived.
pub fn approach(timeline: &mut Timeline<RunStats>, moment: Moment, entries: usize) -> bool {
    moment == timeline.moment() || timeline.approach(moment, entries)
}

/// Runs the simulation until the moment `end`. Stops early after `entries` steps, or if the timeline uses more memory
/// than `bytes_max`.
pub fn play(timeline: &mut Timeline<RunStats>, end: Moment, entries: usize, bytes_max: u64) -> Halt {
    for _ in 0..entries {
        if timeline.moment().sequence >= end.sequence || !step_until(timeline, end.time) {
            return Halt::Arrived;
        }
        if timeline.memory_bytes() > bytes_max {
            return Halt::OutOfMemory;
        }
    }
    Halt::OutOfEntries
}

/// Runs the simulation until `time`, for at most `entries` steps. `bytes_max` limits the timeline's memory, except
/// during a replay.
pub fn extend(timeline: &mut Timeline<RunStats>, time: Time, entries: usize, bytes_max: u64) -> Halt {
    for _ in 0..entries {
        if timeline.is_full(bytes_max) {
            return Halt::OutOfMemory;
        }
        if !step_until(timeline, time) {
            return Halt::Arrived;
        }
    }
    Halt::OutOfEntries
}

/// Processes the next queue entry if it is scheduled at or before `time`.
fn step_until(timeline: &mut Timeline<RunStats>, time: Time) -> bool {
    timeline.peek().is_some_and(|next| next.time <= time) && timeline.step_entry()
}
