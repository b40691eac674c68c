//! Connects the form of the "Check your setup" page to the URL, the browser's storage, and the timer that reads files
//! incrementally.

use std::cell::{Ref, RefCell};
use std::rc::Rc;

use engine::InputError;
use gloo_timers::callback::Timeout;
use setup_check::{Answers, Outdated, Question, Setup};
use setup_presentation::cards::Edit;
use setup_presentation::form::Form;
use setup_presentation::questions::Reply;
use ui::controls::save_file;
use ui::frame_loop::{SLICE_MS, time_slice};
use ui::router::{AddressBar, Location, Route};
use yew::{Callback, UseForceUpdateHandle};

use super::folders::{self, Chosen};
use super::stored::{self, StoredSetup};
use crate::log_files::{self, LogFile};

/// A shared handle to the page's state. Every change renders the page again.
#[derive(Clone)]
pub struct Page {
    state: Rc<RefCell<State>>,
    update: UseForceUpdateHandle,
}

pub struct State {
    pub form: Form,
    pub shows_files: bool,
    /// The text in the paste box. It stays in the box until it has been imported.
    pub draft: String,
    /// The message for an error that does not affect the results of the check.
    pub problem: Option<String>,
    /// The most recently added files, if they include logs.
    pub logs: Vec<LogFile>,
    /// The file name under which the pasted text was added.
    draft_name: Option<String>,
    /// The share link that was opened. It is empty for the user's own setup, and after the first change.
    link: String,
    /// The number of groups of dropped or selected files that are still loading.
    loading: usize,
    next_slice: Option<Timeout>,
}

impl State {
    fn new(form: Form, link: String) -> State {
        let (draft, logs) = Default::default();
        State {
            form,
            shows_files: false,
            draft,
            problem: None,
            logs,
            draft_name: None,
            link,
            loading: 0,
            next_slice: None,
        }
    }

    fn open(link: String) -> State {
        if !link.is_empty() {
            return State::new(Setup::from_link(&link).map_or_else(Form::refused, Form::new), link);
        }
        let stored = StoredSetup::load();
        let opened = stored.as_ref().map(|stored| Setup::from_stored(&stored.setup).map(Form::new));
        let (form, problem) = match opened.transpose() {
            Ok(None) => (None, None),
            Ok(Some(mut form)) => {
                let error = form.restore_answers(&stored.map(|stored| stored.answers).unwrap_or_default()).err();
                (Some(form), error.map(|error| format!("{error} Your setup was restored without its answers file.")))
            }
            Err(error) => (None, Some(format!("{error} The page shows the defaults, not your last setup."))),
        };
        State { problem, ..State::new(form.unwrap_or_else(|| Form::new(Setup::blank())), link) }
    }

    pub fn can_restore_earlier(&self) -> bool {
        self.link.is_empty() && stored::has_earlier()
    }

    pub fn is_busy(&self) -> bool {
        self.loading > 0 || self.form.is_reading()
    }

    fn save(&mut self) {
        let current = StoredSetup { setup: self.form.setup().stored(), answers: self.form.stored_answers() };
        // The first change to a link's setup makes it the stored one.
        let kept = if self.link.is_empty() { Ok(()) } else { stored::set_aside() };
        let saved = kept.and_then(|()| current.save());
        self.problem = saved.err().map(|refused| {
            format!("This setup could not be saved, because {}. To keep it, press Share.", refused.reason())
        });
        self.leave_link();
    }

    fn leave_link(&mut self) {
        let link = std::mem::take(&mut self.link);
        if !link.is_empty() && Location::current().route == Route::Check(link) {
            Location::new(Route::Check(String::new())).replace();
        }
    }

    fn finish_reading(&mut self) {
        if self.form.refusal().is_some() {
            return;
        }
        self.save();
        if self.draft_name.as_ref().is_some_and(|name| self.form.why_unread(name).is_none()) {
            (self.draft, self.draft_name, self.shows_files) = (String::new(), None, false);
        }
    }

    /// Returns an error message if the pasted text or the set of files could not be read.
    pub fn reading_error(&self) -> Option<String> {
        let cause = self.draft_name.as_ref().and_then(|name| self.form.why_unread(name));
        self.form.refusal().map(ToString::to_string).or(cause.map(|cause| format!("This text was not read: {cause}")))
    }
}

impl PartialEq for Page {
    fn eq(&self, other: &Page) -> bool {
        Rc::ptr_eq(&self.state, &other.state)
    }
}

impl Page {
    /// Opens the setup (the configs to check) from the share link in the URL. If there is no link, opens the stored
    /// setup.
    pub fn open(update: UseForceUpdateHandle) -> Page {
        let link = if let Route::Check(link) = Location::current().route { link } else { String::new() };
        Page { state: Rc::new(RefCell::new(State::open(link))), update }
    }

    pub fn state(&self) -> Ref<'_, State> {
        self.state.borrow()
    }

    pub fn handler<E>(&self, job: impl Fn(&Page) + 'static) -> Callback<E> {
        let page = self.clone();
        Callback::from(move |_| job(&page))
    }

    /// Changes the state, and then starts reading any new files.
    pub fn change<R>(&self, job: impl FnOnce(&mut State) -> R) -> R {
        let result = job(&mut self.state.borrow_mut());
        self.schedule_reading();
        self.update.force_update();
        result
    }

    pub fn follow(&self, location: &Location) {
        let Route::Check(link) = &location.route else { return };
        if *link != self.state().link {
            self.change(|state| *state = State::open(link.clone()));
        }
    }

    pub fn edit(&self, edit: &Edit) -> Result<(), InputError> {
        self.change(|state| state.form.edit(edit).map(|()| state.save()))
    }

    pub fn answer(&self, reply: Reply) -> Result<(), InputError> {
        self.change(|state| {
            state.form.answer(reply)?;
            if !state.form.is_reading() {
                state.save();
            }
            Ok(())
        })
    }

    pub fn renew_answers(&self, outdated: &[Outdated]) -> Result<(), InputError> {
        self.change(|state| state.form.renew(outdated).map(|()| state.save()))
    }

    /// Downloads `logarium.toml`, the file that stores the user's answers to the check's questions.
    pub fn save_answers(&self, open: &[Question]) {
        let text = self.state().form.answers_file(open);
        match text {
            Ok(text) => save_file(Answers::FILE_NAME, "application/toml", &text),
            Err(error) => self.change(|state| state.problem = Some(error.to_string())),
        }
    }

    pub fn show_files(&self, is_shown: bool) {
        self.change(|state| state.shows_files = is_shown);
    }

    /// Returns to the last valid setup after a link or files could not be read.
    pub fn restore(&self) {
        self.change(|state| {
            state.form.dismiss_rejection();
            if state.form.refusal().is_some() {
                state.leave_link();
                *state = State { draft: std::mem::take(&mut state.draft), ..State::open(String::new()) };
            }
        });
    }

    /// Opens the newest setup that an edited link has replaced. The current one can be restored in turn.
    pub fn restore_earlier(&self) {
        self.change(|state| match stored::rotate() {
            Ok(()) => *state = State { draft: std::mem::take(&mut state.draft), ..State::open(String::new()) },
            Err(refused) => {
                state.problem = Some(format!("Your setup could not be restored, because {}.", refused.reason()))
            }
        });
    }

    pub fn start_over(&self) {
        self.change(|state| {
            (state.form, state.draft_name, state.shows_files) = (Form::new(Setup::blank()), None, false);
            state.logs.clear();
            state.save();
        });
    }

    pub fn add(&self, chosen: Vec<Chosen>) {
        if chosen.is_empty() {
            return;
        }
        self.look_for_logs(LogFile::of_files(&Vec::from_iter(chosen.iter().filter_map(Chosen::file))));
        self.change(|state| (state.loading, state.shows_files) = (state.loading + 1, false));
        let page = self.clone();
        wasm_bindgen_futures::spawn_local(async move {
            let files = folders::read(chosen).await;
            page.change(|state| {
                state.loading = state.loading.saturating_sub(1);
                match files {
                    Ok(files) => state.form.add(files),
                    Err(error) => state.form.reject(error),
                }
            });
        });
    }

    pub fn paste(&self, text: &str) {
        if !text.trim().is_empty() {
            self.look_for_logs(LogFile::of_paste(text));
            self.change(|state| state.form.paste(text, None));
        }
    }

    fn look_for_logs(&self, files: Vec<LogFile>) {
        let page = self.clone();
        wasm_bindgen_futures::spawn_local(async move {
            let logs = if log_files::include_logs(&files).await { files } else { Vec::new() };
            page.change(|state| state.logs = logs);
        });
    }

    pub fn add_draft(&self) {
        self.look_for_logs(LogFile::of_paste(&self.state().draft));
        self.change(|state| state.draft_name = Some(state.form.paste(&state.draft, state.draft_name.take())));
    }

    pub fn remove(&self, name: &str) {
        self.change(|state| {
            state.draft_name.take_if(|draft| draft == name);
            state.form.remove(name);
            if !state.form.is_reading() {
                state.save();
            }
        });
    }

    fn schedule_reading(&self) {
        let (mut state, page) = (self.state.borrow_mut(), self.clone());
        state.next_slice = state.form.is_reading().then(|| Timeout::new(0, move || page.read_slice()));
    }

    fn read_slice(&self) {
        let has_finished = self.state.borrow_mut().form.advance(&time_slice(SLICE_MS));
        if has_finished { self.change(State::finish_reading) } else { self.schedule_reading() }
    }
}
