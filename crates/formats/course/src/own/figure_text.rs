//! A lesson's scenario as figure text. The caller supplies the compiler, which depends on this crate.

use std::collections::BTreeMap;

use engine::{InputError, Scenario};

use super::error::FileError;
use super::source::Source;
use crate::diagnostic::Diagnostic;
use crate::lesson::{Act, Headline};

/// The code of the error for figure text that is read without a compiler.
pub const NEEDS_COMPILER: &str = "lesson.figure_text";

/// The lines of its diagnostics count from the start of the figure text.
pub type FigureCompiler = fn(&str) -> Result<FigureScenario, Vec<Diagnostic>>;

/// What a lesson takes from figure text.
#[derive(Debug)]
pub struct FigureScenario {
    pub scenario: Scenario,
    pub view: &'static str,
    pub focus: Option<String>,
    pub select: Option<String>,
    pub layers: Option<Vec<String>>,
    pub headline: Option<String>,
    pub lead: Option<String>,
    pub labels: BTreeMap<String, String>,
    pub icons: BTreeMap<String, String>,
    pub warnings: Vec<Diagnostic>,
}

impl FigureScenario {
    /// Fills in what an act leaves open. Only the labels and the icons apply in another view.
    pub(super) fn frame(&self, act: &mut Act) {
        for (name, label) in &self.labels {
            act.labels.entry(name.clone()).or_insert_with(|| label.clone());
        }
        for (name, icon) in &self.icons {
            act.icons.entry(name.clone()).or_insert_with(|| icon.clone());
        }
        let view = act.view.get_or_insert_with(|| self.view.to_owned());
        if view != self.view {
            return;
        }
        let mut headlines = [Headline::Stopped, Headline::Moved, Headline::Unread].into_iter();
        act.headline = act.headline.or(headlines.find(|it| Some(it.id()) == self.headline.as_deref()));
        act.lead = act.lead.take().or(self.lead.clone());
        for step in act.steps.iter_mut().filter(|step| step.view.as_deref().is_none_or(|view| view == self.view)) {
            step.focus = step.focus.take().or(act.focus.clone()).or(self.focus.clone());
            step.layers = step.layers.take().or(act.layers.clone()).or(self.layers.clone());
            step.select = step.select.take().or(self.select.clone());
        }
    }
}

/// Gives problems their lines in the file.
pub(super) fn locate(source: &Source, problems: Vec<Diagnostic>) -> Vec<FileError> {
    let start = source.locate(InputError::new("lesson.invalid", "").at("scenario"));
    let opening = start.line.and_then(|line| source.text().lines().nth(line - 1)).unwrap_or_default();
    let after_quotes = opening.split_once("\"\"\"").or(opening.split_once("'''")).map(|(_, rest)| rest);
    // TOML drops a line end right after the opening quotes.
    let below = |line: usize| after_quotes.map_or(0, |rest| line.saturating_sub(usize::from(!rest.is_empty())));
    let located = |problem: Diagnostic| {
        let line = start.line.map(|first| first + below(problem.line.unwrap_or(1)));
        let error = InputError::new("lesson.invalid", problem.message).hint(problem.hint.unwrap_or_default());
        FileError { line, ..FileError::new(&start.file, error.at("scenario")) }
    };
    problems.into_iter().map(located).collect()
}
