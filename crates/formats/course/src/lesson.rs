//! A lesson as data: acts, steps, controls and predictions, read from TOML.
//!
//! Answers and numbers are computed from the simulation, by `predict` and `check`.

mod step;
mod validate;

use std::collections::BTreeMap;

use engine::InputError;
use serde::{Deserialize, Serialize};

use crate::claim::{self, Claim};
use crate::panel::Panel;
use crate::predict::{Prediction, Question};
use crate::settings::Settings;
pub use step::{Callout, Step, StepAction, StepQuestion};

/// One lesson. All prose is Markdown with links such as `[offset](glossary:offset)`.
#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Lesson {
    /// Kebab-case name: route, file name and attribute.
    pub slug: String,
    pub title: String,
    /// The group's slug, such as `keys-and-partitioners`.
    pub group: String,
    /// The question that the learner can answer afterward.
    pub question: String,
    /// One or two sentences shown before the first step.
    pub intro: String,
    /// One or two sentences shown when the main path ends.
    #[serde(default)]
    pub takeaway: String,
    /// The id of the practice item that is offered with the takeaway.
    #[serde(default)]
    pub practice: Option<String>,
    /// The acts, in order. The first opens with the page.
    #[serde(rename = "act")]
    pub acts: Vec<Act>,
    /// The settings that the learner can change.
    #[serde(default, rename = "control")]
    pub controls: Vec<Control>,
    /// Questions that are asked before a step runs.
    #[serde(default, rename = "prediction")]
    pub predictions: Vec<Prediction>,
    /// Each act is a check that turns green once all its steps are done, and the page counts them.
    #[serde(default)]
    pub counts_acts: bool,
    /// Caveats, and details that common explanations of Kafka leave out.
    pub fine_print: String,
    /// Languages of the code panel, the first shown first.
    pub code: Vec<CodeLanguage>,
    /// It comes from a teacher's file. No link can name it, and its progress is not stored.
    #[serde(skip)]
    pub is_own: bool,
    /// Only the tests read the `[[check]]` entries.
    #[serde(default, rename = "check")]
    checks: serde::de::IgnoredAny,
}

/// A part of a lesson: one scenario and the steps that run on it.
#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Act {
    /// An id that is unique in the lesson. In your own file it defaults to `act-1`, `act-2` and so on.
    #[serde(default)]
    pub id: String,
    /// The act's heading. In your own file it defaults to the lesson's title.
    #[serde(default)]
    pub title: String,
    /// The name of a shipped scenario. In your own file it defaults to the file's `[scenario]`.
    #[serde(default)]
    pub scenario: String,
    /// The view that the act opens in. The default is the lesson's view, or else one that suits the scenario.
    #[serde(default)]
    pub view: Option<String>,
    /// The topic, partition, group or producer that the view is about.
    #[serde(default)]
    pub focus: Option<String>,
    /// The layers of the view to draw, such as `epochs`. An empty list gives its basic form, and the default is all.
    #[serde(default)]
    pub layers: Option<Vec<String>>,
    /// What the headline of the `group` and `timeline` views counts.
    #[serde(default)]
    pub headline: Option<Headline>,
    /// What the headline says whenever it is true: a kind of explanation, such as `transaction-open`.
    #[serde(default)]
    pub lead: Option<String>,
    /// Labels to show instead of client names, by client name.
    #[serde(default)]
    pub labels: BTreeMap<String, String>,
    /// Icons to show instead of the letters of clients, by client name.
    #[serde(default)]
    pub icons: BTreeMap<String, String>,
    /// Makes the act optional. It is offered under "Go deeper".
    #[serde(default)]
    pub deeper: bool,
    /// `false` leaves an optional act out of "Go deeper". It still opens by its id.
    #[serde(default)]
    pub listed: Option<bool>,
    /// Lets the learner run commands in the view, such as killing a broker.
    #[serde(default)]
    pub hands_on: bool,
    /// Limits those commands to these move ids, such as `crash`.
    #[serde(default)]
    pub buttons: Option<Vec<String>>,
    /// Configs that decide the result, such as `producer.acks`. They are shown with their current values.
    #[serde(default)]
    pub configs: Vec<String>,
    /// The settings that the learner can change in this act, most useful first. The default is all of the lesson's
    /// controls.
    #[serde(default)]
    pub controls: Option<Vec<String>>,
    /// Changes to the scenario that apply when the act opens.
    #[serde(default)]
    pub settings: Settings,
    /// Panels to add to the drawer in this act. A step opens one with `action.open`.
    #[serde(default)]
    pub panels: Vec<Panel>,
    /// The steps, in order.
    #[serde(default, rename = "step")]
    pub steps: Vec<Step>,
}

/// A measure of what a rebalance costs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "lowercase")]
pub enum Headline {
    /// How many partitions stopped being read.
    Stopped,
    /// How many partitions changed their owner.
    Moved,
    /// How long partitions went unread.
    Unread,
}

/// A control that lets the learner change a setting.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Control {
    /// The name of the setting, such as `client`, `partitions` or `producer.acks`.
    pub setting: String,
    /// The control's label.
    pub label: String,
    /// The values to offer. By default the learner can enter any valid value.
    #[serde(default)]
    pub choices: Vec<Choice>,
    /// Offers every known client library after the listed choices.
    #[serde(default)]
    pub all_clients: bool,
    /// The choices to offer in an embedded widget. An empty list hides the control there. The default is all of them.
    #[serde(default)]
    pub embedded: Option<Vec<String>>,
}

/// One allowed value of a control.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Choice {
    /// The setting's value.
    pub value: String,
    /// The text to show. The default is the value.
    #[serde(default)]
    pub label: Option<String>,
}

/// A language of the code panel.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "lowercase")]
pub enum CodeLanguage {
    /// Java.
    Java,
    /// Python.
    Python,
    /// Go.
    Go,
    /// JavaScript.
    JavaScript,
    /// Rust.
    Rust,
}

impl Act {
    /// Its title without the backticks that mark code.
    pub fn plain_title(&self) -> String {
        self.title.replace('`', "")
    }

    /// Whether the lesson's lists of acts offer it.
    pub fn is_listed(&self) -> bool {
        !self.deeper || self.listed != Some(false)
    }

    /// Whether a step shows the latest command line and its output. It does if it runs one. In an act that has the
    /// terminal among its panels, the output also stays for the following steps that leave the run as it is.
    pub fn shows_command(&self, step: &str) -> bool {
        let Some(index) = self.steps.iter().position(|one| one.id == step) else { return false };
        if self.steps[index].goal.as_ref().is_some_and(|goal| goal.uses_console()) {
            return true;
        }
        let stays = self.panels.contains(&Panel::Terminal);
        let steps = &self.steps[if stays { 0 } else { index }..=index];
        let latest = steps.iter().filter_map(|step| step.action.as_ref()).rfind(|action| action.changes_run());
        latest.is_some_and(|action| action.console.is_some())
    }
}

impl Headline {
    /// Its name in a file, and in the options of a view.
    pub fn id(self) -> &'static str {
        match self {
            Headline::Stopped => "stopped",
            Headline::Moved => "moved",
            Headline::Unread => "unread",
        }
    }
}

impl Choice {
    /// The text to show.
    pub fn label(&self) -> &str {
        self.label.as_deref().unwrap_or(&self.value)
    }
}

impl Lesson {
    /// Reads the text of `lessons/<slug>.toml`. Errors name the line or the field.
    pub fn from_toml(text: &str) -> Result<Lesson, InputError> {
        crate::scenario_file::toml_text::<Lesson>(text, "lesson.invalid")?.prepared()
    }

    /// Validates a lesson as it was written, and rewrites its short forms.
    pub(crate) fn prepared(mut self) -> Result<Lesson, InputError> {
        validate::lesson(&self)?;
        self.take_questions();
        self.take_claims();
        for goal in self.acts.iter_mut().flat_map(|act| &mut act.steps).flat_map(|step| &mut step.goal) {
            goal.check_costs();
        }
        Ok(self)
    }

    /// Turns the question of each step into a prediction.
    fn take_questions(&mut self) {
        for step in self.acts.iter_mut().flat_map(|act| &mut act.steps) {
            let Some(StepQuestion { id, text, choices, answer, replies, explanation, follows }) = step.question.take()
            else {
                continue;
            };
            let id = id.unwrap_or_else(|| step.id.clone());
            step.ask = Some(id.clone());
            self.predictions.push(Prediction {
                id,
                question: text,
                compute: Question::Given { choices, answer, replies },
                commands: Vec::new(),
                after: explanation,
                follows,
            });
        }
    }

    /// Leaves only the words of each claim in the text.
    fn take_claims(&mut self) {
        let mut texts = vec![&mut self.question, &mut self.intro, &mut self.takeaway, &mut self.fine_print];
        for asked in &mut self.predictions {
            texts.extend([&mut asked.question, &mut asked.after]);
            if let Question::Given { replies, .. } = &mut asked.compute {
                texts.extend(replies);
            }
        }
        for act in &mut self.acts {
            texts.push(&mut act.title);
            for step in &mut act.steps {
                let callout = step.callout.as_mut().map(|callout| &mut callout.text);
                let claims = step.heading.iter_mut().chain([&mut step.caption]).chain(callout).flat_map(claim::take);
                step.claims = claims.filter(Claim::is_live).collect();
                texts.push(&mut step.watch);
                texts.extend(step.goal.iter_mut().flat_map(|goal| goal.texts_mut()));
                texts.extend(step.action.iter_mut().map(|action| &mut action.label));
            }
        }
        for text in texts {
            claim::take(text);
        }
    }

    /// A lesson without text or steps, to show a bare scenario the way lessons are shown.
    pub fn around(scenario: &str) -> Lesson {
        let act = Act { scenario: scenario.to_owned(), ..Act::default() };
        Lesson { acts: vec![act], ..Lesson::default() }
    }

    /// Whether it is a teacher's file and not a copy of a shipped lesson, which plays as the original does.
    pub fn is_custom(&self) -> bool {
        self.is_own && self.group.is_empty()
    }

    /// Whether a teacher has listed exactly the values to offer. A picture's own switch would offer others.
    pub fn limits_choices(&self, control: &Control) -> bool {
        self.is_custom() && !control.choices.is_empty() && !control.all_clients
    }

    /// The steps of the acts that are not optional.
    pub fn main_path(&self) -> impl Iterator<Item = &Step> {
        self.acts.iter().filter(|act| !act.deeper).flat_map(|act| &act.steps)
    }

    pub fn act(&self, id: &str) -> Option<&Act> {
        self.acts.iter().find(|act| act.id == id)
    }

    pub fn prediction(&self, id: &str) -> Option<&Prediction> {
        self.predictions.iter().find(|prediction| prediction.id == id)
    }

    /// The control of a setting.
    pub fn control(&self, setting: &str) -> Option<&Control> {
        self.controls.iter().find(|control| control.setting == setting)
    }

    /// Scenario names of all acts, without repeats, the first act's first.
    pub fn scenarios(&self) -> Vec<&str> {
        let mut names: Vec<&str> = Vec::new();
        for act in &self.acts {
            if !names.contains(&act.scenario.as_str()) {
                names.push(&act.scenario);
            }
        }
        names
    }
}
