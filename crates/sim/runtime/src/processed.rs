//! Tracks which records each group has processed, for display only.
//!
//! Kafka does not track this. It only stores committed offsets, in `__consumer_offsets`.

use std::rc::Rc;

use protocol::ids::{Name, TopicPartition};

use crate::partition_map::PartitionMap;

/// Half-open offset ranges.
type Ranges = Vec<(u64, u64)>;

/// Ranges of offsets by group and partition.
#[derive(Clone, Debug, Default)]
pub struct Processed {
    /// Sorted by name.
    groups: Rc<Vec<(Name, PartitionMap<Ranges>)>>,
}

impl Processed {
    fn place(&self, group: &Name) -> Result<usize, usize> {
        self.groups.binary_search_by(|(name, _)| name.cmp(group))
    }

    /// Marks `first..end` as processed.
    pub fn mark(&mut self, group: &Name, partition: &TopicPartition, first: u64, end: u64) {
        if first >= end {
            return;
        }
        let (place, groups) = (self.place(group), Rc::make_mut(&mut self.groups));
        let place = place.unwrap_or_else(|place| {
            groups.insert(place, (Rc::clone(group), PartitionMap::default()));
            place
        });
        let ranges = groups[place].1.or_insert_with(partition, Vec::new);
        if let Some((_, until)) = ranges.last_mut().filter(|(_, until)| *until == first) {
            *until = end;
            return;
        }
        let at = ranges.partition_point(|(_, until)| *until < first);
        let touched = ranges[at..].iter().take_while(|(from, _)| *from <= end).count();
        let touching = &ranges[at..at + touched];
        let from = touching.first().map_or(first, |(from, _)| (*from).min(first));
        let until = touching.last().map_or(end, |(_, until)| (*until).max(end));
        ranges.splice(at..at + touched, [(from, until)]);
    }

    /// The heap bytes that it does not share with an earlier clone.
    pub fn bytes_beyond(&self, earlier: Option<&Processed>) -> u64 {
        let is_shared = earlier.is_some_and(|earlier| Rc::ptr_eq(&earlier.groups, &self.groups));
        let bytes =
            |map: &PartitionMap<Ranges>| map.own_bytes() + (size_of_val(map) + 32 * map.values().count()) as u64;
        if is_shared { 0 } else { self.groups.iter().map(|(_, map)| bytes(map)).sum() }
    }

    /// The parts of `first..end` that the group has already processed.
    pub fn overlap(&self, group: &Name, partition: &TopicPartition, first: u64, end: u64) -> Vec<(u64, u64)> {
        let ranges = self.place(group).ok().and_then(|place| self.groups[place].1.get(partition));
        let cut = |(from, until): &(u64, u64)| ((*from).max(first), (*until).min(end));
        ranges.into_iter().flatten().map(cut).filter(|(from, until)| from < until).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ranges_grow_together() {
        let (group, partition) = (Name::from("g"), TopicPartition { topic: "t".into(), partition: 0 });
        let mut processed = Processed::default();
        for (first, end) in [(0, 3), (10, 12), (5, 6), (3, 5), (6, 6)] {
            processed.mark(&group, &partition, first, end);
        }
        assert_eq!(processed.overlap(&group, &partition, 0, 100), [(0, 6), (10, 12)]);
        assert_eq!(processed.overlap(&group, &partition, 4, 11), [(4, 6), (10, 11)]);
        processed.mark(&group, &partition, 2, 20);
        assert_eq!(processed.overlap(&group, &partition, 0, 100), [(0, 20)]);
        assert_eq!(processed.overlap(&"other".into(), &partition, 0, 100), []);
    }
}
