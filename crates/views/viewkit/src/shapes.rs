//! Small marks that several views draw: pills, progress bars, brackets and notes on what is left out.

use picture::{Area, Item, Part, Point, Shade, Tone, marks, point};

use crate::{Font, font_size};

/// Small words on a rounded badge that is as wide as they need.
#[derive(Clone, Debug)]
pub struct Pill {
    pub words: String,
    pub area: Area,
}

impl Pill {
    /// The first wording that fits a row, as high as the row and as nearly centered on `x` as the row allows.
    pub fn near(x: f32, row: Area, wordings: &[impl AsRef<str>]) -> Pill {
        let words = Font::SMALL_BOLD.choose(wordings, row.width - 8.0);
        let width = marks::pill_width(&words, font_size::SMALL).min(row.width);
        Pill { words, area: Area { x: (x - width / 2.0).min(row.right() - width).max(row.x), width, ..row } }
    }

    pub fn solid(&self, tone: Tone) -> Vec<Part> {
        marks::pill(self.area, &self.words, font_size::SMALL, tone, true)
    }

    pub fn tinted(&self, tone: Tone) -> Vec<Part> {
        marks::pill(self.area, &self.words, font_size::SMALL, tone, false)
    }
}

/// A track, and the share of it that is filled.
pub fn progress(track: Area, share: f32, tone: Tone) -> [Part; 2] {
    let rounded = |area: Area| Part::rect(area, area.height / 2.0);
    let filled = Area { width: track.width * share.clamp(0.0, 1.0), ..track };
    [rounded(track).fill(Tone::Dim.shade(Shade::Tint)), rounded(filled).fill(tone.shade(Shade::Vivid))]
}

/// The corners of a bracket along `y`. Its ends point down by `ends`, or up if that is negative.
pub fn bracket(left: f32, right: f32, y: f32, ends: f32) -> [Point; 4] {
    [point(left, y + ends), point(left, y), point(right, y), point(right, y + ends)]
}

/// A note from the left of an area that counts what is left out, by noun: "2 more consumers and 1 more partition".
pub fn omitted(id: &str, area: Area, counts: &[(usize, &'static str)]) -> Item {
    let counts = counts.iter().filter(|(count, _)| *count > 0);
    let words = units::list(counts.clone().map(|(count, noun)| units::count(*count, &format!("more {noun}"))));
    let total: usize = counts.clone().map(|(count, _)| count).sum();
    let line = Font::SMALL.left(area, &[&words, &format!("{total} more"), &format!("+{total}")]);
    let note = Item::new(id).with(line.dim()).label(words);
    counts.fold(note, |note, (count, noun)| note.omitting(*count as u64, noun))
}

/// The meaning of a small mark, and how to draw it around a point.
pub type KeyEntry = (&'static str, fn(Point) -> Part);

/// A line that explains marks.
pub fn key(id: &str, line: Area, entries: &[KeyEntry]) -> Item {
    let mut at = line.at(0.0, 0.5).offset(10.0, 0.0);
    entries.iter().fold(Item::new(id), |item, (meaning, mark)| {
        let (mark, words) = (mark(at), Font::SMALL.text(at.offset(9.0, 0.0), meaning).dim());
        at.x = words.bounds().right() + 14.0;
        item.with(mark).with(words)
    })
}
