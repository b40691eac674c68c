//! Builds the summary of a finding: its headline, cause and diagram.
//! A finding is a simulated sequence of faults that causes a delivery problem, such as a lost record.

use super::cause::{self, Cause, blame};
use super::history::History;
use super::stalls;
use super::strip::{self, after_faults, record};
use crate::fault::Effect;
use crate::names::MIN_ISR;
use crate::report::{Fault, Kind};
use crate::story::{Beat, RecordState, Story};
use crate::trial::{Injection, Trial};

const REPEAT_ADVICE: &str = "Make your processing idempotent, for example by saving each record's id with its result. \
                             Repeats are part of at-least-once delivery.";
const OUTAGE_ADVICE: &str = "Kafka refuses these writes to keep acknowledged records safe. To survive more faults, add \
                             replicas instead of lowering min.insync.replicas.";

pub fn story(kind: Kind, trial: &Trial, faults: &[Fault], topic: Option<String>) -> Story {
    let history = kind.harm().and_then(|harm| History::of(trial, trial.run.audit.findings(harm).into_iter().next()?));
    let (mut cause, strip) = explain(kind, trial, history.as_ref(), faults);
    let mut advice = match kind {
        Kind::Reprocessed => Some(REPEAT_ADVICE.to_owned()),
        Kind::Unavailable if faults.len() > 1 && cause.blamed.contains(&MIN_ISR) => Some(OUTAGE_ADVICE.to_owned()),
        _ => None,
    };
    if trial.skipped_marker_before(kind).is_some() {
        let sentence = "This is caused by a bug in Kafka 4.3.1: a transaction can end without a marker in a partition that has \
             no leader.";
        (cause, advice) = (blame(&[], sentence), None);
    }
    let blamed = cause.blamed.into_iter().map(String::from).collect();
    let (headline, client) = (headline(kind, trial), client(kind, trial, history.as_ref()));
    Story { headline, cause: cause.sentence, blamed, client, topic, is_normal: cause.is_normal, advice, strip }
}

fn client(kind: Kind, trial: &Trial, history: Option<&History>) -> Option<String> {
    match kind {
        Kind::Unavailable => Some(trial.outage()?.producer.to_string()),
        Kind::Undelivered => Some(trial.run.symptoms.failed_send.as_ref()?.producer.to_string()),
        Kind::Rebalancing => Some(trial.run.symptoms.rebalance_loop()?.consumer.to_string()),
        _ => cause::client(trial, history?),
    }
}

fn explain(kind: Kind, trial: &Trial, history: Option<&History>, faults: &[Fault]) -> (Cause, Vec<Beat>) {
    let ending_in = |label: &str, state| after_faults(faults, [record(label, state)]);
    match (kind, kind.harm()) {
        (_, Some(harm)) => match history {
            Some(history) => (cause::of_harm(trial, history), strip::of_harm(trial, history, faults)),
            None => (blame(&[], format!("A record was {}.", harm.name())), ending_in(harm.name(), RecordState::Harmed)),
        },
        (Kind::Undelivered, _) => (stalls::undelivered(trial), ending_in("record A, given up", RecordState::Missing)),
        (Kind::Rebalancing, _) => {
            let [first, again] = ["poll, too slow", "too slow again"].map(|label| record(label, RecordState::Harmed));
            (stalls::rebalancing(trial), after_faults(faults, [first, Beat::Recovery("Rejoin".to_owned()), again]))
        }
        _ => (stalls::unavailable(trial), ending_in("no acknowledgement", RecordState::Missing)),
    }
}

fn headline(kind: Kind, trial: &Trial) -> String {
    let harm = match kind {
        Kind::Undelivered => "make a send fail".to_owned(),
        Kind::Rebalancing => "keep a group rebalancing".to_owned(),
        _ => kind.title().to_lowercase(),
    };
    match &trial.injections[..] {
        [] if trial.scenario.script.is_empty() => format!("This setup can {harm} without any fault"),
        [] => format!("The unchanged scenario can {harm}"),
        [only] => format!("{} can {harm}", subject(only)),
        [_, _] => format!("Two faults can {harm}"),
        [_, _, _] => format!("Three faults can {harm}"),
        all => format!("{} faults can {harm}", all.len()),
    }
}

fn subject(Injection { fault, state, .. }: &Injection) -> &'static str {
    let is_producer = |name| state.producers.iter().any(|it| it.name == name);
    match &fault.effect {
        Effect::Kill(_) => "One broker crash",
        Effect::Stop(_) => "One broker shutdown",
        Effect::CutOff { .. } => "One network partition",
        Effect::LoseRack { .. } => "One rack outage",
        Effect::LoseDisk(_) => "One broker restart",
        Effect::Disconnect(_) | Effect::DropMessage { is_response: false, .. } => "One dropped request",
        Effect::DropResponse(_) | Effect::DropMessage { .. } => "One dropped response",
        Effect::Crash(name) if is_producer(name.clone()) => "One producer crash",
        Effect::Crash(_) => "One consumer crash",
        Effect::Freeze(name) if is_producer(name.clone()) => "One frozen producer",
        Effect::Freeze(_) => "One frozen consumer",
        Effect::AddPartition { .. } => "Adding a partition",
        Effect::Backlog { .. } => "A backlog",
        Effect::Away(_) => "Consumer downtime",
    }
}
