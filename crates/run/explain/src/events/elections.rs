//! Explains why a partition has a new leader.

use engine::event::TopicPartition;
use engine::{Command, Event, EventKind};
use messages::{tr, trn};

use crate::explanation::{Color, Explanation, RunEntity};
use crate::kind::Kind;
use crate::run::RunFacts;

pub(crate) struct Election<'a> {
    pub event: &'a Event,
    partition: &'a TopicPartition,
    pub leader: u32,
    /// The leader before, if the history shows it.
    pub previous: Option<u32>,
    /// Whether the new leader was neither in sync nor an eligible leader replica.
    pub is_unclean: bool,
    /// Whether the partition had no leader before.
    was_offline: bool,
}

impl<'a> Election<'a> {
    pub fn of(run: &RunFacts<'a>, event: &'a Event) -> Option<Election<'a>> {
        let EventKind::LeaderElected { partition: wanted, leader, .. } = &event.kind else { return None };
        let earlier = run.before(event);
        let before = latest!(
            earlier,
            EventKind::LeaderElected { partition, .. } | EventKind::LeaderLost { partition }
                if partition == wanted
        );
        let elected = latest!(earlier, EventKind::LeaderElected { partition, .. } if partition == wanted);
        let previous = match elected.map(|event| &event.kind) {
            Some(EventKind::LeaderElected { leader, .. }) => Some(*leader),
            _ => None,
        };

        // The last change of the ISR before the election says who was eligible. If there is none, every replica was.
        let changes = run.events().filter(|change| change.moment < event.moment);
        let mut eligible = changes.filter_map(|change| match &change.kind {
            EventKind::IsrChanged { partition, isr, elr, last_known_elr, .. } if partition == wanted => {
                Some([isr, elr, last_known_elr].iter().any(|replicas| replicas.contains(leader)))
            }
            _ => None,
        });
        let completion = latest!(run, EventKind::ReassignmentCompleted { partition, .. } if partition == wanted);
        let is_reassigned = completion.is_some_and(|completion| completion.moment == event.moment);
        Some(Election {
            event,
            partition: wanted,
            leader: *leader,
            previous,
            is_unclean: eligible.next() == Some(false) && !is_reassigned,
            was_offline: matches!(before.map(|event| &event.kind), Some(EventKind::LeaderLost { .. })),
        })
    }

    /// The event that called for this election.
    fn origin(&self, run: &RunFacts<'a>) -> Option<&'a Event> {
        let earlier = run.before(self.event);
        let is_prompt = |event: &&Event| self.event.moment.time <= event.moment.time + crate::RECENT;
        let fenced = latest!(run, EventKind::BrokerFenced { broker } if Some(*broker) == self.previous);
        if self.was_offline || fenced.is_some_and(|fenced| fenced.moment == self.event.moment) {
            let shutdown = latest_command!(earlier, Command::StopBroker { broker } if Some(*broker) == self.previous);
            return shutdown.into_iter().chain(earlier.broker_outage(self.previous?)).max_by_key(|event| event.index);
        }
        let requested = earlier.latest_command(&|command| match command {
            Command::StopBroker { broker } => Some(*broker) == self.previous,
            Command::ElectLeaders { .. } => true,
            _ => false,
        });
        requested.filter(is_prompt)
    }

    /// Adds the election and the fault behind it to a chain.
    pub fn add_causes(&self, run: &RunFacts<'a>, explanation: &mut Explanation) {
        explanation.about(RunEntity::Broker(self.leader)).subjects.extend(self.previous.map(RunEntity::Broker));
        explanation.caused_by(run.cause(self.origin(run))).caused_by(run.cause(Some(self.event)));
    }
}

/// Explains the latest election, together with those that were held at the same moment.
pub(super) fn explain(run: &RunFacts<'_>) -> Option<Explanation> {
    let is_drawn = |partition: &TopicPartition| run.scope.draws(&RunEntity::Partition(partition.clone()));
    let mut recent = run.recent().filter_map(|event| match &event.kind {
        EventKind::LeaderElected { partition, leader_epoch: 1.., .. } if is_drawn(partition) => {
            Some((event, partition))
        }
        _ => None,
    });
    let (event, _) = recent.clone().next()?;
    let election = Election::of(run, event)?;
    if election.previous == Some(election.leader) && !election.was_offline {
        return None;
    }
    let together = recent.by_ref().take_while(|(other, _)| other.moment == event.moment);
    let partitions: Vec<TopicPartition> = together.map(|(_, partition)| partition.clone()).collect();

    let headline = match partitions.len() {
        1 => run.cause(Some(event))?.title,
        count => trn!(
            partitions = count,
            "{partitions} partition has a new leader",
            "{partitions} partitions have new leaders"
        ),
    };
    let mut explanation = Explanation::new(Kind::LeaderElected, Color::Neutral, headline);
    explanation.or(tr!("A leader has changed")).about_partitions(&partitions).counting(partitions.len() as u64);
    election.add_causes(run, &mut explanation);
    add_reason(run, &election, &mut explanation);
    Some(explanation)
}

fn add_reason(run: &RunFacts<'_>, election: &Election<'_>, explanation: &mut Explanation) {
    let origin = election.origin(run);
    let preferred = run.state_of(election.partition).and_then(|state| state.replicas.first());
    if election.is_unclean {
        explanation.color = Color::Amber;
        explanation.because_of(run.cause(origin), tr!("The election was unclean: the new leader was out of sync."));
        explanation
            .decided_by("unclean.leader.election.enable", Some(RunEntity::Topic(election.partition.topic.clone())));
    } else if election.was_offline {
        let broker = election.leader;
        let back = latest!(
            run,
            EventKind::BrokerStarted { broker: id } | EventKind::BrokerResumed { broker: id }
                if *id == broker
        );
        explanation.because_of(run.cause(back), tr!("The partition is available again."));
    } else if let Some(origin) = origin {
        let is_requested = matches!(origin.kind, EventKind::CommandApplied { .. });
        let rule = match is_requested {
            true => tr!("An in-sync replica took over."),
            false => tr!("When its session expired, an in-sync replica took over."),
        };
        explanation.because_of(run.cause(Some(origin)), rule);
        if !is_requested {
            explanation.decided_by("broker.session.timeout.ms", None);
        }
    } else if preferred == Some(&election.leader) {
        explanation.because(tr!("The controller periodically returns leadership to the preferred replica."));
        explanation.decided_by("auto.leader.rebalance.enable", None);
    }
}
