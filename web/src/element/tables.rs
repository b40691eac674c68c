//! Entry points to the widget code that is in a separate [part](ui::loading::parts).

use std::collections::BTreeMap;
use std::pin::Pin;
use std::rc::Rc;

use embedding::options::{Options, adopt_figure_file};
use engine::InputError;
use player::figures::FigureError;
use ui::loading::parts::{Task, tables};
use wasm_bindgen::JsValue;

use super::content::{Mount, Mounted};
use super::figure_widget::{self, FigureBody, State};
use super::{handle, key_widget, practice_widget, simulation_widget};

/// What other pages use without the simulator.
pub struct Widget {
    /// Reads a widget's attributes.
    pub options: fn(JsValue) -> (Options, Vec<InputError>),
    /// A widget with `view="keys"` by itself.
    pub keys: fn(Mount) -> Task<Mounted>,
}

/// Opens a widget with a lesson, a scenario or a link.
pub type LessonWidget = fn(Mount) -> Task<Mounted>;

/// A widget with figure text.
#[derive(Clone, Copy)]
pub struct FigureWidget {
    pub adopt_file: fn(&mut BTreeMap<String, String>),
    pub open: fn(Mount) -> Task<Mounted>,
}

type Staging<'a> = Pin<Box<dyn Future<Output = Result<Rc<dyn FigureBody>, FigureError>> + 'a>>;

pub type OpenStage = fn(Rc<State>, &Mount) -> Staging<'_>;

/// What a figure needs the simulator for.
#[derive(Clone, Copy)]
pub struct FigurePlayer {
    pub parse: fn(&str) -> Result<figure::Figure, Vec<course::Diagnostic>>,
    pub open: OpenStage,
    /// The address for a text and the reader's choices. Removing secrets needs the tables of configs.
    pub playground_link: fn(&str, &[usize]) -> ui::router::Location,
    pub scenario: course::own::FigureCompiler,
}

/// What a widget needs the tools for.
pub struct Tools {
    /// A widget with a question or a challenge.
    pub practice: fn(Mount) -> Task<Mounted>,
}

pub const WIDGET_CODE: Widget = Widget { options: handle::read, keys: |mount| Box::pin(key_widget::open(mount)) };
pub const LESSON_WIDGET_CODE: LessonWidget = |mount| Box::pin(simulation_widget::open(mount));
pub const FIGURE_CODE: FigureWidget =
    FigureWidget { adopt_file: adopt_figure_file, open: |mount| Box::pin(figure_widget::open(mount)) };
pub const FIGURE_PLAYER_CODE: FigurePlayer = FigurePlayer {
    parse: figure::parse_with_configs,
    playground_link: |text, choices| {
        let chosen = figure::script::with_choices(text, choices);
        embedding::draft::playground_link(&embedding::readers_copy::of_figure(&chosen))
    },
    scenario: player::figure_scenario,
    open: |state, mount| Box::pin(figure_widget::run::open(state, mount)),
};
pub const EXERCISE_CODE: OpenStage = |state, mount| Box::pin(figure_widget::exercise::open(state, mount));
pub const TOOLS_CODE: Tools = Tools { practice: |mount| Box::pin(practice_widget::open(mount)) };

tables! {
    widget, WIDGET: &'static Widget;
    lesson_widget, LESSON_WIDGET: LessonWidget;
    figure, FIGURE: FigureWidget;
    figure_player, FIGURE_PLAYER: FigurePlayer;
    exercise, EXERCISE: OpenStage;
    tools, TOOLS: &'static Tools;
}
