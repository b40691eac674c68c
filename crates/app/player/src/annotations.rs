//! What a lesson changes in any view's picture: it hides buttons, points at a control, and adds a callout.

use std::rc::Rc;

use course::Callout;
use picture::{Action, Area, Item, ItemId, Part, Picture, Point, Shape, Tone, ViewChange, font, point, text};

use crate::offered::{self, keep_buttons};

/// How the ids begin of the items that are only controls.
const DRAWN_BUTTON: &str = "bolt:";
const DRAWN_GRIP: &str = "grip:";
/// The id of the callout.
pub const CALLOUT: &str = "callout";
const CALLOUT_HEIGHT: f32 = 28.0;
/// The height of a callout that is attached to a ring.
const TAG_HEIGHT: f32 = 17.0;
/// A rectangle of this many square pixels is a card or a background, and not a mark.
const CARD_AREA_MIN: f32 = 2_500.0;
/// Makes a place whose arrow crosses another card worse than any other.
const CROSSING_COST: f32 = 1_000.0;
/// The distance between the places that are tried for a callout.
const GRID: f32 = 8.0;
/// Farther from its item, a callout would seem to belong to another.
const REACH: f32 = 56.0;
/// Beside a picture up to this wide, a goal's card always shows its settings for phones.
const PHONE_WIDTH_MAX: f32 = 480.0;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Annotations {
    /// The commands that stay, as [`keep_buttons`] takes them. `None` keeps all.
    pub buttons: Option<Vec<String>>,
    /// Nothing in the picture gives a command.
    pub is_read_only: bool,
    /// The control for this action gets a ring.
    pub hinted: Option<Action>,
    pub callout: Option<Callout>,
    /// The learner's moves have not met the goal, so the headline must not look like success, and
    /// "Why?" must not give the solution away.
    pub is_goal_unmet: bool,
    /// A click on a client selects it for the inspector, and opens no menu of faults.
    pub examines_clients: bool,
    /// The settings that a goal's card has, so that the picture has no switch for them.
    pub in_card: Vec<String>,
    /// Those that it has only on a phone.
    pub in_phone_card: Vec<String>,
}

impl Annotations {
    pub fn apply(&self, picture: &mut Picture) {
        // Remove the commands that the learner may not give.
        if let Some(kept) = &self.buttons {
            keep_buttons(picture, kept);
        }
        if self.is_read_only {
            keep_buttons(picture, &[]);
            picture.items.retain(|item| !is_of_kind(item, DRAWN_BUTTON));
        }

        // An unmet goal must neither look like a success nor have its solution explained.
        if self.is_goal_unmet {
            views::withhold_approval(picture);
            crate::headline::remove_controls(picture);
        }

        // A setting in the goal's card needs no second control in the picture.
        offered::remove_switches(picture, &self.in_card);
        if picture.size.width <= PHONE_WIDTH_MAX {
            offered::remove_switches(picture, &self.in_phone_card);
        }

        // A click on a client selects it instead of opening its menu.
        if self.examines_clients {
            let is_client =
                |item: &&mut Rc<Item>| matches!(item.id.parse(), Ok(ItemId::Producer(_) | ItemId::Consumer(_)));
            for client in picture.items.iter_mut().filter(is_client).map(Rc::make_mut) {
                client.menu.clear();
                client.click = Some(Action::View(ViewChange::Select(client.id.clone())));
            }
        }

        // The ring and the callout come last, because their places depend on the controls that are left.
        if let Some(area) = self.hinted.as_ref().and_then(|action| offered::place_of(picture, action)) {
            picture.add(ring("hint", area, picture, Tone::Accent));
        }
        if let Some(item) = self.callout.as_ref().and_then(|written| callout(picture, written)) {
            picture.add(item);
        }
    }
}

/// A picture for a file, where nothing can be pressed or dragged.
pub fn without_controls(mut picture: Picture) -> Picture {
    for control in std::mem::take(&mut picture.controls) {
        picture.items.retain(|item| item.id.strip_prefix("caption:") != Some(&control.id));
    }
    picture.items.retain(|item| !is_of_kind(item, DRAWN_BUTTON) && !is_of_kind(item, DRAWN_GRIP));
    picture
}

/// The ids of a compared run have a prefix such as `run-1/`.
fn is_of_kind(item: &Item, kind: &str) -> bool {
    let in_run = item.id.strip_prefix("run-").and_then(|rest| rest.split_once('/'));
    in_run.map_or(&*item.id, |(_, id)| id).starts_with(kind)
}

fn ring(id: &str, around: Area, picture: &Picture, tone: Tone) -> Item {
    let area = around.inset(-3.0, -3.0);
    let room = picture.size.area().inset(1.5, 1.5);
    let x = area.x.max(room.x);
    let y = area.y.max(room.y);
    let area = Area::new(x, y, area.right().min(room.right()) - x, area.bottom().min(room.bottom()) - y);
    Item::new(id).with(Part::rect(area, 10.0).stroke(tone, 3.0)).floating()
}

/// A label in the nearest free place, with an arrow to its item. Where the arrow would cross another card, the item
/// gets a ring with the label as a tag. Where no label fits, it gets only the ring.
fn callout(picture: &Picture, Callout { at, text: words }: &Callout) -> Option<Item> {
    let named = || picture.items.iter().find(|item| item.opacity > 0.0 && item.tone_as(at).is_some()).map(Rc::as_ref);
    let target = visible_core(picture.item(at).or_else(named)?);
    let label = |center| text(center, words).bold().middle().tone(Tone::Panel);
    let width = label(target.center()).width() + 20.0;
    let obstacles = Obstacles::near(picture, target, width);
    let place = obstacles.free_place(picture, target, width);

    if place.is_none_or(|area| obstacles.has_card_between(area, target)) {
        let ring = ring(CALLOUT, target, picture, Tone::Ink).label(words);
        let small = |center| label(center).size(font::SIZE_MIN);
        if let Some(tag) = obstacles.tag_place(picture, target, small(target.center()).width() + 12.0) {
            let body = Item::new(CALLOUT).with(Part::rect(tag, 6.0).fill(Tone::Ink));
            return Some(body.with_all(ring.parts).with(small(tag.center())).label(words).floating());
        }
        if place.is_none() {
            return Some(ring);
        }
    }

    let area = place?;
    let arrow = (!area.overlaps(target)).then(|| Part::arrow(pointer(area, target), Tone::Ink, 2.0));
    let body = Item::new(CALLOUT).with(Part::rect(area, 8.0).fill(Tone::Ink));
    Some(body.with_all(arrow).with(label(area.center())).label(words).floating())
}

/// What an arrow has to reach. A client reserves more room than it paints, so that is its avatar.
fn visible_core(item: &Item) -> Area {
    let mut painted = item.parts.iter().filter(|part| part.fill.is_some() || part.stroke.is_some());
    let avatar = painted.next().filter(|part| matches!(part.shape, Shape::Circle(..)));
    avatar.map_or_else(|| item.bounds(), Part::bounds)
}

/// The tail and the tip of the arrow from a callout to its target.
fn pointer(callout: Area, target: Area) -> [Point; 2] {
    let nearest =
        |area: Area, to: Point| point(to.x.max(area.x).min(area.right()), to.y.max(area.y).min(area.bottom()));
    let tip = nearest(target, callout.center());
    [nearest(callout.inset(6.0, 2.0), tip), tip]
}

/// What a callout has to avoid around its target.
#[derive(Default)]
struct Obstacles {
    /// Text, controls and small shapes, which it must not cover.
    marks: Vec<Area>,
    /// The outlined cards beside the target. They may lie under the callout, but its arrow should not cross them.
    cards: Vec<Area>,
}

impl Obstacles {
    fn near(picture: &Picture, target: Area, width: f32) -> Obstacles {
        let near = target.inset(-REACH - width, -REACH - CALLOUT_HEIGHT);
        let mut obstacles = Obstacles::default();
        for part in picture.items.iter().flat_map(|item| &item.parts) {
            match part.shape {
                Shape::Line(..) => {}
                Shape::Rect(area, _) if area.width * area.height >= CARD_AREA_MIN => {
                    if part.stroke.is_some() && !area.overlaps(target) {
                        obstacles.cards.push(area);
                    }
                }
                _ => obstacles.marks.push(part.bounds()),
            }
        }
        obstacles.marks.extend(picture.controls.iter().map(|control| control.area));
        obstacles.marks.retain(|area| area.overlaps(near));
        obstacles
    }

    fn is_free(&self, area: Area) -> bool {
        !self.marks.iter().any(|mark| mark.overlaps(area))
    }

    /// Whether the middle of a callout's arrow is on another card than the callout.
    fn has_card_between(&self, callout: Area, target: Area) -> bool {
        let [tail, tip] = pointer(callout, target);
        let middle = tail.toward(tip, 0.5);
        self.cards.iter().any(|card| card.contains(middle) && !card.contains(callout.center()))
    }

    /// Tries every grid position within reach, and prefers a small gap to the target.
    fn free_place(&self, picture: &Picture, target: Area, width: f32) -> Option<Area> {
        let mut best = (f32::MAX, None);
        let columns = within_reach(picture.size.width, width, (target.x, target.right()));
        for (y, down) in within_reach(picture.size.height, CALLOUT_HEIGHT, (target.y, target.bottom())) {
            for &(x, across) in &columns {
                let area = Area::new(x, y, width, CALLOUT_HEIGHT);
                let gap = across + down;
                // The arrow needs some length to be seen.
                let mut cost = if gap < 12.0 && !target.holds(area) { 40.0 } else { gap };
                cost += area.center().distance(target.center()) / 8.0;
                if gap > REACH || cost >= best.0 || !self.is_free(area.inset(-2.0, -2.0)) {
                    continue;
                }
                if self.has_card_between(area, target) {
                    cost += CROSSING_COST;
                }
                if cost < best.0 {
                    best = (cost, Some(area));
                }
            }
        }
        best.1
    }

    /// Returns a free place on the lower or upper edge of the ring around a target.
    fn tag_place(&self, picture: &Picture, target: Area, width: f32) -> Option<Area> {
        let middle = Area::around(target.center(), width, TAG_HEIGHT);
        let x = middle.x.min(picture.size.width - width - 2.0).max(2.0);
        for top in [target.bottom() + 3.0 - TAG_HEIGHT, target.y - 3.0 - TAG_HEIGHT] {
            // The tag slides across the edge, starting in the middle.
            for shift in [9.0, 11.0, 7.0, 13.0, 5.0, 15.0, 3.0, 17.0, 1.0] {
                let tag = Area { x, y: top + shift, ..middle };
                if picture.size.area().holds(tag) && self.is_free(tag) {
                    return Some(tag);
                }
            }
        }
        None
    }
}

/// Along one axis, the grid lines at which a callout of this length can begin, each with its gap to the target.
fn within_reach(room: f32, length: f32, (from, to): (f32, f32)) -> Vec<(f32, f32)> {
    let starts = (0..((room - length) / GRID) as usize).map(|line| 4.0 + line as f32 * GRID);
    let with_gap = |start: f32| (start, (from - (start + length)).max(start - to).max(0.0));
    starts.map(with_gap).filter(|(_, gap)| *gap <= REACH).collect()
}
