//! Measures stored progress against a lesson's main path.

use crate::lesson::{Lesson, Step};
use crate::progress::Progress;

/// How far the user has got on a lesson's main path.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Completion {
    /// Completed steps.
    pub done: usize,
    /// All steps.
    pub steps: usize,
    /// Completed steps that are not on the main path.
    pub optional: usize,
    /// The last step that was completed without a gap before it.
    pub reached: Option<String>,
}

impl Progress {
    pub fn completion(&self, lesson: &Lesson) -> Completion {
        let is_done = |step: &&Step| self.is_complete(&lesson.slug, &step.id);
        let completed = self.lessons.get(&lesson.slug).map_or(0, |progress| progress.steps.len());
        let done = lesson.main_path().filter(is_done).count();
        Completion {
            done,
            steps: lesson.main_path().count(),
            optional: completed - done,
            reached: lesson.main_path().take_while(is_done).last().map(|step| step.id.clone()),
        }
    }
}
