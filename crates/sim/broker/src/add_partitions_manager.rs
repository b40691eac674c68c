//! Requests from a partition leader to transaction coordinators, to verify a partition or add it to a transaction.
//!
//! Follows `AddPartitionsToTxnManager` of Kafka 4.3.1 (KIP-890). A leader contacts the coordinator before it appends a
//! transaction's first record to a partition. Results are returned to the broker, which resumes the waiting request.
//! Simplified: a partition leader verifies each transaction with a separate request. Kafka batches all pending
//! verifications for a coordinator into one.

use std::rc::Rc;

use litemap::LiteMap;
use protocol::event::Api;
use protocol::ids::{Name, NodeId, TopicPartition};
use protocol::internal_partition::coordinator_of;
use protocol::message::{AddPartitionsToTxn, PartitionResults, Payload, ProducerIdentity};
use protocol::time::Time;
use protocol::topic_names::TRANSACTION_STATE;
use replication::context::Context;
use runtime::outbox::{Outbox, OutgoingMessage};
use runtime::queue::Timer;

/// The version of AddPartitionsToTxn that brokers use.
const ADD_PARTITIONS_VERSION: u16 = 5;

/// A broker's pending verifications.
#[derive(Clone, Debug, Default)]
pub(crate) struct AddPartitionsToTxnManager {
    /// Verifications that wait until their coordinator has responded to earlier ones, by broker and transactional id.
    queued: LiteMap<u32, LiteMap<Name, Verification>>,
    /// By broker.
    in_flight: LiteMap<u32, InFlight>,
    alarm: Option<Time>,
}

/// Partitions that have to be part of a transaction before the leader appends to them.
#[derive(Clone, Debug)]
pub(crate) struct Verification {
    /// The id of the Produce or TxnOffsetCommit request that waits.
    pub request: u64,
    pub transactional_id: Name,
    pub identity: ProducerIdentity,
    pub partitions: Vec<TopicPartition>,
    pub is_verify_only: bool,
}

/// The result of a verification.
pub(crate) struct VerificationResult {
    /// The id of the request that waits.
    pub request: u64,
    /// The names of the errors of the partitions that failed.
    pub errors: Vec<(TopicPartition, String)>,
}

#[derive(Clone, Debug)]
struct InFlight {
    /// By the id of the AddPartitionsToTxn request.
    verifications: LiteMap<u64, Verification>,
    /// When the requests time out.
    deadline: Time,
}

impl Verification {
    fn fail(self, error: &str) -> VerificationResult {
        let errors = self.partitions.into_iter().map(|partition| (partition, error.to_string())).collect();
        VerificationResult { request: self.request, errors }
    }
}

impl AddPartitionsToTxnManager {
    /// Whether a response from a broker is outstanding.
    pub fn waits_for(&self, broker: u32) -> bool {
        self.in_flight.contains_key(&broker)
    }

    /// Rough size in bytes of what a checkpoint copies.
    pub fn own_bytes(&self) -> u64 {
        ((self.in_flight.len() + self.queued.len()) * 160) as u64
    }

    /// `addOrVerifyTransaction`. Returns the coordinator and the failure of a queued verification that this one
    /// replaces, or the failure of this one.
    pub fn enqueue(
        &mut self,
        new: Verification,
        cx: &Context,
    ) -> Result<(u32, Option<VerificationResult>), VerificationResult> {
        let leader = coordinator_of(&cx.image, TRANSACTION_STATE, &new.transactional_id).and_then(|(_, leader)| leader);
        let is_alive = |id: &u32| cx.image.brokers.get(id).is_some_and(|broker| !broker.is_fenced);
        let Some(broker) = leader.filter(is_alive) else { return Err(new.fail("COORDINATOR_NOT_AVAILABLE")) };
        let queued = self.queued.entry(broker).or_default();
        let epoch = new.identity.epoch;
        if queued.get(&new.transactional_id).is_some_and(|old| old.identity.epoch > epoch) {
            return Err(new.fail("INVALID_PRODUCER_EPOCH"));
        }
        let replaced = queued.insert(Rc::clone(&new.transactional_id), new).map(|old| {
            let error = if old.identity.epoch < epoch { "INVALID_PRODUCER_EPOCH" } else { "NETWORK_EXCEPTION" };
            old.fail(error)
        });
        Ok((broker, replaced))
    }

    /// Sends what is queued for a broker, unless a response from it is outstanding.
    pub fn send_queued(&mut self, broker: u32, cx: &Context, outbox: &mut Outbox) {
        if self.waits_for(broker) {
            return;
        }
        let Some(queued) = self.queued.remove(&broker) else { return };
        let mut verifications = LiteMap::new_vec();
        for (transactional_id, verification) in queued {
            let payload = Payload::AddPartitionsToTxn(AddPartitionsToTxn {
                transactional_id,
                identity: verification.identity,
                partitions: verification.partitions.clone(),
                is_verify_only: verification.is_verify_only,
                version: ADD_PARTITIONS_VERSION,
                sender: cx.target(),
            });
            let (to, target) = (NodeId::Broker { id: broker }, outbox.broker_target(broker));
            let request = OutgoingMessage::request(Api::AddPartitionsToTxn, cx.node(), to, target, payload, true);
            verifications.insert(outbox.send(request), verification);
        }
        let deadline = outbox.now() + cx.config.request_timeout;
        self.in_flight.insert(broker, InFlight { verifications, deadline });
        self.arm(cx, outbox);
    }

    /// Handles a coordinator's response. Returns nothing if the request has already been given up.
    pub fn handle_response(
        &mut self,
        broker: u32,
        request: u64,
        results: &PartitionResults,
    ) -> Option<VerificationResult> {
        let in_flight = self.in_flight.get_mut(&broker)?;
        let verification = in_flight.verifications.remove(&request)?;
        if in_flight.verifications.is_empty() {
            self.in_flight.remove(&broker);
        }
        let errors = results.iter().filter_map(|(partition, result)| {
            let error = result.as_ref().err()?;
            Some((partition.clone(), error.error.clone()))
        });
        Some(VerificationResult { request: verification.request, errors: errors.collect() })
    }

    /// Fails the verifications that are in flight to a broker, if there are any.
    pub fn fail_in_flight(&mut self, broker: u32) -> Option<Vec<VerificationResult>> {
        let lost = self.in_flight.remove(&broker)?.verifications;
        Some(lost.into_iter().map(|(_, verification)| verification.fail("NETWORK_EXCEPTION")).collect())
    }

    /// The timer fired. Returns the brokers that have not responded within `request.timeout.ms`.
    pub fn expire(&mut self, now: Time) -> Vec<u32> {
        self.alarm = None;
        self.in_flight.iter().filter(|(_, sent)| sent.deadline <= now).map(|(broker, _)| *broker).collect()
    }

    /// Sets the timer for the first deadline, unless it is set.
    pub fn arm(&mut self, cx: &Context, outbox: &mut Outbox) {
        if self.alarm.is_some() {
            return;
        }
        let Some(at) = self.in_flight.values().map(|sent| sent.deadline).min() else { return };
        self.alarm = Some(at);
        outbox.wake(cx.target(), at, Timer::VerificationExpired);
    }
}
