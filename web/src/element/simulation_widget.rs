//! Opens a widget with a lesson, a scenario or a link, and carries out the element's methods on a running lesson.

use std::rc::Rc;

use embedding::options::Options;
use engine::{Event, InputError, Time, limits};
use player::Player;
use wasm_bindgen::JsValue;

use super::content::{Content, Mount, Mounted, Rendered, Simulation};
use super::load::load;
use super::model::Model;
use super::view::{WidgetProps, WidgetView};
use crate::api::simulation::DescribedEvent;
use crate::api::{error, value};
use crate::loading::parts::Part;
use crate::ui::lesson::handle::LessonHandle;

/// Loads what the attributes name and shows it.
pub async fn open(mount: Mount) -> Mounted {
    let options = &mount.options;
    let Some(source) = &options.source else { return Ok(None) };
    let loaded = load(source, options).await?;
    crate::loading::prefetch::load_for(&loaded.opening(options)?).await?;
    if options.has_panels() {
        Part::Tools.load().await?;
    }
    if !(mount.is_wanted)() {
        return Ok(None);
    }
    let model = Model::new(mount.host.clone(), loaded, options.clone(), &mount.is_wanted).await?;
    let Some(model) = model else { return Ok(None) };
    let app = Rendered::new(&mount, WidgetProps { model: model.clone() });
    let scenario = model.guide().read(|runner, _| runner.scenario().name.clone());
    mount.ready(model.loaded().slug(), Some(&scenario));
    Ok(Some(Rc::new(Shown { model, _app: app })))
}

struct Shown {
    model: Model,
    _app: Rendered<WidgetView>,
}

impl Content for Shown {
    fn reset(&self) -> Result<(), InputError> {
        self.model.reset()
    }

    fn set_options(&self, options: &Options) -> Option<Result<(), InputError>> {
        self.model.options().opens_same(options).then(|| self.model.set_options(options.clone()))
    }

    fn simulation(&self) -> Option<Box<dyn Simulation>> {
        // A method sees the result of the last press of a button.
        self.model.guide().session().finish_work();
        Some(Box::new(Running { guide: self.model.guide(), model: Some(self.model.clone()) }))
    }
}

impl Drop for Shown {
    fn drop(&mut self) {
        self.model.close();
    }
}

/// A lesson that runs in a widget. That of a practice item has no model.
pub struct Running {
    pub guide: LessonHandle,
    pub model: Option<Model>,
}

impl Running {
    fn moved(&self, step: fn(&mut Player) -> Vec<(usize, Event)>) -> JsValue {
        let events = self.guide.session().apply(step);
        value::to_js(&events.iter().map(|(_, event)| DescribedEvent::new(event)).collect::<Vec<_>>())
    }
}

impl Simulation for Running {
    fn play(&self) {
        match &self.model {
            Some(model) => model.play(),
            None if !self.guide.session().read(Player::is_playing) => self.guide.toggle_play(),
            None => {}
        }
    }

    fn pause(&self) {
        match &self.model {
            Some(model) => model.pause(),
            None => self.guide.session().apply(Player::pause),
        }
    }

    fn seek(&self, time: Time) {
        self.guide.session().apply(|player| player.seek(time));
    }

    fn step(&self) -> JsValue {
        self.moved(|player| player.step_event(true))
    }

    fn step_back(&self) -> JsValue {
        self.moved(|player| player.step_event(false))
    }

    fn act(&self, json: &str) -> Result<JsValue, InputError> {
        let command = match &self.model {
            Some(model) => model.read_command(json)?,
            None => course::read::json_without_secrets(json, &mut secrets::Dropped::default())
                .map_err(|refused| error::from_command_json(&refused))?,
        };
        let outcomes = self.guide.session().apply(|player| player.act(None, &command))?;
        Ok(outcomes.first().map_or(JsValue::NULL, value::to_js))
    }

    fn snapshot(&self) -> JsValue {
        value::to_js(&self.guide.session().read(|player| player.snapshot(0, limits::SNAPSHOT_RECORDS_MAX)))
    }

    fn link(&self) -> Option<String> {
        self.model.as_ref().map(Model::link)
    }
}
