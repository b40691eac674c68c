//! Which events the storage view gives time to.

use engine::event::{DeleteReason, TopicPartition};
use engine::transaction::TransactionEvent;
use engine::{Event, EventKind};
use picture::Tone;
use units::grouped;
use viewkit::{Beat, Milestone, Trace};

use super::model::Replica;

/// Events less than this many microseconds apart are one motion.
const TOGETHER: u64 = 20_000;
/// In a stream of more than `APPENDS_FEW`, appends this many microseconds apart are left to the passing of time.
const TRICKLE: u64 = 30_000_000;
const APPENDS_FEW: usize = 12;

pub fn keeps(event: &Event) -> bool {
    let is_config = matches!(event.kind, EventKind::ConfigChanged { topic: Some(_), .. });
    let is_topic = matches!(event.kind, EventKind::TopicCreated { .. } | EventKind::TopicDeleted { .. });
    let is_process = matches!(event.kind, EventKind::BrokerStarted { .. } | EventKind::BrokerStopped { .. });
    is_config
        || is_topic
        || is_process
        || matches!(event.kind, EventKind::CommandApplied { .. })
        || matches!(event.kind, EventKind::SendFailed { .. })
        || place_of(event).is_some()
}

/// The partition of an event, and the broker if every replica emits its own.
fn place_of(event: &Event) -> Option<(&TopicPartition, Option<u32>)> {
    match &event.kind {
        EventKind::BatchAppended { batch, .. } => Some((&batch.partition, None)),
        EventKind::SegmentUploaded { partition, .. }
        | EventKind::RecordsRead { partition, .. }
        | EventKind::PositionReset { partition, .. }
        | EventKind::LeaderElected { partition, .. }
        | EventKind::Transaction(TransactionEvent::MarkerAppended { partition, .. }) => Some((partition, None)),
        EventKind::SegmentRolled { broker, partition, .. }
        | EventKind::SegmentDeleted { broker, partition, .. }
        | EventKind::LogStartMoved { broker, partition, .. }
        | EventKind::LogTruncated { broker, partition, .. }
        | EventKind::LogCleaned { broker, partition, .. } => Some((partition, Some(*broker))),
        _ => None,
    }
}

pub fn beats(trace: &Trace<'_>) -> Vec<Beat> {
    let Some(replica) = Replica::pick(trace.last, trace.last, trace.subject.focus.as_deref()) else {
        return Vec::new();
    };
    let events = trace.events.iter().filter(|event| {
        place_of(event).is_none_or(|(of, broker)| replica.is_of(of) && broker.is_none_or(|it| it == replica.broker))
    });
    let is_append = |event: &&Event| matches!(event.kind, EventKind::BatchAppended { .. });
    let is_stream = events.clone().filter(is_append).count() > APPENDS_FEW;
    let mut beats = Vec::new();
    let mut appended = None::<u64>;
    let mut before = None::<&Event>;
    for event in events {
        let time = event.moment.time.0;
        let is_soon_after_append = |within: u64| appended.is_some_and(|appended| time < appended + within);
        let millis = match event.kind {
            EventKind::BatchAppended { .. } if is_stream && !is_soon_after_append(TRICKLE) => 0,
            // A consumer that keeps up moves with the end of the log.
            EventKind::RecordsRead { .. } if is_soon_after_append(TOGETHER) => 0,
            EventKind::CommandApplied { .. } => 0,
            EventKind::TopicCreated { .. } | EventKind::LeaderElected { .. } | EventKind::BrokerStarted { .. }
                if time == 0 =>
            {
                0
            }
            EventKind::SegmentDeleted { .. } | EventKind::LogCleaned { .. } => 1_800,
            EventKind::SegmentRolled { .. } | EventKind::SegmentUploaded { .. } => 1_000,
            EventKind::PositionReset { .. } => 900,
            EventKind::BatchAppended { .. } => Beat::TRIP,
            _ => Beat::CHANGE,
        };
        appended = if is_append(&event) { Some(time) } else { appended };
        if millis > 0 {
            let is_joined = before.is_some_and(|before| {
                before.moment == event.moment
                    || (is_append(&before) && is_append(&event) && time < before.moment.time.0 + TOGETHER)
            });
            before = if is_joined { before } else { Some(event) };
            beats.push(Beat { key_moment: key_moment(event), ..Beat::at(event, millis).joined(is_joined) });
        }
    }
    beats
}

fn key_moment(event: &Event) -> Option<Milestone> {
    let segment =
        |base_offset: &u64, what: &str, tone| Milestone::new(format!("Segment {} {what}", grouped(*base_offset)), tone);
    Some(match &event.kind {
        EventKind::SegmentRolled { base_offset, .. } => {
            segment(base_offset, "was opened", Tone::Good).short("New segment")
        }
        EventKind::SegmentUploaded { base_offset, .. } => {
            segment(base_offset, "was copied to remote storage", Tone::Accent).short("Uploaded")
        }
        EventKind::SegmentDeleted { base_offset, reason: DeleteReason::Local, .. } => {
            segment(base_offset, "was removed from the disk", Tone::Warn).short("Deleted locally")
        }
        EventKind::SegmentDeleted { base_offset, .. } => {
            segment(base_offset, "was deleted", Tone::Bad).short("Deleted")
        }
        EventKind::LogCleaned { before, kept, .. } => {
            Milestone::new(format!("The cleaner kept {kept} of {before} records"), Tone::Accent).short("Compacted")
        }
        _ => return None,
    })
}
