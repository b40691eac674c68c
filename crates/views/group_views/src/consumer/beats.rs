//! Selects the events that the consumer view animates: polls, offset commits, callbacks and consumer failures.
//!
//! The code calls each animation step a beat.

use std::collections::BTreeMap;

use analysis::processing::{group_in_focus, group_of};
use engine::event::Name;
use engine::group::{ClientMemberState, GroupEvent, RemovalReason};
use engine::{Event, EventKind};
use messages::{tr, trn};
use picture::Tone;
use viewkit::{Beat, Trace};

use crate::ownership::{Kind, Roster, process_change};

const STEP_MILLIS: u32 = 250;
const MOMENT_MILLIS: u32 = 700;
/// The maximum number of polls that are marked on the time bar.
const LABELLED_POLLS_MAX: usize = 12;

/// Says what has happened to the consumer with the given name.
type Sentence<'a> = Box<dyn Fn(&str) -> String + 'a>;

pub fn keeps(event: &Event) -> bool {
    match &event.kind {
        EventKind::RecordsRead { .. } | EventKind::CommandApplied { .. } | EventKind::Group(_) => true,
        EventKind::PositionReset { .. } => true,
        other => incident(other).is_some() || flow::keeps(event),
    }
}

/// If the event reports a crash, a callback or similar, returns the consumer's name, a sentence and a color.
fn incident(event: &EventKind) -> Option<(&Name, Sentence<'_>, Tone)> {
    let (name, sentence, tone): (_, fn(&str) -> String, _) = match event {
        EventKind::Transaction(_) => match process_change(event)? {
            (name, Kind::Crashes) => (name, |client| tr!("{client} crashed"), Tone::Bad),
            (name, Kind::Freezes) => (name, |client| tr!("{client} froze"), Tone::Warn),
            (name, _) => (name, |consumer| tr!("{consumer} woke up"), Tone::Ink),
        },
        EventKind::ConsumerFailed { consumer, .. } => (consumer, |consumer| tr!("{consumer} failed"), Tone::Bad),
        EventKind::Group(event) => match event {
            GroupEvent::ConsumerClosed { consumer } => (consumer, |client| tr!("{client} closed"), Tone::Dim),
            GroupEvent::CommitReturned { consumer, error: Some(_), .. } => {
                (consumer, |consumer| tr!("{consumer} could not commit"), Tone::Bad)
            }
            GroupEvent::RecordsReadAgain { consumer, .. } => {
                (consumer, |consumer| tr!("{consumer} polled the same records again"), Tone::Warn)
            }
            GroupEvent::ClientMemberStateChanged { consumer, state: ClientMemberState::Stale, .. } => {
                (consumer, |consumer| tr!("{consumer} exceeded max.poll.interval.ms"), Tone::Bad)
            }
            GroupEvent::CallbackStarted { consumer, callback, partitions, is_librdkafka, .. }
                if !partitions.is_empty() =>
            {
                let sentence =
                    |consumer: &str| tr!("{consumer} ran {callback}", callback = callback.name_in(*is_librdkafka));
                return Some((consumer, Box::new(sentence), Tone::Ink));
            }
            _ => return None,
        },
        _ => return None,
    };
    Some((name, Box::new(sentence), tone))
}

/// The label on the time bar of an incident whose description is too long for it.
fn short_label(event: &EventKind) -> Option<&'static str> {
    let EventKind::Group(event) = event else { return None };
    match event {
        GroupEvent::CommitReturned { .. } => Some(tr!("Offset commit failed")),
        GroupEvent::RecordsReadAgain { .. } => Some(tr!("Polled again")),
        GroupEvent::ClientMemberStateChanged { .. } => Some(tr!("Poll timeout")),
        GroupEvent::CallbackStarted { callback, is_librdkafka, .. } => Some(callback.name_in(*is_librdkafka)),
        _ => None,
    }
}

pub fn beats(trace: &Trace<'_>) -> Vec<Beat> {
    let Some(shown) = group_in_focus(trace.last, trace.subject.focus.as_deref()) else { return Vec::new() };
    let is_member = |name: &Name| trace.last.consumers.iter().any(|it| it.name == *name && group_of(it) == Some(shown));
    let title = |name: &Name| Roster::title_of(trace.subject.label(name));

    // Too many polls would crowd the time bar.
    let polls = trace.events.iter().filter(|event| matches!(event.kind, EventKind::RecordsRead { .. }));
    let labels_polls = polls.count() <= LABELLED_POLLS_MAX;

    // Each event that concerns the group in focus becomes a beat.
    let mut beats = Vec::new();
    let mut committed = BTreeMap::new();
    let mut latest = None;
    for event in trace.events.iter().filter(viewkit::poll_timeouts::without_repeats()) {
        let moment = |sentence: String, tone: Tone| Beat::at(event, MOMENT_MILLIS).key_moment(sentence, tone);
        let beat = match &event.kind {
            EventKind::CommandApplied { .. } => Beat::at(event, STEP_MILLIS),
            EventKind::RecordsRead { consumer, records, .. } if is_member(consumer) => {
                if labels_polls {
                    let sentence = trn!(
                        records = records.len(),
                        "{consumer} polled {records} record",
                        "{consumer} polled {records} records",
                        consumer = title(consumer)
                    );
                    moment(sentence, Tone::Dim).short(tr!("Poll"))
                } else {
                    Beat::at(event, STEP_MILLIS)
                }
            }
            EventKind::Group(GroupEvent::OffsetsCommitted { group, offsets, .. }) if &**group == shown => {
                // Skip commits that repeat the offsets that are already stored.
                let moved = offsets
                    .iter()
                    .filter(|(partition, offset)| committed.insert(partition.clone(), *offset) != Some(*offset));
                match Vec::from_iter(moved)[..] {
                    [] => continue,
                    [(partition, offset)] => moment(tr!("Offset {offset} of {partition} was committed"), Tone::Accent)
                        .short(tr!("Commit {offset}")),
                    _ => moment(tr!("Offsets were committed").to_owned(), Tone::Accent).short(tr!("Commit" as "step")),
                }
            }
            EventKind::Group(GroupEvent::MemberRemoved { group, reason: RemovalReason::SessionExpired, .. })
                if &**group == shown =>
            {
                let sentence = tr!("A session expired").to_owned();
                moment(sentence, Tone::Warn).short(tr!("Session expired"))
            }
            other => match incident(other).filter(|(name, ..)| is_member(name)) {
                Some((name, sentence, tone)) => {
                    let short = short_label(other).map_or_else(|| sentence(trace.subject.label(name)), str::to_owned);
                    moment(sentence(&title(name)), tone).short(short)
                }
                None => continue,
            },
        };

        // Events of the same moment are animated together.
        let is_simultaneous = latest == Some(event.moment);
        latest = Some(event.moment);
        beats.push(beat.joined(is_simultaneous));
    }
    beats
}
