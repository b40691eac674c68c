//! Rack-aware range assignment (KIP-881). Members get partitions in their own rack first, within the usual quotas.
//! Topics with the same subscribers and partition count stay co-partitioned.

use alloc::collections::BTreeMap;
use alloc::vec;
use alloc::vec::Vec;

use super::Group;
use super::layout::Layout;
use super::racks::Racks;
use crate::check::Subscribers;
use crate::sort;
use crate::{Assignment, TopicPartition};

/// Returns `None` if racks have no effect: no member shares a rack with a partition, or all partitions are in all
/// racks.
pub(super) fn assign(
    group: &Group<'_>,
    layout: &Layout,
    racks: &Racks,
    subscribers: &Subscribers,
) -> Option<Assignment> {
    let mut states: Vec<State<'_>> =
        layout.map_order().into_iter().map(|topic| State::new(topic, layout, racks, subscribers.of(topic))).collect();
    if !states.iter().any(|state| state.is_rack_aware) {
        return None;
    }
    let mut assignment = vec![Vec::new(); group.members.len()];
    // Group co-partitioned topics by subscribers and partition count. The order of the groups does not matter.
    let mut sets: BTreeMap<(&[u32], u32), Vec<usize>> = BTreeMap::new();
    for (place, state) in states.iter().enumerate() {
        sets.entry((state.members, state.rack_rows)).or_default().push(place);
    }
    for ((_, partitions), places) in sets {
        match places[..] {
            [place] if states[place].is_rack_aware => states[place].assign_in_rack(&mut assignment),
            [_] => (),
            _ => assign_copartitioned(&mut states, &places, partitions, &mut assignment),
        }
    }
    states.iter_mut().for_each(|state| state.assign_remaining(&mut assignment));
    for list in &mut assignment {
        sort::by_key(list, |own| [layout.name_rank[own.topic as usize], own.partition]);
    }
    Some(assignment)
}

/// Assigns partition `p` of all these topics to the first member with a matching rack and spare quota in each.
fn assign_copartitioned(states: &mut [State<'_>], places: &[usize], partitions: u32, assignment: &mut Assignment) {
    let mut open: Vec<usize> = (0..states[places[0]].members.len()).collect();
    for partition in 0..partitions {
        let fits = |at: &usize| {
            places.iter().all(|&place| states[place].matches(*at, partition) && states[place].spare_quota(*at) > 0)
        };
        let Some(found) = open.iter().position(fits) else {
            continue;
        };
        let at = open[found];
        places.iter().for_each(|&place| states[place].give(at, partition, assignment));
        if places.iter().all(|&place| states[place].spare_quota(at) == 0) {
            open.remove(found);
        }
    }
}

/// The assignment state of one topic.
struct State<'a> {
    topic: u32,
    layout: &'a Layout,
    racks: &'a Racks,
    /// The members that subscribe, sorted.
    members: &'a [u32],
    is_rack_aware: bool,
    /// The number of partitions for which Java has rack data: 0 if no subscriber has a rack.
    rack_rows: u32,
    /// The unassigned partitions, in ascending order.
    open: Vec<u32>,
    /// The number of partitions assigned to each entry of `members`.
    given: Vec<u32>,
    quota: u32,
    /// The number of members that can still get an extra partition.
    extra: u32,
}

impl<'a> State<'a> {
    fn new(topic: u32, layout: &'a Layout, racks: &'a Racks, members: &'a [u32]) -> Self {
        let partitions = layout.partitions[topic as usize];
        let has_racks = members.iter().any(|member| racks.members[*member as usize].is_some());
        let count = members.len() as u32;
        Self {
            topic,
            layout,
            racks,
            members,
            is_rack_aware: racks.use_rack_awareness(members.iter().copied(), layout.numbers(topic)),
            rack_rows: if has_racks { partitions } else { 0 },
            open: (0..partitions).collect(),
            given: vec![0; members.len()],
            quota: partitions / count,
            extra: partitions % count,
        }
    }

    fn matches(&self, at: usize, partition: u32) -> bool {
        self.racks.matches(self.layout, self.members[at], TopicPartition::new(self.topic, partition))
    }

    fn spare_quota(&self, at: usize) -> u32 {
        (self.quota + u32::from(self.extra > 0)).saturating_sub(self.given[at])
    }

    fn give(&mut self, at: usize, partition: u32, assignment: &mut Assignment) {
        if let Ok(found) = self.open.binary_search(&partition) {
            self.open.remove(found);
        }
        assignment[self.members[at] as usize].push(TopicPartition::new(self.topic, partition));
        self.given[at] += 1;
        if self.given[at] > self.quota {
            self.extra = self.extra.saturating_sub(1);
        }
    }

    /// Assigns each member the partitions in its rack, up to its quota.
    fn assign_in_rack(&mut self, assignment: &mut Assignment) {
        self.assign_matching(assignment, Self::matches);
    }

    /// Assigns the remaining partitions, up to each member's quota.
    fn assign_remaining(&mut self, assignment: &mut Assignment) {
        self.assign_matching(assignment, |_, _, _| true);
    }

    fn assign_matching(&mut self, assignment: &mut Assignment, may: impl Fn(&Self, usize, u32) -> bool) {
        for at in 0..self.members.len() {
            if self.open.is_empty() {
                break;
            }
            let spare_quota = self.spare_quota(at);
            let mut taken = Vec::new();
            let mut open = core::mem::take(&mut self.open);
            open.retain(|&partition| {
                let takes = (taken.len() as u32) < spare_quota && may(self, at, partition);
                if takes {
                    taken.push(TopicPartition::new(self.topic, partition));
                }
                !takes
            });
            self.open = open;
            self.given[at] += taken.len() as u32;
            if self.given[at] > self.quota && !taken.is_empty() {
                self.extra = self.extra.saturating_sub(1);
            }
            assignment[self.members[at] as usize].append(&mut taken);
        }
    }
}
