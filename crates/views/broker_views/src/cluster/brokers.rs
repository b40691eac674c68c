//! The frames of racks and the cards of brokers, with counts on a card that has no room for tiles.

use engine::NodeId;
use engine::event::LinkState;
use engine::snapshot::{BrokerSnapshot, BrokerState};
use moves::actions;
use moves::actions::Verb;
use picture::{Area, Color, Dash, Face, Icon, Item, ItemId, Part, Picture, Shade, Tone, font, text};
use viewkit::{Offers, font_size, gap};

use super::diagram::HEADING;
use super::grid::split_card;
use super::layout::{Layout, MARKED_TILE};
use super::model::{Broker, Model, Replica, Role};
use crate::buttons::{self, Choice, ICON_WIDTH, KILL};

const LINE: f32 = 15.0;
/// A menu has a command for each other broker, so in a larger cluster it is made only once its broker is selected.
const MENUS_MAX: usize = 12;

const FAIL: [Choice; 2] = [(Verb::FailRack, "Fail rack", Icon::Bolt), (Verb::RestoreRack, "Restore", Icon::Restart)];

/// What is wrong with a broker.
#[derive(Clone, Copy)]
pub struct Fault {
    pub word: &'static str,
    icon: Icon,
    tone: Tone,
}

/// The worst first.
pub fn faults(model: &Model<'_>, broker: &BrokerSnapshot) -> Vec<Fault> {
    let (snapshot, node) = (model.run.snapshot, NodeId::Broker { id: broker.id });
    // The cut links of an isolated broker are no fault of its peers.
    let is_isolated_peer =
        |end: &NodeId| matches!(end, NodeId::Broker { id } if *id != broker.id && actions::is_cut_off(snapshot, *id));
    let own = snapshot.links.iter().filter(|link| link.from == node || link.to == node);
    let own: Vec<_> =
        own.filter(|link| !(model.is_still && [&link.from, &link.to].into_iter().any(is_isolated_peer))).collect();
    let links = || own.iter();
    let (is_isolated, is_cut) =
        (actions::is_cut_off(snapshot, broker.id), links().any(|link| link.link == LinkState::Cut));
    let is_running = broker.state == BrokerState::Running;
    let all = [
        (broker.state == BrokerState::Stopped, "down", Icon::Bolt, Tone::Bad),
        (broker.state == BrokerState::ShuttingDown, "stopping", Icon::Clock, Tone::Warn),
        (broker.state == BrokerState::Paused, "frozen", Icon::Pause, Tone::Bad),
        (is_isolated, "isolated", Icon::Cross, Tone::Bad),
        (is_running && broker.is_fenced, "fenced", Icon::Lock, Tone::Bad),
        (is_running && !is_cut && model.session(broker.id).is_some(), "starting", Icon::Restart, Tone::Warn),
        (is_cut && !is_isolated, "link cut", Icon::Cross, Tone::Warn),
        (!is_cut && links().next().is_some(), "slow link", Icon::Clock, Tone::Warn),
        (is_running && broker.fetches_held, "not fetching", Icon::Pause, Tone::Warn),
    ];
    all.into_iter().filter(|(applies, ..)| *applies).map(|(_, word, icon, tone)| Fault { word, icon, tone }).collect()
}

/// Puts a button of this width at the right end of a heading, or an icon if that is all that fits. Returns what is
/// left.
fn place_button(
    picture: &mut Picture,
    offers: &Offers,
    names: (&str, &str),
    (choices, width): (&[Choice], f32),
    row: Area,
) -> Area {
    let (area, rest) = row.split_right(if row.width >= width + 76.0 { width } else { ICON_WIDTH }, gap::TIGHT);
    let area = Area::around(area.center(), area.width, (row.height - 2.0).min(26.0));
    let button = buttons::first_of(offers, names, choices, area).filter(|_| rest.width >= 30.0);
    let left = if button.is_some() { rest } else { row };
    picture.controls.extend(button);
    left
}

/// Under each broker that has stopped sending heartbeats.
pub fn draw_countdowns(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    for (broker, wait) in model.sessions.iter().filter(|_| layout.has_countdown_tabs() && model.input.shows_future) {
        let Some(card) = model.broker_index(*broker).map(|index| layout.grid.cards[index]) else { continue };
        let tab = Area::around(card.at(0.5, 1.0).offset(0.0, 9.0), (card.width - 6.0).min(290.0), 26.0);
        let (id, what) = (format!("session:{broker}"), format!("Broker {broker} is fenced"));
        picture.add(
            Item::new(&id).with(Part::rect(tab, 8.0).fill(Tone::Panel).stroke(Tone::Warn.shade(Shade::Soft), 1.0)),
        );
        wait.countdown(&id, &[&what, "Fenced"]).draw(picture, model.input, tab.inset(5.0, 1.0));
    }
}

pub fn rack_id(name: Option<&str>) -> String {
    ItemId::rack(name.unwrap_or_default()).to_string()
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    let spacing = layout.grid.spacing;
    // Titles keep clear of the wires that come down the left margin of each card.
    let has_producers = layout.wired.iter().any(|index| model.clients[*index].is_producer());
    let margin = layout.diagram.as_ref().filter(|_| has_producers).map(|diagram| diagram.margin - 6.0);
    let title_row = |frame: Area| {
        let row = frame.inset(spacing.padding + 3.0, 0.0).split_top(spacing.title, 0.0).0;
        margin.map_or(row, |margin| Area { x: row.x + margin, width: layout.grid.cards[0].width - margin, ..row })
    };
    let edge = if layout.diagram.is_some() && model.rack_count() > 0 { Tone::Faint } else { Tone::Line };
    let frame_body = |frame: Area| Part::rect(frame, spacing.padding + 6.0).fill(Color::LANE).stroke(edge, 1.0);
    if let Some(diagram) = layout.diagram.as_ref().filter(|diagram| diagram.is_framed) {
        let row = title_row(diagram.brokers);
        let title = font::first_that_fits(&["Kafka cluster", "Cluster"], font_size::SMALL, Face::Bold, row.width);
        let title = text(row.at(0.0, 0.53), title).size(font_size::SMALL).bold().dim();
        picture.add(Item::new("cluster-frame").with(frame_body(diagram.brokers)).with(title));
    }
    for ((name, count), frame) in model.racks.iter().zip(&layout.grid.frames) {
        let rack = name.filter(|_| model.brokers.iter().any(|broker| broker.state.rack.as_deref() == *name));
        let title = rack.map_or(name.unwrap_or("No rack").to_owned(), |name| format!("Rack {name}"));
        let row = title_row(*frame);
        let offers = Offers::of(model.input, |state| rack.map(|name| actions::rack(state, name)).unwrap_or_default());
        let row = place_button(picture, &offers, (&rack_id(*name), &title), (&FAIL, 76.0), row);
        let size = if row.height > 30.0 { font_size::HEADING } else { font_size::SMALL };
        let shown = font::first_that_fits(&[title.as_str(), name.unwrap_or("none")], size, Face::Bold, row.width);
        let body = frame_body(*frame);
        let item = Item::new(rack_id(*name)).with(body).with(text(row.at(0.0, 0.53), shown).size(size).bold());
        picture.add(
            offers
                .attach(item)
                .named(rack_id(*name), Tone::Ink)
                .label(format!("{title}: {}", units::count(*count, "broker"))),
        );
    }
    for (index, broker) in model.brokers.iter().enumerate() {
        let (item, rack) = (card(picture, model, layout, index, broker), rack_id(broker.rack));
        picture.add(if layout.grid.frames.is_empty() { item.named(rack, Tone::Ink) } else { item.inside(rack) });
        if let Some(tag) = fault_tag(layout, index, faults(model, broker.state).first().copied()) {
            picture.add(Item::new(format!("fault:{}", broker.state.id)).with_all(tag));
        }
    }
}

fn card(picture: &mut Picture, model: &Model<'_>, layout: &Layout, index: usize, broker: &Broker<'_>) -> Item {
    let (area, number) = (layout.grid.cards[index], broker.state.id);
    let (faults, replicas) = (faults(model, broker.state), model.replicas(broker));
    let fault = faults.first().copied();
    let (mut top, mut room) = split_card(area);
    let has_tag = fault_tag(layout, index, fault).is_some();
    if let Some(diagram) = &layout.diagram {
        let has_long_word = !has_tag && fault.is_some_and(|fault| fault.icon != Icon::Bolt);
        let height = if area.width >= 150.0 && !has_long_word { HEADING } else { HEADING - 2.0 };
        let left = diagram.margin - 4.0;
        top = Area::new(area.x + left, area.y, area.width - left - left.min(7.0), height);
    }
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
    let id = ItemId::Broker(number).to_string();
    let has_offers = model.brokers.len() <= MENUS_MAX || model.is_marked(&id);
    let offers = Offers::of(model.input, |state| if has_offers { actions::broker(state, number) } else { Vec::new() });
    let top = place_button(picture, &offers, (&id, &format!("Broker {number}")), (&KILL, 52.0), top);
    let title = heading(model, top, number, fault.map(|it| if has_tag { Fault { word: "", ..it } } else { it }));
    let mut item = offers.attach(Item::new(&id)).with(body).with_all(title).selectable();
    for (nth, other) in faults.iter().enumerate().skip(1).filter(|_| area.width >= 72.0) {
        let at = area.at(0.0, 0.0).offset(nth as f32 * 13.0, 2.0);
        item = item.with(Part::circle(at, 5.0).fill(other.tone)).with(Part::icon(other.icon, at, 7.0, Tone::Panel));
    }
    if layout.tiles.is_none() {
        if replicas.iter().any(|replica| layout.tile(model, index, replica.key).is_some()) {
            room = room.split_bottom(MARKED_TILE.height, 3.0).1;
        }
        item = item.with_all(counts(room, &replicas));
        let partitions = replicas.iter().filter(|replica| replica.stands_for_partition());
        item.names
            .extend(partitions.map(|replica| (ItemId::Partition(model.name(replica.key)).to_string(), Tone::Ink)));
    }
    let rack = broker.rack.map(|rack| format!(" in rack {rack}")).unwrap_or_default();
    let state = fault.map_or("running".to_owned(), |_| units::list(faults.iter().map(|fault| fault.word)));
    let led = replicas.iter().filter(|replica| replica.role == Role::Leader).count();
    let label = format!("Broker {number}{rack}: {state}, {}, leader of {led}", units::count(replicas.len(), "replica"));
    item.named(id, fault.map_or(Tone::Ink, |fault| fault.tone)).label(label)
}

/// A fault on the top edge of a card, which leaves the heading to the name. The tiles of a dead broker say enough.
fn fault_tag(layout: &Layout, index: usize, fault: Option<Fault>) -> Option<[Part; 2]> {
    let (card, margin, fault) = (layout.grid.cards[index], layout.diagram.as_ref()?.margin, fault?);
    let width = font::width(fault.word, font_size::SMALL, Face::Bold) + 12.0;
    let area = Area::new(card.right() - width - 6.0, card.y - 5.0, width, 16.0);
    let word = text(area.center(), fault.word).size(font_size::SMALL).bold().middle().tone(Tone::Panel);
    (fault.icon != Icon::Bolt && area.x >= card.x + margin)
        .then(|| [Part::rect(area, 8.0).fill(fault.tone), word.into()])
}

/// The icon, the name and the fault, as far as they fit.
fn heading(model: &Model<'_>, row: Area, number: u32, fault: Option<Fault>) -> Vec<Part> {
    let size = if row.height >= 36.0 { font_size::LARGE } else { font_size::SMALL };
    let tone = fault.map_or(Tone::Ink, |fault| fault.tone);
    let names = model.input.subject.broker_titles(number);
    let indent = size * 2.0 - 9.0;
    let has_icon = match fault {
        // The tiles say that it is offline, so the name matters more.
        Some(Fault { icon: Icon::Bolt, .. }) if (56.0..74.0).contains(&row.width) => false,
        Some(_) => row.width >= indent + font::width(&names[1], size, Face::Bold),
        None => row.width >= 84.0,
    };
    let room = if has_icon { row.split_left(indent, 0.0).1 } else { row };
    // The widest name decides, so that all cards use the same form.
    let digits = model.brokers.iter().map(|broker| broker.state.id.max(1).ilog10() as usize + 1).max().unwrap_or(1);
    let widest = font::width(&format!("Broker {}", "0".repeat(digits)), size, Face::Bold);
    // The tiles of a dead broker say that it is offline. Any other fault is worth shortening the name for.
    let needed = fault
        .filter(|fault| fault.icon != Icon::Bolt)
        .map_or(0.0, |fault| font::width(fault.word, font_size::SMALL, Face::Sans));
    let names = &names[usize::from(room.width < widest + needed)..];
    let name = font::first_that_fits(names, size, Face::Bold, room.width);
    let name = if has_icon { text(room.at(0.0, 0.52), name) } else { text(room.at(0.5, 0.52), name).middle() };
    let name = name.size(size).bold().tone(tone);
    let word = fault.map(|fault| text(room.at(1.0, 0.52), fault.word).size(font_size::SMALL).tone(tone).end());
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
        let line =
            text(rest.at(0.0, 0.0).offset(0.0, (row as f32 + 0.5) * pitch), line).size(font_size::SMALL).tone(tone);
        parts.extend((line.width() <= rest.width).then(|| line.into()));
    }
    parts
}
