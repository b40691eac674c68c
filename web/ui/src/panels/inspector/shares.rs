//! Share groups in the inspector: a member with what it holds, a share partition record by record, one record.
//!
//! A record's state is its leader's; what a member holds is what the member believes.

use engine::Snapshot;
use engine::event::TopicPartition;
use engine::share::RecordState;
use engine::snapshot::{HeldRecord, InFlightRecord, ShareConsumerSnapshot, SharePartitionSnapshot};
use yew::{Html, html};

use super::{facts, groups, items, text};

/// Columns of the table of records, and whether numbers stand in them.
const HEADS: [(&str, bool); 5] =
    [("Offset", true), ("State", false), ("Held by", false), ("Delivery", true), ("Locked until", true)];
/// Records that are listed; more are counted.
const RECORDS_MAX: usize = 100;

/// A member: its process, its place in the group, and the records in its hands.
pub(super) fn member(snapshot: &Snapshot, found: &ShareConsumerSnapshot) -> Html {
    let state = match (&found.error, found.is_closed, found.is_manual, found.is_paused) {
        (Some(error), ..) => format!("failed with {error}"),
        (None, true, ..) => "closed".to_owned(),
        (None, false, true, _) => "waiting for your calls".to_owned(),
        (None, false, false, true) => "not polling".to_owned(),
        (None, false, false, false) => "polling".to_owned(),
    };
    let mut held: Vec<String> = found.held.iter().take(RECORDS_MAX).map(|one| holds(snapshot, found, one)).collect();
    if found.held.len() > RECORDS_MAX {
        held.push(format!("and {} more", found.held.len() - RECORDS_MAX));
    }
    let [accepted, released, rejected] = found.acknowledged_counts;
    let mut rows = vec![
        ("state", text(state)),
        ("group.id", text(&found.group)),
        ("acknowledgement", text(if found.is_explicit { "explicit" } else { "implicit" })),
        ("member id", text(if found.member.is_empty() { "none" } else { &found.member })),
        ("member state", text(found.state.name())),
        ("member epoch", text(found.epoch)),
        ("subscription", text(found.topics.join(", "))),
        ("assignment", text(groups::list(&found.assigned))),
        ("acquired records", items(&held, "none")),
    ];
    rows.extend(found.working_on.as_ref().map(|work| {
        ("processing", text(format!("{}@{} until {}", work.partition, work.offset, units::clock(work.until.0, 3))))
    }));
    rows.extend([
        ("records polled", text(found.read_count)),
        ("acknowledged", text(format!("{accepted} ACCEPT, {released} RELEASE, {rejected} REJECT"))),
    ]);
    rows.extend(found.heartbeat_due.map(|due| ("next heartbeat", text(due))));
    facts(text(format!("Share consumer {}", found.name)), rows)
}

/// "tasks-0@3, delivery 2, acknowledged with RENEW, locked until 34.500 s".
fn holds(snapshot: &Snapshot, member: &ShareConsumerSnapshot, held: &HeldRecord) -> String {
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
pub(super) fn of_group(snapshot: &Snapshot, group: &str) -> Vec<String> {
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

/// What share groups do with a partition: offsets, where its state is kept, and its records.
pub(super) fn shared(snapshot: &Snapshot, partition: &TopicPartition) -> Html {
    of_partition(snapshot, partition).map(|state| share_partition(snapshot, state)).collect()
}

fn share_partition(snapshot: &Snapshot, state: &SharePartitionSnapshot) -> Html {
    let broker = |id: Option<u32>| id.map_or_else(|| "no broker".to_owned(), |id| format!("broker {id}"));
    let offset = |offset: Option<u64>| offset.map_or_else(|| text("not loaded yet"), text);
    let mut rows = vec![
        ("start offset", offset(state.start_offset)),
        ("end offset", offset(state.end_offset)),
        ("share coordinator", text(broker(state.coordinator))),
        ("stored in", text(format!("__share_group_state-{}", state.state_partition))),
    ];
    rows.push(match state.persisted {
        None => ("persisted state", text("nothing yet")),
        Some(written) => (
            "persisted state",
            text(format!(
                "start offset {}, delivery complete count {}, leader epoch {}",
                written.start_offset, written.delivery_complete_count, written.leader_epoch
            )),
        ),
    });
    rows.extend(state.persisted.and_then(|written| written.lag).map(|lag| ("lag", text(lag))));
    html! {
        <div class="inspector-part" key={state.group.to_string()}>
            { facts(text(format!("In share group {}", state.group)), rows) }
            { records(snapshot, state) }
        </div>
    }
}

/// A row for each record between start and end offset.
fn records(snapshot: &Snapshot, state: &SharePartitionSnapshot) -> Html {
    if state.in_flight.is_empty() {
        return html! { <p class="empty">{ "No records are in flight." }</p> };
    }
    let row = |known: &InFlightRecord| {
        html! {
            <tr key={known.offset}>
                <td class="number">{ known.offset }</td><td>{ known.state.name() }</td><td>{ owner(snapshot, known).unwrap_or("–") }</td>
                <td class="number">{ known.delivery_count }</td><td class="number">{ known.locked_until.map_or_else(|| "–".to_owned(), |until| until.to_string()) }</td>
            </tr>
        }
    };
    let surplus = state.in_flight.len().saturating_sub(RECORDS_MAX);
    html! {
        <>
            <div class="table-frame" tabindex="0" role="region" aria-label={format!("Records in flight in {}", state.group)}>
                <table class="table">
                    <thead><tr>{ for HEADS.map(|(name, is_number)| html! { <th key={name} scope="col" class={is_number.then_some("number")}>{ name }</th> }) }</tr></thead>
                    <tbody>{ for state.in_flight.iter().take(RECORDS_MAX).map(row) }</tbody>
                </table>
            </div>
            if surplus > 0 { <p class="hint">{ format!("and {surplus} more") }</p> }
        </>
    }
}

/// How a record of a partition fares in each share group that has to do with it.
pub(super) fn of_record(snapshot: &Snapshot, partition: &TopicPartition, offset: u64) -> Vec<String> {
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

fn of_partition<'a>(
    snapshot: &'a Snapshot,
    partition: &TopicPartition,
) -> impl Iterator<Item = &'a SharePartitionSnapshot> {
    snapshot.share_partitions.iter().filter(move |state| state.partition == *partition)
}

fn record(state: &SharePartitionSnapshot, offset: u64) -> Option<&InFlightRecord> {
    state.in_flight.iter().find(|known| known.offset == offset)
}

/// Who holds a record: its name, else its id if its process is gone.
fn owner<'a>(snapshot: &'a Snapshot, known: &'a InFlightRecord) -> Option<&'a str> {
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
