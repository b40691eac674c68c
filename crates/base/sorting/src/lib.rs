//! The standard library's stable sort, compiled once for the whole workspace.
//!
//! `slice::sort` is compiled again for every element type and closure, at about 1 KB of download each. So is the sort
//! inside `collect()` into a B-tree. Code that a lesson loads uses these wrappers, unless a benchmark needs the speed.
#![no_std]

extern crate alloc;

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;
use core::cmp::Ordering;

/// The stable sorts of a slice.
pub trait Order<T> {
    /// The same as [`slice::sort_by`].
    fn order_by(&mut self, compare: impl Fn(&T, &T) -> Ordering);

    /// The same as [`slice::sort_by_key`].
    fn order_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        self.order_by(|one, other| key(one).cmp(&key(other)));
    }

    /// The same as [`slice::sort`].
    fn order(&mut self)
    where
        T: Ord,
    {
        self.order_by(T::cmp);
    }
}

impl<T> Order<T> for [T] {
    fn order_by(&mut self, compare: impl Fn(&T, &T) -> Ordering) {
        for (one, other) in sorting_swaps(self.len(), &|one, other| compare(&self[one], &self[other])) {
            self.swap(one, other);
        }
    }
}

/// The swaps that sort a slice, given a comparison of the elements at two indices.
#[inline(never)]
fn sorting_swaps(length: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<(usize, usize)> {
    if (1..length).all(|index| compare(index - 1, index).is_le()) {
        return Vec::new();
    }
    let mut sources: Vec<usize> = (0..length).collect();
    sources.sort_by(|one, other| compare(*one, *other));
    // Follows each cycle of the permutation once. An index that is its own source is in place.
    let mut swaps = Vec::new();
    for start in 0..length {
        let mut index = start;
        while sources[index] != start {
            let source = core::mem::replace(&mut sources[index], index);
            swaps.push((index, source));
            index = source;
        }
        sources[index] = index;
    }
    swaps
}

/// The same as [`BTreeMap::from_iter`].
pub fn map<K: Ord, V>(pairs: impl IntoIterator<Item = (K, V)>) -> BTreeMap<K, V> {
    let mut map = BTreeMap::new();
    map.extend(pairs);
    map
}

/// The same as [`BTreeSet::from_iter`].
pub fn set<T: Ord>(elements: impl IntoIterator<Item = T>) -> BTreeSet<T> {
    let mut set = BTreeSet::new();
    set.extend(elements);
    set
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_short_list_is_sorted_as_std_sorts_it() {
        for length in 0..=6 {
            for digits in 0..4_u32.pow(length) {
                let mut list: Vec<(u32, u32)> =
                    (0..length).map(|place| (digits / 4_u32.pow(place) % 4, place)).collect();
                let mut expected = list.clone();
                expected.sort_by_key(|(key, _)| *key);
                list.order_by_key(|(key, _)| *key);
                assert_eq!(list, expected);
            }
        }
    }

    #[test]
    fn the_last_value_of_a_key_wins() {
        let pairs = [(2, 'a'), (1, 'b'), (2, 'c')];
        assert_eq!(map(pairs), BTreeMap::from(pairs));
    }
}
