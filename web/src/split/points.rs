//! The points at which the module is split. Their names are the keys of `parts.json`.
#![cfg_attr(feature = "split", allow(unsafe_code))]

use player::Interpreter;
use views::{Definition, View};

use crate::api::exports::{API, Api, KEYS_API, KeysApi};
use crate::app::shell;
use crate::app::tables::home::{HOME, Home};
use crate::app::tables::lesson_page::{LESSON_PAGE, LessonPage};
use crate::app::tables::parsers::{PARSERS, Parsers};
use crate::app::tables::simulator::{SIMULATOR, Simulator};
use crate::app::tables::{self as app, Shell};
use crate::element::tables::{self as element, LESSON_WIDGET_CODE, LessonWidget, WIDGET_CODE, Widget};
use crate::parts::Failed;

/// The tables of everything that a lesson does not need.
pub struct Tools {
    /// Installs every view and the console.
    pub install: fn(),
    pub parsers: &'static Parsers,
    pub app: &'static app::tools::Tools,
    pub element: &'static element::Tools,
    pub api: &'static Api,
}

static TOOLS: Tools =
    Tools { install, parsers: &PARSERS, app: &app::tools::TOOLS, element: &element::TOOLS_CODE, api: &API };

fn install() {
    for view in View::ALL {
        view.code().into_iter().for_each(|code| view.install(code));
    }
    Interpreter::CODE.install();
}

#[cfg(feature = "split")]
impl From<wasm_split_helpers::SplitLoaderError> for Failed {
    fn from(_: wasm_split_helpers::SplitLoaderError) -> Failed {
        Failed
    }
}

/// Defines `async fn NAME()`, which loads the code that the value refers to.
macro_rules! parts {
    ($($name:ident: $type:ty = $value:expr;)*) => {$(
        #[cfg(feature = "split")]
        #[wasm_split_helpers::wasm_split($name, fallible)]
        pub fn $name() -> Result<$type, Failed> {
            Ok(const { $value })
        }

        #[cfg(not(feature = "split"))]
        pub async fn $name() -> Result<$type, Failed> {
            Ok(const { $value })
        }
    )*};
}

/// The splitter makes one file for each set of parts that share some code. A part that needs the simulator refers to all
/// of it, which keeps the simulator in one piece.
type WithSimulator<T> = (&'static Simulator, T);
type ViewCode = WithSimulator<Option<&'static Definition>>;

parts! {
    shell: Shell = shell::start;
    home: &'static Home = &HOME;
    widget: (&'static Widget, &'static KeysApi) = (&WIDGET_CODE, &KEYS_API);
    simulator: &'static Simulator = &SIMULATOR;
    lesson_page: WithSimulator<&'static LessonPage> = (&SIMULATOR, &LESSON_PAGE);
    lesson_widget: WithSimulator<LessonWidget> = (&SIMULATOR, LESSON_WIDGET_CODE);
    parsers: WithSimulator<&'static Parsers> = (&SIMULATOR, &PARSERS);
    console: WithSimulator<&'static Interpreter> = (&SIMULATOR, Interpreter::CODE);
    tools: WithSimulator<&'static Tools> = (&SIMULATOR, &TOOLS);
    keys: ViewCode = (&SIMULATOR, View::Keys.code());
    producer: ViewCode = (&SIMULATOR, View::Producer.code());
    topic: ViewCode = (&SIMULATOR, View::Topic.code());
    transaction: ViewCode = (&SIMULATOR, View::Transaction.code());
    group: ViewCode = (&SIMULATOR, View::Group.code());
    timeline: ViewCode = (&SIMULATOR, View::Timeline.code());
    sequence: ViewCode = (&SIMULATOR, View::Sequence.code());
    replication: ViewCode = (&SIMULATOR, View::Replication.code());
    storage: ViewCode = (&SIMULATOR, View::Storage.code());
    buffer: ViewCode = (&SIMULATOR, View::Buffer.code());
}
