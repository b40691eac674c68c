//! Finds the time at which a run shows its result: shortly after the last consequence of its actions.

use std::collections::BTreeMap;

use audit::Refusal;
use engine::event::{Name, TopicPartition};
use engine::group::GroupEvent;
use engine::snapshot::BrokerState;
use engine::transaction::TransactionEvent;
use engine::{EventKind, Simulation, Time};
use moves::actions::Verb;
use units::{DAY, SECOND};

use crate::compile::{ActionCompiler, Cursor};
use crate::limits;
use crate::options::Options;
use crate::story::{Act, Story};
use crate::verbs::Role;

/// A run is at rest after this long without a change. It is more than a heartbeat or auto-commit interval.
const QUIET: u64 = 7 * SECOND;
/// How long a run that keeps changing is followed.
const RESTLESS: u64 = 120 * SECOND;
/// How much longer it is followed while a slowed broker has requests left.
const BACKLOG: u64 = 600 * SECOND;
/// The queue entries that the search may take.
const ENTRIES: u64 = 150_000;

#[derive(Clone, Default)]
pub struct Watch {
    /// The latest action, or change of a leader, an owner or the like.
    changed: u64,
    /// When records last moved.
    flowed: u64,
    has_uncommitted_reads: bool,
    pub has_established_group: bool,
    /// The groups that have committed a record.
    committed_groups: Vec<Name>,
    /// Such a broker may append a batch long after its producer has given up.
    has_slowed_broker: bool,
    /// For each thing, when the timeout that its last action has started will have expired.
    timeouts: BTreeMap<String, u64>,
    /// The first refusal of each consumer that could not join its group.
    refusals: Vec<Refusal>,
}

/// A config in microseconds.
fn config(options: &Options, name: &str, default_seconds: u64) -> u64 {
    options
        .config_text(name)
        .and_then(|text| text.parse::<u32>().ok())
        .map_or(default_seconds * SECOND, |ms| u64::from(ms) * 1_000)
}

/// When retention will have been enforced, in a figure that is about it.
fn retention(story: &Story, options: &Options) -> u64 {
    let is_storage = story.view_id() == "storage";
    let mut logs = story.partitions.iter().map(|partition| partition.options.of_partition());
    let applies = (is_storage || logs.any(|log| log.every.is_some() || !log.segments.is_empty()))
        && (options.config("retention.ms").is_some() || options.config("retention.bytes").is_some());
    // Records that are there at the start are old already. Those that a producer sends have to age first.
    let age = if is_storage && story.consumers.is_empty() && !story.producers.is_empty() {
        config(options, "retention.ms", 0)
    } else {
        0
    };
    if applies { age + config(&story.cluster, "log.retention.check.interval.ms", 300) + 31 * SECOND } else { 0 }
}

/// Whether the author, or the playground, decides when the run ends.
pub fn has_known_end(story: &Story) -> bool {
    story.options.of_figure().until.is_some() || (story.scope.is_playground && !story.infers)
}

fn has_queued_requests(simulation: &Simulation) -> bool {
    simulation.snapshot(0).brokers.iter().any(|broker| broker.state == BrokerState::Running && broker.queue_size > 0)
}

impl Watch {
    pub fn new(story: &Story) -> Watch {
        // The coordinator's picture counts committed offsets, so it waits for a commit even if nothing is sent.
        let awaits_commit = story.options.of_figure().focus.is_some_and(|it| it.text.starts_with("coordinator:"));
        let mut watch = Watch { has_uncommitted_reads: awaits_commit, ..Watch::default() };
        watch.timeouts.extend(
            story.topics.iter().map(|it| retention(story, &it.options)).max().map(|time| (String::new(), time)),
        );
        watch
    }

    /// The result cannot come before this time.
    pub fn expect(&mut self, time: u64) {
        self.changed = self.changed.max(time);
    }

    pub fn note(&mut self, act: &Act, name: &str, now: u64, stage: &ActionCompiler) {
        let options = stage.clients.get(name).map_or(&stage.story.cluster, |client| &client.options);
        let transaction = config(options, "transaction.timeout.ms", 60) + 10 * SECOND;
        let session = config(options, "session.timeout.ms", 45).max(config(options, "consumer.session.timeout.ms", 45));
        let timeout = match (act.role, act.verb.does) {
            (Role::Producer, Verb::Crash | Verb::Freeze | Verb::Isolate | Verb::CutLink) => transaction,
            (Role::Producer, _) if options.config("transaction.timeout.ms").is_some() => transaction,
            (Role::Producer, _) => config(options, "linger.ms", 0),
            (Role::Consumer, Verb::StopPolling) => config(options, "max.poll.interval.ms", 300),
            (Role::Consumer, _) if options.of_consumer().output.is_some() => session.max(transaction),
            (Role::Consumer, _) => session,
            (_, Verb::PauseFetching) => config(options, "replica.lag.time.max.ms", 30) * 3 / 2,
            (_, Verb::Reassign | Verb::Throttle) => 600 * SECOND,
            (Role::Topic, _) => retention(&stage.story, &act.options),
            _ => config(options, "broker.session.timeout.ms", 9),
        };
        self.timeouts.insert(name.to_owned(), now + timeout);
        self.has_slowed_broker |= act.role == Role::Broker && act.is(Verb::SlowDown);
    }

    /// [`Cursor::run`], watching what happens.
    pub async fn run(&mut self, cursor: &mut Cursor, time: u64, position: Option<u64>) -> bool {
        cursor.run(Time(time), position, &mut |event| self.see(&event.kind, event.moment.time.0)).await
    }

    fn see(&mut self, event: &EventKind, time: u64) {
        use EventKind as E;
        if let Some(refusal) = Refusal::of(event)
            && self.refusals.iter().all(|known| known.consumer != refusal.consumer)
        {
            self.refusals.push(refusal);
            self.expect(time);
        }
        match event {
            E::CommandFinished { .. }
            | E::LeaderElected { .. }
            | E::LeaderLost { .. }
            | E::IsrChanged { .. }
            | E::BrokerFenced { .. }
            | E::BrokerUnfenced { .. }
            | E::LogTruncated { .. }
            | E::ReassignmentCompleted { .. }
            | E::SegmentDeleted { .. }
            | E::Group(
                GroupEvent::GroupStateChanged { .. }
                | GroupEvent::AssignmentChanged { .. }
                | GroupEvent::MemberRemoved { .. }
                | GroupEvent::CallbackReturned { .. },
            )
            | E::Transaction(TransactionEvent::TransactionTimedOut { .. }) => self.expect(time),
            // These stand in for filler, which does not prolong a figure.
            E::RecordsRead { records, .. } if records.iter().all(|it| it.key_text.as_deref() == Some("")) => {}
            E::RecordsRead { .. } => (self.flowed, self.has_uncommitted_reads) = (time, true),
            E::Group(GroupEvent::OffsetsCommitted { group, offsets, .. }) => self.see_commit(group, offsets, time),
            E::BatchAppended { batch, .. } | E::DuplicateIgnored { batch, .. }
                if self.has_slowed_broker && !batch.partition.topic.starts_with("__") =>
            {
                self.flowed = time
            }
            E::BatchAcknowledged { .. }
            | E::SendFailed { .. }
            | E::Share(_)
            | E::Transaction(TransactionEvent::MarkerAppended { .. }) => self.flowed = time,
            _ => {}
        }
    }

    fn see_commit(&mut self, group: &Name, offsets: &[(TopicPartition, u64)], time: u64) {
        // An established group commits its starting point, which covers no record.
        if self.has_established_group && offsets.iter().all(|(_, offset)| *offset == 0) {
            return;
        }
        // Groups that have formed at different times also commit at different times.
        let is_first_of_group = !self.committed_groups.contains(group);
        if is_first_of_group {
            self.committed_groups.push(Name::clone(group));
        }
        let covers_reads = self.has_established_group && is_first_of_group && self.flowed > 0;
        if std::mem::take(&mut self.has_uncommitted_reads) || covers_reads {
            self.flowed = time;
        }
    }

    /// In whole seconds.
    pub async fn rest(&mut self, cursor: &mut Cursor, stage: &ActionCompiler) -> u64 {
        let (story, is_streaming) = (&stage.story, stage.is_streaming());
        cursor.entries_max = cursor.sequence() + ENTRIES;
        let mut timeout = self.timeouts.values().copied().fold(self.changed, u64::max);
        let is_slow = story.consumers.iter().any(|it| it.options.of_consumer().processing.is_some())
            || story.acts.iter().any(|act| act.is(Verb::SlowDown));
        // Where the end is known, a second is enough to learn whether the last action is refused.
        let is_known = has_known_end(story)
            || (is_streaming && story.consumers.is_empty() && story.acts.iter().all(Act::is_stream));
        let mut limit = if is_known {
            cursor.now().0 + if self.timeouts.len() > 1 { SECOND } else { 0 }
        } else {
            timeout + RESTLESS
        };
        let backlog_limit = (self.has_slowed_broker && !is_known && !is_streaming).then_some(limit + BACKLOG);
        let last = |watch: &Watch| if is_streaming { watch.changed } else { watch.changed.max(watch.flowed) };
        while cursor.now().0 < limit.min(last(self).max(timeout) + QUIET) {
            let next = cursor
                .simulation
                .next_time()
                .map_or(limit, |next| next.0.min(limit))
                .min(last(self).max(timeout) + QUIET);
            if !self.run(cursor, next.max(cursor.now().0 + SECOND), None).await {
                break;
            }
            let is_busy = |it: &engine::snapshot::ConsumerSnapshot| {
                it.membership.as_ref().and_then(|own| own.busy_until).is_some_and(|until| until > cursor.now())
            };
            if is_slow && !is_streaming && cursor.simulation.snapshot(0).consumers.iter().any(is_busy) {
                (self.flowed, self.has_uncommitted_reads) = (cursor.now().0 + SECOND, true);
            }
            if let Some(longer) = backlog_limit.filter(|_| has_queued_requests(&cursor.simulation)) {
                timeout = timeout.max(cursor.now().0);
                limit = limit.max(timeout + QUIET).min(longer);
            }
        }
        let margin = if is_streaming || story.view_id() == "timeline" { 3 * SECOND } else { SECOND / 2 };
        let rest = (last(self) + margin).next_multiple_of(SECOND).max(if is_streaming { 10 * SECOND } else { 0 });
        rest.min(limits::DAYS * DAY)
    }
}
