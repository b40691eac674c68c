//! Where the header, the transit area, the cards and the bars go.

use engine::group::GroupType;
use picture::{Area, Size};
use viewkit::gap;

use super::arrangement::{Arrangement, Demand, Grid, Style};
use super::model::Model;
use super::{EPOCHS, HEARTBEATS, HISTORY, STATES};
use crate::ownership::{Aspect, FUTURE};

/// Past this many tiles and cards together, a card shows a count instead of tiles.
pub const ITEMS_MAX: usize = 260;
/// The width of the column in which a phone shows partitions without an owner.
const TRANSIT_WIDTH: f32 = 54.0;
/// Room for the title, the pins and the ticks around the bars.
const HISTORY_CHROME: f32 = 64.0;
/// The width that "+ Consumer" needs.
pub const ADD_WIDTH: f32 = 102.0;
/// With more partitions than this, their records are not drawn.
const INFLOWS_MAX: usize = 24;

/// From this height of the cards and the transit area, countdowns do not have to interrupt the barrier.
const WAITS_APART_FROM: f32 = 290.0;

/// The places of everything.
#[derive(Default)]
pub struct Layout {
    pub is_narrow: bool,
    /// The coordinator's line. It has no height in the basic form.
    pub header: Area,
    /// Where the wires from the members end.
    pub hub: Area,
    /// The coordinator is only a badge at `hub`, without its epoch and states.
    pub has_badge: bool,
    /// Epochs or state names are shown, which need more room for text.
    pub has_details: bool,
    /// The line for countdowns.
    pub waits: Area,
    /// The button that adds a member.
    pub add: Area,
    pub has_buttons: bool,
    /// Slots have room for the records of their partition.
    pub has_records: bool,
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
    /// Tiles say "orders-3" even if there is only one topic.
    pub spells_topics: bool,
}

impl Layout {
    pub fn new(size: Size, model: &Model<'_>) -> Layout {
        let (is_narrow, count) = (size.is_narrow(), model.members.len().max(1));
        let all = size.area().inset(
            if is_narrow {
                8.0
            } else if size.width < 700.0 {
                12.0
            } else {
                20.0
            },
            4.0,
        );
        let has_details = model.shows(STATES) || model.shows(EPOCHS);
        let has_badge = model.shows(HEARTBEATS) && !has_details;
        let has_buttons = model.input.subject.may_adjust("commands");
        let (header, rest) = all.split_top(
            if has_badge {
                30.0
            } else if has_details {
                26.0
            } else {
                0.0
            },
            3.0,
        );
        let (history, body) = rest.split_bottom(history_height(size, model), if is_narrow { 3.0 } else { gap::LARGE });
        let scale = (size.height / 480.0).clamp(1.0, 1.6);
        let tile_max = if is_narrow { Size::new(56.0, 46.0) } else { Size::new(96.0 * scale, 64.0 * scale) };
        let has_records = (1..=INFLOWS_MAX).contains(&model.backlogs.len());
        let mut layout = Layout {
            is_narrow,
            header,
            has_badge,
            has_details,
            has_buttons,
            has_records,
            history,
            tile_max,
            ..Layout::default()
        };
        let has_transit = has_badge || !model.input.subject.options.is_still || !model.unowned().is_empty();
        let zone = if is_narrow {
            layout.split_narrow(body, has_transit)
        } else {
            let has_barrier = has_badge && model.protocol() == GroupType::Classic;
            layout.split_wide(body, size, count, has_transit, has_barrier)
        };
        let demand = Demand { zone, count, capacity: model.capacity(), tile_max, is_narrow, has_buttons };
        let tile_count = if model.ledger.is_shared { count * demand.capacity } else { model.ledger.rows.len() };
        if let Some((cards, has_tiles)) = demand.arrange(tile_count + count <= ITEMS_MAX) {
            layout.place(cards, has_tiles, &demand);
        }
        layout
    }

    /// Places what surrounds the cards on a phone, and returns the room for them.
    fn split_narrow(&mut self, body: Area, has_transit: bool) -> Area {
        let (line, rest) = body.split_bottom(26.0, gap::SMALL);
        let (transit, rest) = rest.split_right(if has_transit { TRANSIT_WIDTH } else { 0.0 }, 0.0);
        let (barrier, zone) = rest.split_right(8.0, 0.0);
        (self.transit, self.barrier, self.hub) = (transit, barrier, self.header);
        (self.add, self.waits) = line.split_left(if self.has_buttons { ADD_WIDTH } else { 0.0 }, gap::MEDIUM);
        if self.has_badge {
            (self.hub, self.waits) = self.header.split_right(110.0, gap::SMALL);
            self.add.width = zone.width;
        }
        zone
    }

    /// The same in a wide picture.
    fn split_wide(&mut self, body: Area, size: Size, count: usize, has_transit: bool, has_barrier: bool) -> Area {
        let height = (size.height * if self.has_badge { 0.09 } else { 0.12 }).clamp(34.0, 100.0);
        let (transit, rest) = body.split_top(if has_transit { height } else { 0.0 }, 0.0);
        let (barrier, mut zone) = rest.split_top(26.0, 0.0);
        (self.transit, self.barrier, self.waits) = (transit, barrier, barrier);
        if has_barrier && body.height >= WAITS_APART_FROM {
            (self.waits, zone) = zone.split_top(barrier.height, 0.0);
        }
        if self.has_buttons {
            let spare = zone.width - 165.0 * count as f32;
            let width = if spare >= ADD_WIDTH { (zone.width * 0.125).clamp(ADD_WIDTH, spare) } else { 32.0 };
            (self.add, zone) = zone.split_right(width, (zone.width / 90.0).min(14.0));
        }
        self.hub = match self.has_badge {
            true => Area { x: zone.center().x - 88.0, width: 176.0, ..self.header },
            false => Area { width: 19.0, height: 20.0, ..self.header },
        };
        zone
    }

    /// Only cards, with `capacity` slots each, for one of `lanes` groups.
    pub fn lane(zone: Area, model: &Model<'_>, capacity: usize, lanes: usize, shows_records: bool) -> Layout {
        let count = model.members.len().max(1);
        let tile_count = if model.ledger.is_shared { count * capacity } else { model.ledger.rows.len() };
        let has_records = shows_records && (1..=INFLOWS_MAX / lanes).contains(&model.backlogs.len());
        let layout = Layout { has_records, ..Layout::default() };
        let layout = layout.with_cards(zone, count, capacity, (tile_count + count) * lanes);
        Layout { has_buttons: layout.style == Style::Full && model.input.subject.may_adjust("commands"), ..layout }
    }

    /// `count` cards with `capacity` slots each, in a picture that has `item_count` tiles and cards in all.
    pub fn only_cards(zone: Area, count: usize, capacity: usize, item_count: usize) -> Layout {
        Layout::default().with_cards(zone, count, capacity, item_count)
    }

    fn with_cards(self, zone: Area, count: usize, capacity: usize, item_count: usize) -> Layout {
        let tile_max = Size::new(104.0, 76.0);
        let demand = Demand { zone, count, capacity, tile_max, is_narrow: false, has_buttons: false };
        let mut layout = Layout { tile_max, is_lane: true, ..self };
        if let Some((cards, has_tiles)) = demand.arrange(item_count <= ITEMS_MAX) {
            layout.place(cards, has_tiles, &demand);
        }
        Layout { borders_transit: false, ..layout }
    }

    /// Cards are no taller than their content needs; what is left over goes above and below them.
    fn place(&mut self, mut cards: Arrangement, has_tiles: bool, demand: &Demand) {
        let card = cards.card(demand.zone, 0);
        let room = cards.style.slots(card, self.has_buttons);
        let filled = Grid::fill(room, demand.capacity).filter(|_| self.has_records && has_tiles);
        (self.has_records, cards.grid) = (filled.is_some(), filled.unwrap_or(cards.grid));
        let spare = (room.height - cards.grid.size().height - 12.0).max(0.0);
        let spare = spare.min(card.height - cards.style.least(self.has_buttons).height) * cards.rows as f32;
        let zone = demand.zone.inset(0.0, spare / 2.0);
        if !self.is_narrow {
            self.transit.y += spare / 2.0;
            self.barrier.y += spare / 2.0;
            self.waits.y += spare / 2.0;
            self.add = self.add.inset(0.0, spare / 2.0);
        }
        self.cards = (0..demand.count).map(|index| cards.card(zone, index)).collect();
        self.style = cards.style;
        self.grid = has_tiles.then_some(cards.grid);
        self.borders_transit = if self.is_narrow { cards.columns == 1 } else { cards.rows == 1 };
    }

    /// A slot of a card; `None` if the card has no such slot.
    pub fn slot(&self, card: usize, index: usize) -> Option<Area> {
        let grid = self.grid.filter(|grid| index < grid.count())?;
        let room = self.style.slots(*self.cards.get(card)?, self.has_buttons);
        let width = if matches!(self.style, Style::Bare | Style::Compact) { room.width } else { grid.size().width };
        Some(grid.cell(Area { width, ..room }, index))
    }

    /// The same on a card with `count` occupied slots, which a compact card centers.
    pub fn slot_among(&self, card: usize, index: usize, count: usize) -> Option<Area> {
        let mut slot = self.slot(card, index)?;
        if self.style == Style::Compact {
            let columns = self.grid?.columns;
            slot.x += (self.slot(card, columns - 1)?.x - self.slot(card, count.clamp(1, columns) - 1)?.x) / 2.0;
        }
        Some(slot)
    }

    /// A slot's tile, and the lane for its records: above the tile or, in a low slot, beside it.
    pub fn split_slot(&self, slot: Area) -> (Area, Option<Area>) {
        let (tile, lane) = match self.has_records {
            true if slot.height >= 54.0 => slot.split_bottom((slot.height * 0.25).clamp(24.0, 52.0), 0.0),
            true if slot.width >= 56.0 => slot.split_left((slot.width * 0.32).clamp(28.0, 64.0), 0.0),
            _ => return (slot, None),
        };
        (tile, Some(lane))
    }
}

/// The height of the bars, or of the panel that replaces them.
fn history_height(size: Size, model: &Model<'_>) -> f32 {
    let count = model.members.len();
    let is_crowded = count > if size.is_narrow() { 3 } else { 6 };
    let most = size.height * if is_crowded || size.height < 370.0 { 0.33 } else { 0.41 };
    let wanted = HISTORY_CHROME + model.ledger.rows.len().max(1) as f32 * (size.height / 20.0).max(24.0);
    match () {
        () if Aspect::of(model.input.subject) != Aspect::Ownership => most,
        () if !model.shows(HISTORY) => 0.0,
        () if model.shows(FUTURE) => wanted.min(most),
        () if size.is_narrow() && count > 6 => 70.0,
        () => wanted.min(size.height * 0.245),
    }
}
