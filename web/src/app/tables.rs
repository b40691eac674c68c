//! The ways into the site's code that is in a [part](crate::parts) of its own.

pub(crate) mod home;
pub(crate) mod lesson_page;
pub(crate) mod parsers;
pub(crate) mod simulator;
pub(crate) mod tools;

use engine::InputError;

use crate::parts::{Part, tables};

/// Renders the site.
pub type Shell = fn(web_sys::Element);

/// Loads [`Part::Parsers`], unless that has been done.
pub async fn load_parsers() -> Result<&'static parsers::Parsers, InputError> {
    Part::Parsers.load().await.map(|()| parsers())
}

tables! {
    parsers, PARSERS: &'static parsers::Parsers;
    shell, SHELL: Shell;
    home, HOME: &'static home::Home;
    simulator, SIMULATOR: &'static simulator::Simulator;
    lesson_page, LESSON_PAGE: &'static lesson_page::LessonPage;
    tools, TOOLS: &'static tools::Tools;
}
