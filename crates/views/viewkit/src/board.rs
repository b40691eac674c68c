//! What the learner has done on a goal's board.

use moves::board::Board;
use picture::BoardMove;

/// The fact that says why a board cannot be set up from its run.
pub const BOARD_ERROR: &str = "board.error";

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BoardState {
    pub written: Board,
    /// The name of each tile that was placed, with the id of its bin.
    pub placed: Vec<(String, String)>,
    /// No tile has moved since the learner pressed Check.
    pub is_checked: bool,
    /// The goal is over, so Kafka's placements give nothing away.
    pub is_solved: bool,
    pub failed_rack: Option<String>,
    /// Where the selected tile is being dragged, in pixels.
    pub pointer: Option<(i32, i32)>,
}

impl BoardState {
    pub fn new(written: Board) -> BoardState {
        BoardState {
            written,
            placed: Vec::new(),
            is_checked: false,
            is_solved: false,
            failed_rack: None,
            pointer: None,
        }
    }

    pub fn make(&mut self, made: &BoardMove) {
        match made {
            BoardMove::Place { tile, bin } => {
                self.placed.retain(|(other, _)| other != tile);
                self.placed.push((tile.clone(), bin.clone()));
                self.is_checked = false;
            }
            BoardMove::Check => (self.is_checked, self.failed_rack) = (true, None),
            BoardMove::Fail(rack) if self.failed_rack.as_ref() == Some(rack) => self.failed_rack = None,
            BoardMove::Fail(rack) => self.failed_rack = Some(rack.clone()),
        }
    }
}
