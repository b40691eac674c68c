//! Draws the racks and the frames of the brokers. A broker without room for tags counts its replicas.

use crate::buttons::ICON_WIDTH;
use engine::NodeId;
use engine::event::LinkState;
use engine::snapshot::{BrokerSnapshot, BrokerState};
use messages::{msg, tr, trn};
use moves::actions;
use moves::actions::Verb;
use parts::Status;
use parts::frame::{self, Frame};
use picture::{Area, Color, Dash, Icon, Item, ItemId, Part, Picture, Shade, Tone};
use viewkit::{Font, Offers, font_size, gap};

use super::layout::{Layout, MARKED_TILE};
use super::model::{Broker, Model, Replica, Role};
use super::tiling::Detail;
use crate::buttons::{self, Choice, KILL};

const LINE: f32 = 15.0;
/// A narrower broker has no room for an icon or a note.
const WORDS_FROM: f32 = 56.0;
/// The maximum number of brokers for which every broker's menu is built in advance. Each menu lists all other brokers,
/// so in a larger cluster only the selected or highlighted brokers get a menu.
const MENUS_MAX: usize = 12;

const FAIL: [Choice; 2] = [
    (Verb::FailRack, msg!("Fail rack" as "button"), Icon::Bolt),
    (Verb::RestoreRack, msg!("Restore" as "action"), Icon::Restart),
];

/// What is wrong with a broker.
#[derive(Clone, Copy)]
struct Fault {
    word: &'static str,
    icon: Icon,
    tone: Tone,
}

/// Returns a broker's faults, most severe first.
fn faults(model: &Model<'_>, broker: &BrokerSnapshot) -> Vec<Fault> {
    let snapshot = model.run.snapshot;
    let node = NodeId::Broker { id: broker.id };
    // A cut link to an isolated broker is shown as a fault of the isolated broker only.
    let is_isolated_peer =
        |end: &NodeId| matches!(end, NodeId::Broker { id } if *id != broker.id && actions::is_cut_off(snapshot, *id));
    let own = snapshot.links.iter().filter(|link| link.from == node || link.to == node);
    let mut links = own.filter(|link| !is_isolated_peer(&link.from) && !is_isolated_peer(&link.to));
    let is_isolated = actions::is_cut_off(snapshot, broker.id);
    let is_cut = links.clone().any(|link| link.link == LinkState::Cut);
    let is_running = broker.state == BrokerState::Running;
    let fault = |word, icon, tone| Fault { word, icon, tone };
    let all = [
        (broker.state == BrokerState::Stopped, fault(tr!("down"), Icon::Bolt, Tone::Bad)),
        (broker.state == BrokerState::ShuttingDown, fault(tr!("stopping"), Icon::Clock, Tone::Warn)),
        (broker.state == BrokerState::Paused, fault(tr!("frozen"), Icon::Pause, Tone::Bad)),
        (is_isolated, fault(tr!("isolated"), Icon::Cross, Tone::Bad)),
        (is_running && broker.is_fenced, fault(tr!("fenced" as "broker"), Icon::Lock, Tone::Bad)),
        (
            is_running && !is_cut && model.session(broker.id).is_some(),
            fault(tr!("starting"), Icon::Restart, Tone::Warn),
        ),
        (is_cut && !is_isolated, fault(tr!("link cut"), Icon::Cross, Tone::Warn)),
        (!is_cut && links.next().is_some(), fault(tr!("slow link"), Icon::Clock, Tone::Warn)),
        (is_running && broker.fetches_held, fault(tr!("not fetching"), Icon::Pause, Tone::Warn)),
    ];
    all.into_iter().filter_map(|(applies, fault)| applies.then_some(fault)).collect()
}

/// Places a button at the right of a heading, or an icon if the button does not fit. Returns the remaining area.
fn place_button(
    picture: &mut Picture,
    offers: &Offers,
    names: (&str, &str),
    (choices, width): (&[Choice], f32),
    row: Area,
) -> Area {
    let (area, rest) = row.split_right(if row.width >= width + 76.0 { width } else { ICON_WIDTH }, gap::TIGHT);
    let area = Area::around(area.center(), area.width, (row.height - 2.0).min(26.0));

    let button = buttons::fitted(offers, names, choices, area).filter(|_| rest.width >= 30.0);
    let left = if button.is_some() { rest } else { row };
    picture.controls.extend(button);
    left
}

pub fn rack_id(name: Option<&str>) -> String {
    ItemId::rack(name.unwrap_or_default()).to_string()
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    for (rack, frame) in model.racks.iter().zip(&layout.frames) {
        draw_frame(picture, model, layout, *rack, *frame);
    }
    for (index, broker) in model.brokers.iter().enumerate() {
        draw_card(picture, model, layout, index, broker);
    }
}

/// Returns the left indent of a card's title, which leaves space for the lines from the producers.
fn indent(layout: &Layout) -> f32 {
    let margin = layout.plan.tiling.margin;
    if layout.plan.above.is_empty() || margin <= 10.0 { margin.min(layout.cards[0].width * 0.05) } else { margin - 4.0 }
}

fn draw_frame(picture: &mut Picture, model: &Model<'_>, layout: &Layout, rack: (Option<&str>, usize), frame: Area) {
    let (name, count) = rack;
    let padding = layout.plan.grid.padding;
    let row = frame.inset(padding, 0.0).split_top(layout.title, 0.0).0.split_left(indent(layout), 0.0).1;
    let body = Part::rect(frame, padding + 16.0).fill(Color::LANE);

    // A zone that comes only from a label is not a `broker.rack`, so it has no rack commands.
    let is_configured = model.brokers.iter().any(|broker| broker.state.rack.as_deref() == name);
    let known = if is_configured { name } else { None };
    let id = rack_id(name);
    let title = known.map_or(name.unwrap_or(tr!("No rack")).to_owned(), |rack| tr!("Rack {rack}"));
    let offers = Offers::of(model.input, |state| known.map(|name| actions::rack(state, name)).unwrap_or_default());
    let row = place_button(picture, &offers, (&id, &title), (&FAIL, 76.0), row);
    let font = Font::bold(if row.height > 30.0 && row.width > 120.0 { font_size::HEADING } else { font_size::SMALL });
    let item = Item::new(&id).with(body).with(font.left(row, &[title.as_str(), name.unwrap_or(tr!("none" as "rack"))]));
    let label = trn!(count, "{title}: {count} broker", "{title}: {count} brokers");
    picture.add(offers.attach(item).named(id, Tone::Ink).label(label));
}

fn draw_card(picture: &mut Picture, model: &Model<'_>, layout: &Layout, index: usize, broker: &Broker<'_>) {
    let area = layout.cards[index];
    let number = broker.state.id;
    let faults = faults(model, broker.state);
    let replicas = model.replicas(broker);
    let fault = faults.first().copied();
    let left = indent(layout);
    let row = Area::new(area.x + left, area.y, area.width - left - left.min(7.0), layout.heading);

    // The button is placed first, because the name and the fault label get the remaining space.
    let id = ItemId::Broker(number).to_string();
    let has_offers = model.brokers.len() <= MENUS_MAX || model.attention.rank(&ItemId::Broker(number)).is_some();
    let offers = Offers::of(model.input, |state| if has_offers { actions::broker(state, number) } else { Vec::new() });
    let top = place_button(picture, &offers, (&id, &tr!("Broker {broker}", broker = number)), (&KILL, 52.0), row);
    let mut item = offers.attach(Item::new(&id)).with_all(frame(model, number, fault, area, top)).selectable();

    // Further faults get small icons on the top edge.
    if area.width >= 72.0 {
        for (nth, other) in faults.iter().enumerate().skip(1) {
            let at = area.at(0.0, 0.0).offset(nth as f32 * 13.0, 2.0);
            item = item.with(Part::circle(at, 5.0).fill(other.tone)).with(Part::icon(other.icon, at, 7.0, Tone::Panel));
        }
    }

    // Without tiles, the card counts its replicas and takes over the names of their partitions.
    if layout.plan.tiling.detail >= Detail::Counts {
        let mut room = layout.slot(index, 0);
        if replicas.iter().any(|replica| layout.tile(model, index, replica.key).is_some()) {
            room = room.split_bottom(MARKED_TILE.height, 3.0).1;
        }
        item = item.with_all(counts(room, &replicas));
        let partitions = replicas.iter().filter(|replica| replica.stands_for_partition());
        item.names
            .extend(partitions.map(|replica| (ItemId::Partition(model.name(replica.key)).to_string(), Tone::Ink)));
    }

    // The accessible label lists every fault, including those that did not fit.
    let title = match broker.rack {
        Some(rack) => tr!("Broker {broker} in rack {rack}", broker = number),
        None => tr!("Broker {broker}", broker = number),
    };
    let state = fault.map_or(tr!("running").to_owned(), |_| messages::list(faults.iter().map(|fault| fault.word)));
    let led = replicas.iter().filter(|replica| replica.role == Role::Leader).count();
    let label = trn!(
        count = replicas.len(),
        "{title}: {state}, {count} replica, leader of {led}",
        "{title}: {state}, {count} replicas, leader of {led}"
    );
    let item = item.named(id, fault.map_or(Tone::Ink, |it| it.tone)).label(label);

    // If the rack has no frame, its name refers to the cards of its brokers.
    let rack = rack_id(broker.rack);
    let is_in_rack = layout.plan.has_frames;
    picture.add(if is_in_rack { item.inside(rack) } else { item.named(rack, Tone::Ink) });
}

/// A broker's outline and title, with its most severe fault.
fn frame(model: &Model<'_>, number: u32, fault: Option<Fault>, area: Area, line: Area) -> Vec<Part> {
    let has_words = line.width >= WORDS_FROM;
    let is_down = fault.is_some_and(|fault| fault.tone == Tone::Bad);
    let frame = Frame {
        title: model.input.subject.broker_titles(number).into(),
        note: fault.map(|fault| Status::new(fault.word, fault.tone)),
        icon: has_words.then_some(fault.map_or(Icon::Server, |fault| fault.icon)),
        state: if is_down { frame::State::Down } else { frame::State::Plain },
    };
    let (mut parts, _) = frame.parts(area, line);
    if let Some(fault) = fault.filter(|_| !has_words) {
        parts[0] = parts[0].clone().stroke(fault.tone, 1.5).dash(Dash::Dashed);
    }
    parts
}

/// Draws a bar that is divided by replica role. Also draws the replica count of each role, most severe first.
fn counts(room: Area, replicas: &[Replica<'_>]) -> Vec<Part> {
    let roles = [
        (Role::Offline, Tone::Bad, Tone::Bad.shade(Shade::Soft)),
        (Role::OutOfSync, Tone::Warn, Tone::Warn.shade(Shade::Vivid)),
        (Role::Leader, Tone::Ink, Tone::Ink.into()),
        (Role::Follower, Tone::Dim, Tone::Wire.into()),
        (Role::Adding, Tone::Accent, Tone::Accent.shade(Shade::Soft)),
    ];

    // Each role that occurs gets its share of the bar and a line of text.
    let (bar, rest) = room.split_top((room.height / 5.0).clamp(4.0, 24.0), room.height / 20.0);
    let mut parts = Vec::new();
    let mut lines = Vec::new();
    let mut x = bar.x;
    for (role, tone, fill) in roles {
        let count = replicas.iter().filter(|replica| replica.role == role).count();
        if count > 0 && room.holds(bar) {
            let width = bar.width * count as f32 / replicas.len() as f32;
            parts.push(Part::rect(Area { x, width, ..bar }, 2.0).fill(fill));
            lines.push((count_in_role(count, role), tone));
            x += width;
        }
    }

    // Only leaders are counted, so that a record is not counted once per replica.
    let led = replicas.iter().filter(|replica| replica.role == Role::Leader);
    let records: u64 = led.map(|replica| replica.partition.record_count).sum();
    lines.extend((records > 0).then(|| (trn!(records, "{records} record", "{records} records"), Tone::Dim)));

    // Lines that do not fit below the bar are omitted.
    let pitch = (rest.height / 4.0).clamp(LINE, 22.0);
    for (row, (line, tone)) in lines.into_iter().take((rest.height / pitch) as usize).enumerate() {
        let line = Font::SMALL.text(rest.at(0.0, 0.0).offset(0.0, (row as f32 + 0.5) * pitch), line).tone(tone);
        parts.extend((line.width() <= rest.width).then(|| line.into()));
    }
    parts
}

fn count_in_role(count: usize, role: Role) -> String {
    let count = messages::grouped(count);
    match role {
        Role::Offline => tr!("{count} offline"),
        Role::OutOfSync => tr!("{count} out of sync"),
        Role::Leader => tr!("{count} leading"),
        Role::Follower => tr!("{count} following"),
        Role::Adding => tr!("{count} being added"),
    }
}
