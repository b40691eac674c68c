//! A shell session: its state, and the interpreter and commands that run text in it.
//!
//! A text is parsed and run one command at a time, because the lines after a command may be its input. Nothing runs
//! concurrently: each command of a pipeline ends before the next one starts. [`Shell::run`] runs a text to its end, and
//! a [`Job`] runs it in steps.

mod arithmetic;
mod commands;
mod completion;
mod coroutine;
mod expand;
mod interpreter;
mod job;
mod masking;
mod snippet;
mod storable;
mod streams;

#[cfg(test)]
mod tests;

use std::rc::Rc;

use engine::limits::RUN_BYTES_MAX;
use engine::{Observer, Time, Timeline};
use kafka_tools::{Invocation, Printed};

use crate::files::Files;
use crate::limits::{DRY_RUN_STEPS_MAX, HISTORY_MAX};
use crate::scope::Scope;
use coroutine::{Coroutine, Reply, Request};
pub use job::Job;
pub use masking::without_secrets;
pub(crate) use snippet::has_command;
pub use storable::is_storable;

/// What lasts from one text to the next: variables, functions, files and the history. A clone is cheap.
#[derive(Clone, Debug, Default)]
pub struct Shell {
    scope: Rc<Scope>,
    files: Files,
    /// The texts that were run, without secrets, oldest first.
    history: Vec<Rc<str>>,
    /// `$?`.
    status: i32,
    /// How often `$RANDOM` and `mktemp` have drawn a number.
    draws: u64,
    /// Interactive shells that were opened (`docker exec -it kafka bash`) and that `exit` has not yet left.
    inner_shells: u32,
}

/// What a terminal should wait for before it runs a text.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Awaited {
    /// The text can run.
    #[default]
    Nothing,
    /// The rest of a command: a quote, a loop or a here-document is still open.
    Syntax,
    /// Lines for a command that reads the keyboard, such as `cat > file`. The console producer does not
    /// count, because a [`Job`] feeds it while it runs.
    Input,
}

impl Shell {
    /// Runs a text against the cluster of a timeline. Tools wait for their responses, so simulated time may pass.
    /// The text fails if the run reaches [`RUN_BYTES_MAX`].
    pub fn run<O: Observer>(&mut self, timeline: &mut Timeline<O>, text: &str) -> Printed {
        self.run_on(&mut Limited { timeline, bytes_max: RUN_BYTES_MAX }, text)
    }

    fn run_on(&mut self, cluster: &mut dyn Cluster, text: &str) -> Printed {
        self.remember(text);
        let mut printed = self.drive(cluster, Coroutine::new(text, false), usize::MAX).link.printed.take();
        if cluster.is_full() {
            printed.err(&format!("The simulation stopped at {} because it reached its memory limit.\n", cluster.now()));
            printed.exit = 1;
        }
        printed
    }

    /// Handles a limited number of a text's requests, each immediately.
    fn drive(&mut self, cluster: &mut dyn Cluster, mut script: Coroutine, requests_max: usize) -> Coroutine {
        let mut reply = Reply::Continue;
        for _ in 0..requests_max {
            let Some(request) = script.resume(self, cluster.now(), std::mem::take(&mut reply)) else { break };
            match request {
                Request::Tool(request) => reply = Reply::Exit(cluster.invoke(&request.invocation)),
                Request::Sleep(until) => cluster.advance_to(until),
                Request::Yield | Request::Output => continue,
            }
            if cluster.is_full() {
                break;
            }
        }
        script
    }

    /// A copy for another terminal. It leaves out what belongs to a text that is running in this one.
    pub fn inherited(&self) -> Shell {
        let mut scope = Scope::clone(&self.scope);
        (scope.arguments, scope.options) = Default::default();
        Shell { scope: Rc::new(scope), status: 0, inner_shells: 0, ..self.clone() }
    }

    /// Adds a text to the history without running it.
    pub fn remember(&mut self, text: &str) {
        let shown: Rc<str> = without_secrets(text).trim().into();
        if !shown.is_empty() && self.history.last() != Some(&shown) {
            if self.history.len() == HISTORY_MAX {
                self.history.remove(0);
            }
            self.history.push(shown);
        }
    }

    /// Finds out what a text still needs by running it on a copy of the shell, with tools that do nothing.
    pub fn awaits(&self, text: &str) -> Awaited {
        self.clone().drive(&mut NoCluster, Coroutine::new(text, true), DRY_RUN_STEPS_MAX).link.awaited.get()
    }

    /// The text that was run `back` texts ago, from 1.
    pub fn recall(&self, back: usize) -> Option<&str> {
        self.history.get(self.history.len().checked_sub(back)?).map(|text| &**text)
    }

    /// The files that commands and tools can name.
    pub fn files(&self) -> &Files {
        &self.files
    }

    /// The same files, for an editor.
    pub fn files_mut(&mut self) -> &mut Files {
        &mut self.files
    }
}

/// Handles the requests of a text that runs to its end.
trait Cluster {
    fn invoke(&mut self, invocation: &Invocation) -> Printed;
    fn now(&self) -> Time;
    fn advance_to(&mut self, time: Time);
    /// Whether the run may not grow any further.
    fn is_full(&self) -> bool;
}

struct Limited<'a, O: Observer> {
    timeline: &'a mut Timeline<O>,
    bytes_max: u64,
}

impl<O: Observer> Cluster for Limited<'_, O> {
    fn invoke(&mut self, invocation: &Invocation) -> Printed {
        kafka_tools::invoke(self.timeline, invocation)
    }

    fn now(&self) -> Time {
        self.timeline.now()
    }

    fn advance_to(&mut self, time: Time) {
        self.timeline.advance_within(time, self.bytes_max);
    }

    fn is_full(&self) -> bool {
        self.timeline.is_full(self.bytes_max)
    }
}

/// The cluster of a dry run: every tool succeeds silently, and time does not advance.
struct NoCluster;

impl Cluster for NoCluster {
    fn invoke(&mut self, _: &Invocation) -> Printed {
        Printed::default()
    }

    fn now(&self) -> Time {
        Time::ZERO
    }

    fn advance_to(&mut self, _: Time) {}

    fn is_full(&self) -> bool {
        false
    }
}
