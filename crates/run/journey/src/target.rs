//! Finds the record or marker that a journey is about, even if no log has it any more.

use std::rc::Rc;

use engine::Simulation;
use engine::event::{Record, RecordId, TopicPartition};
use engine::simulation::evidence::{Batch, Evidence, Log, Replica};
use engine::timeline::Stretch;
use engine::transaction::MarkerKind;
use run_stats::RunStats;

/// Where a record or a marker was written.
#[derive(Clone, Debug, PartialEq)]
pub struct Place {
    pub partition: TopicPartition,
    pub offset: u64,
    /// Chooses among the records that have had this offset. The default is the leader's, or else the last one written.
    pub record: Option<RecordId>,
}

pub struct Target {
    pub partition: TopicPartition,
    pub offset: u64,
    /// Tells the topic from an earlier or later one of the same name.
    pub topic_number: u64,
    pub batch: Rc<Batch>,
    pub record: Option<Rc<Record>>,
}

impl Target {
    pub fn marker(&self) -> Option<MarkerKind> {
        self.batch.control.map(|control| control.marker)
    }

    pub fn is_preloaded(&self) -> bool {
        self.batch.appended.sequence == 0
    }

    /// Whether it is a preloaded record without content.
    pub fn is_filler(&self) -> bool {
        self.record.is_none() && self.marker().is_none()
    }

    /// The producer id of its transaction.
    pub fn transaction(&self) -> Option<u64> {
        transaction_of(&self.batch)
    }

    pub fn is(&self, record: &Record) -> bool {
        self.record.as_ref().is_some_and(|own| own.id == record.id)
    }

    pub fn is_among(&self, records: &[Rc<Record>]) -> bool {
        records.iter().any(|record| self.is(record))
    }

    /// Whether a delivery from its offset, with or without content, is this record.
    pub fn is_delivered_as(&self, record: Option<&Record>) -> bool {
        record.map_or(self.is_filler(), |record| self.is(record))
    }

    /// The leader of its partition, unless the topic has been deleted.
    pub fn leader<'a>(&self, evidence: Evidence<'a>) -> Option<(u32, &'a Rc<Replica>)> {
        evidence.leader(&self.partition).filter(|(_, replica)| replica.topic_number == self.topic_number)
    }
}

pub fn transaction_of(batch: &Batch) -> Option<u64> {
    batch.stamp.filter(|_| batch.is_transactional || batch.control.is_some()).map(|stamp| stamp.producer_id)
}

/// The batch in which a log has an offset that has not been deleted.
pub fn batch_with(log: &Log, offset: u64) -> Option<&Rc<Batch>> {
    let batch = log.batch_at(offset).filter(|batch| batch.base_offset.max(log.log_start_offset) <= offset)?;
    let is_kept = batch.compacted.as_ref().is_none_or(|compacted| compacted.offsets.contains(&offset));
    (offset < batch.end() && (is_kept || batch.control.is_some())).then_some(batch)
}

pub async fn find(stretches: &[Stretch<'_, RunStats>], place: &Place) -> Option<Target> {
    // The leader nearly always still has it.
    let leader = Evidence(stretches.last()?.end).leader(&place.partition);
    if let Some(target) = leader.and_then(|(_, replica)| in_replica(replica, place)) {
        return Some(target);
    }

    // Otherwise it is the last one that any replica has had, which may have come and gone between two checkpoints.
    let mut latest = None;
    for stretch in stretches.iter().rev() {
        look(stretch.end, place, &mut latest);
        if latest.as_ref().is_some_and(|found| found.batch.appended > stretch.end.moment()) {
            break;
        }
        if may_write(stretch, place) {
            let mut replay = stretch.replay();
            while let Some((simulation, _)) = replay.step() {
                look(simulation, place, &mut latest);
                slices::pause_at_entry(simulation.moment().sequence).await;
            }
        }
        slices::pause().await;
    }
    latest
}

fn in_replica(replica: &Replica, place: &Place) -> Option<Target> {
    let batch = batch_with(&replica.log, place.offset)?;
    let entry = batch.entries().find(|(offset, _)| *offset == place.offset && batch.control.is_none());
    let record = entry.map(|(_, record)| record);
    let is_wanted = place.record.is_none() || place.record == record.as_ref().map(|record| record.id);
    is_wanted.then(|| Target {
        partition: place.partition.clone(),
        offset: place.offset,
        topic_number: replica.topic_number,
        batch: Rc::clone(batch),
        record,
    })
}

/// Replaces `latest` if a replica has something newer at the place.
fn look(simulation: &Simulation, place: &Place, latest: &mut Option<Target>) {
    for replica in Evidence(simulation).replicas(&place.partition) {
        let Some(batch) = batch_with(&replica.log, place.offset) else { continue };
        if latest.as_ref().is_none_or(|known| known.batch.appended < batch.appended) {
            *latest = in_replica(replica, place).or(latest.take());
        }
    }
}

fn may_write(stretch: &Stretch<'_, RunStats>, place: &Place) -> bool {
    // A deposed leader that does not know it yet writes too.
    let leaders_beyond = |simulation| {
        let replicas = Evidence(simulation).replicas(&place.partition);
        replicas.filter(|replica| replica.leadership().is_some() && replica.log.log_end_offset > place.offset).count()
    };
    is_disrupted(stretch) || leaders_beyond(stretch.start) != leaders_beyond(stretch.end)
}

pub fn is_disrupted(stretch: &Stretch<'_, RunStats>) -> bool {
    let [before, after] = stretch.observers;
    before.disruption_count() != after.disruption_count()
}
