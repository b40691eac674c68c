//! Summarizes the findings: picks the cause of the longest downtime, and decides whether that cause is certain.
//!
//! The cost of an event is the longest time that it left a partition without an owner. The minimum cost is `STALL_MS`
//! for a timeout or fencing, and `REBALANCE_MS` for other events. A coordinator outage adds its duration.
//!
//! If some events are unexplained, the main cause is certain only if its events outnumber them. Unless the main cause
//! is a timeout or fencing, it must also cost more than `STALL_MS` per unexplained event. If there are only joins,
//! certainty requires the broker's log, or the logs of all mentioned members (at least two).
//! A finding is an event in the logs, together with its cause.

use std::collections::{BTreeMap, BTreeSet};

use super::finding::{Finding, Uncertainty, Verdict};
use super::line::Line;
use super::roster::{Roster, known_name};
use super::wording;
use crate::incident::{Cause, Config, Event, Evidence, Incident, Library, Member, Ownership, Timeline};
use crate::observation::{self, Source};
use crate::quote;

/// The assumed downtime of a rebalance if the logs do not show it. This is the default heartbeat interval.
const REBALANCE_MS: i64 = 3_000;
/// The assumed downtime when a member stops working. This is the default session timeout.
const STALL_MS: i64 = 45_000;
/// A member revokes its partitions up to this long after it leaves.
const REVOCATION_MS: i64 = 1_000;
/// The time within which the other members learn of a rebalance from their next heartbeat.
const HEARTBEAT_MS: i64 = 5_000;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Class {
    /// An excerpt has to start somewhere, so a cause before its first line must not hide the causes that it shows.
    BeforeLog,
    Join,
    Unexplained,
    Fault,
}

/// The sort key that ranks causes and incidents.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Severity {
    class: Class,
    cost_ms: i64,
}

/// Fills in an incident from its findings. Returns `None` if nothing happened.
pub fn complete(
    mut incident: Incident,
    mut findings: Vec<Finding>,
    roster: &Roster,
    files: &[String],
) -> Option<(Severity, Incident)> {
    if findings.iter().all(|finding| finding.time_ms.is_some()) {
        findings.sort_by_key(|finding| finding.time_ms);
    }
    incident.members = roster.published();
    incident.events = events(&findings, &incident.members, files);
    if let Some(timeline) = &incident.timeline {
        measure_ownerless(&mut incident.events, timeline);
    }
    let (severity, culprits) = costliest(&findings, &incident.events)?;
    let settled: Vec<_> =
        culprits.iter().copied().filter(|&index| findings[index].verdict.uncertainty().is_none()).collect();
    let shown = if settled.is_empty() { &culprits } else { &settled };
    incident.main_event = shown[0];
    let (main, event) = (&findings[shown[0]], &incident.events[shown[0]]);
    incident.main = event.cause;
    incident.member =
        event.member.clone().filter(|_| culprits.iter().all(|&index| findings[index].member == main.member));
    judge(&mut incident, &findings, &settled, roster);

    if let Some(source) = roster.source_like(main.member) {
        incident.configs = configs(source, &incident, files);
        incident.library = match source.library {
            observation::Library::Java => Some(Library::Java),
            observation::Library::Librdkafka => Some(Library::Librdkafka),
            observation::Library::Other => None,
        };
    }
    wording::describe(&mut incident, &findings, shown);
    Some((severity, incident))
}

fn events(findings: &[Finding], members: &[Member], files: &[String]) -> Vec<Event> {
    let cite = |line: &Line| Evidence {
        file: files.get(line.observation.file).cloned().unwrap_or_default(),
        line: line.observation.line as usize,
        time_ms: line.time_ms,
        text: quote::without_secrets(&line.observation.text),
    };
    let mut seen = BTreeSet::new();
    let event = |finding: &Finding| {
        let member = finding.member.map(|index| &members[index]);
        let name = member.and_then(known_name);
        let is_known = finding.member.is_some_and(|member| !seen.insert(member));
        let uncertainty = finding.verdict.uncertainty();
        let library = finding.evidence.iter().find_map(|line| line.source.other_library);
        let mut evidence: Vec<_> = finding.evidence.iter().map(cite).collect();
        evidence.sort_by_key(|line| line.time_ms);
        Event {
            cause: finding.verdict.cause(),
            member: member.and_then(|member| member.client_id.clone()),
            member_index: finding.member,
            title: wording::title(finding.verdict, name.unwrap_or("A client"), is_known),
            time_ms: finding.time_ms,
            candidates: uncertainty.map(Uncertainty::candidates).unwrap_or_default().to_vec(),
            missing: uncertainty.map(|uncertainty| wording::missing(uncertainty, name, library)),
            ownerless_ms: None,
            evidence,
        }
    };
    findings.iter().map(event).collect()
}

/// Sets `ownerless_ms` for each event. A period in which a partition had no owner is attributed to the first event in
/// that period, or to the event just before the period.
fn measure_ownerless(events: &mut [Event], timeline: &Timeline) {
    for span in timeline.lanes.iter().flat_map(|lane| &lane.spans).filter(|span| span.ownership == Ownership::Ownerless)
    {
        let next = events.partition_point(|event| event.time_ms < Some(span.from_ms - REVOCATION_MS));
        let period = Some(span.from_ms - HEARTBEAT_MS)..=Some(span.to_ms);
        let fits = |index: &usize| events.get(*index).is_some_and(|event| period.contains(&event.time_ms));
        if let Some(index) = [next, next.saturating_sub(1)].into_iter().find(fits) {
            events[index].ownerless_ms = events[index].ownerless_ms.max(Some(span.to_ms - span.from_ms));
        }
    }
}

/// Finds the cause with the most downtime and returns its events. If all events are joins, returns the last join.
fn costliest(findings: &[Finding], events: &[Event]) -> Option<(Severity, Vec<usize>)> {
    let mut causes: BTreeMap<_, (i64, Vec<usize>)> = BTreeMap::new();
    for (index, (finding, event)) in findings.iter().zip(events).enumerate() {
        let (class, variety) = match (finding.verdict, event.cause) {
            (Verdict::Unlisted(action), _) => (Class::Fault, (action, None)),
            (Verdict::Open(Uncertainty::BeforeLog), _) => (Class::BeforeLog, ("", None)),
            (_, Cause::Joined) => (Class::Join, ("", None)),
            (verdict, Cause::Unknown) => (Class::Unexplained, ("", verdict.uncertainty())),
            _ => (Class::Fault, ("", None)),
        };
        let (cost, indices) = causes.entry((class, event.cause, variety)).or_default();
        *cost = cost.saturating_add(cost_ms(finding, event));
        if class == Class::Join {
            indices.clear();
        }
        indices.push(index);
    }
    let ranked = causes.into_iter().map(|((class, ..), (cost_ms, indices))| (Severity { class, cost_ms }, indices));
    ranked.max_by_key(|(severity, _)| *severity)
}

/// Returns how long an event stopped records from being processed.
fn cost_ms(finding: &Finding, event: &Event) -> i64 {
    let least = match (finding.verdict, event.cause) {
        (Verdict::Open(Uncertainty::Evicted | Uncertainty::Vanished), _) => STALL_MS,
        (_, Cause::Joined | Cause::Left | Cause::PartitionsAdded | Cause::Unknown) => REBALANCE_MS,
        (_, Cause::CoordinatorMoved) => {
            REBALANCE_MS + finding.ended_ms.zip(finding.time_ms).map_or(0, |(end, start)| end - start)
        }
        _ => STALL_MS,
    };
    least.max(event.ownerless_ms.unwrap_or(0))
}

/// Decides whether the main cause is certain: the logs must state it, and uncertain events must not outweigh it.
fn judge(incident: &mut Incident, findings: &[Finding], settled: &[usize], roster: &Roster) {
    let main = &incident.events[incident.main_event];
    let is_rival =
        |event: &&Event| event.missing.is_some() && (event.cause != Cause::Joined || main.cause == Cause::Joined);
    let open: Vec<_> = incident.events.iter().filter(is_rival).collect();
    let is_stall =
        !matches!(main.cause, Cause::Joined | Cause::Left | Cause::PartitionsAdded | Cause::CoordinatorMoved);
    let unseen = incident.generations.map_or(0, |generations| generations.rebalances - incident.events.len());
    let rivals = open.len() + unseen;
    // Assume the worst case, in which every uncertain event was a stalled member.
    let settled_ms: i64 = settled.iter().map(|&index| cost_ms(&findings[index], &incident.events[index])).sum();
    let prevails = rivals < settled.len() && (is_stall || settled_ms > STALL_MS * rivals as i64);
    let has_broker = findings.iter().flat_map(|finding| &finding.evidence).any(Line::is_broker);
    let has_all_members = roster.members.len() > 1 && roster.members.iter().all(|member| member.last_line.is_some());
    (incident.missing, incident.candidates) = if main.missing.is_some() {
        (main.missing.clone(), main.candidates.clone())
    } else if main.cause == Cause::Unknown {
        (Some(wording::UNLISTED.into()), vec![Cause::Unknown])
    } else if let Some(other) = open.last().filter(|_| !prevails) {
        let others =
            BTreeSet::from_iter(open.iter().flat_map(|event| &event.candidates).filter(|it| **it != main.cause));
        (Some(wording::others_open(rivals, other)), [&main.cause].into_iter().chain(others).copied().collect())
    } else if main.cause == Cause::Joined && !has_all_members && !has_broker {
        (Some(wording::ONLY_JOINS.into()), vec![Cause::Joined, Cause::SessionTimeout, Cause::InstanceFenced])
    } else {
        (None, Vec::new())
    };
    incident.certain = incident.missing.is_none();
}

fn configs(source: &Source, incident: &Incident, files: &[String]) -> Vec<Config> {
    let deciding = wording::deciding_configs(incident.main, incident.protocol);
    let rank = |name: &str| deciding.iter().position(|deciding| *deciding == name);
    let mut configs = Vec::new();
    for (name, config) in &source.configs {
        configs.push(Config {
            name: name.clone(),
            value: config.value.clone(),
            file: files.get(config.file).cloned().unwrap_or_default(),
            line: config.line as usize,
            deciding: rank(name).is_some(),
        });
    }
    configs.sort_by_key(|config| rank(&config.name).unwrap_or(usize::MAX));
    configs
}
