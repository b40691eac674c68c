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

use super::{CachedPartition, FetchSessions, FetchTrigger, Parked};
use crate::context::Context;
use crate::replica::{Replica, Replicas};
use crate::throttle::Throttle;

/// The remaining size limit of a response.
struct Budget {
    bytes: u64,
    /// The bytes that the throttle has granted. Without a grant, throttled bytes are only added to `held_back`.
    granted: Option<u64>,
    held_back: u64,
}

/// What a response leaves for later.
struct Remainder {
    /// Some partitions have new offsets but no records.
    has_quiet: bool,
    /// Bytes that have to wait for the throttle.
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
        let Remainder { has_quiet, held_back } =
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
        if has_quiet && let Some(expiry) = session.arm(outbox.now(), wait) {
            outbox.wake(cx.target(), expiry, Timer::ReplicaFetchExpired { follower });
        }
    }

    /// Collects the partitions of a response. Offsets without records are included if the request named the partition,
    /// or along with other data.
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
        let mut budget = Budget { bytes: u64::from(cx.config.response_bytes), granted, held_back: 0 };
        let mut quiet = Vec::new();
        for _ in 0..session.changed.len() {
            let partition = session.changed.pop_front().expect("its length was just taken");
            let Some(followed) = session.partitions.get_mut(&partition) else { continue };
            followed.is_listed = false;
            let Some(replica) = replicas.get(&partition).filter(|replica| replica.leadership().is_some()) else {
                continue;
            };
            let is_throttled = self.leader_throttle.is_on() && is_throttled(replica, follower);
            let batches = read(replica, followed, is_throttled, cx.config.fetch_bytes, &mut budget);
            let is_named = std::mem::take(&mut followed.is_named);
            let has_offsets = followed.sent_high_watermark != Some(replica.log.high_watermark)
                || followed.sent_log_start != replica.log.log_start_offset
                || followed.sent_remote_end != replica.log.remote_end();
            let has_more = batches.is_empty() && followed.fetch_offset < replica.log.log_end_offset;
            if !batches.is_empty() || (is_named && has_offsets) {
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
        Remainder { has_quiet, held_back: budget.held_back }
    }

    /// Sets a timer for when the throttle lets `bytes` pass, unless the follower is waiting already.
    fn wait_for_throttle(&mut self, follower: u32, bytes: u64, uplink: &Throttle, cx: &Context, outbox: &mut Outbox) {
        let session = self.sessions.get_mut(&follower).expect("the caller has it");
        if session.granted.is_some() {
            return;
        }
        // A quota limits bytes per elapsed time, so the time on the wire counts toward the wait.
        let since = outbox.now() - uplink.time_for(bytes);
        let ready = self.leader_throttle.take(outbox.now(), since, bytes);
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

/// Whether the leader throttle applies to this follower. In-sync followers are never throttled.
fn is_throttled(replica: &Replica, follower: u32) -> bool {
    let is_in_sync = replica.leadership().is_some_and(|leadership| leadership.isr.contains(&follower));
    replica.leader_throttled && !is_in_sync
}

/// Reads batches for a follower, within the response's size limit.
fn read(
    replica: &Replica,
    followed: &CachedPartition,
    is_throttled: bool,
    bytes_max: u32,
    budget: &mut Budget,
) -> Vec<Rc<Batch>> {
    let log = &replica.log;
    let bytes_left = budget.bytes.min(u64::from(bytes_max));
    if followed.fetch_offset >= log.log_end_offset || bytes_left == 0 || (is_throttled && budget.granted == Some(0)) {
        return Vec::new();
    }
    let batches = log.read(followed.fetch_offset, bytes_left as u32, log.log_end_offset);
    let bytes: u64 = batches.iter().map(|batch| u64::from(batch.size_bytes)).sum();
    if is_throttled {
        let Some(granted) = &mut budget.granted else {
            budget.held_back += bytes;
            return Vec::new();
        };
        *granted = granted.saturating_sub(bytes);
    }
    budget.bytes = budget.bytes.saturating_sub(bytes);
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
