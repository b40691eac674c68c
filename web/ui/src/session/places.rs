//! Where on the page a session is shown, and whether any of those places is on screen.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use litemap::LiteMap;
use web_sys::Element;

use crate::frame_loop;
use crate::reveal::reveal;

struct Place {
    is_seen: bool,
    element: Option<Element>,
}

#[derive(Default)]
pub(super) struct Places {
    all: RefCell<LiteMap<u32, Place>>,
    /// The user has started something to watch, and it is not known yet whether it can be seen.
    wants_show: Cell<bool>,
}

impl Places {
    pub fn add(self: &Rc<Self>, id: u32, element: Option<Element>) -> View {
        self.all.borrow_mut().insert(id, Place { is_seen: true, element });
        View { places: Rc::clone(self), id }
    }

    pub fn is_seen(&self) -> bool {
        self.all.borrow().values().any(|place| place.is_seen)
    }

    /// Scrolls to a place if none is on screen, now or as soon as there is one.
    pub fn show(&self) {
        self.wants_show.set(true);
        if !self.all.borrow().is_empty() {
            self.reveal();
        }
    }

    fn reveal(&self) {
        if !self.wants_show.replace(false) || self.is_seen() {
            return;
        }
        if let Some(element) = self.all.borrow().values().find_map(|place| place.element.as_ref()) {
            reveal(element);
        }
    }
}

/// One place on the page where a session is shown.
pub struct View {
    places: Rc<Places>,
    id: u32,
}

impl View {
    /// Sets whether it is on screen.
    pub fn set_seen(&self, is_seen: bool) {
        if let Some(place) = self.places.all.borrow_mut().get_mut(&self.id) {
            place.is_seen = is_seen;
        }
        self.places.reveal();
        frame_loop::wake();
    }
}

impl Drop for View {
    fn drop(&mut self) {
        self.places.all.borrow_mut().remove(&self.id);
    }
}
