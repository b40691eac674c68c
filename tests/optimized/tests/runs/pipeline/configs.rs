//! Configs and commands that an application refuses, and where the error points.

use engine::spelling::{Spelled, spelled_path};
use engine::{Scenario, Simulation};

use super::run::{EAGER, LIBRDKAFKA, Run, TRANSACTIONS, scenario};

fn check(scenario: &Scenario, path: &str, part: &str) {
    let error = Simulation::new(scenario).unwrap_err();
    assert_eq!(spelled_path(&error.path), path, "{error}");
    assert!(error.to_string().contains(part), "{error}");
}

#[test]
fn a_bad_config_is_named() {
    for (name, value, part) in [
        ("app.output.topic", "a b", "Topic name is invalid"),
        ("app.transactional.id.prefix", " ", "must not be empty"),
        ("app.producer.transactional.id", "x", "Set the transactional.id prefix instead"),
        ("app.producer.linger.ms", "soon", "Not a number"),
        ("enable.auto.commit", "true", "outside the transaction"),
    ] {
        let mut scenario = scenario(EAGER, TRANSACTIONS);
        scenario.consumers[1].edit_configs(|configs| drop(configs.insert(name.into(), value.into())));
        check(&scenario, &format!("consumer[1].configs.\"{name}\""), part);
    }
    let unknown = scenario(LIBRDKAFKA, "\"app.producer.buffer.memory\" = \"1\"");
    check(&unknown, "consumer[1].configs.\"app.producer.buffer.memory\"", "No such configuration property");
}

#[test]
fn an_application_needs_an_output_topic_a_group_and_a_free_name() {
    let changed = |change: fn(&mut Scenario)| {
        let mut scenario = scenario(EAGER, "");
        change(&mut scenario);
        scenario
    };
    let no_topic = changed(|scenario| scenario.consumers[1].application.output_topic = None);
    check(&no_topic, "consumer[1].configs.\"app.producer.transaction.timeout.ms\"", "without an output topic");
    let no_group = changed(|scenario| scenario.consumers[0].application.output_topic = Some("t".into()));
    check(&no_group, "consumer[0].configs.\"app.output.topic\"", "needs a group.id");
    check(&changed(|scenario| scenario.producers[0].name = "B-out".into()), "consumer[2].name", "is taken");
    check(&changed(|scenario| scenario.consumers[1].name = "x".repeat(61)), "consumer[1].name", "60 characters");
}

#[test]
fn commands_cannot_call_or_replace_the_producer_of_an_application() {
    let mut run = Run::new(EAGER, TRANSACTIONS);
    run.until(2_000);
    for json in [
        r#"{ "do": "commit_transaction", "producer": "A-out" }"#,
        r#"{ "do": "send", "producer": "A-out", "topic": "invoices" }"#,
        r#"{ "do": "producer", "name": "A-out" }"#,
    ] {
        assert_eq!(run.try_act(json).unwrap_err().code, "command.owned_producer", "{json}");
    }
    run.act(r#"{ "do": "producer", "name": "C-out" }"#);
    assert!(run.give(&run.like_a("C")).unwrap_err().message.contains("is taken"));
    let share = r#"{ "do": "share_consumer", "name": "S", "subscribe": ["orders"],
                     "configs": { "group.id": "s", "app.output.topic": "invoices" } }"#;
    assert!(run.try_act(share).unwrap_err().message.contains("commits no offsets"));
}
