//! Sticky assignment for identical subscriptions: members keep up to their quota, and the rest is assigned round-robin.
//!
//! `AbstractStickyAssignor.ConstrainedAssignmentBuilder`.

use alloc::borrow::ToOwned;
use alloc::collections::VecDeque;
use alloc::vec;
use alloc::vec::Vec;

use super::super::layout::{Layout, PerPartition};
use super::super::racks::Racks;
use super::claims::Claims;
use super::queues::RackQueue;
use super::{Input, NO_OWNER};
use crate::sort;
use crate::{Assignment, AssignorError, TopicPartition};

/// The assignment, and each partition that changes owner with its new owner.
type Outcome = (Assignment, Vec<(TopicPartition, u32)>);

pub(super) fn assign(input: &Input<'_>, mut claims: Claims) -> Result<Outcome, AssignorError> {
    let count = input.group.members.len() as u32;
    if count == 0 {
        return Err(AssignorError::NoMembersToDivideBy);
    }
    let mut builder = Builder {
        least: input.layout.total / count,
        most: input.layout.total.div_ceil(count),
        over_wanted: input.layout.total % count,
        over: 0,
        assignment: core::mem::take(&mut claims.owned),
        revoked: PerPartition::new(NO_OWNER),
        moving: Vec::new(),
        input,
        claims: &claims,
    };
    builder.keep();
    let mut open = builder.open();
    let (mut below, mut exact) = builder.unfilled();
    if let Some(racks) = &input.racks {
        builder.rarest_first(racks, &mut open);
        (below, exact) = builder.assign_in_racks(racks, &mut open, &below, &exact);
    }
    let below = builder.assign_remaining(&open, below, exact)?;
    builder.verify(below)?;
    Ok((builder.assignment, builder.moving))
}

struct Builder<'a> {
    input: &'a Input<'a>,
    claims: &'a Claims,
    /// The minimum and maximum quotas.
    least: u32,
    most: u32,
    /// The current and expected numbers of members above the minimum quota.
    over: u32,
    over_wanted: u32,
    /// Starts as the members' valid claims.
    assignment: Assignment,
    /// The previous owner of each partition that was revoked for exceeding a quota or for a rack mismatch.
    revoked: PerPartition<u32>,
    moving: Vec<(TopicPartition, u32)>,
}

impl Builder<'_> {
    /// Retains each member's owned partitions, up to its quota.
    fn keep(&mut self) {
        let layout = &self.input.layout;
        for &member in &self.input.order {
            let owned = &mut self.assignment[member as usize];
            if owned.is_empty() {
                continue;
            }
            if let Some(racks) = &self.input.racks {
                owned.retain(|own| {
                    let fits = racks.matches(layout, member, *own);
                    if !fits {
                        self.revoked.set(layout, *own, member);
                    }
                    fits
                });
            }
            if !self.claims.doubly.is_empty() {
                owned.retain(|own| !self.claims.doubly.get(layout, *own));
            }
            sort(layout, owned);
            let mut kept = self.least as usize;
            if owned.len() as u32 >= self.most && self.over < self.over_wanted {
                self.over += 1;
                kept = self.most as usize;
            }
            owned.drain(kept.min(owned.len())..).for_each(|own| self.revoked.set(layout, own, member));
        }
    }

    /// The members below the minimum quota, and those at it that may get one more partition. Both are sorted by id.
    fn unfilled(&self) -> (VecDeque<u32>, VecDeque<u32>) {
        let count = |member: &u32| self.assignment[*member as usize].len() as u32;
        let by_id = self.input.by_id.iter().copied();
        let [mut below, mut exact] = [(); 2].map(|()| Vec::with_capacity(by_id.len()));
        below.extend(by_id.clone().filter(|member| count(member) < self.least));
        let may_have_more = self.over < self.over_wanted;
        exact.extend(by_id.filter(|member| may_have_more && count(member) == self.least));
        (below.into(), exact.into())
    }

    /// The unassigned partitions, in topic name order. Java merges against the sorted owned partitions, so a
    /// nonexistent one stalls the merge and all later ones count as unassigned.
    fn open(&self) -> Vec<TopicPartition> {
        let layout = &self.input.layout;
        let key = |own: &TopicPartition| [layout.name_rank[own.topic as usize], own.partition];
        let kept = self.assignment.iter().flatten();
        let mut taken = vec![false; layout.total as usize];
        let mut has_nonexistent = false;
        kept.clone().for_each(|own| match layout.number(*own) {
            Some(number) => taken[number as usize] = true,
            None => has_nonexistent = true,
        });
        if !has_nonexistent {
            let mut open = Vec::with_capacity(layout.total as usize);
            for &topic in &layout.by_name {
                let free = layout.numbers(topic).zip(0..).filter(|(number, _)| !taken[*number as usize]);
                open.extend(free.map(|(_, partition)| TopicPartition::new(topic, partition)));
            }
            return open;
        }
        let mut kept: Vec<TopicPartition> = kept.copied().collect();
        sort::by_key(&mut kept, key);
        let mut kept = kept.into_iter().peekable();
        layout.all().filter(|own| kept.next_if_eq(own).is_none()).collect()
    }

    /// Stably sorts partitions by the number of members in their racks, fewest first.
    fn rarest_first(&self, racks: &Racks, open: &mut [TopicPartition]) {
        let mut members = vec![0_u32; racks.count as usize];
        racks.members.iter().flatten().for_each(|rack| members[*rack as usize] += 1);
        let layout = &self.input.layout;
        sort::by_key(open, |own| {
            let number = layout.number(*own);
            [number.map_or(0, |number| racks.of(number).iter().map(|rack| members[*rack as usize]).sum::<u32>())]
        });
    }

    /// Assigns partitions round-robin to members in matching racks, and removes them from `open`.
    fn assign_in_racks(
        &mut self,
        racks: &Racks,
        open: &mut Vec<TopicPartition>,
        below: &VecDeque<u32>,
        exact: &VecDeque<u32>,
    ) -> (VecDeque<u32>, VecDeque<u32>) {
        let input = self.input;
        let (mut below, mut exact) = (RackQueue::new(racks, below), RackQueue::new(racks, exact));
        // The members below the minimum quota take turns.
        let mut turn = 0;
        open.retain(|own| {
            let of_partition = input.layout.number(*own).map_or(&[][..], |number| racks.of(number));
            if let Some((place, member)) = below.find(of_partition, turn).or_else(|| below.find(of_partition, 0)) {
                turn = place + 1;
                let count = self.give(*own, member);
                if count >= self.least {
                    below.remove(place);
                    if count < self.most && self.over < self.over_wanted {
                        exact.push(member);
                    }
                }
                return false;
            }
            let Some((place, member)) = exact.find(of_partition, 0) else {
                return true;
            };
            if self.give(*own, member) == self.most {
                exact.remove(place);
                self.over += 1;
                if self.over == self.over_wanted {
                    exact.clear();
                }
            }
            false
        });
        (below.into_members(), exact.into_members())
    }

    /// Assigns the remaining partitions round-robin. Returns the members that are still below the minimum quota.
    fn assign_remaining(
        &mut self,
        open: &[TopicPartition],
        mut below: VecDeque<u32>,
        mut exact: VecDeque<u32>,
    ) -> Result<VecDeque<u32>, AssignorError> {
        for &own in open {
            // Rotating a queue is equivalent to cycling through Java's list.
            let Some(member) = below.pop_front().or_else(|| exact.pop_front()) else {
                return Err(AssignorError::NoUnfilledMembers);
            };
            let count = self.give(own, member);
            if count < self.least {
                below.push_back(member);
            } else if count == self.least {
                exact.push_back(member);
            } else if count == self.most {
                self.over += 1;
            }
        }
        Ok(below)
    }

    /// Assigns a partition and returns the member's new partition count.
    #[inline]
    fn give(&mut self, own: TopicPartition, member: u32) -> u32 {
        let layout = &self.input.layout;
        let list = &mut self.assignment[member as usize];
        list.push(own);
        let owner = self.revoked.get(layout, own);
        if (owner != NO_OWNER && owner != member) || self.claims.doubly.get(layout, own) {
            self.moving.push((own, member));
        }
        list.len() as u32
    }

    fn verify(&self, below: VecDeque<u32>) -> Result<(), AssignorError> {
        if below.is_empty() {
            return Ok(());
        }
        if self.over != self.over_wanted {
            return Err(AssignorError::TooFewOverMinimum);
        }
        let short = below.into_iter().filter(|member| self.assignment[*member as usize].len() as u32 != self.least);
        match short.min_by_key(|member| self.input.ranks[*member as usize]) {
            Some(member) => {
                Err(AssignorError::BelowMinimum { member: self.input.group.members[member as usize].id.to_owned() })
            }
            None => Ok(()),
        }
    }
}

/// Sorts by partition, then by the name of the topic.
fn sort(layout: &Layout, list: &mut [TopicPartition]) {
    // Temporarily replace each topic index with its rank by name.
    list.iter_mut().for_each(|own| own.topic = layout.name_rank[own.topic as usize]);
    list.sort_unstable_by_key(|own| u64::from(own.partition) << 32 | u64::from(own.topic));
    list.iter_mut().for_each(|own| own.topic = layout.by_name[own.topic as usize]);
}
