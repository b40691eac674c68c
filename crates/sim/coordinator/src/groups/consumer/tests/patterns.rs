//! Members that subscribe by a pattern.

use protocol::message::ConsumerGroupHeartbeat;

use super::harness::{Harness, joining, response, texts};

fn subscribing(member: &str, pattern: &str) -> ConsumerGroupHeartbeat {
    ConsumerGroupHeartbeat { topics: None, pattern: Some(pattern.into()), ..joining(member, &[]) }
}

fn join(harness: &mut Harness, member: &str, pattern: &str) -> (i32, Option<Vec<String>>) {
    let response = harness.send(&subscribing(member, pattern)).expect("it joins");
    (response.epoch, response.assignment.map(|assignment| texts(&assignment)))
}

#[test]
fn a_new_pattern_is_resolved_after_the_response() {
    let mut harness = Harness::new(&[("orders", 2), ("other", 1)]);
    assert_eq!(join(&mut harness, "A", "ord.*"), response(1, Some(&[])));
    assert_eq!(harness.status(), (2, 1, "Assigning"));
    // The member gets the matching topics with its next heartbeat, however early that is.
    assert_eq!(harness.beat("A", 1), response(2, Some(&["orders-0", "orders-1"])));

    // The pattern is known by now.
    assert_eq!(join(harness.later(2_000), "B", "ord.*"), response(3, Some(&[])));
    assert_eq!(harness.status(), (3, 3, "Reconciling"));
}

#[test]
fn patterns_are_looked_at_again_ten_seconds_later_at_the_earliest() {
    let mut harness = Harness::new(&[("orders", 1)]);
    join(&mut harness, "A", "o.*");
    harness.beat("A", 1);
    harness.topic("offers", 1);
    harness.later(10_000).beat("A", 2);
    assert_eq!(harness.status(), (2, 2, "Stable"), "ten seconds have not passed");
    harness.later(1).beat("A", 2);
    assert_eq!(harness.status(), (3, 2, "Assigning"));
    assert_eq!(harness.later(1).beat("A", 2), response(3, Some(&["offers-0", "orders-0"])));

    // A new pattern waits for the same interval, and its member has no partitions until then.
    assert_eq!(join(harness.later(5_000), "B", "offers"), response(3, Some(&[])));
    assert_eq!(harness.status(), (3, 3, "Stable"));
    harness.later(6_000).beat("A", 3);
    assert_eq!(harness.status(), (4, 3, "Assigning"));
}

#[test]
fn a_pattern_that_is_none_is_refused() {
    let mut harness = Harness::new(&[("rxa", 3)]);
    let refusal = harness.send(&subscribing("A", "rx(a")).expect_err("it is none");
    let text = "SubscribedTopicRegex `rx(a` is not a valid regular expression: missing closing ).";
    assert_eq!((refusal.error.as_str(), refusal.message.as_str()), ("INVALID_REGULAR_EXPRESSION", text));
    assert!(harness.slot.is_none());
}

#[test]
fn who_takes_its_pattern_back_has_nothing() {
    let mut harness = Harness::new(&[("orders", 1)]);
    join(&mut harness, "A", "o.*");
    harness.beat("A", 1);
    let request = ConsumerGroupHeartbeat { pattern: Some("".into()), ..super::harness::heartbeat("A", 2) };
    let reply = harness.later(2_000).send(&request).expect("it is a member");
    assert_eq!((reply.epoch, reply.assignment.map(|own| own.len())), (2, Some(0)));
    assert_eq!(harness.owns("A", 2, &[]), response(3, None));
    assert!(!harness.group().is_subscribed_to("orders"));
}
