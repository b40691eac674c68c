//! Builds the response to a follower's fetch, within size limits and throttles.
//!
//! Follows `ReplicaManager.readFromLog` and `ReplicationQuotaManager` of Kafka 4.3.1.

use std::rc::Rc;

use protocol::batch::Batch;
use protocol::event::{BatchView, MessageView};
use protocol::ids::{NodeId, TopicPartition};
use protocol::message::{Payload, ReplicaFetched, ReplicaResponse};
use protocol::time::Time;
use runtime::outbox::{Outbox, OutgoingMessage};
use runtime::queue::Timer;

use super::{CachedPartition, FetchSessions, FetchTrigger, Parked, Session};
use crate::context::Context;
use crate::quota::Transfer;
use crate::replica::{Replica, Replicas};
use crate::throttle::Throttle;

/// The remaining size limit of a response.
struct Budget {
    bytes: u64,
    has_throttle: bool,
    /// The throttle was exceeded before this response.
    is_exceeded: bool,
    /// A partition was left out for that reason.
    has_skipped: bool,
    /// The bytes that count against the throttle.
    counted: u64,
    /// The bytes of bulk transfers that the throttle has granted. Without a grant, they are only added to `held_back`.
    granted: Option<u64>,
    held_back: u64,
}

impl Budget {
    /// Returns whether a bulk transfer may go into this response.
    fn take_granted(&mut self, bytes: u64) -> bool {
        let Some(granted) = self.granted else {
            self.held_back += bytes;
            return false;
        };
        self.granted = Some(granted.saturating_sub(bytes));
        granted > 0
    }
}

/// What a response leaves for later.
struct Remainder {
    /// Some partitions have new offsets but no records, or are throttled.
    awaits_expiry: bool,
    /// Bytes of bulk transfers that have to wait for the throttle.
    held_back: u64,
}

impl FetchSessions {
    /// Responds to a follower's fetch, or parks it if there is nothing to return.
    pub fn serve(
        &mut self,
        follower: u32,
        trigger: FetchTrigger,
        replicas: &Replicas,
        uplink: &mut Throttle,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let Some(session) = self.sessions.get_mut(&follower) else { return };
        let is_due = matches!(trigger, FetchTrigger::Expired);
        let (parked, mut partitions, is_once) = match trigger {
            FetchTrigger::Request { message, failed, is_once } => {
                (Parked { message, since: outbox.now() }, failed, is_once)
            }
            FetchTrigger::Data | FetchTrigger::Expired => match session.parked.take() {
                Some(parked) => (parked, Vec::new(), false),
                None => return,
            },
        };
        let sends_all = is_due || is_once || !partitions.is_empty();
        if self.quota.pace.rate().is_some() {
            self.count_empty_responses(follower, replicas, cx, outbox.now());
        }
        let Remainder { awaits_expiry, held_back } =
            self.collect_response(follower, sends_all, &mut partitions, replicas, cx, outbox.now());
        if held_back > 0 {
            self.wait_for_throttle(follower, held_back, uplink, cx, outbox);
        }
        if !partitions.is_empty() || is_once {
            respond(&parked.message, partitions, is_once, uplink, outbox);
            return;
        }
        let wait = cx.config.fetch_wait;
        let session = self.sessions.get_mut(&follower).expect("it was just there");
        session.parked = Some(parked);
        if awaits_expiry && let Some(expiry) = session.arm(outbox.now(), wait) {
            outbox.wake(cx.target(), expiry, Timer::ReplicaFetchExpired { follower });
        }
    }

    /// Brings the throttle up to date with the followers that are fetching from this broker.
    fn count_empty_responses(&mut self, served: u32, replicas: &Replicas, cx: &Context, now: Time) {
        let wait = cx.config.fetch_wait;
        let is_fetching = |&(follower, session): &(&u32, &Session)| {
            let is_recent = now.since(session.last_fetch(now, wait)) <= wait;
            (*follower == served || is_recent) && follows_any(*follower, session, replicas)
        };
        let since = self.sessions.iter().filter(is_fetching).map(|(_, session)| session.active_since).min();
        self.quota.record_empty_responses(since.unwrap_or(now), wait, now);
    }

    /// Collects the partitions of a response. New offsets alone do not complete a fetch, so a follower learns the high
    /// watermark along with other data, or when its fetch expires.
    ///
    /// Simplified: the first fetch of a partition in a session returns the leader's offsets immediately. Kafka delays
    /// that fetch like any other if there are no records.
    fn collect_response(
        &mut self,
        follower: u32,
        sends_all: bool,
        partitions: &mut Vec<ReplicaFetched>,
        replicas: &Replicas,
        cx: &Context,
        now: Time,
    ) -> Remainder {
        let session = self.sessions.get_mut(&follower).expect("the caller has it");
        let granted = session.granted.filter(|(ready, _)| *ready <= now).map(|(_, bytes)| bytes);
        let mut budget = Budget {
            bytes: u64::from(cx.config.response_bytes),
            has_throttle: self.quota.pace.rate().is_some(),
            is_exceeded: self.quota.is_exceeded(now),
            has_skipped: false,
            counted: 0,
            granted,
            held_back: 0,
        };
        let mut quiet = Vec::new();
        for _ in 0..session.changed.len() {
            let partition = session.changed.pop_front().expect("its length was just taken");
            let Some(followed) = session.partitions.get_mut(&partition) else { continue };
            followed.is_listed = false;
            let Some(replica) = replicas.get(&partition).filter(|replica| replica.leadership().is_some()) else {
                continue;
            };
            let batches = read(replica, followed, follower, cx, &mut budget);
            let has_offsets = followed.sent_high_watermark != Some(replica.log.high_watermark)
                || followed.sent_log_start != replica.log.log_start_offset
                || followed.sent_remote_end != replica.log.remote_end();
            let has_more = batches.is_empty() && followed.fetch_offset < replica.log.log_end_offset;
            if !batches.is_empty() || followed.sent_high_watermark.is_none() {
                if partitions.capacity() == 0 {
                    *partitions = Vec::with_capacity(session.changed.len() + 1);
                }
                partitions.push(partition_response(partition.clone(), replica, followed, batches));
            } else if has_offsets {
                quiet.push(partition.clone());
            }
            if has_more {
                followed.is_listed = true;
                session.changed.push_back(partition);
            }
        }
        let has_quiet = !quiet.is_empty() && !sends_all && partitions.is_empty();
        for partition in quiet {
            let followed = session.partitions.get_mut(&partition).expect("it was just there");
            if !has_quiet {
                let replica = replicas.get(&partition).expect("it was just there");
                partitions.push(partition_response(partition, replica, followed, Vec::new()));
            } else if !followed.is_listed {
                followed.is_listed = true;
                session.changed.push_back(partition);
            }
        }
        if granted.is_some() {
            session.granted = None;
        }
        if budget.counted > 0 {
            self.quota.record(budget.counted, now);
        }
        Remainder { awaits_expiry: has_quiet || budget.has_skipped, held_back: budget.held_back }
    }

    /// Sets a timer for when the throttle lets `bytes` pass, unless the follower is waiting already.
    fn wait_for_throttle(&mut self, follower: u32, bytes: u64, uplink: &Throttle, cx: &Context, outbox: &mut Outbox) {
        let session = self.sessions.get_mut(&follower).expect("the caller has it");
        if session.granted.is_some() {
            return;
        }
        // A quota limits bytes per elapsed time, so the time on the wire counts toward the wait.
        let since = outbox.now() - uplink.time_for(bytes);
        let ready = self.quota.pace.take(outbox.now(), since, bytes);
        session.granted = Some((ready, bytes));
        outbox.wake(cx.target(), ready, Timer::ThrottleFree { follower });
    }
}

fn respond(
    message: &MessageView,
    partitions: Vec<ReplicaFetched>,
    is_once: bool,
    uplink: &mut Throttle,
    outbox: &mut Outbox,
) {
    let count = |fetched: &ReplicaFetched| match &fetched.answer {
        ReplicaResponse::Records { batches, .. } => batches.len(),
        _ => 0,
    };
    let mut views: Vec<BatchView> = Vec::with_capacity(partitions.iter().map(count).sum());
    for fetched in &partitions {
        let ReplicaResponse::Records { batches, .. } = &fetched.answer else { continue };
        for batch in batches {
            views.push(batch.view(&fetched.partition));
        }
    }
    let bytes = views.iter().map(|view| u64::from(view.size_bytes)).sum();
    let NodeId::Broker { id } = message.from else { panic!("followers are brokers") };
    let is_notable = is_once || !views.is_empty();
    let payload = Payload::ReplicaFetchResponse { request: message.id, partitions };
    let mut outgoing = OutgoingMessage::response(message, outbox.broker_target(id), payload, is_notable);
    outgoing.batches = views;
    outgoing.held_until = uplink.take(outbox.now(), outbox.now(), bytes);
    outbox.send(outgoing);
}

/// Whether a session has a partition that its follower still replicates from this broker.
fn follows_any(follower: u32, session: &Session, replicas: &Replicas) -> bool {
    session.partitions.iter().any(|(topic, partition, _)| {
        let replica = replicas.get(&TopicPartition { topic: Rc::clone(topic), partition });
        let leadership = replica.and_then(|replica| replica.leadership());
        leadership.is_some_and(|leadership| leadership.remotes.iter().any(|remote| remote.id == follower))
    })
}

/// Reads batches for a follower, within the response's size limit and the throttle.
fn read(
    replica: &Replica,
    followed: &CachedPartition,
    follower: u32,
    cx: &Context,
    budget: &mut Budget,
) -> Vec<Rc<Batch>> {
    let log = &replica.log;
    let bytes_left = budget.bytes.min(u64::from(cx.config.fetch_bytes));
    if followed.fetch_offset >= log.log_end_offset || bytes_left == 0 {
        return Vec::new();
    }
    let is_in_sync = || replica.leadership().is_some_and(|leadership| leadership.isr.contains(&follower));
    let is_throttled = replica.leader_throttled && budget.has_throttle && !is_in_sync();
    if is_throttled && budget.is_exceeded {
        budget.has_skipped = true;
        return Vec::new();
    }
    let batches = log.read(followed.fetch_offset, bytes_left as u32, log.log_end_offset);
    if replica.leader_throttled {
        let has_more = batches.last().is_some_and(|last| last.end() < log.log_end_offset);
        match Transfer::of(&batches, has_more, log, &cx.config) {
            Transfer::Fetch(bytes) => budget.counted += bytes,
            Transfer::Bulk(bytes) if is_throttled && !budget.take_granted(bytes) => return Vec::new(),
            Transfer::Bulk(_) => {}
        }
    }
    budget.bytes = budget.bytes.saturating_sub(batches.iter().map(|batch| u64::from(batch.size_bytes)).sum());
    batches
}

fn partition_response(
    partition: TopicPartition,
    replica: &Replica,
    followed: &mut CachedPartition,
    batches: Vec<Rc<Batch>>,
) -> ReplicaFetched {
    let (high_watermark, log_start_offset) = (replica.log.high_watermark, replica.log.log_start_offset);
    followed.sent_high_watermark = Some(high_watermark);
    followed.sent_log_start = log_start_offset;
    let remote = replica.log.remote();
    followed.sent_remote_end = replica.log.remote_end();
    ReplicaFetched { partition, answer: ReplicaResponse::Records { batches, high_watermark, log_start_offset, remote } }
}
