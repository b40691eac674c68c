//! What a lesson changes in any view's picture: it hides buttons, points at a control, and adds a callout.

use std::rc::Rc;

use course::Callout;
use picture::{Action, Area, Item, ItemId, Part, Picture, Shape, Tone, point, text};

use crate::offered::{self, keep_buttons};

/// How the ids begin of the items that are only controls.
const DRAWN_BUTTON: &str = "bolt:";
const DRAWN_GRIP: &str = "grip:";
/// The id of the callout.
pub const CALLOUT: &str = "callout";
const CALLOUT_HEIGHT: f32 = 28.0;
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
    /// The learner's moves have not met the goal, so the outcome line must not look like success, and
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
                client.click = Some(Action::Select(client.id.clone()));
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

/// A label in the nearest free place. Where there is none, the item gets a ring instead.
fn callout(picture: &Picture, Callout { at, text: words }: &Callout) -> Option<Item> {
    let named = || picture.items.iter().find(|item| item.opacity > 0.0 && item.tone_as(at).is_some()).map(Rc::as_ref);
    let target = picture.item(at).or_else(named)?.bounds();
    let label = |center| text(center, words).bold().middle().tone(Tone::Panel);
    let Some(area) = free_place(picture, target, label(target.center()).width() + 20.0) else {
        return Some(ring(CALLOUT, target, picture, Tone::Ink).label(words));
    };
    let nearest =
        |area: Area, to: picture::Point| point(to.x.max(area.x).min(area.right()), to.y.max(area.y).min(area.bottom()));
    let tip = nearest(target, area.center());
    let pointer =
        (!area.overlaps(target)).then(|| Part::arrow([nearest(area.inset(6.0, 2.0), tip), tip], Tone::Ink, 2.0));
    let body = Item::new(CALLOUT).with(Part::rect(area, 8.0).fill(Tone::Ink));
    Some(body.with_all(pointer).with(label(area.center())).label(words).floating())
}

/// The best place near a target that covers no text, control or small mark.
fn free_place(picture: &Picture, target: Area, width: f32) -> Option<Area> {
    // Collect what the callout must not cover. Lines and large rectangles may lie under it.
    let is_mark = |part: &&Part| match part.shape {
        Shape::Line(..) => false,
        Shape::Rect(area, _) | Shape::Hatch(area, _) => area.width * area.height < 2_500.0,
        _ => true,
    };
    let near = target.inset(-REACH - width, -REACH - CALLOUT_HEIGHT);
    let marks = picture.items.iter().flat_map(|item| &item.parts).filter(is_mark).map(Part::bounds);
    let taken: Vec<Area> =
        marks.chain(picture.controls.iter().map(|control| control.area)).filter(|area| area.overlaps(near)).collect();

    // Try every grid position within reach, and prefer a small gap to the target.
    let mut best = (f32::MAX, None);
    let columns = within_reach(picture.size.width, width, (target.x, target.right()));
    for (y, down) in within_reach(picture.size.height, CALLOUT_HEIGHT, (target.y, target.bottom())) {
        for &(x, across) in &columns {
            let area = Area::new(x, y, width, CALLOUT_HEIGHT);
            let gap = across + down;
            // The arrow needs some length to be seen.
            let cost = if gap < 12.0 && !target.holds(area) { 40.0 } else { gap };
            let cost = cost + area.center().distance(target.center()) / 8.0;
            let padded = area.inset(-2.0, -2.0);
            if gap <= REACH && cost < best.0 && !taken.iter().any(|other| other.overlaps(padded)) {
                best = (cost, Some(area));
            }
        }
    }
    best.1
}

/// Along one axis, the grid lines at which a callout of this length can begin, each with its gap to the target.
fn within_reach(room: f32, length: f32, (from, to): (f32, f32)) -> Vec<(f32, f32)> {
    let starts = (0..((room - length) / GRID) as usize).map(|line| 4.0 + line as f32 * GRID);
    let with_gap = |start: f32| (start, (from - (start + length)).max(start - to).max(0.0));
    starts.map(with_gap).filter(|(_, gap)| *gap <= REACH).collect()
}
