//! Draws a consumer's box (card), with its name, heartbeat, buttons, status, current batch and timers.

use config_keys::{Configured, Key};
use engine::snapshot::{ClientProcess, ConsumerState};
use messages::tr;
use moves::actions;
use picture::{Area, Icon, Item, ItemId, Part, Picture, Shade, Tone, marks};
use viewkit::{Font, Offers, font_size, gap};

use super::calls::{CALLBACKS, Calls};
use super::lanes::Lane;
use super::member::Member;
use super::model::Model;
use super::{batch, buffer, controls, history, timers};
use crate::ownership::Roster;

pub const HEARTBEATS: &str = "heartbeats";

const ROOMY_FROM: f32 = 180.0;
const AVATAR_FROM: f32 = 500.0;
const HEART_WIDTH: f32 = 24.0;
/// How long the heart icon is enlarged before each heartbeat, in microseconds.
const PULSE: u64 = 700_000;

pub fn draw(picture: &mut Picture, model: &Model<'_>, member: &Member<'_>, area: Area, lanes: &[Lane<'_>]) {
    if member.client.is_none() && !model.input.shows_future {
        return;
    }

    // Divide the card into its head, the status line, the record boxes and the timers.
    let is_roomy = area.height >= ROOMY_FROM;
    let inner = if is_roomy { area.inset(12.0, 10.0) } else { area.inset(8.0, 3.0) };
    let (head, rest) = inner.split_top(if is_roomy { 32.0 } else { 24.0 }, 0.0);
    let (mut line, rest) = rest.split_top(if is_roomy { 22.0 } else { 16.0 }, 0.0);
    let (foot, trays) =
        if is_roomy { rest.split_bottom(42.0, gap::LARGE) } else { rest.split_bottom(22.0, gap::TIGHT) };

    // The head shows the avatar, the name and the buttons.
    let id = ItemId::consumer(member.name).to_string();
    let initial = Roster::initial_of(model.input.subject.label(member.name));
    let (avatar, head) = match head.split_left(head.height, gap::LARGE) {
        (badge, rest) if is_roomy && area.width >= AVATAR_FROM => {
            (marks::pill(badge, &initial, font_size::BODY, Tone::Dim, true), rest)
        }
        _ => (Vec::new(), head),
    };
    let size = if is_roomy { font_size::HEADING } else { font_size::BODY };
    let title = Font::bold(size).text(head.at(0.0, 0.5), &member.title).fit(head.width * 0.6);
    let offers = Offers::of(&model.input, |state| actions::consumer(state, member.name));
    let beside = head.split_left(title.width(), 0.0).1;
    let buttons = controls::buttons(model.input.subject);
    let beside = offers.place(picture, (&id, &member.title), &buttons, beside, HEART_WIDTH);

    // The status also decides the color of the card's border.
    let (wordings, tone) = status(model, member);
    let words = Font::SMALL_BOLD.left(Area { width: line.width * 0.62, ..line }, &wordings).tone(tone);
    line = line.split_left(words.width(), if wordings[0].is_empty() { 0.0 } else { gap::MEDIUM }).1;
    let body = if tone == Tone::Dim { marks::card(area) } else { marks::card(area).stroke(tone, 1.5) };
    let label = tr!("{heading}. {detail}", heading = member.title, detail = wordings[0]);
    let card = Item::new(&id).with(body).with_all(avatar).with(title).with(words);
    let card = offers.attach(card.named(&id, Tone::Ink).label(label.trim_end()).cause());
    picture.add(if card.menu.is_empty() { card } else { card.selectable() });

    // A consumer that does not exist yet has no heartbeats, timers or records.
    if member.client.is_none() {
        return;
    }
    if model.input.subject.shows(HEARTBEATS) {
        picture.add(heart(model, member, beside).inside(&id));
    }
    timers::draw(picture, model, member, foot);

    // The middle of the card shows the current batch, the consumer's history or its latest calls.
    let is_about_calls = model.input.subject.names_layer(CALLBACKS);
    let has_work = !member.batch.is_empty() || !(is_about_calls || member.positions.is_empty());
    let calls = Calls::of(model, member);
    // If the status line is empty, move the record boxes up into it.
    let lift = if calls.is_none() && wordings[0].is_empty() { line.height / 2.0 } else { 0.0 };
    let trays = Area { y: trays.y - lift, ..trays };
    let history = if member.batch.is_empty() { history::item(model, member, trays) } else { None };
    if let Some(calls) = calls {
        // Instead of empty record boxes, show how the consumer lost its partitions.
        if !has_work && history.is_none() && member.state != ConsumerState::Crashed {
            return picture.add(calls.item(member, trays));
        }
        picture.add(calls.item(member, line));
    }
    match history {
        Some(history) => picture.add(history),
        None => {
            let rest = buffer::draw(picture, model, member, trays);
            batch::draw(picture, model, member, rest, lanes);
        }
    }
}

/// Returns the wordings of the status, longest first. For a consumer that is working normally, the only one is empty.
fn activity(model: &Model<'_>, member: &Member<'_>) -> (Vec<String>, Tone) {
    let quiet = |wordings: &[&str]| (Vec::from_iter(wordings.iter().map(|words| (*words).to_owned())), Tone::Dim);
    if member.is_resting {
        return quiet(&[tr!("Ready to poll"), tr!("Ready")]);
    }

    // The consumer's own problem comes first, then its part in the leading explanation, then its ordinary state.
    let part = viewkit::status::in_explanation(&model.input, member.name);
    match (viewkit::status::trouble(&model.input, member.name), part) {
        (Some(mut trouble), part) => {
            // Put longer wordings in front of the shared ones, for cards that have room.
            let longer = match (member.state, &trouble.wordings[..]) {
                (ConsumerState::Crashed, _) => Some(tr!("Crashed: its batch and its position are gone").to_owned()),
                (ConsumerState::Failed, [name, shorter]) if name != shorter => Some(tr!("Failed with {name}")),
                _ => None,
            };
            trouble.wordings.splice(..0, longer);
            let both = part.map(|part| format!("{} · {}", trouble.wordings[0], part.wordings[0]));
            trouble.wordings.splice(..0, both);
            (trouble.wordings, trouble.tone)
        }
        (None, Some(part)) => (part.wordings, part.tone),
        _ if member.state == ConsumerState::NotStarted => quiet(&[tr!("Not started")]),
        _ if member.state == ConsumerState::Rebalancing => quiet(&[tr!("Rebalancing")]),
        _ if member.membership().is_some_and(|it| it.owned.is_empty()) => quiet(&[tr!("No partitions")]),
        _ => quiet(&[""]),
    }
}

/// Returns the status, with the injected faults that it does not mention.
fn status(model: &Model<'_>, member: &Member<'_>) -> (Vec<String>, Tone) {
    let run = model.input.run();
    let (wordings, tone) = activity(model, member);
    let (usual, current) = run.starts.processing(member.name, run.snapshot.moment);
    // A consumer that has timed out, or that its group refuses, still runs. Its status must not hide injected faults.
    let running =
        member.client.filter(|client| member.state != ConsumerState::NotStarted && !actions::has_ended(client));
    let is_hiding = matches!(member.state, ConsumerState::Failed | ConsumerState::TimedOut);
    let with_hidden = |status: &str| match running {
        Some(client) if is_hiding && client.process == ClientProcess::Frozen => tr!("{status}, frozen"),
        Some(client) if is_hiding && client.is_paused => tr!("{status}, not polling"),
        _ => status.to_owned(),
    };
    let with_faults = |words: &str| match words {
        _ if current <= usual || running.is_none() => with_hidden(words),
        "" => tr!("Slow: {duration} per record", duration = messages::short_duration(current.0)),
        _ => tr!("{status}, slow", status = with_hidden(words)),
    };
    (wordings.iter().map(|words| with_faults(words)).collect(), tone)
}

fn heart(model: &Model<'_>, member: &Member<'_>, area: Area) -> Item {
    let due = if member.state.sends_heartbeats() { member.membership().and_then(|it| it.heartbeat_due) } else { None };

    // Java and librdkafka have a heartbeat thread. Some other libraries send heartbeats from the processing thread.
    let has_thread = member.membership().is_some_and(|it| it.is_librdkafka) || controls::library(member) == "java";
    let tuned = member.spec.as_ref().filter(|spec| spec.configs.contains_key(Key::SessionTimeout.name()));
    let timeout = tuned.and_then(|spec| spec.number(Key::SessionTimeout));
    let timeout = timeout.map(|millis| messages::short_duration(millis * 1_000));
    let threaded = tr!("A separate thread sends heartbeats");
    let timed = timeout
        .map_or(threaded.to_owned(), |time| tr!("A separate thread sends heartbeats. session.timeout.ms is {time}"));
    let (wordings, icon, tone) = match due {
        Some(_) if has_thread => ([timed.as_str(), tr!("Heartbeats"), ""], Icon::Heart, Tone::Good),
        Some(_) => ([tr!("Heartbeats"), "", ""], Icon::Heart, Tone::Good),
        None => ([tr!("No heartbeats"), "", ""], Icon::Cross, Tone::Dim),
    };

    // The heart grows shortly before each heartbeat.
    let radius = if due.is_some_and(|due| due.since(model.input.now).0 <= PULSE) { 11.0 } else { 9.0 };
    let (badge, rest) = area.split_left(HEART_WIDTH, gap::SMALL);
    Item::new(format!("heartbeat:{}", member.name))
        .with(Part::circle(badge.center(), radius).fill(tone.shade(Shade::Tint)))
        .with(Part::icon(icon, badge.center(), radius + 2.0, tone))
        .with(Font::SMALL.left(rest, &wordings).dim())
        .named(HEARTBEATS, tone)
        .label(wordings[0])
}
