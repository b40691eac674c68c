//! Click actions that carry commands for the simulation.

use engine::Command;
use picture::{Action, Commands, ViewChange};

/// The action that gives these commands.
pub fn run(commands: &[Command]) -> Action {
    Action::Run(Commands::new(commands.to_vec()))
}

/// The action that gives these commands and pauses.
pub fn insert(commands: &[Command]) -> Action {
    Action::Insert(Commands::new(commands.to_vec()))
}

/// The commands that an action gives. Most kinds of action give none.
pub fn commands(action: &Action) -> &[Command] {
    match action {
        Action::Run(commands) | Action::Insert(commands) => commands.get().expect("only this module creates them"),
        _ => &[],
    }
}

/// The action that opens a form of the playground's Add menu, by the keyword of its declaration.
pub fn add(keyword: &str) -> Action {
    Action::View(ViewChange::Select(format!("add:{keyword}")))
}

/// The keyword, if [`add`] made this selection.
pub fn added(selection: &str) -> Option<&str> {
    selection.strip_prefix("add:")
}
