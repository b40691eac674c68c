//! The correct answer to each prediction, as it was when the user answered or skipped it.
//!
//! The step after a question changes the run that it was about, so the answer is never computed again.

use std::collections::BTreeMap;

use course::{Answer, Prediction, Settings};
use engine::Scenario;
use serde::{Deserialize, Serialize};

use crate::simulated::Simulated;

/// The engine's answer at the moment of the guess; the sentence of the reason if the stage had none.
pub type Verdict = Result<Answer, String>;

/// The verdicts over all lessons, by lesson slug and prediction id. It is stored as JSON by the page.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Verdicts(BTreeMap<String, BTreeMap<String, Verdict>>);

impl Verdicts {
    /// Reads what [`Verdicts::to_json`] wrote; what cannot be read counts as nothing.
    pub fn from_json(text: &str) -> Verdicts {
        serde_json::from_str(text).unwrap_or_default()
    }

    /// As JSON.
    pub fn to_json(&self) -> String {
        serde_json::to_string(self).expect("maps of text and answers are JSON")
    }

    /// The verdict on a prediction, if it has been guessed or skipped.
    pub fn of(&self, lesson: &str, prediction: &str) -> Option<&Verdict> {
        self.0.get(lesson)?.get(prediction)
    }

    /// Computes the verdict on a scenario under settings. The first one stays.
    pub(super) async fn freeze(
        &mut self,
        lesson: &str,
        prediction: &Prediction,
        (scenario, settings): (&Scenario, &Settings),
        simulated: &Simulated,
    ) -> Verdict {
        if let Some(verdict) = self.of(lesson, &prediction.id) {
            return verdict.clone();
        }
        let verdict = simulated.verdict(prediction, scenario, settings).await;
        self.0.entry(lesson.to_owned()).or_default().insert(prediction.id.clone(), verdict.clone());
        verdict
    }

    /// Replaces the verdicts of one lesson with those that `other` has for it.
    pub fn copy_lesson(&mut self, lesson: &str, other: &Verdicts) {
        self.forget(lesson);
        self.0.extend(other.0.get(lesson).map(|verdicts| (lesson.to_owned(), verdicts.clone())));
    }

    /// Forgets a lesson.
    pub fn forget(&mut self, lesson: &str) {
        self.0.remove(lesson);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const STAGE: &str = r#"
        name = "six-keys"
        [[topic]]
        name = "events"
        partitions = 3
        [[producer]]
        name = "orders-service"
        workload = { topic = "events", keys = ["user-1", "user-2", "user-3", "user-4", "user-5", "user-6"], value = "x", every = "1 s" }
    "#;

    fn check(changed: &str, is_equal_afresh: bool) {
        let prediction = Prediction {
            id: "keep".to_owned(),
            question: String::new(),
            act: None,
            compute: course::predict::Question::KeysThatStay { partitions: 8 },
            commands: Vec::new(),
            after: String::new(),
        };
        let stage = course::scenario_from_text(STAGE).expect("stage");
        let mut settings = Settings::default();
        let mut verdicts = Verdicts::default();
        let simulated = Simulated::default();
        let freeze = |verdicts: &mut Verdicts, settings: &Settings| {
            course::slices::at_once(verdicts.freeze("lesson", &prediction, (&stage, settings), &simulated))
        };
        let first = freeze(&mut verdicts, &settings);
        assert!(first.is_ok(), "{first:?}");
        settings.set("partitions", changed).expect("setting");
        assert_eq!(freeze(&mut verdicts, &settings), first);
        let mut again = Verdicts::from_json(&verdicts.to_json());
        assert_eq!(again.of("lesson", "keep"), Some(&first), "as it is stored");
        again.forget("lesson");
        let afresh = freeze(&mut again, &settings);
        assert_eq!(afresh == first, is_equal_afresh, "{afresh:?}");
    }

    #[test]
    fn a_verdict_stays_when_the_stage_changes_until_the_lesson_is_forgotten() {
        check("8", false);
        check("3", true);
    }
}
