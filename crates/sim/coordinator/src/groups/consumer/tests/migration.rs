//! Online migration between the classic and the consumer protocol.

use std::rc::Rc;

use crate::requester::Requester;
use protocol::group::{GroupEvent, RemovalReason};
use protocol::ids::{Name, Target};
use protocol::message::group::Subscription;
use protocol::message::{ConsumerGroupHeartbeat, Heartbeat, JoinGroup, LeaveGroup, Payload, SyncGroup};
use protocol::record::internal::InternalRecord;
use protocol::time::Duration;

use super::harness::{Harness, heartbeat, joining, partitions, response, texts};
use crate::groups::effects::MigrationPolicy;
use crate::groups::group::Group;
use crate::groups::offset_state::OffsetState;
use crate::groups::serving::{self, Request};

/// A response's content, or the name of its error.
type Response<T> = Result<T, String>;

fn serve(harness: &mut Harness, payload: &Payload) -> Option<Payload> {
    let offsets = OffsetState::default();
    let requester: Requester = super::harness::requester();
    let uuid = "00000000-0000-0000-0000-000000000001";
    harness.act(|slot, context, effects| {
        serving::serve(slot, &Request { requester, payload, uuid, offsets: &offsets }, context, effects);
    })
}

fn join_request(member: &str, protocols: &[&str], owned: &[&str]) -> JoinGroup {
    let metadata =
        Subscription { topics: vec!["t".into()], owned: partitions(owned), generation: -1, ..Subscription::default() };
    let metadata = Rc::new(metadata);
    JoinGroup {
        group: "g".into(),
        member: member.into(),
        instance: None,
        client_id: "A".into(),
        protocol_type: "consumer".into(),
        protocols: protocols.iter().map(|name| (Name::from(*name), Rc::clone(&metadata))).collect(),
        session_timeout: Duration::from_secs(10),
        rebalance_timeout: Duration::from_secs(60),
        can_skip_assignment: true,
        reason: "".into(),
        sender: Target::Consumer(0),
    }
}

/// The member's id and generation.
fn join_classic(harness: &mut Harness, request: JoinGroup) -> (String, Response<i32>) {
    match serve(harness, &Payload::JoinGroup(request)) {
        Some(Payload::JoinGroupResponse(response)) => {
            let result = response.result.map(|joined| joined.generation).map_err(|error| error.error);
            (response.member.to_string(), result)
        }
        _ => (String::new(), Err("waits".to_string())),
    }
}

fn sync(harness: &mut Harness, member: &str, generation: i32, given: &[&str]) -> Response<Vec<String>> {
    let request = SyncGroup {
        group: "g".into(),
        generation,
        member: member.into(),
        instance: None,
        protocol_type: "consumer".into(),
        protocol: "range".into(),
        assignments: vec![(member.into(), partitions(given))],
        sender: Target::Consumer(0),
    };
    match serve(harness, &Payload::SyncGroup(request)) {
        Some(Payload::SyncGroupResponse { result, .. }) => result.map(|own| texts(&own)).map_err(|error| error.error),
        other => panic!("{other:?}"),
    }
}

fn beat_classic(harness: &mut Harness, member: &str, generation: i32) -> Response<()> {
    let request =
        Heartbeat { group: "g".into(), generation, member: member.into(), instance: None, sender: Target::Consumer(0) };
    match serve(harness, &Payload::Heartbeat(request)) {
        Some(Payload::HeartbeatResponse { result, .. }) => result.map_err(|error| error.error),
        other => panic!("{other:?}"),
    }
}

/// A classic group with one member that has both partitions of `t`, in generation 1. Returns the member's id.
fn classic(harness: &mut Harness) -> String {
    let (id, result) = join_classic(harness, join_request("", &["range"], &[]));
    assert_eq!(result, Err("MEMBER_ID_REQUIRED".to_string()));
    let (_, waits) = join_classic(harness, join_request(&id, &["range"], &[]));
    assert!(waits.is_err(), "the first one waits for others: {waits:?}");
    harness.later(3_000).act(serving::expire);
    assert_eq!(sync(harness, &id, 1, &["t-0", "t-1"]), Ok(vec!["t-0".to_string(), "t-1".to_string()]));
    id
}

#[test]
fn a_member_of_the_consumer_protocol_converts_the_group() {
    let mut harness = Harness::new(&[("t", 2)]);
    let id = classic(&mut harness);
    assert_eq!(harness.later(5_000).join("B", &["t"]), response(2, Some(&[])));
    assert_eq!(harness.status(), (2, 2, "Reconciling"));
    assert_eq!(harness.member(&id), (1, "STABLE", vec!["t-0".to_string(), "t-1".to_string()]));

    // The classic member revokes all partitions before it rejoins.
    let in_progress = || "REBALANCE_IN_PROGRESS".to_string();
    assert_eq!(beat_classic(&mut harness, &id, 1), Err(in_progress()));
    assert_eq!(sync(&mut harness, &id, 1, &[]), Err(in_progress()));
    assert_eq!(join_classic(&mut harness, join_request(&id, &["range"], &[])), (id.clone(), Ok(2)));
    assert_eq!(beat_classic(&mut harness, &id, 1), Err("ILLEGAL_GENERATION".to_string()));
    assert_eq!(sync(&mut harness, &id, 2, &[]).map(|own| own.len()), Ok(1));
    assert_eq!(beat_classic(&mut harness, &id, 2), Ok(()));
    assert_eq!(harness.beat("B", 2).1.map(|own| own.len()), Some(1));
    assert_eq!(harness.status(), (2, 2, "Stable"));
    assert!(harness.group().view().members.iter().any(|member| member.is_classic));

    // And back: the last member of the consumer protocol leaves.
    assert_eq!(harness.later(5_000).beat("B", -1), response(-1, None));
    let view = match harness.slot.as_deref() {
        Some(Group::Classic(group)) => group.view(),
        other => panic!("{other:?}"),
    };
    assert_eq!((view.epoch, view.state.name(), view.members.len()), (2, "PreparingRebalance", 1));
    assert_eq!(beat_classic(&mut harness, &id, 2), Err(in_progress()));
    assert_eq!(join_classic(&mut harness, join_request(&id, &["range"], &[])), (id.clone(), Ok(3)));
}

#[test]
fn a_cooperative_member_keeps_its_generation_while_it_gives_partitions_up() {
    let mut harness = Harness::new(&[("t", 2)]);
    let id = classic(&mut harness);
    harness.later(5_000).join("B", &["t"]);
    assert_eq!(join_classic(&mut harness, join_request(&id, &["range"], &["t-0", "t-1"])), (id.clone(), Ok(1)));
    let kept = sync(&mut harness, &id, 1, &[]).expect("it has joined");
    assert_eq!(kept.len(), 1);
    assert_eq!(beat_classic(&mut harness, &id, 1), Err("REBALANCE_IN_PROGRESS".to_string()));
    let kept: Vec<&str> = kept.iter().map(String::as_str).collect();
    assert_eq!(join_classic(&mut harness, join_request(&id, &["range"], &kept)), (id.clone(), Ok(2)));
    assert_eq!(sync(&mut harness, &id, 2, &[]).map(|own| own.len()), Ok(1));
}

#[test]
fn a_classic_member_joins_a_group_of_the_consumer_protocol() {
    let mut harness = Harness::new(&[("t", 2)]);
    harness.join("B", &["t"]);
    let (id, result) = join_classic(harness.later(2_000), join_request("", &["range", "sticky"], &[]));
    assert_eq!((id.len(), result), (22, Err("MEMBER_ID_REQUIRED".to_string())), "an id as Kafka writes it");
    assert_eq!(join_classic(&mut harness, join_request(&id, &["range", "sticky"], &[])), (id.clone(), Ok(3)));
    let (_, result) = join_classic(&mut harness, join_request("other", &["roundrobin"], &[]));
    assert_eq!(result, Err("INCONSISTENT_GROUP_PROTOCOL".to_string()));
    assert_eq!(sync(&mut harness, &id, 3, &[]), Ok(vec![]), "the other one has everything still");
    assert_eq!(beat_classic(&mut harness, &id, 3), Ok(()), "it waits");
    harness.beat("B", 2);
    harness.owns("B", 2, &["t-0"]);
    assert_eq!(beat_classic(&mut harness, &id, 3), Err("REBALANCE_IN_PROGRESS".to_string()));
    assert_eq!(join_classic(&mut harness, join_request(&id, &["range", "sticky"], &[])), (id.clone(), Ok(3)));
    assert_eq!(sync(&mut harness, &id, 3, &[]), Ok(vec!["t-1".to_string()]));
    let leave = LeaveGroup {
        group: "g".into(),
        members: vec![(id.as_str().into(), None), ("nobody".into(), None)],
        reason: "".into(),
        sender: Target::Consumer(0),
    };
    let Some(Payload::LeaveGroupResponse { result: Ok(results), .. }) =
        serve(&mut harness, &Payload::LeaveGroup(leave))
    else {
        panic!("unexpected response")
    };
    assert_eq!(results.iter().map(Result::is_ok).collect::<Vec<_>>(), [true, false]);
    assert_eq!(harness.status(), (4, 3, "Assigning"));
}

#[test]
fn a_classic_member_that_does_not_join_again_in_time_is_removed() {
    let mut harness = Harness::new(&[("t", 2)]);
    let id = classic(&mut harness);
    harness.later(5_000).join("B", &["t"]);
    for _ in 0..12 {
        let _ = beat_classic(&mut harness, &id, 1);
        harness.later(5_000);
        harness.beat("B", 2);
        harness.expire();
    }
    let removed = harness.events.iter().find_map(|event| match event {
        GroupEvent::MemberRemoved { member, reason, .. } => Some((member.to_string(), *reason)),
        _ => None,
    });
    assert_eq!(removed, Some((id, RemovalReason::RebalanceTimeout)));
}

#[test]
fn the_policy_can_forbid_it() {
    let mut harness = Harness::new(&[("t", 2)]);
    classic(&mut harness);
    harness.settings.migration = MigrationPolicy::Downgrade;
    let refusal = harness.send(&joining("B", &["t"])).expect_err("it is forbidden");
    let text = "Cannot upgrade classic group g to consumer group because online upgrade is disabled.";
    assert_eq!((refusal.error.as_str(), refusal.message.as_str()), ("GROUP_ID_NOT_FOUND", text));
    let text = "Group g is not a consumer group.";
    assert_eq!(harness.send(&heartbeat("B", 3)).expect_err("it is none").message, text);

    harness.settings.migration = MigrationPolicy::Upgrade;
    harness.join("B", &["t"]);
    harness.beat("B", -1);
    assert_eq!(harness.status(), (3, 2, "Assigning"), "it stays a group of the consumer protocol");
}

#[test]
fn a_refused_member_leaves_the_classic_group_as_it_was() {
    let mut harness = Harness::new(&[("t", 2)]);
    classic(&mut harness);
    let (records, events) = (harness.records.len(), harness.events.len());
    let request = ConsumerGroupHeartbeat { topics: None, pattern: Some("(".into()), ..joining("B", &[]) };
    assert_eq!(harness.send(&request).expect_err("no pattern").error, "INVALID_REGULAR_EXPRESSION");
    assert!(matches!(harness.slot.as_deref(), Some(Group::Classic(group)) if group.generation == 1));
    assert_eq!((harness.records.len(), harness.events.len()), (records, events));
}

#[test]
fn an_empty_classic_group_makes_way() {
    let mut harness = Harness::new(&[("t", 2)]);
    let id = classic(&mut harness);
    let leave = LeaveGroup {
        group: "g".into(),
        members: vec![(id.as_str().into(), None)],
        reason: "".into(),
        sender: Target::Consumer(0),
    };
    serve(&mut harness, &Payload::LeaveGroup(leave));
    assert_eq!(harness.join("B", &["t"]), response(2, Some(&["t-0", "t-1"])));
}

#[test]
fn a_converted_group_comes_back_out_of_its_records() {
    use crate::groups::consumer::ConsumerGroup;

    let mut harness = Harness::new(&[("t", 2)]);
    classic(&mut harness);
    harness.later(5_000).join("B", &["t"]);
    let mut other = ConsumerGroup::new("g".into());
    for record in &harness.records {
        if let InternalRecord::Group(record) = record {
            other.replay(record);
        }
    }
    let strip = |group: &ConsumerGroup| {
        let mut view = group.view();
        view.members.iter_mut().for_each(|member| (member.session_ends, member.is_joining) = (None, false));
        view
    };
    assert_eq!(strip(&other), strip(harness.group()));
}

#[test]
fn a_classic_member_rejoins_only_once_the_new_assignment_is_computed() {
    let mut harness = Harness::new(&[("t", 2)]);
    let id = classic(&mut harness);
    harness.later(5_000).join("B", &["t"]);
    assert_eq!(join_classic(&mut harness, join_request(&id, &["range"], &[])).1, Ok(2));

    // C joins within the assignment interval.
    harness.later(100).join("C", &["t"]);
    assert_eq!(harness.status(), (3, 2, "Assigning"));
    assert_eq!(sync(&mut harness, &id, 2, &[]).map(|own| own.len()), Ok(1));
    assert_eq!(beat_classic(&mut harness, &id, 2), Ok(()));

    harness.later(5_000).beat("B", 2);
    assert_eq!(beat_classic(&mut harness, &id, 2), Err("REBALANCE_IN_PROGRESS".to_string()));
}
