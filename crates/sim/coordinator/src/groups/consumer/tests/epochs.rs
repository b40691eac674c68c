//! Rejected heartbeats, epoch bumps, timers and commits.

use std::rc::Rc;

use protocol::group::{GroupEvent, RemovalReason};
use protocol::message::ConsumerGroupHeartbeat;
use protocol::record::internal::InternalRecord;
use protocol::time::Duration;

use super::harness::{Harness, heartbeat, joining, partitions, response};
use crate::groups::consumer::ConsumerGroup;
use crate::groups::group::Group;

fn refused(harness: &mut Harness, request: &ConsumerGroupHeartbeat, error: &str, text: &str) {
    let (records, events) = (harness.records.len(), harness.events.len());
    let refusal = harness.send(request).expect_err(text);
    assert_eq!((refusal.error.as_str(), refusal.message.as_str()), (error, text));
    assert_eq!((harness.records.len(), harness.events.len()), (records, events), "a refusal changes nothing");
}

#[test]
fn requests_that_cannot_be_are_refused() {
    let mut harness = Harness::new(&[("t", 1)]);
    let join = || joining("A", &["t"]);
    let some = |text: &str| Some(text.into());
    let wanted = "Either SubscribedTopicNames or SubscribedTopicRegex must be non-null when (re-)joining.";
    for (request, text) in [
        (ConsumerGroupHeartbeat { member: "".into(), ..join() }, "MemberId can't be empty."),
        (ConsumerGroupHeartbeat { group: "".into(), ..join() }, "GroupId can't be empty."),
        (ConsumerGroupHeartbeat { instance: some(""), ..join() }, "InstanceId can't be empty."),
        (ConsumerGroupHeartbeat { rack: some(""), ..join() }, "RackId can't be empty."),
        (
            ConsumerGroupHeartbeat { rebalance_timeout: None, ..join() },
            "RebalanceTimeoutMs must be provided in first request.",
        ),
        (ConsumerGroupHeartbeat { owned: None, ..join() }, "TopicPartitions must be empty when (re-)joining."),
        (ConsumerGroupHeartbeat { topics: None, ..join() }, wanted),
        (heartbeat("A", -2), "InstanceId can't be null."),
        (heartbeat("A", -3), "MemberEpoch is invalid."),
    ] {
        refused(&mut harness, &request, "INVALID_REQUEST", text);
    }
    let text = "ServerAssignor sticky is not supported. Supported assignors: uniform, range.";
    let request = ConsumerGroupHeartbeat { assignor: some("sticky"), ..join() };
    refused(&mut harness, &request, "UNSUPPORTED_ASSIGNOR", text);
    assert!(harness.slot.is_none());
}

#[test]
fn epochs_that_are_not_the_members_are_fenced() {
    let mut harness = Harness::new(&[("t", 2)]);
    harness.join("A", &["t"]);
    let greater = "The consumer group member has a greater member epoch (3) than the one known by the group coordinator \
                   (2). The member must abandon all its partitions and rejoin.";
    refused(&mut harness, &heartbeat("A", 3), "FENCED_MEMBER_EPOCH", greater);
    let smaller = "The consumer group member has a smaller member epoch (1) than the one known by the group coordinator \
                   (2). The member must abandon all its partitions and rejoin.";
    refused(&mut harness, &heartbeat("A", 1), "FENCED_MEMBER_EPOCH", smaller);
    refused(&mut harness, &heartbeat("B", 2), "UNKNOWN_MEMBER_ID", "Member B is not a member of group g.");
    refused(&mut harness, &heartbeat("B", -1), "UNKNOWN_MEMBER_ID", "Member B is not a member of group g.");
    assert_eq!(harness.join("A", &["t"]), response(2, Some(&["t-0", "t-1"])), "a rejoin repeats the assignment");
}

#[test]
fn the_previous_epoch_is_accepted_if_the_response_may_have_been_lost() {
    let mut harness = Harness::new(&[("t", 2)]);
    harness.join("A", &["t"]);
    harness.later(2_000).join("B", &["t"]);
    harness.beat("A", 2);
    assert_eq!(harness.owns("A", 2, &["t-0"]), response(3, None));
    assert_eq!(harness.owns("A", 2, &["t-0"]), response(3, None));
    let owned = Some(partitions(&["t-0", "t-1"]));
    let request = ConsumerGroupHeartbeat { owned, ..heartbeat("A", 2) };
    assert_eq!(harness.send(&request).expect_err("it has too much").error, "FENCED_MEMBER_EPOCH");
    assert_eq!(harness.send(&heartbeat("A", 2)).expect_err("it says nothing").error, "FENCED_MEMBER_EPOCH");
}

#[test]
fn a_full_group_rejects_new_members() {
    let mut harness = Harness::new(&[("t", 2)]);
    harness.settings.consumer_size_max = 1;
    harness.join("A", &["t"]);
    let text = "The consumer group has reached its maximum capacity of 1 members.";
    refused(&mut harness, &joining("B", &["t"]), "GROUP_MAX_SIZE_REACHED", text);
    harness.join("A", &["t"]);
}

#[test]
fn subscriptions_and_topics_make_epochs_and_assignors_do_not() {
    let mut harness = Harness::new(&[("t", 2), ("u", 1)]);
    harness.join("A", &["t"]);
    let request = ConsumerGroupHeartbeat { assignor: Some("range".into()), ..heartbeat("A", 2) };
    harness.later(2_000).send(&request).expect("it votes");
    assert_eq!(harness.status(), (2, 2, "Stable"));
    let request = ConsumerGroupHeartbeat { rack: Some("r".into()), ..heartbeat("A", 2) };
    harness.send(&request).expect("it moves");
    assert_eq!(harness.status(), (2, 2, "Stable"));
    let request = ConsumerGroupHeartbeat { topics: Some(vec!["u".into(), "t".into()]), ..heartbeat("A", 2) };
    harness.send(&request).expect("it subscribes");
    assert_eq!(harness.status(), (3, 3, "Stable"));
    assert_eq!(harness.member("A").2, ["t-0", "t-1", "u-0"]);
    harness.later(2_000).topic("other", 1);
    assert_eq!(harness.beat("A", 3), response(3, None));
    harness.topic("t", 3);
    assert_eq!(harness.later(2_000).beat("A", 3), response(4, Some(&["t-0", "t-1", "t-2", "u-0"])));
    let image = Rc::make_mut(&mut harness.image);
    image.topics.remove("t");
    assert_eq!(harness.later(2_000).beat("A", 4), response(4, Some(&["u-0"])));
    assert_eq!(harness.owns("A", 4, &["u-0"]), response(5, None));
    assert_eq!(harness.status(), (5, 5, "Stable"));
}

#[test]
fn a_topic_that_is_not_there_yet_is_assigned_when_it_is() {
    let mut harness = Harness::new(&[]);
    assert_eq!(harness.join("A", &["t"]), response(2, Some(&[])));
    harness.later(2_000).topic("t", 1);
    assert_eq!(harness.beat("A", 2), response(3, Some(&["t-0"])));
}

#[test]
fn most_votes_choose_the_assignor() {
    let mut harness = Harness::new(&[("t", 4)]);
    let join = |harness: &mut Harness, member: &str, assignor: Option<&str>| {
        let request = ConsumerGroupHeartbeat { assignor: assignor.map(Into::into), ..joining(member, &["t"]) };
        harness.later(2_000).send(&request).expect("it joins");
        harness.group().view().assignor
    };
    assert_eq!(&*join(&mut harness, "A", None), "uniform");
    assert_eq!(&*join(&mut harness, "B", Some("range")), "range");
    assert_eq!(&*join(&mut harness, "C", None), "range");
    join(&mut harness, "D", Some("uniform"));
    assert_eq!(&*join(&mut harness, "E", Some("uniform")), "uniform");
}

#[test]
fn silence_and_slow_revocation_remove_members() {
    let removed = |harness: &Harness| {
        let reason = |event: &GroupEvent| match event {
            GroupEvent::MemberRemoved { member, reason, .. } => Some((member.to_string(), *reason)),
            _ => None,
        };
        harness.events.iter().filter_map(reason).collect::<Vec<_>>()
    };
    let mut harness = Harness::new(&[("t", 2)]);
    harness.join("A", &["t"]);
    assert_eq!(harness.group().next_due(), Some(harness.now + Duration::from_secs(45)));
    harness.later(44_999).expire();
    assert_eq!(removed(&harness), []);
    harness.beat("A", 2);
    harness.later(45_000).expire();
    assert_eq!(removed(&harness), [("A".to_string(), RemovalReason::SessionExpired)]);
    assert_eq!((harness.status(), harness.group().next_due()), ((3, 2, "Empty"), None));

    let mut harness = Harness::new(&[("t", 2)]);
    harness.settings.consumer_session_timeout = Duration::from_secs(600);
    harness.join("A", &["t"]);
    harness.later(2_000).join("B", &["t"]);
    harness.beat("A", 2);
    harness.later(299_999).expire();
    harness.beat("A", 2);
    assert_eq!(removed(&harness), []);
    harness.later(1).expire();
    assert_eq!(removed(&harness), [("A".to_string(), RemovalReason::RevocationTimeout)]);
    assert_eq!(harness.beat("B", 3), response(4, Some(&["t-0", "t-1"])));
}

#[test]
fn commits_count_for_partitions_that_a_member_has_had_long_enough() {
    let mut harness = Harness::new(&[("t", 2)]);
    harness.join("A", &["t"]);
    let commit = |harness: &Harness, member: &str, epoch, names: &[&str]| {
        let offsets: Vec<_> = partitions(names).into_iter().map(|partition| (partition, 5)).collect();
        harness.group().check_commit(member, None, epoch, false, &offsets).map_err(|error| error.error)
    };
    let stale = Err("STALE_MEMBER_EPOCH".to_string());
    assert_eq!(commit(&harness, "", -1, &["t-0"]), Err("UNKNOWN_MEMBER_ID".to_string()));
    assert_eq!(harness.group().check_commit("", None, -1, true, &[]), Ok(()), "a producer without a member");
    assert_eq!(commit(&harness, "A", 2, &["t-0"]), Ok(()));
    assert_eq!(commit(&harness, "A", 3, &["t-0"]), stale);
    harness.later(2_000).join("B", &["t"]);
    harness.beat("A", 2);
    harness.owns("A", 2, &["t-0"]);
    harness.beat("B", 3);
    assert_eq!(commit(&harness, "A", 2, &["t-0"]), Ok(()), "it has it since epoch 2");
    assert_eq!(commit(&harness, "A", 1, &["t-0"]), stale);
    assert_eq!(commit(&harness, "A", 2, &["t-0", "t-1"]), stale);
    assert_eq!(commit(&harness, "A", 3, &["t-1"]), Ok(()), "the epoch is looked at, not the owner");
    assert_eq!(commit(&harness, "B", 2, &["t-1"]), stale);
    let fetch = |epoch| harness.group().check_fetch(Some(&("A".into(), epoch))).map_err(|error| error.error);
    assert_eq!((fetch(3), fetch(2)), (Ok(()), stale));
    assert_eq!(harness.group().check_fetch(None), Ok(()));
    harness.beat("A", -1);
    harness.beat("B", -1);
    assert_eq!(commit(&harness, "", -1, &["t-0"]), Ok(()), "a group without members");
}

#[test]
fn a_group_comes_back_out_of_its_records() {
    let mut harness = Harness::new(&[("t", 4), ("u", 1)]);
    harness.join("A", &["t"]);
    harness.later(2_000).join("B", &["t", "u"]);
    harness.beat("A", 2);
    harness.owns("A", 2, &["t-0"]);
    harness.beat("B", -1);
    harness.later(2_000).join("C", &["u"]);
    let mut other = ConsumerGroup::new("g".into());
    for record in &harness.records {
        let InternalRecord::Group(record) = record else { panic!("a record of the group") };
        other.replay(record);
    }
    let strip = |group: &ConsumerGroup| {
        let mut snapshot = group.view();
        snapshot.members.iter_mut().for_each(|member| member.session_ends = None);
        snapshot
    };
    assert_eq!(strip(&other), strip(harness.group()));
    harness.slot = Some(Rc::new(Group::Consumer(other)));
    let before = harness.status();
    let epoch = harness.member("A").0;
    harness.owns("A", epoch, &["t-0"]);
    assert_eq!(harness.status().0, before.0, "the same topics make no new epoch");
}
