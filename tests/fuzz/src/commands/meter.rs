//! Counts the work of a run, and panics when there is more than its records explain.

use audit::Audit;
use engine::downtime::DowntimeTracker;
use engine::event::Api;
use engine::share::ShareEvent;
use engine::{Event, EventKind, Moment, Observer, Simulation, Time};

/// Entries and events in one simulated second, besides those that records cause. A client that retries every
/// millisecond causes about 8,000.
const WORK_PER_SECOND_MAX: u64 = 60_000;
/// Entries and events that one record may cause each time that it is sent, written or read.
const WORK_PER_RECORD: u64 = 60;
/// Entries in a row at one instant that move no record.
const IDLE_AT_ONCE_MAX: u64 = 10_000;
/// One of this many events is printed, as the JavaScript API prints all.
const PRINTED_EVERY: u64 = 7;

/// The work so far.
#[derive(Clone, Debug, Default)]
pub(super) struct Meter {
    /// Entries and events of the whole run.
    pub total: u64,
    now: Time,
    /// The API of the last request event, as a clue to what is looping.
    last_api: Option<(Api, Time)>,
    /// The JavaScript API keeps these two as well.
    downtime: DowntimeTracker,
    audit: Audit,
    idle_at_once: u64,
    work_this_second: u64,
    records_this_second: u64,
}

impl Meter {
    /// Whether the present second is so busy that it may yet break the bound.
    pub fn is_suspicious(&self) -> bool {
        self.work_this_second > WORK_PER_SECOND_MAX / 20 + WORK_PER_RECORD * self.records_this_second
    }
}

impl Observer for Meter {
    fn inspect(&mut self, simulation: &Simulation, events: &[Event]) {
        self.audit.inspect(simulation, events);
    }

    fn observe(&mut self, moment: Moment, events: &[Event]) {
        if moment.time.millis() / 1_000 != self.now.millis() / 1_000 {
            (self.work_this_second, self.records_this_second) = (0, 0);
        }
        let records: u64 = events.iter().map(|event| records_moved(&event.kind)).sum();
        let work = 1 + events.len() as u64;
        // A broker that returns changes the ISR of each of its partitions.
        let has_progress = records > 0 || events.iter().any(|event| matches!(event.kind, EventKind::IsrChanged { .. }));
        self.idle_at_once = if moment.time != self.now || has_progress { 0 } else { self.idle_at_once + 1 };
        self.now = moment.time;
        self.total += work;
        self.work_this_second += work;
        self.records_this_second += records;
        for event in events.iter().filter(|event| event.index.is_multiple_of(PRINTED_EVERY)) {
            assert!(!event.description().is_empty(), "an event has no text");
        }
        for event in events {
            if DowntimeTracker::concerns(&event.kind) {
                self.downtime.take(event);
            }
            if let EventKind::MessageSent { message } = &event.kind {
                self.last_api = Some((message.api, moment.time));
            }
        }
        let api = self.last_api.filter(|(_, time)| moment.time.since(*time).millis() < 5).map(|(api, _)| api);
        // The timers that moving records has left behind all fire after the last message of the instant.
        let idle_max = IDLE_AT_ONCE_MAX + 4 * self.records_this_second;
        assert!(self.idle_at_once <= idle_max, "[{api:?}] repeats at one instant, at {}", self.now);
        let allowed = WORK_PER_SECOND_MAX + WORK_PER_RECORD * self.records_this_second;
        assert!(
            self.work_this_second <= allowed,
            "[{api:?}] is too much work in one simulated second, at {}",
            self.now
        );
    }
}

fn records_moved(kind: &EventKind) -> u64 {
    match kind {
        EventKind::RecordPartitioned { .. }
        | EventKind::BatchReplicated { .. }
        | EventKind::Share(ShareEvent::RecordsAcquired { .. } | ShareEvent::RecordsArchived { .. }) => 1,
        EventKind::BatchAcknowledged { batch, .. } => batch.records.len() as u64,
        EventKind::SendFailed { records, .. } => records.len() as u64,
        EventKind::RecordsRead { records, .. } => records.len().max(1) as u64,
        _ => 0,
    }
}
