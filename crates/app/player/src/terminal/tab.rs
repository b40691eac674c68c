//! One tab of the terminal: a shell, a screen, and the command that runs in its foreground.

use std::collections::VecDeque;
use std::rc::Rc;

use engine::{Time, Timeline};
use kafka_tools::Activity;
use run_stats::RunStats;
use shell::{Job, Shell};

use super::output::{LINES_MAX, Output, RUNNING_LINES_MAX, shown};
use super::{ConsoleEntry, Interpreter};

/// Commands that stay on the screen.
const ENTRIES_MAX: usize = 100;

#[derive(Debug, Default)]
pub(super) struct Tab {
    /// What the user sees on its button.
    pub number: u32,
    pub shell: Shell,
    /// The commands that have ended, and how many there have been.
    pub entries: Vec<ConsoleEntry>,
    pub entry_count: u64,
    pub foreground: Option<Foreground>,
    /// What was typed and has not been read yet. `None` is Ctrl+D.
    pub typed: VecDeque<Option<String>>,
}

/// A running text.
#[derive(Debug)]
pub(super) struct Foreground {
    pub entry: ConsoleEntry,
    /// One for each side of a comparison.
    pub runs: Vec<RunningJob>,
    /// The entry lacks some of the output.
    is_stale: bool,
}

#[derive(Debug)]
pub(super) struct RunningJob {
    pub job: Job,
    /// The first side uses the tab's shell, and the others a copy that is thrown away.
    shell: Option<Shell>,
    output: Output,
}

/// A job cannot be copied, so in a copy it has ended.
impl Clone for Tab {
    fn clone(&self) -> Tab {
        let entries = self.entries.clone();
        let entry_count = self.entry_count;
        let mut copy = Tab { number: self.number, shell: self.shell.clone(), entries, entry_count, ..Tab::default() };
        if let Some(foreground) = &self.foreground {
            copy.push(foreground.with_output(LINES_MAX));
            copy.shell = self.shell.inherited();
        }
        copy
    }
}

impl Foreground {
    fn with_output(&self, lines_max: usize) -> ConsoleEntry {
        let outputs: Vec<&Output> = self.runs.iter().map(|run| &run.output).collect();
        ConsoleEntry { output: shown(&outputs, lines_max).into(), ..self.entry.clone() }
    }

    fn collect(&mut self) {
        for run in &mut self.runs {
            self.is_stale |= run.output.add(&run.job.take_output());
        }
    }
}

impl Tab {
    pub(super) fn push(&mut self, entry: ConsoleEntry) {
        if self.entries.len() == ENTRIES_MAX {
            self.entries.remove(0);
        }
        self.entries.push(ConsoleEntry { number: self.entry_count, ..entry });
        self.entry_count += 1;
    }

    /// The entry for a text that starts now. `clear` has none, and empties the screen.
    pub(super) fn begin_entry(&mut self, text: &str, time: Time) -> Option<ConsoleEntry> {
        if text.trim() == "clear" {
            self.entries.clear();
            return None;
        }
        let line = (Interpreter::get().without_secrets)(text).trim().into();
        Some(ConsoleEntry { number: self.entry_count, time, line, output: Rc::default() })
    }

    /// That of its most active side.
    pub(super) fn activity(&self) -> Activity {
        let has = |activity| self.foreground.iter().flat_map(|it| &it.runs).any(|run| run.job.activity() == activity);
        [Activity::Busy, Activity::Reading, Activity::Waiting].into_iter().find(|it| has(*it)).unwrap_or(Activity::Done)
    }

    /// Whether it can go on without the simulation being played.
    pub(super) fn has_work(&self) -> bool {
        match self.activity() {
            Activity::Busy => true,
            Activity::Waiting => false,
            Activity::Reading | Activity::Done => !self.typed.is_empty(),
        }
    }

    /// Reads what was typed if it can, and takes one step. Without work, that lets its clients catch up.
    pub(super) fn step(&mut self, sides: &mut [Timeline<RunStats>]) {
        self.read_typed(sides);
        let is_busy = self.activity() == Activity::Busy;
        let Some(foreground) = &mut self.foreground else { return };
        foreground.runs.truncate(sides.len());
        let mut runs: Vec<_> = foreground.runs.iter_mut().zip(sides).collect();
        if is_busy {
            // The side that is furthest behind goes next.
            runs.retain(|(run, _)| run.job.activity() == Activity::Busy);
            runs = runs.into_iter().min_by_key(|(_, side)| side.now()).into_iter().collect();
        }
        for (run, side) in runs {
            (Interpreter::get().step)(&mut run.job, run.shell.as_mut().unwrap_or(&mut self.shell), side);
        }
        foreground.collect();
        if self.activity() == Activity::Done
            && let Some(foreground) = self.foreground.take()
        {
            self.push(foreground.with_output(LINES_MAX));
        }
    }

    fn read_typed(&mut self, sides: &mut [Timeline<RunStats>]) {
        let activity = self.activity();
        let can_read = matches!(activity, Activity::Reading | Activity::Done);
        match self.typed.pop_front_if(|_| can_read) {
            Some(lines) if activity == Activity::Reading => {
                let echo: String = lines.iter().flat_map(|it| it.split('\n')).flat_map(|it| [">", it, "\n"]).collect();
                self.signal(sides, &echo, &|job, timeline| (Interpreter::get().feed)(job, timeline, lines.as_deref()));
            }
            Some(Some(text)) if !text.trim().is_empty() => self.start(&text, sides),
            _ => {}
        }
    }

    fn start(&mut self, text: &str, sides: &[Timeline<RunStats>]) {
        let Some(entry) = self.begin_entry(text, sides[0].now()) else {
            return (Interpreter::get().remember)(&mut self.shell, text);
        };
        let mut runs = Vec::new();
        for side in 0..sides.len() {
            let mut shell = (side > 0).then(|| self.shell.clone());
            let job = (Interpreter::get().start)(shell.as_mut().unwrap_or(&mut self.shell), text);
            runs.push(RunningJob { job, shell, output: Output::default() });
        }
        self.foreground = Some(Foreground { entry, runs, is_stale: false });
    }

    /// Shows what a key looks like in a terminal, and passes it to the job of each side.
    pub(super) fn signal(
        &mut self,
        sides: &mut [Timeline<RunStats>],
        echo: &str,
        send: &dyn Fn(&mut Job, &mut Timeline<RunStats>),
    ) {
        let Some(foreground) = &mut self.foreground else { return };
        for (run, side) in foreground.runs.iter_mut().zip(sides) {
            run.output.write(false, echo);
            send(&mut run.job, side);
        }
        foreground.is_stale = true;
    }

    /// Brings the running command's entry up to date; false if it was.
    pub(super) fn refresh(&mut self) -> bool {
        let Some(foreground) = self.foreground.as_mut().filter(|foreground| foreground.is_stale) else { return false };
        foreground.entry = foreground.with_output(RUNNING_LINES_MAX);
        foreground.is_stale = false;
        true
    }
}
