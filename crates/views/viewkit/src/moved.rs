//! Shows a run against another one: the run before the last switch, or the first of the runs that `vs` compares.
//!
//! A key has *moved* if the other run stores it in another partition, and a partition has moved if it has another owner
//! there. Nothing moves in Kafka itself, so every headline says that this is another run.
//!
//! Item names: `rerouted` (the records of moved keys) and `before` (the outlines in their old partitions).

mod captions;
mod glide;
mod records;
mod strip;

use std::rc::Rc;

pub use analysis::comparison::{Keys, MovedKey, MovedPartition, Owners};

use crate::Input;
pub use analysis::{Change, Other, Placements};
pub use captions::former_note;
pub use glide::{clear_way, has_marks, match_sends, sent_name};
pub use records::{MovedKeys, NAME, select, tags};
pub use strip::{STRIP_HEIGHT, Side, above_strip, measure_strip, strip};

/// The name by which lessons refer to all outlines.
pub const BEFORE: &str = "before";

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
            return Some(Other::Beside(first.present()));
        }
        let baseline = if self.subject.titles.is_empty() { self.baseline } else { None };
        Other::earlier(baseline?, self.run().scenario)
    }

    /// The setting that decides placements and differs in [`Input::other`].
    pub fn change(&self) -> Option<Change> {
        Change::between(self.other()?.scenario(), self.run().scenario)
    }
}

/// Compares the stored keys with those of the other run. Without such a run, no key is compared.
pub fn keys(input: &Input<'_>) -> Rc<Keys> {
    input.scene().moved_keys()
}

/// Compares the present owners of partitions with those that the other run has at the same time.
pub fn owners(input: &Input<'_>) -> Owners {
    input.scene().moved_owners()
}
