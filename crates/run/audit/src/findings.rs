//! The harms, how many records have suffered each, and the latest examples.

use std::rc::Rc;

use engine::Time;
use engine::event::{Name, Record, TopicPartition};
use engine::simulation::evidence::heap;

use crate::collections::{Span, length, list_bytes};

/// How many findings of each harm are kept.
pub(crate) const FINDINGS_MAX: usize = 64;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Harm {
    /// The producer reported success, and the partition's leader does not have the record and will not get it.
    Lost,
    /// An extra copy in the log of one `send()`, or of the output for one input of a pipeline.
    Duplicated,
    /// A group moved past a record that it never processed, without a deliberate seek or reset.
    Skipped,
    /// First stored, or first processed by a group, after a later record with the same producer, topic and key.
    Reordered,
    /// A group processed the record again, without a deliberate seek or reset.
    Reprocessed,
}

impl Harm {
    /// The worst first.
    pub const ALL: [Harm; 5] = [Harm::Lost, Harm::Duplicated, Harm::Skipped, Harm::Reordered, Harm::Reprocessed];

    /// Its name in files and in the JavaScript API.
    pub fn name(self) -> &'static str {
        ["lost", "duplicated", "skipped", "reordered", "reprocessed"][self as usize]
    }
}

/// A record that has suffered a harm.
#[derive(Clone, Debug, PartialEq)]
pub struct Finding {
    pub harm: Harm,
    pub time: Time,
    pub partition: TopicPartition,
    /// For a duplicate, that of the extra copy. `None` for a lost record that never reached a log.
    pub offset: Option<u64>,
    /// `None` for a filler record, and for one that was deleted before the harm was found.
    pub record: Option<Rc<Record>>,
    /// The group, if the harm is in its processing.
    pub group: Option<Name>,
}

/// The findings of one harm.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Findings {
    pub count: u64,
    pub latest: Rc<Vec<Finding>>,
}

impl Findings {
    pub fn add(&mut self, finding: Finding) {
        self.count += 1;
        let latest = Rc::make_mut(&mut self.latest);
        if latest.len() == FINDINGS_MAX {
            latest.remove(0);
        }
        latest.push(finding);
    }

    /// Takes back `count` findings that no longer hold.
    pub fn withdraw(&mut self, count: u64, is_withdrawn: &dyn Fn(&Finding) -> bool) {
        self.count -= count;
        Rc::make_mut(&mut self.latest).retain(|finding| !is_withdrawn(finding));
    }

    pub fn withdraw_at(&mut self, partition: &TopicPartition, spans: &[Span]) {
        let is_inside = |offset| spans.iter().any(|(first, end)| (*first..*end).contains(&offset));
        if !spans.is_empty() {
            self.withdraw(length(spans), &|it| it.partition == *partition && it.offset.is_some_and(is_inside));
        }
    }

    pub fn bytes_beyond(&self, earlier: &Findings) -> u64 {
        let added = self.count.saturating_sub(earlier.count).min(FINDINGS_MAX as u64);
        list_bytes(&self.latest, &earlier.latest) + added * heap::shared::<Record>(1)
    }
}
