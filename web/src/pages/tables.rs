//! Entry points to the site code that is in a separate [part](ui::loading::parts).

pub(crate) mod course;
pub(crate) mod labs;
pub(crate) mod lesson_page;
pub(crate) mod panels;
pub(crate) mod simulator;
pub(crate) mod tools;

use engine::InputError;
use ui::loading::parts::{Part, tables};
use yew::{AttrValue, Callback, Html};

/// Renders the site.
pub type Shell = fn(web_sys::Element);

/// Renders the list of lessons, which reports the button that starts or continues the course.
pub type CourseList = fn(Callback<Html>) -> Html;

/// Renders a tab of the home page that has a simulation, given whether the tab is open.
pub type Tab = fn(&'static player::Sandbox, bool) -> Html;

/// Renders the incident that the course lists under this slug.
pub type Incident = fn(AttrValue) -> Html;

/// Renders the page at an address.
pub type Page = fn(&ui::router::Location) -> Html;

/// Renders the failure search.
pub type Finder = fn(diagnostics::failure_search::PanelProps) -> Html;

/// Loads [`Part::Parsers`], unless that has been done.
pub async fn load_course() -> Result<&'static course::Course, InputError> {
    Part::Parsers.load().await.map(|()| course())
}

tables! {
    course, COURSE: &'static course::Course;
    finder, FINDER: Finder;
    lab_page, LAB_PAGE: Page;
    logs_page, LOGS_PAGE: fn() -> Html;
    check_page, CHECK_PAGE: fn() -> Html;
    incident, INCIDENT: Incident;
    shell, SHELL: Shell;
    course_list, COURSE_LIST: CourseList;
    simulator, SIMULATOR: &'static simulator::Simulator;
    tab, TAB: Tab;
    lesson_page, LESSON_PAGE: &'static lesson_page::LessonPage;
    tools, TOOLS: &'static tools::Tools;
}
