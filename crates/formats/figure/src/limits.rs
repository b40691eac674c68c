//! How large a figure can be. `docs/reference/figures.md` lists these.

use engine::limits::{COMMANDS_MAX, PARTITIONS_MAX};

/// The limits that are higher in the playground, which works in slices that the user can cancel.
#[derive(Debug)]
pub struct Limits {
    pub text_bytes: usize,
    /// Of all ranges together.
    pub range_names: usize,
    /// Of each kind: topics, described partitions, producers, consumers and groups.
    pub things: usize,
    pub actions: usize,
    pub records: u64,
    /// Consumers poll all the time, so their idle hours are not free.
    pub seconds_with_consumers: u64,
    /// Queue entries up to the last action.
    pub entries: u64,
    /// What the logs hold by then.
    pub log_bytes: u64,
}

pub const FIGURE: Limits = Limits {
    text_bytes: 20_000,
    range_names: RANGE_NAMES,
    things: THINGS,
    actions: 500,
    records: RECORDS,
    seconds_with_consumers: 3_600,
    entries: 2_000_000,
    log_bytes: u64::MAX,
};

pub const PLAYGROUND: Limits = Limits {
    text_bytes: 4_000_000,
    range_names: 1_000_000,
    things: PARTITIONS_MAX as usize,
    actions: COMMANDS_MAX,
    records: u64::MAX,
    seconds_with_consumers: DAYS * 86_400,
    entries: 100_000_000,
    log_bytes: engine::limits::PLAYER_BYTES_MAX,
};

pub const RANGE_NAMES: usize = 10_000;
pub const NAME_BYTES: usize = 249;
pub const SWITCHES: usize = 4;
pub const SWITCH_VALUES: usize = 8;
pub const SIDES: usize = 3;
pub const THINGS: usize = 100;
pub const RECORDS: u64 = 2_000_000;
pub const DAYS: u64 = 30;
/// The `step`, `ask` and `goal` lines.
pub const SECTIONS: usize = 20;
/// Of one question.
pub const CHOICES: usize = 12;
/// The settings of the switches that are tried for one goal.
pub const SETTINGS: usize = 256;
/// Above the first step, and in each step.
pub const NOTES: usize = 8;
/// Of a heading, a note or the name of a side.
pub const TEXT_CHARACTERS: usize = 400;
/// Boxes, frames and so on.
pub const SKETCH_THINGS: usize = 60;
pub const SKETCH_MARKS: usize = 40;
/// Each is repeated below every line of a log that wraps.
pub const SKETCH_MARKS_OF_CELL: usize = 4;
/// Of one log or strip. Each is an obstacle for the arrows to the others.
pub const SKETCH_LOG_CELLS: usize = 40;
/// Of an arrow's label, for which many places and widths are tried.
pub const SKETCH_LABEL_CHARACTERS: usize = 100;
pub const SKETCH_ARROWS: usize = 40;
/// Of all logs, strips and tables, with the details of boxes.
pub const SKETCH_CELLS: usize = 200;
/// Lifelines, or the columns of a table.
pub const SKETCH_COLUMNS: usize = 8;
pub const SKETCH_DEPTH: usize = 5;
pub const SKETCH_CHARACTERS: usize = 200;
