//! A term together with the value that a switch or a side has picked.

use super::{Term, Value};
use crate::names::is_one_of;

/// A term with one of its values.
#[derive(Clone, Copy, Debug)]
pub struct Picked<'a> {
    pub term: &'a Term,
    pub value: &'a Value,
}

impl<'a> Picked<'a> {
    pub fn new(term: &'a Term, choices: &[usize], side: usize) -> Picked<'a> {
        let chosen = term.switch.and_then(|switch| choices.get(switch).copied()).unwrap_or(0);
        Picked { term, value: term.values.get(if term.is_versus { side } else { chosen }).unwrap_or(&term.values[0]) }
    }

    /// Whether it is an alternative that leaves a config unset. An id or a rack may really be called "default".
    pub fn is_default_of(self, config: &str) -> bool {
        let spellings = if config.ends_with(".class") { "default null" } else { "default" };
        let is_word = !self.value.is_quoted && is_one_of(&self.value.text, spellings);
        is_word && self.term.values.len() > 1 && !config.ends_with(".id") && !config.ends_with(".rack")
    }

    /// Whether it is the alternative to a time that leaves an action out.
    pub fn is_never(self) -> bool {
        is_one_of(self.word(), "never") && self.term.values.iter().any(|it| units::parse_duration(&it.text).is_some())
    }

    /// Its text if it can be a keyword, and otherwise nothing.
    pub fn word(self) -> &'a str {
        if self.term.name.is_empty() && !self.value.is_quoted { self.value.text.trim_end_matches(':') } else { "" }
    }
}
