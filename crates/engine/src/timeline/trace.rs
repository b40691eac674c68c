//! The trace in chunks between checkpoints. Old chunks are dropped and derived again when asked for.

use std::rc::Rc;

use litemap::LiteMap;
use protocol::event::Event;
use protocol::limits::{TRACE_BYTES_MAX, TRACE_EVENTS_MAX};
use protocol::time::Time;

use super::{Observer, Timeline};

/// The events between two checkpoints.
#[derive(Clone, Debug)]
pub(super) struct Chunk {
    pub events: Rc<Vec<Event>>,
    pub bytes: u64,
}

/// Whole chunks by the sequence of the checkpoint that they start at.
#[derive(Clone, Debug, Default)]
pub(super) struct Chunks {
    chunks: LiteMap<u64, Chunk>,
    events: usize,
    bytes: u64,
}

impl Chunks {
    /// Keeps a chunk. If there is too little room, the ones farthest from it are dropped.
    ///
    /// Returns an empty list for the next chunk, with the memory of a dropped one if possible. Freeing that would leave
    /// a hole in the heap that is just too small for the next chunk.
    pub fn insert(&mut self, start: u64, mut events: Vec<Event>, bytes: u64) -> Vec<Event> {
        if events.capacity() > events.len() + events.len() / 2 {
            events.shrink_to_fit();
        }
        let bytes = bytes + size_of_val(events.spare_capacity_mut()) as u64;
        let mut dropped = self.remove(start);
        self.events += events.len();
        self.bytes += bytes;
        self.chunks.insert(start, Chunk { events: Rc::new(events), bytes });
        while (self.events > TRACE_EVENTS_MAX || self.bytes > TRACE_BYTES_MAX) && self.chunks.len() > 1 {
            let first = self.chunks.first().map_or(start, |(first, _)| *first);
            let last = self.chunks.last().map_or(start, |(last, _)| *last);
            dropped = self.remove(if start - first >= last - start { first } else { last });
        }
        let mut spare = dropped.and_then(Rc::into_inner).unwrap_or_default();
        spare.clear();
        spare
    }

    pub fn remove(&mut self, start: u64) -> Option<Rc<Vec<Event>>> {
        let chunk = self.chunks.remove(&start)?;
        self.events -= chunk.events.len();
        self.bytes -= chunk.bytes;
        Some(chunk.events)
    }

    /// Forgets chunks that start at or after a sequence.
    pub fn truncate(&mut self, start: u64) {
        while let Some(last) = self.chunks.last().map(|(last, _)| *last).filter(|last| *last >= start) {
            self.remove(last);
        }
    }

    pub fn iter(&self) -> impl Iterator<Item = &Chunk> {
        self.chunks.values()
    }

    pub fn bytes(&self) -> u64 {
        self.bytes
    }

    pub fn get(&self, start: u64) -> Option<Rc<Vec<Event>>> {
        self.chunks.get(&start).map(|chunk| Rc::clone(&chunk.events))
    }
}

/// Adds the accepted events from number `first` on, newest first, until `found` has `limit`.
fn add_newest(found: &mut Vec<Event>, events: &[Event], first: u64, limit: usize, accept: &dyn Fn(&Event) -> bool) {
    let newest = events.iter().rev().take_while(|event| event.index >= first);
    found.extend(newest.filter(|event| accept(event)).take(limit - found.len()).cloned());
}

impl<O: Observer> Timeline<O> {
    /// The last `limit` events up to this moment, oldest first, that the filter accepts.
    pub fn recent(&mut self, limit: usize, accept: &dyn Fn(&Event) -> bool) -> Vec<Event> {
        self.recent_from(0, limit, accept)
    }

    /// As [`Timeline::recent`], of the events from number `first` on. It looks no further back, so a filter that
    /// accepts few events stays cheap in a long run.
    pub fn recent_from(&mut self, first: u64, limit: usize, accept: &dyn Fn(&Event) -> bool) -> Vec<Event> {
        let mut found = Vec::new();
        add_newest(&mut found, &self.trace, first, limit, accept);
        let mut oldest = self.trace.first().map(|event| event.index);
        let mut chunk = self.present_chunk();
        while found.len() < limit && chunk > 0 && oldest.is_none_or(|oldest| oldest > first) {
            chunk -= 1;
            let events = self.chunk(chunk);
            add_newest(&mut found, &events, first, limit, accept);
            oldest = events.first().map(|event| event.index).or(oldest);
        }
        found.reverse();
        found
    }

    /// Events with `from <= time <= to` up to the present moment, oldest first, at most `limit`.
    pub fn events(&mut self, from: Time, to: Time, limit: usize, accept: &dyn Fn(&Event) -> bool) -> Vec<Event> {
        let present = self.present_chunk();
        let first = self.checkpoints.list.partition_point(|checkpoint| checkpoint.moment().time < from);
        let mut found = Vec::new();
        let wanted = |event: &&Event| event.moment.time >= from && event.moment.time <= to && accept(event);
        for chunk in first.saturating_sub(1)..present {
            let events = self.chunk(chunk);
            found.extend(events.iter().filter(wanted).take(limit - found.len()).cloned());
            if found.len() == limit || events.last().is_some_and(|event| event.moment.time > to) {
                return found;
            }
        }
        found.extend(self.trace.iter().filter(wanted).take(limit - found.len()).cloned());
        found
    }

    /// The first event of the entry that was just processed, if that entry completed a chunk.
    pub(super) fn event_before_checkpoint(&mut self) -> Option<Event> {
        let sequence = self.moment().sequence;
        let chunk = (self.chunk_start == sequence).then(|| self.present_chunk().checked_sub(1))??;
        let events = self.chunk(chunk);
        events.get(events.partition_point(|event| event.moment.sequence < sequence)).cloned()
    }

    /// Index of the chunk (and checkpoint) that the present moment is in.
    pub(super) fn present_chunk(&self) -> usize {
        let sequence = self.simulation.moment().sequence;
        self.checkpoints.list.partition_point(|checkpoint| checkpoint.moment().sequence <= sequence) - 1
    }

    /// The whole chunk after a checkpoint, derived again if it is not kept.
    fn chunk(&mut self, index: usize) -> Rc<Vec<Event>> {
        let checkpoint = &self.checkpoints.list[index];
        let start = checkpoint.moment().sequence;
        if let Some(events) = self.chunks.get(start) {
            return events;
        }
        let until = self.checkpoints.list[index + 1].moment().sequence;
        let (scenario, commands) = (Rc::clone(&self.scenario), self.commands.clone());
        let mut replay = Timeline::starting(scenario, commands, checkpoint.simulation.clone(), self.blank.clone());
        replay.applied = checkpoint.applied;
        replay.end = protocol::ids::Moment { time: Time::MAX, sequence: u64::MAX };
        while replay.simulation.moment().sequence < until && replay.step_entry() {}
        self.chunks.insert(start, replay.trace, replay.usage.trace);
        self.chunks.get(start).expect("the newest chunk is kept")
    }
}
