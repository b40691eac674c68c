//! The playground's script, which is figure text. [`Script::build`] turns it into a simulation run, [`Writer`] turns a
//! click into a line, and [`Script::fit`] updates the text after any other change to the run.
//!
//! There is no decompiler. Instead, a candidate line is compiled as usual, and kept if it produces the right commands.

mod choices;
mod clients;
mod declarations;
mod editing;
mod export;
mod fitting;
mod line;
mod normal;
mod phrases;
mod scrub;
mod upgrade;
mod writer;

use std::collections::BTreeMap;
use std::rc::Rc;

use course::Diagnostic;
use engine::timeline::TimedCommand;
use engine::{Duration, Moment, Scenario, Time};

use crate::compile::{self, Cue, Rehearsed};
use crate::figure::parse_in;
use crate::problem::Reporter;
use crate::scope::{Names, Scope};
use crate::story::Story;

pub use crate::compile::rates::{FullBatch, Pace};
pub use crate::compile::{ENDLESS, numbered_values};
pub use crate::syntax::quote;
pub use choices::with_choices;
pub use editing::{with_declaration, with_moves, without_inference};
pub use export::of_run;
pub use line::{Line, Term};
pub use phrases::decimal_seconds;
pub use scrub::without_secrets;
pub use upgrade::with_former_defaults;
pub use writer::Writer;

/// The prefix of the comment lines that store a script inside a scenario file.
const FILE_PREFIX: &str = "#| ";

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Script {
    pub text: String,
    /// The starting scenario, if the figure language cannot express it. `text` then contains only the later actions.
    pub base: Option<Rc<Scenario>>,
}

/// A compiled script. Where the text lists alternatives with `|` or `vs`, the first value is used.
#[derive(Clone, Debug)]
pub struct Built {
    /// The initial state, which is the script's `base` scenario if it has one.
    pub scenario: Scenario,
    cues: Vec<Cue>,
    has_base: bool,
    pub view: &'static str,
    pub focus: Option<String>,
    /// The time at which the result is shown.
    pub at: Time,
    /// The end time, if the text sets one.
    pub until: Option<Duration>,
    pub warnings: Vec<Diagnostic>,
}

impl Script {
    fn story(&self) -> Result<(Story, Reporter), Vec<Diagnostic>> {
        let figure =
            parse_in(&self.text, Scope::playground(self.base.as_ref().map(|base| Names::new(base, Time::MAX))))?;
        let report = Reporter { errors: Vec::new(), warnings: figure.warnings().to_vec() };
        Ok((figure.sides(&[])?.swap_remove(0), report))
    }

    /// Runs the script up to its last line, within the playground's limits.
    ///
    /// # Errors
    ///
    /// Returns the errors in the text. A valid sketch cannot be run, so it fails with an empty list.
    pub async fn build(&self) -> Result<Built, Vec<Diagnostic>> {
        if self.is_sketch() {
            return Err(crate::parse(&self.text).err().unwrap_or_default());
        }
        let (story, mut report) = self.story()?;
        let rehearsed = compile::rehearse(&story, self.base.as_deref(), &mut report).await;
        let Rehearsed { mut scenario, cues, rest, .. } = rehearsed.map_err(|error| vec![error])?;
        scenario.script.truncate(scenario.script.len() - cues.len());
        let (options, focus) = (story.options.of_figure(), report.take(compile::focus(&story)).flatten());
        // A script ends soon after its last action, even if producers are still sending.
        let rest =
            if story.infers { rest } else { rest.min(cues.last().map_or(0, |cue| cue.entry.at.0) + export::AFTERMATH) };
        Ok(Built {
            scenario,
            cues,
            has_base: self.base.is_some(),
            view: story.view_id(),
            focus,
            at: Time(options.at.or(options.until).map_or(rest, |time| time.value)),
            until: options.until.map(|until| Duration(until.value.max(1_000))),
            warnings: report.finish()?,
        })
    }

    /// Converts a script that a link or the browser has stored with [the former defaults](with_former_defaults).
    #[must_use]
    pub fn upgraded(self) -> Script {
        let names = self.base.as_ref().map(|base| Names::new(base, Time::MAX));
        Script { text: upgrade::in_scope(&self.text, &Scope::playground(names)), ..self }
    }

    /// Returns the id of the view in the script's first line.
    pub fn view(&self) -> Option<&'static str> {
        editing::view(&self.text)
    }

    /// Returns the icon of each client that has one, by the client's name.
    pub fn icons(&self) -> BTreeMap<String, String> {
        let mut icons = BTreeMap::new();
        for line in self.text.lines().filter(|line| line.contains("icon")).map(Line::new) {
            let Some(icon) = line.option("icon") else { continue };
            icons.extend(line.names().into_iter().map(|name| (name, icon.to_owned())));
        }
        icons
    }

    pub fn is_sketch(&self) -> bool {
        self.view() == Some(crate::sketching::VIEW)
    }

    /// Returns the latest timestamp in the script.
    pub fn last_time(&self) -> Option<Time> {
        self.text.lines().filter_map(Line::time_of).max().map(Time)
    }

    /// Returns the file extension and content for saving. If the script has a `base` scenario, the file is a scenario
    /// file that contains the script's text as comments.
    pub fn to_file(&self) -> (&'static str, String) {
        let text = without_secrets(&self.text);
        let Some(base) = &self.base else { return ("txt", text) };
        let comments = String::from_iter(text.lines().map(|line| format!("{FILE_PREFIX}{line}\n")));
        ("toml", format!("{comments}\n{}", course::scenario_to_toml(base)))
    }

    /// Reads a file that contains figure text, or that [`Script::to_file`] has written.
    pub fn from_file(file: &str) -> Option<Script> {
        let file = course::text_file::with_line_feeds(file).into_owned();
        let commented = file.lines().filter_map(|line| line.strip_prefix(FILE_PREFIX.trim_end()));
        let text = Vec::from_iter(commented.map(|line| line.strip_prefix(' ').unwrap_or(line))).join("\n");
        if !text.is_empty()
            && let Ok(base) = course::scenario_from_text(&file)
        {
            return Some(Script { text, base: Some(Rc::new(base)) });
        }
        crate::is_figure(&file).then_some(Script { text: file, base: None })
    }
}

impl Built {
    /// Splits the compiled script into a scenario and a list of user commands. `own` contains the previous user
    /// commands. A command that has the same time as a command in `own` is also returned as a user command.
    pub fn run(&self, own: &[TimedCommand]) -> (Scenario, Vec<TimedCommand>) {
        let (mut scenario, mut commands) = (self.scenario.clone(), Vec::<TimedCommand>::new());
        for Cue { entry, sequence, .. } in &self.cues {
            let moment = Moment { time: Time::ZERO + entry.at, sequence: entry.after_entries.map_or(0, |_| *sequence) };
            let is_own = own.binary_search_by_key(&moment.time, |timed| timed.moment.time).is_ok();
            let follows_command = commands.last().is_some_and(|last| last.moment.time == moment.time);
            if self.has_base || is_own || follows_command || entry.after_entries.is_some() {
                commands.push(TimedCommand { moment, command: Rc::new(entry.command.clone()) });
            } else {
                scenario.script.push(entry.clone());
            }
        }
        (scenario, commands)
    }

    /// Whether the script starts with the same brokers, topics and clients as `scenario`.
    pub fn starts_like(&self, scenario: &Scenario) -> bool {
        normal::scenario(&self.scenario) == normal::scenario(scenario)
    }

    /// Whether the script produces the same run as `scenario` and `commands`. Scripted and user commands are treated
    /// alike.
    pub fn is_run(&self, scenario: &Scenario, commands: &[TimedCommand]) -> bool {
        let mut scripted = if self.has_base { Vec::new() } else { normal::script(scenario) }.into_iter().peekable();
        let mut given = commands.iter().peekable();
        let mut is_next = |Cue { entry, sequence, .. }: &Cue| {
            let is_same = |timed: &&TimedCommand| {
                let is_there =
                    timed.moment.sequence == *sequence || (timed.moment.sequence == 0 && entry.after_entries.is_none());
                timed.moment.time.0 == entry.at.0 && is_there && normal::is_same(&timed.command, &entry.command)
            };
            scripted.next_if(|other| normal::is_same_entry(other, entry)).is_some() || given.next_if(is_same).is_some()
        };
        self.starts_like(scenario) && self.cues.iter().all(&mut is_next) && scripted.len() + given.len() == 0
    }
}
