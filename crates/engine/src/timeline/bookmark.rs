//! Bookmarks save the simulation's state between checkpoints, so that returning to that point does not require a
//! replay.
//!
//! A timeline is a simulation that can be rewound. Its checkpoints are copies of the state that it saves automatically.

use protocol::event::Event;
use protocol::ids::Moment;

use super::memory::Usage;
use super::{Observer, Timeline};
use crate::simulation::Simulation;

/// A saved state of a timeline. The bookmark is valid for that timeline and its clones until their list of commands
/// changes.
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
    /// Returns the moment at which the bookmark was created.
    pub fn moment(&self) -> Moment {
        self.simulation.moment()
    }

    /// Returns whether `target` can be reached by running forward from this bookmark.
    pub fn leads_to(&self, target: Moment) -> bool {
        leads_to(self.moment(), target)
    }
}

pub(super) fn leads_to(from: Moment, target: Moment) -> bool {
    from.time <= target.time && from.sequence <= target.sequence
}

impl<O: Observer> Timeline<O> {
    /// Creates a bookmark at the current moment.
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

    /// Restores the bookmark if it is the closest starting point for reaching `target`. The other possible starting
    /// points are the current moment and the checkpoints.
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
