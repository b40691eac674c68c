//! Finds out how long "Skip ahead" has to play after a timer has expired.

use engine::{Duration, Time, Timeline};
use explain::{Explanation, Source, explain_all};
use player::RunStats;

const STEP: Duration = Duration::from_secs(1);
/// A wait that outlasts this many steps is a new situation, which has a countdown of its own.
const STEPS_MAX: usize = 20;

/// Whether `other` is the same wait, or a later stage of it.
fn continues(other: &Explanation, wait: &Explanation) -> bool {
    let has_same_waiter = other.waiters.iter().any(|waiter| wait.waiters.contains(waiter));
    let is_rebalance =
        other.kind == explain::Kind::Rebalancing && other.subjects.iter().any(|it| wait.subjects.contains(it));
    other.source == Source::Wait && (other.id() == wait.id() || has_same_waiter || is_rebalance)
}

/// The first whole step after the timer at which nobody is left waiting. It is simulated on a copy of the run.
pub fn arrival(run: &Timeline<RunStats>, wait: &Explanation) -> Option<Time> {
    let first = wait.until()? + STEP;
    let mut copy = run.clone();
    let mut time = first;
    for _ in 0..STEPS_MAX {
        copy.seek(time);
        if !explain_all(&copy).iter().any(|other| continues(other, wait)) {
            return Some(time);
        }
        time = time + STEP;
    }
    Some(first)
}
