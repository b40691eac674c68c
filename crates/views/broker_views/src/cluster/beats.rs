//! Which events the cluster view gives time to, and which of them move together.

use engine::event::{LinkState, TopicPartition};
use engine::group::GroupEvent;
use engine::share::ShareEvent;
use engine::topic_names::INTERNAL_TOPICS;
use engine::transaction::TransactionEvent;
use engine::{Command, Event, EventKind};
use messages::{tr, trn};
use picture::Tone;
use viewkit::{Beat, Milestone, Trace, events};

use super::model::focused_topic;

/// Events less than this many microseconds apart can be one motion.
pub const TOGETHER: u64 = 20_000;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Motion {
    /// A number or a client's state changes.
    Update,
    Write,
    Read,
    Fault,
    /// Leaders, replicas or ISRs change.
    Metadata,
    /// Never part of an ISR change, so that a quick reassignment is seen to start.
    Reassign,
}

pub fn keeps(event: &Event) -> bool {
    motion(event).is_some() && partition_of(event).is_none_or(|partition| !INTERNAL_TOPICS.contains(&&*partition.topic))
}

fn partition_of(event: &Event) -> Option<&TopicPartition> {
    match &event.kind {
        EventKind::Transaction(TransactionEvent::MarkerAppended { partition, .. }) => Some(partition),
        _ => events::partition(event),
    }
}

fn motion(event: &Event) -> Option<Motion> {
    use {EventKind as Kind, GroupEvent as Group, TransactionEvent as Transaction};
    Some(match &event.kind {
        Kind::BatchAppended { .. } | Kind::RecordPartitioned { opened_batch: true, .. } => Motion::Write,
        Kind::RecordsRead { .. } | Kind::Share(ShareEvent::RecordsPolled { .. }) => Motion::Read,
        Kind::ConsumerFailed { .. }
        | Kind::Transaction(
            Transaction::ClientCrashed { .. } | Transaction::ClientFrozen { .. } | Transaction::ClientThawed { .. },
        ) => Motion::Fault,
        Kind::TopicCreated { .. }
        | Kind::PartitionsCreated { .. }
        | Kind::TopicDeleted { .. }
        | Kind::BrokerFenced { .. }
        | Kind::BrokerUnfenced { .. }
        | Kind::LeaderElected { leader_epoch: 1.., .. }
        | Kind::LeaderLost { .. }
        | Kind::IsrChanged { .. }
        | Kind::ReassignmentCompleted { .. }
        | Kind::ReassignmentCancelled { .. } => Motion::Metadata,
        Kind::ControllerElected { controller: Some(_) } if event.moment.time.0 > 0 => Motion::Metadata,
        Kind::ReassignmentStarted { .. } => Motion::Reassign,
        Kind::CommandApplied { .. }
        | Kind::BatchReplicated { .. }
        | Kind::LogTruncated { .. }
        | Kind::ProducerStarted { .. }
        | Kind::ProducerClosed { .. }
        | Kind::SendFailed { .. }
        | Kind::Group(
            Group::GroupsLoaded { .. }
            | Group::ClientMemberStateChanged { .. }
            | Group::AssignmentChanged { .. }
            | Group::ConsumerClosed { .. },
        )
        | Kind::Transaction(
            Transaction::CoordinatorLoaded { .. }
            | Transaction::ClientStateChanged { .. }
            | Transaction::CallBlocked { .. }
            | Transaction::MarkerAppended { .. },
        ) => Motion::Update,
        _ if crate::timers::affects_sessions(event) => Motion::Fault,
        _ => return None,
    })
}

pub fn beats(trace: &Trace<'_>) -> Vec<Beat> {
    let focus = focused_topic(trace.last, trace.subject);
    let is_shown = |event: &&Event| focus.zip(partition_of(event)).is_none_or(|(topic, of)| *topic == *of.topic);
    let mut groups: Vec<(Motion, Vec<&Event>)> = Vec::new();
    for event in trace.events.iter().filter(is_shown) {
        let Some(motion) = motion(event) else { continue };
        let open = groups.last_mut().filter(|(_, events)| event.moment.time.0 < events[0].moment.time.0 + TOGETHER);
        match open.filter(|(before, _)| motion.joins(*before)) {
            Some((before, events)) => {
                *before = if *before == Motion::Update { motion } else { *before };
                events.push(event);
            }
            None => groups.push((motion, vec![event])),
        }
    }
    let beat = |(motion, events): (Motion, Vec<&Event>)| Beat {
        key_moment: key_moment(&events, trace),
        ..Beat::at(events[events.len() - 1], motion.millis())
    };
    groups.into_iter().map(beat).collect()
}

impl Motion {
    /// In a dense stream, one write and one read stand for everything that happens within a short time.
    fn joins(self, before: Motion) -> bool {
        self == before
            || self == Motion::Update
            || before == Motion::Update
            || (before, self) == (Motion::Read, Motion::Write)
    }

    fn millis(self) -> u32 {
        match self {
            Motion::Update => 200,
            Motion::Write | Motion::Read => Beat::TRIP,
            Motion::Fault => 600,
            Motion::Metadata | Motion::Reassign => 1_000,
        }
    }
}

/// The most important of the events that move together, and how many more are like it.
fn key_moment(events: &[&Event], trace: &Trace<'_>) -> Option<Milestone> {
    let all: Vec<_> = events
        .iter()
        .filter(|event| !is_superseded(event, events))
        .filter_map(|event| sentence(event, trace))
        .collect();
    let (rank, first) = all.iter().min_by_key(|(rank, _)| *rank)?;
    Some(match all.iter().filter(|(other, _)| other == rank).count() - 1 {
        0 => first.clone(),
        more => {
            let short = first.short_label.as_ref().unwrap_or(&first.sentence);
            let sentence = tr!("{event} (+{more} more)", event = first.sentence);
            Milestone::new(sentence, first.tone).short(format!("{short} (+{more})"))
        }
    })
}

/// Brokers that fail together are fenced one by one, so a dead one may be elected just before its own turn.
fn is_superseded(event: &Event, together: &[&Event]) -> bool {
    let EventKind::LeaderElected { partition: elected, .. } = &event.kind else { return false };
    let mut later = together.iter().filter(|other| other.index > event.index);
    later.any(|other| matches!(&other.kind, EventKind::LeaderElected { partition, .. } if partition == elected))
}

/// With its rank; 0 is the most important.
fn sentence(event: &Event, trace: &Trace<'_>) -> Option<(u8, Milestone)> {
    use EventKind as Kind;
    let shared = |rank: u8| Some((rank, trace.key_moment(event)?));

    // `brief` builds a milestone without a short label, and `long` builds one with it.
    let brief = |rank: u8, sentence: String, tone| (rank, Milestone::new(sentence, tone));
    let long = |rank: u8, sentence: String, short: &str, tone| (rank, Milestone::new(sentence, tone).short(short));

    // Broker and link faults rank first, then changes to partitions, and client failures last.
    Some(match &event.kind {
        Kind::BrokerStopped { .. } => shared(0)?,
        Kind::BrokerStarted { .. } if event.moment.time.0 > 0 => shared(0)?,
        Kind::BrokerPaused { broker } => brief(0, tr!("Broker {broker} froze"), Tone::Warn),
        Kind::BrokerResumed { broker } => brief(0, tr!("Broker {broker} resumed"), Tone::Good),
        Kind::LinkChanged { from, to, link } => {
            let from = from.in_commands();
            let to = to.in_commands();
            match link {
                LinkState::Whole => {
                    long(1, tr!("The link from {from} to {to} was restored"), tr!("Link restored"), Tone::Good)
                }
                LinkState::Cut => long(1, tr!("The link from {from} to {to} was cut"), tr!("Link cut"), Tone::Bad),
                LinkState::Slow { .. } => {
                    long(1, tr!("The link from {from} to {to} was slowed"), tr!("Link slowed"), Tone::Warn)
                }
            }
        }
        Kind::LeaderLost { partition } => long(2, tr!("{partition} has no leader"), tr!("No leader"), Tone::Bad),
        Kind::ReassignmentStarted { partition, .. } => {
            long(3, tr!("{partition} is being reassigned"), tr!("Reassigning"), Tone::Accent)
        }
        Kind::ReassignmentCompleted { partition, .. } => {
            long(3, tr!("{partition} was reassigned"), tr!("Reassigned"), Tone::Good)
        }
        Kind::ReassignmentCancelled { partition, .. } => {
            long(3, tr!("The reassignment of {partition} was cancelled"), tr!("Cancelled"), Tone::Warn)
        }
        Kind::LeaderElected { partition, leader, .. } => {
            long(4, tr!("Broker {leader} leads {partition}"), tr!("New leader"), Tone::Accent)
        }
        Kind::IsrChanged { partition, before, isr, .. } if isr.len() != before.len() => {
            let count = isr.len();
            if count < before.len() {
                let sentence = trn!(
                    count,
                    "The ISR of {partition} shrank to {count} replica",
                    "The ISR of {partition} shrank to {count} replicas"
                );
                long(5, sentence, tr!("ISR shrank"), Tone::Warn)
            } else {
                let sentence = trn!(
                    count,
                    "The ISR of {partition} grew to {count} replica",
                    "The ISR of {partition} grew to {count} replicas"
                );
                long(5, sentence, tr!("ISR grew"), Tone::Good)
            }
        }
        Kind::ControllerElected { controller: Some(broker) } => {
            long(6, tr!("Broker {broker} became the active controller"), tr!("New controller"), Tone::Accent)
        }
        Kind::BrokerFenced { broker } => brief(6, tr!("Broker {broker} was fenced"), Tone::Warn),
        Kind::PartitionsCreated { .. } | Kind::TopicDeleted { .. } => shared(7)?,
        Kind::ConsumerFailed { .. } => shared(8)?,
        Kind::CommandApplied { command, .. } => match &**command {
            Command::Crash { client } => {
                brief(8, tr!("{client} crashed", client = trace.subject.label(client)), Tone::Bad)
            }
            Command::Freeze { client } => {
                brief(8, tr!("{client} froze", client = trace.subject.label(client)), Tone::Warn)
            }
            _ => return None,
        },
        _ => return None,
    })
}
