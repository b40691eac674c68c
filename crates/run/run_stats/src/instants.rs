//! How many entries a run had processed before an instant, which share links count from.

use std::rc::Rc;

use engine::command::SCRIPT_FROM;
use engine::{Event, EventKind, Moment, Observer, Time};

/// The entry counts before the latest instant, and before each earlier instant at which a command was given.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Instants {
    /// The latest entry.
    last: Moment,
    before_last: u64,
    /// In time order, and shared between checkpoints.
    with_commands: Rc<Vec<(Time, u64)>>,
}

impl Instants {
    /// Entries processed before an instant, if that is known.
    pub fn entries_before(&self, time: Time) -> Option<u64> {
        if time == self.last.time {
            return Some(self.before_last);
        }
        let index = self.with_commands.binary_search_by_key(&time, |(time, _)| *time).ok()?;
        Some(self.with_commands[index].1)
    }
}

impl Observer for Instants {
    fn observe(&mut self, moment: Moment, events: &[Event]) {
        if moment.time > self.last.time {
            self.before_last = self.last.sequence;
        }
        self.last = moment;
        let is_command =
            |event: &Event| matches!(event.kind, EventKind::CommandApplied { number, .. } if number < SCRIPT_FROM);
        if events.iter().any(is_command) && self.with_commands.last().is_none_or(|(time, _)| *time < moment.time) {
            Rc::make_mut(&mut self.with_commands).push((moment.time, self.before_last));
        }
    }
}
