//! kafka-console-consumer.sh against a running timeline.

use engine::{Scenario, Timeline};
use serde_json::json;

use crate::Tool::{ConsoleConsumer, Kcat};
use crate::process::tests::{act, cluster, committed, run};

const SERIALIZATION: &str = "org.apache.kafka.common.serialization";

/// The topic `t` with a=1, b=2 and a=3.
fn filled() -> Timeline {
    let mut timeline = cluster(json!({}));
    run(&mut timeline, Kcat, "-P -t t -K=\na=1\nb=2\na=3");
    timeline
}

#[track_caller]
fn check(timeline: &mut Timeline, arguments: &str, stdout: &str) {
    let printed = run(timeline, ConsoleConsumer, arguments);
    let total = format!("Processed a total of {} messages\n", stdout.lines().count());
    assert_eq!((printed.exit, printed.stdout.as_str(), printed.stderr), (0, stdout, total));
}

#[test]
fn records_are_printed_from_where_and_until_when_it_was_asked() {
    let timeline = &mut filled();
    check(timeline, "--topic t --from-beginning --timeout-ms 5000", "1\n2\n3\n");
    check(timeline, "--include t|u --from-beginning --max-messages 2", "1\n2\n");
    check(timeline, "--topic t --timeout-ms 5000", "");
    check(timeline, "--topic t --max-messages 0", "");
    check(timeline, "--topic t --partition 0 --offset 1 --timeout-ms 0", "2\n3\n");
    let before = timeline.now();
    check(timeline, "--topic t --partition 0 --offset 9 --timeout-ms 500", "");
    assert_eq!(timeline.now().since(before).millis(), 500);
    check(timeline, "--topic new --timeout-ms 5000", "");
    let snapshot = timeline.snapshot(0);
    assert!(snapshot.topics.iter().any(|topic| &*topic.name == "new"));
    assert!(snapshot.group_offsets.iter().all(|offsets| offsets.committed.is_empty()));
}

#[test]
fn a_group_commits_what_was_printed_and_resumes_there() {
    let timeline = &mut filled();
    check(timeline, "--topic t --group g --from-beginning --max-messages 1", "1\n");
    assert_eq!(committed(timeline, "g"), [1]);
    check(timeline, "--topic t --command-property group.id=g --from-beginning --timeout-ms 5000", "2\n3\n");
    assert_eq!(committed(timeline, "g"), [3]);
}

#[test]
fn preloaded_records_are_printed_as_placeholders() {
    let timeline = &mut cluster(json!({ "preload": [{ "records": 3, "batch_size": "100 B" }] }));
    run(timeline, Kcat, "-P -t t\nnew");
    let arguments = "--topic t --group g --from-beginning --formatter-property print.offset=true --max-messages 2";
    check(timeline, arguments, "Offset:0\t100 bytes\nOffset:1\t100 bytes\n");
    check(timeline, arguments, "Offset:2\t100 bytes\nOffset:3\tnew\n");
}

#[test]
fn markers_and_aborted_records_leave_gaps_in_the_offsets() {
    let timeline = &mut cluster(json!({}));
    act(timeline, json!({ "do": "producer", "name": "p", "configs": { "transactional.id": "id" } }));
    act(timeline, json!({ "do": "init_transactions", "producer": "p" }));
    for (value, end) in [("a", "commit_transaction"), ("b", "abort_transaction"), ("c", "commit_transaction")] {
        act(timeline, json!({ "do": "begin_transaction", "producer": "p" }));
        act(timeline, json!({ "do": "send", "producer": "p", "topic": "t", "value": value }));
        act(timeline, json!({ "do": end, "producer": "p" }));
    }
    let all = "--topic t --from-beginning --timeout-ms 5000 --formatter-property print.offset=true";
    check(timeline, all, "Offset:0\ta\nOffset:2\tb\nOffset:4\tc\n");
    check(timeline, &format!("{all} --isolation-level read_committed"), "Offset:0\ta\nOffset:4\tc\n");
}

#[test]
fn a_consumer_that_never_joined_says_why() {
    let early = run(&mut filled(), ConsoleConsumer, "--topic t --from-beginning --timeout-ms 1000");
    assert!(early.stdout.is_empty() && early.stderr.contains("had not joined its group"), "{early:?}");
    let mut scenario = Scenario::empty(1);
    scenario.cluster.configs.insert("offsets.topic.replication.factor".into(), "3".into());
    let alone = run(&mut Timeline::new(scenario, ()).unwrap(), ConsoleConsumer, "--topic t --timeout-ms 5000");
    assert!(alone.stderr.contains("offsets.topic.replication.factor"), "{alone:?}");
}

#[test]
fn columns_come_in_kafkas_order() {
    let timeline = &mut cluster(json!({ "configs": { "message.timestamp.type": "LogAppendTime" } }));
    run(timeline, Kcat, "-P -t t -Z -K: -H h=1 -H i=2\nk:");
    let mut columns = |properties: &str, expected: &str| {
        let properties = properties.replace(' ', " --formatter-property ");
        check(timeline, &format!("--topic t --partition 0 --offset 0 --max-messages 1{properties}"), expected);
    };
    columns("", "null\n");
    columns(" print.key=true key.separator=: null.literal=-", "k:-\n");
    columns(" print.timestamp=TRUE print.value=false", "LogAppendTime:1767225600000\n");
    columns(
        " print.key=true print.epoch=true print.offset=true print.partition=true print.headers=true",
        "Partition:0\tOffset:0\tEpoch:NOT_PRESENT\th:1,i:2\tk\tnull\n",
    );
}

#[test]
fn a_deserializer_gets_the_bytes_that_were_sent() {
    let timeline = &mut cluster(json!({}));
    let long = "x".repeat(5_000);
    act(timeline, json!({ "do": "producer", "name": "p" }));
    act(timeline, json!({ "do": "send", "producer": "p", "topic": "t", "value": long }));
    act(timeline, json!({ "do": "send", "producer": "p", "topic": "t", "value": "7", "value_encoding": "int64" }));
    let all = "--topic t --partition 0 --offset 0 --max-messages 2";
    check(timeline, all, &format!("{long}\n\0\0\0\0\0\0\0\x07\n"));
    let longs = format!("{all} --value-deserializer {SERIALIZATION}.LongDeserializer");
    let failed = run(timeline, ConsoleConsumer, &longs);
    assert!(failed.exit == 1 && failed.stderr.contains("LongDeserializer is not 8"), "{failed:?}");
    let skipping = run(timeline, ConsoleConsumer, &format!("{longs} --skip-message-on-error"));
    assert_eq!((skipping.exit, skipping.stdout.as_str()), (0, "7\n"));
}

#[test]
fn a_group_is_shown_as_json() {
    let timeline = &mut filled();
    check(timeline, "--topic t --group g --from-beginning --max-messages 1", "1\n");
    let formatter = "org.apache.kafka.tools.consumer.GroupMetadataMessageFormatter";
    let arguments =
        format!("--topic __consumer_offsets --partition 0 --offset 1 --max-messages 1 --formatter {formatter}");
    let record: serde_json::Value = serde_json::from_str(&run(timeline, ConsoleConsumer, &arguments).stdout).unwrap();
    assert_eq!(record["key"], json!({ "type": 2, "data": { "group": "g" } }));
    assert_eq!(record["value"]["data"]["members"][0]["assignment"], "AAMAAAABAAF0AAAAAQAAAAD/////");
}

#[test]
fn what_kafka_refuses_ends_the_tool_and_leaves_no_consumer() {
    let timeline = &mut filled();
    let mut check = |arguments: &str, exit: i32, part: &str| {
        let printed = run(timeline, ConsoleConsumer, arguments);
        assert!(printed.exit == exit && printed.stderr.contains(part), "{arguments}: {printed:?}");
        let consumers = timeline.snapshot(0).consumers;
        assert!(consumers.iter().flat_map(|it| &it.membership).all(|own| own.is_closed), "{arguments}");
    };
    check("--from-beginning", 1, "Exactly one of the following arguments is required: [topic], [include]");
    check("--topic t --offset 5", 1, "The partition is required when offset is specified.");
    check("--topic t --partition 0 --offset -1", 1, "The provided offset value '-1' is incorrect.");
    check("--topic t --partition 0 --group g", 1, "Options group and partition cannot be specified together.");
    check("--topic t --group g --command-property group.id=h", 1, "Detected group ids: 'g', 'h'");
    check("--topic t --from-beginning --command-property auto.offset.reset=latest", 1, "Can't simultaneously");
    check("--topic t --isolation-level all", 1, "org.apache.kafka.common.config.ConfigException: Invalid value all");
    check("--topic t --formatter kafka.tools.DefaultMessageFormatter", 1, "The simulated formatters are");
    check("--include t(", 1, "java.util.regex.PatternSyntaxException");
    check("--topic t --command-property auto.offset.reset=none", 0, "NoOffsetForPartitionException");
}
