//! ShareFetch: applies its acknowledgements, then acquires records or waits for some.
//!
//! Follows `KafkaApis.handleShareFetchRequest` and `DelayedShareFetch` of Kafka 4.3.1. Waiting requests are served in
//! arrival order.

use std::collections::BTreeSet;
use std::rc::Rc;

use coordinator::requester::Requester;
use protocol::error::KafkaError;
use protocol::event::{BatchView, Codec, MessageView};
use protocol::ids::{Name, TopicPartition};
use protocol::message::{PartitionResults, Payload, ShareFetch, ShareFetched};
use protocol::record::internal::ShareKey;
use protocol::share::DeliveredRecord;
use protocol::time::{Duration, Time};
use replication::context::Context;
use replication::log_reader::LogReader;
use replication::responses::send_response;
use runtime::outbox::{Outbox, OutgoingMessage};

use super::acquiring::Wanted;
use super::opening::{readable, share_end};
use super::{SharePartitionManager, emit_all, share_rules};

/// The fetch result for each partition.
type Records = Vec<(TopicPartition, Result<Vec<DeliveredRecord>, KafkaError>)>;

/// A request that is being served.
#[derive(Clone, Debug)]
pub(super) struct Serving {
    pub requester: Requester,
    /// `None` for ShareAcknowledge.
    pub fetch: Option<Rc<ShareFetch>>,
    pub acknowledged: PartitionResults,
    /// Writes that its acknowledgements wait for.
    pub waiting: BTreeSet<(ShareKey, u64)>,
    /// The session to close once the acknowledgements are written. `releasing` has the writes that release its records.
    pub ending: Option<(Name, Name)>,
    pub releasing: BTreeSet<(ShareKey, u64)>,
    /// The records for the response, once acquired.
    pub records: Option<Records>,
    /// When it started waiting for records.
    pub since: Time,
    pub deadline: Option<Time>,
}

impl SharePartitionManager {
    pub fn share_fetch(
        &mut self,
        message: &Rc<MessageView>,
        request: &ShareFetch,
        logs: &mut LogReader,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let requester = Requester { message: Rc::clone(message), sender: request.sender };
        if let Err(error) = self.share_session(&requester, &request.group, &request.member, request.epoch, true) {
            let payload = Payload::ShareFetchResponse { request: message.id, result: Err(error.clone()) };
            return send_response(&requester, payload, Some(error), outbox);
        }
        // A member's new fetch replaces its pending one.
        self.requests.retain(|_, serving| serving.fetch.is_none() || serving.requester.sender != request.sender);
        let has_acknowledgements = !request.acknowledgements.is_empty();
        let deadline = has_acknowledgements.then(|| outbox.now() + request.wait_max);
        let serving = Serving {
            requester,
            fetch: Some(Rc::new(request.clone())),
            acknowledged: Vec::new(),
            waiting: BTreeSet::new(),
            ending: None,
            releasing: BTreeSet::new(),
            records: None,
            since: outbox.now(),
            deadline,
        };
        self.requests.insert(message.id, serving);
        self.take_acknowledgements(
            message.id,
            (&request.group, &request.member),
            &request.acknowledgements,
            logs,
            cx,
            outbox,
        );
        self.try_complete_fetch(message.id, logs, cx, outbox);
        self.arm_timer(cx, outbox);
    }

    /// Tries to complete the fetches that wait for these partitions.
    pub fn complete_fetches(
        &mut self,
        partitions: &[TopicPartition],
        logs: &mut LogReader,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        if self.requests.is_empty() {
            return;
        }
        let waits = |serving: &Serving| {
            serving.records.is_none()
                && serving
                    .fetch
                    .as_ref()
                    .is_some_and(|fetch| fetch.partitions.iter().any(|own| partitions.contains(own)))
        };
        let ids: Vec<u64> = self.requests.iter().filter(|(_, it)| waits(it)).map(|(id, _)| *id).collect();
        ids.into_iter().for_each(|id| self.try_complete_fetch(id, logs, cx, outbox));
        self.arm_timer(cx, outbox);
    }

    /// Tries to acquire records, and responds if there are any.
    fn try_complete_fetch(&mut self, id: u64, logs: &mut LogReader, cx: &Context, outbox: &mut Outbox) {
        let Some(fetch) = self.requests.get(&id).filter(|it| it.records.is_none()).and_then(|it| it.fetch.clone())
        else {
            return;
        };
        let mut records: Records = Vec::new();
        let mut left = fetch.records_max;
        for partition in rotated(&fetch) {
            let key = ShareKey { group: Rc::clone(&fetch.group), partition: partition.clone() };
            if let Err(error) = self.open_share_partition(&key, logs, cx, outbox) {
                records.push((partition, Err(error)));
                continue;
            }
            let found = self.acquire(&key, &fetch, left, logs, cx, outbox);
            if !found.is_empty() {
                left = left.saturating_sub(found.len() as u32);
                records.push((partition, Ok(found)));
            }
            if left == 0 {
                break;
            }
        }
        if !records.is_empty()
            && let Some(serving) = self.requests.get_mut(&id)
        {
            serving.records = Some(records);
        }
        self.try_respond(id, logs, cx, outbox);
    }

    /// Locks records of one partition for the member that fetches.
    fn acquire(
        &mut self,
        key: &ShareKey,
        fetch: &ShareFetch,
        records_max: u32,
        logs: &LogReader,
        cx: &Context,
        outbox: &mut Outbox,
    ) -> Vec<DeliveredRecord> {
        let rules = share_rules(&key.group, cx);
        let Some(end) = share_end(key, logs, cx) else { return Vec::new() };
        let log_start = logs.replicas.get(&key.partition).map_or(0, |replica| replica.log.log_start_offset);
        let Some(open) = self.open_mut(key) else { return Vec::new() };
        let moved = open.log_moved(log_start);
        let has_something = open.has_something(end, &rules);
        let (from, until) = (open.start_offset(), open.end_offset() + u64::from(records_max.min(rules.locks_max)));
        emit_all(moved, outbox);
        if !has_something {
            return Vec::new();
        }
        let Some(readable) = readable(key, from, until, logs, cx) else { return Vec::new() };
        let Some(open) = self.open_mut(key) else { return Vec::new() };
        let wanted = Wanted { member: &fetch.member, records_max, is_limited: fetch.is_limited };
        let (acquired, events) = open.acquire(wanted, &readable, &rules, outbox.now());
        emit_all(events, outbox);
        let delivered = |(offset, delivery_count): (u64, u16)| DeliveredRecord {
            partition: key.partition.clone(),
            offset,
            delivery_count,
            record: readable.records.get(&offset).cloned().flatten(),
        };
        acquired.into_iter().map(delivered).collect()
    }

    /// Fails the pending fetches for a share partition.
    pub(super) fn fail_share_fetches(
        &mut self,
        key: &ShareKey,
        error: &KafkaError,
        logs: &mut LogReader,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let is_meant = |serving: &&mut Serving| {
            serving.records.is_none()
                && serving
                    .fetch
                    .as_ref()
                    .is_some_and(|fetch| fetch.group == key.group && fetch.partitions.contains(&key.partition))
        };
        let mut failed = Vec::new();
        for (id, serving) in self.requests.iter_mut().filter(|(_, serving)| is_meant(serving)) {
            serving.records = Some(vec![(key.partition.clone(), Err(error.clone()))]);
            failed.push(*id);
        }
        failed.into_iter().for_each(|id| self.try_respond(id, logs, cx, outbox));
    }

    /// Sends empty responses to expired fetches.
    pub(super) fn expire_share_fetches(&mut self, logs: &mut LogReader, cx: &Context, outbox: &mut Outbox) {
        let now = outbox.now();
        let is_late = |serving: &Serving| serving.deadline.is_some_and(|deadline| deadline <= now);
        let late: Vec<u64> = self.requests.iter().filter(|(_, it)| is_late(it)).map(|(id, _)| *id).collect();
        for id in late {
            if let Some(serving) = self.requests.get_mut(&id) {
                serving.deadline = None;
                serving.records.get_or_insert_with(Vec::new);
            }
            self.try_respond(id, logs, cx, outbox);
        }
    }

    /// The member has stopped polling, so its fetch expires at the end of the current `fetch.max.wait.ms` period.
    pub fn poll_ended(&mut self, request: u64, logs: &mut LogReader, cx: &Context, outbox: &mut Outbox) {
        let now = outbox.now();
        let Some(serving) = self.requests.get_mut(&request) else { return };
        let Some(fetch) = &serving.fetch else { return };
        let wait = fetch.wait_max.0.max(1);
        let passed = now.since(serving.since).0.div_ceil(wait).max(1);
        serving.deadline.get_or_insert(serving.since + Duration(passed * wait));
        self.arm_timer(cx, outbox);
        self.expire_share_fetches(logs, cx, outbox);
    }

    /// Responds if the request has nothing left to wait for.
    pub(super) fn try_respond(&mut self, id: u64, logs: &mut LogReader, cx: &Context, outbox: &mut Outbox) {
        let acknowledged = self.requests.get_mut(&id).filter(|serving| serving.waiting.is_empty());
        if let Some((group, member)) = acknowledged.and_then(|serving| serving.ending.take()) {
            let releasing = self.end_share_session(&group, &member, cx, outbox);
            if let Some(serving) = self.requests.get_mut(&id) {
                serving.releasing = releasing;
            }
        }
        let is_ready = |serving: &Serving| {
            serving.waiting.is_empty()
                && serving.releasing.is_empty()
                && (serving.fetch.is_none() || serving.records.is_some())
        };
        let Some(serving) = self.requests.get(&id).filter(|serving| is_ready(serving)) else { return };
        let Serving { requester, fetch, acknowledged, records, .. } = serving.clone();
        self.requests.remove(&id);
        let error = acknowledged.iter().find_map(|(_, result)| result.as_ref().err().cloned());
        if fetch.is_none() {
            let payload = Payload::ShareAcknowledgeResponse { request: id, result: Ok(acknowledged) };
            return send_response(&requester, payload, error, outbox);
        }
        let records = records.unwrap_or_default();
        let views: Vec<BatchView> = records.iter().filter_map(view).collect();
        let error = error.or_else(|| records.iter().find_map(|(_, result)| result.as_ref().err().cloned()));
        let bytes = views.iter().map(|view| u64::from(view.size_bytes)).sum();
        let is_notable = !views.is_empty() || !acknowledged.is_empty() || error.is_some();
        let payload = Payload::ShareFetchResponse { request: id, result: Ok(ShareFetched { acknowledged, records }) };
        let mut outgoing = OutgoingMessage::response(&requester.message, requester.sender, payload, is_notable);
        outgoing.batches = views;
        outgoing.error = error;
        outgoing.held_until = logs.uplink.take(outbox.now(), outbox.now(), bytes);
        outbox.send(outgoing);
    }
}

/// Rotates the partitions by the session epoch (`PartitionRotateStrategy`).
fn rotated(fetch: &ShareFetch) -> Vec<TopicPartition> {
    let mut partitions = fetch.partitions.clone();
    if !partitions.is_empty() {
        let by = fetch.epoch.unsigned_abs() as usize % partitions.len();
        partitions.rotate_left(by);
    }
    partitions
}

/// The records of a partition as a message shows them.
fn view((partition, result): &(TopicPartition, Result<Vec<DeliveredRecord>, KafkaError>)) -> Option<BatchView> {
    let records: Vec<_> = result.as_ref().ok()?.iter().filter_map(|delivered| delivered.record.clone()).collect();
    let sizes = records.iter().map(|record| protocol::batch::stored_size(record, 0, 0));
    let size_bytes = protocol::batch::BATCH_OVERHEAD + sizes.sum::<u32>();
    Some(BatchView { partition: partition.clone(), records: records.into(), size_bytes, codec: Codec::None })
}
