//! Which partition is shown, and what a whole run does to it. Beats and pictures agree because both start here.

use std::collections::{BTreeMap, BTreeSet};

use engine::event::TopicPartition;
use engine::group::GroupEvent;
use engine::{Command, Event, EventKind, Snapshot};
use viewkit::{Find, Subject, events};

/// A log of at most this many records is always drawn record by record.
const RECORDS_FEW: u64 = 16;
/// A longer one is too, unless its replicas get further apart than this or more records than this arrive each second.
const SPREAD_MAX: u64 = 12;
const RATE_MAX: u64 = 5;

/// One partition over the past and the look-ahead.
pub struct Survey<'a> {
    pub partition: TopicPartition,
    /// Without those about other partitions, oldest first.
    pub events: Vec<&'a Event>,
    /// Every broker that has a replica at some time.
    pub brokers: BTreeSet<u32>,
    /// Every producer that writes to it.
    pub producers: BTreeSet<&'a str>,
    /// The highest log end offset.
    pub final_end: u64,
    /// Its logs are drawn as bars, and single records take no display time.
    pub is_bulk: bool,
    pub has_truncation: bool,
    pub has_reassignment: bool,
    /// Commands step through single fetches, so that a follower's own high watermark can be seen to trail.
    pub has_single_fetches: bool,
}

impl<'a> Survey<'a> {
    /// `None` if there is no topic.
    pub fn new(
        events: impl Iterator<Item = &'a Event> + Clone,
        last: &'a Snapshot,
        subject: &Subject,
    ) -> Option<Survey<'a>> {
        let partition = analysis::replication::choose(events.clone(), last, subject.focus.as_deref())?;
        let shows_commits = subject.shows_extra("positions");
        let is_relevant = |event: &&Event| match &event.kind {
            EventKind::Group(GroupEvent::OffsetsCommitted { offsets, .. }) => {
                shows_commits && offsets.iter().any(|(other, _)| *other == partition)
            }
            EventKind::PositionReset { partition: other, .. } => *other == partition,
            _ => events::partition(event).is_none_or(|other| *other == partition),
        };
        let events: Vec<&Event> = events.filter(is_relevant).collect();
        let state = last.partition(&partition.topic, partition.partition);
        let mut brokers: BTreeSet<u32> = ordering::set(state.iter().flat_map(|state| state.replicas.iter().copied()));
        let mut producers = BTreeSet::new();
        let mut ends = BTreeMap::new();
        let mut end = 0;
        let mut spread = 0;
        let mut appended = 0;
        let mut has_truncation = false;
        let mut has_reassignment = false;
        let mut has_single_fetches = false;
        for event in &events {
            match &event.kind {
                EventKind::BatchAppended { broker, batch, base_offset } => {
                    end = end.max(base_offset + batch.records.len() as u64);
                    appended += batch.records.len() as u64;
                    ends.insert(*broker, end);
                    producers.extend(batch.records.first().map(|record| &*record.producer));
                }
                EventKind::BatchReplicated { broker, log_end_offset, .. } => {
                    let before = ends.insert(*broker, *log_end_offset).unwrap_or(*log_end_offset);
                    spread = spread.max(end.saturating_sub(before));
                }
                EventKind::BatchRetried { producer, .. } | EventKind::RecordPartitioned { producer, .. } => {
                    producers.insert(&**producer);
                }
                EventKind::LogTruncated { .. } => has_truncation = true,
                EventKind::CommandApplied { command, .. } => {
                    has_single_fetches |= matches!(**command, Command::FetchOnce { .. });
                }
                EventKind::ReassignmentStarted { replicas, .. } => {
                    brokers.extend(replicas);
                    has_reassignment = true;
                }
                _ => {}
            }
        }
        brokers.extend(ends.keys());
        let last_ends = || state.iter().flat_map(|state| &state.logs).map(|log| log.log_end_offset);
        let final_end = last_ends().fold(end, u64::max);
        let spread = spread.max(final_end - last_ends().min().unwrap_or(final_end));
        let span = last.moment.time.0.saturating_sub(events.first().map_or(0, |event| event.moment.time.0));
        let is_fast = appended > RATE_MAX * span.div_ceil(1_000_000);
        // Where the user starts from the basic form, killing a broker must not turn the records into bars.
        let is_spread = spread > SPREAD_MAX && subject.layers.is_none();
        let is_bulk = final_end > RECORDS_FEW && (is_spread || is_fast || has_reassignment);
        Some(Survey {
            partition,
            events,
            brokers,
            producers,
            final_end,
            is_bulk,
            has_truncation,
            has_reassignment,
            has_single_fetches,
        })
    }
}
