//! The calls that `element.js` makes: mounting, the element's methods, changed attributes and the end.
//!
//! Loading is asynchronous; `element.js` holds back the calls that come before it is done.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use engine::{Event, InputError, Time, limits};
use player::Player;
use serde::Serialize;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::Element;
use yew::{AppHandle, Renderer};

use super::host::Host;
use super::key_widget::{KeyWidget, KeyWidgetProps, Keys};
use super::load::load;
use super::model::Model;
use super::options::Options;
use super::practice_widget::{PracticeWidget, PracticeWidgetProps, reporter};
use super::view::{WidgetProps, WidgetView};
use crate::api::simulation::Told;
use crate::api::{error, value};
use crate::app::data;
use crate::app::practice::desk::Desk;
use crate::app::session::Session;

/// One mounted widget. Freeing it removes the widget's content.
#[wasm_bindgen]
pub struct WidgetHandle {
    host: Host,
    root: Element,
    state: Rc<RefCell<State>>,
}

enum State {
    Loading(Box<Options>),
    Simulation(Model, AppHandle<WidgetView>),
    Keys(Keys, AppHandle<KeyWidget>),
    Practice(Desk, AppHandle<PracticeWidget>),
    Gone,
}

#[derive(Serialize)]
struct ReadyDetail<'a> {
    lesson: Option<&'a str>,
    scenario: Option<&'a str>,
}

/// Mounts a widget in `root`, a `div` inside the element's shadow root. `base` is the URL of the site's folder,
/// `attributes` a plain object of strings, `host` an object with the methods `emit(kind, detail)` and `saved(link)`.
#[wasm_bindgen]
pub fn mount_widget(root: Element, base: &str, attributes: JsValue, host: JsValue) -> WidgetHandle {
    data::set_base(base);
    let handle = WidgetHandle { host: Host::new(host), root, state: Rc::new(RefCell::new(State::Gone)) };
    handle.open(read(attributes));
    handle
}

#[wasm_bindgen]
impl WidgetHandle {
    /// Plays, from the start if the end was reached.
    pub fn play(&self) {
        match (self.model(), self.desk().and_then(|desk| desk.guide())) {
            (Some(model), _) => model.play(),
            (None, Some(guide)) if !guide.session().read(Player::is_playing) => guide.toggle_play(),
            _ => {}
        }
    }

    /// Stops playing.
    pub fn pause(&self) {
        match self.model() {
            Some(model) => model.pause(),
            None => self.session().iter().for_each(|session| session.apply(Player::pause)),
        }
    }

    /// Goes to a time in seconds.
    pub fn seek(&self, seconds: f64) -> Result<(), JsValue> {
        let time = Time((seconds * 1e6).round() as u64);
        if time > limits::TIME_MAX {
            let days = limits::TIME_MAX.millis() / 86_400_000;
            let message = format!("A simulation runs for at most {days} days.");
            return Err(error::to_js(&InputError::new("time.out_of_range", message).at("seconds")));
        }
        self.session().iter().for_each(|session| session.apply(|player| player.seek(time)));
        Ok(())
    }

    /// One event forward, on every side. Returns the events.
    pub fn step(&self) -> JsValue {
        self.moved(Player::step)
    }

    /// One event back, on every side. Returns the events.
    pub fn step_back(&self) -> JsValue {
        self.moved(Player::step_back)
    }

    /// Back to the start.
    pub fn reset(&self) -> Result<(), JsValue> {
        let result = match &*self.state.borrow() {
            State::Simulation(model, _) => model.reset(),
            State::Keys(keys, _) => keys.reset(),
            State::Practice(desk, _) => {
                desk.restart();
                Ok(())
            }
            State::Loading(_) | State::Gone => Ok(()),
        };
        result.map_err(|error| error::to_js(&error))
    }

    /// Gives a command, written as JSON, on every side. Returns the outcome on the first.
    pub fn act(&self, json: &str) -> Result<JsValue, JsValue> {
        let Some(session) = self.session() else { return Ok(JsValue::NULL) };
        let command = match self.model() {
            Some(model) => model.read_command(json),
            None => course::read::json_without_secrets(json, &mut secrets::Dropped::default())
                .map_err(|refused| error::from_command_json(&refused)),
        };
        let act = |command| session.apply(|player| player.act(None, &command));
        let outcomes = command.and_then(act).map_err(|error| error::to_js(&error))?;
        Ok(outcomes.first().map_or(JsValue::NULL, value::to_js))
    }

    /// The state of the first side.
    pub fn snapshot(&self) -> JsValue {
        let Some(session) = self.session() else { return JsValue::NULL };
        value::to_js(&session.read(|player| player.snapshot(0, limits::SNAPSHOT_RECORDS_MAX)))
    }

    /// The share link of what is shown.
    pub fn link(&self) -> Option<String> {
        self.model().map(|model| model.link())
    }

    /// The page changed attributes.
    pub fn set_attributes(&self, attributes: JsValue) -> Result<(), JsValue> {
        let (options, problems) = read(attributes);
        let result = match &*self.state.borrow() {
            State::Simulation(model, _) if model.options().opens_same(&options) => {
                Some(model.set_options(options.clone()))
            }
            State::Keys(keys, _) if options.is_keys_only() => Some(keys.set_options(options.clone())),
            State::Practice(desk, _)
                if options.practice.as_ref().is_some_and(|id| id.eq_ignore_ascii_case(&desk.entry().id)) =>
            {
                Some(Ok(()))
            }
            _ => None,
        };
        let Some(result) = result else {
            self.open((options, problems));
            return Ok(());
        };
        problems.iter().for_each(|problem| self.host.problem(problem, false));
        result.map_err(|error| error::to_js(&error))
    }
}

impl WidgetHandle {
    fn model(&self) -> Option<Model> {
        match &*self.state.borrow() {
            State::Simulation(model, _) => Some(model.clone()),
            _ => None,
        }
    }

    fn desk(&self) -> Option<Desk> {
        match &*self.state.borrow() {
            State::Practice(desk, _) => Some(desk.clone()),
            _ => None,
        }
    }

    fn session(&self) -> Option<Session> {
        let guide = self.model().map(|model| model.guide()).or_else(|| self.desk()?.guide());
        guide.map(|guide| guide.session().clone())
    }

    fn moved(&self, step: fn(&mut Player) -> Vec<(usize, Event)>) -> JsValue {
        let Some(session) = self.session() else { return JsValue::NULL };
        let events = session.apply(step);
        value::to_js(&events.iter().map(|(_, event)| Told::new(event)).collect::<Vec<_>>())
    }

    /// Opens what the options name, in place of what was shown.
    fn open(&self, (options, problems): (Options, Vec<InputError>)) {
        end(&self.state);
        let is_empty = options.source.is_none() && options.practice.is_none() && !options.is_keys_only();
        problems.iter().for_each(|problem| self.host.problem(problem, is_empty));
        if is_empty {
            return;
        }
        self.state.replace(State::Loading(Box::new(options.clone())));
        let (host, root, state) = (self.host.clone(), self.root.clone(), Rc::clone(&self.state));
        wasm_bindgen_futures::spawn_local(async move {
            let loaded = match &options.source {
                Some(source) => Some(load(source, &options).await),
                None => None,
            };
            let desk = match &options.practice {
                Some(id) => Some(Desk::load(id, reporter(host.clone())).await),
                None => None,
            };
            // Meanwhile the widget may be gone, or have other attributes.
            if !matches!(&*state.borrow(), State::Loading(wanted) if **wanted == options) {
                return desk.iter().flatten().for_each(Desk::close);
            }
            let shown = match (loaded, desk) {
                (_, Some(desk)) => desk.map(|desk| show_practice(&host, root, desk)),
                (Some(loaded), None) => {
                    loaded.and_then(|loaded| Model::new(host.clone(), loaded, options)).map(|model| show(root, model))
                }
                (None, None) => Keys::new(options).map(|keys| show_keys(&host, root, keys)),
            };
            match shown {
                Ok(shown) => drop(state.replace(shown)),
                Err(error) => host.problem(&error, true),
            }
        });
    }
}

fn show(root: Element, model: Model) -> State {
    let app = Renderer::with_root_and_props(root, WidgetProps { model: model.clone() }).render();
    let scenario = model.guide().read(|runner, _| runner.scenario().name.clone());
    model.host().emit("ready", &ReadyDetail { lesson: model.loaded().slug(), scenario: Some(&scenario) });
    State::Simulation(model, app)
}

fn show_keys(host: &Host, root: Element, keys: Keys) -> State {
    let app = Renderer::with_root_and_props(root, KeyWidgetProps { keys: keys.clone() }).render();
    host.emit("ready", &ReadyDetail { lesson: None, scenario: None });
    State::Keys(keys, app)
}

fn show_practice(host: &Host, root: Element, desk: Desk) -> State {
    let app = Renderer::with_root_and_props(root, PracticeWidgetProps { desk: desk.clone() }).render();
    let scenario = desk.guide().map(|guide| guide.read(|runner, _| runner.scenario().name.clone()));
    host.emit("ready", &ReadyDetail { lesson: None, scenario: scenario.as_deref() });
    State::Practice(desk, app)
}

fn end(state: &RefCell<State>) {
    match state.replace(State::Gone) {
        State::Simulation(model, app) => {
            model.close();
            app.destroy();
        }
        State::Keys(_, app) => app.destroy(),
        State::Practice(desk, app) => {
            desk.close();
            app.destroy();
        }
        State::Loading(_) | State::Gone => {}
    }
}

impl Drop for WidgetHandle {
    fn drop(&mut self) {
        end(&self.state);
    }
}

fn read(attributes: JsValue) -> (Options, Vec<InputError>) {
    let attributes: BTreeMap<String, String> =
        serde_wasm_bindgen::from_value(attributes).expect("element.js gives an object of strings");
    Options::read(&attributes)
}
