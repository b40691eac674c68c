//! Splits a topic into contiguous ranges, for both the client-side and the server-side range assignor.

use crate::{Assignment, TopicPartition};

/// Assigns each member a contiguous range of a topic's partitions. The first members share the remainder, one each.
pub(crate) fn assign(assignment: &mut Assignment, topic: u32, partitions: u32, members: &[u32]) {
    let (quota, extra) = (partitions / members.len() as u32, partitions % members.len() as u32);
    let mut next = 0;
    for (place, &member) in members.iter().enumerate() {
        if next == partitions {
            break;
        }
        let end = next + quota + u32::from((place as u32) < extra);
        assignment[member as usize].extend((next..end).map(|partition| TopicPartition::new(topic, partition)));
        next = end;
    }
}
