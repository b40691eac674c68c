//! Runs a search in slices, between the page's other work.

use std::cell::RefCell;
use std::rc::Rc;

use engine::{InputError, Scenario};
use failures::{Options, Phase, Progress, Report, Search};
use gloo_timers::callback::Interval;
use ui::frame_loop::{SLICE_MS, time_slice};
use yew::{Callback, hook, use_effect_with, use_force_update, use_memo};

/// The slice that leaves a moving picture most of each frame.
const SHORT_SLICE_MS: f64 = 6.0;
/// The time between two updates of the progress. A finding is shown at once.
const UPDATE_MS: f64 = 200.0;

/// A search as it stands.
pub struct Job {
    pub progress: Progress,
    pub report: Report,
    pub is_running: bool,
    /// Stops the search, or continues it.
    pub toggle: Callback<()>,
}

struct State {
    search: Search,
    is_cancelled: bool,
}

/// Starts again whenever the setup or the number of runs changes.
#[hook]
pub fn use_job(setup: &Rc<Scenario>, runs: u32, gives_way: bool) -> Result<Job, InputError> {
    let state = use_memo((Rc::clone(setup), runs), |(setup, _)| {
        let mut search = Search::new(setup, Options { runs, ..Options::default() })?;
        search.search_remedies();
        Ok::<_, InputError>(Rc::new(RefCell::new(State { search, is_cancelled: false })))
    });
    let state = (*state).clone();
    let update = use_force_update();
    let update = Callback::from(move |()| update.force_update());
    let running = state.clone().ok().filter(|state| state.borrow().is_running());
    let onprogress = update.clone();
    use_effect_with((running.as_ref().map(Rc::as_ptr), gives_way), move |_| {
        let timer = running.map(|state| drive(state, if gives_way { SHORT_SLICE_MS } else { SLICE_MS }, onprogress));
        move || drop(timer)
    });
    state.map(|state| {
        let toggled = Rc::clone(&state);
        let toggle = update.reform(move |()| toggled.borrow_mut().is_cancelled ^= true);
        let state = state.borrow();
        Job { progress: state.search.progress(), report: state.search.report(), is_running: state.is_running(), toggle }
    })
}

fn drive(state: Rc<RefCell<State>>, slice_ms: f64, onprogress: Callback<()>) -> Interval {
    let mut is_fresh = time_slice(UPDATE_MS);
    Interval::new(0, move || {
        let has_news = state.borrow_mut().work(&time_slice(slice_ms));
        if has_news || !is_fresh() {
            is_fresh = time_slice(UPDATE_MS);
            onprogress.emit(());
        }
    })
}

impl State {
    fn is_running(&self) -> bool {
        !self.is_cancelled && self.search.progress().phase != Phase::Done
    }

    /// True if the search has ended or its findings have changed.
    fn work(&mut self, has_time: &dyn Fn() -> bool) -> bool {
        let before = self.search.progress().revision;
        while self.is_running() && self.search.step() && has_time() {}
        !self.is_running() || self.search.progress().revision != before
    }
}
