//! `transaction.timeout.ms`: the countdown to the abort, and a gauge for a run in which a transaction times out.

use analysis::transactions::marker_of;
use config_keys::{Broker, Configured, Key};
use engine::snapshot::{Owner, Timer, TimerKind, TransactionSnapshot};
use engine::transaction::{TransactionEvent, TransactionState};
use engine::{Event, EventKind};
use messages::tr;
use picture::{Area, Item, Part, Shade, Tone, point};
use viewkit::explain::countdown;
use viewkit::shapes::{Pill, progress};
use viewkit::{Font, Input, Wait};

use super::excerpt;
use super::model::Model;
use engine::snapshot::ProducerSnapshot;
use world::Client;

/// Where the limit is on the gauge, at most. The rest is for the time until the coordinator next checks.
const LIMIT_AT: f32 = 0.8;
/// The height of the gauge: a line of text, the bar, and the name of the limit.
pub const HEIGHT: f32 = 48.0;
/// With more checks than this within the limit, they are not marked.
const CHECKS_MAX: u64 = 12;

/// Counts down to the abort of a producer's open transaction: the coordinator's first check after its timeout. A timeout
/// that nobody has set or will reach only distracts, so it is then only in the producer's menu.
pub fn attach(model: &Model<'_>, client: &mut Client, producer: &ProducerSnapshot) {
    let input = &model.input;
    let is_steady = model.rates.as_ref().is_some_and(|bars| bars.rates.is_steady);
    let known = model.log.transactions.iter().find(|known| Some(known.producer_id) == producer.producer_id);
    let known = known.filter(|known| known.epoch == producer.producer_epoch && input.shows_future && !is_steady);
    let Some((known, timer)) = known.and_then(|known| Some((known, abort_timer(input, known)?))) else { return };

    // With frequent checks, the abort comes at the timeout itself.
    let what = match check_interval(input, known) {
        // Translators: These are about a transaction, and are the event of the countdown "{event} in {time}".
        Some(..=1_000_000) => vec![tr!("Times out").to_owned()],
        _ => countdown::on_owner(timer.kind).into_iter().skip(1).map(str::to_owned).collect(),
    };
    let is_set = input.run().scenario.producers.iter().any(|it| it.configs.contains_key("transaction.timeout.ms"));
    let is_shown = client.wait.is_some() || is_set || model.timeout.is_some();
    Wait { what, ..Wait::on_owner(timer, format!("transaction:{}", producer.name)) }.attach(input, client);
    if !is_shown && !viewkit::status::is_awaited(input, TimerKind::Transaction) {
        client.wait = None;
    }
}

fn abort_timer<'a>(input: &Input<'a>, known: &TransactionSnapshot) -> Option<&'a Timer> {
    input.run().snapshot.timer(TimerKind::Transaction, &Owner::Transaction(known.transactional_id.clone()))
}

/// The microseconds between a coordinator's checks for transactions that have timed out.
fn check_interval(input: &Input<'_>, known: &TransactionSnapshot) -> Option<u64> {
    let run = input.run();
    let broker = run.snapshot.brokers.iter().find(|broker| Some(broker.id) == known.coordinator)?;
    Some(Broker { scenario: run.scenario, state: Some(broker) }.number(Key::TransactionCheck)?.max(1) * 1_000)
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
    /// Follows the first of these ids whose transaction times out, if there is one.
    pub fn new(ids: &[&str], input: &Input<'_>) -> Option<Timeout> {
        let run = input.run();
        let (id, aborted_after, limit) =
            excerpt::events(run).filter_map(timed_out).find(|(id, ..)| ids.contains(id))?;

        // An expired transaction stays on the gauge until the coordinator logs a state that is not part of its abort.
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

        // Mark the coordinator's checks, unless there are too many.
        let checks = known.and_then(|known| {
            // The abort comes at a check, so it fixes the times of the others.
            let abort = expired.or_else(|| abort_timer(input, known).map(|timer| timer.until.since(timer.since).0))?;
            let every = check_interval(input, known)?;
            (limit / every <= CHECKS_MAX).then_some((abort % every, every))
        });
        Some(Timeout { limit, aborted_after, open_for, has_expired: expired.is_some(), checks })
    }

    /// A bar that grows toward the limit and turns red beyond it. Its one scale has room for all the time until the
    /// abort.
    pub fn draw(&self, area: Area) -> Item {
        let (line, rest) = area.split_top(17.0, 0.0);
        let (track, axis) = rest.split_top(12.0, 0.0);

        // Choose the scale, and find the part of the track that lies beyond the limit.
        let open_for = self.open_for.unwrap_or(0);
        let whole = (self.limit.max(1) as f32 / LIMIT_AT).max(self.aborted_after.max(open_for) as f32 * 1.03);
        let late = track.split_left(track.width * self.limit as f32 / whole, 0.0).1;
        let tone = if self.has_expired || open_for > self.limit { Tone::Bad } else { Tone::Accent };

        // The line above the bar says how long the transaction has been open, and how often the coordinator checks.
        let (time, ink) = match self.open_for {
            Some(_) => (tr!("Open for {duration}", duration = messages::duration(open_for)), tone),
            None => (tr!("No open transaction").to_owned(), Tone::Dim),
        };
        let verdict =
            if self.has_expired { tr!(", {detail}", detail = tr!("aborted" as "transaction")) } else { String::new() };
        let limit = messages::duration(self.limit);
        let title = Font::BODY_BOLD.left(line, &[&time]).tone(ink).then(&verdict).bold().tone(ink);
        let checked =
            self.checks.map(|(_, every)| tr!("Checked every {duration}", duration = messages::short_duration(every)));
        let checked = Font::SMALL.whole(line.at(1.0, 0.5), checked.as_slice(), line.width - title.width() - 12.0);

        // The limit is named below the bar, and each of the coordinator's checks is a tick on it.
        let name = Pill::near(late.x, axis, &[format!("transaction.timeout.ms: {limit}")]);
        let checks =
            self.checks.iter().flat_map(|(first, every)| (0..2 * CHECKS_MAX).map(move |nth| first + nth * every));
        let ticks = checks.map(|time| time as f32 / whole).filter(|share| *share < 1.0);
        let [ground, bar] = progress(track, open_for as f32 / whole, tone);
        Item::new("timeout")
            .with_all([ground, Part::rect(late, 6.0).fill(Tone::Bad.shade(Shade::Tint)), bar])
            .with(Part::line([point(late.x, track.y), point(late.x, axis.y + 3.0)], Tone::Ink, 2.0))
            .with_all([title, Font::SMALL.centered(name.area, &[name.words])])
            .with_all(checked.map(|note| note.end()))
            .with_all(ticks.map(|share| Part::line([track.at(share, 0.0), track.at(share, 1.0)], Tone::Dim, 1.5)))
            .counting()
            .named("timeout", tone)
            .label(tr!(
                "{heading}. {detail}",
                heading = format!("{time}{verdict}"),
                detail = tr!("The transaction timeout is {limit}")
            ))
    }
}
