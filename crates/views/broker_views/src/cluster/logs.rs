//! Draws the newest records of a replica as small tiles, which show only their keys' glyphs.

use engine::event::Record;
use engine::snapshot::{LogRecord, PartitionSnapshot};
use engine::transaction::MarkerKind;
use parts::lane;
use parts::record::{self, Record as Tile, State};
use parts::row::{Cell, Content, Row};
use picture::marks::KeyStyle;
use picture::{Area, Item, Picture, Tone};
use viewkit::logs::{is_placeholder, key_of};

use super::model::{Model, Replica, Role};

const TILE_WIDTH_MAX: f32 = 28.0;

fn marker(stored: &LogRecord) -> Option<MarkerKind> {
    stored.origin?.marker
}

/// The leader's newest record that is not a transaction marker.
pub fn newest(partition: &PartitionSnapshot) -> Option<&Record> {
    Some(&partition.records.iter().rfind(|stored| marker(stored).is_none())?.record)
}

/// A record without any words. One that is not known is gray.
pub fn tile(model: &Model<'_>, record: Option<&Record>) -> Tile {
    let known = record.filter(|record| !is_placeholder(record));
    Tile::new("", known.map_or(KeyStyle::KEYLESS, |record| model.run.keys.of(key_of(record))))
}

/// The records that a snapshot lists for a replica. It stores those of the leader with the partition.
fn listed<'a>(replica: Replica<'a>) -> &'a [LogRecord] {
    match replica.log().filter(|_| replica.partition.leader != Some(replica.broker)) {
        Some(log) => &log.records,
        None => &replica.partition.records,
    }
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, replica: Replica<'_>, track: Area) {
    let padding = lane::padding(track.height - 8.0);
    let area = track.inset(padding, padding);
    let end = replica.end();
    let start = replica.log().map_or(0, |log| log.log_start_offset);
    let content = Content { end, final_end: end, first: start, ..Content::default() };
    let row = Row::new(area, area.height.min(TILE_WIDTH_MAX), &content);
    let id = format!("{}@{}", model.name(replica.key), replica.broker);
    let mut rest = Item::new(format!("log:{id}")).with_all(lane::dots(&row, end, 0)).counting();
    for (cell, place) in row.cells.iter().filter(|(_, place)| place.right() <= area.right() + 0.5) {
        match cell {
            Cell::Offset(offset) => picture.add(stored(model, replica, *offset, *place, &id)),
            Cell::Fold(offsets) => rest = rest.with_all(lane::fold(*place, offsets)),
            Cell::Free => {}
        }
    }
    picture.add(rest);
}

fn stored(model: &Model<'_>, replica: Replica<'_>, offset: u64, place: Area, log: &str) -> Item {
    let partition = log.rsplit_once('@').map_or(log, |(partition, _)| partition);
    let item = Item::new(format!("stored:{log}:{offset}")).named(format!("record:{partition}@{offset}"), Tone::Ink);
    let stored = listed(replica).iter().find(|stored| stored.offset == offset);
    if let Some(kind) = stored.and_then(marker) {
        return item.with_all(record::marker(place, kind == MarkerKind::Commit));
    }
    if stored.is_none() && replica.log().is_some_and(|log| offset < log.clean_until) {
        return item.with_all(lane::gone(place, &[]));
    }
    let state = match replica.role {
        Role::Leader if offset >= replica.partition.high_watermark => State::Unreplicated,
        Role::Leader => State::Settled,
        _ => State::Pale,
    };
    item.with_all(tile(model, stored.map(|stored| &*stored.record)).in_state(state).parts(place))
}
