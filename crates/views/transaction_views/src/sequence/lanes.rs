//! Draws the headings and lifelines (the participants' vertical lines) of the sequence diagram. Also draws the
//! playhead, a line at the current time with buttons that crash or restart a participant.

use config_keys::{Configured, Key};
use engine::NodeId;
use parts::client;

use moves::actions::Verb;
use picture::point;
use picture::{Action, Area, Color, Dash, Handle, Icon, Item, ItemId, Part, Picture, Point, Shade, Tone};
use viewkit::shapes::Pill;
use viewkit::{Find, Font};

use super::digest::Service;
use super::frame::{CONFIG_LINE, Frame};
use super::notes::Kind;
use super::participants::{Lane, Role, TRANSACTION_LOG};
use super::scope::clock;
use super::summary::name;
use super::{Diagram, controls};

pub fn draw(picture: &mut Picture, diagram: &Diagram<'_>) {
    let rows = diagram.frame.rows;
    let now = diagram.placement.playhead();
    let future = Area::new(0.0, now, rows.width, rows.bottom() - now);
    if !diagram.is_finished() {
        picture.add(Item::new("future").with(Part::rect(future, 0.0).fill(Color::LANE)));
    }
    for (place, lane) in diagram.participants.lanes.iter().enumerate() {
        let x = diagram.frame.x(place);
        for (nth, (top, bottom)) in lifetimes(diagram, lane).into_iter().enumerate() {
            let line = |from: f32, to: f32, tone: Tone| Part::line([point(x, from), point(x, to)], tone, 1.5);
            let middle = now.clamp(top, bottom);
            let past = line(top, middle, Tone::Wire);
            let future = line(middle, bottom, Tone::Wire).dash(Dash::Dotted);
            picture.add(Item::new(format!("life:{nth}:{}", lane.id())).with(past).with(future));
        }
        picture.add(heading(diagram, lane, x));
    }
    configs(picture, &diagram.frame);
}

/// Draws each config on a band across the lifelines that it applies to.
fn configs(picture: &mut Picture, frame: &Frame) {
    for (nth, (config, first, last)) in frame.configs.iter().enumerate() {
        let [left, right] = [first, last].map(|lane| frame.x(*lane));
        let words = |at: Point| Font::SMALL.text(at, config).middle().fit(frame.rows.width - 16.0);
        let width = words(point(0.0, 0.0)).width().max(right - left + 16.0) + 6.0;
        let x = ((left + right - width) / 2.0).min(frame.rows.right() - width - 3.0).max(3.0);
        let area = Area::new(x, frame.header.bottom() + 2.0 + CONFIG_LINE * nth as f32, width, CONFIG_LINE - 1.0);
        let band = Part::rect(area, 4.0).fill(Color::LANE);
        picture.add(Item::new(format!("config:{nth}")).with(band).with(words(area.center())).label(config));
    }
}

/// Returns alternative two-line titles that describe a broker's role. The first title that fits is drawn.
fn broker_titles(diagram: &Diagram<'_>, lane: &Lane, id: u32) -> Vec<[String; 2]> {
    let run = diagram.input.run();
    let own = &*name(diagram.input, &lane.node);
    let lanes = &diagram.participants.lanes;
    let titles = |all: &[[&str; 2]]| all.iter().map(|lines| lines.map(str::to_owned)).collect();
    let led = lane.only_partition().map(|(it, _)| (it, run.partition_name(&it.topic, it.partition)));
    let rack = run.last.brokers.iter().find(|it| it.id == id).and_then(|it| it.rack.as_ref());
    match (lane.role, led, rack) {
        _ if lane.node == TRANSACTION_LOG => titles(&[[own, "__transaction_state"], ["Transaction", "log"]]),
        (_, led, _) if lane.has_taken_over(run) => {
            let detail = led.as_ref().map_or(own, |(_, name)| name);
            titles(&[["New coordinator", detail], ["Coordinator", detail], ["Coordinator", own]])
        }
        (Role::Coordinator, ..) if lane.service == Service::Main => titles(&[["Coordinator", own]]),
        (Role::Coordinator, ..) => {
            let kind = if lane.service == Service::Groups { "Group" } else { "Transaction" };
            let is_only = lanes.iter().filter(|it| it.service == lane.service).count() == 1;
            let short = if is_only { [kind, "coordinator"] } else { ["Coordinator", own] };
            titles(&[[&format!("{kind} coordinator"), own], short])
        }
        (_, Some((partition, name)), _) => {
            let change = diagram.participants.change_of_leader(partition, id);
            let is_contrast = change.is_some() || lanes.iter().any(|it| it.role == Role::Follower);
            // If there are several leaders, use their partitions as titles.
            if !is_contrast && lanes.iter().filter(|it| it.role == Role::Leader).count() > 1 {
                return titles(&[[&name, own]]);
            }
            let role = change.unwrap_or("Leader");
            titles(&[[own, &format!("{role} of {name}")], if is_contrast { [own, role] } else { [&name, own] }])
        }
        (Role::Leader, ..) => titles(&[[own, &units::count(lane.partitions.len(), "partition")]]),
        (Role::Follower, ..) => {
            let is_held = run.snapshot.brokers.iter().any(|it| it.id == id && it.fetches_held);
            titles(&[[own, if is_held { "Paused" } else { "Follower" }]])
        }
        (.., Some(rack)) => {
            let mut partitions = run.last.user_topics().flat_map(|it| &it.partitions);
            let role = if partitions.clone().any(|it| it.leader == Some(id)) { "Leader" } else { "Follower" };
            let long = format!("{role}, rack {rack}");
            let short = format!("Rack {rack}");
            titles(&[[own, if partitions.any(|it| it.replicas.contains(&id)) { &long } else { &short }], [own, &short]])
        }
        _ => titles(&[[own, ""]]),
    }
}

/// Returns the vertical ranges of a lifeline during which its process is running.
fn lifetimes(diagram: &Diagram<'_>, lane: &Lane) -> Vec<(f32, f32)> {
    let Diagram { frame, excerpt, placement, .. } = diagram;
    // A row with an arrow belongs to the lifeline that sends the message.
    let actor = |row: &super::excerpt::Row<'_>| row.message.map_or(row.lane, |it| excerpt.messages[it].lanes.0);
    let rows = excerpt.rows.iter().enumerate().skip(placement.first);
    let own = || rows.clone().filter(|(_, row)| diagram.participants.lanes[actor(row)].node == lane.node);
    let is_change = |kind: &Kind| matches!(kind, Kind::Crash | Kind::Stop | Kind::Start);
    let was_running = match own().find_map(|(_, row)| row.kind().filter(is_change)) {
        Some(kind) => kind != Kind::Start,
        None => !controls::is_down(diagram.input, &lane.node),
    };
    let mut since = was_running.then_some(frame.header.bottom() - 4.0);
    let mut stretches = Vec::new();
    for (index, row) in own() {
        let Some(y) = placement.spot(index).map(|spot| spot.area.center().y) else { break };
        let sends = || row.message.is_some_and(|it| excerpt.messages[it].view.sent >= row.moment);
        match row.kind() {
            Some(Kind::Crash | Kind::Stop) => stretches.extend(since.take().map(|top| (top, y))),
            // A restarted consumer emits no start event, so treat its first request as the start.
            kind if since.is_none() && (kind == Some(Kind::Start) || sends()) => since = Some(y),
            _ => {}
        }
    }
    stretches.extend(since.map(|top| (top, frame.rows.bottom() - 1.0)));
    stretches
}

/// Returns a heading's alternative titles, its color, and the names by which lesson text can refer to it.
fn describe(diagram: &Diagram<'_>, lane: &Lane) -> (Vec<[String; 2]>, Tone, Vec<String>) {
    let run = diagram.input.run();
    let own = name(diagram.input, &lane.node);
    let client = |kind: &str, name: &str| vec![format!("{kind}:{}", name.replace(' ', "-"))];
    match &lane.node {
        NodeId::Producer { name } => {
            let detail = if own.to_lowercase().contains("producer") { name.as_ref() } else { "Producer" };

            // The subtitle says "Idempotent" if the diagram shows idempotence, unless transactions already imply it.
            let spec = run.starts.producer(name, run.last.moment);
            let spec = spec.filter(|it| !it.configs.contains_key("transactional.id"));
            let is_idempotent = spec.is_some_and(|it| it.is_on(Key::Idempotence));
            let is_at_issue = diagram.participants.digest.interests.idempotence;
            let detail = if is_idempotent && is_at_issue { "Idempotent" } else { detail };
            let detail = if detail == own { "" } else { detail };
            (vec![[own, detail.to_owned()]], Tone::Ink, client("producer", name))
        }
        NodeId::Consumer { name } => {
            // The subtitle adds the isolation level or the kind of client, unless the title already says it.
            let is_committed = run.last.consumers.iter().any(|it| it.name == *name && it.is_read_committed);
            let detail = if own.to_lowercase().contains("consumer") { "" } else { "Consumer" };
            let detail = if is_committed && own != "read_committed" { "read_committed" } else { detail };
            let tone = if diagram.participants.is_group { diagram.input.consumer_tones().of(name) } else { Tone::Ink };
            (vec![[own, detail.to_owned()]], tone, client("consumer", name))
        }
        NodeId::Broker { id } => {
            // Lessons can refer to a broker by its id, by a partition that it leads, or as the coordinator.
            let mut names = vec![ItemId::Broker(*id).to_string()];
            names.extend(lane.partitions.iter().map(|(it, _)| ItemId::Partition(it.to_string()).to_string()));
            if lane.role == Role::Coordinator || lane.has_taken_over(run) {
                names.push("coordinator".to_owned());
            }
            (broker_titles(diagram, lane, *id), Tone::Ink, names)
        }
        NodeId::Controller | NodeId::Admin => (vec![[own, String::new()]], Tone::Ink, Vec::new()),
    }
}

fn heading(diagram: &Diagram<'_>, lane: &Lane, x: f32) -> Item {
    let frame = &diagram.frame;
    let (titles, tone, names) = describe(diagram, lane);

    // Size the box for the first title, within the width of the lane.
    let is_tight = frame.is_narrow() || frame.pitch() < 120.0;
    let gap = if is_tight { 3.0 } else { 10.0 };
    let need = |[title, detail]: &[String; 2]| Font::SMALL_BOLD.width(title).max(Font::SMALL.width(detail)) + 2.0;
    let width = (frame.pitch() - gap).min(need(&titles[0]).max(170.0));
    let area = Area::new(x - width / 2.0, frame.header.bottom() - 37.0 - gap / 2.0, width, 35.0 + gap / 2.0);

    // Use the first title that fits, in the largest font that fits.
    let [title, detail] = titles.iter().find(|it| need(it) <= width).unwrap_or(&titles[titles.len() - 1]);
    let mut fonts = [Font::BODY_BOLD, Font::SMALL_BOLD].into_iter().skip(usize::from(is_tight));
    let font = fonts.find(|font| font.width(title) <= width).unwrap_or(Font::SMALL);

    // A client is round and a broker is a frame. One that is down is dashed and red.
    let is_down = controls::is_down(diagram.input, &lane.node);
    let is_client = matches!(lane.node, NodeId::Producer { .. } | NodeId::Consumer { .. });
    let outline = Part::rect(area, if is_client { area.height / 2.0 } else { 10.0 });
    let body = match tone {
        _ if is_down => outline.fill(Tone::Bad.shade(Shade::Wash)).stroke(Tone::Bad, 1.25).dash(Dash::Dashed),
        Tone::Ink => outline.fill(Tone::Panel).stroke(Tone::Wire, 1.25),
        tone => outline.fill(tone.shade(Shade::Wash)).stroke(tone.shade(Shade::Soft), 1.25),
    };

    // Its avatar or its icon stands before the text, if that leaves the text its room.
    let words = font.width(title).max(Font::SMALL.width(detail));
    let (sign, rest) = area.split_left(area.height - 4.0, 0.0);
    let has_sign = words + 8.0 <= rest.width;
    let at = sign.center().offset(2.0, 0.0);
    let sign = match &lane.node {
        NodeId::Producer { name } | NodeId::Consumer { name } if has_sign => avatar(diagram, name, at, is_down),
        NodeId::Broker { .. } if has_sign => vec![Part::icon(Icon::Server, at, 15.0, Tone::Dim)],
        _ => Vec::new(),
    };
    let area = if sign.is_empty() { area } else { rest.split_right(6.0, 0.0).1 };

    // Add both lines of text. A title without a subtitle is centered vertically.
    let first = font.fit(area.center().offset(0.0, if detail.is_empty() { 0.0 } else { -7.5 }), &[title], width);
    let said = [title.as_str(), detail, if is_down { "down" } else { "" }];
    let item = Item::new(format!("lane:{}", lane.id()))
        .with(body)
        .with_all(sign)
        .with(first.middle().tone(if is_down { Tone::Bad } else { tone }))
        .with(Font::SMALL.fit(area.center().offset(0.0, 8.0), &[detail], width).middle().dim())
        .label(said.into_iter().filter(|words| !words.is_empty()).collect::<Vec<_>>().join(", "));
    let item = names.into_iter().fold(item, |item, name| item.named(name, tone));
    if is_down { item.named("crash", Tone::Bad) } else { item }
}

fn avatar(diagram: &Diagram<'_>, name: &str, center: Point, is_down: bool) -> Vec<Part> {
    let face = diagram.input.subject.faces(&[name]).remove(0);
    client::avatar(&face, center, 13.0, if is_down { client::State::Crashed } else { client::State::Running }, None)
}

/// Draws a drag handle with up and down chevrons.
pub fn grip(id: &str, at: Point, tone: Tone, handle: Handle) -> Item {
    let angle = |y: f32| Part::line([at.offset(-3.5, y), at.offset(0.0, y * 2.2), at.offset(3.5, y)], Tone::Panel, 1.5);
    let knob = Part::rect(Area::around(at, 20.0, 22.0), 7.0).fill(tone);
    Item::new(format!("grip:{id}"))
        .with(knob)
        .with(angle(-2.5))
        .with(angle(2.5))
        // The touch target is larger than the visible handle.
        .with(Part::rect(Area::around(at.offset(-3.0, 0.0), 32.0, 34.0), 0.0))
        .on_click(Action::Drag(handle))
        .floating()
}

pub fn playhead(picture: &mut Picture, diagram: &Diagram<'_>) {
    let Diagram { input, frame, participants, .. } = diagram;
    let y = diagram.placement.playhead();
    let count = participants.lanes.len();
    let drag = Action::Drag(Handle::Playhead);
    let handle = grip("playhead", point(frame.rows.right() - 13.0, y), Tone::Ink, Handle::Playhead);

    // A finished run has only the handle, with which the user can go back.
    if diagram.is_finished() {
        return picture.add(handle);
    }

    // The line is drawn behind the messages that cross it.
    let line = Part::line([point(1.0, y), point(frame.rows.right() - 1.0, y)], Tone::Ink, 1.5);
    picture.add(Item::new("playhead-line").with(line).on_click(drag.clone()));
    picture.add(handle);

    // Each process gets one button to crash or restart it, even if it has several lifelines.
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
        let at = point(frame.x(place), y);
        let item = Item::new(format!("bolt:{}", lane.node.in_commands()));
        let item = if place == 0 && !frame.is_narrow() && at.x - frame.gutter >= 90.0 {
            // Put the label on the side that no arrow crosses.
            let pill = Part::rect(Area::around(at.offset(-39.0, 0.0), 102.0, 24.0), 12.0).fill(tone.shade(Shade::Wash));
            item.with(pill.stroke(tone.shade(Shade::Vivid), 1.25))
                .with(Part::icon(icon, at.offset(-2.0, 0.0), 13.0, tone))
                .with(Font::SMALL_BOLD.text(at.offset(-47.0, 0.0), words).middle().tone(tone))
        } else {
            let disc = Part::circle(at, 11.0).fill(Tone::Panel).stroke(Tone::Wire, 1.0);
            item.with(disc).with(Part::icon(icon, at, 13.0, tone))
        };
        picture
            .add(item.label(format!("{} {} here", verb.label(), name(input, &lane.node))).on_click(action).floating());
    }

    // Label the playhead with the current time.
    let time = clock(input.now);
    let x = if frame.is_narrow() { frame.pitch() * (count.max(2) - 1) as f32 } else { frame.gutter / 2.0 };
    let pill = Pill::near(x, Area::around(point(x, y), 60.0, 22.0), &[&time]);
    let pill = Item::new("playhead").with_all(pill.solid(Tone::Ink));
    picture.add(pill.named("playhead", Tone::Ink).label(format!("Playhead at {time}")).on_click(drag).floating());
}
