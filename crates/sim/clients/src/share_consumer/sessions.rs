//! Share sessions: the fetches and acknowledgements for each leader.
//!
//! Follows `ShareConsumeRequestManager` and `ShareSessionHandler` of Kafka 4.3.1. Each broker has one request in flight
//! at a time, so a commit waits for a pending fetch.
//! Simplified: with `share.acquire.mode=record_limit`, a share consumer fetches from all leaders at once. Kafka's client
//! asks one leader at a time.

use std::rc::Rc;

use litemap::LiteMap;
use protocol::error::KafkaError;
use protocol::event::{Api, RefreshReason};
use protocol::ids::TopicPartition;
use protocol::message::{Acknowledgements, PartitionResults, Payload, ShareAcknowledge, ShareFetch, ShareFetched};
use protocol::share::AcknowledgeType;
use protocol::time::{Duration, Time};
use runtime::outbox::Outbox;
use runtime::queue::Timer;

use super::acknowledgements::{Queued, disconnected, not_leader};
use super::buffer::Buffered;
use super::{RETRY, ShareConsumer};
use crate::connections::REQUEST_TIMEOUT;

/// The epoch that ends a session.
const FINAL_EPOCH: i32 = -1;

/// The minimum interval between attempts to end a fetch that is waiting for records. An attempt has no effect if the
/// fetch has not reached the leader yet.
const EXPIRY_RETRY_MIN: Duration = Duration::from_millis(100);

/// The session with one broker.
#[derive(Clone, Debug, Default)]
pub(super) struct Session {
    /// The epoch of the next request; 0 opens the session.
    epoch: i32,
    /// The request in flight.
    sent: Option<Sent>,
    /// The partitions in the latest fetch. A commit can acknowledge records only in these partitions.
    partitions: Vec<TopicPartition>,
    /// The partitions committed since the latest fetch. The next fetch includes them even if they were revoked.
    committed: Vec<TopicPartition>,
    /// The acknowledgements that wait for the next ShareFetch.
    pub for_fetch: Queued,
    /// The acknowledgements that wait for a ShareAcknowledge.
    pub for_acknowledge: Queued,
}

#[derive(Clone, Debug)]
struct Sent {
    request: u64,
    is_fetch: bool,
    is_final: bool,
    acknowledgements: Vec<(TopicPartition, Acknowledgements)>,
    /// When the request times out. Normally `None` for a fetch, which may wait at the broker indefinitely.
    deadline: Option<Time>,
    /// Whether the network may have dropped the request or its response. If so, the deadline is never cleared.
    may_be_lost: bool,
    since: Time,
    /// When the fetch stops waiting for records. `None` while the consumer's next fetch would be identical.
    expires: Option<Time>,
}

impl Sent {
    fn new(request: u64, acknowledgements: Vec<(TopicPartition, Acknowledgements)>, now: Time) -> Sent {
        Sent {
            request,
            is_fetch: false,
            is_final: false,
            acknowledgements,
            deadline: Some(now + REQUEST_TIMEOUT),
            may_be_lost: false,
            since: now,
            expires: None,
        }
    }

    /// Returns whether this is a fetch that waits at the leader until records arrive. A fetch that carries
    /// acknowledgements expires instead.
    fn is_repeated(&self) -> bool {
        self.is_fetch && self.acknowledgements.is_empty()
    }
}

impl Session {
    pub fn has_request_in_flight(&self) -> bool {
        self.sent.is_some()
    }

    pub fn due(&self) -> Option<Time> {
        self.sent.as_ref().and_then(|sent| sent.deadline)
    }

    /// Sets a deadline for the request in flight, because the broker has stopped responding.
    pub fn set_deadline(&mut self, deadline: Time) {
        if let Some(sent) = &mut self.sent {
            sent.deadline.get_or_insert(deadline);
        }
    }

    /// Clears a fetch's deadline, because the broker has started responding again.
    pub fn clear_deadline(&mut self) {
        if let Some(sent) = self.sent.as_mut().filter(|sent| sent.is_fetch && !sent.may_be_lost) {
            sent.deadline = None;
        }
    }

    /// Handles a cut network link to the broker. The request in flight times out even if the link is restored.
    pub fn link_cut(&mut self, deadline: Time) {
        self.set_deadline(deadline);
        if let Some(sent) = &mut self.sent {
            sent.may_be_lost = true;
        }
    }

    pub fn next_wake(&self) -> Option<Time> {
        let sent = self.sent.as_ref()?;
        sent.expires.into_iter().chain(sent.deadline).min()
    }

    fn is_committing(&self) -> bool {
        !self.for_acknowledge.is_empty() || self.sent.as_ref().is_some_and(|sent| !sent.is_fetch)
    }

    /// Schedules a pending fetch to expire if the member now needs other partitions or has acknowledgements to send.
    fn review_fetch(&mut self, broker: u32, wanted: &[TopicPartition], wait_max: Duration, outbox: &mut Outbox) {
        let Some(sent) = self.sent.as_mut().filter(|sent| sent.is_repeated()) else { return };
        let now = outbox.now();
        if self.partitions == wanted && self.for_fetch.is_empty() {
            sent.expires = None;
            return;
        }
        let expires = sent.expires.get_or_insert(ShareFetch::wait_end(sent.since, wait_max, now));
        if *expires <= now {
            outbox.wake(outbox.broker_target(broker), now, Timer::ShareFetchExpired { request: sent.request });
            *expires = now + wait_max.max(EXPIRY_RETRY_MIN);
        }
    }
}

impl ShareConsumer {
    /// Sends pending commits. Sends fetches only after all commits have completed.
    pub(super) fn send_requests(&mut self, outbox: &mut Outbox) {
        if self.is_closed {
            return;
        }
        let is_final = self.is_ending_sessions();
        let has_request = |(_, session): &(&u32, &Session)| is_final || !session.for_acknowledge.is_empty();
        for broker in self.sessions.iter().filter(has_request).map(|(broker, _)| *broker).collect::<Vec<_>>() {
            self.send_acknowledgements(broker, is_final, outbox);
        }
        let fetches = self.wants_records && !self.sessions.values().any(Session::is_committing);
        let wanted = if fetches { self.partitions_by_leader(outbox.now()) } else { LiteMap::new() };
        for (broker, partitions) in &wanted {
            self.send_fetch(*broker, partitions, outbox);
        }
        let wait_max = self.plan.member.settings.limits.wait_max;
        for (broker, session) in self.sessions.iter_mut() {
            session.review_fetch(*broker, wanted.get(broker).map_or(&[], Vec::as_slice), wait_max, outbox);
        }
    }

    /// Returns the partitions to fetch from each broker. The list is empty if only acknowledgements must be sent.
    fn partitions_by_leader(&mut self, now: Time) -> LiteMap<u32, Vec<TopicPartition>> {
        let mut wanted: LiteMap<u32, Vec<TopicPartition>> = LiteMap::new();
        for partition in &self.assigned {
            match self.metadata.leader(&partition.topic, partition.partition) {
                Some(leader) if self.not_before.get(partition).is_none_or(|(at, _)| *at <= now) => {
                    wanted.entry(leader).or_default().push(partition.clone());
                }
                Some(_) => {}
                None => self.metadata.request(RefreshReason::Error),
            }
        }
        for (broker, _) in self.sessions.iter().filter(|(_, session)| !session.for_fetch.is_empty()) {
            wanted.entry(*broker).or_default();
        }
        wanted
    }

    fn send_fetch(&mut self, broker: u32, wanted: &[TopicPartition], outbox: &mut Outbox) {
        let session = self.sessions.entry(broker).or_default();
        if session.sent.is_some() || !self.connections.may_send(broker, outbox.now()) {
            return;
        }
        let (epoch, queued) = (session.epoch, session.for_fetch.take());
        let acknowledgements = self.keep_sendable(broker, queued, &|_| epoch > 0, outbox);
        if wanted.is_empty() && acknowledgements.is_empty() {
            return;
        }
        let session = self.sessions.entry(broker).or_default();
        let settings = &self.plan.member.settings;
        for added in wanted.iter().filter(|partition| epoch == 0 || !session.partitions.contains(partition)) {
            self.buffer.expect_empty(broker, added, outbox.now() + settings.limits.wait_max);
        }
        session.partitions = wanted.to_vec();
        session.partitions.extend(session.committed.drain(..).filter(|partition| !wanted.contains(partition)));
        let renews = acknowledgements.iter().flat_map(|(_, acks)| acks).any(|(_, ack)| *ack == AcknowledgeType::Renew);
        let requested = ShareFetch {
            group: settings.member.group.clone().unwrap_or_default(),
            member: Rc::clone(self.member.id()),
            epoch,
            partitions: session.partitions.clone(),
            acknowledgements: acknowledgements.clone(),
            records_max: if renews { 0 } else { settings.records_max },
            is_limited: self.plan.is_limited,
            wait_max: settings.limits.wait_max,
            sender: self.target(),
        };
        let request = self.send(Api::ShareFetch, broker, Payload::ShareFetch(requested), outbox);
        let sent = Sent::new(request, acknowledgements, outbox.now());
        let deadline = sent.deadline.filter(|_| self.silent.contains(&broker));
        self.sessions.entry(broker).or_default().sent = Some(Sent { is_fetch: true, deadline, ..sent });
    }

    /// Sends ShareAcknowledge if no request is in flight. `is_final` closes the session, which releases its records.
    fn send_acknowledgements(&mut self, broker: u32, is_final: bool, outbox: &mut Outbox) {
        let Some(session) = self.sessions.get_mut(&broker).filter(|session| session.sent.is_none()) else { return };
        if is_final {
            session.for_acknowledge.append(&mut session.for_fetch);
        }
        let (epoch, partitions, queued) = (session.epoch, session.partitions.clone(), session.for_acknowledge.take());
        let is_in_session = |partition: &TopicPartition| epoch > 0 && (is_final || partitions.contains(partition));
        let acknowledgements = self.keep_sendable(broker, queued, &is_in_session, outbox);
        if is_final && epoch == 0 {
            self.sessions.remove(&broker);
            return;
        }
        if acknowledgements.is_empty() && !is_final {
            return;
        }
        let requested = ShareAcknowledge {
            group: self.plan.member.settings.member.group.clone().unwrap_or_default(),
            member: Rc::clone(self.member.id()),
            epoch: if is_final { FINAL_EPOCH } else { epoch },
            acknowledgements: acknowledgements.clone(),
            sender: self.target(),
        };
        let request = self.send(Api::ShareAcknowledge, broker, Payload::ShareAcknowledge(requested), outbox);
        let session = self.sessions.entry(broker).or_default();
        for (partition, _) in &acknowledgements {
            if !session.committed.contains(partition) {
                session.committed.push(partition.clone());
            }
        }
        session.sent = Some(Sent { is_final, ..Sent::new(request, acknowledgements, outbox.now()) });
    }

    /// Lets the pending fetches expire, because a frozen process does not repeat them.
    pub(super) fn abandon_fetches(&self, outbox: &mut Outbox) {
        for (broker, session) in &self.sessions {
            if let Some(sent) = session.sent.as_ref().filter(|sent| sent.is_repeated()) {
                let end = ShareFetch::wait_end(sent.since, self.plan.member.settings.limits.wait_max, outbox.now());
                outbox.wake(outbox.broker_target(*broker), end, Timer::ShareFetchExpired { request: sent.request });
            }
        }
    }

    /// Removes a request that has been answered. Returns the broker's id and the request.
    fn responded(&mut self, request: u64) -> Option<(u32, Sent)> {
        let is_it = |session: &Session| session.sent.as_ref().is_some_and(|sent| sent.request == request);
        let broker = self.sessions.iter().find(|(_, session)| is_it(session)).map(|(broker, _)| *broker)?;
        let sent = self.sessions.get_mut(&broker)?.sent.take()?;
        self.connections.responded(broker);
        Some((broker, sent))
    }

    pub(super) fn fetch_response(
        &mut self,
        request: u64,
        result: &Result<ShareFetched, KafkaError>,
        outbox: &mut Outbox,
    ) {
        let Some((broker, sent)) = self.responded(request) else { return };
        self.buffer.fetch_ended(broker, outbox.now());
        let fetched = match result {
            Ok(fetched) => fetched,
            Err(error) => return self.session_failed(broker, sent.acknowledgements, error, outbox),
        };
        self.count_epoch(broker);
        self.settle(sent.acknowledgements, &fetched.acknowledged, outbox);
        for (partition, _) in &fetched.acknowledged {
            if fetched.records.iter().all(|(other, _)| other != partition) {
                self.buffer.expect_empty(broker, partition, outbox.now());
            }
        }
        let mut ends_batch = fetched.ends_batch.iter();
        for (partition, records) in &fetched.records {
            match records {
                Ok(records) => {
                    self.not_before.remove(partition);
                    self.wants_records &= records.is_empty();
                    for (record, &ends_batch) in records.iter().zip(&mut ends_batch) {
                        self.buffer.push(Buffered { broker, record: record.clone(), ends_batch });
                    }
                }
                Err(_) => {
                    let failures = self.not_before.get(partition).map_or(0, |(_, failures)| *failures);
                    let pause = RETRY.pause(failures, &mut self.jitter);
                    self.not_before.insert(partition.clone(), (outbox.now() + pause, failures + 1));
                    self.metadata.request(RefreshReason::Error);
                }
            }
        }
    }

    pub(super) fn acknowledge_response(
        &mut self,
        request: u64,
        result: &Result<PartitionResults, KafkaError>,
        outbox: &mut Outbox,
    ) {
        let Some((broker, sent)) = self.responded(request) else { return };
        match result {
            // Report `not_leader()`, because Kafka's client retries and then fails for lack of a share session.
            Err(_) => self.session_failed(broker, sent.acknowledgements, &not_leader(), outbox),
            Ok(results) => {
                if sent.is_final {
                    self.sessions.remove(&broker);
                } else {
                    self.count_epoch(broker);
                }
                self.settle(sent.acknowledgements, results, outbox);
            }
        }
    }

    fn count_epoch(&mut self, broker: u32) {
        let session = self.sessions.entry(broker).or_default();
        session.epoch = session.epoch.checked_add(1).unwrap_or(1);
    }

    /// Handles an unknown session or an invalid session epoch. The next request opens a new session.
    fn session_failed(
        &mut self,
        broker: u32,
        acknowledgements: Vec<(TopicPartition, Acknowledgements)>,
        error: &KafkaError,
        outbox: &mut Outbox,
    ) {
        if let Some(session) = self.sessions.get_mut(&broker) {
            session.epoch = 0;
        }
        self.settle_all(acknowledgements, error, outbox);
    }

    /// Handles a disconnect. The broker has released the records, and pending acknowledgements may or may not have been
    /// applied.
    pub(super) fn lose_session(&mut self, broker: u32, outbox: &mut Outbox) {
        let Some(mut session) = self.sessions.remove(&broker) else { return };
        self.buffer.fetch_ended(broker, outbox.now());
        session.for_acknowledge.append(&mut session.for_fetch);
        self.settle_all(session.for_acknowledge.take(), &not_leader(), outbox);
        let lost = session.sent.map(|sent| sent.acknowledgements).unwrap_or_default();
        self.settle_all(lost, &disconnected(), outbox);
    }
}
