//! Time always advances, and stuck clients recover. The fuzzer's cases only check that such runs terminate.

use engine::{Event, EventKind, Simulation, Time, Timeline, limits};
use serde_json::{Value, json};

/// Runs a scenario whose script is `commands`, each with its time in milliseconds.
pub fn run(mut scenario: Value, commands: &[(u64, Value)], until_ms: u64) -> (Simulation, Vec<Event>) {
    scenario["name"] = json!("test");
    let scripted = |(at, command): &(u64, Value)| json!({ "at": format!("{at} ms"), "command": command });
    scenario["script"] = commands.iter().map(scripted).collect();
    let mut simulation = Simulation::new(&inputs::scenario_from_value(scenario).unwrap()).unwrap();
    let mut trace = Vec::new();
    simulation.run_until(Time::from_millis(until_ms), &mut trace);
    (simulation, trace)
}

#[test]
fn records_in_a_batch_that_cannot_be_split_expire() {
    let topic = json!({ "name": "t", "configs": { "max.message.bytes": "50" } });
    let producer = json!({ "name": "p", "configs": { "retry.backoff.ms": "0" } });
    let send = (10, json!({ "do": "send", "producer": "p", "topic": "t", "value_bytes": 1 }));
    let (simulation, trace) = run(json!({ "topic": [topic], "producer": [producer] }), &[send.clone(), send], 121_000);
    assert_eq!(simulation.snapshot(0).producers[0].failed_count, 2);
    let retries = trace.iter().filter(|event| matches!(event.kind, EventKind::BatchRetried { .. })).count();
    assert!(retries < 200, "{retries} retries");
}

#[test]
fn a_transaction_that_fails_while_its_commit_has_timed_out_is_aborted() {
    let workload = json!({ "topic": "t", "every": "200 s", "count": 2, "records_per_transaction": 1 });
    let scenario = json!({
        "cluster": { "brokers": 3 },
        "topic": [{ "name": "t" }],
        "producer": [{ "name": "p", "configs": { "transactional.id": "tx" }, "workload": workload }],
    });
    let stall = |at, is_stalled| (at, json!({ "do": "set_batch_time", "is_stalled": is_stalled }));
    let (_, trace) = run(scenario, &[stall(0, true), stall(150_000, false)], 250_000);
    assert!(trace.iter().any(|event| event.description() == "p entered the state ABORTING_TRANSACTION."));
}

#[test]
fn a_consumer_that_stays_behind_reads_on_after_a_commit() {
    let scenario = json!({
        "topic": [{ "name": "t" }],
        "producer": [{ "name": "p", "workload": { "topic": "t", "every": "100 ms", "count": 30 } }],
        "consumer": [{ "name": "c", "assign": ["t"], "behind": 5 }],
    });
    let (simulation, _) = run(scenario, &[(1_000, json!({ "do": "commit_sync", "consumer": "c" }))], 5_000);
    assert!(simulation.outcome(engine::command::SCRIPT_FROM).unwrap().error.is_some());
    assert_eq!(simulation.snapshot(0).consumers[0].read_count, 25);
}

#[test]
fn a_consumer_gives_up_a_fetch_that_a_cut_link_lost() {
    let link = |action: &str| json!({ "do": action, "from": "c", "to": "broker-1" });
    let broker = |action: &str| json!({ "do": action, "broker": 1 });
    let consumer = json!({ "do": "consumer", "name": "c", "assign": ["t"] });
    let restart = [(2_000, broker("kill_broker")), (3_000, broker("start_broker"))];
    let pause = [(2_000, broker("pause_broker")), (3_000, broker("resume_broker"))];
    for fault in [restart, pause] {
        let scenario = json!({
            "topic": [{ "name": "t" }],
            "producer": [{ "name": "p", "workload": { "topic": "t", "every": "500 ms", "count": 40 } }],
        });
        let around = [(0, consumer.clone()), (1_100, link("cut_link")), (15_000, link("heal_link"))];
        let (simulation, _) = run(scenario, &[&around[..], &fault].concat(), 90_000);
        assert_eq!(simulation.snapshot(0).consumers[0].read_count, 40, "{fault:?}");
    }
}

#[test]
fn a_record_that_is_copied_in_a_circle_lets_time_pass() {
    let scenario = json!({
        "topic": [{ "name": "t", "preload": [{ "keys": ["k"] }] }],
        "producer": [{ "name": "p", "configs": { "linger.ms": "0" } }],
        "consumer": [{ "name": "c", "assign": ["t"], "copy_to": { "producer": "p", "topic": "t" } }],
    });
    let (simulation, trace) = run(scenario, &[], 100);
    assert!(simulation.moment().sequence < 3 * u64::from(limits::CHAIN_MAX));
    assert!(trace.last().unwrap().moment.time > Time::from_millis(90), "the copying goes on");
}

#[test]
fn a_step_that_finds_no_event_leaves_the_time_alone() {
    let mut timeline = Timeline::new(engine::Scenario::empty(3), ()).unwrap();
    let commands = [
        json!({ "do": "alter_share_group_offsets", "group": "g", "offsets": { "__transaction_state-50": 2 } }),
        json!({ "do": "create_partitions", "topic": "__consumer_offsets", "partitions": 52 }),
        json!({ "do": "alter_share_group_offsets", "group": "g", "offsets": { "__consumer_offsets-50": 5 } }),
    ];
    for command in commands {
        timeline.act(inputs::command_from_value(command).unwrap()).unwrap();
        timeline.advance_to(timeline.now() + engine::Duration::from_secs(10));
    }
    while timeline.step().is_some() {}
    let (now, end) = (timeline.now(), timeline.end());
    assert!(timeline.step().is_none());
    assert_eq!((timeline.now(), timeline.end()), (now, end));
    assert!(now < Time(limits::TIME_MAX.0 / 2), "{now}");
}
