//! What several views read from an event.

use engine::{Command, Event, EventKind};

/// The command that an event applies.
pub fn command(event: &Event) -> Option<&Command> {
    if let EventKind::CommandApplied { command, .. } = &event.kind { Some(command) } else { None }
}
