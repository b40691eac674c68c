//! Finds the trips in a film. A trip is an item's way from where it appears or rests to where it next rests or goes.

use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

use picture::{Item, Picture, Point};

/// An item that moves less than this between two frames is at rest.
const REST: f32 = 0.05;

pub struct Trip<'a> {
    /// The index of its first frame.
    pub start: usize,
    /// The item in each frame. There are at least two.
    pub steps: Vec<&'a Item>,
    /// Whether the item was missing from the frame before.
    pub is_entrance: bool,
    /// Its parent before it set out. It has its new one as soon as it does, even before it has visibly moved.
    first_parent: Option<&'a str>,
}

impl<'a> Trip<'a> {
    pub fn id(&self) -> &'a str {
        &self.steps[0].id
    }

    pub fn last(&self) -> &'a Item {
        self.steps[self.steps.len() - 1]
    }

    pub fn frames(&self) -> Range<usize> {
        self.start..self.start + self.steps.len()
    }

    pub fn destination(&self) -> Point {
        self.last().position()
    }

    /// How far the item still is from its destination in a frame, or 0 outside the trip.
    pub fn distance_left(&self, frame: usize) -> f32 {
        let step = frame.checked_sub(self.start).and_then(|index| self.steps.get(index));
        step.map_or(0.0, |item| item.position().distance(self.destination()))
    }

    /// Whether the item is delivered somewhere, and does not just shift with its surroundings.
    pub fn is_delivery(&self) -> bool {
        self.last().motion.from.is_some() && (self.is_entrance || self.changes_parent())
    }

    pub fn changes_parent(&self) -> bool {
        self.first_parent != self.last().parent.as_deref()
    }

    pub fn first_parent(&self) -> Option<&'a str> {
        self.first_parent
    }
}

pub fn by_id(picture: &Picture) -> BTreeMap<&str, &Item> {
    picture.items.iter().map(|item| (item.id.as_str(), &**item)).collect()
}

pub fn has_moved(before: &Item, after: &Item) -> bool {
    before.position().distance(after.position()) >= REST
}

pub fn find(frames: &[Rc<Picture>]) -> Vec<Trip<'_>> {
    let items = Vec::from_iter(frames.iter().map(|frame| by_id(frame)));
    let mut ended = Vec::new();
    let mut under_way: BTreeMap<&str, Trip<'_>> = BTreeMap::new();
    for index in 1..frames.len() {
        // A picture with another size has other coordinates.
        let is_comparable = frames[index].size == frames[index - 1].size;
        let mut continued = BTreeMap::new();
        for (id, item) in items[index].iter().filter(|_| is_comparable) {
            let Some(before) = items[index - 1].get(id).filter(|before| has_moved(before, item)) else { continue };
            let is_entrance = index >= 2 && !items[index - 2].contains_key(id);
            let resting = items[index.saturating_sub(3)].get(id).filter(|it| !has_moved(it, before)).unwrap_or(before);
            let first_parent = resting.parent.as_deref();
            let begun = Trip { start: index - 1, steps: vec![before], is_entrance, first_parent };
            let mut trip = under_way.remove(id).unwrap_or(begun);
            trip.steps.push(item);

            // A keyframe ends a trip, even if the next one follows at once.
            if item.is_moving {
                continued.insert(*id, trip);
            } else {
                ended.push(trip);
            }
        }
        ended.extend(std::mem::replace(&mut under_way, continued).into_values());
    }
    ended.extend(under_way.into_values());
    ended
}
