//! Pastes the files of `tests/data/imports` and their neighbors, and checks the state of the running simulation.

mod code;
mod compose;
mod configs;
mod files;
mod formats;
mod fuzz;
mod groups;
mod neighbors;
mod origins;
mod precedence;
mod quarkus;
mod repository;
mod secrets;
mod spring;
mod stream;
mod strimzi;
mod terraform;
mod topics;

use std::collections::BTreeMap;

use engine::{Scenario, Simulation, Snapshot, Time};

use super::{Report, read};

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../tests/data/imports");

fn file(name: &str) -> String {
    std::fs::read_to_string(format!("{FOLDER}/{name}")).expect(name)
}

struct Built {
    scenario: Scenario,
    report: Report,
}

/// Also checks that no placeholder for a secret is left anywhere.
#[track_caller]
fn build(text: &str) -> Built {
    let pasted = read(text);
    assert!(!format!("{pasted:?}").contains("PLACEHOLDER"), "{pasted:?}");
    assert_eq!(text.contains("PLACEHOLDER"), !pasted.report.dropped.is_empty(), "{pasted:?}");
    Built { scenario: pasted.scenario.expect(text), report: pasted.report }
}

impl Built {
    fn at(&self, millis: u64) -> Snapshot {
        let mut simulation = Simulation::new(&self.scenario).expect("the engine accepts it");
        simulation.run_until(Time::from_millis(millis), &mut Vec::new());
        simulation.snapshot(0)
    }

    #[track_caller]
    fn assert_note(&self, part: &str) {
        assert!(self.report.notes.iter().any(|note| note.contains(part)), "{:#?}", self.report.notes);
    }

    /// Each topic of the running cluster, as `name partitions x replicas configs`.
    fn topics(&self) -> Vec<String> {
        let snapshot = self.at(0);
        let topics = snapshot.topics.iter().filter(|it| !it.name.starts_with("__")).map(|it| {
            format!("{} {}x{} {}", it.name, it.partitions.len(), it.partitions[0].replicas.len(), pairs(&it.configs))
        });
        let mut topics: Vec<String> = topics.map(|line| line.trim().to_string()).collect();
        topics.sort();
        topics
    }

    fn skipped(&self) -> Vec<usize> {
        self.report.skipped.iter().map(|line| line.number).collect()
    }
}

/// `a=1 b=2`
fn pairs(configs: &BTreeMap<impl std::fmt::Display, impl std::fmt::Display>) -> String {
    configs.iter().map(|(name, value)| format!("{name}={value}")).collect::<Vec<_>>().join(" ")
}

#[test]
fn a_text_is_read_in_slices_with_the_same_result() {
    let text = format!("{}node.id=4\n", "some log line\n".repeat(500));
    let mut reading = super::Reading::new(text.clone());
    let (slice, pasted) = (1..).find_map(|slice| Some((slice, reading.advance(&|| false)?))).unwrap();
    assert!(slice > 100, "{slice}");
    assert_eq!(pasted, read(&text));
}

#[test]
fn a_text_that_cannot_be_used_names_the_cause() {
    let error = |text: &str| read(text).scenario.expect_err(text);
    assert_eq!(error(" \n").code, "import.empty");
    assert_eq!(error(&"a\n".repeat(100_001)).code, "import.too_large");
    assert!(error("retries are what we need").message.contains("Line 1: This line is neither"));
    assert!(error("\nkafka-topics.sh --describe").message.contains("Line 2: This is a command"));
    assert!(error("num.partitons=3").message.contains("num.partitons is not a config"));
    assert!(error("Topic: a PartitionCount: 1 ReplicationFactor: 65").message.contains("65 brokers"));
}

#[test]
fn merging_keeps_the_rest_of_a_scenario_and_works_on_a_slow_network() {
    let mut scenario = build("Topic: carts PartitionCount: 1 ReplicationFactor: 1 Configs: retention.ms=5").scenario;
    scenario.network.delay = engine::Duration::from_millis(50);
    let pasted = build(&(file("topic-offline-partition.txt") + &file("group-negative-lag.txt")));
    let scenario = super::merge(scenario, &pasted.scenario);
    assert_eq!(super::merge(scenario.clone(), &pasted.scenario), scenario);
    let merged = Built { scenario, ..pasted }.at(20_000);
    let carts = merged.topics.iter().find(|topic| &*topic.name == "carts").expect("it is kept");
    assert_eq!(pairs(&carts.configs), "retention.ms=5");
    assert_eq!(carts.partitions.iter().map(|it| it.leader).collect::<Vec<_>>(), [Some(1), None, Some(1)]);
    assert_eq!(merged.group_offsets[0].committed.len(), 2);
}
