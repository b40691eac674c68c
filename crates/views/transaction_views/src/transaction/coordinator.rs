//! The card of the transaction coordinator, with its state or its log, and the countdown to a timeout.

use std::collections::BTreeSet;

use engine::client::libraries::{Feature, Library, is_partitioner_only};
use engine::event::Api;
use engine::sorting;
use engine::transaction::{ClientState, TransactionEvent, TransactionState};
use engine::{EventKind, NodeId};
use picture::{
    Action, Area, Control, Dash, Face, Icon, Item, ItemId, Part, Picture, Point, Text, Tone, font, marks, point, text,
};
use viewkit::{font_size, gap};

use super::beats::is_for_coordinator;
use super::chips::first_fitting;
use super::entries::{places, state, tone_of};
use super::layers::{LESSON_LAYERS, STATE_TOPIC};
use super::layout::Layout;
use super::model::Model;
use super::state_log::{Entry, EntryStatus, is_decision, marker_of};
use super::{offers, state_list, timeout};

pub const ID: &str = "coordinator";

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
    if !layout.is_coordinator_below && model.layers.calls {
        request(picture, model, layout);
    }
    if model.layers.coordinator_log {
        return if model.is_sheet { with_list(picture, model, layout) } else { with_log(picture, model, layout) };
    }
    if area.height > 0.0 {
        with_state(picture, model, area);
    }
    Vec::new()
}

/// The card changes before its countdown appears, and only after it has gone. In the playground, a click on it opens
/// the card of its broker.
fn finished(model: &Model<'_>, card: Item, has_countdown: bool) -> Item {
    let mut card = card.named(ID, Tone::Ink);
    let broker = model.log.latest().and_then(|known| known.coordinator).filter(|_| model.input.subject.is_playground);
    card.click = broker.map(|id| Action::Select(ItemId::Broker(id).to_string()));
    if has_countdown { card.cause() } else { card }
}

/// The state in a word, its color, and a sentence on what the coordinator is doing.
fn activity(model: &Model<'_>) -> (&'static str, Tone, &'static str) {
    let open = model.log.transactions.iter().copied().find(|known| known.state == TransactionState::Ongoing);
    let known = open.or(model.log.latest());
    let state = known.map(|known| known.pending_state.filter(|state| is_decision(*state)).unwrap_or(known.state));
    match state.unwrap_or(TransactionState::Empty) {
        _ if known.is_some_and(|known| known.coordinator.is_none()) => ("Down", Tone::Bad, "Waiting for a new leader"),
        TransactionState::Ongoing => ("Ongoing", Tone::Warn, "Waiting for the producer"),
        TransactionState::PrepareCommit => ("Committing", Tone::Good, "Sending COMMIT markers"),
        TransactionState::PrepareAbort => ("Aborting", Tone::Bad, "Sending ABORT markers"),
        TransactionState::CompleteCommit => ("Committed", Tone::Good, "All markers are written"),
        TransactionState::CompleteAbort => ("Aborted", Tone::Bad, "All markers are written"),
        _ => ("Idle", Tone::Dim, "No open transaction"),
    }
}

/// The card without the log. In a card of one line, the countdown takes the place of the state.
fn with_state(picture: &mut Picture, model: &Model<'_>, area: Area) {
    let (is_tall, is_line) = (area.height >= 100.0 && area.width >= 250.0, area.height < 56.0);
    let inner = if is_tall { area.inset(14.0, 11.0) } else { area.inset(8.0, 3.0) };
    let (header, body) = inner.split_top(if is_line { inner.height } else { (inner.height / 2.0).min(30.0) }, 0.0);
    let has_room =
        model.is_sheet && area.width >= 320.0 && model.timeout.is_none() && !model.participants.ids.is_empty();
    let name = if has_room { "Transaction coordinator" } else { "Coordinator" };
    let title = text(header.at(0.0, 0.5).offset(20.0, 0.0), name)
        .size(if is_tall { font_size::HEADING } else { font_size::BODY })
        .bold();
    let beside = header.split_left(20.0 + title.width(), gap::SMALL).1;
    let ((word, tone, sentence), countdown) = (activity(model), timeout::countdown(model));
    let mut card = Item::new(ID)
        .with(marks::card(area))
        .with(Part::icon(Icon::Crown, header.at(0.0, 0.5).offset(7.0, 0.0), 15.0, Tone::Warn))
        .with(title);
    if !is_line || countdown.is_none() {
        let pill = beside.split_right(marks::pill_width(word, 12.0).min(beside.width), 0.0).0;
        card = card.with_all(marks::pill(Area::around(pill.center(), pill.width, 22.0), word, 12.0, tone, false));
    }
    if !is_line && countdown.is_none() {
        card = card.with(text(body.at(0.0, 0.5), sentence).dim().fit(body.width));
    }
    picture
        .add(finished(model, card, countdown.is_some()).label(format!("Transaction coordinator:  {word}. {sentence}")));
    if let Some(countdown) = countdown {
        countdown.draw(picture, model.input, if is_line { beside } else { body });
    }
}

fn with_list<'a>(picture: &mut Picture, model: &'a Model<'a>, layout: &Layout) -> Vec<Outlet<'a>> {
    let (area, countdown) = (layout.coordinator, timeout::countdown(model));
    let (header, list) = area.inset(5.0, 3.0).split_top(24.0, 0.0);
    let (clock, words) = header.inset(4.0, 0.0).split_right(countdown.map_or(0.0, |_| 160.0), 0.0);
    let card = Item::new(ID)
        .with(marks::card(area))
        .with(Part::icon(Icon::Crown, header.at(0.0, 0.5).offset(12.0, 0.0), 15.0, Tone::Warn))
        .with_all(titles(model, words, font_size::BODY))
        .label(format!("Transaction coordinator, {}", whereabouts(model)[0]));
    picture.add(finished(model, card, countdown.is_some()));
    state_list::draw(picture, model, list, layout.is_coordinator_below, ID);
    countdown.into_iter().for_each(|countdown| countdown.draw(picture, model.input, clock));
    let at = point(layout.gutter.center().x, area.bottom());
    let decision = model.log.written().rfind(|entry| is_decision(entry.state) && layout.has_wires);
    Vec::from_iter(decision.map(|entry| Outlet { entry, at }))
}

fn with_log<'a>(picture: &mut Picture, model: &'a Model<'a>, layout: &Layout) -> Vec<Outlet<'a>> {
    let area = layout.coordinator;
    let is_tall = area.height >= 112.0;
    let inner = area.inset(if is_tall { 11.0 } else { 5.0 }, if is_tall { 7.0 } else { 2.0 });
    let (header, tray) = inner.split_top(if is_tall { 32.0 } else { (area.height * 0.3).clamp(24.0, 28.0) }, 0.0);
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
    let countdown = timeout::countdown(model);
    let width = countdown.map_or(0.0, |_| (header.width - 130.0).min(186.0));
    let (clock, words) = header.inset(4.0, 0.0).split_right(width, countdown.map_or(0.0, |_| 8.0));
    let titles = titles(model, words, if is_tall { 15.0 } else { 13.0 });
    let (size, mut places) = places(model, row);
    places.retain(|(entry, _)| entry.status != EntryStatus::Future || model.shows_future());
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
    picture.add(
        finished(model, card, countdown.is_some()).label(format!("Transaction coordinator, {}", whereabouts(model)[0])),
    );
    let mut outlets = Vec::new();
    for (turn, (entry, slot)) in places.into_iter().enumerate() {
        let id = if entry.is_written() {
            format!("state:{}@{}", entry.transactional_id, entry.offset)
        } else {
            format!("state-slot:{turn}")
        };
        let offset = offsets.filter(|_| entry.status != EntryStatus::Future).map(|row| {
            text(point(slot.center().x, row.center().y), entry.offset.to_string())
                .size(font_size::SMALL)
                .mono()
                .dim()
                .middle()
                .fit(slot.width)
        });
        picture.add(state(model, entry, Item::new(id).cause(), slot, size).with_all(offset));
        if is_decision(entry.state) && entry.is_written() {
            let is_blocked =
                titles.iter().any(|title| title.bounds().inset(-6.0, 0.0).contains(point(slot.center().x, title.at.y)));
            let top = if is_blocked || slot.center().x > clock.x - 6.0 { area.y } else { slot.y };
            outlets.push(Outlet {
                entry,
                at: point(slot.center().x, if layout.is_coordinator_below { top } else { slot.bottom() }),
            });
        }
    }
    if let Some(countdown) = countdown {
        countdown.draw(picture, model.input, clock);
    }
    outlets
}

fn without_transactions(picture: &mut Picture, model: &Model<'_>, area: Area) {
    let is_lesson = LESSON_LAYERS.iter().any(|layer| model.input.subject.names_layer(layer));
    let offer = offers::add_producer(model.input).filter(|_| !(is_lesson || (model.has_switch && model.is_flow())));
    let offer = offer.map(|entry| entry.into_button("offer"));
    let offer = offer.filter(|button| button.natural_width() <= area.width);
    let height = if offer.is_some() { (area.height - 4.0).min(54.0) } else { 18.0 };
    let block = Area::around(area.center(), area.width - 12.0, height);
    let wordings = why_no_transactions(model);
    let wordings = [wordings[0].as_str(), wordings[1].as_str(), "No transactions"];
    let sentence = text(
        block.at(0.5, 0.0).offset(0.0, 9.0),
        font::first_that_fits(&wordings, font_size::BODY, Face::Sans, block.width),
    )
    .dim()
    .middle();
    let outline = Part::rect(area, 12.0).stroke(Tone::Wire, 1.0).dash(Dash::Dashed);
    let item = Item::new(ID).with(outline).with_all((offer.is_none() || height >= 46.0).then_some(sentence));
    picture.add(item.named(ID, Tone::Dim).label(wordings[0]));
    picture.controls.extend(offer.map(|button| Control {
        area: Area::around(block.at(0.5, 1.0).offset(0.0, -14.0), button.natural_width(), 28.0),
        ..button
    }));
}

/// A long wording and a short one. They name a producer's library if that is the reason.
fn why_no_transactions(model: &Model<'_>) -> [String; 2] {
    let mut clients = model.participants.producers.iter().map(|producer| &producer.client);
    match clients.find(|client| !Library::of(client).has(Feature::Transactions)) {
        Some(client) if is_partitioner_only(client) => {
            [format!("Transactions are not simulated for {client}"), "Transactions not simulated".to_owned()]
        }
        Some(client) => [format!("{client} does not support transactions"), format!("{client} has no transactions")],
        None => ["No transactions, so nothing ties records together", "No transactions"].map(str::to_owned),
    }
}

/// Where the coordinator is: a long wording and a short one.
fn whereabouts(model: &Model<'_>) -> [String; 2] {
    let known = &model.log.transactions;
    let brokers: BTreeSet<_> = sorting::set(known.iter().filter_map(|known| known.coordinator));
    let host = match (brokers.first(), brokers.len()) {
        (Some(broker), 1) => format!("on broker {broker}"),
        (Some(_), count) => format!("on {count} brokers"),
        (None, _) => if known.is_empty() { "no state yet" } else { "unavailable" }.to_owned(),
    };
    match known[..] {
        _ if known.is_empty() || model.is_sheet => [failover(model).unwrap_or_else(|| host.clone()), host],
        [one] if model.participants.ids.len() == 1 => [format!("__transaction_state-{} {host}", one.partition), host],
        _ => [format!("{} {host}", units::count(known.len(), "transactional ID")), host],
    }
}

/// Says so if a lone transactional id has changed its coordinator.
fn failover(model: &Model<'_>) -> Option<String> {
    let [known] = model.log.transactions[..] else { return None };
    let now = known.coordinator?;
    model.past.iter().rev().find_map(|event| match &event.kind {
        EventKind::Transaction(TransactionEvent::TransactionStateLogged { transactional_id, broker, .. })
            if *transactional_id == known.transactional_id && *broker != now =>
        {
            Some(format!("broker {broker}, then {now}"))
        }
        _ => None,
    })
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
    let note = |word: &String| text(area.at(1.0, 0.5), word).size(font_size::SMALL).end();
    let notes = match complaint(model) {
        Some(wordings) => wordings.each_ref().map(|word| note(word).bold().tone(Tone::Bad)),
        None if model.layers.brokers => whereabouts(model).each_ref().map(|word| note(word).dim()),
        None => [note(&String::new()), note(&String::new())],
    };
    let has_several = model.log.transactions.windows(2).any(|pair| pair[0].coordinator != pair[1].coordinator);
    let wordings: &[&str] = match model.input.subject.names_layer(STATE_TOPIC) {
        true => &["Coordinator's log: __transaction_state", "__transaction_state", "Coordinator"],
        false if model.is_sheet && has_several => &["Transaction coordinators", "Coordinators"],
        false => &["Transaction coordinator", "Coordinator"],
    };
    let title = font::first_that_fits(
        wordings,
        size,
        Face::Bold,
        (area.width - 30.0 - notes[1].width()).max(font::width("Coordinator", size, Face::Bold)),
    );
    let title = text(area.at(0.0, 0.5).offset(22.0, 0.0), title).size(size).bold();
    let note = first_fitting(notes, area.width - 29.0 - title.width());
    std::iter::once(title).chain(note).collect()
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
        text(gap.at(0.5, 0.58).offset(0.0, -13.0 - 15.0 * f32::from(row)), word).size(font_size::SMALL).dim().middle()
    });
    let item = Item::new(format!("request:{}", message.id))
        .with(arrow)
        .with_all(lines.filter(|_| gap.width >= 72.0 && gap.height >= 70.0));
    picture.add(item.enters_from(gap.at(0.1, 0.58)).label(format!("{:?} request to the coordinator", message.api)));
}
