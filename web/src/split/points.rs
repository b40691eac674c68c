//! The points at which the module is split. Their names are the keys of `parts.json`.
#![cfg_attr(feature = "split", allow(unsafe_code))]

use player::Interpreter;
use views::{Definition, View};

use super::home::{HOME, Home};
use super::lesson_page::{LESSON_PAGE, LessonPage};
use super::simulator::{SIMULATOR, Simulator};
use super::tools::{TOOLS, Tools};
use super::widget::{WIDGET, Widget};
use super::{LessonWidget, Shell};
use crate::app::shell;
use crate::element::simulation_widget;

/// A download has failed.
pub struct Failed;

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
    widget: &'static Widget = &WIDGET;
    simulator: &'static Simulator = &SIMULATOR;
    lesson_page: WithSimulator<&'static LessonPage> = (&SIMULATOR, &LESSON_PAGE);
    lesson_widget: WithSimulator<LessonWidget> = (&SIMULATOR, |mount| Box::pin(simulation_widget::open(mount)));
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
