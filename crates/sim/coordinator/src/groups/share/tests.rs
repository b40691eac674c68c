//! The state machine of a share group: epochs, initialization, assignment in one step, sessions, and its records.

use std::rc::Rc;

use protocol::error::KafkaError;
use protocol::group::GroupState;
use protocol::ids::{Name, Target};
use protocol::message::{ClusterImage, MemberHeartbeat, PartitionImage, Payload, ShareGroupHeartbeat, TopicImage};
use protocol::record::internal::{GroupRecord, InternalRecord};
use protocol::time::{Duration, Time};

use super::{ShareGroup, heartbeat as serve};
use crate::groups::consumer::tests::harness::{requester, settings, texts};
use crate::groups::effects::{Effects, GroupConfig, GroupContext};
use crate::groups::group::{Group, Slot, group_mut};

/// A test harness for one group, without a network or a log.
struct Harness {
    slot: Slot,
    now: Time,
    image: Rc<ClusterImage>,
    settings: GroupConfig,
    records: Vec<InternalRecord>,
}

fn harness(partitions: usize) -> Harness {
    let mut image = ClusterImage::default();
    let topic = TopicImage {
        topic_id: format!("{:A>22}", "jobs").into(),
        partitions: vec![PartitionImage::default(); partitions].into(),
        ..TopicImage::default()
    };
    image.topics.insert("jobs".into(), Rc::new(topic));
    let now = Time::from_millis(10_000);
    Harness { slot: None, now, image: Rc::new(image), settings: settings(), records: Vec::new() }
}

impl Harness {
    fn act<T>(&mut self, act: impl FnOnce(&mut Slot, &GroupContext<'_>, &mut Effects) -> T) -> (T, Effects) {
        let context = GroupContext { broker: 1, now: self.now, image: &self.image, settings: &self.settings };
        let mut effects = Effects::default();
        let result = act(&mut self.slot, &context, &mut effects);
        self.records.append(&mut effects.records);
        (result, effects)
    }

    /// Sends a heartbeat. Any initialization succeeds immediately.
    fn send(&mut self, member: &str, epoch: i32) -> Result<MemberHeartbeat, KafkaError> {
        let topics = (epoch == 0).then(|| vec![Name::from("jobs")]);
        let request = ShareGroupHeartbeat {
            group: "g".into(),
            member: member.into(),
            epoch,
            client_id: member.into(),
            rack: None,
            topics,
            sender: Target::Share(0),
        };
        let ((), mut effects) = self.act(|slot, context, effects| serve(slot, requester(), &request, context, effects));
        for (partition, _) in effects.initialize.drain(..) {
            self.act(|slot, _, effects| {
                let Some(Group::Share(group)) = group_mut(slot) else { panic!("it is a share group") };
                group.take_initialized(&partition, true, effects)
            });
        }
        let Some(Payload::ShareGroupHeartbeatResponse { result, .. }) =
            effects.replies.pop().map(|reply| reply.payload)
        else {
            panic!("unexpected response")
        };
        result
    }

    /// Returns the member epoch and the assignment in the response.
    fn beat(&mut self, member: &str, epoch: i32) -> (i32, Option<Vec<String>>) {
        self.now = self.now + Duration::from_secs(2);
        let response = self.send(member, epoch).unwrap();
        (response.epoch, response.assignment.map(|assignment| texts(&assignment)))
    }

    fn group(&self) -> &ShareGroup {
        let Some(Group::Share(group)) = self.slot.as_deref() else { panic!("it is a share group") };
        group
    }

    /// Group epoch, assignment epoch, state.
    fn status(&self) -> (i32, i32, GroupState) {
        (self.group().epoch, self.group().assignment_epoch, self.group().state())
    }

    fn assigned(&self) -> Vec<(String, Vec<String>)> {
        let view = self.group().view();
        view.members.iter().map(|member| (member.member.to_string(), texts(&member.assigned))).collect()
    }
}

fn refused(result: Result<MemberHeartbeat, KafkaError>) -> String {
    result.unwrap_err().to_string()
}

#[test]
fn the_first_join_makes_epoch_two_and_the_initialization_three() {
    let mut harness = harness(2);
    assert_eq!(harness.beat("a", 0), (2, Some(vec![])));
    assert_eq!(harness.status(), (2, 2, GroupState::Stable));
    assert_eq!(harness.beat("a", 2), (3, Some(vec!["jobs-0".into(), "jobs-1".into()])));
    assert_eq!(harness.status(), (3, 3, GroupState::Stable));
    assert_eq!(harness.beat("a", 3), (3, None));
}

#[test]
fn members_share_partitions_without_waiting_for_revocation() {
    let mut harness = harness(1);
    harness.beat("a", 0);
    harness.beat("a", 2);
    assert_eq!(harness.beat("b", 0), (4, Some(vec!["jobs-0".into()])), "a has it still");
    assert_eq!(harness.beat("a", 3), (4, None));
    let both = vec!["jobs-0".to_string()];
    assert!(harness.assigned().iter().all(|(_, assigned)| *assigned == both), "{:?}", harness.assigned());
    assert_eq!(harness.send("a", -1).unwrap().epoch, -1);
    assert_eq!(harness.status(), (5, 4, GroupState::Stable));
    harness.send("b", -1).unwrap();
    assert_eq!(harness.status(), (6, 4, GroupState::Empty));
}

#[test]
fn a_target_waits_for_the_assignment_interval() {
    let mut harness = harness(1);
    harness.beat("a", 0);
    harness.beat("a", 2);
    assert_eq!(harness.send("b", 0).unwrap().epoch, 3, "the target was just computed");
    assert_eq!(harness.status(), (4, 3, GroupState::Stable));
    assert_eq!(harness.beat("b", 3), (4, Some(vec!["jobs-0".into()])));
}

#[test]
fn members_are_refused_in_kafkas_words() {
    let mut harness = harness(1);
    assert!(refused(harness.send("a", 1)).contains("Share group g not found."));
    harness.settings.share_size_max = 1;
    harness.beat("a", 0);
    let full = refused(harness.send("b", 0));
    assert!(full.contains("The share group has reached its maximum capacity of 1 members."), "{full}");
    assert!(refused(harness.send("b", 2)).contains("Member b is not a member of group g."));
    let fenced = refused(harness.send("a", 9));
    assert!(
        fenced.contains("has a greater member epoch (9) than the one known by the group coordinator (2)"),
        "{fenced}"
    );
}

#[test]
fn a_silent_member_is_removed() {
    let mut harness = harness(1);
    harness.beat("a", 0);
    assert_eq!(harness.group().next_due(), Some(harness.now + Duration::from_secs(45)));
    harness.now = harness.now + Duration::from_secs(45);
    harness.act(|slot, context, effects| {
        let Some(Group::Share(group)) = group_mut(slot) else { panic!("it is a share group") };
        super::expire(group, context, effects);
    });
    assert_eq!(harness.status(), (3, 2, GroupState::Empty));
}

#[test]
fn a_new_coordinator_knows_what_the_log_says() {
    let mut harness = harness(3);
    harness.beat("a", 0);
    harness.beat("a", 2);
    harness.beat("b", 0);
    let before = (harness.status(), harness.assigned(), harness.group().initialized().clone());
    let mut restored = ShareGroup::new("g".into());
    for record in &harness.records {
        let InternalRecord::Group(GroupRecord::Share { record, .. }) = record else { panic!("{record:?}") };
        restored.replay(record);
    }
    harness.slot = Some(Rc::new(Group::Share(restored)));
    assert_eq!((harness.status(), harness.assigned(), harness.group().initialized().clone()), before);
    assert_eq!(harness.beat("b", 4), (4, None));
}
