//! What a group is waiting for, as countdowns.

use analysis::groups::Member;
use engine::group::{ClientMemberState, GroupState, GroupType};
use engine::snapshot::{Owner, Timer, TimerKind};
use engine::{Duration, Time};
use messages::tr;
use ordering::Order;
use picture::{Area, Picture};
use viewkit::explain::{RunEntity, countdown};
use viewkit::{Countdown, Font, Wait};
use world::Client;

use super::model::Model;
use crate::situation;

/// A ring stands for at least this long, so that its time is written in seconds.
const RING_MIN: u64 = 2_000_000;
/// A shorter wait is over before anyone could skip it.
const SKIP_MIN: Duration = Duration::from_millis(400);

/// The room for the ring, the time and "Skip ahead", and the least room in which a countdown can be drawn.
const CHROME: f32 = 180.0;
const WIDTH_MIN: f32 = 110.0;

/// A countdown and where it belongs.
struct Entry {
    id: String,
    what: Vec<String>,
    since: Time,
    until: Time,
    /// The wordings for a countdown that stands apart from its member, if those differ.
    named: Option<Vec<String>>,
    /// The member that it belongs to.
    member: Option<usize>,
}

impl Entry {
    fn new(wait: Wait, member: Option<usize>) -> Entry {
        let Wait { id, what, since, until, .. } = wait;
        Entry { id, what, since, until, named: None, member }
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
    let [long, short] = countdown::naming(timer.kind, label);
    let [_, shortest] = countdown::naming(timer.kind, &model.roster.initial(member));
    Some(Entry { named: Some(vec![long, short, shortest]), ..Entry::new(Wait::on_owner(timer, id), Some(member)) })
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
        named: None,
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

/// The countdown of the group's problem, such as an open transaction's. It belongs to the first member involved.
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

impl Entry {
    fn with_countdown(&self, read: impl FnOnce(&Countdown<'_>)) {
        let since = self.since.min(Time(self.until.0.saturating_sub(RING_MIN)));
        let what = Vec::from_iter(self.what.iter().map(String::as_str));
        read(&Countdown { id: &self.id, what: &what, since, until: self.until });
    }

    /// A wait that is nearly over has no button to skip it.
    fn can_be_skipped(&self, now: Time) -> bool {
        self.until.since(now) >= SKIP_MIN
    }
}

/// Gives each member its earliest countdown. That of the whole group goes to the first member that waits.
pub fn attach(model: &Model<'_>, clients: &mut [Client]) {
    let input = model.input;
    let first_waiting = model.joined().next().map(|member| member.place);
    for mut wait in all(model).into_iter().filter(|_| input.shows_future) {
        let member = wait.member.or(model.awaited().first().copied()).or(first_waiting);
        let client = member.and_then(|member| model.seat_of(member)).map(|seat| &mut clients[seat]);
        let Some(client) = client.filter(|client| client.wait.is_none() && client.state.is_some()) else { continue };
        wait.with_countdown(|countdown| countdown.attach(input, client));
        if let Some(own) = &mut client.wait {
            // A screen reader meets the countdown and its button apart from the member, so they name it.
            wait.what = wait.named.take().unwrap_or(wait.what);
            wait.with_countdown(|countdown| {
                *own = world::Wait { wordings: own.wordings.clone(), ..countdown.on_owner(input) }
            });
            own.skip.take_if(|_| !wait.can_be_skipped(input.now));
        }
    }
}

/// Draws the earliest countdown on a line, apart from its member. Returns whether there is one.
pub fn draw(picture: &mut Picture, model: &Model<'_>, line: Area, prefix: &str) -> bool {
    let first = all(model).into_iter().next().filter(|_| line.width >= WIDTH_MIN && model.input.shows_future);
    let Some(mut wait) = first else { return false };
    if let Some(named) = wait.named.take() {
        wait.what = named;
    }
    wait.id.insert_str(0, prefix);
    let area = Area { width: line.width.min(Font::SMALL_BOLD.width(&wait.what[0]) + CHROME), ..line };
    wait.with_countdown(|countdown| countdown.draw(picture, model.input, area));
    if !wait.can_be_skipped(model.input.now) {
        picture.controls.retain(|control| !area.holds(control.area));
    }
    true
}
