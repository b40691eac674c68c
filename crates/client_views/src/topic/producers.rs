//! The producers of the topic view: cards, wires, and the records that have not landed yet.

use engine::NodeId;
use engine::snapshot::{ClientProcess, ProducerSnapshot, ProducerState};
use engine::transaction::ClientState;
use picture::marks::{self, Emphasis, KeyStyle};
use picture::{Area, Face, Item, Part, Picture, Point, Shade, Tone, curve, font, point, text};
use viewkit::Offers;
use viewkit::logs::{self, Bundle, Lane, RecordIds};

use super::layout::Layout;
use super::model::{Model, Producer};
use super::{links, pipeline};

/// The width of a chip that waits on a wire or in a card.
const CHIP: f32 = 66.0;

/// Where records leave a card.
pub fn outlet(layout: &Layout<'_>, card: Area) -> Point {
    if layout.is_beside { card.at(1.0, 0.5) } else { card.at(0.5, 1.0) }
}

/// The points that a record passes between its producer, or the place where it waited, and its slot.
pub fn route(layout: &Layout<'_>, lane: &Lane<'_>, card: Area, offset: u64) -> Vec<Point> {
    match () {
        () if layout.is_beside => vec![waiting_place(layout, lane.slot(offset)).center()],
        () if layout.is_single => elbow(layout, card, lane.slot(offset))[1..3].to_vec(),
        () => Vec::new(),
    }
}

fn waiting_place(layout: &Layout<'_>, row: Area) -> Area {
    Area::around(layout.inlet(row).offset(-CHIP / 2.0 - 5.0, 0.0), CHIP, row.height.min(28.0))
}

/// The wire from a card above the log down to a slot.
fn elbow(layout: &Layout<'_>, card: Area, slot: Area) -> [Point; 4] {
    let (from, x) = (card.at(0.5, 1.0), slot.center().x);
    let y = from.y + (layout.logs.y - from.y) * 0.4;
    [from, point(from.x, y), point(x, y), point(x, layout.logs.y + 2.0)]
}

fn wire(layout: &Layout<'_>, card: Area, row: Area) -> Vec<Point> {
    let (from, to) = (outlet(layout, card), layout.inlet(row));
    let bend = (to.x - from.x) * 0.45;
    curve([from, from.offset(bend, 0.0), to.offset(-bend * 1.4, 0.0), to])
}

/// The wire from a card to a row in the color of the record `id` that travels on it.
pub fn lit_wire(layout: &Layout<'_>, id: &str, card: Area, row: Area, tone: Tone) -> Option<Item> {
    let line = layout.is_beside.then(|| Part::line(wire(layout, card, row), tone.shade(Shade::Vivid), 2.0))?;
    Some(Item::new(format!("lit:{id}")).with(line).cause())
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout<'_>) {
    for (place, area) in &layout.producers.shown {
        let producer = &model.producers[*place];
        let id = format!("producer:{}", producer.name);
        match producer.now {
            Some(now) => {
                if model.writes_elsewhere(now).is_none() {
                    draw_wires(picture, model, layout, producer, *area);
                }
                route_of_key(model, layout, now, *area).into_iter().for_each(|route| picture.add(route));
                picture.add(card(model, layout, now, *area).named(id, Tone::Ink));
            }
            None => picture.add(logs::reserved(&id, *area, Tone::Ink, model.input.shows_future)),
        }
    }
    if let Some(area) = layout.producers.rest {
        let hidden = model.producers.iter().enumerate().filter(|(place, _)| !layout.producers.has(*place));
        let hidden = hidden.map(|(_, producer)| (producer.name, Tone::Ink, producer.now.is_some()));
        picture.add(rest_card("producer", area, hidden.collect()));
    }
}

/// The card for the clients without one: each has a name, a tone and whether it has started.
pub fn rest_card(noun: &str, area: Area, hidden: Vec<(&str, Tone, bool)>) -> Item {
    let count = hidden.iter().filter(|(_, _, has_started)| *has_started).count();
    let label = units::count(count, &format!("more {noun}"));
    let wordings = [label.clone(), format!("{count} more"), format!("+{count}")];
    let line = font::first_that_fits(&wordings, 12.0, Face::Sans, area.width - 6.0);
    let mut item = Item::new(format!("more-{noun}s"));
    item.names = hidden.iter().map(|(name, tone, _)| (format!("{noun}:{name}"), *tone)).collect();
    match count {
        0 => item.with(Part::rect(area, 10.0)),
        _ => item.with(marks::lane(area)).with(text(area.center(), line).size(12.0).dim().middle()).label(label),
    }
}

fn draw_wires(picture: &mut Picture, model: &Model<'_>, layout: &Layout<'_>, producer: &Producer<'_>, card: Area) {
    let node = NodeId::Producer { name: producer.name.into() };
    let is_written = |lane: &&Lane<'_>| {
        let known = producer.now.and_then(|now| now.metadata.get(lane.log.topic));
        lane.log.state.is_some()
            && known.is_none_or(|count| lane.log.number < *count)
            && (producer.topics.is_empty() || producer.topics.contains(&lane.log.topic))
    };
    let mut lanes = layout.lanes.iter().filter(is_written);
    let wires: Vec<(Option<&Lane<'_>>, Part)> = if layout.is_beside {
        let rest = layout.overflow.as_ref().map(|overflow| (None, overflow.area));
        let rows = lanes.map(|lane| (Some(lane), lane.slot(0))).chain(rest);
        rows.map(|(lane, row)| (lane, Part::line(wire(layout, card, row), Tone::Wire, 1.25))).collect()
    } else {
        let down = [card.at(0.5, 1.0), point(card.center().x, layout.logs.y - 2.0)];
        Vec::from_iter(lanes.next().map(|lane| match layout.is_single {
            true => (Some(lane), Part::arrow(elbow(layout, card, lane.slot(lane.log.end)), Tone::Faint, 1.5)),
            false => (None, Part::arrow(down, Tone::Faint, 1.5)),
        }))
    };
    if model.input.subject.is_playground {
        wires.into_iter().for_each(|(lane, wire)| picture.add(links::item(model, &node, lane, wire)));
    } else {
        picture.add(Item::new(format!("wires:{}", producer.name)).with_all(wires.into_iter().map(|(_, wire)| wire)));
    }
}

/// The wire that the producer's last record took, if that has the followed key.
fn route_of_key(model: &Model<'_>, layout: &Layout<'_>, producer: &ProducerSnapshot, card: Area) -> Option<Item> {
    let (followed, last) = (model.followed.as_ref().filter(|_| layout.is_beside)?, producer.last.as_ref()?);
    followed.number(&last.record)?;
    let lane = layout.lane(&last.topic, last.partition)?;
    let line = Part::arrow(wire(layout, card, lane.slot(0)), followed.style(model.run).tone, 3.0);
    Some(Item::new(format!("route:{}", producer.name)).with(line))
}

/// In a topic that grows, the partition count that the producer goes by, as a warning while that is stale.
fn knowledge(model: &Model<'_>, producer: &ProducerSnapshot) -> Option<(Vec<String>, Tone)> {
    let topic = model.topic();
    let spec = model.run.scenario.topics.iter().find(|spec| spec.name == topic.name)?;
    let known = *producer.metadata.get(topic.name)? as usize;
    spec.partitions.filter(|first| (*first as usize) < topic.lane_count())?;
    let wordings = vec![format!("Knows {}", units::count(known, "partition")), format!("Knows {known}")];
    Some((wordings, if known < topic.partition_count() { Tone::Warn } else { Tone::Dim }))
}

fn status(producer: &ProducerSnapshot) -> Option<(String, Tone)> {
    Some(match (producer.process, producer.state) {
        (ClientProcess::Crashed, _) => ("Crashed".to_owned(), Tone::Bad),
        (ClientProcess::Frozen, _) => ("Frozen".to_owned(), Tone::Warn),
        (_, ProducerState::Closed) => ("Closed".to_owned(), Tone::Dim),
        _ if producer.client_state == Some(ClientState::InTransaction) => ("In a transaction".to_owned(), Tone::Warn),
        _ if producer.client_state == Some(ClientState::CommittingTransaction) => ("Committing".to_owned(), Tone::Warn),
        _ if producer.client_state == Some(ClientState::AbortingTransaction) => ("Aborting".to_owned(), Tone::Warn),
        _ if producer.failed_count > 0 => (format!("{} failed", producer.failed_count), Tone::Bad),
        _ => return None,
    })
}

/// Where a card above the logs holds its waiting records.
fn tray(layout: &Layout<'_>, card: Area) -> Area {
    let width = if card.width >= 230.0 { CHIP } else { 14.0 };
    let center = card.at(1.0, 0.5).offset(-width / 2.0 - 6.0, 0.0);
    Area::around(center, if layout.is_beside { 0.0 } else { width }, width.min(card.height - 6.0).min(26.0))
}

fn card(model: &Model<'_>, layout: &Layout<'_>, producer: &ProducerSnapshot, area: Area) -> Item {
    let name = model.input.subject.label(&producer.name);
    let client = partitioner::client(&producer.client).map_or(&*producer.client, |client| client.name);
    let padding = if area.width >= 120.0 { 12.0 } else { 6.0 };
    let room = area.width - padding - 8.0 - tray(layout, area).width;
    let sent = format!("{} sent", producer.sent_count);
    let elsewhere = model.writes_elsewhere(producer);
    let elsewhere = elsewhere.map(|topic| (vec![format!("Writes to {topic}"), "Other topic".to_owned()], Tone::Dim));
    let (details, tone) = match (status(producer), elsewhere.or_else(|| knowledge(model, producer))) {
        (Some((status, tone)), _) => (vec![status], tone),
        (None, Some(details)) => details,
        // There, a user has to find the producer that can begin a transaction.
        (None, None) if model.input.subject.is_playground && producer.transactional_id.is_some() => (
            vec![
                format!("Transactional {client} · {sent}"),
                format!("Transactional · {sent}"),
                "Transactional".to_owned(),
                sent,
            ],
            Tone::Dim,
        ),
        (None, None) => (vec![format!("{client} producer · {sent}"), format!("{client} · {sent}"), sent], Tone::Dim),
    };
    let (at, own) = (area.at(0.0, 0.5).offset(padding, 0.0), pipeline::tone(model, producer));
    let mut item = Item::new(format!("producer:{}", producer.name)).with(marks::card(area));
    if area.height >= 36.0 {
        let (size, apart) = if area.height >= 46.0 { (14.0, 9.0) } else { (13.0, 7.7) };
        let detail = font::first_that_fits(&details, 12.0, Face::Sans, room);
        item = item.with(text(at.offset(0.0, -apart), name).size(size).bold().tone(own).fit(room));
        item = item.with(text(at.offset(0.0, apart), detail).size(12.0).tone(tone));
    } else {
        item = item.with(text(at, name).bold().tone(if tone == Tone::Dim { own } else { tone }).fit(room));
    }
    if model.may_command() {
        item.menu = Offers::of(&model.input, |state| actions::producer(state, &producer.name, None)).menu();
    }
    item.label(format!("Producer {name}: {}", details[0])).selectable()
}

/// Draws the records that have not landed: on the wire before each lane, or in the card of each producer.
pub fn draw_bundles(picture: &mut Picture, model: &Model<'_>, layout: &Layout<'_>, ids: &mut RecordIds) {
    let mut places: Vec<(Area, Area, Vec<&Bundle<'_>>)> = Vec::new();
    for bundle in &model.bundles {
        let producer = model.producers.iter().position(|producer| producer.name == bundle.producer);
        let Some((producer, card)) = producer.and_then(|place| Some((place, layout.producers.of(place)?))) else {
            continue;
        };
        let row = layout.lane(bundle.topic, bundle.partition).map(|lane| lane.slot(0));
        let place = match row.or(layout.overflow.as_ref().map(|overflow| overflow.area)) {
            Some(row) if layout.is_beside => waiting_place(layout, row),
            _ if !layout.is_beside && layout.producers.has(producer) => tray(layout, card),
            _ => continue,
        };
        match places.iter_mut().find(|(other, ..)| *other == place) {
            Some((.., bundles)) => bundles.push(bundle),
            None => places.push((place, card, vec![bundle])),
        }
    }
    for (index, (place, card, bundles)) in places.iter().enumerate() {
        let count: u64 = bundles.iter().map(|bundle| bundle.count).sum();
        let newest = bundles.iter().filter_map(|bundle| bundle.records.first()).map(|(record, _)| *record);
        let newest = newest.max_by_key(|record| (record.timestamp, record.id));
        let id = newest.map_or_else(|| format!("bundle:{index}"), |record| ids.claim(record));
        let (label, style) = match newest.filter(|_| count == 1).map(logs::key_of) {
            Some(key) => (logs::key_label(key).to_owned(), model.run.keys.of(key)),
            None => (format!("× {count}"), KeyStyle::KEYLESS),
        };
        lit_wire(layout, &id, *card, *place, style.tone).into_iter().for_each(|lit| picture.add(lit));
        let chip = Item::new(id).with_all(logs::record_chip(*place, &label, style, 12.0, Emphasis::Solid));
        let label = format!("{} on the way", units::count(count, "record"));
        picture.add(chip.enters_from(outlet(layout, *card)).floating().label(label));
    }
}
