//! The computed labels that the page and the pictures share.
//! An incident is what the logs show about one consumer group or transactional id.

use std::collections::BTreeMap;

use client_logs::incident::{Cause, Event, Incident, Protocol};
use picture::Tone;

/// Converts milliseconds to microseconds. Negative values become zero.
pub(crate) fn micros(millis: i64) -> u64 {
    u64::try_from(millis).unwrap_or(0).saturating_mul(units::MILLISECOND)
}

/// Formats a duration, such as "2.5 s".
pub fn length(millis: i64) -> String {
    units::duration(micros(millis))
}

/// Formats a time of day, such as "11:17:57".
pub fn clock(time_ms: i64) -> String {
    exact_clock(time_ms - time_ms % 1_000)
}

/// Formats a time of day with milliseconds, such as "11:17:57.724".
pub fn exact_clock(time_ms: i64) -> String {
    units::time_of_day(micros(time_ms))
}

/// Whether an incident is about transactions instead of a group.
pub fn is_of_producer(incident: &Incident) -> bool {
    incident.transactional_id.is_some() || matches!(incident.main, Cause::ProducerFenced | Cause::TransactionTimeout)
}

/// Returns the incident's title, such as "Group billing" or "Transactional id ledger".
pub fn subject(incident: &Incident) -> String {
    match (&incident.group, &incident.transactional_id) {
        (Some(group), _) => format!("Group {group}"),
        (None, Some(id)) => format!("Transactional id {id}"),
        (None, None) if is_of_producer(incident) => "A producer".to_owned(),
        (None, None) => "A group that the logs do not name".to_owned(),
    }
}

/// Returns a count such as "8 rebalances in 93 s", or "2 of 41 rebalances" if the logs have gaps. The text says
/// "events" if some of the events may not have caused a rebalance.
pub fn event_count(incident: &Incident) -> String {
    if let Some(generations) = incident.generations {
        return format!("{} of {}", incident.events.len(), units::count(generations.rebalances, "rebalance"));
    }
    let may_pass_quietly = |event: &Event| matches!(event.cause, Cause::InstanceFenced | Cause::CoordinatorMoved);
    let are_rebalances = !is_of_producer(incident) && !incident.events.iter().any(may_pass_quietly);
    let count = units::count(incident.events.len(), if are_rebalances { "rebalance" } else { "event" });
    let times = || incident.events.iter().filter_map(|event| event.time_ms);
    match times().min().zip(times().max()) {
        Some((first, last)) if first < last => format!("{count} in {}", length(last - first)),
        _ => count,
    }
}

/// Returns the protocol's label, such as "Eager protocol".
pub fn protocol(protocol: Protocol) -> &'static str {
    match protocol {
        Protocol::Eager => "Eager protocol",
        Protocol::Cooperative => "Cooperative protocol",
        Protocol::Consumer => "KIP-848 protocol",
    }
}

/// Describes an uncertain cause, such as "Not certain. Possible causes: joined or session timed out."
pub fn doubt(candidates: &[Cause]) -> String {
    if candidates.is_empty() {
        return "Not certain.".to_owned();
    }
    let labels = units::alternatives(candidates.iter().map(|cause| cause.label().to_lowercase()));
    format!("Not certain. Possible {}: {labels}.", units::plural(candidates.len(), "cause"))
}

/// Returns the warning color for an uncertain cause, a neutral color for a join, and otherwise the error color.
pub fn tone(cause: Cause, is_certain: bool) -> Tone {
    match cause {
        _ if !is_certain => Tone::Warn,
        Cause::Joined => Tone::Ink,
        _ => Tone::Bad,
    }
}

/// Adds a number to repeated file names, as in "app.log (2)", so that each file has a unique name.
pub fn number_repeats<'a>(names: impl Iterator<Item = &'a mut String>) {
    let mut counts: BTreeMap<String, usize> = BTreeMap::new();
    for name in names {
        let stem = name.clone();
        while counts.contains_key(name) {
            let count = counts.entry(stem.clone()).or_default();
            *count += 1;
            *name = format!("{stem} ({count})");
        }
        counts.insert(name.clone(), 1);
    }
}
