//! The queues of a producer by topic and partition. A pass visits only those that have a batch.

use std::collections::VecDeque;
use std::rc::Rc;

use protocol::ids::Name;

use super::accumulator::{Batch, Key};
use super::partition_set::PartitionSet;
use crate::named::Named;

/// The batches of one partition, oldest first. Checkpoints share what does not change.
pub(crate) type Queue = VecDeque<Rc<Batch>>;

/// A partition that has had a batch.
#[derive(Clone, Debug)]
pub struct Slot {
    pub key: Key,
    pub queue: Queue,
}

/// All queues, in the order of topic and partition.
#[derive(Clone, Debug, Default)]
pub struct Queues {
    topics: Named<TopicQueues>,
}

/// The queues of one topic.
#[derive(Clone, Debug, Default)]
pub struct TopicQueues {
    /// By partition; `None` until it has had a batch.
    slots: Vec<Option<Slot>>,
    /// The partitions whose queues are not empty.
    filled: PartitionSet,
}

impl TopicQueues {
    /// One more than the highest partition that has had a batch.
    pub fn span(&self) -> usize {
        self.slots.len()
    }

    /// The partitions that have a batch.
    pub fn filled(&self) -> impl Iterator<Item = &Slot> {
        self.filled_numbers().filter_map(|partition| self.slot(partition))
    }

    /// The numbers of those partitions, for a pass that need not read most of their slots.
    pub fn filled_numbers(&self) -> impl Iterator<Item = u32> {
        self.filled.iter()
    }

    pub fn slot(&self, partition: u32) -> Option<&Slot> {
        self.slots.get(partition as usize)?.as_ref()
    }
}

impl Queues {
    /// The queue of a partition, if it has had a batch.
    pub fn get(&self, key: &Key) -> Option<&Queue> {
        Some(&self.topics.get(&key.0)?.slot(key.1)?.queue)
    }

    /// For modifying batches in place. Use [`Queues::add_to`] to add batches and [`Queues::take_from`] to remove them.
    pub fn get_mut(&mut self, key: &Key) -> Option<&mut Queue> {
        Some(&mut self.topics.get_mut(&key.0)?.slots.get_mut(key.1 as usize)?.as_mut()?.queue)
    }

    /// The queue of a partition that is about to get a batch.
    pub fn add_to(&mut self, key: &Key) -> &mut Queue {
        let (topic, index) = (self.topics.entry(&key.0, TopicQueues::default), key.1 as usize);
        if topic.slots.len() <= index {
            topic.slots.resize(index + 1, None);
        }
        topic.filled.insert(key.1);
        &mut topic.slots[index].get_or_insert_with(|| Slot { key: key.clone(), queue: Queue::new() }).queue
    }

    /// Lets `take` remove batches from the queue of a partition, if it has had one.
    pub fn take_from<T>(&mut self, key: &Key, take: impl FnOnce(&mut Queue) -> T) -> Option<T> {
        let topic = self.topics.get_mut(&key.0)?;
        let queue = &mut topic.slots.get_mut(key.1 as usize)?.as_mut()?.queue;
        let taken = take(queue);
        if queue.is_empty() {
            topic.filled.remove(key.1);
        }
        Some(taken)
    }

    /// The length of each partition's queue, or `None` until every partition has had a batch.
    pub fn sizes(&self, topic: &Name, partitions: u32) -> Option<Vec<u32>> {
        let slots = self.topics.get(topic).map_or(&[][..], |topic| &topic.slots).get(..partitions as usize)?;
        slots.iter().map(|slot| Some(slot.as_ref()?.queue.len() as u32)).collect()
    }

    /// The topics that have had a batch.
    pub fn topics(&self) -> impl Iterator<Item = (&Name, &TopicQueues)> {
        self.topics.iter()
    }

    /// The partitions that have a batch.
    pub fn slots(&self) -> impl Iterator<Item = &Slot> {
        self.topics.values().flat_map(TopicQueues::filled)
    }

    /// Calls `change` with the first batch of each partition.
    pub fn change_firsts(&mut self, mut change: impl FnMut(&Key, &mut Rc<Batch>)) {
        for topic in self.topics.values_mut() {
            for partition in topic.filled.iter() {
                if let Some(Slot { key, queue }) = &mut topic.slots[partition as usize]
                    && let Some(first) = queue.front_mut()
                {
                    change(key, first);
                }
            }
        }
    }

    /// The batches, in the order of their partitions.
    pub fn into_batches(self) -> impl Iterator<Item = Rc<Batch>> {
        self.topics.into_values().flat_map(|topic| topic.slots).flatten().flat_map(|slot| slot.queue)
    }

    /// The heap bytes of a clone, without the queues' contents.
    pub fn own_bytes(&self) -> usize {
        self.topics.values().map(|topic| size_of_val(&topic.slots[..])).sum()
    }
}
