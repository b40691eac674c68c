//! Arranges the bins (the boxes for consumers or brokers) in rows, using the largest tile size that fits.

use moves::board::BoardKind;
use picture::{Area, Size};

use crate::model::Model;

/// The minimum width and height of a touch target.
pub const TARGET: f32 = 44.0;
/// The minimum height of a tile with two lines of text.
pub const TWO_LINES: f32 = 36.0;
/// The tile heights to try in the spacious layout, in which a moved tile leaves an empty slot behind.
const ROOMY: [f32; 5] = [84.0, 72.0, 60.0, 52.0, TARGET];
const PHONE_SIDE_MAX: f32 = 60.0;
/// Tile heights for the compact layout, which has no empty slots.
const TIGHT: [f32; 4] = [TARGET, TWO_LINES, 28.0, 20.0];
/// The minimum width of a tile that shows its topic's name.
const NAMED_WIDTH: f32 = 66.0;

pub struct Layout {
    pub cells: Vec<Cell>,
    /// The name of each rack and the area of its button.
    pub racks: Vec<(String, Area)>,
    /// The total height of the rows.
    pub height: f32,
    tile: Size,
}

/// The layout of one bin (a consumer's or broker's box), or of the tray that holds the unplaced tiles.
pub struct Cell {
    pub bin: Option<usize>,
    pub area: Area,
    pub label: Area,
    /// The tile index and area of each slot. A slot is empty if its tile has moved to another bin.
    pub slots: Vec<(usize, Area)>,
}

impl Layout {
    /// Lays out the board. Returns `None` if even the smallest tiles do not fit.
    pub fn new(model: &Model<'_>, area: Area) -> Option<Layout> {
        let roomy = ROOMY.into_iter().filter(|side| !model.is_narrow || *side <= PHONE_SIDE_MAX);
        let mut tries = roomy.map(|side| (side, true)).chain(TIGHT.map(|side| (side, false)));
        tries.find_map(|(side, is_roomy)| {
            let is_named = model.puzzle.topics.len() > 1 && side >= TWO_LINES;
            let tile = Size::new(side.max(if is_named { NAMED_WIDTH } else { TWO_LINES }), side);
            Grid { model, tile, is_roomy, gap: if model.is_narrow || !is_roomy { 3.0 } else { 8.0 } }.fill(area)
        })
    }

    pub fn suits_fingers(&self) -> bool {
        self.tile.height >= TARGET
    }
}

struct Grid<'a> {
    model: &'a Model<'a>,
    tile: Size,
    gap: f32,
    is_roomy: bool,
}

impl Grid<'_> {
    fn fill(&self, area: Area) -> Option<Layout> {
        let rows = self.rows();
        let heights: Vec<f32> = rows.iter().map(|row| self.height(row, area)).collect::<Option<_>>()?;
        let spare = area.height + self.gap - heights.iter().map(|height| height + self.gap).sum::<f32>();
        if spare < 0.0 {
            return None;
        }
        let mut layout = Layout { cells: Vec::new(), racks: Vec::new(), height: area.height - spare, tile: self.tile };
        let mut rest = area;
        for (row, height) in rows.iter().zip(heights) {
            let (band, below) = rest.split_top(height + spare / rows.len() as f32, self.gap);
            rest = below;
            layout.racks.extend(self.rack(row[0]).map(|rack| (rack.clone(), self.split_rack(band).0)));
            layout.cells.extend((0..row.len()).map(|place| self.cell(row[place], self.column(row, place, band))));
        }
        Some(layout)
    }

    fn rack(&self, bin: Option<usize>) -> Option<&String> {
        self.model.puzzle.bins[bin?].rack.as_ref()
    }

    /// Groups the bins into rows: one for the tray and one per rack. Bins without a rack share a row, except on phones.
    fn rows(&self) -> Vec<Vec<Option<usize>>> {
        let bins: Vec<_> = (0..self.model.puzzle.bins.len()).map(Some).collect();
        let mut rows = Vec::from_iter(self.model.has_tray().then(|| vec![None]));
        for rack in bins.chunk_by(|one, other| self.rack(*one) == self.rack(*other)) {
            let across = match rack.len() {
                count if !self.model.is_narrow || self.rack(rack[0]).is_some() => count,
                ..=4 => 1,
                _ => 2,
            };
            rows.extend(rack.chunks(across).map(<[_]>::to_vec));
        }
        rows
    }

    fn split_rack(&self, band: Area) -> (Area, Area) {
        band.split_left(if self.model.is_narrow { 62.0 } else { 112.0 }, self.gap)
    }

    fn column(&self, row: &[Option<usize>], place: usize, band: Area) -> Area {
        let room = if self.rack(row[0]).is_some() { self.split_rack(band).1 } else { band };
        room.column(place, row.len(), self.gap)
    }

    /// Splits a cell into the area for its label and the area for its tiles.
    fn split_label(&self, bin: Option<usize>, area: Area) -> (Area, Area) {
        let (label, rest) = match (self.model.is_narrow, self.rack(bin).is_some()) {
            (false, false) if bin.is_some() => area.split_top(TARGET, 0.0),
            (false, _) => area.split_left(88.0, 0.0),
            (true, true) => area.split_left(24.0, 0.0),
            (true, false) => area.split_left(if self.model.has_mixed_subscriptions() { 104.0 } else { 72.0 }, 0.0),
        };
        (label, rest.inset(self.gap - 1.0, self.gap - 1.0))
    }

    /// Returns the tiles that need a slot in a bin. The initial tiles come first, then the tiles that were moved there.
    fn slots(&self, bin: Option<usize>) -> Vec<usize> {
        let Model { puzzle, start, placement, state, .. } = self.model;
        let first = (0..start.len()).filter(|tile| start[*tile] == bin && (self.is_roomy || placement[*tile] == bin));
        let placed = state.placed.iter().filter_map(|(name, _)| puzzle.tiles.iter().position(|it| it.name == *name));
        first.chain(placed.filter(|tile| placement[*tile] == bin && start[*tile] != bin)).collect()
    }

    /// Returns the number of slot columns and rows, or `None` if the area is narrower than a tile.
    fn shape(&self, bin: Option<usize>, room: Area) -> Option<(usize, usize)> {
        let puzzle = &self.model.puzzle;
        let is_filling = self.is_roomy && (bin.is_some() || self.model.kind == BoardKind::Revoke);
        let expected = if is_filling { puzzle.tiles.len().div_ceil(puzzle.bins.len()) } else { 1 };
        let across = ((room.width + self.gap) / (self.tile.width + self.gap)) as usize;
        (across > 0).then(|| (across, self.slots(bin).len().max(expected).div_ceil(across)))
    }

    fn stack_height(&self, lines: usize) -> f32 {
        lines as f32 * (self.tile.height + self.gap) - self.gap
    }

    /// The height that a row needs within `area`.
    fn height(&self, row: &[Option<usize>], area: Area) -> Option<f32> {
        row.iter().enumerate().try_fold(0.0, |most: f32, (place, bin)| {
            let (_, room) = self.split_label(*bin, self.column(row, place, area));
            Some(most.max(area.height - room.height + self.stack_height(self.shape(*bin, room)?.1)))
        })
    }

    fn cell(&self, bin: Option<usize>, area: Area) -> Cell {
        let (label, room) = self.split_label(bin, area);
        let (across, down) = self.shape(bin, room).unwrap_or((1, 1));
        let is_below_label = room.y >= label.bottom();
        let top = if is_below_label { room.y } else { room.center().y - self.stack_height(down) / 2.0 };
        let Size { width, height } = self.tile;
        let slot = |(place, tile): (usize, usize)| {
            let column = (place % across) as f32;
            let line = (place / across) as f32;
            (tile, Area::new(room.x + column * (width + self.gap), top + line * (height + self.gap), width, height))
        };
        Cell { bin, area, label, slots: self.slots(bin).into_iter().enumerate().map(slot).collect() }
    }
}
