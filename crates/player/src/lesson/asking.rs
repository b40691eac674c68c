//! Keeps a prediction true of the run that it is asked about.
//!
//! A question is worded for the lesson's own run, apart from the settings that it `follows`. The learner's other
//! changes are undone before it is asked. Those of the embedding page are kept, and the question is left out.

use course::{Prediction, Settings};

use super::binding;
use super::runner::LessonRunner;
use crate::player::Player;

impl LessonRunner {
    /// Returns to the run that a question is worded for. Returns whether that undid a change.
    pub(super) async fn return_to_question(&mut self, player: &mut Player, id: &str) -> bool {
        let Some(prediction) = self.lesson().prediction(id).filter(|asked| asked.follows.is_some()) else {
            return false;
        };
        let contradicted = self.contradicted(prediction, &self.own);
        if contradicted.is_empty() && !self.is_forked(player) {
            return false;
        }
        let mut kept = Settings::default();
        for (name, value) in self.own.entries().iter().filter(|(name, _)| !contradicted.contains(name)) {
            // The value was read from these settings.
            kept.set(name, value).ok();
        }
        // The remaining settings may have been valid only together with an undone one.
        self.replay_to(player, self.place, kept).await.is_ok()
            || self.replay_to(player, self.place, Settings::default()).await.is_ok()
    }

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
