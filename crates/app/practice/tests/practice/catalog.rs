//! The list, the links into lessons, and stored progress.

use course::{Glossary, Lesson, Progress};
use practice::Status;

use crate::{catalog, item, read};

#[test]
fn every_file_is_listed_once() {
    let mut listed: Vec<_> = catalog().entries().map(|(_, entry)| format!("{}.toml", entry.id)).collect();
    listed.push("index.toml".to_owned());
    let folder =
        std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../../static/practice")).expect("the folder");
    let mut files: Vec<_> = folder.flatten().map(|file| file.file_name().to_string_lossy().into_owned()).collect();
    listed.sort();
    files.sort();
    assert_eq!(listed, files);
}

#[test]
fn links_lead_to_steps_and_terms_that_exist() {
    let glossary = Glossary::from_toml(&read("glossary.toml")).expect("the glossary");
    for (_, entry) in catalog().entries() {
        let links = item(&entry.id).links.clone();
        assert!(!links.is_empty(), "{} links to no lesson", entry.id);
        for link in links {
            let lesson = Lesson::from_toml(&read(&format!("lessons/{}.toml", link.lesson))).expect("the lesson");
            let mut steps = lesson.acts.iter().flat_map(|act| &act.steps);
            assert!(steps.any(|step| step.id == link.step), "{}: {link:?}", entry.id);
        }
        for rest in read(&format!("practice/{}.toml", entry.id)).split("(glossary:").skip(1) {
            let slug = rest.split(')').next().unwrap_or_default();
            assert!(glossary.term(slug).is_some(), "{}: {slug}", entry.id);
        }
    }
}

#[test]
fn an_id_is_found_in_any_case_and_an_unknown_one_is_named() {
    assert_eq!(catalog().find("c9").map(|(_, entry)| entry.id.clone()), Ok("C9".to_owned()));
    assert_eq!(catalog().find("C99").map(drop).map_err(|error| error.code), Err("practice.unknown"));
}

#[test]
fn results_are_stored_beside_the_lessons_and_a_solved_item_stays_solved() {
    let mut progress = Progress::from_json(r#"{"lessons":{"key-bytes":{"steps":["text"],"answers":{}}}}"#);
    for (id, is_solved) in [("A1", false), ("C9", true), ("C9", false)] {
        Status::record(&mut progress, id, is_solved);
    }
    let stored = Progress::from_json(&progress.to_json());
    assert_eq!(["A1", "C9", "D1"].map(|id| Status::of(&stored, id)), [Status::Tried, Status::Done, Status::New]);
    assert!(stored.is_complete("key-bytes", "text"));
}
