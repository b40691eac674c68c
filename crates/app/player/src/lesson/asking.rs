//! Keeps a prediction true of the run that it is asked about.
//!
//! A question is worded for the lesson's own run, apart from the settings that it `follows`. The learner's
//! changes are undone before it is asked. Those of the embedding page are kept, and the question is left out.

use course::{Prediction, Settings};

use super::binding;
use super::runner::LessonRunner;

impl LessonRunner {
    /// The predictions of the open act that the settings of the embedding page make untrue.
    pub(super) fn find_unfit_questions(&self) -> Vec<String> {
        let asked = self.act().steps.iter().filter_map(|step| self.lesson().prediction(step.ask.as_ref()?));
        let unfit = asked.filter(|prediction| !self.contradicted(prediction, &self.opening.settings).is_empty());
        unfit.map(|prediction| prediction.id.clone()).collect()
    }

    /// The names of the settings that change the run in a way that the question does not follow.
    fn contradicted(&self, prediction: &Prediction, settings: &Settings) -> Vec<String> {
        let Some(follows) = prediction.follows.as_ref().filter(|_| *settings != Settings::default()) else {
            return Vec::new();
        };
        let Ok(script) = self.opening.script(self.place.0, settings) else { return Vec::new() };
        let mut changed = binding::changed_settings(script.scenario, &script.written_settings(self.place.1), settings);
        changed.retain(|name| !follows.contains(name));
        changed
    }
}
