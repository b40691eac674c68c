//! How a consumer came to be without its partitions: the callback that ran, or the error that it got.

use std::collections::BTreeMap;

use engine::event::WarningReason;
use engine::group::{Callback, GroupEvent};
use engine::{Event, EventKind, NodeId};
use picture::Tone;
use viewkit::Archive;

/// How far back incidents are looked for.
const EVENTS_MAX: usize = 500;

/// Something that happened to a consumer.
#[derive(Clone)]
pub struct Incident<'a> {
    pub consumer: &'a str,
    /// The longest first.
    pub wordings: [&'a str; 2],
    pub tone: Tone,
}

/// The incident that an event reports.
pub fn of<'a>(event: &'a Event, archive: &dyn Archive) -> Option<Incident<'a>> {
    with_reason(event, archive.warning_reason(event))
}

/// Whether an event can be an incident. For a warning, that depends on its reason.
pub fn is_candidate(event: &Event) -> bool {
    with_reason(event, Some(WarningReason::PollTimeout)).is_some()
}

fn with_reason(event: &Event, reason: Option<WarningReason>) -> Option<Incident<'_>> {
    let (consumer, wordings, tone) = match &event.kind {
        EventKind::Group(GroupEvent::CallbackStarted { consumer, callback, partitions, is_librdkafka, .. })
            if !partitions.is_empty() =>
        {
            let name = callback.name_in(*is_librdkafka);
            match callback {
                Callback::Revoked => (consumer, [name, "Revoked"], Tone::Ink),
                Callback::Lost => (consumer, [name, "Lost"], Tone::Bad),
                Callback::Assigned => return None,
            }
        }
        EventKind::Group(GroupEvent::CommitReturned { consumer, error: Some(error), .. }) => {
            let name = if error.exception.is_empty() { &*error.error } else { &*error.exception };
            (consumer, [name, "Commit failed"], Tone::Bad)
        }
        EventKind::Warned { client: NodeId::Consumer { name }, .. } if reason == Some(WarningReason::PollTimeout) => {
            (name, ["max.poll.interval.ms exceeded", "Poll timeout"], Tone::Bad)
        }
        _ => return None,
    };
    Some(Incident { consumer, wordings, tone })
}

/// The latest incident of each consumer that has not been assigned partitions since.
pub fn open<'a>(past: &'a [Event], archive: &dyn Archive) -> BTreeMap<&'a str, Incident<'a>> {
    let mut open = BTreeMap::new();
    for event in &past[past.len().saturating_sub(EVENTS_MAX)..] {
        match (&event.kind, of(event, archive)) {
            (_, Some(incident)) => drop(open.insert(incident.consumer, incident)),
            (EventKind::Group(GroupEvent::AssignmentChanged { consumer, owned }), _) if !owned.is_empty() => {
                open.remove(&**consumer);
            }
            _ => {}
        }
    }
    open
}
