//! Puts explanations in order, and makes sure that good news hides no problem.

use std::cmp::Reverse;

use engine::timeline::TimedCommand;
use engine::{Duration, Time};
use ordering::Order;

use crate::explanation::{Color, Explanation};
use crate::kind::{Kind, Source};
use crate::run::{HARM_FRESH, RECENT, RunFacts};

const EXPLANATIONS_MAX: usize = 12;
const CAUSES_MAX: usize = 4;

/// The fields of a variant are in the order in which they decide.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    /// What the author or the user has chosen to lead.
    Chosen,
    /// A red harm, if it has an answer to compete with.
    Overriding,
    Asked,
    FreshHarm,
    /// An event, or a situation that a recent event has caused.
    Recent {
        is_failure: Reverse<bool>,
        /// When the user gave the command that it goes back to.
        commanded: Reverse<Option<Time>>,
        time: Reverse<Time>,
    },
    OldHarm,
    Standing {
        is_problem: Reverse<bool>,
        is_outage: Reverse<bool>,
        /// This counts only for a problem.
        commanded: Reverse<Option<Time>>,
        /// Waits come before facts.
        source: Source,
        color: Reverse<Color>,
        /// A wait that a fault has caused is more telling than one that belongs to normal operation.
        has_fault: Reverse<bool>,
    },
}

/// The time of the latest of the user's commands that is among the causes. A command and its first effect share a time.
fn commanded(explanation: &Explanation, commands: &[TimedCommand]) -> Option<Time> {
    let mut times = explanation.causes.iter().map(|cause| cause.moment.time);
    times.rfind(|time| commands.binary_search_by_key(time, |command| command.moment.time).is_ok())
}

fn rank_of(explanation: &Explanation, run: &RunFacts<'_>, has_answer: bool) -> Rank {
    let now = run.now;
    let latest = explanation.causes.iter().rfind(|cause| cause.is_news).map(|cause| cause.moment.time);
    let is_within = |span: Duration| latest.is_some_and(|time| now <= time + span);
    let commanded = commanded(explanation, run.timeline.commands());
    let Explanation { source, color, .. } = *explanation;
    let is_problem = color >= Color::Amber;
    match source {
        _ if explanation.is_chosen(run.scene) => Rank::Chosen,
        Source::Harm if has_answer && color == Color::Red => Rank::Overriding,
        Source::Asked => Rank::Asked,
        Source::Harm if is_within(HARM_FRESH) => Rank::FreshHarm,
        Source::Harm => Rank::OldHarm,
        Source::Event | Source::Wait | Source::Fact if is_within(RECENT) => Rank::Recent {
            is_failure: Reverse(color == Color::Red),
            commanded: Reverse(commanded),
            time: Reverse(latest.unwrap_or(now)),
        },
        _ => Rank::Standing {
            is_problem: Reverse(is_problem),
            is_outage: Reverse(source == Source::Wait && color == Color::Red),
            commanded: Reverse(if is_problem { commanded } else { None }),
            source,
            color: Reverse(color),
            has_fault: Reverse(is_problem && explanation.causes.iter().any(|cause| cause.color >= Color::Amber)),
        },
    }
}

pub(crate) fn is_stuck(explanation: &Explanation) -> bool {
    explanation.is_problem() || explanation.source == Source::Wait
}

/// Whether `other` tells the story of an event, and goes on from there.
fn is_told_by(event: &Explanation, other: &Explanation) -> bool {
    let Some(own) = event.causes.last().and_then(|cause| cause.event) else { return false };
    let goes_further = match other.source {
        Source::Event | Source::Routine => {
            other.causes.len() > event.causes.len() || (event.kind == Kind::Action && other.kind != Kind::Action)
        }
        _ => true,
    };
    goes_further && other.causes.iter().any(|cause| cause.event == Some(own))
}

/// Orders the explanations of a run for its scope and its `lead`. The first is the headline.
pub(crate) fn rank(found: Vec<Explanation>, run: &RunFacts<'_>) -> Vec<Explanation> {
    // An event never hides what it caused: the consequence takes its place.
    let is_event = |explanation: &Explanation| matches!(explanation.source, Source::Event | Source::Routine);
    let is_told = |own: &Explanation| is_event(own) && found.iter().any(|other| is_told_by(own, other));
    let told: Vec<bool> = found.iter().map(is_told).collect();
    let mut list = Vec::new();
    for (explanation, is_told) in found.into_iter().zip(told) {
        if !is_told {
            list.push(explanation);
        }
    }
    let has_answer = list.iter().any(|own| own.source == Source::Asked);
    list.order_by_key(|own| (rank_of(own, run, has_answer), own.source, own.kind == Kind::Healthy));

    // A comparison is the news of a switch, unless there is a problem. One that found no difference hides no success.
    if let Some(place) = list.iter().position(|own| own.source == Source::Comparison) {
        let is_success = list[0].color == Color::Green && list[0].source != Source::Description;
        let gives_way = list[0].is_problem() || list[0].is_chosen(run.scene) || (is_success && list[place].count == 0);
        let comparison = list.remove(place);
        list.insert(usize::from(gives_way && place > 0), comparison);
    }

    // Nothing is green while something is stuck or harmed.
    let has_trouble = list.iter().any(is_stuck);
    list.retain(|own| !has_trouble || own.kind != Kind::Healthy);
    // A run in which records may be waiting gets its count of records without an all-clear.
    let is_doubtful = list.iter().any(|own| own.is_provisional);
    if has_trouble || is_doubtful {
        list.iter_mut().filter(|own| own.color == Color::Green).for_each(|own| own.color = Color::Neutral);
    }

    list.truncate(EXPLANATIONS_MAX);
    for explanation in &mut list {
        // The first cause, the faults and the latest steps matter most.
        // A fault that a command has injected matters more than the timeout that follows from it.
        let is_commanded = |time: Time| {
            run.events().any(|event| {
                event.moment.time == time && matches!(event.kind, engine::EventKind::CommandApplied { .. })
            })
        };
        while explanation.causes.len() > CAUSES_MAX {
            let last = explanation.causes.len() - 1;
            let plain = (1..last).find(|place| explanation.causes[*place].color < Color::Amber);
            let consequence = || (1..last).find(|place| !is_commanded(explanation.causes[*place].moment.time));
            let surplus = plain.or_else(consequence).unwrap_or(1);
            explanation.causes.remove(surplus);
        }
    }
    list
}
