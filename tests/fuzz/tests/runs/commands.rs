//! Random commands on the shipped scenarios, and the cases in `cases/`, each of which once hung or panicked.

use std::collections::BTreeSet;
use std::panic::catch_unwind;

use fuzz::commands::{generate, replay, shrink};
use serde_json::{Value, json};

#[test]
fn cases_that_once_failed_end() {
    let files = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/cases")).unwrap();
    let paths: Vec<_> = files.map(|file| file.unwrap().path()).collect();
    assert!(paths.len() >= 5);
    for path in paths {
        let case: Value = serde_json::from_str(&std::fs::read_to_string(&path).unwrap()).unwrap();
        assert!(catch_unwind(|| replay(&case)).is_ok(), "{}", path.display());
    }
}

#[test]
fn random_commands_neither_panic_nor_hang() {
    // One seed for each shipped scenario.
    const SEEDS: u64 = 105;
    let accepted: usize = seeds::up_to(SEEDS).map(|seed| replay(&generate(seed)).len()).sum();
    let expected = if seeds::are_complete(SEEDS) { 1_000 } else { 0 };
    assert!(accepted > expected, "only {accepted} commands were accepted");
}

/// The names that serde expects instead of an unknown one.
fn variants(command: Value) -> BTreeSet<String> {
    let error = inputs::command_from_value(command).expect_err("the verb is unknown").to_string();
    error.split('`').skip(3).step_by(2).map(str::to_string).collect()
}

#[test]
fn every_command_and_request_has_a_template() {
    let templates: Value = serde_json::from_str(include_str!("../../src/commands/templates.json")).unwrap();
    let all = || templates.as_object().unwrap().values().flat_map(|list| list.as_array().unwrap());
    let named = |tag: &str| all().filter_map(|it| it[tag].as_str().map(str::to_string)).collect::<BTreeSet<_>>();
    assert_eq!(named("do"), variants(json!({ "do": "?" })));
    assert_eq!(named("request"), variants(json!({ "do": "request", "request": "?" })));
}

#[test]
fn shrinking_keeps_only_what_the_failure_needs() {
    let case = json!({
        "scenario": "min-isr",
        "commands": [[1, { "do": "a" }], [2, { "do": "b", "x": 1, "y": [1, 2] }], [3, { "do": "c" }]],
        "until": 9,
        "calls": ["step"],
    });
    let mut fails = |case: &Value| {
        let commands = case["commands"].as_array().unwrap();
        case["scenario"].is_string() && commands.iter().any(|timed| timed[1]["do"] == "b" && timed[1]["x"] == 1)
    };
    let expected = json!({ "scenario": "min-isr", "commands": [[2, { "do": "b", "x": 1 }]], "until": 9 });
    assert_eq!(shrink(case, &mut fails), expected);
}
