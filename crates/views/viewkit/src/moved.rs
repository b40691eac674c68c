//! Shows a run against another one: the run before the last switch, or the first of the runs that `vs` compares.
//!
//! A key has *moved* if the other run stores it in another partition, and a partition has moved if it has another owner
//! there. Nothing moves in Kafka itself, so every headline says that this is another run.
//!
//! Item names: `rerouted` (the records of moved keys) and `before` (the outlines in their old partitions).

mod arrow;
mod change;
mod glide;
mod headline;
mod margin;
mod records;
mod sends;
mod strip;

use std::rc::Rc;

use engine::downtime::DowntimeTracker;
use engine::{Scenario, Snapshot};
pub use explain::comparison::{Keys, MovedKey, MovedPartition, Owners};
use picture::Picture;

pub use crate::input::Placements;
use crate::{Baseline, Input, Run};
pub use change::Change;
pub use glide::{clear_way, has_marks, match_sends, sent_name};
pub use headline::{keys_outcome, lead, owners_outcome};
pub use margin::{CAPTION_HEIGHT, Margin, draw_lane_margins, draw_margins, former_note};
pub use records::{MovedKeys, NAME, TAGGED_HEIGHT};
pub use strip::{STRIP_HEIGHT, Side, above_strip, measure_strip, strip};

/// The run that a picture is compared with.
#[derive(Clone, Copy, Debug)]
pub enum Other<'a> {
    /// The run that the last switch has replaced.
    Earlier(&'a Baseline),
    /// The first of the runs that are drawn side by side.
    Beside(&'a Run<'a>),
}

impl<'a> Other<'a> {
    pub fn scenario(self) -> &'a Scenario {
        match self {
            Other::Earlier(baseline) => &baseline.scenario,
            Other::Beside(run) => run.scenario,
        }
    }

    pub fn snapshot(self) -> &'a Snapshot {
        match self {
            Other::Earlier(baseline) => &baseline.snapshot,
            Other::Beside(run) => run.snapshot,
        }
    }

    pub fn ownership(self) -> &'a DowntimeTracker {
        match self {
            Other::Earlier(baseline) => &baseline.placements.ownership,
            Other::Beside(run) => run.ownership,
        }
    }

    pub fn is_beside(self) -> bool {
        matches!(self, Other::Beside(_))
    }
}

impl<'a> Input<'a> {
    /// The input for a picture of one of the runs. Later runs are compared with the first.
    pub fn side(&self, side: usize) -> Input<'a> {
        let first = if side > 0 { Some(self.run()) } else { self.first };
        Input { runs: &self.runs[side..=side], first, ..*self }
    }

    /// The run that this picture is compared with. An incident has none, because it could give the cause away.
    pub fn other(&self) -> Option<Other<'a>> {
        if self.subject.symptom.is_some() {
            return None;
        }
        if let Some(first) = self.first {
            return Some(Other::Beside(first));
        }

        // A lesson's step may restart with quite another workload, in which keys and owners differ for other reasons.
        let baseline = self.baseline.filter(|_| self.subject.titles.is_empty())?;
        let is_comparable = baseline.placements.switched.is_some()
            || Change::between(&baseline.scenario, self.run().scenario).is_some();
        is_comparable.then_some(Other::Earlier(baseline))
    }

    /// The setting that decides placements and differs in [`Input::other`].
    pub fn change(&self) -> Option<Change> {
        Change::between(self.other()?.scenario(), self.run().scenario)
    }
}

/// Compares the stored keys with those of the other run. Without such a run, no key is compared.
pub fn keys(input: &Input<'_>) -> Rc<Keys> {
    let index = match input.other() {
        None => return Rc::default(),
        Some(Other::Earlier(baseline)) => &baseline.placements.keys,
        Some(Other::Beside(run)) => {
            run.split_keys();
            &run.archive.key_index
        }
    };
    // Asking for the split keys brings an index up to date.
    input.run().split_keys();
    input.run().archive.key_index.compare(index)
}

/// Compares the present owners of partitions with those that the other run has at the same time.
pub fn owners(input: &Input<'_>) -> Owners {
    let compare = |other: Other<'_>| Owners::compare(input.run().ownership, other.ownership(), input.now);
    input.other().map(compare).unwrap_or_default()
}

/// Reports `moved_key_count`.
pub fn add_key_fact(picture: &mut Picture, input: &Input<'_>) {
    picture.fact("moved_key_count", keys(input).moved_count);
}

/// Reports `moved_partition_count`.
pub fn add_partition_fact(picture: &mut Picture, owners: &Owners) {
    picture.fact("moved_partition_count", owners.moved.len());
}
