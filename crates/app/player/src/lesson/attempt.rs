//! The state of an attempt at a lesson's goal. After each command, the simulation plays for a fixed time (a turn).
//! A goal is a task that the learner solves by acting on the simulation.

use course::Settings;
use engine::timeline::TimedCommand;
use engine::{Duration, Time};
use messages::tr;
use picture::Action;
use views::BoardState;

use super::made::MadeMove;
use crate::player::Player;
use crate::position::Position;

/// A deadline is near if it leaves at most this many actions.
const TURNS_NEAR: u64 = 5;

/// The state of a goal after the actions taken so far.
#[derive(Clone, Debug)]
pub struct Attempt {
    pub settings: Settings,
    /// The simulated time at which the time bar begins.
    pub start: Position,
    /// The simulated time at which the goal started.
    pub opened: Time,
    /// The position at which playback stops after the latest action.
    pub end: Position,
    pub deadline: Option<Time>,
    pub selection: Option<String>,
    pub board: Option<BoardState>,
    /// Whether the lesson's whole solution has been replayed.
    pub is_solved: bool,
    pub moves: Vec<MadeMove>,
    /// In an exercise, whether the actions meet the goal. `None` in other lessons.
    pub verdict: Option<bool>,
    /// How long the run plays after a command.
    pub turn: Duration,
}

/// An action that is ready to be applied.
#[derive(Clone, Debug)]
pub enum Turn {
    Act(Action),
    Type(String),
    Wait,
}

impl Attempt {
    /// Describes the remaining time and the duration of each action. Returns `None` if there is no deadline.
    pub fn clock(&self) -> Option<String> {
        if self.turn.0 == 0 {
            return None;
        }
        let left = self.deadline?.0.saturating_sub(self.end.time.0);
        let [left, turn] = [left, self.turn.0].map(messages::short_duration);
        Some(tr!("Time left: {left}. Each action takes {turn}."))
    }

    pub fn is_deadline_near(&self) -> bool {
        self.deadline.is_some_and(|deadline| deadline.0.saturating_sub(self.end.time.0) <= TURNS_NEAR * self.turn.0)
    }

    /// Whether a run with these settings and commands equals the player's run until the attempt starts. Only then is
    /// the start valid in both, because a position within an instant depends on everything before it.
    pub fn shares_past(&self, player: &Player, settings: &Settings, commands: &[TimedCommand]) -> bool {
        let start = self.start.moment(0);
        let [own_past, other_past] = [player.timeline(0).commands(), commands].map(|commands| {
            let past = commands.iter().take_while(move |timed| timed.moment < start);
            past.map(|timed| (timed.moment.time, &timed.command))
        });
        *settings == self.settings && own_past.eq(other_past)
    }

    /// Returns where playback stops after an action. If the action came before the deadline, playback stops at the
    /// deadline at the latest, so that the action is not judged as late.
    pub fn end_of_turn(&self, from: Time) -> Position {
        let end = from + self.turn;
        Position::after(self.deadline.filter(|deadline| from < *deadline).map_or(end, |deadline| end.min(deadline)))
    }
}
