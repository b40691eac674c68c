//! How far a group has got in each of its partitions. It is read from the snapshot, so records need no events.

use audit::Harm;
use engine::Time;
use engine::snapshot::{ConsumerSnapshot, LogRecord};
use moves::actions;
use viewkit::Run;

use super::{Ledger, Roster};

/// Microseconds for which a partition shows that one of its records was harmed.
const HARM_SHOWN: u64 = 4_000_000;

#[derive(Clone, Copy, Default)]
pub struct Backlog<'a> {
    /// The first offset that the group has not processed.
    pub next: u64,
    /// The group may read the offsets below this one.
    pub end: u64,
    /// The newest records of the log.
    pub records: &'a [LogRecord],
    pub harm: Option<Harm>,
}

impl Backlog<'_> {
    pub fn unread(&self) -> u64 {
        self.end.saturating_sub(self.next)
    }
}

/// One for each row, or none if the group's topics get no records in this run.
pub fn backlogs<'a>(run: &Run<'a>, roster: &Roster<'_>, ledger: &Ledger, now: Time) -> Vec<Backlog<'a>> {
    let topics = run.last.topics.iter().filter(|topic| ledger.find(&topic.name, 0).is_some());
    if topics.flat_map(|topic| &topic.partitions).all(|log| log.log_end_offset == 0) {
        return Vec::new();
    }
    let state = run.snapshot;
    let members = || state.consumers.iter().filter(|consumer| roster.place(&consumer.name).is_some());
    let is_read_committed = members().any(|consumer| consumer.is_read_committed);
    let mut next = vec![0; ledger.rows.len()];
    let mut reach = |row: Option<usize>, offset: u64| row.into_iter().for_each(|row| next[row] = offset.max(next[row]));
    for offsets in state.group_offsets.iter().filter(|offsets| &*offsets.group == roster.group) {
        offsets.committed.iter().for_each(|(partition, offset)| reach(ledger.place(partition), *offset));
    }
    for shared in state.share_partitions.iter().filter(|shared| &*shared.group == roster.group) {
        reach(ledger.place(&shared.partition), shared.end_offset.unwrap_or(0));
    }
    for consumer in members() {
        consumer.recent.iter().for_each(|read| reach(ledger.find(&read.topic, read.partition), read.offset + 1));
        consumer.positions.iter().for_each(|at| reach(ledger.find(&at.topic, at.partition), at.position));
    }
    for consumer in members().filter(|consumer| !actions::has_ended(consumer) && !ledger.is_shared) {
        hold_back(&mut next, run, ledger, consumer, now);
    }
    let mut found = vec![Backlog::default(); next.len()];
    for (topic, log) in state.topics.iter().flat_map(|topic| topic.partitions.iter().map(move |log| (topic, log))) {
        let Some(row) = ledger.find(&topic.name, log.partition) else { continue };
        let end = if is_read_committed { log.last_stable_offset } else { log.high_watermark };
        found[row] = Backlog { next: next[row].max(log.log_start_offset), end, records: &log.records, harm: None };
    }
    for finding in Harm::ALL.into_iter().flat_map(|harm| run.audit.findings(harm)) {
        let is_shown = now.since(finding.time).0 < HARM_SHOWN && finding.group.is_none_or(|own| &*own == roster.group);
        if let Some(row) = ledger.place(&finding.partition).filter(|_| is_shown) {
            found[row].harm.get_or_insert(finding.harm);
        }
    }
    found
}

/// `poll()` moves the position past a whole batch. The records that the application has not reached are still unread.
fn hold_back(next: &mut [u64], run: &Run<'_>, ledger: &Ledger, consumer: &ConsumerSnapshot, now: Time) {
    let until = consumer.membership.as_ref().and_then(|membership| membership.busy_until);
    let (Some(until), Some(last)) = (until, consumer.recent.last()) else { return };
    let each = run.starts.processing(&consumer.name, last.read).1;
    let waiting = until.since(now).0.saturating_sub(1).checked_div(each.0).unwrap_or(0);
    let first = consumer.recent.len().saturating_sub(waiting as usize);
    // A snapshot lists only the end of a large batch. The rest is taken to be from the first partition that it lists.
    let mut unlisted = waiting.saturating_sub(consumer.recent.len() as u64);
    for read in &consumer.recent[first..] {
        if let Some(row) = ledger.find(&read.topic, read.partition) {
            next[row] = next[row].min(read.offset.saturating_sub(std::mem::take(&mut unlisted)));
        }
    }
}
