//! The headings and lifelines, and the playhead with its buttons that crash or restart a participant.

use config_keys::{Configured, Key};
use engine::NodeId;
use engine::snapshot::{BrokerState, ClientProcess};
use moves::actions::Verb;
use picture::{
    Action, Area, Color, Dash, Face, Handle, Icon, Item, ItemId, Part, Picture, Point, Shade, Tone, font, marks,
};
use picture::{point, text};
use viewkit::{Input, font_size};

use super::digest::Service;
use super::frame::CONFIG_LINE;
use super::notes::Kind;
use super::participants::{Lane, Role, TRANSACTION_LOG};
use super::scope::clock;
use super::summary::name;
use super::{Diagram, controls};

fn is_down(input: &Input<'_>, node: &NodeId) -> bool {
    let (state, crashed) = (input.run().snapshot, ClientProcess::Crashed);
    match node {
        NodeId::Broker { id } => state.brokers.iter().any(|it| it.id == *id && it.state == BrokerState::Stopped),
        NodeId::Producer { name } => {
            state.producers.iter().rfind(|it| it.name == *name).is_some_and(|it| it.process == crashed)
        }
        NodeId::Consumer { name } => {
            state.consumers.iter().rfind(|it| it.name == *name).is_some_and(|it| it.process == crashed)
        }
        NodeId::Controller | NodeId::Admin => false,
    }
}

pub fn draw(picture: &mut Picture, diagram: &Diagram<'_>) {
    let (rows, now) = (diagram.frame.rows, diagram.placement.playhead());
    let future = Area::new(0.0, now, rows.width, rows.bottom() - now);
    if !diagram.is_finished() {
        picture.add(Item::new("future").with(Part::rect(future, 0.0).fill(Color::LANE)));
    }
    for (place, lane) in diagram.participants.lanes.iter().enumerate() {
        let x = diagram.frame.x(place, diagram.participants.lanes.len());
        for (nth, (top, bottom)) in lifetimes(diagram, lane).into_iter().enumerate() {
            let line = |from: f32, to: f32, tone: Tone| Part::line([point(x, from), point(x, to)], tone, 1.5);
            let middle = now.clamp(top, bottom);
            let (past, future) = (line(top, middle, Tone::Wire), line(middle, bottom, Tone::Wire).dash(Dash::Dotted));
            picture.add(Item::new(format!("life:{nth}:{}", lane.id())).with(past).with(future));
        }
        picture.add(heading(diagram, lane, x));
    }
}

/// Writes each config on a band across the lifelines that have it.
pub fn configs(picture: &mut Picture, diagram: &Diagram<'_>, configs: &[(String, usize, usize)]) {
    let frame = &diagram.frame;
    for (nth, (config, first, last)) in configs.iter().enumerate() {
        let [left, right] = [first, last].map(|lane| frame.x(*lane, diagram.participants.lanes.len()));
        let words = |at: Point| text(at, config).size(font_size::SMALL).middle().fit(frame.rows.width - 16.0);
        let width = words(point(0.0, 0.0)).width().max(right - left + 16.0) + 6.0;
        let x = ((left + right - width) / 2.0).min(frame.rows.right() - width - 3.0).max(3.0);
        let area = Area::new(x, frame.header.bottom() + 2.0 + CONFIG_LINE * nth as f32, width, CONFIG_LINE - 1.0);
        let band = Part::rect(area, 4.0).fill(Color::LANE);
        picture.add(Item::new(format!("config:{nth}")).with(band).with(words(area.center())).label(config));
    }
}

/// A figure's heading for a broker, which says what it is there for.
fn role(diagram: &Diagram<'_>, lane: &Lane, width: f32) -> Option<(String, String)> {
    let (NodeId::Broker { id }, true) = (&lane.node, diagram.frame.is_level) else { return None };
    let own = name(diagram.input, &lane.node);
    let fits = |words: &str, face| font::width(words, font_size::SMALL, face) <= width - 2.0;
    if lane.node == TRANSACTION_LOG {
        let topic = "__transaction_state";
        return Some(if fits(topic, Face::Sans) {
            (own, topic.to_owned())
        } else {
            ("Transaction".to_owned(), "log".to_owned())
        });
    }
    let kind = match lane.service {
        Service::Groups => "Group",
        Service::Transactions => "Transaction",
        Service::Main if lane.role == Role::Broker => {
            let last = diagram.input.run().last;
            let rack = last.brokers.iter().find(|it| it.id == *id)?.rack.as_ref()?;
            let mut partitions = last.topics.iter().filter(|it| !it.is_internal).flat_map(|it| &it.partitions);
            let leads = partitions.clone().any(|it| it.leader == Some(*id));
            let long = format!("{}, rack {rack}", if leads { "Leader" } else { "Follower" });
            let is_replica = partitions.any(|it| it.replicas.contains(id));
            return Some((own, if is_replica && fits(&long, Face::Sans) { long } else { format!("Rack {rack}") }));
        }
        Service::Lookups | Service::Main => {
            let (partition, _) = lane.only_partition()?;
            let leadership = diagram.participants.leadership(partition, *id);
            let has_followers = diagram.participants.lanes.iter().any(|it| it.role == Role::Follower);
            let long = format!("{leadership} of {partition}");
            return match fits(&long, Face::Sans) {
                true => Some((own, long)),
                false => (has_followers || leadership != "Leader").then(|| (own, leadership.to_owned())),
            };
        }
    };
    let title = format!("{kind} coordinator");
    let is_only = diagram.participants.lanes.iter().filter(|it| it.service == lane.service).count() == 1;
    Some(match fits(&title, Face::Bold) {
        true => (title, own),
        false if is_only => (kind.to_owned(), "coordinator".to_owned()),
        false => ("Coordinator".to_owned(), own),
    })
}

/// The stretches of a lifeline during which its process runs.
fn lifetimes(diagram: &Diagram<'_>, lane: &Lane) -> Vec<(f32, f32)> {
    let Diagram { frame, excerpt, placement, .. } = diagram;
    // The row of a level arrow is also that of its sender.
    let actor = |row: &super::excerpt::Row<'_>| {
        row.arrival.filter(|_| frame.is_level).map_or(row.lane, |it| excerpt.messages[it].lanes.0)
    };
    let own = || {
        excerpt
            .rows
            .iter()
            .enumerate()
            .skip(placement.first)
            .filter(|(_, row)| diagram.participants.lanes[actor(row)].node == lane.node)
    };
    let is_change = |kind: &Kind| matches!(kind, Kind::Crash | Kind::Stop | Kind::Start);
    let was_running = match own().find_map(|(_, row)| row.kind().filter(is_change)) {
        Some(kind) => kind != Kind::Start,
        None => !is_down(diagram.input, &lane.node),
    };
    let (mut since, mut stretches) = (was_running.then_some(frame.header.bottom() - 4.0), Vec::new());
    for (index, row) in own() {
        let Some(y) = placement.spot(index).map(|spot| spot.area.center().y) else { break };
        let sends = || excerpt.messages.iter().any(|message| message.sent.is_some_and(|(_, sent)| sent == index));
        match row.kind() {
            Some(Kind::Crash | Kind::Stop) => stretches.extend(since.take().map(|top| (top, y))),
            // A consumer that comes back under its name has no event that says so.
            kind if since.is_none() && (kind == Some(Kind::Start) || sends()) => since = Some(y),
            _ => {}
        }
    }
    stretches.extend(since.map(|top| (top, frame.rows.bottom() - 1.0)));
    stretches
}

/// The two lines of a heading, its color and its names.
fn describe(diagram: &Diagram<'_>, lane: &Lane) -> (String, String, Tone, Vec<String>) {
    let (run, own) = (diagram.input.run(), name(diagram.input, &lane.node));
    let client = |kind: &str, name: &str| vec![format!("{kind}:{}", name.replace(' ', "-"))];
    match &lane.node {
        NodeId::Producer { name } => {
            let detail = if own.to_lowercase().contains("producer") { name.as_ref() } else { "Producer" };
            let spec =
                run.starts.producer(name, run.last.moment).filter(|it| !it.configs.contains_key("transactional.id"));
            let is_idempotent = spec.is_some_and(|it| it.is_on(Key::Idempotence));
            let is_at_issue = diagram.participants.digest.as_ref().is_none_or(|it| it.interests.idempotence);
            let detail = if is_idempotent && is_at_issue { "Idempotent" } else { detail };
            (own.clone(), if detail == own { "" } else { detail }.to_owned(), Tone::Accent, client("producer", name))
        }
        NodeId::Consumer { name } => {
            let is_committed = run.last.consumers.iter().any(|it| it.name == *name && it.is_read_committed);
            let detail = if own.to_lowercase().contains("consumer") { "" } else { "Consumer" };
            let detail = if is_committed && own != "read_committed" { "read_committed" } else { detail };
            let tone = if diagram.participants.is_group { marks::member_tone(lane.nth) } else { Tone::Ink };
            (own, detail.to_owned(), tone, client("consumer", name))
        }
        NodeId::Broker { id } => {
            let mut names = vec![ItemId::Broker(*id).to_string()];
            names.extend(
                lane.partitions.iter().map(|(partition, _)| ItemId::Partition(partition.to_string()).to_string()),
            );
            let has_taken_over = lane.takeover.zip(run.past.last()).is_some_and(|(at, last)| at <= last.index);
            names.extend((lane.role == Role::Coordinator || has_taken_over).then(|| "coordinator".to_owned()));
            match (lane.only_partition(), lane.role) {
                _ if has_taken_over => {
                    let tone = lane.only_partition().map_or(Tone::Ink, |(_, key)| run.keys.of(key.as_deref()).tone);
                    let led = lane.only_partition().map(|(partition, _)| partition.to_string());
                    let title = if diagram.frame.is_narrow() { "Coordinator" } else { "New coordinator" };
                    (title.to_owned(), led.unwrap_or(own), tone, names)
                }
                (Some((partition, key)), _) => (partition.to_string(), own, run.keys.of(key.as_deref()).tone, names),
                (None, Role::Coordinator) => ("Coordinator".to_owned(), own, Tone::Ink, names),
                (None, Role::Leader) => (own, units::count(lane.partitions.len(), "partition"), Tone::Ink, names),
                (None, Role::Follower) => {
                    let is_held = run.snapshot.brokers.iter().any(|it| it.id == *id && it.fetches_held);
                    (own, if is_held { "Paused" } else { "Follower" }.to_owned(), Tone::Ink, names)
                }
                (None, _) => (own, String::new(), Tone::Ink, names),
            }
        }
        NodeId::Controller | NodeId::Admin => (own, String::new(), Tone::Ink, Vec::new()),
    }
}

fn heading(diagram: &Diagram<'_>, lane: &Lane, x: f32) -> Item {
    let frame = &diagram.frame;
    let (gap, size) = if frame.is_narrow() || frame.pitch(diagram.participants.lanes.len()) < 120.0 {
        (3.0, font_size::SMALL)
    } else {
        (10.0, font_size::BODY)
    };
    let width = (frame.pitch(diagram.participants.lanes.len()) - gap).min(170.0);
    let area = Area::new(x - width / 2.0, frame.header.bottom() - 37.0 - gap / 2.0, width, 35.0 + gap / 2.0);
    let (title, detail, tone, names) = describe(diagram, lane);
    let (title, detail) = role(diagram, lane, width).unwrap_or((title, detail));
    let size = if frame.is_level && font::width(&title, size, Face::Bold) > width { font_size::SMALL } else { size };
    let is_down = is_down(diagram.input, &lane.node);
    let body = match tone {
        _ if is_down => marks::tinted_card(area, Tone::Bad).stroke(Tone::Bad, 1.25).dash(Dash::Dashed),
        Tone::Ink => marks::card(area),
        tone => marks::tinted_card(area, tone),
    };
    let line = |y: f32, words: &str| text(area.center().offset(0.0, y), words).middle();
    let first = line(if detail.is_empty() { 0.0 } else { -7.5 }, &title).size(size).tone(if is_down {
        Tone::Bad
    } else {
        tone
    });
    let first = if font::width(&title, size, Face::Bold) <= width { first.bold() } else { first };
    let said = [title.as_str(), &detail, if is_down { "down" } else { "" }];
    let item = Item::new(format!("lane:{}", lane.id()))
        .with(body)
        .with(first.fit(width))
        .with(line(8.0, &detail).size(font_size::SMALL).dim().fit(width - 2.0))
        .label(said.into_iter().filter(|words| !words.is_empty()).collect::<Vec<_>>().join(", "));
    let item = names.into_iter().fold(item, |item, name| item.named(name, tone));
    if is_down { item.named("crash", Tone::Bad) } else { item }
}

/// A knob with an angle above and one below, which says that its line can be dragged.
pub fn grip(id: &str, at: Point, tone: Tone, handle: Handle) -> Item {
    let angle = |y: f32| Part::line([at.offset(-3.5, y), at.offset(0.0, y * 2.2), at.offset(3.5, y)], Tone::Panel, 1.5);
    let knob = Part::rect(Area::around(at, 20.0, 22.0), 7.0).fill(tone);
    Item::new(format!("grip:{id}"))
        .with(knob)
        .with(angle(-2.5))
        .with(angle(2.5))
        // The target is larger than the knob.
        .with(Part::rect(Area::around(at.offset(-3.0, 0.0), 32.0, 34.0), 0.0))
        .on_click(Action::Drag(handle))
        .floating()
}

pub fn playhead(picture: &mut Picture, diagram: &Diagram<'_>) {
    let Diagram { input, frame, participants, .. } = diagram;
    let (y, count, drag) = (diagram.placement.playhead(), participants.lanes.len(), Action::Drag(Handle::Playhead));
    let line = Part::line([point(1.0, y), point(frame.rows.right() - 1.0, y)], Tone::Ink, 1.5);
    // The line lies below the messages that cross it.
    if !diagram.is_finished() {
        picture.add(Item::new("playhead-line").with(line).on_click(drag.clone()));
    }
    picture.add(grip("playhead", point(frame.rows.right() - 13.0, y), Tone::Ink, Handle::Playhead));
    for (place, lane) in participants.lanes.iter().enumerate() {
        if lane.role == Role::AnyBroker || participants.place(&lane.node) != Some(place) {
            continue;
        }
        let Some((verb, action)) = controls::crash_or_restart(input, &lane.node) else { continue };
        let (icon, tone, words) = if verb == Verb::Crash {
            (Icon::Bolt, Tone::Bad, "Crash here")
        } else {
            (Icon::Restart, Tone::Accent, "Restart")
        };
        let (at, item) = (point(frame.x(place, count), y), Item::new(format!("bolt:{}", lane.node.in_commands())));
        let item = if place == 0 && !frame.is_narrow() && at.x - frame.gutter >= 90.0 {
            // Its words stand on the side that no arrow crosses.
            let pill = Part::rect(Area::around(at.offset(-39.0, 0.0), 102.0, 24.0), 12.0).fill(tone.shade(Shade::Wash));
            item.with(pill.stroke(tone.shade(Shade::Vivid), 1.25))
                .with(Part::icon(icon, at.offset(-2.0, 0.0), 13.0, tone))
                .with(text(at.offset(-47.0, 0.0), words).size(font_size::SMALL).bold().middle().tone(tone))
        } else {
            let disc = Part::circle(at, 11.0).fill(Tone::Panel).stroke(Tone::Wire, 1.0);
            item.with(disc).with(Part::icon(icon, at, 13.0, tone))
        };
        picture
            .add(item.label(format!("{} {} here", verb.label(), name(input, &lane.node))).on_click(action).floating());
    }
    if diagram.is_finished() {
        return;
    }
    let time = clock(input.now);
    let x = if frame.is_narrow() { frame.pitch(count) * (count.max(2) - 1) as f32 } else { frame.gutter / 2.0 };
    let area = Area::around(
        point(x, y),
        (marks::pill_width(&time, 12.0) - 4.0).min(if frame.is_narrow() { 60.0 } else { frame.gutter.min(72.0) }),
        22.0,
    );
    let pill = Item::new("playhead").with_all(marks::pill(area, &time, 12.0, Tone::Ink, true));
    picture.add(pill.named("playhead", Tone::Ink).label(format!("Playhead at {time}")).on_click(drag).floating());
}
