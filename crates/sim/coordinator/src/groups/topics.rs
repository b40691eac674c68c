//! Converts a group's topics to the assignors' numbered form, and hashes their metadata to detect changes.

use std::rc::Rc;

use assignor::{TopicPartition as Place, Uuid, server};
use litemap::LiteMap;
use ordering::Order;
use protocol::ids::{Name, TopicPartition};
use protocol::message::{BrokerImage, ClusterImage};

/// Topics by number.
pub(super) struct Topics<'a> {
    pub names: Vec<&'a Name>,
    pub numbers: LiteMap<&'a Name, u32>,
    image: &'a ClusterImage,
}

impl<'a> Topics<'a> {
    /// Ignores duplicates and topics that do not exist.
    pub fn of(names: impl Iterator<Item = &'a Name>, image: &'a ClusterImage) -> Topics<'a> {
        let mut numbers: LiteMap<&Name, u32> = LiteMap::new();
        for name in names {
            if let Some((known, _)) = image.topics.get_key_value(name) {
                numbers.insert(known, 0);
            }
        }
        numbers.iter_mut().map(|(_, value)| value).zip(0..).for_each(|(number, place)| *number = place);
        Topics { names: numbers.keys().copied().collect(), numbers, image }
    }

    /// `ModernGroup.computeMetadataHash`: covers each topic's id, partitions and racks.
    pub fn hash(&self) -> u64 {
        if self.names.is_empty() {
            return 0;
        }
        let rack = |(id, broker): (&u32, &BrokerImage)| Some((*id, Hash::of(broker.rack.as_ref()?)));
        let in_order = self.image.brokers.iter().filter_map(rack);
        let racks: LiteMap<u32, u64> = LiteMap::from_sorted_store_unchecked(in_order.collect());
        let mut hash = Hash::default();
        for name in &self.names {
            let topic = &self.image.topics[*name];
            hash.text(name);
            hash.text(&topic.topic_id);
            hash.number(topic.partitions.len() as u64);
            let by_rack = topic.partitions.iter().filter(|_| !racks.is_empty());
            by_rack.for_each(|partition| {
                // Racks of a partition have no order.
                let known = partition.replicas.iter().filter_map(|id| racks.get(id));
                hash.number(known.fold(0, |sum, rack| sum.wrapping_add(*rack)));
            });
        }
        hash.0
    }

    /// A topic in the assignors' form. For a share group, `assignable` lists the initialized partitions.
    pub fn describe<'b>(&self, name: &'b Name, assignable: Option<&'b [u32]>) -> server::Topic<'b> {
        let topic = &self.image.topics[name];
        server::Topic {
            name,
            id: Uuid::parse(&topic.topic_id).unwrap_or_default(),
            partitions: Some(topic.partitions.len() as u32),
            assignable,
        }
    }

    /// Converts partitions to numbered form, skipping those that do not exist.
    pub fn places(&self, partitions: &[TopicPartition]) -> Vec<Place> {
        let place = |partition: &TopicPartition| {
            let topic = self.numbers.get(&partition.topic)?;
            let count = self.image.topics[&partition.topic].partitions.len() as u32;
            (partition.partition < count).then(|| Place::new(*topic, partition.partition))
        };
        partitions.iter().filter_map(place).collect()
    }

    /// Converts numbered partitions back, keeping the assignor's topic order.
    pub fn in_assignor_order(&self, places: Vec<Place>) -> Rc<[TopicPartition]> {
        let mut met: LiteMap<u32, usize> = LiteMap::new();
        for place in &places {
            let before = met.len();
            met.entry(place.topic).or_insert(before);
        }
        let mut topics: Vec<Vec<Place>> = vec![Vec::new(); met.len()];
        places.into_iter().for_each(|place| topics[met[&place.topic]].push(place));
        topics.into_iter().flat_map(|own| self.partitions(own).to_vec()).collect()
    }

    /// Converts numbered partitions back, sorted.
    pub fn partitions(&self, mut places: Vec<Place>) -> Rc<[TopicPartition]> {
        places.order();
        let name = |place: Place| TopicPartition {
            topic: Rc::clone(self.names[place.topic as usize]),
            partition: place.partition,
        };
        places.into_iter().map(name).collect()
    }
}

/// FNV-1a over bytes, 64 bits.
struct Hash(u64);

impl Default for Hash {
    fn default() -> Hash {
        Hash(0xcbf2_9ce4_8422_2325)
    }
}

impl Hash {
    fn of(text: &str) -> u64 {
        let mut hash = Hash::default();
        hash.text(text);
        hash.0
    }

    fn text(&mut self, text: &str) {
        self.number(text.len() as u64);
        text.bytes().for_each(|byte| self.word(u64::from(byte)));
    }

    fn number(&mut self, number: u64) {
        number.to_le_bytes().into_iter().for_each(|byte| self.word(u64::from(byte)));
    }

    fn word(&mut self, word: u64) {
        self.0 = (self.0 ^ word).wrapping_mul(0x0000_0100_0000_01b3);
    }
}
