//! What a lesson shows beside its picture, and the path that its buttons follow.

use std::collections::BTreeMap;

use course::template::escape_braces;
use course::{Step, Template};
use moves::variation;
use picture::Tone;

use super::binding::Prose;
use super::goal::{GoalPage, GoalState};
use super::opening::Place;
use super::runner::LessonRunner;
use crate::player::Player;

/// The text and the buttons of the present step.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Page {
    /// The step's number on its path, from 1. An introduction has the number of the step before it.
    pub number: usize,
    /// The steps of that path.
    pub count: usize,
    /// The id of the act.
    pub act: String,
    /// The id of the step; `None` on an introduction.
    pub step: Option<String>,
    /// Plain text.
    pub heading: String,
    /// Markdown, with names and numbers filled in.
    pub text: String,
    /// The same text with slots for those values.
    pub template: Template,
    /// The color of each `show:` name in the text.
    pub tones: BTreeMap<String, Tone>,
    /// The step's text describes the lesson's run, and another is on screen. Offer to return.
    pub has_diverged: bool,
    /// What to watch. It is shown instead of the heading and the text.
    pub watch: Option<Prose>,
    /// The heading and the text are empty until the goal is over.
    pub goal: Option<GoalPage>,
    /// The configs that decide the result, as `name=value`.
    pub configs: Vec<String>,
    /// The step is playing.
    pub is_running: bool,
    /// The id of the prediction to ask now, in place of the text.
    pub question: Option<String>,
    /// Going on has returned to the lesson's run, which undid changes of the user.
    pub has_undone: bool,
    /// The id of the prediction that this step has settled.
    pub verdict: Option<String>,
    /// The ids of replaced predictions that the user had answered.
    pub earlier_verdicts: Vec<String>,
    /// The label of the button; `None` on the last step.
    pub next: Option<String>,
    /// Whether there is a step before.
    pub can_go_back: bool,
    /// The last step of the path has reached its end.
    pub is_finished: bool,
    /// Why the step's settings or commands were refused.
    pub problem: Option<String>,
}

impl LessonRunner {
    /// What to show now.
    pub fn page(&self, player: &Player) -> Page {
        let places = self.places();
        let steps = places.iter().filter(|place| place.1.is_some());
        let (has_ended, is_watching) = (self.has_ended(player), self.is_watching(player));
        let next = match self.goal_state() {
            Some(GoalState::Open) => Some("Show me".to_owned()),
            state if is_watching || state == Some(GoalState::Showing) => Some("Skip to the result".to_owned()),
            _ if self.open_question().is_some() && !self.is_asking => Some("Make a prediction".to_owned()),
            _ => self.next_place().map(|_| self.bound.next_label.clone()),
        };
        let end = self.taken.attempt.as_ref().map_or(self.taken.stop, |attempt| attempt.end);
        let earlier = self.step().into_iter().flat_map(|step| &step.asked_before);
        let mut page = Page {
            number: steps.clone().filter(|place| **place <= self.place).count(),
            count: steps.count(),
            act: self.act().id.clone(),
            step: self.step().map(|step| step.id.clone()),
            has_diverged: !self.mismatches(player).is_empty(),
            watch: is_watching.then(|| self.bound.watch.clone()),
            goal: self.goal.as_ref().map(|goal| goal.page.clone()),
            configs: self.configs(player),
            earlier_verdicts: earlier.filter(|id| has_ended && self.is_settled(id)).cloned().collect(),
            is_running: player.transport.is_playing_to(end),
            question: self.open_question().filter(|_| self.is_asking),
            has_undone: self.has_undone && !self.is_on_detour(player),
            verdict: self.step().and_then(|step| step.ask.clone()).filter(|id| has_ended && self.is_settled(id)),
            is_finished: next.is_none() && has_ended && self.step().is_some(),
            next,
            can_go_back: self.is_asking || self.previous_place().is_some(),
            problem: self.taken.refused.as_ref().map(ToString::to_string).or_else(|| self.unbound_name()),
            ..Page::default()
        };
        if page.step.is_some() {
            let Prose { text, template, tones } = self.bound.caption.clone();
            (page.heading, page.text, page.template, page.tones) = (self.bound.heading.clone(), text, template, tones);
        } else {
            let text = if self.place.0 == 0 { &self.lesson().intro } else { &self.lesson().question };
            page.heading = self.act().title.clone();
            (page.text, page.template) = (text.clone(), Template::fixed(text));
        }
        page
    }

    /// A binding that has no value although the user has changed nothing is the author's mistake.
    fn unbound_name(&self) -> Option<String> {
        self.step()?;
        let name = self.bound.unbound.first().filter(|_| self.lesson().is_own && self.own == self.opening.settings)?;
        Some(format!("The lesson's text uses {{{name}}}, which has no value in this step."))
    }

    /// Whether the step is on its way to a result that its text would give away.
    pub(super) fn is_watching(&self, player: &Player) -> bool {
        let is_pending = !self.is_reported && !self.has_ended(player) && !self.is_forked(player);
        is_pending && self.goal.is_none() && !self.bound.watch.text.is_empty()
    }

    /// The configs that the step shows, as `name=value`.
    fn configs(&self, player: &Player) -> Vec<String> {
        let shown = |setting: &String| {
            let value =
                variation::current(player.timeline(0).scenario(), setting).or_else(|| self.settings.get(setting))?;
            Some(format!("{}={value}", setting.split_once('.').map_or(setting.as_str(), |(_, config)| config)))
        };
        self.listed_configs().iter().filter_map(shown).collect()
    }

    pub(super) fn listed_configs(&self) -> &[String] {
        self.step().and_then(|step| step.configs.as_ref()).unwrap_or(&self.act().configs)
    }

    /// Whether the step's `done` condition holds at the playhead; `None` if it has none.
    pub fn is_done(&self, player: &mut Player) -> Option<bool> {
        self.opening.script(self.place.0, &self.own).ok()?.is_done(self.place.1?, &self.taken, player)
    }

    /// The main path, or the open act alone if that is off the path.
    fn places(&self) -> Vec<Place> {
        let acts = &self.lesson().acts;
        let is_alone = self.opening.only_act || self.act().deeper;
        let is_on_path =
            |act: &usize| *act == self.place.0 || (!is_alone && !acts[*act].deeper && acts[*act].later.is_none());
        let places = |act: usize| {
            let introduction = Some(self.opening.first_place(act)).filter(|place| place.1.is_none());
            introduction.into_iter().chain((0..acts[act].steps.len()).map(move |step| (act, Some(step))))
        };
        (0..acts.len()).filter(is_on_path).flat_map(places).collect()
    }

    pub(super) fn next_place(&self) -> Option<Place> {
        self.places().into_iter().find(|place| *place > self.place)
    }

    pub(super) fn previous_place(&self) -> Option<Place> {
        self.places().into_iter().rev().find(|place| *place < self.place)
    }

    fn next_step(&self) -> Option<&Step> {
        let (act, step) = self.next_place()?;
        self.lesson().acts[act].steps.get(step?)
    }

    /// The label of the step's button, before its bindings are replaced.
    pub(super) fn next_action_label(&self) -> String {
        let label = self.next_step().and_then(|step| step.action.as_ref()).map(|action| action.label.clone());
        label.filter(|label| !label.is_empty()).unwrap_or_else(|| match self.next_place() {
            Some((act, _)) if act != self.place.0 => format!("Next: {}", escape_braces(&self.lesson().acts[act].title)),
            _ => "Continue".to_owned(),
        })
    }

    fn is_settled(&self, prediction: &str) -> bool {
        let slug = &self.lesson().slug;
        self.verdicts().of(slug, prediction).is_some() || self.progress().answered(slug, prediction).is_some()
    }

    fn is_open(&self, prediction: &String) -> bool {
        !self.is_settled(prediction) && !self.unfit_questions.contains(prediction)
    }

    /// The prediction of the next step, unless it was answered or skipped, or does not fit the page's settings.
    pub(super) fn open_question(&self) -> Option<String> {
        self.next_step()?.ask.clone().filter(|id| self.is_open(id))
    }

    pub(super) fn has_question_ahead(&self) -> bool {
        let ahead = &self.act().steps[self.place.1.map_or(0, |step| step + 1)..];
        ahead.iter().filter_map(|step| step.ask.as_ref()).any(|id| self.is_open(id))
    }
}
