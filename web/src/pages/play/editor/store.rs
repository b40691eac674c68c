//! State that an editor's handlers change in place, so that each of them sees what was typed last.

use std::cell::{Ref, RefCell};
use std::rc::Rc;

use yew::{Callback, UseForceUpdateHandle, hook, use_force_update, use_mut_ref};

/// A component's state.
pub struct Store<T> {
    state: Rc<RefCell<T>>,
    update: UseForceUpdateHandle,
}

/// State that is initialized on the first render.
#[hook]
pub fn use_store<T: 'static>(initial: impl FnOnce() -> T) -> Store<T> {
    Store { state: use_mut_ref(initial), update: use_force_update() }
}

impl<T: 'static> Store<T> {
    /// The current state.
    pub fn get(&self) -> Ref<'_, T> {
        self.state.borrow()
    }

    /// A handler that changes the state and renders the component again.
    pub fn handler<E>(&self, change: impl Fn(&mut T, E) + 'static) -> Callback<E> {
        let (state, update) = (Rc::clone(&self.state), self.update.clone());
        Callback::from(move |event| {
            change(&mut state.borrow_mut(), event);
            update.force_update();
        })
    }
}
