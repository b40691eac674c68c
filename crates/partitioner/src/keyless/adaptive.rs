//! Weight tables for adaptive partitioning, which favors partitions with short queues.
//!
//! The caller owns the queues and decides when to rebuild a table.

use alloc::vec::Vec;

use super::View;

/// Cumulative weights over partitions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct LoadTable {
    partitions: Vec<u32>,
    cumulated: Vec<u64>,
}

impl LoadTable {
    /// `BuiltInPartitioner.updatePartitionLoadStats` of Kafka 3.3 and later. A partition's weight is the longest queue
    /// size plus one, minus its own queue size. Returns `None` if the topic has fewer than two partitions, a partition
    /// has no queue yet, no partition is eligible, or all are eligible and have equal queue sizes.
    pub(super) fn java(view: &View) -> Option<Self> {
        let sizes = queue_of_every_partition(view)?;
        let partitions = eligible(view, sizes);
        let longest = partitions.iter().map(|partition| size(sizes, *partition)).max()?;
        let equal = partitions.iter().all(|partition| size(sizes, *partition) == longest);
        if sizes.len() < 2 || equal && partitions.len() == sizes.len() {
            return None;
        }
        Some(Self::cumulate(partitions, |partition| longest + 1 - size(sizes, partition)))
    }

    /// franz-go weighs a partition by 1 / (records waiting + 1).
    ///
    /// Simplified: franz-go's adaptive partitioner is computed in fixed point with 32 fractional bits. The real library
    /// uses floating point.
    pub(super) fn franz_go(view: &View) -> Option<Self> {
        let sizes = queue_of_every_partition(view)?;
        let partitions = eligible(view, sizes);
        if partitions.is_empty() {
            return None;
        }
        Some(Self::cumulate(partitions, |partition| (1 << 32) / (size(sizes, partition) + 1)))
    }

    /// The first partition whose cumulative weight is above `random` modulo the total.
    pub(super) fn draw(&self, random: u32) -> u32 {
        self.at(u64::from(random) % self.total())
    }

    /// The partition at the fraction `random` / 2^31 of the total, walked from the last partition to the first.
    pub(super) fn draw_from_the_last(&self, random: u32) -> u32 {
        let share = (u128::from(self.total()) * u128::from(random)) >> 31;
        self.at(self.total() - 1 - share as u64)
    }

    pub(super) fn partitions(&self) -> &[u32] {
        &self.partitions
    }

    pub(super) fn cumulated(&self) -> &[u64] {
        &self.cumulated
    }

    fn at(&self, weight: u64) -> u32 {
        let index = self.cumulated.partition_point(|end| *end <= weight);
        self.partitions[index.min(self.partitions.len() - 1)]
    }

    fn total(&self) -> u64 {
        *self.cumulated.last().expect("a table has at least one partition")
    }

    fn cumulate(partitions: Vec<u32>, weight: impl Fn(u32) -> u64) -> Self {
        let mut sum = 0;
        let cumulated = partitions
            .iter()
            .map(|partition| {
                sum += weight(*partition);
                sum
            })
            .collect();
        Self { partitions, cumulated }
    }
}

fn queue_of_every_partition<'a>(view: &View<'a>) -> Option<&'a [u32]> {
    view.queue_sizes.filter(|sizes| sizes.len() >= view.partitions as usize)
}

fn eligible(view: &View, sizes: &[u32]) -> Vec<u32> {
    let present = |partition: &u32| sizes.get(*partition as usize).is_some_and(|size| *size != View::LEFT_OUT);
    view.available.iter().copied().filter(present).collect()
}

fn size(sizes: &[u32], partition: u32) -> u64 {
    u64::from(sizes[partition as usize])
}
