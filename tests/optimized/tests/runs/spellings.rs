//! Fields and commands that are spelled as configs are converted when they are read, and checked when they are used.

use engine::spelling::{Spelled, read_scenario, spelled_scenario};
use engine::{Command, Scenario, Simulation};
use serde_json::{Value, json};

fn scenario(value: Value) -> Scenario {
    inputs::scenario_from_value(value).unwrap()
}

fn spelled() -> Value {
    json!({
        "name": "test",
        "cluster": {
            "brokers": [{ "id": 1 }, { "id": 2, "configs": { "simulator.storage": "persistent" } }, { "id": 3 }],
            "configs": {
                "simulator.storage": "ephemeral",
                "simulator.network.jitter.ms": "2.5",
                "simulator.network.loss.percent": "0.05",
            },
        },
        "topic": [{ "name": "in" }, { "name": "out" }],
        "producer": [{
            "name": "p",
            "configs": { "app.resend": "true", "app.disabled.transactional.id": "p", "retries": "3" },
        }],
        "consumer": [{
            "name": "A",
            "subscribe": ["in"],
            "configs": {
                "group.id": "g",
                "app.commit": "after",
                "app.offset.store": "off",
                "app.output.topic": "out",
                "app.transactional.id.prefix": "tx-",
                "app.producer.linger.ms": "7",
                "app.disabled.app.poll.ahead": "9",
                "app.disabled.app.producer.acks": "1",
                "app.disabled.group.instance.id": "A",
            },
        }],
        "script": [
            { "at": "1 s", "command": { "do": "alter_configs", "set": { "simulator.network.drop.response": "p" } } },
            { "at": "2 s", "command": { "do": "set_workload", "producer": "p", "workload": { "topic": "" } } },
            {
                "at": "3 s",
                "only": ["after 3 entries"],
                "command": { "do": "producer", "name": "q", "configs": { "app.resend": "false" } },
            },
        ],
    })
}

fn typed() -> Value {
    json!({
        "name": "test",
        "cluster": { "brokers": [{ "id": 1 }, { "id": 2, "storage": "persistent" }, { "id": 3 }], "storage": "ephemeral" },
        "network": { "jitter": "2500 us", "loss_per_million": 500 },
        "topic": [{ "name": "in" }, { "name": "out" }],
        "producer": [{
            "name": "p",
            "configs": { "retries": "3" },
            "application": { "resend": true },
            "disabled_configs": { "transactional.id": "p" },
        }],
        "consumer": [{
            "name": "A",
            "subscribe": ["in"],
            "configs": { "group.id": "g" },
            "application": {
                "commit": "after",
                "store_offsets": false,
                "output_topic": "out",
                "transactional_id_prefix": "tx-",
                "producer_configs": { "linger.ms": "7" },
            },
            "disabled_configs": { "group.instance.id": "A" },
            "disabled_application": { "poll_ahead": 9, "producer_configs": { "acks": "1" } },
        }],
        "script": [
            { "at": "1 s", "command": { "do": "drop_response", "producer": "p" } },
            { "at": "2 s", "command": { "do": "resume_workload", "producer": "p" } },
            {
                "at": "3 s",
                "after_entries": 3,
                "command": { "do": "producer", "name": "q", "application": { "resend": false } },
            },
        ],
    })
}

#[test]
fn every_spelling_is_read_as_its_field_or_command() {
    assert_eq!(scenario(spelled()), scenario(typed()));
}

#[test]
fn fields_and_commands_are_spelled_back_as_they_were_given() {
    let mut written = spelled_scenario(scenario(typed()));
    let found = serde_json::to_value(&written).unwrap();
    let given = spelled();
    for place in [
        "cluster",
        "producer/0/configs",
        "consumer",
        "script/0",
        "script/1",
        "script/2/only",
        "script/2/command/configs",
    ] {
        let pointer = format!("/{place}");
        assert_eq!(found.pointer(&pointer).unwrap(), given.pointer(&pointer).unwrap(), "{place}");
    }
    read_scenario(&mut written);
    assert_eq!(written, scenario(typed()));
}

#[test]
fn an_edit_by_name_replaces_and_removes_fields() {
    let mut consumer = scenario(typed()).consumers.remove(0);
    consumer.edit_configs(|configs| {
        configs.insert("app.output.topic".into(), "other".into());
        configs.remove("app.transactional.id.prefix");
    });
    assert_eq!(consumer.application.output_topic.as_deref(), Some("other"));
    assert!(!consumer.application.is_transactional());
    assert_eq!(Vec::from_iter(consumer.configs.keys()), ["group.id"]);
}

#[test]
fn an_invalid_value_is_reported_where_it_was_written() {
    for (place, value, path) in [
        ("consumer/0/configs/app.commit", json!("never"), r#"consumer[0].configs."app.commit""#),
        ("producer/0/configs/app.resend", json!("yes"), r#"producer[0].configs."app.resend""#),
        ("cluster/configs/simulator.storage", json!("tape"), r#"cluster.configs."simulator.storage""#),
        ("cluster/brokers/1/configs/simulator.storage", json!(""), r#"cluster.brokers[1].configs."simulator.storage""#),
    ] {
        assert_eq!(refused(spelled(), place, value), path);
    }
    for (place, value, path) in [
        ("network/jitter", json!("61 s"), "network.jitter"),
        ("network/loss_per_million", json!(500_001), "network.loss_per_million"),
        ("consumer/0/application/commit", json!("before"), "consumer[0].application.commit"),
    ] {
        assert_eq!(refused(typed(), place, value), path);
    }
}

/// The path of the error that a changed value causes.
fn refused(mut given: Value, place: &str, value: Value) -> String {
    *given.pointer_mut(&format!("/{place}")).unwrap() = value;
    let error = Simulation::new(&scenario(given)).unwrap_err();
    assert_eq!(error.code, "scenario.config", "{error}");
    error.path
}

#[test]
fn a_spelling_that_was_never_read_is_refused_instead_of_ignored() {
    let mut unread = scenario(typed());
    unread.consumers[0].configs.insert("app.commit".into(), "after".into());
    let error = Simulation::new(&unread).unwrap_err();
    assert!(error.message.contains("app.commit is not a Kafka config"), "{error}");
}

#[test]
fn commands_say_why_they_do_not_apply() {
    let mut timeline = engine::Timeline::new(scenario(typed()), ()).unwrap();
    let resume = Command::ResumeWorkload { producer: "p".into() };
    assert_eq!(timeline.act(resume).unwrap_err().code, "command.no_workload");
    let mixed = json!({ "do": "alter_configs", "broker": 1, "set": { "simulator.network.drop.response": "p" } });
    assert_eq!(timeline.act(inputs::command_from_value(mixed).unwrap()).unwrap_err().code, "command.config");
}

#[test]
fn a_snapshot_names_the_application_of_a_producer() {
    let mut simulation = Simulation::new(&scenario(typed())).unwrap();
    simulation.run_until(engine::Time::ZERO, &mut Vec::new());
    let snapshot = simulation.snapshot(0);
    let producer = |name: &str| snapshot.producers.iter().find(|it| *it.name == *name).unwrap();
    let owned = producer("A-out");
    let pipeline = owned.pipeline.as_ref().unwrap();
    assert_eq!((&*pipeline.consumer, &*pipeline.output_topic), ("A", "out"));
    assert!(owned.configs.keys().all(|name| !name.starts_with("app.")));
    assert_eq!(producer("p").pipeline, None);
}
