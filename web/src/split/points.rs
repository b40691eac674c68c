//! The points at which the module is split. Their names are the keys of `parts.json`.
#![cfg_attr(feature = "split", allow(unsafe_code))]

use player::Interpreter;
use ui::loading::languages::catalogs::{CATALOGS, Catalogs};
use ui::loading::parsers::{PARSERS, Parsers};
use ui::share;
use ui::tables::{DOWNLOAD_CODE, DownloadCard, DrawerPanel, Panels, SAVING_CODE, Saving};
use views::{Definition, View};

use crate::api::exports::{
    API, Api, DRAFT_API, DraftApi, FAILURES_API, FailuresApi, KEYS_API, KeysApi, LOGS_API, LogsApi, UPGRADE_API,
    UpgradeApi,
};
use crate::element::tables::{self as element, LESSON_WIDGET_CODE, LessonWidget, WIDGET_CODE, Widget};
use crate::pages::home::{course, sandbox_tab};
use crate::pages::shell;
use crate::pages::tables::course::{COURSE, Course};
use crate::pages::tables::lesson_page::{LESSON_PAGE, LessonPage};
use crate::pages::tables::simulator::{SIMULATOR, Simulator};
use crate::pages::tables::{self as pages, Shell};

/// The tables of everything that parses TOML, Markdown or share links.
pub struct Parsing {
    pub parsers: &'static Parsers,
    pub course: &'static Course,
    pub scrub_links: fn(),
}

static PARSING: Parsing = Parsing { parsers: &PARSERS, course: &COURSE, scrub_links: share::scrub_links };

/// The tables of everything that a lesson does not need.
pub struct Tools {
    /// Installs every view and the console.
    pub install: fn(),
    pub parsers: &'static Parsing,
    pub pages: &'static pages::tools::Tools,
    pub panels: &'static Panels,
    pub drawer_panel: DrawerPanel,
    pub download: DownloadCard,
    pub element: &'static element::Tools,
    pub practice: ui::practice::files::Reader,
    pub drafts: &'static DraftApi,
}

static TOOLS: Tools = Tools {
    install,
    parsers: &PARSING,
    pages: &pages::tools::TOOLS,
    panels: &pages::panels::PANELS,
    drawer_panel: pages::tools::DRAWER_PANEL,
    download: DOWNLOAD_CODE,
    element: &element::TOOLS_CODE,
    practice: ui::practice::files::READER_CODE,
    drafts: &DRAFT_API,
};

/// It refers to all of the code of figures and exercises, so that it divides no other part's code.
type Download = (element::FigurePlayer, element::OpenStage, DownloadCard);

/// It refers to all of the parser, so that it divides no other part's code.
type Upgrade = (element::FigureWidget, &'static UpgradeApi);

/// The overview refers to all of the `topic` view, so that it divides no other part's code.
type Overview = [&'static Definition; 2];

/// These refer to all of the tools, so that they divide no other part's code.
type Labs = (&'static Tools, pages::Page);
type ScriptApi = (&'static Tools, &'static Api);
type Failures = (&'static Tools, pages::Finder, fn() -> yew::Html, &'static FailuresApi);
type Logs = (&'static Tools, fn() -> yew::Html, &'static LogsApi);

fn finder_panel(props: diagnostics::failure_search::PanelProps) -> yew::Html {
    yew::html! { <diagnostics::failure_search::Panel ..props /> }
}

fn check_page() -> yew::Html {
    yew::html! { <crate::pages::check::CheckPage /> }
}

fn logs_page() -> yew::Html {
    yew::html! { <diagnostics::logs::LogsPage /> }
}

fn install() {
    for view in View::ALL.into_iter().chain([View::Board]) {
        view.install(view.code());
    }
    Interpreter::CODE.install();
}

/// A point's code could not be downloaded.
pub struct Failed;

impl From<Failed> for ui::loading::parts::Failed {
    fn from(_: Failed) -> Self {
        Self
    }
}

#[cfg(feature = "split")]
impl From<wasm_split_helpers::SplitLoaderError> for Failed {
    fn from(_: wasm_split_helpers::SplitLoaderError) -> Failed {
        Failed
    }
}

/// Defines `async fn NAME()`, which loads the code that the value refers to, and lists each part's uses.
macro_rules! parts {
    ($($name:ident [$($use:ident),*]: $type:ty = $value:expr;)*) => {
        pub static USES: ui::loading::parts::Uses = &[$((stringify!($name), &[$(ui::loading::parts::Use::$use),*])),*];
        $(
            #[cfg(feature = "split")]
            #[wasm_split_helpers::wasm_split($name, fallible)]
            pub fn $name() -> Result<$type, Failed> {
                Ok(const { $value })
            }

            #[cfg(not(feature = "split"))]
            pub async fn $name() -> Result<$type, Failed> {
                Ok(const { $value })
            }
        )*
    };
}

/// The splitter makes one file for each set of parts that share some code. A part that needs the simulator refers to all
/// of it, which keeps the simulator in one piece.
type WithSimulator<T> = (&'static Simulator, T);
type ViewCode = WithSimulator<&'static Definition>;

parts! {
    shell []: Shell = shell::start;
    home []: (pages::CourseList, &'static Saving) = (course::list, &SAVING_CODE);
    widget [Always]: (&'static Widget, &'static KeysApi) = (&WIDGET_CODE, &KEYS_API);
    figure [Figure, OwnLesson]: element::FigureWidget = element::FIGURE_CODE;
    upgrade []: Upgrade = (element::FIGURE_CODE, &UPGRADE_API);
    catalogs [Language]: &'static Catalogs = &CATALOGS;
    simulator []: &'static Simulator = &SIMULATOR;
    tab []: WithSimulator<pages::Tab> = (&SIMULATOR, sandbox_tab::tab);
    lesson_page []: WithSimulator<&'static LessonPage> = (&SIMULATOR, &LESSON_PAGE);
    incident []: WithSimulator<pages::Incident> = (&SIMULATOR, crate::pages::practice::incident);
    lesson_widget [Simulation]: WithSimulator<LessonWidget> = (&SIMULATOR, LESSON_WIDGET_CODE);
    figure_player [Figure, OwnLesson]: WithSimulator<element::FigurePlayer> = (&SIMULATOR, element::FIGURE_PLAYER_CODE);
    exercise [Figure]: WithSimulator<element::OpenStage> = (&SIMULATOR, element::EXERCISE_CODE);
    download [Figure]: WithSimulator<Download> =
        (&SIMULATOR, (element::FIGURE_PLAYER_CODE, element::EXERCISE_CODE, DOWNLOAD_CODE));
    parsers [Simulation]: WithSimulator<&'static Parsing> = (&SIMULATOR, &PARSING);
    console [OwnLesson, Terminal]: WithSimulator<&'static Interpreter> = (&SIMULATOR, Interpreter::CODE);
    slider [OwnLesson, Practice]: WithSimulator<ui::lesson::goal::SliderPanel> = (&SIMULATOR, ui::lesson::slider::panel);
    why [Figure, Simulation, Practice]: WithSimulator<ui::figure::why::WhyPanel> = (&SIMULATOR, ui::figure::why::panel::panel);
    panels [Panels]: WithSimulator<&'static Panels> = (&SIMULATOR, &pages::panels::PANELS);
    tools [Tools, Practice]: WithSimulator<&'static Tools> = (&SIMULATOR, &TOOLS);
    labs []: WithSimulator<Labs> = (&SIMULATOR, (&TOOLS, pages::labs::page));
    api []: WithSimulator<ScriptApi> = (&SIMULATOR, (&TOOLS, &API));
    failures []: WithSimulator<Failures> = (&SIMULATOR, (&TOOLS, finder_panel, check_page, &FAILURES_API));
    logs []: WithSimulator<Logs> = (&SIMULATOR, (&TOOLS, logs_page, &LOGS_API));
    keys [OwnLesson]: ViewCode = (&SIMULATOR, View::Keys.code());
    producer [OwnLesson]: ViewCode = (&SIMULATOR, View::Producer.code());
    topic [OwnLesson]: ViewCode = (&SIMULATOR, View::Topic.code());
    overview [OwnLesson]: WithSimulator<Overview> = (&SIMULATOR, [View::Topic.code(), View::Overview.code()]);
    transaction [OwnLesson]: ViewCode = (&SIMULATOR, View::Transaction.code());
    group [OwnLesson]: ViewCode = (&SIMULATOR, View::Group.code());
    timeline [OwnLesson]: ViewCode = (&SIMULATOR, View::Timeline.code());
    sequence [OwnLesson]: ViewCode = (&SIMULATOR, View::Sequence.code());
    replication [OwnLesson]: ViewCode = (&SIMULATOR, View::Replication.code());
    storage [OwnLesson]: ViewCode = (&SIMULATOR, View::Storage.code());
    buffer [OwnLesson]: ViewCode = (&SIMULATOR, View::Buffer.code());
    cluster []: ViewCode = (&SIMULATOR, View::Cluster.code());
    pipeline [OwnLesson]: ViewCode = (&SIMULATOR, View::Pipeline.code());
    sizing [OwnLesson]: ViewCode = (&SIMULATOR, View::Sizing.code());
    consumer [OwnLesson]: ViewCode = (&SIMULATOR, View::Consumer.code());
    board [OwnLesson]: ViewCode = (&SIMULATOR, View::Board.code());
}
