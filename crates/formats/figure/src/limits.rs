//! The size limits of a figure. The manual lists them too.

use engine::limits::{COMMANDS_MAX, PARTITIONS_MAX};

/// Size limits. The playground uses higher limits than a figure, because its user can cancel a long simulation.
#[derive(Debug)]
pub struct Limits {
    pub text_bytes: usize,
    /// The total number of names that ranges such as `user-1..50` may expand to.
    pub range_names: usize,
    /// The maximum number of items of each kind: topics, declared partitions, producers, consumers and groups.
    pub things: usize,
    pub actions: usize,
    pub records: u64,
    /// The maximum duration of a figure with consumers. Idle consumers keep polling, which is costly to simulate.
    pub seconds_with_consumers: u64,
    /// The maximum number of event queue entries up to the last action.
    pub entries: u64,
    /// The maximum total size of the logs at the last action.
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
pub const SWITCH_VALUES: usize = 64;
/// The values in one chart.
pub const CHARTED: usize = 4;
pub const SIDES: usize = 3;
pub const THINGS: usize = 100;
pub const RECORDS: u64 = 2_000_000;
pub const DAYS: u64 = 30;
/// The maximum number of `step`, `ask` and `goal` lines.
pub const SECTIONS: usize = 20;
/// The maximum number of choices in one question.
pub const CHOICES: usize = 12;
/// The maximum number of combinations of option values that are tried for one goal.
pub const SETTINGS: usize = 256;
/// The maximum number of notes in each step. The same limit applies to the notes before the first step.
pub const NOTES: usize = 8;
/// The maximum length of a heading, a note, a choice, a reply or the name of one side of a comparison.
pub const TEXT_CHARACTERS: usize = 400;
/// The maximum number of shapes in a sketch, such as boxes and frames.
pub const SKETCH_THINGS: usize = 60;
pub const SKETCH_MARKS: usize = 40;
/// The maximum number of marks that point at one cell. If a log wraps, its marks are repeated below every line.
pub const SKETCH_MARKS_OF_CELL: usize = 4;
/// The maximum number of cells in one log or strip. Arrows have to be routed around each cell.
pub const SKETCH_LOG_CELLS: usize = 40;
/// The maximum length of an arrow's label. The layout tries many positions and widths for each label.
pub const SKETCH_LABEL_CHARACTERS: usize = 100;
pub const SKETCH_ARROWS: usize = 40;
/// The maximum number of cells in all logs, strips and tables together, plus the detail lines of boxes.
pub const SKETCH_CELLS: usize = 200;
/// The maximum number of participants in a sequence diagram, or of columns in a table.
pub const SKETCH_COLUMNS: usize = 8;
pub const SKETCH_DEPTH: usize = 5;
pub const SKETCH_CHARACTERS: usize = 200;
