//! What the parts of a journey see of one replayed queue entry.

use engine::simulation::evidence::Evidence;
use engine::{Event, EventKind, Moment, Snapshot};

#[derive(Clone, Copy)]
pub struct Entry<'a> {
    pub moment: Moment,
    /// The simulation after the entry.
    pub evidence: Evidence<'a>,
    pub events: &'a [Event],
}

impl<'a> Entry<'a> {
    pub fn kinds(self) -> impl Iterator<Item = &'a EventKind> {
        self.events.iter().map(|event| &event.kind)
    }

    /// Too slow for every entry, so it is taken only for a step.
    pub fn snapshot(self) -> Snapshot {
        self.evidence.0.snapshot(0)
    }
}
