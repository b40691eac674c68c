//! A forward-only run that converts between the positions of a link and the moments of this engine.
//!
//! It keeps no trace and no checkpoints, which makes it cheaper than the timeline that is built afterwards.

use engine::{Command, Event, InputError, Moment, Scenario, Simulation, Time};

use super::{Position, Within};

/// A simulation that counts entries the way a timeline does.
pub(super) struct Cursor {
    simulation: Simulation,
    events: Vec<Event>,
    /// Entries and commands processed so far. A timeline also counts the commands that the simulation refuses.
    sequence: u64,
    /// The sequence number before the current instant.
    before_instant: u64,
    commands: u64,
    log_bytes: u64,
}

impl Cursor {
    pub fn new(scenario: &Scenario) -> Result<Cursor, InputError> {
        let simulation = Simulation::new(scenario)?;
        Ok(Cursor { simulation, events: Vec::new(), sequence: 0, before_instant: 0, commands: 0, log_bytes: 0 })
    }

    pub fn moment(&self) -> Moment {
        Moment { time: self.simulation.now(), sequence: self.sequence }
    }

    /// An estimate of what its logs hold. A timeline holds more than that at the same moment.
    pub fn log_bytes(&self) -> u64 {
        self.log_bytes
    }

    /// Entries processed at the current instant.
    pub fn entries(&self) -> u64 {
        self.sequence - self.before_instant
    }

    /// Processes a limited number of the entries before an instant. Returns true if none is left.
    pub fn approach(&mut self, time: Time, entries: usize) -> bool {
        for _ in 0..entries {
            if self.simulation.next_time().is_none_or(|next| next >= time) {
                return true;
            }
            self.step();
        }
        false
    }

    /// Runs to the start of an instant, unless it has begun already.
    pub fn enter(&mut self, time: Time) {
        if time > self.simulation.now() {
            self.approach(time, usize::MAX);
            self.simulation.wait_until(time);
            self.before_instant = self.sequence;
        }
    }

    /// The sequence number that a position in the current instant stands for; `None` if it lies before the instant.
    pub fn sequence_of(&self, within: Within) -> Option<u64> {
        match within {
            Within::Entries(entries) => Some(self.before_instant.saturating_add(entries)),
            Within::End => Some(u64::MAX),
            Within::Sequence(sequence) => (sequence >= self.before_instant).then_some(sequence),
        }
    }

    /// Runs to the point at which a command is due. Returns false, at the end of the instant, if the instant has no
    /// such point.
    pub fn run_to_command(&mut self, position: Position) -> bool {
        if self.sequence == 0 {
            // A timeline takes no command before the cluster has started.
            self.step();
        }
        self.enter(position.time);
        let within = match position.within {
            Within::Sequence(0) => Within::End,
            // The sequence number of a command includes the command itself.
            Within::Sequence(own) => Within::Sequence(own - 1),
            other => other,
        };
        let target = self.sequence_of(within).filter(|target| *target >= self.sequence);
        self.run_within_instant(target.unwrap_or(u64::MAX));
        within == Within::End || target == Some(self.sequence)
    }

    /// Runs up to a sequence number, but not past the current instant.
    pub fn run_within_instant(&mut self, sequence: u64) {
        while self.sequence < sequence && self.simulation.next_time().is_some_and(|next| next <= self.simulation.now())
        {
            self.step();
        }
    }

    /// Applies a command and returns its moment.
    pub fn apply(&mut self, command: &Command) -> Moment {
        // The timeline reports a refused command as its outcome; here only its place matters.
        let _ = self.simulation.act(self.commands, command, &mut self.events);
        self.commands += 1;
        self.sequence += 1;
        self.moment()
    }

    fn step(&mut self) {
        self.events.clear();
        self.sequence += u64::from(self.simulation.step(&mut self.events));
        self.log_bytes += engine::timeline::log_bytes_of(&self.events);
    }
}
