//! The fields of a teacher's lesson file, and the defaults that make a whole lesson of them.

use std::collections::BTreeMap;

use engine::{InputError, Scenario};
use serde::Deserialize;
use serde::de::IgnoredAny;

use super::source::dedent;
use crate::lesson::{Act, CodeLanguage, Control, Headline, Lesson, Step};
use crate::panel::Panel;
use crate::predict::Prediction;
use crate::settings::Settings;

/// A lesson in one file: a title, a scenario and steps.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct LessonFile {
    /// The lesson's heading.
    pub title: String,
    /// The cluster, topics and clients at time 0, with the fields of a scenario file. Its `name` is optional here.
    /// A string is figure text, or the name of a shipped scenario.
    #[serde(default)]
    pub scenario: Option<Scenario>,
    /// The steps, in order. A lesson has either these or acts.
    #[serde(default, rename = "step")]
    pub steps: Vec<Step>,
    /// The id of the view, such as `keys` or `topic`. By default it is the one that suits the scenario.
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
    /// Changes to the scenario that apply when the lesson opens.
    #[serde(default)]
    pub settings: Settings,
    /// Panels to add to the drawer.
    #[serde(default)]
    pub panels: Vec<Panel>,
    /// Lets the learner run commands in the view, such as killing a broker.
    #[serde(default)]
    pub hands_on: bool,
    /// Markdown that is shown before the first step, if that step has a button or a question.
    #[serde(default)]
    pub intro: String,
    /// Markdown that the lesson page shows after the last step.
    #[serde(default)]
    pub takeaway: String,
    /// The id of a shipped practice item to offer with the takeaway.
    #[serde(default)]
    pub practice: Option<String>,
    /// The question that the learner can answer afterward.
    #[serde(default)]
    pub question: String,
    /// Markdown for the "Fine print" tab of the drawer.
    #[serde(default)]
    pub fine_print: String,
    /// The lesson's name in the widget's events. By default it is made from the title.
    #[serde(default)]
    pub slug: String,
    /// The group of a shipped lesson. In your own file it marks a copy of one, which keeps its layout in a widget.
    #[serde(default)]
    pub group: String,
    /// The languages of the code panel, in order of preference.
    #[serde(default)]
    pub code: Vec<CodeLanguage>,
    /// The parts of a longer lesson. Each starts its scenario from time 0.
    #[serde(default, rename = "act")]
    pub acts: Vec<Act>,
    /// Shows how many acts the learner has finished.
    #[serde(default)]
    pub counts_acts: bool,
    /// Controls for the settings that the learner can change.
    #[serde(default, rename = "control")]
    pub controls: Vec<Control>,
    /// Questions whose answers the simulation computes.
    #[serde(default, rename = "prediction")]
    pub predictions: Vec<Prediction>,
    /// The acceptance checks of a shipped lesson. They are ignored in your own file.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(with = "Vec<serde_json::Value>"))]
    check: IgnoredAny,
}

impl LessonFile {
    /// Fills in the defaults. The scenario is the one that was `inline`, or the `shipped` one that the file named.
    pub(super) fn into_lesson(self, inline: Option<&Scenario>, shipped: Option<String>) -> Result<Lesson, InputError> {
        let scenario = inline.map(|scenario| scenario.name.clone()).or(shipped);
        self.check_layout(scenario.is_some())?;
        let LessonFile { title, steps, view, focus, labels, icons, settings, panels, hands_on, mut acts, .. } = self;
        if acts.is_empty() {
            acts.push(Act { steps, labels, icons, settings, panels, hands_on, ..Act::default() });
        }
        let mut step_number = 0;
        for (number, act) in (1..).zip(&mut acts) {
            fill(&mut act.id, format!("act-{number}"));
            fill(&mut act.title, title.clone());
            fill(&mut act.scenario, scenario.clone().unwrap_or_default());
            act.view = act.view.take().or(view.clone());
            act.focus = act.focus.take().or(focus.clone());
            act.layers = act.layers.take().or(self.layers.clone());
            act.headline = act.headline.or(self.headline);
            act.lead = act.lead.take().or(self.lead.clone());
            for step in &mut act.steps {
                step_number += 1;
                fill(&mut step.id, format!("step-{step_number}"));
                let of_goal = step.goal.iter_mut().flat_map(|goal| goal.texts_mut());
                for text in of_goal.chain([&mut step.caption, &mut step.watch]) {
                    *text = dedent(text);
                }
                if let Some(question) = &mut step.question {
                    (question.text, question.explanation) = (dedent(&question.text), dedent(&question.explanation));
                }
            }
        }
        let mut lesson = Lesson::default();
        (lesson.slug, lesson.group, lesson.question) = (self.slug, self.group, self.question);
        lesson.practice = self.practice;
        fill(&mut lesson.slug, slug_of(&title));
        (lesson.intro, lesson.takeaway) = (dedent(&self.intro), dedent(&self.takeaway));
        (lesson.fine_print, lesson.code, lesson.counts_acts) = (dedent(&self.fine_print), self.code, self.counts_acts);
        (lesson.title, lesson.acts, lesson.controls, lesson.predictions) =
            (title, acts, self.controls, self.predictions);
        Ok(lesson)
    }

    fn check_layout(&self, has_scenario: bool) -> Result<(), InputError> {
        let invalid =
            |path: &str, message: &str, hint: &str| Err(InputError::new("lesson.invalid", message).at(path).hint(hint));
        if self.title.trim().is_empty() {
            return invalid("title", "The title is empty.", "Write a few words, such as title = \"Why keys move\".");
        }
        if self.acts.is_empty() {
            return match (has_scenario, self.steps.is_empty()) {
                (false, _) => invalid("", "The lesson has no scenario.", "Add a [scenario] with topics and producers."),
                (true, true) => invalid("", "The lesson has no steps.", "Add a [[step]] with a caption."),
                (true, false) => Ok(()),
            };
        }
        let of_one_act = [
            ("step", !self.steps.is_empty()),
            ("labels", !self.labels.is_empty()),
            ("icons", !self.icons.is_empty()),
            ("settings", self.settings != Settings::default()),
            ("panels", !self.panels.is_empty()),
            ("hands_on", self.hands_on),
        ];
        match of_one_act.into_iter().find(|(_, is_set)| *is_set) {
            Some((field, _)) => {
                let hint = if field == "step" { "Write [[act.step]]." } else { "Move it into an [[act]]." };
                invalid(field, &format!("A lesson with acts cannot have \"{field}\" at the top level."), hint)
            }
            None => Ok(()),
        }
    }
}

fn fill(field: &mut String, default: String) {
    if field.is_empty() {
        *field = default;
    }
}

fn slug_of(title: &str) -> String {
    let title = title.to_lowercase();
    let words: Vec<&str> = title.split(|sign: char| !sign.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    if words.is_empty() { "lesson".to_owned() } else { words.join("-") }
}
