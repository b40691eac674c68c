//! Decides which part of a motion each item takes, so that causes come first and texts do not fade into each other.

use std::ops::Range;

use super::{ARRIVAL, Change, FADE, STILL, has_moved};
use crate::geometry::Area;
use crate::item::Item;
use crate::part::Shape;

/// The share of the motion after which an awaited item has landed.
const LANDING: f32 = 0.6;
/// The same for the first two items of a chain, in which an awaited item has to wait itself.
const CHAIN_LANDINGS: [f32; 2] = [0.35, 0.7];
/// The share at which a leaving text is gone if a cause appears in its place, and if another text slides there.
const AT_ONCE: f32 = FADE / 4.0;
const PUSHED: f32 = 0.35;

#[derive(Clone, Debug, Default)]
pub struct Schedule {
    /// The items that do not take the whole motion, by id.
    turns: Vec<(String, Range<f32>)>,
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
    pub fn new(changes: &[Change]) -> Schedule {
        let schedule = Schedule { turns: turns(changes), ..Schedule::default() };
        let new_lines = schedule.new_lines(changes);
        let early_ends = early_ends(changes, &new_lines);
        Schedule { early_ends, early_changes: early_changes(changes, &new_lines), ..schedule }
    }

    fn new_lines<'a>(&self, changes: &'a [Change]) -> Vec<NewLine<'a>> {
        let mut new_lines = Vec::new();
        for change in changes {
            // In a blend, a text may already have appeared in the motion that plays on.
            let item = match change {
                Change::Stays(item) if !(item.is_moving && item.motion.from.is_some()) => Some(&**item),
                _ => coming(change),
            };
            let Some(item) = item else { continue };
            let landing = self.turns.iter().find(|(id, _)| *id == item.id).map_or(1.0, |(_, turn)| turn.end);
            let is_delivered = match change {
                Change::Travels(old, _) => old.parent != item.parent,
                _ => item.motion.from.is_some(),
            };
            let start = match change {
                Change::Stays(_) => AT_ONCE,
                // It is part of a frame, so it appears at once, wherever it has got to.
                Change::Enters(_) if is_delivered && item.is_moving => AT_ONCE,
                _ if item.motion.is_cause => AT_ONCE,
                _ if is_delivered => landing * ARRIVAL,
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

    /// How far an item's own motion has got at a share of the whole.
    pub fn share_of(&self, item: &Item, share: f32) -> f32 {
        let Some((_, turn)) = self.turns.iter().find(|(id, _)| *id == item.id) else { return share };
        ((share - turn.start) / (turn.end - turn.start)).clamp(0.0, 1.0)
    }

    /// The share at which a leaving item has faded out.
    pub fn end_of(&self, item: &Item) -> f32 {
        let usual = if item.motion.is_cause && !item.motion.lingers { FADE } else { ARRIVAL + FADE / 2.0 };
        self.early_ends.iter().find(|(id, _)| *id == item.id).map_or(usual, |(_, end)| end.min(usual))
    }
}

fn coming(change: &Change) -> Option<&Item> {
    match change {
        Change::Travels(_, item) | Change::Enters(item) => Some(item),
        Change::Stays(_) | Change::Leaves(_) => None,
    }
}

/// Whether a change is the arrival of the item with this id, or a delivery to it if it has children.
fn arrives_at(change: &Change, id: &str, has_children: bool) -> bool {
    let top = |item: &Item| item.parts.first().map_or(0.0, |body| body.bounds().y) + item.shift.y;
    let is_inside = |item: &Item| item.parent.as_deref() == Some(id) && item.motion.from.is_some();
    match change {
        Change::Enters(item) => (item.id == id && !has_children) || is_inside(item),
        Change::Travels(old, new) if new.id == id => !has_children && (top(old) - top(new)).abs() > STILL,
        Change::Travels(old, new) => is_inside(new) && old.parent != new.parent,
        Change::Stays(_) | Change::Leaves(_) => false,
    }
}

/// An awaited item moves in the first part of the motion, and the items that wait for it move afterwards.
fn turns(changes: &[Change]) -> Vec<(String, Range<f32>)> {
    let mut awaited: Vec<&str> = Vec::new();
    let mut waiting: Vec<&str> = Vec::new();
    for item in changes.iter().filter_map(coming) {
        let Some(id) = &item.motion.awaits else { continue };
        let count = awaited.len();
        let has_children = changes.iter().filter_map(coming).any(|other| other.parent.as_ref() == Some(id));
        let causes = changes.iter().filter(|change| arrives_at(change, id, has_children)).filter_map(coming);
        awaited.extend(causes.map(|cause| cause.id.as_str()));
        if awaited.len() > count {
            waiting.push(&item.id);
        }
    }

    let is_chain = awaited.iter().any(|id| waiting.contains(id));
    let [first, second] = if is_chain { CHAIN_LANDINGS } else { [LANDING; 2] };
    let turn = |id: &&str| match (waiting.contains(id), awaited.contains(id)) {
        (false, _) => ((*id).to_owned(), 0.0..first),
        (true, true) => ((*id).to_owned(), first..second),
        (true, false) => ((*id).to_owned(), second..1.0),
    };
    awaited.iter().chain(&waiting).map(turn).collect()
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
        let own_return = changes.iter().filter_map(coming).find(|other| item.motion.is_anchored && other.id == item.id);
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
