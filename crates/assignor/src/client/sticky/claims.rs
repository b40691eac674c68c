//! Validates the partitions that members report as owned, and resolves conflicting claims.

use alloc::vec;
use alloc::vec::Vec;

use super::super::layout::{Layout, PerPartition};
use super::super::{Group, Member, NO_GENERATION};
use super::{NO_OWNER, Protocol};
use crate::TopicPartition;
use crate::java::{DEFAULT_CAPACITY, Table};

/// The resolved ownership claims.
pub(super) struct Claims {
    /// Whether Java considers all subscriptions identical.
    pub equal_subscriptions: bool,
    /// Each member's valid claims.
    pub owned: Vec<Vec<TopicPartition>>,
    /// Partitions claimed by two members in the same generation, which invalidates both claims.
    pub doubly: PerPartition<bool>,
    /// The generation of each member's claims, or -1.
    pub generations: Vec<i32>,
    /// The highest generation.
    pub newest: i32,
}

impl Claims {
    pub(super) fn new(group: &Group<'_>, layout: &Layout, protocol: Protocol) -> Self {
        let generations: Vec<i32> = group.members.iter().map(|member| generation(member, protocol)).collect();
        let mut claims = Self {
            equal_subscriptions: equal_subscriptions(group),
            // These lists are reused for the assignment.
            owned: layout.lists(group.members.len()),
            doubly: PerPartition::new(false),
            newest: generations.iter().copied().fold(NO_GENERATION, i32::max),
            generations,
        };
        let mut owners = PerPartition::new(NO_OWNER);
        for number in 0..group.members.len() as u32 {
            let member = &group.members[number as usize];
            let sorted;
            let reported = match protocol {
                // The order matters to the general algorithm only.
                Protocol::Eager if !claims.equal_subscriptions => {
                    sorted = by_topic(layout, member.owned);
                    &sorted
                }
                _ => member.owned,
            };
            for own in reported.iter().filter(|own| layout.has(own.topic)) {
                claims.add(group, layout, &mut owners, number, *own);
            }
        }
        claims
    }

    /// Adds a claim. In a conflict the newer generation wins, and a tie invalidates both claims.
    fn add(
        &mut self,
        group: &Group<'_>,
        layout: &Layout,
        owners: &mut PerPartition<u32>,
        number: u32,
        own: TopicPartition,
    ) {
        let owner = owners.replace(layout, own, number);
        if owner != NO_OWNER {
            let mine = self.generations[number as usize];
            // Java reads the other member's generation from its subscription, even if the claim is in its user data.
            let theirs = group.members[owner as usize].generation.max(NO_GENERATION);
            if mine < theirs {
                owners.set(layout, own, owner);
                return;
            }
            let list = &mut self.owned[owner as usize];
            if let Some(found) = list.iter().position(|other| *other == own) {
                list.remove(found);
            }
            if mine == theirs {
                self.doubly.set(layout, own, true);
                return;
            }
        }
        self.owned[number as usize].push(own);
    }
}

/// The generation of a member's owned partitions.
fn generation(member: &Member<'_>, protocol: Protocol) -> i32 {
    let reported = match protocol {
        Protocol::Cooperative if member.generation >= 0 => member.generation,
        _ => member.user_data_generation,
    };
    reported.max(NO_GENERATION)
}

/// Java compares each subscription with the first non-empty one, and treats empty ones before it as equal.
fn equal_subscriptions(group: &Group<'_>) -> bool {
    let mut rest = group.members.iter().skip_while(|member| member.topics.is_empty());
    let Some(first) = rest.next() else {
        return true;
    };
    let mut subscribed = vec![false; group.topics.len()];
    first.topics.iter().for_each(|topic| subscribed[*topic as usize] = true);
    rest.all(|member| {
        core::ptr::eq(member.topics, first.topics)
            || member.topics.len() == first.topics.len()
                && member.topics.iter().all(|topic| subscribed[*topic as usize])
    })
}

/// Owned partitions in the order in which user data lists them: by topic, topics as in a Java hash map of names.
fn by_topic(layout: &Layout, owned: &[TopicPartition]) -> Vec<TopicPartition> {
    let mut topics = Table::with_capacity(DEFAULT_CAPACITY);
    let mut groups: Vec<Vec<TopicPartition>> = Vec::new();
    for own in owned {
        let (entry, is_new) = topics.compute(layout.hashes[own.topic as usize], own.topic);
        if is_new {
            groups.push(Vec::new());
        }
        groups[entry as usize].push(*own);
    }
    topics.numbers().flat_map(|entry| core::mem::take(&mut groups[entry as usize])).collect()
}
