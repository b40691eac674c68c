//! Decides whether a goal is met, in a lesson, an exercise or a challenge.
//! A goal is a task that the learner solves by acting on the simulation.

use course::{Goal, GoalCheck};
use serde::{Deserialize, Serialize};

use super::binding::{Bindings, Prose};

const NOT_DONE: &str = "its done condition is not met";

/// One line of a checklist.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckResult {
    /// The requirement, in plain text.
    pub text: String,
    /// The actual value in the simulation. It may be empty.
    pub found: String,
    pub is_met: bool,
}

/// The result of checking a simulation run against a goal.
#[derive(Clone, Debug, Default)]
pub struct Judgment {
    /// The unmet conditions, described for the goal's author.
    pub unmet: Vec<String>,
    pub checks: Vec<CheckResult>,
    /// The feedback for the first mistake in the goal's `mistakes` list that the learner has made.
    pub reply: Option<Prose>,
    /// Whether the goal's time limit has passed.
    pub is_late: bool,
}

impl Judgment {
    /// Checks a goal against one set of simulation values. The goal must not have `done` conditions.
    pub fn of(goal: &Goal, values: &dyn Bindings) -> Judgment {
        let mut judgment = Judgment::before_checks(goal, values, true);
        goal.checks.iter().for_each(|check| judgment.add_check(check, values, true));
        judgment
    }

    /// Evaluates a goal's `needs` and mistakes, but not its checklist. `is_done` is the result of its `done` condition.
    pub(super) fn before_checks(goal: &Goal, values: &dyn Bindings, is_done: bool) -> Judgment {
        let mistake = goal.mistakes.iter().find(|it| !it.reply.is_empty() && values.unmet(&it.when).is_empty());
        let reply = mistake.map(|mistake| values.prose(&mistake.reply, &mut Vec::new()));
        let mut judgment = Judgment { unmet: values.unmet(&goal.needs), reply, ..Judgment::default() };
        judgment.require(is_done, NOT_DONE);
        judgment
    }

    /// Judges the next line of the checklist.
    pub(super) fn add_check(&mut self, check: &GoalCheck, values: &dyn Bindings, is_done: bool) {
        let missing = values.unmet(&check.needs);
        let mut unbound = Vec::new();
        let found = values.bind(&check.found, false, &mut unbound);
        let found = if unbound.is_empty() { found } else { String::new() };
        self.checks.push(CheckResult { text: check.text.clone(), found, is_met: missing.is_empty() && is_done });
        self.unmet.extend(missing);
        self.require(is_done, NOT_DONE);
    }

    pub(super) fn require(&mut self, holds: bool, otherwise: &str) {
        self.unmet.extend((!holds).then(|| otherwise.to_owned()));
    }

    pub fn is_met(&self) -> bool {
        self.unmet.is_empty()
    }
}
