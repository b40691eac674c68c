//! The distinct keys of an input, in order of first appearance, in one block of memory.
//!
//! Keys are bytes; [`crate::KeyEncoding`] formats them.

use hashbrown::HashTable;
use hashbrown::hash_table::Entry;
use partitioner::hash::xxh32::xxh32;

use crate::{InputError, limits};

/// Distinct keys with their line numbers and weights.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Keys {
    bytes: Vec<u8>,
    ends: Vec<u32>,
    lines: Vec<u32>,
    weights: Vec<u64>,
    weight_total: u64,
}

impl Keys {
    /// The number of distinct keys.
    pub fn len(&self) -> usize {
        self.ends.len()
    }

    pub fn is_empty(&self) -> bool {
        self.ends.is_empty()
    }

    /// The bytes of a key.
    ///
    /// # Panics
    /// If `index` is not below [`len`](Self::len); so do the other accessors.
    pub fn key(&self, index: usize) -> &[u8] {
        let start = index.checked_sub(1).map_or(0, |before| self.ends[before]);
        &self.bytes[start as usize..self.ends[index] as usize]
    }

    /// The 1-based line of the input on which the key was first read.
    pub fn line(&self, index: usize) -> u32 {
        self.lines[index]
    }

    /// Records of this key: the sum of its count column, or how many lines it is on.
    pub fn weight(&self, index: usize) -> u64 {
        self.weights[index]
    }

    pub(crate) fn weights(&self) -> &[u64] {
        &self.weights
    }

    /// Records of all keys.
    pub fn weight_total(&self) -> u64 {
        self.weight_total
    }

    /// Bytes of all keys together.
    pub fn byte_count(&self) -> usize {
        self.bytes.len()
    }

    fn push(&mut self, key: &[u8], weight: u64, line: u32) {
        self.bytes.extend_from_slice(key);
        self.ends.push(u32::try_from(self.bytes.len()).expect("the limit on key bytes fits into 32 bits"));
        self.lines.push(line);
        self.weights.push(weight);
        self.weight_total += weight;
    }
}

/// Collects keys and merges equal ones.
#[derive(Debug)]
pub(crate) struct KeysBuilder {
    keys: Keys,
    known: HashTable<Slot>,
}

/// The hash is stored here, so that the table can grow without reading the keys again.
#[derive(Clone, Copy, Debug)]
struct Slot {
    hash: u32,
    index: u32,
}

impl KeysBuilder {
    pub fn new() -> Self {
        Self { keys: Keys::default(), known: HashTable::new() }
    }

    /// Adds a key, or adds weight to it if it is known already.
    pub fn add(&mut self, key: &[u8], weight: u64, line: u32) -> Result<(), InputError> {
        let keys = &mut self.keys;
        let hash = xxh32(key);
        let is_same = |slot: &Slot| slot.hash == hash && keys.key(slot.index as usize) == key;
        match self.known.entry(widened(hash), is_same, |slot| widened(slot.hash)) {
            Entry::Occupied(slot) => {
                keys.weight_total += weight;
                keys.weights[slot.get().index as usize] += weight;
            }
            Entry::Vacant(_) if keys.len() == limits::KEYS_MAX => return Err(InputError::TooManyKeys { line }),
            Entry::Vacant(_) if keys.byte_count() + key.len() > limits::KEY_BYTES_MAX => {
                return Err(InputError::TooManyKeyBytes { line });
            }
            Entry::Vacant(slot) => {
                slot.insert(Slot { hash, index: keys.len() as u32 });
                keys.push(key, weight, line);
            }
        }
        Ok(())
    }

    pub fn finish(self) -> Keys {
        self.keys
    }
}

/// The table uses both the lowest and the highest bits of a hash.
fn widened(hash: u32) -> u64 {
    u64::from(hash) << 32 | u64::from(hash)
}

#[cfg(test)]
mod tests {
    use super::KeysBuilder;

    #[test]
    fn equal_keys_are_merged_and_keep_their_first_line() {
        let mut builder = KeysBuilder::new();
        for line in 1..=30_000_u32 {
            let key = format!("user-{}", line % 10_000);
            builder.add(key.as_bytes(), 2, line).unwrap();
        }
        let keys = builder.finish();
        assert_eq!((keys.len(), keys.weight_total()), (10_000, 60_000));
        for index in 0..keys.len() {
            let line = keys.line(index);
            assert_eq!((line as usize, keys.weight(index)), (index + 1, 6));
            assert_eq!(keys.key(index), format!("user-{}", line % 10_000).as_bytes());
        }
    }
}
