//! Compiles each variant of a figure (a `Story`) into a scenario, and chooses the display options.

mod clients;
mod cluster;
mod configs;
mod cursor;
mod established;
pub mod generic;
mod layers;
mod look;
pub mod rates;
mod rehearsal;
mod restarts;
mod resting;
mod sending;
mod stage;
pub mod volume;

use course::Diagnostic;
use engine::{Duration, InputError, Scenario};
use units::SECOND;

use crate::limits;
use crate::output::{Compiled, CompiledSide};
use crate::problem::{Place, Reporter};
use crate::story::{Story, When, find};
use crate::variants::Variants;
pub use layers::OF_EVERY_TOPIC;
pub use look::{focus, panels};

pub use cluster::usual_assignment;
pub use configs::check_configs;
pub use cursor::Cursor;
pub use rehearsal::{Cue, Rehearsal, Rehearsed, gap, initial_state, rehearse};
pub use sending::{ENDLESS, numbered_values};
pub use stage::ActionCompiler;

pub async fn compile(sides: &[Story], variants: &Variants, mut report: Reporter) -> Result<Compiled, Vec<Diagnostic>> {
    check(sides, &mut report)?;
    let mut rehearsed = Vec::new();
    for story in sides {
        let side = rehearse(story, None, &mut report).await;
        rehearsed.push(report.take(side));
    }
    assemble(sides, rehearsed, (variants, None), report)
}

/// Runs the checks that must pass before anything is simulated.
pub fn check(sides: &[Story], report: &mut Reporter) -> Result<(), Vec<Diagnostic>> {
    for story in sides {
        check_configs(story, report);
        check_times(story, report);
    }
    report.clone().finish().map(drop)
}

/// Adds the times and the display options to the sides' runs. A side is `None` if its error is in `report`.
/// The options are those of `section`, or else those at the end of the text.
pub fn assemble(
    sides: &[Story],
    rehearsed: Vec<Option<Rehearsed>>,
    (variants, section): (&Variants, Option<usize>),
    mut report: Reporter,
) -> Result<Compiled, Vec<Diagnostic>> {
    let (story, mut runs, mut rest, mut last_action) = (&sides[0], Vec::new(), 0, None);
    for (side, (story, rehearsed)) in sides.iter().zip(rehearsed).enumerate() {
        if let Some(Rehearsed { scenario, rest: end, last_action: last, .. }) = rehearsed {
            warn_of_empty_inputs(story, &scenario, &mut report);
            last_action.get_or_insert(last);
            rest = rest.max(end);
            runs.push(CompiledSide { title: messages::Language::ENGLISH.within(|| variants.title(side)), scenario });
        }
    }
    let options = story.options.of_figure();
    let from = options.from.map(|from| from.value).or(lead_in(story, &runs)).unwrap_or(0);
    let at = options.at.map(|at| at.value);
    let usual_end = rest.max(from + SECOND).max(at.unwrap_or(0));
    let until = options.until.map_or(usual_end, |until| until.value);
    for run in &mut runs {
        run.scenario.duration = Some(Duration(until.max(1_000)));
        report.take(volume::check(&run.scenario, until, story));
    }
    if let (Some(term), [first, second, ..]) = (&variants.versus, &runs[..])
        && first.scenario == second.scenario
    {
        report.warn(term.place.problem(
            "Both values of this \"vs\" comparison produce the same simulation run.",
            "Compare values that change the run, or use | for a switch.",
        ));
    }
    let mut compiled = Compiled {
        from: Duration(from),
        at: Duration(at.unwrap_or(until)),
        until: Duration(until),
        has_actions: sides.iter().any(|side| !side.acts.is_empty()) || options.until.is_some(),
        is_hand_built: !story.infers || story.acts.iter().any(|act| act.is(moves::actions::Verb::Create)),
        last_action: last_action.unwrap_or_default(),
        look: look::directed(sides, section, &mut report),
        undirected: look::of(sides, &mut report),
        runs,
        ..Compiled::default()
    };
    for client in sides.iter().rev().flat_map(|story| story.producers.iter().chain(&story.consumers)) {
        let options = client.options.of_client();
        compiled.labels.extend(options.label.map(|label| (client.name.clone(), label.to_owned())));
        compiled.icons.extend(options.icon.map(|icon| (client.name.clone(), icon.to_owned())));
    }
    for broker in &story.brokers {
        compiled.labels.extend(broker.options.of_broker().label.map(|label| (broker.name.clone(), label.to_owned())));
    }
    Ok(Compiled { warnings: report.finish()?, ..compiled })
}

/// Warns if a pipeline's input is preloaded with empty filler records, because those produce no output.
fn warn_of_empty_inputs(story: &Story, scenario: &Scenario, report: &mut Reporter) {
    for pipeline in story.consumers.iter().filter(|it| it.options.of_consumer().output.is_some()) {
        let inputs = resting::partitions(story, &pipeline.options);
        let mut read = scenario.topics.iter().filter(|topic| inputs.iter().any(|(name, _)| *name == topic.name));
        if let Some(topic) = read.find(|topic| topic.preloads.iter().any(|preload| preload.keys.is_empty())) {
            let (name, input) = (&pipeline.name, &topic.name);
            let message =
                format!("The preloaded records in {input} have no content, so {name} writes no output for them.");
            report.warn(pipeline.place.problem(
                message,
                format!("Add a send action for the input records, or write \"partition {input}-0 keys=a,b,c\"."),
            ));
        }
    }
}

/// Returns the start time of a timeline view: 2 s before the first action, if that action is at 9 s or later.
fn lead_in(story: &Story, runs: &[CompiledSide]) -> Option<u64> {
    let first = runs.iter().filter_map(|run| Some(run.scenario.script.first()?.at.0)).min()?;
    let options = story.options.of_figure();
    let first = [options.at, options.until].into_iter().flatten().map(|time| time.value).fold(first, u64::min);
    (story.view_id() == "timeline" && first >= 9 * SECOND).then(|| first - 2 * SECOND)
}

pub fn check_times(story: &Story, report: &mut Reporter) {
    let options = story.options.of_figure();
    let shown = [options.from, options.at, options.until].into_iter().flatten();
    let acted =
        story.acts.iter().filter_map(|act| if let When::At(time) = act.when { Some((time, act.place)) } else { None });
    for (time, place) in shown.map(|time| (time.value, time.place)).chain(acted) {
        report.take(check_time(story, time, place));
    }
}

fn check_time(story: &Story, time: u64, place: Place) -> Result<(), Diagnostic> {
    let (seconds, figure) = match story.consumers.is_empty() {
        true => (limits::DAYS * 86_400, "A figure"),
        false => (story.scope.limits().seconds_with_consumers, "A figure with consumers"),
    };
    if time <= seconds * SECOND {
        return Ok(());
    }
    Err(place
        .problem(format!("{figure} can last at most {}.", units::period(seconds * SECOND)), "Use an earlier time."))
}

fn refused(place: Place, error: InputError) -> Diagnostic {
    place.problem(error.message, if error.hint.is_empty() { "Change this value, or remove it." } else { &error.hint })
}

/// Maps a scenario error to a position in the figure text, using a path such as `producer[1].configs."linger.ms"`.
fn locate(story: &Story, scenario: &Scenario, mut error: InputError) -> Diagnostic {
    if error.path.ends_with("batch_records") {
        error.message = "In a log this long, segments must start at offsets that are round numbers.".to_owned();
    }
    let mut parts = error.path.split(['[', ']']);
    let (list, index) = (parts.next(), parts.next().and_then(|index| index.parse().ok()).unwrap_or(0));
    let thing = match list {
        Some("topic") if error.path.contains("preload") => {
            story.topics.get(index).map(|it| story.partitions_of(&it.name).first().map_or(it, |(_, own)| own))
        }
        Some("topic") => story.topics.get(index),
        Some("producer") => scenario.producers.get(index).and_then(|it| find(&story.producers, &it.name)),
        Some("consumer") => scenario.consumers.get(index).and_then(|it| find(&story.consumers, &it.name)),
        Some("share_consumer") => scenario.share_consumers.get(index).and_then(|it| find(&story.consumers, &it.name)),
        _ => None,
    };
    let options = thing.map_or(&story.cluster, |thing| &thing.options);
    let path = engine::spelling::spelled_path(&error.path);
    let setting = options.0.iter().rfind(|it| path.trim_end_matches('"').ends_with(&it.name));
    refused(setting.map(|it| it.place).or(thing.map(|it| it.place)).unwrap_or(story.place), error)
}
