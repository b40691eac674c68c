//! Append validation at the leader, and how clients and coordinators handle its errors.
//!
//! Expected values follow the source of Kafka 4.3.1.

use engine::event::Api;
use engine::{EventKind, Outcome};

use crate::replication::run::Run;

const CLIENTS: [&str; 3] = ["java", "librdkafka", "sarama"];
const COMPACT: &str = r#""cleanup.policy" = "compact""#;
const ACKS_0: &str = r#""acks" = "0", "linger.ms" = "0""#;

/// A topic `p` that broker 1 leads, a topic `q` that broker 2 leads, and a producer `P`.
fn cluster(topic_configs: &str, client: &str, configs: &str) -> Run {
    Run::new(&format!(
        r#"[[topic]]
        name = "p"
        assignment = [[1, 2, 3]]
        configs = {{ {topic_configs} }}
        [[topic]]
        name = "q"
        assignment = [[2, 3, 1]]
        [[producer]]
        name = "P"
        client = "{client}"
        configs = {{ {configs} }}"#
    ))
}

/// Runs a command, given without its braces, and lets a second pass.
fn act(run: &mut Run, fields: &str) -> Outcome {
    let outcome = run.act(&format!("{{ {fields} }}"));
    run.pass(1_000);
    outcome
}

/// Sends a record whose key is its value, or that has no key if its value is `-`.
fn send(run: &mut Run, topic: &str, value: &str, fields: &str) -> Outcome {
    let key = if value == "-" { String::new() } else { format!(r#""key": "{value}","#) };
    let record = format!(r#"{key} {fields} "topic": "{topic}", "partition": 0, "value": "{value}""#);
    run.act(&format!(r#"{{ "do": "send", "producer": "P", {record} }}"#))
}

/// Sends each value with a pause after it.
fn send_all(run: &mut Run, topic: &str, values: &str, pause_millis: u64) {
    for value in values.split(' ') {
        send(run, topic, value, "");
        run.pass(pause_millis);
    }
}

fn values(run: &Run, topic: &str) -> String {
    let records = run.partition(topic, 0).records;
    records.iter().filter_map(|stored| stored.record.value.as_deref()).collect::<Vec<_>>().join(" ")
}

fn alter(run: &mut Run, topic: &str, name: &str, value: &str) {
    let outcome = act(run, &format!(r#""do": "alter_configs", "topic": "{topic}", "set": {{ "{name}": "{value}" }}"#));
    assert_eq!(run.error(&outcome), "");
}

#[test]
fn with_acks_0_a_change_of_leader_loses_records_until_the_next_refresh() {
    // librdkafka skips the refresh when it loses its only connection.
    for (client, expected) in [("java", "a c d"), ("librdkafka", "a d")] {
        let mut run = cluster("", client, ACKS_0);
        send_all(&mut run, "p", "a", 1_000);
        act(&mut run, r#""do": "reassign", "partitions": [{ "topic": "p", "partition": 0, "replicas": [2, 3] }]"#);
        send_all(&mut run, "p", "b c d", 1_000);
        assert_eq!(values(&run, "p"), expected, "{client}");
    }
}

#[test]
fn a_failed_request_with_acks_0_loses_the_requests_behind_it_on_its_connection() {
    let slow_link = r#""do": "slow_link", "from": "P", "to": "broker-1", "delay": "100 ms""#;
    let slow_disk = r#""do": "slow_disk", "broker": 1, "time": "100 ms""#;
    for client in ["java", "librdkafka"] {
        for fault in [slow_link, slow_disk] {
            let mut run = cluster(COMPACT, client, ACKS_0);
            send_all(&mut run, "p", "a", 500);
            send_all(&mut run, "q", "a", 500);
            act(&mut run, fault);
            send_all(&mut run, "p", "b - c d", 20);
            send_all(&mut run, "q", "b", 2_000);
            send_all(&mut run, "p", "e", 2_000);
            assert_eq!([values(&run, "p"), values(&run, "q")], ["a b e", "a b"], "{client}, {fault}");
        }
    }
}

#[test]
fn repeated_failures_with_acks_0_do_not_lengthen_the_reconnect_backoff() {
    let mut run = cluster(COMPACT, "java", ACKS_0);
    send_all(&mut run, "q", "a", 500);
    send_all(&mut run, "p", "- - - - - - - -", 2_000);
    send_all(&mut run, "p", "- a", 100);
    assert_eq!(values(&run, "p"), "a");
}

/// The exception, or else the error, of each record of one batch. `!` has a timestamp that is too far ahead.
fn check_record_errors(client: &str, batch: &str, expected: &[&str]) {
    let mut run = cluster(COMPACT, client, "");
    send_all(&mut run, "p", "z", 1_000);
    let fields = |value| if value == "!" { r#""timestamp_ms": 99000000,"# } else { "" };
    let sent: Vec<_> = batch.split(' ').map(|value| send(&mut run, "p", value, fields(value))).collect();
    run.pass(2_000);
    let errors = sent.iter().map(|sent| run.0.outcome(sent.command).unwrap().error.unwrap());
    let names: Vec<_> = errors.map(|it| if it.exception.is_empty() { it.error } else { it.exception }).collect();
    assert_eq!(names, expected, "{client}: {batch}");
    assert_eq!(values(&run, "p"), "z");
}

#[test]
fn only_the_invalid_records_of_a_batch_are_blamed() {
    let (invalid, other) = ("InvalidRecordException", "KafkaException");
    check_record_errors("java", "a - b c", &[other, invalid, other, other]);
    check_record_errors("java", "a !", &[other, "InvalidTimestampException"]);
    check_record_errors("java", "! a ! -", &[invalid, other, invalid, invalid]);
    let (invalid, other) = ("INVALID_RECORD", "_INVALID_DIFFERENT_RECORD");
    check_record_errors("librdkafka", "- a -", &[invalid, other, invalid]);
    check_record_errors("librdkafka", "a !", &[other, "INVALID_TIMESTAMP"]);
}

/// Commits an offset of the group `g`, which creates `__consumer_offsets`.
fn commit(run: &mut Run, offset: u64) -> Outcome {
    act(run, &format!(r#""do": "alter_consumer_group_offsets", "group": "g", "offsets": {{ "p-0": {offset} }}"#))
}

#[test]
fn clients_cannot_produce_to_an_internal_topic() {
    for (client, error) in CLIENTS.into_iter().zip(["INVALID_TOPIC_EX", "TOPIC_EXCEPTION", "INVALID_TOPIC_EX"]) {
        let mut run = cluster("", client, "");
        commit(&mut run, 0);
        let sent = send(&mut run, "__consumer_offsets", "a", "");
        run.pass(2_000);
        assert!(run.error(&sent).starts_with(error), "{client}: {}", run.error(&sent));
    }
}

#[test]
fn an_offset_commit_above_the_size_limit_is_an_unknown_server_error() {
    let mut run = cluster("", "java", "");
    commit(&mut run, 0);
    alter(&mut run, "__consumer_offsets", "max.message.bytes", "70");
    commit(&mut run, 1);
    assert_eq!(response_errors(&mut run, Api::OffsetCommit), ["UNKNOWN_SERVER_ERROR"]);
}

fn response_errors(run: &mut Run, api: Api) -> Vec<String> {
    let error = |event: engine::Event| match event.kind {
        EventKind::MessageSent { message } if message.api == api => message.error.clone().map(|error| error.error),
        _ => None,
    };
    run.events("message_sent").into_iter().filter_map(error).collect()
}

#[test]
fn below_the_minimum_isr_an_offset_commit_is_appended_and_times_out() {
    let cluster = r#"brokers = 3
        coordinators = { g = 1 }
        configs = { "min.insync.replicas" = "3", "offsets.topic.num.partitions" = "1" }"#;
    let mut run = Run::on(cluster, "[[topic]]\nname = \"p\"\nassignment = [[1]]");
    commit(&mut run, 0);
    run.broker("stop_broker", 3);
    run.pass(1_000);
    commit(&mut run, 1);
    let log = run.partition("__consumer_offsets", 0);
    assert_eq!(log.log_end_offset, log.high_watermark + 1);
    assert_eq!(response_errors(&mut run, Api::OffsetCommit), [""; 0]);
    run.pass(4_050);
    assert_eq!(response_errors(&mut run, Api::OffsetCommit), ["COORDINATOR_NOT_AVAILABLE"]);
}

#[test]
fn a_marker_above_the_size_limit_leaves_its_transaction_open() {
    let mut run = cluster("", "java", r#""transactional.id" = "x""#);
    act(&mut run, r#""do": "init_transactions", "producer": "P""#);
    act(&mut run, r#""do": "begin_transaction", "producer": "P""#);
    send_all(&mut run, "p", "a", 1_000);
    alter(&mut run, "p", "max.message.bytes", "77");
    act(&mut run, r#""do": "commit_transaction", "producer": "P""#);
    run.pass(10_000);
    assert_eq!(response_errors(&mut run, Api::WriteTxnMarkers), ["MESSAGE_TOO_LARGE"]);
    assert_eq!(run.0.snapshot(0).transactions[0].state.name(), "PrepareCommit");
    assert_eq!(run.partition("p", 0).log_end_offset, 1);
}
