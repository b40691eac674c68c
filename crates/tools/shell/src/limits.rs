//! The limits of the shell. A text that passes one is stopped with a message that names the limit.

use crate::interrupt::Interrupt;

const MIB: usize = 1024 * 1024;

/// Bytes of a text to run, a word, a pipe, what one text prints, all variables together, and all files together.
pub(crate) const TEXT_BYTES_MAX: usize = 4 * MIB;
/// Bytes that one text may read, write and expand in total.
pub(crate) const WORK_BYTES_MAX: usize = 64 * MIB;
/// Commands and loop iterations of one text.
pub(crate) const STEPS_MAX: usize = 50_000;
/// Steps that are tried out to see whether a text is complete.
pub(crate) const DRY_RUN_STEPS_MAX: usize = 2_000;
/// Statements that the awk programs of one text may run.
pub(crate) const AWK_STEPS_MAX: usize = 1_000_000;
/// Kafka tools that one text may start.
pub(crate) const TOOL_RUNS_MAX: usize = 1_000;
/// Simulated seconds that one text may spend in `sleep`, if no user can stop it.
pub(crate) const SLEEP_SECONDS_MAX: usize = 3_600;
/// Levels of substitutions, compound commands, function calls and wrappers.
pub(crate) const NESTING_MAX: usize = 40;
/// Words that a command or a `for` list may expand to.
pub(crate) const WORDS_MAX: usize = 100_000;
/// Tokens of an awk program or an arithmetic expression.
pub(crate) const TOKENS_MAX: usize = 500;
/// Variables, functions and aliases, each.
pub(crate) const NAMES_MAX: usize = 256;
/// Files at one time.
pub(crate) const FILES_MAX: usize = 200;
/// Bytes of a file's path.
pub(crate) const PATH_BYTES_MAX: usize = 1_024;
/// Bytes of a compiled regular expression.
pub(crate) const REGEX_BYTES_MAX: usize = 64 * 1024;
/// Texts that can be recalled.
pub(crate) const HISTORY_MAX: usize = 500;

/// Stops the text if `amount` is over `limit`. `what` is the unit, as in "at most 40 levels of nesting".
pub(crate) fn check(amount: usize, limit: usize, what: &str) -> Result<(), Interrupt> {
    if amount <= limit {
        return Ok(());
    }
    Err(Interrupt::Fatal(format!("stopped: this terminal allows at most {limit} {what}")))
}

/// Stops the text if a string that is being built has become too long.
pub(crate) fn check_text(bytes: usize) -> Result<(), Interrupt> {
    check(bytes, TEXT_BYTES_MAX, "bytes in one word, pipe or output")
}

/// What one text has used so far.
#[derive(Default)]
pub(crate) struct Budget {
    steps: usize,
    awk_steps: usize,
    tool_runs: usize,
    work_bytes: usize,
    sleep_us: u64,
}

impl Budget {
    pub(crate) fn step(&mut self) -> Result<(), Interrupt> {
        self.steps += 1;
        check(self.steps, STEPS_MAX, "commands and loop iterations at a time")
    }

    pub(crate) fn awk_step(&mut self) -> Result<(), Interrupt> {
        self.awk_steps += 1;
        check(self.awk_steps, AWK_STEPS_MAX, "awk statements at a time")
    }

    pub(crate) fn tool_run(&mut self) -> Result<(), Interrupt> {
        self.tool_runs += 1;
        check(self.tool_runs, TOOL_RUNS_MAX, "runs of Kafka's tools at a time")
    }

    pub(crate) fn work(&mut self, bytes: usize) -> Result<(), Interrupt> {
        self.work_bytes = self.work_bytes.saturating_add(bytes);
        check(self.work_bytes, WORK_BYTES_MAX, "bytes of text processing at a time")
    }

    pub(crate) fn sleep(&mut self, duration_us: u64) -> Result<(), Interrupt> {
        self.sleep_us = self.sleep_us.saturating_add(duration_us);
        let seconds = usize::try_from(self.sleep_us / 1_000_000).unwrap_or(usize::MAX);
        check(seconds, SLEEP_SECONDS_MAX, "seconds of sleep at a time")
    }
}
