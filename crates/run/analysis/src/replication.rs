//! One partition and its replicas: which of them have the records, and who waits for whom.

mod election;
mod writes;

use engine::event::TopicPartition;
use engine::scenario::Brokers;
use engine::snapshot::{BrokerSnapshot, BrokerState, LogRecord, PartitionSnapshot, ReplicaSnapshot, TopicSnapshot};
use engine::{Event, EventKind, NodeId, Snapshot};
use messages::trn;
use ordering::Order;

use crate::topics::focused_topic;
use crate::{Find, RunState, Scene, health};
pub use election::{Election, leader_after};
pub use writes::{TOO_FEW, Writes, writes};

/// The lesson layer with which an acknowledged record on a single broker is worse than a refused write.
pub const DURABILITY: &str = "durability";

pub struct Replication<'a> {
    run: RunState<'a>,
    pub snapshot: &'a Snapshot,
    pub partition: TopicPartition,
    /// The events up to now, without those about other partitions.
    pub past: Vec<&'a Event>,
    pub election: Option<Election>,
    /// `None` before the topic is created and after it is deleted.
    pub state: Option<&'a PartitionSnapshot>,
    pub is_deleted: bool,
    /// In the order of their ids.
    pub replicas: Vec<Replica<'a>>,
    /// The leader's offsets. Without a leader, the highest that a replica has.
    pub high_watermark: u64,
    pub end: u64,
}

/// The leader's network bandwidth, in bytes per second.
pub struct Bandwidth {
    pub total: u64,
    /// The most that the new replicas of a reassignment may use.
    pub moving: u64,
}

/// A broker that has a replica at some time of the run.
pub struct Replica<'a> {
    pub id: u32,
    pub broker: &'a BrokerSnapshot,
    /// `None` while it has no replica.
    pub log: Option<&'a ReplicaSnapshot>,
    /// The newest records, oldest first.
    pub records: &'a [LogRecord],
    pub is_leader: bool,
    pub is_stale_leader: bool,
    pub is_in_sync: bool,
    /// From this offset on, its records are not the leader's.
    pub diverges: Option<u64>,
}

impl Replica<'_> {
    pub fn end(&self) -> u64 {
        self.log.map_or(0, |log| log.log_end_offset)
    }

    /// Where the part of its log ends that the leader has too.
    pub fn shared_end(&self) -> u64 {
        self.diverges.unwrap_or(self.end())
    }

    pub fn is_down(&self) -> bool {
        self.broker.state == BrokerState::Stopped
    }

    /// Whether it is a running follower that only fetches on request.
    pub fn is_held(&self) -> bool {
        self.broker.fetches_held && !self.is_leader && !self.is_down() && self.log.is_some()
    }
}

/// Compares leader epochs as the leader does when a follower fetches (KIP-101).
fn divergence(log: &ReplicaSnapshot, leader: &ReplicaSnapshot) -> Option<u64> {
    let (epoch, start) = *log.epochs.iter().rfind(|(_, start)| *start < log.log_end_offset)?;
    let end = leader.epochs.iter().find(|(other, _)| *other > epoch).map_or(leader.log_end_offset, |(_, at)| *at);
    let is_unknown = leader.epochs.iter().rfind(|(other, _)| *other <= epoch).is_some_and(|(other, _)| *other < epoch);
    Some(if is_unknown { end.min(start) } else { end }).filter(|end| *end < log.log_end_offset)
}

/// The events that a [`Replication`] is made from.
pub fn needs(event: &Event) -> bool {
    let is_of_users = |partition: &TopicPartition| !partition.topic.starts_with("__");
    matches!(event.kind, EventKind::TopicDeleted { .. } | EventKind::SendFailed { .. })
        || partition_of(event).is_some_and(is_of_users)
}

fn partition_of(event: &Event) -> Option<&TopicPartition> {
    match &event.kind {
        EventKind::BatchAppended { batch, .. }
        | EventKind::BatchAcknowledged { batch, .. }
        | EventKind::BatchRetried { batch, .. } => Some(&batch.partition),
        EventKind::HighWatermarkAdvanced { partition, .. }
        | EventKind::LeaderElected { partition, .. }
        | EventKind::LeaderLost { partition }
        | EventKind::IsrChanged { partition, .. }
        | EventKind::ReassignmentStarted { partition, .. }
        | EventKind::ReassignmentCompleted { partition, .. } => Some(partition),
        _ => None,
    }
}

/// The partition in focus, else the first that has records, else the first of a topic that is deleted.
pub fn choose<'a>(
    mut events: impl Iterator<Item = &'a Event>,
    snapshot: &Snapshot,
    focus: Option<&str>,
) -> Option<TopicPartition> {
    let focus = focus.and_then(|focus| focused_topic(snapshot, focus));
    let is_used = |state: &PartitionSnapshot| state.logs.iter().any(|log| log.log_end_offset > 0);
    let rank = |topic: &&TopicSnapshot| {
        (focus.is_none_or(|(name, _)| name != &*topic.name), !topic.partitions.iter().any(is_used))
    };
    let Some(topic) = snapshot.user_topics().min_by_key(rank) else {
        return events.find_map(|event| match &event.kind {
            EventKind::TopicDeleted { topic } => Some(TopicPartition { topic: topic.clone(), partition: 0 }),
            _ => None,
        });
    };
    let focused = focus.filter(|(name, _)| *name == &*topic.name).and_then(|(_, number)| number);
    let number = focused.or_else(|| topic.partitions.iter().find(|state| is_used(state)).map(|state| state.partition));
    Some(TopicPartition { topic: topic.name.clone(), partition: number.unwrap_or(0) })
}

/// "broker 1", "brokers 1 and 2".
pub fn broker_list(brokers: &[u32]) -> String {
    trn!(count = brokers.len(), "broker {ids}", "brokers {ids}", ids = messages::list(brokers))
}

impl<'a> Replication<'a> {
    /// That of the partition in focus. It lists the brokers that have or had a replica, and `also`.
    pub fn of(scene: &Scene<'a>, also: Option<u32>) -> Option<Replication<'a>> {
        let run = scene.run();
        let partition = choose(run.events.iter(), run.last, scene.viewpoint.focus)?;
        let is_relevant = |event: &&Event| needs(event) && partition_of(event).is_none_or(|own| *own == partition);
        let past = Vec::from_iter(run.events.iter().filter(is_relevant));
        let mut listed = Vec::from_iter(also);
        for event in &past {
            if let EventKind::ReassignmentStarted { replicas, .. } = &event.kind {
                listed.extend(replicas);
            }
        }
        Some(Replication::new(run, partition, past, &|id| listed.contains(&id)))
    }

    /// `is_listed` selects brokers to list although they have no replica now.
    pub fn new(
        run: RunState<'a>,
        partition: TopicPartition,
        past: Vec<&'a Event>,
        is_listed: &dyn Fn(u32) -> bool,
    ) -> Replication<'a> {
        let snapshot = run.snapshot;
        let state = snapshot.partition(&partition.topic, partition.partition);
        let logs = state.map_or(&[][..], |state| &state.logs);
        let leader = logs.iter().find(|log| state.is_some_and(|state| state.leader == Some(log.broker)));

        // A snapshot stores the leader's records with the partition.
        let replica = |broker: &'a BrokerSnapshot| {
            let log = logs.iter().find(|log| log.broker == broker.id);
            let is_leader = state.is_some_and(|state| state.leader == Some(broker.id));
            let records = if is_leader { state.map(|state| &state.records) } else { log.map(|log| &log.records) };
            let is_in_sync = state.is_some_and(|state| state.isr.contains(&broker.id));
            let diverges = log.zip(leader).and_then(|(log, leader)| divergence(log, leader));
            let records = records.map_or(&[][..], Vec::as_slice);
            let is_stale_leader = state.is_some_and(|state| health::is_stale_leader(state, broker));
            Replica { id: broker.id, broker, log, records, is_leader, is_stale_leader, is_in_sync, diverges }
        };
        let has_row = |id: u32| is_listed(id) || state.is_some_and(|it| it.replicas.contains(&id));
        let mut replicas: Vec<_> = snapshot.brokers.iter().filter(|broker| has_row(broker.id)).map(replica).collect();
        replicas.order_by_key(|replica| replica.id);

        // The offsets are the leader's or, without a leader, the highest of any replica.
        let highest = |of: fn(&ReplicaSnapshot) -> u64| leader.map(of).or(logs.iter().map(of).max()).unwrap_or(0);
        let reached = |event: &&Event| match event.kind {
            EventKind::HighWatermarkAdvanced { high_watermark, .. } => Some(high_watermark),
            _ => None,
        };
        let end = highest(|log| log.log_end_offset);
        // A dead broker has only its checkpoint file, which is older than what consumers were shown.
        let is_led = replicas.iter().any(|replica| replica.is_leader && !replica.is_down());
        let known = logs.iter().map(|log| log.high_watermark).chain(past.iter().rev().filter_map(reached).take(1));
        let high_watermark = if is_led { highest(|log| log.high_watermark) } else { known.fold(0, u64::max) };

        let deletes =
            |event: &&Event| matches!(&event.kind, EventKind::TopicDeleted { topic } if *topic == partition.topic);
        let is_deleted = state.is_none() && past.iter().any(deletes);
        let election = state.and_then(|state| Election::latest(state.leader?, &past));
        let high_watermark = high_watermark.min(end);
        Replication { run, snapshot, partition, past, election, state, is_deleted, replicas, high_watermark, end }
    }

    /// Whether a replica has stopped fetching or serving.
    pub fn is_stalled(&self, replica: &Replica<'_>) -> bool {
        self.state.is_some_and(|state| health::is_stalled(self.snapshot, state, replica.id))
    }

    /// The stalled followers that hold back the high watermark.
    pub fn awaited(&self) -> Vec<u32> {
        if self.end <= self.high_watermark {
            return Vec::new();
        }
        let evidence = self.run.timeline.evidence();
        let confirmed =
            |it: &Replica<'_>| health::confirmed_end(evidence, &self.partition, it.id).unwrap_or(it.shared_end());
        self.ids(|it| it.is_in_sync && !it.is_leader && self.is_stalled(it) && confirmed(it) < self.end)
    }

    /// How many offsets below the high watermark no follower has.
    pub fn only_on_leader(&self) -> u64 {
        let copied = self.replicas.iter().filter(|replica| !replica.is_leader).map(Replica::shared_end).max();
        self.leader().and(copied).map_or(0, |end| self.high_watermark.saturating_sub(end))
    }

    /// The lowest throttle, in bytes per second, that applies to a replica while it is out of sync.
    pub fn throttle(&self, replica: &Replica<'_>) -> Option<u64> {
        if replica.is_in_sync || replica.log.is_none() {
            return None;
        }
        let as_follower = health::throttle(self.snapshot, &self.partition, "follower", replica.id);
        let as_leader = self.leader().and_then(|it| health::throttle(self.snapshot, &self.partition, "leader", it.id));
        [as_follower, as_leader].into_iter().flatten().min()
    }

    /// The throttle of the first replica that has one.
    pub fn first_throttle(&self) -> Option<u64> {
        self.replicas.iter().find_map(|replica| self.throttle(replica))
    }

    /// `None` if the leader's bandwidth is unlimited.
    pub fn bandwidth(&self) -> Option<Bandwidth> {
        let Brokers::List(brokers) = &self.run.scenario.cluster.brokers else { return None };
        let leader = self.leader()?;
        let state = self.state?;
        let total = brokers.iter().find(|broker| broker.id == leader.id)?.bandwidth?.0.max(1);
        let new = self.replicas.iter().filter(|it| state.adding.contains(&it.id) && !it.is_down() && !it.is_held());
        let moving = new.map(|replica| self.throttle(replica).unwrap_or(total).min(total)).max().unwrap_or(0);
        Some(Bandwidth { total, moving })
    }

    /// The ids of the replicas that pass a test.
    pub fn ids(&self, test: impl Fn(&Replica<'a>) -> bool) -> Vec<u32> {
        let mut ids = Vec::from_iter(self.replicas.iter().filter(|it| test(it)).map(|it| it.id));
        ids.order();
        ids
    }

    /// Whether a broker of this partition has a replication throttle, in use or not.
    pub fn has_throttle(&self) -> bool {
        let mut configs = self.replicas.iter().flat_map(|replica| &replica.broker.configs);
        configs.any(|(name, value)| name.ends_with("replication.throttled.rate") && !value.is_empty())
    }

    /// The broker that led before the current leader.
    pub fn former_leader(&self) -> Option<u32> {
        let current = self.state?.leader;
        self.past.iter().rev().filter_map(leader_after).flatten().find(|leader| Some(*leader) != current)
    }

    pub fn leader(&self) -> Option<&Replica<'a>> {
        self.replicas.iter().find(|replica| replica.is_leader)
    }

    pub fn in_sync_count(&self) -> usize {
        self.state.map_or(0, |state| state.isr.len())
    }

    pub fn min_isr(&self) -> usize {
        self.state.map_or(0, |state| state.min_isr as usize)
    }

    /// Whether `acks=all` is accepted.
    pub fn has_enough(&self) -> bool {
        self.in_sync_count() >= self.min_isr().max(1)
    }

    /// How many of the leader's records a replica lacks.
    pub fn behind(&self, replica: &Replica<'_>) -> u64 {
        replica.log.map_or(0, |_| self.end.saturating_sub(replica.shared_end()))
    }

    /// The percentage of the log that the slowest new replica has.
    pub fn copied_percent(&self) -> Option<u64> {
        let state = self.state?;
        let slowest = self.replicas.iter().filter(|it| state.adding.contains(&it.id)).map(Replica::end).min()?;
        let length = self.end.saturating_sub(state.log_start_offset).max(1);
        Some((slowest.saturating_sub(state.log_start_offset) * 100 / length).min(100))
    }

    /// How many microseconds the rest of a reassignment takes at a rate in bytes per second.
    pub fn time_to_copy(&self, rate: u64) -> Option<u64> {
        let left = self.state?.size_bytes / 100 * (100 - self.copied_percent()?);
        (rate > 0).then(|| left.div_ceil(rate).saturating_mul(1_000_000))
    }

    pub fn is_cut_from_controller(&self, replica: &Replica<'_>) -> bool {
        health::is_cut(self.snapshot, replica.id, NodeId::Controller)
    }
}
