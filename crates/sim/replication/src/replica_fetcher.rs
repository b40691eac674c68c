//! The follower's side of replication: one fetcher for each leader.
//!
//! Follows `ReplicaFetcherManager` and `AbstractFetcherThread` of Kafka 4.3.1. The replica manager applies the
//! responses to the logs.
//! Simplified: a replica fetcher sends a new fetch as soon as it has something new to request. Kafka waits up to 500 ms
//! for the fetch in flight to return.

use litemap::LiteMap;
use protocol::event::{Api, MessageView};
use protocol::heap;
use protocol::ids::{NodeId, TopicPartition};
use protocol::message::{Payload, ReplicaFetch, ReplicaFetchPartition, ReplicaFetched};
use protocol::time::{Duration, Time};
use runtime::outbox::{Outbox, OutgoingMessage};
use runtime::partition_map::PartitionMap;
use runtime::queue::Timer;

use crate::configs::BrokerConfig;
use crate::context::Context;
use crate::quota::{ReplicationQuota, Transfer};
use crate::replica::Replica;
use crate::replica_manager::{Next, PartitionListener, ReplicaManager};

/// A broker's fetchers.
#[derive(Clone, Debug)]
pub struct ReplicaFetcherManager {
    /// By leader.
    fetchers: LiteMap<u32, Fetcher>,
    /// The user has stopped automatic fetching.
    fetches_held: bool,
    quota: ReplicationQuota,
}

/// The fetches from one leader.
#[derive(Clone, Debug, Default)]
struct Fetcher {
    partitions: PartitionMap<PartitionFetchState>,
    /// The partitions to list in the next request, without duplicates.
    changed: Vec<TopicPartition>,
    forgotten: Vec<TopicPartition>,
    /// Whether a fetch session is established, so that requests are incremental.
    has_session: bool,
    in_flight: Option<u64>,
    sent: Time,
    /// When the connection failed. It is retried once the leader is reachable.
    broken_since: Option<Time>,
    retry: Option<Time>,
}

/// A partition of a fetcher.
#[derive(Clone, Debug)]
struct PartitionFetchState {
    is_changed: bool,
    /// Delays fetching after an error or while throttled.
    not_before: Time,
    /// It is not known to have reached the leader's high watermark. Only then can the throttle hold it back.
    is_lagging: bool,
    /// The throttle has taken it out of the fetch session.
    is_held_back: bool,
    /// The fetch was fenced. The partition is not fetched until new metadata arrives.
    is_failed: bool,
    /// Responses to requests before this one are about an earlier epoch.
    first_request: u64,
}

impl Fetcher {
    /// Follows a partition in a new epoch.
    fn follow(&mut self, partition: &TopicPartition, first_request: u64) {
        let following = PartitionFetchState {
            is_changed: false,
            not_before: Time::ZERO,
            is_lagging: true,
            is_held_back: false,
            is_failed: false,
            first_request,
        };
        self.leave(partition);
        self.forgotten.retain(|other| other != partition);
        // A new epoch means that the leader is up, so skip the reconnect backoff.
        self.broken_since = None;
        self.partitions.insert(partition, following);
        self.change(partition);
    }

    fn leave(&mut self, partition: &TopicPartition) {
        let Some(following) = self.partitions.remove(partition) else { return };
        if following.is_changed
            && let Some(place) = self.changed.iter().position(|other| other.cmp(partition).is_eq())
        {
            self.changed.remove(place);
        }
        self.forgotten.push(partition.clone());
    }

    fn change(&mut self, partition: &TopicPartition) {
        if let Some(following) = self.partitions.get_mut(partition)
            && !following.is_changed
        {
            following.is_changed = true;
            self.changed.push(partition.clone());
        }
    }

    /// Makes the next request a full fetch, as on a new connection.
    fn reset_session(&mut self) {
        self.has_session = false;
        self.in_flight = None;
        self.forgotten.clear();
        for partition in self.partitions.keys() {
            self.change(&partition);
        }
    }

    /// Rough size in bytes.
    fn own_bytes(&self) -> u64 {
        self.partitions.own_bytes() + heap::list::<TopicPartition>(self.changed.len())
    }
}

impl ReplicaFetcherManager {
    pub fn new(config: &BrokerConfig) -> ReplicaFetcherManager {
        let quota = ReplicationQuota::new(config.follower_throttle, config);
        ReplicaFetcherManager { fetchers: LiteMap::default(), fetches_held: false, quota }
    }

    /// Applies the broker's new configs.
    pub fn reconfigure(&mut self, config: &BrokerConfig, now: Time) {
        self.quota.pace.set_rate(config.follower_throttle, now);
    }

    /// Discards in-memory state when the broker stops.
    pub fn stop(&mut self) {
        self.fetchers.clear();
        self.quota.clear();
        self.fetches_held = false;
    }

    /// Whether the user has stopped automatic fetching.
    pub fn is_held(&self) -> bool {
        self.fetches_held
    }

    /// Rough size in bytes of what a checkpoint copies.
    pub fn own_bytes(&self) -> u64 {
        heap::list::<(u32, Fetcher)>(self.fetchers.len()) + self.fetchers.values().map(Fetcher::own_bytes).sum::<u64>()
    }

    /// Starts fetching a partition from a leader.
    pub fn follow(&mut self, partition: &TopicPartition, leader: u32, outbox: &Outbox) {
        self.fetchers.entry(leader).or_default().follow(partition, outbox.next_message_id());
    }

    /// Stops fetching a partition.
    pub fn leave(&mut self, partition: &TopicPartition) {
        self.fetchers.iter_mut().for_each(|(_, fetcher)| fetcher.leave(partition));
    }

    /// Sends a request from each fetcher that is idle or has changed partitions.
    pub fn send_fetches(&mut self, replicas: &ReplicaManager, cx: &Context, outbox: &mut Outbox) {
        self.fetchers.retain(|_, fetcher| !fetcher.partitions.is_empty());
        let is_new = |fetcher: &Fetcher| {
            fetcher.in_flight.is_none() || !fetcher.changed.is_empty() || !fetcher.forgotten.is_empty()
        };
        let leaders: Vec<u32> =
            self.fetchers.iter().filter(|(_, fetcher)| is_new(fetcher)).map(|(leader, _)| *leader).collect();
        leaders.into_iter().for_each(|leader| self.send_fetch(leader, false, replicas, cx, outbox));
    }

    /// Sends a fetch to a leader. With `is_once`, it is sent even while fetches are held, and returns immediately.
    fn send_fetch(&mut self, leader: u32, is_once: bool, replicas: &ReplicaManager, cx: &Context, outbox: &mut Outbox) {
        let now = outbox.now();
        let Some(fetcher) = self.fetchers.get_mut(&leader) else { return };
        if cx.awaits_epoch || (self.fetches_held && !is_once) || fetcher.broken_since.is_some() {
            return;
        }
        let mut partitions = Vec::with_capacity(fetcher.changed.len());
        let mut later = Vec::new();
        let is_exceeded = self.quota.is_exceeded(now);
        // Kafka checks the throttle before every fetch, and backs off if no partition is left to fetch.
        let has_others = fetcher.partitions.len() > fetcher.changed.len();
        let recheck = now + if has_others { cx.config.fetch_wait } else { cx.config.fetch_backoff };
        for partition in fetcher.changed.drain(..) {
            let Some(following) = fetcher.partitions.get_mut(&partition).filter(|following| !following.is_failed)
            else {
                continue;
            };
            if following.not_before > now {
                later.push(partition);
                continue;
            }
            let replica = replicas.get(&partition).expect("what is followed is a replica");
            if is_exceeded && replica.follower_throttled && following.is_lagging {
                if !std::mem::replace(&mut following.is_held_back, true) {
                    fetcher.forgotten.push(partition.clone());
                }
                following.not_before = recheck;
                later.push(partition);
                continue;
            }
            (following.is_changed, following.is_held_back) = (false, false);
            partitions.push(position(partition, replica));
        }
        let retry = later.iter().filter_map(|partition| fetcher.partitions.get(partition)).map(|it| it.not_before);
        if let Some(at) = retry.min().filter(|at| fetcher.retry != Some(*at)) {
            fetcher.retry = Some(at);
            outbox.wake(cx.target(), at, Timer::FetchRetry { leader });
        }
        fetcher.changed.append(&mut later);
        let has_news = is_once || !partitions.is_empty() || !fetcher.forgotten.is_empty();
        if is_exceeded && !has_news && fetcher.in_flight.is_some() {
            return;
        }
        let payload = Payload::ReplicaFetch(ReplicaFetch {
            replica: cx.id,
            broker_epoch: cx.broker_epoch,
            is_full: !fetcher.has_session,
            is_once,
            partitions,
            forgotten: std::mem::take(&mut fetcher.forgotten),
        });
        fetcher.has_session = true;
        fetcher.sent = now;
        let (from, to) = (NodeId::Broker { id: cx.id }, NodeId::Broker { id: leader });
        let target = outbox.broker_target(leader);
        let id = outbox.send(OutgoingMessage::request(Api::Fetch, from, to, target, payload, is_once));
        fetcher.in_flight = Some(id);
    }

    /// Handles a leader's response.
    #[inline(never)]
    pub fn handle_response(
        &mut self,
        message: &MessageView,
        payload: &Payload,
        replicas: &mut ReplicaManager,
        listener: &mut dyn PartitionListener,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let Payload::ReplicaFetchResponse { request, ref partitions } = *payload else {
            panic!("only Fetch responses come here")
        };
        let NodeId::Broker { id: leader } = message.from else { panic!("leaders are brokers") };
        let Some(fetcher) = self.fetchers.get_mut(&leader) else { return };
        let is_current = fetcher.in_flight == Some(request);
        if is_current {
            fetcher.in_flight = None;
        }
        let (mut readable, now) = (Vec::new(), outbox.now());
        for ReplicaFetched { partition, answer } in partitions {
            let Some(following) = fetcher.partitions.get_mut(partition) else { continue };
            if request < following.first_request {
                continue;
            }
            let (next, is_readable) = replicas.apply_fetch_response(partition, answer, cx, outbox);
            if is_readable {
                readable.push(partition.clone());
            }
            match next {
                Next::Quiet => continue,
                Next::Fetch => {}
                Next::Throttled { transfer, is_lagging } => {
                    following.is_lagging = is_lagging;
                    match transfer {
                        Transfer::Fetch(bytes) => self.quota.record(bytes, now),
                        Transfer::Bulk(bytes) => following.not_before = self.quota.pace.take(now, fetcher.sent, bytes),
                    }
                }
                Next::Later => following.not_before = now + cx.config.fetch_backoff,
                Next::Never => {
                    following.is_failed = true;
                    continue;
                }
            }
            if !std::mem::replace(&mut following.is_changed, true) {
                fetcher.changed.push(partition.clone());
            }
        }
        replicas.complete_fetches(&readable, listener, cx, outbox);
        if is_current || !fetcher.changed.is_empty() {
            self.send_fetch(leader, false, replicas, cx, outbox);
        }
    }

    /// Fetches the partitions whose backoff has elapsed.
    pub fn retry_fetch(&mut self, leader: u32, replicas: &ReplicaManager, cx: &Context, outbox: &mut Outbox) {
        if let Some(fetcher) = self.fetchers.get_mut(&leader) {
            fetcher.retry = None;
            if !fetcher.changed.is_empty() || fetcher.in_flight.is_none() {
                self.send_fetch(leader, false, replicas, cx, outbox);
            }
        }
    }

    /// Handles the loss of the connection to a leader.
    pub fn leader_disconnected(&mut self, leader: u32, now: Time) {
        if let Some(fetcher) = self.fetchers.get_mut(&leader) {
            fetcher.reset_session();
            fetcher.broken_since.get_or_insert(now);
        }
    }

    /// Schedules a reconnect to a leader that is reachable again, at the next `replica.fetch.backoff.ms` interval.
    pub fn leader_reachable(&mut self, leader: u32, cx: &Context, outbox: &mut Outbox) {
        let now = outbox.now();
        let backoff = cx.config.fetch_backoff;
        if let Some(fetcher) = self.fetchers.get_mut(&leader)
            && let Some(since) = fetcher.broken_since
        {
            let tries = now.since(since).0.div_ceil(backoff.0).max(1);
            let at = since + Duration(tries * backoff.0);
            outbox.wake(cx.target(), at, Timer::Reconnect { leader });
        }
    }

    /// Resumes fetching after a successful reconnect.
    pub fn reconnect(&mut self, leader: u32, replicas: &ReplicaManager, cx: &Context, outbox: &mut Outbox) {
        if let Some(fetcher) = self.fetchers.get_mut(&leader)
            && fetcher.broken_since.take().is_some()
        {
            self.send_fetch(leader, false, replicas, cx, outbox);
        }
    }

    /// Restarts all fetchers after the broker resumes, abandoning requests in flight.
    pub fn restart_fetchers(&mut self, replicas: &ReplicaManager, cx: &Context, outbox: &mut Outbox) {
        for (_, fetcher) in &mut self.fetchers {
            fetcher.reset_session();
            fetcher.broken_since = None;
        }
        self.send_fetches(replicas, cx, outbox);
    }

    /// Restarts a fetcher after its link is restored, abandoning any request in flight.
    pub fn restart_fetcher(&mut self, leader: u32, replicas: &ReplicaManager, cx: &Context, outbox: &mut Outbox) {
        if let Some(fetcher) = self.fetchers.get_mut(&leader) {
            fetcher.reset_session();
            fetcher.broken_since = None;
        }
        self.send_fetch(leader, false, replicas, cx, outbox);
    }

    /// Stops automatic fetching.
    pub fn hold_fetches(&mut self) {
        self.fetches_held = true;
        self.fetchers.iter_mut().for_each(|(_, fetcher)| fetcher.in_flight = None);
    }

    /// Resumes automatic fetching.
    pub fn release_fetches(&mut self, replicas: &ReplicaManager, cx: &Context, outbox: &mut Outbox) {
        self.fetches_held = false;
        self.send_fetches(replicas, cx, outbox);
    }

    /// Fetches once from each leader while fetches are held.
    pub fn fetch_once(&mut self, replicas: &ReplicaManager, cx: &Context, outbox: &mut Outbox) {
        let leaders: Vec<u32> = self.fetchers.keys().copied().collect();
        leaders.into_iter().for_each(|leader| self.send_fetch(leader, true, replicas, cx, outbox));
    }
}

/// The follower's fetch position.
fn position(partition: TopicPartition, replica: &Replica) -> ReplicaFetchPartition {
    ReplicaFetchPartition {
        partition,
        fetch_offset: replica.log.log_end_offset,
        last_fetched_epoch: replica.log.latest_epoch(),
        leader_epoch: replica.leader_epoch,
        log_start_offset: replica.log.log_start_offset,
    }
}
