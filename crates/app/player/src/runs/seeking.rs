//! Moves the runs through simulated time: to a time, to a position, or by one event.

use engine::{Event, Time, Timeline};
use run_stats::RunStats;
use run_stats::stepping::{self, Halt};
use slices::{entries_until_pause, pause};

use super::Runs;
use crate::position::Position;
use crate::simulated::Simulated;

impl Runs {
    /// To a simulated time, forward or back: the state after the last event at it. It stops at the memory limit.
    pub fn seek(&mut self, time: Time) {
        let time = self.seek_within_memory(time);
        self.extend_to(time);
        self.settle(time);
    }

    /// To a moment of one side, such as an event of the log; the other sides go to its time.
    pub fn seek_moment(&mut self, side: usize, moment: engine::Moment) {
        for (index, run) in self.timelines.iter_mut().enumerate() {
            if index == side {
                run.seek_moment(moment);
            } else {
                run.seek(moment.time);
            }
        }
        self.extend_to(moment.time);
        self.settle(moment.time);
    }

    /// Goes to a position, or as far toward it as the memory limit allows.
    pub fn go(&mut self, position: Position) {
        let position = self.approach_within_memory(position);
        self.timelines.iter_mut().enumerate().for_each(|(index, run)| position.place(index, run));
        self.extend_to(position.time);
        self.settle(position.time);
    }

    /// The same with pauses. What is in `simulated` is not simulated again.
    pub(crate) async fn go_in_slices(&mut self, position: Position, simulated: Option<&Simulated>) {
        let before = Time(position.time.0.saturating_sub(1));
        let share = self.memory_share();
        for (index, run) in self.timelines.iter_mut().enumerate() {
            if let Some(simulated) = simulated {
                let go = async |run: &mut Timeline<RunStats>| {
                    simulate_until(run, before, share).await;
                    if run.seek_within(before, share) {
                        position.place(index, run);
                    }
                };
                simulated.advance(run, position.time, go).await;
            }
            simulate_until(run, before, share).await;
        }
        self.revisit(position).await;
        self.go(position);
        pause().await;
    }

    /// [`Runs::seek`] with pauses.
    pub(crate) async fn seek_in_slices(&mut self, time: Time) {
        let share = self.memory_share();
        for run in &mut self.timelines {
            simulate_until(run, time, share).await;
        }
        self.revisit(Position::after(time)).await;
        self.seek(time);
        pause().await;
    }

    /// Brings each timeline to a position that it has already simulated. The caller must then go to that position.
    pub(crate) async fn revisit(&mut self, position: Position) {
        // An instant at the end of a run may be unfinished, and the rest of it must respect the memory limit.
        for (index, run) in self.timelines.iter_mut().enumerate().filter(|(_, run)| position.time < run.end().time) {
            position.revisit(index, run).await;
        }
    }

    /// One event forward, on every side on which one happens at that time. Returns the events with their sides,
    /// or none at the end of the runs.
    pub fn step(&mut self) -> Vec<(usize, Event)> {
        let mut events = Vec::new();
        while events.is_empty() {
            let Some(time) = self.next_time() else { break };
            for (index, run) in self.timelines.iter_mut().enumerate() {
                if run.peek().is_some_and(|next| next.time == time) {
                    let before = run.observer().event_count();
                    run.step_entry();
                    let count = run.observer().event_count().saturating_sub(before) as usize;
                    if count > 0 {
                        events.extend(run.recent(count, &|_| true).into_iter().next().map(|event| (index, event)));
                    }
                }
            }
            self.now = time;
        }
        self.settle(self.now);
        events
    }

    /// One event back, on every side on which the last one happened at that time. The events that are undone.
    pub fn step_back(&mut self) -> Vec<(usize, Event)> {
        let last = |run: &mut Timeline<RunStats>| run.recent(1, &|_| true).pop().map(|event| event.moment.time);
        let times: Vec<Option<Time>> = self.timelines.iter_mut().map(last).collect();
        let Some(time) = times.iter().flatten().max().copied() else { return Vec::new() };
        let mut events = Vec::new();
        for (index, run) in self.timelines.iter_mut().enumerate() {
            if times[index] == Some(time) {
                events.extend(run.step_back().map(|event| (index, event)));
            }
        }
        let now = self.timelines.iter().map(|run| run.now()).max().unwrap_or(Time::ZERO);
        self.rewind(now.min(time));
        events
    }
}

/// Simulates what is new up to `time`, within a memory limit. A seek to that time then finds a checkpoint nearby.
async fn simulate_until(run: &mut Timeline<RunStats>, time: Time, bytes_max: u64) {
    if time <= run.end().time {
        return;
    }
    run.approach(Position::after(time).moment(0), 0);
    while stepping::extend(run, time, entries_until_pause(run.moment().sequence), bytes_max) == Halt::OutOfEntries {
        pause().await;
    }
}
