//! What well-known setups must and must not suffer.

use failures::Kind;

use crate::search::{expect, setup};

#[test]
fn records_are_lost_without_acks_from_all_replicas() {
    expect(&setup("acks-0"), 30, "lost 1, unavailable 3");
    let report = expect(&setup("acks-1"), 30, "lost 1, duplicated 1, reordered 1, unavailable 3");
    let lost = &report.findings[0];
    assert_eq!((&*lost.faults[0].label, &*lost.replay.view), ("Leader cut off", "replication"));
    assert!(lost.faults[0].sentence.ends_with("cut off from the controller, while clients still reach it."));
}

#[test]
fn an_unclean_election_loses_records() {
    expect(&setup("unclean-election"), 30, "lost 2");
}

#[test]
fn retries_without_idempotence_duplicate_records() {
    expect(&setup("retries"), 30, "duplicated 1, reordered 1, unavailable 2");
}

#[test]
fn auto_commit_reprocesses_records() {
    expect(&setup("auto-commit"), 30, "reprocessed 1, unavailable 2");
}

#[test]
fn a_pipeline_duplicates_its_output_unless_it_has_transactions() {
    let report = expect(&setup("pipeline"), 10, "duplicated 1, reprocessed 1");
    assert_eq!(report.findings[0].replay.view, "pipeline");
    let workload = report.findings[0].replay.scenario.producers[0].workload.as_ref().unwrap();
    assert!(workload.count.unwrap() <= 12, "the duplicate stays in the picture");
    expect(&setup("pipeline-transactions"), 150, "unavailable 2");
}

#[test]
fn a_duplicate_after_a_skipped_marker_is_reported_as_a_bug_in_kafka() {
    let report = expect(&setup("skipped-marker"), 70, "unavailable 1");
    let bug = &report.kafka_bugs[0];
    assert_eq!((bug.kind, bug.faults.len()), (Kind::Duplicated, 1));
    assert!(bug.description.contains("(KAFKA-20734): __consumer_offsets-0 has no leader"), "{}", bug.description);
}

#[test]
fn a_safe_setup_stops_writes_instead() {
    let report = expect(&setup("safe"), 1_000, "unavailable 2");
    assert_eq!(report.fault_kinds.len(), 7, "every kind but lost racks");
    for words in ["killed brokers", "frozen clients", "Disks survive a crash", "not a proof"] {
        assert!(report.caveat.contains(words), "{words}");
    }
}

#[test]
fn an_idempotent_librdkafka_producer_survives_leader_changes() {
    let mut scenario = setup("safe");
    scenario.producers[0].client = "librdkafka".to_owned();
    expect(&scenario, 500, "unavailable 2");
}
