//! Creates logs and runs their periodic tasks: retention, cleaning and remote storage.
//!
//! Follows `LogManager`, `LogCleaner` and `RemoteLogManager` of Kafka 4.3.1. The tasks run at the same times as
//! Kafka's, but a timer is set only when a log may have work for them. The `storage` crate does the work.

use std::collections::BTreeMap;
use std::rc::Rc;

use config::plan::ClusterPlan;
use ordering::Order;
use protocol::batch::Batch;
use protocol::event::EventKind;
use protocol::ids::TopicPartition;
use protocol::time::{Duration, Time};
use runtime::outbox::Outbox;
use runtime::queue::Timer;
use runtime::rng::Stream;
use storage::{Log, LogConfig, RetentionOutcome, Roll};

use crate::context::Context;
use crate::fetch_sessions::FetchSessions;
use crate::replica::Replicas;

/// The batches that partitions hold at time 0, and the base offsets of their segments.
pub type Preloads = BTreeMap<TopicPartition, (Vec<Rc<Batch>>, Vec<u64>)>;

/// The schedule of a broker's log tasks.
#[derive(Clone, Debug)]
pub struct LogManager {
    seed: u64,
    preloads: Rc<Preloads>,
    /// When the first image has arrived. A topic that is created again later starts empty.
    preloads_until: Time,
    timers: Timers,
}

/// The timers that are set, so that none is set twice.
#[derive(Clone, Debug, Default)]
struct Timers {
    retention: Option<Time>,
    cleaner: Option<Time>,
    remote: Option<Time>,
}

/// A periodic task.
#[derive(Clone, Copy, Debug)]
enum Pass {
    Retention,
    Cleaner,
    Remote,
}

impl LogManager {
    pub fn new(plan: &ClusterPlan, preloads: Rc<Preloads>) -> LogManager {
        LogManager { seed: plan.seed, preloads, preloads_until: Time::ZERO + plan.delay, timers: Timers::default() }
    }

    /// Clears the timers when the broker stops.
    pub fn stop(&mut self) {
        self.timers = Timers::default();
    }

    /// Later logs start empty, even at time 0.
    pub fn forget_preloads(&mut self) {
        self.preloads = Rc::default();
    }

    /// Reschedules the tasks after a change to a log, its configs or its role.
    pub fn log_changed(
        &mut self,
        partition: &TopicPartition,
        replicas: &mut Replicas,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        self.watch_retention(partition, replicas, cx, outbox);
        self.watch_cleaner(partition, replicas, cx, outbox);
        self.watch_remote(partition, replicas, cx, outbox);
    }

    /// Reschedules the tasks that were blocked by the high watermark.
    pub fn high_watermark_moved(
        &mut self,
        partition: &TopicPartition,
        before: u64,
        replicas: &mut Replicas,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let Some(replica) = replicas.get(partition) else { return };
        let (log, settings) = (&replica.log, replica.log.settings());
        let is_watched = replica.watched == Some(log.local_log_start_offset());
        let active = log.active_base_offset();
        // A segment becomes cleanable when the high watermark crosses the active segment's base offset. Completing a
        // transaction can also unblock much older segments.
        let may_clean = log.has_transactions() || (before <= active && active <= log.high_watermark);
        if !is_watched || settings.retention_bytes.is_some() {
            self.watch_retention(partition, replicas, cx, outbox);
        }
        if may_clean {
            self.watch_cleaner(partition, replicas, cx, outbox);
            self.watch_remote(partition, replicas, cx, outbox);
        }
    }

    fn watch_retention(
        &mut self,
        partition: &TopicPartition,
        replicas: &mut Replicas,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let now = outbox.now();
        let Some(replica) = replicas.get_mut(partition) else { return };
        let due = replica.log.next_retention_due(now);
        let watched = due.map(|_| replica.log.local_log_start_offset());
        if replica.watched != watched {
            Rc::make_mut(replica).watched = watched;
        }
        if let Some(due) = due {
            let (delay, interval) = (cx.config.disk_delay, cx.config.retention_interval);
            self.arm(Pass::Retention, delay, interval, due, cx, outbox);
        }
    }

    fn watch_cleaner(&mut self, partition: &TopicPartition, replicas: &Replicas, cx: &Context, outbox: &mut Outbox) {
        let Some(interval) = cx.config.cleaner_interval else { return };
        let due = replicas.get(partition).and_then(|replica| replica.log.cleanable_at(outbox.now()));
        if let Some(due) = due {
            self.arm(Pass::Cleaner, Duration::ZERO, interval, due, cx, outbox);
        }
    }

    fn watch_remote(&mut self, partition: &TopicPartition, replicas: &Replicas, cx: &Context, outbox: &mut Outbox) {
        let Some(interval) = cx.config.remote_interval else { return };
        let leader = replicas.get(partition).filter(|replica| replica.leadership().is_some());
        if let Some(due) = leader.and_then(|replica| replica.log.remote_due(outbox.now())) {
            self.arm(Pass::Remote, Duration::ZERO, interval, due, cx, outbox);
        }
    }

    /// Sets a task's timer for its first periodic run at or after `due`, unless an earlier timer is set.
    fn arm(&mut self, pass: Pass, delay: Duration, interval: Duration, due: Time, cx: &Context, outbox: &mut Outbox) {
        let at = cx.next_on_grid(delay, interval, due.max(outbox.now()) - Duration(1));
        let at = if at > outbox.now() { at } else { cx.next_on_grid(delay, interval, outbox.now()) };
        let (alarm, timer) = match pass {
            Pass::Retention => (&mut self.timers.retention, Timer::Retention),
            Pass::Cleaner => (&mut self.timers.cleaner, Timer::Cleaner),
            Pass::Remote => (&mut self.timers.remote, Timer::Remote),
        };
        if alarm.is_none_or(|set| at < set) {
            *alarm = Some(at);
            outbox.wake(cx.target(), at, timer);
        }
    }

    /// `kafka-log-retention`.
    pub(crate) fn check_retention(
        &mut self,
        replicas: &mut Replicas,
        sessions: &mut FetchSessions,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let now = outbox.now();
        self.timers.retention = None;
        for partition in replicas.keys() {
            let replica = replicas.get_mut(&partition).expect("it was just listed");
            if replica.log.next_retention_due(now).is_some_and(|due| due <= now) {
                let outcome = Rc::make_mut(replica).log.retention_pass(now);
                report_retention(&partition, outcome, replicas, sessions, cx, outbox);
                self.watch_cleaner(&partition, replicas, cx, outbox);
                self.watch_remote(&partition, replicas, cx, outbox);
            }
            self.watch_retention(&partition, replicas, cx, outbox);
        }
    }

    /// Runs the log cleaner, dirtiest log first. Simplified: one cleaner pass compacts every log that needs it. In
    /// Kafka, each of the `log.cleaner.threads` cleans one log at a time.
    pub fn run_cleaner(&mut self, replicas: &mut Replicas, cx: &Context, outbox: &mut Outbox) {
        let now = outbox.now();
        self.timers.cleaner = None;
        let dirty_share = |partition: &TopicPartition| {
            let log = &replicas.get(partition)?.log;
            log.cleanable_at(now).filter(|due| *due <= now)?;
            let (dirty, all) = log.dirty_bytes(now);
            Some(u128::from(dirty) * 1_000_000_000 / u128::from(all.max(1)))
        };
        let keys = replicas.keys();
        let mut due: Vec<_> =
            keys.into_iter().filter_map(|partition| Some((dirty_share(&partition)?, partition))).collect();
        due.order_by(|(one, _), (other, _)| other.cmp(one));
        for (_, partition) in due {
            clean(&partition, false, replicas, cx, outbox);
        }
        for partition in replicas.keys() {
            self.watch_cleaner(&partition, replicas, cx, outbox);
        }
    }

    /// Runs the leader's tasks for tiered topics: uploads closed segments and applies remote retention.
    pub(crate) fn run_remote_tasks(
        &mut self,
        replicas: &mut Replicas,
        sessions: &mut FetchSessions,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let (broker, now) = (cx.id, outbox.now());
        self.timers.remote = None;
        for partition in replicas.keys() {
            let Some(replica) = replicas.get_mut(&partition) else { continue };
            let is_due = replica.log.remote_due(now).is_some_and(|due| due <= now);
            if replica.leadership().is_some() && is_due {
                let log = &mut Rc::make_mut(replica).log;
                let uploaded = log.upload_pass();
                let outcome = log.remote_retention_pass(now);
                for base_offset in uploaded {
                    let partition = partition.clone();
                    outbox.emit(EventKind::SegmentUploaded { broker, partition, base_offset });
                }
                report_retention(&partition, outcome, replicas, sessions, cx, outbox);
                sessions.mark_changed(&partition, false, replicas, cx, outbox);
                self.watch_retention(&partition, replicas, cx, outbox);
            }
            self.watch_remote(&partition, replicas, cx, outbox);
        }
    }

    /// Creates a new replica's log, with the scenario's preloaded records if the cluster is starting.
    pub fn new_log(&self, partition: &TopicPartition, config: Rc<LogConfig>, now: Time, cx: &Context) -> Log {
        let owner = format!("{} {}-{}", cx.id, partition.topic, partition.partition);
        let jitter = Stream::new(self.seed, "segment jitter", &owner);
        let mut log = Log::new(config, now, jitter);
        log.set_checkpoint_interval(cx.started, cx.config.checkpoint_interval);
        log.set_producer_expiry(cx.config.producer_expiration, cx.config.producer_check_interval);
        if let Some((batches, segments)) = self.preloads.get(partition).filter(|_| now <= self.preloads_until) {
            log.preload(batches, segments, now);
        }
        log
    }
}

fn report_retention(
    partition: &TopicPartition,
    outcome: RetentionOutcome,
    replicas: &Replicas,
    sessions: &mut FetchSessions,
    cx: &Context,
    outbox: &mut Outbox,
) {
    let broker = cx.id;
    emit_roll(partition, outcome.roll, cx, outbox);
    for (base_offset, reason) in outcome.deleted {
        let partition = partition.clone();
        outbox.emit(EventKind::SegmentDeleted { broker, partition, base_offset, reason });
    }
    if let Some(log_start_offset) = outcome.log_start_offset {
        log_start_moved(partition, log_start_offset, replicas, sessions, cx, outbox);
    }
}

pub fn clean(partition: &TopicPartition, is_forced: bool, replicas: &mut Replicas, cx: &Context, outbox: &mut Outbox) {
    let (broker, now) = (cx.id, outbox.now());
    let replica = Rc::make_mut(replicas.get_mut(partition).expect("the caller has it"));
    if let Some(cleaned) = replica.log.clean(now, is_forced) {
        outbox.emit(EventKind::LogCleaned {
            broker,
            partition: partition.clone(),
            clean_until: cleaned.clean_until,
            before: cleaned.before,
            kept: cleaned.kept,
        });
    }
}

/// Emits `SegmentRolled` if a segment was rolled.
pub fn emit_roll(partition: &TopicPartition, roll: Option<Roll>, cx: &Context, outbox: &mut Outbox) {
    if let Some(Roll { base_offset, reason }) = roll {
        let (broker, partition) = (cx.id, partition.clone());
        outbox.emit(EventKind::SegmentRolled { broker, partition, base_offset, reason });
    }
}

/// Emits `LogStartMoved` and marks the partition as changed in the followers' sessions.
pub(crate) fn log_start_moved(
    partition: &TopicPartition,
    log_start_offset: u64,
    replicas: &Replicas,
    sessions: &mut FetchSessions,
    cx: &Context,
    outbox: &mut Outbox,
) {
    let broker = cx.id;
    outbox.emit(EventKind::LogStartMoved { broker, partition: partition.clone(), log_start_offset });
    sessions.mark_changed(partition, false, replicas, cx, outbox);
}
