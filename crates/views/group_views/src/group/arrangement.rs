//! Arranges the consumer cards and their partition tiles, in the most detailed style that fits.
//!
//! A card is the box that represents a consumer. A tile represents one partition, and a slot is the space for one tile.

use picture::{Area, Size};
use viewkit::gap;

use super::menu::BUTTONS;

/// If there are more tiles and cards than this in total, cards show a count instead of tiles.
const ITEMS_MAX: usize = 260;
/// The smallest tile size with space for a note such as "reserved" below the name.
pub const TILE: Size = Size::new(59.0, 38.0);
/// The maximum tile size, unless a tile's text needs more.
const TILE_MAX: Size = Size::new(104.0, 68.0);
/// The maximum tile size if the cards have at least twice the height that they need.
const LARGE_TILE: Size = Size::new(168.0, 110.0);
/// The smallest card that has a line for its buttons and another for its status.
pub const TALL_CARD: Size = Size::new(132.0, 92.0);
/// A shelf has a channel for the arrow at its top, then its lines of outlines, and then a caption.
pub const CHANNEL: f32 = 18.0;
pub const OUTLINE_PITCH: f32 = 26.0;
pub const SHELF_CAPTION: f32 = 15.0;
pub const SHELF_LINES_MAX: usize = 2;

/// A grid of equally sized cells.
#[derive(Clone, Copy, Default)]
pub struct Grid {
    pub columns: usize,
    pub rows: usize,
    pub cell: Size,
    pub gap: f32,
}

impl Grid {
    /// Divides an area into `count` cells. The gap is reduced if the cells are small.
    fn new(room: Area, count: usize, columns: usize, gap: f32) -> Grid {
        let rows = count.max(1).div_ceil(columns);
        let gap = ((room.width / columns as f32).min(room.height / rows as f32) / 13.0).clamp(1.0, gap);
        let cell = room.row(0, rows, gap).column(0, columns, gap);
        Grid { columns, rows, gap, cell: Size::new(cell.width, cell.height) }
    }

    /// Finds the grid that gives `count` tiles the largest cells. Cells of at least the `wanted` size are preferred.
    pub fn fit(room: Area, count: usize, wanted: Size, most: Size) -> Grid {
        let with_rows = |rows: usize| {
            let grid = Grid::new(room, count, count.max(1).div_ceil(rows), gap::MEDIUM);
            let Size { width, height } = grid.cell;
            let widest = most.width.min(height * 2.2).max(wanted.width);
            Grid { cell: Size::new(width.min(widest), height.min(most.height).min(width)), ..grid }
        };
        let score = |grid: Grid| grid.score() * if grid.cell.area().holds(wanted.area()) { 4.0 } else { 1.0 };
        let better = |best: Grid, other: Grid| if score(other) > score(best) * 1.05 { other } else { best };
        (2..=count.min(32)).map(with_rows).fold(with_rows(1), better)
    }

    /// Rates the legibility of the cells, in pixels. Higher is better.
    fn score(&self) -> f32 {
        (self.cell.width / 1.4).min(self.cell.height)
    }

    /// Returns the total size of the grid.
    pub fn size(&self) -> Size {
        let extent = |cell: f32, count: usize| (cell + self.gap) * count as f32 - self.gap;
        Size::new(extent(self.cell.width, self.columns), extent(self.cell.height, self.rows))
    }

    /// Returns the area of a cell. The grid is left-aligned and vertically centered in `room`.
    pub fn place(&self, room: Area, index: usize) -> Area {
        let all = Area { x: room.x, ..Area::around(room.center(), self.size().width, self.size().height) };
        all.row(index / self.columns, self.rows, self.gap).column(index % self.columns, self.columns, self.gap)
    }
}

/// How much a card shows.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum Style {
    /// Tiles above the name and the status.
    Full,
    /// The name and the status, with the tiles beside them.
    Row,
    /// Tiles above the name.
    Named,
    /// Only the tiles.
    #[default]
    Bare,
}

/// The parts of one card.
#[derive(Clone, Copy, Default)]
pub struct Frame {
    pub card: Area,
    /// The area for the avatar, the name and the status.
    pub caption: Area,
    pub has_avatar: bool,
    /// A separate line for the status, below the buttons.
    pub status: Option<Area>,
    pub buttons: Option<Area>,
    /// The area for the partition tiles.
    pub slots: Area,
    /// The area below the tiles for the partitions that the member owns in another run. It may have no height.
    pub shelf: Area,
}

/// The input to the arrangement: how many cards and partition tiles there are, and how large they should be.
#[derive(Clone, Copy, Default)]
pub struct Demand {
    pub count: usize,
    /// The number of partition tiles that a card must currently have space for.
    pub capacity: usize,
    /// The number of tiles for which a card reserves space. If there are more tiles, they shrink.
    pub reserved: usize,
    /// The total number of tiles and cards in the picture.
    pub item_count: usize,
    /// The tile size at which all text fits.
    pub tile: Size,
    pub name_width: f32,
    /// Whether the cards should form a column instead of a row.
    pub is_column: bool,
    pub has_buttons: bool,
    /// Whether each slot needs space for its partition's records.
    pub has_records: bool,
    /// The number of outlines from another run for which a card reserves space.
    pub outlines: usize,
    pub outline_width: f32,
    /// The most lines that those outlines may take.
    pub shelf_lines: usize,
}

/// A grid of cards, and the grid of tile slots on each card.
#[derive(Clone, Copy, Default)]
pub struct Arrangement {
    pub style: Style,
    pub cards: Grid,
    /// The tile slots on a card, or `None` if cards show partition counts instead.
    pub slots: Option<Grid>,
    pub has_records: bool,
}

impl Demand {
    /// Returns the style, the column count and the card height to use if the available height is unlimited.
    fn preferred(&self, width: f32) -> (Style, usize, f32) {
        let style = if self.is_column && !self.has_buttons { Style::Row } else { Style::Full };
        let least =
            if self.has_buttons { TALL_CARD.width } else { self.name_width.max(self.tile.width).max(88.0) + 10.0 };
        let across = |room: f32, each: f32, gap: f32| (((room + gap) / (each + gap)) as usize).max(1);
        let rows = self.count.div_ceil(if self.is_column { 1 } else { across(width, least, gap::LARGE) });
        let columns = self.count.div_ceil(rows);
        let frame = self.frame(style, Area::new(0.0, 0.0, width, 200.0).column(0, columns, gap::LARGE));
        let tiles = if self.item_count <= ITEMS_MAX { self.reserved } else { 1 };
        let lines = tiles.div_ceil(across(frame.slots.width, self.tile.width, gap::MEDIUM));
        let slots =
            if self.has_records && !self.is_column { 110.0 } else { lines as f32 * (TILE.height + gap::MEDIUM) };
        (style, columns, frame.card.height - frame.slots.height + slots)
    }

    /// Returns the total height of the cards when all partition tiles have their full size.
    pub fn height(&self, width: f32) -> f32 {
        let (_, columns, card) = self.preferred(width);
        (card + gap::LARGE) * self.count.div_ceil(columns) as f32 - gap::LARGE
    }

    /// Divides a card into the areas for its caption, status, buttons and tiles.
    pub fn frame(&self, style: Style, card: Area) -> Frame {
        // The tiles start with everything inside the padding. Each style then takes its other parts from that area.
        let padding = (card.width / 40.0).clamp(4.0, 10.0).min(card.width / 10.0);
        let inner = card.inset(padding, padding.max(6.0).min(card.height / 14.0));
        let mut frame = Frame { card, slots: inner, ..Frame::default() };
        match style {
            Style::Full => {
                // On a tall, narrow card, the status has its own line below the buttons.
                if self.has_buttons && card.height >= TALL_CARD.height && card.width < 330.0 {
                    let (status, rest) = inner.split_bottom(16.0, gap::TIGHT);
                    frame.status = Some(status);
                    frame.slots = rest;
                }

                // The caption is below the tiles, and shares its line with the buttons.
                let height = if frame.status.is_some() { 26.0 } else { (card.height * 0.42).clamp(24.0, 34.0) };
                (frame.caption, frame.slots) = frame.slots.split_bottom(height, (card.height / 24.0).min(gap::MEDIUM));
                frame.has_avatar = self.has_buttons || inner.width >= self.name_width.max(120.0) + 40.0;
                if self.has_buttons {
                    let is_roomy = inner.width >= if frame.status.is_some() { 144.0 } else { 240.0 };
                    let (buttons, rest) = frame.caption.split_right(if is_roomy { BUTTONS.0 } else { BUTTONS.1 }, 0.0);
                    frame.buttons = Some(buttons);
                    frame.caption = rest;
                }
            }
            Style::Row => {
                // The caption is on the left, the buttons are on the right, and the tiles are between them.
                let least = if self.has_buttons { 72.0 } else { self.name_width.min(card.width / 2.0).max(92.0) };
                let (caption, rest) = inner.split_left((card.width * 0.3).min(200.0).max(least), gap::SMALL);
                let (buttons, slots) = rest.split_right(if self.has_buttons { BUTTONS.1 } else { 0.0 }, 0.0);
                frame = Frame { caption, slots, buttons: self.has_buttons.then_some(buttons), ..frame };
            }
            Style::Named => (frame.caption, frame.slots) = inner.split_bottom(15.0, 1.0),
            Style::Bare => {}
        }

        // The shelf is taken from the tiles, unless that would leave them too low to read.
        let lines = self.outlines.div_ceil(self.outlines_across(frame.slots.width)).min(self.shelf_lines);
        let shelf = CHANNEL + OUTLINE_PITCH * lines as f32 + SHELF_CAPTION;
        let has_shelf = lines > 0 && self.item_count <= ITEMS_MAX && matches!(style, Style::Full | Style::Row);
        if has_shelf && frame.slots.height >= shelf + OUTLINE_PITCH && frame.slots.width >= self.outline_width {
            (frame.shelf, frame.slots) = frame.slots.split_bottom(shelf, 0.0);
        }
        frame
    }

    /// Returns how many outlines fit side by side, and at least 1.
    pub fn outlines_across(&self, width: f32) -> usize {
        (((width + gap::MEDIUM) / (self.outline_width + gap::MEDIUM)) as usize).max(1)
    }

    /// Arranges the cards in `columns` columns. Returns `None` if they would be too small for the style.
    fn in_columns(&self, zone: Area, style: Style, columns: usize, capacity: usize) -> Option<Arrangement> {
        let cards = Grid::new(zone, self.count, columns, gap::LARGE);
        let holds = |width: f32, height: f32| cards.cell.width >= width && cards.cell.height >= height;
        let fits = match (style, self.has_buttons) {
            (Style::Full, true) => holds(TALL_CARD.width, TALL_CARD.height) || holds(190.0, 49.0),
            (Style::Full, false) => holds(92.0, 76.0) && !self.is_column,
            (Style::Row, true) => holds(220.0, 24.0),
            (Style::Row, false) => holds(176.0, 38.0),
            (Style::Named, _) => holds(44.0, 40.0),
            (Style::Bare, _) => true,
        };
        let slots = || Grid::fit(self.frame(style, cards.cell.area()).slots, capacity, self.tile, TILE_MAX);
        fits.then(|| Arrangement { style, cards, slots: Some(slots()), has_records: false })
    }

    /// Returns the arrangement with the largest tiles in this style, preferring a single row or column.
    fn best(&self, zone: Area, style: Style, capacity: usize) -> Option<Arrangement> {
        let bonus = if self.has_buttons { 3.0 } else { 1.4 };
        let score = |it: &Arrangement| it.score() * if it.is_one_line(self.is_column) { bonus } else { 1.0 };
        let tight = (1..=self.count).filter(|columns| self.count.div_ceil(self.count.div_ceil(*columns)) == *columns);
        let fitting = tight.filter_map(|columns| self.in_columns(zone, style, columns, capacity));
        fitting.max_by(|one, other| score(one).total_cmp(&score(other)))
    }

    /// Returns the preferred arrangement if it fits. Otherwise, returns the most detailed arrangement that fits.
    pub fn arrange(&self, zone: Area) -> Arrangement {
        const WORDED: &[Style] = &[Style::Full, Style::Row, Style::Named];
        let (style, columns, height) = self.preferred(zone.width);
        let is_legible = |it: &Arrangement, least: f32| self.item_count <= ITEMS_MAX && it.score() >= least;
        let tiled = |styles: &[Style], least: f32| {
            styles.iter().filter_map(|style| self.best(zone, *style, self.capacity)).find(|it| is_legible(it, least))
        };
        let counted = |style: &Style| Some(Arrangement { slots: None, ..self.best(zone, *style, 1)? });

        // Shrink the tiles before hiding the buttons.
        let with_buttons = if self.has_buttons { &WORDED[..2] } else { &[] };
        let mut found = (self.in_columns(zone, style, columns, self.capacity))
            .filter(|it| it.cards.cell.height + gap::MEDIUM >= height && is_legible(it, 17.0))
            .or_else(|| tiled(with_buttons, 15.0).or_else(|| tiled(with_buttons, 9.0)))
            .or_else(|| tiled(WORDED, 17.0).or_else(|| tiled(WORDED, 6.0)))
            .or_else(|| WORDED.iter().find_map(counted))
            .or_else(|| tiled(&[Style::Bare], 5.0).or_else(|| counted(&Style::Bare)))
            .unwrap_or_default();

        // Tiles grow into spare height, but only to a size that leaves room for the tiles that are still to come.
        let room = self.frame(found.style, found.cards.cell.area()).slots;
        if found.slots.is_some() && found.cards.cell.height >= 2.0 * height {
            let most = Grid::fit(room, self.reserved, self.tile, LARGE_TILE).cell;
            let most = Size::new(most.width.max(TILE_MAX.width), most.height.max(TILE_MAX.height));
            found.slots = Some(Grid::fit(room, self.capacity, self.tile, most));
        }

        // Enlarge the slots to make room for records, if the result is legible.
        let most = Area::new(0.0, 0.0, room.width.min(320.0 * self.capacity as f32), room.height.min(280.0));
        let filled = Grid::new(most, self.capacity, self.capacity, gap::LARGE);
        if self.has_records && found.slots.is_some() && filled.score() >= 16.0 {
            found.slots = Some(filled);
            found.has_records = true;
        }

        // Remove the height that the tiles do not need, down to the card's preferred height.
        let spare = room.height - found.slots.map_or(TILE_MAX, |slots| slots.size()).height;
        found.cards.cell.height -= spare.min(found.cards.cell.height - height).max(0.0);
        found
    }
}

impl Arrangement {
    fn score(&self) -> f32 {
        self.slots.map_or(0.0, |slots| slots.score())
    }

    /// Whether the cards form a single row or column, so that a moving tile crosses no other card.
    pub fn is_one_line(&self, is_column: bool) -> bool {
        if is_column { self.cards.columns == 1 } else { self.cards.rows == 1 }
    }
}
