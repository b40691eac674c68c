//! Draws the records that each consumer has read, as copies in the consumer's box (card).

use engine::snapshot::{ConsumerSnapshot, Fate, ReadRecord};
use messages::tr;
use picture::marks::{self, Emphasis, KeyStyle};
use picture::{Area, Item, ItemId, Part, Picture, Tone};
use viewkit::path::place_of;
use viewkit::{Find, Font, font_size, gap, logs};

use super::consumers::{notice, split};
use super::contents::Contents;
use super::layout::Layout;
use super::model::Model;
use super::{card, card_lines, paths};

/// The maximum number of records on a large card, and the width that each needs at least.
const COPIES_MAX: usize = 4;
const COPY_WIDTH: f32 = 58.0;
/// A record grows up to this width if there is room, and further only for a long key.
const COPY_WIDTH_ROOMY: f32 = 84.0;
/// For how many microseconds after it was read a record may still be on its way to the card.
const FRESH: u64 = 1_000_000;
const ELLIPSIS_WIDTH: f32 = 14.0;
const LIST_ROWS_MAX: f32 = 2.0;
/// For how many microseconds a dot stays. A longer wait has a resting picture without dots, and a dot that came back
/// after that picture would be delivered a second time.
const DOT_SHOWN: u64 = 300_000;

/// The size of the list of all records that a consumer has read.
#[derive(Default)]
pub struct ListSize {
    pub columns: usize,
    pub height: f32,
}

/// Returns the size of the record list on small cards. `beside` is the height of the logs. The list is omitted if some
/// records are unknown, or if the cards would be much taller than the logs.
pub fn list_size(model: &Model<'_>, width: f32, beside: Option<f32>) -> ListSize {
    let consumers = &model.run.last.consumers;
    let is_about_counts = model.is_scaled || (model.is_about_pace() && model.topics.len() == 1);
    let are_known = consumers.iter().all(|it| it.recent.len() as u64 == it.read_count);
    if !model.has_small_cards() || !model.layers.contents || !are_known || is_about_counts || model.followed.is_some() {
        return ListSize::default();
    }
    let chip = Contents::new(model, &model.logs()).copy_width.max(20.0) + 3.0;
    let most = consumers.iter().map(|it| it.read_count).fold(0, u64::max) as f32;
    let columns = ((width - 9.0) / chip).floor().min(most).max(1.0);
    let rows = (most / columns).ceil();
    let height = rows * card::COPY_PITCH + 2.0;
    let is_overhanging = beside.is_some_and(|logs| (card::SMALL + height) * model.consumers.len() as f32 > logs * 2.2);
    let fits = rows <= LIST_ROWS_MAX && chip <= width - 9.0 && !is_overhanging;
    if fits { ListSize { columns: columns as usize, height } } else { ListSize::default() }
}

/// Draws all records that a consumer has read as a list on the consumer's small card.
fn list_copies(picture: &mut Picture, model: &Model<'_>, layout: &Layout<'_>, now: &ConsumerSnapshot, area: Area) {
    let (Some(contents), columns @ 1..) = (layout.contents, layout.consumers.copy_columns) else { return };
    let width = (area.width - 12.0).min((contents.copy_width + 30.0) * columns as f32);
    for (index, read) in now.recent.iter().enumerate() {
        let y = area.y + card::SMALL + card::COPY_PITCH * (index / columns) as f32;
        let slot = Area::new(area.x + 6.0, y, width, card::COPY_PITCH - 3.0).column(index % columns, columns, 3.0);
        let label = contents.copy_label(model, &read.record);
        let style = model.key_style(logs::key_of(&read.record));
        if area.holds(slot)
            && let Some(lane) = layout.lane(&read.topic, read.partition)
        {
            let chip =
                marks::key_chip(slot, &label, KeyStyle { sign: None, ..style }, font_size::SMALL, Emphasis::Plain);
            let copy = Item::new(format!("copy:{}:{}", now.name, index + 1)).with_all(chip);
            let copy = copy.of_record(place_of(&lane.log.name, read.offset, &read.record));
            picture.add(copy.enters_from(lane.slot(read.offset).center()).awaiting(Some(lane.log.id())));
        }
    }
}

/// Returns the area of a large card that shows the records that its consumer has read last. Also draws its label.
fn tray_of(picture: &mut Picture, model: &Model<'_>, place: usize, card: Area) -> Option<Area> {
    let consumer = &model.consumers[place];
    let now = consumer.now?;
    let [first, second] = card_lines::of_consumer(model, card.width).lines(card).rows;

    // In `topic`, the records share a row with the partitions, and a countdown or a notice takes the place of both.
    if !model.layers.whole_system {
        let is_free = !model.has_small_cards() && consumer.wait.is_none() && notice(model, now).is_none();
        let tray = split(first).0;
        return (is_free && tray.width > 0.0).then_some(tray);
    }
    if second.width == 0.0 || model.conceals(ItemId::consumer(consumer.name)) {
        return None;
    }
    let words = if now.recent.is_empty() { tr!("Nothing read yet") } else { tr!("Last read") };
    let label = Font::SMALL.text(second.at(0.0, 0.5), words).dim().fit(second.width);
    let tray = second.split_left(label.width(), gap::MEDIUM).1;
    picture.add(Item::new(format!("last-read:{}", consumer.name)).with(label));
    Some(tray)
}

/// Draws an ellipsis at the start of a tray if that leaves the width `needed`. Returns the rest of the tray.
fn mark_older(picture: &mut Picture, consumer: &ConsumerSnapshot, tray: Area, needed: f32) -> Area {
    let (room, rest) = tray.split_left(ELLIPSIS_WIDTH, 0.0);
    if rest.width < needed {
        return tray;
    }
    let dots = Font::SMALL.text(room.at(0.0, 0.5), "···").dim();
    picture.add(Item::new(format!("older-copies:{}", consumer.name)).with(dots));
    rest
}

/// Draws the records that each consumer read last. A copy of each record moves to the card, while the original stays in
/// the log.
pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout<'_>) {
    // Fewer records with whole keys say more than many with cut ones.
    let whole_width = logs::key_width(model.run, &model.logs()) + gap::LARGE;
    for (place, area) in &layout.consumers.shown {
        let Some(now) = model.consumers[*place].now else { continue };
        list_copies(picture, model, layout, now, *area);

        // A card without an area (tray) for records shows a record only during its animation.
        let tray = tray_of(picture, model, *place, *area);
        let is_resting = tray.is_none() && model.input.cue.is_none();
        if layout.arrivals.is_some() || layout.consumers.copy_columns > 0 || is_resting {
            continue;
        }

        // Without a tray, a record shrinks to a dot on the edge where its wire arrives.
        let is_free = tray.is_some();
        let is_from_left = layout.is_beside || model.layers.whole_system;
        let edge =
            if is_from_left { area.at(0.0, 0.5).offset(-1.0, 0.0) } else { area.at(0.5, 0.0).offset(14.0, -2.0) };
        let tray = tray.unwrap_or(Area::around(edge, 11.0, 11.0));

        // Show the newest records that fit. A dot disappears shortly after its record was read.
        let fitting = (tray.width / COPY_WIDTH).min((tray.width + gap::SMALL) / (whole_width + gap::SMALL));
        let count = (fitting as usize).clamp(1, COPIES_MAX);
        // Without the overview's label, the newest records would seem to be all that the consumer has read.
        let has_older = is_free && !model.layers.whole_system && now.read_count > count as u64;
        let tray =
            if has_older { mark_older(picture, now, tray, count as f32 * (whole_width + gap::SMALL)) } else { tray };
        // In the overview, the records follow their label.
        let filled = if model.layers.whole_system { count.min(now.recent.len()) } else { count };
        let numbered = now.recent.iter().rev().zip((0..=now.read_count).rev());
        let shown = numbered.filter(|(read, _)| model.topics.iter().any(|topic| topic.name == &*read.topic));
        let shown = shown.filter(|(read, _)| is_free || model.input.now.0 < read.read.time.0 + DOT_SHOWN);
        for (age, (read, number)) in shown.take(count).enumerate() {
            let key = logs::key_of(&read.record);
            let slot = tray.column(filled - 1 - age, count, gap::SMALL);
            let slot = Area::around(slot.center(), slot.width.min(whole_width.max(COPY_WIDTH_ROOMY)), slot.height);
            let chip = marks::key_chip(slot, logs::key_label(key), model.key_style(key), 12.0, Emphasis::Edged);
            let strike = Part::line([slot.at(0.1, 0.5), slot.at(0.9, 0.5)], Tone::Bad, 1.5);
            let chip = chip.into_iter().chain((is_free && is_aborted(model, read)).then_some(strike));
            let lane = layout.lane(&read.topic, read.partition);
            let source = lane.map(|lane| lane.slot(read.offset));
            let source = source.or_else(|| layout.folded_row(model, &read.topic)).unwrap_or(layout.logs);

            // The copy sets out when the record itself, and any marker that releases it, has landed.
            let log = lane.map_or_else(|| ItemId::topic(&read.topic).to_string(), |lane| lane.log.id());
            let mut copy = Item::new(format!("copy:{}:{number}", now.name)).with_all(chip).awaiting(Some(log));
            copy = copy.of_record(place_of(&format!("{}-{}", read.topic, read.partition), read.offset, &read.record));
            copy = if model.layers.whole_system {
                let edge = lane.map_or(source.bottom(), |lane| paths::edge(layout, lane, read.offset));
                paths::to_card(layout, copy, (source.center(), edge), *area, model.key_style(key).tone)
            } else if model.input.now.0 < read.read.time.0 + FRESH {
                copy.enters_from(source.center())
            } else {
                // It returns after a countdown has taken its place, and must not look like another delivery.
                copy
            };
            picture.add(if age > 0 && age + 1 == count { copy.cause() } else { copy });
        }
    }
}

/// Whether a record that was read belongs to an aborted transaction, as only a `read_uncommitted` consumer's can.
fn is_aborted(model: &Model<'_>, read: &ReadRecord) -> bool {
    let mut stored = model.run.snapshot.partition(&read.topic, read.partition).into_iter().flat_map(|log| &log.records);
    let entry = stored.rfind(|entry| entry.offset == read.offset);
    entry.is_some_and(|entry| entry.origin.and_then(|origin| origin.fate) == Some(Fate::Aborted))
}
