//! Plays an exercise the way that brings up the most text, so that Share can measure the height of its frame.

use course::Answer;
use figure::exercise::Task;
use player::{GoalPage, GoalState, LessonRunner};
use ui::lesson::handle::Move;

use super::ExerciseStage;
use crate::element::running::Driver;

/// Takes one turn. Returns false if the exercise is over.
pub fn advance(stage: &ExerciseStage) -> bool {
    stage.lesson.session().finish_work();
    let page = stage.page();
    if page.is_finished() && !page.is_open() && !page.is_pending {
        return false;
    }
    let exercise = stage.exercise.exercise();
    if page.is_asking {
        let answer = wordiest_choice(&exercise.sections[page.number - 1].task);
        stage.lesson.take(Move::Answer(page.id, answer));
    } else if page.goal.as_ref().is_some_and(has_unread_hint) {
        stage.lesson.apply(LessonRunner::hint);
    } else {
        stage.turn(true);
    }
    true
}

/// Returns the choice with the longest reply. Without replies, a wrong choice gets the longer explanation.
fn wordiest_choice(task: &Task) -> Option<Answer> {
    let Task::Ask { choices, answer, replies, .. } = task else { return None };
    let wordiness = |index: &usize| (replies.get(*index).map_or(0, String::len), index != answer);
    (0..choices.len()).max_by_key(wordiness).map(|index| Answer::choice(&choices[index]))
}

fn has_unread_hint(goal: &GoalPage) -> bool {
    goal.state == GoalState::Open && goal.has_hint && goal.hint.is_none()
}
