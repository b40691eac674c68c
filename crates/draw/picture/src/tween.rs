//! The frames between two pictures: items with the same id travel, the others enter or leave.

use std::rc::Rc;

use messages::decimal_separator;

use crate::geometry::{Area, Point, along, mix, point};
use crate::item::Item;
use crate::part::{Part, Shape, Span};
use crate::picture::Picture;

/// Effects show from this share of the motion on, when what causes them has almost arrived.
pub const ARRIVAL: f32 = 0.8;
/// The share of the motion that a fade takes.
const FADE: f32 = 0.2;
/// The share of the motion after which an awaited item has landed.
const LANDING: f32 = 0.6;

/// Starts and ends gently.
pub fn ease(share: f32) -> f32 {
    let share = share.clamp(0.0, 1.0);
    share * share * (3.0 - 2.0 * share)
}

/// The inverse of [`ease`]: a tween that is given this share moves at a constant speed.
pub fn without_easing(share: f32) -> f32 {
    if share <= 0.0 { 0.0 } else { 0.5 - ((1.0 - 2.0 * share.min(1.0)).asin() / 3.0).sin() }
}

/// The frame at `share` (0 to 1) of the way from one picture to the next. For many frames, make a [`Tween`].
pub fn tween(from: &Picture, to: &Picture, share: f32) -> Picture {
    Tween::new(Rc::new(from.clone()), Rc::new(to.clone())).at(share)
}

/// Two pictures with their items paired, so that a frame between them costs only as much as what moves.
#[derive(Clone, Debug)]
pub struct Tween {
    from: Rc<Picture>,
    to: Rc<Picture>,
    /// In painting order.
    changes: Vec<Change>,
    /// The ids of the arriving items that others wait for.
    awaited: Vec<String>,
}

#[derive(Clone, Debug)]
enum Change {
    Stays(Rc<Item>),
    Travels(Rc<Item>, Rc<Item>),
    Enters(Rc<Item>),
    Leaves(Rc<Item>),
}

impl Tween {
    /// Pairs the items by id.
    pub fn new(from: Rc<Picture>, to: Rc<Picture>) -> Tween {
        // Find the earlier version of each item in the second picture.
        let places = sorting::map(to.items.iter().enumerate().map(|(place, item)| (&*item.id, place)));
        let mut before: Vec<Option<&Rc<Item>>> = vec![None; to.items.len()];
        // Items that leave keep their place in the painting order: after the item that they followed.
        let mut leaving: Vec<Vec<&Rc<Item>>> = vec![Vec::new(); to.items.len() + 1];
        let mut last = 0;
        for item in &from.items {
            match places.get(&*item.id) {
                Some(&place) => {
                    before[place] = Some(item);
                    if !item.floats {
                        last = place + 1;
                    }
                }
                None => leaving[if item.floats { to.items.len() } else { last }].push(item),
            }
        }

        // Merge the leaving items with those of the second picture, in painting order.
        let mut changes = Vec::with_capacity(to.items.len());
        for (place, gone) in leaving.into_iter().enumerate() {
            changes.extend(gone.into_iter().cloned().map(Change::Leaves));
            changes.extend(to.items.get(place).cloned().map(|item| match before[place] {
                Some(old) if old.looks_like(&item) => Change::Stays(item),
                Some(old) => Change::Travels(Rc::clone(old), item),
                None => Change::Enters(item),
            }));
        }

        // An item is awaited only if it is new or moves vertically. Scrolling sideways does not count.
        let top = |item: &Item| item.parts.first().map_or(0.0, |body| body.bounds().y);
        let is_arriving = |id: &&String| {
            places
                .get(id.as_str())
                .is_some_and(|&place| before[place].is_none_or(|old| (top(old) - top(&to.items[place])).abs() > 0.25))
        };
        let awaited =
            to.items.iter().filter_map(|item| item.motion.awaits.as_ref()).filter(is_arriving).cloned().collect();
        Tween { from, to, changes, awaited }
    }

    /// Whether it was made from these very pictures.
    pub fn is_between(&self, from: &Rc<Picture>, to: &Rc<Picture>) -> bool {
        Rc::ptr_eq(&self.from, from) && Rc::ptr_eq(&self.to, to)
    }

    /// The frame at `share` (0 to 1). Items that do not change are shared with the second picture, so a painter can
    /// skip them by pointer.
    pub fn at(&self, share: f32) -> Picture {
        let Tween { from, to, changes, awaited } = self;
        if share <= 0.0 || share >= 1.0 {
            return Picture::clone(if share <= 0.0 { from } else { to });
        }

        // Numbers that count up or down have the separators of this language.
        let _language = to.language.enter();

        // An awaited item moves in the first part of the motion, and the items that wait for it move afterwards.
        let own = |item: &Item| match &item.motion.awaits {
            Some(id) if awaited.contains(id) => ((share - LANDING) / (1.0 - LANDING)).max(0.0),
            _ if awaited.contains(&item.id) => (share / LANDING).min(1.0),
            _ => share,
        };
        let mut items = Vec::with_capacity(changes.len());
        items.extend(changes.iter().filter_map(|change| match change {
            Change::Stays(item) => Some(Rc::clone(item)),
            Change::Travels(old, new) => Some(travel(old, new, own(new))),
            Change::Enters(item) => enter(item, own(item)),
            Change::Leaves(item) => leave(item, share),
        }));

        // The summary and the facts change at the moment when effects appear.
        let words = if share < ARRIVAL { from } else { to };
        Picture {
            size: to.size,
            items,
            controls: to.controls.clone(),
            drops: to.drops.clone(),
            legend: to.legend.clone(),
            summary: words.summary.clone(),
            facts: words.facts.clone(),
            language: to.language,
            translated_headline: to.translated_headline.clone(),
        }
    }
}

fn faded(item: &Rc<Item>, opacity: f32) -> Option<Rc<Item>> {
    match opacity {
        ..=0.0 => None,
        1.0.. => Some(Rc::clone(item)),
        _ => Some(Rc::new(Item { opacity: item.opacity * opacity, is_moving: true, ..Item::clone(item) })),
    }
}

fn placed(mut item: Item, at: Point) -> Rc<Item> {
    let now = item.position();
    item.shift = item.shift.offset(at.x - now.x, at.y - now.y);
    item.is_moving = true;
    Rc::new(item)
}

fn route(start: Point, via: &[Point], end: Point) -> Vec<Point> {
    [&[start], via, &[end]].concat()
}

fn enter(item: &Rc<Item>, share: f32) -> Option<Rc<Item>> {
    match item.motion.from {
        Some(origin) => {
            let at = along(&route(origin, &item.motion.via, item.position()), ease(share));
            faded(&placed(Item::clone(item), at), share / FADE * 2.0)
        }
        // A cause stays flagged as moving: the text that it replaces may still be fading out.
        None if item.motion.is_cause => faded(item, (share / FADE).min(0.999)),
        None => faded(item, (share - ARRIVAL) / FADE),
    }
}

fn leave(item: &Rc<Item>, share: f32) -> Option<Rc<Item>> {
    if item.motion.exit.is_empty() {
        let end = if item.motion.is_cause { FADE } else { ARRIVAL + FADE / 2.0 };
        let opacity = (end - share) / FADE;
        return faded(item, opacity);
    }
    let at = along(&[&[item.position()], &item.motion.exit[..]].concat(), ease(share));
    faded(&placed(Item::clone(item), at), (1.0 - share) / FADE * 2.0)
}

fn travel(old: &Rc<Item>, new: &Rc<Item>, share: f32) -> Rc<Item> {
    // A cause shows its new content at once. Any other item keeps its old content until it has almost arrived.
    let is_new = new.motion.is_cause || share >= ARRIVAL;
    let shown = if is_new { new } else { old };
    let eased = ease(share);
    let start = old.position();
    let end = new.position();
    let mut item = Item::clone(shown);
    item.tilt = mix(old.tilt, new.tilt, eased);
    item.opacity = mix(old.opacity, new.opacity, eased);

    // Shapes and numbers can change gradually only if both versions have matching parts.
    let same_kinds = old.parts.len() == new.parts.len()
        && old.parts.iter().zip(&new.parts).all(|(old, new)| is_same_kind(&old.shape, &new.shape));
    if same_kinds && old.shift == new.shift {
        // Parts change relative to the body, which then travels as a whole: a pure move changes only the shift.
        let (other, weight) = if is_new { (old, 1.0 - eased) } else { (new, eased) };
        let (here, there) = if is_new { (end, start) } else { (start, end) };
        for (part, target) in item.parts.iter_mut().zip(&other.parts) {
            morph(part, target, point(here.x - there.x, here.y - there.y), weight);
            let (Shape::Text(text), Shape::Text(goal)) = (&mut part.shape, &target.shape) else { continue };
            for (span, goal) in text.spans.iter_mut().zip(&goal.spans) {
                if new.motion.counts {
                    count(span, goal, weight);
                } else if new.motion.tallies
                    && let Some(counted) = crate::tally::toward(&span.content, &goal.content, weight)
                {
                    span.content = counted;
                }
            }
        }
    }

    // An item that stays in place counts as moving only until it has its final appearance.
    if start.distance(end) < 0.25 {
        item.is_moving = item.parts != shown.parts || !is_new;
        return Rc::new(item);
    }
    placed(item, along(&route(start, &new.motion.via, end), eased))
}

/// Moves the number in a span `weight` of the way to that of `goal`, if they differ in nothing else.
fn count(span: &mut Span, goal: &Span, weight: f32) {
    if let (Some((before, from, after)), Some(goal)) = (split_number(&span.content), split_number(&goal.content))
        && (before, after) == (goal.0, goal.2)
    {
        let tenths = mix(from as f32, goal.1 as f32, weight).round() as u32;
        span.content = if span.content.contains(decimal_separator()) {
            format!("{before}{}{}{}{after}", tenths / 10, decimal_separator(), tenths % 10)
        } else {
            format!("{before}{}{after}", (tenths + 5) / 10)
        };
    }
}

/// The text before a number with one decimal or a final number of seconds, the number in tenths, and the text after it.
fn split_number(content: &str) -> Option<(&str, u32, &str)> {
    let (head, tail) =
        content.split_once(decimal_separator()).or_else(|| Some((content.strip_suffix(" s")?, "0 s")))?;
    let before = head.trim_end_matches(|sign: char| sign.is_ascii_digit());
    let whole: u32 = head[before.len()..].parse().ok()?;
    let tenth: u32 = tail.get(..1)?.parse().ok()?;
    Some((before, whole.checked_mul(10)?.checked_add(tenth)?, &tail[1..]))
}

fn is_same_kind(one: &Shape, other: &Shape) -> bool {
    match (one, other) {
        (Shape::Line(one, _), Shape::Line(other, _)) => one.len() == other.len(),
        (Shape::Text(one), Shape::Text(other)) => one.align == other.align,
        _ => std::mem::discriminant(one) == std::mem::discriminant(other),
    }
}

/// Moves a part's geometry `weight` of the way to that of `target`, which is first moved by `offset`.
fn morph(part: &mut Part, target: &Part, offset: Point, weight: f32) {
    let toward = |at: Point, goal: Point| at.toward(goal.offset(offset.x, offset.y), weight);
    match (&mut part.shape, &target.shape) {
        (Shape::Rect(area, radius), Shape::Rect(goal, goal_radius))
        | (Shape::Hatch(area, radius), Shape::Hatch(goal, goal_radius)) => {
            let center = toward(area.center(), goal.center());
            *area = Area::around(center, mix(area.width, goal.width, weight), mix(area.height, goal.height, weight));
            *radius = mix(*radius, *goal_radius, weight);
        }
        (Shape::Circle(at, size), Shape::Circle(goal, goal_size))
        | (Shape::Diamond(at, size), Shape::Diamond(goal, goal_size))
        | (Shape::Icon(_, at, size), Shape::Icon(_, goal, goal_size)) => {
            *at = toward(*at, *goal);
            *size = mix(*size, *goal_size, weight);
        }
        (Shape::Line(points, _), Shape::Line(goals, _)) => {
            points.iter_mut().zip(goals).for_each(|(at, goal)| *at = toward(*at, *goal));
        }
        (Shape::Text(text), Shape::Text(goal)) => text.at = toward(text.at, goal.at),
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Size, text};

    fn picture(items: Vec<Item>) -> Picture {
        let mut picture = Picture::new(Size::new(400.0, 300.0));
        items.into_iter().for_each(|item| picture.add(item));
        picture
    }

    fn chip(x: f32, y: f32, label: &str) -> Item {
        let body = Part::rect(Area::around(point(x, y), 40.0, 20.0), 4.0);
        Item::new("chip").with(body).with(text(point(x, y), label).middle())
    }

    #[test]
    fn an_item_travels_along_its_route_and_changes_when_it_arrives() {
        let from = picture(vec![chip(50.0, 50.0, "old")]);
        let to = picture(vec![chip(150.0, 150.0, "new").via([point(150.0, 50.0)])]);
        let halfway = tween(&from, &to, 0.5);
        assert_eq!(halfway.items[0].position(), point(150.0, 50.0));
        assert_eq!(halfway.items[0].parts, from.items[0].parts);
        assert_eq!(tween(&from, &to, 0.9).items[0].parts.len(), 2);
        assert_eq!(tween(&from, &to, 1.0), to);
    }

    #[test]
    fn an_item_enters_from_its_origin_and_leaves_by_its_exit() {
        let item = chip(100.0, 50.0, "x").enters_from(point(0.0, 50.0)).exits_along([point(100.0, 250.0)]);
        let empty = picture(Vec::new());
        let full = picture(vec![item]);
        assert_eq!(tween(&empty, &full, 0.5).items[0].position(), point(50.0, 50.0));
        assert_eq!(tween(&full, &empty, 0.5).items[0].position(), point(100.0, 150.0));
    }

    #[test]
    fn an_unchanged_item_is_shared() {
        let from = picture(vec![chip(50.0, 50.0, "x")]);
        let to = picture(vec![chip(50.0, 50.0, "x")]);
        assert!(Rc::ptr_eq(&tween(&from, &to, 0.5).items[0], &to.items[0]));
    }
}
