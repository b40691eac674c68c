//! The state of one consumer: its condition, its timers, and its progress through the current batch.

use audit::{Progress, Span};
use engine::Time;
use engine::event::TopicPartition;
use engine::group::ClientMemberState;
use engine::scenario::ConsumerSpec;
use engine::simulation::evidence::PollLoop;
use engine::snapshot::{ClientProcess, ConsumerSnapshot, MembershipSnapshot};
use moves::variation;
use serde::Serialize;
use viewkit::{Find, Input, Run};

use crate::ownership::Roster;

#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Condition {
    NotStarted,
    Crashed,
    Failed,
    Closed,
    Frozen,
    /// The consumer has exceeded `max.poll.interval.ms`.
    TimedOut,
    NotPolling,
    /// The consumer was placed at an offset and has not started reading.
    Resting,
    Rebalancing,
    Running,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Stage {
    Waiting,
    Active,
    Done,
}

/// A range of polled records that are all at the same processing stage.
pub struct Held {
    pub partition: TopicPartition,
    pub span: Span,
    pub stage: Stage,
}

pub struct Member<'a> {
    pub name: &'a str,
    pub title: String,
    pub condition: Condition,
    pub client: Option<&'a ConsumerSnapshot>,
    pub spec: Option<ConsumerSpec>,
    /// The state of the poll loop. Empty once the consumer has stopped.
    pub poll: PollLoop,
    pub progress: Progress,
    /// The current batch, in processing order.
    pub batch: Vec<Held>,
}

impl Condition {
    fn of(run: &Run<'_>, client: &ConsumerSnapshot) -> Condition {
        let Some(membership) = &client.membership else { return Condition::NotStarted };
        match (client.process, membership.state) {
            (ClientProcess::Crashed, _) => Condition::Crashed,
            _ if client.error.is_some() || run.audit.refusal_of(&client.name).is_some() => Condition::Failed,
            _ if membership.is_closed => Condition::Closed,
            (ClientProcess::Frozen, _) => Condition::Frozen,
            (_, ClientMemberState::Fatal) => Condition::Failed,
            (_, ClientMemberState::Stale) => Condition::TimedOut,
            _ if run.is_resting(client) => Condition::Resting,
            _ if client.is_paused => Condition::NotPolling,
            (_, ClientMemberState::Stable | ClientMemberState::Unsubscribed) => Condition::Running,
            _ => Condition::Rebalancing,
        }
    }

    pub fn is_alive(self) -> bool {
        !matches!(self, Condition::NotStarted | Condition::Crashed | Condition::Failed | Condition::Closed)
    }

    /// Whether the consumer has stopped sending heartbeats.
    pub fn is_silent(self) -> bool {
        !matches!(self, Condition::NotPolling | Condition::Resting | Condition::Rebalancing | Condition::Running)
    }
}

impl<'a> Member<'a> {
    pub fn new(input: &Input<'a>, group: &str, name: &'a str) -> Member<'a> {
        let run = input.run();
        let client = run.snapshot.consumer(name);
        let condition = client.map_or(Condition::NotStarted, |client| Condition::of(run, client));
        let poll = run.disks.evidence().poll_loop(name).filter(|_| condition.is_alive()).unwrap_or_default();
        let progress = client.map(|client| run.audit.progress(&client.name)).unwrap_or_default();
        let mut spans = Vec::new();
        for (partition, span) in &poll.batch {
            spans.extend(run.audit.ledger(group, partition, *span).into_iter().map(|(span, _)| (partition, span)));
        }
        let batch = staged(&spans, progress);
        let title = Roster::title_of(input.subject.label(name));
        // A member that starts later has configs too, and the switches show them.
        let spec =
            run.starts.consumer(name, run.snapshot.moment).or_else(|| run.starts.consumer(name, run.last.moment));
        Member { name, title, condition, client, spec, poll, progress, batch }
    }

    pub fn membership(&self) -> Option<&'a MembershipSnapshot> {
        self.client?.membership.as_ref()
    }

    pub fn position(&self, partition: &TopicPartition) -> Option<u64> {
        self.poll.positions.iter().find(|(own, _)| own == partition).map(|(_, position)| *position)
    }

    /// Whether the consumer is running and has called `pause()` on this partition.
    pub fn has_paused(&self, partition: &TopicPartition) -> bool {
        !self.condition.is_silent() && self.membership().is_some_and(|it| it.paused.contains(partition))
    }

    pub fn batch_size(&self) -> u64 {
        self.batch.iter().map(|held| held.span.1 - held.span.0).sum()
    }

    /// Returns the commit mode: `auto`, `manual`, `before` (processing) or `after` (processing).
    pub fn commit_order(&self) -> Option<&str> {
        self.spec.as_ref().map(variation::commit_order)
    }

    /// Returns the poll deadline if the application is going to miss it.
    pub fn missed_deadline(&self) -> Option<Time> {
        let deadline = self.poll.polled? + self.poll.interval_max?;
        (self.client?.is_paused || self.membership()?.busy_until > Some(deadline)).then_some(deadline)
    }
}

/// Splits a batch into three parts: the processed records, the record being processed, and the waiting records.
fn staged(spans: &[(&TopicPartition, Span)], progress: Progress) -> Vec<Held> {
    let total: u64 = spans.iter().map(|(_, (first, end))| end - first).sum();
    let mut quotas =
        [(Stage::Done, total.saturating_sub(progress.left)), (Stage::Active, progress.active), (Stage::Waiting, total)];
    let mut batch = Vec::new();
    for &(partition, (mut first, end)) in spans {
        for (stage, quota) in &mut quotas {
            let count = (end - first).min(*quota);
            if count > 0 {
                batch.push(Held { partition: partition.clone(), span: (first, first + count), stage: *stage });
            }
            first += count;
            *quota -= count;
        }
    }
    batch
}
