//! Saves a learner's answers and attempts in a widget's lesson or exercise, so that they survive a reload.
//! An exercise is a figure with steps, questions or goals. Each of these is one section of the exercise.

use course::Progress;
use serde::{Deserialize, Serialize};

use super::card::GoalState;
use super::journal::Journal;
use super::opening::Opening;
use super::runner::LessonRunner;
use super::score::Marks;
use super::verdicts::Verdicts;
use crate::player::Player;

/// The learner's current step, answers, actions and points.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Answers {
    pub marks: Marks,
    /// A share link to the run that the learner has changed. Exercises replay the saved actions instead.
    pub link: Option<String>,
    act: String,
    step: Option<String>,
    /// Whether the question before the next step is on screen.
    is_asking: bool,
    /// The lesson progress. This field and `verdicts` use the same format as the site's storage.
    progress: String,
    verdicts: String,
    journal: Journal,
}

impl Answers {
    /// Captures the learner's state, or returns `None` if there is nothing to save. `link` encodes the current run.
    pub fn of(runner: &LessonRunner, player: &Player, marks: &Marks, link: Option<String>) -> Option<Answers> {
        let goal = runner.goal.as_ref().map(|goal| goal.page().state);
        let has_moves = runner.has_own_moves(player);
        // If "Show me" is playing the solution, its actions must not be restored as the learner's own actions.
        let is_showing = goal == Some(GoalState::Showing);
        let mut journal = runner.current_journal();
        journal.is_solved |= is_showing;
        let link = if has_moves && !is_showing { link } else { None };
        (marks.has_result() || journal.has_work() || (goal.is_some() && has_moves)).then(|| Answers {
            marks: marks.clone(),
            link,
            act: runner.act().id.clone(),
            step: runner.step().map(|step| step.id.clone()),
            is_asking: runner.questions.is_asking,
            progress: runner.progress().to_json(),
            verdicts: runner.verdicts().add_to_json("{}", &Verdicts::default()),
            journal,
        })
    }

    /// Parses stored answers. Returns `None` if the text is invalid.
    pub fn from_json(text: &str) -> Option<Answers> {
        course::read::json(text).ok()
    }

    pub fn to_json(&self) -> String {
        serde_json::to_string(self).unwrap_or_default()
    }

    /// Changes the opening parameters `usual` so that the lesson opens at the learner's saved step. The caller must add
    /// the run from `link`, open the lesson, and then call [`Answers::catch_up`].
    pub fn opening(&self, usual: Opening) -> Opening {
        let mut journal = self.journal.clone();
        if self.link.is_none() {
            journal.moves.clear();
        }
        let page_settings = if usual.saved.is_none() { usual.settings.clone() } else { usual.page_settings.clone() };
        Opening {
            act: Some(self.act.clone()),
            step: self.step.clone(),
            is_solved: journal.is_solved,
            progress: Progress::from_json(&self.progress),
            verdicts: Verdicts::from_json(&self.verdicts),
            settings: page_settings.clone(),
            page_settings,
            saved: None,
            journal,
            ..usual
        }
    }

    /// Replays the saved actions of an exercise, and shows the question that was on screen.
    pub async fn catch_up(&self, runner: &mut LessonRunner, player: &mut Player) {
        if runner.stage.opening.director.is_some() && runner.has_open_goal() {
            runner.repeat_directed(player, &self.journal.moves).await;
        }
        if self.is_asking && !runner.questions.is_asking && !runner.has_open_goal() {
            runner.advance_in_slices(player).await;
        }
    }
}
