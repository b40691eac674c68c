//! The app's wording may change, but lesson files and scripts that rely on the released wording keep working.

use std::collections::BTreeSet;

use course::{Condition, Observation, Progress, Recording, Settings};
use engine::{Command, Duration, Scenario, Simulation, Timeline};

const SCENARIO: &str = r#"
    name = "wording"
    cluster = { brokers = 2 }
    topic = [{ name = "events" }]
    script = [
        { at = "1 s", command = { do = "kill_broker", broker = 2 } },
        { at = "2 s", command = { do = "stop_poll", consumer = "ghost" } },
    ]
"#;

fn scenario() -> Scenario {
    course::scenario_from_text(SCENARIO).expect("the scenario is valid")
}

fn run() -> Recording {
    Recording::new(&scenario(), &[], Duration::from_millis(3_000)).expect("the scenario runs")
}

/// Whether a condition holds after the script, if `text` was printed and was also the step's error.
fn holds(condition: &Condition, text: &str) -> bool {
    let run = run();
    condition.holds(&Observation {
        snapshot: run.run().snapshot,
        audit: run.run().audit,
        events: run.events(),
        settings: &Settings::default(),
        printed: text,
        refused: text,
        panels: &BTreeSet::new(),
        progress: &Progress::default(),
        lesson: "wording",
    })
}

#[test]
fn an_event_is_shown_in_new_words_and_matched_in_the_released_ones() {
    let events = run().events().to_vec();
    let cases = [
        ("As planned: killed broker 2.", "The script killed broker 2."),
        ("Broker 2 died.", "Broker 2 crashed."),
        ("As planned: stopped ghost.", "The script made ghost stop polling."),
    ];
    for (released, shown) in cases {
        let event = events.iter().find(|event| event.to_string() == released).expect(released);
        assert_eq!(event.description(), shown);
        let seen = Condition::Seen { kind: event.kind.name().into(), contains: released.into(), at_least: 1 };
        assert!(holds(&seen, ""), "{released}");
    }
}

#[test]
fn a_skipped_script_command_matches_in_both_wordings() {
    for (part, expected) in [(r#"no consumer named "ghost""#, true), (r#"no reader "ghost""#, true), ("other", false)] {
        assert_eq!(holds(&Condition::Failed { contains: part.into() }, ""), expected, "{part}");
    }
}

#[test]
fn errors_and_console_output_match_in_both_wordings() {
    let mut timeline = Timeline::new(scenario(), ()).expect("the scenario runs");
    timeline.act(Command::PauseBroker { broker: 2 }).expect("broker 2 is running");
    let paused = timeline.act(Command::PauseBroker { broker: 2 }).expect_err("it is paused already");
    let no_brokers: Scenario = course::read::json(r#"{ "name": "s", "cluster": { "brokers": 0 } }"#).expect("JSON");
    let no_brokers = Simulation::new(&no_brokers).expect_err("a cluster needs a broker");
    let cases = [
        (paused.to_string(), "Broker 2 is paused. Resume it first.", "Broker 2 stands still. Let it go on first."),
        (no_brokers.to_string(), "A cluster must have 1 to 64 brokers.", "A cluster has 1 to 64 brokers."),
        (
            shell::run(&mut timeline, "kafka-topics.sh --help").stderr,
            "The broker to connect to (required).",
            "A broker to connect to; always needed.",
        ),
    ];
    for (text, now, released) in cases {
        assert!(text.contains(now), "{text}");
        for (part, expected) in [(now, true), (released, true), ("something else", false)] {
            assert_eq!(holds(&Condition::Refused { contains: part.into() }, &text), expected, "{part}");
            assert_eq!(holds(&Condition::Printed { contains: part.into() }, &text), expected, "{part}");
        }
    }
}
