//! The harms that a config can decide.

use audit::Harm;
use serde::{Deserialize, Serialize};

/// The harms that a producer can decide.
pub const OF_WRITES: [HarmKind; 5] =
    [HarmKind::Lost, HarmKind::Duplicated, HarmKind::Reordered, HarmKind::Unavailable, HarmKind::Undelivered];
/// The harms that a consumer can decide.
pub const OF_READS: [HarmKind; 3] = [HarmKind::Skipped, HarmKind::Reprocessed, HarmKind::Rebalancing];

/// A harm of the audit, or something that keeps records from getting through.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum HarmKind {
    Lost,
    Duplicated,
    Skipped,
    Reordered,
    Reprocessed,
    Unavailable,
    /// A producer gives up on a record after one fault that ends within a minute.
    Undelivered,
    /// A member exceeds its poll interval again and again.
    Rebalancing,
}

impl HarmKind {
    /// The worst first.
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

    /// Whether it may appear in `findings` of the JavaScript API, on whose kinds programs match.
    pub fn is_released(self) -> bool {
        !matches!(self, HarmKind::Undelivered | HarmKind::Rebalancing)
    }

    pub fn harm(self) -> Option<Harm> {
        Harm::ALL.get(self as usize).copied()
    }

    /// Its name in the JavaScript API and on the command line.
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
