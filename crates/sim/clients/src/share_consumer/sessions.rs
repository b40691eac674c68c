//! Share sessions: the fetches and acknowledgements for each leader.
//!
//! Follows `ShareConsumeRequestManager` and `ShareSessionHandler` of Kafka 4.3.1. Each broker has one request in flight
//! at a time, and acknowledgements are piggybacked on the next fetch if there is one.

use std::collections::BTreeMap;
use std::rc::Rc;

use protocol::error::KafkaError;
use protocol::event::{Api, RefreshReason};
use protocol::ids::TopicPartition;
use protocol::message::{Acknowledgements, PartitionResults, Payload, ShareAcknowledge, ShareFetch, ShareFetched};
use protocol::share::{AcknowledgeType, AcknowledgementResult, ShareEvent};
use protocol::sorting;
use protocol::time::Time;
use runtime::outbox::Outbox;
use runtime::queue::Timer;

use super::{RETRY, ShareConsumer};
use crate::connections::REQUEST_TIMEOUT;

/// The epoch that ends a session.
const FINAL_EPOCH: i32 = -1;

/// The session with one broker.
#[derive(Clone, Debug, Default)]
pub(super) struct Session {
    /// The epoch of the next request; 0 opens the session.
    epoch: i32,
    /// The request in flight.
    sent: Option<Sent>,
    /// The acknowledgements that have not been sent.
    waiting: BTreeMap<TopicPartition, BTreeMap<u64, AcknowledgeType>>,
}

#[derive(Clone, Debug)]
struct Sent {
    request: u64,
    is_fetch: bool,
    is_final: bool,
    acknowledgements: Vec<(TopicPartition, Acknowledgements)>,
    /// `None` for a fetch, which may wait at the broker indefinitely.
    deadline: Option<Time>,
    /// The network may have dropped the request or its response, so the deadline stays.
    may_be_lost: bool,
}

impl Session {
    pub fn due(&self) -> Option<Time> {
        self.sent.as_ref().and_then(|sent| sent.deadline)
    }

    /// Sets a deadline, because the broker has stopped responding.
    pub fn set_deadline(&mut self, deadline: Time) {
        if let Some(sent) = &mut self.sent {
            sent.deadline.get_or_insert(deadline);
        }
    }

    /// Clears a fetch's deadline, because the broker responds again.
    pub fn clear_deadline(&mut self) {
        if let Some(sent) = self.sent.as_mut().filter(|sent| sent.is_fetch && !sent.may_be_lost) {
            sent.deadline = None;
        }
    }

    /// The link to the broker is cut. Whatever happens next, the request times out.
    pub fn link_cut(&mut self, deadline: Time) {
        self.set_deadline(deadline);
        if let Some(sent) = &mut self.sent {
            sent.may_be_lost = true;
        }
    }

    fn take_waiting(&mut self) -> Vec<(TopicPartition, Acknowledgements)> {
        let waiting = std::mem::take(&mut self.waiting);
        waiting.into_iter().map(|(partition, ack)| (partition, ack.into_iter().collect())).collect()
    }
}

impl ShareConsumer {
    /// Queues the application's acknowledgements for the next requests.
    pub(super) fn queue_acknowledgements(&mut self) -> Vec<(TopicPartition, u64)> {
        let mut handed = Vec::new();
        for held in self.held.iter_mut().filter(|held| !held.is_sent) {
            let Some(ack) = held.ack else { continue };
            held.is_sent = true;
            let session = self.sessions.entry(held.broker).or_default();
            let partition = &held.record.partition;
            session.waiting.entry(partition.clone()).or_default().insert(held.record.offset, ack);
            handed.push((partition.clone(), held.record.offset));
        }
        handed
    }

    /// Sends acknowledgements, and fetches if the application is polling and the buffer is empty.
    pub(super) fn send_requests(&mut self, outbox: &mut Outbox) {
        if self.is_closed {
            return;
        }
        let now = outbox.now();
        let mut wanted: BTreeMap<u32, Vec<TopicPartition>> = BTreeMap::new();
        if self.is_polling() && self.buffer.is_empty() {
            let mut is_leaderless = false;
            for partition in &self.assigned {
                match self.metadata.leader(&partition.topic, partition.partition) {
                    Some(leader) if self.not_before.get(partition).is_none_or(|(at, _)| *at <= now) => {
                        wanted.entry(leader).or_default().push(partition.clone());
                    }
                    Some(_) => {}
                    None => is_leaderless = true,
                }
            }
            if is_leaderless {
                self.metadata.request(RefreshReason::Error);
            }
        }
        let saying = self.sessions.iter().filter(|(_, session)| !session.waiting.is_empty()).map(|(broker, _)| *broker);
        let brokers = sorting::set(wanted.keys().copied().chain(saying));
        for broker in brokers {
            let session = self.sessions.entry(broker).or_default();
            if session.sent.is_some() || !self.connections.may_send(broker, now) {
                continue;
            }
            // Records cannot be acknowledged without an open session.
            if session.epoch == 0 && !session.waiting.is_empty() {
                let lost = session.take_waiting();
                self.settle_all(lost, &KafkaError::protocol("SHARE_SESSION_NOT_FOUND"), outbox);
            }
            match wanted.remove(&broker) {
                Some(partitions) => self.send_fetch(broker, partitions, outbox),
                None => self.send_acknowledgements(broker, false, outbox),
            }
        }
    }

    fn send_fetch(&mut self, broker: u32, partitions: Vec<TopicPartition>, outbox: &mut Outbox) {
        let settings = &self.plan.member.settings;
        let session = self.sessions.entry(broker).or_default();
        let acknowledgements = session.take_waiting();
        let requested = ShareFetch {
            group: settings.member.group.clone().unwrap_or_default(),
            member: Rc::clone(self.member.id()),
            epoch: session.epoch,
            partitions,
            acknowledgements: acknowledgements.clone(),
            records_max: settings.records_max,
            is_limited: self.plan.is_limited,
            wait_max: settings.limits.wait_max,
            sender: self.target(),
        };
        let request = self.send(Api::ShareFetch, broker, Payload::ShareFetch(requested), outbox);
        let deadline = self.silent.contains(&broker).then(|| outbox.now() + REQUEST_TIMEOUT);
        let sent = Sent { request, is_fetch: true, is_final: false, acknowledgements, deadline, may_be_lost: false };
        self.sessions.entry(broker).or_default().sent = Some(sent);
    }

    fn send_acknowledgements(&mut self, broker: u32, is_final: bool, outbox: &mut Outbox) {
        let session = self.sessions.entry(broker).or_default();
        if session.waiting.is_empty() && !is_final {
            return;
        }
        let acknowledgements = session.take_waiting();
        let requested = ShareAcknowledge {
            group: self.plan.member.settings.member.group.clone().unwrap_or_default(),
            member: Rc::clone(self.member.id()),
            epoch: if is_final { FINAL_EPOCH } else { session.epoch },
            acknowledgements: acknowledgements.clone(),
            sender: self.target(),
        };
        let request = self.send(Api::ShareAcknowledge, broker, Payload::ShareAcknowledge(requested), outbox);
        let deadline = Some(outbox.now() + REQUEST_TIMEOUT);
        let sent = Sent { request, is_fetch: false, is_final, acknowledgements, deadline, may_be_lost: false };
        self.sessions.entry(broker).or_default().sent = Some(sent);
    }

    /// Closes all sessions, which releases their records. Does not wait for a pending fetch.
    pub(super) fn end_sessions(&mut self, outbox: &mut Outbox) {
        let open = self.sessions.iter().filter(|(_, session)| session.epoch > 0 || session.sent.is_some());
        let open: Vec<u32> = open.map(|(broker, _)| *broker).collect();
        self.sessions.retain(|broker, _| open.contains(broker));
        for broker in open {
            let is_reachable = self.connections.may_send(broker, outbox.now());
            let before = self.sessions.get_mut(&broker).and_then(|session| session.sent.take());
            if let Some(before) = before.filter(|before| !before.acknowledgements.is_empty()) {
                // Their response will be ignored.
                self.settle_all(before.acknowledgements, &disconnected(), outbox);
            }
            if is_reachable {
                self.send_acknowledgements(broker, true, outbox);
            }
        }
        self.buffer.clear();
    }

    /// Whether all sessions have ended.
    pub(super) fn have_sessions_ended(&self) -> bool {
        self.sessions.values().all(|session| session.sent.is_none())
    }

    /// Completes a request and returns it with its broker.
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
        let fetched = match result {
            Ok(fetched) => fetched,
            Err(error) => return self.session_failed(broker, sent.acknowledgements, error, outbox),
        };
        self.count_epoch(broker);
        self.settle(sent.acknowledgements, &fetched.acknowledged, outbox);
        for (partition, records) in &fetched.records {
            match records {
                Ok(records) => {
                    self.not_before.remove(partition);
                    self.buffer.extend(records.iter().map(|record| (broker, record.clone())));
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
            Err(error) => self.session_failed(broker, sent.acknowledgements, error, outbox),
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
        let mut lost = session.take_waiting();
        lost.extend(session.sent.into_iter().flat_map(|sent| sent.acknowledgements));
        self.settle_all(lost, &disconnected(), outbox);
    }

    fn settle_all(&mut self, ack: Vec<(TopicPartition, Acknowledgements)>, error: &KafkaError, outbox: &mut Outbox) {
        let results: PartitionResults =
            ack.iter().map(|(partition, _)| (partition.clone(), Err(error.clone()))).collect();
        self.settle(ack, &results, outbox);
    }

    /// Applies the results of acknowledgements.
    fn settle(
        &mut self,
        ack: Vec<(TopicPartition, Acknowledgements)>,
        results: &PartitionResults,
        outbox: &mut Outbox,
    ) {
        let mut reported = Vec::new();
        for (partition, ack) in ack {
            let result = results.iter().find(|(other, _)| *other == partition).map(|(_, result)| result.clone());
            let error = result.unwrap_or_else(|| Err(disconnected())).err();
            for (offset, ack) in &ack {
                self.settle_one(&partition, *offset, *ack, error.is_none());
            }
            let offsets: Vec<u64> = ack.into_iter().map(|(offset, _)| offset).collect();
            self.note_result(&partition, &offsets, error.as_ref());
            reported.push(AcknowledgementResult { partition, offsets, error });
        }
        if !reported.is_empty() {
            let consumer = Rc::clone(self.name());
            self.emit(ShareEvent::AcknowledgementsReturned { consumer, results: reported }, outbox);
        }
    }

    fn settle_one(&mut self, partition: &TopicPartition, offset: u64, ack: AcknowledgeType, is_taken: bool) {
        let place = self.held.iter().position(|held| held.is_sent && held.is_at(partition, offset));
        let Some(place) = place else { return };
        if ack == AcknowledgeType::Renew && is_taken {
            let held = &mut self.held[place];
            (held.ack, held.is_sent, held.is_renewed) = (None, false, true);
            return;
        }
        self.held.remove(place);
        let kind = match ack {
            AcknowledgeType::Accept => 0,
            AcknowledgeType::Release => 1,
            AcknowledgeType::Reject => 2,
            AcknowledgeType::Renew => return,
        };
        self.acknowledged_counts[kind] += u64::from(is_taken);
    }

    /// Lets pending fetches time out at the broker, because the application is no longer in `poll`.
    pub(super) fn poll_returned(&mut self, outbox: &mut Outbox) {
        for (broker, session) in &self.sessions {
            if let Some(sent) = session.sent.as_ref().filter(|sent| sent.is_fetch) {
                let target = outbox.broker_target(*broker);
                outbox.wake(target, outbox.now(), Timer::SharePollEnded { request: sent.request });
            }
        }
    }
}

/// The error for a response that never arrives.
fn disconnected() -> KafkaError {
    KafkaError::new("NETWORK_EXCEPTION", "DisconnectException", "")
}
