//! The newest record's batch: how full it is, and how long it lingers.

use engine::scenario::ProducerPlan;
use engine::{EventKind, Time};

use super::model::Model;

pub const BATCH_HEADER_BYTES: u32 = 61;

#[derive(Clone, Copy)]
pub struct Batch {
    pub record_count: usize,
    /// How many records of this size fit.
    pub capacity: usize,
    pub opened: Time,
    /// When `linger.ms` ends, while that is what the batch waits for.
    pub due: Option<Time>,
}

/// The producer's settings now.
pub fn plan(model: &Model<'_>) -> Option<ProducerPlan> {
    let mut spec = model.run.starts.producer(&model.source.producer.name, model.run.snapshot.moment)?;
    spec.workload = None;
    ProducerPlan::new(&spec, "").ok()
}

impl Batch {
    pub fn of(model: &Model<'_>) -> Option<Batch> {
        let run = model.run;
        let now = model.now?;
        let number = model.partition()?;
        let newest = model.record?;

        // Walk back to the record that opened the batch. The newest record carries the batch's current size.
        let mut record_count = 0;
        let mut size = None;
        let first = run.past.iter().rfind(|event| match &event.kind {
            EventKind::RecordPartitioned { record, partition, opened_batch, batch_size_bytes, .. }
                if partition.partition == number && record.id <= newest.id && model.source.sent(event).is_some() =>
            {
                record_count += 1;
                size.get_or_insert(*batch_size_bytes);
                *opened_batch
            }
            _ => false,
        })?;

        // Estimate the capacity from the average record size so far.
        let settings = plan(model)?.settings;
        let each = (size?.saturating_sub(BATCH_HEADER_BYTES) / record_count).max(1);
        let fitting = settings.batch_size.saturating_sub(size?) / each;
        let capacity = (record_count + fitting).min(settings.batch_records_max);

        // The `linger.ms` deadline matters only while a running producer still holds the batch.
        let opened = first.moment.time;
        let due = first.moment.time + settings.linger;
        let is_held =
            now.batches.iter().any(|it| !it.is_in_flight && it.partition == number && &*it.topic == model.source.topic);
        let due = (is_held && model.input.now < due && crate::topic::is_running(now)).then_some(due);
        Some(Batch { record_count: record_count as usize, capacity: capacity.max(record_count) as usize, opened, due })
    }
}
