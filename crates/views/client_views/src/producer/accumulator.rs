//! The newest record's batch: how full it is, and how long it lingers.

use analysis::newest_send::JoinedBatch;
use engine::Time;
use engine::scenario::ProducerPlan;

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
        let JoinedBatch { record_count, size_bytes, opened } =
            model.source.batch_of(run.past, model.record?, number)?;

        // Estimate the capacity from the average record size so far.
        let settings = plan(model)?.settings;
        let each = (size_bytes.saturating_sub(BATCH_HEADER_BYTES) / record_count).max(1);
        let fitting = settings.batch_size.saturating_sub(size_bytes) / each;
        let capacity = (record_count + fitting).min(settings.batch_records_max);

        // The `linger.ms` deadline matters only while a running producer still holds the batch.
        let due = opened + settings.linger;
        let is_held =
            now.batches.iter().any(|it| !it.is_in_flight && it.partition == number && &*it.topic == model.source.topic);
        let due = (is_held && model.input.now < due && flow::process::is_running(now)).then_some(due);
        Some(Batch { record_count: record_count as usize, capacity: capacity.max(record_count) as usize, opened, due })
    }
}
