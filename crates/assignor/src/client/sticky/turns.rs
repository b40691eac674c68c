//! The order in which librdkafka processes partitions when all members subscribe to the same topics.
//!
//! Follows `sort_partitions` in `rdkafka_sticky_assignor.c` 2.16.0, a port of Java's
//! `AbstractStickyAssignor.sortPartitions` from before 2.7.

use alloc::collections::BTreeSet;
use alloc::vec::Vec;

use super::{Input, NO_OWNER};
use crate::sort;
use crate::{Assignment, TopicPartition};

/// Repeatedly takes a partition from the most loaded member (the highest id on a tie): those with a previous owner
/// first, then the lowest. Unassigned partitions follow in reverse, because librdkafka's maps iterate newest first.
pub(super) fn order(input: &Input<'_>, assignment: &Assignment, previous: &[u32]) -> Vec<TopicPartition> {
    let layout = &input.layout;
    let had_before = |own: &TopicPartition| layout.number(*own).is_some_and(|at| previous[at as usize] != NO_OWNER);
    let mut lists: Vec<Vec<TopicPartition>> = assignment.clone();
    for list in &mut lists {
        list.retain(|own| layout.number(*own).is_some());
        // The next one is taken from the end.
        sort::by_key(list, |own| [u32::from(!had_before(own)), layout.name_rank[own.topic as usize], own.partition]);
        list.reverse();
    }
    let place = |member: usize, lists: &[Vec<TopicPartition>]| (lists[member].len(), input.ranks[member], member);
    let mut members = BTreeSet::new();
    members.extend((0..lists.len()).map(|member| place(member, &lists)));
    let mut order = Vec::with_capacity(layout.total as usize);
    while let Some((_, _, member)) = members.pop_last() {
        if let Some(own) = lists[member].pop() {
            order.push(own);
            members.insert(place(member, &lists));
        }
    }
    let mut taken = BTreeSet::<TopicPartition>::new();
    taken.extend(&order);
    let mut open: Vec<TopicPartition> = layout.all().filter(|own| !taken.contains(own)).collect();
    open.reverse();
    order.extend(open);
    order
}
