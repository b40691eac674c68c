//! Message timeouts, request timeouts and disconnects.
//!
//! Follows `rd_kafka_broker_producer_serve`, `rd_kafka_broker_timeout_scan` and `rd_kafka_topic_scan_all` of librdkafka
//! 2.16.0. They scan once a second, so a timeout is only noticed at the next scan.

use std::rc::Rc;

use protocol::error::KafkaError;
use protocol::event::{EventKind, MessageView, RefreshReason};
use protocol::sorting::Order;
use protocol::time::{Duration, Time};
use runtime::outbox::Outbox;

use super::Librdkafka;
use super::identity::IdState;
use super::message::{Key, Message};
use crate::librdkafka::errors;

/// The interval between timeout scans.
const SCAN: Duration = Duration::from_secs(1);
/// Simplified: librdkafka's scan for timeouts runs 100 ms before each full second of the producer's life, a value tuned
/// to the recordings. In the real library the phase depends on when its threads started.
const HEAD_START: Duration = Duration::from_millis(100);

impl Librdkafka {
    /// The first scan at or after `time`.
    fn scan_at(&self, time: Time) -> Time {
        let passed = (time + HEAD_START).since(self.started).0.div_ceil(SCAN.0);
        Time((self.started.0 + passed * SCAN.0).saturating_sub(HEAD_START.0))
    }

    /// Expires requests and messages, at most once a second.
    pub(super) fn scan(&mut self, outbox: &mut Outbox) {
        let now = outbox.now();
        if self.scanned.is_some_and(|last| self.scan_at(Time(last.0 + 1)) > now) {
            return;
        }
        self.scanned = Some(now);
        self.scan_requests(outbox);
        self.scan_messages(outbox);
    }

    /// A request timeout closes the connection, which fails every request in flight to that broker.
    fn scan_requests(&mut self, outbox: &mut Outbox) {
        let now = outbox.now();
        let late = |(broker, deadline): (u32, Time)| (deadline <= now).then_some(broker);
        let produce = self.requests.values().map(|request| (request.broker, request.deadline));
        let mut brokers: Vec<u32> = produce.chain(self.request_deadlines()).filter_map(late).collect();
        brokers.order();
        brokers.dedup();
        for broker in brokers {
            self.lose_connection(broker, "_TIMED_OUT", true, outbox);
        }
    }

    /// The broker and deadline of each request in flight other than Produce.
    fn request_deadlines(&self) -> impl Iterator<Item = (u32, Time)> {
        let probes = self.probes.values().copied();
        let identity = self.identity.as_ref().and_then(|own| match own.state {
            IdState::Requested { broker, deadline, .. } => Some((broker, deadline)),
            _ => None,
        });
        let txn = self.txn.iter().flat_map(|txn| txn.request_deadlines());
        probes.chain(identity).chain(self.query.request_deadlines()).chain(txn)
    }

    fn scan_messages(&mut self, outbox: &mut Outbox) {
        let now = outbox.now();
        for name in self.topics.keys().cloned().collect::<Vec<_>>() {
            let Some(topic) = self.topics.get_mut(&name) else { continue };
            let late = topic.unassigned.take_expired(now);
            let mut all: Vec<(Key, Vec<Message>)> = Vec::new();
            for (number, partition) in (0..).zip(topic.partitions_mut()) {
                let late = partition.queue.take_expired(now);
                if !late.is_empty() {
                    all.push(((Rc::clone(&name), number), late));
                }
            }
            if late.is_empty() && all.is_empty() {
                continue;
            }
            let error = errors::plain("_MSG_TIMED_OUT");
            self.report_failed(late, None, &error, outbox);
            for (key, late) in all {
                if self.identity.is_some() {
                    let text = format!("{} message(s) timed out on {} [{}]", late.len(), key.0, key.1);
                    self.drain("_TIMED_OUT", text);
                }
                self.report_failed(late, Some(&key), &error, outbox);
            }
        }
    }

    /// Fails the requests in flight to a broker. `is_read` means that the broker may still read some of them.
    pub(super) fn lose_connection(&mut self, broker: u32, reason: &str, is_read: bool, outbox: &mut Outbox) {
        let lost = self.requests.ids_at(broker);
        let unread: &[u64] = if is_read { &lost } else { &[] };
        self.brokers.broke(broker, unread, outbox.next_message_id(), outbox.now());
        self.query.lost(broker);
        self.query.want(RefreshReason::Error);
        self.probes.retain(|_, (other, _)| *other != broker);
        if let Some(own) = &mut self.identity
            && matches!(own.state, IdState::Requested { broker: requested, .. } if requested == broker)
        {
            own.state = IdState::RequestAt(outbox.now());
        }
        self.coordinator_lost(broker);
        let error = KafkaError::new(reason, "", errors::text(reason));
        for id in lost {
            let request = self.requests.remove(id).expect("it was just listed");
            self.settle(request, Err(error.clone().into()), outbox);
        }
    }

    /// Handles a closed connection or a failed connection attempt.
    pub fn broker_disconnected(&mut self, broker: u32, outbox: &mut Outbox) {
        if self.brokers.is_used(broker) {
            self.lose_connection(broker, "_TRANSPORT", false, outbox);
            self.run(outbox);
        }
    }

    /// Whether a message was sent on a connection that has since closed.
    pub fn has_lost(&self, message: &MessageView) -> bool {
        self.brokers.has_lost(message)
    }

    /// Drops a message that was sent on a closed connection.
    pub fn lose(&mut self, message: &Rc<MessageView>, outbox: &mut Outbox) {
        outbox.emit_cause(EventKind::MessageLost { message: Rc::clone(message) });
        if let Some(broker) = self.requests.get(message.id).map(|request| request.broker) {
            self.lose_connection(broker, "_TRANSPORT", false, outbox);
            self.run(outbox);
        }
    }

    /// Injects a disconnect. The requests in flight are lost; if there are none, the next Produce request is.
    pub fn disconnect(&mut self, outbox: &mut Outbox) {
        if self.requests.is_empty() {
            self.breaks_next = true;
            return;
        }
        for broker in self.brokers.used() {
            self.lose_connection(broker, "_TRANSPORT", false, outbox);
        }
        self.run(outbox);
    }

    /// The time of the next scan that will find a timeout.
    pub(super) fn next_scan(&self) -> Option<Time> {
        let queued = self.topics.values().flat_map(|topic| {
            topic.unassigned.front().and_then(|message| message.expires).into_iter().chain(topic.backlog.first_expiry)
        });
        let request_deadlines = self.request_deadlines().map(|(_, deadline)| deadline);
        queued.chain(request_deadlines).chain(self.requests.next_deadline()).min().map(|at| self.scan_at(at))
    }
}
