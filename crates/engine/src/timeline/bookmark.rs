//! Bookmarks: states between two checkpoints, which spare a replay to a caller that returns to the same moments.

use protocol::event::Event;
use protocol::ids::Moment;

use super::memory::Usage;
use super::{Observer, Timeline};
use crate::simulation::Simulation;

/// A timeline's state at one moment. It is valid for that timeline and its clones, until their commands change.
#[doc(hidden)]
#[derive(Debug)]
pub struct Bookmark<O> {
    simulation: Simulation,
    observer: O,
    applied: usize,
    trace: Vec<Event>,
    chunk_start: u64,
    usage: Usage,
}

impl<O> Bookmark<O> {
    /// Where it was made.
    pub fn moment(&self) -> Moment {
        self.simulation.moment()
    }

    /// Whether running forward from it reaches `target`.
    pub fn leads_to(&self, target: Moment) -> bool {
        leads_to(self.moment(), target)
    }
}

pub(super) fn leads_to(from: Moment, target: Moment) -> bool {
    from.time <= target.time && from.sequence <= target.sequence
}

impl<O: Observer> Timeline<O> {
    /// A bookmark at the present moment.
    #[doc(hidden)]
    pub fn bookmark(&self) -> Bookmark<O> {
        Bookmark {
            simulation: self.simulation.clone(),
            observer: self.observer.clone(),
            applied: self.applied,
            trace: self.trace.clone(),
            chunk_start: self.chunk_start,
            usage: self.usage,
        }
    }

    /// Goes to a bookmark, if `target` is nearer from there than from the present and from every checkpoint.
    #[doc(hidden)]
    pub fn approach_by(&mut self, bookmark: &Bookmark<O>, target: Moment) {
        let is_in_chunk = self.checkpoints.at_or_before(target).moment().sequence == bookmark.chunk_start;
        let is_nearer = !leads_to(self.moment(), target) || self.moment().sequence < bookmark.moment().sequence;
        if bookmark.leads_to(target) && is_in_chunk && is_nearer {
            self.simulation = bookmark.simulation.clone();
            self.observer = bookmark.observer.clone();
            self.applied = bookmark.applied;
            self.trace = bookmark.trace.clone();
            self.chunk_start = bookmark.chunk_start;
            self.usage = bookmark.usage;
            self.revision += 1;
        }
    }
}
