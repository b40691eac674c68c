//! Finds the coordinators of a transactional producer, and tracks the requests in flight to them.

use std::rc::Rc;

use litemap::LiteMap;
use protocol::event::Api;
use protocol::ids::Name;
use protocol::message::{CoordinatorKind, FindCoordinator, Payload};
use protocol::time::{Duration, Time};
use runtime::outbox::Outbox;

use super::network::Network;

/// The API version of AddPartitionsToTxn and AddOffsetsToTxn that librdkafka uses.
pub(super) const ADD_VERSION: u16 = 0;
/// The backoff before a coordinator is looked up again (`rd_kafka_txn_coord_query`).
pub(super) const LOOK_UP_AGAIN: Duration = Duration::from_millis(500);

/// A request in flight.
#[derive(Clone, Copy, Debug)]
struct PendingRequest {
    what: RequestKind,
    broker: u32,
    deadline: Time,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum RequestKind {
    TransactionCoordinator,
    GroupCoordinator,
    Partitions,
    End,
    AddOffsets,
    CommitOffsets,
}

#[derive(Clone, Debug)]
pub(super) struct Coordinator {
    transactional_id: Name,
    /// The transaction coordinator, or `None` if it has to be looked up.
    pub broker: Option<u32>,
    /// The requests in flight, by id.
    requested: LiteMap<u64, PendingRequest>,
    /// The end of the retry backoff.
    pub not_before: Time,
    /// When to check whether a disconnected coordinator has moved.
    pub check_at: Option<Time>,
}

impl Coordinator {
    pub fn new(transactional_id: Name) -> Coordinator {
        Coordinator {
            transactional_id,
            broker: None,
            requested: LiteMap::new(),
            not_before: Time::ZERO,
            check_at: None,
        }
    }

    /// Returns the coordinator if it is known and reachable. Starts a lookup if the coordinator is unknown.
    pub fn find(&mut self, network: &mut Network, outbox: &mut Outbox) -> Option<u32> {
        if let Some(known) = self.broker {
            return Some(known).filter(|known| network.brokers.is_up(*known));
        }
        self.look_up_own(network, outbox);
        None
    }

    /// Keeps a connection to the coordinator open. If the connection fails, checks whether the coordinator has moved
    /// (`rd_kafka_txn_coord_monitor_cb`).
    pub fn monitor(&mut self, network: &mut Network, outbox: &mut Outbox) {
        if self.broker.is_none_or(|broker| network.brokers.connect(broker)) {
            self.check_at = None;
        } else if self.check_at.take_if(|at| *at <= outbox.now()).is_some() {
            self.look_up_own(network, outbox);
        }
    }

    fn look_up_own(&mut self, network: &mut Network, outbox: &mut Outbox) {
        let key = Rc::clone(&self.transactional_id);
        self.look_up(RequestKind::TransactionCoordinator, CoordinatorKind::Transaction, key, network, outbox);
    }

    pub fn look_up(
        &mut self,
        what: RequestKind,
        kind: CoordinatorKind,
        key: Name,
        network: &mut Network,
        outbox: &mut Outbox,
    ) {
        if self.is_requested(what) || self.not_before > outbox.now() {
            return;
        }
        let Some(broker) = network.brokers.choose(outbox.now()) else { return };
        let payload = Payload::FindCoordinator(FindCoordinator { kind, key, sender: network.target() });
        self.send(what, broker, payload, network, outbox);
    }

    pub fn send(
        &mut self,
        what: RequestKind,
        broker: u32,
        payload: Payload,
        network: &mut Network,
        outbox: &mut Outbox,
    ) {
        let (api, version) = match what {
            RequestKind::TransactionCoordinator | RequestKind::GroupCoordinator => (Api::FindCoordinator, None),
            RequestKind::Partitions => (Api::AddPartitionsToTxn, None),
            RequestKind::End => (Api::EndTxn, None),
            RequestKind::AddOffsets => (Api::AddOffsetsToTxn, Some(ADD_VERSION)),
            RequestKind::CommitOffsets => (Api::TxnOffsetCommit, None),
        };
        let request = network.request(api, broker, version, payload, outbox);
        self.requested.insert(request, PendingRequest { what, broker, deadline: network.deadline(outbox.now()) });
    }

    pub fn is_requested(&self, what: RequestKind) -> bool {
        self.requested.values().any(|requested| requested.what == what)
    }

    /// Marks a request as complete when its response arrives. Returns `None` if the response is stale.
    pub fn responded(&mut self, request: u64, network: &mut Network, now: Time) -> Option<RequestKind> {
        let requested = self.requested.remove(&request)?;
        self.not_before = self.not_before.min(now);
        network.brokers.responded(requested.broker, now);
        Some(requested.what)
    }

    /// Returns the broker and the deadline of each request in flight.
    pub fn request_deadlines(&self) -> impl Iterator<Item = (u32, Time)> + '_ {
        self.requested.values().map(|requested| (requested.broker, requested.deadline))
    }

    /// Drops the requests in flight to a disconnected broker.
    pub fn connection_lost(&mut self, broker: u32, now: Time) {
        self.requested.retain(|_, requested| requested.broker != broker);
        if self.broker == Some(broker) {
            self.check_at.get_or_insert(now + LOOK_UP_AGAIN);
        }
    }
}
