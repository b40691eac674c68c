//! The ways into the site's code that is in a [part](crate::parts) of its own.

pub(crate) mod home;
pub(crate) mod lesson_page;
pub(crate) mod simulator;
pub(crate) mod tools;

use course::{FileError, OwnLesson};
use player::{Opening, Shipped};

use crate::parts::tables;

/// Renders the site.
pub type Shell = fn(web_sys::Element);

/// The ways into [`crate::parts::Part::OwnLessons`].
pub struct OwnLessons {
    pub read: fn(&str, &[u8]) -> Result<OwnLesson, FileError>,
    pub open: fn(&OwnLesson, Shipped<'_>) -> Result<Opening, FileError>,
}

pub const OWN_LESSONS_CODE: OwnLessons = OwnLessons { read: OwnLesson::read, open: Opening::of_own };

tables! {
    own_lessons, OWN_LESSONS: &'static OwnLessons;
    shell, SHELL: Shell;
    home, HOME: &'static home::Home;
    simulator, SIMULATOR: &'static simulator::Simulator;
    lesson_page, LESSON_PAGE: &'static lesson_page::LessonPage;
    tools, TOOLS: &'static tools::Tools;
}
