//! Turns a consumer's events into items, and fills in what the events leave out.
//!
//! An event names only the first offset of a poll, and preloaded records have no event. Both are looked up in the log,
//! but only within what the consumer has really read.

use std::collections::BTreeMap;
use std::rc::Rc;

use engine::command::SCRIPT_FROM;
use engine::event::{Name, Record, RecordId, TopicPartition};
use engine::group::GroupEvent;
use engine::log_view::BatchInSegment;
use engine::scenario::{ConsumerSpec, Scripted};
use engine::snapshot::ConsumerSnapshot;
use engine::{Command, Event, EventKind, Observer, Snapshot, Timeline};
use partitioner::encoding::Encoding;

use super::{Item, Message, Start};
use crate::client::find_partition;
use crate::place::unix_millis;

/// Offset, id and log append time of a record in a log.
type Stored = (u64, RecordId, Option<i64>);

/// What is known about the records that one consumer has read.
pub(super) struct Records {
    /// Whether log append times are needed.
    pub(super) has_timestamps: bool,
    /// Whether a partition without a committed offset is read from its beginning.
    starts_early: bool,
    /// Whether committed offsets decide where it starts.
    resumes: bool,
    /// The consumer's positions and its record count at the last update.
    positions: BTreeMap<TopicPartition, u64>,
    read_count: u64,
    /// Its last member id, which it forgets when it leaves the group.
    member: Name,
    script: Vec<Scripted>,
}

/// The timeline and its snapshot, at the time of an update.
struct View<'a, O: Observer> {
    timeline: &'a Timeline<O>,
    snapshot: &'a Snapshot,
    consumer: &'a ConsumerSnapshot,
}

impl Records {
    pub(super) fn new<O: Observer>(timeline: &Timeline<O>, spec: &ConsumerSpec, start: Option<Start>) -> Records {
        let reset = spec.configs.get("auto.offset.reset").map_or("latest", String::as_str);
        Records {
            has_timestamps: false,
            starts_early: start.map_or(!["latest", "largest", "end"].contains(&reset), |start| start != Start::End),
            resumes: start.is_none(),
            positions: BTreeMap::new(),
            read_count: 0,
            member: Name::default(),
            script: timeline.scenario().chosen().script,
        }
    }

    /// The items for the events since the last update, with at most `room` preloaded records and one more for each
    /// partition.
    pub(super) fn items<O: Observer>(
        &mut self,
        timeline: &Timeline<O>,
        snapshot: &Snapshot,
        consumer: &ConsumerSnapshot,
        events: &[Event],
        room: u64,
    ) -> Vec<Item> {
        let view = View { timeline, snapshot, consumer };
        if let Some(membership) = consumer.membership.as_ref().filter(|membership| !membership.member.is_empty()) {
            self.member = Rc::clone(&membership.member);
        }
        let mut logs: BTreeMap<&TopicPartition, Vec<Stored>> = BTreeMap::new();
        let mut items = Vec::new();
        for event in events {
            match &event.kind {
                EventKind::RecordsRead { partition, .. } => {
                    let log = logs.entry(partition).or_insert_with(|| self.stored(&view, partition, events));
                    self.push_records(&view, event, log, &mut items);
                }
                EventKind::PositionReset { partition, position, .. } => {
                    self.positions.insert(partition.clone(), *position);
                }
                EventKind::Group(GroupEvent::CallbackStarted { callback, partitions, .. }) => {
                    self.positions.retain(|partition, _| !partitions.contains(partition));
                    let (at, member) = (event.moment.time, Rc::clone(&self.member));
                    items.push(Item::Rebalance { at, callback: *callback, partitions: partitions.clone(), member });
                }
                EventKind::Group(GroupEvent::PollFailed { error, .. }) => items.push(Item::Error((**error).clone())),
                EventKind::Warned { text, .. } => items.push(Item::Warning(Rc::clone(text))),
                _ => {}
            }
        }
        let is_record = |item: &Item| matches!(item, Item::Record(_));
        let listed = items.iter().filter(|item| is_record(item)).count() as u64;
        if consumer.read_count > self.read_count + listed {
            // Preloaded records are the oldest of their partitions.
            let first = items.iter().position(is_record).unwrap_or(items.len());
            items.splice(first..first, self.preloaded(&view, room));
        }
        self.read_count = consumer.read_count;
        for (partition, position) in view.positions().filter(|(_, position)| *position > 0) {
            self.positions.insert(partition, position);
        }
        items
    }

    /// The part of a log that the events cover; empty if their offsets are consecutive and no more is needed.
    fn stored<O: Observer>(&self, view: &View<O>, of: &TopicPartition, events: &[Event]) -> Vec<Stored> {
        let (mut from, mut last, mut count) = (u64::MAX, 0, 0);
        for event in events {
            if let EventKind::RecordsRead { partition, first_offset, records, .. } = &event.kind
                && partition == of
            {
                (from, last, count) = (from.min(*first_offset), last.max(*first_offset), count + records.len() as u64);
            }
        }
        let position = view.positions().find(|(partition, position)| partition == of && *position > last);
        let until = position.map_or(u64::MAX, |(_, position)| position);
        if until - from == count && !self.has_timestamps {
            return Vec::new();
        }
        let mut stored = Vec::new();
        for batch in view.batches(of, from, until) {
            let appended = batch.is_log_append_time.then_some(batch.max_timestamp);
            stored.extend(batch.records.iter().map(|(offset, record)| (*offset, record.id, appended)));
        }
        stored
    }

    fn push_records<O: Observer>(&self, view: &View<O>, event: &Event, log: &[Stored], items: &mut Vec<Item>) {
        let EventKind::RecordsRead { partition, first_offset, records, .. } = &event.kind else { return };
        let mut log = log[log.partition_point(|(offset, ..)| offset < first_offset)..].iter();
        let broker = view.broker(partition);
        let mut next = *first_offset;
        for (index, record) in records.iter().enumerate() {
            let (offset, appended) = log.find(|(_, id, _)| *id == record.id).map_or((next, None), |it| (it.0, it.2));
            next = offset + 1;
            items.push(Item::Record(Message {
                partition: partition.clone(),
                offset,
                timestamp: unix_millis(appended.unwrap_or(record.create_time)),
                is_append_time: appended.is_some(),
                broker,
                value: self.value(view.timeline, record),
                value_size: record.value_size,
                record: Some(Rc::clone(record)),
                read_at: event.moment.time,
                ends_poll: index + 1 == records.len(),
            }));
        }
    }

    /// A record keeps only the beginning of its value, as text. The command that sent it has all of it, and the
    /// encoding.
    fn value<O: Observer>(&self, timeline: &Timeline<O>, record: &Record) -> Option<Rc<[u8]>> {
        let command = record.command.and_then(|number| match number.checked_sub(SCRIPT_FROM) {
            Some(index) => self.script.get(index as usize).map(|scripted| &scripted.command),
            None => timeline.commands().get(number as usize).map(|given| &*given.command),
        });
        if let Some(Command::Send { value: Some(text), value_encoding, value_bytes: None, .. }) = command
            && let Some(encoding) = Encoding::from_id(value_encoding.as_deref().unwrap_or("text"))
            && let Ok(bytes) = encoding.encode(text)
        {
            return Some(bytes.into());
        }
        record.value.clone().map(Rc::from)
    }

    fn preloaded<O: Observer>(&self, view: &View<O>, room: u64) -> Vec<Item> {
        let mut items = Vec::new();
        for (partition, until) in view.positions() {
            let Some(from) = self.previous_position(view, &partition) else { continue };
            let count_max = room.saturating_sub(items.len() as u64) + 1;
            let broker = view.broker(&partition);
            let batches = view.batches(&partition, from, until.min(from.saturating_add(count_max)));
            let filler = batches.iter().filter(|batch| batch.records.is_empty() && batch.count > 0);
            let messages = filler.flat_map(|batch| {
                let value_size = batch.size_bytes / batch.count;
                let message = Message {
                    partition: partition.clone(),
                    offset: batch.base_offset,
                    timestamp: unix_millis(batch.max_timestamp),
                    is_append_time: batch.is_log_append_time,
                    broker,
                    record: None,
                    value: Some(format!("{value_size} bytes").into_bytes().into()),
                    value_size,
                    read_at: view.timeline.now(),
                    ends_poll: true,
                };
                let offsets = batch.base_offset.max(from)..until.min(batch.last_offset + 1);
                offsets.map(move |offset| Item::Record(Message { offset, ..message.clone() }))
            });
            items.extend(messages.take(count_max as usize));
        }
        items
    }

    /// Where the consumer was at the last update, or where it has started since. None if it started at the end.
    fn previous_position<O: Observer>(&self, view: &View<O>, partition: &TopicPartition) -> Option<u64> {
        let first = find_partition(view.snapshot, partition)?.log_start_offset;
        let committed = || {
            let membership = view.consumer.membership.as_ref().filter(|_| self.resumes)?;
            membership.committed.iter().find(|(other, _)| other == partition).map(|(_, offset)| *offset)
        };
        let known = self.positions.get(partition).copied().or_else(committed);
        known.or(self.starts_early.then_some(first)).map(|offset| offset.max(first))
    }
}

impl<O: Observer> View<'_, O> {
    fn positions(&self) -> impl Iterator<Item = (TopicPartition, u64)> {
        let positions = self.consumer.positions.iter();
        positions.map(|at| (TopicPartition { topic: Rc::clone(&at.topic), partition: at.partition }, at.position))
    }

    fn broker(&self, of: &TopicPartition) -> Option<u32> {
        let at = self.consumer.positions.iter().find(|at| at.partition == of.partition && at.topic == of.topic);
        at.and_then(|at| at.read_from).or_else(|| find_partition(self.snapshot, of)?.leader)
    }

    /// The batches that hold the offsets `from..until`.
    fn batches(&self, of: &TopicPartition, mut from: u64, until: u64) -> Vec<BatchInSegment> {
        let mut found = Vec::new();
        let Some(broker) = self.broker(of) else { return found };
        while from < until
            && let Some(lookup) = self.timeline.lookup(broker, &of.topic, of.partition, from)
        {
            let segment = self.timeline.batches(broker, &of.topic, of.partition, lookup.segment);
            let end = segment.last().map_or(until, |batch| batch.last_offset + 1);
            found.extend(segment.into_iter().filter(|batch| batch.last_offset >= from && batch.base_offset < until));
            from = end.max(from + 1);
        }
        found
    }
}
