//! What is, or was, at each offset of a stretch of a compacted log.

use std::ops::Range;
use std::rc::Rc;

use engine::EventKind;
use engine::event::Record;
use engine::log_view::BatchInSegment;
use engine::transaction::MarkerKind;
use viewkit::logs;

use crate::storage::model::Model;

/// The newest offsets that facts and the outcome are about, however many fit.
const SURVEYED: u64 = 64;
/// Past events that are searched for the keys of removed records.
const EVENTS_SEARCHED_MAX: usize = 2_000;

#[derive(Clone)]
pub enum Content {
    /// `counts` is false while its transaction is open, and after an abort.
    Record {
        record: Rc<Record>,
        counts: bool,
        delete_horizon: Option<i64>,
    },
    /// A record of which the simulation keeps only the size.
    Opaque,
    Marker(MarkerKind),
    /// The cleaner removed it. Its key and value are known as long as the run's history goes back that far.
    Gap(Option<(String, String)>),
}

#[derive(Clone)]
pub struct Slot {
    pub offset: u64,
    pub content: Content,
}

impl Slot {
    pub fn key(&self) -> Option<&str> {
        match &self.content {
            Content::Record { record, .. } => logs::key_of(record),
            Content::Gap(known) => known.as_ref().map(|(key, _)| key.as_str()),
            Content::Opaque | Content::Marker(_) => None,
        }
    }

    pub fn value(&self) -> &str {
        match &self.content {
            Content::Record { record, .. } => value_of(record),
            Content::Gap(Some((_, value))) => value,
            _ => "",
        }
    }

    pub fn is_gap(&self) -> bool {
        matches!(self.content, Content::Gap(_))
    }

    /// For a tombstone that the cleaner has seen, from when on it may be removed.
    pub fn delete_horizon(&self) -> Option<i64> {
        let Content::Record { delete_horizon, .. } = self.content else { return None };
        if self.is_tombstone() { delete_horizon } else { None }
    }

    pub fn is_tombstone(&self) -> bool {
        matches!(&self.content, Content::Record { record, .. } if record.value.is_none() && record.value_size == 0)
    }
}

fn value_of(record: &Record) -> &str {
    record.value.as_deref().unwrap_or(if record.value_size == 0 { "null" } else { "" })
}

pub fn newest(model: &Model<'_>) -> Vec<Slot> {
    let end = model.log.log_end_offset;
    read(model, end.saturating_sub(SURVEYED).max(model.log.local_log_start_offset)..end)
}

/// One slot for each offset of `range`, which ends at the log end offset.
pub fn read(model: &Model<'_>, range: Range<u64>) -> Vec<Slot> {
    // Every offset starts as a gap. Each of the following steps overwrites what it knows more about.
    let mut slots: Vec<Slot> = range.clone().map(|offset| Slot { offset, content: Content::Gap(None) }).collect();
    let mut put = |offset: u64, content: Content| {
        if range.contains(&offset) {
            slots[(offset - range.start) as usize].content = content;
        }
    };

    // The scenario has the keys and values of preloaded records, even if they were removed since.
    let topic = model.run.scenario.topics.iter().filter(|topic| topic.name == *model.log.topic);
    for preload in topic.flat_map(|topic| &topic.preloads).filter(|it| it.partition == model.log.partition) {
        let keys = range.clone().filter_map(|offset| Some((offset, preload.keys.get(usize::try_from(offset).ok()?)?)));
        for (offset, key) in keys {
            let value = preload.values.get(offset as usize % preload.values.len().max(1));
            let is_tombstone = preload.tombstones.contains(&offset);
            let value = if is_tombstone { "null" } else { value.map_or("null", String::as_str) };
            put(offset, Content::Gap(Some((key.clone(), value.to_owned()))));
        }
    }

    // Recent append events have the keys and values of the other removed records.
    let past = model.run.past;
    for event in &past[past.len().saturating_sub(EVENTS_SEARCHED_MAX)..] {
        if let EventKind::BatchAppended { batch, base_offset, .. } = &event.kind
            && model.replica.is_of(&batch.partition)
        {
            let removable = *base_offset..model.log.clean_until.max(model.log.log_start_offset);
            for (offset, record) in removable.zip(batch.records.iter()) {
                let known = logs::key_of(record).map(|key| (key.to_owned(), value_of(record).to_owned()));
                put(offset, Content::Gap(known));
            }
        }
    }

    // The batches that are still on the disk replace their gaps.
    let segments = model.log.segments.iter().filter(|it| it.last_offset.is_some_and(|last| last >= range.start));
    let batches = segments.flat_map(|segment| model.batches(segment.base_offset));
    for batch in batches.filter(|batch| batch.last_offset >= range.start && batch.count > 0) {
        if let Some((marker, _)) = batch.control {
            put(batch.base_offset, Content::Marker(marker));
        } else if batch.records.is_empty() {
            (batch.base_offset.max(range.start)..=batch.last_offset).for_each(|offset| put(offset, Content::Opaque));
        } else {
            let counts = counts(model, &batch);
            let delete_horizon = batch.delete_horizon;
            for (offset, record) in batch.records {
                put(offset, Content::Record { record, counts, delete_horizon });
            }
        }
    }
    slots
}

fn counts(model: &Model<'_>, batch: &BatchInSegment) -> bool {
    let partition = model.replica.partition;
    let is_aborted = partition.aborted.iter().any(|aborted| {
        batch.producer.is_some_and(|(id, ..)| id == aborted.producer_id)
            && (aborted.first_offset..aborted.last_offset).contains(&batch.base_offset)
    });
    !batch.is_transactional || (batch.base_offset < partition.last_stable_offset && !is_aborted)
}
