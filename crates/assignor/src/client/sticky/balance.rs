//! Tracks members by assignment size, and checks whether an assignment is balanced.
//!
//! Java scans a single sorted set of members. Here, members with the same subscription and rack share a set, so the
//! least loaded subscriber of a topic is found without scanning them all.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec;
use alloc::vec::Vec;

use super::Input;

/// The members being balanced, sorted by assignment size and then by id.
pub(super) struct Sizes<'a> {
    input: &'a Input<'a>,
    /// How many partitions each member has.
    pub of: Vec<u32>,
    /// Each member's index in `sets`.
    kinds: Vec<u32>,
    /// The members of each set, encoded by `key`.
    sets: Vec<BTreeSet<u64>>,
    /// How many partitions a member of each set can have at most.
    most: Vec<u32>,
    /// The rack that the members of each set have.
    racks: Vec<Option<u32>>,
    /// The sets that contain each topic's subscribers.
    topics: Vec<Vec<u32>>,
    /// How many members have each size.
    count: Vec<u32>,
    /// The smallest and largest sizes. Valid only while at least one member is being balanced.
    smallest: u32,
    largest: u32,
}

/// Sorts by size, then by rank.
fn key(size: u32, rank: u32) -> u64 {
    u64::from(size) << 32 | u64::from(rank)
}

fn size(key: u64) -> u32 {
    (key >> 32) as u32
}

impl<'a> Sizes<'a> {
    /// `of` holds the size of every member. Initially, all members are included in balancing.
    pub(super) fn new(input: &'a Input<'a>, of: Vec<u32>) -> Self {
        let topics = vec![Vec::new(); input.group.topics.len()];
        let mut sizes = Self {
            input,
            of,
            kinds: Vec::new(),
            sets: Vec::new(),
            most: Vec::new(),
            racks: Vec::new(),
            topics,
            count: Vec::new(),
            smallest: u32::MAX,
            largest: 0,
        };
        let mut known: BTreeMap<(Vec<u32>, Option<u32>), u32> = BTreeMap::new();
        let mut last: Option<(&[u32], Option<u32>, u32)> = None;
        for (number, member) in input.group.members.iter().enumerate() {
            let rack = input.racks.as_ref().and_then(|racks| racks.members[number]);
            let kind = match last {
                Some((topics, same, kind)) if core::ptr::eq(topics, member.topics) && same == rack => kind,
                _ => {
                    let mut topics: Vec<u32> =
                        member.topics.iter().copied().filter(|topic| input.layout.has(*topic)).collect();
                    topics.sort_unstable();
                    *known.entry((topics, rack)).or_insert_with_key(|(topics, rack)| sizes.add_kind(topics, *rack))
                }
            };
            last = Some((member.topics, rack, kind));
            sizes.kinds.push(kind);
        }
        (0..sizes.of.len() as u32).for_each(|member| sizes.enter(member));
        sizes
    }

    fn add_kind(&mut self, topics: &[u32], rack: Option<u32>) -> u32 {
        let kind = self.sets.len() as u32;
        self.sets.push(BTreeSet::new());
        self.most.push(topics.iter().map(|topic| self.input.layout.partitions[*topic as usize]).sum());
        self.racks.push(rack);
        topics.iter().for_each(|topic| self.topics[*topic as usize].push(kind));
        kind
    }

    fn key(&self, member: u32) -> u64 {
        key(self.of[member as usize], self.input.ranks[member as usize])
    }

    fn member(&self, key: u64) -> u32 {
        self.input.by_id[key as u32 as usize]
    }

    /// Includes a member in balancing, at its current size.
    pub(super) fn enter(&mut self, member: u32) {
        let (key, size) = (self.key(member), self.of[member as usize]);
        if self.sets[self.kinds[member as usize] as usize].insert(key) {
            if self.count.len() <= size as usize {
                self.count.resize(size as usize + 1, 0);
            }
            self.count[size as usize] += 1;
            self.smallest = self.smallest.min(size);
            self.largest = self.largest.max(size);
        }
    }

    /// Excludes a member from balancing.
    pub(super) fn leave(&mut self, member: u32) {
        let (key, size) = (self.key(member), self.of[member as usize]);
        if self.sets[self.kinds[member as usize] as usize].remove(&key) {
            self.count[size as usize] -= 1;
            while self.smallest < self.largest && self.count[self.smallest as usize] == 0 {
                self.smallest += 1;
            }
            while self.largest > self.smallest && self.count[self.largest as usize] == 0 {
                self.largest -= 1;
            }
        }
    }

    pub(super) fn is_included(&self, member: u32) -> bool {
        self.sets[self.kinds[member as usize] as usize].contains(&self.key(member))
    }

    /// Changes a size by one.
    pub(super) fn add(&mut self, member: u32, more: bool) {
        self.leave(member);
        let size = &mut self.of[member as usize];
        *size = if more { *size + 1 } else { size.saturating_sub(1) };
        self.enter(member);
    }

    /// The size and index of the topic's least loaded subscriber.
    pub(super) fn least(&self, topic: u32) -> Option<(u32, u32)> {
        let sets = self.topics[topic as usize].iter().filter_map(|kind| self.sets[*kind as usize].first());
        sets.min().map(|key| (size(*key), self.member(*key)))
    }

    /// The smallest size among the topic's subscribers. Like Java, this skips a member whose size equals the number of
    /// partitions that it could get, whichever partitions it holds.
    fn smallest_unfilled(&self, topic: u32) -> Option<u32> {
        let wanting = |kind: &u32| {
            let (set, most) = (&self.sets[*kind as usize], self.most[*kind as usize]);
            let first = set.first().filter(|key| size(**key) != most);
            first.or_else(|| set.range(key(most + 1, 0)..).next()).map(|key| size(*key))
        };
        self.topics[topic as usize].iter().filter_map(wanting).min()
    }

    /// The least loaded subscriber in one of these racks. A member without a rack matches any rack.
    pub(super) fn least_in_rack(&self, topic: u32, racks: &[u32]) -> Option<u32> {
        let fits = |kind: &&u32| self.racks[**kind as usize].is_none_or(|rack| racks.contains(&rack));
        let kinds = self.topics[topic as usize].iter().filter(fits);
        kinds.filter_map(|kind| self.sets[*kind as usize].first()).min().map(|key| self.member(*key))
    }

    pub(super) fn largest(&self) -> u32 {
        self.largest
    }

    /// Whether all sizes differ by at most one.
    fn is_even(&self) -> bool {
        self.smallest >= self.largest || self.smallest + 1 == self.largest
    }

    /// The balance score: the sum of the size differences of all pairs of members, wrapping like a Java `int`.
    pub(super) fn score(sizes: impl Iterator<Item = u32>) -> i32 {
        let mut sizes: Vec<u32> = sizes.collect();
        sizes.sort_unstable();
        let count = sizes.len() as i64;
        let weighted =
            sizes.iter().enumerate().map(|(place, size)| (2 * place as i64 - count + 1).wrapping_mul(i64::from(*size)));
        weighted.fold(0_i64, i64::wrapping_add) as i32
    }
}

/// Searches for a partition whose move would improve the balance, resuming at the previous match.
#[derive(Default)]
pub(super) struct Search {
    topic: usize,
    partition: u32,
}

impl Search {
    /// Java's `isBalanced`: no partition's owner has at least two more partitions than another subscriber.
    pub(super) fn is_balanced(&mut self, sizes: &Sizes<'_>, owners: &[u32]) -> bool {
        let layout = &sizes.input.layout;
        if sizes.is_even() || layout.by_name.is_empty() {
            return true;
        }
        for _ in 0..=layout.by_name.len() {
            let topic = layout.by_name[self.topic];
            if let Some(least) = sizes.smallest_unfilled(topic) {
                let start = layout.numbers(topic).start;
                let is_over = |partition: &u32| {
                    let owner = owners[(start + partition) as usize];
                    least + 1 < sizes.of[owner as usize] && sizes.is_included(owner)
                };
                if let Some(found) = (self.partition..layout.partitions[topic as usize]).find(is_over) {
                    self.partition = found;
                    return false;
                }
            }
            self.topic = (self.topic + 1) % layout.by_name.len();
            self.partition = 0;
        }
        true
    }
}
