//! Tests the setup check on the folders in `repositories.txt`. Each folder starts with a line `=== TITLE`. Each file
//! follows a line `==> PATH`, and each test step starts with `--> `.

use engine::client::libraries::LIBRARIES;
use failures::Kind;
use setup_check::Setup;

use crate::{judge, read_folder, start, with};

/// Runs one step: `set NAME=VALUE …`, `NAME is VALUE`, `clients: COUNT`, `assumes WORDS` or `HARM: VERDICT`. Returns
/// the step with the actual result filled in.
fn perform(step: &str, setup: &mut Setup) -> String {
    if let Some(pairs) = step.strip_prefix("set ") {
        *setup = with(setup.clone(), &Vec::from_iter(pairs.split(' ').filter_map(|pair| pair.split_once('='))));
        return step.to_owned();
    }
    if step.starts_with("clients: ") {
        return format!("clients: {}", setup.values().iter().filter(|it| it.name == "library").count());
    }
    if let Some(words) = step.strip_prefix("assumes ") {
        return format!(
            "assumes {}",
            if setup.notes().concat().contains(words) { words } else { "nothing of the kind" }
        );
    }
    if let Some((name, _)) = step.split_once(" is ") {
        let value = setup.values().iter().find(|it| it.name == name);
        return format!("{name} is {}", value.map_or("absent", |it| it.value.as_deref().unwrap_or("?")));
    }
    let kind = Kind::ALL.into_iter().find(|kind| step.starts_with(kind.name())).expect("the step names a harm");
    format!("{}: {}", kind.name(), judge(setup, kind).summary.to_lowercase())
}

#[test]
fn repositories_get_their_values_and_verdicts() {
    let mut failures = Vec::new();
    for case in include_str!("repositories.txt").split("=== ").skip(1) {
        let mut steps = case.split("--> ").map(str::trim);
        let mut files = steps.next().unwrap().split("==> ").filter_map(|file| file.split_once('\n'));
        let (title, _) = files.next().unwrap();
        let mut setup = read_folder(&Vec::from_iter(files));
        for step in steps {
            let actual = perform(step, &mut setup);
            failures.extend((!actual.starts_with(step)).then(|| format!("{title}: expected {step}, but {actual}")));
        }
    }
    assert!(failures.is_empty(), "{failures:#?}");
}

#[test]
fn a_consumer_of_any_library_repeats_its_sends() {
    for library in LIBRARIES {
        let values = [("consumer/library", library.id), ("commit", "after"), ("republishes", "true")];
        let mut check = start(&with(Setup::blank(), &values));
        while check.report().search.finding(Kind::Duplicated).is_none() {
            assert!(check.step(), "{}", library.id);
        }
    }
}
