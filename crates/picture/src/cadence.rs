//! Which frames of a motion are worth painting. A repaint costs a browser several times what computing the frame does.

use std::collections::BTreeMap;

use crate::geometry::{Point, point};
use crate::item::Item;
use crate::part::{Part, Shape};
use crate::picture::Picture;

/// A frame is painted at once if anything has moved this many pixels since the last painted one.
const STEP_MIN: f32 = 3.0;
/// Slower changes, such as growing bars, fades and counters, wait for this long: three frames at 60 Hz.
const WAIT_MS_MAX: f64 = 45.0;

/// Whether to paint `next`, when `painted` has been on screen for `waited_ms`.
pub fn is_due(painted: &Picture, next: &Picture, waited_ms: f64) -> bool {
    if waited_ms >= WAIT_MS_MAX {
        return true;
    }
    let changed = next.items.iter().filter(|item| item.is_moving && !item.motion.is_level);
    let changed: BTreeMap<&str, &Item> = changed.map(|item| (&*item.id, &**item)).collect();
    painted.items.iter().any(|old| changed.get(&*old.id).is_some_and(|new| has_stepped(old, new)))
}

fn has_stepped(old: &Item, new: &Item) -> bool {
    let is_far = |(one, other): (Point, Point)| one.distance(other) >= STEP_MIN;
    old.parts
        .iter()
        .zip(&new.parts)
        .any(|(one, other)| corners(one, old).into_iter().zip(corners(other, new)).any(is_far))
}

fn corners(part: &Part, item: &Item) -> [Point; 2] {
    let corners = match &part.shape {
        Shape::Text(text) => [text.at; 2],
        _ => {
            let area = part.bounds();
            [point(area.x, area.y), point(area.x + area.width, area.y + area.height)]
        }
    };
    corners.map(|at| at.offset(item.shift.x, item.shift.y))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Area, Size, tween};

    fn bar(x: f32, width: f32) -> Picture {
        let mut picture = Picture::new(Size::new(400.0, 300.0));
        picture.add(Item::new("bar").with(Part::rect(Area::new(x, 0.0, width, 10.0), 0.0)));
        picture
    }

    #[test]
    fn fast_motion_is_painted_in_every_frame_and_slow_motion_a_little_later() {
        let due = |to: Picture, waited_ms| {
            let [one, other] = [0.5, 0.52].map(|share| tween(&bar(0.0, 10.0), &to, share));
            is_due(&one, &other, waited_ms)
        };
        assert!(due(bar(300.0, 10.0), 16.0));
        assert!(due(bar(0.0, 300.0), 16.0));
        assert!(!due(bar(0.0, 30.0), 16.0));
        let mut level = bar(0.0, 300.0);
        level.items[0] = Item::clone(&level.items[0]).level().cause().into();
        assert!(!due(level, 16.0));
        assert!(due(bar(0.0, 30.0), 50.0));
    }
}
