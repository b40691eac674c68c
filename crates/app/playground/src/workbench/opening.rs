//! What the playground can open: a scenario, and how it is first shown.

use std::rc::Rc;

use course::{LinkScenario, Shared, Side};
use engine::timeline::TimedCommand;
use engine::{Duration, InputError, Moment, Scenario, Time, Timeline};
use figure::script::Script;
use player::Position;
use player::RunStats;
use views::View;

use super::document::{Document, SyncState};
use super::provenance::Provenance;
use super::syncing::succeeding;
use super::version::{Setup, Version};
use crate::examples::Example;

/// A scenario and its first picture.
#[derive(Clone, Debug)]
pub struct Opening {
    /// The initial state.
    pub scenario: Scenario,
    /// The name of the shipped scenario that it comes from, and that scenario.
    pub file: Option<(String, Rc<Scenario>)>,
    /// By default the view that suits the scenario.
    pub view: Option<View>,
    /// What the view is about.
    pub focus: Option<String>,
    /// How other runs differ from it.
    pub compare: Option<Side>,
    /// The commands that have been given.
    pub commands: Vec<TimedCommand>,
    /// The playhead.
    pub position: Position,
    /// Whether it starts playing.
    pub plays: bool,
    /// Whether a script opens at once, and is then compiled like typed text.
    pub compiles_later: bool,
    /// What the user should know about how it was read.
    pub notices: Vec<String>,
    /// Its script. By default, one is written for the scenario.
    pub document: Document,
    pub provenance: Provenance,
}

impl Opening {
    /// Paused, after everything that happens at time 0.
    pub fn new(scenario: Scenario) -> Opening {
        Opening {
            scenario,
            file: None,
            view: None,
            focus: None,
            compare: None,
            commands: Vec::new(),
            position: Position::after(Time::ZERO),
            plays: false,
            compiles_later: false,
            notices: Vec::new(),
            document: Document::default(),
            provenance: Provenance::default(),
        }
    }

    /// Three brokers and nothing else.
    pub fn empty() -> Opening {
        let mut scenario = Scenario { name: "playground".to_owned(), seed: 1, ..Scenario::empty(3) };
        // As in figure text.
        scenario.network.delay = Duration::from_millis(1);
        Opening { view: Some(View::Overview), ..Opening::new(scenario) }
    }

    /// Any figure text, paused on its result. If it has no run, the cluster is empty.
    pub fn of_script(script: Script) -> Opening {
        let blank = script.base.as_ref().map_or_else(Opening::empty, |base| Opening::new(Scenario::clone(base)));
        Opening {
            view: script.view().and_then(View::from_id),
            document: Document::new(script, SyncState::Typed),
            ..blank
        }
    }

    /// The same with the run of its script.
    pub(super) async fn compiled(mut self) -> Opening {
        match self.document.script.build().await {
            Ok(built) => {
                let (scenario, commands) = built.run(&[]);
                (self.scenario, self.commands) = (succeeding(&self.scenario, scenario, &built), commands);
                (self.position, self.focus) = (Position::after(built.at), self.focus.or(built.focus));
                (self.document.sync_state, self.document.problems) = (SyncState::Agreed, built.warnings);
            }
            Err(errors) => (self.document.sync_state, self.document.problems) = (SyncState::WithoutRun, errors),
        }
        self
    }

    /// An example, running, in its view.
    pub fn of_example(example: &Example) -> Opening {
        let script = Script { text: example.source.to_owned(), base: None };
        let mut opening = slices::at_once(Opening::of_script(script).compiled());
        opening.scenario.name = example.id.to_owned();
        opening.scenario.duration = Some(Duration::from_secs(example.seconds.end));
        Opening { position: Position::after(example.opening_time()), plays: true, ..opening }
    }

    /// As [`Opening::new`], for a scenario that ships with the site.
    pub fn of_file(name: &str, scenario: Scenario) -> Opening {
        Opening { file: Some((name.to_owned(), Rc::new(scenario.clone()))), ..Opening::new(scenario) }
    }

    /// What a link says before its commands are placed.
    pub(super) fn of_link(shared: &Shared, scenario: &Scenario) -> Opening {
        let opening = match &shared.scenario {
            LinkScenario::Name(name) => Opening::of_file(name, scenario.clone()),
            LinkScenario::Full(_) => Opening::new(scenario.clone()),
        };
        let view = shared.view.as_deref().and_then(View::from_id);
        let document = shared.script.as_ref().map(|saved| Document::of_link(saved, scenario)).unwrap_or_default();
        Opening { view, document, focus: shared.focus.clone(), ..opening }
    }

    /// The same with a link's comparison and its placed commands and playhead.
    pub(super) fn placed(self, replay: course::link::Replay) -> Opening {
        let position = if replay.moment == Moment::default() { self.position } else { Position::at(replay.moment) };
        Opening {
            scenario: replay.scenario,
            commands: replay.commands,
            compare: replay.compare,
            position,
            notices: replay.notices,
            ..self
        }
    }

    pub(super) fn version(&self) -> Result<Version, InputError> {
        let Opening { scenario, commands, .. } = self;
        let suiting = || View::suiting(scenario, commands.iter().map(|timed| &*timed.command))[0];
        let example = Example::find(&scenario.name);
        let mut document = self.document.clone();
        if document.sync_state == SyncState::Behind && document.script.view().is_none() {
            document.script.text = format!("{}\n", View::Overview.id());
        }
        let setup = Setup {
            document,
            title: example.map_or(scenario.name.as_str(), |example| example.title).to_owned(),
            file: self.file.clone(),
            compare: self.compare.clone(),
            provenance: self.provenance.clone(),
            framing: Rc::new((self.view.unwrap_or_else(suiting), self.focus.clone())),
        };
        let first = Timeline::with_commands(scenario.clone(), commands.clone(), RunStats::default())?;
        Version::around(first, self.position, setup)
    }
}
