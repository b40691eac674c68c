//! The queue of transactional requests: priorities, coordinators and retries.
//!
//! Follows `TransactionManager.nextRequest` and `Sender.maybeSendAndPollTransactionalRequest` of Kafka 4.3.1. One
//! request is in flight at a time, and no batch is sent meanwhile. Responses are handled in `responses.rs`.

use std::collections::VecDeque;
use std::rc::Rc;

use protocol::event::Api;
use protocol::ids::{Name, Target, TopicPartition};
use protocol::message::{
    AddOffsetsToTxn, AddPartitionsToTxn, CoordinatorKind, EndTxn, FindCoordinator, InitProducerId, Payload,
    ProducerIdentity, TxnOffsetCommit,
};
use protocol::time::{Duration, Time};
use protocol::transaction::{ClientState, MarkerKind};
use runtime::outbox::Outbox;

use super::Transactions;
use crate::producer::calls::OffsetsToSend;
use crate::producer::network_client::NetworkClient;

/// `ADD_PARTITIONS_RETRY_BACKOFF_MS`: the backoff for adding a transaction's first partitions while the previous
/// transaction is completing.
const FIRST_PARTITIONS_BACKOFF: Duration = Duration::from_millis(20);

/// A request's type and arguments.
#[derive(Clone, Debug)]
pub(super) enum RequestKind {
    FindCoordinator {
        kind: CoordinatorKind,
        key: Name,
    },
    /// `expected` is the current id and epoch if this is an epoch bump.
    InitProducerId {
        expected: Option<ProducerIdentity>,
    },
    AddPartitions {
        partitions: Vec<TopicPartition>,
        identity: ProducerIdentity,
    },
    AddOffsets {
        offsets: OffsetsToSend,
        identity: ProducerIdentity,
    },
    /// The offsets that are not acknowledged yet.
    CommitOffsets {
        offsets: OffsetsToSend,
        identity: ProducerIdentity,
    },
    EndTxn {
        end: MarkerKind,
        identity: ProducerIdentity,
        is_v2: bool,
    },
}

/// Which call of the application waits for the response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Waiter {
    Transition,
    Offsets,
}

#[derive(Clone, Debug)]
pub(super) struct Request {
    pub kind: RequestKind,
    pub waiter: Option<Waiter>,
    /// A retry waits for a backoff first.
    pub is_retry: bool,
    /// The backoff is capped at [`FIRST_PARTITIONS_BACKOFF`].
    pub has_short_backoff: bool,
}

/// A request in flight.
#[derive(Clone, Debug)]
pub(super) struct Sent {
    pub id: u64,
    pub broker: u32,
    pub deadline: Time,
    pub request: Request,
}

/// The queued requests and the one in flight.
#[derive(Clone, Debug, Default)]
pub(super) struct Requests {
    /// By priority, then in order.
    queue: VecDeque<Request>,
    /// A retry and the end of its backoff. The sender sleeps until then.
    backing_off: Option<(Time, Request)>,
    pub sent: Option<Sent>,
    pub transaction_coordinator: Option<u32>,
    pub group_coordinator: Option<u32>,
}

/// The result of [`Transactions::poll_requests`].
pub(crate) enum Polled {
    /// There is no request to send, so the sender may send batches.
    Idle,
    /// The sender must wait for a response, a backoff or a connection.
    Blocked,
    /// A request was sent, or queued behind a coordinator lookup.
    Dispatched,
}

impl Request {
    pub fn new(kind: RequestKind, waiter: Option<Waiter>) -> Request {
        Request { kind, waiter, is_retry: false, has_short_backoff: false }
    }

    /// Epoch bumps come after the end of the transaction that they belong to.
    fn priority(&self) -> u8 {
        match self.kind {
            RequestKind::FindCoordinator { .. } => 0,
            RequestKind::InitProducerId { expected: None } => 1,
            RequestKind::AddPartitions { .. } | RequestKind::AddOffsets { .. } | RequestKind::CommitOffsets { .. } => 2,
            RequestKind::EndTxn { .. } => 3,
            RequestKind::InitProducerId { expected: Some(_) } => 4,
        }
    }

    /// The coordinator to send to; `None` for FindCoordinator, which any broker can handle.
    pub fn coordinator(&self, transactional_id: &Name) -> Option<(CoordinatorKind, Name)> {
        match &self.kind {
            RequestKind::FindCoordinator { .. } => None,
            RequestKind::CommitOffsets { offsets, .. } => Some((CoordinatorKind::Group, Rc::clone(&offsets.group))),
            _ => Some((CoordinatorKind::Transaction, Rc::clone(transactional_id))),
        }
    }

    fn is_end(&self) -> bool {
        matches!(self.kind, RequestKind::EndTxn { .. })
    }
}

impl Requests {
    pub fn is_empty(&self) -> bool {
        self.queue.is_empty() && self.backing_off.is_none() && self.sent.is_none()
    }

    /// Whether a request is waiting to be sent.
    pub fn has_more(&self) -> bool {
        !self.queue.is_empty() || self.backing_off.is_some()
    }

    /// Queues a request behind those with the same or a higher priority.
    pub fn add(&mut self, request: Request) {
        let place = self.queue.iter().take_while(|other| other.priority() <= request.priority()).count();
        self.queue.insert(place, request);
    }

    /// `reenqueue`.
    pub fn again(&mut self, request: Request) {
        self.add(Request { is_retry: true, ..request });
    }

    /// `lookupCoordinator`.
    pub fn look_up(&mut self, kind: CoordinatorKind, key: Name) {
        match kind {
            CoordinatorKind::Transaction => self.transaction_coordinator = None,
            CoordinatorKind::Group => self.group_coordinator = None,
        }
        self.add(Request::new(RequestKind::FindCoordinator { kind, key }, None));
    }

    /// When the backoff ends or the request in flight times out.
    pub fn due(&self) -> Option<Time> {
        let wakes = self.backing_off.as_ref().map(|(until, _)| *until);
        wakes.into_iter().chain(self.sent.as_ref().map(|sent| sent.deadline)).min()
    }

    /// Drops the requests that have not been sent.
    pub fn abandon(&mut self) {
        self.queue.clear();
        self.backing_off = None;
    }
}

impl Transactions {
    /// Queues AddPartitionsToTxn for the new partitions (transaction version 1).
    pub(super) fn add_new_partitions(&mut self, identity: ProducerIdentity) {
        if self.new_partitions.is_empty() {
            return;
        }
        self.pending_partitions.append(&mut self.new_partitions);
        let partitions = self
            .pending_partitions
            .iter()
            .map(|(topic, partition)| TopicPartition { topic: Rc::clone(topic), partition: *partition });
        let kind = RequestKind::AddPartitions { partitions: partitions.collect(), identity };
        self.requests.add(Request::new(kind, None));
    }

    /// `nextRequest`. Requests that need not or cannot be sent are completed and skipped.
    fn next_request(&mut self, has_incomplete_batches: bool, outbox: &mut Outbox) -> Option<Request> {
        loop {
            if self.requests.queue.front()?.is_end() && has_incomplete_batches {
                return None;
            }
            let request = self.requests.queue.pop_front()?;
            if self.has_error() {
                let is_harmless = matches!(request.kind, RequestKind::FindCoordinator { .. })
                    && self.state == ClientState::AbortableError;
                if !is_harmless {
                    let error = self.error.clone();
                    self.settle(request.waiter, error.map_or(Ok(()), Err));
                    continue;
                }
            }
            if request.is_end() && !self.is_started {
                self.settle(request.waiter, Ok(()));
                self.complete(outbox);
                continue;
            }
            return Some(request);
        }
    }

    /// Sets the result of the blocked call.
    pub(super) fn settle(&mut self, waiter: Option<Waiter>, result: Result<(), protocol::error::KafkaError>) {
        let awaited = match waiter {
            Some(Waiter::Transition) => &mut self.transition,
            Some(Waiter::Offsets) => &mut self.offsets,
            None => return,
        };
        if let Some(awaited) = awaited {
            awaited.outcome = Some(result);
        }
    }

    /// When a retry, a request timeout or the next connection attempt is due.
    pub fn next_due(&self, client: &NetworkClient, now: Time) -> Option<Time> {
        if self.requests.is_empty() {
            return None;
        }
        self.requests.due().or_else(|| client.connections.next_attempt(now))
    }

    /// The broker whose request has timed out.
    pub fn timed_out_broker(&self, now: Time) -> Option<u32> {
        let sent = self.requests.sent.as_ref()?;
        (sent.deadline <= now).then_some(sent.broker)
    }

    /// Takes the next request from the queue and dispatches it.
    pub(crate) fn poll_requests(
        &mut self,
        identity: Option<ProducerIdentity>,
        has_incomplete_batches: bool,
        client: &mut NetworkClient,
        outbox: &mut Outbox,
    ) -> Polled {
        if self.is_fatal() {
            self.requests.abandon();
            return Polled::Blocked;
        }
        if self.requests.sent.is_some() {
            return Polled::Blocked;
        }
        let request = match self.requests.backing_off.take() {
            Some((until, request)) if until > outbox.now() => {
                self.requests.backing_off = Some((until, request));
                return Polled::Blocked;
            }
            Some((_, request)) => request,
            None => {
                if let Some(identity) = identity {
                    self.add_new_partitions(identity);
                }
                match self.next_request(has_incomplete_batches, outbox) {
                    Some(request) if request.is_retry => {
                        self.sleep(request, outbox);
                        return Polled::Blocked;
                    }
                    Some(request) => request,
                    None => return Polled::Idle,
                }
            }
        };
        if self.dispatch(request, client, outbox) { Polled::Dispatched } else { Polled::Blocked }
    }

    /// `time.sleep` before a request is sent again.
    fn sleep(&mut self, request: Request, outbox: &mut Outbox) {
        let backoff = self.plan.settings.retry_backoff().first();
        let pause = if request.has_short_backoff { backoff.min(FIRST_PARTITIONS_BACKOFF) } else { backoff };
        self.requests.backing_off = Some((outbox.now() + pause, request));
    }

    /// Sends a request to its coordinator, or queues a lookup first. Returns false if no broker is available.
    ///
    /// Simplified: a transactional request is sent as soon as its coordinator is found. Kafka's client first waits
    /// `retry.backoff.ms`, as it does before any retry.
    fn dispatch(&mut self, request: Request, client: &mut NetworkClient, outbox: &mut Outbox) -> bool {
        let now = outbox.now();
        let broker = match request.coordinator(&self.id) {
            Some((kind, key)) => {
                let known = match kind {
                    CoordinatorKind::Transaction => self.requests.transaction_coordinator,
                    CoordinatorKind::Group => self.requests.group_coordinator,
                };
                let Some(broker) = known.filter(|broker| client.connections.may_send(*broker, now)) else {
                    self.requests.look_up(kind, key);
                    let is_retry = known.is_some();
                    self.requests.add(Request { is_retry, ..request });
                    return true;
                };
                self.has_met_coordinator |= kind == CoordinatorKind::Transaction;
                broker
            }
            None => match client.connections.choose(now) {
                Some(broker) => broker,
                None => {
                    self.requests.add(request);
                    return false;
                }
            },
        };
        let (api, payload) = self.payload(&request.kind, client.target());
        let id = client.send(broker, api, payload, Vec::new(), outbox);
        let deadline = client.request_deadline(now);
        self.requests.sent = Some(Sent { id, broker, deadline, request: Request { is_retry: false, ..request } });
        true
    }

    fn payload(&self, kind: &RequestKind, sender: Target) -> (Api, Payload) {
        let (transactional_id, is_v2) = (Rc::clone(&self.id), self.is_v2);
        match kind.clone() {
            RequestKind::FindCoordinator { kind, key } => {
                (Api::FindCoordinator, Payload::FindCoordinator(FindCoordinator { kind, key, sender }))
            }
            RequestKind::InitProducerId { expected } => {
                let requested = InitProducerId {
                    transactional_id: Some(transactional_id),
                    timeout: self.plan.settings.transaction_timeout,
                    expected,
                    keep_prepared: false,
                    enable_two_phase_commit: self.plan.settings.is_two_phase,
                    sender,
                };
                (Api::InitProducerId, Payload::InitProducerId(requested))
            }
            RequestKind::AddPartitions { partitions, identity } => {
                let is_verify_only = false;
                let version = 3;
                let requested =
                    AddPartitionsToTxn { transactional_id, identity, partitions, is_verify_only, version, sender };
                (Api::AddPartitionsToTxn, Payload::AddPartitionsToTxn(requested))
            }
            RequestKind::AddOffsets { offsets, identity } => {
                let requested = AddOffsetsToTxn { transactional_id, identity, group: offsets.group, sender };
                (Api::AddOffsetsToTxn, Payload::AddOffsetsToTxn(requested))
            }
            RequestKind::CommitOffsets { offsets: OffsetsToSend { group, offsets, member }, identity } => {
                let version = if is_v2 { 5 } else { 4 };
                let requested = TxnOffsetCommit { transactional_id, identity, group, member, offsets, version, sender };
                (Api::TxnOffsetCommit, Payload::TxnOffsetCommit(requested))
            }
            RequestKind::EndTxn { end, identity, is_v2 } => {
                let version = if is_v2 { 5 } else { 4 };
                (Api::EndTxn, Payload::EndTxn(EndTxn { transactional_id, identity, end, version, sender }))
            }
        }
    }
}
