//! Facts about the data that no event states. The audit reads them; they are not in the trace or its hash.

use std::rc::Rc;

use crate::event::MessageView;
use crate::ids::{Name, TopicPartition};
use crate::record::{Record, RecordId};
use crate::time::Duration;

/// Something that happened while one entry was handled.
#[derive(Clone, Debug, PartialEq)]
pub enum Note {
    /// A broker applied a state in which it leads the partition.
    Leading { broker: u32, partition: TopicPartition },
    /// A broker dropped a request, or refused some of its batches, without a response.
    Discarded(Rc<MessageView>),
    /// An application sent a record as its output for an input.
    Derived { output: RecordId, topic: Name, source: Rc<Source> },
    /// A consumer got a position: from a seek if `is_deliberate`, otherwise from a committed offset or a reset policy.
    Positioned { group: Name, partition: TopicPartition, offset: u64, is_deliberate: bool },
    /// `poll` returned records of one partition.
    Polled { consumer: Name, group: Name, part: Rc<PolledPart> },
    /// The application began to process its polled records, in a transaction of `producer` if there is one.
    WorkStarted { consumer: Name, each: Duration, producer: Option<Name> },
    /// The application finished its polled records, or gave up on the rest.
    WorkEnded { consumer: Name, is_complete: bool },
    /// A member of a share group finished processing a record.
    ShareProcessed { group: Name, partition: TopicPartition, offset: u64 },
}

/// The input from which an application made a record.
#[derive(Clone, Debug, PartialEq)]
pub struct Source {
    /// The group, or the consumer's name if it has none.
    pub reader: Name,
    pub partition: TopicPartition,
    pub offset: u64,
    pub record: RecordId,
}

/// The records of one partition in the result of a `poll`.
#[derive(Clone, Debug, PartialEq)]
pub struct PolledPart {
    pub partition: TopicPartition,
    pub first_offset: u64,
    /// The number of preloaded filler records, which come before `records`.
    pub filler_count: u64,
    pub records: Vec<(u64, Rc<Record>)>,
}
