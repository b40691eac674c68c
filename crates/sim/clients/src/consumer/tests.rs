//! Tests a member of a classic group against a mock coordinator and mock brokers.

mod librdkafka;

use std::collections::VecDeque;
use std::rc::Rc;

use protocol::event::EventKind;
use protocol::group::{Callback, ClientMemberState, GroupEvent};
use protocol::ids::{Name, TopicPartition};
use protocol::message::group::Joined;
use protocol::message::{JoinGroupResponse, Payload};
use protocol::scenario::Scenario;
use runtime::outbox::Outbox;
use runtime::queue::Timer;

use crate::consumer::Consumer;
use crate::consumer::plan::ConsumerPlan;
use crate::consumer_call::ConsumerCall;
use crate::harness::{Client, Harness, Received, Reply, error, image};

/// The consumer under test.
struct Member(Consumer);

impl Client for Member {
    fn wake(&mut self, timer: Timer, outbox: &mut Outbox) {
        self.0.wake(timer, outbox);
    }

    fn receive(&mut self, response: &Payload, outbox: &mut Outbox) {
        match response {
            Payload::MetadataResponse { request, image } => self.0.metadata_response(*request, image, outbox),
            Payload::ListOffsetsResponse { request, offsets } => self.0.offsets_response(*request, offsets, outbox),
            Payload::FetchResponse { request, partitions } => self.0.fetch_response(*request, partitions, outbox),
            other => self.0.group_response(&Rc::new(other.clone()), outbox),
        }
    }

    fn refused(&mut self, broker: u32, outbox: &mut Outbox) {
        self.0.broker_disconnected(broker, outbox);
    }
}

fn member(more: &str) -> Harness<Member> {
    member_of("t", more)
}

fn member_of(topic: &str, more: &str) -> Harness<Member> {
    let text = format!(
        "name = \"r\"\n[[consumer]]\nname = \"c\"\nsubscribe = [\"{topic}\"]\n{more}\n[consumer.configs]\n\"group.id\" = \"g\"\n\
         \"enable.auto.commit\" = \"false\"\n"
    );
    let scenario: Scenario = inputs::scenario_from_toml(&text).unwrap();
    let plan = ConsumerPlan::new(&scenario.consumers[0], "consumer", scenario.seed).unwrap();
    let mut harness = Harness::new(Member(Consumer::new(0, plan, &crate::harness::bootstrap())));
    harness.act(|member, outbox| member.0.wake(Timer::Start, outbox));
    harness
}

fn partition(number: u32) -> TopicPartition {
    TopicPartition { topic: "t".into(), partition: number }
}

/// A mock coordinator. Each generation gets the next assignment in the list.
struct Coordinator {
    assignments: VecDeque<Vec<u32>>,
    generation: i32,
    /// The errors for the next heartbeats.
    heartbeats: VecDeque<&'static str>,
}

impl Coordinator {
    fn new(assignments: &[&[u32]]) -> Coordinator {
        let assignments = assignments.iter().map(|list| list.to_vec()).collect();
        Coordinator { assignments, generation: 0, heartbeats: VecDeque::new() }
    }

    fn respond(&mut self, received: &Received) -> Reply {
        let request = received.request;
        Reply::Response(match received.payload {
            Payload::Metadata { .. } => {
                Payload::MetadataResponse { request, image: image(&[(Some(1), 0), (Some(1), 0)]) }
            }
            Payload::FindCoordinator(_) => Payload::FindCoordinatorResponse { request, result: Ok(2) },
            Payload::JoinGroup(join) if join.member.is_empty() => Payload::JoinGroupResponse(JoinGroupResponse {
                request,
                member: "c-1".into(),
                result: Err(error("MEMBER_ID_REQUIRED")),
            }),
            Payload::JoinGroup(join) => {
                self.generation += 1;
                let joined = Joined {
                    generation: self.generation,
                    protocol: Name::from("range"),
                    leader: "other".into(),
                    members: Vec::new(),
                    skip_assignment: false,
                };
                let member = Rc::clone(&join.member);
                Payload::JoinGroupResponse(JoinGroupResponse { request, member, result: Ok(joined) })
            }
            Payload::SyncGroup(_) => {
                let assigned = self.assignments.pop_front().unwrap_or_default();
                Payload::SyncGroupResponse { request, result: Ok(assigned.into_iter().map(partition).collect()) }
            }
            Payload::Heartbeat(_) => {
                let result =
                    self.heartbeats.pop_front().filter(|name| !name.is_empty()).map_or(Ok(()), |name| Err(error(name)));
                Payload::HeartbeatResponse { request, result }
            }
            Payload::OffsetFetch(fetch) => {
                let partitions = fetch.partitions.clone().unwrap_or_default();
                let offsets = partitions.into_iter().map(|partition| (partition, Ok(Some(7)))).collect();
                Payload::OffsetFetchResponse { request, result: Ok(offsets), leader_epochs: Default::default() }
            }
            Payload::OffsetCommit(commit) => {
                let results = commit.offsets.iter().map(|(partition, _)| (partition.clone(), Ok(()))).collect();
                Payload::OffsetCommitResponse { request, results }
            }
            Payload::LeaveGroup(_) => Payload::LeaveGroupResponse { request, result: Ok(vec![Ok(())]) },
            Payload::Fetch { .. } => return Reply::Silence,
            other => panic!("{other:?}"),
        })
    }
}

/// The member's events: callbacks with their partitions and generations, and other reports.
fn reported(harness: &Harness<Member>) -> Vec<String> {
    let reported = |event: &EventKind| match event {
        EventKind::Group(GroupEvent::CallbackStarted { callback, partitions, generation, .. }) => {
            let numbers: Vec<String> = partitions.iter().map(|one| one.partition.to_string()).collect();
            let name = match callback {
                Callback::Assigned => "assigned",
                Callback::Revoked => "revoked",
                Callback::Lost => "lost",
            };
            Some(format!("{name} {} @{generation}", numbers.join("+")))
        }
        EventKind::Group(GroupEvent::PollFailed { error, .. }) if error.exception.is_empty() => {
            Some(format!("poll {error}"))
        }
        EventKind::Group(GroupEvent::PollFailed { error, .. }) => Some(format!("poll {}", error.exception)),
        EventKind::Group(GroupEvent::CommitReturned { error, .. }) => {
            Some(error.as_ref().map_or("committed".to_string(), |error| format!("commit {}", error.exception)))
        }
        EventKind::Group(GroupEvent::ConsumerClosed { .. }) => Some("closed".to_string()),
        _ => None,
    };
    harness.trace.iter().filter_map(|event| reported(&event.kind)).collect()
}

fn call(harness: &mut Harness<Member>, command: u64, call: ConsumerCall) {
    harness.act(|member, outbox| member.0.call(call, command, outbox));
}

#[test]
fn a_member_joins_and_reads_from_committed_offsets() {
    let mut harness = member("");
    let mut coordinator = Coordinator::new(&[&[0, 1]]);
    harness.run(1_000, |received| coordinator.respond(&received));
    assert_eq!(reported(&harness), ["assigned 0+1 @1"]);
    let snapshot = harness.client.0.snapshot(harness.moment.time);
    let membership = snapshot.membership.unwrap();
    assert_eq!((membership.state, &*membership.member), (ClientMemberState::Stable, "c-1"));
    assert_eq!(snapshot.positions.iter().map(|at| at.position).collect::<Vec<_>>(), [7, 7]);
    assert!(harness.ahead() < 6, "it does not spin");
}

#[test]
fn an_eager_member_revokes_everything_before_it_rejoins() {
    let mut harness = member("");
    let mut coordinator = Coordinator::new(&[&[0, 1], &[1]]);
    coordinator.heartbeats = VecDeque::from(["", "REBALANCE_IN_PROGRESS"]);
    harness.run(10_000, |received| coordinator.respond(&received));
    assert_eq!(reported(&harness), ["assigned 0+1 @1", "revoked 0+1 @1", "assigned 1 @2"]);
}

#[test]
fn a_member_that_is_unknown_has_lost_everything() {
    let mut harness = member("");
    let mut coordinator = Coordinator::new(&[&[0, 1], &[0]]);
    coordinator.heartbeats = VecDeque::from(["UNKNOWN_MEMBER_ID"]);
    harness.run(10_000, |received| coordinator.respond(&received));
    assert_eq!(reported(&harness), ["assigned 0+1 @1", "lost 0+1 @1", "assigned 0 @2"]);
}

#[test]
fn closing_revokes_and_leaves() {
    let mut harness = member("listener = { commit_in_revoked = true }");
    let mut coordinator = Coordinator::new(&[&[0, 1]]);
    harness.run(1_000, |received| coordinator.respond(&received));
    call(&mut harness, 5, ConsumerCall::Close(Default::default()));
    let mut left = 0;
    harness.run(2_000, |received| {
        left += u32::from(matches!(received.payload, Payload::LeaveGroup(_)));
        coordinator.respond(&received)
    });
    assert_eq!(reported(&harness), ["assigned 0+1 @1", "revoked 0+1 @1", "committed", "closed"]);
    assert_eq!(left, 1);
    assert!(harness.outcome(5).is_some_and(|outcome| outcome.error.is_none()));
    call(&mut harness, 6, ConsumerCall::CommitSync(None));
    let text = "IllegalStateException: This consumer has already been closed.";
    assert_eq!(harness.outcome(6).unwrap().error.unwrap().to_string(), text);
}

#[test]
fn an_application_that_does_not_poll_leaves_the_group() {
    let mut harness = member("");
    let mut coordinator = Coordinator::new(&[&[0, 1], &[1]]);
    harness.run(1_000, |received| coordinator.respond(&received));
    harness.act(|member, outbox| member.0.stop_poll(outbox));
    let mut left = 0;
    harness.run(400_000, |received| {
        left += u32::from(matches!(received.payload, Payload::LeaveGroup(_)));
        coordinator.respond(&received)
    });
    assert_eq!((left, reported(&harness).len()), (1, 1), "nothing of the user thread runs");
    assert!(harness.trace.iter().any(|event| matches!(&event.kind, EventKind::Warned { .. })));
    harness.act(|member, outbox| member.0.resume_poll(outbox));
    harness.run(401_000, |received| coordinator.respond(&received));
    assert_eq!(reported(&harness), ["assigned 0+1 @1", "lost 0+1 @1", "assigned 1 @2"]);
}
