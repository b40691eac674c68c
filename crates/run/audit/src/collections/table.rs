//! A sorted map in shared chunks. It has one key and value type, so that it is compiled once.

use std::rc::Rc;

use engine::simulation::evidence::heap;

const CHUNK_MAX: usize = 64;

type Key = (u64, u64);
/// Never empty.
type Chunk = Rc<Vec<(Key, u64)>>;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Table(Option<Rc<Vec<Chunk>>>);

impl Table {
    #[inline]
    fn chunks(&self) -> &[Chunk] {
        self.0.as_ref().map_or(&[], |chunks| chunks)
    }

    #[inline]
    pub fn is_empty(&self) -> bool {
        self.chunks().is_empty()
    }

    /// The chunk and the index at which a key is, or belongs.
    fn find(&self, key: Key) -> (usize, Result<usize, usize>) {
        let chunks = self.chunks();
        let chunk = chunks.partition_point(|chunk| chunk[0].0 <= key).saturating_sub(1);
        (chunk, chunks.get(chunk).map_or(Err(0), |entries| entries.binary_search_by_key(&key, |entry| entry.0)))
    }

    pub fn get(&self, key: Key) -> Option<u64> {
        self.at_or_before(key).filter(|entry| entry.0 == key).map(|entry| entry.1)
    }

    pub fn at_or_before(&self, key: Key) -> Option<(Key, u64)> {
        let (chunk, found) = self.find(key);
        let index = found.map_or_else(|next| next.checked_sub(1), Some)?;
        Some(self.chunks()[chunk][index])
    }

    pub fn at_or_after(&self, key: Key) -> Option<(Key, u64)> {
        let (chunk, Ok(index) | Err(index)) = self.find(key);
        self.chunks().get(chunk)?.get(index).or_else(|| self.chunks().get(chunk + 1)?.first()).copied()
    }

    #[inline]
    pub fn last_value(&self) -> Option<u64> {
        Some(self.chunks().last()?.last()?.1)
    }

    #[inline]
    pub fn last_value_mut(&mut self) -> Option<&mut u64> {
        Some(&mut Rc::make_mut(Rc::make_mut(self.0.as_mut()?).last_mut()?).last_mut()?.1)
    }

    /// The second part of the key, and the value, of each entry whose key begins with `first`.
    pub fn row(&self, first: u64) -> Vec<(u64, u64)> {
        let (mut row, mut next) = (Vec::new(), 0);
        while let Some(((_, second), value)) = self.at_or_after((first, next)).filter(|(key, _)| key.0 == first) {
            row.push((second, value));
            next = second + 1;
        }
        row
    }

    pub fn take_row(&mut self, first: u64) -> Vec<(u64, u64)> {
        let row = self.row(first);
        for (second, _) in &row {
            self.remove((first, *second));
        }
        row
    }

    pub fn insert(&mut self, key: Key, value: u64) {
        let (chunk, found) = self.find(key);
        let chunks = Rc::make_mut(self.0.get_or_insert_default());
        let Some(entries) = chunks.get_mut(chunk).map(Rc::make_mut) else {
            return chunks.push(Rc::new(vec![(key, value)]));
        };
        match found {
            Ok(index) => entries[index].1 = value,
            Err(index) => entries.insert(index, (key, value)),
        }
        if entries.len() == CHUNK_MAX {
            let upper = entries.split_off(CHUNK_MAX * 3 / 4);
            entries.shrink_to_fit();
            chunks.insert(chunk + 1, Rc::new(upper));
        }
    }

    pub fn remove(&mut self, key: Key) -> Option<u64> {
        let (chunk, Ok(index)) = self.find(key) else { return None };
        let chunks = Rc::make_mut(self.0.as_mut()?);
        let (_, value) = Rc::make_mut(&mut chunks[chunk]).remove(index);
        if chunks[chunk].is_empty() {
            chunks.remove(chunk);
        }
        Some(value)
    }

    pub fn bytes_beyond(&self, earlier: &Table) -> u64 {
        let Some(chunks) = self.0.as_ref().filter(|_| !std::ptr::eq(self.chunks(), earlier.chunks())) else { return 0 };
        let header = heap::shared::<Vec<Chunk>>(1);
        let mut bytes = header + heap::list::<Chunk>(chunks.capacity());
        let mut before = earlier.chunks().iter().peekable();
        for chunk in chunks.iter() {
            while before.next_if(|other| !Rc::ptr_eq(other, chunk) && other[0].0 <= chunk[0].0).is_some() {}
            if before.next_if(|other| Rc::ptr_eq(other, chunk)).is_none() {
                bytes += header + heap::list::<(Key, u64)>(chunk.capacity());
            }
        }
        bytes
    }
}
