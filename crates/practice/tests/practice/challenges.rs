//! Each challenge fails untouched and with tempting wrong fixes, and passes with its solution and with other real fixes.

use engine::{Scenario, Time};
use player::Player;
use practice::Attempt;

use crate::{item, show};

fn terminal() -> Player {
    Player::new(vec![(Scenario::empty(1), Vec::new())]).expect("an empty scenario is valid")
}

/// `+` for each check that passes and `-` for each that fails.
fn marks(attempt: &Attempt) -> String {
    attempt.findings().iter().map(|finding| if finding.passes { '+' } else { '-' }).collect()
}

/// `cases` are moves separated by spaces, and the marks that they earn.
#[track_caller]
fn check(id: &str, untouched: &str, cases: &[(&str, &str)]) {
    let start = Attempt::new(item(id)).expect(id);
    let (solution, solved) = (start.challenge().moves.join(" "), "+".repeat(untouched.len()));
    assert!(untouched.contains('-') && cases.iter().any(|case| case.1.contains('-')), "{id} needs a wrong fix");
    let mut wrong = Vec::new();
    for (moves, expected) in [("", untouched), (&solution, &solved)].iter().chain(cases) {
        let mut attempt = start.clone();
        let applied = attempt.apply(&moves.split_whitespace().collect::<Vec<_>>(), &mut terminal());
        if applied.is_err() || marks(&attempt) != *expected {
            let found: Vec<_> = attempt.findings().iter().map(|finding| &finding.found).collect();
            wrong.push(format!("{id} after \"{moves}\" is {}, not {expected}: {applied:?} {found:?}", marks(&attempt)));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    for test in (0..start.challenge().tests.len()).map(Some).chain([None]) {
        let mut attempt = start.clone();
        attempt.watch(test);
        assert_eq!(show(&attempt.playback().expect(id)).1.is_playing(), test.is_some());
    }
}

#[test]
fn c1_the_second_group_decides_the_count() {
    check("C1", "--+", &[("partitions=36", "+-+"), ("partitions=200", "++-"), ("partitions=60", "+++")]);
}

#[test]
fn c2_racks_need_a_reassignment() {
    check("C2", "----", &[("a=a b=b c=c", "----"), ("a=x b=y c=z reassign", "++++")]);
}

#[test]
fn c3_every_config_is_needed() {
    let cases = [
        ("replicas=3 acks=1 min=2 unclean=false", "-+--"),
        ("replicas=3 acks=all min=1 unclean=false", "++-+"),
        ("replicas=3 acks=all min=2 unclean=true", "+++-"),
        ("replicas=3 acks=all min=3 unclean=false", "+-++"),
        ("replicas=2 acks=all min=2 unclean=false", "+-++"),
    ];
    check("C3", "-+--", &cases);
}

#[test]
fn c4_segments_have_to_roll() {
    let cases = [
        ("topic=logins value=43200000 alter", "+-"),
        ("topic=logins value=60000 alter", "+-"),
        ("config=segment.ms value=3600000 alter", "+-"),
        ("topic=logins config=segment.ms value=3600000 alter", "++"),
    ];
    check("C4", "+-", &cases);
}

#[test]
fn c5_only_a_migration_in_the_right_order_is_safe() {
    let cases = [
        ("grow", "+-+-"),
        ("acl=events create copy producer consumer", "++-+"),
        ("create copy producer", "++--"),
        ("acl=events.v2 create copy consumer producer", "+++-"),
    ];
    check("C5", "-++-", &cases);
}

#[test]
fn c6_the_throttle_has_to_fit_and_to_go() {
    let cases = [
        ("execute wait verify", "+-+"),
        ("throttle=50 execute verify wait wait wait", "++-"),
        ("throttle=48 execute wait wait wait verify", "+++"),
    ];
    check("C6", "--+", &cases);
}

#[test]
fn c7_follower_fetching_needs_both_sides() {
    let selector = "selector=org.apache.kafka.common.replica.RackAwareReplicaSelector";
    check("C7", "-+", &[("rack=zone-c", "-+"), (selector, "-+"), (&format!("{selector} rack=zone-a"), "-+")]);
}

#[test]
fn c8_each_fault_has_its_own_fix() {
    let cases = [
        ("transactions=on partitioner=fnv1a_random clean", "+----"),
        ("id=shard partitioner=murmur2 block=1000 intake=slowed", "--+-+"),
        ("block=5000", "-----"),
        ("intake=slowed", "-----"),
    ];
    check("C8", "-----", &cases);
}

#[test]
fn c9_a_short_timeout_needs_a_retry() {
    let cases = [
        ("block=2000", "+-+"),
        ("handler=retry", "-++"),
        ("memory=33554432", "++-"),
        ("block=500 handler=retry memory=2097152", "+++"),
    ];
    check("C9", "-++", &cases);
}

#[test]
fn c10_a_timeout_does_not_replace_fencing() {
    let cases = [
        ("new=fares-x7k2", "--+"),
        ("isolation=read_committed timeout=10000", "+-+"),
        ("isolation=read_committed new=fares-x7k2", "+++"),
    ];
    check("C10", "--+", &cases);
}

#[test]
fn a_fix_typed_in_the_terminal_counts_even_while_a_test_is_shown() {
    let mut attempt = Attempt::new(item("C4")).expect("it is valid");
    attempt.watch(Some(1));
    let (mut runner, mut player) = show(&attempt.playback().expect("it is valid"));
    player.seek(Time::from_millis(70 * 3_600_000));
    player.run_console(
        "kafka-configs.sh --bootstrap-server b:9092 --alter --topic logins --add-config segment.ms=3600000",
    );
    attempt.adopt(&player).expect("the run is short");
    assert_eq!((marks(&attempt).as_str(), attempt.watched()), ("++", None));
    attempt.playback().and_then(|playback| playback.replace(&mut runner, &mut player)).expect("it is valid");
    assert_eq!((player.terminal.transcript().len(), player.timeline(0).commands().len()), (1, 0));
}

#[test]
fn a_refused_change_leaves_the_attempt_as_it_was() {
    for (id, refused, reason) in [
        ("C9", "block=soon", "Type a whole number from 100 to 600000."),
        ("C3", "acks=2", "Choose one of the listed values."),
        ("C5", "create", "already exists"),
        ("C5", "grow", "TopicAuthorizationException"),
    ] {
        let mut attempt = Attempt::new(item(id)).expect(id);
        attempt.apply(&attempt.challenge().moves.clone(), &mut terminal()).expect(id);
        let values = attempt.values().clone();
        let error = attempt.apply(&[refused], &mut terminal()).expect_err(refused);
        assert!(error.to_string().contains(reason), "{error}");
        assert!(attempt.is_solved() && *attempt.values() == values);
    }
}
