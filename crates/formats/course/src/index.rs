//! The course index: groups, lesson titles and their order. A lesson itself is loaded when it is opened.

use engine::InputError;
use serde::{Deserialize, Serialize};

/// The lessons of the 15-minute tour, in order.
pub const TOUR: [&str; 3] = ["one-key-two-libraries", "share-the-work", "two-sends-one-crash"];

/// `lessons/index.json`: every lesson of the course in its order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Index {
    pub groups: Vec<Group>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Group {
    /// Kebab-case name.
    pub slug: String,
    pub title: String,
    pub lessons: Vec<IndexEntry>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct IndexEntry {
    /// Kebab-case name.
    pub slug: String,
    pub title: String,
    /// The scenarios that its acts use, in order. Empty for a lesson that is not available yet.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub scenarios: Vec<String>,
    /// The lesson is not available yet and has no page.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub later: bool,
}

impl Index {
    /// Reads `lessons/index.json`.
    pub fn from_json(text: &str) -> Result<Index, InputError> {
        crate::scenario_file::json_text(text, "index.invalid")
    }

    /// The available lessons, in order, each with its group.
    pub fn built(&self) -> impl Iterator<Item = (&Group, &IndexEntry)> {
        self.groups
            .iter()
            .flat_map(|group| group.lessons.iter().map(move |lesson| (group, lesson)))
            .filter(|(_, lesson)| !lesson.later)
    }

    /// The previous and the next available lesson.
    pub fn neighbors(&self, slug: &str) -> (Option<&IndexEntry>, Option<&IndexEntry>) {
        let built: Vec<&IndexEntry> = self.built().map(|(_, lesson)| lesson).collect();
        let Some(place) = built.iter().position(|lesson| lesson.slug == slug) else {
            return (None, None);
        };
        let previous = place.checked_sub(1).and_then(|place| built.get(place).copied());
        (previous, built.get(place + 1).copied())
    }
}
