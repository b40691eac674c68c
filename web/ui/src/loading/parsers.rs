//! The table of [`crate::loading::parts::Part::Parsers`].

use course::link::{self, Replay};
use course::own::FigureCompiler;
use course::{FileError, Glossary, Lesson, LinkError, OwnLesson, Shared};
use engine::{InputError, Scenario};
use player::{Opening, Shipped};

use super::parts::{Part, tables};

/// The CSS class of a name that the picture shows.
type ClassOf<'a> = &'a dyn Fn(&str) -> Option<String>;

/// Entry points to the code that reads TOML, Markdown and share links. A shipped lesson opens without it.
pub struct Parsers {
    pub lesson: fn(&str) -> Result<Lesson, InputError>,
    pub scenario: fn(&str) -> Result<Scenario, InputError>,
    pub glossary: fn(&str) -> Result<Glossary, InputError>,
    pub markdown: fn(&str, ClassOf<'_>) -> String,
    /// Reads a teacher's file, given its name and bytes.
    pub read_own: fn(&str, &[u8]) -> Result<OwnLesson, FileError>,
    pub read_own_with: fn(&str, &[u8], FigureCompiler) -> Result<OwnLesson, FileError>,
    pub open_own: fn(&OwnLesson, Shipped<'_>) -> Result<Opening, FileError>,
    pub decode_link: fn(&str) -> Result<Shared, LinkError>,
    pub replay_link: fn(&Shared, &Scenario) -> Result<Replay, InputError>,
}

pub static PARSERS: Parsers = Parsers {
    lesson: Lesson::from_toml,
    scenario: course::scenario_from_text,
    glossary: Glossary::from_toml,
    markdown: course::markdown::caption_html,
    read_own: OwnLesson::read,
    read_own_with: OwnLesson::read_with,
    open_own: Opening::of_own,
    decode_link: link::decode,
    replay_link: link::replay,
};

tables! {
    parsers, LOADED_PARSERS: &'static Parsers;
    figure_compiler, FIGURE_COMPILER: FigureCompiler;
}

/// Loads [`Part::Parsers`], unless that has been done.
pub async fn load_parsers() -> Result<&'static Parsers, InputError> {
    Part::Parsers.load().await.map(|()| parsers())
}
