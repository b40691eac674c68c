//! A plan and the changes to it, with every assignor's outcome for each change.
//!
//! A history is cheap to clone, so callers implement undo by keeping earlier ones.

use std::rc::Rc;

use crate::{Assignor, Change, Outcome, Plan, Refused, limits};

/// One plan of a history, and the change that led to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// `None` for the first step.
    pub change: Option<Change>,
    /// The group and its topics afterwards.
    pub plan: Plan,
    /// In the order of [`Assignor::ALL`].
    pub outcomes: Vec<Outcome>,
}

/// A plan and the changes that followed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct History {
    steps: Vec<Rc<Step>>,
    at: usize,
}

impl Step {
    /// An assignor's outcome for this step.
    pub fn outcome(&self, assignor: Assignor) -> &Outcome {
        &self.outcomes[assignor.index()]
    }

    fn after(before: Option<&Step>, change: Option<Change>, plan: Plan) -> Rc<Self> {
        let outcome = |assignor: Assignor| {
            let before = before.map(|step| (&step.plan, step.outcome(assignor)));
            Outcome::after(assignor, before, &plan)
        };
        let outcomes = Assignor::ALL.into_iter().map(outcome).collect();
        Rc::new(Self { change, plan, outcomes })
    }
}

impl History {
    /// A history that begins with this plan.
    ///
    /// # Errors
    /// The plan is invalid.
    pub fn new(plan: Plan) -> Result<Self, Refused> {
        plan.check()?;
        Ok(Self { steps: vec![Step::after(None, None, plan)], at: 0 })
    }

    /// The start and one step for each change.
    pub fn steps(&self) -> &[Rc<Step>] {
        &self.steps
    }

    /// The index of the current step; 0 is the start.
    pub fn at(&self) -> usize {
        self.at
    }

    /// The current step.
    pub fn step(&self) -> &Rc<Step> {
        &self.steps[self.at]
    }

    /// The previous step.
    pub fn before(&self) -> Option<&Rc<Step>> {
        self.at.checked_sub(1).map(|at| &self.steps[at])
    }

    /// The next change, if there is one.
    pub fn next(&self) -> Option<&Change> {
        self.steps.get(self.at + 1).and_then(|step| step.change.as_ref())
    }

    /// Selects a step, or the last one if the index is out of range.
    pub fn go(&mut self, at: usize) {
        self.at = at.min(self.steps.len() - 1);
    }

    /// Applies a change after the current step. Later steps are discarded, unless the next one has the same change.
    ///
    /// # Errors
    /// The change is invalid. The history is left unchanged.
    pub fn act(&mut self, change: Change) -> Result<(), Refused> {
        if self.next() != Some(&change) {
            let plan = change.apply(&self.step().plan)?;
            if self.at >= limits::CHANGES_MAX {
                return Err(Refused::TooManyChanges);
            }
            let step = Step::after(Some(self.step()), Some(change), plan);
            self.steps.truncate(self.at + 1);
            self.steps.push(step);
        }
        self.at += 1;
        Ok(())
    }

    /// A new history that starts from the current plan, as if all members had just joined.
    pub fn restarted(&self) -> Self {
        Self { steps: vec![Step::after(None, None, self.step().plan.clone())], at: 0 }
    }

    /// Changes a member's rack or instance id, or a topic's racks, throughout the history.
    ///
    /// # Errors
    /// An amended plan is invalid. The history is left unchanged.
    pub fn amend(&mut self, amend: impl Fn(&mut Plan)) -> Result<(), Refused> {
        let mut plan = self.steps[0].plan.clone();
        amend(&mut plan);
        let mut history = Self::new(plan)?;
        for change in self.steps.iter().filter_map(|step| step.change.clone()) {
            history.act(amended(change, &amend))?;
        }
        history.go(self.at);
        *self = history;
        Ok(())
    }

    /// The ids of all past and present members, in the order in which they first joined. A member's index in this list
    /// determines its color.
    pub fn ids(&self) -> Vec<&str> {
        let mut ids: Vec<&str> = Vec::new();
        for member in self.steps.iter().flat_map(|step| &step.plan.members) {
            if !ids.contains(&member.id.as_str()) {
                ids.push(&member.id);
            }
        }
        ids
    }
}

/// Applies an amendment to the member or topic that a change adds.
fn amended(change: Change, amend: impl Fn(&mut Plan)) -> Change {
    let mut plan = Plan::default();
    match change {
        Change::Join(member) => {
            plan.members.push(member);
            amend(&mut plan);
            Change::Join(plan.members.remove(0))
        }
        Change::Create(topic) => {
            plan.topics.push(topic);
            amend(&mut plan);
            Change::Create(plan.topics.remove(0))
        }
        other => other,
    }
}
