//! Runs the readers over a text, at once or in slices. Every loop over its lines or configs has a pause.

use std::cell::Cell;
use std::collections::BTreeSet;

use engine::{InputError, Scenario};
use slices::{Slices, at_once};

use crate::draft::Draft;
use crate::options::Options;
use crate::poll_loops::Users;
use crate::report::{Report, list, unreadable};
use crate::sections::{USES_CONSUMER, WATCHED};
use crate::{
    alternatives, build, compose, controllers, deployments, describe, fingerprints, fix, formats, groups, lines,
    listings, logged, members, reassignment, sections, spring, triage,
};

/// Bytes of a text that is read.
pub(crate) const TEXT_BYTES_MAX: usize = 4 * 1024 * 1024;
/// Lines of a text that is read.
pub(crate) const LINES_MAX: usize = 100_000;
/// Files of a text that is read.
pub(crate) const FILES_MAX: usize = 1_000;
/// Pauses between two calls of `has_time`, which may cost more than reading a line.
const PAUSES_PER_CHECK: usize = 16;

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
    read_with(text, Options::default())
}

pub(crate) fn read_with(text: &str, options: Options) -> Pasted {
    at_once(read_all(text, options))
}

/// For a text that looked like a scenario file and is not a valid one. Returns a result only if the text is clearly in
/// another format, such as Kafka Connect. Otherwise the error of the scenario reader says more.
pub fn read_if_recognized(text: &str) -> Option<Pasted> {
    const SCENARIO_LINES: [&str; 8] =
        ["[[topic", "[[producer", "[[consumer", "[[script", "[[cluster", "[cluster", "[network]", "cluster = {"];
    if text.lines().any(|line| SCENARIO_LINES.iter().any(|start| line.starts_with(start))) {
        return None;
    }
    let is_named = |source: &&str| [compose::SOURCE, spring::SOURCE].contains(source);
    Some(read(text)).filter(|it| it.report.unsupported.is_some() || it.report.sources.iter().any(is_named))
}

/// A text that is being read. Dropping it cancels that.
pub struct Reading(Option<Slices<'static, Pasted>>);

impl Reading {
    /// Nothing is read before [`Reading::advance`].
    pub fn new(text: String) -> Reading {
        Reading::with(text, Options::default())
    }

    pub(crate) fn with(text: String, options: Options) -> Reading {
        Reading(Some(Slices::new(async move { read_all(&text, options).await })))
    }

    /// Reads a little, and then for as long as `has_time` returns true. The call that finishes returns the result.
    pub fn advance(&mut self, has_time: &dyn Fn() -> bool) -> Option<Pasted> {
        let pauses = Cell::new(0_usize);
        let pasted = self.0.as_mut()?.work(&|| {
            pauses.set(pauses.get() + 1);
            !pauses.get().is_multiple_of(PAUSES_PER_CHECK) || has_time()
        })?;
        self.0 = None;
        Some(pasted)
    }
}

async fn read_all(text: &str, options: Options) -> Pasted {
    let text = course::text_file::with_line_feeds(text);
    if let Err(error) = check_size(&text) {
        return Pasted { scenario: Err(error), report: Report::default() };
    }
    let mut lines = lines::clean(&text).await;
    let all_sections = sections::take(&mut lines);
    let is_watched = |it: &sections::Section| matches!(&it.arrival, sections::Arrival::Skipped(cause) if [WATCHED, USES_CONSUMER].contains(&cause.as_str()));
    let (watched, sections): (Vec<_>, Vec<_>) = all_sections.iter().cloned().partition(is_watched);
    watched.into_iter().for_each(|section| lines[section.lines].fill(String::new()));
    let skipped = sections.iter().filter(|section| matches!(section.arrival, sections::Arrival::Skipped(_))).count();
    if sections.len() - skipped.min(FILES_MAX) > FILES_MAX + 1 {
        let message = format!("The text has more than {FILES_MAX} files, which is the limit.");
        return Pasted { scenario: Err(InputError::new("import.too_large", message)), report: Report::default() };
    }
    let mut draft = Draft { options, sections: sections.clone(), ..Draft::default() };
    let written: Vec<&str> = text.lines().collect();
    draft.deployments = deployments::find(&written, &sections);
    let users = Users::find(&written, &all_sections).await;
    let (mut code, of_code) = triage::take(&written, &mut lines, &sections, &mut draft.report).await;
    code.drop_lookups(&written, &users, &mut draft.report).await;
    alternatives::choose(&mut lines, &sections, &mut draft.report).await;
    describe::read(&mut lines, &mut draft).await;
    listings::read(&mut lines, &mut draft).await;
    reassignment::read(&mut lines, &mut draft);
    let groups = groups::read(&mut lines, &mut draft).await;
    members::add(groups, &mut draft).await;
    let observed: BTreeSet<String> = draft.configs.keys().cloned().collect();
    logged::read(&mut lines, &mut draft).await;
    let refusals = formats::read(&lines, &sections, &code, &mut draft).await.map(|others| [of_code, others].concat());
    controllers::apply(&observed, &mut draft);
    draft.version.add_notes(&mut draft.report);
    draft.report.locate(&sections);
    let scenario = match refusals.and_then(|refusals| check_profiles(&draft).map(|()| refusals)) {
        Err(error) => Err(error),
        Ok(refusals) if draft.is_empty() => {
            let is_gap = |error: &InputError| draft.report.origins.gaps.iter().any(|gap| gap.reason == error.message);
            Err(refusals.into_iter().min_by_key(|error| !is_gap(error)).unwrap_or_else(|| nothing_read(&draft)))
        }
        Ok(refusals) => {
            // The list of files says enough about those in a folder.
            let found: Vec<_> =
                sections.iter().filter(|it| it.arrival == sections::Arrival::Found).map(|it| it.about("")).collect();
            for error in refusals.iter().filter(|error| !found.iter().any(|start| error.message.starts_with(start))) {
                draft.report.note(format!("A part of the text was left out. {}", error.message));
            }
            build::scenario(&sections, &mut draft).await
        }
    };
    let mut report = draft.report.finish(&sections);
    fingerprints::record(&written, &all_sections, &mut report.origins).await;
    users.record(&written, &sections, &mut report.origins).await;
    fix::spelling::record(&text, &sections, &mut report.origins);
    Pasted { scenario, report }
}

fn check_profiles(draft: &Draft) -> Result<(), InputError> {
    let known = &draft.report.origins.profiles;
    let Some(name) = draft.options.profiles.iter().find(|name| !known.contains(name)) else { return Ok(()) };
    let error = InputError::new("import.profile", format!("No Spring or Quarkus file has a profile called {name}."));
    Err(if known.is_empty() { error } else { error.hint(format!("The profiles are: {}.", list(known))) })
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

fn nothing_read(Draft { report, why_empty, .. }: &Draft) -> InputError {
    if let Some(cause) = why_empty.as_ref().or(report.origins.gaps.first().map(|gap| &gap.reason)) {
        return unreadable(format!("There is nothing to build. {cause}"));
    }
    let first = report.skipped.first();
    let cause = first.map(|line| format!("Line {}: {}", line.place(), line.reason)).or_else(|| report.dropped.notice());
    let cause =
        cause.unwrap_or_else(|| "The text does not mention any broker, topic, partition or client.".to_string());
    unreadable(format!("Nothing was understood. {cause}"))
}
