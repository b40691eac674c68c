//! A member joins a group of one, step by step; the epochs are those of a running broker.

use super::harness::{Harness, response};

#[test]
fn a_second_member_gets_what_the_first_gives_up() {
    let mut harness = Harness::new(&[("t", 2)]);
    assert_eq!(harness.join("A", &["t"]), response(2, Some(&["t-0", "t-1"])));
    assert_eq!(harness.owns("A", 2, &["t-0", "t-1"]), response(2, None));
    assert_eq!(harness.status(), (2, 2, "Stable"));

    assert_eq!(harness.later(2_000).join("B", &["t"]), response(3, Some(&[])));
    assert_eq!(harness.member("B"), (3, "UNRELEASED_PARTITIONS", vec![]));
    assert_eq!(harness.status(), (3, 3, "Reconciling"));

    assert_eq!(harness.later(1_000).beat("A", 2), response(2, Some(&["t-0"])));
    assert_eq!(harness.member("A"), (2, "UNREVOKED_PARTITIONS", vec!["t-0".to_string()]));
    assert_eq!(harness.beat("A", 2), response(2, None), "the assignment is sent once");

    assert_eq!(harness.owns("A", 2, &["t-0"]), response(3, None));
    assert_eq!(harness.member("A"), (3, "STABLE", vec!["t-0".to_string()]));
    assert_eq!(harness.status(), (3, 3, "Reconciling"));

    assert_eq!(harness.later(1_000).beat("B", 3), response(3, Some(&["t-1"])));
    assert_eq!(harness.status(), (3, 3, "Stable"));
}

#[test]
fn a_member_that_joins_within_the_assignment_interval_waits_for_a_later_heartbeat() {
    let mut harness = Harness::new(&[("t", 2)]);
    harness.join("A", &["t"]);
    assert_eq!(harness.later(999).join("B", &["t"]), response(2, Some(&[])));
    assert_eq!(harness.status(), (3, 2, "Assigning"));
    assert_eq!(harness.member("B"), (2, "STABLE", vec![]));
    assert_eq!(harness.later(1).beat("A", 2), response(2, Some(&["t-0"])));
    assert_eq!(harness.status(), (3, 3, "Reconciling"));
    assert_eq!(harness.owns("A", 2, &["t-0"]), response(3, None));
    assert_eq!(harness.beat("B", 2), response(3, Some(&["t-1"])));
    assert_eq!(harness.status(), (3, 3, "Stable"));
}

#[test]
fn without_an_interval_every_join_is_assigned_at_once() {
    let mut harness = Harness::new(&[("t", 2)]);
    harness.settings.assignment_interval = protocol::time::Duration::ZERO;
    harness.join("A", &["t"]);
    assert_eq!(harness.join("B", &["t"]), response(3, Some(&[])));
    assert_eq!(harness.status(), (3, 3, "Reconciling"));
}

#[test]
fn a_member_that_leaves_frees_its_partitions_for_the_next_heartbeat() {
    let mut harness = Harness::new(&[("t", 2)]);
    harness.join("A", &["t"]);
    harness.later(2_000).join("B", &["t"]);
    harness.beat("A", 2);
    harness.owns("A", 2, &["t-0"]);
    harness.beat("B", 3);
    assert_eq!(harness.later(2_000).beat("B", -1), response(-1, None));
    assert_eq!(harness.status(), (4, 3, "Assigning"));
    assert_eq!(harness.beat("A", 3), response(4, Some(&["t-0", "t-1"])));
    assert_eq!(harness.status(), (4, 4, "Stable"));
    assert_eq!(harness.beat("A", -1), response(-1, None));
    assert_eq!(harness.status(), (5, 4, "Empty"));
    assert_eq!(harness.later(2_000).join("C", &["t"]), response(6, Some(&["t-0", "t-1"])));
}
