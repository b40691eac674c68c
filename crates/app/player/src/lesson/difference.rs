//! Compares the learner's solution of a goal with the solution in the lesson file.

use course::Settings;
use engine::Scenario;
use engine::timeline::TimedCommand;
use moves::variation;

use super::made::{MadeMove, MoveKind, in_force};

/// One way to meet a goal.
#[derive(Clone, Copy)]
pub(super) struct Solution<'a> {
    pub moves: &'a [MadeMove],
    /// The settings in force at its end.
    pub settings: &'a Settings,
    /// All commands of its run.
    pub commands: &'a [TimedCommand],
}

/// What two solutions do differently. The timing of their actions is ignored.
pub(super) struct Difference {
    /// The names of the settings that differ, with the lesson's values. A setting that was changed back to its default
    /// does not count.
    pub settings: Vec<(String, String)>,
    pub has_other_commands: bool,
    /// Whether the learner took every action of the lesson's solution.
    pub includes_written: bool,
    /// Whether the solutions differ at most in the numbers of settings, and in the order or repetition of actions.
    pub is_slight: bool,
}

impl Difference {
    pub fn between(scenario: &Scenario, own: Solution<'_>, written: Solution<'_>) -> Difference {
        let settings = differing_settings(scenario, own.settings, written.settings);

        // Only an outline of a command line is stored, so its effect has to be compared instead.
        let uses_terminal = own.moves.iter().chain(written.moves).any(|made| made.kind == MoveKind::Typed);
        let has_same_ids = !uses_terminal && own.command_ids() == written.command_ids();
        let has_same_commands =
            own.commands.iter().map(|it| &it.command).eq(written.commands.iter().map(|it| &it.command));
        let has_other_commands = !has_same_ids && !has_same_commands;

        // The difference is slight if each move that matters has a counterpart in the other solution.
        let matters = |made: &&MadeMove| match made.switch() {
            Some((name, _)) => settings.iter().any(|(differing, _)| differing == name),
            None => has_other_commands && made.changes_run(),
        };
        let covers = |some: &[MadeMove], others: &[MadeMove]| {
            let others = in_force(others);
            in_force(some).into_iter().filter(matters).all(|made| others.iter().any(|other| other.is_like(made)))
        };
        let is_slight = !(uses_terminal && has_other_commands)
            && covers(own.moves, written.moves)
            && covers(written.moves, own.moves);
        let is_taken = |made: &MadeMove| own.moves.iter().any(|other| other.written == made.written);
        let includes_written = written.moves.iter().filter(matters).all(is_taken);
        Difference { settings, has_other_commands, includes_written, is_slight }
    }

    pub fn is_empty(&self) -> bool {
        self.settings.is_empty() && !self.has_other_commands
    }
}

impl Solution<'_> {
    fn command_ids(&self) -> Vec<&str> {
        self.moves.iter().filter(|made| made.kind == MoveKind::Command).map(|made| made.written.as_str()).collect()
    }
}

fn differing_settings(scenario: &Scenario, own: &Settings, written: &Settings) -> Vec<(String, String)> {
    let value = |settings: &Settings, name: &str| {
        let applied = settings.apply(scenario).ok()?;
        variation::current(&applied, name).or_else(|| settings.get(name))
    };
    let mut differing = Vec::new();
    for name in ordering::set(own.entries().into_iter().chain(written.entries()).map(|(name, _)| name)) {
        let written_value = value(written, &name);
        if own.get(&name) != written.get(&name) && value(own, &name) != written_value {
            differing.push((name, written_value.unwrap_or_default()));
        }
    }
    differing
}
