//! The state of a client's group coordinator lookup.
//!
//! The client chooses the backoff and fails its own requests when the coordinator is lost.

use protocol::error::KafkaError;
use protocol::time::Time;

use crate::backoff::Backoff;

#[derive(Clone, Debug, Default)]
pub(crate) struct Coordinator {
    pub broker: Option<u32>,
    /// The number of failed lookups.
    pub failures: u32,
    /// The FindCoordinator request in flight: its id, broker and deadline.
    requested: Option<(u64, u32, Time)>,
    /// When it was found.
    found: Time,
    not_before: Time,
}

impl Coordinator {
    /// When the backoff ends or the request times out.
    pub fn due(&self) -> Option<Time> {
        match (self.broker, self.requested) {
            (None, Some((.., deadline))) => Some(deadline),
            (None, None) => Some(self.not_before),
            _ => None,
        }
    }

    /// The broker whose response is overdue.
    pub fn late(&self, now: Time) -> Option<u32> {
        self.requested.filter(|(.., deadline)| *deadline <= now).map(|(_, broker, _)| broker)
    }

    /// Whether FindCoordinator may be sent now.
    pub fn may_request(&self, now: Time) -> bool {
        self.requested.is_none() && self.not_before <= now
    }

    /// Records a FindCoordinator request.
    pub fn requested(&mut self, request: u64, broker: u32, deadline: Time) {
        self.requested = Some((request, broker, deadline));
    }

    /// Completes the request and returns its broker, unless the response is stale.
    pub fn responded(&mut self, request: u64) -> Option<u32> {
        self.requested.take_if(|requested| requested.0 == request).map(|(_, broker, _)| broker)
    }

    pub fn found(&mut self, broker: u32, now: Time) {
        (self.broker, self.found) = (Some(broker), now);
    }

    /// Backs off after a failed lookup or an unreachable coordinator.
    pub fn failed(&mut self, not_before: Time) {
        self.failures += 1;
        self.not_before = not_before;
    }

    /// Forgets a coordinator that has moved or is unreachable. If it was only just found, the next lookup waits for the
    /// backoff, because brokers would return it again.
    pub fn forget(&mut self, backoff: Backoff) -> Option<u32> {
        let broker = self.broker.take()?;
        self.not_before = self.not_before.max(self.found + backoff.first());
        Some(broker)
    }

    /// Handles a disconnect.
    pub fn disconnected(&mut self, broker: u32, backoff: Backoff) {
        self.requested.take_if(|requested| requested.1 == broker);
        if self.broker == Some(broker) {
            self.forget(backoff);
        }
    }
}

/// Whether a FindCoordinator error is not retriable.
pub(super) fn is_fatal(error: &KafkaError) -> bool {
    matches!(error.error.as_str(), "GROUP_AUTHORIZATION_FAILED" | "INVALID_GROUP_ID")
}
