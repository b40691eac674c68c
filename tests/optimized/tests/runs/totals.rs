//! Limits on products and sums, which no single value exceeds.

use engine::scenario::Plan;
use engine::{Scenario, Timeline};
use serde_json::{Value, json};

fn scenario(list: &str, items: Vec<Value>) -> Scenario {
    inputs::scenario_from_value(json!({ "name": "test", "cluster": { "brokers": 64 }, list: items })).unwrap()
}

/// `count` copies of an item are allowed, or refused with a message that names the limit.
#[track_caller]
fn check(list: &str, count: usize, item: Value, limit: Option<&str>) {
    let named = |index| {
        let mut item = item.clone();
        item["name"] = format!("n{index}").into();
        item
    };
    let error = Plan::new(&scenario(list, (0..count).map(named).collect())).err();
    assert_eq!(error.is_some(), limit.is_some(), "{error:?}");
    assert!(error.zip(limit).is_none_or(|(error, limit)| error.message.contains(limit)));
}

#[test]
fn a_scenario_is_refused_for_its_totals() {
    check("topic", 1, json!({ "partitions": 4096, "replication_factor": 3 }), None);
    check("topic", 1, json!({ "partitions": 4096, "replication_factor": 9 }), Some("32768"));
    check("topic", 256, json!({ "partitions": 4096 }), Some("32768"));
    let preloaded = json!({ "replication_factor": 3, "preload": [{ "records": 1_000_000 }] });
    check("topic", 1, preloaded.clone(), None);
    check("topic", 2, preloaded, Some("4000000"));
    let producer = |workload: Value| json!({ "workload": workload });
    check("producer", 2, producer(json!({ "topic": "t", "rate": 1_000_000 })), None);
    check("producer", 3, producer(json!({ "topic": "t", "rate": 1_000_000 })), Some("2000000"));
    check("producer", 1, producer(json!({ "topic": "t", "rate": 1_000_000, "burst": 100_000 })), Some("2000000"));
    check("producer", 1, producer(json!({ "topic": "t", "every": "1 ms", "burst": 100_000 })), Some("2000000"));
    check("producer", 1, producer(json!({ "topic": "t", "every": "1 ms", "burst": 100_000, "count": 100_000 })), None);
}

#[test]
fn a_command_is_refused_for_the_totals() {
    let workload = json!({ "topic": "t", "rate": 1_000, "burst": 1_500, "start": "1 h" });
    let mut scenario = scenario("producer", vec![json!({ "name": "p", "workload": workload })]);
    scenario.topics = serde_json::from_value(json!([{ "name": "t", "replication_factor": 9 }])).unwrap();
    let mut timeline = Timeline::new(scenario, ()).unwrap();
    let mut refusal = |command: Value| match timeline.act(inputs::command_from_value(command).unwrap()) {
        Ok(outcome) => outcome.error.map(|error| error.message),
        Err(error) => Some(error.message),
    };
    assert_eq!(refusal(json!({ "do": "set_workload", "producer": "p", "workload": workload })), None);
    assert!(refusal(json!({ "do": "producer", "name": "q", "workload": workload })).unwrap().contains("2000000"));
    let create = json!({ "do": "create_topic", "topic": "u", "partitions": 4096, "replication_factor": 8 });
    assert!(refusal(create).unwrap().contains("32768"));
    assert!(refusal(json!({ "do": "create_partitions", "topic": "t", "partitions": 4096 })).unwrap().contains("32768"));
}
