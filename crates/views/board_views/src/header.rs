//! Draws the top of the board: the headline and the Check button.
//!
//! A board is a puzzle in which the learner places tiles (partitions or replicas) in bins (consumers or brokers).

use boardlab::Tile;
use picture::{Action, Area, BoardMove, ButtonStyle, ButtonVariant, Control, ControlKind, Picture, ViewChange};
use viewkit::{Claim, Context, Press, header};

use crate::claim::BoardClaim;
use crate::model::Model;
use crate::words;

pub fn draw(picture: &mut Picture, model: &Model<'_>, area: Area) {
    let (button, rest) = area.split_right(if model.is_narrow { 70.0 } else { 120.0 }, 4.0);
    let (line, detail) = rest.inset(3.0, 0.0).split_top(26.0, 0.0);
    let outcome = claim(model).outcome();
    picture.add(outcome.item("outcome", line, Some(detail)).cause());
    header::add_facts(picture, &outcome);
    picture.controls.push(check_button(model).at(button));
    let bins = (0..model.puzzle.bins.len()).map(Some).chain(model.has_tray().then_some(None));
    let contents: Vec<_> = bins.map(|bin| words::contents(model, &model.placement, bin)).collect();
    picture.summary = format!("{}. {}", outcome.headline[0], contents.join(" "));
}

/// Returns the Check button. It is shown even when a check is not possible, so that it keeps the keyboard focus.
fn check_button(model: &Model<'_>) -> Control {
    let (action, variant) = match model.unplaced() {
        _ if model.state.is_solved => {
            (Action::Refuse("Press \"Try again\" to start over.".into()), ButtonVariant::Plain)
        }
        0 => (Action::View(ViewChange::Board(BoardMove::Check)), ButtonVariant::Primary),
        _ => (Action::Refuse(format!("Place every {} first.", words::noun(model))), ButtonVariant::Plain),
    };
    Control::new("check", "Check", ControlKind::Button(action, ButtonStyle::text("Check", variant))).named(Press::CHECK)
}

fn claim<'a>(model: &'a Model<'a>) -> BoardClaim<'a> {
    if let Some(held) = model.held {
        let tile = words::tile(model, &model.puzzle.tiles[held]);
        return BoardClaim::Holding { tile, is_dragged: model.pointer().is_some() };
    }
    if let Some(failure) = rack_failure(model) {
        return failure;
    }
    let unplaced = model.unplaced();
    let is_checked = model.state.is_checked;
    let is_finished = unplaced == 0 && model.placement != model.start;
    if is_checked || is_finished {
        BoardClaim::Placed { is_checked, model: Context(model) }
    } else {
        BoardClaim::Unfinished { unplaced, model: Context(model) }
    }
}

/// Returns the effect of the rack failure on this placement, assuming that every replica was in sync.
fn rack_failure<'a>(model: &Model<'a>) -> Option<BoardClaim<'a>> {
    let puzzle = &model.puzzle;
    let rack = model.state.failed_rack.as_ref()?;
    let failed = (0..puzzle.bins.len()).find(|bin| model.is_down(Some(*bin)))?;
    let left = |tile: &Tile| boardlab::survivors(puzzle, &model.placement, tile.partition, failed);
    let leaders = puzzle.tiles.iter().filter(|tile| tile.is_leader);
    let weakest = leaders.clone().min_by_key(|tile| left(tile))?;
    let replicas = left(weakest);
    let needed = weakest.min_isr;
    let partitions = units::list(leaders.filter(|tile| left(tile) < needed).map(|tile| puzzle.partition_name(tile)));
    Some(match replicas {
        _ if replicas >= needed => BoardClaim::SurvivesRack { rack, replicas },
        0 => BoardClaim::Offline { rack, partition: puzzle.partition_name(weakest) },
        _ => BoardClaim::BelowMinIsr { rack, partitions, weakest: weakest.partition, replicas, needed },
    })
}
