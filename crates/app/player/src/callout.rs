//! A lesson step's callout: a label beside the item that the step is about.

use std::rc::Rc;

use course::Callout;
use picture::{Area, Item, Part, Picture, Shape, Size, Tone, font, text};
use views::labels::{self, Space};

/// The id of the callout.
pub const CALLOUT: &str = "callout";
const HEIGHT: f32 = 28.0;
/// The height of a callout that is attached to a ring.
const TAG_HEIGHT: f32 = 17.0;
/// An arrow needs this length to be seen.
const ARROW_MIN: f32 = 14.0;
/// Farther from its item, a callout would seem to belong to another.
const REACH: f32 = 88.0;

/// A label in the nearest free place, with an arrow to its item. Without such a place, the item gets a ring, with the
/// label as a tag if that fits.
pub fn item(picture: &Picture, Callout { at, text: words }: &Callout) -> Option<Item> {
    let named = || picture.items.iter().find(|item| item.opacity > 0.0 && item.tone_as(at).is_some()).map(Rc::as_ref);
    let target = visible_core(picture.item(at).or_else(named)?);
    let label = |center| text(center, words).bold().middle().tone(Tone::Panel);
    let size = Size::new(label(target.center()).width() + 20.0, HEIGHT);
    if let Some((_, area)) = Space::of(picture).over_surfaces().near(target, size, ARROW_MIN, REACH) {
        let arrow = (!area.overlaps(target)).then(|| Part::arrow(labels::pointer(area, target), Tone::Ink, 2.0));
        let body = Item::new(CALLOUT).with(Part::rect(area, 8.0).fill(Tone::Ink));
        return Some(body.with_all(arrow).with(label(area.center())).label(words).floating());
    }

    let ring = ring(CALLOUT, target, picture, Tone::Ink).label(words);
    let small = |center| label(center).size(font::SIZE_MIN);
    let Some(tag) = tag_place(picture, target, small(target.center()).width() + 12.0) else { return Some(ring) };
    let body = Item::new(CALLOUT).with(Part::rect(tag, 6.0).fill(Tone::Ink));
    Some(body.with_all(ring.parts).with(small(tag.center())).label(words).floating())
}

/// An outline around an area that stays within the picture.
pub fn ring(id: &str, around: Area, picture: &Picture, tone: Tone) -> Item {
    let area = around.inset(-3.0, -3.0);
    let room = picture.size.area().inset(1.5, 1.5);
    let x = area.x.max(room.x);
    let y = area.y.max(room.y);
    let area = Area::new(x, y, area.right().min(room.right()) - x, area.bottom().min(room.bottom()) - y);
    Item::new(id).with(Part::rect(area, 10.0).stroke(tone, 3.0)).floating()
}

/// What an arrow has to reach. A client reserves more room than it paints, so that is its avatar.
fn visible_core(item: &Item) -> Area {
    let mut painted = item.parts.iter().filter(|part| part.fill.is_some() || part.stroke.is_some());
    let avatar = painted.next().filter(|part| matches!(part.shape, Shape::Circle(..)));
    avatar.map_or_else(|| item.bounds(), Part::bounds)
}

/// Returns a place on the lower or upper edge of the ring around a target that covers no words.
fn tag_place(picture: &Picture, target: Area, width: f32) -> Option<Area> {
    let middle = Area::around(target.center(), width, TAG_HEIGHT);
    let x = middle.x.min(picture.size.width - width - 2.0).max(2.0);

    // The tag starts outside the ring, where it hides least of the target, and slides across the edge.
    let on_edges = |overlap: f32| [target.bottom() + 3.0 - overlap, target.y - 3.0 - TAG_HEIGHT + overlap];
    let tops = [2.0, 0.0, 4.0, 6.0, 8.0, 10.0, 12.0, 14.0, 16.0].into_iter().flat_map(on_edges);
    Space::between_words(picture).place(tops.map(|y| Area { x, y, ..middle }))
}
