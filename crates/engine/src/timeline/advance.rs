//! Running forward to a time.
//!
//! Only the newest events are kept. A long advance therefore drops events at once while the end is still far away,
//! which is much faster than freeing them after they have left the processor's cache.

use protocol::limits::TRACE_EVENTS_MAX;
use protocol::time::Time;

use super::{Observer, Timeline};

/// An advance that does not fit into the trace keeps this many of its last events. It also takes this many to
/// estimate its length.
const EVENTS_KEPT: u64 = TRACE_EVENTS_MAX as u64 / 16;

impl<O: Observer> Timeline<O> {
    /// Runs to `time`, entries at it included; returns how many were processed.
    pub fn advance_to(&mut self, time: Time) -> u64 {
        let before = self.moment().sequence;
        self.advance_within(time, u64::MAX);
        self.moment().sequence - before
    }

    /// As [`Timeline::advance_to`], but it runs no further than it has before once [`Timeline::memory_bytes`] is above
    /// `bytes_max`. Returns whether it reached `time`.
    // Shared between crates, as `step_before` is.
    #[inline(never)]
    pub fn advance_within(&mut self, time: Time, bytes_max: u64) -> bool {
        let start = (self.now(), self.simulation.event_count());
        let (mut is_full, mut counted) = (false, start.1);
        loop {
            if bytes_max < u64::MAX && self.is_full(bytes_max) {
                is_full = self.is_due(time);
                break;
            }
            if !self.step_before(time) {
                break;
            }
            if self.chunk_start == self.moment().sequence {
                let before = std::mem::replace(&mut counted, self.simulation.event_count());
                self.drops_events = self.is_far(start, counted - before, time);
            }
        }
        if std::mem::take(&mut self.drops_events) {
            // The run became quiet sooner than expected, so the last events are needed after all.
            self.restore(self.moment().sequence);
        }
        if !is_full {
            self.wait_until(time);
        }
        !is_full
    }

    /// Goes to `time` as [`Timeline::seek`] does, within the memory limit of [`Timeline::advance_within`].
    pub fn seek_within(&mut self, time: Time, bytes_max: u64) -> bool {
        self.jump(protocol::ids::Moment { time, sequence: u64::MAX });
        self.revision += 1;
        self.advance_within(time, bytes_max)
    }

    /// Whether it holds more than `bytes_max` and the next entry would take more, because it has not been run before.
    pub fn is_full(&self, bytes_max: u64) -> bool {
        self.moment().sequence >= self.end.sequence && self.memory_bytes() > bytes_max
    }

    fn is_due(&self, limit: Time) -> bool {
        self.simulation.next_time().is_some_and(|next| next <= limit) || self.due_command(limit).is_some()
    }

    /// Whether, at the rate since `start`, the advance overflows the trace and more events will follow than it
    /// keeps. The last chunk is kept however long it is, and may be longer than the one before.
    fn is_far(&self, (started, events_before): (Time, u64), chunk_events: u64, time: Time) -> bool {
        let events = self.simulation.event_count() - events_before;
        let (passed, left) = (self.now().since(started).0, time.since(self.now()).0);
        let ahead = events.saturating_mul(left) / passed.max(1);
        let overflows = events.saturating_add(ahead) > TRACE_EVENTS_MAX as u64;
        events > EVENTS_KEPT && overflows && ahead > (2 * chunk_events).max(EVENTS_KEPT)
    }
}
