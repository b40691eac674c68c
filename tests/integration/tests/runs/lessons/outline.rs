//! What holds for the course as a whole.

#[test]
fn every_lesson_names_a_practice_item_that_exists() {
    for (slug, (lesson, _)) in super::lessons() {
        let id = lesson.practice.unwrap_or_default();
        assert!(super::folder(&format!("practice/{id}.toml")).exists(), "{slug}: {id:?}");
    }
}

#[test]
fn a_lesson_that_was_finished_in_a_release_stays_finished() {
    let text = super::text(&super::folder("lessons/released-paths.json"));
    let released: std::collections::BTreeMap<String, Vec<Vec<String>>> = serde_json::from_str(&text).unwrap();
    let lessons = super::lessons();
    assert_eq!(released.len(), 51);
    for (slug, paths) in &released {
        let lesson = &lessons[slug].0;
        for path in paths {
            let mut progress = course::Progress::default();
            for (place, id) in path.iter().enumerate() {
                progress.complete(slug, id);
                let step = lesson.acts.iter().flat_map(|act| &act.steps).find(|step| step.ids().any(|it| it == id));
                assert!(step.is_some_and(|step| progress.has_done(slug, step)), "{slug} has lost {id}");
                assert!(place > 0 || progress.completion(lesson, paths).done <= 1, "{slug}");
            }
            let completion = progress.completion(lesson, paths);
            assert_eq!(completion.done, completion.steps, "{slug}");
        }
    }
}
