//! Gives a view the engine's inspection and the explanations of one moment.

use std::cell::RefCell;
use std::rc::Rc;

use engine::inspection::Inspection;
use engine::{Snapshot, Timeline};
use explain::{Explanation, Naming, Scope, Sources};
use messages::Language;
use run_stats::RunStats;

use crate::{Input, Run, Subject};

/// The inspection of one run at one moment, and the explanations that have been asked for.
#[derive(Clone, Debug, Default)]
pub struct Explainer {
    inspection: Inspection,
    /// A picture is measured and drawn with the same list, so the latest is kept.
    latest: RefCell<Option<Answer>>,
    /// The English list has its own place, because a translated picture uses it too, for its facts.
    latest_english: RefCell<Option<Answer>>,
}

#[derive(Clone, Debug)]
struct Answer {
    scope: Scope,
    language: Language,
    explanations: Rc<[Explanation]>,
}

impl Explainer {
    /// `snapshot` is the timeline's present state.
    pub fn new(timeline: &Timeline<RunStats>, snapshot: &Snapshot) -> Explainer {
        Explainer {
            inspection: timeline.evidence().inspect(snapshot),
            latest: RefCell::default(),
            latest_english: RefCell::default(),
        }
    }
}

impl<'a> Run<'a> {
    /// What each client is doing, and which timers will end a wait.
    pub fn inspection(&self) -> &'a Inspection {
        &self.explainer.inspection
    }

    /// What is going on within a scope, most important first, in the picture's names and the current language.
    pub fn explain(&self, subject: &Subject, scope: Scope) -> Rc<[Explanation]> {
        let language = Language::current();
        let cache = if language.is_english() { &self.explainer.latest_english } else { &self.explainer.latest };
        let mut latest = cache.borrow_mut();
        if let Some(answer) = latest.as_ref().filter(|answer| answer.scope == scope && answer.language == language) {
            return Rc::clone(&answer.explanations);
        }
        let naming = Naming { labels: Some(&subject.labels), has_short_partitions: self.has_one_topic() };
        let sources = Sources {
            timeline: self.disks.timeline(),
            snapshot: self.snapshot,
            inspection: self.inspection(),
            keys: self.key_index,
            naming,
        };
        let explanations: Rc<[Explanation]> = explain::explain(sources, &scope).into();
        *latest = Some(Answer { scope, language, explanations: Rc::clone(&explanations) });
        explanations
    }
}

impl Input<'_> {
    /// What is going on in the things that the view draws of its first run, most important first.
    pub fn explanations(&self) -> Rc<[Explanation]> {
        self.run().explain(self.subject, (self.scope)(self))
    }

    /// The explanation that the user or the author has chosen if it still holds, and otherwise the most important.
    pub fn leading(&self) -> Option<Explanation> {
        let all = self.explanations();
        let chosen = self.subject.options.explanation.as_ref();
        let chosen = chosen.and_then(|choice| all.iter().find(|explanation| explanation.is_called(choice)));
        chosen.or(all.first()).cloned()
    }
}
