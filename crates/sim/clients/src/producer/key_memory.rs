//! The partition that each key went to last, so that its hash is explained once and a move is noticed.
//!
//! No Kafka client keeps this; it is for events only.

use std::cell::Cell;
use std::rc::Rc;

use partitioner::{Client, Explanation};
use protocol::ids::Name;
use protocol::limits::KEYS_REMEMBERED_MAX;

use crate::named::compare;

/// Buckets of the hash table. Nothing iterates over them, so their order affects no run.
const BUCKETS: usize = KEYS_REMEMBERED_MAX;
/// The size of a hash explanation, without copies of the key.
const EXPLANATION_BYTES: usize = 512;

/// The first [`KEYS_REMEMBERED_MAX`] keys of a producer.
#[derive(Clone, Debug, Default)]
pub struct KeyMemories {
    memories: Vec<KeyMemory>,
    /// The index of the newest entry in each bucket.
    buckets: Vec<Option<u16>>,
    /// The index after the last hit. A workload repeats its keys in order, so this entry is tried first.
    expected: Cell<u16>,
}

#[derive(Clone, Debug)]
struct KeyMemory {
    topic: Name,
    key: Rc<[u8]>,
    partition: u32,
    partitions: u32,
    client: &'static str,
    explanation: Rc<Explanation>,
    /// The index of the next entry in the same bucket.
    next: Option<u16>,
}

/// The partition that a key hashes to.
pub(super) struct Hashed {
    pub partition: u32,
    pub explanation: Rc<Explanation>,
    /// The key's previous partition, if it was different.
    pub moved_from: Option<u32>,
}

impl KeyMemories {
    /// Hashes a key with the client's partitioner. Returns `None` if the key does not determine the partition.
    pub(super) fn hash(
        self: &mut Rc<Self>,
        rules: &Client,
        topic: &Name,
        key: Option<&Rc<[u8]>>,
        partitions: u32,
    ) -> Option<Hashed> {
        let place = key.and_then(|key| self.find(topic, key));
        let known = place.map(|place| &self.memories[place]);
        let is_current = |known: &&KeyMemory| {
            known.partitions == partitions && (std::ptr::eq(known.client, rules.id) || known.client == rules.id)
        };
        if let Some(KeyMemory { partition, explanation, .. }) = known.filter(is_current) {
            return Some(Hashed { partition: *partition, explanation: Rc::clone(explanation), moved_from: None });
        }
        let bytes = key.map(|key| &**key);
        let partition = rules.partition(bytes, partitions)?;
        let explanation = Rc::new(rules.explain(bytes, partitions));
        let moved_from = known.map(|known| known.partition).filter(|before| *before != partition);
        if let Some(key) = key.filter(|_| place.is_some() || self.memories.len() < KEYS_REMEMBERED_MAX) {
            let (topic, key, explanation) = (Rc::clone(topic), Rc::clone(key), Rc::clone(&explanation));
            let memory = KeyMemory { topic, key, partition, partitions, client: rules.id, explanation, next: None };
            Rc::make_mut(self).store(place, memory);
        }
        Some(Hashed { partition, explanation, moved_from })
    }

    fn find(&self, topic: &Name, key: &Rc<[u8]>) -> Option<usize> {
        let is_expected = |memory: &KeyMemory| Rc::ptr_eq(&memory.key, key) && Rc::ptr_eq(&memory.topic, topic);
        let mut place = usize::from(self.expected.get());
        if !self.memories.get(place).is_some_and(is_expected) {
            let first = (*self.buckets.get(bucket(key))?).map(usize::from);
            let mut chain = std::iter::successors(first, |place| self.memories[*place].next.map(usize::from));
            place = chain.find(|place| {
                let memory = &self.memories[*place];
                memory.key == *key && compare(&memory.topic, topic).is_eq()
            })?;
        }
        self.expected.set(place as u16 + 1);
        Some(place)
    }

    fn store(&mut self, place: Option<usize>, memory: KeyMemory) {
        if let Some(place) = place {
            self.memories[place] = KeyMemory { next: self.memories[place].next, ..memory };
            return;
        }
        self.buckets.resize(BUCKETS, None);
        let next = self.buckets[bucket(&memory.key)].replace(self.memories.len() as u16);
        self.memories.push(KeyMemory { next, ..memory });
    }

    /// The heap bytes of a clone, and of the explanations that an earlier one lacks.
    pub(super) fn bytes_beyond(&self, earlier: Option<&KeyMemories>) -> u64 {
        let new = self.memories.iter().skip(earlier.map_or(0, |earlier| earlier.memories.len()));
        let explanations: usize = new.map(|memory| EXPLANATION_BYTES + 2 * memory.key.len()).sum();
        (size_of_val(&self.memories[..]) + size_of_val(&self.buckets[..]) + explanations) as u64
    }
}

/// FNV-1a of the end of a key, where the keys of a workload differ.
fn bucket(key: &[u8]) -> usize {
    let hash = key
        .iter()
        .rev()
        .take(32)
        .fold(0x811c_9dc5_u32, |hash, byte| (hash ^ u32::from(*byte)).wrapping_mul(0x0100_0193));
    (hash ^ hash >> 16) as usize % BUCKETS
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_is_found_in_any_order_and_only_for_its_topic() {
        let (java, topic, other) = (partitioner::client("java").unwrap(), Name::from("t"), Name::from("u"));
        let keys: Vec<Rc<[u8]>> = (0..40).map(|number| format!("user-{number}").as_bytes().into()).collect();
        let mut memories = Rc::<KeyMemories>::default();
        let mut explain = |topic, key: &Rc<[u8]>| memories.hash(java, topic, Some(key), 6).unwrap().explanation;
        let first: Vec<_> = keys.iter().map(|key| explain(&topic, key)).collect();
        for place in (0..40).chain(0..40).chain((0..40).rev()) {
            assert!(Rc::ptr_eq(&explain(&topic, &keys[place]), &first[place]), "key {place}");
        }
        assert!(!Rc::ptr_eq(&explain(&other, &keys[1]), &first[1]));
        assert!(Rc::ptr_eq(&explain(&topic, &keys[7].to_vec().into()), &first[7]));
    }
}
