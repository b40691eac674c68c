//! An array without an end, whose items are created on first use.

use std::rc::Rc;

use engine::simulation::evidence::heap;

const CHUNK: usize = 8;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Chunks<T>(Vec<Option<Rc<[T; CHUNK]>>>);

impl<T: Clone + Default> Chunks<T> {
    #[inline]
    pub fn get(&self, index: usize) -> Option<&T> {
        Some(&self.0.get(index / CHUNK)?.as_ref()?[index % CHUNK])
    }

    #[inline]
    pub fn entry(&mut self, index: usize) -> &mut T {
        if self.0.len() <= index / CHUNK {
            self.0.resize(index / CHUNK + 1, None);
        }
        &mut Rc::make_mut(self.0[index / CHUNK].get_or_insert_default())[index % CHUNK]
    }

    /// May include default items that were never used.
    pub fn iter(&self) -> impl Iterator<Item = (usize, &T)> {
        (0..self.0.len() * CHUNK).filter_map(|index| Some((index, self.get(index)?)))
    }

    /// `inner` gives the heap bytes of an item beyond those of its earlier value.
    pub fn bytes_beyond(&self, earlier: &Chunks<T>, inner: fn(&T, &T) -> u64) -> u64 {
        let (mut bytes, blank) = (heap::list::<usize>(self.0.len()), Rc::default());
        for (index, chunk) in self.0.iter().enumerate() {
            let before = earlier.0.get(index).and_then(Option::as_ref).unwrap_or(&blank);
            if let Some(chunk) = chunk.as_ref().filter(|chunk| !Rc::ptr_eq(chunk, before)) {
                bytes += heap::shared::<T>(CHUNK);
                bytes += chunk.iter().zip(before.iter()).map(|(item, before)| inner(item, before)).sum::<u64>();
            }
        }
        bytes
    }
}
