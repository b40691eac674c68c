//! Checkpoints: clones of the simulation, from which any moment can be reached by running forward.
//!
//! They share log chunks. At the memory limit, each new checkpoint displaces an old one, so seeks slow down gradually.

use std::rc::Rc;

use protocol::heap;
use protocol::ids::Moment;
use protocol::limits::{CHECKPOINT_BYTES_MAX, CHECKPOINT_ENTRIES};

use super::bookmark::leads_to;
use super::memory::Usage;
use super::{Observer, Timeline};
use crate::simulation::Simulation;

/// Larger checkpoints are spaced further apart: one entry for this many bytes.
const BYTES_PER_ENTRY: u64 = 24;
/// Caps that spacing at what a seek can replay within one frame.
const ENTRIES_MAX: u64 = 4_000;
/// A cluster that changes megabytes between two checkpoints cannot seek within a frame anyway, and would spend a
/// quarter of its time on copies. Beyond the cap, it gets one entry for this many bytes of its simulation.
const LARGE_BYTES_PER_ENTRY: u64 = 256;
const LARGE_ENTRIES_MAX: u64 = 12 * CHECKPOINT_ENTRIES;

/// The entries from a checkpoint to the next, given its size and the simulation's share of that.
fn spacing(bytes: u64, simulation_bytes: u64) -> u64 {
    let capped = (bytes / BYTES_PER_ENTRY).clamp(CHECKPOINT_ENTRIES, ENTRIES_MAX);
    (simulation_bytes / LARGE_BYTES_PER_ENTRY).clamp(capped, LARGE_ENTRIES_MAX)
}

#[derive(Clone, Debug)]
pub(super) struct Checkpoint<O> {
    pub simulation: Simulation,
    pub observer: O,
    /// Commands applied up to here.
    pub applied: usize,
    /// [`Usage::logs`] up to here.
    pub logs: u64,
    /// Its size, excluding logs and data shared with the previous checkpoint.
    pub bytes: u64,
    /// The entries until the next one is due, unless some have been dropped.
    spacing: u64,
}

impl<O> Checkpoint<O> {
    pub fn moment(&self) -> Moment {
        self.simulation.moment()
    }
}

/// Checkpoints in time order; the first is at time 0 and stays. Clones of a timeline share them.
#[derive(Clone, Debug)]
pub(super) struct Checkpoints<O> {
    pub list: Vec<Rc<Checkpoint<O>>>,
    /// The entries in the gap that the last dropped checkpoint left. New ones are at least this far apart.
    gap: u64,
    bytes: u64,
}

impl<O: Observer> Checkpoints<O> {
    /// Starts with the initial checkpoint.
    pub fn new(simulation: Simulation, observer: O, logs: u64) -> Checkpoints<O> {
        let first = Checkpoint { simulation, observer, applied: 0, logs, bytes: 0, spacing: CHECKPOINT_ENTRIES };
        Checkpoints { list: vec![Rc::new(first)], gap: 0, bytes: 0 }
    }

    #[inline(always)]
    pub fn last(&self) -> &Checkpoint<O> {
        &self.list[self.list.len() - 1]
    }

    /// Adds a checkpoint at an index after the first, and counts its bytes.
    fn insert(&mut self, index: usize, mut checkpoint: Checkpoint<O>) {
        let before = &self.list[index - 1];
        let changed = checkpoint.simulation.bytes_beyond(Some(&before.simulation));
        checkpoint.bytes =
            heap::shared::<Checkpoint<O>>(1) + changed + checkpoint.observer.bytes_beyond(&before.observer);
        checkpoint.spacing = spacing(checkpoint.bytes, changed);
        self.bytes += checkpoint.bytes;
        self.list.insert(index, Rc::new(checkpoint));
    }

    fn remove(&mut self, index: usize) -> Rc<Checkpoint<O>> {
        self.bytes -= self.list[index].bytes;
        self.list.remove(index)
    }

    /// If they take too much memory, drops the one that leaves the smallest gap, but never the first or the last.
    /// Returns the sequences of the one before it and of itself.
    fn drop_one(&mut self) -> Option<[u64; 2]> {
        if self.bytes <= CHECKPOINT_BYTES_MAX {
            return None;
        }
        let sequence = |index: usize| self.list[index].moment().sequence;
        let gaps = (1..self.list.len() - 1).map(|index| (sequence(index + 1) - sequence(index - 1), index));
        let (gap, index) = gaps.min()?;
        let starts = [sequence(index - 1), sequence(index)];
        self.gap = gap;
        self.remove(index);
        // The next one now holds what it shared with the dropped one.
        let next = Rc::unwrap_or_clone(self.remove(index));
        self.insert(index, next);
        Some(starts)
    }

    /// Whether the trace chunk from `start` ends at `sequence`, because a checkpoint exists or is due there.
    #[inline(always)]
    pub fn boundary(&self, start: u64, sequence: u64, is_new: bool) -> bool {
        sequence - start >= CHECKPOINT_ENTRIES && self.exists_or_is_due(sequence, is_new)
    }

    fn exists_or_is_due(&self, sequence: u64, is_new: bool) -> bool {
        if is_new {
            return sequence - self.last().moment().sequence >= self.last().spacing.max(self.gap);
        }
        self.list.binary_search_by_key(&sequence, |checkpoint| checkpoint.moment().sequence).is_ok()
    }

    /// The last checkpoint at or before a moment.
    pub fn at_or_before(&self, moment: Moment) -> &Checkpoint<O> {
        let is_before = |checkpoint: &Rc<Checkpoint<O>>| match moment.sequence {
            u64::MAX => checkpoint.moment().time <= moment.time,
            sequence => checkpoint.moment().sequence <= sequence,
        };
        let index = self.list.partition_point(is_before);
        &self.list[index.max(1) - 1]
    }

    /// Forgets checkpoints after a sequence.
    pub fn truncate(&mut self, sequence: u64) {
        if self.last().moment().sequence <= sequence {
            return;
        }
        self.list.retain(|checkpoint| checkpoint.moment().sequence <= sequence);
        self.gap = 0;
        self.bytes = self.list.iter().map(|checkpoint| checkpoint.bytes).sum();
    }

    /// Bytes of all checkpoints, roughly.
    pub fn bytes(&self) -> u64 {
        self.bytes
    }
}

impl<O: Observer> Timeline<O> {
    /// Bytes that all checkpoints take, roughly.
    pub fn checkpoint_bytes(&self) -> u64 {
        self.checkpoints.bytes()
    }

    /// Stores the events since the last boundary as a chunk, and takes a checkpoint if this boundary is new.
    pub(super) fn end_chunk(&mut self, is_new: bool) {
        if !self.drops_events {
            let length = self.trace.len();
            self.trace = self.chunks.insert(self.chunk_start, std::mem::take(&mut self.trace), self.usage.trace);
            // The next chunk will be about as long.
            if self.trace.capacity() < length + length / 32 {
                self.trace = Vec::with_capacity(length + length / 8);
            }
        }
        if !is_new {
            // A replay has made its own copy of every record. Going on from the checkpoint frees those.
            let known = self.checkpoints.at_or_before(self.moment()).clone();
            if cfg!(any(debug_assertions, feature = "invariants")) {
                assert_eq!(known.simulation.trace_hash(), self.trace_hash(), "a replay differs from the first run");
            }
            return self.load(known);
        }
        (self.chunk_start, self.usage.trace) = (self.moment().sequence, 0);
        let (simulation, observer) = (self.simulation.clone(), self.observer.clone());
        let checkpoint =
            Checkpoint { simulation, observer, applied: self.applied, logs: self.usage.logs, bytes: 0, spacing: 0 };
        self.checkpoints.insert(self.checkpoints.list.len(), checkpoint);
        while let Some(starts) = self.checkpoints.drop_one() {
            // A chunk reaches from one checkpoint to the next, so these two no longer fit.
            starts.into_iter().for_each(|start| drop(self.chunks.remove(start)));
        }
    }

    /// Goes to a checkpoint at or before the moment, if that is nearer than the present.
    // Shared between crates, as `step_before` is.
    #[inline(never)]
    pub(super) fn jump(&mut self, moment: Moment) {
        let here = self.moment();
        let target = self.checkpoints.at_or_before(moment);
        let is_back = match moment.sequence {
            u64::MAX => moment.time < here.time,
            sequence => sequence < here.sequence,
        } || moment.time < here.time;
        if is_back || target.moment().sequence > here.sequence {
            self.load(target.clone());
        }
    }

    /// Goes forward over the chunks whose events are kept, within both the time and the sequence of `limit`.
    pub fn skip_toward(&mut self, limit: Moment) {
        let chunks = self.checkpoints.list[self.present_chunk()..].windows(2);
        let skipped = chunks.take_while(|ends| {
            self.chunks.get(ends[0].moment().sequence).is_some() && leads_to(ends[1].moment(), limit)
        });
        if let Some(target) = skipped.last().map(|ends| ends[1].moment()) {
            self.jump(target);
            self.revision += 1;
        }
    }

    /// Goes back (or forward within what has been run) to the state after the entry `sequence`.
    pub(super) fn restore(&mut self, sequence: u64) {
        let target = self.checkpoints.at_or_before(Moment { time: self.now(), sequence });
        self.load(target.clone());
        while self.simulation.moment().sequence < sequence && self.step_entry() {}
    }

    fn load(&mut self, checkpoint: Checkpoint<O>) {
        self.chunk_start = checkpoint.moment().sequence;
        self.usage = Usage { logs: checkpoint.logs, trace: 0 };
        self.simulation = checkpoint.simulation;
        self.observer = checkpoint.observer;
        self.applied = checkpoint.applied;
        self.trace.clear();
    }
}

#[cfg(test)]
mod tests {
    use super::spacing;

    #[test]
    fn only_a_simulation_that_changes_megabytes_is_spaced_beyond_a_frame() {
        let sizes = [10_000, 72_000, 1_000_000, 2_560_000, 50_000_000];
        assert_eq!(sizes.map(|bytes| spacing(bytes, bytes)), [2_048, 3_000, 4_000, 10_000, 24_576]);
        assert_eq!(spacing(50_000_000, 10_000), 4_000, "a large observer does not slow down seeks");
    }
}
