//! The panic hook, which passes the message to JavaScript.
//!
//! The instance traps right afterwards, and `instance.js` starts a new one.

use std::cell::RefCell;
use std::sync::atomic::{AtomicBool, Ordering};

use js_sys::Function;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

static DEAD: AtomicBool = AtomicBool::new(false);

thread_local! {
    static LISTENER: RefCell<Option<Function>> = const { RefCell::new(None) };
}

/// Calls `listener(message)` when this instance panics, before it traps.
#[wasm_bindgen]
pub fn on_panic(listener: Function) {
    LISTENER.with_borrow_mut(|slot| *slot = Some(listener));
    // Yew installs its own hook on the first render unless it is given one.
    yew::set_custom_panic_hook(Box::new(|info| {
        // Report only the first panic. Later calls into a dead instance panic again.
        if DEAD.swap(true, Ordering::Relaxed) {
            return;
        }
        console_error_panic_hook::hook(info);
        LISTENER.with(|slot| {
            let listener = slot.try_borrow().ok().and_then(|slot| slot.clone());
            if let Some(listener) = listener {
                // The JavaScript side handles its own errors.
                let _ = listener.call1(&JsValue::NULL, &info.to_string().into());
            }
        });
    }));
}

/// Whether this instance has panicked, in which case pending callbacks must do nothing.
pub fn is_dead() -> bool {
    DEAD.load(Ordering::Relaxed)
}
