//! The two queues of unfilled members, with a search for the next member in a partition's racks.
//!
//! Java scans linked lists; here every rack has its own ordered set, which finds the same member.

use alloc::collections::{BTreeMap, BTreeSet, VecDeque};

use super::super::racks::Racks;

/// The members below the minimum quota, visited cyclically in id order.
pub(super) struct BelowQuota<'a> {
    racks: &'a Racks,
    ranks: &'a [u32],
    /// Pairs of rank and member, overall and per rack.
    all: BTreeSet<(u32, u32)>,
    in_rack: BTreeMap<u32, BTreeSet<(u32, u32)>>,
    /// The rank at which the next search starts.
    cursor: u32,
}

impl<'a> BelowQuota<'a> {
    pub(super) fn new(racks: &'a Racks, ranks: &'a [u32], members: impl Iterator<Item = u32>) -> Self {
        let mut queue = Self { racks, ranks, all: BTreeSet::new(), in_rack: BTreeMap::new(), cursor: 0 };
        for member in members {
            let entry = (ranks[member as usize], member);
            queue.all.insert(entry);
            if let Some(rack) = racks.members[member as usize] {
                queue.in_rack.entry(rack).or_default().insert(entry);
            }
        }
        queue
    }

    /// The next member in one of the racks, starting at the cursor and wrapping around.
    pub(super) fn next(&self, racks: &[u32]) -> Option<u32> {
        let sets = racks.iter().filter_map(|rack| self.in_rack.get(rack));
        let ahead = sets.clone().filter_map(|set| set.range((self.cursor, 0)..).next()).min();
        ahead.or_else(|| sets.filter_map(|set| set.first()).min()).map(|(_, member)| *member)
    }

    /// Moves the cursor past this member, wrapping around at the end.
    pub(super) fn pass(&mut self, member: u32) {
        self.settle(self.ranks[member as usize] + 1);
    }

    /// Removes a member and moves the cursor to its successor.
    pub(super) fn remove(&mut self, member: u32) {
        let entry = (self.ranks[member as usize], member);
        self.all.remove(&entry);
        if let Some(set) = self.racks.members[member as usize].and_then(|rack| self.in_rack.get_mut(&rack)) {
            set.remove(&entry);
        }
        self.settle(entry.0);
    }

    fn settle(&mut self, rank: u32) {
        self.cursor = if self.all.range((rank, 0)..).next().is_some() { rank } else { 0 };
    }

    /// The remaining members, sorted by id.
    pub(super) fn into_members(self) -> VecDeque<u32> {
        self.all.into_iter().map(|(_, member)| member).collect()
    }
}

/// The members at exactly the minimum quota, in insertion order.
pub(super) struct AtQuota<'a> {
    racks: &'a Racks,
    all: BTreeMap<u32, u32>,
    /// The keys in `all` of each rack's members.
    in_rack: BTreeMap<u32, BTreeSet<u32>>,
    next: u32,
}

impl<'a> AtQuota<'a> {
    pub(super) fn new(racks: &'a Racks, members: impl Iterator<Item = u32>) -> Self {
        let mut queue = Self { racks, all: BTreeMap::new(), in_rack: BTreeMap::new(), next: 0 };
        members.for_each(|member| queue.push(member));
        queue
    }

    pub(super) fn push(&mut self, member: u32) {
        self.all.insert(self.next, member);
        if let Some(rack) = self.racks.members[member as usize] {
            self.in_rack.entry(rack).or_default().insert(self.next);
        }
        self.next += 1;
    }

    /// The position of the first member in one of the racks, and the member.
    pub(super) fn first(&self, racks: &[u32]) -> Option<(u32, u32)> {
        let places = racks.iter().filter_map(|rack| self.in_rack.get(rack)?.first());
        let place = *places.min()?;
        Some((place, *self.all.get(&place)?))
    }

    /// Removes the member at a position.
    pub(super) fn remove(&mut self, place: u32) {
        let rack = self.all.remove(&place).and_then(|member| self.racks.members[member as usize]);
        if let Some(set) = rack.and_then(|rack| self.in_rack.get_mut(&rack)) {
            set.remove(&place);
        }
    }

    pub(super) fn clear(&mut self) {
        self.all.clear();
        self.in_rack.clear();
    }

    /// The remaining members, in insertion order.
    pub(super) fn into_members(self) -> VecDeque<u32> {
        self.all.into_values().collect()
    }
}
