//! What the site's pages get with [`ui::loading::parts::Part::Parsers`].

use std::collections::BTreeMap;

use ui::loading::parts::Task;

use crate::pages::home::cards::{self, Chapter, Completion};
use crate::pages::search;

/// The functions that read the whole course.
pub struct Course {
    /// Builds the search index.
    pub search: fn() -> Task<Result<search::Finder, String>>,
    /// How far the user has got in each lesson.
    pub completions: fn(Vec<Chapter>) -> Task<BTreeMap<String, Completion>>,
}

pub(crate) static COURSE: Course = Course {
    search: || Box::pin(search::load()),
    completions: |chapters| Box::pin(async move { cards::completions(&chapters).await }),
};
