//! The table of [`crate::parts::Part::Parsers`].

use std::collections::BTreeMap;

use course::link::{self, Replay};
use course::{FileError, Glossary, Lesson, LinkError, OwnLesson, Shared};
use engine::{InputError, Scenario};
use player::{Opening, Shipped};

use crate::app::home::cards::{self, Chapter, Completion};
use crate::app::{search, share};
use crate::parts::Task;

/// The CSS class of a name that the picture shows.
type ClassOf<'a> = &'a dyn Fn(&str) -> Option<String>;

/// The ways into the code that reads TOML, Markdown and share links. A shipped lesson opens without it.
pub struct Parsers {
    pub lesson: fn(&str) -> Result<Lesson, InputError>,
    pub scenario: fn(&str) -> Result<Scenario, InputError>,
    pub glossary: fn(&str) -> Result<Glossary, InputError>,
    pub markdown: fn(&str, ClassOf<'_>) -> String,
    /// Reads a teacher's file, given its name and bytes.
    pub read_own: fn(&str, &[u8]) -> Result<OwnLesson, FileError>,
    pub open_own: fn(&OwnLesson, Shipped<'_>) -> Result<Opening, FileError>,
    pub decode_link: fn(&str) -> Result<Shared, LinkError>,
    pub replay_link: fn(&Shared, &Scenario) -> Result<Replay, InputError>,
    /// Removes secrets from old links in the storage and in the address.
    pub scrub_links: fn(),
    /// Reads the course for searching.
    pub search: fn() -> Task<Result<search::Finder, String>>,
    /// How far the user has got in each lesson.
    pub completions: fn(Vec<Chapter>) -> Task<BTreeMap<String, Completion>>,
}

pub(crate) static PARSERS: Parsers = Parsers {
    lesson: Lesson::from_toml,
    scenario: course::scenario_from_text,
    glossary: Glossary::from_toml,
    markdown: course::markdown::caption_html,
    read_own: OwnLesson::read,
    open_own: Opening::of_own,
    decode_link: link::decode,
    replay_link: link::replay,
    scrub_links: share::scrub_links,
    search: || Box::pin(search::load()),
    completions: |chapters| Box::pin(async move { cards::completions(&chapters).await }),
};
