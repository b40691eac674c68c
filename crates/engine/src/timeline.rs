//! Time travel: one timeline owns one simulation, its commands, its checkpoints and its branches.
//!
//! Everything here can be thrown away and derived again from the scenario and the commands.
//!
//! An [`Observer`] is kept in every checkpoint, so what it knows at a moment does not depend on how that moment was
//! reached.

mod advance;
mod bar;
mod bookmark;
mod branches;
mod checkpoints;
mod logs;
mod memory;
mod replay;
mod trace;

use std::rc::Rc;

use config::view::{ConfigEntry, ConfigsOf};
use protocol::command::{Command, Outcome};
use protocol::error::InputError;
use protocol::event::Event;
use protocol::ids::{Moment, Name};
use protocol::limits::{COMMANDS_MAX, SILENT_ENTRIES_MAX, TIME_MAX};
use protocol::message::MessageDetails;
use protocol::scenario::Scenario;
use protocol::snapshot::Snapshot;
use protocol::time::Time;
use serde::{Deserialize, Serialize};

use crate::simulation::{NextEntry, Simulation};
use bar::Bar;
use branches::Branches;
use checkpoints::Checkpoints;
use memory::Usage;
use trace::Chunks;

pub use bar::{Mark, MarkKind};
pub use bookmark::Bookmark;
pub use branches::BranchInfo;
pub use memory::{log_bytes_of, memory_bytes_of};
pub use replay::{Replay, Stretch};

/// State derived from events as they happen. It is stored in every checkpoint, so its value at a moment does not depend
/// on how that moment was reached. Use `()` for no observer.
pub trait Observer: Clone {
    /// Called after each entry with its events, which may be empty.
    fn observe(&mut self, moment: Moment, events: &[Event]);

    /// Called after [`Observer::observe`] with the same events, for an observer that also reads the simulation.
    fn inspect(&mut self, _simulation: &Simulation, _events: &[Event]) {}

    /// An estimate of the heap bytes that it does not share with its value at an earlier checkpoint.
    fn bytes_beyond(&self, _earlier: &Self) -> u64 {
        0
    }
}

impl Observer for () {
    fn observe(&mut self, _moment: Moment, _events: &[Event]) {}
}

/// A command and its moment. A sequence of 0 means "after everything at that time".
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct TimedCommand {
    /// When the command is applied.
    pub moment: Moment,
    /// The command to apply.
    pub command: Rc<Command>,
}

/// A run that can be moved through in both directions.
///
/// ```
/// use engine::{Command, Scenario, Time, Timeline};
///
/// let mut timeline = Timeline::new(Scenario::empty(1), ()).unwrap();
/// timeline.advance_to(Time::from_millis(10));
/// let command = Command::CreateTopic {
///     topic: "events".to_string(),
///     partitions: Some(3),
///     replication_factor: None,
///     assignment: None,
///     configs: Default::default(),
/// };
/// timeline.act(command).unwrap();
/// assert_eq!(timeline.snapshot(0).topics.len(), 1);
/// timeline.seek(Time::from_millis(9));
/// assert_eq!(timeline.snapshot(0).topics.len(), 0);
/// ```
#[derive(Clone, Debug)]
pub struct Timeline<O: Observer = ()> {
    scenario: Rc<Scenario>,
    blank: O,
    commands: Vec<TimedCommand>,
    /// Commands applied up to the present moment.
    applied: usize,
    commands_max: usize,
    simulation: Simulation,
    observer: O,
    /// Events since the last checkpoint before the present moment.
    trace: Vec<Event>,
    /// The sequence of that checkpoint.
    chunk_start: u64,
    /// Set only during a long advance: `trace` is emptied after every entry.
    drops_events: bool,
    usage: Usage,
    /// The capacity of `trace` after the last entry. A clone keeps this, so it is at a memory limit if its source is.
    trace_capacity: usize,
    /// `usage.logs` at `end`.
    logs_at_end: u64,
    checkpoints: Checkpoints<O>,
    chunks: Chunks,
    end: Moment,
    bar: Bar,
    branches: Branches,
    revision: u64,
}

impl<O: Observer> Timeline<O> {
    /// A timeline at time 0.
    pub fn new(scenario: Scenario, observer: O) -> Result<Timeline<O>, InputError> {
        Timeline::with_commands(scenario, Vec::new(), observer)
    }

    /// A timeline at time 0 with scheduled commands, such as those of a share link or a lesson.
    pub fn with_commands(
        scenario: Scenario,
        commands: Vec<TimedCommand>,
        observer: O,
    ) -> Result<Timeline<O>, InputError> {
        if commands.len() > COMMANDS_MAX {
            return Err(too_many_commands());
        }
        if commands.windows(2).any(|pair| pair[0].moment.time > pair[1].moment.time) {
            return Err(
                InputError::new("command.order", "The commands are out of order. Sort them by time.").at("commands")
            );
        }
        let simulation = Simulation::new(&scenario)?;
        Ok(Timeline::starting(Rc::new(scenario), commands, simulation, observer))
    }

    /// A timeline whose first checkpoint is `simulation`.
    fn starting(
        scenario: Rc<Scenario>,
        commands: Vec<TimedCommand>,
        simulation: Simulation,
        observer: O,
    ) -> Timeline<O> {
        let logs = simulation.preload_bytes();
        Timeline {
            scenario,
            chunk_start: simulation.moment().sequence,
            drops_events: false,
            usage: Usage { logs, trace: 0 },
            trace_capacity: 0,
            logs_at_end: logs,
            checkpoints: Checkpoints::new(simulation.clone(), observer.clone(), logs),
            blank: observer.clone(),
            commands,
            applied: 0,
            commands_max: COMMANDS_MAX,
            simulation,
            observer,
            trace: Vec::new(),
            chunks: Chunks::default(),
            end: Moment::default(),
            bar: Bar::default(),
            branches: Branches::default(),
            revision: 0,
        }
    }

    /// Lifts the limit of [`COMMANDS_MAX`] commands, for a run that is never shared or restarted.
    #[must_use]
    pub fn without_command_limit(self) -> Timeline<O> {
        Timeline { commands_max: usize::MAX, ..self }
    }

    /// The scenario that this timeline runs.
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// The current configs with their sources; see [`Simulation::configs`].
    pub fn configs(&self, of: &ConfigsOf) -> Option<Vec<ConfigEntry>> {
        self.simulation.configs(of)
    }

    /// The sorted ids of the groups that have config overrides. The groups need not exist yet.
    pub fn configured_groups(&self) -> Vec<Name> {
        self.simulation.configured_groups()
    }

    /// Client quotas at the present moment; see [`Simulation::quotas`].
    pub fn quotas(&self) -> Vec<protocol::quota::Quotas> {
        self.simulation.quotas()
    }

    /// The current time and the number of entries processed so far.
    pub fn moment(&self) -> Moment {
        self.simulation.moment()
    }

    /// Simulated time.
    pub fn now(&self) -> Time {
        self.simulation.now()
    }

    /// The initial length of a time bar; see [`Simulation::horizon`].
    pub fn horizon(&self) -> Time {
        self.simulation.horizon()
    }

    /// How far this branch has been run.
    pub fn end(&self) -> Moment {
        self.end
    }

    /// The current state, with up to `records_max` of the newest records of each partition.
    pub fn snapshot(&self, records_max: usize) -> Snapshot {
        self.simulation.snapshot(records_max)
    }

    /// The fields of a message. They are only available while it is in flight.
    pub fn message_details(&self, id: u64) -> Option<MessageDetails> {
        self.simulation.message_details(id)
    }

    /// The number of partitions outside internal topics. Cheaper than a snapshot.
    pub fn partition_count(&self) -> u64 {
        self.simulation.partition_count()
    }

    /// The simulation at this moment.
    pub fn simulation(&self) -> &Simulation {
        &self.simulation
    }

    /// The observer at this moment.
    pub fn observer(&self) -> &O {
        &self.observer
    }

    /// The commands of this branch.
    pub fn commands(&self) -> &[TimedCommand] {
        &self.commands
    }

    /// Those of its commands that have been applied at this moment.
    pub fn applied_commands(&self) -> &[TimedCommand] {
        &self.commands[..self.applied]
    }

    /// Those of its commands that come after this moment.
    pub fn later_commands(&self) -> &[TimedCommand] {
        &self.commands[self.applied..]
    }

    /// The outcome of a command, if it has one at this moment.
    pub fn outcome(&self, number: u64) -> Option<Outcome> {
        self.simulation.outcome(number).cloned()
    }

    /// A digest of everything that has happened up to this moment.
    pub fn trace_hash(&self) -> u64 {
        self.simulation.trace_hash()
    }

    /// A counter that changes whenever the observable state may have changed.
    pub fn revision(&self) -> u64 {
        self.revision
    }

    /// The next queue entry or scheduled command.
    pub fn peek(&self) -> Option<NextEntry> {
        match self.due_command(Time::MAX) {
            Some(time) => Some(NextEntry { time: time.max(self.now()), message: None }),
            None => self.simulation.peek(),
        }
    }

    /// Processes one queue entry or scheduled command. Returns false if there is none.
    pub fn step_entry(&mut self) -> bool {
        self.step_before(Time::MAX)
    }

    /// Runs to the next event and returns it. `None` if there is none within the simulated time, or within the next
    /// [`SILENT_ENTRIES_MAX`] entries: a timer that never finds anything to do can go on forever.
    pub fn step(&mut self) -> Option<Event> {
        let (start, end) = (self.moment(), self.end);
        for _ in 0..SILENT_ENTRIES_MAX {
            let before = self.simulation.moment().sequence;
            if !self.step_before(TIME_MAX) {
                if self.simulation.next_time().is_some() {
                    // Only idle timers are left. Looking through them must not use up the simulated time.
                    self.seek_moment(end);
                    self.forget_future();
                    self.seek_moment(start);
                }
                return None;
            }
            let happened = self.trace.iter().rev().take_while(|event| event.moment.sequence > before).last();
            // A step that completed a checkpoint has moved its events into a chunk.
            if let Some(event) = happened.cloned().or_else(|| self.event_before_checkpoint()) {
                return Some(event);
            }
        }
        None
    }

    /// Rewinds to just before the latest event, and returns that event.
    pub fn step_back(&mut self) -> Option<Event> {
        let last = self.recent(1, &|_| true).pop()?;
        self.restore(last.moment.sequence - 1);
        self.revision += 1;
        Some(last)
    }

    /// Goes to the next (or previous) mark; false if there is none up to `limit`.
    pub fn step_to_mark(&mut self, forward: bool, limit: Time) -> bool {
        let here = self.moment();
        if !forward {
            let before =
                self.bar.marks.iter().rev().find(|mark| mark.moment.sequence < here.sequence).map(|mark| mark.moment);
            return before.map(|moment| self.seek_moment(moment)).is_some();
        }
        loop {
            if let Some(mark) = self.bar.marks.iter().find(|mark| mark.moment.sequence > here.sequence) {
                let moment = mark.moment;
                self.seek_moment(moment);
                return true;
            }
            if !self.step_before(limit) {
                return false;
            }
        }
    }

    /// Seeks backward or forward to the state after the last event at `time`.
    pub fn seek(&mut self, time: Time) {
        self.seek_within(time, u64::MAX);
    }

    /// Goes to a moment.
    pub fn seek_moment(&mut self, moment: Moment) {
        self.jump(moment);
        while self.simulation.moment().sequence < moment.sequence && self.step_before(moment.time) {}
        self.wait_until(moment.time);
        self.revision += 1;
    }

    /// Works toward a moment, processing at most `entries` entries; true once it is there. The sequence number
    /// `u64::MAX` means the end of the instant.
    pub fn approach(&mut self, moment: Moment, entries: usize) -> bool {
        self.jump(moment);
        self.revision += 1;
        for _ in 0..entries {
            if self.simulation.moment().sequence >= moment.sequence || !self.step_before(moment.time) {
                self.wait_until(moment.time);
                return true;
            }
        }
        false
    }

    /// Applies a command now, and saves any existing future as a branch. The outcome is `Pending` unless the command
    /// completes without simulated time passing.
    pub fn act(&mut self, command: Command) -> Result<Outcome, InputError> {
        let number = self.submit(command)?;
        let now = self.now();
        while self.simulation.outcome(number).is_none() && self.step_before(now) {}
        Ok(self.outcome(number).unwrap_or_else(|| Outcome::pending(number)))
    }

    /// Like `act`, but processes no further entries, even at this instant. Returns the command's number on this branch.
    pub fn submit(&mut self, command: Command) -> Result<u64, InputError> {
        if self.applied >= self.commands_max {
            return Err(too_many_commands());
        }
        if self.simulation.moment().sequence == 0 {
            // Nothing exists before the cluster has started, so the start comes first.
            self.advance_to(Time::ZERO);
        }
        let number = self.applied as u64;
        let before = self.moment();
        let first = self.trace.len();
        self.simulation.act(number, &command, &mut self.trace)?;
        self.set_future_aside(before);
        self.commands.push(TimedCommand { moment: self.simulation.moment(), command: Rc::new(command) });
        self.applied += 1;
        self.stepped(first);
        Ok(number)
    }

    /// Removes the last command. Returns false if there is none.
    pub fn undo(&mut self) -> bool {
        let Some(last) = self.commands.last().cloned() else { return false };
        let now = self.now();
        // A command that has not been reached yet has no sequence; it only has to be forgotten.
        if self.applied == self.commands.len() {
            self.restore(last.moment.sequence - 1);
        }
        self.forget_future();
        self.commands.pop();
        self.seek(now);
        true
    }

    /// Replays the commands on a changed scenario up to the current time. Commands and branches keep their times.
    pub fn rebase(&mut self, scenario: Scenario) -> Result<(), InputError> {
        let now = self.now();
        *self = self.restarted(scenario)?;
        self.seek(now);
        Ok(())
    }

    /// A timeline at time 0 for a changed scenario. Commands and branches keep their times.
    pub fn restarted(&self, scenario: Scenario) -> Result<Timeline<O>, InputError> {
        self.restarted_with(scenario, &|commands| commands)
    }

    /// Like [`Timeline::restarted`], with the commands of each branch rewritten by `adapt`.
    pub fn restarted_with(
        &self,
        scenario: Scenario,
        adapt: &dyn Fn(Vec<TimedCommand>) -> Vec<TimedCommand>,
    ) -> Result<Timeline<O>, InputError> {
        let fresh = Timeline::with_commands(scenario, adapt(by_time(&self.commands)), self.blank.clone())?;
        Ok(Timeline { branches: self.branches.by_time(adapt), revision: self.revision + 1, ..fresh })
    }

    /// Marks of this branch up to its end.
    pub fn marks(&self) -> &[Mark] {
        &self.bar.marks
    }

    /// The number of events in each of `bins` equal intervals from 0 to `until`.
    pub fn density(&self, bins: usize, until: Time) -> Vec<u32> {
        self.bar.density(bins, until)
    }

    /// Processes the next entry or command if it is due up to `limit`.
    // Never inlined, so that an unoptimized crate links the copy that an optimized one has compiled for its observer.
    #[inline(never)]
    fn step_before(&mut self, limit: Time) -> bool {
        let first = self.trace.len();
        if let Some(time) = self.due_command(limit) {
            self.simulation.wait_until(time);
            self.apply_next_command();
        } else if self.simulation.next_time().is_some_and(|next| next <= limit) {
            self.simulation.step_after(self.end.sequence, &mut self.trace);
        } else {
            return false;
        }
        self.stepped(first);
        true
    }

    /// The time of the next command, if it comes before the next entry and not after `limit`.
    #[inline(always)]
    fn due_command(&self, limit: Time) -> Option<Time> {
        let Moment { time, sequence } = self.commands.get(self.applied)?.moment;
        if self.simulation.moment().sequence == 0 {
            return None;
        }
        let is_exact = sequence == self.simulation.moment().sequence + 1;
        let is_next = is_exact || self.simulation.next_time().is_none_or(|next| next > time);
        (is_next && time <= limit).then_some(time)
    }

    /// Skips the command if a change of the scenario has made it invalid.
    fn apply_next_command(&mut self) {
        let timed = self.commands[self.applied].clone();
        if self.simulation.act(self.applied as u64, &timed.command, &mut self.trace).is_err() {
            self.simulation.skip_command(self.applied as u64, &timed.command, &mut self.trace);
        }
        self.commands[self.applied].moment = self.simulation.moment();
        self.applied += 1;
    }

    /// Book-keeping after the simulation has moved by one entry; `first` is the index of its first event.
    #[inline(always)]
    fn stepped(&mut self, first: usize) {
        let moment = self.simulation.moment();
        let events = &self.trace[first..];
        self.observer.observe(moment, events);
        self.observer.inspect(&self.simulation, events);
        self.revision += u64::from(!events.is_empty());
        let is_new = moment.sequence > self.end.sequence;
        self.usage.add(events);
        if is_new {
            self.bar.add(moment, events);
            self.logs_at_end = self.usage.logs;
        }
        self.end = self.end.max(moment);
        if self.drops_events {
            self.trace.clear();
            self.usage.trace = 0;
        }
        if self.checkpoints.boundary(self.chunk_start, moment.sequence, is_new) {
            self.end_chunk(is_new);
        }
        self.trace_capacity = self.trace.capacity();
    }

    fn wait_until(&mut self, time: Time) {
        if time > self.now() {
            self.simulation.wait_until(time);
            self.end = self.end.max(self.moment());
        }
    }
}

/// The same commands, each after everything else at its time.
pub fn by_time(commands: &[TimedCommand]) -> Vec<TimedCommand> {
    let at_end = |timed: &TimedCommand| TimedCommand {
        moment: Moment { time: timed.moment.time, sequence: 0 },
        command: Rc::clone(&timed.command),
    };
    commands.iter().map(at_end).collect()
}

fn too_many_commands() -> InputError {
    InputError::new("command.too_many", format!("A run is limited to {COMMANDS_MAX} commands in total."))
}
