//! Reads stored progress against a lesson whose steps may have been merged or moved since.

use super::{Lesson, Step};
use crate::progress::Progress;

/// How far the user has got on a lesson's main path.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Completion {
    /// Completed steps.
    pub done: usize,
    /// All steps.
    pub steps: usize,
    /// Completed steps under "Go deeper", some of which were once on the main path.
    pub optional: usize,
    /// The last step that was completed without a gap before it.
    pub reached: Option<String>,
}

impl Progress {
    /// Whether a step, or any of the steps that it has replaced, is complete.
    pub fn has_done(&self, lesson: &str, step: &Step) -> bool {
        step.ids().any(|id| self.is_complete(lesson, id))
    }

    /// A lesson stays finished for those who completed one of the main paths that it had in earlier releases.
    pub fn completion(&self, lesson: &Lesson, released_paths: &[Vec<String>]) -> Completion {
        let was_finished = released_paths.iter().any(|path| path.iter().all(|id| self.is_complete(&lesson.slug, id)));
        let is_done = |step: &&Step| was_finished || self.has_done(&lesson.slug, step);
        let optional = lesson.acts.iter().filter(|act| act.deeper).flat_map(|act| &act.steps);
        Completion {
            done: lesson.main_path().filter(is_done).count(),
            steps: lesson.main_path().count(),
            optional: optional.filter(|step| self.has_done(&lesson.slug, step)).count(),
            reached: lesson.main_path().take_while(is_done).last().map(|step| step.id.clone()),
        }
    }
}
