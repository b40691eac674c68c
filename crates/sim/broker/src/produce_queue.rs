//! Produce requests that wait before their append: for a slow disk, or for the verification of their transaction.
//!
//! Follows `ReplicaManager.handleProduceAppend` of Kafka 4.3.1.

use std::collections::VecDeque;
use std::rc::Rc;

use litemap::LiteMap;
use protocol::error::KafkaError;
use protocol::event::MessageView;
use protocol::ids::TopicPartition;
use protocol::message::{Payload, Produce, ProducerIdentity};
use protocol::time::{Duration, Time};
use replication::context::Context;
use replication::replica_manager::{ReplicaManager, Verdict};
use replication::responses::not_leader;
use runtime::outbox::Outbox;
use runtime::queue::Timer;

use crate::add_partitions_manager::{Verification, VerificationResult};

/// From this version of Produce on the leader adds the partition itself: transaction version 2.
const ADDS_PARTITIONS: u16 = 12;
/// From this version of Produce on clients know TRANSACTION_ABORTABLE.
const KNOWS_ABORTABLE: u16 = 11;

/// A Produce request and its message.
pub(crate) type QueuedProduce = (Rc<MessageView>, Rc<Payload>);

/// The Produce requests that a broker has read but not appended yet.
#[derive(Clone, Debug, Default)]
pub(crate) struct ProduceQueue {
    /// The time that the broker needs for each request.
    time: Duration,
    /// Requests that wait for the disk. The first one is being worked on.
    queue: VecDeque<QueuedProduce>,
    /// Requests whose transaction is being verified, by id.
    held: LiteMap<u64, HeldProduce>,
}

/// A request whose transaction is being verified.
#[derive(Clone, Debug)]
pub(crate) struct HeldProduce {
    pub message: Rc<MessageView>,
    pub payload: Rc<Payload>,
    pub verdict: Verdict,
    since: Time,
}

/// What happens next to a request that has passed the disk queue.
pub(crate) enum Admission {
    /// It can be appended.
    Ready,
    /// It is held until its transaction is verified.
    Held,
}

impl ProduceQueue {
    pub fn new(time: Duration) -> ProduceQueue {
        ProduceQueue { time, ..ProduceQueue::default() }
    }

    /// The time that the broker needs for each request.
    pub fn time(&self) -> Duration {
        self.time
    }

    /// Sets the time for each request from now on.
    pub fn set_time(&mut self, time: Duration) {
        self.time = time;
    }

    /// The requests that wait for the disk.
    pub fn waiting(&self) -> impl Iterator<Item = &Rc<MessageView>> {
        self.queue.iter().map(|(message, _)| message)
    }

    /// Rough size in bytes of what a checkpoint copies.
    pub fn own_bytes(&self) -> u64 {
        (self.queue.len() * 16 + self.held.len() * 160) as u64
    }

    /// Queues a request if the disk is slow. Returns false if it need not wait.
    pub fn delay(
        &mut self,
        message: &Rc<MessageView>,
        payload: &Rc<Payload>,
        cx: &Context,
        outbox: &mut Outbox,
    ) -> bool {
        if self.time == Duration::ZERO && self.queue.is_empty() {
            return false;
        }
        self.queue.push_back((Rc::clone(message), Rc::clone(payload)));
        if self.queue.len() == 1 {
            self.start_next(cx, outbox);
        }
        true
    }

    /// Takes the request whose processing time has elapsed.
    pub fn pop(&mut self) -> Option<QueuedProduce> {
        self.queue.pop_front()
    }

    /// Starts to work on the first queued request, if there is one.
    pub fn start_next(&self, cx: &Context, outbox: &mut Outbox) {
        if !self.queue.is_empty() {
            outbox.wake(cx.target(), outbox.now() + self.time, Timer::Produced);
        }
    }

    /// Decides whether a request can be appended.
    pub fn admit(&mut self, message: &Rc<MessageView>, payload: &Rc<Payload>, cx: &Context, now: Time) -> Admission {
        let produce = as_produce(payload);
        // Without `transaction.partition.verification.enable`, the coordinator is needed only to add partitions.
        let needs_coordinator = cx.config.verifies_partitions || produce.version >= ADDS_PARTITIONS;
        if produce.transactional_id.is_none() || !needs_coordinator {
            return Admission::Ready;
        }
        let (message, payload) = (Rc::clone(message), Rc::clone(payload));
        self.held.insert(message.id, HeldProduce { message, payload, since: now, verdict: Verdict::default() });
        Admission::Held
    }

    /// `maybeSendPartitionsToTransactionCoordinator`. Returns the verification of the partitions in which a held
    /// request's transaction has not begun, if there are any.
    pub fn start_verification(
        &mut self,
        request: u64,
        replicas: &mut ReplicaManager,
        cx: &Context,
        outbox: &mut Outbox,
    ) -> Option<Verification> {
        let held = self.held.get_mut(&request)?;
        let produce = as_produce(&held.payload);
        let is_added = produce.version >= ADDS_PARTITIONS;
        let mut verdict = Verdict::default();
        let mut identity = None;
        for batch in &produce.batches {
            let Some(stamp) = batch.stamp else { continue };
            let partition = &batch.view.partition;
            let own = *identity.insert(ProducerIdentity { producer_id: stamp.producer_id, epoch: stamp.epoch });
            let Some(replica) = replicas.get(partition) else {
                verdict.errors.insert(partition.clone(), cx.not_hosted(partition));
                continue;
            };
            if replica.leadership().is_none() {
                verdict.errors.insert(partition.clone(), not_leader());
            } else if replica.log.producer(own.producer_id, outbox.now()).is_some_and(|known| own.epoch < known.epoch) {
                // The log has seen a newer epoch, so the leader need not ask the coordinator.
                let error = KafkaError::protocol("INVALID_PRODUCER_EPOCH");
                replicas.emit_producer_fenced(partition, own, &error, cx, outbox);
                verdict.errors.insert(partition.clone(), error);
            } else if !replica.log.has_ongoing_transaction(stamp.producer_id, stamp.epoch)
                && let Some(guard) = replicas.start_verification(partition, stamp, is_added)
            {
                verdict.guards.insert(partition.clone(), guard);
            }
        }
        let partitions: Vec<TopicPartition> = verdict.guards.keys().cloned().collect();
        held.verdict = verdict;
        let transactional_id = produce.transactional_id.clone().filter(|_| !partitions.is_empty())?;
        Some(Verification { request, transactional_id, identity: identity?, partitions, is_verify_only: !is_added })
    }

    /// Whether a request is held for verification.
    pub fn holds(&self, request: u64) -> bool {
        self.held.contains_key(&request)
    }

    /// Records the result of a verification. Returns false if it will be retried: with transaction version 2, the
    /// leader waits a while for the previous transaction to end, so that the client need not resend its records.
    pub fn finish_verification(&mut self, result: VerificationResult, cx: &Context, outbox: &mut Outbox) -> bool {
        let VerificationResult { request, errors } = result;
        let Some(held) = self.held.get_mut(&request) else { return false };
        let (version, waited) = (as_produce(&held.payload).version, outbox.now().since(held.since));
        let is_busy = errors.iter().any(|(_, error)| error == "CONCURRENT_TRANSACTIONS");
        let longest = cx.config.add_partitions_backoff_max.min(cx.config.request_timeout);
        if version >= ADDS_PARTITIONS && is_busy && waited < longest {
            let at = outbox.now() + cx.config.add_partitions_backoff;
            outbox.wake(cx.target(), at, Timer::VerifyAgain { request });
            return false;
        }
        let errors = errors.into_iter().map(|(partition, error)| (partition, producer_error(&error, version)));
        held.verdict.errors.extend(errors);
        true
    }

    /// Takes a held request.
    pub fn release(&mut self, request: u64) -> Option<HeldProduce> {
        self.held.remove(&request)
    }
}

/// The body of a queued request.
pub(crate) fn as_produce(payload: &Payload) -> &Produce {
    let Payload::Produce(produce) = payload else { panic!("only Produce requests are queued") };
    produce
}

/// Maps a coordinator's error to the error in the Produce response.
fn producer_error(error: &str, version: u16) -> KafkaError {
    let known = match error {
        "PRODUCER_FENCED" => "INVALID_PRODUCER_EPOCH",
        "CLUSTER_AUTHORIZATION_FAILED" => "INVALID_TXN_STATE",
        "TRANSACTION_ABORTABLE" if version < KNOWS_ABORTABLE => "INVALID_TXN_STATE",
        other => other,
    };
    let is_retried = match known {
        "NETWORK_EXCEPTION" | "COORDINATOR_LOAD_IN_PROGRESS" | "COORDINATOR_NOT_AVAILABLE" | "NOT_COORDINATOR" => true,
        "CONCURRENT_TRANSACTIONS" => version < ADDS_PARTITIONS,
        _ => false,
    };
    if is_retried {
        // Use an error that older clients retry.
        let message =
            format!("Unable to verify the partition has been added to the transaction. Underlying error: {known}");
        return KafkaError { message, ..KafkaError::protocol("NOT_ENOUGH_REPLICAS") };
    }
    let mapped = KafkaError::protocol(known);
    if known == "INVALID_TXN_STATE" {
        return KafkaError { message: "Partition was not added to the transaction".to_string(), ..mapped };
    }
    mapped
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(error: &str, version: u16, expected: &str, sent: Option<&str>) {
        let found = producer_error(error, version);
        assert_eq!((found.error.as_str(), found.sent_text()), (expected, sent), "{error} in version {version}");
    }

    #[test]
    fn producers_get_errors_that_their_version_supports() {
        let unable = |error: &str| {
            format!("Unable to verify the partition has been added to the transaction. Underlying error: {error}")
        };
        check("PRODUCER_FENCED", 12, "INVALID_PRODUCER_EPOCH", None);
        check("INVALID_PRODUCER_ID_MAPPING", 12, "INVALID_PRODUCER_ID_MAPPING", None);
        check("TRANSACTION_ABORTABLE", 11, "TRANSACTION_ABORTABLE", None);
        check("TRANSACTION_ABORTABLE", 10, "INVALID_TXN_STATE", Some("Partition was not added to the transaction"));
        check("NOT_COORDINATOR", 12, "NOT_ENOUGH_REPLICAS", Some(&unable("NOT_COORDINATOR")));
        check("CONCURRENT_TRANSACTIONS", 11, "NOT_ENOUGH_REPLICAS", Some(&unable("CONCURRENT_TRANSACTIONS")));
        check("CONCURRENT_TRANSACTIONS", 12, "CONCURRENT_TRANSACTIONS", None);
    }
}
