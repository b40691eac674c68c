//! What the kinds of widget have in common: keys by themselves, a simulation, a figure and a practice item.

use std::cell::RefCell;
use std::rc::Rc;

use embedding::options::Options;
use engine::{InputError, Time};
use messages::{Language, tr};
use serde::Serialize;
use ui::language::Languages;
use ui::saving::Source;
use wasm_bindgen::JsValue;
use web_sys::Element;
use yew::{AppHandle, AttrValue, ContextProvider, Html, Properties, component, html};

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
    /// Moves on to the next state that may need another height. Returns false if there is none.
    fn rehearse(&self) -> bool {
        false
    }
    /// What is on screen, to save as a picture.
    fn picture(&self) -> Option<Source> {
        Some(self.simulation()?.picture())
    }
    /// Returns `None` for the course, which is always in English.
    fn translated(&self) -> Option<&dyn Translated> {
        None
    }
}

/// Content that can be shown in another language.
pub trait Translated {
    /// The language on a figure's first line.
    fn written_language(&self) -> Option<&str> {
        None
    }
    /// Changes the language, and keeps what the learner has done.
    fn set_language(&self, language: Language);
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
    fn picture(&self) -> Source;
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
pub struct Rendered {
    app: RefCell<Option<AppHandle<Root>>>,
    root: Element,
    content: Html,
    /// The page's language, which is that of a teacher's own text in an English widget.
    html_lang: Option<AttrValue>,
}

impl Rendered {
    /// Renders a part of the course, which is entirely in English.
    pub fn english(mount: &Mount, content: Html) -> Rendered {
        Rendered::with(mount, content, None, Language::ENGLISH)
    }

    /// Renders content that is translated, and that may have a teacher's own text.
    pub fn translated(mount: &Mount, content: Html, language: Language) -> Rendered {
        Rendered::with(mount, content, mount.options.language.html_lang.clone().map(AttrValue::from), language)
    }

    fn with(mount: &Mount, content: Html, html_lang: Option<AttrValue>, language: Language) -> Rendered {
        let rendered = Rendered { app: RefCell::default(), root: mount.root.clone(), content, html_lang };
        rendered.set_language(language);
        rendered
    }

    /// Renders the content in a language. Its components keep their state.
    pub fn set_language(&self, language: Language) {
        // Translators: The button that ends a full-screen presentation.
        let exit = language.within(|| tr!("Exit"));
        for (name, value) in [("lang", language.tag()), ("data-exit-label", exit)] {
            // The names are valid constants.
            let _ = self.root.set_attribute(name, value);
        }
        let author = self.html_lang.clone().filter(|_| language.is_english());
        let props = RootProps { languages: Languages { widget: language, author }, content: self.content.clone() };
        match &mut *self.app.borrow_mut() {
            Some(app) => app.update(props),
            app => *app = Some(yew::Renderer::with_root_and_props(self.root.clone(), props).render()),
        }
    }
}

impl Drop for Rendered {
    fn drop(&mut self) {
        self.app.take().into_iter().for_each(AppHandle::destroy);
    }
}

#[derive(PartialEq, Properties)]
struct RootProps {
    languages: Languages,
    content: Html,
}

#[component]
fn Root(RootProps { languages, content }: &RootProps) -> Html {
    html! { <ContextProvider<Languages> context={languages.clone()}>{ content.clone() }</ContextProvider<Languages>> }
}
