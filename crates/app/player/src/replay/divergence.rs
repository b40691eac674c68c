//! Finds where two runs begin to differ.

use std::collections::VecDeque;

use engine::{Event, Moment, Scenario, Time, Timeline};
use run_stats::RunStats;
use slices::pause_at_entry;

use crate::look_ahead::entries_ahead;

type Run = Timeline<RunStats>;

/// Comparing two runs simulates both again, so the usual limit on simulated events is divided by this number.
const LOOK_AHEAD_DIVISOR: usize = 8;

/// Returns the index of the first run whose scenario or commands changed. Added and removed runs are ignored.
pub fn changed_side(earlier: &[Run], later: &[Run]) -> Option<usize> {
    if earlier.len() != later.len() {
        return None;
    }
    let differs = |(one, other): (&Run, &Run)| {
        let [ours, theirs] = [one, other].map(|run| run.commands().iter().map(|timed| &timed.command));
        one.scenario() != other.scenario() || ours.ne(theirs)
    };
    earlier.iter().zip(later).position(differs)
}

/// Whether the two scenarios create a topic with different partitions or replicas.
pub fn recreates_topic(earlier: &Scenario, later: &Scenario) -> bool {
    earlier.topics.iter().zip(&later.topics).any(|(one, other)| {
        (one.partitions, one.replication_factor, &one.assignment)
            != (other.partitions, other.replication_factor, &other.assignment)
    })
}

/// Returns the time of the first visible event that differs between the runs, or `None` if no difference is found.
pub async fn first_difference(earlier: &Run, later: &Run, is_shown: fn(&Event) -> bool) -> Option<Time> {
    if recreates_topic(earlier.scenario(), later.scenario()) {
        return Some(Time::ZERO);
    }
    let [mut ours, mut theirs] = [earlier, later].map(|run| FirstEvents::new(run.clone(), later.now(), is_shown));
    loop {
        match (ours.next().await, theirs.next().await) {
            (Some(one), Some(other)) if one.moment.time == other.moment.time && one.kind == other.kind => {}
            (one, other) => return one.iter().chain(&other).map(|event| event.moment.time).min(),
        }
    }
}

/// The first visible events of a run, which are simulated when they are asked for.
struct FirstEvents {
    run: Run,
    until: Time,
    is_shown: fn(&Event) -> bool,
    entries_left: usize,
    /// The events of the last entry that have not been returned yet.
    unread: VecDeque<Event>,
}

impl FirstEvents {
    fn new(mut run: Run, until: Time, is_shown: fn(&Event) -> bool) -> FirstEvents {
        let entries_left = entries_ahead(&run) / LOOK_AHEAD_DIVISOR;
        run.seek_moment(Moment::default());
        FirstEvents { run, until, is_shown, entries_left, unread: VecDeque::new() }
    }

    async fn next(&mut self) -> Option<Event> {
        while self.unread.is_empty() {
            self.entries_left = self.entries_left.checked_sub(1)?;
            let first = self.run.observer().event_count();
            if self.run.peek()?.time > self.until || !self.run.step_entry() {
                return None;
            }
            if self.run.observer().event_count() > first {
                self.unread = self.run.recent_from(first, usize::MAX, &self.is_shown).into();
            }
            pause_at_entry(self.run.moment().sequence).await;
        }
        self.unread.pop_front()
    }
}
