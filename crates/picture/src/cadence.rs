//! How much of a frame is worth painting. A changed shape costs a browser several times what computing it does.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::geometry::{Point, point};
use crate::item::Item;
use crate::part::{Part, Shape};
use crate::picture::Picture;

/// An item is painted at once if it has moved this many pixels from where it is on screen.
const STEP_MIN: f32 = 3.0;
/// Slower changes, such as growing bars, fades and counters, wait for this long: three frames at 60 Hz.
const WAIT_MS_MAX: f64 = 45.0;

/// Paces the frames of one figure.
#[derive(Clone, Copy, Debug, Default)]
pub struct Cadence {
    /// When slow changes were last painted.
    whole_ms: f64,
}

impl Cadence {
    /// What to paint of `next` while `painted` is on screen: all of it, only its fast items, or nothing.
    pub fn frame(&mut self, painted: &Picture, next: Rc<Picture>, now_ms: f64) -> Option<Rc<Picture>> {
        if now_ms - self.whole_ms >= WAIT_MS_MAX {
            self.whole_ms = now_ms;
            return Some(next);
        }
        let moving = next.items.iter().enumerate().filter(|(_, item)| item.is_moving);
        let places: BTreeMap<&str, usize> = moving.map(|(place, item)| (&*item.id, place)).collect();
        let pairs = painted.items.iter().filter_map(|old| Some((old, *places.get(&*old.id)?)));
        let (fast, slow): (Vec<_>, Vec<_>) = pairs.partition(|(old, place)| is_fast(old, &next.items[*place]));
        if fast.is_empty() {
            return None;
        }
        if slow.is_empty() {
            return Some(next);
        }
        let mut partial = Picture::clone(&next);
        slow.into_iter().for_each(|(old, place)| partial.items[place] = Rc::clone(old));
        Some(Rc::new(partial))
    }
}

fn is_fast(old: &Item, new: &Item) -> bool {
    if new.motion.is_level {
        return false;
    }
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

    /// A chip at `x` and a bar of this width.
    fn picture(x: f32, width: f32) -> Picture {
        let mut picture = Picture::new(Size::new(400.0, 300.0));
        picture.add(Item::new("chip").with(Part::rect(Area::new(x, 0.0, 10.0, 10.0), 0.0)));
        picture.add(Item::new("bar").with(Part::rect(Area::new(0.0, 20.0, width, 10.0), 0.0)));
        picture
    }

    /// Which items are painted anew in a frame on the way to `to`.
    fn repainted(to: &Picture, now_ms: f64) -> Option<Vec<String>> {
        let [painted, next] = [0.5, 0.52].map(|share| tween(&picture(0.0, 10.0), to, share));
        let frame = Cadence::default().frame(&painted, Rc::new(next), now_ms)?;
        let changed = frame.items.iter().zip(&painted.items).filter(|(new, old)| new != old);
        Some(changed.map(|(item, _)| item.id.clone()).collect())
    }

    #[test]
    fn fast_items_are_painted_in_every_frame_and_slow_ones_a_little_later() {
        assert_eq!(repainted(&picture(300.0, 30.0), 16.0).unwrap(), ["chip"]);
        assert_eq!(repainted(&picture(20.0, 300.0), 16.0).unwrap(), ["bar"]);
        assert_eq!(repainted(&picture(20.0, 30.0), 16.0), None);
        assert_eq!(repainted(&picture(20.0, 30.0), 50.0).unwrap(), ["chip", "bar"]);
        let mut level = picture(20.0, 300.0);
        level.items[1] = Item::clone(&level.items[1]).level().cause().into();
        assert_eq!(repainted(&level, 16.0), None);
    }
}
