//! A scenario's scripted commands, and the choices that select among its variants.
//!
//! The simulation validates each command when it is due.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::Scenario;
use crate::command::Command;
use crate::error::InputError;
use crate::limits::COMMANDS_MAX;
use crate::time::Duration;

/// A command that runs automatically at a set time.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "Scripted"))]
#[serde(remote = "Self", deny_unknown_fields)]
pub struct Scripted {
    /// When the command runs, measured from the start.
    pub at: Duration,
    /// Runs the command after this many of the messages, timers and commands at that time. By default it runs after all
    /// of them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after_entries: Option<u64>,
    /// The command to run.
    pub command: Command,
    /// Includes this entry only for the listed values of the scenario's `choices`, such as `["crash=between"]`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub only: Vec<String>,
}

impl Scripted {
    /// A command for all choices, at the end of its instant or after some of its queue entries.
    pub fn new(at: Duration, after_entries: Option<u64>, command: Command) -> Scripted {
        Scripted { at, after_entries, command, only: Vec::new() }
    }
}

impl Scenario {
    /// The scenario without the entries that its current choices exclude.
    #[must_use]
    pub fn chosen(&self) -> Scenario {
        let mut chosen = self.clone();
        chosen.topics.retain(|topic| is_in_force(&topic.only, &self.choices));
        chosen.producers.retain(|producer| is_in_force(&producer.only, &self.choices));
        chosen.consumers.retain(|consumer| is_in_force(&consumer.only, &self.choices));
        chosen.share_consumers.retain(|consumer| is_in_force(&consumer.only, &self.choices));
        chosen.script.retain(|scripted| is_in_force(&scripted.only, &self.choices));
        chosen
    }

    /// Whether the current choices include an entry with this `only` list.
    pub fn includes(&self, only: &[String]) -> bool {
        is_in_force(only, &self.choices)
    }

    /// Rejects a script that is too long, and references to unknown choices.
    pub fn check_choices(&self) -> Result<(), InputError> {
        if self.script.len() > COMMANDS_MAX {
            let text = format!("A script is limited to {COMMANDS_MAX} commands in total.");
            return Err(InputError::new("scenario.script", text).at("script"));
        }
        let lists = [
            ("topic", self.topics.iter().map(|topic| &topic.only).collect::<Vec<_>>()),
            ("producer", self.producers.iter().map(|producer| &producer.only).collect()),
            ("consumer", self.consumers.iter().map(|consumer| &consumer.only).collect()),
            ("share_consumer", self.share_consumers.iter().map(|consumer| &consumer.only).collect()),
            ("script", self.script.iter().map(|scripted| &scripted.only).collect()),
        ];
        for (kind, lists) in lists {
            for (index, only) in lists.into_iter().enumerate() {
                let known = |entry: &String| split(entry).is_some_and(|(name, _)| self.choices.contains_key(name));
                if let Some(entry) = only.iter().find(|entry| !known(entry)) {
                    let text = format!("\"{entry}\" does not match any of this scenario's choices.");
                    let hint = "Write NAME=VALUE, with NAME listed in choices.";
                    let path = format!("{kind}[{index}].only");
                    return Err(InputError::new("scenario.choice", text).at(path).hint(hint));
                }
            }
        }
        Ok(())
    }
}

/// Whether every choice that `only` mentions has one of the listed values.
fn is_in_force(only: &[String], choices: &BTreeMap<String, String>) -> bool {
    let named = only.iter().filter_map(|entry| split(entry));
    named.clone().all(|(name, _)| {
        let own = choices.get(name).map(String::as_str);
        named.clone().any(|(other, value)| other == name && Some(value) == own)
    })
}

fn split(entry: &str) -> Option<(&str, &str)> {
    entry.split_once('=')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(only: &[&str], expected: bool) {
        let choices = [("crash", "between"), ("transactional", "on")];
        let mut chosen = BTreeMap::new();
        for (name, value) in choices {
            chosen.insert(name.to_string(), value.to_string());
        }
        let only: Vec<String> = only.iter().map(ToString::to_string).collect();
        assert_eq!(is_in_force(&only, &chosen), expected, "{only:?}");
    }

    #[test]
    fn values_of_one_choice_are_alternatives_and_choices_add_up() {
        check(&[], true);
        check(&["crash=between"], true);
        check(&["crash=before", "crash=between"], true);
        check(&["crash=before"], false);
        check(&["crash=between", "transactional=off"], false);
        check(&["crash=between", "transactional=on"], true);
        check(&["unknown=on"], false);
    }
}
