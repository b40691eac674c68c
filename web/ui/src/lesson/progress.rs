//! The user's progress and prediction results for all lessons, in local storage.
//!
//! A page writes only what it has added, because another tab may have changed the rest, in the same lesson too.

use std::cell::RefCell;
use std::collections::BTreeMap;

use course::Progress;
use course::former_progress::FormerLesson;
use player::{LessonRunner, Opening, Verdicts};

use crate::loading::data;
use crate::store::{self, Refused};
use crate::unsaved::{self, Work};

const PROGRESS: &str = "progress";
const VERDICTS: &str = "verdicts";
/// The goals that the learner has met without "Show me", in the format of the progress.
const GOALS: &str = "goals";

thread_local! {
    /// What the open lesson's runner held when it was opened or last saved.
    static SAVED: RefCell<(Progress, Verdicts)> = RefCell::default();
}

/// The stored progress.
pub fn load() -> Progress {
    Progress::from_json(&text(PROGRESS))
}

/// Whether any progress is stored.
pub fn exists() -> bool {
    store::get(PROGRESS).is_some()
}

/// What stored progress may hold that the lessons no longer have, by slug. It is empty if the file cannot be read.
pub async fn former_lessons() -> BTreeMap<String, FormerLesson> {
    let text = data::load("lessons/former.json").await;
    text.ok().and_then(|text| serde_json::from_str(&text).ok()).unwrap_or_default()
}

/// Gives a lesson that is about to open the stored progress and results.
pub async fn restore(opening: &mut Opening) {
    let slug = &opening.lesson.slug;
    let is_started = load().lessons.contains_key(slug) || Verdicts::from_json(&text(VERDICTS)).has_lesson(slug);
    let former = if is_started { former_lessons().await.remove(slug) } else { None };
    let former = former.unwrap_or_default();

    // Another page may have saved during the download, so the storage is read again.
    opening.progress = load();
    opening.verdicts = Verdicts::from_json(&text(VERDICTS));
    former.migrate(&mut opening.progress, &opening.lesson);
    opening.former_questions = former.questions;
    SAVED.set((opening.progress.clone(), opening.verdicts.clone()));
}

/// Adds to the stored progress.
pub fn update(add: impl FnOnce(&mut Progress)) {
    add_to(PROGRESS, add);
}

fn add_to(name: &str, add: impl FnOnce(&mut Progress)) {
    let mut added = Progress::default();
    add(&mut added);
    unsaved::report(Work::Progress, edit(name, |text| added.add_to_json(text, &Progress::default())));
}

/// Stores what a runner has added to its progress and results.
pub fn save(runner: &LessonRunner) {
    // A teacher's file changes between visits, and may have the slug of a shipped lesson.
    if runner.lesson().is_own {
        return;
    }
    let result = SAVED.with_borrow_mut(|(progress, verdicts)| {
        // An answer is shown with its verdict, so it is not stored without one.
        edit(VERDICTS, |text| runner.verdicts().add_to_json(text, verdicts))?;
        edit(PROGRESS, |text| runner.progress().add_to_json(text, progress))?;
        (*progress, *verdicts) = (runner.progress().clone(), runner.verdicts().clone());
        Ok(())
    });
    unsaved::report(Work::Progress, result);
}

/// The goals that the learner has met, as completed steps.
pub fn goals() -> Progress {
    Progress::from_json(&text(GOALS))
}

/// Stores that the learner has met the goal of the open step.
pub fn save_goal(runner: &LessonRunner) {
    let Some(step) = runner.step().filter(|_| !runner.lesson().is_own) else { return };
    add_to(GOALS, |met| _ = met.complete(&runner.lesson().slug, &step.id));
}

/// Removes the stored progress and results of a runner's lesson. Call it before [`LessonRunner::forget`].
pub fn forget(runner: &LessonRunner) {
    if runner.lesson().is_own {
        return;
    }
    let slug = &runner.lesson().slug;
    SAVED.with_borrow_mut(|(progress, verdicts)| {
        progress.lessons.remove(slug);
        verdicts.forget(slug);
    });
    let result = edit(PROGRESS, |text| Progress::remove_from_json(text, slug))
        .and_then(|()| edit(GOALS, |text| Progress::remove_from_json(text, slug)))
        .and_then(|()| edit(VERDICTS, |text| Verdicts::remove_from_json(text, slug)));
    unsaved::report(Work::Progress, result);
}

fn text(name: &str) -> String {
    store::get(name).unwrap_or_else(|| "{}".to_owned())
}

fn edit(name: &str, change: impl FnOnce(&str) -> String) -> Result<(), Refused> {
    store::set(name, Some(&change(&text(name))))
}
