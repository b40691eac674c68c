//! The calls that `element.js` makes: mounting, the element's methods, attribute changes and teardown.
//!
//! Loading is asynchronous; `element.js` holds back the calls that come before it is done.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::{Rc, Weak};

use embedding::options::Options;
use engine::{InputError, Time, limits};
use js_sys::{Array, Object};
use ui::loading::parts::Part;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::Element;

use super::content::{Content, Mount, Mounted, Simulation};
use super::host::Host;
use super::language;
use crate::element::tables;
use crate::js::error;

/// One mounted widget. Freeing it removes the widget's content.
#[wasm_bindgen]
pub struct WidgetHandle {
    host: Host,
    root: Element,
    state: Rc<RefCell<State>>,
    /// Counts the changes of attributes, so that a slow download cannot undo a later choice of language.
    changes: Rc<Cell<u32>>,
}

enum State {
    /// The `Rc` identifies the request.
    Loading(Rc<()>),
    Shown(Rc<dyn Content>),
    Gone,
}

thread_local! {
    /// The root and the state of each mounted widget.
    static MOUNTED: RefCell<Vec<(Element, Weak<RefCell<State>>)>> = const { RefCell::new(Vec::new()) };
}

/// Returns what a `<logarium-widget>` on one of the site's own pages shows, or `None` while it loads.
pub(crate) fn content_of(widget: &Element) -> Option<Rc<dyn Content>> {
    let shadow = widget.shadow_root()?;
    let state = MOUNTED.with_borrow(|all| all.iter().rfind(|(root, _)| shadow.contains(Some(root)))?.1.upgrade())?;
    state.borrow().content()
}

impl State {
    fn content(&self) -> Option<Rc<dyn Content>> {
        match self {
            State::Shown(content) => Some(Rc::clone(content)),
            State::Loading(_) | State::Gone => None,
        }
    }
}

/// Mounts a widget in `root`, a `div` inside the element's shadow root. `attributes` is a plain object of strings, and
/// `host` an object with the methods `emit(kind, detail)`, `saved(link)` and `catalog(address)`.
/// [`Part::Widget`] must be loaded. `answers` are those of [`WidgetHandle::answers`] from before a reload.
#[wasm_bindgen]
pub fn mount_widget(root: Element, attributes: JsValue, host: JsValue, answers: Option<String>) -> WidgetHandle {
    let state = Rc::new(RefCell::new(State::Gone));
    MOUNTED.with_borrow_mut(|all| {
        all.retain(|(_, state)| state.strong_count() > 0);
        all.push((root.clone(), Rc::downgrade(&state)));
    });
    let handle = WidgetHandle { host: Host::new(host), root, state, changes: Rc::default() };
    handle.open((tables::widget().options)(attributes), answers);
    handle
}

#[wasm_bindgen]
impl WidgetHandle {
    /// Plays, from the start if the end was reached.
    pub fn play(&self) {
        self.simulation().iter().for_each(|simulation| simulation.play());
    }

    pub fn pause(&self) {
        self.simulation().iter().for_each(|simulation| simulation.pause());
    }

    /// Goes to a time in seconds.
    pub fn seek(&self, seconds: f64) -> Result<(), JsValue> {
        let time = Time((seconds * 1e6).round() as u64);
        if time > limits::TIME_MAX {
            let days = limits::TIME_MAX.millis() / 86_400_000;
            let message = format!("A simulation runs for at most {days} days.");
            return Err(error::to_js(&InputError::new("time.out_of_range", message).at("seconds")));
        }
        self.simulation().iter().for_each(|simulation| simulation.seek(time));
        Ok(())
    }

    /// Goes to the next or the previous step, or else key moment.
    pub fn turn(&self, forward: bool) {
        self.simulation().iter().for_each(|simulation| simulation.turn(forward));
    }

    /// One event forward, on every side. Returns the events.
    pub fn step(&self) -> JsValue {
        self.simulation().map_or(JsValue::NULL, |simulation| simulation.step())
    }

    /// One event back, on every side. Returns the events.
    pub fn step_back(&self) -> JsValue {
        self.simulation().map_or(JsValue::NULL, |simulation| simulation.step_back())
    }

    /// Back to the start.
    pub fn reset(&self) -> Result<(), JsValue> {
        self.content().map_or(Ok(()), |content| content.reset()).map_err(|error| error::to_js(&error))
    }

    /// Applies a JSON command on every side. Returns the outcome on the first.
    pub fn act(&self, json: &str) -> Result<JsValue, JsValue> {
        self.simulation()
            .map_or(Ok(JsValue::NULL), |simulation| simulation.act(json))
            .map_err(|error| error::to_js(&error))
    }

    /// The state of the first side.
    pub fn snapshot(&self) -> JsValue {
        self.simulation().map_or(JsValue::NULL, |simulation| simulation.snapshot())
    }

    /// The share link of what is shown.
    pub fn link(&self) -> Option<String> {
        self.simulation()?.link()
    }

    /// What the learner has answered, as text to store. It is empty without answers, and `None` while nothing is shown.
    pub fn answers(&self) -> Option<String> {
        Some(self.content()?.answers().unwrap_or_default())
    }

    /// The page changed attributes.
    pub fn set_attributes(&self, attributes: JsValue) -> Result<(), JsValue> {
        let (options, problems) = (tables::widget().options)(attributes);
        self.changes.set(self.changes.get() + 1);
        let Some(result) = self.content().and_then(|content| content.set_options(&options)) else {
            self.open((options, problems), None);
            return Ok(());
        };
        problems.iter().for_each(|problem| self.host.problem(problem, false));
        self.follow_language(options);
        result.map_err(|error| error::to_js(&error))
    }
}

impl WidgetHandle {
    fn content(&self) -> Option<Rc<dyn Content>> {
        self.state.borrow().content()
    }

    fn simulation(&self) -> Option<Box<dyn Simulation>> {
        self.content()?.simulation()
    }

    /// Loads the language that the options name, and shows the content in it.
    fn follow_language(&self, options: Options) {
        let Some(content) = self.content() else { return };
        let Some(translated) = content.translated() else { return };
        let (written, content) = (translated.written_language().map(str::to_owned), Rc::downgrade(&content));
        let (host, changes, change) = (self.host.clone(), Rc::clone(&self.changes), self.changes.get());
        wasm_bindgen_futures::spawn_local(async move {
            let language = language::load(&host, &options, written.as_deref()).await;
            let content = content.upgrade().filter(|_| changes.get() == change);
            content.iter().filter_map(|content| content.translated()).for_each(|shown| shown.set_language(language));
        });
    }

    /// Opens what the options name, in place of what was shown.
    fn open(&self, (options, problems): (Options, Vec<InputError>), answers: Option<String>) {
        self.state.replace(State::Gone);
        // The text size of the previous figure. The name is a valid constant.
        let _ = self.root.remove_attribute("data-text");
        let is_empty = !options.names_content() && !options.is_keys_only();
        problems.iter().for_each(|problem| self.host.problem(problem, is_empty));
        if is_empty {
            return;
        }
        let (request, state, host) = (Rc::new(()), Rc::clone(&self.state), self.host.clone());
        state.replace(State::Loading(Rc::clone(&request)));
        let is_wanted = {
            let state = Rc::clone(&state);
            move || matches!(&*state.borrow(), State::Loading(current) if Rc::ptr_eq(current, &request))
        };
        let mount = Mount {
            host: host.clone(),
            root: self.root.clone(),
            options,
            answers,
            is_wanted: Box::new(is_wanted.clone()),
        };
        wasm_bindgen_futures::spawn_local(async move {
            match show(mount).await {
                Ok(Some(content)) => drop(state.replace(State::Shown(content))),
                Err(error) if is_wanted() => host.problem(&error, true),
                Ok(None) | Err(_) => {}
            }
        });
    }
}

async fn show(mount: Mount) -> Mounted {
    if mount.options.figure.is_some() {
        Part::Figure.load().await?;
        (tables::figure().open)(mount).await
    } else if mount.options.practice.is_some() {
        Part::Tools.load().await?;
        (tables::tools().practice)(mount).await
    } else if mount.options.source.is_some() {
        Part::LessonWidget.load().await?;
        tables::lesson_widget()(mount).await
    } else {
        (tables::widget().keys)(mount).await
    }
}

impl Drop for WidgetHandle {
    fn drop(&mut self) {
        self.state.replace(State::Gone);
    }
}

/// Reads the attributes, which are a plain object of strings.
pub fn read(attributes: JsValue) -> (Options, Vec<InputError>) {
    let mut texts = BTreeMap::new();
    for entry in Object::entries(attributes.unchecked_ref()) {
        let [name, value] = [0, 1].map(|at| entry.unchecked_ref::<Array>().get(at).as_string().unwrap_or_default());
        texts.insert(name, value);
    }
    // `element.js` has loaded this part if the file can be a figure.
    if Part::Figure.is_loaded() {
        (tables::figure().adopt_file)(&mut texts);
    }
    Options::read(&texts, |text| Some(JsValue::from(text).unchecked_into_f64()))
}
