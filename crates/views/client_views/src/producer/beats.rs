//! The beats of the producer view: a phase for each station that a record passes, and one for its landing.

use engine::event::Decision;
use engine::transaction::TransactionEvent;
use engine::{Command, Event, EventKind, NodeId};
use messages::tr;
use picture::Tone;
use viewkit::{Beat, Milestone, Trace, events, logs};

use super::model::{SendPhase, Source};

/// A record that follows another within this many microseconds skips the stations.
const BURST: u64 = 50_000;
/// The first records pass the stations slowly, and the first few are key moments.
const SLOW_RECORDS: usize = 2;
const KEY_MOMENTS_MAX: usize = 12;

pub fn keeps(event: &Event) -> bool {
    match &event.kind {
        EventKind::BatchAppended { batch, .. } => !batch.partition.topic.starts_with("__"),
        EventKind::Transaction(TransactionEvent::MarkerAppended { partition, .. }) => {
            !partition.topic.starts_with("__")
        }
        EventKind::RecordPartitioned { .. }
        | EventKind::StickyPartitionSwitched { .. }
        | EventKind::BatchRetried { .. }
        | EventKind::SendFailed { .. }
        | EventKind::CommandApplied { .. }
        | EventKind::MetadataRefreshed { client: NodeId::Producer { .. }, .. }
        | EventKind::PartitionsCreated { .. } => true,
        _ => flow::producer_status::missed_response(event).is_some(),
    }
}

fn phases(decision: &Decision, skips_stations: bool) -> &'static [(SendPhase, u32)] {
    use SendPhase::{Bytes, Hash, Key, Pick, Sent, Sign};
    match decision {
        Decision::Keyless { .. } => &[(Sent, 450)],
        _ if skips_stations => &[(Sent, 450)],
        Decision::Explicit => &[(Key, 300), (Bytes, 550), (Pick, 900), (Sent, 500)],
        Decision::Hashed { .. } => &[(Key, 300), (Bytes, 600), (Hash, 650), (Sign, 650), (Pick, 650), (Sent, 500)],
    }
}

/// Whether a command changes the producer's status. Without a beat, the status would wait for a queued send to land.
fn changes_status(command: &Command, producer: &str) -> bool {
    match command {
        Command::SetWorkload { producer: client, workload: None }
        | Command::DropResponse { producer: client }
        | Command::Crash { client }
        | Command::Freeze { client } => client == producer,
        _ => false,
    }
}

/// Says which partition a record goes to.
fn placement(key: Option<&str>, partition: u32) -> Milestone {
    if key.is_none() {
        let sentence = tr!("A record without a key goes to partition {partition}");
        return Milestone::new(sentence, Tone::Accent).short(tr!("Partition {partition}"));
    }
    let key = logs::key_label(key);
    Milestone::new(tr!("{key} goes to partition {partition}"), Tone::Accent).short(key)
}

pub fn beats(trace: &Trace<'_>) -> Vec<Beat> {
    let Some(source) = Source::choose(trace.scenario, trace.last, &trace.subject.viewpoint()) else {
        return Vec::new();
    };
    let is_own = |producer: &str, topic: &str| producer == &*source.producer.name && source.covers(topic);
    let mut beats = Vec::new();
    let mut sent = 0;
    let mut switch = None;
    let mut last_sent = None;
    let mut last_landed = None;
    let mut is_stale = false;

    // A send adds its own beats. Any other event that matters gives one beat, which is added after the match.
    for event in trace.events {
        let time = event.moment.time.0;
        let landing = match &event.kind {
            EventKind::RecordPartitioned { record, producer, partition, decision, .. }
                if is_own(producer, &partition.topic) =>
            {
                // The record gets one beat per phase. The first records are shown more slowly.
                let phases =
                    phases(decision, source.shows_batches || last_sent.is_some_and(|last| time < last + BURST));
                let pace = if sent < SLOW_RECORDS { 10 } else { 6 };
                let beat = |(phase, millis): &(SendPhase, u32)| Beat::at(event, millis * pace / 10).phase(*phase as u8);
                beats.extend(phases.iter().map(beat));

                // The last phase carries the key moment. A pending partition switch takes priority over the placement.
                let placed = (phases.len() > 1 && sent < KEY_MOMENTS_MAX)
                    .then(|| placement(logs::key_of(record), partition.partition));
                if let (Some(beat), Some(milestone)) = (beats.last_mut(), switch.take().or(placed)) {
                    beat.key_moment = Some(milestone);
                }
                sent += 1;
                last_sent = Some(time);
                last_landed = None;
                continue;
            }
            EventKind::StickyPartitionSwitched { producer, topic, after, records, .. } if is_own(producer, topic) => {
                // A switch has no beat. It becomes the key moment of the next record.
                let sentence = tr!("The producer switches to partition {partition}", partition = after);
                let short = tr!("Partition {partition}", partition = after);
                switch = (*records > 1).then(|| Milestone::new(sentence, Tone::Accent).short(short));
                continue;
            }
            EventKind::SendFailed { producer, error, .. } if *producer == source.producer.name => {
                let error = events::exception(error);
                Beat::at(event, 700).key_moment(tr!("send() failed with {error}"), Tone::Bad).short(tr!("Send failed"))
            }
            EventKind::PartitionsCreated { topic, .. } if &**topic == source.topic => {
                is_stale = true;
                Beat { key_moment: trace.key_moment(event), ..Beat::at(event, 700) }
            }
            EventKind::MetadataRefreshed { client: NodeId::Producer { name }, .. }
                if is_stale && *name == source.producer.name =>
            {
                is_stale = false;
                Beat::at(event, 700)
                    .key_moment(tr!("The producer refreshed its metadata"), Tone::Accent)
                    .short(tr!("New metadata"))
            }
            EventKind::CommandApplied { command, .. } if changes_status(command, &source.producer.name) => {
                Beat::at(event, 300)
            }
            EventKind::BatchAppended { batch, .. } if source.covers(&batch.partition.topic) => {
                Beat::at(event, if sent <= SLOW_RECORDS { Beat::TRIPS } else { Beat::TRIP })
            }
            EventKind::Transaction(TransactionEvent::MarkerAppended { partition, .. })
                if &*partition.topic == source.topic =>
            {
                Beat::at(event, 500)
            }
            _ => continue,
        };

        // Events at the same simulation time are animated together.
        let is_joined = last_landed.replace(time) == Some(time);
        beats.push(if is_joined { Beat { key_moment: None, ..landing.joined(true) } } else { landing });
    }
    beats
}
