//! kafka-console-producer.sh: typed lines as records.
//!
//! Follows `ConsoleProducer` of 4.3.1. `console_producer/lines.rs` parses lines, and the engine's producer batches and
//! sends them.

mod arguments;
mod lines;

#[cfg(test)]
mod tests;

use std::collections::VecDeque;

use engine::snapshot::{ClientProcess, ProducerState};
use engine::{Observer, Status, Timeline};

use crate::client::wait_for;
use crate::exception::Exception;
use crate::place::log_stamp;
use crate::process::{JVM_INTERRUPTED, KILLED};
use crate::producer::{DELIVERY_MAX, Line, Producer};
use crate::stop::Stop;
use crate::{Input, Printed, Progress};
use arguments::Arguments;
pub(crate) use arguments::OPTIONS;

/// The producer's name in the views; also its default client id.
const NAME: &str = "console-producer";

/// The running tool.
pub(crate) struct ConsoleProducer {
    arguments: Arguments,
    producer: Producer,
    /// Lines that have not been sent yet, and how many have.
    lines: VecDeque<String>,
    sent_count: u32,
    /// Records whose outcome has not been reported, each with the number of its command.
    pending: Vec<(Line, u64)>,
    /// More lines may be typed.
    is_open: bool,
    is_interrupted: bool,
}

/// Runs the tool to its end.
pub(crate) fn run<O: Observer>(timeline: &mut Timeline<O>, words: &[String], input: &Input) -> Printed {
    let mut printed = Printed::default();
    if let Some(mut tool) = ConsoleProducer::start(timeline, words, input, false, &mut printed) {
        while !tool.step(timeline, &mut printed) {}
    }
    printed
}

/// Whether the tool accepts these arguments and goes on to read its input.
pub(crate) fn takes(words: &[String], input: &Input) -> bool {
    Arguments::read(words, input).is_ok()
}

fn fail(stop: Stop, printed: &mut Printed) {
    if let Some(exception) = stop.print(OPTIONS, printed) {
        printed.stderr.push_str(&exception.trace());
    }
}

impl ConsoleProducer {
    /// Starts the tool; `None` if it has exited already. With `is_open` it waits for more lines than those of `input`.
    pub(crate) fn start<O: Observer>(
        timeline: &mut Timeline<O>,
        words: &[String],
        input: &Input,
        is_open: bool,
        printed: &mut Printed,
    ) -> Option<ConsoleProducer> {
        let started = Arguments::read(words, input).and_then(|arguments| {
            for warning in &arguments.warnings {
                printed.out(&format!("{warning}\n"));
            }
            Ok((Producer::start(timeline, NAME, "java", arguments.producer.clone(), input.lines.len())?, arguments))
        });
        let (producer, arguments) = started.map_err(|stop| fail(stop, printed)).ok()?;
        let (lines, pending) = (input.lines.iter().cloned().collect(), Vec::new());
        Some(ConsoleProducer { arguments, producer, lines, sent_count: 0, pending, is_open, is_interrupted: false })
    }

    pub(crate) fn name(&self) -> &str {
        &self.producer.name
    }

    pub(crate) fn is_open(&self) -> bool {
        self.is_open
    }

    /// Whether it has nothing to do before the next line is typed.
    pub(crate) fn is_reading(&self) -> bool {
        self.is_open && self.lines.is_empty()
    }

    pub(crate) fn progress(&self) -> Progress {
        let sent = u64::from(self.sent_count);
        Progress::of_records(sent, sent + self.lines.len() as u64)
    }

    /// Takes typed lines, or the end of the input. An empty line is a record too.
    pub(crate) fn feed(&mut self, lines: Option<&str>) {
        match lines {
            Some(lines) => self.lines.extend(lines.split('\n').map(str::to_string)),
            None => self.is_open = false,
        }
    }

    pub(crate) fn interrupt(&mut self) {
        self.lines.clear();
        (self.is_open, self.is_interrupted) = (false, true);
    }

    /// Sends one line, or closes the producer after the last. True if the tool has exited.
    pub(crate) fn step<O: Observer>(&mut self, timeline: &mut Timeline<O>, printed: &mut Printed) -> bool {
        let failure = match self.lines.pop_front().map(|text| self.send(timeline, &text)) {
            Some(Ok(())) => return false,
            Some(Err(stop)) => Some(stop),
            None if self.is_open => {
                self.report(timeline, printed);
                return self.has_ended(timeline, printed);
            }
            None => None,
        };
        // The tool always closes its producer, which waits for in-flight records.
        let closed = self.producer.close(timeline, printed).map(|()| self.report(timeline, printed));
        match closed.err().or(failure) {
            Some(stop) => fail(stop, printed),
            None if self.is_interrupted => printed.exit = JVM_INTERRUPTED,
            None => {}
        }
        true
    }

    fn send<O: Observer>(&mut self, timeline: &mut Timeline<O>, text: &str) -> Result<(), Stop> {
        self.sent_count += 1;
        let line = self.arguments.reader.line(self.sent_count, text).map_err(Stop::Failed)?;
        let outcome = self.producer.send(timeline, &self.arguments.topic, None, &line)?;
        if !self.arguments.is_sync {
            self.pending.push((line, outcome.command));
            return Ok(());
        }
        // `send(record).get()`.
        match wait_for(timeline, outcome, DELIVERY_MAX).and_then(|outcome| outcome.error) {
            Some(error) => Err(Stop::Failed(Exception::of_kafka(&error).in_future())),
            None => Ok(()),
        }
    }

    /// Whether the user has crashed or closed the producer in a view.
    fn has_ended<O: Observer>(&self, timeline: &Timeline<O>, printed: &mut Printed) -> bool {
        let producers = timeline.snapshot(0).producers;
        // In the past, the name may still be that of an earlier producer.
        let state =
            producers.iter().find(|it| *it.name == *self.name()).filter(|_| self.producer.has_started(timeline));
        if state.is_some_and(|state| state.process == ClientProcess::Crashed) {
            printed.err("Killed\n");
            printed.exit = KILLED;
            return true;
        }
        state.is_some_and(|state| state.state == ProducerState::Closed)
    }

    /// Logs the records that could not be written, as the tool's callback does.
    fn report<O: Observer>(&mut self, timeline: &Timeline<O>, printed: &mut Printed) {
        let size =
            |field: &Option<String>| field.as_ref().map_or("null".to_string(), |text| format!("{} bytes", text.len()));
        self.pending.retain(|(line, command)| {
            let Some(outcome) = timeline.outcome(*command) else { return true };
            if let Some(error) = &outcome.error {
                printed.stderr.push_str(&format!(
                    "{} ERROR Error when sending message to topic {} with key: {}, value: {} with error: (org.apache.kafka.clients.producer.internals.ErrorLoggingCallback)\n{}",
                    log_stamp(timeline.now()),
                    self.arguments.topic,
                    size(&line.key),
                    size(&line.value),
                    Exception::of_kafka(error).trace()
                ));
            }
            outcome.status == Status::Pending
        });
    }
}
