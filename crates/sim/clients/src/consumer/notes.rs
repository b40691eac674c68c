//! What a consumer tells the audit. Only the processing of a group is audited.

use std::rc::Rc;

use protocol::ids::{Name, TopicPartition};
use protocol::note::{Note, Source};
use protocol::record::Record;
use runtime::outbox::Outbox;

use super::plan::ConsumerPlan;

impl ConsumerPlan {
    /// Makes a note from the names of the consumer and its group, if it has one.
    pub(super) fn note(&self, outbox: &mut Outbox, make: impl FnOnce(Name, Name) -> Note) {
        if let Some(group) = &self.settings.member.group {
            outbox.note(make(Rc::clone(&self.name), Rc::clone(group)));
        }
    }

    pub(super) fn note_position(
        &self,
        partition: &TopicPartition,
        offset: u64,
        is_deliberate: bool,
        outbox: &mut Outbox,
    ) {
        self.note(outbox, |_, group| Note::Positioned { group, partition: partition.clone(), offset, is_deliberate });
    }

    /// Names a record that this consumer has read as the input of an output.
    pub(crate) fn source(&self, partition: &TopicPartition, offset: u64, record: &Record) -> Source {
        let reader = Rc::clone(self.settings.member.group.as_ref().unwrap_or(&self.name));
        Source { reader, partition: partition.clone(), offset, record: record.id }
    }
}
