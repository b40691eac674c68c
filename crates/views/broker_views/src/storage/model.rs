//! Which replica the storage view shows, and what it reads about it.

use std::ops::Deref;

use analysis::storage::Directory;
pub use analysis::storage::Replica;
use engine::event::DeleteReason;
use engine::{Duration, Event, EventKind};
use picture::ItemId;
use viewkit::layout::Leeway;
use viewkit::{Find, Input, Run};

use super::query::Query;

const SHORT_RUN: Duration = Duration(units::HOUR);

#[derive(Clone)]
pub struct Model<'a> {
    pub input: &'a Input<'a>,
    pub run: &'a Run<'a>,
    pub query: Query,
    /// The headline and the controls are about this replica. Others are drawn without gauges and legends.
    pub is_chosen: bool,
    directory: Directory<'a>,
}

impl<'a> Deref for Model<'a> {
    type Target = Directory<'a>;

    fn deref(&self) -> &Directory<'a> {
        &self.directory
    }
}

impl<'a> Model<'a> {
    pub fn new(input: &'a Input<'a>) -> Option<Model<'a>> {
        let run = input.run();
        Some(Model::of(input, Replica::pick(run.snapshot, run.last, input.subject.focus.as_deref())?))
    }

    fn of(input: &'a Input<'a>, replica: Replica<'a>) -> Model<'a> {
        let run = input.run();
        let directory = Directory::new(run.present(), replica);
        let query = directory.query(input.subject.selection.as_deref());
        Model { input, run, query, is_chosen: true, directory }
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
            || subject.changes.leave_end_open()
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

    /// The id and the name of the heading, which is the root of the accessibility tree.
    pub fn id(&self) -> String {
        ItemId::partition(&self.name).to_string()
    }

    /// Whether to reserve room for a consumer's position.
    pub fn has_consumers(&self) -> bool {
        !self.run.last.consumers.is_empty() || !self.run.snapshot.consumers.is_empty()
    }
}
