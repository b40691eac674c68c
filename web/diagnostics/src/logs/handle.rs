//! Manages the log files of the "Explain a rebalance" page and reads them. If reading fails or is cancelled, the
//! previous result is kept.

use std::cell::{Ref, RefCell};
use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::{Callback, UseForceUpdateHandle};

use super::reading::{self, Cache, Reading};
use crate::log_files::LogFile;

thread_local! {
    /// The page's state. It outlives the page, so that the user can open a lesson and come back.
    static STATE: Rc<RefCell<State>> = Rc::default();
}

/// A shared handle to the page's state. Every change renders the page again.
#[derive(Clone)]
pub struct Page {
    state: Rc<RefCell<State>>,
    update: UseForceUpdateHandle,
}

#[derive(Default)]
pub struct State {
    pub reading: Reading,
    pub job: Option<Job>,
    /// The id of the current read job. A running job stops when this id changes.
    pub job_number: u32,
    pub shows_files: bool,
    /// The text in the paste box. It stays in the box until the log reader has read it.
    pub draft: String,
    pub problem: Option<String>,
    /// The example files, which are removed when the user adds files.
    example: Vec<LogFile>,
    cache: Rc<RefCell<Cache>>,
}

/// The progress of reading a set of files.
pub struct Job {
    pub files: Vec<LogFile>,
    pub done_bytes: u64,
    pub total_bytes: u64,
}

impl State {
    /// Whether the user has typed, pasted or opened anything.
    pub fn has_own_input(&self) -> bool {
        !self.draft.trim().is_empty() || self.files().iter().any(|file| !self.example.contains(file))
    }

    /// Returns the files, including files that are still being read.
    pub fn files(&self) -> &[LogFile] {
        self.job.as_ref().map_or(&self.reading.files, |job| &job.files)
    }
}

impl PartialEq for Page {
    fn eq(&self, other: &Page) -> bool {
        Rc::ptr_eq(&self.state, &other.state)
    }
}

impl Page {
    pub fn open(update: UseForceUpdateHandle) -> Page {
        Page { state: STATE.with(Rc::clone), update }
    }

    pub fn close(&self) {
        let mut state = self.state.borrow_mut();
        (state.job, state.shows_files, state.problem) = (None, false, None);
    }

    pub fn state(&self) -> Ref<'_, State> {
        self.state.borrow()
    }

    pub fn handler<E>(&self, job: impl Fn(&Page) + 'static) -> Callback<E> {
        let page = self.clone();
        Callback::from(move |_| job(&page))
    }

    pub fn change<R>(&self, job: impl FnOnce(&mut State) -> R) -> R {
        let result = job(&mut self.state.borrow_mut());
        self.update.force_update();
        result
    }

    pub fn show_files(&self, is_shown: bool) {
        self.change(|state| state.shows_files = is_shown);
    }

    pub fn add(&self, added: Vec<LogFile>) {
        self.add_then(added, |_| {});
    }

    pub fn add_draft(&self) {
        let added = LogFile::of_paste(&self.state().draft);
        self.add_then(added, |state| state.draft.clear());
    }

    fn add_then(&self, added: Vec<LogFile>, on_read: fn(&mut State)) {
        if added.is_empty() {
            return;
        }
        let mut files = self.state().files().to_vec();
        files.retain(|file| !self.state().example.contains(file));
        self.show_files(false);
        self.read([files, added].concat(), on_read);
    }

    /// Replaces all files. Does nothing if `files` is empty.
    pub fn replace(&self, files: Vec<LogFile>) {
        if !files.is_empty() {
            self.read(files, |_| {});
        }
    }

    pub fn remove(&self, name: &str) {
        let mut files = self.state().files().to_vec();
        files.retain(|file| file.name != name);
        self.show_files(!files.is_empty());
        self.read(files, |_| {});
    }

    pub fn start_over(&self) {
        self.show_files(false);
        self.read(Vec::new(), |_| {});
    }

    pub fn cancel(&self) {
        self.change(|state| (state.job, state.problem) = (None, Some("Reading was cancelled.".to_owned())));
    }

    pub fn open_example(&self) {
        let (page, number) = (self.clone(), self.state().job_number);
        spawn_local(async move {
            let files = reading::example().await;
            if page.state().job_number != number {
                return;
            }
            match files {
                Ok(files) => page.read(files, |state| state.example = state.reading.files.clone()),
                Err(problem) => page.change(|state| state.problem = Some(problem)),
            }
        });
    }

    fn read(&self, mut files: Vec<LogFile>, on_read: fn(&mut State)) {
        log_report::wording::number_repeats(files.iter_mut().map(|file| &mut file.name));
        let job = Job { files: files.clone(), done_bytes: 0, total_bytes: reading::total_bytes(&files) };
        let number = self.change(|state| {
            (state.job, state.problem, state.job_number) = (Some(job), None, state.job_number + 1);
            state.job_number
        });
        let (page, cache) = (self.clone(), Rc::clone(&self.state().cache));
        spawn_local(async move {
            let result = reading::read(&cache, files, |done_bytes| page.report_progress(number, done_bytes)).await;
            let Some(result) = result.transpose().filter(|_| page.state().job_number == number) else { return };
            page.change(|state| {
                state.job = None;
                match result {
                    Ok(reading) => {
                        state.reading = reading;
                        on_read(state);
                    }
                    Err(problem) => state.problem = Some(problem),
                }
            });
        });
    }

    /// Updates the progress. Returns false if the job has been cancelled or replaced.
    fn report_progress(&self, number: u32, done_bytes: u64) -> bool {
        self.change(|state| {
            let Some(job) = state.job.as_mut().filter(|_| state.job_number == number) else { return false };
            job.done_bytes = done_bytes;
            true
        })
    }
}
