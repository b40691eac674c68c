//! Finds extra copies of one `send()`, and of an application's output for one input.
//!
//! A copy counts from its append, or from the commit of its transaction, until an election removes it.

use std::rc::Rc;

use engine::event::{Name, Record, RecordId, TopicPartition};
use engine::simulation::evidence::Source;

use crate::collections::{Table, list_bytes};
use crate::producers::{pack, packed_id, unpack};
use crate::{Audit, Harm};

/// The records that applications have made from consumed ones. An origin is a stream's number and an input's offset.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Outputs {
    /// Sorted, each with its number.
    streams: Rc<Vec<(Stream, usize)>>,
    /// The input's id, by the output's id and origin. After a truncation, an offset can hold another input.
    inputs: Table,
    /// The input's id, by origin and by the partition and offset of each copy that counts.
    copies: Table,
}

/// An input partition, who reads it, and the output topic.
type Stream = (TopicPartition, Name, Name);

impl Outputs {
    #[inline]
    pub fn is_empty(&self) -> bool {
        self.inputs.is_empty()
    }

    pub fn add(&mut self, output: RecordId, topic: &Name, source: &Source) {
        let (stream, count) =
            ((source.partition.clone(), Rc::clone(&source.reader), Rc::clone(topic)), self.streams.len());
        let place = self.streams.binary_search_by(|(other, _)| other.cmp(&stream)).unwrap_or_else(|place| {
            Rc::make_mut(&mut self.streams).insert(place, (stream, count));
            place
        });
        self.inputs.insert((packed_id(output), pack(self.streams[place].1, source.offset)), packed_id(source.record));
    }

    /// An output's origin, and the id of its input.
    fn source_of(&self, record: &Record) -> Option<(u64, u64)> {
        let id = packed_id(record.id);
        self.inputs.at_or_after((id, 0)).filter(|(key, _)| key.0 == id).map(|(key, input)| (key.1, input))
    }

    pub fn bytes_beyond(&self, earlier: &Outputs) -> u64 {
        list_bytes(&self.streams, &earlier.streams)
            + self.inputs.bytes_beyond(&earlier.inputs)
            + self.copies.bytes_beyond(&earlier.copies)
    }
}

impl Audit {
    /// The partition and offset of some copy of the output for an input, unless its topic has been deleted.
    fn find_copy(&self, origin: u64, input: u64) -> Option<(usize, u64)> {
        let copies = self.outputs.copies.row(origin).into_iter().filter(|copy| copy.1 == input);
        let exists = |(index, _): &(usize, u64)| self.partitions.index_of(self.partitions.name(*index)) == Some(*index);
        copies.map(|copy| unpack(copy.0)).find(exists)
    }

    pub(super) fn add_copy(&mut self, index: usize, offset: u64, record: &Rc<Record>) {
        self.related.set_copy(record, offset, true);
        let mut is_extra = self.partitions[index].repeats.contains(offset);
        if let Some((origin, input)) = self.outputs.source_of(record) {
            is_extra = self.find_copy(origin, input).is_some();
            self.outputs.copies.insert((origin, pack(index, offset)), input);
        }
        if is_extra {
            self.report(Harm::Duplicated, index, None, (offset, offset + 1), &|_| vec![(offset, Rc::clone(record))]);
        }
    }

    /// Does nothing for a copy that does not count.
    pub(super) fn remove_copy(&mut self, index: usize, offset: u64, record: &Record) {
        self.related.set_copy(record, offset, false);
        let was_extra = self.withdraw_duplicate(index, offset);
        if let Some((origin, input)) = self.outputs.source_of(record)
            && self.outputs.copies.remove((origin, pack(index, offset))).is_some()
            && !was_extra
            && let Some((index, offset)) = self.find_copy(origin, input)
        {
            // A copy in another partition becomes the original.
            self.withdraw_duplicate(index, offset);
        }
    }

    fn withdraw_duplicate(&mut self, index: usize, offset: u64) -> bool {
        let removed = self.partitions[index].harmed[Harm::Duplicated as usize].remove((offset, offset + 1));
        self.found[Harm::Duplicated as usize].withdraw_at(self.partitions.name(index), &removed);
        !removed.is_empty()
    }
}
