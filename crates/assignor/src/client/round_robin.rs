//! The round-robin assignor: assigns all partitions, in topic name order, to the sorted members in turn.
//!
//! Follows `RoundRobinAssignor`. A member that does not subscribe to the topic is skipped and loses its turn.

use super::Group;
use super::layout::Layout;
use crate::check::{Subscribers, static_first};
use crate::{Assignment, AssignorError, TopicPartition};

/// `by_id` holds the member indices, sorted by id.
pub(super) fn assign(group: &Group<'_>, layout: &Layout, by_id: &[u32]) -> Result<Assignment, AssignorError> {
    if group.members.is_empty() {
        return Err(AssignorError::NoMembersInCircle);
    }
    let order = static_first(by_id, group.members.iter().map(|member| member.instance_id));
    let mut assignment = layout.lists(group.members.len());
    // Subscribers are identified by their position in the sorted order.
    let places = order.iter().zip(0..).map(|(member, place)| (place, group.members[*member as usize].topics));
    let subscribers = Subscribers::new(group.topics.len(), places);
    let mut turn = 0;
    for &topic in &layout.by_name {
        let places = subscribers.of(topic);
        let mut next = places.partition_point(|place| *place < turn);
        for partition in 0..layout.partitions[topic as usize] {
            next = if next == places.len() { 0 } else { next };
            assignment[order[places[next] as usize] as usize].push(TopicPartition::new(topic, partition));
            next += 1;
        }
        turn = places[next - 1] + 1;
    }
    Ok(assignment)
}
