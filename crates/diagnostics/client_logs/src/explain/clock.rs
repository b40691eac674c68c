//! Aligns the timestamps of one group's logs, using events that appear in more than one log.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::finding::Finding;
use super::line::{Line, SEARCH_MAX, stem};
use super::scope::Log;
use super::wording::duration;
use crate::observation::{Clock, Fact, Reason};

/// The maximum difference between two timestamps of the same event, if the clocks agree.
const LATENCY_MS: i64 = 500;
/// Like `LATENCY_MS`, but for an event that a client learns about from its next heartbeat.
const HEARTBEAT_LATENCY_MS: i64 = 10_000;
/// The smallest clock difference that is reported. A smaller difference may just be a busy client that logs late.
const BUSY_CLIENT_MS: i64 = 2_000;
/// The difference between two time zones is always a multiple of 15 minutes.
const ZONE_STEP_MS: i64 = 15 * 60_000;
const ZONE_DIFFERENCE_MAX_MS: i64 = 26 * 3_600_000;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Moment<'a> {
    Generation(i32),
    Admitted(&'a str, i32),
    IdGiven(&'a str),
    /// A static member took over this instance id in this generation.
    Replaced(&'a str, i32),
    /// A member was refused, because its instance id was in use.
    Refused,
    ProducerEpoch(Option<u64>, i32),
    /// A member was in this generation. The generation itself may have started much earlier.
    During(i32),
    /// Some member left.
    Departure,
    /// Any other problem that appears in both a client's log and the coordinator's log.
    Disturbance,
}

impl Moment<'_> {
    fn is_exact(self) -> bool {
        !matches!(self, Self::During(_) | Self::Departure | Self::Disturbance)
    }
}

type Moments<'a> = BTreeMap<Moment<'a>, BTreeSet<i64>>;

/// Merges the lines of several logs, oldest first. The lines of each log keep their order.
pub fn merge<'a>(scope: &[Log<'a>], files: &[String], notices: &mut BTreeSet<String>) -> Vec<Line<'a>> {
    let lines_of = |(index, log): (usize, &Log<'a>)| -> Vec<Line<'a>> {
        log.observations.iter().map(|observation| Line::new(observation, log.source, index)).collect()
    };
    let mut logs: Vec<_> = scope.iter().enumerate().map(lines_of).collect();
    logs.sort_by_key(|log| (log[0].source.clock == Clock::Absent, !log[0].is_broker(), Reverse(log.len())));
    let known_ids =
        BTreeSet::from_iter(logs.iter().flatten().filter(|line| line.is_broker()).filter_map(|line| line.id));
    let name = |log: &[Line]| files.get(log[0].observation.file).map_or("", String::as_str);
    let reference = logs.first().map_or("", |log| name(log));
    let origin = |log: &[Line<'a>]| (log[0].observation.file, &log[0].source.pod);
    let reference_origin = logs.first().map(|log| origin(log));

    let mut common = Moments::new();
    let mut keyed = Vec::new();
    for mut log in logs {
        let own = moments(&log, &known_ids);
        let shift = shift_ms(&own, &common);
        let has_generations = log.iter().any(|line| line.observation.generation.is_some());
        let unaligned = Some(origin(&log)) != reference_origin && !has_generations && !coincide(&own, shift, &common);
        if shift.abs() > BUSY_CLIENT_MS {
            let (file, amount) = (name(&log), duration(shift.abs()));
            let direction = if shift < 0 { "ahead of" } else { "behind" };
            notices.insert(format!(
                "The clocks or time zones disagree: lines in {file} are about {amount} {direction} those in \
                 {reference}. Events are ordered by generation, and their times use the clock of {reference}."
            ));
        }
        if scope.len() > 1 && log[0].source.clock == Clock::Absent {
            notices.insert(format!("Lines in {} have no timestamps, so they are ordered by generation.", name(&log)));
        }
        let is_landmark =
            |moment: &Moment| log[0].is_broker() || !(unaligned || matches!(moment, Moment::Replaced(..)));
        for (moment, times) in own.into_iter().filter(|(moment, _)| is_landmark(moment)) {
            common.entry(moment).or_default().extend(times.iter().map(|time| time + shift));
        }
        for line in &mut log {
            line.time_ms = line.time_ms.map(|time| time + shift);
            line.unaligned = unaligned && line.time_ms.is_some();
        }
        keyed.extend(positions(&log, &common).into_iter().zip(log));
    }
    keyed.sort_by_key(|(position, _)| *position);
    keyed.into_iter().map(|(_, line)| line).collect()
}

/// Whether a log, shifted by `shift_ms`, records any event at the same time as another log.
fn coincide(own: &Moments, shift_ms: i64, common: &Moments) -> bool {
    own.iter().filter_map(|(moment, times)| Some((times, common.get(moment)?))).any(|(times, others)| {
        let mut shifted = times.iter().map(|time| time + shift_ms);
        shifted.any(|time| others.range(time - LATENCY_MS..=time + LATENCY_MS).next().is_some())
    })
}

/// Returns a warning about a log whose clock could not be aligned. The warning is needed only if an event's time comes
/// from that log, or if the cause of some event is uncertain.
pub fn unaligned_notice(findings: &[Finding], files: &[String]) -> Option<String> {
    let is_any_open = findings.iter().any(|finding| finding.verdict.uncertainty().is_some());
    let mut lines = findings.iter().flat_map(|it| if is_any_open { &it.evidence } else { &it.evidence[..1] });
    let file = files.get(lines.find(|line| line.unaligned)?.observation.file)?;
    Some(format!(
        "Lines in {file} do not mention a generation, so their clock could not be checked against the other logs. If \
         the clocks differ, events may be out of order or listed twice."
    ))
}

/// Returns a non-decreasing sort key for each line. The key is the time, or the generation if there are no timestamps.
fn positions(log: &[Line], common: &Moments) -> Vec<(i64, i32, bool)> {
    let mut time = log.iter().find_map(|line| line.time_ms);
    let mut generation = log.iter().find_map(Line::reached).map_or(i32::MAX, |first| first - 1);
    let mut is_after_assignment = true;
    let mut generation_start = 0;
    let position = |(index, line): (usize, &Line)| {
        time = time.max(line.time_ms);
        // A client that rejoins as a new member has missed generations, so sort its lines just before its next one.
        if matches!(line.fact(), Fact::Started | Fact::Rejoining(Reason::MemberIdRequired)) {
            let next = log[index..].iter().take(SEARCH_MAX).find_map(Line::reached);
            generation = next.map_or(generation, |next| generation.max(next - 1));
        }
        if let Some(reached) = line.reached().filter(|&reached| reached > generation) {
            (generation, is_after_assignment) = (reached, false);
        }
        is_after_assignment |=
            line.reached().is_none() && !matches!(line.fact(), Fact::Assignment { .. } | Fact::Added(_));
        let start = common.get(&Moment::During(generation)).and_then(BTreeSet::first);
        generation_start = start.map_or(generation_start, |&start| start.max(generation_start));
        time.map_or((generation_start, generation, is_after_assignment), |time| (time, 0, false))
    };
    log.iter().enumerate().map(position).collect()
}

fn moments<'a>(log: &[Line<'a>], known_ids: &BTreeSet<&str>) -> Moments<'a> {
    let mut moments = Moments::new();
    let mut added = Vec::new();
    let mut admitted = BTreeSet::new();
    let (mut current, mut departed_ms) = (None, None);
    let mut starting = false;
    for line in log {
        let line = &Line { starting, ..*line };
        starting = *line.fact() == Fact::Started || (starting && line.reached().is_none());
        let mut found = Vec::new();
        if let Some(generation) = line.reached().filter(|&reached| Some(reached) != current || line.is_admission()) {
            current = Some(generation);
            found.push(Moment::During(generation));
            found.extend(added.drain(..).map(|id| Moment::Admitted(id, generation)));
            let new_id = line.id.filter(|id| line.is_admission() && admitted.insert(*id));
            found.extend(new_id.map(|id| Moment::Admitted(id, generation)));
            // A static member can enter a generation long after it began. Such a member is recognized by its instance
            // id, or by a member id that does not start with its client id.
            let instance = new_id.and_then(|id| {
                line.instance_id().or(stem(id).filter(|stem| Some(*stem) != line.source.client_id.as_deref()))
            });
            match (new_id.zip(instance), line.fact()) {
                (Some((id, instance)), _) if !known_ids.is_empty() && !known_ids.contains(id) => {
                    found.push(Moment::Replaced(instance, generation));
                }
                (None, Fact::Joined { .. } | Fact::Stabilized { .. }) => found.push(Moment::Generation(generation)),
                _ => {}
            }
        }
        added.extend(line.id.filter(|_| line.is_addition()));
        match line.fact() {
            Fact::MemberJoining | Fact::Rejoining(Reason::MemberIdRequired) => {
                found.extend(line.id.map(Moment::IdGiven))
            }
            Fact::MemberReplaced { .. } => {
                found.extend(line.instance_id().zip(current).map(|(instance, at)| Moment::Replaced(instance, at)));
                found.push(Moment::Disturbance);
            }
            Fact::ProducerInitialized { producer_id } => {
                found.extend(line.observation.generation.map(|epoch| Moment::ProducerEpoch(*producer_id, epoch)));
            }
            // With KIP-848, librdkafka may leave long after its poll timeout, so this time is only approximate.
            Fact::MemberLeft(_) if line.id.and_then(stem).is_none() => found.push(Moment::Disturbance),
            Fact::PollTimeout { .. } | Fact::MemberLeft(_) if !line.is_within(LATENCY_MS, departed_ms) => {
                departed_ms = line.time_ms;
                found.push(Moment::Departure);
            }
            Fact::InstanceRefused => found.push(Moment::Refused),
            Fact::InstanceFenced
            | Fact::ProducerFailed(_)
            | Fact::GroupUnloaded
            | Fact::CoordinatorUnreachable
            | Fact::RebalanceStarted { .. }
            | Fact::PartitionCount { .. } => found.push(Moment::Disturbance),
            _ => {}
        }
        for moment in found {
            moments.entry(moment).or_default().extend(line.time_ms);
        }
    }
    moments
}

/// Returns the offset to add to a log's timestamps to align them with the other logs.
fn shift_ms(own: &Moments, common: &Moments) -> i64 {
    let (mut exact, mut loose, mut departures) = (Vec::new(), Vec::new(), Vec::new());
    for (moment, times) in own {
        let Some(others) = common.get(moment) else { continue };
        for &time in times.iter().take(SEARCH_MAX) {
            let around = others.range(..time).rev().take(SEARCH_MAX).chain(others.range(time..).take(SEARCH_MAX));
            let differences = around.map(|other| other - time);
            match moment {
                _ if moment.is_exact() => exact.extend(differences.min_by_key(|difference| difference.abs())),
                Moment::Departure => departures.extend(differences),
                _ => loose.extend(differences),
            }
        }
    }
    if !exact.is_empty() {
        exact.sort_unstable();
        let median = exact[exact.len() / 2];
        let agrees = exact.iter().any(|difference| difference.abs() <= LATENCY_MS);
        return if agrees { 0 } else { zone_difference(median, LATENCY_MS).unwrap_or(median) };
    }
    let zones = loose.iter().chain(&departures).filter_map(|&other| zone_difference(other, HEARTBEAT_LATENCY_MS));
    let by_zone = zones.min_by_key(|zone| zone.abs());
    let count = own.get(&Moment::Departure).map_or(0, BTreeSet::len);
    shift_by_rhythm(departures, count.min(SEARCH_MAX)).or(by_zone).unwrap_or(0)
}

fn zone_difference(difference_ms: i64, tolerance_ms: i64) -> Option<i64> {
    let zone = (difference_ms + ZONE_STEP_MS / 2).div_euclid(ZONE_STEP_MS) * ZONE_STEP_MS;
    ((difference_ms - zone).abs() <= tolerance_ms && zone.abs() <= ZONE_DIFFERENCE_MAX_MS).then_some(zone)
}

/// Estimates a log's clock offset by matching the times at which members left with the same events in other logs.
/// Returns `None` if there are fewer than two such events.
fn shift_by_rhythm(mut differences: Vec<i64>, departures: usize) -> Option<i64> {
    if departures < 2 || differences.iter().any(|difference| difference.abs() <= LATENCY_MS) {
        return None;
    }
    differences.sort_unstable();
    let runs = differences.windows(departures).filter(|run| run[departures - 1] - run[0] <= LATENCY_MS);
    let shift = runs.map(|run| run[0]).min_by_key(|shift| shift.abs())?;
    Some(zone_difference(shift, LATENCY_MS).unwrap_or(shift))
}
