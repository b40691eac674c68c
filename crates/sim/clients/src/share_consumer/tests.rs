//! Tests a share consumer against a mock coordinator and mock leaders.

use std::rc::Rc;

use protocol::event::EventKind;
use protocol::ids::TopicPartition;
use protocol::message::{MemberHeartbeat, Payload, ShareFetched};
use protocol::scenario::Scenario;
use protocol::share::{AcknowledgeType, DeliveredRecord, ShareEvent};
use protocol::time::Duration;
use runtime::outbox::Outbox;
use runtime::queue::Timer;

use super::{ShareCall, ShareConsumer};
use crate::harness::{Client, Harness, Received, Reply, image};
use crate::share_consumer::plan::ShareConsumerPlan;

struct Member(ShareConsumer);

impl Client for Member {
    fn wake(&mut self, timer: Timer, outbox: &mut Outbox) {
        self.0.wake(timer, outbox);
    }

    fn receive(&mut self, response: &Payload, outbox: &mut Outbox) {
        self.0.receive(response, outbox);
    }

    fn refused(&mut self, broker: u32, outbox: &mut Outbox) {
        self.0.broker_disconnected(broker, outbox);
    }
}

fn partition() -> TopicPartition {
    TopicPartition { topic: "t".into(), partition: 0 }
}

/// A manual member of a group; broker 1 coordinates and leads.
fn member(mode: &str) -> Harness<Member> {
    started(mode, "is_manual = true")
}

/// A member with an extra line in its scenario entry.
fn started(mode: &str, line: &str) -> Harness<Member> {
    let text = format!(
        "name = \"s\"\n[[share_consumer]]\nname = \"c\"\nsubscribe = [\"t\"]\n{line}\n\
         configs = {{ \"group.id\" = \"g\", \"share.acknowledgement.mode\" = \"{mode}\" }}\n"
    );
    let scenario: Scenario = inputs::scenario_from_toml(&text).unwrap();
    let plan = Rc::new(ShareConsumerPlan::new(&scenario.share_consumers[0], "consumer", scenario.seed).unwrap());
    let mut harness = Harness::new(Member(ShareConsumer::new(0, plan, &crate::harness::bootstrap())));
    harness.act(|member, outbox| member.0.wake(Timer::Start, outbox));
    harness
}

/// Mock brokers with their records, and a log of the requests other than Metadata.
#[derive(Default)]
struct Brokers {
    /// The offsets that each fetch finds; the last one finds nothing and waits.
    fetches: Vec<Vec<u64>>,
    received: Vec<String>,
}

impl Brokers {
    fn reply(&mut self, received: &Received) -> Reply {
        let request = received.request;
        let ack = |list: &[(TopicPartition, protocol::message::Acknowledgements)]| {
            list.iter().flat_map(|(_, ack)| ack).map(|(offset, ack)| format!(" {offset}{}", &ack.name()[..2])).collect()
        };
        let taken = |list: &[(TopicPartition, protocol::message::Acknowledgements)]| {
            list.iter().map(|(partition, _)| (partition.clone(), Ok(()))).collect()
        };
        let mut note = |name: &str, epoch: i32, ack: String| self.received.push(format!("{name} {epoch}{ack}"));
        Reply::Response(match received.payload {
            Payload::Metadata { .. } => Payload::MetadataResponse { request, image: image(&[(Some(1), 0)]) },
            Payload::FindCoordinator(_) => Payload::FindCoordinatorResponse { request, result: Ok(1) },
            Payload::ShareGroupHeartbeat(heartbeat) => {
                note("heartbeat", heartbeat.epoch, String::new());
                let (epoch, assignment) = match heartbeat.epoch {
                    -1 => (-1, None),
                    0 => (2, Some(vec![partition()])),
                    epoch => (epoch, None),
                };
                let interval = Duration::from_secs(5);
                let member = Rc::clone(&heartbeat.member);
                let result = Ok(MemberHeartbeat { member, epoch, interval, assignment });
                Payload::ShareGroupHeartbeatResponse { request, result }
            }
            Payload::ShareFetch(fetch) => {
                note("fetch", fetch.epoch, ack(&fetch.acknowledgements));
                if self.fetches.is_empty() {
                    return Reply::Silence;
                }
                let record =
                    |offset| DeliveredRecord { partition: partition(), offset, delivery_count: 1, record: None };
                let records: Vec<_> = self.fetches.remove(0).into_iter().map(record).collect();
                let ends_batch = vec![true; records.len()];
                let acknowledged = taken(&fetch.acknowledgements);
                let result = Ok(ShareFetched { acknowledged, records: vec![(partition(), Ok(records))], ends_batch });
                Payload::ShareFetchResponse { request, result }
            }
            Payload::ShareAcknowledge(received) => {
                note("acknowledge", received.epoch, ack(&received.acknowledgements));
                Payload::ShareAcknowledgeResponse { request, result: Ok(taken(&received.acknowledgements)) }
            }
            other => panic!("{other:?}"),
        })
    }
}

fn call(
    harness: &mut Harness<Member>,
    brokers: &mut Brokers,
    call: ShareCall,
    command: u64,
    until: u64,
) -> Option<String> {
    harness.act(|member, outbox| member.0.call(call, command, outbox));
    harness.run(until, |received| brokers.reply(&received));
    harness.outcome(command).and_then(|outcome| outcome.error).map(|error| error.message)
}

fn poll() -> ShareCall {
    ShareCall::Poll(Duration::from_secs(1))
}

#[test]
fn acknowledgements_leave_with_the_next_fetch() {
    let mut harness = member("implicit");
    let mut brokers = Brokers { fetches: vec![vec![0, 1], vec![2]], ..Brokers::default() };
    harness.run(500, |received| brokers.reply(&received));
    assert!(brokers.received.is_empty(), "it joins with its first poll: {:?}", brokers.received);
    call(&mut harness, &mut brokers, poll(), 1, 1_000);
    call(&mut harness, &mut brokers, poll(), 2, 2_000);
    assert_eq!(brokers.received, ["heartbeat 0", "heartbeat 2", "fetch 0", "fetch 1 0AC 1AC"]);
    call(&mut harness, &mut brokers, ShareCall::Close, 3, 3_000);
    // The records of the last poll are released, not accepted.
    assert_eq!(brokers.received[4..], ["acknowledge -1", "heartbeat -1"]);
    assert!(harness.client.0.has_ended());
}

#[test]
fn an_explicit_member_must_acknowledge_every_record() {
    let mut harness = member("explicit");
    let mut brokers = Brokers { fetches: vec![vec![0, 1]], ..Brokers::default() };
    call(&mut harness, &mut brokers, poll(), 1, 1_000);
    let say = |offset, ack| ShareCall::Acknowledge(partition(), offset, ack);
    assert_eq!(call(&mut harness, &mut brokers, say(0, AcknowledgeType::Accept), 2, 1_000), None);
    let all = "All records must be acknowledged in explicit acknowledgement mode.";
    assert_eq!(call(&mut harness, &mut brokers, poll(), 3, 1_000).as_deref(), Some(all));
    assert_eq!(call(&mut harness, &mut brokers, say(1, AcknowledgeType::Accept), 4, 1_000), None);
    assert_eq!(call(&mut harness, &mut brokers, say(1, AcknowledgeType::Reject), 5, 1_000), None, "it thinks again");
    let unknown = "The record cannot be acknowledged.";
    assert_eq!(call(&mut harness, &mut brokers, say(7, AcknowledgeType::Accept), 6, 1_000).as_deref(), Some(unknown));
    assert_eq!(call(&mut harness, &mut brokers, ShareCall::CommitSync, 7, 1_000), None);
    assert_eq!(brokers.received.last().map(String::as_str), Some("acknowledge 1 0AC 1RE"));
    assert_eq!(call(&mut harness, &mut brokers, say(1, AcknowledgeType::Accept), 8, 1_000).as_deref(), Some(unknown));
}

#[test]
fn an_application_that_goes_on_leaves_out_what_was_acknowledged_by_hand() {
    let mut harness = started("explicit", "processing = \"1 s\"");
    let mut brokers = Brokers { fetches: vec![vec![0, 1]], ..Brokers::default() };
    harness.act(|member, outbox| member.0.stop_poll(outbox));
    call(&mut harness, &mut brokers, poll(), 1, 1_000);
    let ack = ShareCall::Acknowledge(partition(), 0, AcknowledgeType::Release);
    assert_eq!(call(&mut harness, &mut brokers, ack, 2, 1_000), None);
    harness.act(|member, outbox| member.0.resume_poll(outbox));
    harness.run(3_000, |received| brokers.reply(&received));
    let worked = harness.trace.iter().filter_map(|event| match &event.kind {
        EventKind::Share(ShareEvent::RecordWorkStarted { offset, .. }) => Some(*offset),
        _ => None,
    });
    assert_eq!(worked.collect::<Vec<u64>>(), [1]);
    assert_eq!(brokers.received.last().map(String::as_str), Some("fetch 1 0RE 1AC"));
}

#[test]
fn heartbeats_keep_the_pace_of_the_coordinator() {
    let mut harness = member("implicit");
    let mut brokers = Brokers::default();
    call(&mut harness, &mut brokers, poll(), 1, 21_000);
    let beats = brokers.received.iter().filter(|received| received.starts_with("heartbeat")).count();
    // One heartbeat joins, one acknowledges the assignment, and then there is one every five seconds.
    assert_eq!(beats, 2 + 4, "{:?}", brokers.received);
}

#[test]
fn a_session_that_the_broker_does_not_know_is_opened_anew() {
    let mut harness = member("explicit");
    let mut brokers = Brokers { fetches: vec![vec![0]], ..Brokers::default() };
    call(&mut harness, &mut brokers, poll(), 1, 1_000);
    harness.act(|member, outbox| member.0.broker_disconnected(1, outbox));
    let ack = ShareCall::Acknowledge(partition(), 0, AcknowledgeType::Accept);
    assert_eq!(call(&mut harness, &mut brokers, ack, 2, 3_000), None);
    call(&mut harness, &mut brokers, ShareCall::CommitSync, 3, 4_000);
    let results = harness.trace.iter().filter_map(|event| match &event.kind {
        EventKind::Share(ShareEvent::AcknowledgementsReturned { results, .. }) => results[0].error.clone(),
        _ => None,
    });
    assert_eq!(results.map(|error| error.error).collect::<Vec<_>>(), ["NOT_LEADER_OR_FOLLOWER"]);
    call(&mut harness, &mut brokers, poll(), 4, 4_500);
    assert_eq!(brokers.received.last().map(String::as_str), Some("fetch 0"));
}
