//! What random runs of groups (`fuzz::groups`) broke, each as small as it gets.
//!
//! The network has no delay here, so that whatever is tried again without a pause makes time stand still.

use engine::group::{Callback, GroupState};
use engine::scenario::ConsumerSpec;
use engine::snapshot::MembershipSnapshot;
use engine::{Command, Duration, Scenario, Time, Timeline};

fn member(name: &str, topic: &str, configs: &[(&str, &str)]) -> ConsumerSpec {
    let own = [("group.id", "g")];
    let configs = own.iter().chain(configs).map(|(name, value)| (name.to_string(), value.to_string()));
    let subscribe = vec![topic.to_string()];
    ConsumerSpec { name: name.to_string(), subscribe, configs: configs.collect(), ..ConsumerSpec::default() }
}

fn timeline(configs: &str, members: Vec<ConsumerSpec>) -> Timeline {
    let text = format!(
        r#"
        name = "faults"
        cluster = {{ brokers = 3, configs = {{ {configs} }} }}
        topic = [
            {{ name = "orders", partitions = 2, replication_factor = 3 }},
            {{ name = "audit", partitions = 2, replication_factor = 3 }},
        ]
        network = {{ delay = "0 ms" }}
        "#
    );
    let mut scenario: Scenario = inputs::scenario_from_toml(&text).expect("the text is a scenario");
    scenario.consumers = members;
    let mut timeline = Timeline::new(scenario, ()).expect("the scenario is valid");
    timeline.advance_to(Time::from_millis(20_000));
    timeline
}

fn pass(timeline: &mut Timeline, seconds: u64) {
    timeline.advance_to(timeline.now() + Duration::from_secs(seconds));
}

fn membership(timeline: &Timeline, name: &str) -> MembershipSnapshot {
    let consumers = timeline.snapshot(0).consumers;
    consumers
        .into_iter()
        .find(|consumer| &*consumer.name == name)
        .and_then(|found| found.membership)
        .expect("it is a member")
}

fn coordinator(timeline: &Timeline) -> u32 {
    timeline.snapshot(0).groups[0].coordinator.expect("the group has a coordinator")
}

const PROTOCOLS: [&str; 2] = ["classic", "consumer"];

#[test]
fn a_session_that_cannot_be_ended_for_lack_of_replicas_is_ended_later() {
    for protocol in PROTOCOLS {
        let configs = [("group.protocol", protocol)];
        let members = ["A", "B"].map(|name| member(name, "orders", &configs)).to_vec();
        let mut timeline = timeline(r#""min.insync.replicas" = "2""#, members);
        let leader = coordinator(&timeline);
        for broker in (1..=3).filter(|broker| *broker != leader) {
            timeline.act(Command::KillBroker { broker }).unwrap();
        }
        timeline.act(Command::Freeze { client: "A".to_string() }).unwrap();
        pass(&mut timeline, 60);
        for broker in (1..=3).filter(|broker| *broker != leader) {
            timeline.act(Command::StartBroker { broker }).unwrap();
        }
        pass(&mut timeline, 60);
        assert_eq!(timeline.snapshot(0).groups[0].members.len(), 1, "{protocol}");
        assert_eq!(membership(&timeline, "B").owned.len(), 2, "{protocol}");
    }
}

#[test]
fn a_coordinator_that_cannot_be_reached_is_looked_for_with_pauses() {
    for protocol in PROTOCOLS {
        let mut timeline = timeline("", vec![member("A", "orders", &[("group.protocol", protocol)])]);
        let before = timeline.moment().sequence;
        let broker = coordinator(&timeline);
        timeline.act(Command::KillBroker { broker }).unwrap();
        pass(&mut timeline, 5);
        let entries = timeline.moment().sequence - before;
        assert!(entries < 2_000, "{protocol}: {entries} entries in five seconds without a coordinator");
        pass(&mut timeline, 60);
        assert_eq!(membership(&timeline, "A").owned.len(), 2, "{protocol}");
    }
}

#[test]
fn a_leader_with_a_pattern_learns_of_the_topics_of_others() {
    let mut leader = member("A", "audit", &[]);
    leader.subscribe.clear();
    leader.pattern = Some("audit.*".to_string());
    let mut timeline = timeline("", vec![leader]);
    timeline.act(Command::Consumer(member("B", "orders", &[]))).unwrap();
    pass(&mut timeline, 20);
    let group = timeline.snapshot(0).groups.remove(0);
    assert_eq!(group.leader, Some(membership(&timeline, "A").member));
    assert_eq!((membership(&timeline, "A").owned.len(), membership(&timeline, "B").owned.len()), (2, 2));
}

#[test]
fn a_classic_member_gets_over_the_wait_for_an_assignment_by_the_coordinator() {
    let of_consumer = [("group.protocol", "consumer")];
    let interval = r#""group.consumer.assignment.interval.ms" = "4000""#;
    let mut timeline = timeline(interval, vec![member("A", "orders", &of_consumer)]);
    timeline.act(Command::Consumer(member("B", "orders", &of_consumer))).unwrap();
    pass(&mut timeline, 1);
    timeline.act(Command::Consumer(member("C", "audit", &[]))).unwrap();
    pass(&mut timeline, 30);
    assert_eq!(membership(&timeline, "C").owned.len(), 2);
}

#[test]
fn a_process_that_has_died_does_nothing_more_when_a_broker_stands_still() {
    for protocol in PROTOCOLS {
        let mut timeline = timeline("", vec![member("A", "orders", &[("group.protocol", protocol)])]);
        let (consumer, client) = ("A".to_string(), "A".to_string());
        let time = Duration::from_secs(2);
        let slow = Command::SlowCallback { consumer: consumer.clone(), callback: Callback::Revoked, time };
        timeline.act(slow).unwrap();
        timeline.act(Command::Unsubscribe { consumer }).unwrap();
        pass(&mut timeline, 1);
        timeline.act(Command::Crash { client }).unwrap();
        pass(&mut timeline, 5);
        let before = membership(&timeline, "A");
        assert!(before.callback.is_some(), "{protocol}: it died in its callback");
        timeline.act(Command::PauseBroker { broker: 1 }).unwrap();
        pass(&mut timeline, 5);
        assert_eq!(membership(&timeline, "A"), before, "{protocol}");
    }
}

#[test]
fn topics_that_a_pattern_finds_during_a_join_are_joined_for_after_it() {
    let mut timeline = timeline("", Vec::new());
    let mut reader = member("A", "orders", &[("metadata.max.age.ms", "500")]);
    reader.subscribe.clear();
    reader.pattern = Some("orders|late".to_string());
    timeline.act(Command::Consumer(reader)).unwrap();
    // The first rebalance of a group waits three seconds for more members.
    pass(&mut timeline, 1);
    let late = Command::CreateTopic {
        topic: "late".to_string(),
        partitions: Some(2),
        replication_factor: Some(3),
        assignment: None,
        configs: Default::default(),
    };
    timeline.act(late).unwrap();
    pass(&mut timeline, 20);
    assert_eq!(membership(&timeline, "A").owned.len(), 4);
}

#[test]
fn metadata_that_come_while_the_leaders_assignment_is_written_are_not_forgotten() {
    let mut timeline = timeline("", vec![member("A", "orders", &[])]);
    let leader = coordinator(&timeline);
    let others: Vec<u32> = (1..=3).filter(|broker| *broker != leader).collect();
    others.iter().for_each(|broker| timeline.act(Command::HoldFetches { broker: *broker }).map(drop).unwrap());
    let (consumer, topics) = ("A".to_string(), vec!["orders".to_string(), "audit".to_string()]);
    timeline.act(Command::Subscribe { consumer, topics, pattern: None, re2j: None }).unwrap();
    pass(&mut timeline, 2);
    others.iter().for_each(|broker| timeline.act(Command::ReleaseFetches { broker: *broker }).map(drop).unwrap());
    pass(&mut timeline, 20);
    assert_eq!(membership(&timeline, "A").owned.len(), 4);
}

/// C has left, and the assignment of A and B has just set out to the followers, over links with that delay.
fn replicating_an_assignment(delay: Duration) -> Timeline {
    let configs = [("enable.auto.commit", "false")];
    let mut timeline = timeline("", ["A", "B", "C"].map(|name| member(name, "orders", &configs)).to_vec());
    let leader = coordinator(&timeline);
    for follower in (1..=3).filter(|broker| *broker != leader) {
        let (from, to) = (format!("broker-{leader}"), format!("broker-{follower}"));
        timeline.act(Command::SlowLink { from, to, delay }).expect("the command is valid");
    }
    timeline.act(Command::CloseConsumer { consumer: "C".to_string(), operation: None }).expect("the command is valid");
    let generation = state(&timeline).1;
    while state(&timeline).1 == generation {
        assert!(timeline.now() < Time::from_millis(30_000), "a heartbeat tells of the rebalance");
        timeline.advance_to(timeline.now() + Duration::from_millis(100));
    }
    timeline
}

fn state(timeline: &Timeline) -> (GroupState, i32) {
    let group = &timeline.snapshot(0).groups[0];
    (group.state, group.epoch)
}

#[test]
fn a_classic_group_is_stable_when_its_assignment_is_replicated() {
    let mut timeline = replicating_an_assignment(Duration::from_secs(1));
    assert_eq!(state(&timeline), (GroupState::CompletingRebalance, 2));
    pass(&mut timeline, 4);
    assert_eq!((state(&timeline), membership(&timeline, "A").owned.len()), ((GroupState::Stable, 2), 1));
}

#[test]
fn an_assignment_that_is_not_replicated_in_time_costs_a_generation() {
    let mut timeline = replicating_an_assignment(Duration::from_secs(3));
    pass(&mut timeline, 6);
    assert_eq!(state(&timeline), (GroupState::CompletingRebalance, 3));
    assert_eq!(membership(&timeline, "A").owned, []);
}
