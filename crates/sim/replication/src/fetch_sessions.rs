//! The leader's side of replication: the fetch session of each follower.
//!
//! Follows `DelayedFetch` and `FetchSession` (KIP-227) of Kafka 4.3.1. A fetch that finds nothing is parked. In Kafka
//! it returns empty after `replica.fetch.wait.max.ms` and is sent again. Here it stays parked until there is something
//! to return, and new offsets alone are returned when Kafka's fetch would have expired.

mod serving;

use std::collections::{BTreeSet, VecDeque};
use std::rc::Rc;

use litemap::LiteMap;
use protocol::event::MessageView;
use protocol::heap;
use protocol::ids::TopicPartition;
use protocol::message::{ReplicaFetch, ReplicaFetchPartition, ReplicaFetched};
use protocol::time::{Duration, Time};
use runtime::outbox::Outbox;
use runtime::partition_map::PartitionMap;
use runtime::queue::Timer;

use crate::configs::BrokerConfig;
use crate::context::Context;
use crate::quota::ReplicationQuota;
use crate::replica::Replicas;
use crate::throttle::Throttle;

/// The fetch sessions at a leader.
#[derive(Clone, Debug)]
pub(crate) struct FetchSessions {
    /// By follower.
    sessions: LiteMap<u32, Session>,
    quota: ReplicationQuota,
}

/// What triggered an attempt to complete a follower's fetch.
pub(crate) enum FetchTrigger {
    /// A request arrived. `failed` lists its partitions with errors. With `is_once`, the fetch is never parked.
    Request { message: Rc<MessageView>, failed: Vec<ReplicaFetched>, is_once: bool },
    /// New data may be available.
    Data,
    /// `replica.fetch.wait.max.ms` has elapsed.
    Expired,
}

/// The fetch session of one follower.
#[derive(Clone, Debug)]
struct Session {
    partitions: PartitionMap<CachedPartition>,
    /// Partitions that may have changes to return, without duplicates.
    changed: VecDeque<TopicPartition>,
    parked: Option<Parked>,
    /// Since when the follower has had partitions to fetch.
    active_since: Time,
    /// When the last request arrived.
    last_request: Time,
    /// A timer that ends the parked fetch is set for this time.
    expiry: Option<Time>,
    /// When the throttle releases a bulk transfer, and its bytes.
    granted: Option<(Time, u64)>,
    /// Partitions whose ISR expansion check was deferred because the follower's fetch was in flight.
    deferred_isr_checks: BTreeSet<TopicPartition>,
}

#[derive(Clone, Debug)]
struct Parked {
    message: Rc<MessageView>,
    since: Time,
}

/// A partition of a session.
#[derive(Clone, Debug, Default)]
struct CachedPartition {
    fetch_offset: u64,
    sent_high_watermark: Option<u64>,
    sent_log_start: u64,
    sent_remote_end: u64,
    is_listed: bool,
}

impl Session {
    fn new(now: Time) -> Session {
        Session {
            partitions: PartitionMap::default(),
            changed: VecDeque::new(),
            parked: None,
            active_since: now,
            last_request: now,
            expiry: None,
            granted: None,
            deferred_isr_checks: BTreeSet::new(),
        }
    }

    /// The time of the follower's last fetch, including the empty fetches that the simulation skips.
    fn last_fetch(&self, now: Time, wait: Duration) -> Time {
        match &self.parked {
            Some(parked) => parked.since + Duration(whole_waits(parked.since, now, wait) * wait.0),
            None => self.last_request,
        }
    }

    /// Marks a partition as possibly having changes to return.
    fn list(&mut self, partition: &TopicPartition) {
        if let Some(followed) = self.partitions.get_mut(partition)
            && !followed.is_listed
        {
            followed.is_listed = true;
            self.changed.push_back(partition.clone());
        }
    }

    /// Adds or updates a partition that a request lists.
    fn name(&mut self, fetch: &ReplicaFetchPartition) {
        let Some(followed) = self.partitions.get_mut(&fetch.partition) else {
            self.partitions.insert(&fetch.partition, CachedPartition::default());
            return self.name(fetch);
        };
        followed.fetch_offset = fetch.fetch_offset;
        if !std::mem::replace(&mut followed.is_listed, true) {
            self.changed.push_back(fetch.partition.clone());
        }
    }

    /// Returns the time at which the parked fetch expires, or `None` if no new timer is needed.
    fn arm(&mut self, now: Time, wait: Duration) -> Option<Time> {
        let parked = self.parked.as_ref().filter(|_| self.expiry.is_none())?;
        let expiry = parked.since + Duration((whole_waits(parked.since, now, wait) + 1) * wait.0);
        self.expiry = Some(expiry);
        Some(expiry)
    }

    /// Rough size in bytes.
    fn own_bytes(&self) -> u64 {
        let lists = heap::list::<TopicPartition>(self.changed.len() + 2 * self.deferred_isr_checks.len());
        self.partitions.own_bytes() + lists + heap::shared::<MessageView>(1)
    }
}

fn whole_waits(since: Time, now: Time, wait: Duration) -> u64 {
    now.since(since).0 / wait.0.max(1)
}

impl FetchSessions {
    pub fn new(config: &BrokerConfig) -> FetchSessions {
        FetchSessions { sessions: LiteMap::default(), quota: ReplicationQuota::new(config.leader_throttle, config) }
    }

    /// Applies the broker's new configs.
    pub fn reconfigure(&mut self, config: &BrokerConfig, now: Time) {
        self.quota.pace.set_rate(config.leader_throttle, now);
    }

    /// Discards in-memory state when the broker stops.
    pub fn stop(&mut self) {
        self.sessions.clear();
        self.quota.clear();
    }

    /// Rough size in bytes of what a checkpoint copies.
    pub fn own_bytes(&self) -> u64 {
        heap::list::<(u32, Session)>(self.sessions.len()) + self.sessions.values().map(Session::own_bytes).sum::<u64>()
    }

    /// Opens or continues a follower's session. Returns false if an incremental fetch has no session.
    pub fn begin_fetch(&mut self, fetch: &ReplicaFetch, now: Time) -> bool {
        if fetch.is_full {
            self.sessions.insert(fetch.replica, Session::new(now));
        }
        let Some(session) = self.sessions.get_mut(&fetch.replica) else { return false };
        session.parked = None;
        session.last_request = now;
        if session.partitions.is_empty() {
            session.active_since = now;
        }
        for partition in &fetch.forgotten {
            session.partitions.remove(partition);
        }
        true
    }

    /// Adds a partition to a follower's session, or updates its fetch offset.
    pub fn add_partition(&mut self, follower: u32, fetch: &ReplicaFetchPartition) {
        self.sessions.get_mut(&follower).expect("the fetch has begun").name(fetch);
    }

    /// Removes a partition from a follower's session.
    pub fn remove_partition(&mut self, follower: u32, partition: &TopicPartition) {
        self.sessions.get_mut(&follower).expect("the fetch has begun").partitions.remove(partition);
    }

    /// Whether a follower's session contains a partition.
    pub fn has_partition(&self, follower: u32, partition: &TopicPartition) -> bool {
        self.sessions.get(&follower).is_some_and(|session| session.partitions.get(partition).is_some())
    }

    /// Remembers to check at the follower's next fetch whether it may join the partition's ISR.
    pub fn defer_isr_check(&mut self, follower: u32, partition: &TopicPartition) {
        if let Some(session) = self.sessions.get_mut(&follower) {
            session.deferred_isr_checks.insert(partition.clone());
        }
    }

    /// Takes the first partition whose ISR check was deferred.
    pub fn next_deferred(&mut self, follower: u32) -> Option<TopicPartition> {
        self.sessions.get_mut(&follower)?.deferred_isr_checks.pop_first()
    }

    /// Marks a partition as changed in its followers' sessions.
    pub fn mark_changed(
        &mut self,
        partition: &TopicPartition,
        is_data: bool,
        replicas: &Replicas,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let wait = cx.config.fetch_wait;
        let Some(leadership) = replicas.get(partition).and_then(|replica| replica.leadership()) else { return };
        for remote in &leadership.remotes {
            let Some(session) = self.sessions.get_mut(&remote.id) else { continue };
            session.list(partition);
            if !is_data && let Some(expiry) = session.arm(outbox.now(), wait) {
                let timer = Timer::ReplicaFetchExpired { follower: remote.id };
                outbox.wake(cx.target(), expiry, timer);
            }
        }
    }

    /// Completes the parked fetches for which new data is available.
    pub fn serve_followers(&mut self, replicas: &Replicas, uplink: &mut Throttle, cx: &Context, outbox: &mut Outbox) {
        self.serve_changed(|| FetchTrigger::Data, replicas, uplink, cx, outbox);
    }

    /// Completes the parked fetches that have any change, such as a new log start offset, as if the fetches had
    /// expired.
    pub fn flush_followers(&mut self, replicas: &Replicas, uplink: &mut Throttle, cx: &Context, outbox: &mut Outbox) {
        self.serve_changed(|| FetchTrigger::Expired, replicas, uplink, cx, outbox);
    }

    fn serve_changed(
        &mut self,
        trigger: fn() -> FetchTrigger,
        replicas: &Replicas,
        uplink: &mut Throttle,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        for index in 0..self.sessions.len() {
            let (follower, session) = &self.sessions.as_slice()[index];
            if session.parked.is_some() && !session.changed.is_empty() {
                self.serve(*follower, trigger(), replicas, uplink, cx, outbox);
            }
        }
    }

    /// Handles the `replica.fetch.wait.max.ms` timer of a parked fetch.
    pub fn replica_fetch_expired(
        &mut self,
        follower: u32,
        replicas: &Replicas,
        uplink: &mut Throttle,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let (now, wait) = (outbox.now(), cx.config.fetch_wait);
        let Some(session) = self.sessions.get_mut(&follower) else { return };
        session.expiry = None;
        let Some(parked) = session.parked.as_ref().filter(|_| !session.changed.is_empty()) else { return };
        if now > parked.since && now.since(parked.since).0.is_multiple_of(wait.0.max(1)) {
            self.serve(follower, FetchTrigger::Expired, replicas, uplink, cx, outbox);
        } else if let Some(expiry) = session.arm(now, wait) {
            outbox.wake(cx.target(), expiry, Timer::ReplicaFetchExpired { follower });
        }
    }

    /// Drops a follower's parked fetch, because it has disconnected or stopped fetching.
    pub fn withdraw_fetch(&mut self, follower: u32, now: Time, cx: &Context) {
        let wait = cx.config.fetch_wait;
        if let Some(session) = self.sessions.get_mut(&follower) {
            session.last_request = session.last_fetch(now, wait);
            session.parked = None;
        }
    }

    /// Whether a follower's fetch is parked here.
    pub fn is_fetching(&self, follower: u32) -> bool {
        self.sessions.get(&follower).is_some_and(|session| session.parked.is_some())
    }

    /// Updates the followers' last caught-up times before the leader appends to a partition.
    pub fn before_append(&mut self, partition: &TopicPartition, now: Time, replicas: &mut Replicas, cx: &Context) {
        let wait = cx.config.fetch_wait;
        let Some(replica) = replicas.get_mut(partition) else { return };
        let Some((log, leadership)) = Rc::make_mut(replica).leading() else { return };
        let log_end = log.log_end_offset;
        for remote in &mut leadership.remotes {
            if let Some(session) = self.sessions.get(&remote.id) {
                remote.before_append(session.last_fetch(now, wait), log_end);
            }
        }
    }
}
