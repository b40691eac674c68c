//! librdkafka's idempotent producer: the producer id, the epoch, and epoch bumps.
//!
//! Follows `rdkafka_idempotence.c` of librdkafka 2.16.0. After a message fails, the producer drains its requests in
//! flight and bumps the epoch locally. A transactional producer gets the new epoch from the coordinator after it
//! aborts.

use protocol::batch::ProducerStamp;
use protocol::error::{ErrorFlags, KafkaError};
use protocol::event::{Api, EventKind};
use protocol::ids::Target;
use protocol::message::{InitProducerId, Payload, ProducerIdentity};
use protocol::time::{Duration, Time};
use protocol::transaction::TransactionEvent;
use runtime::outbox::Outbox;

use super::Librdkafka;
use super::transactions::ClientPhase;
use crate::librdkafka::errors;

/// The wait before InitProducerId is retried.
/// Simplified: an idempotent librdkafka producer always sends its first InitProducerId 500 ms after it was created. The
/// real library does so only if no connection was up at its first attempt.
const RETRY: Duration = Duration::from_millis(500);
/// librdkafka's version of InitProducerId.
const INIT_PRODUCER_ID_VERSION: u16 = 4;

/// The state of acquiring a producer id.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) enum IdState {
    /// No id is needed yet.
    #[default]
    Idle,
    /// InitProducerId is due at this time.
    RequestAt(Time),
    /// InitProducerId is in flight.
    Requested {
        request: u64,
        broker: u32,
        deadline: Time,
    },
    Assigned,
    /// Sending is paused until nothing is in flight. Then the epoch is bumped.
    Draining,
    /// Drained inside a transaction. The abort requests the next epoch.
    Drained,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Identity {
    pub state: IdState,
    pub current: Option<ProducerIdentity>,
}

/// The sequences of one partition: message `base + n` has sequence `n`.
#[derive(Clone, Copy, Debug)]
pub(super) struct Numbering {
    pub identity: ProducerIdentity,
    /// The number of the message with sequence 0.
    pub base: u64,
    /// The number of the message that the broker should acknowledge next.
    pub next_ack: u64,
}

impl Identity {
    /// Schedules InitProducerId in the background.
    pub fn request_soon(&mut self, now: Time) {
        self.state = IdState::RequestAt(now + RETRY);
    }

    /// The producer id and epoch, if messages may be sent with them.
    pub fn usable(&self) -> Option<ProducerIdentity> {
        self.current.filter(|_| self.state == IdState::Assigned)
    }

    /// When InitProducerId is due or times out.
    pub fn due(&self) -> Option<Time> {
        match self.state {
            IdState::RequestAt(at) => Some(at),
            IdState::Requested { deadline, .. } => Some(deadline),
            _ => None,
        }
    }
}

impl Numbering {
    /// The stamp of a batch that starts with message `first`. Sequences wrap to 0.
    pub fn stamp(&self, first: u64) -> ProducerStamp {
        let ProducerIdentity { producer_id, epoch } = self.identity;
        let base_sequence = ((first - self.base) % (1 << 31)) as i32;
        ProducerStamp { producer_id, epoch, base_sequence }
    }
}

impl Librdkafka {
    /// Sends InitProducerId if it is due, and ends a drain once nothing is in flight.
    pub(super) fn ensure_producer_id(&mut self, outbox: &mut Outbox) {
        self.end_drain(outbox);
        let Some(own) = &self.identity else { return };
        if self.fatal.is_some() || !matches!(own.state, IdState::RequestAt(at) if at <= outbox.now()) {
            return;
        }
        let transactional_id = self.settings.transactional_id.clone();
        let broker = match &transactional_id {
            Some(_) => self.coordinator(outbox),
            None => self.brokers.choose(),
        };
        let Some(broker) = broker else { return };
        let timeout = match transactional_id {
            Some(_) => self.settings.transaction_timeout,
            None => Duration::ZERO,
        };
        let expected = self.identity.as_ref().and_then(|own| own.current);
        let payload = Payload::InitProducerId(InitProducerId {
            expected: expected.filter(|_| transactional_id.is_some()),
            transactional_id,
            timeout,
            keep_prepared: false,
            enable_two_phase_commit: false,
            sender: Target::Producer(self.number),
        });
        let version = Some(INIT_PRODUCER_ID_VERSION);
        let request = self.request(Api::InitProducerId, broker, version, payload, outbox);
        let deadline = outbox.now() + self.settings.socket_timeout;
        if let Some(own) = &mut self.identity {
            own.state = IdState::Requested { request, broker, deadline };
        }
    }

    /// Handles an InitProducerId response.
    pub fn producer_id_response(
        &mut self,
        request: u64,
        result: &Result<ProducerIdentity, KafkaError>,
        outbox: &mut Outbox,
    ) {
        let Some(own) = &mut self.identity else { return };
        let IdState::Requested { request: requested, broker, .. } = own.state else { return };
        if requested != request {
            return;
        }
        own.state = IdState::RequestAt(outbox.now() + RETRY);
        self.brokers.responded(broker);
        match result {
            Ok(identity) => self.adopt(*identity, outbox),
            Err(error) => self.id_refused(broker, error),
        }
        self.run(outbox);
    }

    fn adopt(&mut self, identity: ProducerIdentity, outbox: &mut Outbox) {
        let Some(own) = &mut self.identity else { return };
        own.state = IdState::Assigned;
        own.current = Some(identity);
        let ProducerIdentity { producer_id, epoch } = identity;
        let producer = std::rc::Rc::clone(&self.plan.name);
        outbox.emit(EventKind::Transaction(TransactionEvent::ProducerIdAssigned { producer, producer_id, epoch }));
    }

    /// `rd_kafka_idemp_check_error`.
    fn id_refused(&mut self, broker: u32, error: &KafkaError) {
        let reported = errors::of_broker(error);
        let is_transactional = self.txn.is_some();
        match error.error.as_str() {
            "NOT_COORDINATOR" | "COORDINATOR_NOT_AVAILABLE" => self.forget_coordinator(),
            "PRODUCER_FENCED" | "INVALID_PRODUCER_EPOCH" if is_transactional => {
                let text = format!(
                    "Failed to acquire transactional PID from broker TxnCoordinator/{broker}: {}",
                    errors::text("_FENCED")
                );
                self.raise_fatal(errors::with_message("_FENCED", text));
            }
            "INVALID_TRANSACTION_TIMEOUT"
            | "TRANSACTIONAL_ID_AUTHORIZATION_FAILED"
            | "CLUSTER_AUTHORIZATION_FAILED"
            | "UNSUPPORTED_VERSION"
                if is_transactional =>
            {
                let text = format!(
                    "Failed to acquire transactional PID from broker TxnCoordinator/{broker}: {}",
                    reported.message
                );
                self.raise_fatal(errors::with_message(&reported.error, text));
            }
            _ => {}
        }
    }

    /// Starts a drain and an epoch bump, because a failed message has left a gap in its partition's sequences.
    pub(super) fn drain(&mut self, error: &str, text: String) {
        let Some(own) = self.identity.as_mut().filter(|own| own.state == IdState::Assigned) else { return };
        own.state = IdState::Draining;
        if self.txn.is_some() {
            self.raise_abortable(errors::with_message(error, text), true);
        }
    }

    fn end_drain(&mut self, outbox: &mut Outbox) {
        let is_busy = !self.requests.is_empty();
        let Some(own) = self.identity.as_mut().filter(|own| own.state == IdState::Draining && !is_busy) else { return };
        if self.txn.is_some() {
            own.state = IdState::Drained;
            return;
        }
        let Some(current) = &mut own.current else { return };
        // `rd_kafka_pid_bump` needs no request, and the epoch wraps to 0.
        current.epoch = (current.epoch + 1) & (i16::MAX as u16);
        own.state = IdState::Assigned;
        let ProducerIdentity { producer_id, epoch } = *current;
        let producer = std::rc::Rc::clone(&self.plan.name);
        outbox.emit(EventKind::Transaction(TransactionEvent::ProducerEpochRaised { producer, producer_id, epoch }));
    }

    /// Raises a fatal error. Queued messages are purged, but those in flight still get their responses.
    pub(super) fn raise_fatal(&mut self, error: KafkaError) {
        if self.fatal.is_some() {
            return;
        }
        let error = error.flagged(ErrorFlags { is_fatal: true, ..ErrorFlags::default() });
        self.fatal = Some(error.clone());
        if let Some(txn) = &mut self.txn {
            txn.phase = ClientPhase::FatalError;
            txn.error = Some(error);
        }
        self.purge_wanted = true;
    }
}
