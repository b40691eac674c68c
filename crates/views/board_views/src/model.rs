//! The current state of the board, and the actions that move its tiles.
//!
//! A board is a puzzle in which the learner places tiles (partitions or replicas) in bins (consumers or brokers).

use boardlab::{Puzzle, TRAY, Tile};
use moves::board::{BoardKind, Score};
use picture::{Action, BoardMove, Point, ViewChange, point};
use viewkit::{BoardState, Input, Subject};

pub struct Model<'a> {
    pub puzzle: Puzzle,
    pub kind: BoardKind,
    pub state: &'a BoardState,
    pub subject: &'a Subject,
    pub start: Vec<Option<usize>>,
    pub placement: Vec<Option<usize>>,
    /// The tile that the learner has picked up.
    pub held: Option<usize>,
    pub is_narrow: bool,
}

pub fn tile_id(tile: &Tile) -> String {
    format!("tile:{}", tile.name)
}

impl<'a> Model<'a> {
    pub fn new(input: &Input<'a>) -> Result<Model<'a>, String> {
        let subject = input.subject;
        let run = input.run();
        let state = subject.board.as_ref().ok_or("This step has no board.")?;
        let puzzle = boardlab::set_up(&state.written, run.scenario, run.snapshot)?;
        Ok(Model {
            kind: state.written.kind,
            state,
            subject,
            start: puzzle.placement(&[]),
            placement: puzzle.placement(&state.placed),
            held: puzzle.tiles.iter().position(|tile| subject.selection == Some(tile_id(tile))),
            is_narrow: input.size.is_narrow(),

            puzzle,
        })
    }

    pub fn pointer(&self) -> Option<Point> {
        self.state.pointer.map(|(x, y)| point(x as f32, y as f32))
    }

    pub fn has_tray(&self) -> bool {
        self.kind == BoardKind::Revoke || (self.start.contains(&None) && !self.state.is_solved)
    }

    pub fn has_mixed_subscriptions(&self) -> bool {
        self.puzzle.bins.iter().any(|bin| bin.topics.len() < self.puzzle.topics.len())
    }

    pub fn shows_load(&self) -> bool {
        self.puzzle.board.shown_scores().contains(&Score::HighestLoad)
    }

    /// Returns how many tiles the learner must still place before pressing Check.
    pub fn unplaced(&self) -> usize {
        if self.kind == BoardKind::Revoke { 0 } else { self.puzzle.tiles_in(&self.placement, None).count() }
    }

    pub fn is_down(&self, bin: Option<usize>) -> bool {
        self.state.failed_rack.is_some() && bin.is_some_and(|bin| self.puzzle.bins[bin].rack == self.state.failed_rack)
    }

    pub fn bin_id(&self, bin: Option<usize>) -> &str {
        bin.map_or(TRAY, |bin| &self.puzzle.bins[bin].id)
    }

    /// Returns a bin's long and short titles, such as "Consumer A" and "A".
    pub fn titles(&self, bin: Option<usize>) -> [String; 2] {
        match (bin.map(|bin| self.puzzle.bins[bin].name.as_str()), self.kind) {
            (None, BoardKind::Revoke) => ["Revoked", "Revoked"].map(str::to_owned),
            (None, BoardKind::Assign) => ["No owner", "Free"].map(str::to_owned),
            (None, BoardKind::Replicas) => ["To place", "Free"].map(str::to_owned),
            (Some(id), BoardKind::Replicas) => self.subject.broker_titles(id.parse().unwrap_or_default()),
            (Some(name), _) => match self.subject.labels.get(name) {
                Some(label) => [label.clone(), name.to_owned()],
                None => [format!("Consumer {name}"), name.to_owned()],
            },
        }
    }

    /// Returns whether to show each partition's previous owner. This can reveal Kafka's answer, so the owners are shown
    /// only if the puzzle needs them.
    pub fn shows_owners(&self) -> bool {
        self.start.iter().any(Option::is_some) || self.puzzle.board.shown_scores().contains(&Score::Moved)
    }

    /// Returns an action that moves a tile to a bin, or that explains why the move is not allowed.
    pub fn put(&self, tile: usize, bin: Option<usize>) -> Action {
        let moved = &self.puzzle.tiles[tile];
        let [title, _] = self.titles(bin);
        if bin.is_none_or(|bin| self.puzzle.allows(&self.placement, tile, bin)) {
            return Action::View(ViewChange::Board(BoardMove::Place {
                tile: moved.name.clone(),
                bin: self.bin_id(bin).to_owned(),
            }));
        }
        let name = self.puzzle.partition_name(moved);
        Action::Refuse(match self.kind {
            BoardKind::Assign => format!("{title} does not subscribe to {}.", self.puzzle.topics[moved.topic]),
            BoardKind::Revoke => format!(
                "In this step you only revoke partitions. {name} can be assigned to {title} after it is revoked."
            ),
            BoardKind::Replicas => format!("{title} already has a replica of {name}."),
        })
    }

    /// Returns the action for a tap on a bin, if the learner has picked up a tile from another bin.
    pub fn put_held(&self, bin: Option<usize>) -> Option<Action> {
        self.held.filter(|tile| self.placement[*tile] != bin).map(|tile| self.put(tile, bin))
    }
}
