//! Saves a lesson or an exercise when its page is left, and takes it up after a reload.
//!
//! `widget/element_memory.js` stores the text.

use std::cell::RefCell;

use player::{Answers, LessonRunner, Opening, Player, Scorecard};
use ui::lesson::handle::LessonHandle;

/// The text to store, which includes the result of the last press of a button.
pub fn save(lesson: &LessonHandle, card: &RefCell<Scorecard>, link: impl FnOnce() -> Option<String>) -> Option<String> {
    lesson.session().finish_work();
    let link = link();
    Some(lesson.read(|runner, player| Answers::of(runner, player, card.borrow_mut().update(runner), link))?.to_json())
}

/// Opens the learner's place, and puts the points into the card. Returns `None` if the lesson has changed too much.
pub async fn reopen(answers: Answers, opening: Opening, card: &RefCell<Scorecard>) -> Option<LessonHandle> {
    if !card.borrow_mut().restore(&answers.marks) {
        return None;
    }
    let lesson = LessonHandle::open_in_slices(opening).await.ok()?;
    lesson.apply_in_slices(async move |runner: &mut LessonRunner, player: &mut Player| {
        answers.catch_up(runner, player).await;
    });
    Some(lesson)
}
