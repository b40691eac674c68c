//! A shipped lesson as the build prepares it: one JSON file that needs neither the TOML nor the Markdown parser.

use std::collections::BTreeMap;

use engine::{InputError, Scenario};
use serde::Deserialize;
use serde_json::{Value, json};

use crate::template::Template;
use crate::{Goal, Lesson, read};

const CODE: &str = "lesson.invalid";

/// A lesson with everything that it needs to open.
#[derive(Clone, Debug, Deserialize)]
pub struct Prepared {
    /// The lesson, without its acceptance checks.
    pub lesson: Lesson,
    /// Its scenarios, by name.
    pub scenarios: Vec<(String, Scenario)>,
    /// What [`Template::render`] returns for each of its texts, by [`Template::markdown`].
    pub html: BTreeMap<String, String>,
}

impl Prepared {
    /// Reads what [`Prepared::json`] wrote.
    pub fn from_json(text: &str) -> Result<Prepared, InputError> {
        let file: Prepared = crate::scenario_file::json_text(text, CODE)?;
        Ok(Prepared { lesson: file.lesson.prepared()?, ..file })
    }

    /// The file for the lesson with this TOML text and these scenarios.
    pub fn json(text: &str, scenarios: &BTreeMap<String, Scenario>) -> Result<String, InputError> {
        let mut tree = read::any_tree(text).map_err(|refused| refused.input_error(CODE))?;
        if let Value::Object(fields) = &mut tree {
            fields.retain(|name, _| name != "check");
        }
        let templates = templates(&Lesson::from_toml(text)?);
        let html: BTreeMap<&str, String> = templates.iter().map(|text| (&*text.markdown, text.render())).collect();
        Ok(json!({ "lesson": tree, "scenarios": Vec::from_iter(scenarios), "html": html }).to_string())
    }
}

fn templates(lesson: &Lesson) -> Vec<Template> {
    let questions = lesson
        .predictions
        .iter()
        .flat_map(|prediction| [&prediction.question, &prediction.after].into_iter().chain(prediction.replies()));
    let fixed = [&lesson.question, &lesson.intro, &lesson.takeaway, &lesson.fine_print].into_iter().chain(questions);
    let steps = lesson.acts.iter().flat_map(|act| &act.steps);
    let texts =
        steps.flat_map(|step| [&step.caption, &step.watch].into_iter().chain(step.goal.iter().flat_map(Goal::prose)));
    let captions = texts.map(|text| Template::of_caption(text, |_| String::new()));
    fixed.map(|text| Template::fixed(text)).chain(captions).collect()
}
