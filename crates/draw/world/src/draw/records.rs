//! Draws the records in the lanes, those on their way there, and the copies that consumers have read.

use crate::LaneKey;
use messages::trn;
use parts::record::{self, Record, State};
use parts::row::Cell;
use parts::{lane, wire};
use picture::{Align, Area, Item, Part, Picture, Point, Tone};

use crate::plan::Bearing;
use crate::plan::block::{Block, GAP, HELD};
use crate::plan::crowd::PlacedClient;
use crate::{Client, Copy, PlacedLane, Plan};

/// What is stored at an offset.
pub struct Entry {
    pub item: Item,
    pub content: Content,
    pub origin: Option<Origin>,
}

pub enum Content {
    Record(Record),
    /// A transaction marker, and whether it commits.
    Marker(bool),
    /// Its record was deleted or compacted. These words say which, the longest first.
    Gone([&'static str; 2]),
    /// A record whose key is not known. It shows its offset, unless that stands above it.
    Unknown(Record),
}

/// Where something that has just been stored comes from, by the id of that item.
pub enum Origin {
    /// It takes the wire of this producer.
    Client(String),
    /// It flies straight from this broker, or from whatever stands for it.
    Broker(String),
    /// It is a copy of what another lane has at the same offset.
    Replica(LaneKey),
}

pub fn draw(
    picture: &mut Picture,
    plan: &Plan<'_>,
    placed: &PlacedLane<'_>,
    entry: &mut dyn FnMut(&PlacedLane<'_>, u64) -> Entry,
) {
    let own = placed.lane;
    let name = &own.name;
    if plan.world.tiles.scale.is_some() {
        return;
    }
    if !own.has_note {
        picture.add(Item::new(format!("room:{name}")).with(Part::rect(placed.track, 0.0)).with_all(lane::dots(
            &placed.row,
            own.end(),
            usize::from(own.awaited.is_some()),
        )));
    }
    picture.add(next_place(placed, name));

    for (cell, area) in &placed.row.cells {
        let item = match cell {
            Cell::Offset(offset) if *offset >= own.end() => continue,
            Cell::Fold(offsets) if offsets.start >= own.end() => continue,
            Cell::Free => continue,
            Cell::Fold(offsets) => {
                let offsets = &(offsets.start..offsets.end.min(own.end()));

                // A caption can point at it by the names of its last record.
                let count = offsets.end.saturating_sub(offsets.start.max(own.start));
                let names = entry(placed, offsets.end - 1).item.names;
                let label =
                    trn!(count = offsets.end - offsets.start, "{count} earlier offset", "{count} earlier offsets");
                let id = if offsets.start == 0 {
                    format!("earlier:{name}")
                } else {
                    format!("fold:{name}@{}", offsets.start)
                };
                Item { names, ..Item::new(id) }
                    .with_all(lane::fold(*area, offsets))
                    .omitting(count, "offset")
                    .label(label)
            }
            Cell::Offset(offset) => stored(picture, plan, placed, (*offset, *area), entry(placed, *offset)),
        };
        picture.add(item.inside(&own.item.id));
    }
}

/// The place of the next record, which has an outline while one is on its way.
fn next_place(placed: &PlacedLane<'_>, name: &str) -> Item {
    let id = format!("next:{name}");
    let end = placed.lane.end();
    let area = placed.row.place(end);
    let item = Item::new(&id).named(&id, Tone::Dim).anchored();
    match placed.lane.awaited.filter(|_| area.width > 0.0) {
        // It has an id of its own, so that it is gone when the record lands, however early that is.
        Some(style) => Item { id: format!("{id}@{end}"), ..item }
            .with_all(Record::new("", style).in_state(State::Outline).parts(area)),
        None => item.with(Part::rect(area, record::corner(area))),
    }
}

fn stored(
    picture: &Picture,
    plan: &Plan<'_>,
    placed: &PlacedLane<'_>,
    (offset, slot): (u64, Area),
    entry: Entry,
) -> Item {
    let item = match entry.content {
        Content::Record(record) => entry.item.with_all(record.parts(slot)),
        Content::Marker(is_commit) => entry.item.with_all(record::marker(slot, is_commit)),
        Content::Gone(wordings) => entry.item.with_all(lane::gone(slot, &wordings)),
        Content::Unknown(mut record) => {
            record.key = vec![if plan.style.has_offsets { String::new() } else { offset.to_string() }, String::new()];
            entry.item.with_all(record.parts(slot))
        }
    };
    let way = match &entry.origin {
        Some(Origin::Client(id)) => plan.client(id).and_then(|client| way_in(plan, client, placed, slot)),
        Some(Origin::Broker(id)) => {
            picture.item(id).and_then(Item::body).map(|broker| wire::down(broker.at(0.5, 0.0), slot.center()))
        }
        Some(Origin::Replica(key)) => plan.lane(*key).map(|it| vec![it.row.place(offset).center(), slot.center()]),
        None => None,
    };
    match way.as_deref() {
        Some([start, via @ .., _]) => item.enters_from(*start).via(via).floating(),
        _ => item,
    }
}

/// The way of a record from its producer to its slot. It hops over the stored ones, so that it never seems to enter at
/// the front of the log.
fn way_in(plan: &Plan<'_>, client: &PlacedClient<'_>, lane: &PlacedLane<'_>, slot: Area) -> Option<Vec<Point>> {
    let topic = plan.topic(lane.topic)?;
    let start = plan.waiting_place(client).center();
    let side = plan.bearing(client, topic);
    if !matches!(side, Bearing::Left | Bearing::Right) {
        return Some(wire::down(start, slot.center()));
    }
    let mut way = plan.way(client, topic, Some(lane), true);
    if side == Bearing::Left {
        way.retain(|at| at.x > start.x);
    }
    let end = way.pop().unwrap_or(start);
    let height = if side == Bearing::Left && lane.row.cells.first().is_some_and(|(_, first)| *first != slot) {
        slot.height + 4.0
    } else {
        0.0
    };
    Some([vec![start], way, wire::hop(end, slot.center(), height.min(slot.y))].concat())
}

/// Draws the last records that a consumer has read, as small tiles.
pub fn draw_held(picture: &mut Picture, client: &Client, block: &Block) {
    let area = block.held;
    let pitch = HELD.width + GAP;
    let count = if area.height > 0.0 { ((area.width + GAP) / pitch) as usize } else { 0 };
    let copies = &client.copies[client.copies.len().saturating_sub(count)..];
    let spare = area.width + GAP - pitch * copies.len() as f32;
    let left = area.x + if block.align() == Align::Middle { spare / 2.0 } else { 0.0 };
    for (index, copy) in copies.iter().enumerate() {
        let tile = Area::new(left + pitch * index as f32, area.y, HELD.width, HELD.height);
        picture.add(copy.item.clone().with_all(copy.record.parts(tile)).inside(&client.item.id));
    }
}

/// Draws the records that a client is about to send, and the copies that are on their way to it.
pub fn draw_traffic(picture: &mut Picture, plan: &Plan<'_>, placed: &PlacedClient<'_>) {
    if let Some(sending) = &placed.client.sending {
        let area = plan.waiting_place(placed);
        let parts = sending.record.parts(area);
        for (index, item) in sending.items.iter().enumerate().rev() {
            let own = if index == 0 { &parts[..] } else { &parts[..1] };
            picture.add(item.clone().with_all(own.to_vec()).enters_from(placed.block.center).floating());
        }
    }
    for copy in &placed.client.copies {
        traveling(plan, placed, copy).into_iter().for_each(|item| picture.add(item));
    }
}

/// A copy leaves its slot at full size, hops to the end of its lane, and follows the wire into its consumer.
fn traveling(plan: &Plan<'_>, placed: &PlacedClient<'_>, copy: &Copy) -> Option<Item> {
    let id = copy.traveling.as_ref()?;
    let (key, offset) = copy.source;
    let lane = plan.lane(key)?;
    let topic = plan.topic(lane.topic)?;
    let start = lane.row.place(offset).center();
    let tile = if plan.world.tiles.scale.is_some() { HELD } else { plan.tile() };
    let mut area = Area::around(placed.block.center, tile.width, tile.height);
    area.x = area.x.min(plan.size.width - area.width).max(0.0);
    area.y = area.y.min(plan.size.height - area.height).max(0.0);

    let mut way = wire::down(start, area.center());
    if plan.bearing(placed, topic) == Bearing::Right {
        let mut wire = plan.way(placed, topic, Some(lane), false);
        let end = wire.pop()?;
        let is_last = offset + 1 >= lane.row.end;
        way = wire::hop(start, end, if is_last { 0.0 } else { tile.height.min(lane.track.y) });
        way.extend(wire.into_iter().rev().filter(|at| at.x < area.center().x));
    }
    let item = Item::new(id).with_all(copy.record.parts(area)).enters_from(start).via(&way[1..]);
    Some(item.awaiting(Some(lane.lane.item.id.clone())).absorbed().floating())
}
