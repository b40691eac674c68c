//! The partition and its replicas at the moment of the picture.

use std::ops::Range;

use engine::event::Api;
use engine::snapshot::{BrokerSnapshot, BrokerState, LogRecord, PartitionSnapshot, ReplicaSnapshot, Timer};
use engine::{Command, Event, EventKind, NodeId, Snapshot, Time};
use picture::{ItemId, Tone};
use viewkit::layout::Attention;
use viewkit::{Find, Input, events};

use super::election::{Election, leader_after};
use super::loss::Loss;
use super::survey::Survey;
use crate::folding;
use crate::health;
use crate::timers;

pub const DURABILITY: &str = "durability";

pub struct Model<'a> {
    pub input: &'a Input<'a>,
    pub survey: &'a Survey<'a>,
    pub snapshot: &'a Snapshot,
    /// The survey's events up to now.
    pub past: &'a [&'a Event],
    pub loss: Option<Loss>,
    pub election: Option<Election>,
    /// `None` before the topic is created and after it is deleted.
    pub state: Option<&'a PartitionSnapshot>,
    pub is_deleted: bool,
    /// In the order of their ids, unless [`Model::with_rows_first`] has changed it.
    pub replicas: Vec<Replica<'a>>,
    /// The leader's offsets. Without a leader, the highest that a replica has.
    pub high_watermark: u64,
    pub end: u64,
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

impl<'a> Model<'a> {
    pub fn new(input: &'a Input<'a>, survey: &'a Survey<'a>) -> Model<'a> {
        let snapshot = input.run().snapshot;
        let past = &survey.events[..survey.events.partition_point(|it| it.moment <= snapshot.moment)];
        let state = snapshot.partition(&survey.partition.topic, survey.partition.partition);
        let logs = state.map_or(&[][..], |state| &state.logs);
        let leader = logs.iter().find(|log| state.is_some_and(|state| state.leader == Some(log.broker)));

        // List every broker that has a replica at some time of the run, so that the rows keep their places.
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
        let is_listed = |id: u32| survey.brokers.contains(&id) || state.is_some_and(|it| it.replicas.contains(&id));
        let mut replicas: Vec<_> = snapshot.brokers.iter().filter(|broker| is_listed(broker.id)).map(replica).collect();
        replicas.sort_by_cached_key(|replica| replica.id);

        // The offsets are the leader's or, without a leader, the highest of any replica.
        let highest = |of: fn(&ReplicaSnapshot) -> u64| leader.map(of).or(logs.iter().map(of).max()).unwrap_or(0);
        let deletes = |event: &&Event| matches!(&event.kind, EventKind::TopicDeleted { topic } if *topic == survey.partition.topic);
        let reached = |event: &&Event| match event.kind {
            EventKind::HighWatermarkAdvanced { high_watermark, .. } => Some(high_watermark),
            _ => None,
        };
        let end = highest(|log| log.log_end_offset);
        // A dead broker has only its checkpoint file, which is older than what consumers were shown.
        let is_led = replicas.iter().any(|replica| replica.is_leader && !replica.is_down());
        let known = logs.iter().map(|log| log.high_watermark).chain(past.iter().rev().filter_map(reached).take(1));
        let high_watermark = if is_led { highest(|log| log.high_watermark) } else { known.fold(0, u64::max) };
        Model {
            loss: Loss::latest(input.run().audit, &survey.partition, past),
            election: state.and_then(|state| Election::latest(state.leader?, past)),
            is_deleted: state.is_none() && past.iter().any(deletes),

            high_watermark: high_watermark.min(end),
            end,
            input,
            survey,
            snapshot,
            past,
            state,
            replicas,
        }
    }

    /// Moves the replicas that get one of `count` rows to the front. They keep their order.
    pub fn with_rows_first(mut self, count: usize) -> Model<'a> {
        let ids = Vec::from_iter(self.replicas.iter().map(|replica| ItemId::Broker(replica.id)));
        let kept = folding::kept(&Attention::new(self.input), &ids, count);
        for (row, index) in kept.into_iter().enumerate() {
            self.replicas[row..=index].rotate_right(1);
        }
        self
    }

    pub fn shows(&self, layer: &str) -> bool {
        self.input.subject.shows(layer)
    }

    pub fn has_buttons(&self) -> bool {
        self.input.subject.may_adjust("commands")
    }

    /// What the picture calls the partition, with its topic and as elsewhere in the run.
    pub fn titles(&self) -> [String; 2] {
        let partition = &self.survey.partition;
        let name = self.input.run().partition_name(&partition.topic, partition.partition);
        [if name == partition.to_string() { name.clone() } else { format!("{} {name}", partition.topic) }, name]
    }

    /// How many other partitions get records. Among buttons, the stepper for the partition says enough.
    pub fn other_partitions(&self) -> usize {
        if self.has_buttons() {
            return 0;
        }
        let partitions = self.input.run().last.user_topics().flat_map(|topic| &topic.partitions);
        let written = partitions.filter(|state| state.logs.iter().any(|log| log.log_end_offset > 0)).count();
        written.saturating_sub(usize::from(self.survey.final_end > 0))
    }

    /// The ids of the replicas that pass a test.
    pub fn ids(&self, test: impl Fn(&Replica<'a>) -> bool) -> Vec<u32> {
        let mut ids = Vec::from_iter(self.replicas.iter().filter(|it| test(it)).map(|it| it.id));
        ids.sort();
        ids
    }

    /// The first offset to draw. It includes what a follower has yet to delete.
    pub fn start(&self) -> u64 {
        let logs = self.replicas.iter().filter_map(|replica| replica.log);
        let filled = logs.filter(|log| log.log_start_offset < log.log_end_offset);
        filled.map(|log| log.log_start_offset).fold(self.state.map_or(0, |state| state.log_start_offset), u64::min)
    }

    /// Before this offset, a replica's records are in remote storage and not on its disk.
    pub fn local_start(&self, log: &ReplicaSnapshot) -> u64 {
        let topic = self.snapshot.topic(&self.survey.partition.topic);
        let enabled = topic.and_then(|topic| topic.configs.get("remote.storage.enable"));
        let is_tiered = enabled.is_some_and(|it| it.eq_ignore_ascii_case("true"));
        if is_tiered { log.local_log_start_offset } else { log.log_start_offset }
    }

    pub fn session(&self, broker: u32) -> Option<&'a Timer> {
        timers::session(self.input.run(), broker)
    }

    /// Whether a replica has stopped fetching or serving.
    pub fn is_stalled(&self, replica: &Replica<'_>) -> bool {
        let is_stopped = matches!(replica.broker.state, BrokerState::Stopped | BrokerState::Paused);
        is_stopped || replica.is_held() || self.is_cut_off(replica) || self.session(replica.id).is_some()
    }

    /// The stalled followers that hold back the high watermark.
    pub fn awaited(&self) -> Vec<u32> {
        if self.end <= self.high_watermark {
            return Vec::new();
        }
        let stalled = self.replicas.iter().filter(|it| it.is_in_sync && !it.is_leader && self.is_stalled(it));
        let awaited = stalled.filter(|it| self.behind(it) > 0 || self.is_unconfirmed(it));
        awaited.map(|it| it.id).collect()
    }

    /// Whether a broker of this partition has a replication throttle, in use or not.
    pub fn has_throttle(&self) -> bool {
        let mut configs = self.replicas.iter().flat_map(|replica| &replica.broker.configs);
        configs.any(|(name, value)| name.ends_with("replication.throttled.rate") && !value.is_empty())
    }

    /// Whether writes are replicated without delay.
    pub fn is_flowing(&self) -> bool {
        self.is_served() && self.has_enough() && !self.replicas.iter().any(|it| it.is_in_sync && self.is_stalled(it))
    }

    /// The broker that led before the current leader.
    pub fn former_leader(&self) -> Option<u32> {
        let current = self.state?.leader;
        self.past.iter().rev().filter_map(leader_after).flatten().find(|leader| Some(*leader) != current)
    }

    pub fn leader(&self) -> Option<&Replica<'a>> {
        self.replicas.iter().find(|replica| replica.is_leader)
    }

    /// Whether there is a leader whose process runs. A broker creates its log only when it hears of the partition.
    pub fn is_served(&self) -> bool {
        self.leader().is_some_and(|leader| {
            !leader.is_down() && (leader.log.is_some_and(|log| log.is_leader) || self.session(leader.id).is_none())
        })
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

    /// A leader that accepts writes without any of its followers is a risk.
    pub fn isr_tone(&self) -> Tone {
        match self.in_sync_count() {
            _ if self.exposed() > 0 => Tone::Bad,
            1.. if !self.has_enough() && self.input.subject.names_layer(DURABILITY) => Tone::Warn,
            _ if !self.has_enough() => Tone::Bad,
            1 if self.state.is_some_and(|state| state.replicas.len() - state.adding.len() > 1) => Tone::Warn,
            _ => Tone::Good,
        }
    }

    /// With the layer `durability`, how many records below the high watermark only the leader has.
    pub fn exposed(&self) -> u64 {
        let is_judged = self.input.subject.names_layer(DURABILITY) && self.leader().is_some();
        if !is_judged {
            return 0;
        }
        let copied = self.replicas.iter().filter(|replica| !replica.is_leader).map(|it| it.shared_end()).max();
        copied.map_or(0, |end| self.high_watermark.saturating_sub(end))
    }

    /// The offsets below the high watermark that only one broker holds.
    pub fn single_copies(&self) -> Range<u64> {
        let mut ends = Vec::from_iter(self.replicas.iter().map(Replica::shared_end));
        ends.sort();
        // The second longest log ends where the second copies end.
        let copied_end = ends.iter().rev().nth(1).copied().unwrap_or(0);
        copied_end.max(self.start()).min(self.high_watermark)..self.high_watermark
    }

    /// The color of a record that only one broker holds.
    pub fn single_copy_tone(&self) -> Tone {
        if self.exposed() > 0 { Tone::Bad } else { Tone::Warn }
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

    /// Whether the link between a follower and the leader is cut.
    pub fn is_cut_off(&self, replica: &Replica<'_>) -> bool {
        let leader = self.leader().filter(|leader| leader.id != replica.id);
        leader.is_some_and(|leader| health::is_cut(self.snapshot, replica.id, NodeId::Broker { id: leader.id }))
    }

    pub fn is_cut_from_controller(&self, replica: &Replica<'_>) -> bool {
        health::is_cut(self.snapshot, replica.id, NodeId::Controller)
    }

    /// The lowest throttle, in bytes a second, that applies to a replica while it is out of sync.
    pub fn throttle(&self, replica: &Replica<'_>) -> Option<u64> {
        if replica.is_in_sync || replica.log.is_none() {
            return None;
        }
        let as_follower = self.throttle_as("follower", replica);
        let as_leader = self.leader().and_then(|it| self.throttle_as("leader", it));
        [as_follower, as_leader].into_iter().flatten().min()
    }

    /// The rate that is configured for a replica as `leader` or as `follower`.
    fn throttle_as(&self, side: &str, replica: &Replica<'_>) -> Option<u64> {
        let topic = self.snapshot.topic(&self.survey.partition.topic)?;
        let own = format!("{}:{}", self.survey.partition.partition, replica.id);
        let listed = topic.configs.get(&*format!("{side}.replication.throttled.replicas"))?;
        let rate = format!("{side}.replication.throttled.rate");
        let rate = replica.broker.configs.get(&*rate).or(self.snapshot.broker_defaults.get(&*rate))?;
        let is_listed = listed.split(',').any(|entry| [&*own, "*"].contains(&entry.trim()));
        if is_listed { rate.parse::<u64>().ok() } else { None }
    }

    /// Whether a fetch that was asked for by a command is on its way to the leader.
    pub fn is_fetching(&self, replica: &Replica<'_>) -> bool {
        let mut requests = self.snapshot.in_flight.iter().filter(|it| it.api == Api::Fetch && !it.is_response);
        replica.is_held() && requests.any(|it| it.is_notable && it.from == NodeId::Broker { id: replica.id })
    }

    /// The offset that a follower asked for, if the latest commands made it fetch once.
    pub fn single_fetch(&self, replica: &Replica<'_>) -> Option<u64> {
        let is_asked = |event: &&Event| events::command(event) == Some(&Command::FetchOnce { broker: replica.id });
        let (before, after) = self.past.split_at(replica.is_held().then(|| self.past.iter().rposition(is_asked))??);
        let is_newer = |event: &&Event| events::command(event).is_some() && event.moment.time > after[0].moment.time;
        let fetched = |event: &&Event| match event.kind {
            EventKind::BatchReplicated { broker, log_end_offset, .. } if broker == replica.id => Some(log_end_offset),
            _ => None,
        };
        let appended = |event: &&Event| match event.kind {
            EventKind::BatchAppended { base_offset, .. } => Some(base_offset),
            _ => None,
        };
        let end = before.iter().rev().find_map(fetched).or_else(|| before.iter().find_map(appended));
        (!after.iter().any(is_newer)).then_some(end.unwrap_or(replica.end()))
    }

    /// Whether a follower has records that it has not yet confirmed to the leader by fetching again.
    pub fn is_unconfirmed(&self, replica: &Replica<'_>) -> bool {
        let is_append = |event: &&Event| match &event.kind {
            EventKind::BatchReplicated { broker, .. } if *broker == replica.id => Some(true),
            EventKind::CommandApplied { command, .. } => match **command {
                Command::HoldFetches { broker } | Command::FetchOnce { broker } if broker == replica.id => Some(false),
                _ => None,
            },
            _ => None,
        };
        let arrived = usize::from(self.is_fetching(replica));
        replica.is_held() && self.past.iter().rev().filter_map(is_append).nth(arrived) == Some(true)
    }

    /// When a replica last fetched, stopped, froze or was cut off.
    pub fn last_sign(&self, replica: &Replica<'_>) -> Time {
        let is_sign = |event: &&&Event| match &event.kind {
            EventKind::BrokerStopped { broker, .. }
            | EventKind::BrokerPaused { broker }
            | EventKind::BatchReplicated { broker, .. } => *broker == replica.id,
            EventKind::LinkChanged { from, to, .. } => [from, to].contains(&&NodeId::Broker { id: replica.id }),
            EventKind::CommandApplied { command, .. } => **command == Command::HoldFetches { broker: replica.id },
            _ => false,
        };
        self.past.iter().rfind(is_sign).map_or(Time::ZERO, |event| event.moment.time)
    }

    /// The latest truncation of a replica: its log end offsets before and after.
    pub fn last_cut(&self, replica: &Replica<'_>) -> Option<(u64, u64)> {
        let change = |event: &&Event| match &event.kind {
            EventKind::LogTruncated { broker, before, log_end_offset, .. } if *broker == replica.id => {
                Some((*before, *log_end_offset))
            }
            _ => None,
        };
        let cut = self.survey.has_truncation.then(|| self.past.iter().rev().find_map(change))?;
        cut.filter(|(before, after)| after < before)
    }

    /// The same, if the replica has not fetched since.
    pub fn fresh_cut(&self, replica: &Replica<'_>) -> Option<(u64, u64)> {
        self.last_cut(replica).filter(|(_, after)| *after == replica.end() && self.behind(replica) > 0)
    }

    /// Leader epochs are drawn where they are asked for, and in runs where they settle a divergence.
    pub fn shows_epochs(&self) -> bool {
        let diverges = self.survey.has_truncation || self.replicas.iter().any(|replica| replica.diverges.is_some());
        self.shows("epochs") && (diverges || self.input.subject.shows_extra("epochs"))
    }
}
