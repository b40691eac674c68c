//! Conditions match the words that users see, and `check` reports a text that matches nothing.

use course::{Diagnostic, Severity};
use player::check_lesson;

const SCENARIO: &str = r#"
[scenario]
cluster = { brokers = 2 }
topic = [{ name = "events" }]
script = [
    { at = "1 s", command = { do = "kill_broker", broker = 2 } },
    { at = "2 s", command = { do = "stop_poll", consumer = "ghost" } },
]"#;

/// The problems of a lesson with one step, which has these fields.
fn problems(fields: &str) -> Vec<Diagnostic> {
    let text = format!("title = 'T'\n{SCENARIO}\n[[step]]\ncaption = 'Text.'\naction.run_to = '3 s'\n{fields}");
    check_lesson("mine.toml", text.as_bytes(), &|name| unreachable!("{name} is not named")).problems
}

fn quotes_the_crash(problem: &Diagnostic) -> bool {
    problem.hint.as_ref().is_some_and(|hint| hint.ends_with("says: Broker 2 crashed."))
}

#[test]
fn check_reports_a_step_whose_condition_never_holds() {
    let help = "action.console = 'kafka-topics.sh --help'\n";
    for (action, condition, shown, other) in [
        ("", "when = 'seen', kind = 'broker_stopped'", "Broker 2 crashed.", "Broker 2 died."),
        ("", "when = 'seen', kind = 'command_applied'", "The script killed", "As planned: killed"),
        ("", "when = 'failed'", "no consumer named \"ghost\"", "no reader \"ghost\""),
        (help, "when = 'printed'", "The broker to connect to (required).", "A broker to connect to; always needed."),
    ] {
        let check = |text: &str| problems(&format!("{action}done = {{ {condition}, contains = '{text}' }}"));
        assert_eq!(check(shown), [], "{shown}");
        let [problem] = &check(other)[..] else { panic!("{other}: {:?}", check(other)) };
        assert_eq!(problem.severity, Severity::Error);
        assert!(problem.message.contains("done condition is not met"), "{problem:?}");
    }
}

#[test]
fn check_quotes_the_event_that_a_condition_misses() {
    let found = problems("done = { when = 'seen', kind = 'broker_stopped', contains = 'died' }");
    assert!(quotes_the_crash(&found[0]), "{found:?}");
}
