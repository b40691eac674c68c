//! The records that were sent to the partition, each with the result that its producer got.

use std::rc::Rc;

use engine::EventKind;
use engine::event::Record;

use super::model::Model;

/// How many of the latest records are searched when an event concerns one.
const SEARCHED_MAX: usize = 256;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Fate {
    Waiting,
    /// With `acks=0`.
    Unconfirmed,
    Acknowledged,
    Failed,
    Lost,
}

pub struct Sent<'a> {
    pub record: &'a Record,
    pub offset: Option<u64>,
    pub fate: Fate,
}

/// In the order in which they were sent.
pub fn sent<'a>(model: &Model<'a>) -> Vec<Sent<'a>> {
    let mut all: Vec<Sent<'a>> = Vec::new();
    for event in &model.past {
        let (records, base, fate): (&[Rc<Record>], _, _) = match &event.kind {
            EventKind::RecordPartitioned { record, .. } => (std::slice::from_ref(record), None, None),
            EventKind::BatchAppended { batch, base_offset, .. } => (&batch.records, Some(*base_offset), None),
            EventKind::BatchRetried { batch, .. } => (&batch.records, None, None),
            EventKind::BatchAcknowledged { batch, base_offset, .. } => {
                (&batch.records, *base_offset, Some(base_offset.map_or(Fate::Unconfirmed, |_| Fate::Acknowledged)))
            }
            EventKind::SendFailed { records, .. } => (records, None, Some(Fate::Failed)),
            _ => continue,
        };
        for (nth, record) in (0..).zip(records) {
            let offset = base.map(|base: u64| base + nth);
            match all.iter_mut().rev().take(SEARCHED_MAX).find(|sent| sent.record.id == record.id) {
                Some(sent) => (sent.offset, sent.fate) = (offset.or(sent.offset), fate.unwrap_or(sent.fate)),
                // A failure does not name its partition.
                None if fate == Some(Fate::Failed) => {}
                None => all.push(Sent { record, offset, fate: fate.unwrap_or(Fate::Waiting) }),
            }
        }
    }
    let audit = model.input.run().audit;
    all.iter_mut()
        .filter(|sent| model.loss.is_some() && audit.is_lost(sent.record))
        .for_each(|sent| sent.fate = Fate::Lost);
    all
}
