//! kcat, formerly kafkacat: produces, consumes and lists metadata with librdkafka and its defaults.
//!
//! Follows kcat 1.7.1.

mod arguments;
mod consume;
mod format;
mod metadata;
mod produce;
mod unpack;

#[cfg(test)]
mod tests;

use engine::{Observer, Timeline};

use crate::process::Process;
use crate::stop::Stop;
use crate::{Input, Printed};
use arguments::{Arguments, Mode};

/// Starts the tool. Only its consumer modes keep running.
pub(crate) fn start<O: Observer>(timeline: &mut Timeline<O>, words: &[String], input: &Input) -> Process {
    let mut printed = Printed::default();
    let finished = Arguments::read(words, input).and_then(|arguments| {
        if arguments.is_mode_guessed {
            let mode = if arguments.mode == Mode::Produce { "Producer" } else { "Consumer" };
            arguments.inform(&mut printed, &format!("Auto-selecting {mode} mode (use -P or -C to override)"));
        }
        match arguments.mode {
            Mode::Consume | Mode::Group => return consume::start(timeline, arguments, &mut printed).map(Some),
            Mode::Produce => produce::run(timeline, &arguments, input, &mut printed)?,
            Mode::List => metadata::list(timeline, &arguments, &mut printed)?,
            Mode::Query => metadata::query(timeline, &arguments, &mut printed)?,
        }
        Ok(None)
    });
    match finished {
        Ok(Some(process)) => return process,
        Ok(None) => {}
        Err(stop) => report(stop, &mut printed),
    }
    Process::exited(printed)
}

/// Whether the tool takes these arguments and then reads standard input.
pub(crate) fn takes(words: &[String], input: &Input) -> bool {
    Arguments::read(words, input)
        .is_ok_and(|arguments| arguments.mode == Mode::Produce && arguments.operands.is_empty())
}

fn report(stop: Stop, printed: &mut Printed) {
    printed.exit = 1;
    match stop {
        Stop::Answered(text) => {
            printed.exit = 0;
            printed.out(&text);
        }
        Stop::Usage(reason) => printed.err(&format!("Error: {reason}\n\n{}", arguments::usage())),
        Stop::Terse(text) => printed.err(&format!("% ERROR: {text}\n")),
        Stop::Failed(exception) => printed.err(&format!("% ERROR: {}\n", exception.text())),
        Stop::Refused(error) => {
            printed.err(&format!("% ERROR: {}\n", format!("{} {}", error.message, error.hint).trim()))
        }
    }
}

/// A fatal error in kcat's words.
fn fatal<T>(text: impl Into<String>) -> Result<T, Stop> {
    Err(Stop::Terse(text.into()))
}
