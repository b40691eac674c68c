//! Which events the topic view gives time to, and which of them move together.

use std::collections::{BTreeMap, BTreeSet};

use engine::event::{RecordId, TopicPartition};
use engine::group::GroupEvent;
use engine::share::ShareEvent;
use engine::transaction::{MarkerKind, TransactionEvent};
use engine::{Command, Event, EventKind, NodeId};
use messages::{tr, trn};
use picture::Tone;
use viewkit::{Beat, Milestone, Trace};

use super::hashing::READABLE_PER_SECOND;
use super::in_view::topics_in_view;
use super::milestones;
use flow::Layers;
use flow::{bookmarks, incidents, is_decision, partition_of};

/// Events less than this many microseconds apart can be one motion.
const TOGETHER: u64 = 20_000;
/// A wait of this many microseconds gets a picture of its own.
const WAIT: u64 = 100_000;

/// With more transactions than this, their labels would fill the time bar.
const COMMITS_MARKED_MAX: usize = 6;
/// Several tags travel in a rebalance or an election, and they are the point of the picture.
const HANDOVER_MILLIS: u32 = 1_100;

/// What kind of motion an event is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Motion {
    /// A record leaves its producer, and waits beside its arithmetic.
    Hash,
    Write,
    Read,
    /// A request to end a transaction reaches the coordinator.
    Request,
    Marker,
    Revoke,
    Assign,
    Change,
    /// Never part of the motion before it.
    Jump,
}

type Moment = Option<Milestone>;

fn second_of(event: &Event) -> u64 {
    event.moment.time.0 / 1_000_000
}

fn moves_tags(event: &Event) -> bool {
    matches!(event.kind, EventKind::Group(GroupEvent::AssignmentChanged { .. }) | EventKind::LeaderElected { .. })
}

fn has_several_records(event: &Event) -> bool {
    match &event.kind {
        EventKind::BatchAppended { batch, .. } => batch.records.len() > 1,
        EventKind::RecordsRead { records, .. } => records.len() > 1,
        _ => false,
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
    /// The consumers that have had no partitions since their poll timeout, which several events can report.
    timed_out: BTreeSet<&'a str>,
    log_starts: BTreeMap<&'a TopicPartition, u64>,
    committed: BTreeMap<(&'a str, &'a TopicPartition), u64>,
    /// Whether a stream commits so often that only the commits that a command asks for are key moments.
    has_routine_commits: bool,
    /// Whether a command has asked for a commit since the latest record was sent.
    is_commit_due: bool,
}

pub fn beats(trace: &Trace<'_>, layers: Layers) -> Vec<Beat> {
    let topics = topics_in_view(trace.scenario, trace.last, trace.subject, layers, trace.touched);
    let has_routine_commits = trace.events.iter().filter(|event| is_decision(event)).count() > COMMITS_MARKED_MAX;
    let mut seen = Seen { has_routine_commits, ..Seen::default() };
    for event in trace.events {
        if layers.all_topics && matches!(event.kind, EventKind::RecordPartitioned { .. }) {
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
        if !layers.all_topics && partition_of(event).is_some_and(|partition| !topics.contains(&&*partition.topic)) {
            continue;
        }
        let Some((motion, key_moment)) = seen.motion(event, trace, layers) else { continue };
        let time = event.moment.time.0;
        // In a dense stream, one write and one read stand for everything that happens within a short time. A marker
        // joins only the markers before it, so that what it releases is read in a later motion.
        let follows_read = |before| before == Motion::Read && !matches!(motion, Motion::Request | Motion::Marker);
        let is_joined = current.is_some_and(|(start, before)| {
            time < start + TOGETHER
                && !matches!(motion, Motion::Jump | Motion::Hash)
                && (motion == before || follows_read(before))
        });
        if !is_joined {
            current = Some((time, motion));
        }
        let millis = match motion {
            Motion::Change | Motion::Revoke => Beat::CHANGE,
            Motion::Write | Motion::Read if is_joined || has_several_records(event) => Beat::TRIPS,
            Motion::Hash | Motion::Write | Motion::Read | Motion::Request => Beat::TRIP,
            Motion::Marker | Motion::Jump => Beat::TRIPS,
            Motion::Assign => HANDOVER_MILLIS,
        };
        beats.push(Beat { key_moment, ..Beat::at(event, millis).joined(is_joined) });
    }
    beats
}

impl<'a> Seen<'a> {
    /// The motion of an event that one of the overview's layers draws in its own way, or else the usual one.
    fn motion(&mut self, event: &'a Event, trace: &Trace<'_>, layers: Layers) -> Option<(Motion, Moment)> {
        // A consumer that owns partitions again has recovered, so its next poll timeout is a new one.
        if let EventKind::Group(GroupEvent::AssignmentChanged { consumer, owned }) = &event.kind
            && !owned.is_empty()
        {
            self.timed_out.remove(&**consumer);
        }

        match &event.kind {
            EventKind::CommandApplied { command, .. } => {
                self.is_commit_due |= matches!(**command, Command::CommitTransaction { .. });
            }
            EventKind::RecordPartitioned { .. } => self.is_commit_due = false,
            _ => {}
        }

        // Layers add motions for hashes, transaction markers and assignments. A commit needs its bookmark.
        match &event.kind {
            EventKind::RecordPartitioned { .. }
                if self.sends.get(&second_of(event)).is_some_and(|count| *count <= READABLE_PER_SECOND) =>
            {
                Some((Motion::Hash, None))
            }
            _ if is_decision(event) => layers.transactions.then_some((Motion::Request, None)),
            EventKind::Transaction(TransactionEvent::MarkerAppended { marker, .. }) if layers.transactions => {
                let (word, tone) = if *marker == MarkerKind::Commit {
                    (tr!("Commit" as "end of a transaction"), Tone::Good)
                } else {
                    (tr!("Abort" as "end of a transaction"), Tone::Warn)
                };
                let is_routine = *marker == MarkerKind::Commit && self.has_routine_commits && !self.is_commit_due;
                Some((Motion::Marker, (!is_routine).then(|| Milestone::new(word, tone))))
            }
            EventKind::Group(GroupEvent::AssignmentChanged { consumer, owned }) if layers.handovers => {
                let before = self.owned.insert(consumer, owned);
                let sentence = trn!(
                    partitions = owned.len(),
                    "{consumer} has {partitions} partition",
                    "{consumer} has {partitions} partitions",
                    consumer = trace.subject.label(consumer)
                );
                let has_gained = owned.iter().any(|partition| before.is_none_or(|before| !before.contains(partition)));
                let milestone = Milestone::new(sentence, Tone::Accent).unlabelled();
                let motion = if has_gained { (Motion::Assign, Some(milestone)) } else { (Motion::Revoke, None) };
                (before != Some(owned)).then_some(motion)
            }
            EventKind::Group(GroupEvent::OffsetsCommitted { .. })
                if !bookmarks::shows_commits(trace.subject, layers) =>
            {
                None
            }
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
                let milestone = milestones::new_position(trace.subject.label(consumer), *position, error.is_some());
                Some((Motion::Jump, Some(milestone)))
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
                let milestone = Milestone::new(now_sees(trace.subject.label(name), *grown?), Tone::Accent);
                Some((Motion::Jump, Some(milestone.short(tr!("New metadata")))))
            }
            EventKind::Group(GroupEvent::MemberRemoved { group, .. }) => {
                let milestone = Milestone::new(tr!("A session in group {group} expired"), Tone::Warn);
                Some((Motion::Jump, Some(milestone.short(tr!("Session expired")))))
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
                let milestone = Milestone::new(sentence, Tone::Warn).short(tr!("Records deleted"));
                is_new.then_some((Motion::Jump, Some(milestone)))
            }
            EventKind::Group(GroupEvent::OffsetsCommitted { group, offsets, .. }) => {
                let mut is_new = false;
                for (partition, offset) in offsets {
                    is_new |= self.committed.insert((group, partition), *offset) != Some(*offset);
                }
                plain(Motion::Change, is_new)
            }
            EventKind::CommandApplied { command, .. } => command_motion(command, time, trace, layers),
            EventKind::Warned { .. } if incidents::of(event).is_none() => None,
            // The only warning that is an incident is that of a poll timeout. With KIP-848 only the state reports it.
            EventKind::Warned { client: NodeId::Consumer { name: consumer }, .. }
            | EventKind::Group(GroupEvent::ClientMemberStateChanged { consumer, .. }) => {
                let is_new = self.timed_out.insert(consumer);
                is_new.then(|| (Motion::Change, Some(milestones::poll_timeout(trace.subject.label(consumer)))))
            }
            // What exists from the start is in the first picture.
            _ if time == 0 => None,
            _ if moves_tags(event) => Some((Motion::Assign, milestones::of_event(event, trace))),
            _ => Some((Motion::Change, milestones::of_event(event, trace))),
        }
    }
}

/// The motion of a command that is given at `time`, if the picture shows it.
fn command_motion(command: &Command, time: u64, trace: &Trace<'_>, layers: Layers) -> Option<(Motion, Moment)> {
    let is_shown = is_visible(command) || (is_confirmed(command, layers) && trace.subject.may_adjust("commands"));
    // What exists from the start is no key moment.
    let milestone = if time > 0 { milestones::of_command(command, time, trace) } else { None };
    let is_begin = layers.transactions && matches!(command, Command::BeginTransaction { .. });
    let is_key = milestone.is_some() && (is_begin || matches!(command, Command::Producer(_)));
    (is_shown || is_key).then_some((Motion::Change, milestone))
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
    use Command::{ResumeWorkload, SeekToBeginning, SeekToEnd, SetWorkload};
    (layers.all_topics
        && matches!(command, SeekToBeginning { .. } | SeekToEnd { .. } | SetWorkload { .. } | ResumeWorkload { .. }))
        || matches!(command, Command::Close { .. } | Command::FetchOnce { .. } | Command::DropResponse { .. })
}
