//! Chooses which items of a list are drawn if there is no room for all of them.

use ordering::Order;
use picture::ItemId;
use viewkit::layout::Attention;

/// Returns the indexes of the `count` items that are folded last, in their natural order.
pub fn kept(attention: &Attention, items: &[ItemId], count: usize) -> Vec<usize> {
    let ranks = Vec::from_iter(items.iter().map(|item| attention.rank(item).unwrap_or(u8::MAX)));
    let mut indexes = Vec::from_iter(0..items.len());
    indexes.order_by_key(|index| (ranks[*index], *index));
    indexes.truncate(count);
    indexes.order();
    indexes
}
