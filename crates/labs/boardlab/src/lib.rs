//! The calculations of a goal's board: its tiles and bins, Kafka's own answers, and the scores of any placement.
#![cfg_attr(not(test), warn(clippy::disallowed_methods))]

mod facts;
mod group;
mod puzzle;
mod replicas;
mod scores;

use engine::{Scenario, Snapshot};
use moves::board::{Board, BoardKind};

pub use facts::{Facts, facts, tally};
pub use puzzle::{Answer, Bin, Placement, Puzzle, TRAY, Tile};
pub use scores::{counts, is_moved, load, score, survivors};

/// Sets a board up from the state of a run. The error says why that state does not suit it.
pub fn set_up(board: &Board, scenario: &Scenario, state: &Snapshot) -> Result<Puzzle, String> {
    match board.kind {
        BoardKind::Assign | BoardKind::Revoke => group::set_up(board, state),
        BoardKind::Replicas => replicas::set_up(board, scenario, state),
    }
}
