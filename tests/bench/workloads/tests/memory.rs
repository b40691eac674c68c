//! Checks a timeline's estimates against what the allocator counts, and that work grows linearly with partitions.

use audit::Audit;
use engine::scenario::{CopyTo, Scenario};
use engine::timeline::memory_bytes_of;
use engine::{Time, Timeline};
use workloads::scenarios::{busy, loaded, partitioned, run_with_failure, start, with_group};

/// The bytes that `make` leaves allocated, with a word for each block's header, and its result.
fn held<T>(make: impl FnOnce() -> T) -> (u64, T) {
    let mut made = None;
    let counted = allocation_counter::measure(|| made = Some(make()));
    ((counted.bytes_current + 8 * counted.count_current) as u64, made.expect("it has run"))
}

fn run(scenario: Scenario, millis: u64) -> Timeline {
    let mut timeline = start(scenario);
    timeline.advance_to(Time::from_millis(millis));
    timeline
}

/// The consumers are applications that write each record to another topic, with a header.
fn transforming() -> Scenario {
    let mut scenario = partitioned(3, 6, 2_000);
    for consumer in &mut scenario.consumers {
        consumer.application.output_topic = Some("output".to_string());
    }
    scenario
}

#[test]
fn the_estimate_is_near_what_a_run_holds() {
    for (name, scenario, millis) in [
        ("loaded", loaded(), 500),
        ("busy", busy(), 20_000),
        ("group", partitioned(6, 200, 200), 8_000),
        ("applications", transforming(), 8_000),
    ] {
        let (bytes, timeline) = held(|| run(scenario, millis));
        let estimate = timeline.memory_bytes();
        assert!(bytes * 9 / 10 <= estimate && estimate <= bytes * 3 / 2, "{name}: {estimate} for {bytes} bytes");
    }
}

#[test]
fn the_audit_is_small_and_knows_its_size() {
    for (name, scenario, millis) in [("group", with_group(busy()), 20_000), ("applications", transforming(), 8_000)] {
        let (plain_bytes, plain) = held(|| run(scenario.clone(), millis));
        let (audited_bytes, audited) = held(|| {
            let mut timeline = Timeline::new(scenario.clone(), Audit::default()).expect("the scenario is valid");
            timeline.advance_to(Time::from_millis(millis));
            timeline
        });
        let (bytes, estimate) = (audited_bytes - plain_bytes, audited.memory_bytes() - plain.memory_bytes());
        assert!(bytes <= plain_bytes / 10, "{name}: {bytes} bytes on top of {plain_bytes}");
        // The estimate includes polled records, which a run this short still shares with its trace.
        assert!(
            bytes * 2 / 3 <= estimate && audited.memory_bytes() <= audited_bytes * 3 / 2,
            "{name}: {estimate} for {bytes} bytes"
        );
    }
}

#[test]
fn copies_and_replays_share_their_memory() {
    let first = run(busy(), 20_000);
    let (bytes, copy) = held(|| {
        let mut copy = first.clone();
        copy.seek(Time::ZERO);
        copy.advance_to(first.now());
        copy
    });
    assert_eq!(copy.trace_hash(), first.trace_hash());
    assert!(memory_bytes_of([&first, &copy]) - first.memory_bytes() >= bytes / 2);
    assert!(memory_bytes_of([&first, &first.clone()]) < first.memory_bytes() * 4 / 3);
}

#[test]
fn a_long_advance_keeps_the_last_events_and_stops_at_its_limit() {
    let mut scenario = loaded();
    scenario.producers.iter_mut().filter_map(|it| it.workload.as_mut()).for_each(|it| it.count = Some(4_000));
    let (mut far, mut stepped) = (run(scenario.clone(), 60_000), start(scenario.clone()));
    while stepped.peek().is_some_and(|next| next.time <= far.now()) && stepped.step_entry() {}
    assert!(far.recent(40_000, &|_| true) == stepped.recent(40_000, &|_| true));

    let mut limited = start(scenario);
    assert!(!limited.advance_within(far.now(), 4 << 20));
    assert!(limited.now() < Time::from_millis(800) && limited.memory_bytes() < 6 << 20);
    assert!(limited.advance_within(far.now(), u64::MAX));
    assert_eq!(limited.trace_hash(), far.trace_hash());
}

#[test]
fn a_topic_that_is_copied_into_itself_stops_at_the_limit() {
    let mut scenario = partitioned(3, 6, 40);
    let copy_to = CopyTo { producer: scenario.producers[0].name.clone(), topic: scenario.topics[0].name.clone() };
    for consumer in &mut scenario.consumers {
        consumer.configs.insert("group.id".to_string(), consumer.name.clone());
        consumer.copy_to = Some(copy_to.clone());
    }
    let (mut timeline, limit) = (start(scenario), 32 << 20);
    let counted = allocation_counter::measure(|| assert!(!timeline.advance_within(Time::from_millis(60_000), limit)));
    assert!(counted.bytes_max < limit * 3 / 2, "{} bytes", counted.bytes_max);
}

#[test]
fn a_broker_failure_allocates_in_proportion_to_the_partitions() {
    let allocations = |partitions| {
        let mut scenario = partitioned(6, partitions, 1);
        (scenario.producers, scenario.consumers) = (Vec::new(), Vec::new());
        allocation_counter::measure(|| run_with_failure(&mut start(scenario))).bytes_total
    };
    let (few, many) = (allocations(64), allocations(512));
    assert!(many < 10 * few, "{few} bytes for 64 partitions, {many} for 512");
}

#[test]
fn a_step_in_the_past_returns_the_next_event() {
    let mut timeline = run(busy(), 8_000);
    timeline.seek(Time::from_millis(700));
    for _ in 0..50 {
        let last = timeline.recent(1, &|_| true).pop().expect("something has happened");
        assert_eq!(timeline.step().map(|event| event.index), Some(last.index + 1));
    }
}

#[test]
fn reading_allocates_nothing_for_idle_partitions() {
    let allocations = |partitions| {
        let mut scenario = partitioned(3, partitions, 40);
        scenario.producers.truncate(1);
        let workload = scenario.producers[0].workload.as_mut().expect("it has a workload");
        workload.key_pattern.as_mut().expect("it has keys").count = 4;
        let mut simulation = engine::Simulation::new(&scenario).expect("the scenario is valid");
        let mut trace = Vec::new();
        // The group has formed by then, and does not commit in the next second.
        simulation.run_until(Time::from_millis(8_500), &mut trace);
        trace.clear();
        let counted = allocation_counter::measure(|| _ = simulation.run_until(Time::from_millis(9_500), &mut trace));
        assert_eq!(trace.iter().filter(|it| matches!(it.kind, engine::EventKind::RecordsRead { .. })).count(), 10);
        counted.bytes_total
    };
    let (few, many) = (allocations(48), allocations(960));
    assert!(many < 2 * few, "{few} bytes for 48 partitions, {many} for 960");
}
