//! A run that only goes forward, with what a line needs to know about its past.

use engine::scenario::{ProducerSpec, Scripted};
use engine::{Command, Duration, Event, InputError, Moment, Scenario, Simulation, Time, Timeline};
use moves::actions::Starts;
use run_stats::RunStats;

use super::rates::FullBatch;
use crate::limits::{self, Limits};
use crate::scope::Names;

/// Above the numbers of a run's own commands, scripted or not.
const FIRST_NUMBER: u64 = 2 * engine::command::SCRIPT_FROM;

#[derive(Clone)]
pub struct Cursor {
    pub simulation: Simulation,
    pub starts: Starts,
    pub names: Names,
    /// It stops at this many queue entries.
    pub entries_max: u64,
    log_bytes_left: u64,
    /// The sequence number before the present instant.
    before_instant: u64,
    commands: u64,
    /// A run counts the commands that it refuses as entries, but [`Simulation::act`] does not.
    refused: u64,
}

impl Cursor {
    pub fn new(scenario: &Scenario, limits: &Limits) -> Result<Cursor, InputError> {
        Ok(Cursor::of(Simulation::new(scenario)?, Starts::new(scenario, &[]), Names::new(scenario, Time::MAX), limits))
    }

    /// A copy of a run at its playhead.
    pub fn at(run: &Timeline<RunStats>) -> Cursor {
        let past = run.applied_commands();
        let mut names = Names::new(run.scenario(), run.now());
        past.iter().for_each(|timed| names.note(&timed.command));
        let before_instant = run.observer().entries_before(run.now()).unwrap_or(run.moment().sequence);
        let starts = Starts::new(run.scenario(), past);
        Cursor { before_instant, ..Cursor::of(run.simulation().clone(), starts, names, &limits::PLAYGROUND) }
    }

    fn of(simulation: Simulation, starts: Starts, names: Names, limits: &Limits) -> Cursor {
        let (entries_max, log_bytes_left) = (limits.entries, limits.log_bytes);
        Cursor { simulation, starts, names, entries_max, log_bytes_left, before_instant: 0, commands: 0, refused: 0 }
    }

    pub fn now(&self) -> Time {
        self.simulation.now()
    }

    pub fn moment(&self) -> Moment {
        self.simulation.moment()
    }

    /// The entries so far, as a timeline counts them.
    pub fn sequence(&self) -> u64 {
        self.moment().sequence + self.refused
    }

    /// The entries so far in this instant.
    pub fn position(&self) -> u64 {
        self.sequence() - self.before_instant
    }

    /// Runs to a position in an instant, or to its end. Returns false if it reaches a limit first.
    pub async fn run(&mut self, time: Time, position: Option<u64>, see: &mut dyn FnMut(&Event)) -> bool {
        let mut events = Vec::new();
        while let Some(next) = self.simulation.next_time().filter(|next| *next <= time) {
            if next > self.now() {
                self.before_instant = self.sequence();
            }
            // Nothing can come before the start of the cluster.
            if next == time && self.sequence() > 0 && position.is_some_and(|position| self.position() >= position) {
                break;
            }
            if self.sequence() >= self.entries_max || self.log_bytes_left == 0 {
                return false;
            }
            self.simulation.step(&mut events);
            self.log_bytes_left = self.log_bytes_left.saturating_sub(engine::timeline::log_bytes_of(&events));
            events.drain(..).for_each(|event| see(&event));
            slices::pause_at_entry(self.sequence()).await;
        }
        if time > self.now() {
            self.before_instant = self.sequence();
            self.simulation.wait_until(time);
        }
        slices::pause().await;
        true
    }

    /// The full batch of a producer's latest stream, even if that has stopped.
    pub fn full_batch(&self, producer: &str) -> Option<FullBatch> {
        let workload = self.starts.last_workload(producer, self.moment());
        FullBatch::of(&ProducerSpec { workload, ..self.starts.producer(producer, self.moment())? })
    }

    /// The entry of a script that gives a command here.
    pub fn scripted(&self, command: Command) -> Scripted {
        let is_within = self.simulation.next_time().is_some_and(|next| next <= self.now());
        Scripted::new(Duration(self.now().0), is_within.then(|| self.position()), command)
    }

    /// Applies a command, and returns the number of its outcome.
    pub fn act(&mut self, command: &Command) -> Result<u64, InputError> {
        let number = FIRST_NUMBER + self.commands;
        self.commands += 1;
        let result = self.simulation.act(number, command, &mut Vec::new());
        self.refused += u64::from(result.is_err());
        self.starts.note(self.moment(), command);
        self.names.note(command);
        result.map(|()| number)
    }
}
