//! The producers, the transactional ids and the partitions that the picture is about.

use analysis::transactions::uneven::Uneven;
use analysis::transactions::{self, id_of, is_main};
use engine::Event;
use engine::event::TopicPartition;
use engine::snapshot::{PartitionSnapshot, PositionSnapshot, ProducerSnapshot, TopicSnapshot};
use engine::transaction::MarkerKind;
use flow::client_topics::writes;
use ordering::Order;
use viewkit::logs::Log;
use viewkit::{Find, Input, Run, names};

use super::excerpt;
use super::layers::Layers;
use super::rates::RateBars;
use super::state_log::StateLog;
use super::timeout::Timeout;

/// Up to this many partitions in all are drawn even if nothing is written to them. In the playground, where the user can
/// write to any of them, it is twice as many.
const IDLE_LANES_MAX: usize = 4;
/// A consumer that is assigned only so many partitions may be waiting for a record that never arrives.
const WATCHED_MAX: usize = 2;
/// The most topics that are drawn although the main producers do not write to them.
const OTHER_TOPICS_MAX: usize = 3;

pub struct Model<'a> {
    pub flow: flow::Model<'a>,
    pub input: Input<'a>,
    /// The latest events, oldest first.
    pub past: &'a [Event],
    pub layers: Layers,
    /// The transactional ids of the main producers.
    pub ids: Vec<&'a str>,
    /// How many of the topics in view the main producers write to. Those come first.
    pub written: usize,
    /// The logs that have their records by now.
    pub logs: Vec<transactions::Log<'a>>,
    pub uneven: Uneven,
    pub log: StateLog<'a>,
    pub timeout: Option<Timeout>,
    pub rates: Option<RateBars>,
}

/// Whether a producer is drawn. One without transactions matters where its records queue up behind an open one.
pub fn is_shown(run_end: &engine::Snapshot, focus: Option<&str>, producer: &ProducerSnapshot) -> bool {
    id_of(producer).is_none() || is_main(run_end, focus)(producer)
}

/// Whether a partition holds a transactional record or a marker.
pub fn has_transactions(state: &PartitionSnapshot) -> bool {
    state.records.iter().any(|entry| entry.origin.is_some_and(|origin| origin.is_transactional))
}

/// The partitions of the consumers that are assigned only a few.
fn watched(last: &engine::Snapshot) -> impl Iterator<Item = &PositionSnapshot> {
    let watchers = last.consumers.iter().filter(|it| it.membership.is_none() && it.positions.len() <= WATCHED_MAX);
    watchers.flat_map(|it| &it.positions)
}

fn has_other_writer(run: &Run<'_>, topic: &TopicSnapshot) -> bool {
    run.last.producers.iter().any(|producer| writes(run.scenario, producer).contains(&&*topic.name))
}

/// The topics that the main producers write to, including the offsets that their transactions commit, and the topic of
/// the partition in focus.
fn written_topics<'a>(run: &Run<'a>, main: &[&'a ProducerSnapshot], focus: Option<&str>) -> Vec<&'a str> {
    let sent = Vec::from_iter(main.iter().flat_map(|producer| writes(run.scenario, producer)));
    let is_own = |state: &PartitionSnapshot| {
        state.producers.iter().any(|known| main.iter().any(|one| one.producer_id == Some(known.producer_id)))
    };
    let is_written = |topic: &&TopicSnapshot| {
        let is_watched = watched(run.last).any(|at| at.topic == topic.name);
        let focused = focus.and_then(|focus| focus.rsplit_once('-'));
        sent.contains(&&*topic.name)
            || focused.is_some_and(|(name, number)| *name == *topic.name && number.parse::<u32>().is_ok())
            || topic.partitions.iter().any(is_own)
            || (is_watched && !has_other_writer(run, topic))
    };
    let user = run.last.user_topics().chain(run.snapshot.user_topics()).filter(is_written);
    let mut names = names::distinct(user.map(|topic| &*topic.name));
    if names.is_empty() {
        names.extend(run.last.user_topics().chain(run.snapshot.user_topics()).next().map(|topic| &*topic.name));
    }
    let internal = run.last.topics.iter().filter(|topic| topic.is_internal);
    names.extend(internal.filter(|topic| topic.partitions.iter().any(has_transactions)).map(|topic| &*topic.name));
    names
}

impl<'a> Model<'a> {
    /// `None` without a topic.
    pub fn new(input: &Input<'a>) -> Option<Model<'a>> {
        let run = input.run();
        let subject = input.subject;
        let focus = subject.focus.as_deref();
        let main = Vec::from_iter(run.last.producers.iter().filter(|one| is_main(run.last, focus)(one)));
        let ids = names::distinct(main.iter().filter_map(|one| id_of(one)));

        // Other topics with records come too, such as the input of a pipeline. With a focus, only that input does.
        let mut topics = written_topics(run, &main, focus);
        let written = topics.len();
        let specs =
            main.iter().filter_map(|one| run.starts.consumer(engine::pipeline::consumer_of(one)?, run.last.moment));
        let inputs = Vec::from_iter(specs.flat_map(|spec| spec.subscribe));
        let others = run.last.user_topics().filter(|topic| {
            let is_used = focus.is_none() && topic.partitions.iter().any(|log| log.log_end_offset > 0);
            !topics.contains(&&*topic.name) && (is_used || inputs.iter().any(|name| **name == *topic.name))
        });
        topics.extend(Vec::from_iter(others.take(OTHER_TOPICS_MAX).map(|topic| &*topic.name)));

        let layers = Layers::of(subject);
        let shared = flow::Layers {
            brokers: subject.shows_extra("brokers") && !input.size.is_narrow(),
            coordinators: layers.brokers,
            offsets: subject.shows_extra("offsets") || layers.producer_ids,
            applications: true,
            producer_controls: true,
            ..flow::Layers::default()
        };
        let mut flow = flow::Model::new(input, shared, &topics)?;
        flow.producers.retain(|one| run.last.producer(one.name).is_some_and(|last| is_shown(run.last, focus, last)));
        flow.producers.order_by_key(|one| run.last.producer(one.name).and_then(id_of).is_none());
        flow.spans.retain(|span| matches!(span.kind, analysis::spans::Kind::Harmed(_)));

        let near = excerpt::near(run);
        let logs = transactions::Log::written(&input.scene());
        Some(Model {
            flow,
            input: *input,
            past: near.past,
            layers,
            written,
            uneven: Uneven::new(&input.scene(), &logs),
            logs,
            log: StateLog::new(&ids, &near),
            timeout: if layers.timeout { Timeout::new(&ids, input) } else { None },
            rates: if layers.rates { RateBars::new(&main, run) } else { None },
            ids,
        })
    }

    /// The log as it will be at the end of the look-ahead.
    pub fn last(&self, log: &Log<'_>) -> transactions::Log<'a> {
        let run = self.flow.run;
        transactions::Log::new(run.scenario, run.last, partition(log))
    }

    /// Whether a log has no part in the story.
    pub fn is_folded(&self, log: &Log<'_>) -> bool {
        let last = self.flow.run.last;
        if log.topic.starts_with("__") {
            return !last.partition(log.topic, log.number).is_some_and(has_transactions);
        }
        let user_topics = self.flow.topics.iter().filter(|topic| !topic.name.starts_with("__"));
        let count: usize = user_topics.map(|topic| topic.lane_count()).sum();
        let most = if self.input.subject.adjustable.is_none() { 2 * IDLE_LANES_MAX } else { IDLE_LANES_MAX };
        if count <= most || self.is_used(log) {
            return false;
        }

        // A topic that nothing is written to still has its first lane.
        let topic = self.flow.topics.iter().find(|topic| topic.name == log.topic);
        log.number > 0 || topic.is_some_and(|topic| topic.lanes().any(|other| self.is_used(&other)))
    }

    fn is_used(&self, log: &Log<'_>) -> bool {
        let last = self.flow.run.last;
        let is_input = self.flow.place_of_topic(log.topic) >= Some(self.written);
        (log.final_end > 0 && (is_input || self.last(log).first_offset < log.final_end))
            || self.input.subject.focus.as_ref() == Some(&log.name)
            || watched(last).any(|at| *at.topic == *log.topic && at.partition == log.number)
            || last.transactions.iter().flat_map(|known| &known.partitions).any(|at| log.is(at))
            || self.flow.bundles.iter().any(|bundle| (bundle.topic, bundle.partition) == (log.topic, log.number))
            || self.flow.moved.partitions().any(|(topic, number)| (topic, number) == (log.topic, log.number))
    }

    /// A producer as it is now; `None` before it starts.
    pub fn producer(&self, name: &str) -> Option<&'a ProducerSnapshot> {
        self.flow.run.snapshot.producer(name)
    }

    /// What to call a producer. That of a pipeline has the pipeline's name.
    pub fn title<'n>(&'n self, name: &'n str) -> &'n str {
        crate::owner::of(&self.input, name).unwrap_or(self.input.subject.label(name))
    }

    /// Whether epochs are drawn on records, because several producers share an id or a transaction times out.
    pub fn shows_epochs(&self) -> bool {
        let last = self.flow.run.last;
        let transactional = self.flow.producers.iter().filter(|one| last.producer(one.name).and_then(id_of).is_some());
        let is_asked = self.input.subject.names_layer("epochs");
        self.layers.epochs && (is_asked || transactional.count() > self.ids.len() || self.timeout.is_some())
    }

    /// The marker that a partition is owed: the coordinator has decided, and the transaction is still open there.
    pub fn marker_due(&self, at: &TopicPartition) -> Option<MarkerKind> {
        transactions::marker_due(self.flow.run.snapshot, &self.log.transactions, at)
    }
}

pub fn partition(log: &Log<'_>) -> TopicPartition {
    TopicPartition { topic: log.topic.into(), partition: log.number }
}
