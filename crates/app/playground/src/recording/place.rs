//! The moments at which a lesson file can put a step or a command.
//!
//! A file names times, not queue entries. So its steps end, and its commands are given, after everything else that
//! happens in an instant.

use engine::spelling::spelled_command;
use engine::timeline::TimedCommand;
use engine::{Moment, Scenario, Time, Timeline};
use player::RunStats;
use player::{Player, Position};
use serde::{Deserialize, Serialize};

/// The end of an instant, or the point in it before the next command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Place {
    pub time: Time,
    /// How many commands of that instant come before it.
    commands: usize,
}

impl Place {
    /// The first place at or after a run's playhead.
    pub fn of(run: &Timeline<RunStats>) -> Place {
        let Moment { time, sequence } = run.moment();
        // A command that the run has not reached yet may have the sequence number 0.
        let is_given =
            |timed: &&TimedCommand| timed.moment.time == time && (1..=sequence).contains(&timed.moment.sequence);
        Place { time, commands: run.commands().iter().filter(is_given).count() }
    }

    /// How many of a run's commands come before it.
    pub fn commands_before(self, commands: &[TimedCommand]) -> usize {
        let earlier = commands.partition_point(|timed| timed.moment.time < self.time);
        (earlier + self.commands).min(commands.partition_point(|timed| timed.moment.time <= self.time))
    }

    /// A checksum of what decides the state here. A share link of the run has the same.
    pub fn history(self, run: &Timeline<RunStats>) -> u32 {
        // A move may change what the script's later lines do.
        let mut scenario = Scenario { duration: None, ..run.scenario().clone() };
        scenario.script.retain(|entry| entry.at.0 <= self.time.0);
        self.checksum(&scenario, run)
    }

    /// Whether this is its [`Place::history`]. Recordings of earlier releases have a checksum of the whole scenario.
    pub fn has_history(self, run: &Timeline<RunStats>, history: u32) -> bool {
        history == self.history(run) || history == self.checksum(run.scenario(), run)
    }

    fn checksum(self, scenario: &Scenario, run: &Timeline<RunStats>) -> u32 {
        let before = &run.commands()[..self.commands_before(run.commands())];
        let commands: Vec<_> =
            before.iter().map(|timed| (timed.moment.time, spelled_command(&timed.command))).collect();
        let history = (course::link::scenario_hash(scenario), commands);
        super::checksum(serde_json::to_vec(&history).unwrap_or_default())
    }

    /// Moves a player here.
    pub fn go(self, player: &mut Player) {
        player.runs.go(Position::after(self.time));
        let commands = player.timeline(0).commands();
        let next = commands.get(self.commands_before(commands)).map(|timed| timed.moment);
        if let Some(next) = next.filter(|next| next.time == self.time) {
            player.runs.go(Position::at(Moment { sequence: next.sequence.saturating_sub(1), ..next }));
        }
    }
}

/// Moves the playhead to the next place, without letting simulated time pass.
pub fn finish_instant(player: &mut Player) {
    Place { time: player.now(), ..Place::of(player.timeline(0)) }.go(player);
}
