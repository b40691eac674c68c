//! The list of all items, `practice/index.toml`, and the learner's progress.

use course::{Answer, Progress, suggest};
use engine::InputError;
use serde::Deserialize;

/// Progress is stored like that of a lesson with this slug, so the stored format stays as it was released.
const SLUG: &str = Progress::PRACTICE;

/// All items, in the order in which they are offered.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Catalog {
    #[serde(rename = "section")]
    pub sections: Vec<Section>,
}

/// Items of one kind.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Section {
    pub title: String,
    /// What the learner does here, in one sentence.
    pub intro: String,
    pub items: Vec<Entry>,
}

/// An item in the list.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Entry {
    /// Such as `C9`. It names the item's file, and identifies the item in URLs, events and stored progress.
    pub id: String,
    /// It must not give the answer away.
    pub title: String,
}

/// The learner's progress on an item.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// Nothing is stored.
    New,
    /// It was answered wrongly, or solved only by applying the worked solution.
    Tried,
    /// It was solved at least once.
    Done,
}

impl Catalog {
    /// Reads the list.
    ///
    /// # Errors
    /// The text is not such a list.
    pub fn from_toml(text: &str) -> Result<Catalog, InputError> {
        course::read::toml(text).map_err(|refused| refused.input_error("practice.invalid"))
    }

    /// Every item with its section.
    pub fn entries(&self) -> impl Iterator<Item = (&Section, &Entry)> {
        self.sections.iter().flat_map(|section| section.items.iter().map(move |entry| (section, entry)))
    }

    /// The item with this id, in upper or lower case.
    ///
    /// # Errors
    /// There is none.
    pub fn find(&self, id: &str) -> Result<(&Section, &Entry), InputError> {
        self.entries().find(|(_, entry)| entry.id.eq_ignore_ascii_case(id)).ok_or_else(|| {
            InputError::new("practice.unknown", format!("There is no question or challenge \"{id}\"."))
                .at("practice")
                .hint(suggest::hint(id, self.entries().map(|(_, entry)| entry.id.as_str())))
        })
    }

    /// The item after this one.
    pub fn after(&self, id: &str) -> Option<&Entry> {
        self.entries().map(|(_, entry)| entry).skip_while(|entry| entry.id != id).nth(1)
    }
}

impl Status {
    /// The stored status of an item.
    pub fn of(progress: &Progress, id: &str) -> Status {
        match progress.answered(SLUG, id) {
            _ if progress.is_complete(SLUG, id) => Status::Done,
            Some(_) => Status::Tried,
            None => Status::New,
        }
    }

    /// Stores a result. An item that was solved once stays done.
    pub fn record(progress: &mut Progress, id: &str, is_solved: bool) {
        progress.answer(SLUG, id, Answer::YesNo(is_solved));
        if is_solved {
            progress.complete(SLUG, id);
        }
    }
}
