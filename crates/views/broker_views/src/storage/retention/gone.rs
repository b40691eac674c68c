//! Reconstructs the offsets and ages of deleted segments.

use engine::{Event, EventKind};

use crate::storage::model::Model;

pub struct DeletedSegment {
    pub first: u64,
    pub last: u64,
    /// The age that the segment's last record would have now.
    pub age_ms: Option<i64>,
}

/// Returns the deleted segments below `end`, oldest first. If there are more than `most` segments, the oldest are
/// merged.
pub fn below(model: &Model<'_>, mut end: u64, most: usize) -> Vec<DeletedSegment> {
    let mut gone = Vec::new();
    let mut bases = model.deletions().into_iter().map(|(base_offset, _)| base_offset);
    while let Some(last) = end.checked_sub(1) {
        // The last entry that is allowed covers all remaining offsets.
        let is_last_entry = gone.len() + 1 >= most;
        let first = if is_last_entry { 0 } else { bases.rfind(|base| *base < end).unwrap_or(0) };
        // The age is unknown in a compacted topic, because the cleaner may have removed the segment's last record.
        let written = if model.has_policy("compact") { None } else { timestamp(model, last) };
        let age_ms = written.map(|written| model.now_ms().saturating_sub(written));
        gone.insert(0, DeletedSegment { first, last, age_ms });
        end = first;
    }
    gone
}

fn timestamp(model: &Model<'_>, offset: u64) -> Option<i64> {
    let sent = |event: &Event| match &event.kind {
        EventKind::BatchAppended { batch, base_offset, .. } if model.replica.is_of(&batch.partition) => {
            Some(batch.records.get(offset.checked_sub(*base_offset)? as usize)?.create_time)
        }
        _ => None,
    };
    model.run.past.iter().rev().find_map(sent).or_else(|| preloaded(model, offset))
}

/// Returns the timestamp of a preloaded record. The last preloaded batch is written at simulation time 0.
fn preloaded(model: &Model<'_>, offset: u64) -> Option<i64> {
    let topic = model.run.scenario.topics.iter().find(|topic| topic.name == *model.log.topic)?;
    let preload = topic.preloads.iter().find(|preload| preload.partition == model.log.partition)?;
    let count = Some(preload.records.unwrap_or(preload.keys.len() as u64)).filter(|count| offset < *count)?;
    let in_batch = u64::from(preload.batch_records.unwrap_or(1).max(1));
    let later_batches = (count - 1) / in_batch - offset / in_batch;
    Some(-(later_batches as i64).saturating_mul(preload.every.map_or(0, |every| every.millis() as i64)))
}
