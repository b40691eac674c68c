//! A tool in a terminal. Consumers, the console producer and the producer perf test run in steps; the other tools
//! have exited by the time they are started.

use std::rc::Rc;

use engine::{Command, Observer, Time, Timeline};
use secrets::Dropped;

use crate::console_producer::ConsoleProducer;
use crate::perf_test::producer::PerfTest;
use crate::scrub::Scrubbed;
use crate::{Activity, Invocation, Printed, Process, Progress, Tool};

enum Kind {
    Consumer {
        process: Box<Process>,
        /// It may stay until Ctrl+C.
        is_foreground: bool,
        /// It has stopped moving time by itself.
        is_live: bool,
    },
    Producer(Box<ConsoleProducer>),
    PerfTest(Box<PerfTest>),
    Exited,
}

/// A started tool.
pub struct Task {
    kind: Kind,
    /// The command that started its client, and the number of that command.
    origin: Option<(usize, Rc<Command>)>,
    /// Output that no step has returned yet.
    printed: Printed,
}

impl Task {
    /// Starts a tool. In the foreground a consumer is not given up on, and with `reads_prompt` the console producer
    /// waits for [`Task::feed`].
    pub fn start<O: Observer>(
        timeline: &mut Timeline<O>,
        invocation: &Invocation,
        is_foreground: bool,
        reads_prompt: bool,
    ) -> Task {
        let mut printed = Printed::default();
        let kind = if matches!(invocation.tool, Tool::ConsoleProducer | Tool::ProducerPerfTest) {
            start_producer(timeline, invocation, reads_prompt, &mut printed).unwrap_or(Kind::Exited)
        } else {
            let process = Box::new(crate::start(timeline, invocation).without_repeats(is_foreground));
            Kind::Consumer { process, is_foreground, is_live: false }
        };
        let mut task = Task { kind, origin: None, printed };
        if task.client().is_some() {
            let mut commands = timeline.commands().iter().map(|given| &given.command).enumerate();
            let start =
                commands.rfind(|(_, command)| matches!(***command, Command::Consumer(_) | Command::Producer(_)));
            task.origin = start.map(|(number, command)| (number, Rc::clone(command)));
        }
        task
    }

    /// [`Activity::Done`] only after the step that returned its last output.
    pub fn activity(&self) -> Activity {
        match &self.kind {
            Kind::Consumer { process, is_live: true, .. } if process.is_consuming() => Activity::Waiting,
            Kind::Producer(producer) if producer.is_reading() => Activity::Reading,
            Kind::Exited if self.printed == Printed::default() => Activity::Done,
            _ => Activity::Busy,
        }
    }

    /// Whether it runs until somebody stops it.
    pub fn is_live(&self) -> bool {
        match &self.kind {
            Kind::Consumer { is_live, .. } => *is_live,
            Kind::Producer(producer) => producer.is_open(),
            Kind::PerfTest(_) | Kind::Exited => false,
        }
    }

    pub fn client(&self) -> Option<&str> {
        match &self.kind {
            Kind::Consumer { process, .. } => process.client(),
            Kind::Producer(producer) => Some(producer.name()),
            Kind::PerfTest(test) => Some(test.name()),
            Kind::Exited => None,
        }
    }

    pub fn progress(&self) -> Option<Progress> {
        match &self.kind {
            Kind::Producer(producer) => Some(producer.progress()),
            Kind::PerfTest(test) => Some(test.progress()),
            Kind::Consumer { .. } | Kind::Exited => None,
        }
    }

    /// Whether the timeline has lost the start of its client, by an undo, a fork or a change of scenario.
    pub fn is_undone<O: Observer>(&self, timeline: &Timeline<O>) -> bool {
        self.origin.as_ref().is_some_and(|(number, command)| {
            !timeline.commands().get(*number).is_some_and(|given| Rc::ptr_eq(&given.command, command))
        })
    }

    /// Whether the timeline is before the start of its client.
    pub fn is_ahead<O: Observer>(&self, timeline: &Timeline<O>) -> bool {
        let start = self.origin.as_ref().and_then(|(number, _)| timeline.commands().get(*number));
        start.is_some_and(|start| timeline.moment() < start.moment)
    }

    /// Goes on a little, and returns what was printed. When the tool exits, that has its status.
    pub fn step<O: Observer>(&mut self, timeline: &mut Timeline<O>) -> Printed {
        let has_exited = match &mut self.kind {
            Kind::Consumer { process, is_foreground, is_live } => {
                *is_live |= *is_foreground && process.is_open_ended(timeline.now());
                if !*is_live || !process.is_consuming() {
                    process.fast_forward(timeline);
                }
                self.printed = process.poll(timeline);
                process.exit().is_some()
            }
            Kind::Producer(producer) => producer.step(timeline, &mut self.printed),
            Kind::PerfTest(test) => test.step(timeline, &mut self.printed),
            Kind::Exited => true,
        };
        if has_exited {
            self.kind = Kind::Exited;
        }
        std::mem::take(&mut self.printed)
    }

    /// Ctrl+C. The client closes in the following steps.
    pub fn interrupt<O: Observer>(&mut self, timeline: &mut Timeline<O>) {
        match &mut self.kind {
            Kind::Consumer { process, .. } => process.interrupt(timeline),
            Kind::Producer(producer) => producer.interrupt(),
            Kind::PerfTest(test) => test.interrupt(),
            Kind::Exited => {}
        }
    }

    /// Typed lines, or the end of the input.
    pub fn feed(&mut self, lines: Option<&str>) {
        if let Kind::Producer(producer) = &mut self.kind {
            let (mut lines, mut dropped) = (lines.map(str::to_string), Dropped::default());
            lines.iter_mut().for_each(|lines| dropped.scrub_text(lines));
            producer.feed(lines.as_deref());
            if let Some(notice) = dropped.notice() {
                self.printed.err(&format!("{notice}\n"));
            }
        }
    }
}

fn start_producer<O: Observer>(
    timeline: &mut Timeline<O>,
    invocation: &Invocation,
    reads_prompt: bool,
    printed: &mut Printed,
) -> Option<Kind> {
    // The topics of time 0 exist only once the cluster has started.
    if timeline.moment().sequence == 0 {
        timeline.advance_to(Time::ZERO);
    }
    let scrubbed = Scrubbed::new(timeline, invocation);
    let Scrubbed { arguments: words, input, .. } = &scrubbed;
    let kind = match invocation.tool {
        Tool::ConsoleProducer => {
            ConsoleProducer::start(timeline, words, input, reads_prompt, printed).map(Box::new).map(Kind::Producer)
        }
        _ => PerfTest::start(timeline, words, input, printed).map(Box::new).map(Kind::PerfTest),
    };
    if let Some(notice) = scrubbed.notice(timeline, printed.exit) {
        printed.err(&notice);
    }
    kind
}
