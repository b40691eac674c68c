//! What a learner has answered and tried in a widget's lesson or exercise, so that it outlasts a reload.

use course::Progress;
use serde::{Deserialize, Serialize};

use super::card::GoalState;
use super::journal::Journal;
use super::opening::Opening;
use super::runner::LessonRunner;
use super::score::Marks;
use super::verdicts::Verdicts;
use crate::player::Player;

/// The learner's place, answers, moves and points.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Answers {
    pub marks: Marks,
    /// The share link of a run that the learner has changed. An exercise has none, and makes its moves again.
    pub link: Option<String>,
    act: String,
    step: Option<String>,
    /// The question before the next step is on screen.
    is_asking: bool,
    /// Like `verdicts`, it has the form in which the site stores it.
    progress: String,
    verdicts: String,
    journal: Journal,
}

impl Answers {
    /// Returns `None` until a point is decided or a goal has been tried. `link` is that of the run on screen.
    pub fn of(runner: &LessonRunner, player: &Player, marks: &Marks, link: Option<String>) -> Option<Answers> {
        let (goal, has_moves) = (runner.goal.as_ref().map(|goal| goal.page().state), runner.has_own_moves(player));
        // The moves of an interrupted "Show me" must not come back as the learner's own.
        let is_showing = goal == Some(GoalState::Showing);
        let mut journal = runner.current_journal();
        journal.is_solved |= is_showing;
        (marks.has_result() || (goal.is_some() && has_moves)).then(|| Answers {
            marks: marks.clone(),
            link: link.filter(|_| has_moves && !is_showing),
            act: runner.act().id.clone(),
            step: runner.step().map(|step| step.id.clone()),
            is_asking: runner.questions.is_asking,
            progress: runner.progress().to_json(),
            verdicts: runner.verdicts().add_to_json("{}", &Verdicts::default()),
            journal,
        })
    }

    /// Returns `None` if the text is damaged.
    pub fn from_json(text: &str) -> Option<Answers> {
        course::read::json(text).ok()
    }

    pub fn to_json(&self) -> String {
        serde_json::to_string(self).unwrap_or_default()
    }

    /// Moves a widget's usual opening to the learner's place. Add the run of `link` to it, open it, and then call
    /// [`Answers::catch_up`].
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

    /// Makes an exercise's moves again, and asks the question that was open.
    pub async fn catch_up(&self, runner: &mut LessonRunner, player: &mut Player) {
        if runner.stage.opening.director.is_some() && runner.has_open_goal() {
            for made in &self.journal.moves {
                if runner.direct(player, &made.written).await.is_err() {
                    break;
                }
            }
            player.pause();
            player.runs.go_in_slices(runner.stop(), None).await;
            runner.settle_in_slices(player).await;
        }
        if self.is_asking && !runner.questions.is_asking && !runner.has_open_goal() {
            runner.advance_in_slices(player).await;
        }
    }
}
