//! A client's metadata cache and its refresh schedule.
//!
//! Follows `org.apache.kafka.clients.Metadata` of 4.3.1: it refreshes on first use, by age and after errors, with a
//! backoff. `connections.rs` chooses the broker.

use std::collections::BTreeSet;
use std::rc::Rc;

use config::definitions::libraries::TopicLookup;
use litemap::LiteMap;
use protocol::error::KafkaError;
use protocol::event::RefreshReason;
use protocol::ids::Name;
use protocol::message::ClusterImage;
use protocol::time::{Duration, Time};

use crate::backoff::Backoff;
use crate::named::Named;

/// A topic as this client knows it.
#[derive(Clone, Debug, PartialEq)]
pub struct KnownTopic {
    pub leaders: Vec<Option<u32>>,
    /// Leader epoch of each partition.
    pub epochs: Vec<u32>,
    /// Partitions that have a leader.
    pub available: Vec<u32>,
}

impl KnownTopic {
    /// The leader of a partition, if it has one.
    pub fn leader(&self, partition: u32) -> Option<u32> {
        self.leaders.get(partition as usize).copied().flatten()
    }
}

/// The exception of Java's clients for invalid topic names.
pub(crate) fn invalid_topics(names: &str) -> KafkaError {
    KafkaError::new("INVALID_TOPIC_EXCEPTION", "InvalidTopicException", format!("Invalid topics: [{names}]"))
}

/// A request in flight.
#[derive(Clone, Copy, Debug)]
struct PendingRequest {
    request: u64,
    reason: RefreshReason,
    broker: u32,
    deadline: Time,
    is_partial: bool,
}

/// The client's view of the cluster.
#[derive(Clone, Debug)]
pub struct Metadata {
    pub topics: Named<Rc<KnownTopic>>,
    /// Counts the changes of `topics`.
    pub leaders_version: u64,
    /// The partitions that each broker leads, in order.
    led: LiteMap<u32, Rc<[(Name, u32)]>>,
    /// Topics in use, and when each was used last.
    wanted: Named<Time>,
    /// Request all topics, for a pattern subscription.
    is_all: bool,
    /// The topics that were missing from the last response.
    missing: BTreeSet<Name>,
    pub refreshed: Option<Time>,
    /// Racks of the brokers.
    pub racks: LiteMap<u32, Option<Name>>,
    in_flight: Option<PendingRequest>,
    requested: Option<RefreshReason>,
    not_before: Time,
    tries: u32,
    age_max: Duration,
    /// When age alone makes the next refresh due.
    pub due_by_age: Option<Time>,
    /// The initial age of the first response, which shortens the first refresh period.
    age_at_start: Duration,
    /// Whether to keep requesting a missing topic.
    pub tries_missing: bool,
    /// If a request for a new topic omits known topics, their metadata is kept and continues to age.
    pub lookup: TopicLookup,
    /// The last full response, if the library looks up new topics in it.
    cluster: Option<Rc<ClusterImage>>,
    needs_full_update: bool,
    /// A topic expires after being unused for this long.
    idle_max: Duration,
    backoff: Backoff,
}

impl Metadata {
    /// An empty cache. The first response is treated as `age_at_start` old.
    pub fn new(age_max: Duration, age_at_start: Duration, idle_max: Duration, backoff: Backoff) -> Metadata {
        Metadata {
            topics: Named::default(),
            leaders_version: 0,
            led: LiteMap::new(),
            wanted: Named::default(),
            is_all: false,
            missing: BTreeSet::new(),
            refreshed: None,
            racks: LiteMap::new(),
            in_flight: None,
            requested: None,
            not_before: Time::ZERO,
            tries: 0,
            age_max,
            due_by_age: None,
            age_at_start,
            tries_missing: true,
            lookup: TopicLookup::AllUsedTopics,
            cluster: None,
            needs_full_update: false,
            idle_max,
            backoff,
        }
    }

    /// Marks a topic as used, and requests its metadata on first use.
    /// Simplified: the first Metadata request for a new topic waits for `retry.backoff.ms` after the previous response.
    /// The Java clients send it at once.
    pub fn want(&mut self, topic: &Name, now: Time) {
        match self.wanted.get_mut(topic) {
            Some(used) => *used = now,
            None => {
                self.wanted.insert(Rc::clone(topic), now);
                self.look_up(topic);
            }
        }
    }

    fn look_up(&mut self, topic: &Name) {
        let Some(cached) = self.cluster.as_ref().and_then(|cluster| known(cluster, topic)) else {
            return self.request(RefreshReason::FirstUse);
        };
        self.topics.insert(Rc::clone(topic), cached);
        self.leaders_version += 1;
        self.led = led(&self.topics);
    }

    /// Keeps the response that was just applied, if it was a full one and the library caches the whole cluster.
    pub fn cache(&mut self, image: &Rc<ClusterImage>, now: Time) {
        if self.lookup == TopicLookup::Cached && self.refreshed == Some(now) {
            self.cluster = Some(Rc::clone(image));
        }
    }

    /// Tracks a topic that the current response already includes.
    pub fn want_known(&mut self, topic: &Name, now: Time) {
        if !self.wanted.contains_key(topic) {
            self.wanted.insert(Rc::clone(topic), now);
        }
    }

    /// Requests all topics, so that a pattern can be matched.
    pub fn want_all(&mut self) {
        self.is_all = true;
        self.request(RefreshReason::FirstUse);
    }

    /// The topic's name is illegal. It is not requested again, so the next topic does not inherit its backoff.
    pub fn forget(&mut self, topic: &Name) {
        self.wanted.remove(topic);
        self.missing.remove(topic);
        if self.missing.is_empty() {
            (self.tries, self.not_before) = (0, Time::ZERO);
        }
    }

    /// Whether the topic was missing from the last response.
    pub fn is_missing(&self, topic: &Name) -> bool {
        self.missing.contains(topic)
    }

    /// The topics that a request sent now asks for.
    pub fn to_request(&self, now: Time) -> Vec<Name> {
        let is_partial = self.is_partial(now);
        self.wanted.keys().filter(|topic| !is_partial || !self.topics.contains_key(topic)).cloned().collect()
    }

    fn is_partial(&self, now: Time) -> bool {
        self.lookup != TopicLookup::AllUsedTopics
            && !self.needs_full_update
            && self.due_by_age.is_some_and(|at| at > now)
    }

    /// Asks for a refresh as soon as the backoff allows it.
    pub fn request(&mut self, reason: RefreshReason) {
        self.requested.get_or_insert(reason);
        self.needs_full_update |= reason != RefreshReason::FirstUse;
    }

    /// When the next request is due; `None` while one is in flight or nothing is wanted.
    pub fn due(&self) -> Option<(Time, RefreshReason)> {
        if self.in_flight.is_some() || (self.wanted.is_empty() && !self.is_all) {
            return None;
        }
        let by_age = self.due_by_age.map(|at| (at.max(self.not_before), RefreshReason::Age));
        match self.requested {
            Some(reason) => Some((self.not_before, reason)),
            None => by_age.or(Some((self.not_before, RefreshReason::FirstUse))),
        }
    }

    /// Records a request in flight.
    pub fn sent(&mut self, request: u64, reason: RefreshReason, broker: u32, now: Time, timeout: Duration) {
        let (deadline, is_partial) = (now + timeout, self.is_partial(now));
        self.in_flight = Some(PendingRequest { request, reason, broker, deadline, is_partial });
        (self.requested, self.needs_full_update) = (None, false);
    }

    /// The broker and deadline of the request in flight.
    pub fn pending(&self) -> Option<(u32, Time)> {
        self.in_flight.map(|pending| (pending.broker, pending.deadline))
    }

    /// Retries a request to a disconnected broker without a backoff.
    pub fn lost(&mut self, broker: u32, now: Time) {
        if let Some(pending) = self.in_flight.take_if(|pending| pending.broker == broker) {
            self.request(pending.reason);
            self.needs_full_update = true;
            self.not_before = self.not_before.min(now);
        }
    }

    /// Applies a response. Returns its broker and the reason for the refresh, or `None` if the response is stale.
    pub fn update(&mut self, request: u64, image: &ClusterImage, now: Time) -> Option<(u32, RefreshReason)> {
        let pending = self.in_flight.take_if(|pending| pending.request == request)?;
        // `ProducerMetadata.retainTopic`.
        self.wanted.retain(|_, used| *used + self.idle_max > now);
        let mut topics = Named::default();
        for topic in self.wanted.keys() {
            let kept = self.topics.get(topic).filter(|_| pending.is_partial).cloned();
            if let Some(known) = kept.or_else(|| known(image, topic)) {
                topics.insert(Rc::clone(topic), known);
            }
        }
        self.missing = ordering::set(self.wanted.keys().filter(|topic| !topics.contains_key(topic)).cloned());
        // `equivalentResponseCount`: responses without changes increase the backoff.
        let is_new = topics != self.topics || pending.reason == RefreshReason::Age;
        if topics != self.topics {
            self.topics = topics;
            self.leaders_version += 1;
            self.led = led(&self.topics);
        }
        self.racks.clear();
        for (id, broker) in &image.brokers {
            self.racks.insert(*id, broker.rack.clone());
        }
        if !pending.is_partial {
            self.refreshed = Some(now);
            self.due_by_age = Some(now + self.age_max - std::mem::take(&mut self.age_at_start));
        }
        let is_complete = self.topics.len() == self.wanted.len();
        self.tries = if is_complete && is_new { 0 } else { self.tries + 1 };
        self.not_before = now + self.wait();
        if !is_complete && self.tries_missing {
            self.request(RefreshReason::FirstUse);
            // Java refreshes all topics after a response with an error.
            self.needs_full_update |= self.lookup != TopicLookup::Cached;
        }
        Some((pending.broker, pending.reason))
    }

    /// `updatePartitionLeadership`: takes a leader from an error response, if its epoch is newer.
    pub fn update_leader(&mut self, topic: &Name, partition: u32, leader: u32, epoch: u32) {
        let index = partition as usize;
        let Some(known) = self.topics.get_mut(topic) else { return };
        if known.epochs.get(index).is_none_or(|current| *current >= epoch) {
            return;
        }
        let known = Rc::make_mut(known);
        (known.leaders[index], known.epochs[index]) = (Some(leader), epoch);
        if let Err(place) = known.available.binary_search(&partition) {
            known.available.insert(place, partition);
        }
        self.leaders_version += 1;
        self.led = led(&self.topics);
    }

    /// The heap bytes of the topics, unless it shares them with an earlier clone.
    pub fn bytes_beyond(&self, earlier: Option<&Metadata>) -> u64 {
        let is_shared =
            |name, topic| earlier.and_then(|it| it.topics.get(name)).is_some_and(|it| Rc::ptr_eq(it, topic));
        let own = self.topics.iter().filter(|(name, topic)| !is_shared(name, topic));
        let partitions: usize = own.map(|(_, topic)| topic.leaders.len()).sum();
        (self.topics.len() * 96 + partitions * (16 + size_of::<(Name, u32)>())) as u64
    }

    /// The leader of a partition, as far as it is known.
    pub fn leader(&self, topic: &Name, partition: u32) -> Option<u32> {
        self.topics.get(topic)?.leader(partition)
    }

    /// The partitions that a broker leads, in order of topic and number.
    pub fn led_by(&self, broker: u32) -> Rc<[(Name, u32)]> {
        self.led.get(&broker).cloned().unwrap_or_default()
    }

    /// The leader epoch of a partition that has a leader.
    pub fn epoch(&self, topic: &Name, partition: u32) -> Option<u32> {
        self.leader(topic, partition)?;
        self.topics.get(topic)?.epochs.get(partition as usize).copied()
    }

    /// Requests another refresh with a longer backoff, because the last response lacked something.
    pub fn again(&mut self, now: Time) {
        self.tries += 1;
        self.not_before = now + self.wait();
        self.request(RefreshReason::Error);
    }

    fn wait(&self) -> Duration {
        self.backoff.doubled(self.tries.saturating_sub(1))
    }
}

fn known(image: &ClusterImage, topic: &Name) -> Option<Rc<KnownTopic>> {
    let partitions = &image.topics.get(topic)?.partitions;
    let leaders: Vec<_> = partitions.iter().map(|partition| partition.leader).collect();
    let epochs = partitions.iter().map(|partition| partition.leader_epoch).collect();
    let available = (0..).zip(&leaders).filter(|(_, leader)| leader.is_some()).map(|(number, _)| number).collect();
    Some(Rc::new(KnownTopic { leaders, epochs, available }))
}

fn led(topics: &Named<Rc<KnownTopic>>) -> LiteMap<u32, Rc<[(Name, u32)]>> {
    let mut led: LiteMap<u32, Vec<(Name, u32)>> = LiteMap::new();
    for (name, topic) in topics.iter() {
        for (number, leader) in (0..).zip(&topic.leaders) {
            if let Some(leader) = leader {
                led.entry(*leader).or_default().push((Rc::clone(name), number));
            }
        }
    }
    let shared = led.into_iter().map(|(broker, partitions)| (broker, partitions.into()));
    LiteMap::from_sorted_store_unchecked(shared.collect())
}
