//! A sorted list as a set.

/// A set in ascending order. Its methods do the same as those of `BTreeSet`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SmallSet<T> {
    list: Vec<T>,
}

impl<T> Default for SmallSet<T> {
    fn default() -> SmallSet<T> {
        SmallSet::new()
    }
}

impl<T: Ord> SmallSet<T> {
    pub fn contains(&self, item: &T) -> bool {
        self.list.binary_search(item).is_ok()
    }

    pub fn insert(&mut self, item: T) -> bool {
        let Err(place) = self.list.binary_search(&item) else { return false };
        self.list.insert(place, item);
        true
    }

    pub fn remove(&mut self, item: &T) -> bool {
        let Ok(place) = self.list.binary_search(item) else { return false };
        self.list.remove(place);
        true
    }
}

impl<T> SmallSet<T> {
    pub const fn new() -> SmallSet<T> {
        SmallSet { list: Vec::new() }
    }

    pub fn retain(&mut self, is_kept: impl FnMut(&T) -> bool) {
        self.list.retain(is_kept);
    }

    pub fn clear(&mut self) {
        self.list.clear();
    }

    pub fn len(&self) -> usize {
        self.list.len()
    }

    pub fn is_empty(&self) -> bool {
        self.list.is_empty()
    }

    pub fn iter(&self) -> std::slice::Iter<'_, T> {
        self.list.iter()
    }
}

impl<T: Ord> Extend<T> for SmallSet<T> {
    fn extend<I: IntoIterator<Item = T>>(&mut self, items: I) {
        for item in items {
            self.insert(item);
        }
    }
}

impl<T: Ord> FromIterator<T> for SmallSet<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> SmallSet<T> {
        let mut set = SmallSet::new();
        set.extend(items);
        set
    }
}

impl<T> IntoIterator for SmallSet<T> {
    type Item = T;
    type IntoIter = std::vec::IntoIter<T>;

    fn into_iter(self) -> Self::IntoIter {
        self.list.into_iter()
    }
}

impl<'a, T> IntoIterator for &'a SmallSet<T> {
    type Item = &'a T;
    type IntoIter = std::slice::Iter<'a, T>;

    fn into_iter(self) -> Self::IntoIter {
        self.list.iter()
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::test_numbers;

    #[test]
    fn it_behaves_like_a_b_tree() {
        let mut set = SmallSet::new();
        let mut tree = BTreeSet::new();
        let mut dice = test_numbers();
        for _ in 0..500 {
            let item = dice();
            assert_eq!(set.contains(&item), tree.contains(&item));
            match dice() % 2 {
                0 => assert_eq!(set.remove(&item), tree.remove(&item)),
                _ => assert_eq!(set.insert(item), tree.insert(item)),
            }
            assert!(set.iter().eq(&tree));
        }
    }
}
