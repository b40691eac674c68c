//! The content of the card that presents a goal. Lessons, exercises and challenges all use a [`GoalPage`].
//! A goal is a task that the learner solves by acting on the simulation. Its card is the panel that presents it.

use std::rc::Rc;

use course::{Control, Slider};
use messages::{Language, tr};

use super::binding::Prose;
use super::judgment::{CheckResult, Judgment};
use super::tries::Try;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum GoalState {
    /// It is the learner's turn.
    #[default]
    Open,
    /// "Show me" is playing the solution.
    Showing,
    /// The learner has met the goal.
    Met,
    /// "Show me" has finished playing the solution.
    Shown,
}

/// Everything that the page shows about a goal.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct GoalPage {
    pub state: GoalState,
    /// The task, as plain text.
    pub task: String,
    /// The description of the situation.
    pub text: Prose,
    pub has_hint: bool,
    /// The number of the most recently shown hint, counted from 1.
    pub hints_given: usize,
    /// The hint, once the learner has asked for it.
    pub hint: Option<Prose>,
    /// The id of the setting or button that the hint highlights.
    pub hinted: Option<String>,
    /// An explanation of why the last action did not work.
    pub reply: Option<Prose>,
    /// A plain-text description of what is still missing to meet the goal.
    pub shortfall: Option<String>,
    pub checks: Vec<CheckResult>,
    /// Whether an action is still playing. During that time, `checks` does not match the picture yet.
    pub is_pending: bool,
    /// The learner's attempts, oldest first. "Try again" and "Show me" do not clear them.
    pub tries: Vec<Try>,
    /// The time that is left, if the goal has a deadline.
    pub clock: Option<String>,
    /// Whether a later action has made the terminal's last output out of date.
    pub is_output_stale: bool,
    /// The actions that "Show me" has played, as plain text. In an exercise, this includes the learner's actions.
    pub shown: Vec<String>,
    /// The settings that the card shows, usually because the picture has no control for them.
    pub settings: Vec<Control>,
    /// The settings that a narrow picture hides in a menu, where a learner would not find them.
    pub hidden_settings: Vec<Control>,
    /// The buttons for the available actions.
    pub buttons: GoalButtons,
    pub slider: Option<SliderPage>,
    /// A command line to edit.
    pub command: Option<String>,
    /// Whether the simulation has been changed since the goal started.
    pub has_acted: bool,
    /// Whether the learner has run many more commands than the solution needs. The goal may then be impossible to meet.
    pub is_astray: bool,
    /// Whether the goal's time limit has passed.
    pub is_late: bool,
    /// Whether the last action made one more check pass.
    pub is_closer: bool,
    /// The language of the generated text, which the goal's author did not write.
    pub language: Language,
}

/// The buttons in a goal's card.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct GoalButtons {
    pub row: Vec<GoalButton>,
    /// Whether these buttons are required at phone size, because the picture lacks a control that the solution needs.
    pub is_essential: bool,
    /// Like `is_essential`, but for the picture at laptop size.
    pub is_essential_on_laptop: bool,
    /// Whether the picture has no control for any of these actions. The buttons are then always shown, grouped by
    /// target.
    pub is_complete: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GoalButton {
    /// The id of the button's action, as written in a goal's solution.
    pub id: String,
    /// The button's label, such as "Crash".
    pub label: String,
    /// The action's target, such as "Consumer A". It is empty if the label is clear without it.
    pub target: String,
    /// Whether the action is possible now. The button stays visible even if the action is not possible.
    pub is_possible: bool,
}

impl GoalButton {
    pub fn new(id: &str, label: &str, target: &str) -> GoalButton {
        GoalButton { id: id.to_owned(), label: label.to_owned(), target: target.to_owned(), is_possible: true }
    }
}

/// A goal's slider. It is the only control for its setting or action.
#[derive(Clone, Debug, PartialEq)]
pub struct SliderPage {
    pub written: Rc<Slider>,
    /// The slider's current value. A slider for an action has no value until the action is taken.
    pub value: Option<String>,
    /// The slider's value at the start of the step.
    pub first_value: Option<String>,
}

/// The message below the controls of an unsolved goal.
#[derive(Clone, Debug, PartialEq)]
pub enum Reply {
    Hint(Prose),
    /// Explains why the learner's actions cannot meet the goal.
    Mistake(Prose),
    /// Describes what is still missing. This is not a mistake, because a solution may need several actions.
    Progress(Prose),
}

impl GoalPage {
    /// Whether the goal has ended, so that its explanation is shown.
    pub fn is_over(&self) -> bool {
        matches!(self.state, GoalState::Met | GoalState::Shown)
    }

    /// Whether the learner earned the goal's point. Returns `None` while the learner is still trying.
    pub fn point(&self) -> Option<bool> {
        (self.state != GoalState::Open).then_some(self.state == GoalState::Met)
    }

    /// Records that the learner has acted, and clears the feedback on the previous action.
    pub fn note_move(&mut self) {
        self.has_acted = true;
        self.reply = None;
        self.shortfall = None;
        self.hint = None;
        self.hinted = None;
    }

    /// Updates the card with the result of the goal's checks. A reply is shown only after the learner has acted.
    pub fn record(&mut self, judgment: &Judgment) {
        let passing = |checks: &[CheckResult]| checks.iter().filter(|check| check.is_met).count();
        self.is_closer = passing(&judgment.checks) > passing(&self.checks);
        self.checks = judgment.checks.clone();
        self.is_late = judgment.is_late;
        let needs_reply = self.has_acted && !judgment.is_met();
        self.shortfall = needs_reply.then(|| self.describe_shortfall());
        self.reply = if needs_reply { judgment.reply.clone() } else { None };
    }

    /// Says what is still missing to meet the goal.
    pub(super) fn describe_shortfall(&self) -> String {
        let _language = self.language.enter();
        match self.checks.iter().find(|check| !check.is_met).map(|check| &check.text) {
            Some(check) if self.is_closer => tr!("One more check passes. The next check to pass is “{check}”."),
            Some(check) => tr!("Not solved yet. The next check to pass is “{check}”."),
            None => tr!("Not solved yet. Take another action, or try again.").to_owned(),
        }
    }

    /// Ends the goal as [`GoalState::Met`] or [`GoalState::Shown`].
    pub fn end(&mut self, state: GoalState) {
        self.state = state;
        self.hint = None;
    }

    /// Shows the next hint, and wraps around after the last hint. `control` is the id of the control to highlight.
    pub fn give_hint(&mut self, hints: &[Prose], control: Option<String>) {
        let index = self.hints_given % hints.len().max(1);
        self.hint = hints.get(index).cloned();
        self.hints_given = index + 1;
        self.hinted = control;
        self.reply = None;
    }

    /// Whether the hint is shown and points at the given setting or button.
    pub fn hints_at(&self, id: &str) -> bool {
        self.hint.is_some() && self.hinted.as_deref() == Some(id)
    }

    /// Returns the most specific feedback that is available for the learner.
    pub fn current_reply(&self) -> Option<Reply> {
        let _language = self.language.enter();
        match (&self.reply, self.hint.as_ref().filter(|hint| !hint.text.is_empty())) {
            _ if self.state != GoalState::Open => None,
            (Some(reply), _) => Some(Reply::Mistake(reply.clone())),
            (None, Some(hint)) => Some(Reply::Hint(hint.clone())),
            _ if self.is_late => None,
            _ if self.is_astray => Some(Reply::Mistake(Prose::plain(tr!(
                "An earlier action may have made the goal impossible. Press “Try again” to undo your actions."
            )))),
            _ => self.shortfall.as_ref().map(|text| Reply::Progress(Prose::plain(text))),
        }
    }
}
