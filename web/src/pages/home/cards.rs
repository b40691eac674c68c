//! What the home page knows about each lesson: its card from `lessons/cards.json`, and how far the user has got.

use std::collections::BTreeMap;

pub use course::Completion;
use course::{Index, IndexEntry, Lesson, Progress};
use player::Preview;
use serde::Deserialize;

use ui::lesson::progress;
use ui::loading::data;

/// A lesson's entry in `lessons/cards.json`. A lesson without one gets a card with only its title.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Card {
    /// One short sentence.
    pub summary: String,
    /// The id of the step that its thumbnail shows.
    pub frame: Option<String>,
    /// More words to be found by, such as config and exception names.
    pub keywords: String,
}

/// A chapter and its lessons, in order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chapter {
    /// Without its number.
    pub title: String,
    pub lessons: Vec<(IndexEntry, Card)>,
}

/// The chapters of the course.
pub async fn chapters() -> Result<Vec<Chapter>, String> {
    // The reader in `course` names lines and fields, but belongs to the simulator, which the home page does not wait for.
    let text = data::load("lessons/index.json").await.map_err(|error| error.to_string())?;
    let index: Index =
        serde_json::from_str(&text).map_err(|error| format!("lessons/index.json cannot be read: {error}"))?;
    let text = data::load("lessons/cards.json").await.map_err(|error| error.to_string())?;
    let mut cards: BTreeMap<String, Card> =
        serde_json::from_str(&text).map_err(|error| format!("lessons/cards.json cannot be read: {error}"))?;
    let chapters = index.groups.into_iter().map(|group| {
        let lessons = group.lessons.into_iter().map(|entry| (cards.remove(&entry.slug).unwrap_or_default(), entry));
        Chapter { title: group.title, lessons: lessons.map(|(card, entry)| (entry, card)).collect() }
    });
    Ok(chapters.collect())
}

/// The duration and thumbnail of each lesson. Cards do without them if the file cannot be read.
pub async fn previews() -> BTreeMap<String, Preview> {
    let text = data::load("lessons/previews.json").await;
    text.ok().and_then(|text| serde_json::from_str(&text).ok()).unwrap_or_default()
}

/// The completion of each lesson that the user has started. Only those lessons' files are loaded.
pub async fn completions(chapters: &[Chapter]) -> BTreeMap<String, Completion> {
    let mut progress = progress::load();
    let former_lessons = progress::former_lessons().await;
    let mut completions = BTreeMap::new();
    for (entry, _) in chapters.iter().flat_map(|chapter| &chapter.lessons) {
        if entry.incident.as_ref().is_some_and(|id| progress.is_complete(Progress::PRACTICE, id)) {
            completions.insert(entry.slug.clone(), Completion { done: 1, steps: 1, optional: 0, reached: None });
            continue;
        }
        if progress.lessons.get(&entry.slug).is_none_or(|done| done.steps.is_empty()) {
            continue;
        }
        let text = data::load(&format!("lessons/{}.toml", entry.slug)).await;
        // The lesson's own page reports a file that cannot be read.
        let Some(lesson) = text.ok().and_then(|text| Lesson::from_toml(&text).ok()) else { continue };
        if let Some(former) = former_lessons.get(&entry.slug) {
            former.migrate(&mut progress, &lesson);
        }
        completions.insert(entry.slug.clone(), progress.completion(&lesson));
    }
    completions
}
