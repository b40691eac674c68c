//! Handles dragging a tile on a board. A press with almost no movement counts as a tap.

use picture::{Action, DropZone, Picture, Point};
use views::{BoardState, Subject};

use crate::player::Player;

/// How far the pointer may move during a tap, in pixels.
const SLOP: f32 = 8.0;

#[derive(Clone, Debug)]
pub struct TileDrag {
    tile: String,
    tap: Option<Action>,
    zones: Vec<DropZone>,
    origin: Point,
    has_moved: bool,
}

impl TileDrag {
    /// Starts a drag. Returns `None` if there is nothing to drag at this point.
    pub fn grab(picture: &Picture, origin: Point) -> Option<TileDrag> {
        let item = picture.hit(origin)?;
        let zones: Vec<DropZone> = picture.drops.iter().filter(|zone| zone.item == item.id).cloned().collect();
        (!zones.is_empty()).then(|| TileDrag {
            tile: item.id.clone(),
            tap: item.click.clone(),
            zones,
            origin,
            has_moved: false,
        })
    }

    pub fn move_to(&mut self, player: &mut Player, at: Point) {
        self.has_moved |= at.distance(self.origin) > SLOP;
        if self.has_moved {
            hold(player, Some(self.tile.clone()), Some(at));
            player.viewport().cut();
        }
    }

    /// Drops the tile at a point, or cancels the drag if `at` is `None`. The caller performs the returned action.
    pub fn release(self, player: &mut Player, at: Option<Point>) -> Option<Action> {
        if !self.has_moved && at?.distance(self.origin) <= SLOP {
            return self.tap;
        }
        hold(player, None, None);
        player.viewport().shorten_blend();
        let at = at?;
        self.zones.into_iter().find(|zone| zone.area.contains(at)).map(|zone| zone.entry.action)
    }
}

fn hold(player: &mut Player, selection: Option<String>, at: Option<Point>) {
    let subject = player.subject().clone();
    let pointer = at.map(|at| (at.x as i32, at.y as i32));
    let board = subject.board.map(|board| BoardState { pointer, ..board });
    player.set_subject(Subject { selection, board, ..subject });
}
