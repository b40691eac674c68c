//! kcat against a running timeline.

use engine::Timeline;
use serde_json::json;

use crate::Tool::Kcat;
use crate::process::tests::{act, cluster, committed, run};

/// The topic `t` with k=a and b, and a second later with c.
fn filled() -> Timeline {
    let mut timeline = cluster(json!({ "assignment": [[2, 3]] }));
    check(&mut timeline, "-Pt t -K: -H h=1\nk:a\n\nb", "");
    act(&mut timeline, json!({ "do": "producer", "name": "idle" }));
    check(&mut timeline, "-P -t t\nc", "");
    timeline
}

#[track_caller]
fn check(timeline: &mut Timeline, arguments: &str, stdout: &str) {
    let printed = run(timeline, Kcat, arguments);
    assert_eq!((printed.exit, printed.stdout.as_str()), (0, stdout), "{}", printed.stderr);
}

#[test]
fn keys_are_placed_by_crc32_unless_a_config_says_otherwise() {
    let timeline = &mut cluster(json!({ "partitions": 6 }));
    check(timeline, "-t t -K:\nuser-1:a", "");
    check(timeline, "-P -t t -k user-1 -X topic.partitioner=murmur2_random\nb", "");
    let place = |client: &str| partitioner::client(client).unwrap().partition(Some(b"user-1"), 6).unwrap();
    let printed = run(timeline, Kcat, "-C -t t -eq -f %s%p,").stdout;
    assert!(printed.contains(&format!("a{},", place("librdkafka"))), "{printed}");
    assert!(printed.contains(&format!("b{},", place("java"))), "{printed}");
}

#[test]
fn a_consumer_starts_and_stops_where_it_was_asked() {
    let timeline = &mut filled();
    let all = run(timeline, Kcat, "-t t -e");
    let mode = "% Auto-selecting Consumer mode (use -P or -C to override)\n";
    assert_eq!(all.text(), format!("{mode}a\nb\nc\n% Reached end of topic t [0] at offset 3: exiting\n"));
    check(timeline, "-C -t t -o -2 -c1", "b\n");
    check(timeline, "-C -t t -p 0 -o 2 -e", "c\n");
    check(timeline, "-C -t t -o end -e", "");
    check(timeline, "-C -t t -o 99 -e", "");
    check(timeline, "-C -t t -o s@1767225600500 -e", "c\n");
    check(timeline, "-C -t t -o e@1767225600500", "a\nb\n");
    assert_eq!(timeline.snapshot(0).topics.len(), 1, "no coordinator is needed");
    let stored = "-C -t t -o stored -X group.id=g -X auto.offset.reset=earliest -c1";
    check(timeline, stored, "a\n");
    check(timeline, stored, "b\n");
}

#[test]
fn records_are_formatted() {
    let timeline = &mut filled();
    check(timeline, "-C -t t -c2 -K= -D; -Z", "k=a;NULL=b;");
    check(timeline, r"-C -t t -c2 -f %t\t%o:%K:%S:%h\x25%%\n", "t\t0:1:1:h=1%%\nt\t1:-1:1:h=1%%\n");
    check(timeline, "-C -t t -c1 -K: -s key=B$", "107:a\n");
    let json = r#"{"topic":"t","partition":0,"offset":1,"tstype":"create","ts":1767225600000,"broker":2,"#;
    check(timeline, "-C -t t -o1 -c1 -J", &format!("{json}{}\n", r#""headers":["h","1"],"key":null,"payload":"b"}"#));
}

#[test]
fn a_group_member_commits_what_it_printed() {
    let timeline = &mut filled();
    let first = run(timeline, Kcat, "-G g -X auto.offset.reset=earliest -c1 t");
    assert!(first.stdout == "a\n" && first.stderr.contains("): assigned: t [0]\n"), "{first:?}");
    assert!(first.stderr.ends_with("): revoked: t [0]\n"), "{first:?}");
    assert_eq!(committed(timeline, "g"), [1]);
    check(timeline, "-G g t -e", "b\nc\n");
    assert_eq!(committed(timeline, "g"), [3]);
    check(timeline, "-G g t -e -o beginning", "a\nb\nc\n");
    check(timeline, "-G new t -e", "");
}

#[test]
fn files_and_transactions_are_produced() {
    let timeline = &mut cluster(json!({}));
    check(timeline, "-P -t t two.txt", "");
    check(timeline, "-P -t t -l two.txt -X transactional.id=id", "");
    check(timeline, "-P -t t -D; -c2 -z lz4\nx;y;z", "");
    check(timeline, "-C -t t -e -f %o=%s,", "0=a\nb\n,1=a,2=b,4=x,5=y,");
}

#[test]
fn metadata_and_offsets_are_listed() {
    let timeline = &mut filled();
    let listed = run(timeline, Kcat, "-L").stdout;
    assert!(
        listed.starts_with("Metadata for all topics (from broker 1: localhost:19092/1):\n 3 brokers:\n"),
        "{listed}"
    );
    let topic = " 1 topics:\n  topic \"t\" with 1 partitions:\n    partition 0, leader 2, replicas: 2,3, isrs: 2,3\n";
    assert!(listed.ends_with(topic), "{listed}");
    let listed: serde_json::Value = serde_json::from_str(&run(timeline, Kcat, "-LJ -t t").stdout).unwrap();
    assert_eq!(listed["topics"][0]["partitions"][0]["isrs"], json!([{ "id": 2 }, { "id": 3 }]));
    check(timeline, "-Q -t t:0:1767225600500", "t [0] offset 2\n");
    check(timeline, "-Q -t t:0:1867225600000", "t [0] offset -1\n");
    check(timeline, "-Q -J -t t:0:-1", r#"{"t":{"topic":"t","0":{"partition":0,"offset":3}}}"#);
}

#[test]
fn errors_are_reported_in_kcats_words() {
    let timeline = &mut filled();
    let mut check = |arguments: &str, part: &str| {
        let printed = run(timeline, Kcat, arguments);
        assert!(printed.exit == 1 && printed.stderr.contains(part), "{arguments}: {printed:?}");
    };
    check("-C", "Error: -t <topic> missing");
    check("-C -t t -é", "Error: unknown argument");
    check("-C -t u", "% ERROR: Topic u error: Broker: Unknown topic or partition\n");
    check("-C -t t -p 1", "% ERROR: Topic t (with partitions 0..0): partition 1 does not exist\n");
    check("-C -t t -f %é", "% ERROR: Unsupported formatter: %é\n");
    check("-C -t t -s i", "value truncated, expected 4 bytes");
    check("-C -t t -X bogus=1", "% ERROR: No such configuration property: \"bogus\"");
    check("-P -t t -X bogus=1\na", "% ERROR: No such configuration property: \"bogus\"");
    check("-P -t t -p 5\na", "Local: Unknown partition");
    check("-G g u", "% ERROR: Consumer error: Subscribed topic not available: u");
    check(&format!("-P -t t{}", "\na".repeat(10_000)), "commands of a run are left");
}
