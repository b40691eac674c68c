//! Every kind of event and every command has a well-formed sentence.

use std::collections::BTreeSet;

use engine::{Duration, Event, EventKind, Simulation};
use serde_json::{Value, from_value, json};

/// The number of kinds. A new kind needs a run that emits it, such as a case in `rare_events.json`.
const KINDS: usize = 97;

fn read(path: &str) -> Value {
    serde_json::from_str(&std::fs::read_to_string(format!("{}/{path}", env!("CARGO_MANIFEST_DIR"))).unwrap()).unwrap()
}

/// A step is a command, or the milliseconds to wait.
fn play(simulation: &mut Simulation, steps: &Value, trace: &mut Vec<Event>) {
    for (number, step) in (0..).zip(steps.as_array().unwrap()).filter(|(_, step)| !step.is_null()) {
        if let Some(millis) = step.as_u64() {
            simulation.run_until(simulation.now() + Duration::from_millis(millis), trace);
        } else {
            simulation.act(number, &from_value(step.clone()).unwrap(), trace).unwrap();
        }
    }
}

fn start(scenario: &Value) -> Simulation {
    Simulation::new(&from_value(scenario.clone()).unwrap()).unwrap()
}

#[test]
fn every_kind_of_event_and_every_command_has_a_sentence() {
    let released = read("../../tests/released/2b72a79/commands.json");
    let (mut warm, mut trace) = (start(&released["scenario"]), Vec::new());
    play(&mut warm, &json!([released["warm_ms"]]), &mut trace);
    for command in released["commands"].as_array().unwrap() {
        let before = &released["before"][command["do"].as_str().unwrap()];
        play(&mut warm.clone(), &json!([before, command, 500]), &mut trace);
    }
    for case in read("tests/runs/rare_events.json").as_array().unwrap() {
        play(&mut start(&case["scenario"]), &case["steps"], &mut trace);
    }
    let kinds: BTreeSet<&str> = trace.iter().map(|event| event.kind.name()).collect();
    assert_eq!(kinds.len(), KINDS, "{kinds:?}");
    for event in &trace {
        let description = event.description();
        // A sentence that ends with a quoted error or warning has that text's punctuation.
        assert!(description.ends_with('.') || description.contains(": "), "{description}");
        assert!(
            ["a A", "a E", "a I", "a O"].iter().all(|it| !description.contains(&format!(" {it}"))),
            "{description}"
        );
        if let EventKind::CommandApplied { command, .. } = event.kind.clone() {
            let scripted = EventKind::CommandApplied { command, number: engine::command::SCRIPT_FROM }.description();
            assert!(scripted.starts_with("The script "), "{scripted}");
        }
    }
}

#[test]
fn a_skipped_command_quotes_its_error() {
    let command = json!({ "do": "stop_poll", "consumer": "ghost" });
    let (simulation, trace) = crate::progress::run(json!({}), &[(1, command)], 1);
    let message = "There is no consumer named \"ghost\". None has been created yet. (consumer)";
    assert_eq!(simulation.outcome(engine::command::SCRIPT_FROM).unwrap().error.as_ref().unwrap().message, message);
    let event = trace.last().unwrap();
    assert_eq!(event.description(), format!("The command was skipped. {message}"));
}
