//! Where a consumer started reading each partition.

use std::rc::Rc;

use protocol::heap;
use protocol::ids::TopicPartition;

/// The lowest offset of a record that was read, sorted by partition. It rarely changes, so clones share it.
#[derive(Clone, Debug, Default)]
pub(crate) struct FirstReads(pub Rc<Vec<(TopicPartition, u64)>>);

impl FirstReads {
    pub fn record(&mut self, partition: &TopicPartition, offset: u64) {
        match self.0.binary_search_by(|(known, _)| known.cmp(partition)) {
            Ok(place) if self.0[place].1 <= offset => {}
            Ok(place) => Rc::make_mut(&mut self.0)[place].1 = offset,
            Err(place) => Rc::make_mut(&mut self.0).insert(place, (partition.clone(), offset)),
        }
    }

    /// The heap bytes that it does not share with an earlier clone.
    pub fn bytes_beyond(&self, earlier: Option<&FirstReads>) -> u64 {
        let is_shared = earlier.is_some_and(|earlier| Rc::ptr_eq(&earlier.0, &self.0));
        if is_shared { 0 } else { heap::list::<(TopicPartition, u64)>(self.0.capacity()) }
    }
}
