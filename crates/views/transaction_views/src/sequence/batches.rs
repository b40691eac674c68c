//! What the log adds to the note on a batch: its harm and its sequence number.

use audit::Harm;
use engine::event::{BatchView, MessageView};
use engine::snapshot::{LogRecord, RecordOrigin};
use engine::transaction::MarkerKind;
use engine::{Event, EventKind, NodeId, Snapshot};
use viewkit::{Find, Run};

use crate::badge::Badge;

fn log<'a>(snapshot: &'a Snapshot, batch: &BatchView) -> &'a [LogRecord] {
    snapshot.partition(&batch.partition.topic, batch.partition.partition).map_or(&[], |it| &it.records)
}

/// The worst harm so far to the records that an event has appended.
pub fn badge(run: &Run<'_>, event: &Event) -> Option<Badge> {
    let EventKind::BatchAppended { batch, base_offset, .. } = &event.kind else { return None };
    if event.moment > run.snapshot.moment {
        return None;
    }
    let records = (*base_offset..).zip(batch.records.iter());
    let stored = |offset| run.audit.harm_at(&batch.partition.topic, batch.partition.partition, offset);
    let harms = records
        .filter_map(|(offset, record)| run.audit.is_lost(record).then_some(Harm::Lost).or_else(|| stored(offset)));
    // A consumer that repeats a record has not made the broker write it twice.
    let harm = harms.filter(|harm| *harm != Harm::Reprocessed).min()?;
    Some(Badge::in_log(harm, batch.records.first()?, log(run.snapshot, batch)))
}

/// The producer id, epoch and sequence number under which a batch is in the log, now or later.
pub fn origin(run: &Run<'_>, batch: &BatchView) -> Option<RecordOrigin> {
    let first = batch.records.first()?;
    let stored = log(run.snapshot, batch).iter().chain(log(run.last, batch)).find(|it| it.record.id == first.id)?;
    stored.origin
}

pub fn marker(run: &Run<'_>, batch: &BatchView) -> Option<MarkerKind> {
    run.last.transactions.first()?;
    origin(run, batch)?.marker
}

/// Whether a response brings an aborted transaction to a `read_committed` consumer.
pub fn is_discarded(run: &Run<'_>, response: &MessageView) -> bool {
    let NodeId::Consumer { name } = &response.to else { return false };
    run.last.consumers.iter().any(|it| it.name == *name && it.skipped_count > 0)
        && response.batches.iter().any(|batch| marker(run, batch) == Some(MarkerKind::Abort))
}
