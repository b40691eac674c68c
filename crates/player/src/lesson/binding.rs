//! A step's text bound to the simulation, and whether it is still true.

use std::collections::BTreeMap;

use audit::Audit;
use course::query::{Reading, Run};
use course::template::replace_names;
use course::{Settings, Step, Template};
use engine::order;
use engine::{Scenario, Snapshot};
use picture::{Picture, Tone};

/// What the names in a text are read from, all at the end of its step.
pub struct Sources<'a> {
    pub picture: Option<&'a Picture>,
    pub snapshot: &'a Snapshot,
    pub audit: &'a Audit,
    pub settings: &'a Settings,
}

/// A step's heading and caption, with their bindings replaced.
#[derive(Clone, Debug, Default)]
pub struct BoundText {
    pub heading: String,
    /// Markdown.
    pub text: String,
    pub template: Template,
    pub tones: BTreeMap<String, Tone>,
    /// Why the text is not true of the run.
    pub mismatches: Vec<String>,
    /// The names in braces that have no value.
    pub unbound: Vec<String>,
    /// The numbers and `requires` entries that are wrong.
    pub false_claims: Vec<String>,
}

/// The names that a Markdown text points at with `[words](show:NAME)`.
pub fn shown_names(text: &str) -> Vec<&str> {
    text.split("](show:").skip(1).filter_map(|rest| Some(rest.split_once(')')?.0)).collect()
}

/// Plain text as Markdown that reads the same.
pub fn escape(text: &str) -> String {
    let mut escaped = String::new();
    for character in text.chars() {
        if "\\`*_[]<>#&".contains(character) {
            escaped.push('\\');
        }
        escaped.push(if character.is_control() { ' ' } else { character });
    }
    escaped
}

impl Sources<'_> {
    fn read(&self, name: &str) -> Option<String> {
        if let Some(fact) = self.picture.and_then(|picture| picture.facts.get(name)) {
            return Some(fact.clone());
        }
        if let Some(setting) = name.strip_prefix("setting.") {
            return self.settings.get(setting);
        }
        Some(match Run::new(self.snapshot, self.audit, &[]).read(name).ok()? {
            Reading::Numbers(numbers) => units::list(numbers.iter().map(u64::to_string)),
            other => other.to_string(),
        })
    }

    /// Replaces each `{name}`. Values are user text: they stay text in Markdown. `{{` and `}}` stand for braces.
    pub fn bind(&self, template: &str, is_markdown: bool, unbound: &mut Vec<String>) -> String {
        replace_names(template, &mut |name, written| {
            let is_in_target = written.rsplit_once("](").is_some_and(|(_, target)| !target.contains(')'));
            let is_in_code = written.matches('`').count() % 2 == 1;
            match self.read(name) {
                Some(value) if !is_markdown => value,
                Some(value) if is_in_code => value.replace('`', "'"),
                Some(value) if !is_in_target => escape(&value),
                Some(value) if !value.contains(|sign: char| sign.is_whitespace() || "()\\".contains(sign)) => value,
                _ => {
                    unbound.push(name.to_owned());
                    format!("{{{name}}}")
                }
            }
        })
    }

    /// Binds the heading and caption of a step, and checks its claims.
    pub fn bind_step(&self, step: &Step) -> BoundText {
        let (mut unbound, mut false_claims) = (Vec::new(), Vec::new());
        let heading = self.bind(step.heading.as_deref().unwrap_or_default(), false, &mut unbound);
        let text = self.bind(&step.caption, true, &mut unbound);
        let template = Template::of_caption(&step.caption, |name| self.read(name).unwrap_or_default());
        let differs = |name: &str, found: Option<String>, wanted: &str| match found {
            Some(found) => format!("{name} is {found:?}, not {wanted:?}"),
            None => format!("{name} has no value"),
        };
        for (name, wanted) in &step.requires {
            let found = self.read(name);
            let holds = |found: &String| wanted.strip_prefix('!').map_or(found == wanted, |unwanted| found != unwanted);
            if !found.as_ref().is_some_and(holds) {
                false_claims.push(differs(name, found, wanted));
            }
        }
        for claim in &step.claims {
            let found = self.read(&claim.source);
            if !found.as_ref().is_some_and(|found| claim.states(found)) {
                false_claims.push(differs(&claim.source, found, &claim.text));
            }
        }
        let tone = |name: &str| Some((name.to_owned(), self.picture?.tone_of(name)?));
        let tones = order::map(shown_names(&text).into_iter().filter_map(tone));
        let mismatches = unbound.iter().map(|name| format!("{{{name}}} has no value")).chain(false_claims.clone());
        BoundText { heading, text, template, tones, mismatches: mismatches.collect(), unbound, false_claims }
    }
}

/// The names of the user's own settings that make a difference to the lesson's.
pub fn changed_settings(scenario: &Scenario, written: &Settings, own: &Settings) -> Vec<String> {
    let effect = |settings: &Settings| (settings.apply(scenario).ok(), settings.compare.clone(), settings.grow);
    let unchanged = effect(written);
    let matters = |(name, value): &(String, String)| {
        let mut changed = written.clone();
        changed.set(name, value).is_err() || effect(&changed) != unchanged
    };
    own.entries().into_iter().filter(matters).map(|(name, _)| name).collect()
}

/// The settings without those that `other` has, for which `is_dropped` holds of both values.
pub fn without(settings: &Settings, other: &Settings, is_dropped: impl Fn(&str, &str) -> bool) -> Settings {
    let mut kept = Settings::default();
    for (name, value) in settings.entries() {
        if !other.get(&name).is_some_and(|theirs| is_dropped(&value, &theirs)) && kept.set(&name, &value).is_err() {
            return settings.clone();
        }
    }
    kept
}
