//! Generates the actions that reproduce each cause of a rebalance, and the switch that applies the fix.

use std::ops::RangeInclusive;

use client_logs::incident::{Cause, Event, Incident, Library, Protocol};

use super::draft::{POLL_INTERVAL, Recreation};
use super::group::{Group, TRIGGER_MS, WAIT_MS_MAX};
use super::names::plain;
use crate::wording::length;

const MOVED: &str = "timeline headline=moved";
const STOPPED: &str = "timeline headline=stopped";
const UNREAD: &str = "timeline headline=unread";
/// The maximum number of member restarts or late polls to simulate.
const REPEATS_MAX: usize = 5;
const LAST_REPEAT_MS: i64 = 600_000;
const OUTAGE_MS: i64 = 15_000;
/// The assumed downtime of a member if the logs have no timestamps.
const USUAL_ABSENCE_MS: i64 = 5_000;

/// Returns the time from an event until the event's member rejoins, or `None` if the member never rejoins.
fn absence_ms(incident: &Incident, index: usize) -> Option<i64> {
    let (event, later) = incident.events.get(index..)?.split_first()?;
    let member = event.member_index?;
    let is_return = |next: &&Event| next.cause == Cause::Joined && next.member_index == Some(member);
    let times = event.time_ms.zip(later.iter().find(is_return)?.time_ms);
    Some(times.map_or(USUAL_ABSENCE_MS, |(gone, back)| back - gone))
}

/// Returns the member index and the downtime for each time that a member left for this cause and returned.
fn absences(group: &Group<'_>, cause: Cause, range_ms: RangeInclusive<i64>) -> Vec<(usize, i64)> {
    let incident = group.draft.incident;
    let absence = |(index, event): (usize, &Event)| {
        let member = event.member_index.filter(|member| event.cause == cause && group.members.contains_key(member))?;
        Some((member, absence_ms(incident, index)?.clamp(*range_ms.start(), *range_ms.end())))
    };
    incident.events.iter().enumerate().filter_map(absence).take(REPEATS_MAX).collect()
}

/// Adds a `stop` and a `resume` action for each pause. Returns the time when the last pause ends.
fn play_pauses(group: &mut Group<'_>, pauses: &[(usize, i64)], [stop, resume]: [&str; 2]) -> i64 {
    let (mut start_ms, mut end_ms, mut played) = (TRIGGER_MS, TRIGGER_MS, Vec::new());
    for &(member, pause_ms) in pauses {
        let name = group.member(member);
        end_ms = start_ms + pause_ms;
        group.draft.act(start_ms, &format!("{name} {stop}"));
        group.draft.act(end_ms, &format!("{name} {resume}"));
        played.push(format!("{name} for {}", length(pause_ms)));
        start_ms = end_ms + group.settling_ms();
        if start_ms > LAST_REPEAT_MS {
            break;
        }
    }
    group.draft.assume(format!(
        "These members are interrupted: {}. The group becomes stable after each interruption.",
        units::list(played)
    ));
    end_ms
}

/// Adds a switch between rebalance protocols. This is used when the rebalance cannot be avoided.
fn with_better_protocol(mut group: Group<'_>, last_ms: i64) -> Recreation {
    let (protocols, view, fix) = match group.protocol {
        Protocol::Eager => {
            ("eager | cooperative", STOPPED, "Use the cooperative protocol, which stops only the partitions that move.")
        }
        Protocol::Cooperative => (
            "cooperative | consumer",
            UNREAD,
            "Your group already stops only the partitions that move. Compare it with the KIP-848 protocol.",
        ),
        Protocol::Consumer => (
            "consumer | eager",
            STOPPED,
            "There is nothing to fix. For comparison, see which partitions the eager protocol would stop.",
        ),
    };
    if group.protocol == Protocol::Consumer && group.poll_interval_ms < group.session_ms {
        // With the eager protocol, librdkafka would reject this poll interval.
        group.options.remove(POLL_INTERVAL);
        group.draft.assume(format!("{POLL_INTERVAL} has its default value."));
    }
    group.set("protocol", protocols);
    group.finish(view, last_ms, fix)
}

fn act_on_culprit(group: &mut Group<'_>, verb: &str) -> String {
    let name = group.member(group.culprit);
    group.draft.act(TRIGGER_MS, &format!("{name} {verb}"));
    name
}

pub fn join(mut group: Group<'_>) -> Recreation {
    act_on_culprit(&mut group, "join");
    with_better_protocol(group, TRIGGER_MS)
}

pub fn leave(mut group: Group<'_>) -> Recreation {
    if group.options.remove("membership").is_some() {
        group.draft.assume("The members are dynamic, because a static member that closes does not leave its group.");
    }
    let mut restarts = absences(&group, Cause::Left, 1_000..=WAIT_MS_MAX);
    restarts.retain(|(_, away_ms)| away_ms + group.heartbeat_ms < group.session_ms);
    if restarts.is_empty() {
        let name = act_on_culprit(&mut group, "leave");
        group.draft.assume(format!("{name} closes and does not return."));
        return with_better_protocol(group, TRIGGER_MS);
    }
    let end_ms = play_pauses(&mut group, &restarts, ["leave", "join"]);
    group.set("membership", "dynamic | static");
    group.finish(
        MOVED,
        end_ms,
        "Use static membership. A member that returns within its session timeout keeps its partitions.",
    )
}

pub fn session_timeout(mut group: Group<'_>) -> Recreation {
    let (incident, session_ms) = (group.draft.incident, group.session_ms);
    if let Some(late_ms) = absence_ms(incident, incident.main_event).filter(|late| session_ms + late < WAIT_MS_MAX) {
        let away_ms = session_ms + late_ms.max(1_000);
        let (verbs, assumption) = match group.is_static {
            true => (["crash", "restart"], "The member's process ends and is started again."),
            false => (
                ["isolate", "reconnect"],
                "The member loses its network connection. The real member may have paused or restarted instead.",
            ),
        };
        group.draft.assume(assumption);
        let pause = (group.culprit, away_ms);
        let end_ms = play_pauses(&mut group, &[pause], verbs);
        group.set_session(&[session_ms, doubled(away_ms).min(2 * WAIT_MS_MAX)]);
        let fix = "Raise the session timeout above the member's downtime. No partitions move, but the member's partitions \
             are not read until it returns.";
        return group.finish(MOVED, end_ms, fix);
    }
    let shorter_ms = (session_ms / 3).max(3 * group.heartbeat_ms).max(6_000);
    let (verb, fix) = if group.is_static && shorter_ms < session_ms {
        group.set_session(&[session_ms, shorter_ms]);
        ("crash", "Lower the session timeout, so that the group notices a dead member sooner.")
    } else {
        if group.options.remove("membership").is_some() {
            group.draft.assume("The members are dynamic, so that a member can leave the group.");
        }
        ("crash | leave", "Close the consumer on shutdown. It then leaves at once, instead of timing out.")
    };
    let name = act_on_culprit(&mut group, verb);
    group.draft.assume(format!(
        "{name} is killed and does not return. The real member may have hung or lost its network connection instead."
    ));
    group.finish(UNREAD, TRIGGER_MS + session_ms, fix)
}

/// Doubles a duration and rounds it up to a multiple of 10 s.
fn doubled(length_ms: i64) -> i64 {
    (2 * length_ms + 9_999) / 10_000 * 10_000
}

pub fn poll_timeout(mut group: Group<'_>) -> Recreation {
    let interval_ms = group.poll_interval_ms;
    let mut pauses = absences(&group, Cause::PollTimeout, 1_000..=WAIT_MS_MAX);
    if pauses.is_empty() {
        group.draft.assume("The time of the member's next poll is assumed, because the logs do not show it.");
        pauses.push((group.culprit, interval_ms / 2));
    }
    pauses.iter_mut().for_each(|(_, late_ms)| *late_ms += interval_ms);
    let end_ms = play_pauses(&mut group, &pauses, ["stop-polling", "resume-polling"]);
    let longest_ms = pauses.iter().map(|(_, pause_ms)| *pause_ms).fold(0, i64::max);
    group.set(POLL_INTERVAL, format!("{interval_ms} | {}", doubled(longest_ms)));
    group.finish(MOVED, end_ms, "Raise max.poll.interval.ms well above the longest time between two polls.")
}

pub fn growth(mut group: Group<'_>) -> Recreation {
    let topic = &mut group.topics[0];
    let after = topic.partitions.max(2);
    topic.partitions = topic.grew_from.filter(|before| (1..after).contains(before)).unwrap_or(after / 2);
    if topic.grew_from != Some(topic.partitions) {
        group.draft.assume(format!("The topic {} grows from {} to {after} partitions.", topic.name, topic.partitions));
    }
    group.draft.act(TRIGGER_MS, &format!("{} grow {after}", topic.name));
    if group.protocol == Protocol::Consumer {
        return with_better_protocol(group, TRIGGER_MS);
    }
    let config = match group.draft.incident.library {
        Some(Library::Librdkafka) => "topic.metadata.refresh.interval.ms",
        _ => "metadata.max.age.ms",
    };
    let age_ms = group.draft.config(config, 300_000, 1_000..=WAIT_MS_MAX);
    group.set(config, format!("{age_ms} | {}", age_ms / 10));
    let fix =
        "This rebalance is needed. If consumers refresh metadata more often, the new partitions are assigned sooner.";
    group.finish(STOPPED, TRIGGER_MS + age_ms, fix)
}

pub fn coordinator_restart(mut group: Group<'_>) -> Recreation {
    group.draft.assume(format!(
        "The cluster has one broker, which is the coordinator. It shuts down cleanly and restarts after {}.",
        length(OUTAGE_MS)
    ));
    group.cluster.insert("brokers", "1 | 3".to_owned());
    group.set("coordinator", 1);
    group.draft.act(TRIGGER_MS, "broker-1 stop");
    group.draft.act(TRIGGER_MS + OUTAGE_MS, "broker-1 start");
    let fix =
        "Replicate __consumer_offsets to three brokers, so that another broker becomes the coordinator immediately.";
    group.finish(STOPPED, TRIGGER_MS + OUTAGE_MS, fix)
}

pub fn duplicate_instance(mut group: Group<'_>) -> Recreation {
    let (members, culprit) = (&group.draft.incident.members, group.culprit);
    let id_of = |index: usize| members.get(index)?.instance_id.as_deref();
    let is_twin = |index: &usize| *index != culprit && id_of(*index).is_some() && id_of(*index) == id_of(culprit);
    let twin = group.members.keys().copied().rfind(is_twin).unwrap_or(members.len().max(culprit + 1));
    let (fenced, twin) = (group.member(culprit), group.member(twin));
    // The classic protocol fences the older member, and KIP-848 refuses the newer one.
    let (older, newer) = if group.protocol == Protocol::Consumer { (twin, fenced) } else { (fenced, twin) };
    let id = plain(id_of(culprit).unwrap_or("instance-1"));
    group.options.remove("membership");
    group.draft.assume(format!("{newer} starts while {older} is running. Only these two are static members."));
    group.draft.lines.push(format!("consumer {older} group.instance.id=\"{id}\""));
    group.draft.lines.push(format!("consumer {newer} group.instance.id=\"{id}\" | \"{id}-b\""));
    group.draft.act(TRIGGER_MS, &format!("{newer} join"));
    group.finish("group", TRIGGER_MS, "Give each running instance its own group.instance.id.")
}
