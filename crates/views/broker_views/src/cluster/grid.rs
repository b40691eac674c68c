//! Divides a width among racks and their brokers. Brokers that do not fit side by side are stacked within their rack.
//!
//! A card is the box that represents one broker.

use picture::Area;

/// The maximum number of broker cards in a row.
const COLUMNS_MAX: usize = 16;

#[derive(Default)]
pub struct Grid {
    /// The number of brokers in each rack.
    racks: Vec<usize>,
    /// The number of rows of racks.
    pub lines: usize,
    /// The number of cards stacked vertically in a rack.
    depth: usize,
    pub card_width: f32,
    /// The distance between cards, and between racks.
    pub gap: f32,
    /// The distance between a rack's frame and the broker cards inside it.
    pub padding: f32,
    pub width: f32,
}

impl Grid {
    /// Returns a grid with as many columns as possible. The card width stays between `card_min` and `card_max`.
    pub fn new(racks: &[usize], has_frames: bool, room: f32, (card_min, card_max): (f32, f32)) -> Grid {
        let largest = racks.iter().copied().fold(1, usize::max);
        let columns_at = |depth: usize| racks.iter().map(|brokers| brokers.div_ceil(depth)).sum::<usize>();
        let with = |columns_max: usize| {
            let depth = (1..largest).find(|depth| columns_at(*depth) <= columns_max).unwrap_or(largest);
            let lines = racks.len().div_ceil(columns_max).max(1);
            let columns = columns_at(depth).div_ceil(lines) as f32;
            let gap = (room / columns * 0.1 - 7.0).clamp(3.0, if depth * lines > 1 { 6.0 } else { 14.0 });
            let padding = if has_frames { gap.min(8.0) } else { 0.0 };
            let margins = (columns - 1.0) * gap + racks.len().div_ceil(lines) as f32 * 2.0 * padding;
            let card_width = ((room - margins) / columns).min(card_max);
            let width = columns * card_width + margins;
            Grid { racks: racks.to_vec(), lines, depth, card_width, gap, padding, width }
        };
        (2..=COLUMNS_MAX).rev().map(with).find(|grid| grid.card_width >= card_min).unwrap_or_else(|| with(1))
    }

    /// The number of rows of cards.
    pub fn rows(&self) -> usize {
        self.lines * self.depth
    }

    /// Returns the areas of the rack frames and of the brokers. `title` is the height reserved for a frame's title.
    pub fn place(&self, area: Area, title: f32) -> (Vec<Area>, Vec<Area>) {
        let Grid { lines, depth, card_width, gap, padding, .. } = *self;
        let mut frames = Vec::new();
        let mut cells = Vec::new();
        for (line, racks) in self.racks.chunks(self.racks.len().div_ceil(lines)).enumerate() {
            let mut rest = area.row(line, lines, gap);
            for &brokers in racks {
                let columns = brokers.div_ceil(depth);
                let (frame, right) = rest.split_left(columns as f32 * (card_width + gap) - gap + 2.0 * padding, gap);
                let inner = frame.inset(padding, 0.0).split_top(title, 0.0).1.split_bottom(padding, 0.0).1;
                let cell = |nth: usize| inner.column(nth % columns, columns, gap).row(nth / columns, depth, gap);
                cells.extend((0..brokers).map(cell));
                frames.push(frame);
                rest = right;
            }
        }
        (frames, cells)
    }
}
