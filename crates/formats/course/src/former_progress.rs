//! The entries of `lessons/former.json`, with which stored progress is read against today's lessons.

use std::collections::BTreeMap;

use serde::Deserialize;

use crate::lesson::Lesson;
use crate::progress::Progress;

/// What stored progress may hold of a built-in lesson that the lesson no longer has.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct FormerLesson {
    /// The step ids of each main path that was released.
    pub paths: Vec<Vec<String>>,
    /// For the id of a step, the ids of the steps that it has replaced.
    pub merged: BTreeMap<String, Vec<String>>,
    pub questions: Vec<FormerQuestion>,
}

/// A question that is no longer asked.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FormerQuestion {
    /// The id under which its answer is stored.
    pub id: String,
    /// The id of the step that shows a stored answer.
    pub step: String,
    /// Plain text.
    pub text: String,
}

impl FormerLesson {
    /// Completes the steps that have replaced completed ones, and the whole main path if a former one was finished.
    pub fn migrate(&self, progress: &mut Progress, lesson: &Lesson) {
        let Some(stored) = progress.lessons.get_mut(&lesson.slug) else { return };
        let completed = &mut stored.steps;
        let was_finished = self.paths.iter().any(|path| path.iter().all(|id| completed.contains(id)));
        if was_finished {
            completed.extend(lesson.main_path().map(|step| step.id.clone()));
        }
        for (step, replaced) in &self.merged {
            for id in replaced {
                if completed.remove(id) {
                    completed.insert(step.clone());
                }
            }
        }
    }
}
