//! Lists a consumer's history in order: the polls that returned records, the commits, and incidents such as crashes.

use std::collections::BTreeMap;

use config_keys::{Configured, Key};
use engine::event::TopicPartition;
use engine::group::{Callback, ClientMemberState, GroupEvent};
use engine::{Command, EventKind, Moment, Time};
use messages::{tr, trn};
use picture::Tone;

use super::member::Member;
use super::model::Model;
use crate::ownership;

/// If a commit arrives within this many microseconds after a poll, it may have been sent before that poll.
const IN_FLIGHT: u64 = 50_000;
/// The history is read from this many of the latest events, so that a long run does not slow down its frames.
const EVENTS_MAX: usize = 2_000;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Poll,
    /// Several consecutive polls, merged into one step.
    Polls,
    Start,
    Crash,
    Other,
}

pub struct Step {
    pub kind: Kind,
    pub title: &'static str,
    pub detail: String,
    pub tone: Tone,
    pub time: Time,
    /// The first polled offset and the record count. The offset is `None` unless the records are consecutive.
    polled: Option<(Option<u64>, u64)>,
    /// For a poll, the first offset that it returned from each partition.
    starts: Vec<(TopicPartition, u64)>,
}

impl Step {
    fn new(kind: Kind, title: &'static str, detail: String, tone: Tone, time: Time) -> Step {
        Step { kind, title, detail, tone, time, polled: None, starts: Vec::new() }
    }

    fn poll(kind: Kind, time: Time, first: Option<u64>, count: u64) -> Step {
        let detail = match first {
            Some(first) if count <= 1 => tr!("offset {first}"),
            Some(first) => tr!("{first} to {last}", last = first + count - 1),
            None => trn!(records = count, "{records} record", "{records} records"),
        };
        let title = if kind == Kind::Polls { tr!("Polls") } else { "poll()" };
        Step { polled: Some((first, count)), ..Step::new(kind, title, detail, Tone::Dim, time) }
    }

    /// Merges the next step into this step if both are polls, and returns whether it did.
    pub fn absorb(&mut self, next: &Step, kind: Kind) -> bool {
        let Some(((first, count), (start, more))) = self.polled.zip(next.polled) else { return false };
        let first = first.filter(|first| Some(first + count) == start);
        *self = Step { starts: std::mem::take(&mut self.starts), ..Step::poll(kind, self.time, first, count + more) };
        true
    }
}

/// Returns the name of a single partition or topic, or a count if there are several.
fn named(model: &Model<'_>, partitions: &[impl ToString]) -> String {
    let [only] = partitions else {
        return trn!(partitions = partitions.len(), "{partitions} partition", "{partitions} partitions");
    };
    let known = model.logs.iter().map(|log| &log.partition).find(|it| it.to_string() == only.to_string());
    known.map_or(only.to_string(), |it| model.input.run().partition_name(&it.topic, it.partition))
}

/// Converts an event into a history step. Also returns the name of the affected consumer.
fn incident<'a>(model: &Model<'_>, event: &'a EventKind, time: Time) -> Option<(&'a str, Step)> {
    let step_of = |kind, name: &'a str, title, detail: &str, tone| {
        Some((name, Step::new(kind, title, detail.to_owned(), tone, time)))
    };
    let step = |name: &'a str, title, detail: &str, tone| step_of(Kind::Other, name, title, detail, tone);
    match event {
        EventKind::CommandApplied { command, .. } => match &**command {
            Command::Seek { consumer, offset, .. } => step(consumer, "seek()", &tr!("to {offset}"), Tone::Warn),
            Command::SeekToBeginning { consumer, .. } => {
                step(consumer, tr!("Seek" as "step"), tr!("to start"), Tone::Warn)
            }
            Command::SeekToEnd { consumer, .. } => step(consumer, tr!("Seek" as "step"), tr!("to end"), Tone::Warn),
            Command::Pause { consumer, partitions } => step(consumer, "pause()", &named(model, partitions), Tone::Warn),
            Command::Resume { consumer, partitions } => {
                step(consumer, "resume()", &named(model, partitions), Tone::Good)
            }
            Command::CloseConsumer { consumer, .. } => step(consumer, "close()", "", Tone::Warn),
            // Translators: A step in a consumer's history has a title such as "Stop", above a detail such as "polling".
            Command::StopPoll { consumer } if time > Time::ZERO => {
                step(consumer, tr!("Stop" as "step"), tr!("polling" as "step"), Tone::Warn)
            }
            Command::Consumer(spec) => step_of(Kind::Start, &spec.name, tr!("Start" as "step"), "", Tone::Good),
            _ => None,
        },
        EventKind::PositionReset { consumer, position, error: Some(_), .. } => {
            step(consumer, tr!("Reset" as "step"), &tr!("to offset {position}"), Tone::Bad)
        }
        EventKind::Transaction(_) => match ownership::process_change(event)? {
            (name, ownership::Kind::Crashes) => step_of(Kind::Crash, name, tr!("Crash" as "step"), "", Tone::Bad),
            (name, ownership::Kind::Freezes) => step(name, tr!("Freeze" as "step"), "", Tone::Warn),
            _ => None,
        },
        EventKind::Group(event) => match event {
            GroupEvent::CommitReturned { consumer, error: Some(_), .. } => {
                step(consumer, tr!("Commit" as "step"), tr!("fails" as "step"), Tone::Bad)
            }
            GroupEvent::ClientMemberStateChanged { consumer, state: ClientMemberState::Stale, .. } => {
                step(consumer, tr!("Timeout"), tr!("no poll()"), Tone::Bad)
            }
            GroupEvent::CallbackStarted { consumer, callback, partitions, .. } if model.members.len() > 1 => {
                let detail = named(model, partitions);
                match callback {
                    _ if partitions.is_empty() => None,
                    Callback::Assigned => step(consumer, tr!("Assigned"), &detail, Tone::Good),
                    Callback::Revoked => step(consumer, tr!("Revoked"), &detail, Tone::Warn),
                    Callback::Lost => step(consumer, tr!("Lost"), &detail, Tone::Bad),
                }
            }
            _ => None,
        },
        _ => None,
    }
}

/// Adds a commit step. If a poll happened while the commit was in flight, the commit is inserted before that poll.
fn add_commit(steps: &mut Vec<Step>, offsets: &[(TopicPartition, u64)], time: Time) {
    let detail = match offsets {
        [(_, offset)] => tr!("offset {offset}"),
        _ => trn!(offsets = offsets.len(), "{offsets} offset", "{offsets} offsets"),
    };
    let starts_there = |step: &Step| step.starts.iter().any(|start| offsets.contains(start));
    let mut recent = steps.iter().enumerate().rev().take_while(|(_, step)| time.since(step.time).0 < IN_FLIGHT);
    let (index, time) = recent.find(|it| starts_there(it.1)).map_or((steps.len(), time), |it| (it.0, it.1.time));
    steps.insert(index, Step::new(Kind::Other, tr!("Commit" as "step"), detail, Tone::Accent, time));
}

/// A consumer's history while it is read.
struct History<'a> {
    model: &'a Model<'a>,
    member: &'a Member<'a>,
    steps: Vec<Step>,
    /// An estimate of when the latest batch is finished, to recognize a crash in the middle of it.
    busy_until: u64,
}

impl History<'_> {
    /// Adds what a poll returned from one partition. Simultaneous parts are merged, up to `max.poll.records`.
    fn add_polled(&mut self, moment: Moment, partition: &TopicPartition, first_offset: u64, size: u64) {
        let time = moment.time;
        let limit = self.member.spec.as_ref().and_then(|spec| spec.number(Key::PollRecords));
        let has_room = |last: &Step| last.polled.is_some_and(|(_, count)| limit.is_none_or(|max| count + size <= max));
        let has_partition = |last: &Step| last.starts.iter().any(|(other, _)| other == partition);
        let same = self.steps.last_mut().filter(|last| last.time == time && has_room(last) && !has_partition(last));

        let step = Step::poll(Kind::Poll, time, (self.model.logs.len() == 1).then_some(first_offset), size);
        if !same.is_some_and(|last| last.absorb(&step, Kind::Poll)) {
            self.steps.push(step);
            self.busy_until = time.0;
        }
        if let Some(poll) = self.steps.last_mut() {
            poll.starts.push((partition.clone(), first_offset));
        }

        let (_, each) = self.model.input.run().starts.processing(self.member.name, moment);
        self.busy_until = each.0.saturating_mul(size).saturating_add(self.busy_until);
    }

    fn add_incident(&mut self, mut step: Step) {
        match step.kind {
            Kind::Crash if step.time.0 < std::mem::take(&mut self.busy_until) => step.detail.push_str(tr!("mid-batch")),
            Kind::Start if !self.steps.is_empty() => step.title = tr!("Restart" as "step"),
            _ => {}
        }
        self.steps.push(step);
    }
}

/// Returns a consumer's history. Commits are taken from the coordinator's events, because clients report some commits
/// late or not at all.
pub fn of(model: &Model<'_>, member: &Member<'_>) -> Vec<Step> {
    let run = model.input.run();
    let name = member.name;
    let mut history = History { model, member, steps: Vec::new(), busy_until: 0 };
    let mut committed = BTreeMap::new();
    // The partitions that this member most recently owned or read.
    let mut own = Vec::<&TopicPartition>::new();
    let skipped = run.past.len().saturating_sub(EVENTS_MAX);
    let recent = &run.past[skipped..];

    // Preloaded filler records are in no event, so their polls are woven in by their moments.
    let since = if skipped > 0 { recent[0].moment.time } else { Time::ZERO };
    let fillers = run.timeline().observer().filler_polls();
    let fillers = fillers.filter(|poll| *poll.consumer == *name && poll.moment.time >= since);
    let fillers = Vec::from_iter(fillers.filter(|poll| poll.moment <= run.snapshot.moment));
    let mut waiting = fillers.iter().peekable();

    for event in recent.iter().filter(viewkit::poll_timeouts::without_repeats()) {
        let time = event.moment.time;
        while let Some(poll) = waiting.next_if(|poll| poll.moment < event.moment) {
            history.add_polled(poll.moment, &poll.partition, poll.first_offset, poll.count);
        }

        // Track which partitions this member holds, so that commits can be attributed to it.
        if let Some((holder, held)) = holding(&event.kind)
            && (holder == name || own.iter().any(|partition| held.contains(partition)))
            && (holder == name || model.members.iter().any(|member| member.name == holder))
        {
            own.retain(|partition| !held.contains(partition));
            if holder == name {
                own.extend(held.iter());
            }
        }

        match &event.kind {
            EventKind::RecordsRead { consumer, partition, first_offset, records } if **consumer == *name => {
                let is_counted = fillers.iter().any(|poll| poll.moment == event.moment && poll.partition == *partition);
                if !is_counted {
                    history.add_polled(event.moment, partition, *first_offset, records.len() as u64);
                }
            }
            EventKind::Group(GroupEvent::OffsetsCommitted { group, offsets, .. }) if **group == *model.group => {
                // Show a commit only if it changes the offset of one of this member's partitions.
                let moved = offsets.iter().filter(|it| committed.insert(it.0.clone(), it.1) != Some(it.1));
                let is_own = moved.filter(|it| model.members.len() == 1 || own.contains(&&it.0)).count() > 0;
                // An established group committed its starting point before the story began.
                let is_starting_point = offsets.iter().all(|(_, offset)| *offset == 0)
                    && model.input.run().starts.is_established(name, event.moment);
                if is_own && !is_starting_point {
                    add_commit(&mut history.steps, offsets, time);
                }
            }
            EventKind::Group(GroupEvent::OffsetsRemoved { group, partitions, .. }) if **group == *model.group => {
                committed.retain(|partition, _| !partitions.contains(partition));
                history.steps.push(Step::new(Kind::Other, tr!("Offsets"), tr!("removed").to_owned(), Tone::Bad, time));
            }
            other => {
                if let Some((_, step)) = incident(model, other, time).filter(|it| it.0 == name) {
                    history.add_incident(step);
                }
            }
        }
    }
    waiting.for_each(|poll| history.add_polled(poll.moment, &poll.partition, poll.first_offset, poll.count));
    history.steps
}

/// If the event shows that a consumer owns some partitions, returns the consumer and those partitions.
pub fn holding(event: &EventKind) -> Option<(&str, &[TopicPartition])> {
    match event {
        EventKind::RecordsRead { consumer, partition, .. } | EventKind::PositionReset { consumer, partition, .. } => {
            Some((consumer, std::slice::from_ref(partition)))
        }
        EventKind::Group(GroupEvent::CallbackStarted {
            consumer, callback: Callback::Assigned, partitions, ..
        }) => Some((consumer, partitions)),
        _ => None,
    }
}
