//! What the size of a workload's transactions costs: its throughput, and how long `read_committed` consumers wait.

use engine::snapshot::ClientProcess;
use engine::transaction::{TransactionEvent, TransactionState};
use engine::{Duration, Event, EventKind, Time};
use messages::{tr, trn};
use picture::{Area, Color, Item, Part, Picture, Shade, Tone};
use viewkit::{Font, Run, font_size, shapes};

use super::chips::first_fitting;
use super::claim::Claim;
use super::detail::Detail;
use super::participants::Participants;

/// The delay that fills its bar. It is fixed, so that runs with different sizes share a scale.
const DELAY_FULL: Duration = Duration::from_secs(4);
/// The share of its demand, in percent, below which a producer counts as held back.
const KEEPING_UP: u64 = 75;
/// What the strip of transactions adds to the height of the bars, and the most that it draws.
const STRIP_HEIGHT: f32 = 42.0;
const SPANS_MAX: usize = 100;

pub fn height(detail: Detail) -> f32 {
    if detail == Detail::Least { 34.0 } else { 36.0 + STRIP_HEIGHT }
}

pub struct Rates {
    /// Records per second that the workload tries to send.
    demand: u64,
    /// Records per second from the first transaction's start to the latest commit.
    throughput: u64,
    /// In microseconds, from the start of the latest committed transaction until its markers were written.
    delay: u64,
    /// The producer is running, and its latest transaction to end was committed.
    pub is_steady: bool,
    /// The transactions so far. The last may not have ended.
    spans: Vec<Span>,
    /// The end of the look-ahead.
    until: Time,
}

/// When a transaction opened, stopped taking records, and gave way to the next.
struct Span {
    opened: Time,
    decided: Time,
    replaced: Time,
}

impl Rates {
    /// `None` unless the only producer has a transactional workload with a `rate`.
    pub fn new(participants: &Participants<'_>, run: &Run<'_>) -> Option<Rates> {
        let [producer] = participants.producers[..] else { return None };
        let id = producer.transactional_id.as_ref()?;
        let workload = run.starts.last_workload(&producer.name, run.last.moment)?;
        let rate = workload.records_per_transaction.and(workload.rate)?;
        let demand = u64::from(rate) * u64::from(workload.burst.unwrap_or(1));

        // Replay the past, counting the records of the open transaction and those that are committed.
        let now = run.snapshot.moment.time;
        let until = run.last.moment.time;
        let mut rates = Rates { demand, throughput: 0, delay: 0, is_steady: false, spans: Vec::new(), until };
        let mut first = None::<Time>;
        let mut opened = None::<Time>;
        let mut open = 0;
        let mut committed = 0;
        for Event { kind, moment, .. } in run.past {
            match kind {
                EventKind::BatchAppended { batch, .. } if !batch.partition.topic.starts_with("__") => {
                    open += batch.records.iter().filter(|record| record.producer == producer.name).count() as u64;
                }
                EventKind::Transaction(TransactionEvent::TransactionStateLogged {
                    transactional_id, state, ..
                }) if transactional_id == id => {
                    let since = |start: Option<Time>| start.map_or(0, |start| moment.time.0 - start.0);

                    // A span starts when a transaction opens, and its sending phase ends at the decision.
                    if *state == TransactionState::Ongoing && opened.is_none() {
                        rates.spans.last_mut().into_iter().for_each(|span| span.replaced = moment.time);
                        rates.spans.push(Span { opened: moment.time, decided: now, replaced: now });
                    } else if *state != TransactionState::Ongoing
                        && let Some(span) = rates.spans.last_mut()
                    {
                        span.decided = span.decided.min(moment.time);
                    }

                    // A commit updates the rates. Any other ending discards the records of the transaction.
                    match state {
                        TransactionState::Ongoing => {
                            first = first.or(Some(moment.time));
                            opened = opened.or(Some(moment.time));
                        }
                        TransactionState::CompleteCommit if opened.is_some() => {
                            committed += std::mem::take(&mut open);
                            rates.throughput = (committed * Duration::from_secs(1).0 / since(first).max(1)).min(demand);
                            rates.delay = since(opened.take());
                            rates.is_steady = true;
                        }
                        state if state.is_over() => {
                            open = 0;
                            opened = None;
                            rates.is_steady = false;
                        }
                        _ => {}
                    }
                }
                _ => {}
            }
        }

        // The rates no longer apply once the producer has crashed or frozen.
        let present = run.snapshot.producers.iter().rfind(|it| it.name == producer.name);
        rates.is_steady &= present.is_some_and(|it| it.process == ClientProcess::Running);
        Some(rates)
    }

    /// Replaces the state of the latest transaction, which changes too often to be read.
    pub fn claim(&self) -> Claim<'static> {
        let throughput = self.throughput;
        let delay_micros = self.delay;
        if throughput * 100 < self.demand * KEEPING_UP {
            Claim::FallingBehind { throughput }
        } else if delay_micros >= Duration::from_secs(1).0 {
            Claim::Delayed { delay_micros }
        } else {
            Claim::KeepingUp { throughput, delay_micros }
        }
    }

    pub fn add_facts(&self, picture: &mut Picture) {
        picture.fact("throughput", self.throughput);
        picture.fact("delay", units::short_duration(self.delay));
    }

    /// Each transaction as a block on a time axis. The log shows too few records to tell large sizes apart.
    fn strip(&self, area: Area) -> Item {
        let (line, track) = area.split_top(18.0, 0.0);

        // The axis runs from the oldest transaction shown to the end of the look-ahead.
        let spans = &self.spans[self.spans.len().saturating_sub(SPANS_MAX)..];
        let start = spans.first().map_or(Time::ZERO, |span| span.opened);
        let x =
            |time: Time| track.width * (time.since(start).0 as f32 / self.until.since(start).0.max(1) as f32).min(1.0);

        // Each transaction has one block for sending and one for committing.
        let block = |from: Time, to: Time, color: Color| {
            Part::rect(Area { x: track.x + x(from), width: x(to) - x(from), ..track }, 0.0).fill(color)
        };
        let sending = Tone::Accent.shade(Shade::Soft);
        let waiting = Tone::Ink.shade(Shade::Text);
        let blocks = |it: &Span| [block(it.opened, it.decided, sending), block(it.decided, it.replaced, waiting)];

        // The title explains the colors if there is room.
        let count = trn!(transactions = spans.len(), "{transactions} transaction", "{transactions} transactions");
        let wordings = [
            trn!(
                transactions = spans.len(),
                "{transactions} transaction over time: sending (blue), then committing",
                "{transactions} transactions over time: sending (blue), then committing"
            ),
            count,
        ];
        let titles = wordings.iter().map(|words| Font::SMALL.text(line.at(0.0, 0.45), words).dim());
        let item = Item::new("transactions").with(Part::rect(track, 0.0).fill(Tone::Dim.shade(Shade::Wash)));
        item.with_all(first_fitting(titles, line.width)).with_all(spans.iter().flat_map(blocks)).label(&wordings[1])
    }

    /// Two bars side by side, above the strip if there is room for it.
    pub fn draw(&self, picture: &mut Picture, mut area: Area) {
        area.height -= 4.0;
        if area.height > STRIP_HEIGHT + 28.0 {
            let strip;
            (strip, area) = area.split_bottom(STRIP_HEIGHT - 4.0, 4.0);
            picture.add(self.strip(strip));
        }

        // The throughput is shown as a share of the demand, and the delay on a fixed scale.
        let throughput = self.throughput;
        let demand = self.demand;
        let delay = messages::short_duration(self.delay);
        let rate = [tr!("Throughput: {throughput} of {demand} records/s"), tr!("{throughput} of {demand} records/s")];
        let delay = [tr!("Delay for read_committed: {delay}"), tr!("Delay: {delay}")];
        let bars = [
            ("throughput", rate, self.throughput as f32 / self.demand.max(1) as f32, Tone::Accent),
            ("delay", delay, self.delay as f32 / DELAY_FULL.0 as f32, Tone::Warn),
        ];

        // Each bar takes half of the width, with its title above it.
        for (place, (name, wordings, share, tone)) in bars.into_iter().enumerate() {
            let (line, track) = area.column(place, 2, 16.0).split_top(area.height * 0.58, 0.0);
            let size = if area.height >= 40.0 && area.width >= 600.0 { font_size::HEADING } else { font_size::SMALL };
            let titles = wordings.iter().map(|words| Font::bold(size).text(line.at(0.0, 0.45), words).tone(tone));
            let item = Item::new(name)
                .with_all(shapes::progress(track, share, tone))
                .with_all(first_fitting(titles, line.width));
            picture.add(item.named(name, tone).label(&wordings[0]));
        }
    }
}
