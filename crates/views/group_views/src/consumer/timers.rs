//! A consumer's timers: its countdown, its next commit, its heartbeats and its poll deadline.

use config_keys::names::POLL_RECORDS;
use config_keys::{Configured, Key};
use engine::snapshot::{ConsumerState, Owner, Timer, TimerKind};
use engine::{Duration, Time};
use messages::tr;
use picture::{Area, Icon, Item, ItemId, Part, Picture, Shade, Tone};
use viewkit::explain::RunEntity;
use viewkit::status;
use viewkit::{Countdown, Font, Wait, shapes};

use super::calls::{CALLBACKS, Calls};
use super::controls;
use super::member::Member;
use super::model::Model;
use crate::situation;

pub const HEARTBEATS: &str = "heartbeats";
pub const DEADLINE: &str = "deadline";
const HEART_WIDTH: f32 = 22.0;
/// How long the heart icon is enlarged before each heartbeat, in microseconds.
const PULSE: u64 = 700_000;

/// What a consumer is waiting for, or others because of it: a session timeout first, and then the poll timeout.
pub fn wait(model: &Model<'_>, member: &Member<'_>) -> Option<Wait> {
    let input = &model.input;
    let timers = input.run().snapshot.timers_of_consumer(member.name);
    let timers = Vec::from_iter(timers.filter(|timer| timer.until > input.now && input.shows_future));
    let session = timers.iter().copied().find(|it| matches!(it.kind, TimerKind::Session | TimerKind::OldSession));
    if let Some(timer) = session.or_else(|| initial_delay(model, member)) {
        return Some(Wait::on_owner(timer, format!("session:{}", member.name)));
    }
    if !member.state.is_alive() || member.state == ConsumerState::Frozen {
        return None;
    }
    let poll = timers.iter().find(|it| matches!(it.kind, TimerKind::PollInterval | TimerKind::PollCheck));
    poll.map(|timer| Wait::on_owner(timer, format!("poll:{}", member.name))).or_else(|| awaited(model, member))
}

fn initial_delay<'a>(model: &Model<'a>, member: &Member<'_>) -> Option<&'a Timer> {
    let owner = Owner::Group(model.coordinated()?.group.clone());
    let timer = model.input.run().snapshot.timer(TimerKind::InitialDelay, &owner)?;
    (member.state.sends_heartbeats() && timer.until > model.input.now).then_some(timer)
}

/// The countdown of the transaction or the broker that this consumer waits for. Other members have their own.
fn awaited(model: &Model<'_>, member: &Member<'_>) -> Option<Wait> {
    let input = &model.input;
    if !input.shows_future || status::part(input, &RunEntity::Consumer(member.name.into())) != Some(status::Part::Waits)
    {
        return None;
    }
    let leading = input.leading()?;
    if matches!(leading.next.as_ref()?.timer.owner, Owner::Consumer(_)) {
        return None;
    }
    let wait = situation::countdown(&leading)?;
    Some(Wait { id: format!("{}:{}", wait.id, member.name), ..wait })
}

/// Whether the rows have a line for heartbeats, the deadline, the fetch buffer and calls.
pub fn has_line(model: &Model<'_>) -> bool {
    let subject = model.input.subject;
    [HEARTBEATS, DEADLINE, CALLBACKS]
        .iter()
        .any(|layer| subject.shows(layer) || subject.named.iter().any(|it| it == layer))
}

/// The size of the fetch buffer, if it holds records and the consumer sets `max.poll.records` or a fetch config.
fn buffered(member: &Member<'_>) -> Option<String> {
    let count = member.membership().map_or(0, |it| it.buffered_count);
    let mut configs = member.spec.iter().flat_map(|spec| spec.configs.keys());
    let is_wanted = configs.any(|name| name == POLL_RECORDS || name.contains("fetch."));
    (is_wanted && count > 0).then(|| tr!("Fetch buffer: {count}", count = messages::grouped(count)))
}

/// Draws the line of details. If the calls are too long for their share of it, the deadline gives way.
pub fn draw_line(picture: &mut Picture, model: &Model<'_>, member: &Member<'_>, mut line: Area, calls: Option<Calls>) {
    let subject = model.input.subject;
    let id = ItemId::consumer(member.name).to_string();
    let is_polling = member.state.is_alive() && member.state != ConsumerState::Frozen;
    let is_wanted = member.is_late || member.state == ConsumerState::TimedOut || subject.shows(DEADLINE);
    let limit =
        member.poll.interval_max.filter(|_| is_polling && is_wanted && (calls.is_none() || line.width >= 800.0));
    if subject.shows(HEARTBEATS) {
        let is_alone = limit.is_none() && calls.is_none();
        let own;
        (own, line) = line.split_left(
            if is_alone {
                line.width
            } else if line.width >= 560.0 {
                116.0
            } else {
                HEART_WIDTH + 2.0
            },
            4.0,
        );
        picture.add(heart(model, member, own).inside(&id));
    }
    if let Some(limit) = limit {
        let own;
        (own, line) = line.split_left(if calls.is_some() { line.width * 0.4 } else { line.width }, 12.0);
        picture.add(deadline(model.input.now, member, limit, own).inside(&id));
    }
    calls.into_iter().for_each(|calls| picture.add(calls.item(member, line)));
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
    let radius = if due.is_some_and(|due| due.since(model.input.now).0 <= PULSE) { 10.0 } else { 8.0 };
    let (badge, rest) = area.split_left(HEART_WIDTH, 2.0);
    Item::new(format!("heartbeat:{}", member.name))
        .with(Part::circle(badge.center(), radius).fill(tone.shade(Shade::Tint)))
        .with(Part::icon(icon, badge.center(), radius + 2.0, tone))
        .with(Font::SMALL.left(rest, &wordings).dim())
        .named(HEARTBEATS, tone)
        .label(wordings[0])
}

fn deadline(now: Time, member: &Member<'_>, limit: Duration, area: Area) -> Item {
    // The color warns when three quarters of `max.poll.interval.ms` have passed.
    let elapsed = member.poll.polled.map(|polled| now.since(polled).0);
    let tone = match elapsed.unwrap_or(0) {
        time if time >= limit.0 => Tone::Bad,
        time if time >= limit.0 / 4 * 3 => Tone::Warn,
        _ => Tone::Dim,
    };

    // List the wordings from the longest to the shortest.
    let most = messages::short_duration(limit.0);
    let wordings = match elapsed.map(messages::duration) {
        Some(time) => vec![
            tr!("{time} since the last poll(). max.poll.interval.ms is {most}"),
            tr!("{time} of max.poll.interval.ms ({most})"),
            tr!("{time} of {most} since poll()"),
            tr!("poll(): {time} of {most}"),
            tr!("{time} of {most}"),
        ],
        None => vec![tr!("Waiting in poll(). max.poll.interval.ms is {most}"), tr!("Waiting in poll()").to_owned()],
    };

    // Draw the text above a progress bar.
    let (line, below) = area.split_top(15.0, 1.0);
    Item::new(format!("deadline:{}", member.name))
        .with_all(shapes::progress(
            Area { height: 4.0, ..below },
            elapsed.unwrap_or(0) as f32 / limit.0.max(1) as f32,
            tone,
        ))
        .with(Font::SMALL.left(line, &wordings).tone(if tone == Tone::Dim { Tone::Ink } else { tone }))
        .named(DEADLINE, Tone::Ink)
        .label(&wordings[0])
        .counting()
}

/// Says when the next commit is sent, and how many records wait in the fetch buffer. Where `is_quiet`, a screen reader
/// alone is told of a consumer that commits in the usual way.
pub fn commit(model: &Model<'_>, member: &Member<'_>, line: Area, is_quiet: bool) -> Item {
    let now = model.input.now;
    let poll = &member.poll;
    let timer = poll.commit_due.zip(poll.commit_interval).filter(|_| member.state != ConsumerState::TimedOut);
    let rule = if poll.commits_in_background { tr!("Sent in the background") } else { tr!("Sent only inside poll()") };
    let mut wordings = match (timer, member.commit_order()) {
        (Some((until, interval)), _) if until > now => {
            let since = Time(until.0.saturating_sub(interval.0));
            let left = Countdown { id: "", what: &[], since, until }.time_left(now);
            let next = tr!("Next auto-commit in {left}");
            vec![format!("{next} · {rule}"), next, tr!("Commit in {left}")]
        }
        (timer, order) => Vec::from(
            match order {
                _ if timer.is_some() => [tr!("Auto-commit pending"), tr!("Commit pending")],
                _ if member.state == ConsumerState::TimedOut => {
                    [tr!("Must rejoin before it can commit"), tr!("Must rejoin")]
                }
                Some("before") => [tr!("Commits before processing"), tr!("Commits first")],
                Some("after") => [tr!("Commits after processing"), tr!("Commits afterward")],
                Some("manual") => [tr!("Auto-commit is off"), tr!("No auto-commit")],
                _ => [tr!("Auto-commit is on"), tr!("Auto-commit")],
            }
            .map(str::to_owned),
        ),
    };
    wordings.splice(..0, buffered(member).map(|buffer| format!("{buffer} · {}", wordings[wordings.len() - 1])));
    let item = Item::new(format!("commit:{}", member.name)).named("commit", Tone::Ink).label(&wordings[0]).counting();
    let is_said =
        !is_quiet || member.commit_order() != Some("auto") || model.input.subject.named.iter().any(|it| it == "commit");
    let words = Font::SMALL.whole(line.at(0.0, 0.5), &wordings, line.width).filter(|_| is_said);
    item.with(Part::rect(line, 0.0)).with_all(words.map(picture::Text::dim))
}
