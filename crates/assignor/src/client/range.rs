//! The range assignor: each member gets a contiguous range of each topic, and the first members get the remainder.
//!
//! Follows `RangeAssignor`. When rack-aware assignment applies, `range_racks.rs` is used instead.

use super::layout::Layout;
use super::racks::Racks;
use super::{Group, range_racks};
use crate::check::{Subscribers, static_first};
use crate::{Assignment, ranges};

/// `by_id` holds the member indices, sorted by id.
pub(super) fn assign(group: &Group<'_>, layout: &Layout, by_id: &[u32]) -> Assignment {
    let order = static_first(by_id, group.members.iter().map(|member| member.instance_id));
    let sorted = order.iter().map(|member| (*member, group.members[*member as usize].topics));
    let subscribers = Subscribers::new(group.topics.len(), sorted);
    if let Some(racks) = Racks::new(group, layout)
        && let Some(assignment) = range_racks::assign(group, layout, &racks, &subscribers)
    {
        return assignment;
    }
    let mut assignment = layout.lists(group.members.len());
    for topic in layout.map_order() {
        ranges::assign(&mut assignment, topic, layout.partitions[topic as usize], subscribers.of(topic));
    }
    assignment
}
