//! Which replica the storage view shows, and what it reads about it.

use std::rc::Rc;

use engine::config_view::{ConfigEntry, ConfigsOf};
use engine::event::{DeleteReason, RollReason, TopicPartition};
use engine::log_view::{BatchInSegment, LogView, SegmentView};
use engine::snapshot::{BrokerState, PartitionSnapshot, TopicSnapshot};
use engine::{Duration, Event, EventKind, Snapshot};
use picture::ItemId;
use viewkit::layout::Leeway;
use viewkit::{Find, Input, Run, Subject, logs};

use super::query::Query;

/// Configs that make a topic open on the retention picture.
const RETENTION_CONFIGS: [&str; 3] = ["retention.ms", "retention.bytes", "remote.storage.enable"];
/// Of a segment with more batches, the first timestamp is taken from its time index, which is far cheaper.
const BATCHES_READ_MAX: u64 = 500;
const SHORT_RUN: Duration = Duration(units::HOUR);

/// One replica of one partition.
#[derive(Clone, Copy)]
pub struct Replica<'a> {
    pub topic: &'a TopicSnapshot,
    pub partition: &'a PartitionSnapshot,
    pub broker: u32,
}

#[derive(Clone)]
pub struct Model<'a> {
    pub input: &'a Input<'a>,
    pub run: &'a Run<'a>,
    pub replica: Replica<'a>,
    /// The name of the directory, such as `orders-7`.
    pub name: String,
    pub log: Rc<LogView>,
    pub query: Query,
    /// The outcome line and the controls are about this replica. Others are drawn without gauges and legends.
    pub is_chosen: bool,
    configs: Rc<Vec<ConfigEntry>>,
}

impl<'a> Replica<'a> {
    /// The replica in focus, or the leader of the partition in focus, or else of the first partition that will hold
    /// records.
    pub fn pick(now: &'a Snapshot, last: &'a Snapshot, subject: &Subject) -> Option<Replica<'a>> {
        let focus = subject.focus.as_deref().unwrap_or_default();
        let (focus, wanted) = focus.split_once('@').map_or((focus, None), |(name, broker)| (name, broker.parse().ok()));
        let focus = logs::focused_topic(now, focus);
        let first_used = |topic: &TopicSnapshot| {
            let later = last.topic(&topic.name).unwrap_or(topic);
            later.partitions.iter().position(|partition| partition.log_end_offset > 0)
        };
        let mut topics = now.topics.iter().filter(|it| focus.map_or(!it.is_internal, |(name, _)| name == &*it.name));
        let topic = topics.clone().find(|topic| first_used(topic).is_some()).or_else(|| topics.next())?;
        let number = focus.and_then(|(_, number)| Some(number? as usize)).or_else(|| first_used(topic));
        let partition = topic.partitions.get(number.unwrap_or(0)).or(topic.partitions.first())?;
        let broker = wanted.filter(|broker| partition.replicas.contains(broker)).or(partition.leader);
        let broker = broker.or(partition.replicas.first().copied())?;
        Some(Replica { topic, partition, broker })
    }

    pub fn is_of(&self, partition: &TopicPartition) -> bool {
        partition.topic == self.topic.name && partition.partition == self.partition.partition
    }

    /// The base offset of the segment that an event opens in this replica, and the reason.
    pub fn rolled(&self, event: &Event) -> Option<(u64, RollReason)> {
        let EventKind::SegmentRolled { broker, partition, base_offset, reason, .. } = &event.kind else { return None };
        (*broker == self.broker && self.is_of(partition)).then_some((*base_offset, *reason))
    }
}

impl<'a> Model<'a> {
    pub fn new(input: &'a Input<'a>) -> Option<Model<'a>> {
        let run = input.run();
        Some(Model::of(input, Replica::pick(run.snapshot, run.last, input.subject)?))
    }

    fn of(input: &'a Input<'a>, replica: Replica<'a>) -> Model<'a> {
        let run = input.run();
        let topic = &*replica.topic.name;
        let number = replica.partition.partition;
        // A broker creates the directory a moment after the controller creates the partition.
        let log = run.timeline().log_view(replica.broker, topic, number).unwrap_or_else(|| empty_log(replica)).into();
        let name = format!("{topic}-{number}");
        let configs = Rc::new(run.timeline().configs(&ConfigsOf::Topic(topic.to_owned())).unwrap_or_default());
        let mut model = Model { input, run, replica, name, log, query: Query::Files, is_chosen: true, configs };
        let is_limited = |name: &&str| replica.topic.configs.get(*name).is_some_and(|value| &**value != "-1");
        model.query = match input.subject.selection.as_deref().and_then(Query::parse) {
            Some(query) => query,
            None if model.has_policy("compact") => Query::Compaction,
            None if RETENTION_CONFIGS.iter().any(is_limited) => Query::Retention,
            None => Query::Files,
        };
        model
    }

    /// The same replica in the picture that the layers call for.
    pub fn in_shared_picture(&self) -> Model<'a> {
        let subject = self.input.subject;
        let query = match self.query {
            own if subject.selection.as_deref().and_then(Query::parse).is_some() => own,
            _ if subject.names_layer("compaction") || subject.names_layer("table") => Query::Compaction,
            Query::Files if subject.names_layer("retention") => Query::Retention,
            own => own,
        };
        Model { query, ..self.clone() }
    }

    /// The leaders of the other partitions that belong in the picture: those in focus that the run writes to.
    pub fn others(&self) -> Vec<Replica<'a>> {
        let subject = self.input.subject;
        let mut others = Vec::new();
        if self.is_in_lesson() {
            return others;
        }
        let focus = subject.focus.as_deref().filter(|focus| !focus.ends_with("@all"));
        let focus = focus.filter(|focus| focus.starts_with(&*self.log.topic));
        let topics = self.run.snapshot.user_topics();
        let later = if self.input.shows_future { self.run.last } else { self.run.snapshot };
        for topic in topics.filter(|topic| focus.is_none_or(|focus| focus == &*topic.name)) {
            for partition in topic.partitions.iter().filter(|it| !std::ptr::eq(*it, self.replica.partition)) {
                let end = later.partition(&topic.name, partition.partition).unwrap_or(partition).log_end_offset;
                if end > 0
                    && let Some(broker) = partition.leader.or(partition.replicas.first().copied())
                {
                    others.push(Replica { topic, partition, broker });
                }
            }
        }
        others
    }

    /// The model of one of the [others](Model::others).
    pub fn beside(&self, replica: Replica<'a>) -> Model<'a> {
        Model { is_chosen: false, ..Model::of(self.input, replica).in_shared_picture() }
    }

    /// What every view calls the partition.
    pub fn title(&self) -> String {
        self.run.partition_name(&self.log.topic, self.log.partition)
    }

    /// Whether the topic or the cluster overrides a topic config.
    pub fn sets(&self, config: &str) -> bool {
        let of_broker = if config == "segment.ms" { "log.roll." } else { config };
        self.replica.topic.configs.contains_key(config)
            || self.run.scenario.cluster.configs.keys().any(|name| name.contains(of_broker))
    }

    /// Whether a step's text is written for the picture. Such a text describes one partition, and the retention axis.
    pub fn is_in_lesson(&self) -> bool {
        self.input.subject.leeway == Leeway::Fixed
    }

    pub fn has_buttons(&self) -> bool {
        self.input.subject.may_adjust("commands")
    }

    /// Whether enough time can pass for segments to age, because the run is long or the user can skip ahead.
    pub fn can_age(&self) -> bool {
        self.has_buttons() || self.run.scenario.duration.is_none_or(|duration| duration > SHORT_RUN)
    }

    /// Whether to draw the limit that a config sets, as the item with this name. A default limit is out of a short
    /// run's reach, so there it matters only if the user can change it, or if a text names it.
    pub fn is_about(&self, config: &str, item: &str) -> bool {
        let subject = self.input.subject;
        self.sets(config)
            || self.can_age()
            || subject.options.is_live
            || subject.may_adjust(&format!("topic.{config}"))
            || subject.named.iter().any(|name| name == item)
    }

    /// The base offset of each deleted segment and why it went, oldest first.
    pub fn deletions(&self) -> Vec<(u64, DeleteReason)> {
        let reason = |event: &Event| match &event.kind {
            EventKind::SegmentDeleted { broker, partition, base_offset, reason } if self.replica.is_of(partition) => {
                (*broker == self.log.broker).then_some((*base_offset, *reason))
            }
            _ => None,
        };
        self.run.past.iter().filter_map(reason).collect()
    }

    /// Whether all of the oldest segment is below the log start offset, so that the next retention check deletes it.
    pub fn has_obsolete_segment(&self) -> bool {
        self.log.segments.get(1).is_some_and(|next| next.base_offset <= self.log.log_start_offset)
    }

    pub fn config(&self, name: &str) -> Option<&str> {
        self.configs.iter().find(|entry| entry.name == name)?.value.as_deref()
    }

    pub fn is_tiered(&self) -> bool {
        self.config("remote.storage.enable") == Some("true") || !self.log.remote_segments.is_empty()
    }

    pub fn is_down(&self) -> bool {
        self.run.snapshot.brokers.iter().any(|it| it.id == self.log.broker && it.state == BrokerState::Stopped)
    }

    pub fn number(&self, config: &str) -> Option<i64> {
        self.config(config)?.parse().ok()
    }

    /// Whether `cleanup.policy` lists this policy.
    pub fn has_policy(&self, policy: &str) -> bool {
        self.config("cleanup.policy").is_some_and(|policies| policies.contains(policy))
    }

    /// On the clock of record timestamps.
    pub fn now_ms(&self) -> i64 {
        (self.input.now.0 / 1_000) as i64
    }

    /// The id and the name of the heading, which is the root of the accessibility tree.
    pub fn id(&self) -> String {
        ItemId::partition(&self.name).to_string()
    }

    /// On the local disk.
    pub fn record_count(&self) -> u64 {
        self.log.segments.iter().map(|segment| segment.record_count).sum()
    }

    pub fn batches(&self, segment: u64) -> Vec<BatchInSegment> {
        self.run.timeline().batches(self.log.broker, &self.log.topic, self.log.partition, segment)
    }

    /// The timestamp of a segment's first batch, from which `segment.ms` counts.
    pub fn first_timestamp(&self, segment: &SegmentView) -> Option<i64> {
        if segment.batch_count > BATCHES_READ_MAX
            && let Some(entry) = segment.time_index.first()
        {
            return Some(entry.0);
        }
        Some(self.batches(segment.base_offset).first()?.max_timestamp)
    }

    /// The smallest timestamp in a segment. Producers choose timestamps, so it need not be the first.
    pub fn oldest_timestamp(&self, segment: &SegmentView) -> Option<i64> {
        if segment.batch_count > BATCHES_READ_MAX {
            return self.first_timestamp(segment);
        }
        let oldest = |batch: &BatchInSegment| {
            let created = batch.records.iter().map(|(_, record)| record.create_time).min();
            if batch.is_log_append_time { batch.max_timestamp } else { created.unwrap_or(batch.max_timestamp) }
        };
        self.batches(segment.base_offset).iter().map(oldest).min()
    }

    /// The name and position of the first consumer that reads the partition.
    pub fn consumer(&self) -> Option<(&'a str, u64)> {
        self.consumers().next()
    }

    pub fn consumers(&self) -> impl Iterator<Item = (&'a str, u64)> {
        self.run.snapshot.consumers.iter().filter_map(move |consumer| {
            let mut positions = consumer.positions.iter();
            let at = positions.find(|at| at.topic == self.log.topic && at.partition == self.log.partition)?;
            Some((&*consumer.name, at.position))
        })
    }

    /// Whether to reserve room for a consumer's position.
    pub fn has_consumers(&self) -> bool {
        !self.run.last.consumers.is_empty() || !self.run.snapshot.consumers.is_empty()
    }
}

fn empty_log(replica: Replica<'_>) -> LogView {
    LogView {
        topic: replica.topic.name.clone(),
        partition: replica.partition.partition,
        broker: replica.broker,
        log_start_offset: 0,
        local_log_start_offset: 0,
        high_watermark: 0,
        log_end_offset: 0,
        clean_until: 0,
        dirty_bytes: (0, 0),
        segments: Vec::new(),
        remote_segments: Vec::new(),
        epochs: Vec::new(),
        producers: Vec::new(),
        snapshots: Vec::new(),
        files: Vec::new(),
    }
}
