//! Exports a simulation run as a standalone figure, which has an end time and stays within a figure's limits.
//! Figure text is the small language in which an author describes a simulation and its picture.

use engine::scenario::Scripted;
use engine::timeline::TimedCommand;
use engine::{Command, Duration, InputError, Scenario, Simulation, Snapshot, Time, Timeline};
use run_stats::RunStats;
use serde_json::{Value, json};
use units::SECOND;

use super::editing::Lines;
use super::{Line, Script, declarations, normal, phrases, without_inference, without_secrets};
use crate::compile::{check_times, volume};
use crate::problem::Reporter;
use crate::scope::client_starts;
use crate::{limits, parse_with_configs};

/// How long a figure continues after its last action, unless the current playback time is later.
pub const AFTERMATH: u64 = 10 * SECOND;
/// The first-line options that every view accepts.
const OF_ANY_VIEW: [&str; 8] = ["height", "text", "language", "seed", "from", "at", "until", "caption"];
/// How many of the newest records of each log are compared.
const RECORDS_COMPARED: usize = 100;

impl Script {
    /// Returns figure text that shows the run in `view`. By default, it ends at the playback time or after the last
    /// action.
    ///
    /// # Errors
    ///
    /// Returns a sentence that explains why the run must be shared as a link instead.
    pub fn figure(&self, run: &Timeline<RunStats>, view: &str) -> Result<String, String> {
        let mut script = self.clone();
        if self.base.is_none() && !self.is_sketch() && self.view() != Some(view) {
            script.text = in_view(&self.text, view);
            let infers = without_inference(&self.text).is_some();
            if infers || declarations::state_of(&script.text) != declarations::state_of(&self.text) {
                (script, _) = slices::at_once(script.fit(run.scenario(), run.commands()));
            }
        }
        if script.base.is_some() {
            return Err("This run starts from a scenario that figure text cannot express.".to_owned());
        }
        let figure = parse_with_configs(&script.text).map_err(|errors| errors[0].message.clone())?;
        if self.is_sketch() || figure.is_exercise() || without_inference(&script.text).is_some() {
            return Ok(without_secrets(&script.text));
        }
        let mut lines = Lines::new(&script.text);
        let (story, _) = script.story().map_err(|errors| errors[0].message.clone())?;
        let (options, last) = (story.options.of_figure(), script.last_time().map_or(0, |time| time.0));
        let until = options.until.map(|until| until.value).filter(|until| *until > last).unwrap_or_else(|| {
            let shown = [options.from, options.at].into_iter().flatten().map(|time| time.value);
            let until = shown.fold(run.now().0.max(last + AFTERMATH), u64::max).next_multiple_of(SECOND);
            lines.set_option("until", Some(&phrases::seconds(Duration(until))));
            until
        });
        check_limits(&lines.text(), run, until)?;
        Ok(without_secrets(&lines.text()))
    }
}

fn in_view(text: &str, view: &str) -> String {
    let mut lines = Lines::new(text);
    let index = lines.first();
    let first = Line::new(&lines.0[index]);
    let options = OF_ANY_VIEW.map(|name| phrases::option(name, first.option(name)));
    lines.0[index] = format!("{view}{}{}", options.concat(), first.comment());
    without_inference(&lines.text()).unwrap_or_else(|| lines.text())
}

/// Checks that the figure stays within its limits. It uses the existing run, because compiling the text could be slow.
fn check_limits(text: &str, run: &Timeline<RunStats>, until: u64) -> Result<(), String> {
    let sides =
        parse_with_configs(text).and_then(|figure| figure.sides(&[])).map_err(|errors| errors[0].message.clone())?;
    let (mut scenario, mut report) = (run.scenario().clone(), Reporter::default());
    scenario.script.extend(
        run.commands().iter().map(|it| Scripted::new(Duration(it.moment.time.0), None, Command::clone(&it.command))),
    );
    scenario.script = normal::script(&scenario);
    check_times(&sides[0], &mut report);
    report.take(volume::check(&scenario, until, &sides[0]));
    report.finish().map_err(|errors| errors[0].message.clone())?;
    match run.end().sequence < limits::FIGURE.entries {
        true => Ok(()),
        false => Err("This simulation run contains too many events for a figure.".to_owned()),
    }
}

/// Converts a run, up to its current time, into figure text, and verifies that the text reaches the same state.
///
/// # Errors
///
/// Returns `script.unsupported`, with a message that says what figure text cannot express.
pub fn of_run(run: &Timeline<RunStats>) -> Result<String, InputError> {
    let (scenario, now) = (run.scenario().chosen(), run.now());
    let commands = run.applied_commands();
    let mut ended = run.clone();
    ended.continue_with(&[]);
    ended.advance_to(now);
    let wanted = end_state(ended.snapshot(RECORDS_COMPARED));
    let attempt = |scenario: &Scenario, commands: &[TimedCommand]| {
        let text = without_secrets(&slices::at_once(write(scenario, commands, now))?);
        let compiled = parse_with_configs(&text).and_then(|figure| figure.compile(&[]));
        let compiled = compiled.map_err(|errors| format!("this run: {}", errors[0].message))?;
        let mut other =
            Timeline::new(compiled.runs[0].scenario.clone(), RunStats::default()).map_err(|error| error.message)?;
        other.advance_to(now);
        let is_same = end_state(other.snapshot(RECORDS_COMPARED)) == wanted;
        if is_same { Ok(text) } else { Err("the exact order of this run's commands.".to_owned()) }
    };
    // First try plain times, which ignore the order of simultaneous events. They are easier to read, and that order
    // rarely matters.
    let by_time = engine::timeline::by_time(commands);
    let result = attempt(&scenario, &by_time).or_else(|_| attempt(&scenario, commands));
    let similar = |what| approximations(&scenario).iter().find_map(|other| attempt(other, &by_time).ok()).ok_or(what);
    result.or_else(similar).map_err(|what| {
        InputError::new("script.unsupported", format!("Figure text cannot express {what}")).hint("Use link() instead.")
    })
}

async fn write(scenario: &Scenario, commands: &[TimedCommand], now: Time) -> Result<String, String> {
    let first = format!("overview until={}", phrases::seconds(Duration(now.0)));
    let script = Script { text: declarations::fit(&first, scenario)?, base: None };
    let mut scripted = normal::script(scenario);
    scripted.retain(|entry| entry.at.0 <= now.0);
    let writer = script.writer(scenario, limits::FIGURE.entries).ok_or("this scenario.")?;
    let entries = writer.place(scripted, commands).await;
    Ok(script.fit_moves(&entries, limits::FIGURE.entries).await.0.text + "\n")
}

/// Returns simplified scenarios that are easier to express in figure text, and that often behave the same.
fn approximations(scenario: &Scenario) -> [Scenario; 2] {
    let mut declared = scenario.clone();
    // Keep only the disabled Kafka features, because an enabled feature is usually at its default level.
    declared.cluster.features.retain(|_, level| *level == 0);
    if declared.cluster.placement.take().is_some()
        && let Ok(mut start) = Simulation::new(scenario)
    {
        start.step(&mut Vec::new());
        for topic in start.snapshot(0).topics {
            let Some(spec) = declared.topics.iter_mut().find(|spec| *spec.name == *topic.name) else { continue };
            spec.assignment = Some(topic.partitions.into_iter().map(|partition| partition.replicas).collect());
            (spec.partitions, spec.replication_factor) = (None, None);
        }
    }
    // A `do` line can start any client at time 0, although slightly later in the event order than a declaration.
    let mut scripted = normal::scenario(&declared);
    let starts = client_starts(&scripted).map(|start| Scripted::new(Duration::ZERO, None, start));
    scripted.script = starts.chain(declared.script.clone()).collect();
    (scripted.producers, scripted.consumers, scripted.share_consumers) = Default::default();
    [declared, Scenario { name: scenario.name.clone(), choices: scenario.choices.clone(), ..scripted }]
}

/// Returns the state to compare: the cluster's data and the number of records that each consumer has read.
fn end_state(snapshot: Snapshot) -> Value {
    let Snapshot { brokers, topics, consumers, transactions, group_offsets, groups, share_partitions, .. } = snapshot;
    let readers = consumers.into_iter().filter(|consumer| consumer.read_count > 0);
    let mut read = Vec::from_iter(readers.map(|consumer| (consumer.name, consumer.read_count)));
    read.sort();
    let brokers = Vec::from_iter(brokers.into_iter().map(|broker| (broker.id, broker.state)));
    let mut state = json!([brokers, topics, read, transactions, group_offsets, groups, share_partitions]);
    drop_numbering(&mut state);
    state
}

/// Removes the simulator's internal command and sequence numbers, which do not exist in Kafka.
fn drop_numbering(state: &mut Value) {
    match state {
        Value::Array(items) => items.iter_mut().for_each(drop_numbering),
        Value::Object(fields) => {
            let is_moment = fields.len() == 2 && fields.contains_key("time");
            fields.remove(if is_moment { "sequence" } else { "command" });
            fields.values_mut().for_each(drop_numbering);
        }
        _ => {}
    }
}
