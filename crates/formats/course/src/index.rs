//! The course index: groups, lesson titles and their order. A lesson itself is loaded when it is opened.

use engine::InputError;
use serde::{Deserialize, Serialize};

/// The lessons of the 20-minute tour, in order.
pub const TOUR: [&str; 4] = ["what-is-kafka", "order-per-key", "share-the-work", "two-sends-one-crash"];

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
    /// The scenarios that its acts use, in order.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub scenarios: Vec<String>,
    /// The id of the practice item that its page opens. Such an entry has a lesson file only if it lists scenarios.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub incident: Option<String>,
}

impl IndexEntry {
    /// Whether it has steps, in `lessons/SLUG.toml`.
    pub fn has_file(&self) -> bool {
        self.incident.is_none() || !self.scenarios.is_empty()
    }
}

impl Index {
    /// Reads `lessons/index.json`.
    pub fn from_json(text: &str) -> Result<Index, InputError> {
        crate::scenario_file::json_text(text, "index.invalid")
    }

    /// The lessons that have a file, in order, each with its group.
    pub fn built(&self) -> impl Iterator<Item = (&Group, &IndexEntry)> {
        self.listed().filter(|(_, lesson)| lesson.has_file())
    }

    /// The lesson or incident with this slug.
    pub fn entry(&self, slug: &str) -> Option<&IndexEntry> {
        self.listed().map(|(_, lesson)| lesson).find(|lesson| lesson.slug == slug)
    }

    /// The lessons and incidents, in order, each with its group.
    pub fn listed(&self) -> impl Iterator<Item = (&Group, &IndexEntry)> {
        self.groups.iter().flat_map(|group| group.lessons.iter().map(move |lesson| (group, lesson)))
    }

    /// The previous and the next lesson.
    pub fn neighbors(&self, slug: &str) -> (Option<&IndexEntry>, Option<&IndexEntry>) {
        let built: Vec<&IndexEntry> = self.listed().map(|(_, lesson)| lesson).collect();
        let Some(place) = built.iter().position(|lesson| lesson.slug == slug) else {
            return (None, None);
        };
        let previous = place.checked_sub(1).and_then(|place| built.get(place).copied());
        (previous, built.get(place + 1).copied())
    }
}
