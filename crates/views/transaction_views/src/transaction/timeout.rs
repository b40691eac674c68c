//! `transaction.timeout.ms`: the countdown to the abort, and a gauge for a run in which a transaction times out.

use engine::transaction::{TransactionEvent, TransactionState};
use engine::{Event, EventKind};
use picture::{Area, Item, Part, Point, Shade, Text, Tone, point, text};
use viewkit::{Countdown, Input, font_size};

use super::chips::first_fitting;
use super::excerpt;
use super::model::Model;
use super::participants::Participants;
use super::state_log::marker_of;

/// Where the limit is on the gauge, at most. The rest is for the time until the coordinator next checks.
const LIMIT_AT: f32 = 0.8;
/// The height of the line below a gauge that names its limit.
pub const AXIS: f32 = 18.0;
/// With more checks than this within the limit, they are not marked.
const CHECKS_MAX: u64 = 12;

/// Counts down to the next abort: the coordinator's first check after an open transaction's timeout.
pub fn countdown(model: &Model<'_>) -> Option<Countdown<'static>> {
    // In a still picture, a timeout that nobody has set or will reach only distracts.
    let is_set =
        model.input.run().scenario.producers.iter().any(|it| it.configs.contains_key("transaction.timeout.ms"));
    if model.is_sheet && model.timeout.is_none() && !is_set {
        return None;
    }
    let open =
        model.log.transactions.iter().filter(|known| {
            known.state == TransactionState::Ongoing && known.pending_state.and_then(marker_of).is_none()
        });
    let countdowns = open.filter_map(|known| {
        let (since, (until, every)) = (known.started?, crate::deadline::of(model.input, known)?);
        // With rare checks, the abort comes well after the timeout.
        let what: &[&str] = if every <= 1_000_000 { &["Times out"] } else { &["Timeout noticed", "Auto-abort"] };
        Some(Countdown { id: "transaction", what, since, until })
    });
    let is_steady = model.rates.as_ref().is_some_and(|rates| rates.is_steady);
    countdowns.min_by_key(|countdown| countdown.until).filter(|_| model.input.shows_future && !is_steady)
}

/// How long the transaction of one id has been open, in microseconds.
pub struct Timeout {
    limit: u64,
    /// How long the first transaction that times out is open.
    aborted_after: u64,
    /// `None` between transactions.
    open_for: Option<u64>,
    /// The coordinator has aborted it, and no other has begun.
    has_expired: bool,
    /// The time from its start to the coordinator's first check, and between checks.
    checks: Option<(u64, u64)>,
}

/// The id, how long its transaction was open, and its limit.
fn timed_out(event: &Event) -> Option<(&str, u64, u64)> {
    match &event.kind {
        EventKind::Transaction(TransactionEvent::TransactionTimedOut { transactional_id, open_for, limit, .. }) => {
            Some((transactional_id, open_for.0, limit.0))
        }
        _ => None,
    }
}

impl Timeout {
    /// Follows the first id of the participants whose transaction times out, if there is one.
    pub fn new(participants: &Participants<'_>, input: &Input<'_>) -> Option<Timeout> {
        let run = input.run();
        let (id, aborted_after, limit) =
            excerpt::events(run).filter_map(timed_out).find(|(id, ..)| participants.ids.contains(id))?;
        let moves_on = |event: &Event| {
            matches!(&event.kind,
                EventKind::Transaction(TransactionEvent::TransactionStateLogged { transactional_id, state, .. })
                    if **transactional_id == *id && marker_of(*state).is_none())
        };
        let latest = excerpt::near(run).past.iter().rev().take_while(|event| !moves_on(event));
        let expired = latest.filter_map(timed_out).find(|(other, ..)| *other == id).map(|(_, open_for, _)| open_for);
        let known = run.snapshot.transactions.iter().find(|known| *known.transactional_id == *id);
        let started = known.filter(|known| known.state == TransactionState::Ongoing).and_then(|known| known.started);
        let open_for = expired.or(started.map(|started| input.now.0.saturating_sub(started.0)));
        let checks = known.filter(|_| open_for.is_some()).and_then(|known| {
            let (check, every) = crate::deadline::of(input, known)?;
            Some((check.since(known.started?).0 % every, every)).filter(|_| limit / every <= CHECKS_MAX)
        });
        Some(Timeout { limit, aborted_after, open_for, has_expired: expired.is_some(), checks })
    }

    /// Where the limit is on a gauge that has room for this much time.
    fn limit_at(&self, longest: u64) -> f32 {
        LIMIT_AT.min(0.97 * self.limit as f32 / longest.max(1) as f32)
    }

    /// Whether the abort is so late that the limit moves toward the title, and is better named below the bar.
    pub fn needs_axis(&self) -> bool {
        self.limit_at(self.aborted_after) < LIMIT_AT
    }

    /// A mark for each of the coordinator's checks.
    fn ticks(&self, track: Area, limit_at: f32) -> impl Iterator<Item = Part> {
        let times =
            self.checks.into_iter().flat_map(|(first, every)| (0..2 * CHECKS_MAX).map(move |nth| first + nth * every));
        let shares =
            times.map(move |time| time as f32 / self.limit.max(1) as f32 * limit_at).filter(|share| *share < 1.0);
        shares.map(move |share| Part::line([track.at(share, 0.0), track.at(share, 1.0)], Tone::Dim, 1.5))
    }

    /// The limit, ending at `at`, and how often it is checked. With an `axis`, the limit goes there.
    fn notes(&self, at: Point, room: f32, size: f32, axis: Option<(Area, f32)>) -> [Option<Text>; 2] {
        let limit = units::duration(self.limit);
        let limits = [format!("transaction.timeout.ms: {limit}"), format!("Timeout: {limit}"), limit];
        let checked = self.checks.map(|(_, every)| format!("Checked every {}", units::short_duration(every)));
        let note = |wording: String| text(at, wording).size(size).end();
        let Some((axis, x)) = axis else {
            let both = checked.map(|checked| format!("{checked} · {}", limits[0]));
            return [first_fitting(both.into_iter().chain(limits).map(note), room), None];
        };
        let label = text(at, &limits[0]).size(size).middle().fit(axis.width);
        let x = x.max(axis.x + label.width() / 2.0).min(axis.right() - label.width() / 2.0);
        [first_fitting(checked.map(note), room), Some(Text { at: point(x, axis.center().y + 2.0), ..label })]
    }

    /// A bar that grows toward the limit and turns red beyond it, under a line of text. It has room for all the time
    /// until the abort.
    pub fn draw(&self, area: Area, has_axis: bool) -> Item {
        let (axis, area) = area.split_bottom(if has_axis { AXIS } else { 0.0 }, 0.0);
        let limit_at = self.limit_at(self.aborted_after.max(self.open_for.unwrap_or(0)));
        let (line, track) = area.split_top(area.height * 0.58, 0.0);
        let size = if area.height >= 40.0 { font_size::HEADING } else { font_size::SMALL };
        let share = self.open_for.unwrap_or(0) as f32 / self.limit.max(1) as f32 * limit_at;
        let late = track.split_left(track.width * limit_at, 0.0).1;
        let tone = if self.has_expired || share > limit_at { Tone::Bad } else { Tone::Warn };
        let time = self.open_for.map(|open_for| format!("Open for {}", units::duration(open_for)));
        let time = time.unwrap_or_else(|| "No open transaction".to_owned());
        let verdict = if self.has_expired { ", aborted" } else { "" };
        let ink = if self.open_for.is_some() { tone } else { Tone::Dim };
        let title = text(line.at(0.0, 0.45).offset(2.0, 0.0), &time).size(size).bold().tone(ink);
        let title = title.then(verdict).size(size).bold().tone(ink);
        let limit = units::duration(self.limit);
        let (right, mark) = match has_axis || limit_at < LIMIT_AT {
            true => (track.right(), [track.y, track.bottom() + 3.0]),
            false => (late.x, [line.y + 2.0, track.bottom()]),
        };
        let (at, room) = (point(right - 6.0, title.at.y), right - title.bounds().right() - 12.0);
        let notes = self.notes(at, room, size.min(13.0), has_axis.then_some((axis, late.x)));
        let radius = track.height * 0.3;
        Item::new("timeout")
            .with(Part::rect(track, radius).fill(Tone::Dim.shade(Shade::Wash)))
            .with(Part::rect(late, radius).fill(Tone::Bad.shade(Shade::Wash)))
            .with(
                Part::rect(Area { width: track.width * share.min(1.0), ..track }, radius)
                    .fill(tone.shade(Shade::Vivid)),
            )
            .with(Part::line(mark.map(|y| point(late.x, y)), Tone::Ink, 2.0))
            .with(title)
            .with_all(notes.into_iter().flatten())
            .with_all(self.ticks(track, limit_at))
            .counting()
            .named("timeout", tone)
            .label(format!("{time}{verdict}. The transaction timeout is {limit}"))
    }
}
