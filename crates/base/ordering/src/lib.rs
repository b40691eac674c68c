//! Sorting that adds little to a download.
//!
//! The standard sort is compiled again for each element type and each comparison, which adds about 1 KB to the
//! compressed code each time. Collecting into a `BTreeSet` or a `BTreeMap` sorts too. Here, every caller shares one
//! standard sort of indexes. That is slower, so a loop that sorts many thousands of elements keeps the standard sort.

use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

/// Stable sorts, with the same results as those of the standard library.
pub trait Order<T> {
    fn order(&mut self)
    where
        T: Ord;

    fn order_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    /// Computes each key at most once.
    fn order_by_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K);
}

impl<T> Order<T> for [T] {
    fn order(&mut self)
    where
        T: Ord,
    {
        self.order_by(T::cmp);
    }

    fn order_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        let sources = sources(self.len(), &mut |one, other| compare(&self[one], &self[other]));
        rearrange(sources, &mut |one, other| self.swap(one, other));
    }

    fn order_by_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K) {
        if self.len() < 2 {
            return;
        }
        let keys = Vec::from_iter(self.iter().map(key));
        let sources = sources(keys.len(), &mut |one, other| keys[one].cmp(&keys[other]));
        rearrange(sources, &mut |one, other| self.swap(one, other));
    }
}

/// For each place, the index of the element that belongs there. Empty if all elements are in their places.
#[inline(never)]
fn sources(count: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    if (1..count).all(|index| compare(index - 1, index).is_le()) {
        return Vec::new();
    }
    let mut sources = Vec::from_iter(0..count);
    sources.sort_by(|one, other| compare(*one, *other));
    sources
}

/// Moves each element to its place, one cycle of places after the other.
#[inline(never)]
fn rearrange(mut sources: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    for start in 0..sources.len() {
        let mut place = start;
        while sources[place] != start {
            let source = std::mem::replace(&mut sources[place], place);
            swap(place, source);
            place = source;
        }
        sources[place] = place;
    }
}

/// Collects elements into a set.
pub fn set<T: Ord>(elements: impl IntoIterator<Item = T>) -> BTreeSet<T> {
    let mut set = BTreeSet::new();
    set.extend(elements);
    set
}

/// Collects pairs into a map. The last value of a key stays.
pub fn map<K: Ord, V>(pairs: impl IntoIterator<Item = (K, V)>) -> BTreeMap<K, V> {
    let mut map = BTreeMap::new();
    map.extend(pairs);
    map
}

#[cfg(test)]
mod tests {
    use super::Order;

    #[test]
    fn every_short_list_is_sorted_as_by_the_standard_sort() {
        for length in 0..=6 {
            for code in 0..4_usize.pow(length) {
                let list = Vec::from_iter((0..length).map(|place| (code / 4_usize.pow(place) % 4, place)));
                let [mut expected, mut by_key, mut by_comparison] = [(); 3].map(|()| list.clone());
                expected.sort_by_key(|(key, _)| *key);
                by_key.order_by_key(|(key, _)| *key);
                by_comparison.order_by(|one, other| one.0.cmp(&other.0));
                assert_eq!([&by_key, &by_comparison], [&expected; 2]);
            }
        }
    }
}
