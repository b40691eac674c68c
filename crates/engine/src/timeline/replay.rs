//! Runs a part of the past again on a copy, for a caller that needs more than the events.

use protocol::event::Event;

use super::{Observer, TimedCommand, Timeline};
use crate::simulation::Simulation;

/// The entries from one checkpoint to the next, or from the last one to the present.
pub struct Stretch<'a, O> {
    /// The simulation before the first entry.
    pub start: &'a Simulation,
    /// The simulation after the last entry.
    pub end: &'a Simulation,
    /// The observer at the start and at the end.
    pub observers: [&'a O; 2],
    /// The commands from the start to the present, with the number of the first.
    commands: (usize, &'a [TimedCommand]),
}

/// A copy of the simulation on its way through a [`Stretch`].
pub struct Replay<'a> {
    simulation: Simulation,
    events: Vec<Event>,
    commands: (usize, &'a [TimedCommand]),
    last_sequence: u64,
}

impl<O: Observer> Timeline<O> {
    /// The past up to the present moment, oldest first.
    pub fn stretches(&self) -> Vec<Stretch<'_, O>> {
        let checkpoints = &self.checkpoints.list[..=self.present_chunk()];
        let ends = checkpoints[1..].iter().map(|next| (&next.simulation, &next.observer));
        let ends = ends.chain([(&self.simulation, &self.observer)]);
        let stretches = checkpoints.iter().zip(ends).map(|(checkpoint, (end, observer))| Stretch {
            start: &checkpoint.simulation,
            end,
            observers: [&checkpoint.observer, observer],
            commands: (checkpoint.applied, &self.commands[checkpoint.applied..self.applied]),
        });
        stretches.collect()
    }
}

impl<'a, O> Stretch<'a, O> {
    /// Starts a replay at the first entry.
    pub fn replay(&self) -> Replay<'a> {
        let mut simulation = self.start.clone();
        simulation.stop_trace_hash();
        Replay { simulation, events: Vec::new(), commands: self.commands, last_sequence: self.end.moment().sequence }
    }
}

impl Replay<'_> {
    /// Processes the next entry or command. Returns the simulation after it and its events, or `None` at the end.
    pub fn step(&mut self) -> Option<(&Simulation, &[Event])> {
        let sequence = self.simulation.moment().sequence + 1;
        if sequence > self.last_sequence {
            return None;
        }
        self.events.clear();

        // A command that has been applied knows its exact place among the entries.
        match self.commands {
            (number, [timed, later @ ..]) if timed.moment.sequence == sequence => {
                self.simulation.wait_until(timed.moment.time);
                if self.simulation.act(number as u64, &timed.command, &mut self.events).is_err() {
                    self.simulation.skip_command(number as u64, &timed.command, &mut self.events);
                }
                self.commands = (number + 1, later);
            }
            _ => self.simulation.step_after(u64::MAX, &mut self.events).then_some(())?,
        }
        Some((&self.simulation, &self.events))
    }
}
