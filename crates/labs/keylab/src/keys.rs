//! The distinct keys of an input, in order of first appearance, in one block of memory.
//!
//! Keys are bytes; [`crate::KeyEncoding`] formats them.

use std::hint::black_box;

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

    fn clear(&mut self) {
        self.bytes.clear();
        self.ends.clear();
        self.lines.clear();
        self.weights.clear();
        self.weight_total = 0;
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
    /// The keys that have not been looked up yet, which may repeat.
    pending: Keys,
    shards: Vec<Shard>,
}

/// A part of an open-addressing table. Many small tables grow one at a time, so that no single step stops to move a
/// million entries.
#[derive(Clone, Debug, Default)]
struct Shard {
    slots: Vec<Slot>,
    used: usize,
}

/// The hash is stored here because fetching it from elsewhere would miss the cache on every probe.
#[derive(Clone, Copy, Debug, Default)]
struct Slot {
    hash: u32,
    /// The key's position plus one, or 0 in an empty slot.
    position: u32,
}

const SHARD_BITS: u32 = 8;
/// Keys that are looked up together. Nearly every lookup misses the cache, and a tight loop lets the misses overlap.
const PENDING_MAX: usize = 256;

impl KeysBuilder {
    pub fn new() -> Self {
        Self { keys: Keys::default(), pending: Keys::default(), shards: vec![Shard::default(); 1 << SHARD_BITS] }
    }

    /// Adds a key, or adds weight to it if it is known already. An error may be about an earlier line.
    pub fn add(&mut self, key: &[u8], weight: u64, line: u32) -> Result<(), InputError> {
        self.pending.push(key, weight, line);
        if self.pending.len() < PENDING_MAX { Ok(()) } else { self.flush() }
    }

    fn flush(&mut self) -> Result<(), InputError> {
        let mut pending = std::mem::take(&mut self.pending);
        let hashes: Vec<u32> = (0..pending.len()).map(|index| xxh32(pending.key(index))).collect();
        for hash in &hashes {
            let slots = &self.shards[shard_of(*hash)].slots;
            black_box(slots.get(*hash as usize & slots.len().wrapping_sub(1)).map(|slot| slot.position));
        }
        for (index, hash) in hashes.into_iter().enumerate() {
            self.merge(pending.key(index), hash, pending.weight(index), pending.line(index))?;
        }
        pending.clear();
        self.pending = pending;
        Ok(())
    }

    fn merge(&mut self, key: &[u8], hash: u32, weight: u64, line: u32) -> Result<(), InputError> {
        let (known, keys) = (self.find(key, hash), &mut self.keys);
        if let Some(index) = known {
            keys.weight_total += weight;
            keys.weights[index] += weight;
            return Ok(());
        }
        if keys.len() == limits::KEYS_MAX {
            return Err(InputError::TooManyKeys { line });
        }
        if keys.byte_count() + key.len() > limits::KEY_BYTES_MAX {
            return Err(InputError::TooManyKeyBytes { line });
        }
        keys.push(key, weight, line);
        let position = keys.ends.len() as u32;
        let shard = &mut self.shards[shard_of(hash)];
        if (shard.used + 1) * 8 > shard.slots.len() * 5 {
            shard.grow();
        }
        shard.insert(Slot { hash, position });
        Ok(())
    }

    pub fn finish(mut self) -> Result<Keys, InputError> {
        self.flush().map(|()| self.keys)
    }

    fn find(&self, key: &[u8], hash: u32) -> Option<usize> {
        let slots = &self.shards[shard_of(hash)].slots;
        let mask = slots.len().checked_sub(1)?;
        let mut slot = hash as usize & mask;
        loop {
            let index = slots[slot].position.checked_sub(1)? as usize;
            if slots[slot].hash == hash && self.keys.key(index) == key {
                return Some(index);
            }
            slot = (slot + 1) & mask;
        }
    }
}

fn shard_of(hash: u32) -> usize {
    (hash >> (32 - SHARD_BITS)) as usize
}

impl Shard {
    fn grow(&mut self) {
        let larger = vec![Slot::default(); (self.slots.len() * 4).max(8)];
        self.used = 0;
        for slot in std::mem::replace(&mut self.slots, larger) {
            if slot.position > 0 {
                self.insert(slot);
            }
        }
    }

    fn insert(&mut self, slot: Slot) {
        let mask = self.slots.len() - 1;
        let mut index = slot.hash as usize & mask;
        while self.slots[index].position != 0 {
            index = (index + 1) & mask;
        }
        self.slots[index] = slot;
        self.used += 1;
    }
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
        let keys = builder.finish().unwrap();
        assert_eq!((keys.len(), keys.weight_total()), (10_000, 60_000));
        for index in 0..keys.len() {
            let line = keys.line(index);
            assert_eq!((line as usize, keys.weight(index)), (index + 1, 6));
            assert_eq!(keys.key(index), format!("user-{}", line % 10_000).as_bytes());
        }
    }
}
