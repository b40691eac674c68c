//! What holds for the course as a whole.

use std::collections::BTreeMap;

use course::former_progress::FormerLesson;
use course::{Answer, Progress};

fn former_lessons() -> BTreeMap<String, FormerLesson> {
    serde_json::from_str(&super::text(&super::folder("lessons/former.json"))).expect("the table is valid")
}

#[test]
fn every_lesson_names_a_practice_item_that_exists() {
    for (slug, (lesson, _)) in super::lessons() {
        let id = lesson.practice.unwrap_or_default();
        assert!(super::folder(&format!("practice/{id}.toml")).exists(), "{slug}: {id:?}");
    }
}

#[test]
fn a_lesson_that_was_finished_in_a_release_stays_finished() {
    let lessons = super::lessons();
    for (slug, former) in &former_lessons() {
        let lesson = &lessons[slug].0;
        let completion = |steps: &[String]| {
            let mut progress = Progress::default();
            steps.iter().for_each(|id| _ = progress.complete(slug, id));
            former.migrate(&mut progress, lesson);
            progress.completion(lesson)
        };
        for path in &former.paths {
            let started = completion(&path[..1]);
            assert_eq!(started.done + started.optional, 1, "{slug}");
            let finished = completion(path);
            assert_eq!(finished.done, finished.steps, "{slug}");
        }
    }
}

#[test]
fn a_merged_step_counts_for_its_successor_and_stored_progress_is_only_added_to() {
    let slug = "settlement-capstone";
    let stored = r#"{"lessons":{"settlement-capstone":{"answers":{"gone":2},"steps":["crash-on"]}}}"#;
    let mut progress = Progress::from_json(stored);
    former_lessons()[slug].migrate(&mut progress, &super::lessons()[slug].0);
    assert!(progress.is_complete(slug, "all-or-nothing") && !progress.is_complete(slug, "pay-once"));

    let before = progress.clone();
    progress.complete(slug, "pay-once");
    let saved = Progress::from_json(&progress.add_to_json(stored, &before));
    assert!(saved.is_complete(slug, "crash-on") && saved.is_complete(slug, "pay-once"));
    assert_eq!(saved.answered(slug, "gone"), Some(&Answer::Number(2)));
}

#[test]
fn former_steps_and_questions_lead_to_steps_that_exist_and_their_ids_are_not_reused() {
    let lessons = super::lessons();
    for (slug, former) in &former_lessons() {
        let lesson = &lessons[slug].0;
        let has_step = |id: &String| lesson.acts.iter().flat_map(|act| &act.steps).any(|step| step.id == *id);
        for (step, replaced) in &former.merged {
            assert!(has_step(step) && !replaced.iter().any(has_step), "{slug}: {step}");
        }
        for question in &former.questions {
            assert!(has_step(&question.step) && lesson.prediction(&question.id).is_none(), "{slug}: {}", question.id);
        }
    }
}
