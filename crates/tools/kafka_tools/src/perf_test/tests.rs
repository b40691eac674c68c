//! Both perf-test tools against a running timeline.

use engine::Timeline;
use serde_json::json;

use crate::Tool::{ConsumerPerfTest, Kcat, ProducerPerfTest};
use crate::process::tests::{act, cluster, committed, run};

fn produce(timeline: &mut Timeline, arguments: &str) -> String {
    let printed = run(timeline, ProducerPerfTest, &format!("--topic t {arguments}"));
    assert_eq!((printed.exit, printed.stderr.as_str()), (0, ""));
    printed.stdout
}

#[test]
fn the_producer_keeps_its_rate_and_reports_each_interval() {
    let timeline = &mut cluster(json!({}));
    let configs = "--producer-props linger.ms=20 acks=1";
    let stdout = produce(timeline, &format!("--num-records 60 --record-size 100 --throughput 10 {configs}"));
    let lines: Vec<&str> = stdout.lines().collect();
    assert!(lines[0].starts_with("Option --producer-props has been deprecated"), "{stdout}");
    assert_eq!(lines[1], "51 records sent, 10.2 records/sec (0.00 MB/sec), 20.0 ms avg latency, 20.0 ms max latency.");
    assert!(lines[2].starts_with("60 records sent, 10.1") && lines[2].ends_with(" 20 ms 99.9th."), "{stdout}");
    assert_eq!(timeline.snapshot(0).topics[0].partitions[0].high_watermark, 60);
}

#[test]
fn the_producer_sends_payloads_and_commits_its_transactions() {
    let timeline = &mut cluster(json!({}));
    produce(timeline, "--num 3 --payload-mono --throughput 0.5 --transaction-duration-ms 4000");
    let stdout = produce(timeline, "--num-records 3 --payload-file two.txt --throughput -1 --warmup-records 1");
    assert!(stdout.contains("\n2 steady state records sent, "), "{stdout}");
    assert_eq!(run(timeline, Kcat, "-C -t t -e -f %o=%s,").stdout, "0=0,1=1,3=2,5=a,6=b,7=a,");
}

#[test]
fn the_producer_reports_failures_and_limits() {
    let timeline = &mut cluster(json!({}));
    let check = |timeline: &mut Timeline, arguments: &str, exit: i32, part: &str| {
        let printed = run(timeline, ProducerPerfTest, &format!("--topic t {arguments}"));
        assert!(printed.exit == exit && printed.stderr.contains(part), "{arguments}: {printed:?}");
    };
    check(timeline, "--num-records 1 --record-size 1", 1, "argument --throughput is required");
    check(timeline, "--num-records 1 --throughput 1", 1, "one of the arguments --record-size");
    check(timeline, "--num-records 50000000 --record-size 1 --throughput -1", 1, "limited to 1000000 records");
    check(timeline, "--num-records 1 --record-size 1 --throughput 1 --command-property acks=2", 1, "ConfigException");
    check(timeline, "--num-records 2 --record-size 2000000 --throughput -1", 0, "RecordTooLargeException");
    (1..=3).for_each(|broker| act(timeline, json!({ "do": "kill_broker", "broker": broker })));
    check(timeline, "--num-records 100 --record-size 1 --throughput -1", 0, "Note: stopped after");
}

#[test]
fn the_consumer_counts_whole_polls_and_warns_when_it_times_out() {
    let timeline = &mut cluster(json!({}));
    produce(timeline, "--num-records 1024 --record-size 1024 --throughput -1");
    let some = run(timeline, ConsumerPerfTest, "--topic t --group g --num-records 10 --hide-header --date-format yyyy");
    assert!(some.stdout.starts_with("2026, 2026, 0.4883, ") && some.stdout.contains(", 500, "), "{some:?}");
    assert_eq!(committed(timeline, "g"), [500]);
    let all = run(timeline, ConsumerPerfTest, "--topic t --messages 2000").stdout;
    assert!(all.contains("\nWARNING: Exiting before") && all.contains(", 1.0000, 0.0769, 1024, "), "{all}");
}
