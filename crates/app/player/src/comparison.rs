//! Sentences about where keys land: how compared runs differ, and what a key in two partitions breaks.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use engine::downtime::DowntimeTracker;
use engine::event::Name;
use engine::snapshot::TopicSnapshot;
use engine::{Snapshot, Time};
use messages::{grouped, tr, trn};
use views::moved::Keys;

/// By topic and key bytes: the key as text, and the partitions that hold it.
type Placement = BTreeMap<(Name, Rc<[u8]>), (Name, BTreeSet<u32>)>;

/// "3 of 4 keys land elsewhere".
pub fn keys_sentence(keys: &Keys) -> String {
    match (keys.compared, keys.moved_count) {
        (0, _) => tr!("No key has been written in both runs yet").to_string(),
        (1, 0) => tr!("The key lands in the same partition").to_string(),
        (1, _) => tr!("The key lands elsewhere").to_string(),
        (shared, 0) => tr!("All {shared} keys land in the same partitions", shared = grouped(shared)),
        (shared, differing) => trn!(
            differing,
            "{differing} of {shared} keys lands elsewhere",
            "{differing} of {shared} keys land elsewhere",
            shared = grouped(shared)
        ),
    }
}

/// The time that partitions have spent without an owner in each run. `None` if no run has a group.
pub fn paused_sentence(runs: &[&DowntimeTracker], now: Time) -> Option<String> {
    runs.iter().find_map(|run| run.groups().next())?;
    let total = |run: &&DowntimeTracker| {
        let paused = run.groups().map(|group| run.of(group, now).since_change.0).reduce(u64::saturating_add);
        paused.map_or_else(|| tr!("no group").to_owned(), messages::duration)
    };
    let totals: Vec<String> = runs.iter().map(total).collect();
    Some(tr!(
        "Paused since the last join or leave, summed over partitions: {durations}",
        durations = totals.join(" / ")
    ))
}

/// One sentence for each key whose placement breaks its order, compaction or a join. Only the records that the snapshot
/// holds are considered.
pub fn breaks(snapshot: &Snapshot) -> Vec<String> {
    let placement = placement(snapshot);
    let mut breaks = Vec::new();
    for ((topic, _), (key, partitions)) in placement.iter().filter(|(_, (_, partitions))| partitions.len() > 1) {
        let names = names(topic, partitions);
        breaks.push(format!("{key} has records in {names}, so they can be read out of order."));
        if is_compacted(snapshot, topic) {
            breaks.push(format!(
                "Compaction works within one partition, so {names} each keep their own latest value for {key}."
            ));
        }
    }
    breaks.extend(broken_joins(snapshot, &placement));
    breaks
}

/// Keys that two topics with the same partition count hold under different partition numbers.
fn broken_joins(snapshot: &Snapshot, placement: &Placement) -> Vec<String> {
    let mut breaks = Vec::new();
    let pairs = topics(snapshot).enumerate().flat_map(|(index, left)| {
        let others = topics(snapshot).skip(index + 1);
        others.filter(|right| right.partitions.len() == left.partitions.len()).map(move |right| (left, right))
    });
    for (left, right) in pairs {
        for ((topic, key), (text, partitions)) in placement.iter().filter(|((topic, _), _)| *topic == left.name) {
            let Some((_, others)) = placement.get(&(right.name.clone(), key.clone())) else { continue };
            if partitions.is_disjoint(others) {
                breaks.push(format!(
                    "{text} is in {} and in {}. A join matches partitions by number, so it misses this key.",
                    names(topic, partitions),
                    names(&right.name, others),
                ));
            }
        }
    }
    breaks
}

fn topics(snapshot: &Snapshot) -> impl Iterator<Item = &TopicSnapshot> {
    snapshot.topics.iter().filter(|topic| !topic.is_internal)
}

fn placement(snapshot: &Snapshot) -> Placement {
    let mut placement = Placement::new();
    for topic in topics(snapshot) {
        for partition in &topic.partitions {
            for record in &partition.records {
                let (Some(key), Some(text)) = (&record.record.key, &record.record.key_text) else { continue };
                let entry = placement.entry((topic.name.clone(), key.clone()));
                entry.or_insert_with(|| (text.clone(), BTreeSet::new())).1.insert(partition.partition);
            }
        }
    }
    placement
}

fn is_compacted(snapshot: &Snapshot, topic: &str) -> bool {
    let found = snapshot.topics.iter().find(|one| &*one.name == topic);
    let policy = found.and_then(|topic| topic.configs.get("cleanup.policy"));
    policy.is_some_and(|value| value.split(',').any(|part| part.trim() == "compact"))
}

/// "events-0 and events-5".
fn names(topic: &str, partitions: &BTreeSet<u32>) -> String {
    units::list(partitions.iter().map(|partition| format!("{topic}-{partition}")))
}

#[cfg(test)]
mod tests {
    use engine::event::{Event, EventKind, Moment, TopicPartition};
    use engine::group::GroupEvent;
    use serde_json::{from_value, json};

    use super::*;
    use crate::Player;

    /// A topic after these keys were sent to these partitions.
    fn placed(topic: &str, keys: &[(&str, u32)]) -> Snapshot {
        let scenario =
            json!({ "name": "t", "topic": [{ "name": topic, "partitions": 6 }], "producer": [{ "name": "p" }] });
        let mut player = Player::new(vec![(from_value(scenario).expect("a scenario"), Vec::new())]).expect("valid");
        player.to_start();
        for (key, partition) in keys {
            let send = json!({ "do": "send", "producer": "p", "topic": topic, "key": key, "partition": partition });
            player.act(None, &from_value(send).expect("a command")).expect("valid");
        }
        player.seek(Time::from_millis(1_000));
        player.snapshot(0, 10)
    }

    #[test]
    fn pauses_are_listed_by_run() {
        let paused_for = |micros: u64| {
            let group = Name::from("g");
            let member = Name::from("A-id");
            let client = Name::from("A");
            let owned = vec![TopicPartition { topic: "events".into(), partition: 0 }];
            let owns = |owned| GroupEvent::AssignmentChanged { consumer: "A".into(), owned };
            let joins = GroupEvent::MemberJoined { broker: 1, group, member, client, instance: None };
            let mut tracker = DowntimeTracker::default();
            for (time, event) in [(0, joins), (0, owns(owned.clone())), (0, owns(Vec::new())), (micros, owns(owned))] {
                let moment = Moment { time: Time(time), sequence: 0 };
                tracker.take(&Event { moment, index: 0, cause: None, kind: EventKind::Group(event) });
            }
            tracker
        };
        let none = DowntimeTracker::default();
        let sentence = paused_sentence(&[&paused_for(1_600_000), &paused_for(6_549_999), &none], Time(9_000_000));
        assert!(sentence.expect("two runs have a group").ends_with(": 1.6 s / 6.5 s / no group"));
        assert_eq!(paused_sentence(&[&none], Time::ZERO), None);
    }

    #[test]
    fn a_key_in_two_partitions_breaks_order_and_compaction() {
        let mut snapshot = placed("events", &[("a", 0), ("a", 5), ("b", 2)]);
        assert_eq!(breaks(&snapshot), ["a has records in events-0 and events-5, so they can be read out of order."]);
        snapshot.topics[0].configs.insert("cleanup.policy".into(), "compact,delete".into());
        assert!(breaks(&snapshot)[1].starts_with("Compaction works within one partition"));
    }

    #[test]
    fn a_key_under_another_partition_number_breaks_a_join() {
        let mut snapshot = placed("orders", &[("a", 0), ("b", 1)]);
        snapshot.topics.extend(placed("payments", &[("a", 2), ("b", 1)]).topics);
        let expected =
            "a is in orders-0 and in payments-2. A join matches partitions by number, so it misses this key.";
        assert_eq!(breaks(&snapshot), [expected]);
    }
}
