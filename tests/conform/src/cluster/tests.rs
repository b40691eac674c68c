//! Tests which parts of a result are compared, and how differences are reported.

use serde_json::{Value, json};

use super::run;

fn check(steps: Value, expected: Result<(), &str>) {
    let case = json!({ "brokers": 3, "configs": {}, "steps": steps, "final": {} });
    assert_eq!(run(&case, None, None).map(drop), expected.map_err(str::to_owned), "{case}");
}

fn cli(line: &str, exit: i32, stdout: &str, stderr: &str) -> Value {
    let args: Vec<&str> = line.split(' ').collect();
    json!({ "do": "cli", "tool": "kafka-topics.sh", "args": args,
            "saw": { "exit": exit, "stdout": stdout, "stderr": stderr } })
}

#[test]
fn ids_usage_and_chosen_brokers_are_not_compared() {
    check(
        json!([
            cli("--create --topic a --partitions 1 --replication-factor 3", 0, "Created topic a.\n", "\n"),
            cli(
                "--describe --topic a",
                0,
                "Topic: a\tTopicId: <topic-id>\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=1\n\
                 \tTopic: a\tPartition: 0\tLeader: 9\tReplicas: 9,8,7\tIsr: 9,8,7\tElr: \tLastKnownElr: \n",
                "\n"
            ),
            cli("--alter --topic a", 1, "", "Missing required argument \"[partitions]\"\n<usage>\n"),
        ]),
        Ok(()),
    );
}

#[test]
fn the_first_difference_is_reported_with_its_place() {
    check(
        json!([{ "do": "note" }, cli("--list --exclude-internal", 0, "__a\n", "\n")]),
        Err("step 1 cli: saw.stdout line 1 expected \"__a\", got \"\""),
    );
    check(json!([{ "do": "freeze" }]), Err("step 0 freeze: the runner does not know this verb yet"));
    check(
        json!([{ "do": "partition_count", "topic": "a", "saw": { "count": 2 } }]),
        Err("step 0 partition_count: saw.count expected 2, got null"),
    );
}

#[test]
fn a_repeated_request_shows_its_last_response() {
    let step = |epoch: u16| {
        json!([{ "do": "raw_init_producer_id_repeated", "p": "A", "transactional.id": "x", "times": 5,
                 "saw": { "error": "NONE", "pid": "P1", "epoch": epoch } }])
    };
    check(step(4), Ok(()));
    check(step(5), Err("step 0 raw_init_producer_id_repeated: saw.epoch expected 5, got 4"));
}

#[test]
fn a_recorded_time_is_not_used_as_the_timeout() {
    let run = |took: u32| {
        let error = json!({ "error": { "name": "_TIMED_OUT" } });
        let steps = json!([
            { "do": "create_topic", "topic": "t", "assignment": { "0": [1] }, "saw": { "ok": true } },
            { "do": "producer", "p": "A", "transactional.id": "x", "saw": { "ok": true } },
            { "do": "init_transactions", "p": "A", "saw": { "ok": true } },
            { "do": "begin_transaction", "p": "A", "saw": { "ok": true } },
            { "do": "send", "p": "A", "topic": "t", "partition": 0, "value": "a", "saw": { "ok": true } },
            { "do": "pause_broker", "broker": 1 },
            { "do": "send_async", "p": "A", "topic": "t", "partition": 0, "value": "b" },
            { "do": "commit_transaction", "p": "A", "saw": { "thrown": error, "took_ms_about": took } },
        ]);
        super::librdkafka::run(&json!({ "brokers": 3, "steps": steps }), None, None).map(drop)
    };
    assert_eq!(run(10_000), Ok(()));
    assert_eq!(run(4_000), Err("step 7 commit_transaction: saw.took_ms_about expected 4000, got 10000".into()));
}
