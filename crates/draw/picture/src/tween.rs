//! The frames between two pictures: items with the same id travel, the others enter or leave.

mod controls;
mod morph;
mod schedule;
mod spotlight;
mod turns;

use std::f32::consts::PI;
use std::rc::Rc;

use crate::geometry::{Point, along, mix};
use crate::item::Item;
use crate::part::Shape;
use crate::picture::Picture;
pub use controls::carry_controls;
use schedule::Schedule;
use turns::Timing;
pub use turns::{REST_MILLIS, TRAVEL_MILLIS};

/// Effects show from this share of the motion on, when what causes them has almost arrived.
pub const ARRIVAL: f32 = 0.8;
/// The share of the motion that a fade takes.
const FADE: f32 = 0.2;
/// An item that moves less than this stays in its place.
const STILL: f32 = 0.25;
/// The height of a hop over a row of avatars and tags.
const HOP: f32 = 32.0;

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
    schedule: Schedule,
}

#[derive(Clone, Debug)]
enum Change {
    Stays(Rc<Item>),
    Travels(Rc<Item>, Rc<Item>),
    Enters(Rc<Item>),
    Leaves(Rc<Item>),
    /// It stays, and has the second look while other things move.
    Dims(Rc<Item>, Rc<Item>),
}

impl Change {
    /// Its item, in the second picture if that has it.
    fn item(&self) -> &Item {
        match self {
            Change::Stays(item) | Change::Enters(item) | Change::Leaves(item) => item,
            Change::Travels(_, item) | Change::Dims(item, _) => item,
        }
    }

    /// Its item, if that is new or different in the second picture.
    fn coming(&self) -> Option<&Item> {
        matches!(self, Change::Travels(..) | Change::Enters(_)).then(|| self.item())
    }

    /// Whether a floating item goes to a new parent. Other items only shift with their surroundings.
    fn is_delivery(&self) -> bool {
        match self {
            Change::Enters(item) => item.floats && item.motion.from.is_some() && !item.is_moving,
            Change::Travels(old, new) => new.floats && old.parent != new.parent && has_moved(old, new),
            _ => false,
        }
    }
}

/// How playback presents a motion.
#[derive(Clone, Copy, Debug)]
pub struct Staging {
    /// How long things move at normal speed.
    pub millis: f32,
    /// Whether the lanes without a part in it dim.
    pub dims_the_rest: bool,
}

impl Tween {
    /// Pairs the items by id. Everything that can move together does.
    pub fn new(from: Rc<Picture>, to: Rc<Picture>) -> Tween {
        let changes = Tween::pair(&from, &to);
        let schedule = Schedule::new(&changes, Timing::default());
        Tween { from, to, changes, schedule }
    }

    /// The same for a motion whose length is known, so that each trip gets its time.
    pub fn staged(from: Rc<Picture>, to: Rc<Picture>, staging: Staging) -> Tween {
        let timing = Timing::within(staging.millis);
        let mut changes = Tween::pair(&from, &to);
        turns::keep_sample(&mut changes, timing);

        // What is on its way passes over everything else.
        let (deliveries, mut changes): (Vec<_>, Vec<_>) = changes.into_iter().partition(Change::is_delivery);
        changes.extend(deliveries);
        let schedule = Schedule::new(&changes, timing);
        if staging.dims_the_rest {
            spotlight::dim_the_rest(&mut changes);
        }
        Tween { from, to, changes, schedule }
    }

    fn pair(from: &Picture, to: &Picture) -> Vec<Change> {
        // Find the earlier version of each item in the second picture.
        let places = ordering::map(to.items.iter().enumerate().map(|(place, item)| (&*item.id, place)));
        let mut before: Vec<Option<&Rc<Item>>> = vec![None; to.items.len()];
        // Items that leave keep their place in the painting order: after the item that they followed.
        let mut leaving: Vec<Vec<&Rc<Item>>> = vec![Vec::new(); to.items.len() + 1];
        let first_floating = to.items.partition_point(|item| !item.floats);
        let mut last = 0;
        for item in &from.items {
            match places.get(&*item.id) {
                Some(&place) => {
                    before[place] = Some(item);
                    last = place + 1;
                }
                None => {
                    leaving[if item.floats { last.max(first_floating) } else { last.min(first_floating) }].push(item)
                }
            }
        }

        // Merge the leaving items with those of the second picture, in painting order.
        let mut changes = Vec::with_capacity(to.items.len());
        for (place, gone) in leaving.into_iter().enumerate() {
            changes.extend(gone.into_iter().cloned().map(Change::Leaves));
            let Some(item) = to.items.get(place).cloned() else { continue };
            match before[place].cloned() {
                Some(old) if old.looks_like(&item) => changes.push(Change::Stays(item)),
                Some(old) if old.motion.is_anchored && item.motion.is_anchored && has_moved(&old, &item) => {
                    changes.extend([Change::Leaves(old), Change::Enters(item)]);
                }
                Some(old) => changes.push(Change::Travels(old, item)),
                None => changes.push(Change::Enters(item)),
            }
        }
        wait_for_room(&mut changes);
        changes
    }

    /// Whether the two pictures look alike.
    pub fn is_still(&self) -> bool {
        self.changes.iter().all(|change| matches!(change, Change::Stays(_)))
    }

    /// The second picture.
    pub fn end(&self) -> &Rc<Picture> {
        &self.to
    }

    /// Whether any item changes its place.
    pub fn has_travel(&self) -> bool {
        self.changes.iter().any(|change| match change {
            Change::Stays(_) | Change::Dims(..) => false,
            Change::Travels(old, new) => has_moved(old, new),
            Change::Enters(item) => item.motion.from.is_some(),
            Change::Leaves(item) => !item.motion.exit.is_empty(),
        })
    }

    /// Whether it was made from these very pictures.
    pub fn is_between(&self, from: &Rc<Picture>, to: &Rc<Picture>) -> bool {
        Rc::ptr_eq(&self.from, from) && Rc::ptr_eq(&self.to, to)
    }

    /// The frame at `share` (0 to 1). Items that do not change are shared with the second picture, so a painter can
    /// skip them by pointer.
    pub fn at(&self, share: f32) -> Picture {
        let controls = if share <= 0.0 { &self.from.controls } else { &self.to.controls };
        Picture { controls: controls.clone(), ..self.without_controls(share) }
    }

    /// The same for a caller that places the controls itself, which saves copying their menus.
    pub fn without_controls(&self, share: f32) -> Picture {
        let Tween { from, to, changes, schedule } = self;
        if share <= 0.0 || share >= 1.0 {
            return Picture { controls: Vec::new(), ..Picture::clone(if share <= 0.0 { from } else { to }) };
        }

        // Numbers that count up or down have the separators of this language.
        let _language = to.language.enter();

        let mut items = Vec::with_capacity(changes.len());
        items.extend(changes.iter().enumerate().filter_map(|(place, change)| match change {
            Change::Stays(item) => Some(Rc::clone(item)),
            Change::Travels(old, new) => Some(travel(old, new, schedule, schedule.share_of(place, share))),
            Change::Enters(item) => enter(item, schedule.share_of(place, share)),
            Change::Dims(item, dimmed) => Some(spotlight::at(item, dimmed, share)),
            Change::Leaves(item) => leave(item, share, schedule.end_of(item)),
        }));

        // The summary and the headline change at the moment when effects appear.
        let words = if share < ARRIVAL { from } else { to };
        Picture {
            size: to.size,
            items,
            controls: Vec::new(),
            drops: to.drops.clone(),
            legend: to.legend.clone(),
            summary: words.summary.clone(),
            language: to.language,
            headline: words.headline.clone(),
        }
    }
}

/// A cause appears at once, unless a sibling slides through its place. It then appears like an effect.
fn wait_for_room(changes: &mut [Change]) {
    for place in 0..changes.len() {
        let Change::Enters(item) = &changes[place] else { continue };
        let Some(body) = item.body().filter(|_| item.motion.is_cause && item.parent.is_some()) else { continue };
        let is_taken = changes.iter().any(|change| {
            let Change::Travels(old, new) = change else { return false };
            let is_crossed = old.body().zip(new.body()).is_some_and(|(start, end)| start.union(end).overlaps(body));
            old.parent == item.parent && has_moved(old, new) && is_crossed
        });
        if is_taken {
            let mut waiting = Item::clone(item);
            waiting.motion.is_cause = false;
            changes[place] = Change::Enters(Rc::new(waiting));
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

fn has_moved(old: &Item, new: &Item) -> bool {
    old.position().distance(new.position()) >= STILL
}

fn enter(item: &Rc<Item>, share: f32) -> Option<Rc<Item>> {
    let motion = &item.motion;
    match motion.from {
        // It is part of a frame, so it is on its way already.
        Some(_) if item.is_moving => faded(item, share / FADE),
        Some(origin) => {
            let route = [&[origin], &motion.via[..], &[item.position()]].concat();
            let mut traveling = Item::clone(item);
            if motion.is_absorbed {
                traveling.opacity = ((1.0 - share) / FADE).min(1.0);
            }
            faded(&placed(traveling, along(&route, ease(share))), share / FADE * 2.0)
        }
        // A cause stays flagged as moving: the text that it replaces may still be fading out.
        None if motion.is_cause => faded(item, (share / FADE).min(0.999)),
        None => faded(item, (share - ARRIVAL) / FADE),
    }
}

/// `end` is the share at which an item without an exit has faded out.
fn leave(item: &Rc<Item>, share: f32, end: f32) -> Option<Rc<Item>> {
    // An item that was caught on its way must not rest where it happens to be.
    if item.is_moving && item.motion.from.is_some() {
        return faded(item, (FADE / 3.0 - share) / FADE);
    }
    if item.motion.exit.is_empty() || item.is_moving {
        return faded(item, (end - share) / FADE);
    }
    let route = [&[item.position()], &item.motion.exit[..]].concat();
    faded(&placed(Item::clone(item), along(&route, ease(share))), (1.0 - share) / FADE * 2.0)
}

/// Whether the route of an item's new version is one that the item has behind it.
fn has_arrived(old: &Item, new: &Item) -> bool {
    // What was delivered to one parent slides straight to another, as when another run stores it elsewhere.
    if old.parent != new.parent {
        return old.parent.is_some() && new.parent.is_some() && new.motion.from.is_some();
    }
    let was_delivered = old.motion.from.is_some() && !old.motion.via.is_empty();
    was_delivered && (old.parent.is_some() || old.motion.via == new.motion.via)
}

fn travel(old: &Rc<Item>, new: &Rc<Item>, schedule: &Schedule, share: f32) -> Rc<Item> {
    // A record that has waited in a pile takes its own form and its full size as it sets out, and so does a tag.
    let is_handed_over = new.floats && new.parent.is_some() && old.parent != new.parent && has_moved(old, new);
    let keeps_size = old.body().zip(new.body()).is_some_and(|(old, new)| (old.width - new.width).abs() < STILL);
    if is_handed_over && share > 0.0 && !has_arrived(old, new) && (keeps_size || new.record.is_some()) {
        return placed(Item::clone(new), way(old, new, ease(share)));
    }

    // A cause shows its new content at once. Any other item keeps its old content until it has almost arrived.
    let is_new = schedule.changes_at_once(new) || share >= ARRIVAL;
    let eased = ease(share);
    let (shown, other, weight) = if is_new { (new, old, 1.0 - eased) } else { (old, new, eased) };
    let mut item = Item::clone(shown);
    item.tilt = mix(old.tilt, new.tilt, eased);
    item.opacity = mix(old.opacity, new.opacity, eased);
    morph::toward(&mut item, other, &new.motion, weight);

    // An item that stays in place counts as moving only until it has its final appearance.
    if !has_moved(old, new) || is_rerouted(old, new) {
        item.is_moving = item.parts != shown.parts || !is_new || new.is_moving;
        return Rc::new(item);
    }

    placed(item, way(old, new, eased))
}

/// Whether an item is a line that cannot bend into its new route. It must not slide there, with its ends in the air.
fn is_rerouted(old: &Item, new: &Item) -> bool {
    let point_count = |item: &Item| match &item.parts.first()?.shape {
        Shape::Line(points, _) => Some(points.len()),
        _ => None,
    };
    point_count(old).zip(point_count(new)).is_some_and(|(before, after)| before != after)
}

/// Where an item is after a share of the way from its old place to its new one.
fn way(old: &Item, new: &Item, share: f32) -> Point {
    // An item that was caught on its route, or has taken it before, must not go back to the route's beginning.
    let ends = [old.position(), new.position()];
    if old.is_moving || new.is_moving || has_arrived(old, new) {
        return along(&ends, share);
    }
    let route = [&ends[..1], &new.motion.via, &ends[1..]].concat();
    let at = along(&route, share);

    // Between two parents in one row, it hops over whatever stands there.
    let is_level = new.motion.via.is_empty() && (ends[0].y - ends[1].y).abs() < 1.0;
    if !(new.floats && is_level && old.parent != new.parent) {
        return at;
    }
    let height = HOP.min(ends[0].distance(ends[1]) / 3.0);
    at.offset(0.0, -height * (share * PI).sin())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Action, Area, Control, ControlKind, Part, Size, point, text};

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

    #[test]
    fn a_record_takes_its_route_into_a_log_and_slides_straight_to_another() {
        let routed = |x| chip(x, 50.0, "x").enters_from(point(0.0, 50.0)).via([point(150.0, 150.0)]);
        let stored = |x, log| picture(vec![routed(x).inside(log)]);
        let halfway = |from: &Picture, to: &Picture| tween(from, to, 0.5).items[0].position();
        assert_eq!(halfway(&picture(vec![chip(50.0, 50.0, "x")]), &stored(250.0, "log")), point(150.0, 150.0));
        assert_eq!(halfway(&stored(50.0, "log"), &stored(250.0, "log")), point(150.0, 50.0));
        assert_eq!(halfway(&stored(50.0, "log"), &stored(250.0, "other")), point(150.0, 50.0));
    }

    #[test]
    fn a_chain_of_causes_moves_one_after_the_other() {
        let sent = |id: &str, awaits: Option<&str>| {
            let item = Item { id: id.to_owned(), ..chip(100.0, 50.0, id) };
            item.enters_from(point(0.0, 50.0)).awaiting(awaits.map(str::to_owned))
        };
        let chain = [sent("request", None), sent("marker", Some("request")).inside("log"), sent("copy", Some("log"))];
        let to = picture(chain.into());
        for (share, expected) in [(0.2, "request"), (0.5, "marker"), (0.9, "copy")] {
            let frame = tween(&picture(Vec::new()), &to, share);
            let on_the_way = frame.items.iter().filter(|item| item.position().x < 100.0);
            assert_eq!(Vec::from_iter(on_the_way.map(|item| &item.id)), [expected]);
        }
    }

    #[test]
    fn a_text_has_faded_out_before_another_appears_in_its_place() {
        let from = picture(vec![chip(50.0, 50.0, "old").anchored()]);
        let moved = picture(vec![chip(250.0, 50.0, "old").anchored()]);
        let replaced = picture(vec![Item { id: "other".to_owned(), ..chip(55.0, 50.0, "new") }]);
        for to in [moved, replaced] {
            for share in [0.1, 0.5, 0.75, 0.85, 0.95] {
                let places = Vec::from_iter(tween(&from, &to, share).items.iter().map(|item| item.position()));
                assert_eq!(places, [if share < ARRIVAL { &from } else { &to }.items[0].position()]);
            }
        }
    }

    #[test]
    fn a_button_moves_and_appears_with_its_card() {
        let with_card = |y: f32, button: &str| {
            let mut picture = picture(vec![chip(50.0, y, "")]);
            let control = Control::new(button, "", ControlKind::button(Action::Reset));
            picture.controls.push(control.at(Area::around(point(50.0, y), 28.0, 16.0)));
            picture
        };
        let to = with_card(150.0, "crash");
        let centers = |from: &Picture| {
            let frame = tween(from, &to, 0.5);
            Vec::from_iter(carry_controls(&to, from, &frame.items, 0.5).iter().map(|control| control.area.center()))
        };
        assert_eq!(centers(&with_card(50.0, "crash")), [point(50.0, 100.0)]);
        assert_eq!(centers(&with_card(50.0, "restart")), [point(50.0, 100.0)]);
        assert_eq!(centers(&picture(Vec::new())), []);
    }
}
