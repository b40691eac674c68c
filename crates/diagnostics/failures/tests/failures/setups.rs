//! Setups that need a workload, scaling down, or no fault.

use engine::{Duration, Scenario};
use failures::Report;

use crate::search::{expect, parse, setup};

fn three_brokers(parts: &str) -> Scenario {
    parse(&format!("name = 'setup'\ncluster = {{ brokers = 3 }}\n{parts}"))
}

#[track_caller]
fn assumes(report: &Report, words: &str) {
    assert!(report.assumptions.iter().any(|sentence| sentence.contains(words)), "{:?}", report.assumptions);
}

#[test]
fn one_brokers_configs_get_a_cluster_a_topic_and_a_producer() {
    let configs = "'default.replication.factor' = '3', 'unclean.leader.election.enable' = 'true'";
    let report =
        expect(&parse(&format!("name = 'a'\ncluster = {{ brokers = 1, configs = {{ {configs} }} }}")), 25, "lost 2");
    for words in ["3 brokers instead of 1", "replication factor of 3", "A Java producer"] {
        assumes(&report, words);
    }
}

#[test]
fn the_one_weak_topic_of_a_large_cluster_is_found() {
    let topic = |number| {
        let configs = format!("'unclean.leader.election.enable' = '{}'", number == 17);
        format!("[[topic]]\nname = 't{number}'\npartitions = 5\nreplication_factor = 3\nconfigs = {{ {configs} }}\n")
    };
    let scenario =
        parse(&format!("name = 'a'\ncluster = {{ brokers = 9 }}\n{}", String::from_iter((0..30).map(topic))));
    let report = expect(&scenario, 50, "lost 2, unavailable 3");
    assert!(report.findings[0].description.contains("t17-"));
    assumes(&report, "2 partitions instead of 5");
    assumes(&report, "6 brokers instead of 9");
}

#[test]
fn a_rack_with_two_replicas_is_one_fault() {
    let racks = "[{ id = 1, rack = 'a' }, { id = 2, rack = 'a' }, { id = 3, rack = 'b' }]";
    let cluster = parse(&format!("name = 'a'\ncluster = {{ brokers = {racks} }}")).cluster;
    let report = expect(&Scenario { cluster, ..setup("safe") }, 20, "unavailable 1");
    assert_eq!(report.findings[0].faults[0].label, "Rack lost");
}

#[test]
fn topics_and_clients_may_come_from_commands() {
    let script = "script = [
        { at = '1 s', command = { do = 'create_topic', topic = 't', replication_factor = 3 } },
        { at = '2 s', command = { do = 'producer', name = 'p', configs = { acks = '0' } } },
        { at = '3 s', command = { do = 'send', producer = 'p', topic = 't', value = 'v' } }]";
    assumes(&expect(&three_brokers(script), 10, "lost 1"), "no keys");
}

#[test]
fn a_reassignment_decides_how_many_faults_stop_writes() {
    for (factor, moves, expected) in [
        (3, &[(1, "2")][..], "unavailable 1"),
        (1, &[(0, "1, 2")], "unavailable 1"),
        (1, &[(0, "1, 2"), (1, "2, 3")], "unavailable 2"),
        // There is no such broker, so Kafka refuses the move.
        (2, &[(0, "9")], "unavailable 2"),
    ] {
        let reassign = |(partition, replicas): &(u32, &str)| {
            let partitions = format!("[{{ topic = 't', partition = {partition}, replicas = [{replicas}] }}]");
            format!("{{ at = '2 s', command = {{ do = 'reassign', partitions = {partitions} }} }},")
        };
        let parts = format!(
            "topic = [{{ name = 't', partitions = 1, replication_factor = {factor} }}]
            script = [{{ at = '1 s', command = {{ do = 'create_partitions', topic = 't', partitions = 2 }} }}, {}]",
            String::from_iter(moves.iter().map(reassign))
        );
        expect(&three_brokers(&parts), 30, expected);
    }
}

#[test]
fn a_cancelled_or_refused_reassignment_adds_no_replicas() {
    let cancel =
        "{ at = '1 s', command = { do = 'cancel_reassignment', partitions = [{ topic = 't', partition = 0 }] } }";
    for (factor, replicas, may_change, after) in
        [(1, "1, 2", true, cancel), (2, "1", true, cancel), (1, "1, 2", false, "")]
    {
        let partitions = format!("partitions = [{{ topic = 't', partition = 0, replicas = [{replicas}] }}]");
        let reassign = format!("do = 'reassign', {partitions}, allow_replication_factor_change = {may_change}");
        let parts = format!(
            "topic = [{{ name = 't', partitions = 1, replication_factor = {factor} }}]
            script = [{{ at = '1 s', command = {{ {reassign} }} }}, {after}]"
        );
        expect(&three_brokers(&parts), 30, "unavailable 1");
    }
}

#[test]
fn a_processing_time_may_come_from_a_command() {
    let parts = "topic = [{ name = 't' }]
        consumer = [{ name = 'A', subscribe = ['t'], configs = { 'group.id' = 'g' } }]
        script = [{ at = '1 s', command = { do = 'set_processing', consumer = 'A', time = '250 ms' } }]";
    let report = expect(&three_brokers(parts), 17, "skipped 1, reprocessed 1");
    assert_eq!(report.findings[0].replay.scenario.consumers[0].processing, Some(Duration::from_millis(250)));
}

#[test]
fn consumers_suffer_by_when_they_commit() {
    for (table, configs, expected) in [
        ("consumer", "'app.commit' = 'before'", "skipped 1"),
        ("consumer", "'enable.auto.commit' = 'false'", "reprocessed 1"),
        ("consumer", "'group.protocol' = 'consumer', 'auto.commit.interval.ms' = '60000'", "reprocessed 1"),
        ("consumer", "'session.timeout.ms' = '400000'", "reprocessed 1"),
        ("share_consumer", "'client.id' = 'A'", "reprocessed 1"),
    ] {
        let reset = if table == "consumer" { ", 'auto.offset.reset' = 'earliest'" } else { "" };
        let member =
            format!("[[{table}]]\nname = 'A'\nsubscribe = ['t']\nconfigs = {{ 'group.id' = 'g', {configs}{reset} }}");
        expect(&three_brokers(&format!("topic = [{{ name = 't' }}]\n{member}")), 18, expected);
    }
}

#[test]
fn harm_without_a_fault_says_so() {
    let parts = "topic = [{ name = 't', configs = { 'max.message.bytes' = '100' } }]
        producer = [{ name = 'p', configs = { acks = '0' }, workload = { topic = 't', value_size = 500, count = 2 } }]";
    let report = expect(&three_brokers(parts), 1, "lost 0");
    assert!(report.findings[0].description.starts_with("This happens without any fault."));
}
