//! Checks each event as it happens, and tracks what `logs.rs` needs to check whole logs.

use std::collections::BTreeMap;

use engine::command::ElectionKind;
use engine::event::{BatchView, Name, RecordId, TopicPartition};
use engine::scenario::{ProducerSpec, TopicSpec};
use engine::{Command, Event, EventKind, Moment, Observer, Scenario};

/// The configs that determine a topic's guarantees.
const GUARANTEE_CONFIGS: [&str; 3] = ["min.insync.replicas", "unclean.leader.election.enable", "cleanup.policy"];

/// The state that is tracked from a run's events.
#[derive(Clone, Debug)]
pub(super) struct Watch {
    seed: u64,
    /// By producer name: whether all its instances use `acks=all` and idempotence.
    idempotent: BTreeMap<String, bool>,
    topics: BTreeMap<Name, Guarantees>,
    were_elrs_cleared: bool,
    partitions: BTreeMap<(Name, u32), PartitionState>,
}

/// A topic's guarantees. Once lost, a guarantee never returns.
#[derive(Clone, Copy, Debug)]
pub(super) struct Guarantees {
    /// Leaders come from the in-sync or eligible replicas only.
    pub is_clean: bool,
    /// Records acknowledged with `acks=all` survive: elections are clean, there are at least two replicas, and nothing
    /// is compacted.
    pub is_durable: bool,
    /// No offset is ever missing between two others.
    pub has_no_gaps: bool,
}

impl Guarantees {
    /// A topic that is created during the run does not guarantee durability.
    const OF_NEW_TOPIC: Guarantees = Guarantees { is_clean: true, is_durable: false, has_no_gaps: true };
}

/// The tracked state of a partition.
#[derive(Clone, Debug, Default)]
pub(super) struct PartitionState {
    /// Log ends by broker.
    ends: BTreeMap<u32, u64>,
    leader_epoch: u32,
    /// The highest high watermark.
    highest: u64,
    /// Records acknowledged to idempotent producers while the topic guaranteed durability.
    pub acknowledged: BTreeMap<u64, RecordId>,
    /// The records that consumers received.
    pub read: BTreeMap<u64, RecordId>,
}

impl Watch {
    pub fn new(seed: u64, scenario: &Scenario) -> Watch {
        let mut watch = Watch {
            seed,
            idempotent: BTreeMap::new(),
            topics: BTreeMap::new(),
            were_elrs_cleared: false,
            partitions: BTreeMap::new(),
        };
        for spec in &scenario.producers {
            watch.producer(spec);
        }
        watch.topics = scenario.topics.iter().map(|topic| (topic.name.as_str().into(), guarantees(topic))).collect();
        watch
    }

    pub fn guarantees(&self, topic: &str) -> Guarantees {
        self.topics.get(topic).copied().unwrap_or(Guarantees::OF_NEW_TOPIC)
    }

    pub fn known(&self, topic: &str, partition: u32) -> Option<&PartitionState> {
        self.partitions.get(&(topic.into(), partition))
    }

    /// Whether `min.insync.replicas` has changed.
    pub fn were_elrs_cleared(&self) -> bool {
        self.were_elrs_cleared
    }

    /// Whether every producer with this name was idempotent.
    pub fn is_idempotent(&self, producer: &str) -> bool {
        self.idempotent.get(producer).is_some_and(|idempotent| *idempotent)
    }

    fn producer(&mut self, spec: &ProducerSpec) {
        let acks = spec.configs.get("acks").map_or("all", String::as_str);
        let is_enabled = spec.configs.get("enable.idempotence").is_none_or(|value| value == "true");
        let is_idempotent = spec.client == "java" && matches!(acks, "all" | "-1") && is_enabled;
        // Batches of a non-idempotent instance may still be in flight when another instance takes its name.
        let idempotent = self.idempotent.entry(spec.name.clone()).or_insert(true);
        *idempotent &= is_idempotent;
    }

    fn drop_guarantees(&mut self, topic: Option<&Name>, name: &str) {
        let change = |guarantees: &mut Guarantees| match name {
            "unclean.leader.election.enable" => (guarantees.is_clean, guarantees.is_durable) = (false, false),
            "cleanup.policy" => (guarantees.is_durable, guarantees.has_no_gaps) = (false, false),
            _ => guarantees.is_durable = false,
        };
        match topic {
            Some(topic) => {
                let mut guarantees = self.guarantees(topic);
                change(&mut guarantees);
                self.topics.insert(topic.clone(), guarantees);
            }
            None => self.topics.values_mut().for_each(change),
        }
    }

    fn command(&mut self, command: &Command) {
        match command {
            Command::Producer(spec) => self.producer(spec),
            Command::ElectLeaders { election: ElectionKind::Unclean, .. } => {
                self.drop_guarantees(None, "unclean.leader.election.enable");
                let all: Vec<Name> = self.partitions.keys().map(|(topic, _)| topic.clone()).collect();
                all.iter().for_each(|topic| self.drop_guarantees(Some(topic), "unclean.leader.election.enable"));
            }
            Command::CleanLog { topic, .. } => self.drop_guarantees(Some(&topic.as_str().into()), "cleanup.policy"),
            _ => {}
        }
    }

    fn partition(&mut self, partition: &TopicPartition) -> &mut PartitionState {
        self.partitions.entry((partition.topic.clone(), partition.partition)).or_default()
    }

    fn forget(&mut self, topic: &Name) {
        self.partitions.retain(|(known, _), _| known != topic);
    }

    fn acknowledged(&mut self, producer: &str, batch: &BatchView, base_offset: u64) {
        if self.is_idempotent(producer) && self.guarantees(&batch.partition.topic).is_durable {
            let records = (base_offset..).zip(batch.records.iter().map(|record| record.id));
            self.partition(&batch.partition).acknowledged.extend(records);
        }
    }

    /// A new leader has everything that was acknowledged and everything that could be read.
    fn elected(&mut self, partition: &TopicPartition, leader: u32, leader_epoch: u32) {
        let (seed, guarantees) = (self.seed, self.guarantees(&partition.topic));
        let known = self.partition(partition);
        let end = known.ends.get(&leader).copied().unwrap_or(0);
        if let Some((last, _)) = known.acknowledged.last_key_value().filter(|_| guarantees.is_durable) {
            assert!(end > *last, "seed {seed}: {partition:?} is led by {leader} without acknowledged offset {last}");
        }
        if guarantees.is_clean {
            let highest = known.highest;
            assert!(
                end >= highest,
                "seed {seed}: {partition:?} is led by {leader} that ends at {end}, below {highest}"
            );
        } else {
            known.highest = end.min(known.highest);
            known.read.split_off(&end);
        }
        assert!(leader_epoch >= known.leader_epoch, "seed {seed}: the epoch of {partition:?} goes back");
        known.leader_epoch = leader_epoch;
    }

    /// A deposed leader that does not know it yet may report a lower high watermark.
    fn readable(&mut self, partition: &TopicPartition, high_watermark: u64) {
        let known = self.partition(partition);
        known.highest = known.highest.max(high_watermark);
    }

    /// A replica that joins the ISR has every record below the high watermark.
    fn in_sync(&mut self, partition: &TopicPartition, before: &[u32], isr: &[u32]) {
        let (seed, guarantees) = (self.seed, self.guarantees(&partition.topic));
        let known = self.partition(partition);
        let joined = isr.iter().filter(|broker| !before.contains(broker) && guarantees.is_clean);
        for broker in joined {
            let end = known.ends.get(broker).copied().unwrap_or(0);
            let least = known.highest;
            assert!(end >= least, "seed {seed}: {broker} joins the ISR of {partition:?} at {end}, below {least}");
        }
    }

    fn event(&mut self, kind: &EventKind) {
        match kind {
            EventKind::CommandApplied { command, .. } => self.command(command),
            EventKind::ConfigChanged { topic, name, .. } if GUARANTEE_CONFIGS.contains(&&**name) => {
                self.were_elrs_cleared |= &**name == "min.insync.replicas";
                self.drop_guarantees(topic.as_ref(), name);
            }
            EventKind::TopicDeleted { topic } => {
                self.forget(topic);
                self.topics.insert(topic.clone(), Guarantees::OF_NEW_TOPIC);
            }
            EventKind::TopicCreated { topic, .. } => self.forget(topic),
            EventKind::BatchAppended { broker, batch, base_offset } => {
                let end = base_offset + batch.records.len() as u64;
                self.partition(&batch.partition).ends.insert(*broker, end);
            }
            EventKind::BatchReplicated { broker, partition, log_end_offset }
            | EventKind::LogTruncated { broker, partition, log_end_offset, .. } => {
                self.partition(partition).ends.insert(*broker, *log_end_offset);
            }
            EventKind::BatchAcknowledged { producer, batch, base_offset: Some(base_offset) } => {
                self.acknowledged(producer, batch, *base_offset);
            }
            EventKind::LeaderElected { partition, leader, leader_epoch } => {
                self.elected(partition, *leader, *leader_epoch);
            }
            EventKind::HighWatermarkAdvanced { partition, high_watermark } => {
                self.readable(partition, *high_watermark);
            }
            EventKind::IsrChanged { partition, before, isr, .. } => self.in_sync(partition, before, isr),
            // Compaction leaves gaps, after which the offsets in a fetch response are unknown.
            EventKind::RecordsRead { partition, first_offset, records, .. }
                if self.guarantees(&partition.topic).has_no_gaps =>
            {
                let records = (*first_offset..).zip(records.iter().map(|record| record.id));
                self.partition(partition).read.extend(records);
            }
            _ => {}
        }
    }
}

impl Observer for Watch {
    fn observe(&mut self, _moment: Moment, events: &[Event]) {
        for event in events {
            self.event(&event.kind);
        }
    }
}

fn guarantees(topic: &TopicSpec) -> Guarantees {
    let is = |name: &str, value: &str| topic.configs.get(name).is_some_and(|found| found == value);
    let min_isr = topic.configs.get("min.insync.replicas").and_then(|value| value.parse().ok()).unwrap_or(1);
    let is_clean = !is("unclean.leader.election.enable", "true");
    let has_no_gaps = !is("cleanup.policy", "compact");
    let replicas = topic.replication_factor.unwrap_or(1);
    Guarantees { is_clean, is_durable: is_clean && has_no_gaps && replicas.min(min_isr) >= 2, has_no_gaps }
}

/// A timeline whose events are checked while they happen.
pub type Watched = engine::Timeline<Watch>;
