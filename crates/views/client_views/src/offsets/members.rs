//! Draws a box (card) for each consumer in a column beside the logs. Each group has a frame, and an arrow points to
//! each consumer position.

use engine::snapshot::ConsumerSnapshot;
use messages::{tr, trn};
use picture::{Area, Item, ItemId, Part, Tone};
use viewkit::{Font, Input};

use super::flags::{self, Card};
use crate::topic::words;

/// The gap between the logs and the column.
pub const GAP: f32 = 26.0;
const PADDING: f32 = 6.0;
const CARD: f32 = 44.0;
const TITLE: f32 = 40.0;
const LOGS_MIN: f32 = 400.0;

/// Returns the width of the column of consumers beside the logs. The column is used only if it fits, and if a consumer
/// reads several partitions or a group has several members.
pub fn width(input: &Input<'_>, room: f32) -> Option<f32> {
    let all = || input.run().last.consumers.iter();
    let has_peer = |one: &ConsumerSnapshot| {
        flags::group(one).is_some() && all().filter(|other| flags::group(other) == flags::group(one)).count() > 1
    };
    let names = all().flat_map(|it| [input.subject.label(&it.name), flags::group(it).unwrap_or_default()]);
    let width = names.map(|name| Font::SMALL_BOLD.width(name) + 24.0).fold(112.0, f32::max);
    (room - width - GAP >= LOGS_MIN && all().any(|it| it.positions.len() > 1 || has_peer(it))).then_some(width)
}

/// Places one card per consumer, aligned with that consumer's arrows if possible. Returns the bottom edge.
pub fn place(wires: &[Card], column: Area, cards: &mut Vec<Card>, frames: &mut Vec<(String, Area)>) -> f32 {
    let mut ordered = Vec::from_iter(wires);
    ordered.sort_by_cached_key(|wire| wires.iter().take_while(|it| it.flag.names != wire.flag.names).count() as u64);
    ordered.sort_by_cached_key(|wire| wires.iter().take_while(|it| it.flag.group != wire.flag.group).count() as u64);
    let has_one_group = wires.iter().all(|it| it.flag.group == wires[0].flag.group);
    let mut bottom = column.y;
    for group in ordered.chunk_by(|a, b| a.flag.group == b.flag.group) {
        let mut top = f32::MAX;
        let name = group[0].flag.group.as_deref();
        bottom += if name.is_some() { TITLE } else { 0.0 };
        for own in group.chunk_by(|a, b| a.flag.names == b.flag.names) {
            let level = own.iter().map(|wire| wire.routes[0][0].y).sum::<f32>() / own.len() as f32;
            let y = if has_one_group { bottom.max(level - CARD / 2.0) } else { bottom };
            cards.push(merged(own, Area { y, height: CARD, ..column.inset(PADDING, 0.0) }));
            top = top.min(y - TITLE);
            bottom = y + CARD + PADDING;
        }
        frames.extend(name.map(|name| (name.to_owned(), Area { y: top, height: bottom - top, ..column })));
        bottom += 2.0 * PADDING;
    }
    bottom
}

fn merged(wires: &[&Card], area: Area) -> Card {
    let routes = wires.iter().enumerate().map(|(index, wire)| {
        let tail = area.at(0.0, (index + 1) as f32 / (wires.len() + 1) as f32);
        [&[tail, tail.offset(-10.0, 0.0)], &wire.routes[0][..]].concat()
    });
    let offsets = Vec::from_iter(wires.iter().map(|wire| wire.flag.offset.to_string())).join(", ");
    let wordings =
        [trn!(count = wires.len(), "Offset {offsets}", "Offsets {offsets}" as "list"), words::partitions(wires.len())];
    let mut flag = wires[0].flag.clone();
    flag.group = None;
    flag.detail = Font::SMALL.choose(&wordings, area.width - 6.0);
    Card { flag, area, routes: routes.collect() }
}

pub fn frame(name: &str, area: Area) -> Item {
    let line = |y: f32, words: &str| Font::SMALL.text(area.at(0.5, 0.0).offset(0.0, y), words).middle();
    Item::new(ItemId::group(name))
        .with(Part::rect(area, 14.0).stroke(Tone::Wire, 1.25))
        .with_all([line(13.0, tr!("Consumer group")).dim().fit(area.width - 4.0), line(29.0, name).bold()])
        .label(tr!("Consumer group {group}", group = name))
}
