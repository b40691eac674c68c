//! The time bar's event density and marks, collected the first time a branch is run.

use protocol::event::{Event, EventKind, RefreshReason};
use protocol::group::{GroupEvent, RemovalReason};
use protocol::ids::Moment;
use protocol::limits::MARKS_MAX;
use protocol::time::Time;
use protocol::transaction::{TransactionEvent, TransactionState};
use serde::Serialize;

/// A notable moment on the time bar.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Mark {
    /// The moment of the marked event.
    pub moment: Moment,
    /// The category of the marked event.
    pub kind: MarkKind,
}

/// Kinds of marks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum MarkKind {
    /// A command was given.
    Command,
    /// Topics or partition counts changed.
    Topology,
    /// A client refreshed its metadata because it was old or wrong.
    Metadata,
    /// The sticky partition switched, or a key moved to another partition.
    Switch,
    /// A transaction was prepared, completed or timed out.
    Transaction,
    /// A group changed state, or partitions were assigned, revoked or lost.
    Group,
    /// Something failed, or a producer was fenced.
    Error,
}

/// Bins of the density strip before they are merged.
const BINS: usize = 1_024;

#[derive(Clone, Debug)]
pub(super) struct Bar {
    pub marks: Vec<Mark>,
    bins: Vec<u32>,
    /// Width of a bin in microseconds.
    width: u64,
}

impl Default for Bar {
    fn default() -> Bar {
        Bar { marks: Vec::new(), bins: Vec::new(), width: 10_000 }
    }
}

impl Bar {
    /// Adds the events of one entry.
    // Not inlined into the timeline, which wasm builds optimize for size.
    #[inline(never)]
    pub fn add(&mut self, moment: Moment, events: &[Event]) {
        if events.is_empty() {
            return;
        }
        let end = self.width * self.bins.len() as u64;
        let is_in_last = moment.time.0 < end && end - moment.time.0 <= self.width;
        let bin = if is_in_last { self.bins.len() - 1 } else { self.make_bin(moment.time) };
        self.bins[bin] += events.len() as u32;
        if let Some(kind) = events.iter().find_map(|event| mark(moment, &event.kind))
            && (self.marks.len() < MARKS_MAX || kind == MarkKind::Command)
        {
            self.marks.push(Mark { moment, kind });
        }
    }

    /// The bin for a time, after merging and adding bins as needed.
    #[cold]
    #[inline(never)]
    fn make_bin(&mut self, time: Time) -> usize {
        while time.0 >= self.width * BINS as u64 {
            self.width *= 2;
            self.bins = self.bins.chunks(2).map(|pair| pair.iter().sum()).collect();
        }
        let bin = (time.0 / self.width) as usize;
        self.bins.resize(self.bins.len().max(bin + 1), 0);
        bin
    }

    /// Discards everything after a moment.
    pub fn truncate(&mut self, moment: Moment) {
        self.marks.retain(|mark| mark.moment.sequence <= moment.sequence);
        self.bins.truncate((moment.time.0 / self.width + 1) as usize);
    }

    /// The number of events in each of `bins` equal intervals from 0 to `until`.
    pub fn density(&self, bins: usize, until: Time) -> Vec<u32> {
        let mut density = vec![0; bins];
        if bins == 0 || until == Time::ZERO {
            return density;
        }
        for (index, count) in self.bins.iter().enumerate() {
            let middle = index as u128 * u128::from(self.width) + u128::from(self.width) / 2;
            let bin = middle * bins as u128 / u128::from(until.0);
            if let Some(bin) = density.get_mut(bin as usize) {
                *bin += count;
            }
        }
        density
    }
}

fn mark(moment: Moment, kind: &EventKind) -> Option<MarkKind> {
    let is_start = moment.time == Time::ZERO;
    match kind {
        EventKind::CommandApplied { .. } => Some(MarkKind::Command),
        EventKind::TopicCreated { .. } | EventKind::TopicDeleted { .. } | EventKind::PartitionsCreated { .. }
            if !is_start =>
        {
            Some(MarkKind::Topology)
        }
        EventKind::MetadataRefreshed { reason, .. } if *reason != RefreshReason::FirstUse => Some(MarkKind::Metadata),
        EventKind::StickyPartitionSwitched { .. } | EventKind::RecordPartitioned { moved_from: Some(_), .. } => {
            Some(MarkKind::Switch)
        }
        EventKind::SendFailed { .. } | EventKind::BatchRetried { .. } | EventKind::MessageLost { .. } => {
            Some(MarkKind::Error)
        }
        EventKind::Transaction(event) => mark_of_transaction(event),
        EventKind::Group(event) => mark_of_group(event),
        _ => None,
    }
}

fn mark_of_group(event: &GroupEvent) -> Option<MarkKind> {
    match event {
        GroupEvent::GroupStateChanged { .. } => Some(MarkKind::Group),
        GroupEvent::CallbackStarted { partitions, .. } => (!partitions.is_empty()).then_some(MarkKind::Group),
        GroupEvent::MemberRemoved { reason, .. } => {
            (*reason != RemovalReason::Left && *reason != RemovalReason::Replaced).then_some(MarkKind::Error)
        }
        GroupEvent::PollFailed { .. } | GroupEvent::RecordsReadAgain { .. } => Some(MarkKind::Error),
        _ => None,
    }
}

fn mark_of_transaction(event: &TransactionEvent) -> Option<MarkKind> {
    use TransactionState as S;
    match event {
        TransactionEvent::TransactionStateChanged { state, .. } => {
            let is_end = matches!(state, S::PrepareCommit | S::PrepareAbort | S::CompleteCommit | S::CompleteAbort);
            is_end.then_some(MarkKind::Transaction)
        }
        TransactionEvent::TransactionTimedOut { .. } => Some(MarkKind::Transaction),
        TransactionEvent::ProducerFenced { .. } | TransactionEvent::CallReturned { error: Some(_), .. } => {
            Some(MarkKind::Error)
        }
        _ => None,
    }
}
