//! The fetcher: gets records from brokers, resets offsets and detects log truncation.
//!
//! Follows `Fetcher` and `OffsetFetcher` of Kafka 4.3.1.
//! Simplified: consumers do not use fetch sessions. One long-running fetch represents a series of empty fetches, which
//! are not shown.

pub(super) mod collector;
mod fetching;
mod first_reads;
mod offsets;
#[cfg(test)]
mod tests;
mod truncation;

use std::collections::{BTreeSet, VecDeque};
use std::rc::Rc;

use litemap::LiteMap;
use protocol::snapshot::ReadRecord;
use protocol::time::Time;

use self::fetching::Fetching;
use self::first_reads::FirstReads;
use self::offsets::Listing;
use super::plan::ConsumerPlan;
use crate::connections::REQUEST_TIMEOUT;

/// The Fetch and ListOffsets requests in flight, and what was read so far.
#[derive(Clone, Debug)]
pub(crate) struct Fetcher {
    plan: Rc<ConsumerPlan>,
    /// The fetch in flight to each broker.
    fetching: LiteMap<u32, Fetching>,
    /// ListOffsets requests in flight.
    listing: LiteMap<u64, Listing>,
    /// Brokers that do not respond at present, because they are paused or cut off.
    silent: BTreeSet<u32>,
    pub read_count: u64,
    /// Records of aborted transactions that were fetched and dropped.
    pub skipped_count: u64,
    /// Records that the group had processed before.
    pub repeated_count: u64,
    /// From brokers in the consumer's rack, and from others.
    pub read_bytes: (u64, u64),
    pub recent: VecDeque<ReadRecord>,
    pub first_reads: FirstReads,
}

impl Fetcher {
    pub fn new(plan: &Rc<ConsumerPlan>) -> Fetcher {
        Fetcher {
            plan: Rc::clone(plan),
            fetching: LiteMap::default(),
            listing: LiteMap::new(),
            silent: BTreeSet::new(),
            read_count: 0,
            skipped_count: 0,
            repeated_count: 0,
            read_bytes: (0, 0),
            recent: VecDeque::new(),
            first_reads: FirstReads::default(),
        }
    }

    /// The broker and the deadline of each request that can time out.
    pub fn deadlines(&self) -> impl Iterator<Item = (u32, Time)> {
        let fetches = self.fetching.iter().filter_map(|(broker, fetching)| Some((*broker, fetching.deadline?)));
        fetches.chain(self.listing.values().map(|listing| (listing.broker, listing.deadline)))
    }

    /// Whether any request can time out, which is rare.
    pub fn has_deadlines(&self) -> bool {
        !self.listing.is_empty() || self.fetching.iter().any(|(_, fetching)| fetching.deadline.is_some())
    }

    /// Completes a fetch and returns its broker, unless the fetch was replaced or canceled.
    pub fn complete_fetch(&mut self, request: u64) -> Option<u32> {
        let (&broker, _) = self.fetching.iter().find(|(_, fetching)| fetching.request == request)?;
        self.fetching.remove(&broker);
        Some(broker)
    }

    /// From now on a fetch to this broker can time out.
    pub fn responses_stopped(&mut self, broker: u32, now: Time) {
        self.silent.insert(broker);
        if let Some(fetching) = self.fetching.get_mut(&broker) {
            fetching.deadline = Some(now + REQUEST_TIMEOUT);
        }
    }

    /// A broker responds again. If it kept its requests, the fetch to it no longer times out.
    pub fn responses_resumed(&mut self, broker: u32, keeps_requests: bool) {
        self.silent.remove(&broker);
        if let Some(fetching) =
            self.fetching.get_mut(&broker).filter(|fetching| keeps_requests && !fetching.may_be_lost)
        {
            fetching.deadline = None;
        }
    }

    /// The link to a broker is cut. Whatever happens next, the fetch to it times out.
    pub fn link_cut(&mut self, broker: u32, now: Time) {
        if let Some(fetching) = self.fetching.get_mut(&broker) {
            fetching.deadline.get_or_insert(now + REQUEST_TIMEOUT);
            fetching.may_be_lost = true;
        }
    }

    /// Cancels the requests to a broker.
    pub fn disconnected(&mut self, broker: u32) {
        self.fetching.remove(&broker);
        self.listing.retain(|_, listing| listing.broker != broker);
    }

    /// Cancels all requests.
    pub fn cancel_requests(&mut self) {
        self.fetching.clear();
        self.listing.clear();
    }
}
