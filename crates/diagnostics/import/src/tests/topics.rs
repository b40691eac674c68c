//! Topics from `kafka-topics.sh`, `kcat -L`, `kafka-configs.sh` and reassignment plans.

use engine::Snapshot;
use engine::snapshot::{BrokerState, PartitionSnapshot, TopicSnapshot};

use super::{Built, build, file, pairs, read};

/// `leader replicas isr` of each partition of the first topic, with the ISR in the order of the replicas.
pub(super) fn partitions(built: &Built, millis: u64) -> Vec<String> {
    let ids = |ids: Vec<&u32>| ids.iter().map(ToString::to_string).collect::<Vec<_>>().join(",");
    let describe = |it: &PartitionSnapshot| {
        assert_eq!((&it.adding, &it.removing), (&Vec::new(), &Vec::new()));
        let leader = it.leader.map_or("none".to_string(), |leader| leader.to_string());
        let isr = it.replicas.iter().filter(|id| it.isr.contains(id)).collect();
        format!("{leader} {} {}", ids(it.replicas.iter().collect()), ids(isr))
    };
    built.at(millis).topics[0].partitions.iter().map(describe).collect()
}

#[track_caller]
fn check(text: &str, expected: &[&str]) -> Built {
    let built = build(text);
    assert_eq!(partitions(&built, 0), expected);
    assert_eq!(partitions(&built, 60_000), expected);
    built
}

#[test]
fn a_topic_marked_for_deletion_keeps_its_replicas_and_configs() {
    let built = check(&file("topic-marked-for-deletion.txt"), &["1 1,2 1,2", "2 2,1 2,1"]);
    assert_eq!(pairs(&built.at(0).topics[0].configs), "retention.ms=3600000");
    built.assert_note("being deleted");
}

#[test]
fn partitions_may_have_different_numbers_of_replicas() {
    check(&file("topic-uneven-replicas.txt"), &["1 1,2,3 1,2,3", "2 2,3 2,3", "3 3 3"]);
}

#[test]
fn missing_partitions_are_guessed() {
    let text = file("topic-cut-off.txt");
    for end in ["3,1", "3,1,2\tIs", "3,1,2\tIsr: 3,", "3,1,2\tIsr: 3,1"] {
        let round = ["1 1,2,3 1,2,3", "2 2,3,1 2,3,1", "3 3,1,2 3,1,2"];
        check(&text.replace("3,1\n...", end), &round.repeat(4)).assert_note("guessed");
    }
    assert_eq!(build(&text).skipped(), [4, 5]);
}

#[test]
fn brokers_that_are_in_no_isr_are_down() {
    let built = check(&file("topic-offline-partition.txt"), &["1 1,2 1", "none 2,3 ", "1 3,1 1"]);
    let snapshot = built.at(0);
    let states: Vec<_> = snapshot.brokers.iter().map(|broker| broker.state).collect();
    assert_eq!(states, [BrokerState::Running, BrokerState::Stopped, BrokerState::Stopped]);
    assert_eq!(snapshot.topics[0].partitions[1].elr, [3]);
    check("Topic: a Partition: 0 Leader: -1 Replicas: 0 Isr: 0", &["none 0 "]).assert_note("added: 1");
}

#[test]
fn layouts_of_other_versions_and_of_copied_text_are_read() {
    let plain = "Topic:t\tPartitionCount:2\tReplicationFactor:2\tConfigs:cleanup.policy=compact,delete\n\
                 \tTopic: t\tPartition: 0\tLeader: 7\tReplicas: 4,7\tIsr: 7,4\tOffline: \n\
                 \tTopic: t\tPartition: 1\tLeader: 4\tReplicas: 7,4\tIsr: 4\tObservers: \n";
    let variants = [
        plain.to_string(),
        plain.replace('\t', "\u{a0} ").replace('\n', "\r\n"),
        plain.replace("\tIsr", "\nIsr"),
        plain.replace('\n', " "),
        format!("```text\n{}```", plain.replace("\tTopic", "kafka-1  | \u{1b}[0m\tTopic")),
    ];
    for text in variants {
        let built = check(&text, &["7 4,7 4,7", "4 7,4 4"]);
        assert_eq!(pairs(&built.scenario.topics[0].configs), "cleanup.policy=compact,delete");
        assert_eq!(built.report.skipped, []);
    }
}

#[test]
fn a_partition_that_is_being_reassigned_gets_its_target_replicas() {
    let text = "Topic: b Partition: 0 Leader: 7 Replicas: 8,7 Isr: 7 Adding Replicas: 8 Removing Replicas: 7 Elr: N/A";
    check(text, &["8 8 8"]).assert_note("being reassigned");
}

#[test]
fn bad_lines_are_skipped_and_limits_are_named() {
    let built = build(
        "$ kafka-topics.sh --describe\nTopic: t PartitionCount: 5000 ReplicationFactor: 1 Configs: nope=1\n\
         Topic: t Partition: x Leader: 1 Replicas: 1 Isr: 1\nTopic: t Partition: 0 Leader: 1 Replicas: 1,1 Isr: 1\n\
         Topic: a.b TopicId: x PartitionCount: 1\nTopic: a_b PartitionCount: 1",
    );
    assert_eq!(built.skipped(), [1, 2, 3, 4]);
    for note in ["t has 5000 partitions", "The id of a.b was left out", "The topic a_b was left out"] {
        built.assert_note(note);
    }
}

#[test]
fn kcat_metadata_and_described_configs_are_read() {
    let text = "Metadata for all topics (from broker 1: b:9092/1):\n 2 brokers:\n  broker 1 at b:9092 (controller)\n  \
                broker 4 at c:9092\n 1 topics:\n  topic \"t\" with 2 partitions:\n    \
                partition 0, leader 1, replicas: 2,1, isrs: 1\n    \
                partition 1, leader -1, replicas: 2, isrs: 2, Broker: Leader not available\n\
                Dynamic configs for topic t are:\n  retention.ms=5 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=5}";
    let built = check(text, &["1 2,1 1", "none 2 "]);
    assert_eq!((built.at(0).brokers.len(), built.skipped()), (3, Vec::new()));
    assert_eq!(pairs(&built.scenario.topics[0].configs), "retention.ms=5");
}

pub(super) const PLANS: &str = r#"Current partition replica assignment
{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1,2],"log_dirs":["any","any"]}]}

Proposed partition reassignment configuration
{"version":1,"partitions":[
  {"topic":"t","partition":0,"replicas":[4,3]},
  {"topic":"t","partition":1,"replicas":[3]}]}"#;

#[test]
fn the_last_plan_is_used_even_if_it_is_cut_off() {
    assert_eq!(check(PLANS, &["4 4,3 4,3", "3 3 3"]).report.skipped, []);
    check(&PLANS[..PLANS.len() - 8], &["4 4,3 4,3"]).assert_note("cut off");
}

#[test]
fn the_plan_that_the_terminal_offers_can_be_read() {
    let partition = PartitionSnapshot { replicas: vec![2, 1], ..PartitionSnapshot::default() };
    let topic = TopicSnapshot { name: "t".into(), partitions: vec![partition], ..TopicSnapshot::default() };
    let text = presentation::panels::terminal_files::plan(&Snapshot { topics: vec![topic], ..Snapshot::default() });
    let scenario = read(&text).scenario.expect("it is a plan");
    assert_eq!(scenario.topics[0].assignment, Some(vec![vec![2, 1]]));
}
