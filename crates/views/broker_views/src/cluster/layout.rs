//! Lays out the cluster view from top to bottom: producers, brokers, consumers and the footer.
//!
//! A wire is a line that connects a client to a replica. A card is the box that represents a broker or a client. A tile
//! represents one replica on a broker's card. A coordinator tab is a label on a broker that acts as a coordinator.

use picture::{Area, Size};
use viewkit::layout::{self, Extent, rows_of};

use super::grid::Grid;
use super::model::{Model, PartitionKey};
use super::seats::{self, Seat};
use super::tiling::{Detail, Tiling};

pub const FOOTER_LINE: f32 = 19.0;
/// The height of the group names under a row of clients.
pub const GROUP_CAPTION: f32 = 20.0;
/// The size of a single partition's tile, on a card that otherwise shows only counts.
pub const MARKED_TILE: Size = Size::new(72.0, 22.0);
const MARGIN: f32 = 3.0;
const CLIENT: Extent = Extent::new(32.0, 42.0);
const TAB: Extent = Extent::new(16.0, 21.0);
const HEALTH_WIDTH: f32 = 122.0;
/// The maximum number of clients for which the layout adds extra rows.
const CLIENTS_MAX: usize = 36;
/// The most that spare height adds to a tile, to the gap below a partition's row, and to the room for wires.
const TILE_STRETCH: f32 = 16.0;
const GAP_STRETCH: f32 = 14.0;
const CHANNEL_STRETCH: f32 = 40.0;
/// One or two rows of tiles may share this much instead, so that they do not become a thin band.
const FEW_ROWS_STRETCH: f32 = 60.0;

/// What is drawn around the brokers, from most to least detailed.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Setting {
    Wired,
    /// All clients are drawn below the brokers, without connection lines.
    Unwired,
    Unframed,
}

/// The layouts to try, from most to least detailed. The first layout that fits is drawn.
const FOLDS: [(Setting, &[Detail]); 5] = [
    (Setting::Wired, &[Detail::Rows, Detail::Words, Detail::Names, Detail::Numbers]),
    (Setting::Unwired, &[Detail::Rows, Detail::Words, Detail::Names, Detail::Numbers, Detail::Dots]),
    (Setting::Wired, &[Detail::Counts]),
    (Setting::Unwired, &[Detail::Counts, Detail::Ids]),
    (Setting::Unframed, &[Detail::Numbers, Detail::Counts, Detail::Ids]),
];

/// One candidate layout: which parts are drawn, and their heights.
#[derive(Default)]
pub struct Plan {
    pub grid: Grid,
    pub tiling: Tiling,
    pub has_wires: bool,
    pub has_frames: bool,
    pub has_tabs: bool,
    /// The clients above and below the brokers, as indexes into [`Model::clients`].
    pub above: Vec<usize>,
    below: Vec<usize>,
    rows_below: usize,
    client_row: Extent,
    footer_lines: usize,
    health_width: f32,
    title: Extent,
    heading: Extent,
}

fn room(size: Size) -> Area {
    size.area().inset(if size.is_narrow() { 6.0 } else { 14.0 }, MARGIN)
}

impl Plan {
    /// Returns the most detailed layout that fits. Any spare height is used for more clients, the coordinator tabs and
    /// the footer.
    pub fn fitting(model: &Model<'_>) -> Plan {
        let room = room(model.input.size);
        let spare = |plan: &Plan| room.height - plan.extent().min;
        let fits = |plan: &Plan| spare(plan) >= 0.0 || (plan.tiling.detail == Detail::Ids && !plan.has_frames);
        let folds = FOLDS.iter().flat_map(|(setting, details)| details.iter().map(|detail| (*setting, *detail)));
        let mut plan = folds.filter_map(|fold| Plan::new(model, room, fold)).find(fits).unwrap_or_default();
        let across = seats::across(model, &plan.below, room.width - plan.health_width);
        let more_rows = (spare(&plan) / plan.client_row.min) as usize;
        plan.rows_below = plan.below.len().min(CLIENTS_MAX).div_ceil(across).min(1 + more_rows);
        plan.has_tabs |=
            model.has_tabs() && plan.grid.card_width >= 56.0 && spare(&plan) >= (TAB * plan.grid.rows()).min;
        let is_footer_full = room.width < 800.0 || (model.shows("rates") && model.rack_count() > 1);
        plan.footer_lines += usize::from(is_footer_full && spare(&plan) >= FOOTER_LINE);
        plan
    }

    fn new(model: &Model<'_>, room: Area, (setting, detail): (Setting, Detail)) -> Option<Plan> {
        // Producers move above the brokers only if there are wires.
        let has_wires = setting == Setting::Wired;
        let has_buttons = model.input.subject.may_adjust("commands");
        let shown = (0..model.clients.len()).filter(|index| model.shows_client(&model.clients[*index]));
        let (above, below): (Vec<_>, Vec<_>) = shown.partition(|it| has_wires && model.clients[*it].is_producer());

        // Buttons need wider cards and taller headings.
        let (card_min, heading_min) = match detail {
            Detail::Ids => (26.0, 18.0),
            Detail::Rows | Detail::Words | Detail::Names if has_buttons => (96.0, 25.0),
            _ => (if has_buttons { 72.0 } else { 58.0 }, 20.0),
        };

        // The ISR column is shown only if it is of interest and leaves enough width for the cards.
        let is_compared = !model.input.subject.titles.is_empty() && !has_wires;
        let has_health = detail == Detail::Rows
            && (has_buttons || is_compared || model.has_changes())
            && room.width - HEALTH_WIDTH >= model.brokers.len() as f32 * (card_min + 22.0);
        let health_width = if has_health { HEALTH_WIDTH } else { 0.0 };
        let has_frames = setting != Setting::Unframed && model.rack_count() > 0;
        let racks: Vec<usize> =
            if has_frames { model.racks.iter().map(|rack| rack.1).collect() } else { vec![model.brokers.len()] };
        let width = room.width - health_width;
        let card_max = if detail <= Detail::Words { 300.0 } else { 600.0 };
        let grid = Grid::new(&racks, has_frames, width, (card_min, card_max));

        // Wires need clients to connect, and one line each for the producers, the racks and the consumers.
        let is_crowded = [&above, &below].iter().any(|row| row.len() > seats::across(model, row, width));
        if has_wires && (is_crowded || grid.lines > 1 || above.len() + below.len() == 0) {
            return None;
        }
        Some(Plan {
            tiling: Tiling::new(model, &grid, detail, has_wires)?,
            // Show the coordinator tabs only if the tiles are large enough for partition names.
            has_tabs: model.has_tabs() && detail <= Detail::Names,
            rows_below: below.len().min(1),
            client_row: CLIENT + Extent::fixed(5.0) + Extent::fixed(GROUP_CAPTION).only_if(model.has_group_boxes),
            footer_lines: 1,
            title: Extent::new(heading_min, heading_min + 9.0).only_if(has_frames),
            heading: Extent::new(heading_min, 36.0),
            grid,
            has_wires,
            has_frames,
            above,
            below,
            health_width,
        })
    }

    /// Returns six heights, from top to bottom: producers, their connection lines, brokers, the consumers' connection
    /// lines, consumers and footer.
    fn bands(&self) -> [Extent; 6] {
        let Plan { grid, tiling, .. } = self;
        // Leave more space when there are more clients, so that their connection lines do not merge.
        let channel = |clients: &[usize]| match clients.len() {
            count @ 1.. if self.has_wires => Extent::new(26.0, 40.0 + 8.0 * count.min(6) as f32),
            _ => Extent::new(3.0, 8.0),
        };
        let cell = self.heading + (tiling.height + tiling.gap) * tiling.rows + TAB.only_if(self.has_tabs);
        let frames = (self.title + Extent::fixed(grid.padding)) * grid.lines;
        [
            CLIENT.only_if(!self.above.is_empty()),
            channel(&self.above),
            cell * grid.rows() + Extent::fixed(grid.gap) * (grid.rows() - 1) + frames,
            channel(&self.below),
            self.client_row * self.rows_below,
            Extent::fixed(FOOTER_LINE) * self.footer_lines + Extent::fixed(MARGIN),
        ]
    }

    fn extent(&self) -> Extent {
        self.bands().into_iter().sum()
    }

    /// Gives spare height to the tiles, and to the gaps between the rows of partitions.
    fn stretch(&mut self, room: f32) {
        let rows = (self.tiling.rows * self.grid.rows()) as f32;
        let spare = ((room - self.extent().preferred) / rows).max(0.0);
        let gap_stretch = if self.tiling.detail == Detail::Rows { GAP_STRETCH } else { 0.0 };
        let tile_stretch = TILE_STRETCH.max(FEW_ROWS_STRETCH / rows);
        let [tile, gap] = layout::fill([Extent::ZERO; 2], [tile_stretch, gap_stretch], spare);
        self.tiling.height.preferred += tile.floor();
        self.tiling.gap.preferred += gap.floor();
    }

    /// Returns the height that the picture needs if nothing shrinks.
    pub fn height(&self) -> f32 {
        self.extent().preferred + 2.0 * MARGIN
    }
}

/// The positions of the racks, brokers, clients and footer in the chosen `Plan`.
pub struct Layout {
    pub plan: Plan,
    /// The bounding box of all brokers, including the rack frames and the coordinator tabs.
    pub brokers: Area,
    pub frames: Vec<Area>,
    pub cards: Vec<Area>,
    /// The height of a rack's title. The next three fields are the heights of a broker's heading, of the coordinator
    /// tabs, and of the gap below a replica tile.
    pub title: f32,
    pub heading: f32,
    pub tab: f32,
    pub tile_gap: f32,
    /// The areas above and below the brokers where the clients' connection lines run horizontally.
    pub channels: [Area; 2],
    pub seats: Vec<Seat>,
    pub footer: Area,
    /// The partitions that have a tile although the cards show only counts.
    attended_keys: Vec<PartitionKey>,
}

impl Layout {
    pub fn new(model: &Model<'_>) -> Layout {
        let mut plan = Plan::fitting(model);
        let room = room(model.input.size);

        // Spare height goes to the tiles first, and then to the wires. A lack of height is shared by all bands.
        plan.stretch(room.height);
        let growth = plan.extent().growth_in(room.height);
        let wires = |clients: &[usize]| if plan.has_wires && !clients.is_empty() { CHANNEL_STRETCH } else { 0.0 };
        let stretches = [0.0, wires(&plan.above), 0.0, wires(&plan.below), 0.0, 0.0];
        let heights = layout::fill(plan.bands(), stretches, room.height);

        // What is still left becomes a margin around the diagram. The footer stays at the bottom.
        let margin = ((room.height - heights.iter().sum::<f32>()) / 2.0).max(0.0).floor();
        let rest = room.split_right(plan.health_width, 0.0).1.split_top(margin, 0.0).1;
        let [above, upper, brokers, lower, below, mut footer] = rows_of(rest, heights);
        footer.y += margin;
        let [title, heading, tab, tile_gap] =
            [plan.title, plan.heading, TAB.only_if(plan.has_tabs), plan.tiling.gap].map(|it| it.at(growth));

        // The brokers are centered, and each card leaves room below it for the coordinator tabs.
        let brokers = Area::around(brokers.center(), plan.grid.width, brokers.height);
        let (mut frames, mut cards) = plan.grid.place(brokers, title);
        cards.iter_mut().for_each(|card| card.height -= tab);
        frames.retain(|_| plan.has_frames);

        // If the consumers can be placed in their racks, the rack frames extend down around them.
        let mut seats = seats::line_up(model, plan.above.clone(), above, 1);
        let in_racks = if plan.has_wires { seats::in_racks(model, &plan.below, &frames, below) } else { None };
        if let Some(in_racks) = in_racks {
            frames.iter_mut().for_each(|frame| frame.height = below.bottom() - frame.y);
            seats.extend(in_racks);
        } else {
            seats.extend(seats::line_up(model, plan.below.clone(), below, plan.rows_below.max(1)));
        }
        seats.iter_mut().for_each(|seat| seat.area.height = CLIENT.at(growth));

        let footer = Area { width: room.width, ..footer.split_top(MARGIN, 0.0).1 };
        let channels = [upper, lower];
        let attended_keys = if plan.tiling.detail >= Detail::Counts { model.attended_keys() } else { Vec::new() };
        Layout { plan, brokers, frames, cards, title, heading, tab, tile_gap, channels, seats, footer, attended_keys }
    }

    /// Returns the area for the ISR label in a tile's row, if the layout has an ISR column.
    pub fn health(&self, tile: Area) -> Option<Area> {
        let row = tile.inset(0.0, -self.tile_gap / 2.0);
        (self.plan.health_width > 0.0).then(|| Area { x: self.brokers.right() + 8.0, width: HEALTH_WIDTH - 4.0, ..row })
    }

    /// Returns the area of the `nth` tile on the broker with this index.
    pub fn slot(&self, broker: usize, nth: usize) -> Area {
        let Tiling { columns, rows, margin, .. } = self.plan.tiling;
        let gap = self.tile_gap;
        let room = self.cards[broker].inset(margin, 0.0).split_top(self.heading, 0.0).1.split_bottom(gap, 0.0).1;
        room.column(nth % columns, columns, gap).row(nth / columns, rows, gap)
    }

    /// Returns the area of a partition's tile on a broker's card. If the cards show only replica counts, returns `None`
    /// unless the partition has the picture's attention.
    pub fn tile(&self, model: &Model<'_>, broker: usize, key: PartitionKey) -> Option<Area> {
        let slots = &model.brokers[broker].slots;
        let detail = self.plan.tiling.detail;
        if detail < Detail::Counts {
            let order = if detail == Detail::Rows { &model.keys } else { slots };
            return Some(self.slot(broker, order.binary_search(&key).ok()?));
        }
        let nth = self.attended_keys.iter().filter(|key| slots.binary_search(key).is_ok()).position(|it| *it == key)?;
        let room = self.slot(broker, 0);
        let Size { width, height } = MARKED_TILE;
        let tile = Area::new(room.x + nth as f32 * (width + 6.0), room.bottom() - height, width, height);
        room.holds(tile).then_some(tile)
    }
}
