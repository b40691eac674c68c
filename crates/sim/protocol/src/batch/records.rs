//! Storage for the records of a batch, which are packed to save memory once they are no longer recent.
//!
//! Most records differ from an earlier one only in their number and time. A packed record stores those two and a
//! pointer to that earlier record, which is an eighth of a whole one. Reading rebuilds equal records.

use std::cell::{Cell, RefCell};
use std::fmt;
use std::rc::Rc;

use crate::record::{Record, RecordId};
use crate::time::Time;

/// The maximum number of templates per log. With more distinct records than this, the hit rate is low anyway.
const TEMPLATES_MAX: usize = 1_024;

/// The records of a batch. Packing changes their representation in every replica and checkpoint, but not their values.
#[derive(Default)]
pub struct Records(Cell<Form>);

#[derive(Default)]
enum Form {
    #[default]
    Empty,
    Whole(Rc<[Rc<Record>]>),
    Packed(Box<[Packed]>),
}

struct Packed {
    template: Rc<Record>,
    number: u64,
    timestamp: Time,
}

/// Earlier records of a log, by their producer and the addresses of their key and value. It is only a cache, so clones
/// of a log share it.
#[derive(Clone, Debug, Default)]
pub struct Templates(Rc<RefCell<Table>>);

/// A hash table with linear probing, at most half full. Nothing iterates over it, so its order affects no run.
#[derive(Debug, Default)]
struct Table {
    slots: Vec<Option<(u32, Rc<Record>)>>,
    len: u32,
}

impl Records {
    /// The records, rebuilt if they are packed.
    pub fn get(&self) -> Rc<[Rc<Record>]> {
        let form = self.0.take();
        let records = match &form {
            Form::Empty => Rc::default(),
            Form::Whole(records) => Rc::clone(records),
            Form::Packed(packed) => packed.iter().map(Packed::rebuild).collect(),
        };
        self.0.set(form);
        records
    }

    pub fn is_empty(&self) -> bool {
        let form = self.0.take();
        let is_empty = matches!(form, Form::Empty);
        self.0.set(form);
        is_empty
    }

    /// Does nothing if the records are already packed.
    fn pack(&self, templates: &mut Table) {
        self.0.set(match self.0.take() {
            Form::Whole(records) => Form::Packed(records.iter().map(|record| templates.pack(record)).collect()),
            other => other,
        });
    }
}

impl Packed {
    fn rebuild(&self) -> Rc<Record> {
        let Packed { template, number, timestamp } = self;
        if (template.id.number, template.timestamp) == (*number, *timestamp) {
            return Rc::clone(template);
        }
        let id = RecordId { number: *number, ..template.id };
        Rc::new(Record { id, timestamp: *timestamp, create_time: timestamp.millis() as i64, ..Record::clone(template) })
    }
}

impl Templates {
    /// Packs the records of several batches.
    pub fn pack_all<'a>(&self, batches: impl Iterator<Item = &'a Records>) {
        let mut table = self.0.borrow_mut();
        batches.for_each(|records| records.pack(&mut table));
    }
}

impl Table {
    /// A record that resembles no earlier one is its own template.
    fn pack(&mut self, record: &Rc<Record>) -> Packed {
        let packed =
            |template| Packed { template: Rc::clone(template), number: record.id.number, timestamp: record.timestamp };
        let is_plain = record.headers.is_none() && record.command.is_none() && record.internal.is_none();
        if !is_plain || record.create_time != record.timestamp.millis() as i64 {
            return packed(record);
        }
        let hash = content_hash(record);
        self.make_room();
        let slot = self.slot(hash);
        match slot {
            Some((_, template)) if is_alike(template, record) => {
                return Packed { template: Rc::clone(template), number: record.id.number, timestamp: record.timestamp };
            }
            Some((_, template)) => *template = Rc::clone(record),
            None => {
                *slot = Some((hash, Rc::clone(record)));
                self.len += 1;
            }
        }
        packed(record)
    }

    /// The slot that has this hash, or the free one where it belongs.
    #[inline(always)]
    fn slot(&mut self, hash: u32) -> &mut Option<(u32, Rc<Record>)> {
        let mask = self.slots.len() - 1;
        let mut place = hash as usize & mask;
        while matches!(self.slots[place], Some((other, _)) if other != hash) {
            place = (place + 1) & mask;
        }
        &mut self.slots[place]
    }

    fn make_room(&mut self) {
        if self.len as usize >= TEMPLATES_MAX {
            *self = Table::default();
        }
        if 2 * self.len as usize >= self.slots.len() {
            let larger = vec![None; (2 * self.slots.len()).max(8)];
            for (hash, template) in std::mem::replace(&mut self.slots, larger).into_iter().flatten() {
                *self.slot(hash) = Some((hash, template));
            }
        }
    }
}

fn content_hash(record: &Record) -> u32 {
    let mix = |hash: u64, word: u64| (hash.rotate_left(32) ^ word).wrapping_mul(0x9e37_79b9_7f4a_7c15);
    let hash = mix(mix(u64::from(record.id.producer), address(&record.key)), address(&record.value));
    (hash >> 32) as u32
}

/// Whether a record can be rebuilt from a template.
fn is_alike(template: &Record, record: &Record) -> bool {
    address(&template.key) == address(&record.key)
        && address(&template.key_text) == address(&record.key_text)
        && address(&template.value) == address(&record.value)
        && template.value_size == record.value_size
        && Rc::ptr_eq(&template.producer, &record.producer)
        && template.id.producer == record.id.producer
        && template.id.number != record.id.number
}

/// A template keeps its key and value alive, so equal addresses mean equal contents.
fn address<T: ?Sized>(shared: &Option<Rc<T>>) -> u64 {
    shared.as_ref().map_or(0, |shared| Rc::as_ptr(shared).addr() as u64)
}

impl From<Rc<[Rc<Record>]>> for Records {
    fn from(records: Rc<[Rc<Record>]>) -> Records {
        Records(Cell::new(if records.is_empty() { Form::Empty } else { Form::Whole(records) }))
    }
}

impl FromIterator<Rc<Record>> for Records {
    fn from_iter<I: IntoIterator<Item = Rc<Record>>>(records: I) -> Records {
        Rc::<[Rc<Record>]>::from_iter(records).into()
    }
}

impl Clone for Records {
    fn clone(&self) -> Records {
        self.get().into()
    }
}

impl PartialEq for Records {
    fn eq(&self, other: &Records) -> bool {
        self.get() == other.get()
    }
}

impl fmt::Debug for Records {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.get().fmt(out)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn packed_records_are_rebuilt_equal_and_only_templates_stay() {
        let first = Record {
            id: RecordId { producer: 1, number: 0 },
            producer: "app".into(),
            key: Some(b"k".as_slice().into()),
            key_text: Some("k".into()),
            value: Some("v".into()),
            value_size: 1,
            timestamp: Time::ZERO,
            create_time: 0,
            headers: None,
            command: None,
            internal: None,
        };
        let later = |number: u64| Record {
            id: RecordId { producer: 1, number },
            timestamp: Time(number * 1_500),
            create_time: number as i64 * 3 / 2,
            ..first.clone()
        };
        let all = [
            first.clone(),
            later(1),
            Record { create_time: -5, ..later(2) },
            Record { command: Some(7), ..later(3) },
            Record { value: None, ..later(4) },
            Record { headers: Some([("a".into(), "b".into())].into()), ..later(5) },
            later(6),
            Record { value_size: 900, ..later(7) },
        ];
        let whole = all.map(Rc::new);
        let records: Records = whole.iter().cloned().collect();
        Templates::default().pack_all([&records].into_iter());
        assert_eq!(
            whole.each_ref().map(|record| Rc::strong_count(record) > 1),
            [true, false, true, true, true, true, false, true]
        );
        assert_eq!(*records.get(), whole);
    }
}
