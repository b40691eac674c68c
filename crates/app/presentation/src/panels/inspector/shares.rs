//! The state of the records of a share group, in words.

use engine::Snapshot;
use engine::event::TopicPartition;
use engine::share::RecordState;
use engine::snapshot::{HeldRecord, InFlightRecord, ShareConsumerSnapshot, SharePartitionSnapshot};

/// "tasks-0@3, delivery 2, acknowledged with RENEW, locked until 34.500 s".
pub fn holds(snapshot: &Snapshot, member: &ShareConsumerSnapshot, held: &HeldRecord) -> String {
    let said = held.acknowledgement.map_or_else(String::new, |said| format!(", acknowledged with {}", said.name()));
    let at_leader = of_partition(snapshot, &held.partition)
        .filter(|state| state.group == member.group)
        .find_map(|state| record(state, held.offset));
    let lock = match at_leader.filter(|known| known.member.as_ref() == Some(&member.member)) {
        Some(known) => known.locked_until.map_or_else(String::new, |until| format!(", locked until {until}")),
        None => ", lock lost".to_owned(),
    };
    format!("{}@{}, delivery {}{said}{lock}", held.partition, held.offset, held.delivery_count)
}

/// What a share group does with each of its partitions, in a line each.
pub fn of_group(snapshot: &Snapshot, group: &str) -> Vec<String> {
    let line = |state: &SharePartitionSnapshot| {
        let Some(start) = state.start_offset else {
            return format!("{}: not loaded by its leader yet", state.partition);
        };
        let held = state.in_flight.iter().filter(|record| record.state == RecordState::Acquired).count();
        let lag =
            state.persisted.and_then(|persisted| persisted.lag).map_or_else(String::new, |lag| format!(", lag {lag}"));
        format!("{}: start offset {start}, {held} held{lag}", state.partition)
    };
    snapshot.share_partitions.iter().filter(|state| *state.group == *group).map(line).collect()
}

/// How a record of a partition fares in each share group that has to do with it.
pub fn of_record(snapshot: &Snapshot, partition: &TopicPartition, offset: u64) -> Vec<String> {
    let line = |state: &SharePartitionSnapshot| format!("{}: {}", state.group, fate(snapshot, state, offset));
    of_partition(snapshot, partition).map(line).collect()
}

/// "ACQUIRED by worker-1 until 34.500 s, delivery 2".
fn fate(snapshot: &Snapshot, state: &SharePartitionSnapshot, offset: u64) -> String {
    match record(state, offset) {
        Some(known) => {
            let by = owner(snapshot, known).map_or_else(String::new, |name| format!(" by {name}"));
            let until = known.locked_until.map_or_else(String::new, |until| format!(" until {until}"));
            format!("{}{by}{until}, delivery {}", known.state.name(), known.delivery_count)
        }
        None if state.start_offset.is_some_and(|start| offset < start) => "complete, below the start offset".to_owned(),
        None => "not delivered yet".to_owned(),
    }
}

pub fn of_partition<'a>(
    snapshot: &'a Snapshot,
    partition: &TopicPartition,
) -> impl Iterator<Item = &'a SharePartitionSnapshot> {
    snapshot.share_partitions.iter().filter(move |state| state.partition == *partition)
}

fn record(state: &SharePartitionSnapshot, offset: u64) -> Option<&InFlightRecord> {
    state.in_flight.iter().find(|known| known.offset == offset)
}

/// Who holds a record: its name, else its id if its process is gone.
pub fn owner<'a>(snapshot: &'a Snapshot, known: &'a InFlightRecord) -> Option<&'a str> {
    let id = known.member.as_ref()?;
    let member = snapshot.share_consumers.iter().find(|member| member.member == *id);
    Some(member.map_or(&**id, |member| &member.name))
}

#[cfg(test)]
mod tests {
    use super::*;
    use engine::Time;
    use engine::share::AcknowledgeType;

    fn tasks() -> TopicPartition {
        TopicPartition { topic: "tasks".into(), partition: 0 }
    }

    /// Offset 3 is held by worker-1, 4 was given back; everything below 3 is done.
    fn snapshot() -> Snapshot {
        let held = InFlightRecord {
            offset: 3,
            state: RecordState::Acquired,
            delivery_count: 2,
            member: Some("id-1".into()),
            locked_until: Some(Time::from_millis(34_500)),
        };
        let again = InFlightRecord {
            offset: 4,
            state: RecordState::Available,
            member: None,
            locked_until: None,
            ..held.clone()
        };
        let state = SharePartitionSnapshot {
            group: "workers".into(),
            partition: tasks(),
            leader: Some(1),
            state_partition: 7,
            coordinator: Some(1),
            start_offset: Some(3),
            end_offset: Some(5),
            in_flight: vec![held, again],
            persisted: None,
        };
        let worker = ShareConsumerSnapshot {
            name: "worker-1".into(),
            group: "workers".into(),
            member: "id-1".into(),
            ..ShareConsumerSnapshot::default()
        };
        Snapshot { share_partitions: vec![state], share_consumers: vec![worker], ..Snapshot::default() }
    }

    fn check(offset: u64, expected: &str) {
        assert_eq!(of_record(&snapshot(), &tasks(), offset), [format!("workers: {expected}")]);
    }

    #[test]
    fn the_fate_of_a_record_is_described() {
        check(2, "complete, below the start offset");
        check(3, "ACQUIRED by worker-1 until 34.500 s, delivery 2");
        check(4, "AVAILABLE, delivery 2");
        check(5, "not delivered yet");
    }

    #[test]
    fn a_member_that_lost_a_lock_is_described_so() {
        let snapshot = snapshot();
        let member = &snapshot.share_consumers[0];
        let held =
            |offset, acknowledgement| HeldRecord { partition: tasks(), offset, delivery_count: 2, acknowledgement };
        let renewed = holds(&snapshot, member, &held(3, Some(AcknowledgeType::Renew)));
        assert_eq!(renewed, "tasks-0@3, delivery 2, acknowledged with RENEW, locked until 34.500 s");
        assert_eq!(holds(&snapshot, member, &held(4, None)), "tasks-0@4, delivery 2, lock lost");
    }

    #[test]
    fn a_group_is_described_by_partitions() {
        assert_eq!(of_group(&snapshot(), "workers"), ["tasks-0: start offset 3, 1 held"]);
        assert!(of_group(&snapshot(), "others").is_empty());
    }
}
