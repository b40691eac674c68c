//! Compares the searches before and after a fix, to report what the fix prevents and what it costs.
//! A finding is a simulated sequence of faults that causes a delivery problem, such as a lost record.

use units::{count, duration, grouped};

use crate::explorer::Results;
use crate::report::Kind;
use crate::run::Traffic;

/// Returns the fewest faults with which the search caused this kind of problem.
pub fn faults(results: &Results, kind: Kind) -> Option<usize> {
    results.findings[kind as usize].as_ref().map(|finding| finding.faults.len())
}

/// Returns the singular and plural nouns for a kind of problem.
fn nouns(kind: Kind) -> (&'static str, &'static str) {
    match kind {
        Kind::Lost => ("loss", "losses"),
        Kind::Duplicated => ("duplicate", "duplicates"),
        Kind::Skipped => ("skip", "skips"),
        Kind::Reordered => ("reordering", "reordered keys"),
        Kind::Reprocessed => ("repeat", "repeats"),
        Kind::Unavailable => ("outage", "outages"),
        Kind::Undelivered => ("failed send", "failed sends"),
        Kind::Rebalancing => ("rebalance loop", "rebalance loops"),
    }
}

/// Describes the effect of a fix. It also lists related producer or consumer problems that remain.
pub fn summary(kind: Kind, before: &Results, after: &Results) -> String {
    let runs = count(after.runs, "run");
    let outcome = match faults(after, kind) {
        Some(now) => format!("No single fault stopped writes in {runs}, but {} still can.", count(now, "fault")),
        None => format!("No {} in {runs}.", nouns(kind).0),
    };
    let is_of_consumers = |kind| matches!(kind, Kind::Skipped | Kind::Reprocessed | Kind::Rebalancing);
    let related =
        Kind::ALL.into_iter().filter(|it| *it != Kind::Unavailable && is_of_consumers(*it) == is_of_consumers(kind));
    let left = Vec::from_iter(related.filter(|it| faults(before, *it).and(faults(after, *it)).is_some()));
    if left.is_empty() {
        return outcome;
    }
    let mut harms = units::list(left.into_iter().map(|it| nouns(it).1));
    harms[..1].make_ascii_uppercase();
    format!("{outcome} {harms} remain.")
}

/// Describes what became worse after the fix.
pub fn cost(before: &Results, after: &Results) -> String {
    let mut costs = Vec::new();
    for kind in Kind::ALL {
        let [old, new] = [before, after].map(|results| results.harmful_runs[kind as usize]);
        let what = kind.title().to_lowercase();
        match (faults(before, kind), faults(after, kind)) {
            (None | Some(1..), Some(0)) => costs.push(format!("The setup can now {what} without any fault.")),
            (None, Some(now)) => costs.push(format!("{} can now {what}.", count(now, "fault"))),
            (Some(was), Some(now)) if now < was => {
                costs.push(format!("{} can now {what}. Before the fix, this took {was} faults.", count(now, "fault")));
            }
            _ if kind == Kind::Unavailable && is_clearly_more(new.into(), u64::from(old) + 2) => {
                costs.push(format!("Writes stopped in {} of the runs, up from {}.", grouped(new), grouped(old)));
            }
            _ => {}
        }
    }
    let per_record = |of: &dyn Fn(&Traffic) -> u64| {
        [before, after].map(|Results { traffic, .. }| {
            traffic.iter().map(of).sum::<u64>() / traffic.iter().map(|it| it.acknowledged).sum::<u64>().max(1)
        })
    };
    let [old, new] = per_record(&|it| it.latency_micros);
    if is_clearly_more(new, old) {
        costs.push(format!("Without faults, an acknowledgement takes {} instead of {}.", duration(new), duration(old)));
    }
    let [old, new] = per_record(&|it| 100 * it.messages);
    if is_clearly_more(new, old) {
        costs.push(format!("The fix needs {} more requests and responses.", units::percent(new - old, old.max(1), 0)));
    }
    if costs.is_empty() {
        costs.push("The fix had no disadvantage in these runs.".to_owned());
    }
    let left = Vec::from_iter(after.only_by_kafka_bugs().map(|it| it.kind.title().to_lowercase()));
    if !left.is_empty() {
        costs.push(format!("A bug in Kafka 4.3.1 can still {}.", units::list(&left)));
    }
    costs.join(" ")
}

fn is_clearly_more(new: u64, old: u64) -> bool {
    new > old + old / 5
}
