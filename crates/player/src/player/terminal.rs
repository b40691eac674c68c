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

impl Player {
    /// Runs a Kafka command line on every side. What the first side's tool printed is kept and returned.
    pub fn run_console(&mut self, line: &str) -> Printed {
        let printed = self.operate(|timeline| console::run(timeline, line)).swap_remove(0);
        let Transcript { entries, count } = &mut self.transcript;
        if entries.len() == ENTRIES_MAX {
            entries.remove(0);
        }
        entries.push(ConsoleEntry { line: console::without_secrets(line).to_string(), printed: printed.clone() });
        *count += 1;
        printed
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
