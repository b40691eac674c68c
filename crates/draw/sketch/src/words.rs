//! The fonts of a sketch, and the minimum and preferred widths of wrapped text.

use picture::{Face, Paragraph, font};

pub const TITLE: Font = Font { size: 13.0, face: Face::Bold };
pub const SMALL: Font = Font { size: 12.0, face: Face::Sans };
pub const SMALL_BOLD: Font = Font { size: 12.0, face: Face::Bold };

/// Extra width that prevents rounding errors from breaking a word that fits exactly.
const TOLERANCE: f32 = 0.1;
/// Short text such as "Task 2" stays on one line.
const UNBROKEN_MAX: f32 = 52.0;
/// Text is wrapped into lines of equal length only up to this many lines. Balancing the lines is four times slower than
/// normal wrapping, and rarely improves longer texts.
const BALANCED_LINES_MAX: f32 = 6.0;

#[derive(Clone, Copy)]
pub struct Font {
    size: f32,
    face: Face,
}

impl Font {
    pub fn wrap(self, content: &str, width: f32) -> Paragraph {
        let room = width + TOLERANCE;
        let could_gain = (room..BALANCED_LINES_MAX * room).contains(&font::width(content, self.size, self.face));
        if could_gain && Paragraph::width_min(content, self.size, self.face) <= room {
            Paragraph::balanced(content, self.size, self.face, room)
        } else {
            Paragraph::new(content, self.size, self.face, room)
        }
    }

    /// Returns a text's minimum and preferred width. If the text is wider than `line_max`, the preferred width assumes
    /// that it wraps.
    pub fn width_range(self, content: &str, line_max: f32) -> WidthRange {
        let whole = font::width(content, self.size, self.face);
        let least = if whole <= UNBROKEN_MAX { whole } else { Paragraph::width_min(content, self.size, self.face) };
        WidthRange { least, ideal: whole.min(line_max).max(least) }
    }
}

/// A minimum and a preferred width.
#[derive(Clone, Copy, Debug, Default)]
pub struct WidthRange {
    /// The minimum width at which no word has to be broken.
    pub least: f32,
    pub ideal: f32,
}

impl WidthRange {
    pub const fn new(least: f32, ideal: f32) -> WidthRange {
        WidthRange { least, ideal }
    }

    pub fn max(self, other: WidthRange) -> WidthRange {
        WidthRange::new(self.least.max(other.least), self.ideal.max(other.ideal))
    }

    pub fn padded(self, width: f32) -> WidthRange {
        WidthRange::new(self.least + width, self.ideal + width)
    }

    pub fn largest(needs: impl IntoIterator<Item = WidthRange>) -> WidthRange {
        needs.into_iter().fold(WidthRange::default(), WidthRange::max)
    }

    pub fn total(needs: &[WidthRange]) -> WidthRange {
        WidthRange::new(needs.iter().map(|need| need.least).sum(), needs.iter().map(|need| need.ideal).sum())
    }
}

/// Divides the available width `room` among the items. No item receives more than its preferred width.
pub fn share(needs: &[WidthRange], room: f32) -> Vec<f32> {
    let total = WidthRange::total(needs);
    if total.least > room {
        return needs.iter().map(|need| need.least * room / total.least).collect();
    }
    let comfort = ((room - total.least) / (total.ideal - total.least).max(1.0)).min(1.0);
    needs.iter().map(|need| need.least + (need.ideal - need.least) * comfort).collect()
}

/// Divides the available width `room` among the items, so that they fill it completely.
pub fn fill(needs: &[WidthRange], room: f32) -> Vec<f32> {
    let widths = share(needs, room);
    let extra = (room - widths.iter().sum::<f32>()) / needs.len() as f32;
    widths.iter().map(|width| width + extra).collect()
}
