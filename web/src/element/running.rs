//! The element's methods on a running simulation.

use std::rc::Rc;

use engine::{Command, Event, InputError, Time, limits};
use player::Player;
use ui::figure::export::picture_of;
use ui::saving::Source;
use ui::session::Session;
use wasm_bindgen::JsValue;

use super::content::Simulation;
use crate::js::event::DescribedEvent;
use crate::js::{error, value};

/// What differs between a lesson, a practice item and a figure.
pub trait Driver {
    fn play(&self);
    fn pause(&self);
    /// Goes to the next or the previous step. False if it has no steps.
    fn turn(&self, _forward: bool) -> bool {
        false
    }
    /// Reads a command from JSON, without any secrets in it.
    fn read_command(&self, json: &str) -> Result<Command, InputError> {
        course::read::json_without_secrets(json, &mut secrets::Dropped::default())
            .map_err(|refused| error::from_command_json(&refused))
    }
    fn link(&self) -> Option<String> {
        None
    }
}

pub struct Running {
    pub session: Session,
    pub driver: Rc<dyn Driver>,
}

impl Running {
    fn moved(&self, step: fn(&mut Player) -> Vec<(usize, Event)>) -> JsValue {
        let events = self.session.apply(step);
        value::to_js(&events.iter().map(|(_, event)| DescribedEvent::new(event)).collect::<Vec<_>>())
    }
}

impl Simulation for Running {
    fn play(&self) {
        self.driver.play();
    }

    fn pause(&self) {
        self.driver.pause();
    }

    fn seek(&self, time: Time) {
        self.session.apply(|player| player.seek(time));
    }

    fn turn(&self, forward: bool) {
        if !self.driver.turn(forward) {
            self.driver.pause();
            self.session.apply(|player| player.next_mark(forward));
        }
    }

    fn step(&self) -> JsValue {
        self.moved(|player| player.step_event(true))
    }

    fn step_back(&self) -> JsValue {
        self.moved(|player| player.step_event(false))
    }

    fn act(&self, json: &str) -> Result<JsValue, InputError> {
        let command = self.driver.read_command(json)?;
        let outcomes = self.session.apply(|player| player.act(None, &command))?;
        Ok(outcomes.first().map_or(JsValue::NULL, value::to_js))
    }

    fn snapshot(&self) -> JsValue {
        value::to_js(&self.session.read(|player| player.snapshot(0, limits::SNAPSHOT_RECORDS_MAX)))
    }

    fn link(&self) -> Option<String> {
        self.driver.link()
    }

    fn picture(&self) -> Source {
        picture_of(&self.session)
    }
}
