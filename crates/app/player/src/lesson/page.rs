//! The text and controls that a lesson shows beside its picture.
//! An act is one part of a lesson. A prediction is a question that asks the learner what the next step will show.

use course::former_progress::FormerQuestion;
use std::collections::BTreeMap;

use course::Template;
use messages::tr;
use moves::variation;
use picture::Tone;

use super::asking::is_settled;
use super::binding::{Prose, escape};
use super::card::{GoalPage, GoalState};
use super::detour::Transition;
use super::runner::LessonRunner;
use super::shown_config::shown_config;
use super::stage::ActState;
use crate::player::Player;

/// The text and the buttons of the current step.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Page {
    /// The step number, counted from 1. An act's introduction uses the number of the previous step.
    pub number: usize,
    /// The total number of steps in the acts that the learner is currently going through.
    pub count: usize,
    /// The id of the act.
    pub act: String,
    /// The id of the step; `None` on an introduction.
    pub step: Option<String>,
    /// The heading, as plain text.
    pub heading: String,
    /// The step's text as Markdown, with its placeholders filled in.
    pub text: String,
    /// The step's text with its placeholders still separate from their values.
    pub template: Template,
    /// The color of each picture item that the text refers to with a `show:` link.
    pub tones: BTreeMap<String, Tone>,
    /// Whether the run on screen differs from the run that the text describes. The page then offers a Return button.
    pub has_diverged: bool,
    /// A line that tells the learner what to watch. It replaces the heading and the text while the step plays.
    pub watch: Option<Prose>,
    /// The step's goal. The heading and the text are empty until the goal has ended.
    pub goal: Option<GoalPage>,
    /// The configs that decide the result, as `name=value`.
    pub configs: Vec<String>,
    /// Whether the step is playing.
    pub is_running: bool,
    /// The id of the prediction to ask now, in place of the text.
    pub question: Option<String>,
    /// Whether advancing to this step undid the learner's changes.
    pub has_undone: bool,
    /// Names the lesson's solution of the last goal, if it has replaced the learner's solution.
    pub difference: Option<String>,
    /// The id of the prediction whose answer this step reveals.
    pub verdict: Option<String>,
    /// The questions that are no longer asked, and whose stored results this step shows.
    pub former_questions: Vec<FormerQuestion>,
    /// The label of the button that advances the lesson. It is `None` on the last step.
    pub next: Option<String>,
    /// Whether there is a previous step.
    pub can_go_back: bool,
    /// Whether the last step has finished playing.
    pub is_finished: bool,
    /// Why the step's settings or commands were refused.
    pub problem: Option<String>,
}

impl LessonRunner {
    /// Returns the label of the button that advances the lesson, or `None` on the last step.
    fn button_label(&self, is_watching: bool) -> Option<String> {
        match self.goal.as_ref().map(|goal| goal.page().state) {
            Some(GoalState::Open) => Some(tr!("Show me").to_owned()),
            state if is_watching || state == Some(GoalState::Showing) => Some(tr!("Skip to the result").to_owned()),
            _ if self.questions.next(&self.stage).is_some() && !self.questions.is_asking => {
                Some(tr!("Make a prediction").to_owned())
            }
            _ => self.stage.path().next().map(|_| match self.text.bound.next_label.as_str() {
                "" => self.stage.path().default_label(),
                label => label.to_owned(),
            }),
        }
    }

    /// Returns the content to show for the current step.
    pub fn page(&self, player: &Player) -> Page {
        let _language = self.language().enter();
        let places = self.stage.path().places();
        let steps = places.iter().filter(|place| place.step.is_some());
        let has_ended = self.has_ended(player);
        let is_watching = self.is_watching(player);
        let next = self.button_label(is_watching);
        let question = if self.questions.is_asking { self.questions.next(&self.stage) } else { None };

        // The answer to a prediction is revealed only after its step has played.
        let is_revealed = |id: &str| has_ended && is_settled(&self.stage, id);
        let verdict = self.step().and_then(|step| step.ask.clone()).filter(|id| is_revealed(id));
        let is_of_step = |question: &&FormerQuestion| self.step().is_some_and(|step| step.id == question.step);
        let former = self.stage.opening.former_questions.iter().filter(is_of_step);

        // A refused action matters more than a placeholder without a value.
        let refusal = self.stage.taken.refused.as_ref().map(ToString::to_string);
        let problem = refusal.or_else(|| self.text.unbound_name(&self.stage));

        let mut page = Page {
            number: steps.clone().filter(|place| **place <= self.stage.place).count(),
            count: steps.count(),
            act: self.act().id.clone(),
            step: self.step().map(|step| step.id.clone()),
            has_diverged: !self.mismatches(player).is_empty(),
            watch: is_watching.then(|| self.text.bound.watch.clone()),
            goal: self.goal.as_ref().map(|goal| self.stage.translated(goal.page_at(player))),
            configs: configs(&self.stage, player),
            former_questions: former.filter(|question| is_revealed(&question.id)).cloned().collect(),
            is_running: player.transport.is_playing_to(self.stop()) || player.is_replaying(),
            question,
            verdict,
            is_finished: next.is_none() && has_ended && self.step().is_some(),
            next,
            can_go_back: self.questions.is_asking || self.stage.path().previous().is_some(),
            problem,
            ..Page::default()
        };

        // The note about undone changes stays only until the learner changes the run again.
        if let Transition::Undone(named) = &self.stage.detour.transition
            && !self.stage.detour.is_active(player)
        {
            page.has_undone = true;
            page.difference = named.clone();
        }

        // A step shows its bound text, and an introduction shows fixed text under the act's title.
        if page.step.is_some() {
            let Prose { text, template, tones } = self.text.bound.caption.clone();
            page.heading = self.text.bound.heading.clone();
            page.text = text;
            page.template = template;
            page.tones = tones;
        } else {
            let text = match (self.stage.place.act, page.number) {
                (0, _) => self.lesson().intro.as_str(),
                (_, 0) => self.lesson().question.as_str(),
                _ => &escape(tr!("This part starts a new simulation. The picture shows its setup.")),
            };
            page.heading = self.act().plain_title();
            page.text = text.to_owned();
            page.template = Template::fixed(text);
        }
        page
    }

    /// Returns the headings and captions of the earlier steps, in order.
    pub fn earlier_texts(&self) -> Vec<(&str, &Prose)> {
        let here = self.stage.place;
        let path = self.stage.path().places();
        self.text.earlier(&|place| path.contains(&place) && (place < here || place == here && self.questions.is_asking))
    }

    /// Whether the step's text is hidden because the step is still playing and the text would reveal the result.
    pub(super) fn is_watching(&self, player: &Player) -> bool {
        let is_pending = !self.is_reported && !self.has_ended(player) && !self.stage.detour.is_forked(player);
        is_pending && self.goal.is_none() && !self.text.bound.watch.text.is_empty()
    }

    /// Whether the step's `done` condition is met at the current time. `None` if the step has no such condition.
    pub fn is_done(&self, player: &mut Player) -> Option<bool> {
        self.stage.opening.script(self.stage.place.act, &self.stage.detour.own).ok()?.is_done(
            self.stage.place.step?,
            &self.stage.taken,
            player,
        )
    }
}

/// Returns the configs that the step shows, as `name=value`.
fn configs(stage: &ActState, player: &Player) -> Vec<String> {
    let shown = |setting: &String| {
        let value =
            variation::current(player.timeline(0).scenario(), setting).or_else(|| stage.settings.get(setting))?;
        Some(shown_config(player.timeline(0).scenario(), setting, &value))
    };
    stage.listed_configs().iter().filter_map(shown).collect()
}
