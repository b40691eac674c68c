//! The list of the learner's attempts at a goal, with their results.
//! A goal is a task that the learner solves by acting on the simulation.

use course::Slider;
use messages::{Language, Message, msg, tr};
use picture::{Action, BoardMove, ViewChange};
use serde::{Deserialize, Serialize};

use super::attempt::{Attempt, Turn};
use super::judgment::{CheckResult, Judgment};
use super::made::{MoveKind, in_force, summary};

/// The maximum number of attempts to keep. The oldest are dropped first.
const TRIES_MAX: usize = 40;
const OUT_OF_TIME: Message = msg!("Out of time");

/// One row of "Your tries".
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Try {
    /// The ids of the actions since the goal started. Only the latest value of each setting is included.
    pub moves: Vec<String>,
    /// A description of the most recent actions.
    pub label: String,
    pub result: String,
    pub checks: Vec<CheckResult>,
    pub is_met: bool,
    /// Whether the result is known. This is false while the attempt is playing.
    pub is_judged: bool,
}

/// The attempts at one goal, oldest first.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Tries {
    /// The id of the goal's step.
    pub step: String,
    pub all: Vec<Try>,
}

impl Tries {
    pub fn new(step: &str) -> Tries {
        Tries { step: step.to_owned(), all: Vec::new() }
    }

    /// Lists a restored attempt again if it was left before its result was known.
    pub fn resume(&mut self, attempt: &Attempt) {
        let made = in_force(&attempt.moves);
        let is_try = made.last().is_some_and(|last| last.kind != MoveKind::Choice && !last.is_seek());
        let is_listed = self.all.iter().any(|tried| tried.moves.iter().eq(made.iter().map(|made| &made.written)));
        if is_try && !is_listed {
            self.begin(attempt, &Turn::Wait);
        }
    }

    /// Records an action. A command or a wait extends the last attempt. Other actions start a new attempt.
    pub fn begin(&mut self, attempt: &Attempt, turn: &Turn) {
        // Placing a tile or the playhead only prepares an attempt.
        let places_tile = matches!(turn, Turn::Act(Action::View(ViewChange::Board(made))) if *made != BoardMove::Check);
        if places_tile || matches!(turn, Turn::Act(Action::Seek(..))) {
            return;
        }
        let made = in_force(&attempt.moves);
        let Some(last) = made.last() else { return };
        let moves: Vec<String> = made.iter().map(|made| made.written.clone()).collect();
        let extends = matches!(last.kind, MoveKind::Command | MoveKind::Time);
        self.all.pop_if(|tried| !tried.is_judged || (extends && tried.moves == moves[..moves.len() - 1]));
        self.all.retain(|tried| tried.moves != moves || last.kind == MoveKind::Typed);
        if self.all.len() >= TRIES_MAX {
            self.all.remove(0);
        }
        let placed: Vec<_> = made.iter().copied().filter(|made| views::Press::PLACE.begins(&made.written)).collect();
        let label = match last.kind {
            _ if !placed.is_empty() => summary(&placed),
            MoveKind::Choice | MoveKind::Typed => last.label.clone(),
            _ => summary(&Vec::from_iter(made.iter().copied().filter(|made| !made.is_seek()))),
        };
        self.all.push(Try { moves, label, ..Try::default() });
    }

    /// Stores the result of the current attempt. Dragging a command can change the result without a new action.
    pub(super) fn judge(&mut self, attempt: Option<&Attempt>, slider: Option<&Slider>, judgment: &Judgment) {
        let made = attempt.map(|attempt| in_force(&attempt.moves)).unwrap_or_default();
        let is_current = |tried: &&mut Try| tried.moves.iter().eq(made.iter().map(|made| &made.written));
        let Some(tried) = self.all.last_mut().filter(is_current) else { return };
        tried.is_judged = true;
        tried.is_met = judgment.is_met();
        tried.checks.clone_from(&judgment.checks);
        tried.result = Language::ENGLISH.within(|| tried.describe_result(slider, judgment.is_late));
    }
}

impl Try {
    /// Describes the result in the current language.
    pub(super) fn describe_result(&self, slider: Option<&Slider>, is_late: bool) -> String {
        let costs = slider.into_iter().flat_map(Slider::costs).zip(&self.checks);
        let costs: Vec<String> = costs.map(|(cost, check)| format!("{}: {}", cost.label, check.found)).collect();
        match self.checks.iter().find(|check| !check.is_met) {
            _ if !costs.is_empty() => costs.join("\n"),
            _ if self.is_met => tr!("Solved").to_owned(),
            // A number alone would be unclear, so show the actual value only if it includes words, as in "3 records".
            Some(check) if check.found.contains(' ') => check.found.clone(),
            Some(check) => tr!("Not met: {check}", check = check.text),
            None if is_late => OUT_OF_TIME.to_string(),
            None => tr!("Not solved").to_owned(),
        }
    }

    /// Whether the stored result, which is in English, says that the time limit had passed.
    pub(super) fn was_late(&self) -> bool {
        self.result == OUT_OF_TIME.english()
    }
}
