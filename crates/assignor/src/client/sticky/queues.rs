//! A queue of unfilled members, with a search for the next member in a partition's racks.
//!
//! Java scans a linked list; here every rack has its own sorted list of positions, which finds the same member.

use alloc::collections::VecDeque;
use alloc::vec;
use alloc::vec::Vec;

use super::super::racks::Racks;

/// Members in insertion order. A position stays valid when other members are removed.
pub(super) struct RackQueue<'a> {
    racks: &'a Racks,
    members: Vec<Option<u32>>,
    /// The positions of each rack's members.
    in_rack: Vec<VecDeque<usize>>,
}

impl<'a> RackQueue<'a> {
    pub(super) fn new(racks: &'a Racks, members: &VecDeque<u32>) -> Self {
        let in_rack = vec![VecDeque::new(); racks.count as usize];
        let mut queue = Self { racks, members: Vec::with_capacity(racks.members.len()), in_rack };
        members.iter().for_each(|member| queue.push(*member));
        queue
    }

    pub(super) fn push(&mut self, member: u32) {
        if let Some(rack) = self.racks.members[member as usize] {
            self.in_rack[rack as usize].push_back(self.members.len());
        }
        self.members.push(Some(member));
    }

    /// The first member in one of the racks at or after the position `start`, with its position.
    pub(super) fn find(&self, racks: &[u32], start: usize) -> Option<(usize, u32)> {
        let lists = racks.iter().map(|rack| &self.in_rack[*rack as usize]);
        let position = *lists.filter_map(|list| list.get(list.partition_point(|it| *it < start))).min()?;
        Some((position, self.members[position]?))
    }

    pub(super) fn remove(&mut self, position: usize) {
        if let Some(rack) = self.members[position].take().and_then(|member| self.racks.members[member as usize]) {
            let list = &mut self.in_rack[rack as usize];
            list.remove(list.partition_point(|it| *it < position));
        }
    }

    pub(super) fn clear(&mut self) {
        self.members.clear();
        self.in_rack.iter_mut().for_each(VecDeque::clear);
    }

    pub(super) fn into_members(self) -> VecDeque<u32> {
        self.members.into_iter().flatten().collect()
    }
}
