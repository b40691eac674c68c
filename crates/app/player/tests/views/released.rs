//! Tests that the lesson files of earlier releases still work as custom lessons, since teachers may have copied them.

use course::OwnLesson;
use player::{Severity, check_lesson};

use crate::support::scenario;

#[test]
fn every_step_of_the_first_release_plays_without_an_error_in_even_files() {
    check_first_release(0);
}

#[test]
fn every_step_of_the_first_release_plays_without_an_error_in_odd_files() {
    check_first_release(1);
}

/// Plays half of the first release's lessons. This test is slow, so the two halves run in parallel. Plain `cargo test`
/// plays every tenth file, and `FIXED_CASES=all` selects every file.
fn check_first_release(parity: usize) {
    let folder = std::fs::read_dir("../../../tests/released/2b72a79/lessons").expect("the folder exists");
    let mut paths: Vec<_> = folder.map(|entry| entry.expect("an entry").path()).collect();
    assert_eq!(paths.len(), 46);
    paths.sort();
    let stride = if seeds::runs_all_fixed_cases() { 1 } else { 10 };
    let mut errors = Vec::new();
    for file in paths.into_iter().step_by(stride).skip(parity).step_by(2) {
        let text = std::fs::read_to_string(&file).expect("the file is readable");
        for act in &OwnLesson::read("old.toml", text.as_bytes()).expect("the file is valid").lesson.acts {
            let is_converted = act.steps.iter().all(|step| step.heading.as_ref() == Some(&act.title));
            assert!(is_converted && act.view.is_some(), "{file:?}, act {}", act.id);
        }
        let report = check_lesson("old.toml", text.as_bytes(), &|name| Ok(scenario(name)));
        assert_eq!(report.steps, text.matches("[[act.step]]").count(), "{file:?}: {:?}", report.problems);
        let found = report.problems.into_iter().filter(|problem| problem.severity == Severity::Error);
        errors.extend(found.map(|problem| format!("{file:?}: {problem:?}")));
    }
    assert!(errors.is_empty(), "{}", errors.join("\n"));
}

#[test]
fn every_step_of_the_second_release_plays_without_an_error() {
    let read = |path: &str| std::fs::read(format!("../../../tests/released/136f00f/{path}")).unwrap();
    let index: serde_json::Value = serde_json::from_slice(&read("own.json")).unwrap();
    for entry in index["files"].as_array().unwrap() {
        let name = entry["file"].as_str().unwrap();
        let report = check_lesson(name, &read(&format!("files/{name}")), &|name| Ok(scenario(name)));
        assert_eq!(entry["steps"], report.steps, "{name}: {report:?}");
        assert!(report.problems.iter().all(|problem| problem.severity == Severity::Warning), "{name}: {report:?}");
    }
}

#[test]
fn released_lessons_that_match_headlines_still_play() {
    let mut conditions = 0;
    for entry in std::fs::read_dir("../../../tests/released/ba7065d/lessons").unwrap() {
        let file = entry.unwrap().path();
        let text = std::fs::read_to_string(&file).unwrap();
        let report = check_lesson("old.toml", text.as_bytes(), &|name| Ok(scenario(name)));
        assert_eq!(report.steps, text.matches("[[act.step]]").count(), "{file:?}: {report:?}");
        assert!(report.problems.iter().all(|problem| problem.severity == Severity::Warning), "{file:?}: {report:?}");
        conditions += text.matches("outcome.headline").count();
    }
    assert_eq!(conditions, 10);
}
