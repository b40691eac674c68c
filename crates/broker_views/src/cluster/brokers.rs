//! The frames of racks and the cards of brokers, with counts on a card that has no room for tiles.

use engine::event::LinkState;
use engine::snapshot::{BrokerSnapshot, BrokerState};
use engine::{NodeId, Snapshot};
use picture::{Area, Color, Dash, Face, Icon, Item, Part, Picture, Shade, Tone, font, text};
use viewkit::Offers;

use super::grid::split_card;
use super::layout::{Layout, MARKED_TILE};
use super::model::{Broker, Model, Replica, Role};

const LINE: f32 = 15.0;
/// A menu has a command for each other broker, so in a larger cluster it is made only once its broker is selected.
const MENUS_MAX: usize = 12;

/// What is wrong with a broker.
#[derive(Clone, Copy)]
struct Fault {
    word: &'static str,
    icon: Icon,
    tone: Tone,
}

fn fault(snapshot: &Snapshot, broker: &BrokerSnapshot) -> Option<Fault> {
    let node = NodeId::Broker { id: broker.id };
    let links = || snapshot.links.iter().filter(|link| link.from == node || link.to == node);
    let (word, icon, tone) = match broker.state {
        BrokerState::Stopped => ("down", Icon::Bolt, Tone::Bad),
        BrokerState::ShuttingDown => ("stopping", Icon::Clock, Tone::Warn),
        BrokerState::Paused => ("frozen", Icon::Pause, Tone::Bad),
        _ if actions::is_cut_off(snapshot, broker.id) => ("isolated", Icon::Cross, Tone::Bad),
        _ if broker.is_fenced => ("fenced", Icon::Lock, Tone::Bad),
        _ if links().any(|link| link.link == LinkState::Cut) => ("link cut", Icon::Cross, Tone::Warn),
        _ if links().next().is_some() => ("slow link", Icon::Clock, Tone::Warn),
        _ if broker.fetches_held => ("not fetching", Icon::Pause, Tone::Warn),
        BrokerState::Running => return None,
    };
    Some(Fault { word, icon, tone })
}

pub fn rack_id(name: Option<&str>) -> String {
    format!("rack:{}", name.unwrap_or_default())
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    let spacing = layout.grid.spacing;
    for ((name, count), frame) in model.racks.iter().zip(&layout.grid.frames) {
        let title = name.map_or("No rack".to_owned(), |name| format!("Rack {name}"));
        let row = frame.inset(spacing.padding + 3.0, 0.0).split_top(spacing.title, 0.0).0;
        let size = if row.height > 30.0 { 15.0 } else { 12.0 };
        let shown = font::first_that_fits(&[title.as_str(), name.unwrap_or("none")], size, Face::Bold, row.width);
        let body = Part::rect(*frame, spacing.padding + 6.0).fill(Color::LANE).stroke(Tone::Line, 1.0);
        let item = Item::new(rack_id(*name)).with(body).with(text(row.at(0.0, 0.53), shown).size(size).bold());
        picture
            .add(item.named(rack_id(*name), Tone::Ink).label(format!("{title}: {}", units::count(*count, "broker"))));
    }
    for (index, broker) in model.brokers.iter().enumerate() {
        let (item, rack) = (card(model, layout, index, broker), rack_id(broker.rack));
        picture.add(if layout.grid.frames.is_empty() { item.named(rack, Tone::Ink) } else { item.inside(rack) });
    }
}

fn card(model: &Model<'_>, layout: &Layout, index: usize, broker: &Broker<'_>) -> Item {
    let (snapshot, area, number) = (model.run.snapshot, layout.grid.cards[index], broker.state.id);
    let (fault, replicas) = (fault(snapshot, broker.state), model.replicas(broker));
    let (top, mut room) = split_card(area);
    let body = Part::rect(area, (area.height.min(area.width) / 6.0).min(12.0));
    let body = match fault {
        // A narrow card may have no room for an icon.
        Some(Fault { tone, .. }) if area.width < 48.0 => {
            body.fill(tone.shade(Shade::Tint)).stroke(tone, 1.5).dash(Dash::Dashed)
        }
        Some(Fault { tone: Tone::Bad, .. }) => {
            body.fill(Tone::Bad.shade(Shade::Wash)).stroke(Tone::Bad.shade(Shade::Strong), 1.0)
        }
        _ => body.fill(Tone::Panel).stroke(Tone::Wire, 1.0),
    };
    let id = format!("broker:{number}");
    let mut item = Item::new(&id).with(body).with_all(heading(top, number, fault)).selectable();
    if layout.tiles.is_none() {
        if replicas.iter().any(|replica| layout.tile(model, index, replica.key).is_some()) {
            room = room.split_bottom(MARKED_TILE.height, 3.0).1;
        }
        item = item.with_all(counts(room, &replicas));
        let partitions = replicas.iter().filter(|replica| replica.stands_for_partition());
        item.names.extend(partitions.map(|replica| (format!("partition:{}", model.name(replica.key)), Tone::Ink)));
    }
    if model.input.subject.may_adjust("commands") && (model.brokers.len() <= MENUS_MAX || model.is_marked(&id)) {
        item.menu = Offers::of(model.input, |state| actions::broker(state, broker.state.id)).menu();
    }
    let rack = broker.rack.map(|rack| format!(" in rack {rack}")).unwrap_or_default();
    let state = fault.map_or("running", |fault| fault.word);
    let led = replicas.iter().filter(|replica| replica.role == Role::Leader).count();
    let label = format!("Broker {number}{rack}: {state}, {}, leader of {led}", units::count(replicas.len(), "replica"));
    item.named(id, fault.map_or(Tone::Ink, |fault| fault.tone)).label(label)
}

/// The icon, the name and the fault, as far as they fit.
fn heading(row: Area, number: u32, fault: Option<Fault>) -> Vec<Part> {
    let size = if row.height >= 36.0 { 14.0 } else { 12.0 };
    let tone = fault.map_or(Tone::Ink, |fault| fault.tone);
    let names = [format!("Broker {number}"), number.to_string()];
    let indent = size * 2.0 - 9.0;
    let has_icon = row.width >= if fault.is_some() { indent + font::width(&names[1], size, Face::Bold) } else { 84.0 };
    let room = if has_icon { row.split_left(indent, 0.0).1 } else { row };
    // The widest name decides, so that all cards use the same form.
    let names = &names[usize::from(room.width < font::width("Broker 00", size, Face::Bold))..];
    let name = font::first_that_fits(names, size, Face::Bold, room.width);
    let name = if has_icon { text(room.at(0.0, 0.52), name) } else { text(room.at(0.5, 0.52), name).middle() };
    let name = name.size(size).bold().tone(tone);
    let word = fault.map(|fault| text(room.at(1.0, 0.52), fault.word).size(12.0).tone(tone).end());
    let word = word.filter(|word| has_icon && name.width() + word.width() <= room.width);
    let (icon, color) = fault.map_or((Icon::Server, Tone::Dim), |fault| (fault.icon, tone));
    let icon = has_icon.then(|| Part::icon(icon, row.at(0.0, 0.52).offset(size / 2.0, 0.0), size, color));
    icon.into_iter().chain([name.into()]).chain(word.map(Part::from)).collect()
}

/// A bar of the replicas by role, and as many lines of counts as fit, the most urgent first.
fn counts(room: Area, replicas: &[Replica<'_>]) -> Vec<Part> {
    let roles = [
        (Role::Offline, "offline", Tone::Bad, Tone::Bad.shade(Shade::Soft)),
        (Role::OutOfSync, "out of sync", Tone::Warn, Tone::Warn.shade(Shade::Vivid)),
        (Role::Leader, "leading", Tone::Ink, Tone::Series(0).into()),
        (Role::Follower, "following", Tone::Dim, Tone::Series(0).shade(Shade::Soft)),
        (Role::Adding, "being added", Tone::Dim, Tone::Wire.into()),
    ];
    let (bar, rest) = room.split_top((room.height / 5.0).clamp(4.0, 24.0), room.height / 20.0);
    let (mut parts, mut lines, mut x) = (Vec::new(), Vec::new(), bar.x);
    for (role, word, tone, fill) in roles {
        let count = replicas.iter().filter(|replica| replica.role == role).count();
        if count > 0 && room.holds(bar) {
            let width = bar.width * count as f32 / replicas.len() as f32;
            parts.push(Part::rect(Area { x, width, ..bar }, 2.0).fill(fill));
            lines.push((format!("{} {word}", units::grouped(count)), tone));
            x += width;
        }
    }
    let led = replicas.iter().filter(|replica| replica.role == Role::Leader);
    let records: u64 = led.map(|replica| replica.partition.record_count).sum();
    lines.extend((records > 0).then(|| (units::count(records, "record"), Tone::Dim)));
    let pitch = (rest.height / 4.0).clamp(LINE, 22.0);
    for (row, (line, tone)) in lines.into_iter().take((rest.height / pitch) as usize).enumerate() {
        let line = text(rest.at(0.0, 0.0).offset(0.0, (row as f32 + 0.5) * pitch), line).size(12.0).tone(tone);
        parts.extend((line.width() <= rest.width).then(|| line.into()));
    }
    parts
}
