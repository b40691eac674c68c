//! Arranges the slots (tiles) of a broker's replicas inside its frame (card).

use viewkit::layout::Extent;

use super::grid::Grid;
use super::model::Model;

/// The maximum number of replica tiles. Larger clusters show counts instead, to keep rendering fast.
const TILES_MAX: usize = 640;
/// The maximum number of rows of labeled tiles, summed over vertically stacked cards.
const ROWS_MAX: usize = 12;
/// With more rows than this, each tile shows a single line of text.
const ROOMY_ROWS: usize = 6;
const WORDED_WIDTH: f32 = 76.0;
const LANE_MAX: f32 = 210.0;

/// The level of detail at which replicas are drawn, from highest to lowest.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Detail {
    /// Each partition has a row across all brokers.
    Rows,
    /// The tiles are not aligned in one row per partition, but are still large enough for status text.
    Words,
    Names,
    Numbers,
    Dots,
    #[default]
    Counts,
    /// A card shows only its broker's id.
    Ids,
}

/// The grid of replica tiles on a broker's card. A card that shows only replica counts has a grid of one cell.
#[derive(Clone, Copy, Default)]
pub struct Tiling {
    pub detail: Detail,
    pub columns: usize,
    pub rows: usize,
    /// The margin between the side of a card and its tiles. The lines to the clients are drawn in this margin.
    pub margin: f32,
    pub height: Extent,
    /// The gap below each tile.
    pub gap: Extent,
}

impl Tiling {
    /// Arranges the tiles at a level of detail. Returns `None` if that level is unsuitable, for example because it
    /// would need too many rows.
    pub fn new(model: &Model<'_>, grid: &Grid, detail: Detail, has_wires: bool) -> Option<Tiling> {
        let counts = model.brokers.iter().map(|broker| broker.slots.len());
        let slots = if detail < Detail::Counts { counts.clone().fold(1, usize::max) } else { 1 };
        let margin = match detail {
            Detail::Rows | Detail::Words if has_wires && grid.rows() == 1 => (grid.card_width * 0.15).clamp(11.0, 26.0),
            Detail::Rows => ((grid.card_width - 50.0) * 0.15).max(5.0),
            _ => (grid.card_width * 0.05).clamp(3.0, 10.0),
        };
        let room = grid.card_width - 2.0 * margin;
        let named = model.name_width();
        let line = if model.shows("offsets") { Extent::new(48.0, 68.0) } else { Extent::new(34.0, 40.0) };
        let (width, height, gap) = match detail {
            Detail::Rows if model.shows("offsets") => (room, line, Extent::new(12.0, 19.0)),
            Detail::Rows if model.keys.len() > ROOMY_ROWS => (room, Extent::new(22.0, 28.0), Extent::new(12.0, 19.0)),
            Detail::Rows => (room, Extent::new(20.0, 40.0), Extent::new(12.0, 19.0)),
            // Use a single column, because the line from a producer can reach a tile only from the side.
            Detail::Words if has_wires && model.has_producers() => (room, line, Extent::new(4.0, 10.0)),
            Detail::Words => ((named + 14.0).max(WORDED_WIDTH), line, Extent::new(4.0, 10.0)),
            Detail::Names => (named, Extent::new(20.0, line.preferred), Extent::new(3.0, 6.0)),
            Detail::Numbers => (model.number_width(), Extent::new(15.5, 24.0), Extent::new(2.0, 3.0)),
            Detail::Dots => (14.0, Extent::new(12.0, 14.0), Extent::fixed(2.0)),
            Detail::Counts => (room, Extent::new(22.0, 110.0), Extent::new(3.0, 8.0)),
            Detail::Ids => (room, Extent::new(0.0, 60.0), Extent::new(0.0, 8.0)),
        };
        let across = ((room / width) as usize).max(1);
        let rows = if detail == Detail::Rows { model.keys.len() } else { slots.div_ceil(across) };
        let is_suited = match detail {
            Detail::Rows | Detail::Words | Detail::Names if !model.has_distinct_names(room) => false,
            Detail::Numbers if model.topics.len() > 1 => false,
            Detail::Rows => model.is_replicated() && grid.rows() == 1 && rows <= ROWS_MAX,
            Detail::Words | Detail::Names => rows * grid.rows() <= ROWS_MAX,
            Detail::Numbers | Detail::Dots => counts.sum::<usize>() <= TILES_MAX,
            Detail::Counts | Detail::Ids => true,
        };
        let columns = slots.div_ceil(rows.max(1));
        let margin = margin.max((grid.card_width - columns as f32 * (named + LANE_MAX)) / 2.0);
        is_suited.then_some(Tiling { detail, columns, rows, margin, height, gap })
    }
}
