//! The racks of members and replicas, as indices, and the test for whether rack-aware assignment applies.

use alloc::collections::BTreeMap;
use alloc::vec::Vec;

use super::Group;
use super::layout::Layout;
use crate::TopicPartition;

/// Racks of members and of replicas.
pub(super) struct Racks {
    /// The rack of each member.
    pub members: Vec<Option<u32>>,
    /// The start of each partition's racks in `listed`, by flat index, followed by the end of the list.
    starts: Vec<u32>,
    listed: Vec<u32>,
    /// How many racks there are.
    pub count: u32,
}

impl Racks {
    /// None if no member has a rack.
    pub(super) fn new(group: &Group<'_>, layout: &Layout) -> Option<Self> {
        let named = |member: &super::Member<'_>| member.rack.is_some_and(|rack| !rack.is_empty());
        if !group.members.iter().any(named) {
            return None;
        }
        let mut names = BTreeMap::new();
        let members = group.members.iter();
        let members =
            members.map(|member| member.rack.filter(|rack| !rack.is_empty()).map(|rack| number(&mut names, rack)));
        let members = members.collect();
        let mut starts = Vec::with_capacity(layout.total as usize + 1);
        let mut listed = Vec::new();
        starts.push(0);
        for own in layout.all() {
            let start = listed.len();
            for rack in group.topics[own.topic as usize].racks.get(own.partition as usize).into_iter().flatten() {
                let rack = number(&mut names, rack);
                if !listed[start..].contains(&rack) {
                    listed.push(rack);
                }
            }
            starts.push(listed.len() as u32);
        }
        Some(Self { members, starts, listed, count: names.len() as u32 })
    }

    /// The racks of the partition with this flat index.
    pub(super) fn of(&self, number: u32) -> &[u32] {
        let number = number as usize;
        &self.listed[self.starts[number] as usize..self.starts[number + 1] as usize]
    }

    /// Whether the partition has a replica in the member's rack. A member without a rack matches every partition, and
    /// is the only kind that matches a nonexistent one.
    pub(super) fn matches(&self, layout: &Layout, member: u32, own: TopicPartition) -> bool {
        let Some(rack) = self.members[member as usize] else {
            return true;
        };
        layout.number(own).is_some_and(|number| self.of(number).contains(&rack))
    }

    /// `AbstractPartitionAssignor.useRackAwareAssignment`: true if some member shares a rack with a partition, and the
    /// partitions do not all have the same set of racks.
    pub(super) fn use_rack_awareness(
        &self,
        members: impl Iterator<Item = u32>,
        partitions: impl Iterator<Item = u32> + Clone,
    ) -> bool {
        let mut of_members = alloc::vec![false; self.count as usize];
        let mut of_partitions = of_members.clone();
        members.filter_map(|member| self.members[member as usize]).for_each(|rack| of_members[rack as usize] = true);
        for number in partitions.clone() {
            self.of(number).iter().for_each(|rack| of_partitions[*rack as usize] = true);
        }
        let all = of_partitions.iter().filter(|has| **has).count();
        let share = of_members.iter().zip(&of_partitions).any(|(member, partition)| *member && *partition);
        share && partitions.into_iter().any(|number| self.of(number).len() != all)
    }
}

fn number<'a>(names: &mut BTreeMap<&'a str, u32>, rack: &'a str) -> u32 {
    let next = names.len() as u32;
    *names.entry(rack).or_insert(next)
}
