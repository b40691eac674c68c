//! The versions that undo and redo lead to.

use engine::timeline::{TimedCommand, memory_bytes_of};
use player::{Player, Position};

use super::version::Version;

/// Steps that can be undone.
const STEPS_MAX: usize = 50;

#[derive(Default)]
pub struct History {
    past: Vec<Version>,
    /// As of the last change; `None` until something is opened.
    present: Option<Version>,
    future: Vec<Version>,
    /// The line that the last step edited. More typing in it belongs to the same step.
    typed_line: Option<usize>,
}

impl History {
    pub fn has_begun(&self) -> bool {
        self.present.is_some()
    }

    pub fn previous(&self) -> Option<&Version> {
        self.past.last()
    }

    pub fn next(&self) -> Option<&Version> {
        self.future.last()
    }

    pub fn record(&mut self, before: Version, present: Version) {
        if self.present.replace(present).is_some() {
            self.past.push(before);
        }
        self.past.drain(..self.past.len().saturating_sub(STEPS_MAX));
        self.future.clear();
        self.typed_line = None;
    }

    pub fn record_typing(&mut self, line: usize, before: Version, present: Version) {
        if self.typed_line == Some(line) && self.future.is_empty() {
            return self.amend(present);
        }
        self.record(before, present);
        self.typed_line = Some(line);
    }

    /// Makes the next typing a step of its own, so that undo returns to a text that has run.
    pub fn end_typing(&mut self) {
        self.typed_line = None;
    }

    /// Replaces the present version without making a step.
    pub fn amend(&mut self, present: Version) {
        self.present = Some(present);
    }

    pub fn undo(&mut self, left: Version, present: Version) {
        self.past.pop();
        self.future.push(left);
        self.present = Some(present);
    }

    pub fn redo(&mut self, left: Version, present: Version) {
        self.future.pop();
        self.past.push(left);
        self.present = Some(present);
    }

    /// Drops the farthest steps while all versions together hold more than `bytes_max`. The nearest one always stays.
    pub fn trim(&mut self, bytes_max: u64) {
        while self.past.len() + self.future.len() > 1 {
            let runs =
                || self.past.iter().chain(&self.present).chain(&self.future).flat_map(|version| &version.timelines);
            // The plain sum counts shared checkpoints many times, but takes much less time.
            if runs().map(|run| run.memory_bytes()).sum::<u64>() <= bytes_max || memory_bytes_of(runs()) <= bytes_max {
                return;
            }
            let longer = if self.past.len() > self.future.len() { &mut self.past } else { &mut self.future };
            longer.remove(0);
        }
    }

    /// If the player's commands have changed since the last step: the version before that, and how many are the same.
    pub fn unrecorded(&self, player: &Player) -> Option<(Version, usize)> {
        let known = self.present.as_ref()?;
        let (old, new) = (known.timelines[0].commands(), player.timeline(0).commands());
        // Sequence numbers are filled in as a run reaches its commands, so they are not compared.
        let is_same = |(old, new): &(&TimedCommand, &TimedCommand)| {
            old.moment.time == new.moment.time && std::rc::Rc::ptr_eq(&old.command, &new.command)
        };
        let shared = old.iter().zip(new).take_while(is_same).count();
        let first = new.get(shared).or(old.get(shared))?;
        Some((Version { position: Position::after(first.moment.time), ..known.clone() }, shared))
    }
}
