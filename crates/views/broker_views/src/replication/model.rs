//! The partition and its replicas at the moment of the picture.

use std::ops::{Deref, Range};

use analysis::health;
use analysis::replication::Replication;
pub use analysis::replication::{DURABILITY, Replica};
use engine::event::Api;
use engine::snapshot::{ReplicaSnapshot, Timer};
use engine::{Command, Event, EventKind, NodeId, Time};
use ordering::Order;
use picture::Tone;
use viewkit::{Find, Input, events};

use super::loss::Loss;
use super::survey::Survey;
use crate::timers;

pub struct Model<'a> {
    pub input: &'a Input<'a>,
    pub survey: &'a Survey<'a>,
    pub loss: Option<Loss>,
    /// Its replicas are in the order of their ids.
    replication: Replication<'a>,
}

impl<'a> Deref for Model<'a> {
    type Target = Replication<'a>;

    fn deref(&self) -> &Replication<'a> {
        &self.replication
    }
}

impl<'a> Model<'a> {
    pub fn new(input: &'a Input<'a>, survey: &'a Survey<'a>) -> Model<'a> {
        let run = input.run();
        let past = &survey.events[..survey.events.partition_point(|it| it.moment <= run.snapshot.moment)];
        // Every broker that has a replica at some time of the run is listed, so that the rows keep their places.
        let is_listed = |id: u32| survey.brokers.contains(&id);
        let replication = Replication::new(run.present(), survey.partition.clone(), past.to_vec(), &is_listed);
        Model { input, survey, loss: Loss::latest(run.audit, &survey.partition, past), replication }
    }

    /// Whether a layer is on, or a text points at what it draws.
    pub fn shows(&self, layer: &str) -> bool {
        let subject = self.input.subject;
        let name = if layer == "watermark" { "high-watermark" } else { layer };
        subject.shows(layer)
            || (!self.has_buttons() && subject.named.iter().any(|named| named.to_lowercase().replace(' ', "-") == name))
    }

    /// The place among the replicas of the leader, or else of the one that has led last.
    pub fn leader_place(&self) -> usize {
        let latest = || self.past.iter().rev().find_map(|event| analysis::replication::leader_after(event)?);
        let leader = self.leader().map(|leader| leader.id).or_else(latest);
        self.replicas.iter().position(|replica| Some(replica.id) == leader).unwrap_or(0)
    }

    /// Whether a replica is out of sync only because a reassignment is adding it.
    pub fn is_copying(&self, replica: &Replica<'_>) -> bool {
        self.state.is_some_and(|state| state.adding.contains(&replica.id))
    }

    /// Whether only one of several replicas has the record at an offset, although consumers can read it.
    pub fn is_at_risk(&self, offset: u64) -> bool {
        self.replicas.len() > 1 && self.single_copies().contains(&offset)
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

    /// Whether writes are replicated without delay.
    pub fn is_flowing(&self) -> bool {
        self.is_served() && self.has_enough() && !self.replicas.iter().any(|it| it.is_in_sync && self.is_stalled(it))
    }

    /// Whether there is a leader whose process runs. A broker creates its log only when it hears of the partition.
    pub fn is_served(&self) -> bool {
        self.leader().is_some_and(|leader| {
            !leader.is_down() && (leader.log.is_some_and(|log| log.is_leader) || self.session(leader.id).is_none())
        })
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
        if self.input.subject.names_layer(DURABILITY) { self.only_on_leader() } else { 0 }
    }

    /// The offsets below the high watermark that only one broker holds.
    pub fn single_copies(&self) -> Range<u64> {
        let mut ends = Vec::from_iter(self.replicas.iter().map(Replica::shared_end));
        ends.order();
        // The second longest log ends where the second copies end.
        let copied_end = ends.iter().rev().nth(1).copied().unwrap_or(0);
        copied_end.max(self.start()).min(self.high_watermark)..self.high_watermark
    }

    /// The color of a record that only one broker holds.
    pub fn single_copy_tone(&self) -> Tone {
        if self.exposed() > 0 { Tone::Bad } else { Tone::Warn }
    }

    /// Whether the link between a follower and the leader is cut.
    pub fn is_cut_off(&self, replica: &Replica<'_>) -> bool {
        let leader = self.leader().filter(|leader| leader.id != replica.id);
        leader.is_some_and(|leader| health::is_cut(self.snapshot, replica.id, NodeId::Broker { id: leader.id }))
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
