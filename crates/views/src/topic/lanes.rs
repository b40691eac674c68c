//! The lanes of the topic view: their backgrounds and tiles, and the records that land in them.

use engine::snapshot::LogRecord;
use picture::{Action, Area, Item, Part, Picture, Shade, Tone, marks, text};

use super::layout::Layout;
use super::model::Model;
use super::producers;
use crate::logs::{self, Lane, RecordIds};

pub fn draw_backgrounds(picture: &mut Picture, model: &Model<'_>, layout: &Layout<'_>) {
    for lane in &layout.lanes {
        let log = &lane.log;
        if log.state.is_none() {
            picture.add(logs::reserved(&log.id(), lane.area, Tone::Ink, model.input.shows_future));
            continue;
        }
        let body = match log.is_offline() {
            true => marks::tinted_card(lane.area, Tone::Bad),
            false => marks::lane(lane.area),
        };
        let item = Item::new(log.id()).with(body).named(log.id(), Tone::Ink).label(log.label());
        if log.start <= lane.first() {
            picture.add(logs::reserved(&format!("deleted:{}", log.name), lane.slot(0), Tone::Dim, false));
        }
        let item = item.inside(format!("topic:{}", log.topic)).selectable();
        picture.add(if layout.is_single { item } else { item.with_all(tile(model, lane)) });
    }
    if let Some(overflow) = &layout.overflow {
        let topic = model.topic();
        let shown = layout.lanes.last().map_or(0, |lane| lane.log.number);
        let next = overflow.hidden.iter().find(|number| **number > shown).or(overflow.hidden.first());
        let page = Action::Focus(format!("{}-{}", topic.name, next.copied().unwrap_or(0)));
        picture.add(overflow.item(topic).on_click(page));
    }
    if let Some(area) = layout.note {
        let note = format!("Positions of {} of {} groups and consumers", layout.tracks.0, model.readers.len());
        let line = text(area.center(), &note).size(12.0).dim().middle().fit(area.width);
        picture.add(Item::new("more-tracks").with(line).label(note));
    }
}

/// The partition's number, in the color of its owner if only one group or consumer reads it.
fn tile<'a>(model: &Model<'a>, lane: &Lane<'a>) -> [Part; 2] {
    let log = &lane.log;
    let (x, slot) = (lane.area.x + 4.0, lane.slot(0));
    let area = Area::new(x, slot.y, lane.row.x - x - 4.0, slot.height);
    let mut owners = model.readers_of(log).flat_map(|reader| model.owners(log, reader));
    let fill = match (owners.next(), owners.next()) {
        _ if log.is_offline() => Tone::Bad.shade(Shade::Strong),
        (Some((place, _)), None) => model.consumers[place].tone.shade(Shade::Strong),
        _ => Tone::Ink.shade(Shade::Wash),
    };
    let label = text(area.center(), format!("P{}", log.number)).size(lane.cells.font_size.min(13.0)).bold().middle();
    [Part::rect(area, (area.height * 0.3).min(8.0)).fill(fill), label.fit(area.width + 4.0).into()]
}

pub fn draw_records(picture: &mut Picture, model: &Model<'_>, layout: &Layout<'_>, ids: &mut RecordIds) {
    let lanes = || layout.lanes.iter().filter(|lane| lane.log.state.is_some());
    lanes().for_each(|lane| picture.add(lane.next_slot(None)));
    for lane in lanes() {
        let newest = lane.log.records.last().map(|entry| entry.appended);
        let is_newest = |entry: &LogRecord| Some(entry.appended) == newest && !entry.record.producer.is_empty();
        // Older records only slide along the lane.
        let is_landing = |entry: &LogRecord| is_newest(entry) && entry.appended.time == model.input.now;
        let card_of = |entry: &LogRecord| {
            let place = model.producers.iter().position(|producer| producer.name == &*entry.record.producer);
            layout.producers.of(place?)
        };
        let lit = lane.log.records.last().filter(|entry| is_landing(entry)).and_then(|entry| {
            let (id, tone) =
                (format!("{}@{}", lane.log.name, entry.offset), model.run.keys.of(logs::key_of(&entry.record)).tone);
            producers::lit_wire(layout, &id, card_of(entry)?, lane.slot(entry.offset), tone)
        });
        lit.into_iter().for_each(|lit| picture.add(lit));
        let from_producer = |item: Item, entry: &LogRecord| {
            let Some(card) = card_of(entry) else { return item };
            let item = item.enters_from(producers::outlet(layout, card));
            if is_landing(entry) { item.via(producers::route(layout, lane, card, entry.offset)) } else { item }
        };
        lane.draw(picture, &model.input, ids, is_newest, from_producer);
    }
}
