//! Static members leave temporarily, rejoin, and are fenced.

use protocol::error::KafkaError;
use protocol::message::{ConsumerGroupHeartbeat, MemberHeartbeat};

use super::harness::{Harness, heartbeat, joining, response};

fn join(harness: &mut Harness, member: &str, instance: &str) -> Result<MemberHeartbeat, KafkaError> {
    let request = ConsumerGroupHeartbeat { instance: Some(instance.into()), ..joining(member, &["t"]) };
    harness.send(&request)
}

fn beat(harness: &mut Harness, member: &str, epoch: i32, instance: &str) -> Result<MemberHeartbeat, KafkaError> {
    harness.send(&ConsumerGroupHeartbeat { instance: Some(instance.into()), ..heartbeat(member, epoch) })
}

fn summary(response: Result<MemberHeartbeat, KafkaError>) -> (i32, Option<Vec<String>>) {
    let response = response.expect("it is a member");
    (response.epoch, response.assignment.map(|assignment| super::harness::texts(&assignment)))
}

fn refusal(response: Result<MemberHeartbeat, KafkaError>) -> (String, String) {
    let error = response.expect_err("it is refused");
    (error.error, error.message)
}

#[test]
fn a_static_member_comes_back_to_what_it_had() {
    let mut harness = Harness::new(&[("t", 2)]);
    assert_eq!(summary(join(&mut harness, "A", "one")), response(2, Some(&["t-0", "t-1"])));
    harness.later(2_000);
    assert_eq!(summary(beat(&mut harness, "A", -2, "one")), response(-2, None));
    assert_eq!(harness.member("A"), (-2, "STABLE", vec!["t-0".to_string(), "t-1".to_string()]));
    assert_eq!(harness.status(), (2, 2, "Reconciling"));
    assert_eq!(summary(join(&mut harness, "A2", "one")), response(2, Some(&["t-0", "t-1"])));
    assert_eq!((harness.status(), harness.group().size()), ((2, 2, "Stable"), 1));
}

#[test]
fn a_member_that_went_is_removed_when_its_session_ends() {
    let mut harness = Harness::new(&[("t", 2)]);
    summary(join(&mut harness, "A", "one"));
    let due = harness.group().next_due();
    harness.later(20_000);
    summary(beat(&mut harness, "A", -2, "one"));
    assert_eq!(harness.group().next_due(), due, "its session counts from the last regular heartbeat");
    harness.later(25_000).expire();
    assert_eq!(harness.status(), (3, 2, "Empty"));
    assert_eq!(summary(join(&mut harness, "A2", "one")), response(4, Some(&["t-0", "t-1"])));
}

#[test]
fn an_instance_that_runs_is_not_replaced() {
    let mut harness = Harness::new(&[("t", 2)]);
    summary(join(&mut harness, "A", "one"));
    let text = "Static member A2 with instance id one cannot join the group because the instance id is owned by A \
                member.";
    let expected = ("UNRELEASED_INSTANCE_ID".to_string(), text.to_string());
    assert_eq!(refusal(join(&mut harness, "A2", "one")), expected);
    let expected = "Static member A2 with instance id one was fenced by member A.";
    let expected = ("FENCED_INSTANCE_ID".to_string(), expected.to_string());
    assert_eq!(refusal(beat(&mut harness, "A2", 2, "one")), expected);
    assert_eq!(refusal(beat(&mut harness, "A2", -1, "one")), expected);
    let expected = ("UNKNOWN_MEMBER_ID".to_string(), "Instance id two is unknown.".to_string());
    assert_eq!(refusal(beat(&mut harness, "A", 2, "two")), expected);
    assert_eq!(refusal(beat(&mut harness, "A", -2, "two")), expected);
    assert_eq!(summary(beat(&mut harness, "A", 2, "one")), response(2, None));
}

#[test]
fn a_static_member_that_leaves_for_good_is_gone_at_once() {
    let mut harness = Harness::new(&[("t", 2)]);
    summary(join(&mut harness, "A", "one"));
    summary(beat(&mut harness, "A", -1, "one"));
    assert_eq!((harness.status(), harness.group().size()), ((3, 2, "Empty"), 0));
}

#[test]
fn another_subscription_of_the_member_that_comes_back_makes_an_epoch() {
    let mut harness = Harness::new(&[("t", 2), ("u", 1)]);
    summary(join(&mut harness, "A", "one"));
    harness.later(2_000);
    summary(beat(&mut harness, "A", -2, "one"));
    let request = ConsumerGroupHeartbeat { instance: Some("one".into()), ..joining("A2", &["u"]) };
    assert_eq!(summary(harness.send(&request)), response(3, Some(&["u-0"])));
}
