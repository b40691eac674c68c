//! Draws the transaction coordinator as a frame, with its log as a lane.

use analysis::transactions::{is_decision, marker_of};
use engine::EventKind;
use engine::client::libraries::{Feature, Library, is_partitioner_only};
use engine::transaction::{MarkerKind, TransactionEvent, TransactionState};
use messages::{tr, trn};
use parts::frame::{self, Frame};
use parts::record::{Record, State, VALUE_FROM};
use parts::{Status, lane};
use picture::marks::KeyStyle;
use picture::{Action, Area, Font, Icon, Item, ItemId, Picture, Tone};
use viewkit::names;

use super::layers::{LESSON_LAYERS, STATE_TOPIC};
use super::model::Model;
use super::offers;
use super::state_log::{Entry, EntryStatus};

pub const ID: &str = "coordinator";
const LOG_TOPIC: &str = "__transaction_state";
const TITLE: f32 = 34.0;
/// The height of a tile in a low log.
const LOW_TILE: f32 = 24.0;
/// The gap between two tiles, and around them.
const GAP: f32 = 5.0;
/// A tile is at most this wide for the sake of its second line.
const DETAIL_WIDTH_MAX: f32 = 170.0;

fn has_log(model: &Model<'_>) -> bool {
    model.layers.coordinator_log && !model.ids.is_empty()
}

/// The button that adds a transactional producer, unless a lesson or a switch has another way to get one.
fn offer(model: &Model<'_>) -> Option<picture::Control> {
    let has_own_story = LESSON_LAYERS.iter().any(|layer| model.input.subject.names_layer(layer));
    let is_wanted = model.ids.is_empty() && !has_own_story && offers::switch(&model.input).is_none();
    Some(offers::add_producer(&model.input).filter(|_| is_wanted && model.flow.may_command())?.into_button("offer"))
}

/// The plain picture has no coordinator, unless a text points at it, or the client library has no transactions.
pub fn is_shown(model: &Model<'_>) -> bool {
    let is_named = model.flow.is_named(ID) || model.flow.is_named("state:");
    let mut clients = model.flow.producers.iter().filter_map(|producer| producer.now);
    let is_unsupported =
        model.ids.is_empty() && clients.any(|now| !Library::of(&now.client).has(Feature::Transactions));
    is_named || has_log(model) || is_unsupported || offer(model).is_some()
}

pub fn height(model: &Model<'_>, is_low: bool) -> f32 {
    match has_log(model) {
        _ if !is_shown(model) => 0.0,
        true => TITLE + 3.0 * GAP + if is_low { LOW_TILE - 4.0 } else { VALUE_FROM + 2.0 },
        false => TITLE + 2.0,
    }
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, area: Area) {
    if !is_shown(model) {
        return;
    }
    let (mut line, below) = area.inset(12.0, 4.0).split_top(TITLE - 7.0, 0.0);
    if let Some(button) = offer(model).filter(|button| button.natural_width() <= line.width) {
        let place;
        (place, line) = line.split_right(button.natural_width(), 8.0);
        picture.controls.push(button.at(place));
    }
    let (frame, label) = describe(model);
    let parts = if line.width >= 110.0 { frame.parts(area, line).0 } else { vec![frame.outline(area)] };
    let mut item = Item::new(ID).with_all(parts).named(ID, Tone::Ink).label(label);
    item.click = card(model);
    picture.add(item);
    if has_log(model) {
        draw_log(picture, model, below.inset(-4.0, 0.0).split_bottom(3.0, 0.0).1);
    }
}

/// Returns the frame and its label. The note after its title gives the latest error, or else the state.
fn describe(model: &Model<'_>) -> (Frame, String) {
    let name = tr!("Transaction coordinator");
    if model.ids.is_empty() {
        let [long, short] = why_no_transactions(model);
        let frame = Frame { title: vec![long.clone(), short, tr!("No transactions").to_owned()], ..Frame::default() };
        return (frame, long);
    }
    let (word, tone, sentence) = activity(model);
    let place = location(model);
    let note = match latest_error(model) {
        Some(wordings) => Some(Status { wordings: wordings.into(), tone: Tone::Bad, icon: None }),
        None if !has_log(model) => Some(Status::new(format!("{word} · {sentence}"), tone).or(word)),
        None => (model.layers.brokers || failover(model).is_some()).then(|| Status {
            wordings: place.to_vec(),
            tone: Tone::Dim,
            icon: None,
        }),
    };
    let has_several = model.log.transactions.windows(2).any(|pair| pair[0].coordinator != pair[1].coordinator);
    let title = match has_several {
        _ if model.input.subject.names_layer(STATE_TOPIC) => [tr!("Coordinator's log: __transaction_state"), LOG_TOPIC],
        true => [tr!("Transaction coordinators"), tr!("Coordinators")],
        false => [name, tr!("Coordinator")],
    };
    let (state, icon) =
        if tone == Tone::Bad { (frame::State::Down, Icon::Bolt) } else { (frame::State::Plain, Icon::Server) };
    let frame = Frame { title: title.map(str::to_owned).into(), note, icon: Some(icon), state };
    (frame, name.to_owned() + &tr!(", {detail}", detail = place[0]) + &tr!(":  {word}. {sentence}"))
}

/// Draws the newest entries that fit, and folds the others.
fn draw_log(picture: &mut Picture, model: &Model<'_>, track: Area) {
    let row = track
        .inset(GAP, (track.height - if track.height >= VALUE_FROM { VALUE_FROM } else { LOW_TILE }).max(0.0) / 2.0);
    let shown = model.log.entries.iter().filter(|entry| entry.status != EntryStatus::Due || row.width > 300.0);
    let tiles = Vec::from_iter(shown.map(|entry| (entry, tile(model, entry))));
    let width = |tile: &Record| {
        let detail = if row.height >= VALUE_FROM { Font::SMALL.widest(tile.value.last()) } else { 0.0 };
        (Font::SMALL_BOLD.width(&tile.key[0]).max(detail.min(DETAIL_WIDTH_MAX)) + 10.0).min(row.width)
    };
    let total = |tiles: &[(&Entry<'_>, Record)]| tiles.iter().map(|(_, tile)| width(tile) + GAP).sum::<f32>() - GAP;
    let fold = Area { width: Font::SMALL.width("+00") + 6.0, ..row };
    let fits = |first: &usize| total(&tiles[*first..]) + if *first > 0 { fold.width + GAP } else { 0.0 } <= row.width;
    let first = (0..tiles.len()).find(fits).unwrap_or(tiles.len());

    let mut item = Item::new("state-log").with(lane::track(track, lane::State::Plain));
    if first > 0 {
        item = item.with(Font::SMALL.centered(fold, &[format!("+{first}")]).dim());
    }
    picture.add(item);

    // Spare room goes to the tiles, so that they can have their longer details.
    let mut left = row.x + if first > 0 { fold.width + GAP } else { 0.0 };
    let growth = ((row.right() - left - total(&tiles[first..])) / tiles.len().max(5) as f32).min(40.0);
    for (entry, tile) in &tiles[first..] {
        let area = Area { x: left, width: width(tile) + growth, ..row };
        left = area.right() + GAP;
        let state = entry.state.name();
        let id = entry.transactional_id;
        let epoch = entry.epoch;
        let label = match entry.is_written() {
            true => tr!("{state} for {id}, epoch {epoch}"),
            false => tr!("{state} for {id}, epoch {epoch}, not written yet"),
        };
        let tone = if tile.style.tone == Tone::Good { Tone::Good } else { Tone::Ink };
        let item = Item::new(format!("state:{id}@{}", entry.offset)).with_all(tile.parts(area));
        picture.add(item.named(format!("state:{state}"), tone).label(label).inside(ID).cause());
    }
}

/// A decision is raised once it is replicated, and hollow before that. The other entries are pale.
fn tile(model: &Model<'_>, entry: &Entry<'_>) -> Record {
    let tone = if marker_of(entry.state) == Some(MarkerKind::Commit) { Tone::Good } else { Tone::Dim };
    let state = match entry.status {
        EntryStatus::Due => State::Outline,
        EntryStatus::Appended => State::Unreplicated,
        EntryStatus::Replicated if is_decision(entry.state) => State::Settled,
        EntryStatus::Replicated => State::Pale,
    };
    Record { value: details(model, entry), state, ..Record::new(entry.state.name(), KeyStyle { tone, sign: None }) }
}

/// Returns the state's name, its color, and a description of what the coordinator is doing.
fn activity(model: &Model<'_>) -> (&'static str, Tone, &'static str) {
    let open = model.log.transactions.iter().copied().find(|known| known.state == TransactionState::Ongoing);
    let known = open.or(model.log.latest());
    let state = known.map(|known| known.pending_state.filter(|state| is_decision(*state)).unwrap_or(known.state));
    match state.unwrap_or(TransactionState::Empty) {
        _ if known.is_some_and(|known| known.coordinator.is_none()) => {
            (tr!("Down"), Tone::Bad, tr!("Waiting for a new leader"))
        }
        TransactionState::Ongoing => (tr!("Ongoing" as "transaction"), Tone::Accent, tr!("Waiting for the producer")),
        TransactionState::PrepareCommit => {
            (tr!("Committing" as "transaction"), Tone::Accent, tr!("Sending COMMIT markers"))
        }
        TransactionState::PrepareAbort => {
            (tr!("Aborting" as "transaction"), Tone::Accent, tr!("Sending ABORT markers"))
        }
        // With several transactional IDs, showing the result of just one transaction would be misleading.
        _ if model.ids.len() > 1 => (tr!("Idle"), Tone::Dim, tr!("No open transaction")),
        TransactionState::CompleteCommit => {
            (tr!("Committed" as "transaction"), Tone::Good, tr!("All markers are written"))
        }
        TransactionState::CompleteAbort => (tr!("Aborted" as "transaction"), Tone::Dim, tr!("All markers are written")),
        _ => (tr!("Idle"), Tone::Dim, tr!("No open transaction")),
    }
}

/// Explains why there are no transactions, in a long and a short form. The client library may be the reason.
fn why_no_transactions(model: &Model<'_>) -> [String; 2] {
    let mut clients = model.flow.producers.iter().filter_map(|producer| producer.now).map(|now| &now.client);
    match clients.find(|client| !Library::of(client).has(Feature::Transactions)) {
        Some(client) if is_partitioner_only(client) => {
            [tr!("Transactions are not simulated for {client}"), tr!("Transactions not simulated").to_owned()]
        }
        Some(client) => [tr!("{client} does not support transactions"), tr!("{client} has no transactions")],
        None => [tr!("No transactions, so each write is independent"), tr!("No transactions")].map(str::to_owned),
    }
}

/// Describes which broker is the coordinator, in a long and a short form.
fn location(model: &Model<'_>) -> [String; 2] {
    let known = &model.log.transactions;
    let brokers = names::distinct(known.iter().filter_map(|known| known.coordinator));
    let host = match (brokers.first(), brokers.len()) {
        // Translators: This follows a log's name or a number of transactional IDs, or stands alone.
        (Some(broker), 1) => failover(model).unwrap_or_else(|| tr!("on broker {broker}")),
        (Some(_), count) => trn!(brokers = count, "on {brokers} broker", "on {brokers} brokers"),
        (None, _) => if known.is_empty() { tr!("no state yet") } else { tr!("unavailable") }.to_owned(),
    };
    match known[..] {
        [] => [host.clone(), host],
        [one] if model.ids.len() == 1 => [format!("{LOG_TOPIC}-{} {host}", one.partition), host],
        _ => [format!("{} {host}", trn!(ids = known.len(), "{ids} transactional ID", "{ids} transactional IDs")), host],
    }
}

/// Describes a coordinator failover, if there is only one transactional ID and its coordinator has changed.
fn failover(model: &Model<'_>) -> Option<String> {
    let [known] = model.log.transactions[..] else { return None };
    let now = known.coordinator?;
    model.past.iter().rev().find_map(|event| match &event.kind {
        EventKind::Transaction(TransactionEvent::TransactionStateLogged { transactional_id, broker, .. })
            if *transactional_id == known.transactional_id && *broker != now =>
        {
            Some(tr!("broker {old}, then {new}", old = broker, new = now))
        }
        _ => None,
    })
}

/// Describes the coordinator's latest event in a long and a short form, if it was a timeout or a rejected request.
fn latest_error(model: &Model<'_>) -> Option<[String; 2]> {
    // Search backward. An error stays visible while the markers are written, until the coordinator logs another state.
    let is_participant = |id: &str| model.ids.contains(&id);
    for event in model.past.iter().rev() {
        let EventKind::Transaction(change) = &event.kind else { continue };
        return match change {
            TransactionEvent::TransactionTimedOut { transactional_id: id, limit, .. } if is_participant(id) => Some([
                tr!("Aborted after the timeout of {duration}", duration = messages::duration(limit.0)),
                tr!("Timed out").to_owned(),
            ]),
            TransactionEvent::ProducerFenced { transactional_id: Some(id), epoch, current, .. }
                if is_participant(id) =>
            {
                let brief = tr!("Rejected epoch {epoch}");
                Some([tr!("Rejected epoch {epoch}: the current epoch is {current}"), brief])
            }
            TransactionEvent::TransactionStateLogged { transactional_id: id, state, .. }
                if is_participant(id) && marker_of(*state).is_none() =>
            {
                None
            }
            _ => continue,
        };
    }
    None
}

/// Returns alternative descriptions of an entry, longest first.
fn details(model: &Model<'_>, entry: &Entry<'_>) -> Vec<String> {
    let id = entry.transactional_id;
    let epoch = entry.epoch;
    let has_epochs = model.layers.epochs;

    // Compare the entry with the previous entry of its transactional ID, to find the partitions that it adds.
    let before = model.log.written().rfind(|it| it.transactional_id == id && it.offset < entry.offset);
    let known = before.filter(|it| it.state == TransactionState::Ongoing).map_or(&[][..], |it| it.partitions);
    let added = entry.partitions.iter().filter(|at| !known.contains(at));
    let added = messages::list(added.map(|at| model.input.run().partition_name(&at.topic, at.partition)));

    // Describe the entry by its state, unless the picture is about epochs.
    let wordings: &[&str] = match entry.state {
        _ if model.shows_epochs() => &[&tr!("Epoch {epoch}")],
        TransactionState::Empty => &[&tr!("Producer id {id}, epoch {epoch}", id = entry.producer_id)],
        TransactionState::Ongoing => &[
            &tr!("Adds {partitions}", partitions = added),
            &trn!(partitions = entry.partitions.len(), "{partitions} partition", "{partitions} partitions"),
        ],
        TransactionState::Dead => &[],
        _ if entry.status == EntryStatus::Due => &[tr!("After the markers"), tr!("Next" as "log entry")],
        state if !is_decision(state) => &[tr!("Markers written"), tr!("Done" as "transaction")],
        _ if entry.status == EntryStatus::Appended => &[tr!("Replicating")],
        _ if has_epochs && before.is_some_and(|it| it.epoch < epoch) => {
            &[&tr!("Decided; the epoch is now {epoch}"), &tr!("Final, epoch {epoch}"), tr!("Decided")]
        }
        _ => &[tr!("The decision is final"), tr!("Decided")],
    };

    // With several transactional IDs, each description starts with the owner of the entry.
    if model.ids.len() == 1 {
        return wordings.iter().map(ToString::to_string).collect();
    }
    let owner = crate::owner::of_id(&model.input, id).unwrap_or(id);
    wordings
        .iter()
        .map(|words| tr!("{label}: {value}", label = owner, value = words))
        .chain([owner.to_owned()])
        .collect()
}

/// The action that opens the card of the coordinator's broker.
pub fn card(model: &Model<'_>) -> Option<Action> {
    model.input.subject.changes.card(ItemId::Broker(model.log.latest()?.coordinator?))
}
