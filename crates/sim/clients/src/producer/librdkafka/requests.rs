//! The Produce requests in flight, indexed by broker and by deadline.
//!
//! librdkafka's limit is so high that there may be thousands, so handling a response must not scan them all.

use std::collections::{BTreeMap, BTreeSet};

use litemap::LiteMap;
use protocol::time::Time;

use super::sending::InFlight;

#[derive(Clone, Debug, Default)]
pub(super) struct Requests {
    list: BTreeMap<u64, InFlight>,
    /// The output queues: for each broker at its in-flight limit, the request that is sent next.
    /// Simplified: librdkafka's `queue.buffering.backpressure.threshold` is always 1, its default.
    pub unsent: Vec<InFlight>,
    counts: LiteMap<u32, u32>,
    deadlines: BTreeSet<(Time, u64)>,
}

impl Requests {
    pub fn insert(&mut self, id: u64, request: InFlight) {
        *self.counts.entry(request.broker).or_default() += 1;
        self.deadlines.insert((request.deadline, id));
        self.list.insert(id, request);
    }

    pub fn remove(&mut self, id: u64) -> Option<InFlight> {
        let request = self.list.remove(&id)?;
        self.deadlines.remove(&(request.deadline, id));
        if let Some(count) = self.counts.get_mut(&request.broker) {
            *count -= 1;
        }
        Some(request)
    }

    pub fn get(&self, id: u64) -> Option<&InFlight> {
        self.list.get(&id)
    }

    /// The number of requests in flight to a broker.
    pub fn at(&self, broker: u32) -> u32 {
        self.counts.get(&broker).copied().unwrap_or(0)
    }

    /// The ids of the requests in flight to a broker, oldest first.
    pub fn ids_at(&self, broker: u32) -> Vec<u64> {
        self.list.iter().filter(|(_, request)| request.broker == broker).map(|(id, _)| *id).collect()
    }

    /// Removes the request from a broker's output queue.
    pub fn take_unsent(&mut self, broker: u32) -> Option<InFlight> {
        let place = self.unsent.iter().position(|request| request.broker == broker)?;
        Some(self.unsent.remove(place))
    }

    /// When the next request times out.
    pub fn next_deadline(&self) -> Option<Time> {
        self.unsent.iter().map(|request| request.deadline).chain(self.deadlines.first().map(|(at, _)| *at)).min()
    }

    /// The requests, oldest first.
    pub fn values(&self) -> impl Iterator<Item = &InFlight> {
        self.list.values().chain(&self.unsent)
    }

    /// Removes the oldest request that has been sent.
    pub fn take_oldest(&mut self) -> Option<InFlight> {
        let id = *self.list.keys().next()?;
        self.remove(id)
    }

    /// Removes all requests, oldest first.
    pub fn take(&mut self) -> impl Iterator<Item = InFlight> + use<> {
        let Requests { list, unsent, .. } = std::mem::take(self);
        list.into_values().chain(unsent)
    }

    pub fn len(&self) -> usize {
        self.list.len() + self.unsent.len()
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }
}
