//! Where a link places a command or the playhead within a run.

use engine::Time;
use serde::{Deserialize, Serialize};

/// A point in a run. Many queue entries can be processed at one instant, so the time alone is not enough.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "Fields", into = "Fields")]
pub struct Position {
    /// The instant, in simulated time.
    pub time: Time,
    /// The point within that instant.
    pub within: Within,
}

/// A point within one instant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Within {
    /// After this many entries of the instant. Commands count as entries.
    Entries(u64),
    /// After every entry of the instant.
    End,
    /// Version 1: the [`engine::Moment::sequence`], which counts entries from the start of the run.
    Sequence(u64),
}

impl Default for Position {
    /// The start of a run, before anything has been processed.
    fn default() -> Position {
        Position { time: Time::ZERO, within: Within::Entries(0) }
    }
}

/// A position as JSON.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Fields {
    time: Time,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    entries: Option<u64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    sequence: Option<u64>,
}

impl From<Fields> for Position {
    fn from(Fields { time, entries, sequence }: Fields) -> Position {
        let within = entries.map(Within::Entries).or(sequence.map(Within::Sequence)).unwrap_or(Within::End);
        Position { time, within }
    }
}

impl From<Position> for Fields {
    fn from(Position { time, within }: Position) -> Fields {
        match within {
            Within::Entries(entries) => Fields { time, entries: Some(entries), sequence: None },
            Within::End => Fields { time, entries: None, sequence: None },
            Within::Sequence(sequence) => Fields { time, entries: None, sequence: Some(sequence) },
        }
    }
}
