//! The kinds of delivery problems, such as lost or duplicated records, that a config can cause or prevent.

use audit::Harm;
use serde::{Deserialize, Serialize};

/// The delivery problems that depend on the producer's configs.
pub const OF_WRITES: [HarmKind; 5] =
    [HarmKind::Lost, HarmKind::Duplicated, HarmKind::Reordered, HarmKind::Unavailable, HarmKind::Undelivered];
/// The delivery problems that depend on the consumer's configs.
pub const OF_READS: [HarmKind; 3] = [HarmKind::Skipped, HarmKind::Reprocessed, HarmKind::Rebalancing];

/// A kind of delivery problem: records are lost, duplicated, skipped or reordered, or cannot be delivered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum HarmKind {
    Lost,
    Duplicated,
    Skipped,
    Reordered,
    Reprocessed,
    Unavailable,
    /// A producer fails to deliver a record because of a single fault that lasts at most a minute.
    Undelivered,
    /// A group member repeatedly exceeds `max.poll.interval.ms`.
    Rebalancing,
}

impl HarmKind {
    /// All kinds, with the most severe first.
    pub const ALL: [HarmKind; 8] = [
        HarmKind::Lost,
        HarmKind::Duplicated,
        HarmKind::Skipped,
        HarmKind::Reordered,
        HarmKind::Reprocessed,
        HarmKind::Unavailable,
        HarmKind::Undelivered,
        HarmKind::Rebalancing,
    ];

    /// Returns whether the JavaScript API lists this kind in `findings`. It lists the others in `otherFindings`.
    pub fn is_main_finding(self) -> bool {
        !matches!(self, HarmKind::Undelivered | HarmKind::Rebalancing)
    }

    pub fn harm(self) -> Option<Harm> {
        Harm::ALL.get(self as usize).copied()
    }

    /// Returns the kind's name in the JavaScript API and on the command line.
    pub fn name(self) -> &'static str {
        match self {
            HarmKind::Undelivered => "undelivered",
            HarmKind::Rebalancing => "rebalancing",
            _ => self.harm().map_or("unavailable", Harm::name),
        }
    }

    pub fn title(self) -> &'static str {
        match self {
            HarmKind::Lost => "Lose an acknowledged record",
            HarmKind::Duplicated => "Write a record twice",
            HarmKind::Skipped => "Skip a record",
            HarmKind::Reordered => "Reorder a key",
            HarmKind::Reprocessed => "Process a record twice",
            HarmKind::Unavailable => "Stop writes",
            HarmKind::Undelivered => "Give up on a send",
            HarmKind::Rebalancing => "Keep rebalancing",
        }
    }
}
