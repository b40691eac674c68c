//! A share partition at its leader: the in-flight records, their states and their locks.
//!
//! Follows `SharePartition` of Kafka 4.3.1, as a pure state machine without logs or messages. An acknowledgement or
//! release takes effect once it is written. Until then the record cannot be acquired, and a failed write rolls it back.
//! The start offset only advances after a write, so the persisted one lags by one write.

use std::collections::VecDeque;
use std::ops::Range;
use std::rc::Rc;

use protocol::error::KafkaError;
use protocol::ids::Name;
use protocol::record::internal::{RecordState, ShareKey, ShareState, StateBatch};
use protocol::share::{AcknowledgeType, ArchiveReason, RecordRange, ShareEvent};
use protocol::snapshot::InFlightRecord;
use protocol::time::{Duration, Time};

/// The longest run of equal acknowledgements that a client lists one by one among others
/// (`MAX_RECORDS_WITH_SAME_ACKNOWLEDGE_TYPE`).
const LISTED_RUN_MAX: usize = 10;

/// Configs of the share group.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ShareRules {
    /// `share.record.lock.duration.ms`.
    pub lock_duration: Duration,
    /// `share.delivery.count.limit`.
    pub delivery_limit: u16,
    /// `share.partition.max.record.locks`.
    pub locks_max: u32,
    /// `share.renew.acknowledge.enable`.
    pub may_renew: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct SharePartition {
    pub(super) broker: u32,
    pub(super) key: ShareKey,
    pub state_epoch: i32,
    pub leader_epoch: u32,
    /// The share partition start offset (SPSO).
    pub(super) start_offset: u64,
    /// The record states from the start offset through the last batch ever acquired from.
    pub(super) records: VecDeque<InFlight>,
    next_write: u64,
}

/// A record in flight.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct InFlight {
    pub state: RecordState,
    pub delivery_count: u16,
    /// The member that holds the lock, and its expiry.
    pub lock: Option<(Name, Time)>,
    /// The first offset of the range in which it was first acquired.
    pub batch: u64,
    pub tracking: Tracking,
    /// The write that its state waits for.
    pub pending: Option<Pending>,
}

/// How Kafka keeps the state of a record's batch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Tracking {
    /// Not at all. An earlier leader acquired the batch but never persisted it.
    Gap,
    /// With one state and one lock timer.
    PerBatch,
    /// With a state and a lock timer for each record.
    PerOffset,
}

/// The data needed to roll back a change that is being written.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Pending {
    write: u64,
    lock: Option<(Name, Time)>,
    why: ChangeReason,
}

/// Why a record changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ChangeReason {
    Acknowledged(AcknowledgeType),
    SessionEnded,
    LockExpired,
}

/// A state update for the share coordinator.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Write {
    /// The id to pass to [`SharePartition::written`].
    pub id: u64,
    pub state: Rc<ShareState>,
}

/// The events and the write that an operation produces.
#[derive(Clone, Debug, Default)]
pub(crate) struct ShareEffects {
    pub events: Vec<ShareEvent>,
    pub write: Option<Write>,
}

impl InFlight {
    pub(super) fn is_free(&self) -> bool {
        self.state == RecordState::Available && self.pending.is_none()
    }

    fn is_settled(&self) -> bool {
        matches!(self.state, RecordState::Acknowledged | RecordState::Archived)
    }

    fn is_held_by(&self, member: &Name) -> bool {
        self.lock.as_ref().is_some_and(|(owner, _)| owner == member)
    }

    fn has_expired(&self, now: Time) -> bool {
        self.lock.as_ref().is_some_and(|(_, until)| *until <= now)
    }

    /// A record that has not been delivered.
    pub(super) fn new(batch: u64, tracking: Tracking) -> InFlight {
        InFlight { state: RecordState::Available, delivery_count: 0, lock: None, batch, tracking, pending: None }
    }
}

impl SharePartition {
    /// Restores a share partition. `start_offset` applies if the stored state has none.
    pub fn open(
        broker: u32,
        key: ShareKey,
        leader_epoch: u32,
        state: &ShareState,
        start_offset: u64,
    ) -> SharePartition {
        let start_offset = state.start_offset.unwrap_or(start_offset);
        let mut records = VecDeque::new();
        for batch in &state.batches {
            let gap = start_offset + records.len() as u64;
            for offset in gap..=batch.last_offset {
                records.push_back(if offset < batch.first_offset {
                    InFlight::new(gap, Tracking::Gap)
                } else {
                    let new = InFlight::new(batch.first_offset, Tracking::PerBatch);
                    InFlight { state: batch.state, delivery_count: batch.delivery_count, ..new }
                });
            }
        }
        let mut partition = SharePartition {
            broker,
            key,
            state_epoch: state.state_epoch,
            leader_epoch,
            start_offset,
            records,
            next_write: 0,
        };
        partition.drop_settled();
        partition
    }

    /// SPSO.
    pub fn start_offset(&self) -> u64 {
        self.start_offset
    }

    /// The offset after the last batch that was ever acquired from (SPEO).
    pub fn end_offset(&self) -> u64 {
        self.start_offset + self.records.len() as u64
    }

    /// Whether something waits to be written.
    pub fn is_writing(&self) -> bool {
        self.records.iter().any(|record| record.pending.is_some())
    }

    /// When the first lock expires.
    pub fn next_due(&self) -> Option<Time> {
        let locked = self.records.iter().filter(|record| record.pending.is_none());
        locked.filter_map(|record| record.lock.as_ref().map(|(_, until)| *until)).min()
    }

    /// A snapshot of the in-flight records.
    pub fn view(&self) -> Vec<InFlightRecord> {
        let one = |(offset, record): (u64, &InFlight)| InFlightRecord {
            offset,
            state: record.state,
            delivery_count: record.delivery_count,
            member: record.lock.as_ref().map(|(member, _)| Rc::clone(member)),
            locked_until: record.lock.as_ref().map(|(_, until)| *until),
        };
        (self.start_offset..).zip(&self.records).map(one).collect()
    }

    /// Applies a member's acknowledgements, or none of them if it no longer holds one of the records. Offsets below the
    /// start offset are ignored.
    pub fn acknowledge(
        &mut self,
        member: &Name,
        acks: &[(u64, AcknowledgeType)],
        rules: &ShareRules,
        now: Time,
    ) -> Result<ShareEffects, KafkaError> {
        let start_offset = self.start_offset;
        for run in acks.chunk_by(|one, next| one.0 + 1 == next.0) {
            self.check_and_renew(member, run, rules, now)?;
        }
        let acks = acks.iter().filter(|(offset, _)| *offset >= start_offset);
        let mut effects = ShareEffects::default();
        let mut changed = Vec::new();
        let mut renewed = Vec::new();
        for (offset, ack) in acks {
            if *ack == AcknowledgeType::Renew {
                renewed.push(*offset);
            } else {
                self.change(*offset, ChangeReason::Acknowledged(*ack), rules);
                changed.push(*offset);
            }
        }
        for (first, last) in runs(renewed.into_iter().map(|offset| (offset, ()))).into_iter().map(|(range, ())| range) {
            let (range, member) = (self.range(first, last), Rc::clone(member));
            let acknowledgement = AcknowledgeType::Renew;
            effects.events.push(ShareEvent::RecordsAcknowledged { range, member, acknowledgement });
        }
        effects.write = self.write(&changed);
        Ok(effects)
    }

    /// Checks the acknowledgements of consecutive offsets. The locks that it renews and the batches that it splits stay
    /// that way even if a later record fails.
    fn check_and_renew(
        &mut self,
        member: &Name,
        run: &[(u64, AcknowledgeType)],
        rules: &ShareRules,
        now: Time,
    ) -> Result<(), KafkaError> {
        let invalid = || Err(KafkaError::protocol("INVALID_RECORD_STATE"));
        for equal in run.chunk_by(|one, next| one.1 == next.1) {
            let (first, ack) = equal[0];
            let end = first + equal.len() as u64;
            let is_listed = equal.len() < run.len() && equal.len() <= LISTED_RUN_MAX;
            let mut batch = 0..0;
            for offset in first.max(self.start_offset)..end {
                if offset >= self.end_offset() || !self.record(offset).is_held_by(member) {
                    return invalid();
                }
                if self.record(offset).tracking == Tracking::PerBatch && !batch.contains(&offset) {
                    batch = self.batch_of(offset);
                    if is_listed || batch.start < first || batch.end > end {
                        self.split(&batch);
                    }
                }
                match ack {
                    AcknowledgeType::Renew if !rules.may_renew => return invalid(),
                    AcknowledgeType::Renew => {
                        self.record_mut(offset).lock = Some((Rc::clone(member), now + rules.lock_duration));
                    }
                    _ => {}
                }
            }
        }
        Ok(())
    }

    /// The offsets of a record's batch, which may begin below the start offset.
    pub(super) fn batch_of(&self, offset: u64) -> Range<u64> {
        let first = self.record(offset).batch;
        first..self.start_offset + self.records.partition_point(|record| record.batch <= first) as u64
    }

    /// `maybeInitializeOffsetStateUpdate`.
    pub(super) fn split(&mut self, batch: &Range<u64>) {
        for offset in batch.start.max(self.start_offset)..batch.end {
            self.record_mut(offset).tracking = Tracking::PerOffset;
        }
    }

    /// Releases the records of a member whose session has ended.
    pub fn release(&mut self, member: &Name, rules: &ShareRules) -> ShareEffects {
        let held = self.places(|record| record.is_held_by(member));
        held.iter().for_each(|offset| self.change(*offset, ChangeReason::SessionEnded, rules));
        ShareEffects { events: Vec::new(), write: self.write(&held) }
    }

    /// Expires locks. This takes effect without waiting for the write.
    pub fn expire(&mut self, rules: &ShareRules, now: Time) -> ShareEffects {
        self.expire_below(self.end_offset(), rules, now)
    }

    /// Expires locks up to the first timer that makes a record available.
    pub fn expire_first(&mut self, rules: &ShareRules, now: Time) -> ShareEffects {
        let is_freed = |record: &InFlight| record.has_expired(now) && record.delivery_count < rules.delivery_limit;
        let end = match self.records.iter().position(is_freed).map(|place| self.start_offset + place as u64) {
            Some(offset) if self.record(offset).tracking == Tracking::PerOffset => offset + 1,
            Some(offset) => self.batch_of(offset).end,
            None => self.end_offset(),
        };
        self.expire_below(end, rules, now)
    }

    fn expire_below(&mut self, end: u64, rules: &ShareRules, now: Time) -> ShareEffects {
        let late: Vec<u64> = (self.start_offset..end).filter(|offset| self.record(*offset).has_expired(now)).collect();
        late.iter().for_each(|offset| self.change(*offset, ChangeReason::LockExpired, rules));
        let write = self.write(&late);
        let events = write.as_ref().map_or_else(Vec::new, |write| self.settle(write.id, true));
        ShareEffects { events, write }
    }

    /// Commits or rolls back the changes of a write.
    pub fn written(&mut self, write: u64, is_written: bool) -> Vec<ShareEvent> {
        self.settle(write, is_written)
    }

    /// Archives the unacquired records below a new log start offset.
    pub fn log_moved(&mut self, log_start_offset: u64) -> Vec<ShareEvent> {
        if log_start_offset <= self.start_offset {
            return Vec::new();
        }
        let below = (log_start_offset - self.start_offset).min(self.records.len() as u64) as usize;
        let free: Vec<u64> = (self.start_offset..)
            .zip(self.records.range(..below))
            .filter(|(_, record)| record.is_free())
            .map(|(offset, _)| offset)
            .collect();
        free.iter().for_each(|offset| self.record_mut(*offset).state = RecordState::Archived);
        let mut events = self.archived(free, ArchiveReason::LogStartMoved);
        let before = self.start_offset;
        self.drop_settled();
        if self.records.is_empty() && self.start_offset < log_start_offset {
            self.start_offset = log_start_offset;
        }
        events.extend(self.moved_from(before));
        events
    }

    pub(super) fn record(&self, offset: u64) -> &InFlight {
        &self.records[(offset - self.start_offset) as usize]
    }

    pub(super) fn record_mut(&mut self, offset: u64) -> &mut InFlight {
        let place = (offset - self.start_offset) as usize;
        self.records.get_mut(place).expect("the caller has found it")
    }

    /// The offsets of the matching records.
    fn places(&self, is_meant: impl Fn(&InFlight) -> bool) -> Vec<u64> {
        (self.start_offset..)
            .zip(&self.records)
            .filter(|(_, record)| is_meant(record))
            .map(|(offset, _)| offset)
            .collect()
    }

    /// `startStateTransition`: sets the new state and saves the rollback data.
    fn change(&mut self, offset: u64, why: ChangeReason, rules: &ShareRules) {
        let write = self.next_write;
        let record = self.record_mut(offset);
        let lock = record.lock.take();
        record.pending = Some(Pending { write, lock, why });
        record.state = match why {
            ChangeReason::Acknowledged(AcknowledgeType::Accept) => RecordState::Acknowledged,
            ChangeReason::Acknowledged(AcknowledgeType::Reject) => RecordState::Archived,
            _ if record.delivery_count >= rules.delivery_limit => RecordState::Archived,
            _ => RecordState::Available,
        };
    }

    /// Builds the state update for these records.
    fn write(&mut self, offsets: &[u64]) -> Option<Write> {
        if offsets.is_empty() {
            return None;
        }
        let id = self.next_write;
        self.next_write += 1;
        let states = offsets.iter().map(|offset| {
            let record = self.record(*offset);
            (*offset, (record.state, record.delivery_count))
        });
        let batch = |((first_offset, last_offset), (state, delivery_count))| StateBatch {
            first_offset,
            last_offset,
            state,
            delivery_count,
        };
        let batches = runs(states).into_iter().map(batch).collect();
        let state = ShareState {
            state_epoch: self.state_epoch,
            leader_epoch: self.leader_epoch,
            start_offset: Some(self.start_offset),
            delivery_complete_count: self.records.iter().filter(|record| record.is_settled()).count() as u64,
            batches,
            ..ShareState::default()
        };
        Some(Write { id, state: Rc::new(state) })
    }

    /// Completes a successful or failed write.
    fn settle(&mut self, write: u64, is_written: bool) -> Vec<ShareEvent> {
        let mut changed = Vec::new();
        for (offset, record) in (self.start_offset..).zip(self.records.iter_mut()) {
            let Some(Pending { lock, why, .. }) = record.pending.take_if(|pending| pending.write == write) else {
                continue;
            };
            if is_written {
                let member = lock.map_or_else(|| Name::from(""), |(member, _)| member);
                changed.push((offset, (member, why, record.state)));
            } else {
                record.state = RecordState::Acquired;
                record.lock = lock;
            }
        }
        let mut events = Vec::new();
        let mut archived: Vec<((u64, u64), ArchiveReason)> = Vec::new();
        for ((first, last), (member, why, state)) in runs(changed.into_iter()) {
            let range = self.range(first, last);
            events.push(match why {
                ChangeReason::Acknowledged(acknowledgement) => {
                    ShareEvent::RecordsAcknowledged { range, member, acknowledgement }
                }
                ChangeReason::SessionEnded => ShareEvent::LocksReleased { range, member },
                ChangeReason::LockExpired => ShareEvent::LocksExpired { range, member },
            });
            if state == RecordState::Archived {
                let is_rejected = why == ChangeReason::Acknowledged(AcknowledgeType::Reject);
                let reason = if is_rejected { ArchiveReason::Rejected } else { ArchiveReason::DeliveryLimit };
                archived.push(((first, last), reason));
            }
        }
        for ((first, last), reason) in archived {
            events.push(ShareEvent::RecordsArchived { range: self.range(first, last), reason });
        }
        let before = self.start_offset;
        self.drop_settled();
        events.extend(self.moved_from(before));
        events
    }

    /// Advances the start offset past finished records, stopping at a pending write.
    pub(super) fn drop_settled(&mut self) {
        while self.records.front().is_some_and(|record| record.is_settled() && record.pending.is_none()) {
            self.records.pop_front();
            self.start_offset += 1;
        }
    }

    pub(super) fn moved_from(&self, before: u64) -> Option<ShareEvent> {
        (self.start_offset != before).then(|| ShareEvent::ShareStartOffsetMoved {
            broker: self.broker,
            group: Rc::clone(&self.key.group),
            partition: self.key.partition.clone(),
            before,
            start_offset: self.start_offset,
        })
    }

    pub(super) fn archived(&self, offsets: Vec<u64>, reason: ArchiveReason) -> Vec<ShareEvent> {
        let ranges = runs(offsets.into_iter().map(|offset| (offset, ())));
        let event = |((first, last), ())| ShareEvent::RecordsArchived { range: self.range(first, last), reason };
        ranges.into_iter().map(event).collect()
    }

    pub(super) fn range(&self, first_offset: u64, last_offset: u64) -> RecordRange {
        RecordRange {
            broker: self.broker,
            group: Rc::clone(&self.key.group),
            partition: self.key.partition.clone(),
            first_offset,
            last_offset,
        }
    }
}

/// Groups sorted offsets into contiguous ranges with equal values.
pub(super) fn runs<T: PartialEq>(offsets: impl Iterator<Item = (u64, T)>) -> Vec<((u64, u64), T)> {
    let mut runs: Vec<((u64, u64), T)> = Vec::new();
    for (offset, kind) in offsets {
        match runs.last_mut() {
            Some(((_, last), known)) if *last + 1 == offset && *known == kind => *last = offset,
            _ => runs.push(((offset, offset), kind)),
        }
    }
    runs
}
