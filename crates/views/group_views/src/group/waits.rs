//! What a group is waiting for, as countdowns.

use analysis::groups::Member;
use engine::group::{ClientMemberState, GroupState, GroupType};
use engine::snapshot::{Owner, Timer, TimerKind};
use engine::{Duration, Time};
use messages::tr;
use ordering::Order;
use picture::{Area, Item, Part, Picture, Tone};
use viewkit::explain::{RunEntity, countdown};
use viewkit::labels::Space;
use viewkit::{Countdown, Font, Wait};

use super::HEARTBEATS;
use super::model::Model;
use crate::situation;

/// A ring stands for at least this long, so that its time is written in seconds.
const RING_MIN: u64 = 2_000_000;
/// A shorter wait is over before anyone could skip it.
const SKIP_MIN: Duration = Duration::from_millis(400);
/// The room of the ring, the time and "Skip ahead".
const CHROME: f32 = 166.0;
/// The part of it that is not needed where the user may not act.
const SKIP_WIDTH: f32 = 80.0;
/// Above a narrower card, a countdown has the short button and is within `COMPACT` wide.
const ROOMY: f32 = 280.0;
const COMPACT: (f32, f32) = (225.0, 250.0);
/// The least room that a countdown can be drawn in.
const WIDTH_MIN: f32 = 110.0;

/// A countdown and where it belongs.
struct Entry {
    id: String,
    what: Vec<String>,
    since: Time,
    until: Time,
    /// The member above whose card it stands.
    member: Option<usize>,
}

impl Entry {
    fn new(wait: Wait, member: Option<usize>) -> Entry {
        let Wait { id, what, since, until, .. } = wait;
        Entry { id, what, since, until, member }
    }
}

/// Says what will happen to a consumer, in a long and a short form.
type Wordings = fn(&str) -> [String; 2];

/// The session or the poll interval of a member.
fn timeout(model: &Model<'_>, timer: &Timer) -> Option<Entry> {
    let Owner::Consumer(name) = &timer.owner else { return None };
    let member = model.roster.place(name)?;
    let id = match timer.kind {
        TimerKind::Session | TimerKind::OldSession => format!("session:{name}"),
        TimerKind::PollInterval | TimerKind::PollCheck => format!("poll:{name}"),
        _ => return None,
    };
    let label = model.roster.label(member);
    let mut entry = Entry::new(Wait::naming(timer, id, label), Some(member));
    let [_, shortest] = countdown::naming(timer.kind, &model.roster.initial(member));
    entry.what.push(shortest);
    Some(entry)
}

/// The heartbeat or the poll at which a member takes its next step in a rebalance.
fn next_step(model: &Model<'_>, member: &Member<'_>) -> Option<Entry> {
    let client = &member.client;
    let record = member.record?;

    // Only a member that the rebalance is waiting for, and that can respond, has a next step.
    let is_needed = match model.protocol() {
        GroupType::Classic => model.state() == GroupState::PreparingRebalance && !record.is_joining,
        _ => {
            model.state() == GroupState::Assigning
                || member.held.iter().any(|row| !member.target.contains(row))
                || member.target.iter().any(|&row| model.partitions[row].is_in_transit())
        }
    };
    if !is_needed || !client.is_running() || client.is_paused || client.callback.is_some() {
        return None;
    }

    // The step is the next heartbeat, or the next poll if a slow member is busy for longer than that.
    let heartbeat = if client.state == ClientMemberState::Stable { client.heartbeat_due } else { None };
    let polls: Wordings = |consumer| [tr!("{consumer} polls again"), tr!("{consumer} polls")];
    let beats: Wordings = |consumer| [tr!("{consumer}'s next heartbeat"), tr!("{consumer}'s heartbeat")];
    let (what, until) = match client.busy_until.filter(|until| model.is_slow(member) && Some(*until) > heartbeat) {
        Some(until) => (polls, until),
        None => (beats, heartbeat?),
    };

    let [long, short] = what(model.roster.label(member.place));
    let [_, shortest] = what(&model.roster.initial(member.place));
    Some(Entry {
        id: format!("step:{}", model.roster.names[member.place]),
        what: vec![long, short, shortest],
        since: model.latest_change(),
        until,
        member: Some(member.place),
    })
}

/// The initial rebalance delay, or the rebalance timeout if no earlier timeout will open the barrier.
fn barrier(model: &Model<'_>, timeouts: &[Entry]) -> Option<Entry> {
    let owner = Owner::Group(model.group?.group.clone());
    let timer = model.input.run().snapshot.timers.iter().find(|timer| timer.owner == owner)?;
    let awaited = model.awaited();
    let outlasts = |entry: &Entry| entry.until >= timer.until && entry.member.is_some_and(|it| awaited.contains(&it));
    let is_next = timer.kind == TimerKind::InitialDelay || timeouts.iter().any(outlasts);
    is_next.then(|| Entry::new(Wait::on_owner(timer, "barrier".to_owned()), None))
}

/// The countdown of the group's problem, such as an open transaction's. It stands above the first member involved.
fn of_problem(model: &Model<'_>) -> Option<Entry> {
    let problem = model.shown_problem()?;
    let member = problem.blockers.iter().chain(&problem.waiters).find_map(|subject| match subject {
        RunEntity::Consumer(name) => model.roster.place(name),
        _ => None,
    });
    Some(Entry::new(situation::countdown(problem)?, member))
}

/// The timeouts that are running, the earliest first. Without any, the next step of a rebalance.
fn all(model: &Model<'_>) -> Vec<Entry> {
    let timers = &model.input.run().snapshot.timers;
    let mut waits = Vec::from_iter(timers.iter().filter_map(|timer| timeout(model, timer)));
    waits.extend(barrier(model, &waits));
    waits.extend(of_problem(model));
    // A consumer that has restarted twice has two old sessions, and the problem's timer is usually one of the others.
    let mut ids = Vec::new();
    waits.retain(|wait| {
        let is_wanted = wait.until > model.input.now && !ids.contains(&wait.id);
        ids.push(wait.id.clone());
        is_wanted
    });
    if waits.is_empty() {
        let steps = model.members.iter().filter_map(|member| next_step(model, member));
        waits.extend(steps.filter(|step| step.until > model.input.now).min_by_key(|step| step.until));
    }
    waits.order_by_key(|wait| wait.until);
    waits
}

/// The part of a line for the countdown of a card. It ends where the card does, so that the button at its end is never
/// above the next card.
fn stretch_above(card: Area, line: Area) -> Area {
    let width = if card.width >= ROOMY { card.width } else { card.width.clamp(COMPACT.0, COMPACT.1) };
    let x = (card.right() - width).max(line.x);
    Area { x, width: (card.right() - x).max(WIDTH_MIN), ..line }
}

/// Draws the waits that fit on a line, each above its member's card. Returns the room that they take.
pub fn draw(picture: &mut Picture, model: &Model<'_>, line: Area, cards: &[Area], prefix: &str) -> Vec<Area> {
    if line.width < WIDTH_MIN || !model.input.shows_future {
        return Vec::new();
    }
    let mut space = Space::unbounded();
    let mut taken = Vec::new();
    for wait in all(model) {
        // Measure the countdown, and limit it to the part of the line above its member's card.
        let is_long = wait.until.since(wait.since) > Duration::from_secs(99);
        let width = Font::SMALL_BOLD.width(&wait.what[0]) + CHROME + if is_long { 16.0 } else { -8.0 };
        let width = width - if model.input.subject.may_adjust("commands") { 0.0 } else { SKIP_WIDTH };
        let card = wait.member.and_then(|member| cards.get(model.card_of(member)?));
        let line =
            if model.input.size.is_narrow() { line } else { card.map_or(line, |card| stretch_above(*card, line)) };
        let width = width.min(line.width);

        // The ring of a session interrupts the wire on which no heartbeats come. Others stand beside it.
        let indent = if !model.shows(HEARTBEATS) {
            width / 2.0
        } else if wait.id.starts_with("session") {
            9.0
        } else {
            -16.0
        };
        let x = card.map_or(line.x, |card| card.center().x - indent).min(line.right() - width).max(line.x);
        let area = Area { x, width, ..line };
        if space.place([area]).is_none() {
            continue;
        }

        // Draw the countdown on a plate that hides the wires behind it.
        let id = format!("{prefix}{}", wait.id);
        picture.add(Item::new(format!("plate:{id}")).with(Part::rect(area.inset(-2.0, 2.0), 9.0).fill(Tone::Panel)));
        let since = wait.since.min(Time(wait.until.0.saturating_sub(RING_MIN)));
        let what = Vec::from_iter(wait.what.iter().map(String::as_str));
        Countdown { id: &id, what: &what, since, until: wait.until }.draw(picture, model.input, area);

        // A wait that is nearly over has no button to skip it.
        if wait.until.since(model.input.now) < SKIP_MIN {
            picture.controls.retain(|control| !area.holds(control.area));
        }
        taken.push(area);
    }
    taken
}
