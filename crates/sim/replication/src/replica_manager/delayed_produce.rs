//! Responses to appends that wait for the high watermark.
//!
//! Follows `DelayedProduce` of Kafka 4.3.1.

use std::rc::Rc;

use protocol::error::KafkaError;
use protocol::event::MessageView;
use protocol::ids::{Target, TopicPartition};
use protocol::message::{AppendError, PartitionResults, Payload, ProduceResult};
use protocol::time::{Duration, Time};
use runtime::outbox::{Outbox, OutgoingMessage};
use runtime::queue::Timer;

use super::ReplicaManager;
use super::internal_appends::is_ticket;
use crate::context::Context;
use crate::replica::Leadership;
use crate::responses::not_leader;

/// A request that waits for the high watermark.
#[derive(Clone, Debug)]
pub(super) struct DelayedProduce {
    message: Rc<MessageView>,
    sender: Target,
    response: WaitingResponse,
    results: Vec<ProduceResult>,
    /// The index in the request and the partition of each batch that is not yet replicated.
    waiting: Vec<(u32, TopicPartition)>,
    deadline: Time,
}

/// Which response a request waits for.
#[derive(Clone, Debug)]
pub(super) enum WaitingResponse {
    Produce,
    /// WriteTxnMarkers, with the partitions of each transaction.
    Markers(Vec<Vec<TopicPartition>>),
}

impl DelayedProduce {
    /// The heap bytes of a copy, with the request that it keeps alive.
    pub(super) fn own_bytes(&self) -> u64 {
        (320 + self.results.len() * (size_of::<ProduceResult>() + 96)) as u64
    }
}

impl ReplicaManager {
    /// Responds to a request once the high watermark has passed all of its batches.
    #[expect(clippy::too_many_arguments, reason = "it is all that a delayed response consists of")]
    pub(super) fn respond_when_replicated(
        &mut self,
        message: &Rc<MessageView>,
        sender: Target,
        kind: WaitingResponse,
        results: Vec<ProduceResult>,
        waiting: Vec<(u32, TopicPartition)>,
        timeout: Duration,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        if waiting.is_empty() {
            respond(message, sender, kind, results, outbox);
            return;
        }
        let (message, deadline) = (Rc::clone(message), outbox.now() + timeout);
        let id = message.id;
        self.delayed.insert(id, DelayedProduce { message, sender, response: kind, results, waiting, deadline });
        self.arm_produce_expiry(cx, outbox);
    }

    /// Registers a wait for the high watermark to reach `end`. Returns false if it already has.
    pub(super) fn wait_for(&mut self, partition: &TopicPartition, end: u64, request: u64, index: u32) -> bool {
        let replica = Rc::make_mut(self.replicas.get_mut(partition).expect("it was appended to"));
        let (log, leadership) = replica.leading().expect("it was appended to");
        if log.high_watermark >= end {
            return false;
        }
        // A duplicate batch may need a lower offset than earlier requests.
        let at = leadership.waiting.partition_point(|(other, _, _)| *other <= end);
        leadership.waiting.insert(at, (end, request, index));
        true
    }

    /// Completes the batches that the high watermark has passed.
    pub(super) fn complete_produces(&mut self, reached: &[(u64, u64, u32)], is_enough: bool, outbox: &mut Outbox) {
        for (_, request, index) in reached {
            let error = (!is_enough).then(|| KafkaError::protocol("NOT_ENOUGH_REPLICAS_AFTER_APPEND").into());
            self.complete_batch(*request, *index, error, outbox);
        }
    }

    /// Completes one batch, and responds if it was the last pending batch of its request.
    fn complete_batch(&mut self, request: u64, index: u32, error: Option<AppendError>, outbox: &mut Outbox) {
        if is_ticket(request) {
            self.internal.complete(request, error.map(|failed| failed.error));
            return;
        }
        let Some(delayed) = self.delayed.get_mut(&request) else { return };
        if let Ok(place) = delayed.waiting.binary_search_by_key(&index, |(other, _)| *other) {
            delayed.waiting.remove(place);
        }
        if let Some(error) = error {
            delayed.results[index as usize] = Err(error);
        }
        if delayed.waiting.is_empty() {
            let done = self.delayed.remove(&request).expect("it was just there");
            respond(&done.message, done.sender, done.response, done.results, outbox);
        }
    }

    /// Fails the delayed appends of a partition that this broker no longer leads.
    pub fn fail_produces(&mut self, partition: &TopicPartition, before: Leadership, cx: &Context, outbox: &mut Outbox) {
        for (_, request, index) in before.waiting {
            self.complete_batch(request, index, Some(cx.with_current_leader(not_leader().into(), partition)), outbox);
        }
    }

    /// Responds to the requests that have timed out.
    pub(super) fn expire_produces(&mut self, cx: &Context, outbox: &mut Outbox) {
        self.timers.produce = None;
        let now = outbox.now();
        let late: Vec<u64> =
            self.delayed.iter().filter(|(_, delayed)| delayed.deadline <= now).map(|(id, _)| *id).collect();
        for request in late {
            let mut delayed = self.delayed.remove(&request).expect("it was just listed");
            for (index, partition) in &delayed.waiting {
                let error = KafkaError::protocol("REQUEST_TIMED_OUT");
                delayed.results[*index as usize] = Err(error.into());
                let replica = self.replicas.get_mut(partition).map(Rc::make_mut);
                if let Some((_, leadership)) = replica.and_then(|replica| replica.leading()) {
                    leadership.waiting.retain(|(_, other, _)| *other != request);
                }
            }
            respond(&delayed.message, delayed.sender, delayed.response, delayed.results, outbox);
        }
        self.arm_produce_expiry(cx, outbox);
    }

    fn arm_produce_expiry(&mut self, cx: &Context, outbox: &mut Outbox) {
        if self.timers.produce.is_some() {
            return;
        }
        // Requests come in the order of their ids, nearly always with the same timeout.
        let Some(deadline) = self.delayed.values().map(|delayed| delayed.deadline).min() else { return };
        self.timers.produce = Some(deadline);
        outbox.wake(cx.target(), deadline, Timer::ProduceExpired);
    }
}
fn respond(
    message: &MessageView,
    sender: Target,
    kind: WaitingResponse,
    results: Vec<ProduceResult>,
    outbox: &mut Outbox,
) {
    let error = results.iter().find_map(|result| result.as_ref().err()).map(AppendError::summary);
    let request = message.id;
    let payload = match kind {
        WaitingResponse::Produce => Payload::ProduceResponse { request, results },
        WaitingResponse::Markers(partitions) => {
            Payload::WriteTxnMarkersResponse { request, results: by_transaction(partitions, results) }
        }
    };
    let outgoing = OutgoingMessage::response(message, sender, payload, true);
    outbox.send(OutgoingMessage { error, ..outgoing });
}

/// The results of a request, for each transaction in the order of its partitions.
fn by_transaction(transactions: Vec<Vec<TopicPartition>>, results: Vec<ProduceResult>) -> Vec<PartitionResults> {
    let mut results = results.into_iter();
    let mut of = |partition: TopicPartition| {
        let result = results.next().expect("each partition has a result");
        (partition, result.map(|_| ()).map_err(|failed| failed.error))
    };
    transactions.into_iter().map(|partitions| partitions.into_iter().map(&mut of).collect()).collect()
}
