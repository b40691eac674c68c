//! Draws a title and its details in a box, on a cylinder, or as plain text.

use picture::{Area, Part, Shade, Tone, curve, point};

use crate::model::{End, Kind, Sketch, Style, Thing};
use crate::sheet::Sheet;
use crate::words::{SMALL, TITLE, WidthRange};

const PADDING: f32 = 4.0;
const HEIGHT_MIN: f32 = 44.0;
const WIDTH_MIN: WidthRange = WidthRange::new(36.0, 72.0);
/// Half the height of the ellipse at the top of a cylinder.
const LID: f32 = 7.0;

pub fn width_range(thing: &Thing) -> WidthRange {
    let line_max = if thing.kind == Kind::Text { 420.0 } else { 220.0 };
    let details = WidthRange::largest(thing.details.iter().map(|line| SMALL.width_range(line, line_max)));
    TITLE.width_range(&thing.title, line_max).max(details).max(WIDTH_MIN).padded(2.0 * PADDING)
}

/// Fills and outlines a shape. A dashed shape is not filled.
pub fn painted(shape: Part, style: Style) -> Part {
    let outlined = match style.tone {
        Some(tone) => shape.fill(tone.shade(Shade::Tint)).stroke(tone.shade(Shade::Vivid), 1.25),
        None => shape.fill(Tone::Panel).stroke(Tone::Dim.shade(Shade::Strong), 1.25),
    };
    if style.is_dashed { outlined.fill(Tone::Panel).dash(style.dash()) } else { outlined }
}

pub fn draw(sheet: &mut Sheet, sketch: &Sketch, index: usize, area: Area) {
    let thing = &sketch.things[index];

    // Wrap the title and the details. Plain text has no outline, so its title carries the color.
    let room = area.width - 2.0 * PADDING;
    let title_tone = if thing.kind == Kind::Text { thing.style.tone.unwrap_or(Tone::Ink) } else { Tone::Ink };
    let mut paragraphs = vec![(TITLE.wrap(&thing.title, room), title_tone)];
    paragraphs.extend(thing.details.iter().map(|line| (SMALL.wrap(line, room), Tone::Dim)));

    // Grow the area if the text needs more height.
    let words_height: f32 = paragraphs.iter().map(|(words, _)| words.height()).sum();
    let height = match thing.kind {
        Kind::Text => words_height + PADDING,
        Kind::Store => words_height + 5.0 * LID,
        _ => (words_height + 4.0 * PADDING).max(HEIGHT_MIN),
    };
    let area = Area { height: height.max(area.height), ..area };

    // Draw the outline. A cylinder's lid pushes the text down.
    let (mut parts, lowered) = match thing.kind {
        Kind::Text => (Vec::new(), 0.0),
        Kind::Store => (cylinder(area, thing.style), LID - 1.0),
        _ => (vec![painted(Part::rect(area, 14.0), thing.style)], 0.0),
    };

    // Center the paragraphs in the shape as one block.
    let mut y = area.center().y + lowered - words_height / 2.0;
    for (words, tone) in paragraphs {
        parts.extend(words.centered(Area { y, height: words.height(), ..area }).map(|line| line.tone(tone).into()));
        y += words.height();
    }
    let item = sheet.start(sketch, End::whole(index), area);
    sheet.items.push(item.with_all(parts));
}

fn cylinder(area: Area, style: Style) -> Vec<Part> {
    // This cubic curve is only 75% as deep as its control points, so divide the depth by 0.75.
    let arc = |from: f32, to: f32, y: f32, depth: f32| {
        curve([point(from, y), point(from, y + depth / 0.75), point(to, y + depth / 0.75), point(to, y)])
    };
    let left = area.x;
    let right = area.right();
    let top = area.y + LID;
    let outline = [arc(left, right, top, -LID), arc(right, left, area.bottom() - LID, LID), vec![point(left, top)]];
    let lines = [outline.concat(), arc(left, right, top, LID)];
    lines.map(|points| painted(Part::line(points, Tone::Ink, 1.0), style)).into()
}
