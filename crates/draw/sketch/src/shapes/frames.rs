//! Draws a frame around rows of shapes. The title is added later, at a position that no arrow crosses.

use picture::{Area, Item, Paragraph, Part, Shade, Tone};

use crate::model::{End, Sketch, Thing};
use crate::sheet::Sheet;
use crate::words::{TITLE, WidthRange};

pub const PADDING: f32 = 10.0;
const ABOVE_TITLE: f32 = 6.0;
const TITLE_PLACES: u8 = 24;

pub fn width_range(frame: &Thing) -> WidthRange {
    TITLE.width_range(&frame.title, 220.0).padded(2.0 * PADDING)
}

fn title(frame: &Thing, width: f32) -> Paragraph {
    TITLE.wrap(&frame.title, width - 2.0 * PADDING)
}

/// Returns the height of a frame's title area.
pub fn header(frame: &Thing, width: f32) -> f32 {
    title(frame, width).height() + ABOVE_TITLE + PADDING
}

pub fn draw(sheet: &mut Sheet, sketch: &Sketch, thing: usize, area: Area) {
    let frame = &sketch.things[thing];
    let item = sheet.start(sketch, End::whole(thing), area);
    if frame.is_visible_frame() {
        let tone = frame.style.tone.unwrap_or(Tone::Dim);
        let ground = Part::rect(area, 12.0).fill(tone.shade(Shade::Trace)).stroke(tone.shade(Shade::Soft), 1.0);
        sheet.items.push(item.with(ground.dash(frame.style.dash())));
    }
}

/// Places each frame's title at the leftmost position with the fewest `conflicts`.
pub fn add_titles(sheet: &mut Sheet, sketch: &Sketch, conflicts: &dyn Fn(Area) -> usize) {
    for (thing, frame) in sketch.things.iter().enumerate().filter(|(_, thing)| thing.is_visible_frame()) {
        let area = sheet.area(End::whole(thing));
        let words = title(frame, area.width);
        let first = Area::new(area.x + PADDING, area.y + ABOVE_TITLE, words.width(), words.height());
        let step = (area.width - 2.0 * PADDING - first.width) / f32::from(TITLE_PLACES);
        let places = (0..=TITLE_PLACES).map(|place| Area { x: first.x + step * f32::from(place), ..first });
        let place = if conflicts(first) == 0 { first } else { places.min_by_key(|it| conflicts(*it)).unwrap_or(first) };
        let lines = words.texts(place).map(|line| line.tone(frame.style.tone.unwrap_or(Tone::Dim)));
        sheet.items.push(Item::new(format!("sketch-title:{thing}")).with_all(lines));
        sheet.words.push(place);
    }
}
