//! Checks which actions a lesson step allows. Other actions are hidden, which leaves space for the allowed buttons.

use moves::actions::Verb;

use crate::{Press, Subject};

/// Whether the current lesson step allows this action on at least one item, such as a broker or a client.
pub fn is_listed(subject: &Subject, verb: Verb) -> bool {
    let press = Press::of(verb);
    subject.options.buttons.as_ref().is_none_or(|listed| listed.iter().any(|written| press.begins(written)))
}

/// Whether the current lesson step restricts the user to a list of allowed actions.
pub fn are_limited(subject: &Subject) -> bool {
    subject.options.buttons.is_some()
}

/// Whether the user can run at least one command.
pub fn has_any(subject: &Subject) -> bool {
    subject.may_adjust("commands") && subject.options.buttons.as_ref().is_none_or(|listed| !listed.is_empty())
}
