//! The consume-transform-produce application: what a `read_committed` consumer of its output gets after faults.

mod configs;
mod run;

use engine::group::GroupEvent;
use engine::snapshot::{ClientProcess, ProducerState};
use engine::transaction::{Call, TransactionEvent};
use engine::{EventKind, Time};

use run::{COOPERATIVE, EAGER, LIBRDKAFKA, MODERN, RECORDS, Run, Setup, TRANSACTIONS};

/// Times in milliseconds that cover a whole transaction: an order arrives every 100 ms and takes 30 ms.
fn moments(step: usize) -> impl Iterator<Item = u64> {
    (2_000..2_200).step_by(step)
}

#[test]
fn output_keeps_key_and_value_and_names_its_source() {
    for configs in ["", TRANSACTIONS, "\"enable.auto.commit\" = \"true\""] {
        let mut run = Run::new(EAGER, configs);
        run.finish();
        assert_eq!(run.tally(), (0, 0), "{configs}");
        let snapshot = run.simulation.snapshot(999);
        let orders = snapshot.topics.iter().find(|topic| &*topic.name == "orders").unwrap();
        for record in run.output() {
            let (partition, offset) = engine::pipeline::source(&record).unwrap().split_once('@').unwrap();
            let partition: usize = partition.strip_prefix("billing:orders-").unwrap().parse().unwrap();
            let input = &orders.partitions[partition].records[offset.parse::<usize>().unwrap()].record;
            assert_eq!((&record.key, &record.value), (&input.key, &input.value));
        }
        let committed = &snapshot.group_offsets.iter().find(|group| &*group.group == "billing").unwrap().committed;
        assert_eq!(committed.iter().map(|(_, offset)| offset).sum::<u64>(), RECORDS, "{configs}");
        let commits = run.count(|kind| matches!(kind, EventKind::Group(GroupEvent::CommitReturned { .. })));
        assert_eq!(commits == 0, configs == TRANSACTIONS, "only a transaction needs no commit of the consumer");
        assert_eq!(run.count(|kind| matches!(kind, EventKind::Warned { .. })), 0);
    }
}

/// Duplicates and losses after a crash of A at each of these moments, and the records that were aborted.
fn crashes(setup: Setup, configs: &str, step: usize) -> (Vec<(u64, u64)>, u64) {
    let (mut before, mut aborted) = (Run::new(setup, configs), 0);
    let crash = |millis: u64| {
        before.until(millis);
        let mut run = before.clone();
        run.act(r#"{ "do": "crash", "client": "A" }"#);
        run.finish();
        aborted += run.consumer("audit").skipped_count;
        run.tally()
    };
    (moments(step).map(crash).collect(), aborted)
}

#[test]
fn with_transactions_a_crash_at_any_moment_repeats_and_loses_nothing() {
    for (setup, step) in [(EAGER, 3), (COOPERATIVE, 13), (MODERN, 13), (LIBRDKAFKA, 5)] {
        let (tallies, aborted) = crashes(setup, TRANSACTIONS, step);
        assert!(tallies.iter().all(|tally| *tally == (0, 0)), "{setup:?}: {tallies:?}");
        assert!(aborted > 0, "{setup:?}: no crash hit an open transaction");
    }
}

#[test]
fn without_transactions_a_crash_repeats_records_and_loses_none() {
    for setup in [EAGER, LIBRDKAFKA] {
        let (tallies, _) = crashes(setup, "", 7);
        assert!(tallies.iter().any(|(duplicates, _)| *duplicates > 0), "{setup:?}: {tallies:?}");
        assert!(tallies.iter().all(|(_, lost)| *lost == 0), "{setup:?}: {tallies:?}");
    }
}

/// Freezes A until its partitions have moved to B, and then thaws it.
fn zombies(setup: Setup, configs: &str) -> Vec<Run> {
    let mut before = Run::new(setup, configs);
    let freeze = |millis: u64| {
        before.until(millis);
        let mut run = before.clone();
        run.act(r#"{ "do": "freeze", "client": "A" }"#);
        run.until(5_000);
        run.act(r#"{ "do": "thaw", "client": "A-out" }"#);
        run.finish();
        run
    };
    moments(17).map(freeze).collect()
}

fn rejects_offsets(kind: &EventKind) -> bool {
    let EventKind::Transaction(TransactionEvent::CallReturned { call, error, .. }) = kind else { return false };
    *call == Call::SendOffsetsToTransaction && error.is_some()
}

#[test]
fn the_group_fences_a_zombie_which_aborts_and_joins_again() {
    for setup in [EAGER, COOPERATIVE, MODERN, LIBRDKAFKA] {
        let runs = zombies(setup, &format!("{TRANSACTIONS}\n\"app.producer.transaction.timeout.ms\" = \"60000\""));
        for run in &runs {
            assert_eq!(run.tally(), (0, 0), "{setup:?}");
            assert!(!run.consumer("A").positions.is_empty(), "{setup:?}: A is a member again");
        }
        assert!(runs.iter().any(|run| run.count(rejects_offsets) > 0), "{setup:?}: no zombie was fenced");
    }
    assert!(zombies(EAGER, "").iter().any(|run| run.tally().0 > 0), "without transactions a zombie writes");
}

#[test]
fn a_fenced_producer_stops_its_application() {
    for setup in [EAGER, LIBRDKAFKA] {
        let mut run = Run::new(setup, TRANSACTIONS);
        run.until(2_020);
        run.act(r#"{ "do": "producer", "name": "rival", "configs": { "transactional.id": "billing-A" } }"#);
        run.act(r#"{ "do": "init_transactions", "producer": "rival" }"#);
        run.finish();
        let stopped = run.consumer("A");
        assert!(stopped.error.is_some() && stopped.membership.unwrap().is_closed, "{setup:?}");
        assert_eq!(run.producer("A-out").state, ProducerState::Closed);
        assert_eq!(run.tally(), (0, 0), "{setup:?}");
    }
}

#[test]
fn members_join_leave_and_restart_and_brokers_fail_without_duplicates() {
    for setup in [EAGER, COOPERATIVE, MODERN, LIBRDKAFKA] {
        let mut run = Run::new(setup, TRANSACTIONS);
        run.until(1_510);
        run.start_like_a("C");
        run.until(2_020);
        run.act(r#"{ "do": "crash", "client": "A-out" }"#);
        assert_eq!(run.consumer("A").process, ClientProcess::Crashed);
        run.until(2_300);
        run.start_like_a("A");
        run.until(3_010);
        run.act(r#"{ "do": "close_consumer", "consumer": "B" }"#);
        run.until(4_020);
        run.act(r#"{ "do": "stop_broker", "broker": 2 }"#);
        run.finish();
        assert_eq!(run.tally(), (0, 0), "{setup:?}");
        assert_eq!(run.producer("B-out").state, ProducerState::Closed, "{setup:?}");
        assert_eq!(run.producer("C-out").transactional_id.as_deref(), Some("billing-C"));
    }
}

#[test]
fn a_record_that_cannot_be_written_is_retried_after_a_pause_and_never_committed() {
    for configs in ["", TRANSACTIONS] {
        let mut run = Run::new(EAGER, configs);
        // Every record is too old when it arrives. Markers get the broker's time, so transactions can still abort.
        let config = r#""do": "alter_topic_config", "topic": "invoices", "name": "message.timestamp.before.max.ms""#;
        run.act(&format!(r#"{{ {config}, "value": "0" }}"#));
        run.until(3_000);
        let failures = run.count(|kind| matches!(kind, EventKind::SendFailed { .. }));
        assert!((2..100).contains(&failures), "{failures} failures");
        assert!(run.simulation.snapshot(0).group_offsets.iter().all(|group| group.committed.is_empty()));
        run.act(&format!("{{ {config} }}"));
        run.finish();
        assert_eq!(run.tally().1, 0, "{configs}");
        assert!(configs.is_empty() || run.tally().0 == 0);
    }
}

#[test]
fn calls_that_time_out_at_once_let_time_pass() {
    let mut run = Run::new(EAGER, &format!("{TRANSACTIONS}\n\"app.producer.max.block.ms\" = \"0\""));
    run.finish();
    assert_eq!(run.tally().0, 0);
}

#[test]
fn a_run_repeats_itself_also_from_a_checkpoint() {
    let crash = |mut run: Run| {
        run.until(2_040);
        run.act(r#"{ "do": "crash", "client": "A" }"#);
        run.simulation.run_until(Time::from_millis(8_000), &mut run.trace);
        run
    };
    let mut half = Run::new(EAGER, TRANSACTIONS);
    half.until(2_010);
    let before = std::mem::take(&mut half.trace).len();
    let (whole, rest) = (crash(Run::new(EAGER, TRANSACTIONS)), crash(half.clone()));
    assert_eq!(whole.simulation.trace_hash(), rest.simulation.trace_hash());
    assert!(whole.trace[before..] == rest.trace[..]);
}
