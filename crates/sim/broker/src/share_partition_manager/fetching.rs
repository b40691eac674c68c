//! ShareFetch: applies its acknowledgements, then acquires records or waits for some.
//!
//! Follows `KafkaApis.handleShareFetchRequest` and `DelayedShareFetch` of Kafka 4.3.1. Waiting requests are served in
//! the order in which their members would last have repeated them.

use std::collections::BTreeSet;
use std::rc::Rc;

use coordinator::requester::Requester;
use ordering::Order;
use protocol::error::KafkaError;
use protocol::event::{BatchView, Codec, MessageView};
use protocol::ids::{Name, TopicPartition};
use protocol::message::{PartitionResults, Payload, ShareFetch, ShareFetched};
use protocol::record::internal::ShareKey;
use protocol::share::DeliveredRecord;
use protocol::time::Time;
use replication::context::Context;
use replication::log_reader::LogReader;
use replication::responses::send_response;
use runtime::outbox::{Outbox, OutgoingMessage};

use super::acquiring::AcquireRequest;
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
    /// See [`ShareFetched::ends_batch`].
    pub ends_batch: Vec<bool>,
    /// When it started waiting for records.
    pub since: Time,
    pub deadline: Option<Time>,
    /// When it looks for records that became available without waking it.
    pub next_try: Option<Time>,
}

impl Serving {
    pub fn new(requester: Requester, now: Time) -> Serving {
        Serving {
            requester,
            fetch: None,
            acknowledged: Vec::new(),
            waiting: BTreeSet::new(),
            ending: None,
            releasing: BTreeSet::new(),
            records: None,
            ends_batch: Vec::new(),
            since: now,
            deadline: None,
            next_try: None,
        }
    }

    /// Whether it is a fetch that waits for records of this share partition.
    pub fn waits_for(&self, key: &ShareKey) -> bool {
        self.waiting_fetch().is_some_and(|fetch| fetch.group == key.group && fetch.partitions.contains(&key.partition))
    }

    pub fn due(&self) -> Option<Time> {
        self.deadline.or(self.next_try)
    }

    fn waiting_fetch(&self) -> Option<&Rc<ShareFetch>> {
        self.fetch.as_ref().filter(|_| self.records.is_none())
    }

    fn wait_end(&self, now: Time) -> Option<Time> {
        self.waiting_fetch().map(|fetch| ShareFetch::wait_end(self.since, fetch.wait_max, now))
    }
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
        let mut serving = Serving::new(requester, outbox.now());
        serving.fetch = Some(Rc::new(request.clone()));
        if request.records_max == 0 || request.partitions.is_empty() {
            serving.records = Some(Vec::new());
        } else if !request.acknowledgements.is_empty() {
            serving.deadline = Some(outbox.now() + request.wait_max);
        }
        if let Some(session) = self.sessions.get_mut(&(Rc::clone(&request.group), Rc::clone(&request.member))) {
            session.fetch.clone_from(&serving.fetch);
        }
        self.requests.insert(message.id, serving);
        self.take_acknowledgements(
            message.id,
            (&request.group, &request.member),
            &request.acknowledgements,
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
        let place = |(id, serving): (&u64, &Serving)| {
            serving.waiting_fetch()?.partitions.iter().find(|own| partitions.contains(own))?;
            Some((serving.wait_end(outbox.now())?.0, *id))
        };
        let mut queue: Vec<(u64, u64)> = self.requests.iter().filter_map(place).collect();
        queue.order();
        queue.into_iter().for_each(|(_, id)| self.try_complete_fetch(id, logs, cx, outbox));
        self.arm_timer(cx, outbox);
    }

    /// Released records wake no fetch. A waiting one finds them when its wait ends, unless a new one comes first.
    pub(super) fn retry_fetches_later(&mut self, key: &ShareKey, cx: &Context, outbox: &mut Outbox) {
        for serving in self.requests.iter_mut().map(|(_, value)| value).filter(|serving| serving.waits_for(key)) {
            serving.next_try = serving.wait_end(outbox.now());
        }
        self.arm_timer(cx, outbox);
    }

    /// Tries to acquire records, and responds if there are any.
    fn try_complete_fetch(&mut self, id: u64, logs: &mut LogReader, cx: &Context, outbox: &mut Outbox) {
        let Some(fetch) = self.requests.get(&id).and_then(Serving::waiting_fetch).cloned() else {
            return self.try_respond(id, logs, cx, outbox);
        };
        let mut records: Records = Vec::new();
        let mut ends_batch = Vec::new();
        let mut left = fetch.records_max;
        for partition in rotated(&fetch) {
            let key = ShareKey { group: Rc::clone(&fetch.group), partition: partition.clone() };
            if let Err(error) = self.open_share_partition(&key, logs, cx, outbox) {
                records.push((partition, Err(error)));
                continue;
            }
            // Kafka's client fetches again at once if it got only markers and aborted records.
            let mut tries = std::iter::from_fn(|| self.acquire(&key, &fetch, left, logs, cx, outbox));
            if let Some((found, ends)) = tries.find(|(found, _)| !found.is_empty()) {
                ends_batch.extend(ends);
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
            serving.ends_batch = ends_batch;
        }
        self.try_respond(id, logs, cx, outbox);
    }

    /// Locks records of one partition for the member that fetches. Also returns which of them end a batch.
    /// `None` if nothing changed.
    fn acquire(
        &mut self,
        key: &ShareKey,
        fetch: &ShareFetch,
        records_max: u32,
        logs: &LogReader,
        cx: &Context,
        outbox: &mut Outbox,
    ) -> Option<(Vec<DeliveredRecord>, Vec<bool>)> {
        let rules = share_rules(&key.group, cx);
        let end = share_end(key, logs, cx)?;
        let log_start = logs.replicas.get(&key.partition).map_or(0, |replica| replica.log.log_start_offset);
        let open = self.open_mut(key)?;
        let moved = open.log_moved(log_start);
        let can_acquire = open.can_acquire(end, &rules);
        let (from, until) = (open.start_offset(), open.end_offset() + u64::from(records_max.min(rules.locks_max)));
        emit_all(moved, outbox);
        if !can_acquire {
            return None;
        }
        let readable = readable(key, from, until, logs, cx)?;
        let open = self.open_mut(key)?;
        let wanted = AcquireRequest { member: &fetch.member, records_max, is_limited: fetch.is_limited };
        let (acquired, events) = open.acquire(wanted, &readable, &rules, outbox.now());
        if events.is_empty() {
            return None;
        }
        emit_all(events, outbox);
        let delivered = |(offset, delivery_count): (u64, u16)| DeliveredRecord {
            partition: key.partition.clone(),
            offset,
            delivery_count,
            record: readable.records.get(&offset).cloned().flatten(),
        };
        let batch = |place: usize| acquired.get(place).map(|(offset, _)| readable.batch_end(*offset));
        let ends_batch = (0..acquired.len()).map(|place| batch(place) != batch(place + 1)).collect();
        Some((acquired.into_iter().map(delivered).collect(), ends_batch))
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
        let mut failed = Vec::new();
        for (id, serving) in self.requests.iter_mut().filter(|(_, serving)| serving.waits_for(key)) {
            serving.records = Some(vec![(key.partition.clone(), Err(error.clone()))]);
            failed.push(*id);
        }
        failed.into_iter().for_each(|id| self.try_respond(id, logs, cx, outbox));
    }

    /// Serves the fetches whose wait has ended.
    pub(super) fn expire_share_fetches(&mut self, logs: &mut LogReader, cx: &Context, outbox: &mut Outbox) {
        let now = outbox.now();
        let is_due = |serving: &Serving| serving.due().is_some_and(|due| due <= now);
        loop {
            let Some((&id, serving)) = self.requests.iter_mut().find(|(_, serving)| is_due(serving)) else { return };
            serving.next_try = None;
            match serving.deadline.take() {
                Some(_) => self.expire_fetch(id, logs, cx, outbox),
                None => self.try_complete_fetch(id, logs, cx, outbox),
            }
        }
    }

    /// Completes a fetch with the records that are available, or with none.
    pub fn expire_fetch(&mut self, id: u64, logs: &mut LogReader, cx: &Context, outbox: &mut Outbox) {
        self.try_complete_fetch(id, logs, cx, outbox);
        if let Some(serving) = self.requests.get_mut(&id) {
            serving.records.get_or_insert_with(Vec::new);
        }
        self.try_respond(id, logs, cx, outbox);
        self.arm_timer(cx, outbox);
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
        let Serving { requester, fetch, acknowledged, records, ends_batch, .. } = serving.clone();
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
        let result = Ok(ShareFetched { acknowledged, records, ends_batch });
        let payload = Payload::ShareFetchResponse { request: id, result };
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
