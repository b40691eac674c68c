//! Everything that an explanation may look at, and the names that it uses.

use analysis::errors::exception;
use analysis::split_keys::KeyIndex;
use analysis::{Find, RunState, Scene, health};
use audit::Audit;
use engine::event::{Name, TopicPartition};
use engine::group::GroupEvent;
use engine::scenario::ConsumerSpec;
use engine::snapshot::{BrokerSnapshot, BrokerState, ConsumerSnapshot, PartitionSnapshot};
use engine::{Command, Duration, Event, EventKind, KafkaError, Moment, NodeId, Snapshot, Time, Timeline};
use messages::{tr, trn};
use ordering::Order;
use run_stats::{Past, RunStats};

use crate::scope::Scope;

/// Finds the latest kept event whose kind matches a pattern.
macro_rules! latest {
    ($run:expr, $pattern:pat $(if $guard:expr)?) => {
        $run.latest(&|kind| matches!(kind, $pattern $(if $guard)?))
    };
}

/// Finds the latest kept event that applied a command which matches a pattern.
macro_rules! latest_command {
    ($run:expr, $pattern:pat $(if $guard:expr)?) => {
        $run.latest_command(&|command| matches!(command, $pattern $(if $guard)?))
    };
}

/// For how long an event is recent.
pub const RECENT: Duration = Duration::from_secs(3);
/// For how long after its latest record a harm leads, whatever else happens.
pub(crate) const HARM_FRESH: Duration = Duration::from_secs(10);
/// A shorter wait is ordinary latency. Without this threshold, a steady stream would make the headline flicker.
pub(crate) const WAIT_MIN: Duration = Duration::from_secs(1);
/// A healthy cluster answers a request within this time.
pub(crate) const ROUND_TRIP: Duration = Duration::from_millis(100);
/// The number of things that a sentence lists by name.
pub(crate) const NAMED_MAX: usize = 3;

/// The first run of a scene, with what the explanations ask of it again and again.
#[derive(Clone, Copy)]
pub struct RunFacts<'a> {
    /// It has only this run.
    pub scene: &'a Scene<'a>,
    pub timeline: &'a Timeline<RunStats>,
    pub snapshot: &'a Snapshot,
    pub keys: &'a KeyIndex,
    pub audit: &'a Audit,
    pub scope: &'a Scope,
    pub now: Time,
    past: &'a Past,
    /// Only events with a lower index are looked at.
    end: u64,
}

impl<'a> RunFacts<'a> {
    pub(crate) fn new(scene: &'a Scene<'a>, scope: &'a Scope) -> RunFacts<'a> {
        let RunState { timeline, snapshot, keys, .. } = scene.run();
        let stats = timeline.observer();
        RunFacts {
            scene,
            timeline,
            snapshot,
            keys,
            audit: stats.audit(),
            scope,
            now: snapshot.moment.time,
            past: &stats.history().past,
            end: u64::MAX,
        }
    }

    /// The same run with the history of an earlier moment.
    pub fn with_past(&self, past: &'a Past) -> RunFacts<'a> {
        RunFacts { past, ..*self }
    }

    /// The same run with only the events before this one.
    pub fn before(&self, event: &Event) -> RunFacts<'a> {
        RunFacts { end: event.index, ..*self }
    }

    /// The kept events, newest first.
    pub fn events(&self) -> impl Iterator<Item = &'a Event> + Clone + use<'a> {
        let end = self.end;
        self.past.events().skip_while(move |event| event.index >= end)
    }

    /// The events of the last three seconds, newest first. What exists at time 0 is no news.
    pub fn recent(&self) -> impl Iterator<Item = &'a Event> + Clone + use<'a> {
        let now = self.now;
        self.events().take_while(move |event| event.moment.time > Time::ZERO && now <= event.moment.time + RECENT)
    }

    pub fn latest(&self, is_wanted: &dyn Fn(&EventKind) -> bool) -> Option<&'a Event> {
        self.events().find(|event| is_wanted(&event.kind))
    }

    pub fn latest_command(&self, is_wanted: &dyn Fn(&Command) -> bool) -> Option<&'a Event> {
        self.latest(&|kind| matches!(kind, EventKind::CommandApplied { command, .. } if is_wanted(command)))
    }

    /// The earliest such command after a moment. Repeating a command that is still in effect changes nothing.
    pub fn first_command(&self, since: Option<Moment>, is_wanted: &dyn Fn(&Command) -> bool) -> Option<&'a Event> {
        let mut first = None;
        for event in self.events().take_while(|event| Some(event.moment) > since) {
            if matches!(&event.kind, EventKind::CommandApplied { command, .. } if is_wanted(command)) {
                first = Some(event);
            }
        }
        first
    }

    /// Whether something that began at a time has lasted long enough to be a wait.
    pub fn is_long_ago(&self, time: Time) -> bool {
        time + WAIT_MIN <= self.now
    }

    /// The partitions of the topics that are not internal.
    pub fn partitions(&self) -> impl Iterator<Item = (TopicPartition, &'a PartitionSnapshot)> + use<'a> {
        let topics = self.snapshot.topics.iter().filter(|topic| !topic.is_internal);
        topics.flat_map(|topic| {
            let name =
                |state: &PartitionSnapshot| TopicPartition { topic: topic.name.clone(), partition: state.partition };
            topic.partitions.iter().map(move |state| (name(state), state))
        })
    }

    pub fn broker(&self, id: u32) -> Option<&'a BrokerSnapshot> {
        self.snapshot.brokers.iter().find(|broker| broker.id == id)
    }

    pub fn is_up(&self, id: u32) -> bool {
        self.broker(id).is_some_and(|broker| matches!(broker.state, BrokerState::Running | BrokerState::ShuttingDown))
    }

    pub fn is_cut(&self, one: &NodeId, other: &NodeId) -> bool {
        health::is_cut_between(self.snapshot, one, other)
    }

    /// The consumers that have a `group.id`, or the one consumer that has this name and no group.
    pub fn consumers_of(&self, reader: &Name) -> Vec<&'a ConsumerSnapshot> {
        let all = self.snapshot.consumers.iter();
        all.filter(|consumer| consumer.group().unwrap_or(&consumer.name) == reader).collect()
    }

    /// What a consumer's latest instance was started with.
    pub(crate) fn consumer_spec(&self, name: &str) -> Option<&'a ConsumerSpec> {
        for event in self.events() {
            if let EventKind::CommandApplied { command, .. } = &event.kind
                && let Command::Consumer(spec) = &**command
                && *spec.name == *name
            {
                return Some(spec);
            }
        }
        self.timeline.scenario().consumers.iter().find(|spec| *spec.name == *name)
    }

    /// A numeric config that is set on a topic itself.
    pub(crate) fn topic_number(&self, topic: &str, config: &str) -> Option<u64> {
        self.snapshot.topic(topic)?.configs.get(config)?.parse().ok()
    }

    /// The name of the consumer that has or had a member id.
    pub fn consumer_with_id(&self, id: &Name) -> Option<&'a Name> {
        let mut events = self.timeline.observer().history().past.events();
        let member = self.snapshot.members().find(|member| member.member == *id);
        member.and_then(|member| member.consumer.as_ref()).or_else(|| {
            events.find_map(|event| match &event.kind {
                EventKind::Group(GroupEvent::MemberIdAssigned { consumer, member }) if member == id => Some(consumer),
                _ => None,
            })
        })
    }

    /// What the picture calls a client.
    pub fn label<'b>(&self, name: &'b str) -> &'b str
    where
        'a: 'b,
    {
        let name = self.application_of(name).unwrap_or(name);
        self.scene.viewpoint.label(name)
    }

    /// The name of the pipeline that a producer is part of. Its producer and its consumer are one process.
    pub fn application_of(&self, producer: &str) -> Option<&'a str> {
        self.snapshot.producer(producer).and_then(engine::pipeline::consumer_of)
    }

    /// A consumer's name for a headline, where a single letter would be hard to read.
    pub fn title(&self, name: &str) -> String {
        let name = self.label(name);
        if name.len() <= 2 { tr!("Consumer {name}") } else { name.to_owned() }
    }

    pub fn labels(&self, names: &[&Name]) -> String {
        let mut labels: Vec<&str> = names.iter().map(|name| self.label(name)).collect();
        labels.order();
        messages::list_at_most(labels, NAMED_MAX)
    }

    pub fn partition_name(&self, partition: &TopicPartition) -> String {
        self.scene.run().partition_name(&partition.topic, partition.partition)
    }

    /// The names of a few partitions, or the number of many.
    pub fn partition_names(&self, partitions: &[TopicPartition]) -> String {
        match partitions.len() {
            ..=2 => messages::list(partitions.iter().map(|partition| self.partition_name(partition))),
            count => trn!(partitions = count, "{partitions} partition", "{partitions} partitions"),
        }
    }

    pub fn node_name(&self, node: &NodeId) -> String {
        match node {
            NodeId::Broker { id } => tr!("broker {broker}", broker = id),
            NodeId::Producer { name } | NodeId::Consumer { name } => self.label(name).to_owned(),
            NodeId::Controller => tr!("the controller").to_owned(),
            NodeId::Admin => "Admin".to_owned(),
        }
    }
}

/// The exception that the application sees, or the error code if its library has no exceptions.
pub(crate) fn error_name(error: &KafkaError) -> &str {
    // Java wraps the real error of a transactional producer in a `KafkaException`.
    match &error.cause {
        Some(cause) if error.exception == "KafkaException" => error_name(cause),
        _ => exception(error),
    }
}

/// The first sentence of Kafka's own message.
pub(crate) fn error_sentence(error: &KafkaError) -> String {
    let first = error.message.split(". ").next().unwrap_or_default().trim_end_matches('.');
    if first.is_empty() { String::new() } else { format!("{first}.") }
}
