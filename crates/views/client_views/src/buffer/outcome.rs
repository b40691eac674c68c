//! The headline of the buffer view, which says whether records are failing, waiting or being delivered.
//!
//! The headline is the sentence above the picture.

use engine::scenario::WhenFull;
use engine::snapshot::ClientProcess;
use serde::Serialize;
use units::{agree, count};
use viewkit::sample::{error_name, is_expiry, is_refusal};
use viewkit::{Context, Kind, Outcome};

use super::model::{Model, State};
use super::{pool, thread};

#[derive(Serialize)]
#[serde(tag = "claim", rename_all = "kebab-case")]
pub enum Claim<'a> {
    Dropped { records: u64, error: &'a str, is_queue: bool },
    Failed { records: u64, error: &'a str, has_expired: bool },
    Crashed,
    Frozen,
    Blocked { call: String, cause: Cause<'a> },
    Throttled { cause: Cause<'a> },
    QueueFull { cause: Cause<'a> },
    HeldUp { cause: Cause<'a> },
    PilingUp { cause: Cause<'a> },
    CallFailed { error: &'a str },
    NothingSent,
    OrderChanged,
    NothingDropped { cause: Cause<'a> },
}

/// The producer state that is needed to explain a headline.
type Cause<'a> = Context<&'a Model<'a>>;

pub fn of<'a>(model: &'a Model<'a>) -> Claim<'a> {
    let records = model.given_up();
    let cause = Context(model);

    // Records that the application has given up on matter more than the producer's current state.
    if records > 0
        && let Some(failed) = &model.failures
    {
        let last = &failed.last_error;
        // Say "dropped" only for records that the producer refused. An expired record may still be in the log.
        return if is_refusal(last) {
            Claim::Dropped { records, error: error_name(last), is_queue: model.is_queue() }
        } else {
            Claim::Failed { records, error: error_name(last), has_expired: is_expiry(last) }
        };
    }

    // Otherwise the first claim that applies wins.
    match (model.state, model.level.error.as_deref()) {
        (State::Stopped(ClientProcess::Crashed), _) => Claim::Crashed,
        (State::Stopped(ClientProcess::Frozen), _) => Claim::Frozen,
        (State::Blocked(_), _) => Claim::Blocked { call: model.call(), cause },
        (State::Throttled(_), _) => Claim::Throttled { cause },
        (State::Refusing, _) => Claim::QueueFull { cause },
        _ if model.is_held_up() => Claim::HeldUp { cause },
        _ if model.rates.0 > model.rates.1 + model.rates.1 / 5 && model.level.used > 0.15 => Claim::PilingUp { cause },
        (_, Some(error)) if model.failures.is_none() => Claim::CallFailed { error: error_name(error) },
        _ if model.level.sent == 0 => Claim::NothingSent,
        _ if model.failures.is_some() && model.when_full() == WhenFull::Spill => Claim::OrderChanged,
        _ => Claim::NothingDropped { cause },
    }
}

impl Claim<'_> {
    /// The explanations that this claim tells in terms of the producer's memory.
    fn tells(&self) -> &'static [Kind] {
        match self {
            Claim::Dropped { .. } | Claim::Failed { .. } => &[Kind::SendsFailed],
            Claim::Crashed | Claim::Frozen => &[Kind::ProducerDown],
            Claim::Blocked { cause, .. }
            | Claim::Throttled { cause }
            | Claim::QueueFull { cause }
            | Claim::HeldUp { cause }
            | Claim::PilingUp { cause } => match cause.0.level.unreachable {
                0 => &[Kind::CallBlocked, Kind::Unacknowledged],
                // The detail line names the partitions whose leaders are down.
                _ => &[Kind::CallBlocked, Kind::Unacknowledged, Kind::LeaderDown, Kind::Offline],
            },
            _ => &[],
        }
    }
}

impl viewkit::Claim for Claim<'_> {
    fn words(&self) -> Outcome {
        let outcome = match self {
            Claim::Dropped { records, error, is_queue } => {
                let cause = if *is_queue { "The queue was full" } else { "No memory was freed within max.block.ms" };
                failed(*records, agree(*records, "was dropped", "were dropped"), cause, error)
            }
            Claim::Failed { records, error, has_expired: true } => {
                failed(*records, "failed", "No acknowledgment came within the delivery timeout", error)
            }
            Claim::Failed { records, error, .. } => failed(*records, "failed", "The producer gave up", error),
            Claim::Crashed => {
                Outcome::bad("The producer has crashed").or("Crashed").because("The records in its memory are lost.")
            }
            Claim::Frozen => Outcome::warning("The producer is frozen").or("Frozen"),
            Claim::Blocked { call, cause } => waiting(cause.0, &format!("The application is blocked in {call}"))
                .or(format!("{call} is blocked"))
                .or("A call is blocked"),
            Claim::Throttled { cause } => {
                waiting(cause.0, "A full buffer pool slows the application").or("The pool is full")
            }
            Claim::QueueFull { cause } => {
                waiting(cause.0, "The queue is full, but no record is dropped").or("The queue is full")
            }
            Claim::HeldUp { cause } => waiting(cause.0, "Records are waiting in memory").or("Records are waiting"),
            Claim::PilingUp { cause } => {
                waiting(cause.0, "Records are piling up in memory").or("Records are piling up")
            }
            Claim::CallFailed { error } => Outcome::warning(format!("A call failed with {error}")).or("A call failed"),
            Claim::NothingSent => Outcome::neutral("Nothing has been sent yet").or("Nothing sent yet"),
            Claim::OrderChanged => Outcome::warning("No record is dropped, but the order changes")
                .or("The order changes")
                .because("The application sends refused records later, so newer records arrive first.")
                .because("Refused records are sent later, out of order."),
            Claim::NothingDropped { cause } => healthy(cause.0),
        };
        outcome.telling(self.tells())
    }
}

fn failed(records: u64, verb: &str, cause: &str, error: &str) -> Outcome {
    let records = count(records, "record");
    let outcome = Outcome::bad(format!("{records} {verb}")).or(format!("{records} failed"));
    // Records that are gone matter more than the wait of the next call.
    outcome.because(format!("{cause}: {error}.")).because(format!("{cause}.")).because(error).pinned()
}

fn waiting(model: &Model<'_>, headline: &str) -> Outcome {
    let outcome = Outcome::warning(headline);
    let doing = thread::status(model).1;
    match model.stuck_words() {
        Some(whose) => whose.iter().fold(outcome, |it, whose| it.because(format!("The records are for {whose}."))),
        None if model.level.unreachable > 0 => outcome.because("No leader can be reached."),
        None if model.is_stalled => outcome.because("The brokers are not acknowledging records."),
        None if matches!(model.state, State::Blocked(_) | State::Refusing) => outcome.because(format!("{doing}.")),
        None => outcome.because("The brokers cannot keep up."),
    }
}

fn healthy(model: &Model<'_>) -> Outcome {
    let outcome = Outcome::delivered("No record has been dropped").or("Nothing dropped");
    match model.failures {
        Some(_) if model.is_queue() => outcome.because("Refused records are retried in order."),
        Some(_) => outcome.because("Refused records are sent again."),
        None if model.capacity() == 0 => outcome,
        None => outcome.because(format!("The producer holds {}.", pool::usage(model))),
    }
}
