//! Jitter, packet loss and slow links delay messages, but neither drop nor reorder them.

use std::collections::BTreeMap;

use engine::event::Api;
use engine::{EventKind, Scenario, Simulation};
use serde_json::{Value, json};

use crate::progress::run;

fn scenario(seed: u64, jitter: &str, loss: &str) -> Value {
    let configs = json!({ "simulator.network.jitter.ms": jitter, "simulator.network.loss.percent": loss });
    json!({
        "name": "test",
        "seed": seed,
        "cluster": { "brokers": 3, "configs": configs },
        "network": { "delay": "1 ms" },
        "topic": [{ "name": "t", "replication_factor": 3 }],
        "producer": [{ "name": "p", "workload": { "topic": "t", "every": "7 ms", "count": 100 } }],
    })
}

/// The shortest and the longest latency in microseconds.
fn latencies(jitter: &str, loss: &str) -> (u64, u64) {
    let (simulation, trace) = run(scenario(1, jitter, loss), &[], 60_000);
    assert_eq!(simulation.snapshot(0).producers[0].acknowledged_count, 100);
    let (mut last, mut range) = (BTreeMap::new(), (u64::MAX, 0));
    for event in &trace {
        if let EventKind::MessageArrived { message } = &event.kind {
            assert!(last.insert((&message.from, &message.to), message.id) < Some(message.id), "{event:?}");
            let latency = event.moment.time.since(message.sent.time).0;
            range = (range.0.min(latency), range.1.max(latency));
        }
    }
    range
}

#[test]
fn jitter_adds_up_to_its_value() {
    assert_eq!(latencies("0", "0"), (1_000, 1_000));
    let (shortest, longest) = latencies("20", "0");
    assert!((1_000..6_000).contains(&shortest) && (16_000..=21_000).contains(&longest), "{shortest} {longest}");
}

#[test]
fn a_lost_packet_arrives_after_a_retransmission() {
    let (shortest, longest) = latencies("0", "10");
    assert!(shortest == 1_000 && longest >= 203_000, "{shortest} {longest}");
}

#[test]
fn the_seed_decides() {
    let hash = |seed| run(scenario(seed, "2.5", "1"), &[], 2_000).0.trace_hash();
    assert_eq!(hash(1), hash(1));
    assert_ne!(hash(1), hash(2));
}

#[test]
fn values_out_of_range_are_refused() {
    for (jitter, loss, expected) in [("-1", "0", "0 to 60000"), ("5 ms", "0", "0 to 60000"), ("0", "51", "0 to 50")] {
        let scenario: Scenario = inputs::scenario_from_value(scenario(1, jitter, loss)).unwrap();
        let error = Simulation::new(&scenario).unwrap_err();
        assert!(error.message.contains(expected), "{error}");
    }
}

/// When each Produce request arrives, in milliseconds, if the link is slow for the first of two records.
fn arrivals_around_a_heal(delay: &str) -> Vec<u64> {
    let configs = json!({ "acks": "0", "linger.ms": "0" });
    let scenario = json!({ "topic": [{ "name": "t" }], "producer": [{ "name": "p", "configs": configs }] });
    let send = json!({ "do": "send", "producer": "p", "topic": "t", "value_bytes": 1 });
    let script = [
        (0, send.clone()),
        (1_000, json!({ "do": "slow_link", "from": "p", "to": "broker-1", "delay": delay })),
        (1_000, send.clone()),
        (1_100, json!({ "do": "heal_link", "from": "p", "to": "broker-1" })),
        (1_200, send),
    ];
    let arrivals = run(scenario, &script, 70_000).1.into_iter().filter_map(|event| match event.kind {
        EventKind::MessageSent { message } if message.api == Api::Produce => Some(message.arrives.millis()),
        _ => None,
    });
    arrivals.skip(1).collect()
}

#[test]
fn a_message_on_a_healed_link_does_not_overtake_a_slow_one() {
    assert_eq!(arrivals_around_a_heal("2 s"), [3_000, 3_000]);
}

#[test]
fn a_very_slow_message_holds_up_a_healed_link_for_30_s() {
    assert_eq!(arrivals_around_a_heal("60 s"), [61_000, 31_000]);
}
