//! Counts rebalances from generation numbers, which also reveal rebalances that are missing from the logs.

use std::collections::BTreeSet;

use super::finding::Finding;
use super::line::Line;
use crate::incident::{Cause, Generations};
use crate::observation::{Fact, Reason};

/// Returns the group's first and last generation, but only if some rebalances between them are not in the logs.
pub fn beyond_events(lines: &[Line], findings: &[Finding]) -> Option<Generations> {
    let mut numbered = lines.iter().filter_map(|line| Some((line.observation.generation.filter(|it| *it > 0)?, line)));
    let (first, first_line) = numbered.next()?;
    let starts_next = |line: &Line| {
        matches!(line.fact(), Fact::RebalanceStarted { .. } | Fact::Rejoining(Reason::AlreadyRebalancing))
    };
    let (last, last_line) = numbered.rev().max_by_key(|(generation, line)| (*generation, starts_next(line)))?;
    let finished = usize::try_from(last - first).ok()? + usize::from(first_line.reached().is_some());
    let shown = BTreeSet::from_iter(lines.iter().filter_map(Line::reached)).len();
    let rebalances = finished + usize::from(starts_next(last_line));
    let duration_ms = last_line.distance_ms(first_line.time_ms);
    // A member's own log does not show the generation that started when the member left.
    let departures = findings.iter().filter(|it| {
        it.member.is_some() && it.verdict.cause() != Cause::Joined && !it.evidence.iter().any(Line::is_broker)
    });
    (finished > shown + departures.count() && rebalances > findings.len()).then_some(Generations {
        first,
        last,
        rebalances,
        duration_ms,
    })
}
