//! A simulation for scripts: one timeline that advances only when called.
//!
//! Each method wraps one engine call. `Simulation` in `logarium.js` checks the argument types.

use audit::Harm;
use course::{LinkScenario, LinkWriter, Settings, Shared};
use engine::event::TopicPartition;
use engine::{Command, Event, InputError, Scenario, Time, Timeline, limits};
use player::RunStats;
use secrets::Dropped;
use serde::Serialize;
use wasm_bindgen::JsValue;

use super::{catalog, error, picture, value};
use crate::js::event::DescribedEvent;
use course::event_query::Query;

/// The default limit on the events that a query returns.
const EVENTS_DEFAULT: usize = 10_000;

/// What a command line printed.
#[derive(Serialize)]
struct Printed {
    exit: i32,
    stdout: String,
    stderr: String,
}

/// How many records have suffered each harm.
#[derive(Serialize)]
struct Harms {
    lost: u64,
    duplicated: u64,
    reordered: u64,
    reprocessed: u64,
    skipped: u64,
}

/// What `new Simulation` holds.
pub struct Simulation {
    timeline: Timeline<RunStats>,
    /// Everything in a link except the run.
    origin: Shared,
    link_writer: LinkWriter,
    /// Why the run may differ from the link that it was opened from.
    link_notices: Vec<String>,
    dropped: Dropped,
    shell: shell::Shell,
}

impl Simulation {
    /// From the name of a scenario.
    pub fn from_name(name: &str, seed: Option<f64>) -> Result<Simulation, JsValue> {
        catalog::scenario(name)
            .and_then(|scenario| Simulation::new(scenario, LinkScenario::Name(name.to_string()), seed))
            .map_err(|error| error::to_js(&error))
    }

    /// From a scenario as JSON.
    pub fn from_data(json: &str, seed: Option<f64>) -> Result<Simulation, JsValue> {
        course::read_scenario(json)
            .and_then(|(scenario, dropped)| {
                let full = LinkScenario::Full(Box::new(scenario.clone()));
                Ok(Simulation { dropped, ..Simulation::new(scenario, full, seed)? })
            })
            .map_err(|error| error::to_js(&error))
    }

    /// From a share link, at its moment.
    pub fn from_link(link: &str) -> Result<Simulation, JsValue> {
        open_link(link).map_err(|error| error::to_js(&error))
    }

    /// Simulated milliseconds.
    pub fn now(&self) -> f64 {
        millis(self.timeline.now())
    }

    /// How far this branch has been run, in milliseconds.
    pub fn end(&self) -> f64 {
        millis(self.timeline.end().time)
    }

    /// Applies a JSON command at the current time.
    pub fn act(&mut self, json: &str) -> Result<JsValue, JsValue> {
        self.try_act(json).map_err(|error| error::to_js(&error))
    }

    /// Advances the simulation and returns the number of events.
    pub fn advance(&mut self, millis: f64) -> Result<f64, JsValue> {
        let before = self.timeline.observer().event_count();
        let target = self.time(self.timeline.now().0 as f64 / 1_000.0 + millis)?;
        let has_arrived = self.timeline.advance_within(target, limits::RUN_BYTES_MAX);
        self.unless_full(has_arrived)?;
        Ok((self.timeline.observer().event_count() - before) as f64)
    }

    /// Advances to the next event and returns it, or null.
    pub fn step(&mut self) -> JsValue {
        self.timeline.step().map_or(JsValue::NULL, |event| described(&event))
    }

    /// Rewinds to before the last event and returns it, or null.
    pub fn step_back(&mut self) -> JsValue {
        self.timeline.step_back().map_or(JsValue::NULL, |event| described(&event))
    }

    /// Goes to a time, back or forward.
    pub fn seek(&mut self, millis: f64) -> Result<(), JsValue> {
        let target = self.time(millis)?;
        let has_arrived = self.timeline.seek_within(target, limits::RUN_BYTES_MAX);
        self.unless_full(has_arrived)
    }

    /// Events up to now.
    pub fn events(
        &mut self,
        from: Option<f64>,
        to: Option<f64>,
        kinds: Option<Vec<String>>,
        limit: Option<u32>,
    ) -> Result<JsValue, JsValue> {
        let query = Query::new(kinds).map_err(|error| error::to_js(&error))?;
        let from = from.map_or(Ok(Time::ZERO), |millis| self.time(millis))?;
        let to = to.map_or(Ok(self.timeline.now()), |millis| self.time(millis))?;
        let limit = limit.map_or(EVENTS_DEFAULT, |limit| limit as usize).min(limits::TRACE_EVENTS_MAX);
        let events = self.timeline.events(from, to, limit, &|event| query.accepts(event));
        let described: Vec<DescribedEvent> = events.iter().map(DescribedEvent::new).collect();
        Ok(value::to_js(&described))
    }

    /// The state now.
    pub fn snapshot(&self) -> JsValue {
        value::to_js(&self.timeline.snapshot(limits::SNAPSHOT_RECORDS_MAX))
    }

    /// Takes back the last command.
    pub fn undo(&mut self) -> bool {
        self.timeline.undo()
    }

    /// The branches left behind by commands in the past.
    pub fn branches(&self) -> JsValue {
        value::to_js(&self.timeline.branches())
    }

    /// Switches to a branch.
    pub fn open_branch(&mut self, id: f64) -> Result<(), JsValue> {
        if self.timeline.open_branch(id as u64) {
            return Ok(());
        }
        let message = format!("There is no branch {id} to open.");
        let refused = InputError::new("branch.unknown", message).at("id").hint("Call branches() to list the branches.");
        Err(error::to_js(&refused))
    }

    /// How many records have suffered each harm so far.
    pub fn audit(&self) -> JsValue {
        let audit = self.timeline.observer().audit();
        value::to_js(&Harms {
            lost: audit.count(Harm::Lost),
            duplicated: audit.count(Harm::Duplicated),
            reordered: audit.count(Harm::Reordered),
            reprocessed: audit.count(Harm::Reprocessed),
            skipped: audit.count(Harm::Skipped),
        })
    }

    /// What is going on now, most important first.
    pub fn explain(&self) -> JsValue {
        let explanations = explain::explain_all(&self.timeline);
        value::to_js(&Vec::from_iter(explanations.iter().map(super::explanation::Explanation::from)))
    }

    /// The life of a record or marker up to now, or null. The JavaScript wrapper has checked the numbers.
    pub fn journey(&self, topic: &str, partition: f64, offset: f64) -> JsValue {
        let partition = TopicPartition { topic: topic.into(), partition: partition as u32 };
        let place = journey::Place { partition, offset: offset as u64, record: None };
        let found = slices::at_once(journey::journey(&self.timeline, &place));
        value::to_js(&found.map(super::steps::Journey::from))
    }

    /// The share link of the current moment.
    pub fn link(&mut self) -> String {
        let timeline = &self.timeline;
        self.link_writer.write(self.origin.clone(), timeline, |time| timeline.observer().entries_before(time))
    }

    /// The run so far as figure text.
    pub fn script(&self) -> Result<String, JsValue> {
        figure::script::of_run(&self.timeline).map_err(|error| error::to_js(&error))
    }

    /// Why the run may differ from its link, and which secrets were dropped.
    pub fn notices(&self) -> Vec<String> {
        self.link_notices.iter().cloned().chain(self.dropped.notice()).collect()
    }

    /// Runs a shell snippet with Kafka's tools.
    pub fn console(&mut self, line: &str) -> JsValue {
        let kafka_tools::Printed { exit, stdout, stderr, .. } = self.shell.run(&mut self.timeline, line);
        value::to_js(&Printed { exit, stdout, stderr })
    }

    /// The current picture as an SVG document. `options` is JSON.
    pub fn svg(&self, options: &str) -> Result<String, JsValue> {
        picture::svg(&self.timeline, options).map_err(|error| error::to_js(&error))
    }

    /// Sixteen hex digits, equal for equal runs.
    pub fn trace_hash(&self) -> String {
        format!("{:016x}", self.timeline.trace_hash())
    }
}

impl Simulation {
    fn new(scenario: Scenario, named: LinkScenario, seed: Option<f64>) -> Result<Simulation, InputError> {
        // The JavaScript wrapper has checked that this is an integer below 2^53.
        let settings = Settings { seed: seed.map(|seed| seed as u64), ..Settings::default() };
        let scenario = settings.apply(&scenario)?;
        let origin = Shared { settings, ..Shared::new(named) };
        Ok(Simulation::running(Timeline::new(scenario, RunStats::default())?, origin))
    }

    fn running(timeline: Timeline<RunStats>, origin: Shared) -> Simulation {
        let (link_writer, link_notices, dropped, shell) = Default::default();
        Simulation { timeline, origin, link_writer, link_notices, dropped, shell }
    }

    fn try_act(&mut self, json: &str) -> Result<JsValue, InputError> {
        let command: Command = course::read::json_without_secrets(json, &mut self.dropped)
            .map_err(|refused| error::from_command_json(&refused))?;
        Ok(value::to_js(&self.timeline.act(command)?))
    }

    /// The error for a move that the memory limit has cut short. The simulation stays usable where it stopped.
    fn unless_full(&self, has_arrived: bool) -> Result<(), JsValue> {
        if has_arrived {
            return Ok(());
        }
        Err(error::to_js(&player::memory_error(self.timeline.now(), limits::RUN_BYTES_MAX).at("ms")))
    }

    /// A time that a script gave, in milliseconds.
    fn time(&self, millis: f64) -> Result<Time, JsValue> {
        let time = Time((millis * 1_000.0).round() as u64);
        if time <= limits::TIME_MAX {
            return Ok(time);
        }
        let days = limits::TIME_MAX.millis() / 86_400_000;
        let message = format!("A simulation runs for at most {days} days.");
        Err(error::to_js(&InputError::new("time.out_of_range", message).at("ms")))
    }
}

fn open_link(link: &str) -> Result<Simulation, InputError> {
    let shared = course::link::decode(link).map_err(|reason| error::from_link(&reason))?;
    let scenario = match &shared.scenario {
        LinkScenario::Name(name) => catalog::scenario(name)?,
        LinkScenario::Full(scenario) => (**scenario).clone(),
    };
    let replay = course::link::Placing::new(shared.clone(), &scenario)?.finish(limits::RUN_BYTES_MAX);
    let mut timeline = Timeline::with_commands(replay.scenario, replay.commands, RunStats::default())?;
    if !timeline.seek_within(Time(replay.moment.time.0.saturating_sub(1)), limits::RUN_BYTES_MAX) {
        return Err(player::memory_error(timeline.now(), limits::RUN_BYTES_MAX));
    }
    timeline.seek_moment(replay.moment);
    // Text that is ahead of the run would take the place of the commands that are given from here on.
    let script = shared.script.clone().filter(|script| !script.is_ahead);
    let origin = Shared { commands: Vec::new(), script, ..shared };
    Ok(Simulation { link_notices: replay.notices, ..Simulation::running(timeline, origin) })
}

fn described(event: &Event) -> JsValue {
    value::to_js(&DescribedEvent::new(event))
}

fn millis(time: Time) -> f64 {
    time.0 as f64 / 1_000.0
}
