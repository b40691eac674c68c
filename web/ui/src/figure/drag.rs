//! Pointer events that drag a handle of a picture. Where the handle goes is up to the player.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use picture::{Handle, Size};
use player::Drag;

use crate::session::Session;

/// The drag in progress in a session's figure. The trait object keeps the player out of pictures that have no session.
#[derive(Clone)]
pub struct Dragging(Rc<dyn Pointer>);

/// What a picture reports about the pointer.
pub trait Pointer {
    /// The pointer went down, on a handle or elsewhere.
    fn press(&self, handle: Option<Handle>, size: Size);
    fn move_to(&self, y: f32);
    fn release(&self);
    /// Whether a click only ends a drag.
    fn takes_click(&self) -> bool;
}

impl Dragging {
    pub fn new(session: Session) -> Dragging {
        Dragging(Rc::new(SessionDrag { session, state: Rc::default() }))
    }
}

impl std::ops::Deref for Dragging {
    type Target = dyn Pointer;

    fn deref(&self) -> &Self::Target {
        &*self.0
    }
}

impl PartialEq for Dragging {
    fn eq(&self, other: &Dragging) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

struct SessionDrag {
    session: Session,
    state: Rc<State>,
}

#[derive(Default)]
struct State {
    drag: RefCell<Option<Drag>>,
    is_held: Cell<bool>,
    /// Whether the last press was on a handle. The click that ends such a press is no click.
    was_grabbed: Cell<bool>,
    /// The latest pointer position. There is at most one seek per frame.
    wanted: Cell<Option<f32>>,
}

impl Pointer for SessionDrag {
    fn press(&self, handle: Option<Handle>, size: Size) {
        self.state.is_held.set(handle.is_some());
        self.state.was_grabbed.set(handle.is_some());
        if let Some(handle) = handle {
            self.state.drag.replace(self.session.apply(|player| Drag::grab(player, handle, size)));
        }
    }

    fn move_to(&self, y: f32) {
        if !self.state.is_held.get() || self.state.wanted.replace(Some(y)).is_some() {
            return;
        }
        let state = Rc::clone(&self.state);
        self.session.queue(move |player| {
            if let (Some(y), Some(drag)) = (state.wanted.take(), &mut *state.drag.borrow_mut()) {
                drag.move_to(player, y);
            }
        });
    }

    fn release(&self) {
        if self.state.is_held.take() {
            let state = Rc::clone(&self.state);
            self.session.queue(move |_| state.drag.take());
        }
    }

    fn takes_click(&self) -> bool {
        self.state.was_grabbed.take()
    }
}
