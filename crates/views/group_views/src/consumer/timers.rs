//! Draws the timers at the bottom of a consumer's box (card): the poll deadline, the next commit and any other
//! countdown.

use engine::snapshot::{ConsumerState, Owner, Timer, TimerKind};
use engine::{Duration, Time};
use messages::tr;
use picture::{Area, Item, ItemId, Picture, Shade, Tone};
use viewkit::explain::RunEntity;
use viewkit::status::{self, Part};
use viewkit::{Countdown, Font, Wait, gap, shapes};

use super::member::Member;
use super::model::Model;
use crate::situation;

pub const DEADLINE: &str = "deadline";

const TWO_LINES_FROM: f32 = 36.0;

pub fn draw(picture: &mut Picture, model: &Model<'_>, member: &Member<'_>, mut area: Area) {
    let input = &model.input;
    let timers = input.run().snapshot.timers_of_consumer(member.name);
    let timers = Vec::from_iter(timers.filter(|timer| timer.until > input.now));

    // A session timeout or the initial rebalance delay takes the whole area.
    let session = timers.iter().copied().find(|it| matches!(it.kind, TimerKind::Session | TimerKind::OldSession));
    if let Some(timer) = session.or_else(|| initial_delay(model, member)) {
        return Wait::on_owner(timer, format!("session:{}", member.name)).draw(picture, input, area);
    }
    if !member.state.is_alive() || member.state == ConsumerState::Frozen {
        return;
    }

    // The poll deadline takes the left part, if it is requested or at risk.
    let is_wanted = member.is_late || member.state == ConsumerState::TimedOut || input.subject.shows(DEADLINE);
    if is_wanted && let Some(limit) = member.poll.interval_max {
        let (left, right) = area.split_left(area.width * if area.width >= 600.0 { 0.6 } else { 0.44 }, 14.0);
        picture.add(deadline(input.now, member, limit, left).inside(ItemId::consumer(member.name)));
        area = right;
    }

    // The remaining part shows what the consumer is waiting for, or else its next commit.
    let line = Area::around(area.center(), area.width, area.height.min(TWO_LINES_FROM));
    if let Some(timer) = timers.iter().find(|it| matches!(it.kind, TimerKind::PollInterval | TimerKind::PollCheck)) {
        Wait::on_owner(timer, format!("poll:{}", member.name)).draw(picture, input, line);
    } else if let Some(wait) = awaited(model, member) {
        wait.draw(picture, input, line);
    } else {
        picture.add(commit(input.now, member, area).inside(ItemId::consumer(member.name)));
    }
}

fn initial_delay<'a>(model: &Model<'a>, member: &Member<'_>) -> Option<&'a Timer> {
    let owner = Owner::Group(model.coordinated()?.group.clone());
    let timer = model.input.run().snapshot.timer(TimerKind::InitialDelay, &owner)?;
    (member.state.sends_heartbeats() && timer.until > model.input.now).then_some(timer)
}

/// The countdown of the transaction or the broker that this consumer waits for. Other members have their own.
fn awaited(model: &Model<'_>, member: &Member<'_>) -> Option<Wait> {
    let input = &model.input;
    if !input.shows_future || status::part(input, &RunEntity::Consumer(member.name.into())) != Some(Part::Waits) {
        return None;
    }
    let leading = input.leading()?;
    if matches!(leading.next.as_ref()?.timer.owner, Owner::Consumer(_)) {
        return None;
    }
    let wait = situation::countdown(&leading)?;
    Some(Wait { id: format!("{}:{}", wait.id, member.name), ..wait })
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
    let rows = if area.height >= TWO_LINES_FROM {
        area.inset(0.0, 5.0).split_top(16.0, 5.0)
    } else {
        area.split_top(15.0, 1.0)
    };
    Item::new(format!("deadline:{}", member.name))
        .with_all(shapes::progress(rows.1, elapsed.unwrap_or(0) as f32 / limit.0.max(1) as f32, tone))
        .with(Font::SMALL.left(rows.0, &wordings).tone(if tone == Tone::Dim { Tone::Ink } else { tone }))
        .named(DEADLINE, Tone::Ink)
        .label(&wordings[0])
        .counting()
}

/// Draws a label that says when the next commit will be sent.
fn commit(now: Time, member: &Member<'_>, mut area: Area) -> Item {
    let mut item = Item::new(format!("commit:{}", member.name)).named("commit", Tone::Accent).counting();
    let is_tall = area.height >= TWO_LINES_FROM;
    let poll = &member.poll;

    // Without a commit timer, the label says how the consumer commits.
    let mut wordings = match member.commit_order() {
        _ if member.state == ConsumerState::TimedOut => [tr!("Must rejoin before it can commit"), tr!("Must rejoin")],
        Some("before") => [tr!("Commits before processing"), tr!("Commits first")],
        Some("after") => [tr!("Commits after processing"), tr!("Commits afterward")],
        Some("manual") => [tr!("Auto-commit is off"), tr!("No auto-commit")],
        _ => [tr!("Auto-commit is on"), tr!("Auto-commit")],
    }
    .map(str::to_owned);

    // With a commit timer, a ring and the label count down to the next auto-commit.
    let timer = poll.commit_due.zip(poll.commit_interval);
    if member.state != ConsumerState::TimedOut
        && let Some((until, interval)) = timer
    {
        let countdown = Countdown { id: "", what: &[], since: Time(until.0.saturating_sub(interval.0)), until };
        let (ring, rest) = area.split_left(if is_tall && area.width >= 220.0 { 32.0 } else { 18.0 }, gap::MEDIUM);
        let [track, arc] = countdown.ring(now, ring.center(), ring.width / 2.0 - 2.0);
        item = item.with(track.stroke(Tone::Accent.shade(Shade::Tint), 3.0)).with(arc.stroke(Tone::Accent, 3.0));
        wordings = match countdown.time_left(now) {
            left if until > now => [tr!("Next auto-commit in {left}"), tr!("Commit in {left}")],
            _ => [tr!("Auto-commit pending"), tr!("Commit pending")].map(str::to_owned),
        };
        area = rest;

        // A second line says where the client sends its auto-commits from.
        if is_tall {
            let rule = if poll.commits_in_background {
                [tr!("Sent in the background"), tr!("In the background")]
            } else {
                [tr!("Sent only inside poll()"), tr!("Only in poll()")]
            };
            item = item.with(Font::SMALL.left(rest.inset(0.0, 3.0).row(1, 2, 0.0), &rule).dim());
            area = rest.inset(0.0, 3.0).row(0, 2, 0.0);
        }
    }
    item.with(Font::SMALL_BOLD.left(area, &wordings).tone(Tone::Accent)).label(&wordings[0])
}
