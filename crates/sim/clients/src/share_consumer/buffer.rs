//! The responses that a share consumer has fetched and `poll` has not returned yet.
//!
//! Follows `ShareFetchBuffer` and `ShareFetchCollector` of Kafka 4.3.1. A poll merges all responses for a partition, and
//! its acknowledgements go to the broker of the first, even if that was an empty one from a former leader.

use std::collections::VecDeque;

use protocol::ids::TopicPartition;
use protocol::share::DeliveredRecord;
use protocol::time::Time;

#[derive(Clone, Debug, Default)]
pub(super) struct Buffer {
    records: VecDeque<Buffered>,
    empty_responses: Vec<EmptyResponse>,
}

#[derive(Clone, Debug)]
pub(super) struct Buffered {
    pub broker: u32,
    pub record: DeliveredRecord,
    /// It is the last one fetched from its batch in the log.
    pub ends_batch: bool,
}

/// A response that names a partition, because it is new in the session or was acknowledged, but has no records of it.
#[derive(Clone, Debug)]
struct EmptyResponse {
    broker: u32,
    partition: TopicPartition,
    arrives: Time,
}

impl Buffer {
    pub fn is_empty(&self) -> bool {
        self.records.is_empty()
    }

    pub fn push(&mut self, buffered: Buffered) {
        self.records.push_back(buffered);
    }

    /// Expects an empty response when a fetch's wait ends. The leader does not send it if the fetch would be repeated.
    pub fn expect_empty(&mut self, broker: u32, partition: &TopicPartition, arrives: Time) {
        let is_first = self.empty_responses.iter().all(|empty| empty.partition != *partition)
            && self.records.iter().all(|buffered| buffered.record.partition != *partition);
        if is_first {
            self.empty_responses.push(EmptyResponse { broker, partition: partition.clone(), arrives });
        }
    }

    /// A fetch has ended, so the responses that were still expected of it do not come.
    pub fn fetch_ended(&mut self, broker: u32, now: Time) {
        self.empty_responses.retain(|empty| empty.broker != broker || empty.arrives <= now);
    }

    /// Takes `records_max` records and the remainder of the last batch. Those of a partition are sorted by offset, and
    /// the later of two deliveries counts.
    pub fn take(&mut self, records_max: usize, now: Time) -> Vec<Buffered> {
        let mut beyond = records_max..self.records.len();
        let count = beyond.find(|place| self.records[place - 1].ends_batch).unwrap_or(self.records.len());
        let mut taken: Vec<Buffered> = Vec::with_capacity(count);
        for mut next in self.records.drain(..count) {
            let DeliveredRecord { partition, offset, .. } = &next.record;
            let same = || taken.iter().enumerate().rev().filter(|(_, other)| other.record.partition == *partition);
            let empty = || self.empty_responses.iter().find(|it| it.partition == *partition && it.arrives <= now);
            let first_broker = same().next().map(|(_, other)| other.broker).or_else(|| empty().map(|it| it.broker));
            next.broker = first_broker.unwrap_or(next.broker);
            match same().take_while(|(_, other)| other.record.offset >= *offset).last() {
                Some((place, other)) if other.record.offset == *offset => taken[place] = next,
                Some((place, _)) => taken.insert(place, next),
                None => taken.push(next),
            }
        }
        self.empty_responses.retain(|empty| empty.arrives > now);
        taken
    }
}
