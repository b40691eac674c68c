//! An append-only list whose storage is shared between checkpoints.
//!
//! A clone costs three pointers. Clones share even the last chunk, whose cells are written once: the first list that
//! appends fills the next cell, and any other one then copies the chunk.

use std::cell::OnceCell;
use std::rc::Rc;

/// Items in a full chunk.
const CHUNK: usize = 32;
/// Chunks in a full block.
const SHELF_CHUNKS: usize = 16;
/// Items in a full block.
const SHELF: usize = CHUNK * SHELF_CHUNKS;

type Chunk<T> = Rc<[OnceCell<T>]>;
type Shelf<T> = Rc<Vec<Chunk<T>>>;

/// Stored as full blocks, then full chunks, then the tail. Each part is allocated on first use.
#[derive(Clone, Debug)]
pub(crate) struct Shelves<T> {
    shelves: Option<Rc<Vec<Shelf<T>>>>,
    chunks: Option<Shelf<T>>,
    /// Its cells beyond the length of this list may hold the items of a clone.
    tail: Option<Chunk<T>>,
    len: u32,
}

impl<T> Default for Shelves<T> {
    fn default() -> Shelves<T> {
        Shelves { shelves: None, chunks: None, tail: None, len: 0 }
    }
}

impl<T: Clone> Shelves<T> {
    pub fn len(&self) -> usize {
        self.len as usize
    }

    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    pub fn push(&mut self, item: T) {
        let used = self.len() % CHUNK;
        match self.tail.as_ref().and_then(|tail| tail.get(used)).filter(|cell| cell.get().is_none()) {
            Some(cell) => drop(cell.set(item)),
            None => {
                // A short list starts small, because a cluster can have thousands of them.
                let room = (4 * self.len()).next_power_of_two().clamp(2, CHUNK);
                let kept = self.tail.iter().flat_map(|tail| &tail[..used]).cloned();
                let mut cells = kept.chain([OnceCell::from(item)]);
                self.tail = Some((0..room).map(|_| cells.next().unwrap_or_default()).collect());
            }
        }
        self.len += 1;
        if self.len().is_multiple_of(CHUNK) {
            Rc::make_mut(self.chunks.get_or_insert_default()).extend(self.tail.take());
        }
        if self.len().is_multiple_of(SHELF) {
            Rc::make_mut(self.shelves.get_or_insert_default()).extend(self.chunks.take());
        }
    }

    pub fn get(&self, index: usize) -> Option<&T> {
        if index < self.len() { self.chunk(index)?[index % CHUNK].get() } else { None }
    }

    fn shelf(&self, index: usize) -> Option<&Shelf<T>> {
        if index / SHELF == self.len() / SHELF {
            self.chunks.as_ref()
        } else {
            self.shelves.as_ref()?.get(index / SHELF)
        }
    }

    fn chunk(&self, index: usize) -> Option<&Chunk<T>> {
        if index / CHUNK == self.len() / CHUNK {
            self.tail.as_ref()
        } else {
            self.shelf(index)?.get(index % SHELF / CHUNK)
        }
    }

    pub fn first(&self) -> Option<&T> {
        self.get(0)
    }

    pub fn last(&self) -> Option<&T> {
        self.len().checked_sub(1).and_then(|index| self.get(index))
    }

    /// Iterates from index `start`.
    pub fn from(&self, start: usize) -> impl Iterator<Item = &T> + Clone {
        (start..self.len()).map_while(|index| self.get(index))
    }

    pub fn iter(&self) -> impl Iterator<Item = &T> {
        self.from(0)
    }

    /// Like `slice::partition_point`, but searches from the end, where followers and most consumers read.
    pub fn partition_point(&self, is_before: impl Fn(&T) -> bool) -> usize {
        let (mut low, mut high, mut step) = (0, self.len(), 1);
        while low < high {
            let middle = high.saturating_sub(step).max(low + (high - low) / 2);
            if self.get(middle).is_some_and(&is_before) {
                low = middle + 1;
            } else {
                high = middle;
                step = step.saturating_mul(2);
            }
        }
        low
    }

    pub fn truncate(&mut self, len: usize) {
        if len >= self.len() {
            return;
        }
        let tail = self.chunk(len).cloned();
        let chunks = self.shelf(len).map(|shelf| Rc::new(shelf[..len % SHELF / CHUNK].to_vec()));
        let shelves = self.shelves.as_ref().map(|shelves| Rc::new(shelves[..len / SHELF].to_vec()));
        *self = Shelves { shelves, chunks, tail, len: len as u32 };
    }

    /// Bytes of the chunk and block lists that are not shared with an earlier clone.
    pub fn bytes_beyond(&self, earlier: &Shelves<T>) -> u64 {
        let copied = |size: usize, count: usize| if self.len() / size == earlier.len() / size { 0 } else { 4 + count };
        let pointers = copied(CHUNK, 2 * (self.len() % SHELF / CHUNK)) + copied(SHELF, self.len() / SHELF);
        protocol::heap::list::<Chunk<T>>(pointers)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(pushed: usize, kept: usize) {
        let mut list = Shelves::default();
        (0..pushed).for_each(|number| list.push(number));
        let whole = list.clone();
        list.truncate(kept);
        assert!(list.iter().copied().eq(0..kept.min(pushed)), "{pushed} cut to {kept}");
        let cut = list.len();
        let (mut twin, filled) =
            (list.clone(), |step| (0..pushed + 40).map(move |at| at + step * usize::from(at >= cut)));
        filled(1).skip(cut).for_each(|number| list.push(number));
        filled(2).skip(cut).for_each(|number| twin.push(number));
        assert!(list.iter().copied().eq(filled(1)), "{pushed} cut to {kept} and filled again");
        assert!(twin.iter().copied().eq(filled(2)), "{pushed} cut to {kept} and filled differently");
        assert!(whole.iter().copied().eq(0..pushed), "the clone of {pushed} keeps all");
        assert_eq!(whole.partition_point(|number| *number < kept), kept.min(pushed));
    }

    #[test]
    fn a_cut_keeps_what_is_before_it_and_leaves_clones_alone() {
        let lengths = [0, 1, 2, 3, 31, 32, 33, 511, 512, 513, 1_024, 1_300];
        for pushed in lengths {
            for kept in lengths {
                check(pushed, kept);
            }
        }
    }
}
