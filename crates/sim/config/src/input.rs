//! Checks and errors that every part of a scenario shares.

use protocol::error::InputError;

use crate::definitions::ConfigRefusal;

/// The maximum length of a client's name, in characters.
pub const NAME_CHARS_MAX: usize = 64;

pub fn check_label(name: &str, path: &str) -> Result<(), InputError> {
    let is_bad = name.trim().is_empty() || name.chars().count() > NAME_CHARS_MAX || name.chars().any(char::is_control);
    if is_bad {
        return Err(InputError::new("scenario.name", "A name must have 1 to 64 printable characters.").at(path));
    }
    Ok(())
}

pub fn bounded(count: usize, most: u32, what: &str) -> Result<(), InputError> {
    if count > most as usize {
        return Err(InputError::new(
            "scenario.too_many",
            format!("{count} is more than {most}, the most that the simulator supports."),
        )
        .at(what));
    }
    Ok(())
}

pub fn name_twice(name: &str) -> InputError {
    InputError::new("scenario.name", format!("The name \"{name}\" is used twice.")).hint("Rename one of the two.")
}

/// The error for a client id that is not in the catalogue.
pub fn unknown_client(id: &str) -> InputError {
    let close = partitioner::clients().iter().map(|client| client.id).find(|known| {
        let known_start = known.split(['-', '.']).next().unwrap_or(known);
        id.to_ascii_lowercase().starts_with(known_start) || known.starts_with(&id.to_ascii_lowercase())
    });
    let hint = match close {
        Some(close) if !id.is_empty() => format!("Did you mean \"{close}\"?"),
        _ => suggest::CLIENT_IDS.to_owned(),
    };
    InputError::new("scenario.unknown_client", format!("There is no client \"{id}\" in the catalogue.")).hint(hint)
}

pub fn refused(refusal: &ConfigRefusal, path: String) -> InputError {
    InputError::new("scenario.config", refusal.to_string()).at(path)
}
