//! The lines under the cluster: the topics and the legend, then cross-rack traffic and what is left out.

use engine::snapshot::TopicSnapshot;
use picture::{Area, Face, Item, ItemId, Part, Picture, Tone, font, text};

use viewkit::{font_size, logs};

use super::layout::{FOOTER_LINE, Layout};
use super::model::{Client, Model, Role};
use super::traffic::Traffic;
use super::{rows, tiles, wires};

const OMITTED: &str = "omitted";
const GAP: f32 = 10.0;
/// The usual width of an entry of the legend.
const ENTRY_WIDTH: f32 = 94.0;
const SWATCH: f32 = 20.0;
/// Room for "+250 topics".
const MORE_TOPICS: f32 = 80.0;

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout, traffic: &Traffic) {
    let (mut first, mut second) = layout.footer.split_top(FOOTER_LINE, 0.0);
    let has_two_lines = second.height > 1.0;
    countdown(picture, model, layout, if has_two_lines { &mut second } else { &mut first });
    let rates = if model.shows("rates") { cross_rack(traffic) } else { Vec::new() };
    let notes = [("cross-rack", rates, wires::CROSS_RACK), (OMITTED, omitted(model, layout), Tone::Dim)];
    if !has_two_lines && notes.iter().any(|note| !note.1.is_empty()) {
        (second, first) = first.split_right(first.width / 2.0, 0.0);
    }
    let used = topics(picture, model, first);
    let mut room = first.split_left(used.min(first.width), GAP).1.split_right(GAP, 0.0).1;
    let arrows = if layout.diagram.is_some() { arrows(picture, traffic) } else { Vec::new() };
    let roles = roles(model, layout);
    let is_crowded = has_two_lines && room.width < (arrows.len() + roles.len()) as f32 * ENTRY_WIDTH;
    if layout.diagram.is_some() && is_crowded && notes.iter().all(|note| note.1.is_empty()) {
        room = second.split_right(GAP, 0.0).1;
    }
    legend(picture, model, (&arrows, &roles), room);
    let shortest =
        |wordings: &[String]| wordings.last().map_or(0.0, |line| font::width(line, font_size::SMALL, Face::Sans) + GAP);
    for (index, (id, wordings, tone)) in notes.iter().enumerate().filter(|(_, note)| !note.1.is_empty()) {
        let reserved: f32 = notes[index + 1..].iter().map(|note| shortest(&note.1)).sum();
        let room = (second.width - reserved).max(shortest(wordings)).min(second.width);
        let line = text(second.at(0.0, 0.5), font::first_that_fits(wordings, font_size::SMALL, Face::Sans, room))
            .size(font_size::SMALL)
            .tone(*tone);
        second = second.split_left((line.width() + GAP).min(second.width), 0.0).1;
        let note = Item::new(*id).with(line).label(&wordings[0]);
        picture.add(if *id == OMITTED { with_omissions(note, model, layout) } else { note });
    }
}

/// Counts the racks and the partitions that are not drawn under their names.
fn with_omissions(note: Item, model: &Model<'_>, layout: &Layout) -> Item {
    let racks = if layout.grid.frames.is_empty() { model.rack_count() } else { 0 };
    let has_names = layout.tiles.is_some_and(|grid| tiles::is_named(model, grid.tile));
    let partitions = if has_names { 0 } else { model.partitions().count() };
    note.omitting(racks as u64, "rack")
        .omitting(partitions as u64, "partition")
        .omitting(layout.is_too_low.into(), "diagram")
}

/// Takes the right end of a line for the first session to expire, unless the cards show the countdowns.
fn countdown(picture: &mut Picture, model: &Model<'_>, layout: &Layout, line: &mut Area) {
    let first = model.sessions.iter().min_by_key(|(_, wait)| wait.until);
    let Some((broker, wait)) = first.filter(|_| !layout.has_countdown_tabs()) else { return };
    let area;
    (area, *line) = line.split_right(if line.width < 400.0 { line.width } else { 280.0 }, 0.0);
    let (id, what) = (format!("session:{broker}"), format!("Broker {broker} is fenced"));
    wait.countdown(&id, &[&what, "Fenced"]).draw(picture, model.input, Area { height: 22.0, ..area });
}

fn describe(model: &Model<'_>, topic: &TopicSnapshot) -> Vec<String> {
    let partitions = units::count(topic.partitions.len(), "partition");
    let factor = format!(" · replication factor {}", topic.replication_factor);
    let minimum = topic.configs.get("min.insync.replicas").filter(|_| model.is_still);
    let minimum = minimum.map(|count| format!(" · min.insync.replicas={count}"));
    let mut wordings = minimum.map_or(Vec::new(), |minimum| vec![format!(" · {partitions}{factor}{minimum}"), minimum]);
    wordings.extend([format!(" · {partitions}{factor}"), format!(" · {partitions}"), String::new()]);
    wordings
}

/// Names the topics that fit, and returns the width that they take.
fn topics(picture: &mut Picture, model: &Model<'_>, row: Area) -> f32 {
    let topics: Vec<_> =
        model.topics.iter().enumerate().filter_map(|(index, topic)| Some((index, topic.now?))).collect();
    if topics.is_empty() {
        let offer = logs::no_topic(model.input).controls.pop().filter(|offer| offer.area.width <= row.width);
        picture.controls.extend(offer.map(|offer| {
            let width = offer.area.width;
            offer.at(Area { y: row.y - 4.0, width, height: row.height + 4.0, ..row })
        }));
        return row.width;
    }
    let share = (row.width - 250.0) / topics.len() as f32;
    let mut room = row;
    for (nth, (index, topic)) in topics.iter().enumerate() {
        let (at, sign, details) = (room.at(0.0, 0.5), model.sign(*index), describe(model, topic));
        let tone = if sign.is_some() { model.tone((*index, 0)) } else { Tone::Ink };
        let start = if sign.is_some() { text(at.offset(13.0, 0.0), "") } else { text(at, "Topic ") };
        let name = start.size(font_size::SMALL).dim().then(&topic.name).bold().tone(tone).fit(share.max(170.0));
        let detail = font::first_that_fits(&details, font_size::SMALL, Face::Sans, share - name.width() - 2.0 * GAP);
        let line = name.then(detail).dim();
        let width = line.bounds().right() - room.x;
        if width + if nth + 1 < topics.len() { MORE_TOPICS + GAP } else { 0.0 } > room.width {
            let more = format!("+{}", units::count(topics.len() - nth, "topic"));
            let mut item =
                Item::new("topics").with(text(at, &more).size(font_size::SMALL).dim().fit(room.width)).label(more);
            item.names =
                topics[nth..].iter().map(|(_, topic)| (ItemId::topic(&topic.name).to_string(), Tone::Ink)).collect();
            picture.add(item.omitting((topics.len() - nth) as u64, "topic"));
            return row.width;
        }
        let id = ItemId::topic(&topic.name).to_string();
        let item =
            Item::new(&id).with(line).with_all(sign.map(|sign| Part::icon(sign, at.offset(5.0, 0.0), 9.0, tone)));
        picture.add(item.named(id, tone).label(format!("Topic {}{}", topic.name, details[0].replace(" ·", ","))));
        room = room.split_left(width, GAP).1;
    }
    row.width - room.width - GAP
}

type Entry<T> = (T, &'static str);

/// The kinds of arrows in a diagram that do not explain themselves.
fn arrows(picture: &Picture, traffic: &Traffic) -> Vec<Entry<Tone>> {
    let replicates = picture.items.iter().any(|item| item.id.starts_with(rows::ARROW));
    let crosses = traffic.flows.iter().flatten().any(|flow| flow.crosses_racks == Some(true));
    let mut entries = Vec::from_iter(replicates.then_some((Tone::Series(0), "Replication")));
    entries.extend(crosses.then_some((wires::CROSS_RACK, "Cross-rack")));
    entries
}

/// A diagram explains only the roles that it has, and leaves the unusual ones to tiles that have room for words.
fn roles(model: &Model<'_>, layout: &Layout) -> Vec<Entry<Role>> {
    let mut entries = vec![
        (Role::Leader, "Leader"),
        (Role::Follower, "Follower"),
        (Role::OutOfSync, "Out of sync"),
        (Role::Offline, "Offline"),
    ];
    let is_reassigning = model.partitions().any(|partition| !partition.adding.is_empty());
    entries.extend(is_reassigning.then_some((Role::Adding, "Being added")));
    let is_drawn = |role| model.brokers.iter().any(|broker| model.replicas(broker).iter().any(|it| it.role == role));
    if let Some(diagram) = &layout.diagram {
        let has_words = diagram.tile_size().height >= 40.0;
        entries.retain(|(role, _)| is_drawn(*role) && (!has_words || matches!(role, Role::Leader | Role::Follower)));
    }
    entries
}

/// As many entries as fit, aligned to the right.
fn legend(picture: &mut Picture, model: &Model<'_>, (arrows, roles): (&[Entry<Tone>], &[Entry<Role>]), room: Area) {
    let (mut item, mut x) = (Item::new("legend"), room.x);
    for &(tone, word) in arrows {
        let tip = picture::point(x + SWATCH, room.center().y);
        let word = text(tip.offset(5.0, 0.0), word).size(font_size::SMALL).dim();
        if word.bounds().right() <= room.right() {
            x = word.bounds().right() + GAP;
            item = item.with(Part::arrow([tip.offset(-SWATCH, 0.0), tip], tone, 1.5)).with(word);
        }
    }
    for &(role, word) in roles {
        let swatch = Area::new(x, room.y + 2.0, SWATCH, room.height - 4.0);
        let word = text(swatch.at(1.0, 0.5).offset(5.0, 0.0), word).size(font_size::SMALL).dim();
        if word.bounds().right() > room.right() {
            break;
        }
        x = word.bounds().right() + GAP;
        let (body, ink) = tiles::body(swatch, role, Tone::Series(0));
        item = item
            .with(body)
            .with_all((role == Role::Leader).then(|| tiles::crown(swatch.center(), 10.0, ink)))
            .with(word);
    }
    for (index, group) in super::clients::groups(model).enumerate() {
        let badge = Area::new(x, room.y, SWATCH + 4.0, room.height);
        let word = text(badge.at(1.0, 0.5).offset(3.0, 0.0), format!("Group {group}")).size(font_size::SMALL).dim();
        if word.bounds().right() + GAP > room.right() {
            break;
        }
        x = word.bounds().right() + GAP;
        item = item.with_all(super::clients::group_badge(badge.center(), index)).with(word);
    }
    if !item.parts.is_empty() {
        picture.add(item.moved(room.right() + GAP - x, 0.0));
    }
}

fn cross_rack(traffic: &Traffic) -> Vec<String> {
    let kinds = traffic.cross_rack.iter().filter(|(_, rate)| *rate > 0);
    let rates: Vec<String> = kinds.clone().map(|(kind, rate)| format!("{kind} {}", units::byte_rate(*rate))).collect();
    match kinds.map(|(_, rate)| rate).sum() {
        0 => Vec::new(),
        total => vec![format!("Cross-rack {}", rates.join(" · ")), format!("Cross-rack {}", units::byte_rate(total))],
    }
}

fn omitted(model: &Model<'_>, layout: &Layout) -> Vec<String> {
    let has_replicas = model.partitions().next().is_some();
    let wired = &layout.wired;
    let lacks_wires =
        |(index, client): (usize, &Client<'_>)| client.exists && !client.is_producer() && !wired.contains(&index);
    let things = [
        ("racks", model.rack_count() > 0 && layout.grid.frames.is_empty()),
        ("individual replicas", has_replicas && layout.tiles.is_none()),
        ("partition numbers", has_replicas && layout.tiles.is_some_and(|grid| !tiles::is_named(model, grid.tile))),
        ("coordinators", layout.grid.tab == 0.0 && model.shows("coordinators")),
        ("some arrows", layout.is_too_low),
        ("some fetches", !wired.is_empty() && model.clients.iter().enumerate().any(lacks_wires)),
    ];
    let things: Vec<&str> = things.into_iter().filter(|(_, is_omitted)| *is_omitted).map(|(thing, _)| thing).collect();
    match things[..] {
        [] => Vec::new(),
        _ => vec![format!("Not shown: {}", things.join(", ")), "Details hidden".to_owned()],
    }
}
