//! The consumers of the topic view: cards, wires, and the copies of the records that they read last.

use std::rc::Rc;

use engine::snapshot::{ClientProcess, ConsumerSnapshot};
use engine::{Command, NodeId};
use moves::actions::Verb;
use moves::{actions, variation};
use picture::marks::{self, Emphasis};
use picture::{Area, Dash, Item, ItemId, Part, Picture, Point, Shade, Tone, curve, point, text};
use viewkit::logs::{self, Lane};
use viewkit::sample::error_name;
use viewkit::{Offers, font_size, gap, role};

use super::card::{self, Card, Client, Status};
use super::layout::Layout;
use super::model::{Consumer, Model, RECENT, assigned, is_share, recent_commands};
use super::waits::Timer;
use super::{backlog, links, rails};

/// Copies in a card, and wires into all cards.
const COPIES_MAX: usize = 4;
const WIRES_MAX: usize = 48;
const TILE: f32 = 32.0;

const CRASH: &[Verb] = &[Verb::Crash, Verb::Restart];
const PAUSE: &[Verb] = &[Verb::StopPolling, Verb::ResumePolling, Verb::Unfreeze];
const PACE: &[Verb] = &[Verb::SlowDown, Verb::SpeedUp];
const SEEK: &[Verb] = &[Verb::Rewind];

/// Divides the body of a card between the copies and the assignment.
fn split(body: Area) -> (Area, Area) {
    body.split_right(
        if body.width < 138.0 { body.width } else { (body.width - 144.0).max(body.width * 0.42) },
        gap::SMALL,
    )
}

/// Whether `close()` has finished.
pub fn is_closed(consumer: &ConsumerSnapshot) -> bool {
    consumer.membership.as_ref().is_some_and(|membership| membership.is_closed)
}

/// What the application has just done.
fn latest_call(model: &Model<'_>, name: &str) -> Option<String> {
    let mut calls = recent_commands(&model.input).filter_map(|command| {
        let (consumer, word) = match command {
            Command::CloseConsumer { consumer, .. } => (consumer, Some("Leaving")),
            Command::CommitSync { consumer, .. } => (consumer, Some("Commit sent")),
            Command::SeekToBeginning { consumer, .. } => (consumer, Some("Rewound")),
            Command::SeekToEnd { consumer, .. } => (consumer, Some("At the end")),
            Command::StopPoll { consumer }
            | Command::ResumePoll { consumer }
            | Command::SetProcessing { consumer, .. } => (consumer, None),
            Command::Consumer(spec) => (&spec.name, None),
            _ => return None,
        };
        (consumer == name).then_some(word)
    });
    let word = calls.next()??;
    Some(match calls.take_while(|other| *other == Some(word)).count() {
        0 => word.to_owned(),
        more => format!("{}× {word}", more + 1),
    })
}

fn status(model: &Model<'_>, layout: &Layout<'_>, consumer: &ConsumerSnapshot, has_body: bool) -> Status {
    let (lag, read) = (Model::lag(consumer, &model.topics), consumer.read_count);
    let (usual, processing) = model.run.starts.processing(&consumer.name, model.run.snapshot.moment);
    // Beside a single log, the track shows what is left to read.
    let is_plain = model.is_plain();
    let hindered = |word: &str| match is_plain || model.is_diagram || consumer.positions.is_empty() {
        true => Status::new(word, Tone::Warn),
        false => Status::new(format!("{word} · lag {lag}"), Tone::Warn).or(word),
    };
    match (consumer.process, latest_call(model, &consumer.name), model.reads_elsewhere(consumer)) {
        _ if model.conceals(ItemId::consumer(&consumer.name)) => {
            Status::new("Select to examine", Tone::Dim).or("Examine").or("?")
        }
        (ClientProcess::Crashed, ..) => Status::new("Crashed", Tone::Bad),
        (ClientProcess::Frozen, ..) => Status::new("Frozen", Tone::Warn),
        _ if consumer.error.is_some() => Status::new("Failed", Tone::Bad),
        _ if model.run.audit.refusal_of(&consumer.name).is_some() => Status::new("Refused", Tone::Bad),
        _ if is_closed(consumer) => Status::new("Closed", Tone::Dim),
        (_, Some(call), _) if is_plain => Status::new(call, Tone::Accent),
        (_, Some(call), _) => Status::new(format!("{call} · lag {lag}"), Tone::Accent).or(call),
        _ if consumer.is_paused && processing > usual => hindered("Slow, paused"),
        _ if consumer.is_paused => hindered("Not polling").or("Paused"),
        _ if !backlog::paused(consumer).is_empty() => {
            let short = match backlog::paused(consumer) {
                [only] if model.topics.len() == 1 && *only.topic == *model.topic().name => {
                    format!("P{} paused", only.partition)
                }
                all => format!("{} paused", all.len()),
            };
            Status::new(format!("Paused {}", backlog::paused_words(consumer)), Tone::Warn).or(short).or("Paused")
        }
        _ if processing > usual => hindered("Slow"),
        _ if is_share(consumer) => Status::new(format!("{read} read"), Tone::Dim),
        _ if consumer.positions.is_empty() => Status::new("No partitions", Tone::Dim).or("Idle"),
        (.., Some(topic)) => {
            Status::new(format!("Reads {topic}"), Tone::Dim).or(format!("On {topic}")).or("Other topic").or("Busy")
        }
        // Without rails, a narrow picture has no arrow for each partition, so the card names them.
        _ if model.is_diagram
            && (layout.has_rails
                || !model.input.size.is_narrow()
                || model.topic().lane_count() == 1
                || model.is_about_pace()) =>
        {
            progress(model, consumer, lag + backlog::unprocessed(model, consumer))
        }
        _ if is_plain => Status::new(format!("{read} read"), Tone::Dim),
        _ if has_body || model.topics.len() > 1 || model.topic().lane_count() == 1 => {
            Status::new(format!("{read} read · lag {lag}"), Tone::Dim).or(format!("Lag {lag}")).or(lag.to_string())
        }
        _ => {
            let owned = assigned(consumer).filter(|(topic, ..)| *topic == model.topic().name);
            let owned: String = owned.map(|(_, number, _)| format!("P{number} ")).collect();
            Status::new(format!("{owned}· lag {lag}"), Tone::Dim).or(format!("Lag {lag}")).or(lag.to_string())
        }
    }
}

/// In a diagram, how far a consumer has got, after the config that sets it apart.
fn progress(model: &Model<'_>, consumer: &ConsumerSnapshot, behind: u64) -> Status {
    let count = if behind > 0 { backlog::words(model, behind) } else { format!("{} read", consumer.read_count) };
    let is_unused = consumer.read_count + behind == 0 && model.run.last.consumers.iter().all(|it| it.read_count == 0);
    let is_role_known = role::is_in_label(model.input.subject, &consumer.name, "consumer");
    let value = |name: &str, config: &str| {
        variation::of_consumer(&model.run.starts.consumer(name, model.run.snapshot.moment)?, config)
    };
    let notable = [("auto.offset.reset", "latest"), ("isolation.level", "read_committed")].into_iter().find(
        |(config, unusual)| model.consumers.iter().any(|other| value(other.name, config).as_deref() == Some(*unusual)),
    );
    match notable.and_then(|(config, _)| Some((config, value(&consumer.name, config)?))) {
        Some((config, own)) => {
            Status::new(format!("{config}={own} · {count}"), Tone::Dim).or(format!("{own} · {count}")).or(own)
        }
        None if is_unused && (is_role_known || model.topic().lane_count() > 1) => {
            Status::new(units::count(assigned(consumer).count(), "partition"), Tone::Dim)
        }
        None if is_unused => Status::new("Consumer", Tone::Dim),
        None if is_role_known => Status::new(&count, Tone::Dim),
        None => Status::new(format!("Consumer · {count}"), Tone::Dim),
    }
    .or(count)
}

fn notice(model: &Model<'_>, consumer: &ConsumerSnapshot) -> Option<Status> {
    if model.conceals(ItemId::consumer(&consumer.name)) {
        return None;
    }
    if let Some(refusal) = model.run.audit.refusal_of(&consumer.name) {
        return Some(Status::new(refusal.error_name(), Tone::Bad).or("Refused"));
    }
    let fatal = consumer.error.as_ref().map(|error| Status::new(error_name(error), Tone::Bad));
    let incident = model.incidents.get(&*consumer.name);
    let incident = incident.filter(|incident| incident.tone != Tone::Ink || model.input.subject.shows("states"));
    fatal.or(incident.map(|incident| Status::new(incident.wordings[0], incident.tone).or(incident.wordings[1])))
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout<'_>) {
    draw_wires(picture, model, layout);
    for (place, area) in &layout.consumers.shown {
        let consumer = &model.consumers[*place];
        let id = ItemId::consumer(consumer.name).to_string();
        match consumer.now {
            Some(now) => draw_card(picture, model, layout, consumer, now, *area),
            None => picture.add(logs::reserved(&id, *area, consumer.tone, model.input.shows_future)),
        }
    }
    if let Some(area) = layout.consumers.rest {
        let hidden = model.consumers.iter().enumerate().filter(|(place, _)| !layout.consumers.has(*place));
        let hidden = hidden.map(|(_, consumer)| (consumer.name, consumer.tone, consumer.now.is_some()));
        picture.add(card::rest("consumer", area, hidden.collect()));
    }
}

fn draw_wires(picture: &mut Picture, model: &Model<'_>, layout: &Layout<'_>) {
    let arrow = |id: String, points: Vec<Point>, consumer: &Consumer<'_>, lane: Option<&Lane<'_>>| {
        let is_reading = |now: &ConsumerSnapshot| {
            let is_paused = now.is_paused || lane.is_some_and(|lane| backlog::has_paused(now, &lane.log));
            now.process == ClientProcess::Running && !is_paused && !actions::has_ended(now)
        };
        let wire = match consumer.now.is_some_and(is_reading) || model.conceals(ItemId::consumer(consumer.name)) {
            true => Part::arrow(points, if model.colors_consumers { consumer.tone } else { Tone::Faint }, 1.5),
            false => Part::line(points, Tone::Wire, 1.5).dash(Dash::Dashed),
        };
        match model.input.subject.is_playground {
            true => links::item(model, &NodeId::Consumer { name: consumer.name.into() }, lane, wire),
            false => Item::new(id).with(wire),
        }
    };
    if !layout.has_columns() {
        for (place, card) in &layout.consumers.shown {
            let (consumer, top) = (&model.consumers[*place], card.at(0.5, 0.0));
            if consumer.now.is_some_and(|now| {
                assigned(now).next().is_some() && model.reads_elsewhere(now).is_none() && !model.is_gone(now)
            }) {
                let points = vec![point(top.x, layout.logs.bottom() + 1.0), top.offset(0.0, -2.0)];
                picture.add(arrow(format!("wire:{}", consumer.name), points, consumer, None));
            }
        }
        return;
    }
    let mut count = 0;
    for lane in layout.lanes.iter().filter(|lane| lane.log.state.is_some()) {
        for reader in
            model.readers_of(&lane.log).take(if layout.contents.is_some() { WIRES_MAX } else { layout.tracks.0 })
        {
            let owners = model.owners(&lane.log, reader).filter(|(place, _)| {
                layout.consumers.has(*place) && model.consumers[*place].now.is_some_and(|now| !model.is_gone(now))
            });
            for (index, (place, _)) in owners.enumerate().take(WIRES_MAX.saturating_sub(count)) {
                let Some(card) = layout.consumers.of(place) else { continue };
                let points = wire(model, layout, lane, reader, card);
                let id = format!("wire:{}:{reader}:{index}", lane.log.name);
                picture.add(arrow(id, points, &model.consumers[place], Some(lane)));
                count += 1;
            }
        }
    }
}

/// From a lane to the card of one of a reader's consumers.
fn wire(model: &Model<'_>, layout: &Layout<'_>, lane: &Lane<'_>, reader: usize, card: Area) -> Vec<Point> {
    let readers = model.readers_of(&lane.log).count();
    if layout.has_rails {
        let rank = model.readers_of(&lane.log).filter(|other| *other >= reader).count();
        return rails::to_card(layout, lane.area.at(1.0, rank as f32 / (readers + 1) as f32), card);
    }
    let mut from = lane.area.at(1.0, 0.5);
    // Wires reach a card in the order of their lanes, so they do not meet.
    let share = (from.y - layout.logs.y) / layout.logs.height;
    let (to, bend) = (card.at(0.0, 0.25 + share * 0.5).offset(-2.0, 0.0), (card.x - from.x) * 0.5);
    // The arrows of applications end near the lane's corners.
    let leeway = lane.area.height * if layout.has_applications() { 0.15 } else { 0.35 };
    if layout.contents.is_some() && readers == 1 && (to.y - from.y).abs() < leeway {
        from.y = to.y;
    }
    let mut points = curve([from, from.offset(bend, 0.0), to.offset(-bend - 4.0, 0.0), to.offset(-7.0, 0.0)]);
    points.push(to);
    points
}

fn draw_card(
    picture: &mut Picture,
    model: &Model<'_>,
    layout: &Layout<'_>,
    consumer: &Consumer<'_>,
    now: &ConsumerSnapshot,
    area: Area,
) {
    let (is_brief, name) = (layout.contents.is_some(), model.input.subject.label(consumer.name));
    let card = if is_brief { Card::brief(area) } else { Card::new(area, model.may_command()) };
    let room = Some(split(card.body).1).filter(|room| room.width > 0.0);
    // A heading names the group if there is only one.
    let group = consumer.group.filter(|group| *group != name && (model.readers.len() > 1 || !layout.is_beside));
    let is_concealed = model.conceals(ItemId::consumer(consumer.name));
    let client = Client {
        id: ItemId::consumer(consumer.name).to_string(),
        name,
        suffix: group.filter(|_| !is_brief && (!layout.is_single || room.is_none())),
        tone: if is_brief && assigned(now).next().is_none() { Tone::Dim } else { consumer.tone },
        status: status(model, layout, now, room.is_some()),
        has_ended: actions::has_ended(now) && !is_concealed,
        notice: notice(model, now).filter(|notice| !is_brief || notice.tone != Tone::Ink),
        // A brief card has one line, on which the state says more than the timeout that it leads to.
        wait: consumer.wait.as_ref().filter(|wait| !is_brief || wait.timer == Timer::Metadata),
        offers: Offers::of(&model.input, |state| actions::consumer(state, &now.name)),
        buttons: match layout.is_single {
            _ if is_concealed => &[],
            true => &[SEEK, CRASH, PACE, PAUSE],
            false => &[CRASH, PACE, PAUSE, SEEK],
        },
    };
    let group = consumer.group.map(|group| format!(" of group {group}")).unwrap_or_default();
    let partitions = units::count(assigned(now).count(), "partition");
    let label = format!("Consumer {name}{group}: {partitions}, {}", client.status.wordings[0]);
    let details = room.map(|room| assignment(model, layout, consumer, now, room)).unwrap_or_default();
    card.draw(picture, &model.input, &client, details, label);
    let producer = layout.producers.shown.iter().find(|(_, other)| *other == area);
    if let Some(((place, _), item)) = producer.zip(picture.items.iter_mut().rfind(|item| item.id == client.id)) {
        Rc::make_mut(item).names.push((ItemId::producer(model.producers[*place].name).to_string(), consumer.tone));
    }
}

/// A tile for each assigned partition if they fit, else their number. With one log, the group instead.
fn assignment(
    model: &Model<'_>,
    layout: &Layout<'_>,
    consumer: &Consumer<'_>,
    now: &ConsumerSnapshot,
    area: Area,
) -> Vec<Part> {
    let line = |words: String| vec![text(area.at(0.0, 0.5), words).size(font_size::SMALL).dim().fit(area.width).into()];
    if layout.is_single {
        return line(consumer.group.map_or("Consumer".to_owned(), |group| format!("Group {group}")));
    }
    if model.is_gone(now) {
        return line("No partitions".to_owned());
    }
    let shown = assigned(now).filter(|(name, ..)| model.topics.iter().any(|topic| topic.name == *name));
    let owned: Vec<_> = shown.collect();
    let is_mixed = owned.iter().any(|(topic, partition, _)| *topic != owned[0].0 || *partition >= 100);
    if is_mixed || owned.len() as f32 * (TILE + 3.0) > area.width + 3.0 {
        return line(units::count(owned.len(), "partition"));
    }
    let tile = |(index, partition): (usize, u32)| {
        let tile = Area::new(area.x + (TILE + 3.0) * index as f32, area.y, TILE, area.height);
        let number = text(tile.center(), format!("P{partition}")).size(font_size::SMALL).bold().middle();
        [
            Part::rect(tile, 6.0).fill(consumer.tone.shade(if model.colors_consumers {
                Shade::Strong
            } else {
                Shade::Wash
            })),
            number.into(),
        ]
    };
    owned.iter().map(|(_, partition, _)| *partition).enumerate().flat_map(tile).collect()
}

/// Lists in a diagram's card all that its consumer has read.
fn list_copies(picture: &mut Picture, model: &Model<'_>, layout: &Layout<'_>, now: &ConsumerSnapshot, area: Area) {
    let (Some(contents), columns @ 1..) = (layout.contents, layout.copy_columns) else { return };
    let width = (area.width - 12.0).min((contents.copy_width + 30.0) * columns as f32);
    for (index, read) in now.recent.iter().enumerate() {
        let y = area.y + card::BRIEF + card::COPY_PITCH * (index / columns) as f32;
        let slot = Area::new(area.x + 6.0, y, width, card::COPY_PITCH - 3.0).column(index % columns, columns, 3.0);
        let (label, style) = (contents.copy_label(model, &read.record), model.key_style(logs::key_of(&read.record)));
        if let Some(lane) = layout.lane(&read.topic, read.partition).filter(|_| area.holds(slot)) {
            let chip = marks::key_chip(
                slot,
                &label,
                marks::KeyStyle { sign: None, ..style },
                font_size::SMALL,
                Emphasis::Plain,
            );
            let copy = Item::new(format!("copy:{}:{}", now.name, index + 1)).with_all(chip);
            picture.add(copy.enters_from(lane.slot(read.offset).center()));
        }
    }
}

/// Draws what each consumer read last. A copy flies out of the log, and the record stays there.
pub fn draw_copies(picture: &mut Picture, model: &Model<'_>, layout: &Layout<'_>) {
    for (place, area) in &layout.consumers.shown {
        let Some(now) = model.consumers[*place].now else { continue };
        list_copies(picture, model, layout, now, *area);
        // A followed key has its own row of copies, and a diagram at rest has none on their way.
        let is_resting = layout.contents.is_some() && model.input.cue.is_none();
        if layout.arrivals.is_some() || layout.copy_columns > 0 || is_resting {
            continue;
        }
        let body = Card::new(*area, model.may_command()).body;
        let is_free = body.width > 0.0 && model.consumers[*place].wait.is_none() && notice(model, now).is_none();
        let edge =
            if layout.is_beside { area.at(0.0, 0.5).offset(-1.0, 0.0) } else { area.at(0.5, 0.0).offset(14.0, -2.0) };
        let tray = if is_free { split(body).0 } else { Area::around(edge, 11.0, 11.0) };
        let count = ((tray.width / 62.0) as usize).clamp(1, COPIES_MAX);
        let numbered = now.recent.iter().rev().zip((0..=now.read_count).rev());
        let shown = numbered.filter(|(read, _)| model.topics.iter().any(|topic| topic.name == &*read.topic));
        let shown = shown.filter(|(read, _)| is_free || model.input.now.0 < read.read.time.0 + RECENT);
        for (age, (read, number)) in shown.take(count).enumerate() {
            let (key, slot) = (logs::key_of(&read.record), tray.column(count - 1 - age, count, gap::SMALL));
            let slot = Area::around(slot.center(), slot.width.min(84.0), slot.height);
            let chip = marks::key_chip(slot, logs::key_label(key), model.key_style(key), 12.0, Emphasis::Edged);
            let source = layout.lane(&read.topic, read.partition).map(|lane| lane.slot(read.offset));
            let source = source.or(layout.overflow.as_ref().map(|overflow| overflow.area)).unwrap_or(layout.logs);
            let copy = Item::new(format!("copy:{}:{number}", now.name)).with_all(chip).enters_from(source.center());
            picture.add(if age > 0 && age + 1 == count { copy.cause() } else { copy });
        }
    }
}
