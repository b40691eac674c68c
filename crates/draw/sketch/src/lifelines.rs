//! Draws a sequence diagram. Each participant has a box and a vertical line. Messages are ordered from top to bottom.

use picture::{Area, Item, Part, Tone, point};

use crate::arrows;
use crate::model::{Arrow, ArrowKind, End, Sketch};
use crate::shapes::{self, LogColumns, boxes};
use crate::sheet::Sheet;
use crate::words::{SMALL, WidthRange, fill};

const GAP: f32 = 12.0;
const PADDING: f32 = 5.0;
/// The gap between the end of a lost message's arrow and its recipient.
const LOST_SHORT_BY: f32 = 18.0;

pub fn draw(sketch: &Sketch, participants: &[usize], room: Area) -> Sheet {
    let mut sheet = Sheet::default();
    let logs = LogColumns::of(sketch);

    // Give each participant an equal column, unless its box needs more, and center the box in it.
    let needs = Vec::from_iter(participants.iter().map(|thing| shapes::width_range(sketch, *thing).padded(PADDING)));
    let pitch = room.width / participants.len() as f32;
    let columns = Vec::from_iter(needs.iter().map(|need| WidthRange::new(need.least, need.least.max(pitch))));
    let mut x = room.x;
    let mut heads = Vec::new();
    for ((thing, need), column) in participants.iter().zip(needs).zip(fill(&columns, room.width)) {
        let width = (need.ideal + GAP).min(column - PADDING);
        let (height, _) = shapes::height_and_axis(sketch, &logs, *thing, width);
        heads.push(Area::new(x + (column - width) / 2.0, 0.0, width, height));
        x += column;
    }

    // Draw all boxes with the height of the tallest, so that the lifelines start level.
    let top = heads.iter().map(|head| head.height).fold(0.0, f32::max);
    for (thing, head) in participants.iter().zip(&heads) {
        shapes::draw(&mut sheet, sketch, &logs, *thing, Area { height: top, ..*head });
    }

    // Stack the messages in order. An arrow from a participant to itself becomes a note.
    let mut y = top + GAP;
    for (index, arrow) in sketch.arrows.iter().enumerate() {
        let [from, to] = [arrow.from, arrow.to].map(|end: End| sheet.area(end).center().x);
        let below = Area { y, ..room };
        let parts =
            if arrow.from == arrow.to { event(arrow, from, pitch, below) } else { message(arrow, [from, to], below) };
        let item = arrows::item(sketch, index).with_all(parts);
        y = item.bounds().bottom() + GAP;
        sheet.items.push(item);
    }

    // The length of the lifelines is known only now. They are inserted first, so that they are behind everything else.
    let line = |head: &Area| Part::line([point(head.center().x, top), point(head.center().x, y)], Tone::Wire, 1.25);
    sheet.items.insert(0, Item::new("sketch-lifelines").with_all(heads.iter().map(line)));
    sheet
}

/// Returns an area at the top of `room`, centered as close to `x` as possible.
fn around(x: f32, width: f32, height: f32, room: Area) -> Area {
    Area::new((x - width / 2.0).min(room.right() - width).max(room.x), room.y, width, height)
}

/// Draws a note for an action that involves only one participant.
fn event(arrow: &Arrow, x: f32, pitch: f32, room: Area) -> Vec<Part> {
    let width = SMALL.width_range(&arrow.label, (pitch * 1.3).clamp(110.0, 240.0)).ideal;
    let words = SMALL.wrap(&arrow.label, width.min(room.width - 2.0 * PADDING));
    let area = around(x, words.width() + 2.0 * PADDING, words.height() + 2.0 * PADDING, room);
    let mut parts = vec![boxes::painted(Part::rect(area, 6.0), arrow.style)];
    parts.extend(words.centered(area).map(Part::from));
    parts
}

fn message(arrow: &Arrow, [from, to]: [f32; 2], room: Area) -> Vec<Part> {
    let width = SMALL.width_range(&arrow.label, ((to - from).abs() - 2.0 * PADDING).max(100.0)).ideal;
    let words = SMALL.wrap(&arrow.label, width.min(room.width));
    let area = around(from.midpoint(to), words.width(), words.height(), room);
    let (y, tip) = match arrow.kind {
        ArrowKind::Lost => (area.bottom() + 7.0, to - LOST_SHORT_BY.copysign(to - from)),
        _ => (area.bottom() + 4.0, to),
    };
    let mut parts = vec![Part::rect(area, 0.0).fill(Tone::Panel)];
    parts.extend(words.centered(area).map(|line| line.tone(arrow.style.tone.unwrap_or(Tone::Ink)).into()));
    parts.extend(arrows::parts(arrow, &[point(from, y), point(tip, y)]));
    parts
}
