//! The error that a consumer got, or the callback that took its partitions, for as long as that is not over.

use analysis::errors::error_name;
use engine::event::WarningReason;
use engine::group::{Callback, GroupEvent};
use engine::{Command, Event, EventKind, NodeId, Time};
use litemap::LiteMap;
use messages::{Message, msg, tr};
use picture::Tone;
use viewkit::Input;
use viewkit::status::Status;

/// How far back incidents are looked for.
const EVENTS_MAX: usize = 500;
/// An error stays for this many microseconds, even if the consumer reads on at once.
const SHOWN_MIN: u64 = 3_000_000;

/// Something that happened to a consumer.
#[derive(Clone)]
pub struct Incident<'a> {
    pub consumer: &'a str,
    /// The name of Kafka's error or callback. A poll timeout has none.
    name: Option<&'a str>,
    summary: Message,
    pub tone: Tone,
    time: Time,
    is_commit: bool,
}

/// The incident that an event reports.
pub fn of(event: &Event) -> Option<Incident<'_>> {
    let (consumer, name, summary, tone) = match &event.kind {
        EventKind::Group(GroupEvent::CallbackStarted { consumer, callback, partitions, is_librdkafka, .. })
            if !partitions.is_empty() =>
        {
            let name = callback.name_in(*is_librdkafka);
            match callback {
                Callback::Revoked => (consumer, Some(name), msg!("Revoked"), Tone::Ink),
                Callback::Lost => (consumer, Some(name), msg!("Partitions lost"), Tone::Bad),
                Callback::Assigned => return None,
            }
        }
        EventKind::Group(GroupEvent::CommitReturned { consumer, error: Some(error), .. }) => {
            (consumer, Some(error_name(error)), msg!("Offset commit failed"), Tone::Bad)
        }
        EventKind::Group(GroupEvent::PollFailed { consumer, error, .. }) => {
            (consumer, Some(error_name(error)), msg!("Poll failed"), Tone::Bad)
        }
        // With a reset policy, the client logs the broker's error and throws nothing.
        EventKind::PositionReset { consumer, error: Some(error), .. } => {
            (consumer, Some(error.error.as_str()), msg!("Offset was reset"), Tone::Warn)
        }
        EventKind::Warned { client: NodeId::Consumer { name }, reason: WarningReason::PollTimeout, .. } => {
            (name, None, msg!("Poll timeout"), Tone::Bad)
        }
        _ => return None,
    };
    let is_commit = matches!(event.kind, EventKind::Group(GroupEvent::CommitReturned { .. }));
    Some(Incident { consumer, name, summary, tone, time: event.moment.time, is_commit })
}

/// The latest incident of each consumer, unless it has recovered since.
pub fn open<'a>(input: &Input<'a>) -> LiteMap<&'a str, Incident<'a>> {
    let run = input.run();
    let mut open = LiteMap::new_vec();
    for event in &run.past[run.past.len().saturating_sub(EVENTS_MAX)..] {
        match of(event) {
            Some(incident) => drop(open.insert(incident.consumer, incident)),
            None => open.retain(|_, incident| !incident.ends_with(event, input.now)),
        }
    }
    open
}

impl<'a> Incident<'a> {
    /// Returns a long and a short description.
    pub fn wordings(&self) -> [&'a str; 2] {
        [self.name.unwrap_or(tr!("max.poll.interval.ms exceeded")), self.summary.text()]
    }

    /// What a consumer's card says about it.
    pub fn status(&self) -> Status {
        let [long, short] = self.wordings();
        let status = Status::new(long, self.tone).or(short);
        if self.is_commit { status.or(tr!("Offset error")) } else { status }
    }

    fn ends_with(&self, event: &Event, now: Time) -> bool {
        let (consumer, ends): (&str, bool) = match &event.kind {
            EventKind::Group(GroupEvent::AssignmentChanged { consumer, owned }) => (consumer, !owned.is_empty()),
            EventKind::Group(GroupEvent::CommitReturned { consumer, .. }) => (consumer, self.is_commit),
            EventKind::RecordsRead { consumer, .. } => (consumer, now.0 >= self.time.0 + SHOWN_MIN),
            _ => match viewkit::events::command(event) {
                Some(Command::Consumer(spec)) => (&spec.name, true),
                Some(Command::Crash { client }) => (client, true),
                _ => return false,
            },
        };
        ends && consumer == self.consumer
    }
}
