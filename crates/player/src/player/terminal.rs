//! Command lines that were run on a player, and what they printed.

use console::Printed;

use super::Player;

/// Command lines that are kept.
const ENTRIES_MAX: usize = 100;

/// A command line and what it printed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConsoleEntry {
    /// The line as it was typed, without secrets.
    pub line: String,
    /// What the tool printed.
    pub printed: Printed,
}

#[derive(Clone, Debug, Default)]
pub struct Transcript {
    entries: Vec<ConsoleEntry>,
    count: u64,
}

impl Transcript {
    fn push(&mut self, entry: ConsoleEntry) {
        if self.entries.len() == ENTRIES_MAX {
            self.entries.remove(0);
        }
        self.entries.push(entry);
        self.count += 1;
    }
}

impl Player {
    /// Runs a Kafka command line on every side. What the first side's tool printed is kept and returned.
    pub fn run_console(&mut self, line: &str) -> Printed {
        let printed = self.operate(|timeline| console::run(timeline, line)).swap_remove(0);
        let line = console::without_secrets(line).to_string();
        self.transcript.push(ConsoleEntry { line, printed: printed.clone() });
        printed
    }

    /// Adds the command lines of another player to this one's, without running them.
    pub fn copy_transcript(&mut self, other: &Player) {
        other.transcript().iter().for_each(|entry| self.transcript.push(entry.clone()));
    }

    /// Becomes another player, but keeps its own speed and command lines.
    pub fn switch_to(&mut self, other: Player) {
        let transcript = std::mem::take(&mut self.transcript);
        *self = Player { speed: self.speed, revision: self.revision + other.revision + 1, transcript, ..other };
    }

    /// The newest command lines, oldest first.
    pub fn transcript(&self) -> &[ConsoleEntry] {
        &self.transcript.entries
    }

    /// How many command lines were run, including those that are no longer kept.
    pub fn console_count(&self) -> u64 {
        self.transcript.count
    }
}
