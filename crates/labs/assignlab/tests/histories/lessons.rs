//! The tables of the lessons `range-vs-round-robin`, `sticky-moves-less` and `server-side-assignors`.

use assignlab::{Assignor, UnknownAssignor};

use crate::{held, history, moved, outcome};

const RANGE: &str = "client-range";
const ROUND_ROBIN: &str = "client-roundrobin";
const STICKY: &str = "client-sticky";
const COOPERATIVE: &str = "client-cooperative-sticky";
const UNIFORM: &str = "server-uniform";
const SERVER_RANGE: &str = "server-range";

/// A alone, B joins, C joins, B leaves.
const IN_TURN: &str = "topics=orders:6&members=A&do=join:B,join:C,leave:B";

#[track_caller]
fn check_held(link: &str, cases: &[(&str, &str)]) {
    for (id, expected) in cases {
        assert_eq!(held(history(link).step(), id), *expected, "{id} in {link}");
    }
}

#[track_caller]
fn check_counts(link: &str, cases: &[(&str, &[usize])]) {
    for (id, expected) in cases {
        assert_eq!(outcome(history(link).step(), id).counts(), *expected, "{id} in {link}");
    }
}

#[track_caller]
fn check_moved(link: &str, cases: &[(&str, &str)]) {
    for (id, expected) in cases {
        assert_eq!(moved(history(link).step(), id), *expected, "{id} in {link}");
    }
}

#[test]
fn range_is_contiguous_and_round_robin_alternates() {
    check_held(
        "topics=orders:6&members=c1,c2,c3,c4",
        &[(RANGE, "c1 P0,P1 · c2 P2,P3 · c3 P4 · c4 P5"), (ROUND_ROBIN, "c1 P0,P4 · c2 P1,P5 · c3 P2 · c4 P3")],
    );
    check_held(
        "topics=orders:3,payments:3&members=c1,c2",
        &[(ROUND_ROBIN, "c1 orders-0,orders-2,payments-1 · c2 orders-1,payments-0,payments-2")],
    );
}

#[test]
fn eight_members_share_six_partitions_and_two_are_idle() {
    let eight = history("topics=orders:6&members=c1,c2,c3,c4,c5,c6,c7,c8");
    for id in [RANGE, ROUND_ROBIN] {
        let outcome = outcome(eight.step(), id);
        assert_eq!(outcome.counts(), [1, 1, 1, 1, 1, 1, 0, 0], "{id}");
        assert_eq!((outcome.spread(), outcome.idle()), (Some((0, 1)), 2), "{id}");
    }
}

#[test]
fn range_loads_the_first_member_topic_after_topic() {
    check_counts("topics=a:3,b:3&members=c1,c2", &[(RANGE, &[4, 2]), (ROUND_ROBIN, &[3, 3])]);
    check_counts("topics=a:3,b:3,c:3&members=c1,c2", &[(RANGE, &[6, 3]), (ROUND_ROBIN, &[5, 4])]);
}

#[test]
fn only_range_keeps_topics_copartitioned() {
    let two = history("topics=orders:3,payments:3&members=c1,c2");
    assert_eq!(outcome(two.step(), RANGE).copartition_owners(&two.step().plan), [Some(0), Some(0), Some(1)]);
    assert_eq!(outcome(two.step(), ROUND_ROBIN).copartition_owners(&two.step().plan), [None; 3]);
}

#[test]
fn another_member_moves_more_under_round_robin() {
    check_moved(
        "topics=orders:6&members=A,B&do=join:C",
        &[(RANGE, "P2 P4 P5"), (ROUND_ROBIN, "P2 P3 P4 P5"), (SERVER_RANGE, "P2 P4 P5")],
    );
    check_moved("topics=orders:6&members=A,B,C&do=leave:B", &[(RANGE, "P2 P3"), (ROUND_ROBIN, "P1 P2 P3 P4")]);
    assert_eq!(outcome(history("topics=orders:6&members=A,B&do=join:C").step(), RANGE).moves.len(), 3);
}

#[test]
fn sticky_moves_less() {
    let mut history = history(IN_TURN);
    let counters = [(STICKY, 2, 2), (COOPERATIVE, 2, 2), (RANGE, 3, 2), (ROUND_ROBIN, 4, 4), (UNIFORM, 2, 2)];
    for (id, joins, leaves) in counters {
        let moves = [2, 3].map(|step| outcome(&history.steps()[step], id).moves.len());
        assert_eq!(moves, [joins, leaves], "{id}");
    }
    for (id, last) in [
        (STICKY, "A P0,P1,P3 · C P2,P4,P5"),
        (COOPERATIVE, "A P0,P1,P3 · C P2,P4,P5"),
        (RANGE, "A P0,P1,P2 · C P3,P4,P5"),
        (ROUND_ROBIN, "A P0,P2,P4 · C P1,P3,P5"),
    ] {
        assert_eq!(held(history.step(), id), last, "{id}");
    }
    for id in [STICKY, COOPERATIVE] {
        let steps = history.steps();
        assert_eq!(held(&steps[0], id), "A P0,P1,P2,P3,P4,P5", "{id}");
        assert_eq!(held(&steps[1], id), "A P0,P1,P2 · B P3,P4,P5", "{id}");
        assert_eq!(moved(&steps[2], id), "P2 P5", "{id}");
        let to: Vec<_> = outcome(&steps[3], id).moves.iter().map(|moved| moved.to.join("")).collect();
        assert_eq!((moved(&steps[3], id).as_str(), to.join("")), ("P3 P4", "AC".to_owned()), "{id}");
    }
    history.go(2);
    let sentence = outcome(history.step(), STICKY).sentence(&history.step().plan);
    assert_eq!(sentence, "P2 and P5 move to C. 4 partitions stay.");
}

#[test]
fn sticky_revokes_everything_and_cooperative_sticky_only_what_moves() {
    let history = history(IN_TURN);
    let joined = &history.steps()[2];
    let figures = |id| (outcome(joined, id).revoked, outcome(joined, id).rounds, outcome(joined, id).freed.len());
    assert_eq!(figures(STICKY), (6, 1, 0));
    assert_eq!(figures(RANGE), (6, 1, 0));
    assert_eq!(figures(COOPERATIVE), (2, 2, 2));
    assert_eq!(figures(UNIFORM), (2, 1, 0));
    assert_eq!(outcome(&history.steps()[3], COOPERATIVE).rounds, 1, "what B had is free already");
}

#[test]
fn server_side_assignors_balance_counts() {
    let joined = history("topics=orders:6&members=A&do=join:B,join:C");
    assert_eq!(outcome(joined.step(), UNIFORM).counts(), [2, 2, 2]);
    assert_eq!(moved(joined.step(), UNIFORM), "P2 P5");
    assert_eq!(held(joined.step(), UNIFORM).rsplit(" · ").next(), Some("C P2,P5"));
    assert_eq!(moved(joined.step(), SERVER_RANGE), "P2 P4 P5");
    check_counts("topics=orders:5&members=A,B", &[(UNIFORM, &[2, 3]), (SERVER_RANGE, &[3, 2])]);
}

#[test]
fn uniform_of_4_0_0_assigns_the_remainder_to_the_first_new_members() {
    let first = |link, counts| check_counts(link, &[("server-uniform-4.0.0", counts)]);
    first("topics=orders:5&members=A,B", &[3, 2]);
    first("topics=orders:8&members=A,B,C", &[3, 3, 2]);
    first("topics=orders:6&members=A,B,C", &[2, 2, 2]);
    first("topics=orders:5&members=A,B&do=leave:A,join:C", &[3, 2]);
}

#[test]
fn server_side_assignors_ignore_racks() {
    let racks = "topics=orders:6:a.b.c&members=A::c,B::a,C::b";
    let none = "topics=orders:6&members=A,B,C";
    for id in [UNIFORM, SERVER_RANGE, "share-simple"] {
        assert_eq!(held(history(racks).step(), id), held(history(none).step(), id), "{id}");
    }
    check_held(racks, &[(RANGE, "A P2,P5 · B P0,P3 · C P1,P4")]);
}

#[test]
fn an_unknown_assignor_is_refused_in_kafkas_words() {
    let error = |id| Assignor::from_id(id).map_err(|error: UnknownAssignor| error.to_string());
    assert_eq!(
        error("server-X"),
        Err("ServerAssignor X is not supported. Supported assignors: uniform, range.".to_owned())
    );
    assert_eq!(error("rack"), Err("There is no assignor \"rack\".".to_owned()));
    assert_eq!(error("uniform"), Ok(Assignor::ALL[4]));
    assert_eq!(error("range"), Ok(Assignor::ALL[0]));
}

#[test]
fn static_members_come_first_and_by_instance_id() {
    check_held(
        "topics=orders:3&members=a,b:i2,c:i1",
        &[(RANGE, "a P2 · b P1 · c P0"), (SERVER_RANGE, "a P2 · b P1 · c P0")],
    );
}
