//! Keeps a prediction true of the run that it is asked about.
//!
//! A question is worded for the lesson's own run, apart from the settings that it `follows`. The learner's
//! changes are undone before it is asked. Those of the embedding page are kept, and the question is left out.

use course::{Prediction, Settings};

use super::binding;
use super::place::Place;
use super::stage::Stage;

#[derive(Clone, Debug, Default)]
pub(super) struct Questions {
    /// The next step's prediction is on screen.
    pub is_asking: bool,
    /// The predictions of the open act that the settings of the embedding page make untrue.
    unfit: Vec<String>,
}

impl Questions {
    /// The questions at a step that has just been entered.
    pub fn new(stage: &Stage) -> Questions {
        let asked = stage.act().steps.iter().filter_map(|step| stage.lesson().prediction(step.ask.as_ref()?));
        let unfit = asked.filter(|prediction| !contradicted(stage, stage.place, prediction).is_empty());
        Questions { is_asking: false, unfit: unfit.map(|prediction| prediction.id.clone()).collect() }
    }

    /// The prediction of the next step, unless it was answered or skipped, or does not fit the page's settings.
    pub fn next(&self, stage: &Stage) -> Option<String> {
        stage.path().next_step()?.ask.clone().filter(|id| self.is_open(stage, id))
    }

    pub fn has_any_ahead(&self, stage: &Stage) -> bool {
        let ahead = &stage.act().steps[stage.place.steps_taken()..];
        ahead.iter().filter_map(|step| step.ask.as_ref()).any(|id| self.is_open(stage, id))
    }

    fn is_open(&self, stage: &Stage, prediction: &String) -> bool {
        !is_settled(stage, prediction) && !self.unfit.contains(prediction)
    }
}

/// Whether a prediction was answered or skipped.
pub(super) fn is_settled(stage: &Stage, prediction: &str) -> bool {
    let slug = &stage.lesson().slug;
    stage.opening.verdicts.of(slug, prediction).is_some() || stage.opening.progress.answered(slug, prediction).is_some()
}

/// Whether the page's settings keep a prediction from being asked before the step at `place`.
pub(super) fn is_left_out(stage: &Stage, place: Place, prediction: &str) -> bool {
    let before = Place { step: place.step.and_then(|step| step.checked_sub(1)), ..place };
    stage.lesson().prediction(prediction).is_some_and(|prediction| !contradicted(stage, before, prediction).is_empty())
}

/// The names of the page's settings that change the run in a way that the question does not follow.
fn contradicted(stage: &Stage, place: Place, prediction: &Prediction) -> Vec<String> {
    let settings = &stage.opening.settings;
    let Some(follows) = prediction.follows.as_ref().filter(|_| *settings != Settings::default()) else {
        return Vec::new();
    };
    let Ok(script) = stage.opening.script(place.act, settings) else { return Vec::new() };
    let mut changed = binding::changed_settings(script.scenario, &script.written_settings(place.step), settings);
    changed.retain(|name| !follows.contains(name));
    changed
}
