//! Sticky assignment for differing subscriptions: retains owned partitions, fills the least loaded, then balances.
//!
//! `AbstractStickyAssignor.GeneralAssignmentBuilder`. librdkafka uses it for identical subscriptions too.

use alloc::vec;
use alloc::vec::Vec;

use super::balance::{Search, Sizes};
use super::claims::Claims;
use super::movements::Movements;
use super::{Input, NO_OWNER, turns};
use crate::client::Library;
use crate::sort;
use crate::{Assignment, AssignorError, TopicPartition};

pub(super) fn assign(input: &Input<'_>, claims: Claims) -> Result<Assignment, AssignorError> {
    let previous = previous(input, &claims);
    let mut builder = Builder::new(input, claims, &previous);
    let mut open = builder.open();
    let is_first = builder.sizes.largest() == 0;
    builder.assign_remaining(&open);
    builder.balance(&mut open, &previous, is_first)?;
    Ok(builder.assignment)
}

/// Each partition's previous owner: the claimant with the highest generation below the group's highest.
fn previous(input: &Input<'_>, claims: &Claims) -> Vec<u32> {
    let mut owners = vec![NO_OWNER; input.layout.total as usize];
    for (number, member) in input.group.members.iter().enumerate() {
        let generation = claims.generations[number];
        if generation >= claims.newest {
            continue;
        }
        for partition in member.owned.iter().filter_map(|own| input.layout.number(*own)) {
            let owner = &mut owners[partition as usize];
            if *owner == NO_OWNER || generation > claims.generations[*owner as usize] {
                *owner = number as u32;
            }
        }
    }
    owners
}

/// Revokes partitions that no longer match a member's subscription or rack. Returns whether any was revoked, and
/// whether a nonexistent partition was retained.
fn drop_lost(input: &Input<'_>, assignment: &mut Assignment) -> (bool, bool) {
    let mut subscribed = vec![NO_OWNER; input.group.topics.len()];
    let (mut revokes, mut has_nonexistent) = (false, false);
    for (number, list) in assignment.iter_mut().enumerate().filter(|(_, list)| !list.is_empty()) {
        let number = number as u32;
        let topics = input.group.members[number as usize].topics;
        topics.iter().for_each(|topic| subscribed[*topic as usize] = number);
        list.retain(|own| {
            let fits = input.racks.as_ref().is_none_or(|racks| racks.matches(&input.layout, number, *own));
            let keeps = subscribed[own.topic as usize] == number && fits;
            revokes |= !keeps;
            has_nonexistent |= keeps && input.layout.number(*own).is_none();
            keeps
        });
    }
    (revokes, has_nonexistent)
}

struct Builder<'a> {
    input: &'a Input<'a>,
    assignment: Assignment,
    /// The owner of each partition, by flat index.
    owners: Vec<u32>,
    /// All partitions in processing order. Usually, topics with fewer subscribers come first.
    all: Vec<TopicPartition>,
    /// The number of subscribers of each topic.
    subscribers: Vec<u32>,
    sizes: Sizes<'a>,
    /// Whether a partition was revoked because of its owner's subscription or rack.
    revokes: bool,
    /// Whether a member retains a nonexistent partition.
    has_nonexistent: bool,
    movements: Movements,
    search: Search,
}

impl<'a> Builder<'a> {
    fn new(input: &'a Input<'a>, claims: Claims, previous: &[u32]) -> Self {
        let takes_turns = input.library == Library::Librdkafka && claims.equal_subscriptions;
        let mut assignment = claims.owned;
        let layout = &input.layout;
        let mut subscribers = vec![0_u32; input.group.topics.len()];
        let topics = input.group.members.iter().flat_map(|member| member.topics);
        topics.for_each(|topic| subscribers[*topic as usize] += 1);
        let mut order = layout.by_name.clone();
        sort::by_key(&mut order, |topic| [subscribers[*topic as usize]]);
        let partitions =
            |topic: u32| (0..layout.partitions[topic as usize]).map(move |p| TopicPartition::new(topic, p));
        let mut owners = vec![NO_OWNER; layout.total as usize];
        for (number, owned) in assignment.iter().enumerate() {
            for own in owned.iter().filter_map(|own| layout.number(*own)) {
                owners[own as usize] = number as u32;
            }
        }
        let all: Vec<TopicPartition> = if takes_turns && assignment.iter().any(|list| !list.is_empty()) {
            turns::order(input, &assignment, previous)
        } else {
            order.into_iter().flat_map(partitions).collect()
        };
        let (revokes, has_nonexistent) = drop_lost(input, &mut assignment);
        let sizes = Sizes::new(input, assignment.iter().map(|list| list.len() as u32).collect());
        Self {
            input,
            assignment,
            owners,
            all,
            subscribers,
            sizes,
            revokes,
            has_nonexistent,
            movements: Movements::default(),
            search: Search::default(),
        }
    }

    /// The unassigned partitions, in the order of `all`.
    fn open(&self) -> Vec<TopicPartition> {
        let input = self.input;
        let kept = self.assignment.iter().flatten();
        if !self.has_nonexistent {
            let mut taken = vec![false; input.layout.total as usize];
            kept.filter_map(|own| input.layout.number(*own)).for_each(|number| taken[number as usize] = true);
            let is_open = |own: &TopicPartition| input.layout.number(*own).is_some_and(|at| !taken[at as usize]);
            return self.all.iter().copied().filter(is_open).collect();
        }
        // A nonexistent partition stalls Java's merge against the sorted owned partitions.
        let key = |own: &TopicPartition| {
            [self.subscribers[own.topic as usize], input.layout.name_rank[own.topic as usize], own.partition]
        };
        let mut kept: Vec<TopicPartition> = kept.copied().collect();
        sort::by_key(&mut kept, key);
        let mut kept = kept.into_iter().peekable();
        self.all.iter().copied().filter(|own| kept.next_if_eq(own).is_none()).collect()
    }

    /// Assigns unassigned partitions to the least loaded subscribers, preferring matching racks.
    fn assign_remaining(&mut self, open: &[TopicPartition]) {
        let input = self.input;
        let mut rest = Vec::new();
        for &own in open {
            let in_rack = input.racks.as_ref().zip(input.layout.number(own));
            let member = match in_rack {
                Some((racks, number)) => self.sizes.least_in_rack(own.topic, racks.of(number)),
                None => None,
            };
            match member {
                Some(member) => self.give(own, member),
                None => rest.push(own),
            }
        }
        for own in rest {
            if let Some((_, member)) = self.sizes.least(own.topic) {
                self.give(own, member);
            }
        }
    }

    fn give(&mut self, own: TopicPartition, member: u32) {
        self.assignment[member as usize].push(own);
        if let Some(number) = self.input.layout.number(own) {
            self.owners[number as usize] = member;
        }
        self.sizes.add(member, true);
    }

    fn balance(
        &mut self,
        open: &mut Vec<TopicPartition>,
        previous: &[u32],
        is_first: bool,
    ) -> Result<(), AssignorError> {
        let may_move = |own: &TopicPartition| self.subscribers[own.topic as usize] >= 2;
        let movable: Vec<TopicPartition> = self.all.iter().copied().filter(may_move).collect();
        open.retain(may_move);
        for member in 0..self.assignment.len() as u32 {
            if !self.can_change(member) {
                self.sizes.leave(member);
            }
        }
        let before = (!is_first).then(|| (self.assignment.clone(), self.sizes.of.clone()));
        if !self.revokes {
            self.reassign(open, previous)?;
        }
        let has_moved = self.reassign(&movable, previous)?;
        let is_included = |member: &usize| self.sizes.is_included(*member as u32);
        let score = |sizes: &[u32]| Sizes::score((0..sizes.len()).filter(is_included).map(|member| sizes[member]));
        if let Some((assignment, sizes)) = before
            && has_moved
            && score(&self.sizes.of) >= score(&sizes)
        {
            self.assignment = assignment;
        }
        Ok(())
    }

    /// Whether the member can gain a partition or lose one to another member.
    fn can_change(&self, member: u32) -> bool {
        let topics = self.input.group.members[member as usize].topics;
        let most: u32 = topics.iter().map(|topic| self.input.layout.partitions[*topic as usize]).sum();
        let list = &self.assignment[member as usize];
        (list.len() as u32) < most || list.iter().any(|own| self.subscribers[own.topic as usize] >= 2)
    }

    /// Moves partitions while the balance improves. Returns whether any moved.
    fn reassign(&mut self, movable: &[TopicPartition], previous: &[u32]) -> Result<bool, AssignorError> {
        let mut has_moved = false;
        loop {
            let mut moves = false;
            for &own in movable {
                if self.search.is_balanced(&self.sizes, &self.owners) {
                    break;
                }
                if let Some(member) = self.better_owner(own, previous)? {
                    self.move_to(own, member);
                    moves = true;
                }
            }
            has_moved |= moves;
            if !moves {
                return Ok(has_moved);
            }
        }
    }

    /// The member that the partition should move to, if any.
    fn better_owner(&self, own: TopicPartition, previous: &[u32]) -> Result<Option<u32>, AssignorError> {
        let Some(number) = self.input.layout.number(own).map(|number| number as usize) else {
            return Ok(None);
        };
        let size = self.sizes.of[self.owners[number] as usize];
        let before = previous[number];
        if before != NO_OWNER {
            if !self.sizes.is_included(before) {
                return Err(AssignorError::PreviousOwnerIsFixed);
            }
            if size > self.sizes.of[before as usize] + 1 {
                return Ok(Some(before));
            }
        }
        Ok(self.sizes.least(own.topic).filter(|(least, _)| size > least + 1).map(|(_, member)| member))
    }

    /// Moves the partition, or another one of the topic that was earlier moved away from `member`.
    fn move_to(&mut self, own: TopicPartition, member: u32) {
        let layout = &self.input.layout;
        let owner = |own: TopicPartition| layout.number(own).map_or(NO_OWNER, |number| self.owners[number as usize]);
        let own = self.movements.instead_of(own, owner(own), member);
        let from = owner(own);
        self.movements.note(layout, own, from, member);
        let list = &mut self.assignment[from as usize];
        if let Some(found) = list.iter().position(|other| *other == own) {
            list.remove(found);
        }
        self.sizes.add(from, false);
        self.give(own, member);
    }
}
