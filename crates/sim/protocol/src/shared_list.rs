//! A list whose clones share their unchanged parts, so that changing or comparing two versions is cheap.

use std::ops::{Index, IndexMut};
use std::rc::Rc;

/// Items that are copied together when one of them changes.
const CHUNK: usize = 32;

/// Every chunk but the last is full.
#[derive(Clone, Debug, PartialEq)]
pub struct SharedList<T> {
    chunks: Vec<Rc<Vec<T>>>,
}

/// The items of a [`SharedList`], in order.
#[derive(Clone, Debug)]
pub struct Iter<'a, T> {
    list: &'a SharedList<T>,
    next: u32,
}

impl<T> SharedList<T> {
    pub fn len(&self) -> usize {
        self.chunks.last().map_or(0, |last| (self.chunks.len() - 1) * CHUNK + last.len())
    }

    pub fn is_empty(&self) -> bool {
        self.chunks.is_empty()
    }

    pub fn get(&self, index: usize) -> Option<&T> {
        self.chunks.get(index / CHUNK)?.get(index % CHUNK)
    }

    pub fn first(&self) -> Option<&T> {
        self.get(0)
    }

    /// The items, in order.
    pub fn iter(&self) -> Iter<'_, T> {
        Iter { list: self, next: 0 }
    }

    /// The items that are not in the same memory as those of `other`, with their indexes. They include every item that
    /// differs, and some of its neighbors.
    pub fn unshared<'a>(&'a self, other: Option<&'a SharedList<T>>) -> impl Iterator<Item = (u32, &'a T)> {
        let is_own = move |(index, chunk): &(usize, &Rc<Vec<T>>)| {
            other.and_then(|other| other.chunks.get(*index)).is_none_or(|theirs| !Rc::ptr_eq(chunk, theirs))
        };
        let own = self.chunks.iter().enumerate().filter(is_own);
        own.flat_map(|(index, chunk)| ((index * CHUNK) as u32..).zip(chunk.iter()))
    }
}

impl<T> Default for SharedList<T> {
    fn default() -> SharedList<T> {
        SharedList { chunks: Vec::new() }
    }
}

impl<T: Clone> Extend<T> for SharedList<T> {
    fn extend<I: IntoIterator<Item = T>>(&mut self, items: I) {
        for item in items {
            match self.chunks.last_mut().filter(|last| last.len() < CHUNK) {
                Some(last) => Rc::make_mut(last).push(item),
                None => self.chunks.push(Rc::new(vec![item])),
            }
        }
    }
}

impl<T: Clone> FromIterator<T> for SharedList<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> SharedList<T> {
        let mut list = SharedList::default();
        list.extend(items);
        list
    }
}

impl<T: Clone> From<Vec<T>> for SharedList<T> {
    fn from(items: Vec<T>) -> SharedList<T> {
        items.into_iter().collect()
    }
}

impl<T> Index<usize> for SharedList<T> {
    type Output = T;

    fn index(&self, index: usize) -> &T {
        &self.chunks[index / CHUNK][index % CHUNK]
    }
}

impl<T: Clone> IndexMut<usize> for SharedList<T> {
    fn index_mut(&mut self, index: usize) -> &mut T {
        &mut Rc::make_mut(&mut self.chunks[index / CHUNK])[index % CHUNK]
    }
}

impl<'a, T> IntoIterator for &'a SharedList<T> {
    type Item = &'a T;
    type IntoIter = Iter<'a, T>;

    fn into_iter(self) -> Iter<'a, T> {
        self.iter()
    }
}

impl<'a, T> Iterator for Iter<'a, T> {
    type Item = &'a T;

    fn next(&mut self) -> Option<&'a T> {
        let item = self.list.get(self.next as usize)?;
        self.next += 1;
        Some(item)
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        let left = self.list.len() - self.next as usize;
        (left, Some(left))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_change_copies_only_its_chunk() {
        let before: SharedList<usize> = (0..100).collect();
        let mut after = before.clone();
        after[40] = 0;
        after.extend([100]);
        assert!(before.iter().copied().eq(0..100));
        assert_eq!((after.len(), after[40], after.get(100), after.get(101)), (101, 0, Some(&100), None));
        assert!(after.unshared(Some(&before)).map(|(index, _)| index).eq((32..64).chain(96..101)));
        assert_eq!(after.unshared(None).count(), 101);
    }
}
