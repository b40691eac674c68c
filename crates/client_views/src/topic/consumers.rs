//! The consumers of the topic view: cards, wires, and the copies of the records that they read last.

use engine::NodeId;
use engine::snapshot::{ClientProcess, ConsumerSnapshot};
use picture::marks::{self, Emphasis};
use picture::{Area, Face, Item, Part, Picture, Point, Shade, Tone, curve, font, point, text};
use viewkit::Offers;
use viewkit::logs::{self, Lane};

use super::layout::Layout;
use super::model::{Consumer, Model, assigned, is_share};
use super::{links, producers};

/// Copies in a card, and wires into all cards.
const COPIES_MAX: usize = 4;
const WIRES_MAX: usize = 48;
const TILE: f32 = 32.0;

/// The parts of a card. Those without room have no width.
#[derive(Default)]
struct Card {
    name: Area,
    status: Area,
    assignment: Area,
    copies: Area,
}

impl Card {
    fn new(area: Area) -> Card {
        let inner = area.inset(if area.width >= 150.0 { 11.0 } else { 5.0 }, 0.0);
        let line = |y: f32, height: f32| Area::around(inner.at(0.5, y), inner.width, height);
        let mut card = Card::default();
        if area.width < 150.0 && area.height >= 60.0 {
            (card.name, card.status) = (line(0.19, 16.0), line(0.45, 16.0));
            card.copies = line(0.77, 20.0);
        } else if area.width < 150.0 {
            (card.name, card.status) = (line(0.31, 16.0), line(0.72, 16.0));
            card.copies = Area::around(area.at(0.5, 0.0).offset(14.0, -1.0), 11.0, 11.0);
        } else if area.height >= 52.0 {
            (card.status, card.name) = line(0.27, 16.0).split_right((inner.width - 96.0).max(inner.width * 0.38), 4.0);
            let bottom = line(0.69, (area.height * 0.36).min(26.0));
            (card.copies, card.assignment) = bottom.split_right((inner.width - 104.0).max(inner.width * 0.45), 4.0);
        } else {
            let (dot, rest) = line(0.5, 16.0).split_right(12.0, 2.0);
            card.copies = dot;
            (card.status, card.name) = rest.split_right(rest.width * 0.42, 4.0);
        }
        card
    }

    /// The line for an incident, in place of the assignment and the copies.
    fn notice(&self) -> Option<Area> {
        (self.assignment.width > 0.0).then(|| self.assignment.union(self.copies))
    }
}

/// Whether `close()` has finished.
pub fn is_closed(consumer: &ConsumerSnapshot) -> bool {
    consumer.membership.as_ref().is_some_and(|membership| membership.is_closed)
}

/// Wordings of its state, the longest first, and their tone.
fn status(model: &Model<'_>, consumer: &ConsumerSnapshot) -> (Vec<String>, Tone) {
    let word = |word: &str, tone: Tone| (vec![word.to_owned()], tone);
    let (lag, read) = (Model::lag(consumer, &model.topics), consumer.read_count);
    match consumer.process {
        ClientProcess::Crashed => word("Crashed", Tone::Bad),
        ClientProcess::Frozen => word("Frozen", Tone::Warn),
        _ if consumer.error.is_some() => word("Failed", Tone::Bad),
        _ if is_closed(consumer) => word("Closed", Tone::Dim),
        // Without a position it has no lag to report.
        _ if consumer.is_paused && consumer.positions.is_empty() => word("Paused", Tone::Warn),
        _ if consumer.is_paused => (vec![format!("Paused · lag {lag}"), "Paused".to_owned()], Tone::Warn),
        _ if is_share(consumer) => word(&format!("{read} read"), Tone::Dim),
        _ if consumer.positions.is_empty() => (vec!["No partitions".to_owned(), "Idle".to_owned()], Tone::Dim),
        _ => match model.reads_elsewhere(consumer) {
            Some(topic) => (
                vec![format!("Reads {topic}"), format!("On {topic}"), "Other topic".to_owned(), "Busy".to_owned()],
                Tone::Dim,
            ),
            None => (vec![format!("{read} read · lag {lag}"), format!("Lag {lag}"), lag.to_string()], Tone::Dim),
        },
    }
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout<'_>) {
    draw_wires(picture, model, layout);
    for (place, area) in &layout.consumers.shown {
        let consumer = &model.consumers[*place];
        let id = format!("consumer:{}", consumer.name);
        picture.add(match consumer.now {
            Some(now) => card(model, layout, consumer, now, *area).named(id, consumer.tone),
            None => logs::reserved(&id, *area, consumer.tone, model.input.shows_future),
        });
    }
    if let Some(area) = layout.consumers.rest {
        let hidden = model.consumers.iter().enumerate().filter(|(place, _)| !layout.consumers.has(*place));
        let hidden = hidden.map(|(_, consumer)| (consumer.name, consumer.tone, consumer.now.is_some()));
        picture.add(producers::rest_card("consumer", area, hidden.collect()));
    }
}

fn draw_wires(picture: &mut Picture, model: &Model<'_>, layout: &Layout<'_>) {
    let arrow = |id: String, points: Vec<Point>, consumer: &Consumer<'_>, lane: Option<&Lane<'_>>| {
        let wire = Part::arrow(points, consumer.tone, 1.5);
        match model.input.subject.is_playground {
            true => links::item(model, &NodeId::Consumer { name: consumer.name.into() }, lane, wire),
            false => Item::new(id).with(wire),
        }
    };
    if !layout.is_beside {
        for (place, card) in &layout.consumers.shown {
            let (consumer, top) = (&model.consumers[*place], card.at(0.5, 0.0));
            if consumer.now.is_some_and(|now| assigned(now).next().is_some() && model.reads_elsewhere(now).is_none()) {
                let points = vec![point(top.x, layout.logs.bottom() + 1.0), top.offset(0.0, -2.0)];
                picture.add(arrow(format!("wire:{}", consumer.name), points, consumer, None));
            }
        }
        return;
    }
    let mut count = 0;
    for lane in layout.lanes.iter().filter(|lane| lane.log.state.is_some()) {
        for reader in model.readers_of(&lane.log).take(layout.tracks.0) {
            let owners = model.owners(&lane.log, reader).filter(|(place, _)| layout.consumers.has(*place));
            for (index, (place, _)) in owners.enumerate().take(WIRES_MAX.saturating_sub(count)) {
                let Some(card) = layout.consumers.of(place) else { continue };
                let from = lane.area.at(1.0, 0.5);
                // Wires reach a card in the order of their lanes, so they do not meet.
                let share = (from.y - layout.logs.y) / layout.logs.height;
                let (to, bend) = (card.at(0.0, 0.25 + share * 0.5).offset(-2.0, 0.0), (card.x - from.x) * 0.5);
                let mut points =
                    curve([from, from.offset(bend, 0.0), to.offset(-bend - 4.0, 0.0), to.offset(-7.0, 0.0)]);
                points.push(to);
                let id = format!("wire:{}:{reader}:{index}", lane.log.name);
                picture.add(arrow(id, points, &model.consumers[place], Some(lane)));
                count += 1;
            }
        }
    }
}

fn card(model: &Model<'_>, layout: &Layout<'_>, consumer: &Consumer<'_>, now: &ConsumerSnapshot, area: Area) -> Item {
    let (card, name) = (Card::new(area), model.input.subject.label(consumer.name));
    let (wordings, status_tone) = status(model, now);
    let is_running = now.process == ClientProcess::Running && now.error.is_none() && !is_closed(now);
    let body = if is_running { marks::tinted_card(area, consumer.tone) } else { marks::card(area) };
    let is_centered = card.name.x == card.status.x;
    let size = if area.height >= 66.0 && !is_centered { 14.0 } else { 13.0 };
    let mut title = text(card.name.at(0.0, 0.5), name).size(size).bold().tone(consumer.tone);
    // A heading names the group if there is only one.
    let group = consumer.group.filter(|group| *group != name && (model.readers.len() > 1 || !layout.is_beside));
    if let Some(group) = group.map(|group| format!(" · {group}")).filter(|_| !layout.is_single || is_centered) {
        let fits = title.width() + font::width(&group, 12.0, Face::Sans) <= card.name.width;
        title = title.then(if fits { &group } else { "" }).size(12.0).dim();
    }
    let state = font::first_that_fits(&wordings, 12.0, Face::Sans, card.status.width);
    let mut state = text(card.status.at(1.0, 0.5), state).size(12.0).tone(status_tone).end();
    if is_centered {
        (title.at, state.at) = (card.name.center(), card.status.center());
        (title, state) = (title.middle(), state.middle());
    }
    let room = if is_centered { card.name.width } else { card.status.right() - state.width() - 4.0 - card.name.x };
    let mut item = Item::new(format!("consumer:{}", consumer.name)).with(body).with(title.fit(room));
    item = item.with(state);
    let incident = model.incidents.get(consumer.name);
    if let Some((incident, line)) = incident.zip(card.notice()) {
        let wording = font::first_that_fits(&incident.wordings, 12.0, Face::Mono, line.width);
        item = item.with(text(line.at(0.0, 0.5), wording).size(12.0).mono().tone(incident.tone));
    } else if card.assignment.width > 0.0 {
        item = item.with_all(assignment(model, layout, consumer, now, card.assignment));
    }
    if model.may_command() {
        item.menu = Offers::of(&model.input, |state| actions::consumer(state, &now.name)).menu();
    }
    let group = consumer.group.map(|group| format!(" of group {group}")).unwrap_or_default();
    let partitions = units::count(assigned(now).count() as u64, "partition");
    let incident = incident.map(|incident| format!(", {}", incident.wordings[0])).unwrap_or_default();
    item.label(format!("Consumer {name}{group}: {partitions}, {}{incident}", wordings[0])).selectable()
}

/// A tile for each assigned partition if they fit, else their number. With one log, the group instead.
fn assignment(
    model: &Model<'_>,
    layout: &Layout<'_>,
    consumer: &Consumer<'_>,
    now: &ConsumerSnapshot,
    area: Area,
) -> Vec<Part> {
    let line = |words: String| vec![text(area.at(0.0, 0.5), words).size(12.0).dim().fit(area.width).into()];
    if layout.is_single {
        return line(consumer.group.map_or("No group".to_owned(), |group| format!("Group {group}")));
    }
    let shown = assigned(now).filter(|(name, ..)| model.topics.iter().any(|topic| topic.name == *name));
    let owned: Vec<_> = shown.collect();
    let is_mixed = owned.iter().any(|(topic, partition, _)| *topic != owned[0].0 || *partition >= 100);
    if is_mixed || owned.len() as f32 * (TILE + 3.0) > area.width + 3.0 {
        return line(units::count(owned.len(), "partition"));
    }
    let tile = |(index, partition): (usize, u32)| {
        let tile = Area::new(area.x + (TILE + 3.0) * index as f32, area.y, TILE, area.height);
        let number = text(tile.center(), format!("P{partition}")).size(12.0).bold().middle();
        [Part::rect(tile, 6.0).fill(consumer.tone.shade(Shade::Strong)), number.into()]
    };
    owned.iter().map(|(_, partition, _)| *partition).enumerate().flat_map(tile).collect()
}

/// Draws what each consumer read last. A copy flies out of the log, and the record stays there.
pub fn draw_copies(picture: &mut Picture, model: &Model<'_>, layout: &Layout<'_>) {
    for (place, area) in &layout.consumers.shown {
        let Some(now) = model.consumers[*place].now else { continue };
        let card = Card::new(*area);
        // A followed key has its own row of copies.
        if layout.arrivals.is_some() || (card.notice().is_some() && model.incidents.contains_key(&*now.name)) {
            continue;
        }
        let tray = card.copies;
        let count = ((tray.width / 62.0) as usize).clamp(1, COPIES_MAX);
        let numbered = now.recent.iter().rev().zip((0..=now.read_count).rev());
        let shown = numbered.filter(|(read, _)| model.topics.iter().any(|topic| topic.name == &*read.topic));
        for (age, (read, number)) in shown.take(count).enumerate() {
            let (key, slot) = (logs::key_of(&read.record), tray.column(count - 1 - age, count, 4.0));
            let slot = Area::around(slot.center(), slot.width.min(84.0), slot.height);
            let chip = marks::key_chip(slot, logs::key_label(key), model.run.keys.of(key), 12.0, Emphasis::Edged);
            let source = layout.lane(&read.topic, read.partition).map(|lane| lane.slot(read.offset));
            let source = source.or(layout.overflow.as_ref().map(|overflow| overflow.area)).unwrap_or(layout.logs);
            let copy = Item::new(format!("copy:{}:{number}", now.name)).with_all(chip).enters_from(source.center());
            picture.add(if age > 0 && age + 1 == count { copy.cause() } else { copy });
        }
    }
}
