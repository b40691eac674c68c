//! Merges the parts of one client's log, such as rotated files, and drops duplicate lines.
//!
//! Pods often share a client id. The parts must therefore also have something else in common, such as a member id, a
//! pod name or an identical line.

use std::collections::{BTreeMap, BTreeSet};

use super::sources::are_alike;
use super::stamp::days_toward;
use crate::observation::{Clock, Fact, Library, Observation, Reason, Role, Source, Span};

/// The longest time gap between a log file and its continuation.
const SEQUEL_GAP_MS_MAX: i64 = 60_000;

/// Merges the parts of each log. Returns the merged logs and the number of duplicate lines.
pub fn merge(mut parts: Vec<Source>) -> (Vec<Source>, usize) {
    give_dates(&mut parts);
    let mut logs: BTreeMap<usize, Vec<Source>> = BTreeMap::new();
    for (first, part) in first_parts(&parts).into_iter().zip(parts) {
        logs.entry(first).or_default().push(part);
    }
    let mut duplicates = 0;
    let sources = logs.into_values().filter_map(|parts| join(parts, &mut duplicates)).collect();
    (sources, duplicates)
}

/// Gives logs without a date the same date as the other logs.
fn give_dates(parts: &mut [Source]) {
    let start = |part: &Source| Some(part.coverage.first()?.from_ms);
    let dated_ms = parts.iter().filter(|part| part.clock > Clock::TimeOfDay).find_map(start);
    let Some(reference_ms) = dated_ms.or_else(|| parts.iter().find_map(start)) else { return };
    for part in parts.iter_mut().filter(|part| part.clock == Clock::TimeOfDay) {
        let shift_ms = start(part).map_or(0, |start_ms| days_toward(start_ms, reference_ms));
        let ends = part.coverage.iter_mut().flat_map(|span| [&mut span.from_ms, &mut span.to_ms]);
        for time_ms in ends.chain(part.observations.iter_mut().filter_map(|it| it.time_ms.as_mut())) {
            *time_ms += shift_ms;
        }
    }
}

/// Evidence that two pieces of log with the same ids were written by the same client.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Link<'a> {
    Broker,
    Pod(&'a str),
    Member(&'a str),
    Line(i64, &'a str),
    /// One part starts where the other ends, as with rotated log files.
    Sequel,
}

fn links(part: &Source) -> Vec<Link<'_>> {
    if part.role == Role::Broker {
        return vec![Link::Broker];
    }
    let members = part.observations.iter().filter_map(|it| it.member_id.as_deref()).map(Link::Member);
    let lines = part.observations.iter().filter_map(|it| Some(Link::Line(it.time_ms?, &it.text)));
    members.chain(part.pod.as_deref().map(Link::Pod)).chain(lines).collect()
}

/// Returns the pairs of log parts that share a `Link`, such as a member id.
fn shared_links<'a>(parts: &'a [Source], indexes: &[usize]) -> Vec<(usize, usize, Link<'a>)> {
    let mut seen = BTreeMap::new();
    let all = indexes.iter().flat_map(|&index| links(&parts[index]).into_iter().map(move |link| (index, link)));
    let pairs = all.map(|(index, link)| (*seen.entry(link).or_insert(index), index, link));
    pairs.filter(|(earlier, index, _)| earlier != index).collect()
}

/// Returns the pairs of log parts in which the second continues the first. If any two parts overlap in time, several
/// clients share the client id, so no pairs are returned.
fn sequels(parts: &[Source], indexes: Vec<usize>) -> Vec<(usize, usize, Link<'_>)> {
    let mut spans: Vec<_> = indexes.into_iter().filter_map(|it| Some((*parts[it].coverage.first()?, it))).collect();
    spans.sort_unstable();
    let mut pairs = Vec::new();
    for (&(before, earlier), &(after, later)) in spans.iter().zip(spans.iter().skip(1)) {
        if after.from_ms < before.to_ms {
            return Vec::new();
        }
        let first_fact = parts[later].observations.first().map(|observation| &observation.fact);
        let is_new_client = matches!(first_fact, Some(Fact::Started | Fact::ProducerInitialized { .. }));
        if !is_new_client && after.from_ms - before.to_ms <= SEQUEL_GAP_MS_MAX {
            pairs.push((earlier, later, Link::Sequel));
        }
    }
    pairs
}

/// Whether this part of a log starts just after the client left the group, and so has a new member id.
fn starts_after_leaving(part: &Source) -> bool {
    let mut before_id = part.observations.iter().take_while(|it| it.member_id.is_none() && it.fact != Fact::Started);
    before_id.any(|it| matches!(it.fact, Fact::Rejoining(Reason::LeftGroup) | Fact::Lost(_) | Fact::Closed))
}

/// Finds which log parts belong together. For each part, returns the index of the first part of the same log.
fn first_parts(parts: &[Source]) -> Vec<usize> {
    let mut namesakes: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    for (index, part) in parts.iter().enumerate() {
        let ids = [&part.client_id, &part.group, &part.instance_id, &part.transactional_id];
        namesakes.entry((part.role, ids)).or_default().push(index);
    }
    let mut parents: Vec<usize> = (0..parts.len()).collect();
    let mut has_member: Vec<bool> =
        parts.iter().map(|part| part.observations.iter().any(|it| it.member_id.is_some())).collect();
    for indexes in namesakes.into_values().filter(|indexes| indexes.len() > 1) {
        for (earlier, index, link) in shared_links(parts, &indexes).into_iter().chain(sequels(parts, indexes)) {
            let (one, other) = (root(&mut parents, earlier), root(&mut parents, index));
            let are_two_members = has_member[one] && has_member[other];
            let are_two_pods = parts[one].pod.as_ref().zip(parts[other].pod.as_ref()).is_some_and(|(a, b)| a != b);
            let is_same = match link {
                Link::Broker | Link::Member(_) => true,
                // One host may run several clients, and two members may log the same line in the same millisecond.
                Link::Pod(_) => !are_two_members && parts[one].library == Library::Java,
                Link::Line(..) => !are_two_members && !are_two_pods,
                Link::Sequel if are_two_members => !are_two_pods && starts_after_leaving(&parts[index]),
                Link::Sequel => {
                    !are_two_pods && (has_member[one] != has_member[other] || parts[one].role == Role::Producer)
                }
            };
            if is_same && are_alike(parts[one].clock, parts[other].clock) {
                parents[one.max(other)] = one.min(other);
                has_member[one.min(other)] |= has_member[one.max(other)];
            }
        }
    }
    (0..parts.len()).map(|index| root(&mut parents, index)).collect()
}

/// The find operation of a union-find structure, with path halving.
fn root(parents: &mut [usize], mut index: usize) -> usize {
    while parents[index] != index {
        parents[index] = parents[parents[index]];
        index = parents[index];
    }
    index
}

fn join(mut parts: Vec<Source>, duplicates: &mut usize) -> Option<Source> {
    parts.sort_by_key(|part| (part.coverage.first().copied(), part.observations.iter().find_map(|it| it.generation)));
    let mut is_new = first_sightings(&parts).into_iter();
    *duplicates += is_new.clone().filter(|is_new| !is_new).count();
    let has_several = parts.len() > 1;
    let mut source = parts.into_iter().reduce(|mut source, mut part| {
        source.observations.append(&mut part.observations);
        source.coverage.append(&mut part.coverage);
        source.configs.append(&mut part.configs);
        Source { version: part.version.or(source.version), pod: source.pod.or(part.pod), ..source }
    })?;
    source.observations.retain(|_| is_new.next() == Some(true));
    if has_several && source.clock != Clock::Absent {
        // A line without a time was separated from its log entry, and cannot be ordered among the other parts.
        source.observations.retain(|observation| observation.time_ms.is_some());
        source.observations.sort_by_key(|observation| observation.time_ms);
    }
    source.coverage.dedup_by(|next: &mut Span, span| {
        let overlaps = next.from_ms <= span.to_ms;
        if overlaps {
            span.to_ms = span.to_ms.max(next.to_ms);
        }
        overlaps
    });
    if source.library == Library::Librdkafka {
        join_partitions(&mut source.observations);
    }
    Some(source)
}

/// Returns a flag for each observation, which is false if an earlier part contains the same line.
fn first_sightings(parts: &[Source]) -> Vec<bool> {
    if let [only] = parts {
        return vec![true; only.observations.len()];
    }
    let (mut seen, mut is_new) = (BTreeSet::new(), Vec::new());
    for part in parts {
        let (mut repeats, mut generation) = (BTreeMap::new(), None);
        for observation in &part.observations {
            generation = observation.generation.or(generation);
            let line = (observation.time_ms.or(generation.map(i64::from)), &observation.text);
            is_new.push(seen.insert((line, *repeats.entry(line).and_modify(|count| *count += 1).or_insert(0_u32))));
        }
    }
    is_new
}

/// Merges consecutive partition changes, because librdkafka logs a separate line for each partition.
fn join_partitions(observations: &mut Vec<Observation>) {
    const APART_MS_MAX: i64 = 1_000;
    observations.dedup_by(|next, first| {
        let is_near = next.time_ms.zip(first.time_ms).is_none_or(|(next, first)| next - first <= APART_MS_MAX);
        match (&mut first.fact, &mut next.fact) {
            (Fact::Added(all), Fact::Added(more)) | (Fact::Revoked(all), Fact::Revoked(more)) if is_near => {
                all.append(more);
                true
            }
            _ => false,
        }
    });
}
