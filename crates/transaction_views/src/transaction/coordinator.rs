//! The card of the transaction coordinator, with its log of states.

use std::collections::BTreeSet;

use engine::event::Api;
use engine::order;
use engine::transaction::{ClientState, TransactionEvent, TransactionState};
use engine::{EventKind, NodeId};
use picture::{
    Area, Color, Control, ControlKind, Dash, Face, Icon, Item, Part, Picture, Point, Shade, Text, Tone, font, marks,
    point, text,
};

use super::beats::is_for_coordinator;
use super::chips::{first_fitting, marker_tone};
use super::layout::Layout;
use super::model::Model;
use super::offers;
use super::state_log::{Entry, EntryStatus, is_decision, marker_of};

const ID: &str = "coordinator";
const GAP: f32 = 6.0;

/// A decision in the log, from which markers leave.
pub struct Outlet<'a> {
    pub entry: &'a Entry<'a>,
    /// On the edge that faces the lanes.
    pub at: Point,
}

/// Draws the coordinator, and returns its visible decisions, oldest first.
pub fn draw<'a>(picture: &mut Picture, model: &'a Model<'a>, layout: &Layout) -> Vec<Outlet<'a>> {
    let area = layout.coordinator;
    if model.participants.ids.is_empty() {
        without_transactions(picture, model, area);
        return Vec::new();
    }
    let is_tall = area.height >= 112.0;
    let inner = area.inset(if is_tall { 11.0 } else { 5.0 }, if is_tall { 7.0 } else { 2.0 });
    let (header, tray) = inner.split_top(if is_tall { 32.0 } else { (area.height * 0.3).clamp(19.0, 28.0) }, 0.0);
    let tray = tray.split_bottom(if is_tall { 4.0 } else { 3.0 }, 0.0).1;
    let (offsets, row) = match (is_tall, layout.is_coordinator_below) {
        (false, _) => (None, tray),
        (true, _) if model.participants.ids.len() > 1 => (None, tray.inset(8.0, 9.0)),
        (true, is_below) => {
            let (offsets, row) = if is_below { tray.split_bottom(20.0, 0.0) } else { tray.split_top(22.0, 0.0) };
            let row = if is_below { row.split_top(7.0, 0.0).1 } else { row.split_bottom(9.0, 0.0).1 };
            (Some(offsets), row.inset(8.0, 0.0))
        }
    };
    let titles = titles(model, header.inset(4.0, 0.0), if is_tall { 15.0 } else { 13.0 });
    let (size, mut places) = places(model, row);
    places.retain(|(entry, _)| entry.status != EntryStatus::Future || model.input.shows_future);
    let mut card = Item::new(ID).with(marks::card(area)).with_all(is_tall.then(|| marks::lane(tray)));
    card = card
        .with(Part::icon(Icon::Crown, header.at(0.0, 0.5).offset(12.0, 0.0), 15.0, Tone::Warn))
        .with_all(titles.clone());
    // The card stands in for states that have no slot yet.
    for entry in model.log.entries.iter().filter(|entry| !entry.is_written()) {
        let name = format!("state:{}", entry.state.name());
        if card.tone_as(&name).is_none() && places.iter().all(|(other, _)| other.state != entry.state) {
            card = card.named(name, tone_of(entry));
        }
    }
    picture.add(card.cause().named(ID, Tone::Ink).label(format!("Transaction coordinator, {}", whereabouts(model)[0])));
    let mut outlets = Vec::new();
    for (turn, (entry, slot)) in places.into_iter().enumerate() {
        let id = if entry.is_written() {
            format!("state:{}@{}", entry.transactional_id, entry.offset)
        } else {
            format!("state-slot:{turn}")
        };
        let offset = offsets.filter(|_| entry.status != EntryStatus::Future).map(|row| {
            text(point(slot.center().x, row.center().y), entry.offset.to_string())
                .size(12.0)
                .mono()
                .dim()
                .middle()
                .fit(slot.width)
        });
        picture.add(state(model, entry, Item::new(id).cause(), slot, size).with_all(offset));
        if is_decision(entry.state) && entry.is_written() {
            let is_blocked =
                titles.iter().any(|title| title.bounds().inset(-6.0, 0.0).contains(point(slot.center().x, title.at.y)));
            let top = if is_blocked { area.y } else { slot.y };
            outlets.push(Outlet {
                entry,
                at: point(slot.center().x, if layout.is_coordinator_below { top } else { slot.bottom() }),
            });
        }
    }
    if !layout.is_coordinator_below {
        request(picture, model, layout);
    }
    outlets
}

fn without_transactions(picture: &mut Picture, model: &Model<'_>, area: Area) {
    let offer = offers::add_producer(model).map(|action| Control {
        id: "offer".to_owned(),
        label: offers::ADD_PRODUCER.to_owned(),
        area,
        kind: ControlKind::button(action),
    });
    let offer = offer.filter(|button| button.natural_width() <= area.width);
    let block = Area::around(
        area.center(),
        area.width - 12.0,
        if offer.is_some() { (area.height - 4.0).min(54.0) } else { 20.0 },
    );
    let wordings = ["No transactional.id, so no coordinator and no markers", "No transactional.id, so no markers"];
    let sentence = font::first_that_fits(&wordings, 13.0, Face::Sans, block.width);
    let outline = Part::rect(area, 12.0).stroke(Tone::Wire, 1.0).dash(Dash::Dashed);
    let item = Item::new(ID).with(outline).with(text(block.at(0.5, 0.0).offset(0.0, 9.0), sentence).dim().middle());
    picture.add(item.named(ID, Tone::Dim).label(wordings[0]));
    picture.controls.extend(offer.map(|button| Control {
        area: Area::around(block.at(0.5, 1.0).offset(0.0, -15.0), button.natural_width(), 28.0),
        ..button
    }));
}

/// Where the coordinator is: a long wording and a short one.
fn whereabouts(model: &Model<'_>) -> [String; 2] {
    let known = &model.log.transactions;
    let brokers: BTreeSet<_> = order::set(known.iter().filter_map(|known| known.coordinator));
    let host = match (brokers.first(), brokers.len()) {
        (Some(broker), 1) => format!("on broker {broker}"),
        (Some(_), count) => format!("on {count} brokers"),
        (None, _) => if known.is_empty() { "no state yet" } else { "unavailable" }.to_owned(),
    };
    match known[..] {
        [] => [host.clone(), host],
        [one] if model.participants.ids.len() == 1 => [format!("__transaction_state-{} {host}", one.partition), host],
        _ => [format!("{} {host}", units::count(known.len(), "transactional ID")), host],
    }
}

/// A timeout or a rejected request that is the coordinator's latest news: a long wording and a short one.
fn complaint(model: &Model<'_>) -> Option<[String; 2]> {
    let is_participant = |id: &str| model.participants.ids.contains(id);
    for event in model.past.iter().rev() {
        match &event.kind {
            EventKind::Transaction(TransactionEvent::TransactionTimedOut { transactional_id, limit, .. })
                if is_participant(transactional_id) =>
            {
                return Some([
                    format!("Aborted after the timeout of {}", units::duration(limit.0)),
                    "Timed out".to_owned(),
                ]);
            }
            EventKind::Transaction(TransactionEvent::ProducerFenced {
                transactional_id: Some(id),
                epoch,
                current,
                ..
            }) if is_participant(id) => {
                return Some([
                    format!("Rejected epoch {epoch}: the current epoch is {current}"),
                    format!("Rejected epoch {epoch}"),
                ]);
            }
            EventKind::Transaction(TransactionEvent::TransactionStateLogged { transactional_id, state, .. })
                if is_participant(transactional_id) && marker_of(*state).is_none() =>
            {
                return None;
            }
            _ => {}
        }
    }
    None
}

fn titles(model: &Model<'_>, area: Area, size: f32) -> Vec<Text> {
    let note = |word: &String| text(area.at(1.0, 0.5), word).size(12.0).end();
    let notes = match complaint(model) {
        Some(wordings) => wordings.each_ref().map(|word| note(word).bold().tone(Tone::Bad)),
        None => whereabouts(model).each_ref().map(|word| note(word).dim()),
    };
    let title = font::first_that_fits(
        &["Transaction coordinator", "Coordinator"],
        size,
        Face::Bold,
        area.width - 30.0 - notes[1].width(),
    );
    let title = text(area.at(0.0, 0.5).offset(22.0, 0.0), title).size(size).bold();
    let note = first_fitting(notes, area.width - 29.0 - title.width());
    std::iter::once(title).chain(note).collect()
}

/// The font size, and a slot for each entry that is shown: all of the run if they fit, or else the latest.
fn places<'a>(model: &'a Model<'a>, row: Area) -> (f32, Vec<(&'a Entry<'a>, Area)>) {
    let entries = &model.log.entries;
    let pitch = |entry: &Entry<'_>, size: f32| {
        let least = match entry.state {
            TransactionState::Ongoing if entry.partition_count >= 10 => 86.0,
            TransactionState::Ongoing => 72.0,
            _ if model.participants.ids.len() > 1 => 72.0,
            _ => 52.0,
        };
        font::width(entry.state.name(), size, Face::Bold).max(least) + size - 4.0 + GAP
    };
    let span = |size: f32| entries.iter().map(|entry| pitch(entry, size)).sum::<f32>();
    let whole = [14.0, 13.0, 12.0]
        .into_iter()
        .filter(|size| row.height >= 40.0 || *size <= 12.0)
        .find(|size| span(*size) - GAP <= row.width);
    let size = whole.unwrap_or(if row.height >= 44.0 && row.width >= 520.0 { 13.0 } else { 12.0 });
    let scale = if whole.is_some() { ((row.width + GAP) / span(size)).min(1.3) } else { 1.0 };
    let present = entries.iter().take_while(|entry| entry.status != EntryStatus::Future).count();
    let mut room = row.width + GAP;
    let fitting = entries[..present].iter().rev().take_while(|entry| {
        room -= pitch(entry, size);
        room >= -0.1
    });
    let first = present - fitting.count();
    let mut x = row.x;
    let slot = |entry: &'a Entry<'a>| {
        let area = Area::new(x, row.y, pitch(entry, size) * scale - GAP, row.height);
        x = area.right() + GAP;
        row.holds(area).then_some((entry, area))
    };
    (size, entries[first..].iter().map_while(slot).collect())
}

fn tone_of(entry: &Entry<'_>) -> Tone {
    marker_of(entry.state).map_or(Tone::Ink, marker_tone)
}

fn state(model: &Model<'_>, entry: &Entry<'_>, item: Item, slot: Area, size: f32) -> Item {
    let (tone, name, body) = (tone_of(entry), entry.state.name(), Part::rect(slot, 9.0_f32.min(slot.height * 0.25)));
    let item = item.named(format!("state:{name}"), tone);
    let (body, ink, second_ink) = match (entry.status, is_decision(entry.state)) {
        (EntryStatus::Future, _) => return item.with(body.stroke(Tone::Line, 1.0).dash(Dash::Dashed)),
        (EntryStatus::Due, _) => (body.stroke(Tone::Faint, 1.0).dash(Dash::Dashed), Tone::Dim, Tone::Dim),
        (EntryStatus::Replicated, true) => (body.fill(tone), Tone::Panel, Tone::Panel),
        (EntryStatus::Appended, true) => (body.fill(tone.shade(Shade::Tint)).stroke(tone, 1.0), tone, tone),
        _ => (
            body.fill(Color::from(Tone::Panel)).stroke(Tone::Wire, 1.0),
            Tone::Ink,
            if tone == Tone::Ink { Tone::Dim } else { tone },
        ),
    };
    let details = details(model, entry);
    let lines = details.iter().map(|detail| text(slot.at(0.5, 0.72), detail).size(12.0).middle().tone(second_ink));
    let id = (model.participants.ids.len() > 1)
        .then(|| lines.clone().next_back().map(|line| line.fit(slot.width - 6.0)))
        .flatten();
    let detail = first_fitting(lines, slot.width - 4.0).or(id).filter(|_| slot.height >= 36.0);
    let title = text(slot.at(0.5, if detail.is_some() { 0.31 } else { 0.5 }), name).size(size).middle().tone(ink);
    let label = format!(
        "{name} for {}, epoch {}{}",
        entry.transactional_id,
        entry.epoch,
        if entry.is_written() { "" } else { ", not written yet" }
    );
    item.with(body)
        .with(if is_decision(entry.state) { title.bold() } else { title })
        .with_all(detail)
        .label(label)
        .inside(ID)
}

/// The second line of an entry, in wordings from long to short.
fn details(model: &Model<'_>, entry: &Entry<'_>) -> Vec<String> {
    let wordings: &[&str] = match entry.state {
        _ if model.participants.ids.len() > 1 => &[entry.transactional_id],
        _ if model.shows_epochs() => return vec![format!("Epoch {}", entry.epoch)],
        TransactionState::Ongoing => return vec![units::count(entry.partition_count, "partition")],
        TransactionState::Empty | TransactionState::Dead => &[],
        _ if entry.status == EntryStatus::Due => &["After the markers", "Next"],
        _ if !is_decision(entry.state) => &["Markers written", "Done"],
        _ if entry.status == EntryStatus::Appended => &["Replicating"],
        _ => &["The decision is final", "Decided"],
    };
    wordings.iter().map(|word| (*word).to_owned()).collect()
}

/// The producer's latest request to the coordinator, as an arrow between their cards.
fn request(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    let gap = Area::new(
        layout.producers.right(),
        layout.producers.y,
        layout.coordinator.x - layout.producers.right(),
        layout.producers.height,
    )
    .inset(5.0, 0.0);
    let is_participant =
        |node: &NodeId| matches!(node, NodeId::Producer { name } if model.participants.place(name).is_some());
    let latest = model.past.iter().rev().find_map(|event| match &event.kind {
        EventKind::MessageSent { message } if is_participant(&message.from) => Some(Some(message)),
        // `beginTransaction()` sends nothing, and an older arrow would suggest that it does.
        EventKind::Transaction(TransactionEvent::ClientStateChanged { state: ClientState::InTransaction, .. }) => {
            Some(None)
        }
        _ => None,
    });
    let Some(message) = latest.flatten().filter(|message| is_for_coordinator(message) && gap.width > 0.0) else {
        return;
    };
    let name: &[&str] = match message.api {
        Api::InitProducerId => &["Init", "ProducerId"],
        Api::AddPartitionsToTxn => &["Add", "Partitions"],
        Api::AddOffsetsToTxn => &["AddOffsets"],
        _ => &["EndTxn"],
    };
    let arrow = Part::arrow([gap.at(0.0, 0.58), gap.at(1.0, 0.58)], Tone::Faint, 1.5);
    let lines = name.iter().rev().zip(0_u8..).map(|(word, row)| {
        text(gap.at(0.5, 0.58).offset(0.0, -13.0 - 15.0 * f32::from(row)), word).size(12.0).dim().middle()
    });
    let item = Item::new(format!("request:{}", message.id))
        .with(arrow)
        .with_all(lines.filter(|_| gap.width >= 72.0 && gap.height >= 70.0));
    picture.add(item.enters_from(gap.at(0.1, 0.58)).label(format!("{:?} request to the coordinator", message.api)));
}
