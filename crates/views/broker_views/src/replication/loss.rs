//! The latest loss of acknowledged records in the partition, as the audit found it.

use std::rc::Rc;

use audit::{Audit, Harm};
use engine::event::{Record, TopicPartition};
use engine::{Event, EventKind};

pub struct Loss {
    /// How many records were lost together. The other fields describe the first of them.
    pub count: usize,
    pub record: Option<Rc<Record>>,
    /// `None` if it never reached a log.
    pub offset: Option<u64>,
    /// Whether a follower fetched it from the leader that appended it.
    pub was_replicated: bool,
}

impl Loss {
    pub fn latest(audit: &Audit, partition: &TopicPartition, past: &[&Event]) -> Option<Loss> {
        let mut findings = audit.findings(Harm::Lost);
        findings.retain(|finding| finding.partition == *partition);
        let time = findings.last()?.time;
        findings.retain(|finding| finding.time == time);
        let first = findings.iter().min_by_key(|finding| finding.offset.unwrap_or(u64::MAX))?;
        let is_first = |record: &Rc<Record>| first.record.as_ref().is_some_and(|lost| lost.id == record.id);
        let mut was_appended = false;
        let mut was_replicated = false;
        for event in past.iter().take_while(|event| event.moment.time < time) {
            match &event.kind {
                EventKind::BatchAppended { batch, .. } => was_appended |= batch.records.iter().any(is_first),
                EventKind::BatchReplicated { log_end_offset, .. } => {
                    was_replicated |= was_appended && Some(*log_end_offset) > first.offset
                }
                _ => {}
            }
        }
        Some(Loss { count: findings.len(), record: first.record.clone(), offset: first.offset, was_replicated })
    }
}
