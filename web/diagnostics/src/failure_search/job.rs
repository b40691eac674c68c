//! Runs a setup check in Web Workers. If no worker is available, the check runs on the main thread in short slices.
//!
//! A setup check searches for failures, such as lost records, that can occur with the user's configs.

mod pool;

use std::cell::RefCell;
use std::rc::Rc;

use engine::InputError;
use failures::{Options, Phase, Progress};
use gloo_timers::callback::Interval;
use setup_check::{Check, Report, Setup, messages};
use ui::frame_loop::{SLICE_MS, time_slice};
use yew::{Callback, hook, use_effect_with, use_force_update, use_memo};

/// The time slice to use during an animation. It leaves most of each frame for drawing.
const SHORT_SLICE_MS: f64 = 6.0;
/// The interval between progress updates. A newly found failure is shown immediately.
const UPDATE_MS: f64 = 200.0;

#[derive(Clone, Copy, PartialEq)]
pub struct Request {
    pub options: Options,
    /// Whether to search for fixes. Turning this on does not restart the search.
    pub wants_remedies: bool,
    /// Whether the search should use less CPU because an animation is playing.
    pub is_throttled: bool,
}

/// The current state of a search.
pub struct Job {
    pub progress: Progress,
    pub report: Rc<Report>,
    pub is_running: bool,
    /// A callback that stops the search, or continues a stopped search.
    pub toggle: Callback<()>,
}

struct State {
    check: Check,
    is_cancelled: bool,
    /// Results from workers that arrived while the search was stopped.
    arrived: Vec<String>,
    /// The progress that was last rendered.
    shown: Progress,
    /// Whether the search was running when it was last rendered.
    was_running: bool,
    report: Rc<Report>,
}

/// Runs the check, and restarts it whenever the setup or the options change.
#[hook]
pub fn use_job(setup: &Rc<Setup>, request: Request) -> Result<Job, InputError> {
    let Request { options, wants_remedies, is_throttled } = request;
    let state = use_memo((Rc::clone(setup), options), |(setup, options)| {
        Check::new(Setup::clone(setup), *options).map(|check| Rc::new(RefCell::new(State::new(check))))
    });
    let state = (*state).clone();
    if let (Ok(state), true) = (&state, wants_remedies) {
        state.borrow_mut().check.search_remedies();
    }
    let update = use_force_update();
    let update = Callback::from(move |()| update.force_update());
    let running = state.clone().ok().filter(|state| state.borrow().is_running());
    let onprogress = update.clone();
    use_effect_with((running.as_ref().map(Rc::as_ptr), is_throttled), move |_| {
        let driver = running.map(|state| drive(state, is_throttled, onprogress));
        move || drop(driver)
    });
    state.map(|state| {
        let toggled = Rc::clone(&state);
        state.borrow_mut().job(update.reform(move |()| toggled.borrow_mut().is_cancelled ^= true))
    })
}

fn drive(state: Rc<RefCell<State>>, is_throttled: bool, onprogress: Callback<()>) -> (pool::Lease, Interval) {
    state.borrow_mut().take_outcomes();
    let lease = pool::Lease::new(Rc::<RefCell<State>>::clone(&state), is_throttled);
    let mut is_fresh = time_slice(UPDATE_MS);
    let timer = Interval::new(0, move || {
        if !pool::keep_busy() {
            state.borrow_mut().work(&time_slice(if is_throttled { SHORT_SLICE_MS } else { SLICE_MS }));
        }
        if state.borrow().has_news() || !is_fresh() {
            is_fresh = time_slice(UPDATE_MS);
            onprogress.emit(());
        }
    });
    (lease, timer)
}

impl State {
    fn new(check: Check) -> State {
        let (shown, report) = (check.progress(), Rc::new(check.report()));
        State { check, is_cancelled: false, arrived: Vec::new(), shown, was_running: true, report }
    }

    fn job(&mut self, toggle: Callback<()>) -> Job {
        let progress = self.check.progress();
        if progress != self.shown {
            (self.shown, self.report) = (progress, Rc::new(self.check.report()));
        }
        self.was_running = self.is_running();
        Job { progress, report: Rc::clone(&self.report), is_running: self.was_running, toggle }
    }

    fn is_running(&self) -> bool {
        !self.is_cancelled && self.check.progress().phase != Phase::Done
    }

    /// Whether the search has ended or its findings have changed since the last render.
    ///
    /// The end must be reported only once. Yew runs effects only when no render is due, so on a slow machine, a render
    /// at every tick would postpone all effects, including the one that stops the timer.
    fn has_news(&self) -> bool {
        self.is_running() != self.was_running || self.check.progress().revision != self.shown.revision
    }

    fn work(&mut self, has_time: &dyn Fn() -> bool) {
        while !self.is_cancelled && self.check.step() && has_time() {}
    }

    fn take_outcomes(&mut self) {
        for outcome in self.arrived.drain(..) {
            messages::finish(&mut self.check, &outcome).expect("a worker runs the same module");
        }
    }
}

impl pool::Client for RefCell<State> {
    fn next_task(&self) -> Option<String> {
        messages::next_task(&mut self.borrow_mut().check)
    }

    fn finish(&self, outcome: String) {
        let mut state = self.borrow_mut();
        state.arrived.push(outcome);
        if !state.is_cancelled {
            state.take_outcomes();
        }
    }
}
