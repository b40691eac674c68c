//! Two findings have the same configs, faults and harm as recordings from Kafka, which `conform` replays.

use engine::{Command, Time};
use failures::Kind;
use serde_json::{Value, json};

use crate::replay::play;
use crate::search::{data, finish, setup, start};

fn fault(step: &Value) -> Option<Command> {
    let (from, to) = (format!("broker-{}", step["broker"]), "controller".to_owned());
    match step["do"].as_str()? {
        "cut_from_controller" => Some(Command::CutLink { from, to }),
        "reconnect_to_controller" => Some(Command::HealLink { from, to }),
        "drop_response" => step["p"].as_str().map(|name| engine::Command::DropResponse { producer: name.to_owned() }),
        _ => None,
    }
}

#[test]
fn kafka_suffers_the_same_harm_from_the_same_faults() {
    let report = finish(start(&setup("acks-1"), 10));
    for (kind, copies) in [(Kind::Lost, 0), (Kind::Duplicated, 2)] {
        let replay = &report.finding(kind).unwrap().replay;
        let recording: Value =
            serde_json::from_str(&data(&format!("recordings/differential/finding-{}.json", kind.name()))).unwrap();
        let steps = recording["steps"].as_array().unwrap();

        let topic = play(&replay.scenario, &[], Time::from_millis(1_000)).snapshot(0).topics.remove(0);
        let replicas = Vec::from_iter(topic.partitions[0].replicas.iter().map(u32::to_string)).join(":");
        let config = format!("min.insync.replicas={}", topic.partitions[0].min_isr);
        assert_eq!(
            steps[0]["args"],
            json!(["--create", "--topic", topic.name, "--replica-assignment", replicas, "--config", config])
        );
        assert_eq!(steps[1]["producer_configs"], json!(replay.scenario.producers[0].configs));
        let found = Vec::from_iter(replay.commands.iter().map(|timed| Command::clone(&timed.command)));
        assert_eq!(Vec::from_iter(steps.iter().filter_map(fault)), found);

        let log = recording["final"]["logs"]["orders-0"].as_array().unwrap();
        let mut acknowledged = steps.iter().filter(|step| step["do"] == "send" && step["saw"]["ok"] == true);
        assert!(
            acknowledged.any(|send| log.iter().filter(|record| record["value"] == send["value"]).count() == copies)
        );
    }
}
