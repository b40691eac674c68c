//! Keeps the explanations that views have asked for.

use std::cell::RefCell;
use std::rc::Rc;

use explain::{Explanation, Scope};
use messages::Language;

/// The explanations of one moment that have been asked for.
#[derive(Clone, Debug, Default)]
pub(crate) struct Explainer {
    /// A picture is measured and drawn with the same list, so the latest is kept.
    pub latest: RefCell<Option<Answer>>,
    /// The English list has its own place, because a translated picture uses it too, for its facts.
    pub latest_english: RefCell<Option<Answer>>,
}

#[derive(Clone, Debug)]
pub(crate) struct Answer {
    pub scope: Scope,
    pub language: Language,
    pub explanations: Rc<[Explanation]>,
}
