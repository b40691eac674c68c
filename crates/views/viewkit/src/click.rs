//! Click actions that carry commands for the simulation.

use engine::Command;
use picture::Action;

/// The action that gives these commands.
pub fn run(commands: &[Command]) -> Action {
    Action::Run(json(commands))
}

/// The action that gives these commands and pauses.
pub fn insert(commands: &[Command]) -> Action {
    Action::Insert(json(commands))
}

/// The action that opens a form of the playground's Add menu, by the keyword of its declaration.
pub fn add(keyword: &str) -> Action {
    Action::Select(format!("add:{keyword}"))
}

/// The keyword, if [`add`] made this selection.
pub fn added(selection: &str) -> Option<&str> {
    selection.strip_prefix("add:")
}

fn json(commands: &[Command]) -> String {
    serde_json::to_string(commands).expect("commands are made of text, numbers and lists")
}
