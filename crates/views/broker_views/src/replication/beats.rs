//! Which events the replication view gives time to, and which of them move together.

use std::collections::BTreeMap;

use engine::group::GroupEvent;
use engine::{Command, Event, EventKind};
use messages::tr;
use picture::Tone;
use viewkit::{Beat, Milestone, Trace, events};

use super::survey::Survey;
use super::{history, wording};
use analysis::replication::TOO_FEW;

/// Events less than this many microseconds apart can be one motion.
const TOGETHER: u64 = 20_000;
/// Bars grow in this many stages over a run, but in no more than one a second.
const SAMPLES: u64 = 24;

/// What kind of motion an event is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Motion {
    /// A producer takes a record, or a consumer commits.
    Call,
    Append,
    Replicate,
    Watermark,
    /// Acknowledgments and reads.
    Deliver,
    /// All four of them, for bars.
    Grow,
    Fault,
    /// A single fetch that a command asked for.
    Request,
    /// The leader or the ISR changes, or a config that they depend on.
    Metadata,
    Reject,
    Truncate,
}

impl Motion {
    fn millis(self) -> u32 {
        match self {
            Motion::Grow => 80,
            Motion::Fault => 500,
            Motion::Watermark => 500,
            Motion::Call | Motion::Append | Motion::Deliver => Beat::TRIP,
            Motion::Replicate => Beat::TRIPS,
            Motion::Request => 1_000,
            Motion::Metadata | Motion::Reject | Motion::Truncate => 1_300,
        }
    }
}

pub fn keeps(event: &Event) -> bool {
    use EventKind as Kind;
    match &event.kind {
        Kind::CommandApplied { .. } | Kind::Group(GroupEvent::OffsetsCommitted { .. }) => true,
        Kind::RecordPartitioned { record, opened_batch, .. } => *opened_batch || record.command.is_some(),
        _ if crate::timers::affects_sessions(event) => true,
        Kind::ConfigChanged { name, .. } => &**name == "min.insync.replicas" || name.contains("throttled"),
        Kind::TopicDeleted { .. } | Kind::SendFailed { .. } | Kind::PositionReset { error: Some(_), .. } => true,
        _ => broker_of(event).is_some() || events::partition(event).is_some_and(|of| !of.topic.starts_with("__")),
    }
}

/// The follower whose fetches a command holds, releases or triggers.
fn fetcher_of(command: &Command) -> Option<u32> {
    match command {
        Command::HoldFetches { broker } | Command::FetchOnce { broker } | Command::ReleaseFetches { broker } => {
            Some(*broker)
        }
        _ => None,
    }
}

/// The broker whose process or fetcher an event changes.
fn broker_of(event: &Event) -> Option<u32> {
    match &event.kind {
        EventKind::BrokerStarted { broker }
        | EventKind::BrokerStopped { broker, .. }
        | EventKind::BrokerPaused { broker }
        | EventKind::BrokerResumed { broker } => Some(*broker),
        EventKind::CommandApplied { command, .. } => fetcher_of(command),
        _ => None,
    }
}

pub fn beats(trace: &Trace<'_>) -> Vec<Beat> {
    let Some(survey) = Survey::new(trace.events.iter(), trace.last, trace.subject) else { return Vec::new() };
    let time_of = |event: Option<&&Event>| event.map_or(0, |event| event.moment.time.0);
    let stride = ((time_of(survey.events.last()) - time_of(survey.events.first())) / SAMPLES).max(1_000_000);

    // Events of one kind that are close in time form one motion, and the growth of bars is only sampled.
    let mut beats = Vec::new();
    let mut errors = BTreeMap::new();
    let mut current: Option<(u64, Motion)> = None;
    for event in &survey.events {
        let Some(motion) = motion(event, &survey, &mut errors) else { continue };
        let time = event.moment.time.0;
        let is_within = |gap: u64| current.is_some_and(|(start, _)| time < start + gap);
        let is_joined = is_within(TOGETHER) && current.is_some_and(|(_, before)| before == motion);
        if motion == Motion::Grow && is_within(stride) && !is_within(TOGETHER) {
            continue;
        }
        if !is_joined {
            current = Some((time, motion));
        }
        // What follows from a change at once, such as a jump of the high watermark, is worth seeing in bars too.
        let follows_change = motion == Motion::Grow && !is_joined && beats.last().is_some_and(|(at, _)| *at == time);
        let millis = if follows_change { Motion::Watermark.millis() } else { motion.millis() };
        beats.push((time, Beat { key_moment: key_moment(event, trace), ..Beat::at(event, millis).joined(is_joined) }));
    }
    beats.into_iter().map(|(_, beat)| beat).collect()
}

/// `errors` has the errors of each producer since its last acknowledgment, so that a repeated one takes no time.
fn motion<'a>(event: &'a Event, survey: &Survey<'_>, errors: &mut BTreeMap<&'a str, Vec<&'a str>>) -> Option<Motion> {
    // In a log that is drawn as bars, every step of a record is the same motion.
    let flow = |motion: Motion| Some(if survey.is_bulk { Motion::Grow } else { motion });
    match &event.kind {
        EventKind::RecordPartitioned { .. } | EventKind::Group(_) => flow(Motion::Call),
        EventKind::CommandApplied { command, .. } if fetcher_of(command).is_none() => {
            matches!(**command, Command::Crash { .. } | Command::Freeze { .. } | Command::Thaw { .. })
                .then_some(Motion::Fault)
        }
        EventKind::BrokerFenced { .. } | EventKind::BrokerUnfenced { .. } | EventKind::ControllerElected { .. } => None,
        EventKind::BatchAppended { .. } => flow(Motion::Append),
        EventKind::BatchReplicated { .. } => flow(Motion::Replicate),
        EventKind::HighWatermarkAdvanced { .. } => flow(Motion::Watermark),
        EventKind::RecordsRead { .. } | EventKind::FollowerHighWatermarkAdvanced { .. } => flow(Motion::Deliver),
        EventKind::BatchAcknowledged { producer, .. } => {
            errors.remove(&**producer);
            flow(Motion::Deliver)
        }
        EventKind::BatchRetried { producer, error, .. } | EventKind::SendFailed { producer, error, .. } => {
            let seen = errors.entry(producer).or_default();
            let is_new = survey.producers.contains(&**producer) && !seen.contains(&error.error.as_str());
            seen.extend(is_new.then_some(error.error.as_str()));
            let is_refusal = error.error.starts_with(TOO_FEW) || matches!(event.kind, EventKind::SendFailed { .. });
            is_new.then_some(if is_refusal { Motion::Reject } else { Motion::Fault })
        }
        EventKind::CommandApplied { command, .. } if matches!(**command, Command::FetchOnce { .. }) => {
            Some(Motion::Request)
        }
        EventKind::LogTruncated { .. } => Some(Motion::Truncate),
        EventKind::LeaderElected { leader_epoch: 0, .. } | EventKind::PositionReset { .. } => None,
        EventKind::TopicDeleted { topic } => (*topic == survey.partition.topic).then_some(Motion::Metadata),
        EventKind::ConfigChanged { .. } => Some(Motion::Metadata),
        _ if events::partition(event).is_some() => Some(Motion::Metadata),
        _ => broker_of(event).is_none_or(|broker| survey.brokers.contains(&broker)).then_some(Motion::Fault),
    }
}

fn key_moment(event: &Event, trace: &Trace<'_>) -> Option<Milestone> {
    Some(match &event.kind {
        EventKind::BrokerStarted { .. } | EventKind::TopicDeleted { .. } => trace.key_moment(event)?,
        EventKind::LeaderElected { leader, .. } => {
            Milestone::new(tr!("Broker {broker} became the leader", broker = leader), Tone::Accent)
                .short(tr!("Broker {leader} leads"))
        }
        EventKind::LeaderLost { partition } => {
            Milestone::new(tr!("{partition} has no leader"), Tone::Bad).short(tr!("No leader"))
        }
        EventKind::IsrChanged { before, isr, .. } if before != isr => {
            let tone = if isr.len() < before.len() { Tone::Warn } else { Tone::Good };
            let members = if isr.is_empty() { wording::ids(isr) } else { analysis::replication::broker_list(isr) };
            Milestone::new(tr!("In sync: {members}"), tone).short(tr!("{count} in sync", count = isr.len()))
        }
        EventKind::LogTruncated { broker, log_end_offset, .. } => {
            Milestone::new(tr!("Broker {broker} truncated its log to offset {log_end_offset}"), Tone::Bad)
                .short(tr!("Log truncated"))
        }
        EventKind::BatchRetried { producer, error, .. } | EventKind::SendFailed { producer, error, .. } => {
            let sentence =
                tr!("{client} got {error}", client = trace.subject.label(producer), error = events::exception(error));
            let is_retried = matches!(event.kind, EventKind::BatchRetried { .. });
            Milestone::new(sentence, Tone::Bad).short(if is_retried { tr!("Retry") } else { tr!("Send failed") })
        }
        EventKind::ReassignmentStarted { .. } => {
            Milestone::new(tr!("The reassignment started"), Tone::Accent).short(tr!("Reassigning"))
        }
        EventKind::ReassignmentCompleted { .. } => {
            Milestone::new(tr!("The reassignment completed"), Tone::Good).short(tr!("Reassigned"))
        }
        EventKind::ReassignmentCancelled { .. } => {
            Milestone::new(tr!("The reassignment was cancelled"), Tone::Warn).short(tr!("Cancelled"))
        }
        _ => history::fault(event).map(|(broker, change, tone)| Milestone::new(change.sentence(&[broker]), tone))?,
    })
}
