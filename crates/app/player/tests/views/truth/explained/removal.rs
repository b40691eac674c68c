//! Checks that the faults which a harm is blamed on are needed for it: without them, fewer records are harmed.

use audit::Harm;
use engine::{Command, Duration, Time};
use explain::{Color, Explanation};

use super::{Breach, Case, run_until};

/// Removing a fault shifts what follows by a little.
const MARGIN: Duration = Duration::from_millis(500);

pub fn check(case: &Case) -> Vec<Breach> {
    let Some(timeline) = case.times.last().and_then(|end| run_until(&case.scenario, *end)) else { return Vec::new() };
    let all = explain::explain_all(&timeline);
    let blamed =
        Harm::ALL.into_iter().filter_map(|harm| Some((harm, all.iter().find(|it| it.kind.id() == harm.name())?)));
    let innocent = blamed.filter(|(harm, explanation)| {
        let since =
            timeline.observer().history().episode(*harm, timeline.observer().audit(), timeline.moment().time).since;
        happens_anyway(case, *harm, explanation, since + MARGIN)
    });
    innocent
        .map(|(_, it)| ("an innocent fault is blamed", format!("{} {}", it.headline[0], it.full_detail())))
        .collect()
}

fn is_fault(command: &Command) -> bool {
    matches!(
        command,
        Command::Crash { .. }
            | Command::Freeze { .. }
            | Command::StopPoll { .. }
            | Command::KillBroker { .. }
            | Command::PauseBroker { .. }
            | Command::HoldFetches { .. }
            | Command::CutLink { .. }
            | Command::Disconnect { .. }
    )
}

/// Whether as many records are harmed by a time if the named faults never happen.
fn happens_anyway(case: &Case, harm: Harm, explanation: &Explanation, time: Time) -> bool {
    let named = Vec::from_iter(explanation.causes.iter().filter(|cause| cause.color == Color::Amber));
    let mut without = case.scenario.clone();
    without.script.retain(|scripted| {
        !is_fault(&scripted.command) || named.iter().all(|cause| cause.moment.time != Time::ZERO + scripted.at)
    });
    let count = |scenario| run_until(scenario, time).map(|timeline| timeline.observer().audit().count(harm));
    without.script.len() < case.scenario.script.len() && count(&without) >= count(&case.scenario)
}

#[test]
fn a_fault_that_is_not_needed_for_the_harm_is_noticed() {
    let text = "overview\ntopic orders partitions=1\nproducer shop idempotence=off\n1s shop send orders a\n\
                2s broker-3 pause-fetching; resume-fetching\n6s shop drop-response; send orders b";
    let case = Case::new(text).unwrap();
    let end = Time::from_millis(9_000);
    let mut explanation = explain::explain_all(&run_until(&case.scenario, end).unwrap()).remove(0);
    assert!(!happens_anyway(&case, Harm::Duplicated, &explanation, end));

    explanation.causes[0].moment.time = Time::from_millis(2_000);
    assert!(happens_anyway(&case, Harm::Duplicated, &explanation, end));
}
