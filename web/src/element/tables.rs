//! Entry points to the widget code that is in a separate [part](crate::loading::parts).

use embedding::options::Options;
use engine::InputError;
use wasm_bindgen::JsValue;
use yew::Html;

use super::content::{Mount, Mounted};
use super::model::Model;
use super::{handle, key_widget, practice_widget, simulation_widget, view};
use crate::loading::parts::{Task, tables};

/// What other pages use without the simulator.
pub struct Widget {
    /// Reads a widget's attributes.
    pub options: fn(JsValue) -> (Options, Vec<InputError>),
    /// A widget with `view="keys"` by itself.
    pub keys: fn(&Mount) -> Mounted,
}

/// Opens a widget with a lesson, a scenario or a link.
pub type LessonWidget = fn(Mount) -> Task<Mounted>;

/// What a widget needs the tools for.
pub struct Tools {
    /// The panels below a widget, for a generation of its model.
    pub panels: fn(&Model, u32) -> Html,
    /// A widget with a question or a challenge.
    pub practice: fn(Mount) -> Task<Mounted>,
}

pub const WIDGET_CODE: Widget = Widget { options: handle::read, keys: key_widget::open };
pub const LESSON_WIDGET_CODE: LessonWidget = |mount| Box::pin(simulation_widget::open(mount));
pub const TOOLS_CODE: Tools = Tools { panels: view::panels, practice: |mount| Box::pin(practice_widget::open(mount)) };

tables! {
    widget, WIDGET: &'static Widget;
    lesson_widget, LESSON_WIDGET: LessonWidget;
    tools, TOOLS: &'static Tools;
}
