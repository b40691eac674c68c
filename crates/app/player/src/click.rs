//! Reads the commands that [`views::click`] has put into an action.

use engine::{Command, InputError};
use picture::Action;

/// The commands that an action gives. Most kinds of action give none.
///
/// # Errors
/// If it holds anything but a list of commands.
pub fn commands_of(action: &Action) -> Result<Vec<Command>, InputError> {
    let (Action::Run(json) | Action::Insert(json)) = action else { return Ok(Vec::new()) };
    course::read::json(json).map_err(|refused| refused.input_error("command.invalid"))
}
