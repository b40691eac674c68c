//! Remembers the latest polls that returned preloaded filler records, because no event reports those records.

use std::collections::VecDeque;
use std::rc::Rc;

use engine::Moment;
use engine::event::{Name, TopicPartition};
use engine::simulation::evidence::Note;

/// The number of polls that are kept, which is more than a picture can list.
const POLLS_MAX: usize = 128;

/// What one poll returned from one partition.
#[derive(Clone, Debug, PartialEq)]
pub struct FillerPoll {
    pub moment: Moment,
    pub consumer: Name,
    pub partition: TopicPartition,
    pub first_offset: u64,
    /// It includes the ordinary records that followed the filler records.
    pub count: u64,
}

/// Shared between checkpoints until another such poll happens.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct FillerPolls(pub Rc<VecDeque<FillerPoll>>);

impl FillerPolls {
    pub fn note(&mut self, note: &Note, moment: Moment) {
        let Note::Polled { consumer, part, .. } = note else { return };
        if part.filler_count == 0 {
            return;
        }
        let polls = Rc::make_mut(&mut self.0);
        if polls.len() == POLLS_MAX {
            polls.pop_front();
        }
        polls.push_back(FillerPoll {
            moment,
            consumer: consumer.clone(),
            partition: part.partition.clone(),
            first_offset: part.first_offset,
            count: part.filler_count + part.records.len() as u64,
        });
    }

    pub fn bytes_beyond(&self, earlier: &FillerPolls) -> u64 {
        if Rc::ptr_eq(&self.0, &earlier.0) { 0 } else { (self.0.capacity() * size_of::<FillerPoll>()) as u64 }
    }
}
