//! Decides which part of a motion each item takes, so that causes come first and texts do not fade into each other.

use std::ops::Range;

use super::turns::{Timing, turns};
use super::{ARRIVAL, Change, FADE, STILL, has_moved};
use crate::geometry::Area;
use crate::item::Item;
use crate::part::Shape;

/// The share at which a leaving text is gone if a cause appears in its place, and if another text slides there.
const AT_ONCE: f32 = FADE / 4.0;
const PUSHED: f32 = 0.35;

#[derive(Clone, Debug, Default)]
pub struct Schedule {
    /// The part of the motion that each change takes.
    turns: Vec<Range<f32>>,
    /// The leaving items that make way for another text, each with the share at which it is gone.
    early_ends: Vec<(String, f32)>,
    /// The items that change their text at once, because a cause appears in the place of the old one.
    early_changes: Vec<String>,
}

/// A line of text in the second picture, with the share from which it is in the way of others.
struct NewLine<'a> {
    owner: &'a str,
    area: Area,
    start: f32,
}

impl Schedule {
    pub fn new(changes: &[Change], timing: Timing) -> Schedule {
        let schedule = Schedule { turns: turns(changes, timing), ..Schedule::default() };
        let new_lines = schedule.new_lines(changes);
        let early_ends = early_ends(changes, &new_lines);
        Schedule { early_ends, early_changes: early_changes(changes, &new_lines), ..schedule }
    }

    fn new_lines<'a>(&self, changes: &'a [Change]) -> Vec<NewLine<'a>> {
        let mut new_lines = Vec::new();
        for (change, turn) in changes.iter().zip(&self.turns) {
            // In a blend, a text may already have appeared in the motion that plays on.
            let item = match change {
                Change::Stays(item) if !(item.is_moving && item.motion.from.is_some()) => Some(&**item),
                _ => change.coming(),
            };
            let Some(item) = item else { continue };
            let is_delivered = match change {
                Change::Travels(old, _) => old.parent != item.parent,
                _ => item.motion.from.is_some(),
            };
            let start = match change {
                Change::Stays(_) => AT_ONCE,
                // It is part of a frame, so it appears at once, wherever it has got to.
                Change::Enters(_) if is_delivered && item.is_moving => AT_ONCE,
                _ if item.motion.is_cause => AT_ONCE,
                _ if is_delivered => turn.end * ARRIVAL,
                Change::Travels(old, _) if has_moved(old, item) || has_sliding_text(old, item) => PUSHED,
                _ => ARRIVAL,
            };
            new_lines.extend(lines(item).map(|area| NewLine { owner: &item.id, area, start }));
        }
        new_lines
    }

    /// Whether an item shows its new content from the start.
    pub fn changes_at_once(&self, item: &Item) -> bool {
        item.motion.is_cause || self.early_changes.contains(&item.id)
    }

    /// How far the change at a place has got at a share of the whole motion.
    pub fn share_of(&self, place: usize, share: f32) -> f32 {
        let turn = &self.turns[place];
        ((share - turn.start) / (turn.end - turn.start)).clamp(0.0, 1.0)
    }

    /// The share at which a leaving item has faded out.
    pub fn end_of(&self, item: &Item) -> f32 {
        let usual = if item.motion.is_cause && !item.motion.lingers { FADE } else { ARRIVAL + FADE / 2.0 };
        self.early_ends.iter().find(|(id, _)| *id == item.id).map_or(usual, |(_, end)| end.min(usual))
    }
}

/// Whether a text moves within an item that stays where it is.
fn has_sliding_text(old: &Item, new: &Item) -> bool {
    old.parts.iter().zip(&new.parts).any(|(old, new)| match (&old.shape, &new.shape) {
        (Shape::Text(old), Shape::Text(new)) => old.spans == new.spans && old.at.distance(new.at) > STILL,
        _ => false,
    })
}

fn lines(item: &Item) -> impl Iterator<Item = Area> {
    let texts = item.parts.iter().filter(|part| matches!(part.shape, Shape::Text(_)) && part.opacity > 0.0);
    texts.map(|text| text.bounds()).map(|line| Area { x: line.x + item.shift.x, y: line.y + item.shift.y, ..line })
}

/// A leaving item is gone before a text appears in its place, and before its anchored self appears elsewhere.
fn early_ends(changes: &[Change], new_lines: &[NewLine<'_>]) -> Vec<(String, f32)> {
    let end_of = |item: &Item| {
        let covering = lines(item).flat_map(|own| new_lines.iter().filter(move |line| line.area.overlaps(own)));
        // Two items with one id must never be in the same frame.
        let own_return =
            changes.iter().filter_map(Change::coming).find(|other| item.motion.is_anchored && other.id == item.id);
        let own_return = own_return.map(|other| if other.motion.is_cause || other.is_moving { 0.0 } else { ARRIVAL });
        covering.map(|line| line.start).chain(own_return).reduce(f32::min)
    };
    let leaving = changes.iter().filter_map(|change| if let Change::Leaves(item) = change { Some(item) } else { None });
    leaving.filter_map(|item| Some((item.id.clone(), end_of(item)?))).collect()
}

fn early_changes(changes: &[Change], new_lines: &[NewLine<'_>]) -> Vec<String> {
    let causes = Vec::from_iter(new_lines.iter().filter(|line| line.start == AT_ONCE));
    let is_in_the_way =
        |old: &Item| lines(old).any(|own| causes.iter().any(|cause| cause.owner != old.id && cause.area.overlaps(own)));
    let changed = changes.iter().filter(|_| !causes.is_empty()).filter_map(|change| match change {
        Change::Travels(old, new) if !has_moved(old, new) && is_in_the_way(old) => Some(old.id.clone()),
        _ => None,
    });
    changed.collect()
}
