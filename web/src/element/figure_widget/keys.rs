//! The stage of a figure that is only a key map.

use std::cell::RefCell;
use std::rc::Rc;

use keymap::KeyMap;
use player::figures::{self, FigureError};
use yew::{Callback, html};

use super::{Pieces, Stage, State};
use crate::element::key_widget::KeyPicture;

struct KeyStage {
    state: Rc<State>,
    map: RefCell<Rc<KeyMap>>,
}

pub fn open(state: Rc<State>) -> Result<Rc<dyn Stage>, FigureError> {
    let map = RefCell::new(Rc::new(figures::key_map(&state.figure, &[], None)?));
    Ok(Rc::new(KeyStage { state, map }))
}

impl Stage for KeyStage {
    fn choose(self: Rc<Self>, choices: Option<&[usize]>) -> Result<(), FigureError> {
        let before = choices.map(|_| Rc::clone(&self.map.borrow()));
        self.map.replace(Rc::new(figures::key_map(&self.state.figure, choices.unwrap_or(&[]), before.as_deref())?));
        self.state.refit();
        Ok(())
    }

    fn height(&self, width: f32) -> f32 {
        figures::key_map_height(&self.map.borrow(), width)
    }

    fn pieces(self: Rc<Self>) -> Pieces {
        let (map, warnings) = (Rc::clone(&self.map.borrow()), self.state.figure.warnings().to_vec());
        let on_action = Callback::from(move |action| {
            let done = Rc::make_mut(&mut self.map.borrow_mut()).perform(&action);
            self.state.notify();
            done.map_err(|error| error.message)
        });
        Pieces { picture: html! { <KeyPicture {map} {on_action} /> }, warnings, ..Pieces::default() }
    }
}
