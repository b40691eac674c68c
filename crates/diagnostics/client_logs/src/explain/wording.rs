//! Generates the text that describes an incident. It includes names and numbers, but never quotes a log line.

use std::collections::BTreeSet;

use super::finding::{Finding, Uncertainty, Verdict};
use super::roster::known_name;
use crate::incident::{Cause, Event, Generations, Incident, Protocol};
use crate::observation::OtherLibrary;

pub const UNLISTED: &str = "Kafka's log lines show what triggered the rebalance, but not why it happened. Check the log of the application \
     or tool that triggered it.";
pub const ONLY_JOINS: &str = "These logs show only joins, but they may not show every cause. A killed member logs nothing, and the other \
     members log nothing when a static member is replaced. To be sure, add the broker's log or the logs of all \
     members.";

/// Formats a duration, such as "2.5 s", "23 s", "7 min" or "5.5 h".
pub fn duration(time_ms: i64) -> String {
    let (unit_ms, decimals, unit) = match time_ms {
        ..1_000 => (1, 0, "ms"),
        1_000..10_000 => (1_000, 1, "s"),
        10_000..120_000 => (1_000, 0, "s"),
        120_000..3_600_000 => (60_000, 1, "min"),
        _ => (3_600_000, 2, "h"),
    };
    format!("{} {unit}", units::decimal(time_ms.unsigned_abs(), unit_ms, decimals))
}

/// Returns an event's title. If the cause is uncertain, the title describes only what the logs show.
pub fn title(verdict: Verdict, who: &str, is_known: bool) -> String {
    let action = match verdict {
        Verdict::Unlisted(action) => action,
        Verdict::Certain(cause) => match cause {
            Cause::Joined if is_known => "joined again",
            Cause::Joined => "joined",
            Cause::Left => "left",
            Cause::SessionTimeout => "stopped sending heartbeats",
            Cause::PollTimeout => "polled too late",
            Cause::InstanceFenced => "collided on group.instance.id",
            Cause::ProducerFenced => "got fenced by a newer producer",
            Cause::TransactionTimeout => "exceeded the transaction timeout",
            Cause::PartitionsAdded => return "Partitions were added".into(),
            Cause::CoordinatorMoved => return "The coordinator moved or restarted".into(),
            Cause::Unknown => return "The group rebalanced".into(),
        },
        Verdict::Open(uncertainty) => match uncertainty {
            Uncertainty::BeforeLog | Uncertainty::Unexplained => return "The group rebalanced".into(),
            Uncertainty::Rejoined => "rejoined",
            Uncertainty::MetadataChanged | Uncertainty::TopicsChanged => return "Topic metadata changed".into(),
            Uncertainty::CoordinatorUnreachable => return "The coordinator was unavailable".into(),
            Uncertainty::AssignmentNotStored => return "The coordinator could not store the assignment".into(),
            Uncertainty::Reinitialized => return "A producer took over the transactional id".into(),
            Uncertainty::Vanished | Uncertainty::Evicted => "dropped out",
            Uncertainty::LogEnded => "went silent",
            Uncertainty::HeartbeatsUnanswered => "got no heartbeat responses",
            Uncertainty::StaticJoin => "joined or took over an instance id",
            Uncertainty::Replaced => "got replaced",
            Uncertainty::Late => "missed the rebalance timeout",
            Uncertainty::LeftWithoutReason => "left or polled too late",
            Uncertainty::UnwitnessedExpiry => "stopped sending heartbeats",
            Uncertainty::InvalidState => "could not finish a transaction",
            Uncertainty::OldEpoch => "got fenced or timed out",
        },
    };
    format!("{who} {action}")
}

/// Returns the notice that a library's log messages are only partly supported.
pub fn partly_read(library: OtherLibrary, has_broker: bool) -> String {
    let request = if has_broker {
        ""
    } else {
        " Add the broker's GroupCoordinator log at INFO, which explains rebalances for every library."
    };
    format!(
        "These logs contain lines from {}. Only some join and error messages of that library are recognized.{request}",
        library.name()
    )
}

/// Explains why a cause is uncertain, and which log would show it. `library` is set for a partly supported library.
pub fn missing(uncertainty: Uncertainty, member: Option<&str>, library: Option<OtherLibrary>) -> String {
    const LEVEL: &str = "at INFO (librdkafka: debug=cgrp)";
    let open = match uncertainty {
        Uncertainty::BeforeLog => {
            return "The broker's log starts in the middle of a rebalance. Its earlier lines would show the cause."
                .into();
        }
        Uncertainty::Unexplained if library.is_some() => "The recognized lines do not show the cause",
        Uncertainty::Unexplained => "These lines are the same whether another member joined, left or died",
        Uncertainty::Rejoined => "The broker does not say why the member rejoined",
        Uncertainty::MetadataChanged => "Metadata changes when partitions are added, and also when a broker restarts",
        Uncertainty::TopicsChanged => {
            "No partitions were added. A broker may have restarted, or a topic may have been created or deleted"
        }
        Uncertainty::CoordinatorUnreachable => {
            "A client cannot distinguish a broker restart from a network or cluster problem"
        }
        Uncertainty::AssignmentNotStored => "The coordinator may have moved, or its disk or replicas may have failed",
        Uncertainty::Vanished => "The leader's assignment shows that a member is gone, but not why",
        Uncertainty::Evicted => "Both a late poll and missed heartbeats can cause this error",
        Uncertainty::LogEnded => "The member's log shows no leave request, so its session probably expired",
        Uncertainty::HeartbeatsUnanswered => "The member, the network or the coordinator may have failed",
        Uncertainty::StaticJoin => {
            "A static member logs the same lines when it first joins, when it restarts and when it replaces another \
             member"
        }
        Uncertainty::Replaced => {
            "In these logs, a restart looks the same as a second consumer with the same group.instance.id"
        }
        Uncertainty::Late => "The member may have been busy between polls, stuck in a rebalance listener, or dead",
        Uncertainty::LeftWithoutReason => "These lines are the same for a clean shutdown and for a poll timeout",
        Uncertainty::UnwitnessedExpiry => {
            "For a static member or a KIP-848 member, a late poll can also cause the session to expire"
        }
        Uncertainty::Reinitialized => {
            "In these logs, a restart looks the same as a second producer with the same transactional.id"
        }
        Uncertainty::InvalidState | Uncertainty::OldEpoch => {
            "Both a transaction timeout and a newer producer can cause this error"
        }
    };
    let own = format!("The log of {} {LEVEL}", member.unwrap_or("that client"));
    let log = match uncertainty {
        Uncertainty::LeftWithoutReason | Uncertainty::Late | Uncertainty::UnwitnessedExpiry if library.is_some() => {
            "The application's own log".into()
        }
        Uncertainty::Evicted if library.is_some() => "The broker's GroupCoordinator log at INFO".into(),
        Uncertainty::Rejoined | Uncertainty::MetadataChanged => format!("The logs of all members {LEVEL}"),
        Uncertainty::Replaced | Uncertainty::Late | Uncertainty::LeftWithoutReason | Uncertainty::UnwitnessedExpiry => {
            own
        }
        Uncertainty::Vanished | Uncertainty::Evicted => format!("{own} and the broker's log"),
        Uncertainty::AssignmentNotStored => "The broker's lines about __consumer_offsets".into(),
        Uncertainty::Reinitialized => "The earlier producer's log".into(),
        Uncertainty::InvalidState | Uncertainty::OldEpoch => "The broker's TransactionCoordinator log at INFO".into(),
        _ => "The broker's GroupCoordinator log at INFO".into(),
    };
    format!("{open}. {log} would show the cause. Include the lines from a few minutes before the event.")
}

pub fn others_open(count: usize, last: &Event) -> String {
    let missing = last.missing.as_deref().unwrap_or_default();
    format!("The logs do not show the cause of {}. {missing}", units::count(count, "other event"))
}

pub fn deciding_configs(cause: Cause, protocol: Option<Protocol>) -> &'static [&'static str] {
    match cause {
        Cause::PollTimeout => &["max.poll.interval.ms", "max.poll.records", "enable.auto.commit"],
        Cause::InstanceFenced => &["group.instance.id"],
        Cause::ProducerFenced => &["transactional.id"],
        Cause::TransactionTimeout => &["transaction.timeout.ms"],
        _ if protocol == Some(Protocol::Consumer) => &["group.protocol", "group.instance.id"],
        Cause::SessionTimeout => &["session.timeout.ms", "heartbeat.interval.ms", "group.instance.id"],
        Cause::Left => &["group.instance.id", "session.timeout.ms"],
        Cause::Joined => &["partition.assignment.strategy", "group.protocol"],
        Cause::PartitionsAdded => &["metadata.max.age.ms"],
        Cause::CoordinatorMoved | Cause::Unknown => &["session.timeout.ms", "max.poll.interval.ms"],
    }
}

/// Sets the incident's headline, detail, advice and lesson. `shown` contains the indexes of the events to describe.
pub fn describe(incident: &mut Incident, findings: &[Finding], shown: &[usize]) {
    let verdict = findings[incident.main_event].verdict;
    incident.headline = headline(incident, verdict, shown);
    incident.detail = detail(incident, findings, shown);
    if let Some(generations) = incident.generations {
        incident.detail = format!("{} {}", incident.detail, rise(generations, incident.protocol));
    }
    let (advice, lesson) = usual_fix(incident);
    incident.lesson = lesson;
    incident.advice = match slowest_poll(incident) {
        Some((taken_ms, _)) => {
            format!("Raise max.poll.interval.ms well above {}, or do less work per poll.", duration(taken_ms))
        }
        None if verdict.uncertainty().is_some() => "Confirm the cause before you change a config.".into(),
        None => advice.into(),
    };
}

fn rise(Generations { first, last, duration_ms, .. }: Generations, protocol: Option<Protocol>) -> String {
    let counter = if protocol == Some(Protocol::Consumer) { "epoch" } else { "generation" };
    let time = duration_ms.filter(|time_ms| *time_ms > 0).map(|time_ms| format!(" in {}", duration(time_ms)));
    let time = time.unwrap_or_default();
    format!("The {counter} rose from {first} to {last}{time}, so the events listed are only some of the rebalances.")
}

fn is_producer(incident: &Incident) -> bool {
    incident.transactional_id.is_some() || matches!(incident.main, Cause::ProducerFenced | Cause::TransactionTimeout)
}

fn headline(incident: &Incident, verdict: Verdict, shown: &[usize]) -> String {
    let members = BTreeSet::from_iter(shown.iter().filter_map(|&index| incident.events[index].member_index));
    let (role, noun) = if is_producer(incident) { ("Producer", "producer") } else { ("Consumer", "consumer") };
    let who = match members.first().and_then(|&first| known_name(&incident.members[first])) {
        _ if members.len() > 1 => units::count(members.len(), noun),
        Some(name) => format!("{role} {name}"),
        None => format!("A {noun}"),
    };
    let outcome = match verdict {
        Verdict::Certain(Cause::Joined | Cause::Left) => " the group",
        Verdict::Certain(Cause::PollTimeout)
            if members.iter().any(|&it| incident.members[it].instance_id.is_some()) =>
        {
            ""
        }
        Verdict::Certain(Cause::PollTimeout | Cause::SessionTimeout) => " and dropped out of the group",
        Verdict::Certain(Cause::InstanceFenced) => " with another consumer",
        _ => "",
    };
    let count = match incident.generations {
        Some(generations) if matches!(verdict, Verdict::Open(Uncertainty::BeforeLog | Uncertainty::Unexplained)) => {
            generations.rebalances
        }
        _ => shown.len(),
    };
    let times = if count > members.len().max(1) { format!(" {} times", units::grouped(count)) } else { String::new() };
    format!("{}{outcome}{times}", title(verdict, &who, false))
}

/// Returns the longest time between two polls, and the value of `max.poll.interval.ms`.
fn slowest_poll(incident: &Incident) -> Option<(i64, i64)> {
    let polls = incident.timeline.as_ref().filter(|_| incident.main == Cause::PollTimeout)?.late_polls.iter();
    polls.filter_map(|poll| Some((poll.returned_ms? - poll.polled_ms?, poll.expired_ms - poll.polled_ms?))).max()
}

fn detail(incident: &Incident, findings: &[Finding], shown: &[usize]) -> String {
    if findings[incident.main_event].verdict.uncertainty().is_some() {
        return "These logs are not enough to determine the cause.".into();
    }
    let grown = incident.topics.iter().find_map(|topic| Some((topic, topic.grew_from?)));
    let ownerless_ms = shown.iter().filter_map(|&index| incident.events[index].ownerless_ms).max();
    let mut sentences = vec![match (incident.main, slowest_poll(incident), grown, ownerless_ms) {
        (_, Some((taken, limit)), ..) => {
            format!("About {} passed between polls, and the limit is {}.", duration(taken), duration(limit))
        }
        (Cause::PartitionsAdded, _, Some((topic, before)), _) => {
            format!("Topic {} grew from {before} partitions to {}.", topic.name, topic.partitions)
        }
        (Cause::PollTimeout, ..) => "The time between two polls exceeded max.poll.interval.ms.".into(),
        (Cause::SessionTimeout, ..) => {
            "A member that stops sending heartbeats keeps its partitions until its session times out.".into()
        }
        (Cause::CoordinatorMoved, ..) => "Members could not commit offsets until a broker had loaded the group.".into(),
        (Cause::InstanceFenced, ..) => {
            "Only one consumer can use an instance id at a time, so this consumer received a fatal error.".into()
        }
        (Cause::ProducerFenced, ..) => "Another producer started with the same transactional.id.".into(),
        (Cause::TransactionTimeout, ..) => {
            "The coordinator aborted the transaction before the producer ended it.".into()
        }
        (.., Some(time_ms)) => format!("Partitions had no owner for up to {}.", duration(time_ms)),
        _ => "The group had to rebalance.".into(),
    }];
    if matches!(incident.main, Cause::Left | Cause::PollTimeout | Cause::SessionTimeout) && incident.events.len() > 1 {
        let is_one_each = !findings.iter().any(|finding| finding.may_share_rebalance || finding.is_harmless);
        let noun = if is_one_each && incident.generations.is_none() { "rebalances" } else { "events" };
        sentences.push(format!(
            "That caused {} of the {} {noun}.",
            with_returns(&incident.events, shown),
            incident.events.len()
        ));
    }
    let event = &incident.events[incident.main_event];
    if event.member.is_none() && (event.member_index.is_some() || is_producer(incident)) {
        sentences.push("These logs do not contain the client id.".into());
    }
    sentences.join(" ")
}

/// Counts the events in `shown`, in which members left, plus the events in which those members rejoined.
fn with_returns(events: &[Event], shown: &[usize]) -> usize {
    let mut absent = BTreeSet::new();
    let mut count = shown.len();
    for (index, event) in events.iter().enumerate() {
        if shown.binary_search(&index).is_ok() {
            absent.insert(event.member_index);
        } else if event.cause == Cause::Joined && absent.remove(&event.member_index) {
            count += 1;
        }
    }
    count
}

/// Returns the usual fix for the incident, and the slug of the lesson that explains it.
fn usual_fix(incident: &Incident) -> (&'static str, &'static str) {
    let member = incident.events[incident.main_event].member_index;
    let is_static = member.is_some_and(|index| incident.members[index].instance_id.is_some());
    let protocol_lesson = match incident.protocol {
        Some(Protocol::Consumer) => "consumer-protocol-rebalance",
        Some(Protocol::Cooperative) => "cooperative-rebalance",
        _ => "eager-rebalance",
    };
    match incident.main {
        Cause::Joined if incident.protocol == Some(Protocol::Eager) => (
            "A join at startup is normal. With cooperative rebalancing or KIP-848, only the reassigned partitions \
             are paused.",
            protocol_lesson,
        ),
        Cause::Joined => (
            "A join is normal when a consumer starts. If no consumer was started, check the log of the member that \
             joined.",
            protocol_lesson,
        ),
        Cause::Left => {
            ("Give each consumer a group.instance.id, so that a quick restart needs no rebalance.", "static-membership")
        }
        Cause::SessionTimeout if is_static => {
            ("Set a session timeout that is longer than your slowest restart.", "static-membership")
        }
        Cause::SessionTimeout => (
            "Look for a crash, a long pause or a network fault. A shorter session timeout detects them sooner.",
            "share-the-work",
        ),
        Cause::PollTimeout => ("Raise max.poll.interval.ms, or do less work per poll.", "poll-timeout"),
        Cause::PartitionsAdded => (
            "This rebalance is expected. With auto.offset.reset=earliest, no record in a new partition is skipped.",
            "grow-the-topic",
        ),
        Cause::CoordinatorMoved => (
            "Clients recover automatically. Replicate __consumer_offsets, so that another broker can take over.",
            "find-the-coordinator",
        ),
        Cause::InstanceFenced => ("Give each running consumer its own group.instance.id.", "static-membership"),
        Cause::TransactionTimeout => ("Commit sooner, or raise transaction.timeout.ms.", "transaction-limits"),
        _ if is_producer(incident) => ("Give each running producer its own transactional.id.", "zombie-fencing"),
        _ => ("Check whether this action was intended, because it always causes a rebalance.", protocol_lesson),
    }
}
