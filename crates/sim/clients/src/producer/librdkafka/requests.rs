//! The Produce requests in flight, indexed by broker and by deadline.
//!
//! librdkafka's limit is so high that there may be thousands, so handling a response must not scan them all.

use std::collections::{BTreeMap, BTreeSet};

use protocol::time::Time;

use super::sending::InFlight;

#[derive(Clone, Debug, Default)]
pub(super) struct Requests {
    list: BTreeMap<u64, InFlight>,
    counts: BTreeMap<u32, u32>,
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

    /// When the next request times out.
    pub fn next_deadline(&self) -> Option<Time> {
        self.deadlines.first().map(|(at, _)| *at)
    }

    /// The requests, oldest first.
    pub fn values(&self) -> impl Iterator<Item = &InFlight> {
        self.list.values()
    }

    /// The requests, so that the caller can remove their messages.
    pub fn messages_mut(&mut self) -> impl Iterator<Item = &mut InFlight> {
        self.list.values_mut()
    }

    /// Removes all requests, oldest first.
    pub fn take(&mut self) -> impl Iterator<Item = InFlight> + use<> {
        std::mem::take(self).list.into_values()
    }

    pub fn len(&self) -> usize {
        self.list.len()
    }

    pub fn is_empty(&self) -> bool {
        self.list.is_empty()
    }
}
