//! The learner's completed steps and answers, and how the browser stores them.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Map, Value};

use crate::predict::Answer;
use crate::stored;

/// Completed steps and answers for all lessons.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Progress {
    /// By lesson slug.
    pub lessons: BTreeMap<String, LessonProgress>,
}

/// Progress in one lesson.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LessonProgress {
    /// Ids of completed steps.
    pub steps: BTreeSet<String>,
    /// Given answers by prediction id.
    pub answers: BTreeMap<String, Answer>,
}

impl Progress {
    /// Practice items and incidents are stored as the steps of a lesson with this slug.
    pub const PRACTICE: &str = "practice";

    /// Reads stored progress, without the entries that are damaged or unknown.
    pub fn from_json(text: &str) -> Progress {
        let mut progress = Progress::default();
        for (slug, lesson) in stored::fields(&stored::parse(text)["lessons"]) {
            for step in stored::items(&lesson["steps"]).iter().filter_map(Value::as_str) {
                progress.complete(slug, step);
            }
            for (id, answer) in stored::fields(&lesson["answers"]) {
                stored::read(answer).into_iter().for_each(|answer| progress.answer(slug, id, answer));
            }
        }
        progress
    }

    /// Text to store.
    pub fn to_json(&self) -> String {
        self.add_to_json("{}", &Progress::default())
    }

    /// Adds the steps and answers that are new since `before` to stored text, and keeps all else in it.
    pub fn add_to_json(&self, text: &str, before: &Progress) -> String {
        let mut root = stored::parse(text);
        for (slug, own) in self.lessons.iter().filter(|(slug, own)| before.lessons.get(*slug) != Some(own)) {
            let steps = stored::place(&mut root, &["lessons", slug, "steps"]);
            let mut list = stored::items(steps).to_vec();
            for step in own.steps.iter().filter(|step| !before.is_complete(slug, step)) {
                if !list.iter().any(|other| other == step) {
                    list.push(step.as_str().into());
                }
            }
            *steps = Value::Array(list);
            let answers = stored::place(&mut root, &["lessons", slug, "answers"]);
            if !answers.is_object() {
                *answers = Value::Object(Map::new());
            }
            for (id, answer) in own.answers.iter().filter(|(id, answer)| before.answered(slug, id) != Some(answer)) {
                answers[id] = stored::write(answer);
            }
        }
        root.to_string()
    }

    /// Removes a lesson from stored text, and keeps all else in it.
    pub fn remove_from_json(text: &str, lesson: &str) -> String {
        let mut root = stored::parse(text);
        root.get_mut("lessons").into_iter().for_each(|lessons| stored::remove(lessons, lesson));
        root.to_string()
    }

    /// Marks a step as complete; true if it was not before.
    pub fn complete(&mut self, lesson: &str, step: &str) -> bool {
        self.lessons.entry(lesson.to_string()).or_default().steps.insert(step.to_string())
    }

    pub fn is_complete(&self, lesson: &str, step: &str) -> bool {
        self.lessons.get(lesson).is_some_and(|progress| progress.steps.contains(step))
    }

    pub fn answer(&mut self, lesson: &str, prediction: &str, answer: Answer) {
        self.lessons.entry(lesson.to_string()).or_default().answers.insert(prediction.to_string(), answer);
    }

    /// The answer given to a prediction.
    pub fn answered(&self, lesson: &str, prediction: &str) -> Option<&Answer> {
        self.lessons.get(lesson)?.answers.get(prediction)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn progress_is_stored_in_the_released_format() {
        let mut progress = Progress::default();
        assert!(progress.complete("grow", "before"));
        assert!(!progress.complete("grow", "before"));
        progress.answer("asked", "move", Answer::choice("user-3"));
        let lessons = json!({
            "grow": { "steps": ["before"], "answers": {} },
            "asked": { "steps": [], "answers": { "move": ["user-3"] } },
        });
        assert_eq!(stored::parse(&progress.to_json()), json!({ "lessons": lessons }));
        assert_eq!(Progress::from_json(&progress.to_json()), progress);
    }

    #[test]
    fn unknown_fields_and_damaged_entries_cost_nothing_and_are_kept() {
        let mut root = json!({
            "streak": 3,
            "lessons": {
                "a": { "steps": ["one", 7], "answers": { "odd": { "x": 1 }, "fine": true }, "seen_at": 5 },
                "b": "damaged",
            },
        });
        let before = Progress::from_json(&root.to_string());
        assert!(before.is_complete("a", "one"));
        assert_eq!(before.answered("a", "fine"), Some(&Answer::YesNo(true)));
        let mut after = before.clone();
        after.complete("a", "two");
        let text = after.add_to_json(&root.to_string(), &before);
        root["lessons"]["a"]["steps"] = json!(["one", 7, "two"]);
        assert_eq!(stored::parse(&text), root);
        assert_eq!(
            stored::parse(&Progress::remove_from_json(&text, "a")),
            json!({ "streak": 3, "lessons": { "b": "damaged" } })
        );
    }

    #[test]
    fn text_of_any_other_shape_starts_anew() {
        let mut progress = Progress::default();
        progress.complete("a", "one");
        for text in ["", "{ broken", "null", "[1]", r#"{"lessons":4}"#, r#"{"lessons":{"a":{"steps":1,"answers":[]}}}"#]
        {
            assert_eq!(Progress::from_json(text), Progress::default());
            assert_eq!(progress.add_to_json(text, &Progress::default()), progress.to_json());
        }
    }

    #[test]
    fn a_tab_neither_removes_nor_restores_what_another_has_changed() {
        let before = Progress::from_json(r#"{"lessons":{"a":{"steps":["forgotten"],"answers":{"q":1}}}}"#);
        let mut after = before.clone();
        after.complete("a", "mine");
        let text = after.add_to_json(r#"{"lessons":{"a":{"steps":["theirs"],"answers":{"q":2}}}}"#, &before);
        assert_eq!(stored::parse(&text)["lessons"]["a"], json!({ "steps": ["theirs", "mine"], "answers": { "q": 2 } }));
    }
}
