//! Finds records that a later one with the same producer, topic and key has overtaken.
//!
//! Remembering every key would cost more than the rest of the audit. While a key stays in one partition, only a late
//! append or processing out of offset order can reorder it, and then the log tells what came before. So keys are only
//! remembered once they may be in several partitions, or a group has left the offset order.

use std::rc::Rc;

use engine::Time;
use engine::event::Record;
use engine::simulation::evidence::Log;

use crate::collections::Table;
use crate::partitions::records_in;
use crate::producers::{pack, packed_id};
use crate::{Audit, Harm};

/// The id of the latest record so far, by [`fingerprint`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct KeyOrder(pub Table);

/// An FNV-1a hash of the scope, the producer and most of the key, and the key's last bytes. Numbered keys thus stay
/// close together, and a checkpoint copies few chunks.
fn fingerprint(scope: u64, record: &Record) -> Option<(u64, u64)> {
    let key = record.key.as_deref()?;
    let (head, tail) = key.split_at(key.len().saturating_sub(7));
    let mut hash = 0xcbf2_9ce4_8422_2325_u64;
    for part in [&scope.to_le_bytes(), record.producer.as_bytes(), &[0xff], head] {
        hash = part.iter().fold(hash, |hash, byte| (hash ^ u64::from(*byte)).wrapping_mul(0x100_0000_01b3));
    }
    Some((hash, tail.iter().fold(1, |number, byte| number << 8 | u64::from(*byte))))
}

impl KeyOrder {
    /// Returns whether a later record came before this one.
    pub fn visit(&mut self, scope: u64, record: &Record) -> bool {
        let Some(key) = fingerprint(scope, record) else { return false };
        let is_overtaken = self.0.get(key).is_some_and(|latest| latest > packed_id(record.id));
        if !is_overtaken {
            self.0.insert(key, packed_id(record.id));
        }
        is_overtaken
    }
}

/// An offset before which everything was appended before `time`.
fn first_appended_from(log: &Log, time: Time, end: u64) -> u64 {
    let (mut low, mut high) = (0, end);
    while low < high {
        let middle = low.midpoint(high);
        match log.batch_at(middle) {
            Some(batch) if batch.appended.time < time => low = middle + 1,
            _ => high = middle,
        }
    }
    low
}

impl Audit {
    /// Names the order in which a group processes a partition's topic or, without one, in which the topic is stored.
    pub(super) fn scope(&self, index: usize, group: Option<usize>) -> u64 {
        let topic = self.partitions.find(&self.partitions.name(index).topic, 0).unwrap_or(index);
        pack(group.map_or(0, |group| group + 1), topic as u64)
    }

    #[inline]
    pub(super) fn may_have_moved(&self, index: usize, record: &Record) -> bool {
        self.producers.get(record.id).is_some_and(|it| it.moves_keys || self.partitions[index].has_moved_keys)
    }

    /// For a record that is stored, or processed by a group, for the first time.
    pub(super) fn check_order(&mut self, index: usize, group: Option<usize>, offset: u64, record: &Rc<Record>) {
        if self.key_order.visit(self.scope(index, group), record) {
            self.report_reordered(index, group, offset, record);
        }
    }

    /// An election has removed the record, so it is ahead of nothing.
    pub(super) fn forget_order(&mut self, index: usize, record: &Record) {
        let key = fingerprint(self.scope(index, None), record);
        if let Some(key) = key.filter(|key| self.key_order.0.get(*key) == Some(packed_id(record.id))) {
            self.key_order.0.remove(key);
        }
    }

    /// Compares the late records of a batch with everything that was appended since they were sent.
    pub(super) fn check_late(&mut self, index: usize, late: &[(u64, Rc<Record>)], log: &Log) {
        let sent = late.iter().filter(|it| it.1.key.is_some()).map(|it| it.1.timestamp).min();
        let (Some(sent), Some((last, _))) = (sent, late.last()) else { return };
        let mut order = KeyOrder::default();
        for (offset, record) in records_in(log, (first_appended_from(log, sent, *last), last + 1)) {
            if order.visit(0, &record) && late.binary_search_by_key(&offset, |it| it.0).is_ok() {
                self.report_reordered(index, None, offset, &record);
            }
        }
    }

    fn report_reordered(&mut self, index: usize, group: Option<usize>, offset: u64, record: &Rc<Record>) {
        let Some(producer) = self.producers.get_mut(record.id.producer) else { return };
        if producer.reordered.add(record.id.number) {
            self.report(Harm::Reordered, index, group, (offset, offset + 1), &|_| vec![(offset, Rc::clone(record))]);
        }
        self.partitions[index].harmed[Harm::Reordered as usize].add(offset);
    }
}
