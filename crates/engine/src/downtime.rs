//! Who owned the partitions of each group, and how long they had no owner.
//!
//! Derived from events alone, so that pictures, comparisons and checks agree. It is not a Kafka metric.
//! Simplified: a partition counts as being consumed while it has an owner, even if that consumer is frozen or busy.

mod spans;

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use litemap::LiteMap;
use protocol::command::Command;
use protocol::event::{Event, EventKind};
use protocol::group::{Callback, GroupEvent, GroupState};
use protocol::ids::{Name, NodeId, TopicPartition};
use protocol::scenario::Scenario;
use protocol::spec::ConsumerSpec;
use protocol::time::{Duration, Time};
use protocol::transaction::TransactionEvent;

use spans::{Origin, Spans};

pub use spans::OwnershipSpan;

/// Tracks partition ownership and downtime for all groups of a run.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct DowntimeTracker {
    /// The group of each consumer.
    groups_of: LiteMap<Name, Name>,
    groups: LiteMap<Name, Group>,
    now: Time,
}

/// A group's downtime and partition movement since counting began.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Stood {
    /// The number of subscribed partitions that currently have no owner.
    pub now: u32,
    /// Unowned time summed over partitions: two partitions unowned for one second count as two seconds.
    pub partition_time: Duration,
    /// Unowned time since a member last joined, left or was removed.
    pub since_change: Duration,
    /// The number of partitions that were unowned at least once.
    pub stopped: u32,
    /// The number of partitions whose owner has changed since counting began.
    pub moved: u32,
    /// The moved partitions, sorted.
    pub moved_partitions: Vec<TopicPartition>,
    /// The total number of partitions passed to `onPartitionsAssigned`, over all calls.
    pub given: u32,
}

#[derive(Clone, Debug, Default, PartialEq)]
struct Group {
    /// The current owner of every partition that has ever had one.
    owners: BTreeMap<TopicPartition, Option<Name>>,
    spans: Spans,
    /// The owners when counting began.
    before: BTreeMap<TopicPartition, Name>,
    stopped: BTreeSet<TopicPartition>,
    given: u32,
    /// An empty group accumulates no downtime.
    is_empty: bool,
    /// The subscribed topics, known after the first assignment. Other topics accumulate no downtime.
    wanted: Option<Vec<Name>>,
}

impl DowntimeTracker {
    /// Creates a tracker for a scenario's consumers. It learns of later ones from command events.
    pub fn new(scenario: &Scenario) -> DowntimeTracker {
        let mut tracker = DowntimeTracker::default();
        scenario.consumers.iter().for_each(|consumer| tracker.learn(consumer));
        tracker
    }

    fn learn(&mut self, consumer: &ConsumerSpec) {
        if let Some(group) = consumer.configs.get("group.id") {
            self.groups_of.insert(consumer.name.as_str().into(), group.as_str().into());
        }
    }

    /// An estimate of the heap bytes of a clone.
    pub fn own_bytes(&self) -> u64 {
        // Each partition is in four maps, and has about two finished spans for each time that it moved.
        let partitions: usize = self.groups.values().map(|group| group.owners.len()).sum();
        (self.groups.len() * 8_192 + self.groups_of.len() * 64 + partitions * 512) as u64
    }

    /// Whether an event can change what is counted.
    pub fn concerns(event: &EventKind) -> bool {
        match event {
            EventKind::CommandApplied { command, .. } => matches!(**command, Command::Consumer(_)),
            EventKind::TopicDeleted { .. } => true,
            EventKind::Transaction(event) => matches!(event, TransactionEvent::ClientCrashed { .. }),
            EventKind::Group(event) => matches!(
                event,
                GroupEvent::MemberJoined { .. }
                    | GroupEvent::MemberRemoved { .. }
                    | GroupEvent::GroupStateChanged { .. }
                    | GroupEvent::AssignmentMade { .. }
                    | GroupEvent::CallbackStarted { .. }
                    | GroupEvent::AssignmentChanged { .. }
                    | GroupEvent::ConsumerClosed { .. }
            ),
            _ => false,
        }
    }

    /// Processes the next event.
    pub fn take(&mut self, event: &Event) {
        self.now = event.moment.time;
        // The player passes only these events, and must get the same counts as a lesson's checks.
        if !DowntimeTracker::concerns(&event.kind) {
            return;
        }
        match &event.kind {
            EventKind::CommandApplied { command, .. } => {
                if let Command::Consumer(spec) = &**command {
                    self.learn(spec);
                }
            }
            EventKind::Group(event) => self.take_group(event),
            EventKind::TopicDeleted { topic } => {
                for (_, group) in &mut self.groups {
                    group.owners.retain(|partition, _| partition.topic != *topic);
                    group.spans.end_where(&|span| span.partition.topic == *topic, self.now);
                }
            }
            EventKind::Transaction(TransactionEvent::ClientCrashed { client: NodeId::Consumer { name } }) => {
                self.set_owned(&Rc::clone(name), &[]);
            }
            _ => {}
        }
    }

    fn take_group(&mut self, event: &GroupEvent) {
        match event {
            GroupEvent::MemberJoined { client, group, .. } => {
                // Without the scenario, match the consumer to its group by `client.id`.
                if !self.groups_of.contains_key(client) {
                    self.groups_of.insert(Rc::clone(client), Rc::clone(group));
                }
                self.change(group);
            }
            GroupEvent::MemberRemoved { group, .. } => self.change(group),
            GroupEvent::GroupStateChanged { group, state, .. } => {
                let now = self.now;
                let is_empty = matches!(state, GroupState::Empty | GroupState::Dead);
                self.groups.get_mut(group).into_iter().for_each(|group| group.set_empty(is_empty, now));
            }
            GroupEvent::AssignmentMade { group, topics, .. } if !topics.is_empty() => {
                let now = self.now;
                self.groups.get_mut(group).into_iter().for_each(|group| group.set_subscribed(topics, now));
            }
            GroupEvent::CallbackStarted {
                consumer, callback: Callback::Revoked | Callback::Lost, partitions, ..
            } => {
                let now = self.now;
                if let Some(group) = self.group_of(consumer) {
                    partitions.iter().for_each(|partition| group.revoke(partition, consumer, now));
                }
            }
            GroupEvent::CallbackStarted { consumer, callback: Callback::Assigned, partitions, .. } => {
                if let Some(group) = self.group_of(consumer) {
                    group.given += partitions.len() as u32;
                }
            }
            GroupEvent::AssignmentChanged { consumer, owned } => self.set_owned(consumer, owned),
            GroupEvent::ConsumerClosed { consumer } => self.set_owned(consumer, &[]),
            _ => {}
        }
    }

    /// Restarts the downtime of the current rebalance after a membership change.
    fn change(&mut self, group: &Name) {
        let now = self.now;
        if let Some(group) = self.groups.get_mut(group) {
            group.spans.since_change = Origin::at(now);
        }
    }

    fn group_of(&mut self, consumer: &Name) -> Option<&mut Group> {
        let group = self.groups_of.get(consumer)?;
        if !self.groups.contains_key(group) {
            self.groups.insert(Rc::clone(group), Group::default());
        }
        self.groups.get_mut(group)
    }

    /// Replaces the set of partitions that a consumer owns.
    fn set_owned(&mut self, consumer: &Name, owned: &[TopicPartition]) {
        let now = self.now;
        let Some(group) = self.group_of(consumer) else { return };
        let revoked = group
            .owners
            .iter()
            .filter(|(partition, owner)| owner.as_ref() == Some(consumer) && !owned.contains(partition));
        let revoked: Vec<TopicPartition> = revoked.map(|(partition, _)| partition.clone()).collect();
        revoked.iter().for_each(|partition| group.revoke(partition, consumer, now));
        for partition in owned {
            group.owners.insert(partition.clone(), Some(Rc::clone(consumer)));
            group.spans.begin(partition, Some(consumer), now);
        }
    }

    /// Resets the counters and starts counting at `now`.
    pub fn restart(&mut self, now: Time) {
        self.now = now;
        for (_, group) in &mut self.groups {
            let with_owner = group.owners.iter().filter_map(|(partition, owner)| Some((partition, owner.as_ref()?)));
            let with_owner = with_owner.map(|(partition, owner)| (partition.clone(), Rc::clone(owner)));
            group.before = ordering::map(with_owner);
            (group.spans.since_restart, group.spans.since_change) = (Origin::at(now), Origin::at(now));
            group.stopped.clear();
            group.given = 0;
        }
    }

    /// A group's downtime and partition movement up to `until`.
    pub fn of(&self, group: &str, until: Time) -> Stood {
        let Some(group) = self.groups.get(group) else { return Stood::default() };
        let moved = group.before.iter().filter(|(partition, owner)| {
            group.owners.get(partition).and_then(Option::as_ref).is_some_and(|now| now != *owner)
        });
        let moved_partitions: Vec<TopicPartition> = moved.map(|(partition, _)| partition.clone()).collect();
        Stood {
            now: group.spans.unowned_count() as u32,
            partition_time: group.spans.unowned_time(group.spans.since_restart, until),
            since_change: group.spans.unowned_time(group.spans.since_change, until),
            stopped: group.stopped.len() as u32,
            moved: moved_partitions.len() as u32,
            moved_partitions,
            given: group.given,
        }
    }

    /// A group's ownership intervals: finished ones by end time, then open ones. A partition has none before its first
    /// owner, or while no member subscribes to it.
    pub fn spans(&self, group: &str) -> impl Iterator<Item = &OwnershipSpan> + use<'_> {
        self.groups.get(group).into_iter().flat_map(|group| group.spans.iter())
    }

    /// The number of a group's partitions that have ever had an owner.
    pub fn partition_count(&self, group: &str) -> usize {
        self.groups.get(group).map_or(0, |group| group.owners.len())
    }

    /// The tracked groups, sorted by name.
    pub fn groups(&self) -> impl Iterator<Item = &Name> {
        self.groups.keys()
    }
}

impl Group {
    /// Records that the group has become empty or non-empty.
    fn set_empty(&mut self, is_empty: bool, now: Time) {
        self.is_empty = is_empty;
        if is_empty {
            self.spans.end_where(&|span| span.owner.is_none(), now);
        }
    }

    /// Sets the subscribed topics, and ends the downtime of all others.
    fn set_subscribed(&mut self, topics: &[Name], now: Time) {
        self.spans.end_where(&|span| span.owner.is_none() && !topics.contains(&span.partition.topic), now);
        self.wanted = Some(topics.to_vec());
    }

    fn revoke(&mut self, partition: &TopicPartition, consumer: &Name, now: Time) {
        let Some(owner) = self.owners.get_mut(partition) else { return };
        if owner.as_ref() == Some(consumer) {
            *owner = None;
            let is_wanted = self.wanted.as_ref().is_none_or(|topics| topics.contains(&partition.topic));
            if is_wanted && !self.is_empty {
                self.spans.begin(partition, None, now);
                self.stopped.insert(partition.clone());
            } else {
                self.spans.end(partition, now);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::group::GroupType;
    use protocol::ids::Moment;

    /// Runs steps such as `17600 A revoked 0,1` or `17700 A owns 0,1`. Counting starts at `restart`.
    fn check(steps: &str, restart: u64, until: u64, expected: (u32, u64, u32, u32)) {
        let mut tracker = DowntimeTracker::default();
        for name in ["A", "B", "C"] {
            tracker.groups_of.insert(name.into(), "g".into());
        }
        let mut is_counting = false;
        for step in steps.split("; ") {
            let words: Vec<&str> = step.split(' ').collect();
            let time = Time::from_millis(words[0].parse().unwrap());
            if time >= Time::from_millis(restart) && !std::mem::replace(&mut is_counting, true) {
                tracker.restart(Time::from_millis(restart));
            }
            let consumer: Name = words[1].into();
            let list = || words.get(3).into_iter().flat_map(|list| list.split(',')).filter(|_| words[2] != "wanted");
            // `p1` is a partition of another topic.
            let partition = |word: &str| {
                let (topic, number) = word.strip_prefix('p').map_or(("orders", word), |number| ("payments", number));
                TopicPartition { topic: topic.into(), partition: number.parse().unwrap() }
            };
            let partitions: Vec<TopicPartition> = list().map(partition).collect();
            let event = match words[2] {
                "wanted" => GroupEvent::AssignmentMade {
                    broker: 1,
                    group: "g".into(),
                    epoch: 4,
                    assignor: "range".into(),
                    assignment: Vec::new(),
                    topics: words[3].split(',').map(Name::from).collect(),
                },
                "owns" => GroupEvent::AssignmentChanged { consumer, owned: partitions },
                "closed" => GroupEvent::ConsumerClosed { consumer },
                "last" => GroupEvent::GroupStateChanged {
                    broker: 1,
                    group: "g".into(),
                    group_type: GroupType::Classic,
                    before: Some(GroupState::Stable),
                    state: GroupState::Empty,
                    epoch: 4,
                },
                _ => GroupEvent::CallbackStarted {
                    consumer,
                    callback: Callback::Revoked,
                    partitions,
                    generation: 1,
                    is_librdkafka: false,
                    owned: Vec::new(),
                },
            };
            let moment = Moment { time, sequence: 0 };
            let kind = match words[2] {
                "deleted" => EventKind::TopicDeleted { topic: words[1].into() },
                _ => EventKind::Group(event),
            };
            tracker.take(&Event { moment, index: 0, cause: None, kind });
        }
        let stood = tracker.of("g", Time::from_millis(until));
        assert_eq!((stood.now, stood.partition_time.millis(), stood.stopped, stood.moved), expected, "{steps}");
    }

    const START: &str = "9000 A owns 0,1,2; 9000 B owns 3,4,5";

    #[test]
    fn a_deleted_topic_has_no_downtime() {
        let deletion = "18000 A revoked 0,1,2; 19000 orders deleted; 20000 B revoked 3,4,5";
        check(&format!("{START}; {deletion}"), 17_000, 60_000, (0, 3_000, 3, 0));
    }

    #[test]
    fn an_eager_join_stops_all_for_a_moment() {
        let join = "17600 A revoked 0,1,2; 17600 A owns; 17600 B revoked 3,4,5; 17600 B owns; 17700 A owns 0,1; \
                    17700 B owns 2,3; 17700 C owns 4,5";
        check(&format!("{START}; {join}"), 17_000, 24_000, (0, 600, 6, 3));
        check(&format!("{START}; {}", &join[..join.find("; 17700").unwrap()]), 17_000, 17_650, (6, 300, 6, 0));
    }

    #[test]
    fn a_cooperative_join_stops_what_moves() {
        let join = "19000 A revoked 2; 19000 A owns 0,1; 19000 B revoked 5; 19000 B owns 3,4; 22000 C owns 2,5; \
                    22000 A owns 0,1";
        check(&format!("{START}; {join}"), 17_000, 24_000, (0, 6_000, 2, 2));
    }

    #[test]
    fn a_departed_members_partitions_are_unowned() {
        check(&format!("{START}; 24100 B closed"), 24_000, 24_600, (3, 1_500, 3, 0));
        let three = "9000 A owns 0,1; 9000 B owns 2,3; 9000 C owns 4,5; 24100 B revoked 2,3; 24100 B closed";
        let eager = "26600 A revoked 0,1; 26600 A owns; 26600 C revoked 4,5; 26600 C owns; 26700 A owns 0,1,2; \
                     26700 C owns 3,4,5";
        check(&format!("{three}; {eager}"), 24_000, 30_000, (0, 5_600, 6, 2));
        let three = "9000 A owns 0,1; 9000 B owns 3,4; 9000 C owns 2,5; 24100 B closed";
        check(&format!("{three}; 25000 A owns 0,1,3; 25000 C owns 2,4,5"), 24_000, 30_000, (0, 1_800, 2, 2));
        check(&format!("{three}; 26000 A owns 0,1,4; 26200 C owns 2,3,5"), 24_000, 30_000, (0, 4_000, 2, 2));
    }

    #[test]
    fn unsubscribed_topics_have_no_downtime() {
        let both = "9000 A owns 0,1,p0,p1; 9000 x wanted orders,payments";
        // An eager member revokes before the new assignment is computed, a KIP-848 member afterwards.
        let eager = "20000 A revoked 0,1,p0,p1; 20000 A owns; 20100 x wanted orders; 20200 A owns 0,1";
        check(&format!("{both}; {eager}"), 17_000, 90_000, (0, 600, 4, 0));
        let later = "20000 x wanted orders; 20100 A revoked p0,p1; 20100 A owns 0,1";
        check(&format!("{both}; {later}"), 17_000, 90_000, (0, 0, 0, 0));
        // The topic is subscribed again, and then its owner closes.
        let again = "30000 x wanted orders,payments; 30000 A owns 0,1,p0,p1; 40000 A closed";
        check(&format!("{both}; {later}; {again}"), 17_000, 41_000, (4, 4_000, 4, 0));
    }

    #[test]
    fn an_empty_group_has_no_downtime() {
        check(&format!("{START}; 24100 B closed; 24200 A closed; 24300 x last"), 24_000, 90_000, (0, 900, 6, 0));
        check(&format!("{START}; 24100 B closed; 24200 x last; 24200 A closed"), 24_000, 90_000, (0, 300, 3, 0));
    }
}
