//! Converts errors to JavaScript `Error` objects with `code`, `path` and `hint`.
//!
//! Kafka's own errors are not here: they are values inside outcomes and events.

use course::LinkError;
use course::read::Refused;
use engine::InputError;
pub use ui::js_error::to_js;

/// Converts a link error to an input error.
pub fn from_link(error: &LinkError) -> InputError {
    let path = match error {
        LinkError::Scenario { path, .. } => path.as_str(),
        _ => "",
    };
    InputError::new(error.code(), error.to_string()).at(path)
}

/// The input error for JSON that is not a valid command.
pub fn from_command_json(refused: &Refused) -> InputError {
    // Omit the line number, because the caller never saw the JSON text.
    let text = refused.message.as_str();
    let named = text.split('`').nth(1).unwrap_or_default();
    let known: Vec<&str> = text.split('`').skip(3).step_by(2).collect();
    let codes = [
        ("unknown variant", "command.unknown"),
        ("unknown field", "command.unknown_field"),
        ("missing field", "command.missing_field"),
    ];
    let code = codes.iter().find(|(start, _)| text.starts_with(start)).map_or("command.invalid", |(_, code)| code);
    let path = if code == "command.unknown" { "do" } else { named };
    let path = if code == "command.invalid" { "" } else { path };
    let hint = match code {
        "command.unknown" | "command.unknown_field" => format!("Expected one of {}.", known.join(", ")),
        _ => String::new(),
    };
    let sentence = match code {
        "command.unknown" => format!("There is no command \"{named}\"."),
        "command.unknown_field" => format!("This command has no field \"{named}\"."),
        "command.missing_field" => format!("This command needs the field \"{named}\"."),
        _ => format!("This is not a command: {text}."),
    };
    InputError::new(code, sentence).at(path).hint(hint)
}
