//! Keeps the engine's inspection and the explanations of one moment, so that a picture computes them once.

use std::cell::RefCell;
use std::rc::Rc;

use engine::inspection::Inspection;
use engine::{Snapshot, Timeline};
use explain::{Explanation, Scope, Sources};
use messages::Language;
use run_stats::RunStats;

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

    pub(crate) fn inspection(&self) -> &Inspection {
        &self.inspection
    }

    /// Returns the kept list if it is for this scope and the current language, and otherwise makes and keeps one.
    pub(crate) fn explain(&self, scope: Scope, sources: Sources<'_>) -> Rc<[Explanation]> {
        let language = Language::current();
        let cache = if language.is_english() { &self.latest_english } else { &self.latest };
        let mut latest = cache.borrow_mut();
        if let Some(answer) = latest.as_ref().filter(|answer| answer.scope == scope && answer.language == language) {
            return Rc::clone(&answer.explanations);
        }
        let explanations: Rc<[Explanation]> = explain::explain(sources, &scope).into();
        *latest = Some(Answer { scope, language, explanations: Rc::clone(&explanations) });
        explanations
    }
}
