//! The lesson files of the first release, which teachers have copied, still play as a teacher's own files.

use player::{Severity, check_lesson};

use crate::support::scenario;

#[test]
fn every_step_of_the_first_release_plays_without_an_error() {
    let folder = std::fs::read_dir("../../tests/released/2b72a79/lessons").unwrap();
    let files: Vec<_> = folder.map(|entry| entry.unwrap().path()).collect();
    assert_eq!(files.len(), 46);
    let mut errors = Vec::new();
    for file in files {
        let text = std::fs::read_to_string(&file).unwrap();
        let report = check_lesson("old.toml", text.as_bytes(), &|name| Ok(scenario(name)));
        assert_eq!(report.steps, text.matches("[[act.step]]").count(), "{file:?}: {:?}", report.problems);
        let found = report.problems.into_iter().filter(|problem| problem.severity == Severity::Error);
        errors.extend(found.map(|problem| format!("{file:?}: {problem:?}")));
    }
    assert!(errors.is_empty(), "{}", errors.join("\n"));
}
