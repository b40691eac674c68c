//! The rates of one topic, in bytes per second, and the partitions that they need.

use config_keys::Key;
use engine::scenario::Workload;
use engine::snapshot::{BrokerState, ClientProcess, PartitionSnapshot, TopicSnapshot};
use engine::{Duration, Event, EventKind};
use moves::actions::{self, Starts};
use moves::variation;
use ordering::Order;

use crate::{Find, RunState, Scene};

/// Counts with many divisors, from which a topic's count is best taken.
pub const FRIENDLY_COUNTS: [u32; 9] = [6, 12, 24, 36, 48, 60, 72, 96, 120];

/// The largest rate of a `sizing.*` setting, in bytes per second.
pub const RATE_MAX: u64 = 1_000_000_000_000;

/// The largest value of the setting `sizing.growth`.
pub const GROWTH_MAX: u64 = 100;

/// The rates of the sizing lab's example, which are assumed where neither a setting nor the run gives one.
pub const EXAMPLE_PEAK: u64 = 60_000_000;
pub const EXAMPLE_PRODUCE: u64 = 25_000_000;
pub const EXAMPLE_CONSUME: u64 = 4_000_000;

/// The default of a workload's `every`.
const EVERY: Duration = Duration::from_millis(500);

pub struct Sizing<'a> {
    pub run: RunState<'a>,
    pub topic: &'a TopicSnapshot,
    /// The producers that have a workload on the topic.
    pub writers: Vec<(&'a str, Workload)>,
    pub peak: Rate,
    pub growth: u64,
    /// Writes, and then one or two consumer groups.
    pub sides: Vec<Side>,
    /// Groups that are faster than those drawn.
    pub hidden_groups: usize,
}

#[derive(Clone, Copy)]
pub struct Rate {
    /// Never 0.
    pub bytes: u64,
    /// Neither a setting nor the run gives it, so it is that of the sizing lab's example.
    pub is_assumed: bool,
}

pub struct Side {
    /// Its name in settings, values and captions.
    pub id: &'static str,
    pub title: String,
    /// What has the rate: "partition" or "consumer".
    pub unit: &'static str,
    pub rate: Rate,
    /// The running members of a group of the run.
    pub members: Option<u64>,
}

/// What one producer that sends all the traffic collects for a partition within `linger.ms`.
pub struct Batch {
    pub bytes: u64,
    pub limit: u64,
    pub linger_ms: u64,
}

struct Group {
    name: String,
    /// Microseconds per record of its slowest member.
    processing: u64,
    members: u64,
}

/// The topic in focus, or else the first.
pub fn topic<'a>(snapshot: &'a engine::Snapshot, focus: Option<&str>) -> Option<&'a TopicSnapshot> {
    let mut topics = snapshot.user_topics();
    topics.clone().find(|it| Some(&*it.name) == focus).or_else(|| topics.next())
}

/// The events that [`Sizing::elections`] counts.
pub fn needs(event: &Event) -> bool {
    matches!(&event.kind, EventKind::LeaderElected { partition, leader_epoch: 1.., .. } if !partition.topic.starts_with("__"))
}

impl<'a> Sizing<'a> {
    /// That of the topic in focus. `None` without a topic.
    pub fn of(scene: &Scene<'a>) -> Option<Sizing<'a>> {
        let run = scene.run();
        Sizing::new(run, &Starts::new(run.scenario, run.timeline.commands()), scene.viewpoint.focus)
    }

    /// The same for a caller that already has the run's starts.
    pub fn new(run: RunState<'a>, starts: &Starts, focus: Option<&str>) -> Option<Sizing<'a>> {
        let topic = topic(run.snapshot, focus)?;

        // A restarted producer can be listed more than once, but its workload counts only once.
        let names = run.snapshot.producers.iter().map(|producer| &*producer.name);
        let mut writers: Vec<(&str, Workload)> = Vec::new();
        for name in names {
            let is_new = writers.iter().all(|(other, _)| *other != name);
            let workload = starts.last_workload(name, run.snapshot.moment);
            writers.extend(workload.filter(|it| is_new && it.topic == *topic.name).map(|it| (name, it)));
        }

        // A rate comes from its setting, or else from the run, or else from the sizing lab's example.
        let rate = |id: &str, found: Option<u64>, example: u64| {
            let known = setting(run, id).filter(|rate| *rate > 0).or(found);
            Rate { bytes: known.unwrap_or(example).clamp(1, RATE_MAX), is_assumed: known.is_none() }
        };

        // A consumer's rate follows from the record size and its processing time per record.
        let groups = groups(run, starts, &topic.name);
        let size = writers.iter().map(|(_, workload)| record_bytes(workload)).min();
        let consumers = |id: &'static str, title: &str, group: Option<&Group>| Side {
            id,
            title: group.map_or_else(|| title.to_owned(), |group| format!("Group {}", group.name)),
            unit: "consumer",
            rate: rate(
                id,
                group.and_then(|group| (size? * Duration::from_secs(1).0).checked_div(group.processing)),
                EXAMPLE_CONSUME,
            ),
            members: group.map(|group| group.members),
        };

        // There is always a side for the writes and for one group. A second group is optional.
        let produce = rate("produce", None, EXAMPLE_PRODUCE);
        let mut sides = vec![
            Side { id: "produce", title: "Writes".to_owned(), unit: "partition", rate: produce, members: None },
            consumers("consume", "Consumers", groups.first()),
        ];
        if setting(run, "second").map_or(groups.len() > 1, |rate| rate > 0) {
            sides.push(consumers("second", "Group 2", groups.get(1)));
        }

        // The peak defaults to the combined rate of all workloads.
        let traffic = writers.iter().map(|(_, workload)| byte_rate(workload)).reduce(u64::saturating_add);
        let peak = rate("peak", traffic, EXAMPLE_PEAK);
        let growth = setting(run, "growth").unwrap_or(1);
        let hidden_groups = groups.len().saturating_sub(sides.len() - 1);
        Some(Sizing { run, topic, writers, peak, growth: growth.clamp(1, GROWTH_MAX), sides, hidden_groups })
    }

    pub fn partitions(&self) -> u64 {
        self.topic.partitions.len() as u64
    }

    pub fn demand(&self) -> u64 {
        self.peak.bytes * self.growth
    }

    pub fn per_partition(&self) -> u64 {
        self.demand() / self.partitions().max(1)
    }

    /// The traffic of the key that skewed workloads favor.
    pub fn hot_key(&self) -> u64 {
        let rates = self.writers.iter().map(|(_, it)| (byte_rate(it), u64::from(it.skew_percent.unwrap_or(0))));
        let hottest = rates.clone().map(|(rate, percent)| rate * percent).max().unwrap_or(0);
        self.demand() * (hottest / rates.map(|(rate, _)| rate).sum::<u64>().max(1)) / 100
    }

    /// Partitions without a running leader, or with too few in-sync replicas to commit a record.
    pub fn unavailable(&self) -> u64 {
        let works = |partition: &PartitionSnapshot| {
            let mut brokers = self.run.snapshot.brokers.iter();
            brokers.any(|broker| Some(broker.id) == partition.leader && broker.state == BrokerState::Running)
                && partition.isr.len() >= partition.min_isr as usize
        };
        self.topic.partitions.iter().filter(|partition| !works(partition)).count() as u64
    }

    /// For a group, with one consumer for each partition.
    pub fn capacity(&self, side: &Side) -> u64 {
        (self.partitions() - self.unavailable()) * side.rate.bytes
    }

    pub fn need(&self, side: &Side) -> u64 {
        self.demand().div_ceil(side.rate.bytes)
    }

    pub fn bottleneck(&self) -> &Side {
        self.sides.iter().min_by_key(|side| side.rate.bytes).unwrap_or(&self.sides[0])
    }

    pub fn recommended(&self) -> u64 {
        let need = self.need(self.bottleneck());
        FRIENDLY_COUNTS.into_iter().map(u64::from).find(|count| *count >= need).unwrap_or(need)
    }

    pub fn batch(&self) -> Batch {
        let set = |key: Key| variation::current(self.run.scenario, &format!("producer.{}", key.name()))?.parse().ok();
        let config = |key: Key| set(key).unwrap_or_else(|| key.default_number());
        let limit = config(Key::BatchSize).max(1);
        let linger_ms = config(Key::Linger);
        Batch { bytes: (self.per_partition().saturating_mul(linger_ms) / 1_000).min(limit), limit, linger_ms }
    }

    pub fn replicas(&self) -> u64 {
        self.topic.partitions.iter().map(|partition| partition.replicas.len() as u64).sum()
    }

    /// The number of leader elections in the topic so far.
    pub fn elections(&self) -> u64 {
        let is_own = |event: &Event| matches!(&event.kind, EventKind::LeaderElected { partition, .. } if partition.topic == self.topic.name);
        self.run.events.iter().filter(|event| needs(event) && is_own(event)).count() as u64
    }

    /// The bytes that have arrived, and those that have been processed. Simplified: they are computed as if the rates
    /// and the partition count had never changed.
    pub fn arrived_and_processed(&self) -> (f64, f64) {
        let total = |rate: u64| rate as f64 * self.run.now().0 as f64 / Duration::from_secs(1).0 as f64;
        let arrived = total(self.demand());
        (arrived, total(self.capacity(self.bottleneck())).min(arrived))
    }

    pub fn leaders(&self, broker: u32) -> usize {
        self.topic.partitions.iter().filter(|partition| partition.leader == Some(broker)).count()
    }
}

/// A scenario keeps the `sizing.*` settings among its choices.
fn setting(run: RunState<'_>, name: &str) -> Option<u64> {
    run.scenario.choices.get(&format!("sizing.{name}"))?.parse().ok()
}

/// The average size of a key and a value.
fn record_bytes(workload: &Workload) -> u64 {
    let mean = |texts: &[String]| texts.iter().map(String::len).sum::<usize>() / texts.len().max(1);
    let key = workload.key_pattern.as_ref().map_or_else(|| mean(&workload.keys), |pattern| pattern.prefix.len() + 1);
    let text = workload.value.as_ref().map_or_else(|| mean(&workload.values), String::len);
    (key as u64 + workload.value_size.map_or(text as u64, u64::from)).max(1)
}

fn byte_rate(workload: &Workload) -> u64 {
    let burst = record_bytes(workload).saturating_mul(workload.burst.unwrap_or(1).into());
    let rate = match workload.rate {
        Some(rate) => burst.saturating_mul(rate.into()),
        None => burst.saturating_mul(Duration::from_secs(1).0) / workload.every.unwrap_or(EVERY).0.max(1),
    };
    rate.min(RATE_MAX)
}

/// The groups that read the topic, slowest first.
fn groups(run: RunState<'_>, starts: &Starts, topic: &str) -> Vec<Group> {
    let mut groups: Vec<Group> = Vec::new();
    for consumer in &run.snapshot.consumers {
        let Some(spec) = starts.consumer(&consumer.name, run.snapshot.moment) else { continue };
        let reads = spec.subscribe.iter().any(|name| name == topic)
            || consumer.positions.iter().any(|position| *position.topic == *topic);
        if !reads {
            continue;
        }
        let Some(name) = spec.configs.get("group.id") else { continue };
        let processing = starts.processing(&consumer.name, run.snapshot.moment).1.0;
        let now = run.snapshot.consumers.iter().rfind(|other| other.name == consumer.name);
        let members = u64::from(now.is_some_and(|it| it.process == ClientProcess::Running && !actions::has_ended(it)));
        match groups.iter_mut().find(|group| group.name == *name) {
            Some(group) => {
                group.processing = group.processing.max(processing);
                group.members += members;
            }
            None => groups.push(Group { name: name.clone(), processing, members }),
        }
    }
    groups.order_by_key(|group| u64::MAX - group.processing);
    groups
}
