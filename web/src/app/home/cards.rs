//! What the home page knows about each lesson: its card from `lessons/cards.json`, and how far the user has got.

use std::collections::BTreeMap;

use course::{IndexEntry, Lesson};
use serde::Deserialize;

use crate::app::data;
use crate::app::lesson::{index, progress};

/// A lesson's entry in `lessons/cards.json`. A lesson without one gets a card with only its title.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Card {
    /// One short sentence.
    pub summary: String,
    /// About how long the main path takes.
    pub minutes: u32,
    /// Rows of signs, which [`super::thumbnail`] draws.
    pub thumbnail: Vec<String>,
    /// More words to be found by, such as config and exception names.
    pub keywords: String,
}

/// A chapter and its lessons, in order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chapter {
    /// Without its number.
    pub title: String,
    /// Those that have a page.
    pub lessons: Vec<(IndexEntry, Card)>,
}

/// Completed steps of a lesson's main path, and all of its steps.
pub type Completion = (usize, usize);

/// The chapters of the course.
pub async fn chapters() -> Result<Vec<Chapter>, String> {
    let index = index().await.map_err(|error| error.to_string())?;
    let text = data::load("lessons/cards.json").await.map_err(|error| error.to_string())?;
    let mut cards: BTreeMap<String, Card> =
        serde_json::from_str(&text).map_err(|error| format!("lessons/cards.json cannot be read: {error}"))?;
    let chapters = index.groups.into_iter().map(|group| {
        let built = group.lessons.into_iter().filter(|entry| !entry.later);
        let lessons = built.map(|entry| (cards.remove(&entry.slug).unwrap_or_default(), entry));
        Chapter { title: group.title, lessons: lessons.map(|(card, entry)| (entry, card)).collect() }
    });
    Ok(chapters.collect())
}

/// The completion of each lesson that the user has started. Only those lessons' files are loaded.
pub async fn completions(chapters: &[Chapter]) -> BTreeMap<String, Completion> {
    let progress = progress::load();
    let mut completions = BTreeMap::new();
    for (entry, _) in chapters.iter().flat_map(|chapter| &chapter.lessons) {
        let Some(done) = progress.lessons.get(&entry.slug).filter(|done| !done.steps.is_empty()) else { continue };
        let text = data::load(&format!("lessons/{}.toml", entry.slug)).await;
        // The lesson's own page reports a file that cannot be read.
        let Some(lesson) = text.ok().and_then(|text| Lesson::from_toml(&text).ok()) else { continue };
        let steps = || lesson.acts.iter().filter(|act| !act.deeper).flat_map(|act| &act.steps);
        completions.insert(
            entry.slug.clone(),
            (steps().filter(|step| done.steps.contains(&step.id)).count(), steps().count()),
        );
    }
    completions
}

/// Whether every word of a query occurs in a lesson's card or chapter, in any case.
pub fn matches(query: &str, chapter: &Chapter, (entry, card): &(IndexEntry, Card)) -> bool {
    let text =
        [&chapter.title, &entry.title, &entry.slug, &card.summary, &card.keywords].map(|text| text.to_lowercase());
    query.to_lowercase().split_whitespace().all(|word| {
        // A pasted exception comes with its package and a colon.
        let word = word.trim_end_matches(':');
        let word = word.rsplit('.').next().filter(|name| name.ends_with("exception")).unwrap_or(word);
        text.iter().any(|text| text.contains(word))
    })
}
