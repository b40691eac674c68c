//! A column beside several logs: a card for each consumer in its group's frame, with an arrow to each position.

use engine::snapshot::ConsumerSnapshot;
use engine::sorting::Order;
use picture::{Area, Face, Item, ItemId, Part, Picture, Point, Tone, font, text};
use viewkit::{Input, font_size};

use super::flags::{self, Flag};

/// Between the logs and the column.
pub const GAP: f32 = 26.0;
const PADDING: f32 = 6.0;
const TITLE: f32 = 40.0;
const LOGS_MIN: f32 = 400.0;

/// A consumer's position, and the way to it from the right end of its log.
pub struct Wire {
    pub flag: Flag,
    pub id: String,
    pub route: [Point; 3],
}

/// `None` where flags do: no consumer or group reads several logs, or there is no room.
pub fn width(input: &Input<'_>, room: f32) -> Option<f32> {
    let all = || input.run().last.consumers.iter();
    let has_peer = |one: &ConsumerSnapshot| {
        flags::group(one).is_some() && all().filter(|other| flags::group(other) == flags::group(one)).count() > 1
    };
    let names = all().flat_map(|it| [input.subject.label(&it.name), flags::group(it).unwrap_or_default()]);
    let width = names.map(|name| font::width(name, font_size::SMALL, Face::Bold) + 24.0).fold(112.0, f32::max);
    (room - width - GAP >= LOGS_MIN && all().any(|it| it.positions.len() > 1 || has_peer(it))).then_some(width)
}

/// Draws each card as level with its wires as those above allow, and returns where they end.
pub fn draw(picture: &mut Picture, wires: &[Wire], column: Area) -> f32 {
    let mut ordered = Vec::from_iter(wires);
    ordered.order_by_key(|wire| wires.iter().take_while(|it| it.flag.names != wire.flag.names).count() as u64);
    ordered.order_by_key(|wire| wires.iter().take_while(|it| it.flag.group != wire.flag.group).count() as u64);
    let has_one_group = wires.iter().all(|it| it.flag.group == wires[0].flag.group);
    let mut bottom = column.y;
    for group in ordered.chunk_by(|a, b| a.flag.group == b.flag.group) {
        let (mut top, name) = (f32::MAX, group[0].flag.group.as_deref());
        bottom += if name.is_some() { TITLE } else { 0.0 };
        for own in group.chunk_by(|a, b| a.flag.names == b.flag.names) {
            let level = own.iter().map(|wire| wire.route[0].y).sum::<f32>() / own.len() as f32;
            let y = if has_one_group { bottom.max(level - flags::HEIGHT / 2.0) } else { bottom };
            draw_member(picture, own, Area { y, height: flags::HEIGHT, ..column.inset(PADDING, 0.0) });
            (top, bottom) = (top.min(y - TITLE), y + flags::HEIGHT + PADDING);
        }
        name.into_iter().for_each(|name| picture.add(frame(name, Area { y: top, height: bottom - top, ..column })));
        bottom += 2.0 * PADDING;
    }
    bottom
}

fn draw_member(picture: &mut Picture, wires: &[&Wire], area: Area) {
    for (index, wire) in wires.iter().enumerate() {
        let tail = area.at(0.0, (index + 1) as f32 / (wires.len() + 1) as f32);
        let route = [tail, tail.offset(-10.0, 0.0)].into_iter().chain(wire.route);
        picture.add(wire.flag.arrow(&wire.id, route.collect()));
    }
    let offsets = Vec::from_iter(wires.iter().map(|wire| wire.flag.offset.to_string())).join(", ");
    let wordings =
        [format!("{} {offsets}", units::plural(wires.len(), "Offset")), units::count(wires.len(), "partition")];
    let detail = font::first_that_fits(&wordings, font_size::SMALL, Face::Sans, area.width - 6.0).to_string();
    let flag = Flag { detail, group: None, ..wires[0].flag.clone() };
    picture.add(flags::card(wires[0].id.clone(), &flag, area));
}

fn frame(name: &str, area: Area) -> Item {
    let line = |y: f32, words: &str| text(area.at(0.5, 0.0).offset(0.0, y), words).size(font_size::SMALL).middle();
    Item::new(ItemId::group(name))
        .with(Part::rect(area, 14.0).stroke(Tone::Wire, 1.25))
        .with_all([line(13.0, "Consumer group").dim(), line(29.0, name).bold()])
        .label(format!("Consumer group {name}"))
}
