//! The worker that draws all moving pictures of a page. It ends with the last canvas.

use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};

use gloo_events::EventListener;
use js_sys::{Array, Reflect};
use wasm_bindgen::JsValue;
use web_sys::{Blob, BlobPropertyBag, Event, Url, Worker};

const SCRIPT: &str = include_str!("canvas_worker.js");

thread_local! {
    static RUNNING: RefCell<Weak<Shared>> = const { RefCell::new(Weak::new()) };
}

struct Shared {
    worker: Worker,
    next_id: Cell<u32>,
    has_failed: Rc<Cell<bool>>,
    _listeners: [EventListener; 2],
}

/// One canvas's connection to the worker.
pub struct Channel {
    shared: Rc<Shared>,
    id: u32,
    _listener: EventListener,
}

impl Channel {
    /// Hands a canvas to the worker. `on_drawn` is called once for each change of scale, when that has been drawn.
    pub fn open(canvas: &JsValue, faces: &Array, on_drawn: impl Fn() + 'static) -> Result<Channel, JsValue> {
        let running = RUNNING.with_borrow(Weak::upgrade).filter(|shared| !shared.has_failed.get());
        let shared = running.map_or_else(|| start(faces), Ok)?;
        let id = shared.next_id.replace(shared.next_id.get() + 1);
        let message = Array::of3(&id.into(), &"open".into(), canvas);
        shared.worker.post_message_with_transfer(&message, &Array::of1(canvas))?;
        let _listener = EventListener::new(&shared.worker, "message", move |event| {
            if data(event) == id {
                on_drawn();
            }
        });
        Ok(Channel { shared, id, _listener })
    }

    pub fn post(&self, kind: &str, value: &JsValue) -> Result<(), JsValue> {
        self.shared.worker.post_message(&Array::of3(&self.id.into(), &kind.into(), value))
    }

    pub fn has_failed(&self) -> bool {
        self.shared.has_failed.get()
    }
}

impl Drop for Channel {
    fn drop(&mut self) {
        // Posting fails only for a value that cannot be copied.
        let _ = self.post("close", &JsValue::NULL);
    }
}

impl Drop for Shared {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

/// From a blob, because a worker's script must have the page's origin and a widget's files need not.
fn start(faces: &Array) -> Result<Rc<Shared>, JsValue> {
    let kind = BlobPropertyBag::new();
    kind.set_type("text/javascript");
    let script = Blob::new_with_str_sequence_and_options(&Array::of1(&SCRIPT.into()), &kind)?;
    let url = Url::create_object_url_with_blob(&script)?;
    let worker = Worker::new(&url);
    Url::revoke_object_url(&url)?;
    let (worker, has_failed) = (worker?, Rc::new(Cell::new(false)));
    worker.post_message(&Array::of3(&0.into(), &"fonts".into(), faces))?;
    let _listeners = ["message", "error"].map(|kind| {
        let has_failed = Rc::clone(&has_failed);
        EventListener::new(&worker, kind, move |event| {
            has_failed.set(has_failed.get() || kind == "error" || data(event) == "no fonts");
        })
    });
    let shared = Rc::new(Shared { worker, next_id: Cell::new(1), has_failed, _listeners });
    RUNNING.set(Rc::downgrade(&shared));
    Ok(shared)
}

fn data(event: &Event) -> JsValue {
    Reflect::get(event, &"data".into()).unwrap_or_default()
}
