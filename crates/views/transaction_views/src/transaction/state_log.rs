//! The coordinator's records in `__transaction_state`: those written, and one that is due.

use engine::event::TopicPartition;
use engine::snapshot::TransactionSnapshot;
use engine::transaction::{TransactionEvent, TransactionState};
use engine::{Event, EventKind};
use ordering::Order;
use viewkit::Run;

/// More than the widest frame shows.
const ENTRIES_MAX: usize = 24;

/// One state of a transactional id.
#[derive(Clone, Debug)]
pub struct Entry<'a> {
    pub transactional_id: &'a str,
    pub offset: u64,
    pub state: TransactionState,
    pub producer_id: u64,
    pub epoch: u16,
    pub partitions: &'a [TopicPartition],
    pub status: EntryStatus,
}

/// How far an entry is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryStatus {
    Replicated,
    Appended,
    /// Not written, but certain to follow the decision before it.
    Due,
}

/// The entries of all transactional ids in view, in the order in which they are written.
pub struct StateLog<'a> {
    pub entries: Vec<Entry<'a>>,
    /// What the coordinators know now.
    pub transactions: Vec<&'a TransactionSnapshot>,
}

impl<'a> StateLog<'a> {
    /// Written entries come from the snapshot, which leaves out what a crash has truncated.
    pub fn new(ids: &[&str], run: &Run<'a>) -> StateLog<'a> {
        // The snapshot does not say when an entry was written, so take that from the events.
        let recent = Vec::from_iter(run.past.iter().rev().filter_map(logged).take(2 * ENTRIES_MAX));

        // Merge the logs of all transactional IDs in the order of writing, and keep the latest entries.
        let transactions: Vec<_> =
            run.snapshot.transactions.iter().filter(|known| ids.contains(&&*known.transactional_id)).collect();
        let mut entries: Vec<Entry<'a>> = transactions.iter().flat_map(|known| written(known)).collect();
        entries.order_by_key(|entry| {
            let own = recent.iter().find(|(id, offset, _)| (*id, *offset) == (entry.transactional_id, entry.offset));
            own.map_or(0, |(.., event)| *event)
        });
        entries.drain(..entries.len().saturating_sub(ENTRIES_MAX));

        // A decision is always followed by its completion.
        entries.extend(entries.last().and_then(Entry::completion));
        StateLog { entries, transactions }
    }

    /// The entries that are in the log now.
    pub fn written(&self) -> impl DoubleEndedIterator<Item = &Entry<'a>> {
        self.entries.iter().filter(|entry| entry.is_written())
    }

    /// What the coordinator knows of the id that changed last.
    pub fn latest(&self) -> Option<&'a TransactionSnapshot> {
        let id = self.written().next_back().map(|entry| entry.transactional_id);
        self.transactions.iter().find(|known| id.is_none_or(|id| id == &*known.transactional_id)).copied()
    }
}

impl<'a> Entry<'a> {
    /// Whether it is in the log now.
    pub fn is_written(&self) -> bool {
        matches!(self.status, EntryStatus::Replicated | EntryStatus::Appended)
    }

    fn completion(&self) -> Option<Entry<'a>> {
        let state = match self.state {
            TransactionState::PrepareCommit => TransactionState::CompleteCommit,
            TransactionState::PrepareAbort => TransactionState::CompleteAbort,
            _ => return None,
        };
        Some(Entry { state, offset: self.offset + 1, status: EntryStatus::Due, ..self.clone() })
    }
}

fn written(known: &TransactionSnapshot) -> impl Iterator<Item = Entry<'_>> {
    let newest = known.log.last().map(|record| record.offset);
    known.log[known.log.len().saturating_sub(ENTRIES_MAX)..].iter().map(move |record| {
        let is_pending = Some(record.offset) == newest && known.pending_state == record.state;
        Entry {
            transactional_id: &known.transactional_id,
            offset: record.offset,
            state: record.state.unwrap_or(TransactionState::Dead),
            producer_id: record.producer_id,
            epoch: record.epoch.unwrap_or(0),
            partitions: &record.partitions,
            status: if is_pending { EntryStatus::Appended } else { EntryStatus::Replicated },
        }
    })
}

/// The transactional id and the offset of the entry that an event writes, and the index of that event.
fn logged(event: &Event) -> Option<(&str, u64, u64)> {
    let EventKind::Transaction(TransactionEvent::TransactionStateLogged { transactional_id, offset, .. }) = &event.kind
    else {
        return None;
    };
    Some((transactional_id, *offset, event.index))
}
