//! The Produce requests that await a response (`InFlightRequests` and `Sender.inFlightBatches`).

use litemap::LiteMap;
use protocol::event::BatchView;
use protocol::heap;
use protocol::time::{Duration, Time};

use super::accumulator::{Batch, Key};
use crate::alarm::Earliest;

/// A batch in a request, with its partition and its contents when it was sent.
pub type SentBatch = (Key, Batch, BatchView);

/// A Produce request in flight.
#[derive(Clone, Debug)]
pub struct InFlight {
    pub broker: u32,
    pub batches: Vec<SentBatch>,
    /// When the oldest of them was created.
    pub oldest: Time,
    pub sent: Time,
    pub deadline: Time,
}

#[derive(Clone, Debug, Default)]
pub struct InFlightRequests {
    by_id: LiteMap<u64, InFlight>,
}

impl InFlightRequests {
    pub fn insert(&mut self, id: u64, request: InFlight) {
        self.by_id.insert(id, request);
    }

    pub fn remove(&mut self, id: u64) -> Option<InFlight> {
        self.by_id.remove(&id)
    }

    pub fn contains(&self, id: u64) -> bool {
        self.by_id.contains_key(&id)
    }

    pub fn count(&self) -> usize {
        self.by_id.len()
    }

    /// The requests, oldest first.
    pub fn values(&self) -> impl Iterator<Item = &InFlight> {
        self.by_id.values()
    }

    /// The ids of the requests to a broker, oldest first.
    pub fn sent_to(&self, broker: u32) -> impl Iterator<Item = u64> {
        self.by_id.iter().filter(move |(_, request)| request.broker == broker).map(|(id, _)| *id)
    }

    pub fn batches(&self) -> impl Iterator<Item = &SentBatch> {
        self.by_id.values().flat_map(|request| &request.batches)
    }

    pub fn batches_mut(&mut self) -> impl Iterator<Item = &mut SentBatch> {
        self.by_id.iter_mut().flat_map(|(_, request)| &mut request.batches)
    }

    /// Removes every request and returns the batches.
    pub fn take_batches(&mut self) -> impl Iterator<Item = Batch> {
        std::mem::take(&mut self.by_id).into_iter().flat_map(|(_, request)| request.batches).map(|(_, batch, _)| batch)
    }

    /// Takes the records of the batches that are older than `timeout`. Each batch stays in its request, empty, and
    /// keeps its buffer until the request completes (KAFKA-19012).
    pub fn take_expired(&mut self, timeout: Duration, now: Time) -> Vec<(Key, Batch)> {
        let mut expired = Vec::new();
        if self.by_id.iter().all(|(_, request)| request.oldest + timeout > now) {
            return expired;
        }
        let is_late = |sent: &SentBatch| self.expiry(sent, timeout).is_some_and(|expiry| expiry <= now);
        let late: Vec<bool> = self.batches().map(is_late).collect();
        for ((key, batch, _), is_late) in self.batches_mut().zip(late) {
            if is_late {
                let mut failed = batch.clone();
                failed.memory = 0;
                expired.push((key.clone(), failed));
                batch.records = Vec::new();
            }
        }
        expired
    }

    /// When a batch expires, unless it has. A partition's batches are checked in the order in which they were sent, so
    /// a retry waits for the younger batches that have overtaken it.
    fn expiry(&self, sent: &SentBatch, timeout: Duration) -> Option<Time> {
        let (key, batch, _) = sent;
        let ahead = self.batches().take_while(|other| batch.is_in_retry() && !std::ptr::eq(*other, sent));
        let ahead = ahead.filter(|(other, ..)| other == key);
        let youngest = ahead.fold(batch.created, |youngest, (_, other, _)| youngest.max(other.created));
        (!batch.records.is_empty()).then(|| youngest + timeout)
    }

    /// When each request times out, or else `poll_end`, and when each batch becomes older than `timeout`.
    pub(crate) fn add_deadlines(&self, timeout: Duration, poll_end: Option<Time>, next: &mut Earliest) {
        for (_, request) in self.by_id.iter() {
            next.add(poll_end.or(Some(request.deadline)));
            if next.get().is_none_or(|first| request.oldest + timeout < first) {
                request.batches.iter().for_each(|sent| next.add(self.expiry(sent, timeout)));
            }
        }
    }

    /// The estimated heap bytes of a clone.
    pub fn own_bytes(&self) -> u64 {
        let batches: usize =
            self.batches().map(|(_, batch, _)| size_of::<SentBatch>() + 32 + batch.records.len() * 8).sum();
        (self.count() * 64 + batches) as u64 + heap::list::<(u64, InFlight)>(self.count())
    }
}
