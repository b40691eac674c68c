//! The sticky and cooperative-sticky assignors, which aim first for balance and then for minimal movement.
//!
//! `AbstractStickyAssignor`: one algorithm for members with identical subscriptions (`constrained`), one for all others
//! (`general`). librdkafka has only the general one, which Java had for all members before 2.7, with its own partition
//! order (`turns`). The cooperative assignor omits partitions that change owner, so that they are revoked first.
//! Simplified: the sticky assignor uses the highest generation in its input. Kafka's group leader also remembers the
//! highest generation from earlier rebalances.

mod balance;
mod claims;
mod constrained;
mod general;
mod movements;
mod queues;
mod turns;

use alloc::vec::Vec;

use super::layout::{Layout, PerPartition};
use super::racks::Racks;
use super::{Group, Library};
use crate::java::{DEFAULT_CAPACITY, order_of, string_hash};
use crate::{Assignment, AssignorError, TopicPartition};
use claims::Claims;

/// The member index that means "no owner".
const NO_OWNER: u32 = u32::MAX;

/// The rebalance protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Protocol {
    /// Members revoke all partitions before they rejoin.
    Eager,
    /// Members revoke only the partitions that move.
    Cooperative,
}

/// The input to both algorithms.
struct Input<'a> {
    library: Library,
    group: &'a Group<'a>,
    layout: Layout,
    /// `None` if rack-aware assignment does not apply.
    racks: Option<Racks>,
    /// Members in the order of a Java hash map of their ids.
    order: Vec<u32>,
    /// Members sorted by id.
    by_id: Vec<u32>,
    /// Each member's index in `by_id`.
    ranks: Vec<u32>,
}

/// `by_id` holds the member indices, sorted by id.
pub(super) fn assign(
    library: Library,
    group: &Group<'_>,
    layout: Layout,
    by_id: Vec<u32>,
    protocol: Protocol,
) -> Result<Assignment, AssignorError> {
    let racks = Racks::new(group, &layout)
        .filter(|racks| racks.use_rack_awareness(0..group.members.len() as u32, 0..layout.total));
    let is_fresh = group.members.iter().all(|member| member.owned.is_empty());
    // The order matters only when members have partitions to retain.
    let order = if is_fresh {
        (0..group.members.len() as u32).collect()
    } else {
        order_of(group.members.iter().map(|member| string_hash(member.id)), DEFAULT_CAPACITY)
    };
    let mut ranks = alloc::vec![0; by_id.len()];
    by_id.iter().enumerate().for_each(|(rank, member)| ranks[*member as usize] = rank as u32);

    let claims = Claims::new(group, &layout, protocol);
    let input = Input { library, group, layout, racks, order, by_id, ranks };
    let (mut assignment, moving) = if claims.equal_subscriptions && library == Library::Java {
        constrained::assign(&input, claims)?
    } else {
        let assignment = general::assign(&input, claims)?;
        let moving = match protocol {
            Protocol::Eager => Vec::new(),
            Protocol::Cooperative if library == Library::Librdkafka => moving_in_librdkafka(&input, &assignment),
            Protocol::Cooperative => moving(&input, &assignment),
        };
        (assignment, moving)
    };
    if protocol == Protocol::Cooperative {
        remove_moving(&input.layout, &mut assignment, &moving);
    }
    Ok(assignment)
}

/// The partitions that are assigned to one member but still owned by another, each with its new owner.
fn moving(input: &Input<'_>, assignment: &Assignment) -> Vec<(TopicPartition, u32)> {
    let layout = &input.layout;
    let mut receivers = PerPartition::new(NO_OWNER);
    let mut revoked = PerPartition::new(false);
    // Records the last list in which each partition appeared.
    let mut marks = PerPartition::new(NO_OWNER);
    let lists = input.group.members.iter().map(|member| member.owned).zip(assignment).enumerate();
    for (member, (owned, assigned)) in lists {
        let (before, after) = (2 * member as u32, 2 * member as u32 + 1);
        owned.iter().for_each(|own| marks.set(layout, *own, before));
        for own in assigned.iter().filter(|own| marks.get(layout, **own) != before).copied().collect::<Vec<_>>() {
            receivers.set(layout, own, member as u32);
        }
        assigned.iter().for_each(|own| marks.set(layout, *own, after));
        for own in owned.iter().filter(|own| marks.get(layout, **own) != after).copied().collect::<Vec<_>>() {
            revoked.set(layout, own, true);
        }
    }
    let all = assignment.iter().flatten().copied();
    let moves = all.filter(|own| revoked.get(layout, *own)).map(|own| (own, receivers.get(layout, own)));
    moves.filter(|(_, receiver)| *receiver != NO_OWNER).collect()
}

/// The same for librdkafka. If several members claim a partition, it takes the last for the owner, whatever their
/// generations are.
fn moving_in_librdkafka(input: &Input<'_>, assignment: &Assignment) -> Vec<(TopicPartition, u32)> {
    let mut owners = PerPartition::new(NO_OWNER);
    for (number, member) in (0..).zip(input.group.members) {
        member.owned.iter().for_each(|own| owners.set(&input.layout, *own, number));
    }
    let mut moving = Vec::new();
    for (receiver, assigned) in (0..).zip(assignment) {
        for own in assigned {
            let owner = owners.get(&input.layout, *own);
            if owner != NO_OWNER && owner != receiver {
                moving.push((*own, receiver));
            }
        }
    }
    moving
}

/// Removes each moving partition from the list of the member that gets it.
fn remove_moving(layout: &Layout, assignment: &mut Assignment, moving: &[(TopicPartition, u32)]) {
    if moving.is_empty() {
        return;
    }
    let mut receivers = PerPartition::new(NO_OWNER);
    moving.iter().for_each(|(own, receiver)| receivers.set(layout, *own, *receiver));
    for (member, list) in assignment.iter_mut().enumerate() {
        list.retain(|own| receivers.get(layout, *own) != member as u32);
    }
}
