//! Builds a scenario from pasted tool output and config files. `docs/pasting.md` lists what is read.
//!
//! One text may mix several kinds. Each reader takes the lines that it recognizes and adds to a `Draft`; the
//! remaining lines are read as configs. Whatever is guessed, changed or left out is reported.

mod brokers;
mod build;
mod clients;
mod configs;
mod describe;
mod draft;
mod groups;
mod health;
mod layout;
mod lines;
mod listings;
mod members;
mod merge;
mod names;
mod reading;
mod reassignment;
mod report;
mod table;
mod yaml;

#[cfg(test)]
mod tests;

use engine::{InputError, Scenario};

use draft::Draft;
pub use merge::merge;
pub use reading::Reading;
pub use report::{Report, Skipped};

/// Bytes of a text that is read.
const TEXT_BYTES_MAX: usize = 4 * 1024 * 1024;
/// Lines of a text that is read.
const LINES_MAX: usize = 100_000;

/// The result of reading a text.
#[derive(Clone, Debug, PartialEq)]
pub struct Pasted {
    /// A scenario that the engine accepts, or the reason why there is none.
    pub scenario: Result<Scenario, InputError>,
    /// How the text was read.
    pub report: Report,
}

/// Reads tool output, reassignment plans and config files.
///
/// ```
/// let pasted = import::read("bootstrap.servers=localhost:9092\nacks=1\n");
/// assert_eq!(pasted.scenario.map(|scenario| scenario.producers[0].configs["acks"].clone()), Ok("1".into()));
/// ```
pub fn read(text: &str) -> Pasted {
    Reading::new(text.to_string()).advance(&|| true).expect("with unlimited time one call finishes")
}

async fn read_all(text: &str) -> Pasted {
    let text = decode::pasted(text);
    if let Err(error) = check_size(&text) {
        return Pasted { scenario: Err(error), report: Report::default() };
    }
    let mut lines = lines::clean(&text).await;
    let mut draft = Draft::default();
    describe::read(&mut lines, &mut draft).await;
    listings::read(&mut lines, &mut draft).await;
    reassignment::read(&mut lines, &mut draft);
    let groups = groups::read(&mut lines, &mut draft).await;
    members::add(groups, &mut draft).await;
    configs::read(&lines, &mut draft).await;
    let scenario = if draft.is_empty() { Err(nothing_read(&draft.report)) } else { build::scenario(&mut draft).await };
    Pasted { scenario, report: draft.report.finish() }
}

fn check_size(text: &str) -> Result<(), InputError> {
    let message = if text.trim().is_empty() {
        return Err(InputError::new("import.empty", "The text is empty."));
    } else if text.len() > TEXT_BYTES_MAX {
        format!("The text has {} bytes, but the limit is {TEXT_BYTES_MAX}.", text.len())
    } else if text.lines().count() > LINES_MAX {
        format!("The text has more than {LINES_MAX} lines, which is the limit.")
    } else {
        return Ok(());
    };
    Err(InputError::new("import.too_large", message).hint("Use only the topics and groups that you need."))
}

fn nothing_read(report: &Report) -> InputError {
    let first = report.skipped.iter().min_by_key(|line| line.number);
    let cause = first.map(|line| format!("Line {}: {}", line.number, line.reason)).or_else(|| report.dropped.notice());
    let cause = cause.unwrap_or_else(|| "The text names no broker, topic, partition or client.".to_string());
    InputError::new("import.unreadable", format!("Nothing was understood. {cause}")).hint(
        "Use the output of kafka-topics.sh or kafka-consumer-groups.sh with --describe, a broker or client config, \
         a reassignment plan, or a scenario.",
    )
}
