//! A step of a lesson: its text, its button and its question.

use std::collections::BTreeMap;

use engine::{Command, Duration};
use serde::Deserialize;

use super::Headline;
use crate::claim::Claim;
use crate::done::Done;
use crate::goal::Goal;
use crate::panel::Panel;
use crate::settings::Settings;

/// One step of a lesson: a caption, and usually a button that makes something happen.
#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Step {
    /// An id that is unique in the lesson. In your own file it defaults to `step-1`, `step-2` and so on.
    #[serde(default)]
    pub id: String,
    /// The ids of earlier steps that this one replaces. They open it at its result, and are reported with it.
    #[serde(default)]
    pub aliases: Vec<String>,
    /// The step's point in a few words. `{name}` here or in the caption is replaced by a value from the end of the
    /// step: a value of the view, a path such as `partition/orders-0/leader`, or `setting.NAME`.
    #[serde(default)]
    pub heading: Option<String>,
    /// The step's text, in Markdown. `[words](show:NAME)` highlights the item with that name and gives the words its
    /// color.
    pub caption: String,
    /// One line of Markdown that says what to watch. It is shown instead of the heading and caption until the step ends.
    #[serde(default)]
    pub watch: String,
    /// Makes it the learner's turn. The action sets the scene, and the caption explains the result.
    #[serde(default)]
    pub goal: Option<Goal>,
    /// A label that appears in the picture when the step ends.
    #[serde(default)]
    pub callout: Option<Callout>,
    /// The settings that the learner can change in this step, if they differ from the act's.
    #[serde(default)]
    pub controls: Option<Vec<String>>,
    /// The actions that the picture offers in this step, if they differ from the act's.
    #[serde(default)]
    pub buttons: Option<Vec<String>>,
    /// The configs to show in this step, if they differ from the act's.
    #[serde(default)]
    pub configs: Option<Vec<String>>,
    /// The view for this step, if it differs from the lesson's or act's.
    #[serde(default)]
    pub view: Option<String>,
    /// The topic, partition, group or producer to show in this step, if it differs from the lesson's or act's.
    #[serde(default)]
    pub focus: Option<String>,
    /// The layers to draw in this step, if they differ from the lesson's or act's.
    #[serde(default)]
    pub layers: Option<Vec<String>>,
    /// The things that the picture leaves out in this step, such as `consumer:B`, `topic:payments` or `broker:2`.
    #[serde(default)]
    pub hide: Vec<String>,
    /// The things that stay at full strength in this step while the rest is dimmed, such as `key:alice`.
    #[serde(default)]
    pub spotlight: Vec<String>,
    /// What the headline counts in this step, if it differs from the lesson's or act's.
    #[serde(default)]
    pub headline: Option<Headline>,
    /// What the headline says in this step whenever it is true, if it differs from the lesson's or act's.
    #[serde(default)]
    pub lead: Option<String>,
    /// The id of the item that is selected when the step begins.
    #[serde(default)]
    pub select: Option<String>,
    /// Settings that the learner can change without making the text wrong, because it uses `{name}` for everything that
    /// they affect.
    #[serde(default)]
    pub follows: Vec<String>,
    /// Values that the text assumes, by the names used in `{name}`. They are written like a goal's `needs`.
    #[serde(default)]
    pub requires: BTreeMap<String, String>,
    /// Search terms for which the site lists this step first.
    #[serde(default)]
    pub finds: Vec<String>,
    /// The numbers in its heading and caption that are read from the simulation.
    #[serde(skip)]
    pub claims: Vec<Claim>,
    /// The step's button and what it does.
    #[serde(default)]
    pub action: Option<StepAction>,
    /// The condition that completes the step. By default the step is complete once its action has run.
    #[serde(default)]
    pub done: Option<Done>,
    /// The id of a prediction to ask before this step.
    #[serde(default)]
    pub ask: Option<String>,
    /// A multiple-choice question to ask before this step, instead of `ask`.
    #[serde(default)]
    pub question: Option<StepQuestion>,
}

/// A few words in the picture that point at one item.
#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Callout {
    /// The item's name, as in `show:NAME`, or its id.
    pub at: String,
    /// Plain text. Both fields can use `{name}`.
    pub text: String,
}

/// A multiple-choice question whose answer the author gives.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct StepQuestion {
    /// The id under which the answer is stored. The default is the step's id.
    #[serde(default)]
    pub id: Option<String>,
    /// The question, in Markdown.
    pub text: String,
    /// The answers to choose from, at least two, in plain text.
    pub choices: Vec<String>,
    /// The right answer, spelled as in `choices`.
    pub answer: String,
    /// A reply in Markdown for each choice, in the same order.
    #[serde(default)]
    pub replies: Vec<String>,
    /// Markdown that is shown with the result.
    #[serde(default)]
    pub explanation: String,
    /// The settings under which the answer stays true. The question is left out if the embedding page changes another
    /// one. The default is every setting. The lesson continues from a learner's solution only if that differs
    /// in nothing but the listed settings.
    #[serde(default)]
    pub follows: Option<Vec<String>>,
}

/// A step's button. It applies settings, resets, opens panels, runs commands, runs the console line and plays, in that
/// order.
#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct StepAction {
    /// The text of the button.
    pub label: String,
    /// Settings that override the act's. The simulation restarts at time 0, without the settings and commands of
    /// earlier steps.
    pub settings: Option<Settings>,
    /// Jumps to the result instead of playing up to it. If this is the first step, it has already run when the act
    /// opens.
    pub instant: bool,
    /// Restarts the simulation at time 0 with the same settings.
    pub reset: bool,
    /// Panels to open.
    pub open: Vec<Panel>,
    /// The commands to run when the button is pressed.
    pub commands: Vec<Command>,
    /// The move id of a button in the picture to press after the commands. It may contain values of the
    /// view, as in `kill@broker:{coordinator}`, so that the step fits any solution of an earlier goal.
    pub press: Option<String>,
    /// A command line to run in the terminal. `{grow}` is replaced by the setting `grow`.
    pub console: Option<String>,
    /// Plays until the next event of this kind, such as `record_partitioned`.
    pub step_to: Option<String>,
    /// Plays until this simulated time, measured from the start, such as `5 s`.
    pub run_to: Option<Duration>,
    /// Plays until the step's `done` condition holds, or the scenario ends.
    pub run: bool,
    /// Controls in the picture that count as this button, named as in a goal's solution. Those that give the same
    /// commands or settings count without being listed.
    pub by_hand: Vec<String>,
}

impl Step {
    /// Its id, and then its aliases.
    pub fn ids(&self) -> impl Iterator<Item = &String> {
        [&self.id].into_iter().chain(&self.aliases)
    }

    /// The panel that is open during the step.
    pub fn panel(&self) -> Option<Panel> {
        self.action.as_ref()?.open.last().copied()
    }

    /// The texts that can have bindings.
    pub(crate) fn texts_mut(&mut self) -> impl Iterator<Item = &mut String> {
        let label = self.action.as_mut().map(|action| &mut action.label);
        self.heading.iter_mut().chain([&mut self.caption]).chain(label)
    }
}

impl StepAction {
    pub(super) fn changes_run(&self) -> bool {
        let plays = self.run || self.run_to.is_some() || self.step_to.is_some();
        let acts = self.console.is_some() || self.press.is_some() || !self.commands.is_empty();
        plays || acts || self.reset || self.settings.is_some()
    }

    /// The line for the terminal under the settings in force.
    pub fn console_line(&self, settings: &Settings) -> Option<String> {
        let grow = settings.grow.map(|count| count.to_string()).unwrap_or_default();
        self.console.as_ref().map(|line| line.replace("{grow}", &grow))
    }
}
