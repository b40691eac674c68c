//! The replicas of a broker, and everything that reads or changes them.
//!
//! Follows `ReplicaManager` of Kafka 4.3.1. It knows nothing about coordinators or share groups. They learn about
//! changes through a [`PartitionListener`], from a returned [`RoleChange`], and from the queue of completed internal
//! appends.

mod append;
mod delayed_produce;
mod fetch;
mod follower;
mod internal_appends;
mod isr;
mod log_commands;
mod markers;
mod roles;

use std::collections::BTreeMap;
use std::rc::Rc;

use litemap::LiteMap;
use protocol::heap;
use protocol::ids::{Name, TopicPartition};
use protocol::time::Time;
use runtime::outbox::Outbox;
use runtime::queue::Timer;

use crate::configs::{BrokerConfig, TopicConfig};
use crate::consumer_fetches::ConsumerFetches;
use crate::context::Context;
use crate::fetch_sessions::{FetchSessions, FetchTrigger};
use crate::log_manager::LogManager;
use crate::log_reader::LogReader;
use crate::replica::{Replica, Replicas, Role};
use crate::throttle::Throttle;
use delayed_produce::DelayedProduce;
use internal_appends::InternalAppends;

pub use append::Verdict;
pub use follower::Next;
pub use internal_appends::writer;
pub use roles::RoleChange;

/// Reacts to changes of a partition while the replica manager is still handling the request that caused them.
pub trait PartitionListener {
    /// The high watermark of a partition that this broker leads has advanced.
    fn on_high_watermark(&mut self, _: &TopicPartition, _: &ReplicaManager, _: &Context, _: &mut Outbox) {}

    /// Fetches that wait for these partitions may now find records or an error.
    fn on_readable(&mut self, _: &[TopicPartition], _: &mut LogReader, _: &Context, _: &mut Outbox) {}
}

/// A listener that ignores all changes.
pub struct NoListener;

impl PartitionListener for NoListener {}

/// A broker's replicas, and the requests that wait for them.
#[derive(Clone, Debug)]
pub struct ReplicaManager {
    replicas: Replicas,
    topics: LiteMap<Name, TopicConfig>,
    log_manager: LogManager,
    sessions: FetchSessions,
    consumer_fetches: ConsumerFetches,
    /// The broker's bandwidth.
    uplink: Throttle,
    /// Produce and WriteTxnMarkers requests that wait for the high watermark.
    delayed: BTreeMap<u64, DelayedProduce>,
    internal: InternalAppends,
    /// Batches appended as leader.
    appended_count: u64,
    timers: Timers,
}

/// The timers that are set, so that none is set twice.
#[derive(Clone, Debug, Default)]
struct Timers {
    produce: Option<Time>,
    isr: Option<Time>,
}

impl ReplicaManager {
    pub fn new(log_manager: LogManager, bandwidth: Option<u64>, config: &BrokerConfig) -> ReplicaManager {
        ReplicaManager {
            replicas: Replicas::default(),
            topics: LiteMap::new(),
            log_manager,
            sessions: FetchSessions::new(config),
            consumer_fetches: ConsumerFetches::default(),
            uplink: Throttle::new(bandwidth),
            delayed: BTreeMap::new(),
            internal: InternalAppends::default(),
            appended_count: 0,
            timers: Timers::default(),
        }
    }

    /// The local replica of a partition.
    pub fn get(&self, partition: &TopicPartition) -> Option<&Rc<Replica>> {
        self.replicas.get(partition)
    }

    /// All local replicas.
    pub fn all(&self) -> &Replicas {
        &self.replicas
    }

    /// Read access for share fetches.
    pub fn log_reader(&mut self) -> LogReader<'_> {
        LogReader { replicas: &self.replicas, uplink: &mut self.uplink }
    }

    /// Applies the broker's new configs.
    pub fn reconfigure(&mut self, old: &BrokerConfig, new: &BrokerConfig, now: Time) {
        let (after, every) = (new.producer_expiration, new.producer_check_interval);
        if (after, every) != (old.producer_expiration, old.producer_check_interval) {
            for replica in self.replicas.values_mut() {
                Rc::make_mut(replica).log.set_producer_expiry(after, every);
            }
        }
        self.consumer_fetches.mark_all_changed();
        self.sessions.reconfigure(new, now);
    }

    /// Replaces every log with an empty one.
    ///
    /// Simplified: with tiered storage, a leader that has lost its disk also forgets its remote segments. In Kafka they
    /// stay in the object store.
    pub fn erase_logs(&mut self, now: Time, cx: &Context) {
        self.log_manager.forget_preloads();
        for partition in self.replicas.keys() {
            let config = Rc::clone(&self.topics.get(&partition.topic).expect("a replica has configs").log);
            let replica = Rc::make_mut(self.replicas.get_mut(&partition).expect("it was just listed"));
            replica.log = self.log_manager.new_log(&partition, config, now, cx);
        }
    }

    /// Opens the logs when the process starts.
    pub fn start(&mut self, is_clean: bool, config: &BrokerConfig, now: Time) {
        for replica in self.replicas.values_mut() {
            let replica = Rc::make_mut(replica);
            replica.log.open(now, config.checkpoint_interval, is_clean);
            replica.watched = None;
        }
    }

    /// Closes the logs and drops all waiting requests when the process ends.
    pub fn stop(&mut self, is_clean: bool, now: Time) {
        for replica in self.replicas.values_mut() {
            let replica = Rc::make_mut(replica);
            replica.role = Role::Idle;
            replica.log.close(now, is_clean);
        }
        self.log_manager.stop();
        self.sessions.stop();
        self.consumer_fetches = ConsumerFetches::default();
        self.delayed.clear();
        self.internal.stop();
        self.timers = Timers::default();
    }

    /// The heap bytes not shared with an earlier clone.
    pub fn bytes_beyond(&self, earlier: Option<&ReplicaManager>) -> u64 {
        let bytes = |(topic, partition, replica): (&Name, u32, &Rc<Replica>)| {
            let partition = TopicPartition { topic: Rc::clone(topic), partition };
            replica.bytes_beyond(earlier.and_then(|earlier| earlier.get(&partition)))
        };
        let replicas = self.replicas.own_bytes() + self.replicas.iter().map(bytes).sum::<u64>();
        let waiting = self.sessions.own_bytes() + self.consumer_fetches.own_bytes() + self.internal.own_bytes();
        let delayed = heap::tree::<(u64, DelayedProduce)>(self.delayed.len());
        let delayed = delayed + self.delayed.values().map(DelayedProduce::own_bytes).sum::<u64>();
        replicas + waiting + delayed + heap::list::<(Name, TopicConfig)>(self.topics.len())
    }

    /// Handles a timer that the replica manager or one of its parts has set.
    pub fn handle_timer(&mut self, timer: Timer, cx: &Context, outbox: &mut Outbox) {
        if matches!(timer, Timer::Retention | Timer::Cleaner | Timer::Remote) {
            self.consumer_fetches.mark_all_changed();
        }
        match timer {
            Timer::FetchExpired { request } => {
                self.consumer_fetches.fetch_expired(request, &self.replicas, &mut self.uplink, cx, outbox)
            }
            Timer::ProduceExpired => self.expire_produces(cx, outbox),
            Timer::CoordinatorAppends => self.expire_appends(cx, outbox),
            Timer::IsrCheck => self.check_isr(cx, outbox),
            Timer::ReplicaFetchExpired { follower } => {
                self.sessions.replica_fetch_expired(follower, &self.replicas, &mut self.uplink, cx, outbox)
            }
            Timer::ThrottleFree { follower } => {
                self.sessions.serve(follower, FetchTrigger::Data, &self.replicas, &mut self.uplink, cx, outbox)
            }
            Timer::Retention => self.log_manager.check_retention(&mut self.replicas, &mut self.sessions, cx, outbox),
            Timer::Cleaner => self.log_manager.run_cleaner(&mut self.replicas, cx, outbox),
            Timer::Remote => self.log_manager.run_remote_tasks(&mut self.replicas, &mut self.sessions, cx, outbox),
            other => panic!("a broker does not set {other:?}"),
        }
    }
}
