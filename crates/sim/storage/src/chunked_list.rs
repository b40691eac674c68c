//! An append-only list whose storage is shared between checkpoints.
//!
//! A clone costs three pointers. Clones share even the last chunk, whose cells are written once: the first list that
//! appends fills the next cell, and any other one then copies the chunk.

use std::cell::OnceCell;
use std::rc::Rc;

/// Items in a full chunk.
const CHUNK: usize = 32;
/// Chunks in a full block.
const BLOCK_CHUNKS: usize = 16;
/// Items in a full block.
const BLOCK: usize = CHUNK * BLOCK_CHUNKS;

type Chunk<T> = Rc<[OnceCell<T>]>;
type Block<T> = Rc<Vec<Chunk<T>>>;

/// Stored as full blocks, then full chunks, then the tail. Each part is allocated on first use.
#[derive(Clone, Debug)]
pub(crate) struct ChunkedList<T> {
    blocks: Option<Rc<Vec<Block<T>>>>,
    chunks: Option<Block<T>>,
    /// Its cells beyond the length of this list may hold the items of a clone.
    tail: Option<Chunk<T>>,
    len: u32,
}

impl<T> Default for ChunkedList<T> {
    fn default() -> ChunkedList<T> {
        ChunkedList { blocks: None, chunks: None, tail: None, len: 0 }
    }
}

impl<T: Clone> ChunkedList<T> {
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
                let capacity = (4 * self.len()).next_power_of_two().clamp(2, CHUNK);
                let kept = self.tail.iter().flat_map(|tail| &tail[..used]).cloned();
                let mut cells = kept.chain([OnceCell::from(item)]);
                self.tail = Some((0..capacity).map(|_| cells.next().unwrap_or_default()).collect());
            }
        }
        self.len += 1;
        if self.len().is_multiple_of(CHUNK) {
            Rc::make_mut(self.chunks.get_or_insert_default()).extend(self.tail.take());
        }
        if self.len().is_multiple_of(BLOCK) {
            Rc::make_mut(self.blocks.get_or_insert_default()).extend(self.chunks.take());
        }
    }

    pub fn get(&self, index: usize) -> Option<&T> {
        if index < self.len() { self.chunk(index)?[index % CHUNK].get() } else { None }
    }

    fn block(&self, index: usize) -> Option<&Block<T>> {
        if index / BLOCK == self.len() / BLOCK {
            self.chunks.as_ref()
        } else {
            self.blocks.as_ref()?.get(index / BLOCK)
        }
    }

    fn chunk(&self, index: usize) -> Option<&Chunk<T>> {
        if index / CHUNK == self.len() / CHUNK {
            self.tail.as_ref()
        } else {
            self.block(index)?.get(index % BLOCK / CHUNK)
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
        let chunks = self.block(len).map(|block| Rc::new(block[..len % BLOCK / CHUNK].to_vec()));
        let blocks = self.blocks.as_ref().map(|blocks| Rc::new(blocks[..len / BLOCK].to_vec()));
        *self = ChunkedList { blocks, chunks, tail, len: len as u32 };
    }

    /// Bytes of the chunk and block lists that are not shared with an earlier clone.
    pub fn bytes_beyond(&self, earlier: &ChunkedList<T>) -> u64 {
        let copied = |size: usize, count: usize| if self.len() / size == earlier.len() / size { 0 } else { 4 + count };
        let pointers = copied(CHUNK, 2 * (self.len() % BLOCK / CHUNK)) + copied(BLOCK, self.len() / BLOCK);
        protocol::heap::list::<Chunk<T>>(pointers)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(pushed: usize, kept: usize) {
        let mut list = ChunkedList::default();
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
    fn truncation_keeps_the_prefix_and_does_not_affect_clones() {
        let lengths = [0, 1, 2, 3, 31, 32, 33, 511, 512, 513, 1_024, 1_300];
        for pushed in lengths {
            for kept in lengths {
                check(pushed, kept);
            }
        }
    }
}
