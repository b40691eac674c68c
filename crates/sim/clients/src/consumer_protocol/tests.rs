//! Tests the consumer protocol's state machine with scripted responses.
//!
//! The worked example of a second member that joins, then everything that can go wrong. No broker is involved.

use std::collections::BTreeMap;

use protocol::message::group::MemberHeartbeat;
use protocol::spec::ConsumerSpec;

use super::*;
use crate::consumer::plan::ConsumerPlan;

/// A member and a log of its steps.
struct Fixture {
    member: Member,
    now: Time,
    requests: u64,
    /// Heartbeats that were sent.
    sent: Vec<ConsumerGroupHeartbeat>,
    /// Callbacks that wait for the application.
    calls: VecDeque<(Callback, Vec<TopicPartition>)>,
    /// All other steps, as text.
    reported: Vec<String>,
    knows: bool,
}

fn partitions(numbers: &[u32]) -> Vec<TopicPartition> {
    numbers.iter().map(|partition| TopicPartition { topic: "t".into(), partition: *partition }).collect()
}

fn fixture(configs: &[(&str, &str)]) -> Fixture {
    let mut all = BTreeMap::from([("group.id".to_string(), "g".to_string())]);
    all.insert("group.protocol".to_string(), "consumer".to_string());
    all.insert("enable.auto.commit".to_string(), "false".to_string());
    all.extend(configs.iter().map(|(name, value)| (name.to_string(), value.to_string())));
    let spec = ConsumerSpec {
        name: "A".into(),
        subscribe: vec!["t".into()],
        member_id: Some("id-a".into()),
        configs: all,
        ..ConsumerSpec::default()
    };
    let plan = ConsumerPlan::new(&spec, "consumer", 1).unwrap();
    let mut member = plan.member(0);
    member.subscribe(vec!["t".into()], None);
    let (sent, calls, reported) = (Vec::new(), VecDeque::new(), Vec::new());
    Fixture { member, now: Time::ZERO, requests: 0, sent, calls, reported, knows: true }
}

impl Fixture {
    fn at(&mut self, millis: u64) -> &mut Fixture {
        self.now = Time::from_millis(millis);
        self
    }

    fn work(&mut self) {
        for step in self.member.take_steps() {
            match step {
                Step::Heartbeat(heartbeat) => {
                    self.requests += 1;
                    self.member.heartbeat_sent(self.requests);
                    self.sent.push(*heartbeat);
                }
                Step::Call(callback, partitions, _) => self.calls.push_back((callback, partitions)),
                Step::State(_, state) => self.reported.push(format!("{state:?}")),
                other => self.reported.push(format!("{other:?}")),
            }
        }
    }

    fn poll(&mut self) -> &mut Fixture {
        let knows = self.knows;
        self.member.poll(self.now, &|_| knows);
        self.background()
    }

    fn background(&mut self) -> &mut Fixture {
        let knows = self.knows;
        self.member.background(self.now, true, &|_| knows);
        self.work();
        self
    }

    fn respond(&mut self, epoch: i32, assignment: Option<&[u32]>) -> &mut Fixture {
        let response = MemberHeartbeat {
            member: "id-a".into(),
            epoch,
            interval: Duration::from_secs(5),
            assignment: assignment.map(partitions),
        };
        self.member.handle_response(self.requests, &Ok(response), self.now);
        self.background()
    }

    fn refuse(&mut self, error: &str) -> &mut Fixture {
        self.member.handle_response(self.requests, &Err(KafkaError::new(error, "Exception", "text")), self.now);
        self.background()
    }

    /// Runs the next callback and asserts that it is this one.
    fn callback(&mut self, callback: Callback, numbers: &[u32]) -> &mut Fixture {
        assert_eq!(self.calls.pop_front(), Some((callback, partitions(numbers))));
        self.member.returned();
        self.background()
    }

    /// The epoch and owned partitions of each heartbeat since the last call.
    fn heartbeats(&mut self) -> Vec<(i32, Option<Vec<u32>>)> {
        let owned = |heartbeat: &ConsumerGroupHeartbeat| {
            heartbeat.owned.as_ref().map(|owned| owned.iter().map(|own| own.partition).collect())
        };
        self.sent.drain(..).map(|heartbeat| (heartbeat.epoch, owned(&heartbeat))).collect()
    }

    fn joined(configs: &[(&str, &str)], numbers: &[u32]) -> Fixture {
        let mut fixture = fixture(configs);
        fixture.poll().respond(2, Some(numbers)).callback(Callback::Assigned, numbers).respond(2, None);
        assert_eq!(fixture.member.state(), ClientMemberState::Stable);
        fixture.heartbeats();
        fixture.reported.clear();
        fixture
    }
}

#[test]
fn later_heartbeats_carry_only_changed_fields() {
    let mut fixture = fixture(&[("group.remote.assignor", "range"), ("client.rack", "r1"), ("group.instance.id", "i")]);
    fixture.poll();
    let first = fixture.sent.pop().unwrap();
    assert_eq!((first.epoch, &*first.member, first.instance.as_deref()), (0, "id-a", Some("i")));
    assert_eq!((first.rack.as_deref(), first.assignor.as_deref()), (Some("r1"), Some("range")));
    assert_eq!(first.rebalance_timeout, Some(Duration::from_secs(300)));
    assert_eq!((first.topics, first.pattern, first.owned), (Some(vec!["t".into()]), None, Some(vec![])));
    fixture.at(10).respond(2, Some(&[0])).callback(Callback::Assigned, &[0]);
    let acknowledgement = fixture.sent.pop().unwrap();
    assert_eq!((acknowledgement.epoch, acknowledgement.owned), (2, Some(partitions(&[0]))));
    assert_eq!((acknowledgement.rack, acknowledgement.assignor, acknowledgement.topics), (None, None, None));
    assert_eq!((acknowledgement.instance.as_deref(), acknowledgement.rebalance_timeout), (Some("i"), None));
    fixture.at(20).respond(2, None);
    assert_eq!(fixture.member.next_due(fixture.now), Some(Time::from_millis(5_010)), "from the acknowledgement on");
    fixture.at(5_010).background();
    assert_eq!(fixture.heartbeats(), [(2, None)]);
    fixture.respond(2, None).member.subscribe(vec!["t".into(), "u".into()], None);
    fixture.at(6_000).poll();
    assert_eq!(fixture.heartbeats(), [], "a new subscription waits for the next heartbeat");
    fixture.at(10_010).background();
    assert_eq!(fixture.sent.pop().unwrap().topics, Some(vec!["t".into(), "u".into()]));
}

#[test]
fn the_worked_example_of_a_second_member() {
    // A owns both partitions, and the coordinator revokes p1.
    let mut a = Fixture::joined(&[], &[0, 1]);
    a.at(5_000).background().respond(2, Some(&[0]));
    assert_eq!(a.heartbeats(), [(2, None)]);
    assert_eq!(a.reported, ["Reconciling"], "a revocation waits for a poll, even without auto-commit");
    a.poll();
    assert_eq!(a.reported, ["Reconciling", &format!("{:?}", Step::Hold(partitions(&[1])))]);
    a.callback(Callback::Revoked, &[1]).callback(Callback::Assigned, &[]);
    assert_eq!(a.heartbeats(), [(2, Some(vec![0]))], "acknowledged at once");
    a.respond(3, None);
    assert_eq!((a.member.state(), a.member.generation()), (ClientMemberState::Stable, 3));
    // B joins and gets nothing at first.
    let mut b = fixture(&[]);
    b.poll().respond(3, Some(&[])).callback(Callback::Assigned, &[]).respond(3, None);
    assert_eq!(b.heartbeats(), [(0, Some(vec![])), (3, Some(vec![]))]);
    b.at(5_000).background().respond(3, Some(&[1])).callback(Callback::Assigned, &[1]).respond(3, None);
    assert_eq!(b.heartbeats(), [(3, None), (3, Some(vec![1]))]);
    assert_eq!(b.member.state(), ClientMemberState::Stable);
}

#[test]
fn heartbeats_go_on_while_a_callback_runs() {
    let mut fixture = Fixture::joined(&[], &[0, 1]);
    fixture.at(5_000).background().respond(2, Some(&[0])).poll();
    fixture.at(10_000).background().respond(2, None);
    fixture.at(15_000).background().respond(2, None);
    assert_eq!(fixture.heartbeats(), [(2, None), (2, None), (2, None)]);
    fixture.at(16_000).callback(Callback::Revoked, &[1]).callback(Callback::Assigned, &[]);
    assert_eq!(fixture.heartbeats(), [(2, Some(vec![0]))]);
}

#[test]
fn an_assignment_that_comes_during_a_reconciliation_waits_for_its_end() {
    let mut fixture = Fixture::joined(&[], &[0, 1, 2]);
    fixture.at(5_000).background().respond(2, Some(&[0, 1])).poll();
    fixture.at(10_000).background().respond(2, Some(&[0]));
    fixture.callback(Callback::Revoked, &[2]).callback(Callback::Assigned, &[]);
    assert_eq!(fixture.heartbeats(), [(2, None), (2, None), (2, Some(vec![0, 1]))]);
    fixture.respond(2, None).poll().callback(Callback::Revoked, &[1]).callback(Callback::Assigned, &[]);
    assert_eq!(fixture.heartbeats(), [(2, Some(vec![0]))]);
}

#[test]
fn positions_are_committed_in_a_poll_before_anything_is_revoked() {
    let mut fixture = Fixture::joined_with_commits(&[0, 1]);
    fixture.at(5_000).background().respond(2, Some(&[0]));
    assert_eq!(fixture.reported, ["Reconciling"], "the application does not poll");
    fixture.reported.clear();
    fixture.at(6_000).poll();
    let commit = format!("{:?}", Step::Commit(Duration::from_secs(300)));
    assert_eq!(fixture.reported, [format!("{:?}", Step::Hold(partitions(&[1]))), commit]);
    assert!(fixture.calls.is_empty(), "the commit comes first");
    fixture.member.committed();
    fixture.background().callback(Callback::Revoked, &[1]);
}

impl Fixture {
    fn joined_with_commits(numbers: &[u32]) -> Fixture {
        let mut fixture = fixture(&[("enable.auto.commit", "true")]);
        fixture.poll().respond(2, Some(numbers)).poll();
        fixture.member.committed();
        fixture.background().callback(Callback::Assigned, numbers).respond(2, None);
        fixture.reported.clear();
        fixture
    }
}

#[test]
fn a_fenced_member_loses_everything_and_joins_again() {
    for error in ["FENCED_MEMBER_EPOCH", "UNKNOWN_MEMBER_ID"] {
        let mut fixture = Fixture::joined(&[], &[0, 1]);
        fixture.at(5_000).background().refuse(error);
        assert_eq!((fixture.member.state(), fixture.member.epoch()), (ClientMemberState::Fenced, None));
        assert_eq!(fixture.heartbeats().len(), 1, "nothing is sent before the callback has returned");
        fixture.callback(Callback::Lost, &[0, 1]);
        assert_eq!(fixture.heartbeats(), [(0, Some(vec![]))]);
        fixture.respond(4, Some(&[0])).callback(Callback::Assigned, &[0]);
        assert_eq!(fixture.member.state(), ClientMemberState::Stable);
    }
}

#[test]
fn a_member_that_is_fenced_in_a_callback_does_not_go_on_with_it() {
    let mut fixture = Fixture::joined(&[], &[0, 1]);
    fixture.at(5_000).background().respond(2, Some(&[0])).poll();
    fixture.at(10_000).background().refuse("UNKNOWN_MEMBER_ID");
    fixture.heartbeats();
    fixture.callback(Callback::Revoked, &[1]).callback(Callback::Lost, &[0, 1]);
    assert_eq!(fixture.heartbeats(), [(0, Some(vec![]))]);
    assert!(fixture.calls.is_empty());
}

#[test]
fn an_application_that_does_not_poll_is_out_with_the_first_heartbeat_after_the_limit() {
    let mut fixture = Fixture::joined(&[("max.poll.interval.ms", "6000")], &[0]);
    fixture.at(1_000).member.poll_ended(Time::from_millis(1_000));
    fixture.at(5_000).background().respond(2, None);
    fixture.at(8_000).background();
    assert_eq!(fixture.heartbeats(), [(2, None), (-1, Some(vec![]))]);
    assert_eq!(fixture.member.state(), ClientMemberState::Stale);
    fixture.at(13_000).background();
    assert_eq!(fixture.heartbeats(), [], "it stays out until the application polls");
    fixture.at(20_000).poll().callback(Callback::Lost, &[0]);
    assert_eq!(fixture.heartbeats(), [(0, Some(vec![]))]);
}

#[test]
fn a_fatal_error_is_thrown() {
    let mut fixture = Fixture::joined(&[], &[0]);
    fixture.at(5_000).background().refuse("FENCED_INSTANCE_ID").callback(Callback::Lost, &[0]);
    let thrown = Step::Throw(KafkaError::new("FENCED_INSTANCE_ID", "Exception", "text"));
    assert_eq!(fixture.reported, ["Fatal", &format!("{thrown:?}"), "Release"]);
    fixture.heartbeats();
    fixture.at(60_000).poll();
    assert_eq!(fixture.heartbeats(), []);
}

#[test]
fn other_errors_are_tried_again() {
    let mut fixture = Fixture::joined(&[], &[0]);
    fixture.at(5_000).background().refuse("NOT_COORDINATOR");
    assert_eq!(fixture.reported, ["LoseCoordinator"]);
    let again = fixture.sent.pop().unwrap();
    assert_eq!((again.epoch, again.owned, again.topics), (2, Some(partitions(&[0])), Some(vec!["t".into()])));
    fixture.heartbeats();
    fixture.refuse("COORDINATOR_LOAD_IN_PROGRESS");
    assert_eq!(fixture.heartbeats(), []);
    let due = fixture.member.next_due(fixture.now).unwrap();
    assert!((5_080..=5_120).contains(&due.millis()), "{due}");
}

#[test]
fn unsubscribing_revokes_and_leaves() {
    let mut fixture = Fixture::joined(&[], &[0, 1]);
    fixture.member.unsubscribe();
    fixture.background();
    assert_eq!(fixture.heartbeats(), []);
    fixture.callback(Callback::Revoked, &[0, 1]);
    assert_eq!(fixture.heartbeats(), [(-1, Some(vec![]))]);
    assert!(!fixture.reported.contains(&"Left".to_string()));
    fixture.respond(-1, None);
    assert_eq!(fixture.reported.last().map(String::as_str), Some("Left"));
    assert_eq!((fixture.member.state(), fixture.member.generation()), (ClientMemberState::Unsubscribed, -1));
    fixture.member.subscribe(vec!["t".into()], None);
    fixture.poll();
    assert_eq!(fixture.heartbeats(), [(0, Some(vec![]))], "the same member joins again");
}

#[test]
fn a_static_member_leaves_for_a_while_unless_it_is_told_to_leave() {
    let check = |configs: &[(&str, &str)], operation: Membership, epoch: i32| {
        let mut fixture = Fixture::joined(configs, &[0]);
        fixture.member.close(operation);
        fixture.background();
        assert_eq!(fixture.heartbeats(), [(epoch, Some(vec![]))], "{operation:?}");
        fixture.respond(epoch, None);
        assert_eq!(fixture.reported.last().map(String::as_str), Some("Left"));
    };
    let fixed = [("group.instance.id", "i")];
    check(&fixed, Membership::Default, -2);
    check(&fixed, Membership::RemainInGroup, -2);
    check(&fixed, Membership::LeaveGroup, -1);
    check(&[], Membership::Default, -1);
    check(&[], Membership::RemainInGroup, -1);
}

#[test]
fn without_a_coordinator_it_leaves_without_a_heartbeat() {
    let mut fixture = Fixture::joined(&[], &[0]);
    fixture.member.close(Membership::Default);
    fixture.member.background(fixture.now, false, &|_| true);
    fixture.work();
    assert_eq!(fixture.heartbeats(), []);
    assert_eq!(fixture.reported.last().map(String::as_str), Some("Left"));
}

#[test]
fn topics_that_the_client_does_not_know_wait_for_its_metadata() {
    let mut fixture = Fixture::joined(&[], &[]);
    fixture.knows = false;
    fixture.at(5_000).background().respond(3, Some(&[0]));
    assert_eq!(fixture.reported, ["Reconciling", "RefreshMetadata", "Acknowledging", "Reconciling"]);
    assert_eq!(fixture.heartbeats(), [(2, None), (3, Some(vec![]))]);
    fixture.respond(3, None);
    assert_eq!(fixture.heartbeats(), []);
    fixture.knows = true;
    fixture.background().callback(Callback::Assigned, &[0]);
    assert_eq!(fixture.heartbeats(), [(3, Some(vec![0]))]);
}

#[test]
fn a_broker_side_pattern_is_sent_and_cleared() {
    let mut fixture = fixture(&[]);
    fixture.member.subscribe(Vec::new(), Some("t.*".into()));
    fixture.poll();
    assert_eq!(fixture.sent.pop().unwrap().pattern.as_deref(), Some("t.*"));
    fixture.respond(2, Some(&[])).callback(Callback::Assigned, &[]).respond(2, None);
    fixture.member.subscribe(vec!["t".into()], None);
    fixture.at(5_000).background();
    let changed = fixture.sent.pop().unwrap();
    assert_eq!((changed.pattern.as_deref(), changed.topics), (Some(""), Some(vec!["t".into()])));
}

#[test]
fn an_invalid_pattern_is_reported_with_the_client_message() {
    let mut fixture = fixture(&[]);
    fixture.poll().refuse("INVALID_REGULAR_EXPRESSION");
    let text = "Invalid RE2J SubscriptionPattern provided in the call to subscribe. text";
    assert!(fixture.reported.iter().any(|reported| reported.contains(text)), "{:?}", fixture.reported);
}

#[test]
fn member_ids_of_consumers_of_one_name_differ() {
    let spec = ConsumerSpec { name: "A".into(), assign: vec!["t".into()], ..ConsumerSpec::default() };
    let plan = ConsumerPlan::new(&spec, "consumer", 1).unwrap();
    let (first, second) = (plan.member(0), plan.member(1));
    assert_eq!((first.id().len(), second.id().len()), (22, 22));
    assert_ne!(first.id(), second.id());
}
