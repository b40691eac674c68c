//! A bracket above a log that names a stretch of it, such as a group's lag.

use std::ops::Range;

use picture::{Area, Item, Part, Tone, marks, point};
use viewkit::font_size;

pub const HEIGHT: f32 = 32.0;

#[derive(Clone)]
pub struct Bracket {
    pub offsets: Range<u64>,
    pub words: String,
    pub tone: Tone,
}

impl Bracket {
    /// At the top of `row`. `cell` finds an offset in the log.
    pub fn item(&self, id: String, row: Area, cell: &dyn Fn(u64) -> Area) -> Item {
        let (left, right, y) = (cell(self.offsets.start).x, cell(self.offsets.end - 1).right(), row.y + 21.0);
        let width = marks::pill_width(&self.words, font_size::BODY);
        let pill = Area::new(((left + right - width) / 2.0).min(row.right() - width).max(row.x), row.y, width, 18.0);
        let corners = [point(left, y + 7.0), point(left, y), point(right, y), point(right, y + 7.0)];
        Item::new(id).with(Part::line(corners, self.tone, 2.0)).with_all(marks::pill(
            pill,
            &self.words,
            font_size::BODY,
            self.tone,
            false,
        ))
    }
}
