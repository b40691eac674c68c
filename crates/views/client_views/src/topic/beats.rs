//! Which events the topic view gives time to, and which of them move together.

use std::collections::{BTreeMap, BTreeSet};

use engine::event::{RecordId, TopicPartition};
use engine::group::{GroupEvent, RemovalReason};
use engine::share::ShareEvent;
use engine::transaction::{MarkerKind, TransactionEvent};
use engine::{Command, Event, EventKind, NodeId};
use messages::{tr, trn};
use picture::Tone;
use viewkit::{Beat, Trace};

use super::hashing::READABLE_PER_SECOND;
use super::incidents;
use super::layers::Layers;
use super::model::topics_in_view;
use super::producers::missed_response;

/// Events less than this many microseconds apart can be one motion.
const TOGETHER: u64 = 20_000;
/// A wait of this many microseconds gets a picture of its own.
const WAIT: u64 = 100_000;

/// What kind of motion an event is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Motion {
    /// A record leaves its producer, and waits beside its arithmetic.
    Hash,
    Write,
    Read,
    Marker,
    Revoke,
    Assign,
    Change,
    /// Never part of the motion before it.
    Jump,
}

type Moment = Option<(String, Tone)>;

pub fn keeps(event: &Event) -> bool {
    use EventKind as Kind;
    if let Some(partition) = partition_of(event) {
        return !partition.topic.starts_with("__");
    }
    incidents::is_candidate(event)
        || missed_response(event).is_some()
        || matches!(
            &event.kind,
            Kind::TopicCreated { .. }
                | Kind::PartitionsCreated { .. }
                | Kind::TopicDeleted { .. }
                | Kind::ProducerStarted { .. }
                | Kind::ProducerClosed { .. }
                | Kind::MetadataRefreshed { .. }
                | Kind::BrokerFenced { .. }
                | Kind::SendFailed { .. }
                | Kind::ConsumerFailed { .. }
                | Kind::CommandApplied { .. }
                | Kind::BrokerStarted { .. }
                | Kind::BrokerStopped { .. }
                | Kind::BrokerPaused { .. }
                | Kind::BrokerResumed { .. }
                | Kind::Group(
                    GroupEvent::AssignmentChanged { .. }
                        | GroupEvent::GroupStateChanged { .. }
                        | GroupEvent::OffsetsCommitted { .. }
                        | GroupEvent::ConsumerClosed { .. }
                        | GroupEvent::CommitReturned { .. }
                        | GroupEvent::MemberRemoved { reason: RemovalReason::SessionExpired, .. }
                )
                | Kind::Share(
                    ShareEvent::RecordsPolled { .. }
                        | ShareEvent::RecordsAcknowledged { .. }
                        | ShareEvent::LocksExpired { .. }
                        | ShareEvent::RecordsArchived { .. }
                        | ShareEvent::ShareStartOffsetMoved { .. }
                )
        )
}

fn second_of(event: &Event) -> u64 {
    event.moment.time.0 / 1_000_000
}

fn partition_of(event: &Event) -> Option<&TopicPartition> {
    match &event.kind {
        EventKind::BatchAppended { batch, .. } => Some(&batch.partition),
        EventKind::RecordPartitioned { partition, .. }
        | EventKind::RecordsRead { partition, .. }
        | EventKind::HighWatermarkAdvanced { partition, .. }
        | EventKind::PositionReset { partition, .. }
        | EventKind::LogStartMoved { partition, .. }
        | EventKind::LogCleaned { partition, .. }
        | EventKind::LeaderElected { partition, .. }
        | EventKind::LeaderLost { partition }
        | EventKind::IsrChanged { partition, .. }
        | EventKind::ReassignmentCompleted { partition, .. }
        | EventKind::Group(GroupEvent::RecordsReadAgain { partition, .. })
        | EventKind::Transaction(TransactionEvent::MarkerAppended { partition, .. }) => Some(partition),
        _ => None,
    }
}

/// What has been seen so far, to tell changes from repeats.
#[derive(Default)]
struct Seen<'a> {
    /// Records that land so soon that they fly into the log in one motion.
    prompt: BTreeSet<RecordId>,
    /// How many records are sent in each second, where their arithmetic is drawn.
    sends: BTreeMap<u64, usize>,
    appended: BTreeMap<&'a TopicPartition, u64>,
    /// The partition count that each client knows of each topic.
    known: BTreeMap<(&'a str, &'a str), u32>,
    owned: BTreeMap<&'a str, &'a [TopicPartition]>,
    log_starts: BTreeMap<&'a TopicPartition, u64>,
    committed: BTreeMap<(&'a str, &'a TopicPartition), u64>,
}

pub fn beats(trace: &Trace<'_>, layers: Layers) -> Vec<Beat> {
    let topics = topics_in_view(trace.scenario, trace.last, trace.subject, layers, trace.touched);
    let mut seen = Seen::default();
    for event in trace.events {
        if layers.hashing && matches!(event.kind, EventKind::RecordPartitioned { .. }) {
            *seen.sends.entry(second_of(event)).or_default() += 1;
        }
        if let EventKind::BatchAppended { batch, .. } = &event.kind {
            let prompt = batch.records.iter().filter(|record| event.moment.time.0 < record.timestamp.0 + WAIT);
            seen.prompt.extend(prompt.map(|record| record.id));
        }
    }
    let mut beats = Vec::new();
    let mut current: Option<(u64, Motion)> = None;
    for event in trace.events {
        if !layers.whole_system && partition_of(event).is_some_and(|partition| !topics.contains(&&*partition.topic)) {
            continue;
        }
        let Some((motion, key_moment)) = seen.motion(event, trace, layers) else { continue };
        let time = event.moment.time.0;
        // In a dense stream, one write and one read stand for everything that happens within a short time.
        let is_joined = current.is_some_and(|(start, before)| {
            time < start + TOGETHER
                && !matches!(motion, Motion::Jump | Motion::Hash)
                && (motion == before || before == Motion::Read)
        });
        if !is_joined {
            current = Some((time, motion));
        }
        let millis = match motion {
            Motion::Write | Motion::Change => 600,
            Motion::Hash => 500,
            // Without tracks, a read moves little.
            Motion::Read if !layers.tracks => 300,
            Motion::Read => 550,
            Motion::Marker | Motion::Revoke | Motion::Assign | Motion::Jump => 900,
        };
        beats.push(Beat { key_moment, ..Beat::at(event, millis).joined(is_joined) });
    }
    beats
}

impl<'a> Seen<'a> {
    /// The motion of an event that one of the overview's layers draws in its own way, or else the usual one.
    fn motion(&mut self, event: &'a Event, trace: &Trace<'_>, layers: Layers) -> Option<(Motion, Moment)> {
        match &event.kind {
            EventKind::RecordPartitioned { .. }
                if self.sends.get(&second_of(event)).is_some_and(|count| *count <= READABLE_PER_SECOND) =>
            {
                Some((Motion::Hash, None))
            }
            EventKind::Transaction(TransactionEvent::MarkerAppended { marker, .. }) if layers.transactions => {
                let (word, tone) = if *marker == MarkerKind::Commit {
                    (tr!("Commit" as "end of a transaction"), Tone::Good)
                } else {
                    (tr!("Abort" as "end of a transaction"), Tone::Warn)
                };
                Some((Motion::Marker, Some((word.to_owned(), tone))))
            }
            EventKind::Group(GroupEvent::AssignmentChanged { consumer, owned }) if layers.has_menus() => {
                let before = self.owned.insert(consumer, owned);
                let sentence = trn!(
                    partitions = owned.len(),
                    "{consumer} has {partitions} partition",
                    "{consumer} has {partitions} partitions",
                    consumer = trace.subject.label(consumer)
                );
                let has_gained = owned.iter().any(|partition| before.is_none_or(|before| !before.contains(partition)));
                let motion =
                    if has_gained { (Motion::Assign, Some((sentence, Tone::Accent))) } else { (Motion::Revoke, None) };
                (before != Some(owned)).then_some(motion)
            }
            EventKind::Group(GroupEvent::OffsetsCommitted { .. }) if !layers.tracks => None,
            _ => self.usual_motion(event, trace, layers),
        }
    }

    fn usual_motion(&mut self, event: &'a Event, trace: &Trace<'_>, layers: Layers) -> Option<(Motion, Moment)> {
        let time = event.moment.time.0;
        let plain = |motion: Motion, happens: bool| happens.then_some((motion, None));
        match &event.kind {
            EventKind::RecordPartitioned { record, .. } => plain(Motion::Write, !self.prompt.contains(&record.id)),
            EventKind::BatchAppended { batch, .. } => {
                self.appended.insert(&batch.partition, time);
                plain(Motion::Write, true)
            }
            EventKind::Transaction(_) => plain(Motion::Write, true),
            EventKind::HighWatermarkAdvanced { partition, .. } => {
                plain(Motion::Change, self.appended.get(partition).is_some_and(|appended| time >= appended + WAIT))
            }
            EventKind::RecordsRead { .. } | EventKind::Share(ShareEvent::RecordsPolled { .. }) => {
                plain(Motion::Read, true)
            }
            EventKind::PositionReset { consumer, position, before, error, .. }
                if before != position || error.is_some() =>
            {
                let (consumer, offset) = (trace.subject.label(consumer), position);
                let moment = match error {
                    Some(_) => (tr!("{consumer} was reset to offset {offset}"), Tone::Warn),
                    None => (tr!("{consumer} moved to offset {offset}"), Tone::Accent),
                };
                Some((Motion::Jump, Some(moment)))
            }
            EventKind::MetadataRefreshed {
                client: NodeId::Producer { name } | NodeId::Consumer { name },
                topics,
                ..
            } => {
                let mut grown = None;
                for (topic, count) in topics {
                    let before = self.known.insert((name, topic), *count);
                    grown = grown.or(before.filter(|before| (1..*count).contains(before)).map(|_| count));
                }
                Some((Motion::Jump, Some((now_sees(trace.subject.label(name), *grown?), Tone::Accent))))
            }
            EventKind::Group(GroupEvent::MemberRemoved { group, .. }) => {
                Some((Motion::Jump, Some((tr!("A session in group {group} expired"), Tone::Warn))))
            }
            EventKind::Group(GroupEvent::CommitReturned { error: None, .. }) => None,
            // Only the heading of a single group shows its state.
            EventKind::Group(GroupEvent::GroupStateChanged { .. }) if trace.last.groups.len() > 1 => None,
            EventKind::Group(GroupEvent::RecordsReadAgain { .. }) => plain(Motion::Read, true),
            EventKind::PositionReset { .. } | EventKind::MetadataRefreshed { .. } | EventKind::MessageLost { .. } => {
                None
            }
            EventKind::LogStartMoved { partition, log_start_offset: start, .. } => {
                let name = trace.partition_name(&partition.topic, partition.partition);
                let sentence = tr!("Records below offset {start} were deleted from {partition}", partition = name);
                let is_new = self.log_starts.insert(partition, *start) != Some(*start);
                is_new.then_some((Motion::Jump, Some((sentence, Tone::Warn))))
            }
            EventKind::Group(GroupEvent::OffsetsCommitted { group, offsets, .. }) => {
                let mut is_new = false;
                for (partition, offset) in offsets {
                    is_new |= self.committed.insert((group, partition), *offset) != Some(*offset);
                }
                plain(Motion::Change, is_new)
            }
            EventKind::CommandApplied { command, .. } => {
                let is_shown =
                    is_visible(command) || (is_confirmed(command, layers) && trace.subject.may_adjust("commands"));
                plain(Motion::Change, is_shown)
            }
            EventKind::Warned { .. } if incidents::of(event, trace.archive).is_none() => None,
            // What exists from the start is in the first picture.
            _ if time == 0 => None,
            _ => Some((Motion::Change, key_moment(event, trace))),
        }
    }
}

/// Says that a client has noticed new partitions.
fn now_sees(client: &str, partitions: u32) -> String {
    trn!(partitions, "{client} now sees {partitions} partition", "{client} now sees {partitions} partitions")
}

/// Whether a command changes a card without an event of its own.
fn is_visible(command: &Command) -> bool {
    use Command::{Consumer, Crash, CutLink, Freeze, HealLink, ResumePoll, ShareConsumer, StopPoll, Thaw};
    matches!(command, Consumer(_) | ShareConsumer(_) | Crash { .. } | Freeze { .. } | Thaw { .. })
        || matches!(command, StopPoll { .. } | ResumePoll { .. } | CutLink { .. } | HealLink { .. })
        || matches!(command, Command::SetProcessing { .. } | Command::CloseConsumer { .. } | Command::CommitSync { .. })
        || matches!(command, Command::HoldFetches { .. } | Command::ReleaseFetches { .. } | Command::StopBroker { .. })
}

/// Whether a card confirms a command, whose effect may come much later.
fn is_confirmed(command: &Command, layers: Layers) -> bool {
    use Command::{SeekToBeginning, SeekToEnd, SetWorkload};
    (layers.has_menus() && matches!(command, SeekToBeginning { .. } | SeekToEnd { .. } | SetWorkload { .. }))
        || matches!(command, Command::Close { .. } | Command::FetchOnce { .. })
        || engine::response_dropped_by(command).is_some()
}

fn key_moment(event: &Event, trace: &Trace<'_>) -> Moment {
    trace.key_moment(event).or_else(|| {
        let incident = incidents::of(event, trace.archive).filter(|incident| incident.tone == Tone::Bad)?;
        Some((format!("{}: {}", trace.subject.label(incident.consumer), incident.wordings()[0]), incident.tone))
    })
}
