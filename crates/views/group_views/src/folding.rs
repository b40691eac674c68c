//! Chooses the members that stay when not all of them fit.

use engine::EventKind;
use engine::group::{Callback, GroupEvent};
use ordering::Order;
use picture::ItemId;
use viewkit::Input;
use viewkit::layout::Attention;

/// The number of recent revocations whose members are kept.
const REVOCATIONS_MAX: usize = 4;
/// A rank after all those of [`Attention`].
pub const UNRANKED: u32 = 256;

/// Returns an item's rank. Items with lower ranks are folded later.
pub fn rank(attention: &Attention, item: &ItemId) -> u32 {
    attention.rank(item).map_or(UNRANKED, u32::from)
}

/// Returns the indexes of the `count` lowest ranks, in ascending order. Among equal ranks, the earlier one is kept.
pub fn lowest(ranks: &[u32], count: usize) -> Vec<usize> {
    let mut kept = Vec::from_iter(0..ranks.len());
    kept.order_by_key(|index| ranks[*index]);
    kept.truncate(count);
    kept.order();
    kept
}

/// Returns the indexes of the `count` consumers in `names` that stay, in ascending order.
pub fn members(input: &Input<'_>, attention: &Attention, names: &[&str], count: usize) -> Vec<usize> {
    lowest(&member_ranks(input, attention, names), count)
}

/// Returns the rank of each consumer in `names`.
///
/// The focus comes first. It is followed by the consumers that have attention, those with an injected fault, and those
/// that have most recently given up a partition.
pub fn member_ranks(input: &Input<'_>, attention: &Attention, names: &[&str]) -> Vec<u32> {
    let revocations = input.run().past.iter().rev().filter_map(|event| revoker(&event.kind));
    let mut involved = Vec::from_iter(victims(input, "consumer:"));
    involved.extend(revocations.filter(|name| names.contains(name)).take(REVOCATIONS_MAX));

    let rank_of = |name: &&str| match rank(attention, &ItemId::consumer(name)) {
        _ if input.subject.focus.as_deref() == Some(name) => 0,
        UNRANKED => UNRANKED + involved.iter().position(|other| other == name).unwrap_or(involved.len()) as u32,
        rank => rank,
    };
    names.iter().map(rank_of).collect()
}

/// Returns the names of the clients that have an injected fault. `prefix` is `consumer:` or `producer:`.
pub fn victims<'a>(input: &Input<'a>, prefix: &'a str) -> impl Iterator<Item = &'a str> + use<'a> {
    input.subject.faults.iter().flat_map(|fault| &fault.victims).filter_map(move |victim| victim.strip_prefix(prefix))
}

/// The consumer that gives up or loses partitions in this event.
fn revoker(event: &EventKind) -> Option<&str> {
    let EventKind::Group(GroupEvent::CallbackStarted { consumer, callback, partitions, .. }) = event else {
        return None;
    };
    (*callback != Callback::Assigned && !partitions.is_empty()).then_some(consumer)
}
