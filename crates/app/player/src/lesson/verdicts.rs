//! The correct answer to each prediction, as it was when the user answered or skipped it.
//!
//! The step after a question changes the run that it was about, so the answer is never computed again.

use std::collections::BTreeMap;

use course::{Answer, Prediction, Settings, stored};
use engine::Scenario;

use crate::simulated::Simulated;

/// The correct answer at the time of the guess, or the reason why the run has none.
pub type Verdict = Result<Answer, String>;

/// The verdicts over all lessons, by lesson slug and prediction id. It is stored as JSON by the page.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Verdicts(BTreeMap<String, BTreeMap<String, Verdict>>);

impl Verdicts {
    /// Reads stored verdicts, without those that are damaged or unknown.
    pub fn from_json(text: &str) -> Verdicts {
        let mut verdicts = Verdicts::default();
        for (slug, lesson) in stored::fields(&stored::parse(text)) {
            for (id, verdict) in stored::fields(lesson) {
                verdicts.0.entry(slug.clone()).or_default().extend(stored::read(verdict).map(|it| (id.clone(), it)));
            }
        }
        verdicts
    }

    /// Adds the verdicts that are new since `before` to stored text, and keeps all else in it.
    pub fn add_to_json(&self, text: &str, before: &Verdicts) -> String {
        let mut root = stored::parse(text);
        for (slug, lesson) in &self.0 {
            for (id, verdict) in lesson.iter().filter(|(id, verdict)| before.of(slug, id) != Some(verdict)) {
                *stored::place(&mut root, &[slug, id]) = stored::write(verdict);
            }
        }
        root.to_string()
    }

    /// Removes a lesson from stored text, and keeps all else in it.
    pub fn remove_from_json(text: &str, lesson: &str) -> String {
        let mut root = stored::parse(text);
        stored::remove(&mut root, lesson);
        root.to_string()
    }

    /// The verdict on a prediction, if it has been guessed or skipped.
    pub fn of(&self, lesson: &str, prediction: &str) -> Option<&Verdict> {
        self.0.get(lesson)?.get(prediction)
    }

    /// Whether any prediction of a lesson has been guessed or skipped.
    pub fn has_lesson(&self, lesson: &str) -> bool {
        self.0.contains_key(lesson)
    }

    /// Computes the verdict on a scenario under settings. An existing verdict is kept.
    pub(super) async fn compute_once(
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

    /// Forgets a lesson.
    pub fn forget(&mut self, lesson: &str) {
        self.0.remove(lesson);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SCENARIO: &str = r#"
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
            compute: course::predict::Question::KeysThatDisagree { client: "librdkafka".to_owned() },
            commands: Vec::new(),
            after: String::new(),
            follows: None,
        };
        let scenario = course::scenario_from_text(SCENARIO).expect("scenario");
        let mut settings = Settings::default();
        let mut verdicts = Verdicts::default();
        let simulated = Simulated::default();
        let compute_once = |verdicts: &mut Verdicts, settings: &Settings| {
            slices::at_once(verdicts.compute_once("lesson", &prediction, (&scenario, settings), &simulated))
        };
        let first = compute_once(&mut verdicts, &settings);
        assert!(first.is_ok(), "{first:?}");
        settings.set("partitions", changed).expect("setting");
        assert_eq!(compute_once(&mut verdicts, &settings), first);
        let mut again = Verdicts::from_json(&verdicts.add_to_json("{}", &Verdicts::default()));
        assert_eq!(again.of("lesson", "keep"), Some(&first), "as it is stored");
        again.forget("lesson");
        let afresh = compute_once(&mut again, &settings);
        assert_eq!(afresh == first, is_equal_afresh, "{afresh:?}");
    }

    #[test]
    fn damaged_verdicts_and_those_of_another_tab_are_kept() {
        let text = r#"{"a":{"odd":{"Maybe":1},"theirs":{"Ok":2}},"b":7}"#;
        assert_eq!(Verdicts::from_json(text).of("a", "theirs"), Some(&Ok(Answer::Number(2))));
        let before = Verdicts::from_json(r#"{"a":{"forgotten":{"Ok":1}}}"#);
        let after = Verdicts::from_json(r#"{"a":{"forgotten":{"Ok":1},"mine":{"Err":"no"}}}"#);
        let text = after.add_to_json(text, &before);
        assert_eq!(text, r#"{"a":{"mine":{"Err":"no"},"odd":{"Maybe":1},"theirs":{"Ok":2}},"b":7}"#);
        assert_eq!(Verdicts::remove_from_json(&text, "a"), r#"{"b":7}"#);
    }

    #[test]
    fn a_verdict_stays_when_the_scenario_changes_until_the_lesson_is_forgotten() {
        check("1", false);
        check("3", true);
    }
}
