//! Gives a view the explanations of the moment that it draws.

use std::rc::Rc;

use engine::Time;
use explain::{Explanation, Naming, Scope, Sources};
use messages::Language;

use crate::explainer::Answer;
use crate::{Input, Run, Subject};

impl Run<'_> {
    /// What is going on within a scope, most important first, in the picture's names and the current language.
    pub fn explain(&self, subject: &Subject, scope: Scope) -> Rc<[Explanation]> {
        let explainer = &self.archive.explainer;
        let language = Language::current();
        let cache = if language.is_english() { &explainer.latest_english } else { &explainer.latest };
        let mut latest = cache.borrow_mut();
        if let Some(answer) = latest.as_ref().filter(|answer| answer.scope == scope && answer.language == language) {
            return Rc::clone(&answer.explanations);
        }
        let explanations: Rc<[Explanation]> = explain::explain(self.sources(subject), &scope).into();
        *latest = Some(Answer { scope, language, explanations: Rc::clone(&explanations) });
        explanations
    }

    /// See [`explain::receipt`].
    pub fn receipt(&self, subject: &Subject) -> Option<(Time, String)> {
        explain::receipt(self.sources(subject))
    }

    fn sources<'b>(&'b self, subject: &'b Subject) -> Sources<'b> {
        let naming = Naming { labels: Some(&subject.labels), has_short_partitions: self.has_one_topic() };
        Sources { timeline: self.timeline(), snapshot: self.snapshot, keys: &self.archive.key_index, naming }
    }
}

impl Input<'_> {
    /// What is going on in the things that the view draws of its first run, most important first.
    pub fn explanations(&self) -> Rc<[Explanation]> {
        self.explanations_of(0)
    }

    /// The same for any of the compared runs.
    pub fn explanations_of(&self, side: usize) -> Rc<[Explanation]> {
        self.runs[side].explain(self.subject, (self.scope)(self))
    }

    /// The explanation that the user or the author has chosen if it still holds, and otherwise the most important.
    pub fn leading(&self) -> Option<Explanation> {
        let all = self.explanations();
        let chosen = self.subject.options.explanation.as_ref();
        let chosen = chosen.and_then(|choice| all.iter().find(|explanation| explanation.is_called(choice)));
        chosen.or(all.first()).cloned()
    }
}
