//! Metadata requests: the refreshes, and the probes that reconnect to a broker.

use std::collections::BTreeMap;

use protocol::event::{Api, RefreshReason};
use protocol::message::Payload;
use protocol::time::{Duration, Time};
use runtime::outbox::Outbox;

use super::network::Network;
use super::settings::Settings;
use super::topics::Topics;
use crate::producer::plan::ProducerPlan;

/// Schedules Metadata requests.
#[derive(Clone, Debug, Default)]
pub(super) struct Query {
    requested: Option<PendingRequest>,
    wanted: Option<RefreshReason>,
    tries: u32,
    not_before: Time,
    pub refreshed: Option<Time>,
    pub due_by_age: Option<Time>,
    age_at_start: Duration,
    /// The reconnection probes in flight, by request id: the broker and the deadline.
    probes: BTreeMap<u64, (u32, Time)>,
    interval: Option<Duration>,
    first_backoff: Duration,
    longest_backoff: Duration,
}

#[derive(Clone, Copy, Debug)]
struct PendingRequest {
    request: u64,
    broker: u32,
    reason: RefreshReason,
    deadline: Time,
}

impl Query {
    pub fn new(plan: &ProducerPlan, settings: &Settings) -> Query {
        Query {
            age_at_start: plan.metadata_age,
            interval: settings.refresh_interval,
            first_backoff: settings.refresh_fast,
            longest_backoff: plan.settings.retry_backoff().longest(),
            ..Query::default()
        }
    }

    /// Requests a refresh as soon as the backoff allows.
    pub fn want(&mut self, reason: RefreshReason) {
        self.wanted.get_or_insert(reason);
    }

    /// When the next request is due.
    pub fn due(&self) -> Option<(Time, RefreshReason)> {
        if self.requested.is_some() {
            return None;
        }
        let by_age = self.due_by_age.map(|at| (at, RefreshReason::Age));
        self.wanted.map(|reason| (self.not_before, reason)).or(by_age)
    }

    /// The broker and deadline of each request in flight.
    pub fn request_deadlines(&self) -> impl Iterator<Item = (u32, Time)> {
        let refresh = self.requested.map(|requested| (requested.broker, requested.deadline));
        self.probes.values().copied().chain(refresh)
    }

    /// Drops the requests in flight to a disconnected broker, and requests a refresh.
    pub fn lost(&mut self, broker: u32) {
        if let Some(requested) = self.requested.take_if(|requested| requested.broker == broker) {
            self.want(requested.reason);
        }
        self.want(RefreshReason::Error);
        self.probes.retain(|_, (other, _)| *other != broker);
    }

    /// Probes disconnected brokers, and sends a Metadata request if one is due.
    pub fn refresh(&mut self, topics: &Topics, network: &mut Network, outbox: &mut Outbox) {
        let now = outbox.now();
        for broker in network.brokers.to_probe(now) {
            let request = send_metadata(broker, topics, network, outbox);
            network.brokers.probed(broker, request);
            self.probes.insert(request, (broker, network.deadline(now)));
        }
        if topics.is_empty() {
            return;
        }
        let Some((_, reason)) = self.due().filter(|(at, _)| *at <= now) else { return };
        let Some(broker) = network.brokers.choose() else { return };
        let request = send_metadata(broker, topics, network, outbox);
        let deadline = network.deadline(now);
        self.requested = Some(PendingRequest { request, broker, reason, deadline });
        self.wanted = None;
        // The backoff doubles while the metadata stays incomplete, and resets after an idle second.
        if now >= self.not_before + Duration::from_secs(1) {
            self.tries = 0;
        }
        let pause = self.first_backoff.0 << self.tries.min(10);
        self.not_before = now + Duration(pause.min(self.longest_backoff.0));
        self.tries += 1;
    }

    /// Completes a request and returns its reason, or `None` if the response is stale.
    pub fn responded(&mut self, request: u64, network: &mut Network, now: Time) -> Option<RefreshReason> {
        let (broker, reason) = match self.requested.take_if(|requested| requested.request == request) {
            Some(requested) => (requested.broker, requested.reason),
            None => self.probes.remove(&request).map(|(broker, _)| (broker, RefreshReason::Error))?,
        };
        network.brokers.responded(broker);
        self.refreshed = Some(now);
        let age = std::mem::take(&mut self.age_at_start);
        self.due_by_age = self.interval.map(|interval| now + Duration(interval.0.saturating_sub(age.0)));
        Some(reason)
    }
}

fn send_metadata(broker: u32, topics: &Topics, network: &mut Network, outbox: &mut Outbox) -> u64 {
    let creates = topics.iter().map(|(name, _)| name).cloned().collect();
    network.request(Api::Metadata, broker, None, Payload::Metadata { creates, sender: network.target() }, outbox)
}
