//! A tool's consumer: started and closed by commands, and followed through the timeline's events.

use std::collections::BTreeMap;
use std::rc::Rc;

use config_keys::{Configured, Key};
use engine::event::{Name, TopicPartition};
use engine::group::{Callback, GroupEvent};
use engine::scenario::ConsumerSpec;
use engine::snapshot::{ClientProcess, ConsumerSnapshot, PartitionSnapshot};
use engine::{Command, Event, EventKind, InputError, KafkaError, Moment, NodeId, Observer, Snapshot, Time, Timeline};

use super::message::Message;
use super::records::Records;
use crate::client::{EventCursor, act, find_partition, free_name, reserve_commands};
use crate::client_options::remove_overridden;
use crate::exception::Exception;
use crate::stop::Stop;

/// Commands that it takes to start and to close a consumer, apart from one seek for each partition.
const COMMANDS: usize = 8;

/// Where a consumer seeks to before it reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Start {
    Beginning,
    End,
    Offset(u64),
    /// This many offsets before the end.
    Tail(u64),
    /// The first record with this timestamp or a later one, in milliseconds after the start of the run.
    Timestamp(i64),
}

/// What a consumer reads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Source {
    Topics(Vec<String>),
    /// A Java regular expression.
    Pattern(String),
    /// Assigned manually, without joining a group.
    Partitions(Vec<TopicPartition>),
}

/// Something that happened to a consumer, as its application sees it.
#[derive(Clone, Debug)]
pub(crate) enum Item {
    Record(Message),
    Rebalance {
        at: Time,
        callback: Callback,
        partitions: Vec<TopicPartition>,
        member: Name,
    },
    /// It has read a partition up to its current end, which is this offset.
    EndOfPartition(TopicPartition, u64),
    /// `poll` failed.
    Error(KafkaError),
    /// The client logged a warning.
    Warning(Name),
    /// The last item of a consumer that was closed.
    Closed,
    /// The last item of a consumer that crashed, or whose start was undone.
    Killed,
}

/// A consumer of the simulation that belongs to a tool.
pub(crate) struct Consumer {
    name: String,
    /// The command that started it and its number, to recognize the branch that it lives on.
    origin: (usize, Rc<Command>),
    started: Time,
    /// When it first got partitions, or an empty assignment.
    assigned: Option<Time>,
    /// Applied to every partition that it gets.
    start: Option<Start>,
    /// A seek does not move librdkafka's stored offset, so the tool has to name the offset to commit.
    commits_by_name: bool,
    seen: Moment,
    events: EventCursor,
    records: Records,
    /// The end of each partition that was reported last.
    ends: BTreeMap<TopicPartition, u64>,
    is_abandoned: bool,
}

impl Consumer {
    /// Starts a consumer. `spec` gives the client, the configs and a name, which is numbered if it is in use.
    pub(crate) fn start<O: Observer>(
        timeline: &mut Timeline<O>,
        mut spec: ConsumerSpec,
        source: &Source,
        start: Option<Start>,
    ) -> Result<Consumer, Stop> {
        reserve_commands(timeline, COMMANDS)?;
        spec.name = free_name(timeline, &spec.name);
        remove_overridden(&mut spec.configs);
        match source {
            Source::Topics(topics) => spec.subscribe.clone_from(topics),
            Source::Pattern(pattern) => spec.pattern = Some(pattern.clone()),
            Source::Partitions(partitions) => spec.assign = names(partitions),
        }
        let (name, records) = (spec.name.clone(), Records::new(timeline, &spec, start));
        let commits = spec.is_on(Key::AutoCommit);
        let commits_by_name = commits && spec.client.as_deref() == Some("librdkafka");
        let events = EventCursor::at_present(timeline);
        let outcome = act(timeline, Command::Consumer(spec)).map_err(Stop::Refused)?;
        if let Some(error) = outcome.error {
            // If it was `subscribe` that threw and not the constructor, there is a consumer to close.
            drop(act(timeline, Command::CloseConsumer { consumer: name, operation: None }));
            return Err(Stop::Failed(Exception::of_client(&error)));
        }
        let number = outcome.command as usize;
        let mut consumer = Consumer {
            name,
            origin: (number, Rc::clone(&timeline.commands()[number].command)),
            started: timeline.now(),
            assigned: None,
            start,
            commits_by_name,
            seen: Moment::default(),
            events,
            records,
            ends: BTreeMap::new(),
            is_abandoned: false,
        };
        if let Source::Partitions(partitions) = source {
            consumer.assign(timeline, partitions).map_err(Stop::Refused)?;
        }
        Ok(consumer)
    }

    /// Makes it look up the log append time of records, which costs a read of the log.
    pub(crate) fn with_timestamps(mut self, has_timestamps: bool) -> Consumer {
        self.records.has_timestamps = has_timestamps;
        self
    }

    pub(super) fn name(&self) -> &str {
        &self.name
    }

    pub(super) fn started(&self) -> Time {
        self.started
    }

    pub(super) fn assigned(&self) -> Option<Time> {
        self.assigned
    }

    /// Whether the timeline refused to close it.
    pub(super) fn is_abandoned(&self) -> bool {
        self.is_abandoned
    }

    /// `assign` and `seek` come before the first `poll`, so that no coordinator is asked for committed offsets.
    fn assign<O: Observer>(&mut self, timeline: &mut Timeline<O>, to: &[TopicPartition]) -> Result<(), InputError> {
        self.assigned = Some(timeline.now());
        timeline.submit(Command::StopPoll { consumer: self.name.clone() })?;
        timeline.submit(Command::Assign { consumer: self.name.clone(), partitions: names(to) })?;
        self.seek_to_start(timeline, to)?;
        timeline.submit(Command::ResumePoll { consumer: self.name.clone() }).map(drop)
    }

    fn seek_to_start<O: Observer>(&self, timeline: &mut Timeline<O>, of: &[TopicPartition]) -> Result<(), InputError> {
        let (consumer, partitions) = (self.name.clone(), names(of));
        let start = match self.start.filter(|_| !of.is_empty()) {
            None => return Ok(()),
            Some(Start::Beginning) => {
                return timeline.submit(Command::SeekToBeginning { consumer, partitions }).map(drop);
            }
            Some(Start::End) => return timeline.submit(Command::SeekToEnd { consumer, partitions }).map(drop),
            Some(start) => start,
        };
        let snapshot = timeline.snapshot(0);
        let is_read_committed = self.find(&snapshot).is_some_and(|own| own.is_read_committed);
        for partition in of {
            let log = find_partition(&snapshot, partition);
            let end = log.map_or(0, |log| readable_end(log, is_read_committed));
            let offset = match start {
                Start::Offset(offset) => offset,
                Start::Tail(count) => end.saturating_sub(count).max(log.map_or(0, |log| log.log_start_offset)),
                Start::Timestamp(millis) => log
                    .and_then(|log| timeline.lookup_timestamp(log.leader?, &partition.topic, log.partition, millis))
                    .map_or(end, |lookup| lookup.found.1),
                Start::Beginning | Start::End => continue,
            };
            self.seek(timeline, partition, offset)?;
        }
        Ok(())
    }

    fn seek<O: Observer>(
        &self,
        timeline: &mut Timeline<O>,
        of: &TopicPartition,
        offset: u64,
    ) -> Result<(), InputError> {
        let (consumer, topic) = (self.name.clone(), of.topic.to_string());
        timeline.submit(Command::Seek { consumer, topic, partition: of.partition, offset }).map(drop)
    }

    fn find<'a>(&self, snapshot: &'a Snapshot) -> Option<&'a ConsumerSnapshot> {
        snapshot.consumers.iter().find(|consumer| *consumer.name == *self.name)
    }

    /// What has happened since the last call. Of preloaded records, no more than `room` and one for each partition
    /// are listed.
    pub(super) fn collect<O: Observer>(&mut self, timeline: &mut Timeline<O>, room: u64) -> Vec<Item> {
        let (number, command) = &self.origin;
        if !timeline.commands().get(*number).is_some_and(|given| Rc::ptr_eq(&given.command, command)) {
            return vec![Item::Killed];
        }
        if timeline.end().sequence < self.seen.sequence {
            // A command in the past has started another branch, which is followed from here on.
            self.events = EventCursor::at_present(timeline);
        } else if timeline.moment().sequence <= self.seen.sequence {
            return Vec::new();
        }
        self.seen = timeline.moment();
        let mut events = self.events.advance(timeline, &|event| concerns(event, &self.name));
        // Another consumer may have taken the name since this one ended.
        let end = events.iter().enumerate().find_map(|(index, event)| Some((index, last_item(event)?)));
        events.truncate(end.as_ref().map_or(events.len(), |(index, _)| *index));
        let snapshot = timeline.snapshot(0);
        let Some(own) = self.find(&snapshot) else { return vec![Item::Killed] };
        let repositioned = self.take_assignments(&mut events);
        let mut items = self.records.items(timeline, &snapshot, own, &events, room);
        if let Some((_, item)) = end {
            items.push(item);
        } else if own.membership.as_ref().is_some_and(|membership| membership.is_closed) {
            items.push(Item::Closed);
        } else if own.process == ClientProcess::Crashed {
            items.push(Item::Killed);
        } else if !repositioned.is_empty() {
            items.retain(
                |item| !matches!(item, Item::Record(it) if it.record.is_none() && repositioned.contains(&it.partition)),
            );
            if let Err(error) = self.seek_to_start(timeline, &repositioned) {
                items.push(Item::Error(KafkaError::new("", "KafkaException", error.to_string())));
            }
        } else if own.process == ClientProcess::Running {
            items.extend(self.ends_reached(&snapshot, own));
        }
        items
    }

    /// Returns the partitions that were just assigned and have to be repositioned. An application would seek in its
    /// rebalance callback, so the events of what was read from them in the meantime are removed.
    fn take_assignments(&mut self, events: &mut Vec<Event>) -> Vec<TopicPartition> {
        let mut repositioned: Vec<TopicPartition> = Vec::new();
        events.retain(|event| match &event.kind {
            EventKind::Group(GroupEvent::CallbackStarted { callback, partitions, .. }) => {
                self.ends.retain(|partition, _| !partitions.contains(partition));
                repositioned.retain(|partition| !partitions.contains(partition));
                if *callback == Callback::Assigned {
                    self.assigned.get_or_insert(event.moment.time);
                    repositioned.extend(partitions.iter().filter(|_| self.start.is_some()).cloned());
                }
                true
            }
            EventKind::RecordsRead { partition, .. } => !repositioned.contains(partition),
            _ => true,
        });
        repositioned
    }

    fn ends_reached(&mut self, snapshot: &Snapshot, own: &ConsumerSnapshot) -> Vec<Item> {
        let mut items = Vec::new();
        for at in &own.positions {
            let partition = TopicPartition { topic: Rc::clone(&at.topic), partition: at.partition };
            let Some(log) = find_partition(snapshot, &partition).filter(|log| log.leader.is_some()) else { continue };
            let is_at_end = (readable_end(log, own.is_read_committed)..=log.high_watermark).contains(&at.position);
            if is_at_end && self.ends.insert(partition.clone(), at.position) != Some(at.position) {
                items.push(Item::EndOfPartition(partition, at.position));
            }
        }
        items
    }

    /// Closes it. It first seeks back to the records in `unread`, so that they are not committed.
    pub(super) fn close<O: Observer>(&mut self, timeline: &mut Timeline<O>, unread: &[Item]) -> Result<(), InputError> {
        if matches!(unread.last(), Some(Item::Closed)) {
            return Ok(());
        }
        let closed = self.rewind(timeline, unread).and_then(|()| {
            timeline.submit(Command::CloseConsumer { consumer: self.name.clone(), operation: None }).map(drop)
        });
        self.is_abandoned = closed.is_err();
        closed
    }

    fn rewind<O: Observer>(&self, timeline: &mut Timeline<O>, unread: &[Item]) -> Result<(), InputError> {
        let mut first: BTreeMap<&TopicPartition, u64> = BTreeMap::new();
        for item in unread {
            if let Item::Record(message) = item {
                first.entry(&message.partition).or_insert(message.offset);
            }
        }
        if first.is_empty() {
            return Ok(());
        }
        timeline.submit(Command::StopPoll { consumer: self.name.clone() })?;
        let mut offsets = BTreeMap::new();
        for (partition, offset) in first {
            self.seek(timeline, partition, offset)?;
            offsets.insert(partition.to_string(), offset);
        }
        if self.commits_by_name {
            timeline.submit(Command::CommitSync { consumer: self.name.clone(), offsets: Some(offsets) })?;
        }
        Ok(())
    }
}

fn names(partitions: &[TopicPartition]) -> Vec<String> {
    partitions.iter().map(TopicPartition::to_string).collect()
}

fn readable_end(log: &PartitionSnapshot, is_read_committed: bool) -> u64 {
    if is_read_committed { log.last_stable_offset } else { log.high_watermark }
}

fn last_item(event: &Event) -> Option<Item> {
    match event.kind {
        EventKind::Group(GroupEvent::ConsumerClosed { .. }) => Some(Item::Closed),
        EventKind::Transaction(_) => Some(Item::Killed),
        _ => None,
    }
}

fn concerns(event: &Event, name: &str) -> bool {
    use engine::transaction::TransactionEvent::ClientCrashed;
    match &event.kind {
        EventKind::RecordsRead { consumer, .. }
        | EventKind::PositionReset { consumer, .. }
        | EventKind::Warned { client: NodeId::Consumer { name: consumer }, .. }
        | EventKind::Transaction(ClientCrashed { client: NodeId::Consumer { name: consumer } })
        | EventKind::Group(
            GroupEvent::CallbackStarted { consumer, .. }
            | GroupEvent::PollFailed { consumer, .. }
            | GroupEvent::ConsumerClosed { consumer },
        ) => **consumer == *name,
        _ => false,
    }
}
