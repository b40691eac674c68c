//! What a member is doing, in a line for its card.

use engine::group::{Callback, ClientMemberState, GroupState, GroupType};
use engine::snapshot::ClientProcess;
use picture::{Icon, Tone};

use super::STATES;
use super::member::Member;
use super::model::Model;
use crate::ownership::Kind;

/// The shortest wordings of the two usual statuses.
pub const IDLE: &str = "Idle";
pub const READING: &str = "Reading";

/// The same status in several wordings, the longest first.
pub struct Status {
    pub wordings: Vec<String>,
    /// The listener call behind it, which is shown instead where it fits.
    pub call: Option<String>,
    /// What is wrong, if something is.
    pub alarm: Option<(Icon, Tone)>,
}

fn plain<const N: usize>(wordings: [&str; N]) -> Status {
    Status { wordings: wordings.map(str::to_owned).to_vec(), call: None, alarm: None }
}

fn alarm<const N: usize>(icon: Icon, tone: Tone, wordings: [&str; N]) -> Status {
    Status { alarm: Some((icon, tone)), ..plain(wordings) }
}

pub fn of(model: &Model<'_>, member: &Member<'_>) -> Status {
    let status = activity(model, member);
    if !member.is_slow || !member.client.is_running() || member.is_leaving {
        return status;
    }
    let short = if member.client.is_paused { "Slow, busy" } else { "Slow" };
    let wordings =
        status.wordings.iter().map(|wording| format!("Slow · {wording}")).chain([short.to_owned()]).collect();
    Status { wordings, call: None, alarm: status.alarm.or(Some((Icon::Clock, Tone::Warn))) }
}

fn activity(model: &Model<'_>, member: &Member<'_>) -> Status {
    trouble(model, member)
        .or_else(|| in_callback(model, member))
        .or_else(|| processing(model, member))
        .or_else(|| at_barrier(model, member))
        .or_else(|| reconciling(model, member))
        .unwrap_or_else(|| match member.held.len() {
            0 if member.record.is_none() && member.client.state == ClientMemberState::Unsubscribed => {
                plain(["Not subscribed to any topic", "Unsubscribed"])
            }
            0 if model.group.is_none() => plain(["Looking for the coordinator", "No coordinator", "Joining"]),
            0 if member.record.is_none() => plain(["Joining the group", "Joining"]),
            0 if model.state() != GroupState::Stable || !member.target.is_empty() => {
                plain(["Waiting for an assignment", "Waiting"])
            }
            0 => plain(["Idle: it has no partition", IDLE]),
            count => plain([&format!("Reads {}", units::count(count, "partition")), READING]),
        })
}

fn trouble(model: &Model<'_>, member: &Member<'_>) -> Option<Status> {
    let client = &member.client;
    let crashed = || {
        let ago = model.input.now.since(model.latest(member.place, &[Kind::Crashes])?).0 / 1_000_000;
        (ago > 0).then(|| format!("Crashed {} ago", units::short_duration(ago * 1_000_000)))
    };
    let refusal = model.input.run().audit.refusal_of(model.roster.names[member.place]);
    Some(match client.process {
        _ if !member.has_started => plain(["Not started yet", "Not started"]),
        ClientProcess::Crashed => alarm(Icon::Bolt, Tone::Bad, [crashed().as_deref().unwrap_or("Crashed"), "Crashed"]),
        ClientProcess::Frozen => {
            let at = client.record.map(|record| format!("Frozen at offset {}", record.offset));
            alarm(Icon::Pause, Tone::Warn, [at.as_deref().unwrap_or("Frozen"), "Frozen"])
        }
        _ if refusal.is_some() => alarm(Icon::Cross, Tone::Bad, [refusal?.error_name(), "Refused"]),
        _ if client.error.is_some() => alarm(Icon::Cross, Tone::Bad, [client.error?, "Failed"]),
        _ if client.is_closed && member.record.is_some() => plain(["Closed, but still a member", "Closed"]),
        _ if client.is_closed => plain(["Left the group", "Left"]),
        _ if member.is_leaving => alarm(Icon::Arrow, Tone::Dim, ["Leaving the group", "Leaving"]),
        _ if client.state == ClientMemberState::Stale => {
            alarm(Icon::Clock, Tone::Bad, ["Exceeded max.poll.interval.ms", "Poll timeout"])
        }
        _ if client.is_paused => alarm(Icon::Clock, Tone::Warn, ["Busy: not calling poll()", "Not polling", "Busy"]),
        _ => return None,
    })
}

fn call(model: &Model<'_>, member: &Member<'_>, callback: Callback, rows: &[usize]) -> Option<String> {
    let names = rows.iter().take(4).map(|&row| model.ledger.rows[row].partition.to_string());
    let name = callback.name_in(member.client.is_librdkafka);
    (rows.len() < 4 && model.shows(STATES)).then(|| format!("{name}({})", names.collect::<Vec<_>>().join(", ")))
}

fn in_callback(model: &Model<'_>, member: &Member<'_>) -> Option<Status> {
    let (callback, partitions) = member.client.callback.filter(|(_, partitions)| !partitions.is_empty())?;
    let rows: Vec<usize> = partitions.iter().filter_map(|partition| model.ledger.place(partition)).collect();
    let verb = match callback {
        Callback::Revoked => "Revoking",
        Callback::Lost => "Lost",
        Callback::Assigned => "Loading",
    };
    let status = plain([&format!("{verb} {}", model.ledger.list(&rows)), verb]);
    Some(Status { call: call(model, member, callback, &rows), ..status })
}

fn processing(model: &Model<'_>, member: &Member<'_>) -> Option<Status> {
    let record = member.client.record?;
    let (offset, count) = (record.offset, record.delivery_count);
    let partition = model.ledger.label(model.ledger.place(&record.partition)?);
    let long = format!("Processing offset {offset} of {partition}");
    Some(match count {
        ..=1 => plain([&long, &format!("Offset {offset}")]),
        _ => plain([&format!("{long}, delivery {count}"), &format!("Delivery {count}")]),
    })
}

fn at_barrier(model: &Model<'_>, member: &Member<'_>) -> Option<Status> {
    let has_rejoined = member.record.filter(|_| model.is_at_barrier())?.is_joining;
    let is_told = member.client.state != ClientMemberState::Stable;
    Some(match model.state() {
        GroupState::PreparingRebalance if !has_rejoined && is_told => plain(["About to rejoin", "Rejoining"]),
        GroupState::PreparingRebalance if !has_rejoined => {
            plain(["Finds out at its next heartbeat", "Not told yet", "Not told"])
        }
        _ if !member.held.is_empty() => plain(["Rejoined, and still reading", "Still reading", "Reading"]),
        _ => plain(["Waiting at the barrier", "Waiting"]),
    })
}

fn reconciling(model: &Model<'_>, member: &Member<'_>) -> Option<Status> {
    member.record.filter(|_| model.protocol() == GroupType::Consumer)?;
    let rows = |is_wanted: &dyn Fn(usize) -> bool| (0..model.partitions.len()).filter(|&row| is_wanted(row)).collect();
    let is_due = |row: &usize| model.partitions[*row].destination.is_some();
    let leaving: Vec<usize> = member.held.iter().copied().filter(is_due).collect();
    if !leaving.is_empty() {
        let list = model.ledger.list(&leaving);
        return Some(plain([&format!("Gives up {list} at its next heartbeat"), "Not told yet", "Not told"]));
    }
    let coming: Vec<usize> = rows(&|row| model.partitions[row].destination == Some(member.place));
    if !coming.is_empty() {
        let list = model.ledger.list(&coming);
        let waiting = format!("Waiting for {list}");
        let is_free = coming.iter().all(|&row| model.partitions[row].is_in_transit());
        let longest = if is_free { format!("Gets {list} at its next heartbeat") } else { waiting.clone() };
        return Some(plain([&longest, &waiting, if member.held.is_empty() { "Waiting" } else { "Reading" }]));
    }
    let given_up: Vec<usize> = rows(&|row| model.partitions[row].origin == Some(member.place));
    (!given_up.is_empty()).then(|| Status {
        call: call(model, member, Callback::Revoked, &given_up),
        ..plain([&format!("Gave up {}", model.ledger.list(&given_up)), "Reading"])
    })
}
