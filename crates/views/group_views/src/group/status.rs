//! What a member is doing, in one line.

use analysis::groups::Member;
use engine::group::{Callback, ClientMemberState, GroupState, GroupType};
use engine::snapshot::ConsumerState;
use messages::{tr, trn};
use parts::Status;
use picture::Tone;
use viewkit::Find;

use super::model::Model;
use super::{EPOCHS, HEARTBEATS, STATES};
use crate::ownership::Kind;

fn plain<const N: usize>(wordings: [&str; N]) -> Status {
    Status { wordings: wordings.map(str::to_owned).to_vec(), tone: Tone::Dim, icon: None }
}

/// A member that simply reads has no status, and the steps of a rebalance have one only in the layer `states`.
pub fn of(model: &Model<'_>, member: &Member<'_>) -> Option<Status> {
    let step = || at_barrier(model, member).or_else(|| reconciling(model, member));
    let own = trouble(model, member)
        .or_else(|| in_callback(model, member))
        .or_else(|| processing(model, member))
        .or_else(|| if model.shows(STATES) { step() } else { None })
        .or_else(|| ordinary(model, member));
    let status = with_part(model, member, own);
    if !model.is_slow(member) || !member.client.is_running() || member.is_leaving() {
        return status.map(|status| with_role(model, member, status)).or_else(|| Some(plain([&role(model, member)?])));
    }
    let both = status.iter().flat_map(|status| &status.wordings).map(|wording| format!("{} · {wording}", tr!("Slow")));
    let short = if member.client.is_paused { tr!("Slow, busy") } else { tr!("Slow") };
    Some(Status { wordings: both.chain([short.to_owned()]).collect(), tone: Tone::Warn, icon: None })
}

/// Adds whether a member blocks or waits in the leading explanation.
fn with_part(model: &Model<'_>, member: &Member<'_>, own: Option<Status>) -> Option<Status> {
    match (own, viewkit::status::in_explanation(model.input, model.roster.names[member.place])) {
        (Some(own), Some(part)) if part.is_alarming() => {
            let both = own.wordings.iter().map(|wording| format!("{wording} · {}", part.wordings[0]));
            let wordings = both.chain(part.wordings.iter().cloned()).collect();
            Some(Status { wordings, ..if own.is_alarming() { own.clone() } else { part } })
        }
        (Some(own), Some(_)) if own.is_alarming() => Some(own),
        (own, part) => part.or(own),
    }
}

/// "Epoch 4", or "Leader" for the member that computes a classic group's assignment.
fn role(model: &Model<'_>, member: &Member<'_>) -> Option<String> {
    let record = member.record.filter(|_| model.shows(EPOCHS))?;
    match model.protocol() {
        GroupType::Classic => (model.group?.leader.as_ref() == Some(&record.member)).then(|| tr!("Leader").to_owned()),
        _ => Some(tr!("Epoch {epoch}", epoch = member.epoch()?)),
    }
}

fn with_role(model: &Model<'_>, member: &Member<'_>, mut status: Status) -> Status {
    let Some(role) = role(model, member) else { return status };
    let both = Vec::from_iter(status.wordings.iter().map(|wording| format!("{wording} · {role}")));
    status.wordings.splice(..0, both);
    status
}

/// The status of a member that has no problem.
fn ordinary(model: &Model<'_>, member: &Member<'_>) -> Option<Status> {
    // Between the two rounds of a cooperative rebalance, the group is stable for a moment.
    let is_rebalancing = model.state() != GroupState::Stable || model.partitions.iter().any(|it| it.is_in_transit());
    let is_waiting = member.record.is_none() || is_rebalancing || !member.target.is_empty();
    let has_pile = member.held.iter().any(|row| model.pile(*row).is_some());
    let records: u64 = member.held.iter().filter_map(|row| model.backlogs.get(*row)).map(|it| it.unread()).sum();
    Some(match member.held.len() {
        0 if member.record.is_none() && member.client.state == ClientMemberState::Unsubscribed => {
            plain([tr!("Not subscribed to any topic"), tr!("Unsubscribed")])
        }
        0 if model.group.is_none() => {
            plain([tr!("Looking for the coordinator"), tr!("No coordinator"), tr!("Joining")])
        }
        0 if member.record.is_none() && model.shows(STATES) => plain([tr!("Joining the group"), tr!("Joining")]),
        0 if is_waiting => plain([tr!("Waiting for an assignment"), tr!("Waiting")]),
        0 => remark(model, member, tr!("Idle")).unwrap_or(plain([tr!("Idle: it has no partition"), tr!("Idle")])),
        _ if has_pile => plain([&trn!(records, "{records} unread", "{records} unread")]),
        _ => return was_idle(model, member).or_else(|| remark(model, member, "")),
    })
}

fn was_idle(model: &Model<'_>, member: &Member<'_>) -> Option<Status> {
    model.compared.as_ref().filter(|compared| compared.was_idle(model, model.roster.names[member.place]))?;
    let named = model.input.compared_titles().map(|[setting, _]| tr!("Was idle with {setting}"));
    Some(Status { wordings: named.into_iter().chain([tr!("Was idle").to_owned()]).collect(), ..plain([]) })
}

/// What sets a member apart: that it leads, its subscription, or its configs. `usual` is for a line without room.
fn remark(model: &Model<'_>, member: &Member<'_>, usual: &str) -> Option<Status> {
    let group = model.group?;
    let record = member.record?;
    let is_classic = member.client.is_classic;
    let topics = Vec::from_iter(record.topics.iter().map(|topic| &**topic)).join(", ");
    let is_mixed = model.joined().any(|other| other.client.is_classic != is_classic);
    let client = model.input.run().snapshot.consumer(model.roster.names[member.place]);
    Some(match client.and_then(|it| it.rack.as_ref()) {
        _ if model.shows(HEARTBEATS) && !model.shows(EPOCHS) && group.leader.as_ref() == Some(&record.member) => {
            plain([tr!("Group leader: runs the assignor"), tr!("Group leader"), usual])
        }
        _ if group.members.iter().any(|other| other.topics != record.topics) => {
            let count = trn!(topics = record.topics.len(), "{topics} topic", "{topics} topics");
            plain([&tr!("Subscribes to {topics}"), &tr!("Topics: {topics}"), &topics, &count])
        }
        _ if is_mixed && is_classic => plain([tr!("Classic protocol"), tr!("Classic")]),
        _ if is_mixed => plain([tr!("Consumer protocol"), "KIP-848"]),
        Some(rack) => plain([&tr!("In rack {rack}"), rack, usual]),
        None if record.instance.is_some() => plain([tr!("Static member"), tr!("Static")]),
        None => return None,
    })
}

/// The status that all views share, with the details that this view has room for.
fn trouble(model: &Model<'_>, member: &Member<'_>) -> Option<Status> {
    let Some(state) = member.state else { return Some(plain([tr!("Not started yet"), tr!("Not started")])) };
    // Most members are simply running, and looking each of them up would be slow in a large group.
    if state == ConsumerState::Running && model.input.run().audit.refusals().is_empty() {
        return None;
    }
    let mut status = viewkit::status::trouble(model.input, model.roster.names[member.place])?;
    let longer = match state {
        ConsumerState::Crashed => {
            let crash = model.latest(member.place, &[Kind::Crashes]);
            let seconds = crash.map_or(0, |crash| model.input.now.since(crash).0 / 1_000_000);
            let duration = messages::short_duration(seconds * 1_000_000);
            (seconds > 0).then(|| tr!("Crashed {duration} ago"))
        }
        ConsumerState::Frozen => {
            member.client.record.map(|record| tr!("Frozen at offset {offset}", offset = record.offset))
        }
        ConsumerState::Closed if member.record.is_some() => Some(tr!("Closed, but still a member").to_owned()),
        ConsumerState::Closed => Some(tr!("Left the group").to_owned()),
        ConsumerState::NotPolling => Some(tr!("Busy: not calling poll()").to_owned()),
        _ => None,
    };
    status.wordings.splice(..0, longer);
    Some(status)
}

/// Puts the listener's call before the wordings of a status, in the layer `states`.
fn with_call(model: &Model<'_>, member: &Member<'_>, callback: Callback, rows: &[usize], mut status: Status) -> Status {
    if rows.len() < 4 && model.shows(STATES) {
        let names = Vec::from_iter(rows.iter().map(|&row| model.ledger.rows[row].partition.to_string()));
        status.wordings.insert(0, format!("{}({})", callback.name_in(member.client.is_librdkafka), names.join(", ")));
    }
    status
}

fn in_callback(model: &Model<'_>, member: &Member<'_>) -> Option<Status> {
    let (callback, partitions) = member.client.callback.filter(|(_, partitions)| !partitions.is_empty())?;
    let rows: Vec<usize> = partitions.iter().filter_map(|partition| model.ledger.place(partition)).collect();
    let partitions = model.ledger.list(&rows);
    let status = match callback {
        Callback::Revoked => plain([&tr!("Revoking {partitions}"), tr!("Revoking")]),
        Callback::Lost => plain([&tr!("Lost {partitions}"), tr!("Lost" as "partitions")]),
        Callback::Assigned => plain([&tr!("Loading {partitions}"), tr!("Loading")]),
    };
    // A member that revokes at once is no news, unless the callbacks are asked for.
    let is_shown =
        model.shows(STATES) || callback != Callback::Revoked || member.client.busy_until > Some(model.input.now);
    is_shown.then(|| with_call(model, member, callback, &rows, status))
}

fn processing(model: &Model<'_>, member: &Member<'_>) -> Option<Status> {
    let record = member.client.record?;
    let offset = record.offset;
    let count = record.delivery_count;
    let partition = model.ledger.label(model.ledger.place(&record.partition)?);
    let long = tr!("Processing offset {offset} of {partition}");
    Some(match count {
        ..=1 => plain([&long, &tr!("Offset {offset}")]),
        _ => plain([
            &tr!("Processing offset {offset} of {partition}, delivery {number}", number = count),
            &tr!("Delivery {number}", number = count),
        ]),
    })
}

fn at_barrier(model: &Model<'_>, member: &Member<'_>) -> Option<Status> {
    if !model.is_at_barrier() {
        return None;
    }
    let has_rejoined = member.record?.is_joining;
    let is_told = member.client.state != ClientMemberState::Stable;
    Some(match model.state() {
        GroupState::PreparingRebalance if !has_rejoined && is_told => plain([tr!("About to rejoin"), tr!("Rejoining")]),
        GroupState::PreparingRebalance if !has_rejoined => {
            plain([tr!("Notified at its next heartbeat"), tr!("Not notified"), tr!("Unaware")])
        }
        _ if !member.held.is_empty() => {
            plain([tr!("Rejoined, and still reading"), tr!("Still reading"), tr!("Reading")])
        }
        _ => plain([tr!("Waiting at the barrier"), tr!("Waiting")]),
    })
}

fn reconciling(model: &Model<'_>, member: &Member<'_>) -> Option<Status> {
    if member.record.is_none() || model.protocol() != GroupType::Consumer {
        return None;
    }
    let rows = |is_wanted: &dyn Fn(usize) -> bool| (0..model.partitions.len()).filter(|&row| is_wanted(row)).collect();

    // The member still owns partitions that are due to move to another member.
    let is_due = |row: &usize| model.partitions[*row].destination.is_some();
    let leaving: Vec<usize> = member.held.iter().copied().filter(is_due).collect();
    if !leaving.is_empty() {
        let list = model.ledger.list(&leaving);
        return Some(plain([
            &tr!("Revokes {partitions} at its next heartbeat", partitions = list),
            tr!("Not notified"),
            tr!("Unaware"),
        ]));
    }

    // The member is due to receive partitions, but only after their previous owners have revoked them.
    let coming: Vec<usize> = rows(&|row| model.partitions[row].destination == Some(member.place));
    if !coming.is_empty() {
        let list = model.ledger.list(&coming);
        let waiting = tr!("Waiting for {partitions}", partitions = list);
        let is_free = coming.iter().all(|&row| model.partitions[row].is_in_transit());
        let longest =
            if is_free { tr!("Gets {partitions} at its next heartbeat", partitions = list) } else { waiting.clone() };
        return Some(plain([&longest, &waiting, if member.held.is_empty() { tr!("Waiting") } else { tr!("Reading") }]));
    }

    // The member has revoked partitions that have no new owner yet.
    let given_up: Vec<usize> = rows(&|row| model.partitions[row].origin == Some(member.place));
    let revoked = plain([&tr!("Revoked {partitions}", partitions = model.ledger.list(&given_up)), tr!("Reading")]);
    (!given_up.is_empty()).then(|| with_call(model, member, Callback::Revoked, &given_up, revoked))
}
