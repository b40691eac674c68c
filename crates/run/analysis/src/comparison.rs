//! Compares two runs: which keys are in another partition, and which partitions have another owner.

use std::rc::Rc;

use engine::Time;
use engine::downtime::{DowntimeTracker, OwnershipSpan};
use engine::event::{Name, TopicPartition};
use ordering::Order;

pub use crate::split_keys::comparison::{Keys, MovedKey};

/// How the owners of partitions differ from those in another run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Owners {
    /// The number of partitions that have an owner in both runs. A partition counts once for each group.
    pub compared: usize,
    /// Whether this run has an owner for a partition that has none in the other run.
    pub has_more: bool,
    /// Ordered by group and partition.
    pub moved: Vec<MovedPartition>,
}

/// A partition that the consumer `now` owns, and that the consumer `before` owns in the other run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MovedPartition {
    pub group: Name,
    pub partition: TopicPartition,
    pub before: Name,
    pub now: Name,
}

impl Owners {
    /// Compares the owners that two runs have at the same time.
    pub fn compare(own: &DowntimeTracker, other: &DowntimeTracker, time: Time) -> Owners {
        let mut owners = Owners::default();
        for group in own.groups() {
            let theirs = owned_at(other, group, time);
            for span in owned_at(own, group, time) {
                let Ok(place) = theirs.binary_search_by(|other| other.partition.cmp(&span.partition)) else {
                    owners.has_more = true;
                    continue;
                };
                let (Some(before), Some(now)) = (theirs[place].owner.clone(), span.owner.clone()) else { continue };
                owners.compared += 1;
                if before != now {
                    let partition = span.partition.clone();
                    owners.moved.push(MovedPartition { group: Rc::clone(group), partition, before, now });
                }
            }
        }
        owners
    }
}

/// Returns the spans of a group's partitions that have an owner at a time, ordered by partition.
fn owned_at<'a>(tracker: &'a DowntimeTracker, group: &str, time: Time) -> Vec<&'a OwnershipSpan> {
    let holds = |span: &&OwnershipSpan| span.owner.is_some() && span.from <= time && span.to.is_none_or(|to| time < to);
    let mut spans = Vec::from_iter(tracker.spans(group).filter(holds));
    spans.order_by(|one, other| one.partition.cmp(&other.partition));
    spans
}
