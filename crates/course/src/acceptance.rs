//! Recomputes the acceptance checks of a lesson. Each runs the engine or the partitioner; no result is looked up.

mod cluster;
mod compute;
mod logs;

use std::collections::BTreeMap;

use engine::order::Order;
use engine::{InputError, Scenario, Timeline};

use crate::check::{Check, RunSpec};
use crate::lesson::Lesson;

/// What a check found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// What the lesson says.
    pub expected: String,
    /// What was computed.
    pub got: String,
}

impl Finding {
    /// Whether both are equal.
    pub fn holds(&self) -> bool {
        self.expected == self.got
    }
}

/// Recomputes all checks of a lesson; the findings are in the order of the checks. `scenarios` holds those of the
/// lesson's acts by name. Checks that look at the same run at several instants share it.
pub fn run(lesson: &Lesson, scenarios: &BTreeMap<String, Scenario>) -> Vec<Result<Finding, InputError>> {
    let ctx = compute::Context::new(lesson, scenarios);
    let stages: Vec<Option<&RunSpec>> = lesson.checks.iter().map(|named| named.check.stage()).collect();
    let group = |stage: &RunSpec| stages.iter().position(|other| other.is_some_and(|other| other.is_same_run(stage)));
    let mut order: Vec<usize> = (0..lesson.checks.len()).collect();
    order.order_by_key(|place| stages[*place].map(|stage| (group(stage), stage.until)));
    let mut findings: Vec<_> =
        order.iter().map(|place| (*place, compute::finding(&lesson.checks[*place].check, &ctx))).collect();
    findings.order_by_key(|(place, _)| *place);
    findings.into_iter().map(|(_, finding)| finding).collect()
}

/// The simulation at the end of a stage, for a check that types into a terminal.
pub fn timeline(
    stage: &RunSpec,
    lesson: &Lesson,
    scenarios: &BTreeMap<String, Scenario>,
) -> Result<Timeline, InputError> {
    cluster::timeline(stage, &compute::Context::new(lesson, scenarios))
}
