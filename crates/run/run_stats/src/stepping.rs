//! Loops over queue entries. None is generic or `async`, because it would then be compiled with its caller.

use engine::{Moment, Time, Timeline};

use crate::observer::RunStats;

/// Why a loop has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Halt {
    /// No more entries are due.
    Arrived,
    OutOfMemory,
    /// It has processed as many entries as it was allowed to.
    OutOfEntries,
}

/// Goes to a moment. The sequence number `u64::MAX` means the end of the instant.
pub fn go_to(timeline: &mut Timeline<RunStats>, moment: Moment) {
    match moment {
        moment if moment == timeline.moment() => {}
        Moment { time, sequence: u64::MAX } => timeline.seek(time),
        moment => timeline.seek_moment(moment),
    }
}

/// Processes entries on the way to `end`, until one leaves the timeline with more than `bytes_max`.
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

/// Processes entries up to `time`. Only those that have not been run before are subject to `bytes_max`.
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

/// Processes the next entry, if it is due up to `time`.
fn step_until(timeline: &mut Timeline<RunStats>, time: Time) -> bool {
    timeline.peek().is_some_and(|next| next.time <= time) && timeline.step_entry()
}
