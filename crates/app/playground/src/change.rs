//! What a user can do to the playground's run.

use engine::{Command, Scenario};

/// One step that Undo takes back as a whole.
#[derive(Clone, Debug, PartialEq)]
pub enum Change {
    /// Applies these commands at the playhead, in order. If one is rejected, none is applied.
    Commands(Vec<Command>),
    /// Replace the initial state. The commands and the time stay.
    Scenario(Box<Scenario>),
}
