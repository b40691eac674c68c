//! Opens a share partition at its leader, and reads the records that may be delivered.
//!
//! Follows `SharePartition.maybeInitialize` and `ShareFetchUtils` of Kafka 4.3.1.

use std::rc::Rc;

use config::reset::Reset;
use protocol::aborted::AbortedFilter;
use protocol::error::KafkaError;
use protocol::event::EventKind;
use protocol::message::OffsetSpec;
use protocol::record::internal::{ShareKey, ShareState};
use protocol::share::ShareEvent;
use replication::context::Context;
use replication::log_reader::LogReader;
use runtime::outbox::Outbox;
use storage::Log;

use super::acquiring::Readable;
use super::partition::SharePartition;
use super::{Hosted, SharePartitionManager};
use crate::persister::CallFor;

impl SharePartitionManager {
    /// Starts opening a share partition if necessary. Fails if this broker is not the leader.
    pub(super) fn open_share_partition(
        &mut self,
        key: &ShareKey,
        logs: &LogReader,
        cx: &Context,
        outbox: &mut Outbox,
    ) -> Result<(), KafkaError> {
        let leads = logs.replicas.get(&key.partition).filter(|replica| replica.leadership().is_some());
        let leader_epoch = match leads {
            Some(replica) => replica.leader_epoch,
            None => return Err(KafkaError::protocol("NOT_LEADER_OR_FOLLOWER")),
        };
        if !self.partitions.contains_key(key) {
            self.partitions.insert(key.clone(), Hosted::Opening);
            self.persister.start_call(key.clone(), CallFor::Open { leader_epoch }, cx, outbox);
            self.arm_timer(cx, outbox);
        }
        Ok(())
    }

    /// Handles the share coordinator's response with a share partition's state.
    pub fn share_state_read(
        &mut self,
        key: &ShareKey,
        leader_epoch: u32,
        result: &Result<Option<Rc<ShareState>>, KafkaError>,
        logs: &mut LogReader,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        if !matches!(self.partitions.get(key), Some(Hosted::Opening)) {
            return;
        }
        let state = match result {
            Ok(state) => state.clone().unwrap_or_default(),
            Err(error) => {
                self.partitions.remove(key);
                return self.fail_share_fetches(key, error, logs, cx, outbox);
            }
        };
        let Some(start) = first_share_offset(key, logs, cx, outbox) else {
            self.partitions.remove(key);
            return;
        };
        let open = SharePartition::open(cx.id, key.clone(), leader_epoch, &state, start);
        outbox.emit_cause(EventKind::Share(ShareEvent::SharePartitionOpened {
            broker: cx.id,
            group: Rc::clone(&key.group),
            partition: key.partition.clone(),
            start_offset: open.start_offset(),
            in_flight: (open.end_offset() - open.start_offset()) as u32,
        }));
        self.partitions.insert(key.clone(), Hosted::Open(Rc::new(open)));
        self.complete_fetches(std::slice::from_ref(&key.partition), logs, cx, outbox);
    }
}

/// `share.auto.offset.reset` of the group.
fn first_share_offset(key: &ShareKey, logs: &LogReader, cx: &Context, outbox: &Outbox) -> Option<u64> {
    let log = &logs.replicas.get(&key.partition)?.log;
    let view = cx.view();
    Some(match Reset::named(&view.group(&key.group, "share.auto.offset.reset")).spec(outbox.now()) {
        Some(OffsetSpec::Earliest) => log.log_start_offset,
        Some(OffsetSpec::Since(millis)) => {
            let found = log.timestamp_path(millis).map(|path| path.found.1);
            found.unwrap_or(log.high_watermark).min(log.high_watermark)
        }
        _ => log.high_watermark,
    })
}

/// The end of the readable log under the group's isolation level.
pub(super) fn share_end(key: &ShareKey, logs: &LogReader, cx: &Context) -> Option<u64> {
    let log = &logs.replicas.get(&key.partition)?.log;
    Some(if reads_committed(&key.group, cx) { log.last_stable_offset() } else { log.high_watermark })
}

fn reads_committed(group: &str, cx: &Context) -> bool {
    &*cx.view().group(group, "share.isolation.level") == "read_committed"
}

/// The deliverable records from `from` up to about `until`.
pub(super) fn readable(key: &ShareKey, from: u64, until: u64, logs: &LogReader, cx: &Context) -> Option<Readable> {
    let log = &logs.replicas.get(&key.partition)?.log;
    let end = share_end(key, logs, cx)?;
    Some(read(log, from, until.min(end), end, reads_committed(&key.group, cx)))
}

/// Reads whole batches, from `from` through the one that contains `until`.
fn read(log: &Log, from: u64, until: u64, end_offset: u64, is_committed_only: bool) -> Readable {
    let mut readable = Readable { end_offset, ..Readable::default() };
    let from = from.max(log.log_start_offset);
    let aborted = if is_committed_only { log.aborted_between(from, end_offset) } else { Vec::new() };
    let aborted: Vec<(u64, u64)> = aborted.iter().map(|entry| (entry.producer_id, entry.first_offset)).collect();
    let mut aborted = AbortedFilter::new(&aborted);
    for batch in log.read(from, u32::MAX, end_offset) {
        if batch.base_offset >= until {
            break;
        }
        readable.batch_ends.push(batch.last_offset);
        if aborted.drops(&batch) || batch.control.is_some() {
            continue;
        }
        for (offset, record) in batch.entries().filter(|(offset, _)| *offset >= from) {
            readable.records.insert(offset, Some(record));
        }
        if batch.records.is_empty() {
            (from.max(batch.base_offset)..batch.base_offset + u64::from(batch.count)).for_each(|offset| {
                readable.records.insert(offset, None);
            });
        }
    }
    readable
}
