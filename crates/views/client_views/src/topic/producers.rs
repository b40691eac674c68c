//! The producers of the topic view: cards, wires, and the records that have not landed yet.

use engine::event::Decision;
use engine::snapshot::{ClientProcess, ProducerSnapshot, ProducerState};
use engine::transaction::ClientState;
use engine::{Command, EventKind, NodeId};
use moves::actions;
use moves::actions::Verb;
use picture::marks::{Emphasis, KeyStyle};
use picture::{Action, Area, Face, Item, ItemId, Part, Picture, Point, Shade, Tone, curve, font, point, text};
use viewkit::buttons::is_listed;
use viewkit::logs::{self, Bundle, Lane, RecordIds};
use viewkit::sample::error_name;
use viewkit::{Input, Offers, Outcome, font_size, role};

use super::card::{self, Card, Client, Status};
use super::layout::Layout;
use super::model::{Model, Producer, recent_commands};
use super::{links, pipeline, rails, waits};

/// The width of a chip that waits on a wire or in a card.
const CHIP: f32 = 66.0;
const PAUSE: &[Verb] = &[Verb::StopSending, Verb::ResumeSending];

/// Where records leave a card.
pub fn outlet(layout: &Layout<'_>, card: Area) -> Point {
    match () {
        () if layout.has_rails => card.at(0.0, 0.5),
        () if !layout.is_beside => card.at(0.5, 1.0),
        () if layout.is_of_consumer(card) => card.at(0.0, 0.85),
        () => card.at(if card.x > layout.logs.x { 0.0 } else { 1.0 }, 0.5),
    }
}

/// The points that a record passes between its producer, or the place where it waited, and its slot.
pub fn route(layout: &Layout<'_>, lane: &Lane<'_>, card: Area, offset: u64) -> Vec<Point> {
    match () {
        () if layout.is_beside => vec![waiting_place(layout, card, lane.slot(offset)).center()],
        () if layout.has_rails => rails::to_lane(layout, card, lane.area)[1..3].to_vec(),
        () if layout.is_single => elbow(layout, card, lane.slot(offset))[1..3].to_vec(),
        () => Vec::new(),
    }
}

fn waiting_place(layout: &Layout<'_>, card: Area, row: Area) -> Area {
    let inlet = layout.inlet(card, row);
    let gap = outlet(layout, card).x - inlet.x;
    let width = CHIP.min(gap.abs() - 2.0);
    Area::around(
        inlet.offset((width / 2.0 + 5.0).min(gap.abs() / 2.0) * gap.signum(), 0.0),
        width,
        row.height.min(28.0),
    )
}

/// The wire from a card above the log down to a slot.
fn elbow(layout: &Layout<'_>, card: Area, slot: Area) -> [Point; 4] {
    let (from, x) = (card.at(0.5, 1.0), slot.center().x);
    let y = from.y + (layout.logs.y - from.y) * 0.4;
    [from, point(from.x, y), point(x, y), point(x, layout.logs.y + 2.0)]
}

/// The same around the right end of a log, to a slot on a further line.
fn detour(layout: &Layout<'_>, card: Area, slot: Area) -> [Point; 5] {
    let ([from, turn, ..], x, tip) = (elbow(layout, card, slot), layout.logs.right() + 3.0, slot.at(1.0, 0.5));
    [from, turn, point(x, turn.y), point(x, tip.y), tip]
}

fn wire(layout: &Layout<'_>, card: Area, row: Area) -> Vec<Point> {
    let (from, to) = (outlet(layout, card), layout.inlet(card, row));
    let bend = (to.x - from.x) * 0.45;
    curve([from, from.offset(bend, 0.0), to.offset(-bend * 1.4, 0.0), to])
}

/// A diagram's arrow to a log. From the right, it reaches the slot of the next record.
fn arrow(layout: &Layout<'_>, card: Area, lane: &Lane<'_>) -> Vec<Point> {
    if layout.has_rails {
        return rails::to_lane(layout, card, lane.area);
    }
    let goes_back = layout.is_of_consumer(card) && lane.area.center().y < card.y;
    let (from, next) = (if goes_back { card.at(0.0, 0.15) } else { outlet(layout, card) }, lane.slot(lane.log.end));
    let (edge, tip) = match card.x > layout.logs.x {
        // A log that is drawn to scale has its length there.
        true if layout.consumers.shown.is_empty() && lane.row.right() + 8.0 > lane.area.right() => {
            (layout.inlet(card, next).offset(4.0, 0.0), next.at(1.0, 0.5).offset(3.0, 0.0))
        }
        true => {
            // Consumers' arrows leave from the middle.
            let corner = lane.area.at(1.0, if goes_back { 0.85 } else { 0.15 });
            let tip = if layout.is_of_consumer(card) { corner } else { layout.inlet(card, next) };
            (tip.offset(8.0, 0.0), tip)
        }
        false => (layout.inlet(card, lane.slot(0)).offset(-8.0, 0.0), layout.inlet(card, lane.slot(0))),
    };
    let bend = (edge.x - from.x) * 0.6;
    let mut points = curve([from, from.offset(bend, 0.0), edge.offset(-bend, 0.0), edge]);
    points.push(tip);
    points
}

/// Whether a producer has written to a log, or may do so because it has not sent anything.
fn has_written(model: &Model<'_>, producer: &Producer<'_>, lane: &Lane<'_>) -> bool {
    producer.now.is_some_and(|now| now.sent_count == 0)
        || lane.log.records.iter().any(|entry| *entry.record.producer == *producer.name)
        || model.run.past.iter().any(|event| {
            matches!(&event.kind, EventKind::RecordPartitioned { producer: name, partition, .. }
                if **name == *producer.name && lane.log.is(partition))
        })
}

/// The wire from a card to a row in the color of the record `id` that travels on it.
pub fn lit_wire(layout: &Layout<'_>, id: &str, card: Area, row: Area, tone: Tone) -> Option<Item> {
    let line = (layout.is_beside && layout.contents.is_none())
        .then(|| Part::line(wire(layout, card, row), tone.shade(Shade::Vivid), 2.0))?;
    Some(Item::new(format!("lit:{id}")).with(line).cause())
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout<'_>) {
    for (place, area) in &layout.producers.shown {
        let producer = &model.producers[*place];
        let id = ItemId::producer(producer.name).to_string();
        match producer.now {
            Some(now) => {
                if model.writes_elsewhere(now).is_none() && !has_ended(now) {
                    draw_wires(picture, model, layout, producer, *area);
                }
                route_of_key(model, layout, now, *area).into_iter().for_each(|route| picture.add(route));
                if !layout.is_of_consumer(*area) {
                    draw_card(picture, model, layout, producer, now, *area);
                }
            }
            None => picture.add(logs::reserved(&id, *area, Tone::Ink, model.input.shows_future)),
        }
    }
    if let Some(area) = layout.producers.rest {
        let hidden = model.producers.iter().enumerate().filter(|(place, _)| !layout.producers.has(*place));
        let hidden = hidden.map(|(_, producer)| (producer.name, Tone::Ink, producer.now.is_some()));
        picture.add(card::rest("producer", area, hidden.collect()));
    }
}

pub fn add_producer(input: &Input<'_>, topic: &str) -> Option<Action> {
    Offers::of(input, |state| actions::topic(state, topic)).action(Verb::AddProducer)
}

fn has_ended(producer: &ProducerSnapshot) -> bool {
    producer.process == ClientProcess::Crashed || producer.state == ProducerState::Closed
}

pub fn is_running(producer: &ProducerSnapshot) -> bool {
    producer.process == ClientProcess::Running && producer.state == ProducerState::Ready
}

/// The outcome line for a producer's failed sends, if it has any.
pub fn failed_sends(input: &Input<'_>, producer: &str) -> Option<Outcome> {
    let failed = input.run().audit.failed_sends().into_iter().find(|failed| &*failed.producer == producer)?;
    let (name, error) = (input.subject.label(producer), error_name(&failed.last_error));
    let outcome = Outcome::bad(format!("{} failed", units::count(failed.count, "send")));
    Some(outcome.because(format!("{name} got {error}.")).because(error))
}

fn draw_wires(picture: &mut Picture, model: &Model<'_>, layout: &Layout<'_>, producer: &Producer<'_>, card: Area) {
    let node = NodeId::Producer { name: producer.name.into() };
    let is_written = |lane: &&Lane<'_>| {
        let known = producer.now.and_then(|now| now.metadata.get(lane.log.topic));
        let known = known.filter(|_| !model.conceals(ItemId::producer(producer.name)));
        lane.log.state.is_some()
            && known.is_none_or(|count| lane.log.number < *count)
            && (producer.topics.is_empty() || producer.topics.contains(&lane.log.topic))
    };
    let mut lanes = layout.lanes.iter().filter(is_written);
    let wires: Vec<(Option<&Lane<'_>>, Part)> = if layout.has_columns() && layout.contents.is_some() {
        let written = lanes.filter(|lane| has_written(model, producer, lane));
        let tone = if layout.is_of_consumer(card) { Tone::Accent } else { Tone::Faint };
        written.map(|lane| (Some(lane), Part::arrow(arrow(layout, card, lane), tone, 1.5))).collect()
    } else if layout.is_beside {
        let rest = layout.overflow.as_ref().map(|overflow| (None, overflow.area));
        let rows = lanes.map(|lane| (Some(lane), lane.slot(0))).chain(rest);
        rows.map(|(lane, row)| (lane, Part::line(wire(layout, card, row), Tone::Wire, 1.25))).collect()
    } else {
        let down = [card.at(0.5, 1.0), point(card.center().x, layout.logs.y - 2.0)];
        Vec::from_iter(lanes.next().map(|lane| match layout.is_single {
            true if lane.line_of(lane.log.end) == 0 => {
                (Some(lane), Part::arrow(elbow(layout, card, lane.slot(lane.log.end)), Tone::Faint, 1.5))
            }
            true => (Some(lane), Part::arrow(detour(layout, card, lane.slot(lane.log.end)), Tone::Faint, 1.5)),
            false => (None, Part::arrow(down, Tone::Faint, 1.5)),
        }))
    };
    if model.input.subject.is_playground {
        wires.into_iter().for_each(|(lane, wire)| picture.add(links::item(model, &node, lane, wire)));
    } else {
        picture.add(Item::new(format!("wires:{}", producer.name)).with_all(wires.into_iter().map(|(_, wire)| wire)));
    }
}

/// Whether a producer only forwards what a consumer reads, and that consumer has stopped.
fn is_idle_copier(model: &Model<'_>, producer: &str) -> bool {
    let snapshot = model.run.snapshot;
    let stopped = snapshot.consumers.iter().filter(|consumer| consumer.is_paused || actions::has_ended(consumer));
    let mut copies = stopped.filter_map(|consumer| model.run.starts.consumer(&consumer.name, snapshot.moment)?.copy_to);
    copies.any(|copy| copy.producer == producer)
}

/// The wire that the followed key would take now, if the producer has sent that key.
fn route_of_key(model: &Model<'_>, layout: &Layout<'_>, producer: &ProducerSnapshot, card: Area) -> Option<Item> {
    let followed =
        model.followed.as_ref().filter(|_| layout.is_beside && layout.contents.is_none() && is_running(producer))?;
    let (record, sent_to, decision) = model.run.past.iter().rev().find_map(|event| match &event.kind {
        EventKind::RecordPartitioned { record, producer: sender, partition, decision, .. }
            if *sender == producer.name && followed.includes(record) =>
        {
            Some((record, partition, decision))
        }
        _ => None,
    })?;
    let client = partitioner::client(&producer.client)?.with_configs(|name| producer.configs.get(name).map(|it| &**it));
    let partition = match decision {
        Decision::Hashed { .. } => client.partition(record.key.as_deref(), *producer.metadata.get(&sent_to.topic)?)?,
        _ => sent_to.partition,
    };
    let lane = layout.lane(&sent_to.topic, partition).filter(|_| !is_idle_copier(model, &producer.name))?;
    let line = Part::arrow(wire(layout, card, lane.slot(0)), followed.style(model.run).tone, 3.0);
    Some(Item::new(format!("route:{}", producer.name)).with(line))
}

/// In a topic that grows, the partition count that the producer goes by, as a warning while that is stale.
fn knowledge(model: &Model<'_>, producer: &ProducerSnapshot) -> Option<Status> {
    let topic = model.topic();
    let spec = model.run.scenario.topics.iter().find(|spec| spec.name == topic.name)?;
    let known = *producer.metadata.get(topic.name)? as usize;
    spec.partitions.filter(|first| (*first as usize) < topic.lane_count())?;
    if model.conceals(ItemId::producer(&producer.name)) {
        return None;
    }
    let tone = if known < topic.partition_count() { Tone::Warn } else { Tone::Dim };
    Some(Status::new(format!("Knows {}", units::count(known, "partition")), tone).or(format!("Knows {known}")))
}

/// The latest command, if it drops a response and nothing has been sent since. Playback skips such a quiet stretch.
fn pending_drop<'a>(input: &Input<'a>) -> Option<&'a Command> {
    use EventKind::{BatchAppended, RecordPartitioned, SendFailed};
    let is_traffic =
        |kind: &EventKind| matches!(kind, RecordPartitioned { .. } | BatchAppended { .. } | SendFailed { .. });
    let mut quiet = input.run().past.iter().rev().take_while(|event| !is_traffic(&event.kind));
    quiet.find_map(waits::command).filter(|command| engine::response_dropped_by(command).is_some())
}

/// A producer's state, unless it is simply running.
pub fn status(input: &Input<'_>, producer: &ProducerSnapshot) -> Option<Status> {
    let (lost, sent) = (input.run().audit.lost_by(&producer.name), producer.sent_count);
    let change = recent_commands(input).chain(pending_drop(input)).find_map(|command| match command {
        Command::SetWorkload { producer: name, workload } if **name == *producer.name => {
            Some(if workload.is_some() { "Sending" } else { "Stopped" })
        }
        // The call waits while the application is blocked in another one.
        Command::Close { producer: name, .. } if **name == *producer.name => Some("Will close"),
        _ => engine::response_dropped_by(command).filter(|name| **name == *producer.name).map(|_| "Drops a response"),
    });
    let change = change.filter(|_| input.subject.may_adjust("commands") && is_running(producer));
    if let Some(word) = change {
        return Some(Status::new(format!("{word} · {sent} sent"), Tone::Accent).or(word));
    }
    Some(match (producer.process, producer.state, producer.client_state) {
        (ClientProcess::Crashed, ..) => Status::new("Crashed", Tone::Bad),
        (ClientProcess::Frozen, ..) => Status::new("Frozen", Tone::Warn),
        (_, ProducerState::Closed, _) => Status::new("Closed", Tone::Dim),
        (_, ProducerState::Closing, _) => Status::new("Closing", Tone::Warn),
        (.., Some(ClientState::FatalError)) => Status::new("Failed", Tone::Bad),
        (.., Some(ClientState::AbortableError)) => Status::new("Must abort", Tone::Bad),
        _ if producer.waiting_count > 0 => Status::new(format!("{} waiting", producer.waiting_count), Tone::Warn),
        (.., Some(ClientState::InTransaction)) => Status::new("In a transaction", Tone::Warn).or("Open"),
        (.., Some(ClientState::CommittingTransaction)) => Status::new("Committing", Tone::Warn),
        (.., Some(ClientState::AbortingTransaction)) => Status::new("Aborting", Tone::Warn),
        _ if lost > 0 => Status::new(format!("{lost} lost"), Tone::Bad),
        _ if producer.failed_count > 0 => Status::new(format!("{} failed", producer.failed_count), Tone::Bad),
        _ if Offers::of(input, |state| actions::producer(state, &producer.name, None))
            .action(Verb::ResumeSending)
            .is_some() =>
        {
            Status::new("Stopped", Tone::Dim)
        }
        _ => return None,
    })
}

/// Where a card above the logs holds its waiting records: inside it if it is wide, else on its lower edge.
fn tray(model: &Model<'_>, card: Area) -> Area {
    match card.width >= if model.may_command() { 320.0 } else { 230.0 } {
        true => Area::around(card.at(1.0, 0.5).offset(-CHIP / 2.0 - 6.0, 0.0), CHIP, (card.height - 6.0).min(26.0))
            .inset(2.0, 0.0),
        false => Area::around(card.at(0.5, 1.0).offset(-14.0, 4.0), 12.0, 12.0),
    }
}

/// What kind of producer it is, and how much it has sent.
fn usual_status(model: &Model<'_>, now: &ProducerSnapshot) -> Status {
    let library = partitioner::client(&now.client).map_or(&*now.client, |client| client.name);
    let (kind, brief) = match now.transactional_id {
        Some(_) => (format!("Transactional {library}"), "Transactional"),
        None => (format!("{library} producer"), library),
    };
    let sent = format!("{} sent", now.sent_count);
    if model.conceals(ItemId::producer(&now.name)) {
        Status::new("Select to examine", Tone::Dim).or(sent).or(now.sent_count.to_string())
    } else if model.is_diagram
        && model.producers.iter().filter_map(|it| it.now).all(|it| &*it.client == "java")
        && now.transactional_id.is_none()
    {
        let words = match now.sent_count {
            _ if role::is_in_label(model.input.subject, &now.name, "producer") => sent.clone(),
            0 => "Producer".to_owned(),
            _ => format!("Producer · {sent}"),
        };
        Status::new(words, Tone::Dim).or(sent).or(now.sent_count.to_string())
    } else if now.sent_count == 0 {
        Status::new(kind, Tone::Dim).or(brief).or("Idle")
    } else {
        Status::new(format!("{kind} · {sent}"), Tone::Dim)
            .or(format!("{brief} · {sent}"))
            .or(if model.is_diagram { brief } else { &sent })
            .or(sent)
            .or(now.sent_count.to_string())
    }
}

fn draw_card(
    picture: &mut Picture,
    model: &Model<'_>,
    layout: &Layout<'_>,
    producer: &Producer<'_>,
    now: &ProducerSnapshot,
    area: Area,
) {
    let (mut card, name) = (Card::new(area, model.may_command()), model.input.subject.label(producer.name));
    if !layout.is_beside && area.holds(tray(model, area)) {
        card.reserve(tray(model, area).inset(-4.0, 0.0));
    }
    let usual = usual_status(model, now);
    let elsewhere =
        model.writes_elsewhere(now).map(|topic| Status::new(format!("Writes to {topic}"), Tone::Dim).or("Other topic"));
    let state = status(&model.input, now).or(elsewhere).or_else(|| knowledge(model, now));
    let label = format!("Producer {name}: {}", state.as_ref().unwrap_or(&usual).wordings[0]);
    let details = (card.body.width > 0.0).then(|| {
        let words = font::first_that_fits(&usual.wordings, font_size::SMALL, Face::Sans, card.body.width);
        Part::from(text(card.body.at(0.0, 0.5), words).size(font_size::SMALL).dim())
    });
    // A small card has one line, on which a record that was sent by hand must show.
    let is_send = |command: &Command| matches!(command, Command::Send { producer: name, .. } if name == producer.name);
    let has_sent = details.is_none()
        && !model.is_diagram
        && is_running(now)
        && recent_commands(&model.input).next().is_some_and(is_send);
    let state = has_sent.then(|| Status::new(format!("{} sent", now.sent_count), Tone::Accent)).or(state);
    let send = model.followed.as_ref().and_then(|followed| followed.next_record(model, now));
    let only_closes = is_listed(model.input.subject, Verb::Close) && !is_listed(model.input.subject, Verb::Crash);
    let client = Client {
        id: ItemId::producer(producer.name).to_string(),
        name,
        suffix: None,
        tone: pipeline::tone(model, now),
        status: state.unwrap_or(if details.is_some() { Status::new("", Tone::Dim) } else { usual }),
        has_ended: has_ended(now),
        notice: now.client_error.as_ref().map(|error| Status::new(error_name(error), Tone::Bad)),
        wait: producer.wait.as_ref(),
        offers: Offers::of(&model.input, |state| actions::producer(state, producer.name, send)),
        buttons: match area.width < 200.0 && !is_running(now) {
            true => &[&[Verb::Restart, Verb::Unfreeze]],
            false if only_closes => &[&[Verb::Close, Verb::Restart], &[Verb::Send], &[Verb::Commit], PAUSE],
            false => &[&[Verb::Send], &[Verb::Crash, Verb::Restart], &[Verb::Commit], &[Verb::Unfreeze], PAUSE],
        },
    };
    card.draw(picture, &model.input, &client, Vec::from_iter(details), label);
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
            Some(row) if layout.is_beside => waiting_place(layout, card, row),
            _ if !layout.is_beside && layout.producers.has(producer) => tray(model, card),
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
        // A stream often sends at the very moment at which a figure opens.
        if model.is_diagram
            && model.input.cue.is_none()
            && count == 1
            && newest.is_some_and(|it| it.timestamp == model.input.now)
        {
            continue;
        }
        let id = newest.map_or_else(|| format!("bundle:{index}"), |record| ids.claim(record));
        let (label, style) = match newest.filter(|_| count == 1).map(logs::key_of) {
            Some(key) => (logs::key_label(key).to_owned(), model.key_style(key)),
            None => (format!("× {count}"), KeyStyle::KEYLESS),
        };
        lit_wire(layout, &id, *card, *place, style.tone).into_iter().for_each(|lit| picture.add(lit));
        let chip = Item::new(id).with_all(logs::record_chip(*place, &label, style, 12.0, Emphasis::Solid));
        let label = format!("{} on the way", units::count(count, "record"));
        picture.add(chip.enters_from(outlet(layout, *card)).floating().label(label));
    }
}
