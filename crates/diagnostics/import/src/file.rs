//! Reads a paste or a file into a scenario, for the playground and for `importScenario`.
//!
//! A scenario file goes to `course`, and everything else to this crate's readers.

use std::rc::Rc;

use course::scenario_file::{FILE_BYTES_MAX, with_line};
use engine::{InputError, Simulation};

use crate::formats::is_valid_scenario;
use crate::sections::Arrival;
use crate::{Options, Pasted, Reading, Report, code, paths, reading, scenario_lines, sections, terraform};

/// The source in the report of a scenario file.
pub const SCENARIO_FILE: &str = "A scenario";

/// Refuses a file that is too large to read.
pub fn check_size(bytes: usize) -> Result<(), InputError> {
    let message = || format!("The file has {bytes} bytes, but the limit is {FILE_BYTES_MAX}.");
    if bytes > FILE_BYTES_MAX { Err(InputError::new("file.too_large", message())) } else { Ok(()) }
}

/// Decodes a file.
pub fn decode(bytes: &[u8]) -> Result<String, InputError> {
    check_size(bytes.len())?;
    Ok(course::text_file::decode(bytes)?.into_owned())
}

/// Whether a text is meant as one scenario file. Code, Terraform and Strimzi's JSON have a `name` too.
pub fn is_scenario(text: &str) -> bool {
    let (name, arrival) = Arrival::parse(text.lines().next().and_then(sections::heading).unwrap_or_default());
    let text = without_heading(text);
    let has_code = || paths::is_code(name) || !code::snippets(name, &Vec::from_iter(text.lines())).is_empty();
    let is_foreign =
        |line: &str| sections::heading(line).is_some() || terraform::opens_block(line) || line.contains("strimzi.io/");
    let is_doubtful = || arrival != Arrival::Named || text.lines().any(is_foreign) || has_code();
    course::scenario_file::is_scenario(text) && (!is_doubtful() || is_valid_scenario(text))
}

fn without_heading(text: &str) -> &str {
    text.split_once('\n').filter(|(first, _)| sections::heading(first).is_some()).map_or(text, |(_, rest)| rest)
}

/// Reads a text of any kind. A scenario in the result is one that the engine accepts.
pub fn read(text: &str) -> Pasted {
    read_with(text, &Options::default())
}

/// [`read`] with options.
pub fn read_with(text: &str, options: &Options) -> Pasted {
    if is_scenario(text) { scenario_file(text) } else { reading::read_with(text, options.clone()) }
}

/// [`read`] in slices. Call the function until it returns the result, each time with a test for whether it may go on.
pub fn read_in_slices(text: Rc<String>) -> impl FnMut(&dyn Fn() -> bool) -> Option<Pasted> {
    read_in_slices_with(text, Options::default())
}

/// [`read_in_slices`] with options.
pub fn read_in_slices_with(text: Rc<String>, options: Options) -> impl FnMut(&dyn Fn() -> bool) -> Option<Pasted> {
    let mut reading = (!is_scenario(&text)).then(|| Reading::with(String::clone(&text), options));
    move |has_time| match &mut reading {
        Some(reading) => reading.advance(has_time),
        None => Some(read(&text)),
    }
}

fn scenario_file(text: &str) -> Pasted {
    let (name, text) = (text.lines().next().and_then(sections::heading), without_heading(text));
    let name = name.map(|title| sections::Arrival::parse(title).0);
    let mut report = Report { sources: vec![SCENARIO_FILE], ..Report::default() };
    let file = course::read_scenario(text);
    // Other formats have a `name` too, such as the JSON of Kafka Connect.
    if file.is_err()
        && let Some(pasted) = crate::read_if_recognized(text)
    {
        return pasted;
    }
    let scenario = file.and_then(|(scenario, dropped)| {
        report.notes.extend(dropped.notice());
        report.dropped = dropped;
        Simulation::new(&scenario).map_err(|error| with_line(text, error))?;
        report.origins = scenario_lines::origins(&scenario, text, name);
        Ok(scenario)
    });
    Pasted { scenario, report }
}
