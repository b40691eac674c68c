//! The leader epoch of a committed offset lives in `__consumer_offsets`, so a later consumer can detect truncation.

use engine::EventKind;

use crate::replication::run::Run;

const CLUSTER: &str = r#"brokers = 4
coordinators = { g = 1 }
[cluster.configs]
"offsets.topic.num.partitions" = "1"
"offsets.topic.replication.factor" = "4"
"group.initial.rebalance.delay.ms" = "0""#;
const TOPIC: &str = r#"[[topic]]
name = "p"
assignment = [[4, 1], [2, 3]]
[[producer]]
name = "P""#;
const CONSUMER: &str = r#""do": "consumer", "name": "c", "subscribe": ["p"],
    "configs": { "group.id": "g", "auto.offset.reset": "earliest" }"#;

/// Runs a command, given without its braces, and lets the cluster settle.
fn act(run: &mut Run, fields: &str) {
    let outcome = run.act(&format!("{{ {fields} }}"));
    run.pass(10_000);
    assert_eq!(run.error(&outcome), "", "{fields}");
}

fn send(run: &mut Run, count: u32) {
    for _ in 0..count {
        act(run, r#""do": "send", "producer": "P", "topic": "p", "partition": 1, "value": "v""#);
    }
}

#[test]
fn the_epoch_survives_compaction_failover_and_seeking() {
    let mut run = Run::on(CLUSTER, TOPIC);
    send(&mut run, 2);
    act(&mut run, CONSUMER);
    act(&mut run, r#""do": "stop_broker", "broker": 3"#);
    send(&mut run, 3);
    act(&mut run, r#""do": "close_consumer", "consumer": "c""#);

    // An unclean election replaces offsets 2 to 4 of p-1.
    act(&mut run, r#""do": "stop_broker", "broker": 2"#);
    act(&mut run, r#""do": "start_broker", "broker": 3"#);
    act(&mut run, r#""do": "elect_leaders", "election": "unclean""#);
    send(&mut run, 4);

    // This supersedes the first record of the consumer's last commit, so the cleaner rebuilds that batch.
    act(&mut run, r#""do": "alter_consumer_group_offsets", "group": "g", "offsets": { "p-0": 0 }"#);
    for verb in ["roll_segment", "clean_log"] {
        act(&mut run, &format!(r#""do": "{verb}", "topic": "__consumer_offsets", "partition": 0"#));
    }
    assert_eq!(run.partition("__consumer_offsets", 0).leader, Some(1));
    act(&mut run, r#""do": "stop_broker", "broker": 1"#);
    let coordinator = run.partition("__consumer_offsets", 0).leader.unwrap();
    let cleaned =
        run.times(|kind| matches!(kind, EventKind::LogCleaned { broker, kept: 3, .. } if *broker == coordinator));
    assert!(!cleaned.is_empty(), "{:?}", run.sentences("log_cleaned"));

    let loaded = run.0.now();
    for _ in 0..2 {
        act(&mut run, CONSUMER);
        let resets = run.times(|kind| matches!(kind, EventKind::PositionReset { before: 5, position: 2, .. }));
        assert_eq!(resets.len(), 1, "{:?}", run.sentences("position_reset"));
        run.0.seek(engine::Time::from_millis(loaded.millis() - 1));
    }
}
