//! What a log is waiting for: its next roll, the retention check that deletes a segment, or the cleaner.

use config_keys::{Broker, Configured, Key};
use engine::snapshot::{ClientProcess, ProducerSnapshot, ProducerState};
use engine::{Duration, Time};
use picture::{Area, Picture};
use units::grouped;
use viewkit::Font;

use super::model::Model;
use crate::timers::{Schedule, Wait};

/// The height of a row for a countdown.
pub const HEIGHT: f32 = 26.0;
/// Skipping past more new records than this would stall the page.
const SKIPPED_RECORDS_MAX: u64 = 2_000;

pub struct Deadline {
    id: &'static str,
    /// A long and a short wording.
    what: (String, &'static str),
    wait: Wait,
}

impl Deadline {
    /// `None` if it has passed, if the broker is down, and while a prediction is open.
    fn new(model: &Model<'_>, id: &'static str, (long, short): (&str, &'static str), wait: Wait) -> Option<Deadline> {
        let is_ahead = wait.until > model.input.now && wait.until.0 < u64::MAX / 2;
        let is_shown = is_ahead && model.input.shows_future && !model.is_down();
        is_shown.then(|| Deadline { id, what: (long.to_owned(), short), wait })
    }

    /// At the right end of a row.
    pub fn draw(&self, picture: &mut Picture, model: &Model<'_>, row: Area) {
        let controls = picture.controls.len();
        let until = self.wait.until;
        let extra = if model.has_buttons() { 176.0 } else { 96.0 };
        let area = row.split_right(row.width.min(Font::SMALL_BOLD.width(&self.what.0) + extra), 0.0).0;
        self.wait.countdown(self.id, &[&self.what.0, self.what.1]).draw(picture, model.input, area);
        if until > model.input.window.1 && records_before(model, until, None) > SKIPPED_RECORDS_MAX {
            picture.controls.truncate(controls);
        }
    }
}

fn time(millis: i64) -> Time {
    Time(u64::try_from(millis).unwrap_or(0).saturating_mul(1_000).min(u64::MAX / 2))
}

/// Roughly how many records the workloads will send by then, to one topic or to any.
fn records_before(model: &Model<'_>, until: Time, topic: Option<&str>) -> u64 {
    let of = |producer: &ProducerSnapshot| {
        let workload = model.run.starts.producer(&producer.name, model.run.snapshot.moment)?.workload?;
        let interval = workload.every.map_or(1_000_000 / u64::from(workload.rate.unwrap_or(1).max(1)), |every| every.0);
        let total =
            workload.count.unwrap_or(if workload.keys.is_empty() { u64::MAX } else { workload.keys.len() as u64 });
        let count = (until.since(model.input.now).0 / interval.max(1)).min(total.saturating_sub(producer.sent_count));
        topic.is_none_or(|topic| topic == workload.topic).then_some(count)
    };
    let producers = model.run.snapshot.producers.iter();
    let running = producers.filter(|it| it.process == ClientProcess::Running && it.state == ProducerState::Ready);
    running.filter_map(of).fold(0, u64::saturating_add)
}

/// The first append after `segment.ms` rolls the active segment.
pub fn roll(model: &Model<'_>) -> Option<Deadline> {
    if !model.is_about("segment.ms", "age") {
        return None;
    }
    let first = model.first_timestamp(model.log.segments.last()?)?;
    let due = time(first.saturating_add(model.number("segment.ms")?).saturating_add(1));
    let rolled =
        model.run.future.iter().find(|event| model.replica.rolled(event).is_some()).map(|event| event.moment.time);
    let (what, until) = match rolled.filter(|rolled| *rolled >= due) {
        Some(rolled) => (("The active segment rolls", "Rolls"), rolled),
        None => (("The active segment can roll", "Can roll"), due),
    };
    Deadline::new(model, "roll", what, Wait { since: time(first), until })
}

/// The check that deletes the oldest segment, whose newest record passes the limit at `due_ms`.
pub fn deletion(model: &Model<'_>, due_ms: Option<i64>) -> Option<Deadline> {
    let oldest = model.log.segments.first()?;
    let now = model.input.now;
    let due_ms = if model.has_obsolete_segment() { Some(model.now_ms()) } else { due_ms };
    let Some(due) = due_ms.map(time) else { return roll(model) };
    // Each append postpones the deletion of the active segment.
    if oldest.is_active && records_before(model, due, Some(&model.log.topic)) > 0 {
        return roll(model);
    }
    let schedule = Schedule::new(model.run, model.log.broker, now);
    let delay = initial_delay(model)?;
    let interval = schedule.duration("log.retention.check.interval.ms");
    let wait =
        Wait { since: time(oldest.largest_timestamp?).min(now), ..schedule.around(due.max(now), delay, interval) };
    let local = if model.log.remote_segments.is_empty() { "" } else { "local " };
    let what = format!("The retention check deletes {local}segment {}", grouped(oldest.base_offset));
    Deadline::new(model, "retention", (&what, "Deleted"), wait)
}

/// The time before a broker's first retention check. Its config is internal, so brokers do not list it.
fn initial_delay(model: &Model<'_>) -> Option<Duration> {
    let state = model.run.snapshot.brokers.iter().find(|broker| broker.id == model.log.broker);
    let millis = Broker { scenario: model.run.scenario, state }.number(Key::InitialTaskDelay)?;
    Some(Duration(time(millis as i64).0))
}

/// The cleaner's next pass, if the log is dirty enough for it.
pub fn cleaning(model: &Model<'_>) -> Option<Deadline> {
    let (dirty, total) = model.log.dirty_bytes;
    let ratio: f64 = model.config("min.cleanable.dirty.ratio")?.parse().ok()?;
    if dirty as f64 <= ratio * total as f64 {
        return None;
    }
    let schedule = Schedule::new(model.run, model.log.broker, model.input.now);
    if schedule.config("log.cleaner.enable") == Some("false") {
        return None;
    }
    let wait = schedule.around(model.input.now, Duration::ZERO, schedule.duration("log.cleaner.backoff.ms"));
    Deadline::new(model, "cleaner", ("The cleaner runs", "Cleaned"), wait)
}

/// The first cleaning after its delete horizon removes a tombstone.
pub fn tombstone(model: &Model<'_>, horizon_ms: i64) -> Option<Deadline> {
    let since = time(horizon_ms.saturating_sub(model.number("delete.retention.ms")?));
    let wait = Wait { since, until: time(horizon_ms) };
    Deadline::new(model, "tombstone", ("The tombstone expires", "Tombstone expires"), wait)
}
