//! A map keyed by partition and stored as sorted lists, so its size does not depend on the partition numbers.

use std::cell::Cell;
use std::rc::Rc;

use protocol::heap;
use protocol::ids::{Name, TopicPartition};

/// Up to this many topics are searched linearly.
const TOPICS_FEW: usize = 8;
/// Handling a record takes dozens of lookups, so the map remembers where it found this many partitions.
const HINTS: usize = 64;
/// How far from its estimated index a partition is looked for first.
const NEAR: usize = 4;

/// A map from partitions to values, in the order of topic and number.
#[derive(Clone, Debug)]
pub struct PartitionMap<T> {
    topics: Vec<(Name, Vec<(u32, T)>)>,
    /// The index of the topic that was found last.
    topic_hint: Cell<u16>,
    /// The index at which each partition was last found, by its number modulo [`HINTS`]. Each is checked before use.
    hints: [Cell<u16>; HINTS],
}

impl<T> Default for PartitionMap<T> {
    fn default() -> PartitionMap<T> {
        PartitionMap { topics: Vec::new(), topic_hint: Cell::new(0), hints: [const { Cell::new(0) }; HINTS] }
    }
}

impl<T> PartitionMap<T> {
    /// The index of a partition's topic, and its own index in that topic's list.
    fn find(&self, partition: &TopicPartition) -> Option<(usize, usize)> {
        self.hinted(partition).or_else(|| self.search(partition))
    }

    #[inline(always)]
    fn hinted(&self, partition: &TopicPartition) -> Option<(usize, usize)> {
        let topic = usize::from(self.topic_hint.get());
        let place = usize::from(self.hints[partition.partition as usize % HINTS].get());
        let (name, list) = self.topics.get(topic)?;
        (Rc::ptr_eq(name, &partition.topic) && list.get(place)?.0 == partition.partition).then_some((topic, place))
    }

    #[inline(never)]
    fn search(&self, partition: &TopicPartition) -> Option<(usize, usize)> {
        let topic = if self.topics.len() <= TOPICS_FEW {
            self.topics.iter().position(|(name, _)| is_same(name, &partition.topic))?
        } else {
            self.topics.binary_search_by(|(name, _)| name.cmp(&partition.topic)).ok()?
        };
        let (list, hint) = (&self.topics[topic].1, &self.hints[partition.partition as usize % HINTS]);
        let mut place = usize::from(hint.get());
        if list.get(place).is_none_or(|(number, _)| *number != partition.partition) {
            place = interpolated(list, partition.partition)?;
        }
        self.topic_hint.set(topic as u16);
        hint.set(place as u16);
        Some((topic, place))
    }

    pub fn get(&self, partition: &TopicPartition) -> Option<&T> {
        let Some((topic, place)) = self.hinted(partition) else { return self.get_searched(partition) };
        Some(&self.topics[topic].1[place].1)
    }

    /// Kept separate from [`PartitionMap::get`], so that a lookup with a good hint needs no stack frame.
    #[cold]
    #[inline(never)]
    fn get_searched(&self, partition: &TopicPartition) -> Option<&T> {
        let (topic, place) = self.search(partition)?;
        Some(&self.topics[topic].1[place].1)
    }

    pub fn get_mut(&mut self, partition: &TopicPartition) -> Option<&mut T> {
        let Some((topic, place)) = self.hinted(partition) else { return self.get_mut_searched(partition) };
        Some(&mut self.topics[topic].1[place].1)
    }

    #[cold]
    #[inline(never)]
    fn get_mut_searched(&mut self, partition: &TopicPartition) -> Option<&mut T> {
        let (topic, place) = self.search(partition)?;
        Some(&mut self.topics[topic].1[place].1)
    }

    /// The same partition with this map's own copy of the topic name, which later lookups compare by address.
    pub fn interned(&self, partition: &TopicPartition) -> TopicPartition {
        let topic = self.find(partition).map_or(&partition.topic, |(topic, _)| &self.topics[topic].0);
        TopicPartition { topic: Rc::clone(topic), partition: partition.partition }
    }

    pub fn insert(&mut self, partition: &TopicPartition, value: T) {
        let topic = self.topics.binary_search_by(|(name, _)| name.cmp(&partition.topic)).unwrap_or_else(|topic| {
            self.topics.insert(topic, (Rc::clone(&partition.topic), Vec::new()));
            topic
        });
        let list = &mut self.topics[topic].1;
        match list.binary_search_by_key(&partition.partition, |(other, _)| *other) {
            Ok(place) => list[place].1 = value,
            Err(place) => list.insert(place, (partition.partition, value)),
        }
    }

    /// The value for a partition, inserted with `make` if it is missing.
    pub fn or_insert_with(&mut self, partition: &TopicPartition, make: impl FnOnce() -> T) -> &mut T {
        if self.get(partition).is_none() {
            self.insert(partition, make());
        }
        self.get_mut(partition).expect("it was just inserted")
    }

    pub fn remove(&mut self, partition: &TopicPartition) -> Option<T> {
        let (topic, place) = self.find(partition)?;
        let (_, value) = self.topics[topic].1.remove(place);
        if self.topics[topic].1.is_empty() {
            self.topics.remove(topic);
        }
        Some(value)
    }

    pub fn iter(&self) -> impl Iterator<Item = (&Name, u32, &T)> {
        self.topics.iter().flat_map(|(topic, list)| list.iter().map(move |(number, value)| (topic, *number, value)))
    }

    pub fn keys(&self) -> Vec<TopicPartition> {
        let key = |(topic, partition, _): (&Name, u32, &T)| TopicPartition { topic: Rc::clone(topic), partition };
        self.iter().map(key).collect()
    }

    pub fn values(&self) -> impl Iterator<Item = &T> {
        self.iter().map(|(.., value)| value)
    }

    pub fn values_mut(&mut self) -> impl Iterator<Item = &mut T> {
        self.topics.iter_mut().flat_map(|(_, list)| list).map(|(_, value)| value)
    }

    pub fn len(&self) -> usize {
        self.topics.iter().map(|(_, list)| list.len()).sum()
    }

    pub fn is_empty(&self) -> bool {
        self.topics.is_empty()
    }

    /// The heap bytes of a copy, without what the values point to.
    pub fn own_bytes(&self) -> u64 {
        let lists: u64 = self.topics.iter().map(|(_, list)| heap::list::<(u32, T)>(list.len())).sum();
        heap::block(size_of_val(&self.topics[..])) + lists
    }
}

/// The index of a partition. A broker's partitions are usually spread evenly, so a guess saves most cache misses.
fn interpolated<T>(list: &[(u32, T)], number: u32) -> Option<usize> {
    let last = list.last().map(|(last, _)| *last).filter(|last| number <= *last)?;
    let guess = (u64::from(number) * list.len() as u64 / (u64::from(last) + 1)) as usize;
    let mut near = guess.saturating_sub(NEAR)..list.len().min(guess + NEAR + 1);
    near.find(|place| list[*place].0 == number).or_else(|| list.binary_search_by_key(&number, |(it, _)| *it).ok())
}

/// A binary search in sorted partitions.
#[inline(never)]
pub fn search_partition(sorted: &[TopicPartition], partition: &TopicPartition) -> Result<usize, usize> {
    sorted.binary_search(partition)
}

/// Topic names are short and mostly shared, so this is faster than a call of `memcmp`.
#[inline(always)]
fn is_same(one: &Name, other: &Name) -> bool {
    Rc::ptr_eq(one, other) || (one.len() == other.len() && one.bytes().zip(other.bytes()).all(|(a, b)| a == b))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn partition(topic: &str, partition: u32) -> TopicPartition {
        TopicPartition { topic: topic.into(), partition }
    }

    #[test]
    fn partitions_are_listed_by_topic_and_number() {
        let mut map = PartitionMap::default();
        for (topic, number) in [("b", 2), ("a", 7), ("b", 0)] {
            map.insert(&partition(topic, number), number * 10);
        }
        assert_eq!(map.keys(), [partition("a", 7), partition("b", 0), partition("b", 2)]);
        assert_eq!(map.get(&partition("b", 2)), Some(&20));
        assert_eq!((map.get(&partition("b", 1)), map.get(&partition("c", 0))), (None, None));
        assert_eq!(map.remove(&partition("a", 7)), Some(70));
        assert_eq!((map.remove(&partition("a", 7)), map.values().count()), (None, 2));
    }

    #[test]
    fn a_partition_is_found_after_others_have_moved_it_or_taken_its_hint() {
        let (mut map, topic) = (PartitionMap::default(), Name::from("t"));
        let key = |partition| TopicPartition { topic: Rc::clone(&topic), partition };
        for number in (0..200).rev() {
            map.insert(&key(number), number);
            assert!((0..200).all(|other| map.get(&key(other)) == (other >= number).then_some(&other)));
        }
    }
}
