//! What the kinds of widget have in common: keys by themselves, a simulation, a figure and a practice item.

use std::rc::Rc;

use embedding::options::Options;
use engine::{InputError, Time};
use serde::Serialize;
use wasm_bindgen::JsValue;
use web_sys::Element;

use super::host::Host;

/// A request to show something.
pub struct Mount {
    pub host: Host,
    pub root: Element,
    pub options: Options,
    /// What [`Content::answers`] returned before the page was reloaded.
    pub answers: Option<String>,
    /// False once the widget is removed or its attributes change. Check it between loading and rendering.
    pub is_wanted: Box<dyn Fn() -> bool>,
}

/// The result of a [`Mount`]; `None` if it was no longer wanted.
pub type Mounted = Result<Option<Rc<dyn Content>>, InputError>;

/// What a widget shows. Dropping it removes it from the page.
pub trait Content {
    /// Back to the start.
    fn reset(&self) -> Result<(), InputError>;
    /// Applies changed attributes. Returns `None` if they name different content.
    fn set_options(&self, options: &Options) -> Option<Result<(), InputError>>;
    /// Its simulation, if it has one now.
    fn simulation(&self) -> Option<Box<dyn Simulation>>;
    /// The learner's answers, moves and points as text without secrets, if there are any.
    fn answers(&self) -> Option<String> {
        None
    }
}

/// The element's methods that need a simulation.
pub trait Simulation {
    fn play(&self);
    fn pause(&self);
    fn seek(&self, time: Time);
    fn turn(&self, forward: bool);
    fn step(&self) -> JsValue;
    fn step_back(&self) -> JsValue;
    fn act(&self, json: &str) -> Result<JsValue, InputError>;
    fn snapshot(&self) -> JsValue;
    fn link(&self) -> Option<String>;
}

impl Mount {
    /// Reports that the widget can be used.
    pub fn ready(&self, lesson: Option<&str>, scenario: Option<&str>) {
        #[derive(Serialize)]
        struct Detail<'a> {
            lesson: Option<&'a str>,
            scenario: Option<&'a str>,
        }
        self.host.emit("ready", &Detail { lesson, scenario });
    }
}

/// A rendered Yew app that is destroyed when it is dropped.
pub struct Rendered<C: yew::BaseComponent>(Option<yew::AppHandle<C>>);

impl<C: yew::BaseComponent> Rendered<C> {
    pub fn new(mount: &Mount, props: C::Properties) -> Rendered<C> {
        Rendered(Some(yew::Renderer::with_root_and_props(mount.root.clone(), props).render()))
    }
}

impl<C: yew::BaseComponent> Drop for Rendered<C> {
    fn drop(&mut self) {
        self.0.take().into_iter().for_each(yew::AppHandle::destroy);
    }
}
