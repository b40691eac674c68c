//! Where the header, the transit area, the cards and the bars go, and how much a card can show at that size.

use engine::group::GroupType;
use picture::{Area, Size};

use super::model::Model;
use crate::ownership::Aspect;

/// Past this many tiles and cards together, a card shows a count instead of tiles.
const ITEMS_MAX: usize = 260;
/// The height of the name and status under the tiles of a full card.
pub const FOOTER: f32 = 46.0;
/// The width of the column in which a phone shows partitions without an owner.
const TRANSIT_WIDTH: f32 = 72.0;
/// Room for the title, the pins and the ticks around the bars.
const HISTORY_CHROME: f32 = 70.0;

/// How much a card shows.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum Style {
    /// Tiles above an avatar, the name, the epoch and the status.
    Full,
    /// The name and the status, with the tiles beside them.
    Row,
    /// The name above the tiles.
    Named,
    /// Only the tiles.
    #[default]
    Bare,
}

/// Equal tiles in rows.
#[derive(Clone, Copy)]
pub struct Grid {
    pub columns: usize,
    pub rows: usize,
    pub tile: Size,
    gap: f32,
}

/// The places of everything.
#[derive(Default)]
pub struct Layout {
    pub is_narrow: bool,
    pub header: Area,
    /// Where partitions without an owner wait: above the cards, or beside them on a phone.
    pub transit: Area,
    /// The strip between the transit area and the cards.
    pub barrier: Area,
    pub history: Area,
    pub cards: Vec<Area>,
    pub style: Style,
    /// The slots of every card. `None` if cards show counts.
    pub grid: Option<Grid>,
    /// Whether every card borders on the transit area, so that a trail crosses no other card.
    pub borders_transit: bool,
    /// The largest that a tile gets.
    pub tile_max: Size,
    /// One of several groups in the picture. It has only cards: a tile without an owner waits in the slot it had.
    pub is_lane: bool,
}

impl Grid {
    /// The largest `count` tiles that fit.
    pub fn fit(room: Area, count: usize, most: Size) -> Grid {
        let with_rows = |rows: usize| {
            let columns = count.max(1).div_ceil(rows);
            let (width, height) = (room.width / columns as f32, room.height / rows as f32);
            let gap = (width.min(height) / 8.0).clamp(1.0, 8.0);
            let width = ((room.width + gap) / columns as f32 - gap).clamp(0.0, most.width);
            let height = ((room.height + gap) / rows as f32 - gap).clamp(0.0, most.height);
            Grid { columns, rows, gap, tile: Size::new(width.min(height * 2.2), height.min(width)) }
        };
        let better = |best: Grid, other: Grid| if other.score() > best.score() * 1.05 { other } else { best };
        (2..=count.min(32)).map(with_rows).fold(with_rows(1), better)
    }

    fn score(&self) -> f32 {
        (self.tile.width / 1.4).min(self.tile.height)
    }

    /// The room that all of its tiles take.
    pub fn size(&self) -> Size {
        let extent = |tile: f32, count: usize| (tile + self.gap) * count as f32 - self.gap;
        Size::new(extent(self.tile.width, self.columns), extent(self.tile.height, self.rows))
    }

    pub fn count(&self) -> usize {
        self.columns * self.rows
    }

    /// A tile of the grid that is centered in `room`.
    pub fn cell(&self, room: Area, index: usize) -> Area {
        let all = Area::around(room.center(), self.size().width, self.size().height);
        all.row(index / self.columns, self.rows, self.gap).column(index % self.columns, self.columns, self.gap)
    }
}

impl Style {
    fn least(self) -> Size {
        match self {
            Style::Full => Size::new(150.0, 92.0),
            Style::Row => Size::new(176.0, 38.0),
            Style::Named => Size::new(44.0, 40.0),
            Style::Bare => Size::new(0.0, 0.0),
        }
    }

    /// The room for tiles on a card.
    pub fn slots(self, card: Area) -> Area {
        match self {
            Style::Full => {
                let padding = (card.width.min(card.height * 2.0) / 20.0).min(16.0);
                let inner = card.inset(padding, padding);
                Area { height: card.height - padding - FOOTER - 12.0, ..inner }
            }
            Style::Row => card.inset(7.0, (card.height / 8.0).min(8.0)).split_left(Style::words_width(card), 4.0).1,
            Style::Named => card.inset(4.0, 4.0).split_top(15.0, 1.0).1,
            Style::Bare => card.inset((card.width / 10.0).min(3.0), (card.height / 10.0).min(3.0)),
        }
    }

    /// The room for the name and the status on a row.
    pub fn words_width(card: Area) -> f32 {
        (card.width * 0.36).clamp(92.0, 200.0)
    }
}

/// Cards in columns and rows.
#[derive(Clone, Copy)]
struct Arrangement {
    style: Style,
    columns: usize,
    rows: usize,
    gap: f32,
    grid: Grid,
}

impl Arrangement {
    fn card(&self, zone: Area, index: usize) -> Area {
        zone.row(index / self.columns, self.rows, self.gap).column(index % self.columns, self.columns, self.gap)
    }
}

/// What has to be arranged.
struct Demand {
    zone: Area,
    count: usize,
    capacity: usize,
    tile_max: Size,
    is_narrow: bool,
}

impl Demand {
    /// The arrangement in this style with the largest tiles. Cards that all border on the transit area are preferred.
    fn best(&self, style: Style, capacity: usize) -> Option<Arrangement> {
        let arrange = |columns: usize| {
            let rows = self.count.div_ceil(columns);
            let (width, height) = (self.zone.width / columns as f32, self.zone.height / rows as f32);
            let gap = (width.min(height) / 9.0).clamp(1.0, 18.0);
            let card = self.zone.row(0, rows, gap).column(0, columns, gap);
            let fits = card.width >= style.least().width && card.height >= style.least().height;
            fits.then(|| Arrangement {
                style,
                columns,
                rows,
                gap,
                grid: Grid::fit(style.slots(card), capacity, self.tile_max),
            })
        };
        let score = |cards: &Arrangement| {
            let borders_transit = if self.is_narrow { cards.columns == 1 } else { cards.rows == 1 };
            cards.grid.score() * if borders_transit { 1.4 } else { 1.0 }
        };
        let is_tight = |columns: &usize| self.count.div_ceil(self.count.div_ceil(*columns)) == *columns;
        (1..=self.count).filter(is_tight).filter_map(arrange).max_by(|one, other| score(one).total_cmp(&score(other)))
    }

    /// The richest arrangement that fits, and whether it has a tile for each partition.
    fn arrange(&self, allows_tiles: bool) -> Option<(Arrangement, bool)> {
        let worded = || [Style::Full, Style::Row, Style::Named].into_iter().skip(usize::from(self.is_narrow));
        let tiled = |style: Style, least: f32| {
            let cards = allows_tiles.then(|| self.best(style, self.capacity)).flatten();
            cards.filter(|cards| cards.grid.score() >= least).map(|cards| (cards, true))
        };
        let counted = |style: Style| self.best(style, 1).map(|cards| (cards, false));
        (worded().find_map(|style| tiled(style, 17.0)))
            .or_else(|| worded().find_map(|style| tiled(style, 6.0)))
            .or_else(|| worded().find_map(counted))
            .or_else(|| tiled(Style::Bare, 5.0))
            .or_else(|| counted(Style::Bare))
    }
}

impl Layout {
    pub fn new(size: Size, model: &Model<'_>) -> Layout {
        let (is_narrow, count) = (size.is_narrow(), model.members.len().max(1));
        let all = size.area().inset(if size.width < 700.0 { 12.0 } else { 20.0 }, if is_narrow { 5.0 } else { 9.0 });
        let (header, rest) = all.split_top(28.0, 4.0);
        let is_crowded = count > if is_narrow { 3 } else { 6 };
        let share = if is_crowded || size.height < 370.0 {
            0.33
        } else if size.height < 440.0 {
            0.41
        } else {
            0.45
        };
        let wanted = HISTORY_CHROME + model.ledger.rows.len().max(1) as f32 * (size.height / 20.0).max(24.0);
        let wanted = if Aspect::of(model.input.subject) == Aspect::Ownership { wanted } else { size.height };
        let (history, body) = rest.split_bottom(wanted.min(size.height * share), if is_narrow { 4.0 } else { 8.0 });
        let scale = (size.height / 480.0).clamp(1.0, 1.6);
        let tile_max = if is_narrow { Size::new(56.0, 46.0) } else { Size::new(96.0 * scale, 64.0 * scale) };
        let (transit, barrier, zone) = split_body(body, size, has_barrier(model));
        let demand = Demand { zone, count, capacity: model.capacity(), tile_max, is_narrow };
        let tile_count = if model.ledger.is_shared { count * demand.capacity } else { model.ledger.rows.len() };
        let mut layout = Layout { is_narrow, header, transit, barrier, history, tile_max, ..Layout::default() };
        if let Some((cards, has_tiles)) = demand.arrange(tile_count + count <= ITEMS_MAX) {
            layout.place(cards, has_tiles, &demand);
        }
        layout
    }

    /// Only cards, with `capacity` slots each, for one of `lanes` groups.
    pub fn lane(zone: Area, model: &Model<'_>, capacity: usize, lanes: usize) -> Layout {
        let count = model.members.len().max(1);
        let tile_count = if model.ledger.is_shared { count * capacity } else { model.ledger.rows.len() };
        Layout::only_cards(zone, count, capacity, (tile_count + count) * lanes)
    }

    /// `count` cards with `capacity` slots each, in a picture that has `item_count` tiles and cards in all.
    pub fn only_cards(zone: Area, count: usize, capacity: usize, item_count: usize) -> Layout {
        let tile_max = Size::new(104.0, 76.0);
        let demand = Demand { zone, count, capacity, tile_max, is_narrow: false };
        let mut layout = Layout { tile_max, is_lane: true, ..Layout::default() };
        if let Some((cards, has_tiles)) = demand.arrange(item_count <= ITEMS_MAX) {
            layout.place(cards, has_tiles, &demand);
        }
        Layout { borders_transit: false, ..layout }
    }

    /// Cards are no taller than their content needs; what is left over goes above and below them.
    fn place(&mut self, cards: Arrangement, has_tiles: bool, demand: &Demand) {
        let card = cards.card(demand.zone, 0);
        let spare = (cards.style.slots(card).height - cards.grid.size().height - 12.0).max(0.0);
        let spare = spare.min(card.height - cards.style.least().height) * cards.rows as f32;
        let zone = demand.zone.inset(0.0, spare / 2.0);
        if !self.is_narrow {
            self.transit.y += spare / 2.0;
            self.barrier.y += spare / 2.0;
        }
        self.cards = (0..demand.count).map(|index| cards.card(zone, index)).collect();
        self.style = cards.style;
        self.grid = has_tiles.then_some(cards.grid);
        self.borders_transit = if self.is_narrow { cards.columns == 1 } else { cards.rows == 1 };
    }

    /// A slot of a card; `None` if the card has no such slot.
    pub fn slot(&self, card: usize, index: usize) -> Option<Area> {
        let grid = self.grid.filter(|grid| index < grid.count())?;
        let room = self.style.slots(*self.cards.get(card)?);
        let width = if self.style == Style::Bare { room.width } else { grid.size().width };
        Some(grid.cell(Area { width, ..room }, index))
    }
}

/// Whether the group is a classic one now or at the end of the look-ahead.
fn has_barrier(model: &Model<'_>) -> bool {
    let mut own = model.input.run().last.consumers.iter().filter_map(|consumer| consumer.membership.as_ref());
    model.protocol() == GroupType::Classic
        || own.any(|own| &*own.group == model.roster.group && own.protocol == GroupType::Classic)
}

/// The transit area, the strip for the barrier, and the room for the cards.
fn split_body(body: Area, size: Size, has_barrier: bool) -> (Area, Area, Area) {
    if size.is_narrow() {
        let (transit, rest) = body.split_right(TRANSIT_WIDTH, 0.0);
        let (barrier, zone) = rest.split_right(if has_barrier { 12.0 } else { 6.0 }, 0.0);
        return (transit, barrier, zone);
    }
    let (transit, rest) = body.split_top((size.height * 0.125).clamp(34.0, 100.0), 0.0);
    let (barrier, zone) = rest.split_top(if has_barrier { 26.0 } else { 12.0 }, 0.0);
    (transit, barrier, zone)
}
