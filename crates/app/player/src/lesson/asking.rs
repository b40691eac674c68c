//! Ensures that a prediction question matches the simulation on screen.
//!
//! A question is written for the lesson's own run, and adapts only to the settings in its `follows` field. The
//! learner's changes are undone before the question is asked. The host page's settings are kept, so a question that
//! conflicts with them is skipped.

use course::{Prediction, Settings};

use super::binding;
use super::place::Place;
use super::stage::ActState;

#[derive(Clone, Debug, Default)]
pub(super) struct Questions {
    /// Whether the next step's prediction question is on screen.
    pub is_asking: bool,
    /// The ids of the current act's questions that conflict with the host page's settings.
    unfit: Vec<String>,
}

impl Questions {
    /// Creates the question state for a step that has just started.
    pub fn new(stage: &ActState) -> Questions {
        let asked = stage.act().steps.iter().filter_map(|step| stage.lesson().prediction(step.ask.as_ref()?));
        let unfit = asked.filter(|prediction| !contradicted(stage, stage.place, prediction).is_empty());
        Questions { is_asking: false, unfit: unfit.map(|prediction| prediction.id.clone()).collect() }
    }

    /// Returns the id of the next step's question. Returns `None` if the question was answered or skipped, or if it
    /// conflicts with the settings of the page that embeds the lesson.
    pub fn next(&self, stage: &ActState) -> Option<String> {
        stage.path().next_step()?.ask.clone().filter(|id| self.is_open(stage, id))
    }

    pub fn has_any_ahead(&self, stage: &ActState) -> bool {
        let ahead = &stage.act().steps[stage.place.steps_taken()..];
        ahead.iter().filter_map(|step| step.ask.as_ref()).any(|id| self.is_open(stage, id))
    }

    fn is_open(&self, stage: &ActState, prediction: &String) -> bool {
        !is_settled(stage, prediction) && !self.unfit.contains(prediction)
    }
}

/// Whether a prediction was answered or skipped.
pub(super) fn is_settled(stage: &ActState, prediction: &str) -> bool {
    let slug = &stage.lesson().slug;
    stage.opening.verdicts.of(slug, prediction).is_some() || stage.opening.progress.answered(slug, prediction).is_some()
}

/// Whether the question before the step at `place` is skipped because of the host page's settings.
pub(super) fn is_left_out(stage: &ActState, place: Place, prediction: &str) -> bool {
    let before = Place { step: place.step.and_then(|step| step.checked_sub(1)), ..place };
    stage.lesson().prediction(prediction).is_some_and(|prediction| !contradicted(stage, before, prediction).is_empty())
}

/// Lists the host page's settings that conflict with a question. A setting conflicts if it changes the run and is not
/// in the question's `follows` field.
fn contradicted(stage: &ActState, place: Place, prediction: &Prediction) -> Vec<String> {
    let settings = &stage.opening.settings;
    let Some(follows) = &prediction.follows else { return Vec::new() };
    if *settings == Settings::default() {
        return Vec::new();
    }
    let Ok(script) = stage.opening.script(place.act, settings) else { return Vec::new() };
    let mut changed = binding::changed_settings(script.scenario, &script.written_settings(place.step), settings);
    changed.retain(|name| !follows.contains(name));
    changed
}
