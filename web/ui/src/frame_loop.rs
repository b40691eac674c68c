//! The page's single `requestAnimationFrame` loop, shared by all figures.
//!
//! It calls each member once per frame, and stops when none needs another frame.

use std::cell::{Cell, RefCell};
use std::rc::Rc;
use std::task::Poll;

use litemap::LiteMap;
use slices::Slices;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;

/// How long work that the user waits for runs before the browser gets a turn. The piece that is running then and the
/// rendering come on top, and together they must stay under 50 ms.
pub const SLICE_MS: f64 = 12.0;

/// Something that moves.
pub trait Animated {
    /// Whether another frame would change anything.
    fn wants_frame(&self) -> bool;
    /// One frame at `now_ms`, the browser's time in milliseconds.
    fn frame(self: Rc<Self>, now_ms: f64);
}

/// A registration with the loop. Dropping it unregisters.
pub struct Membership {
    id: u32,
}

/// Lets a change of the DOM happen once per interval. Intervals are counted from a common zero, so throttles fall due
/// in the same frames, and the browser lays the page out once for all of them.
#[derive(Default)]
pub struct Throttle {
    last: Cell<Option<u64>>,
}

impl Throttle {
    /// True in the first frame of each interval.
    pub fn is_due(&self, interval_ms: f64) -> bool {
        let count = Some(LOOP.with(|frames| frames.now_ms.get() / interval_ms) as u64);
        self.last.replace(count) != count
    }
}

type FrameCallback = Closure<dyn FnMut(f64)>;

#[derive(Default)]
struct Loop {
    members: RefCell<LiteMap<u32, Rc<dyn Animated>>>,
    next_id: Cell<u32>,
    /// When the latest frame began.
    now_ms: Cell<f64>,
    pending: Cell<Option<i32>>,
    callback: RefCell<Option<FrameCallback>>,
    visibility: RefCell<Option<Closure<dyn FnMut()>>>,
}

thread_local! {
    static LOOP: Rc<Loop> = Rc::default();
}

/// Joins the loop.
pub fn join(member: Rc<dyn Animated>) -> Membership {
    let id = LOOP.with(|frames| {
        let id = frames.next_id.replace(frames.next_id.get() + 1);
        frames.members.borrow_mut().insert(id, member);
        frames.watch_visibility();
        id
    });
    wake();
    Membership { id }
}

/// Requests a frame if a member needs one and the page is visible.
pub fn wake() {
    LOOP.with(Rc::clone).request();
}

/// A function that returns true for so many milliseconds from now. Before a long piece of sliced work, it returns true
/// only for the first third of that time.
pub fn time_slice(length_ms: f64) -> impl Fn() -> bool {
    let clock = web_sys::window().and_then(|window| window.performance());
    let start_ms = clock.as_ref().map_or(0.0, web_sys::Performance::now);
    move || {
        let limit_ms = if slices::is_long_piece_next() { length_ms / 3.0 } else { length_ms };
        clock.as_ref().is_some_and(|clock| clock.now() < start_ms + limit_ms)
    }
}

/// Does work in slices, each in a task of its own.
pub async fn in_slices<T>(mut slices: Slices<'_, T>) -> T {
    loop {
        if let Some(result) = slices.work(&time_slice(SLICE_MS)) {
            return result;
        }
        next_task().await;
    }
}

/// Continues in another task. A hidden page continues at once, because its timers are throttled.
pub async fn next_task() {
    let document = web_sys::window().and_then(|window| window.document());
    if document.is_some_and(|document| !document.hidden()) {
        delay(0).await;
    }
}

/// Continues in another task, after at least this many milliseconds.
pub async fn delay(millis: i32) {
    let timer = js_sys::Promise::new(&mut |resolve, _| {
        // Setting a timer on a window does not fail.
        let _ = web_sys::window()
            .map(|window| window.set_timeout_with_callback_and_timeout_and_arguments_0(&resolve, millis));
    });
    // The promise is never rejected.
    let _ = wasm_bindgen_futures::JsFuture::from(timer).await;
}

/// [`in_slices`], which gives up and returns `None` as soon as the result is no longer wanted.
pub async fn while_wanted<T>(slices: Slices<'_, T>, is_wanted: &dyn Fn() -> bool) -> Option<T> {
    unless_unwanted(in_slices(slices), is_wanted).await
}

/// The same for work that makes its own slices.
pub async fn unless_unwanted<T>(work: impl Future<Output = T>, is_wanted: &dyn Fn() -> bool) -> Option<T> {
    let mut work = std::pin::pin!(work);
    std::future::poll_fn(|context| if is_wanted() { work.as_mut().poll(context).map(Some) } else { Poll::Ready(None) })
        .await
}

impl Drop for Membership {
    fn drop(&mut self) {
        // The loop may already be destroyed while the page unloads.
        let _ = LOOP.try_with(|frames| {
            let left = frames.members.borrow_mut().remove(&self.id);
            if frames.members.borrow().is_empty() {
                frames.cancel();
            }
            drop(left);
        });
    }
}

impl Loop {
    fn request(self: Rc<Self>) {
        let wanted = self.members.borrow().values().any(|member| member.wants_frame());
        let Some(window) = web_sys::window() else {
            return;
        };
        let hidden = window.document().is_some_and(|document| document.hidden());
        if !wanted || hidden || self.pending.get().is_some() {
            return;
        }
        let mut callback = self.callback.borrow_mut();
        let callback = callback.get_or_insert_with(|| {
            let frames = Rc::clone(&self);
            Closure::new(move |now_ms| Rc::clone(&frames).run(now_ms))
        });
        self.pending.set(window.request_animation_frame(callback.as_ref().unchecked_ref()).ok());
    }

    fn run(self: Rc<Self>, now_ms: f64) {
        self.pending.set(None);
        self.now_ms.set(now_ms);
        // Iterate over a copy, because a frame may add or remove members.
        let members: Vec<_> = self.members.borrow().values().cloned().collect();
        for member in members {
            if member.wants_frame() {
                member.frame(now_ms);
            }
        }
        self.request();
    }

    fn cancel(&self) {
        if let (Some(id), Some(window)) = (self.pending.take(), web_sys::window()) {
            // The id came from this window.
            let _ = window.cancel_animation_frame(id);
        }
    }

    fn watch_visibility(&self) {
        let mut visibility = self.visibility.borrow_mut();
        let document = web_sys::window().and_then(|window| window.document());
        if let (None, Some(document)) = (visibility.as_ref(), document) {
            let listener = Closure::new(wake);
            let _ = document.add_event_listener_with_callback("visibilitychange", listener.as_ref().unchecked_ref());
            *visibility = Some(listener);
        }
    }
}
