//! The key lab's state: the input, the settings, the results and the running job.
//!
//! Work runs in short time slices, so the page stays responsive without a worker, in the single-file build too.
//! `keylab` does the computation.

use std::cell::{Cell, RefCell};
use std::ops::Deref;
use std::rc::Rc;

use keylab::{ChooseCharset, Filter, InvalidLine, Order, ParseOptions, Parsed, Plan, Progress, Report, Settings};
use yew::{AttrValue, Callback};

use super::charsets::Encoding;
use super::job;
use crate::key_charset;

/// A value that is equal only to itself, so that Yew never compares a million keys.
#[derive(Debug)]
pub struct Shared<T>(Rc<T>);

impl<T> Shared<T> {
    pub fn new(value: T) -> Self {
        Self(Rc::new(value))
    }
}

impl<T> Clone for Shared<T> {
    fn clone(&self) -> Self {
        Self(Rc::clone(&self.0))
    }
}

impl<T> PartialEq for Shared<T> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl<T> Deref for Shared<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

/// Where keys come from.
#[derive(Clone, Debug, PartialEq)]
pub enum Source {
    /// The content of the text field.
    Typed(AttrValue),
    /// A text that is too long for the field.
    Pasted(Shared<String>),
    /// A file, and its encoding if the user had to choose one.
    File(web_sys::File, Option<Encoding>),
}

impl Source {
    /// Chooses the decoder for this input.
    pub fn charset(&self) -> ChooseCharset {
        let chosen = match self {
            Source::File(_, Some(encoding)) => key_charset::named(encoding.label),
            _ => None,
        };
        key_charset::marked_or(chosen)
    }
}

/// The results for one input.
#[derive(Debug)]
pub struct Outcome {
    pub parsed: Shared<Parsed>,
    /// How they were read.
    pub parse: ParseOptions,
    /// The input's revision, which increases when the input or its parse options change.
    pub input: u32,
    /// Where they land.
    pub report: Report,
}

/// Positions of the keys that the table shows, in its order.
pub type Rows = Vec<u32>;

/// The stages of a job.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// Parsing keys.
    Reading,
    /// Computing partitions.
    Placing,
    /// Sorting the table.
    Sorting,
    /// Exporting rows.
    Writing,
}

/// What the lab is doing.
#[derive(Clone, Debug, PartialEq)]
pub enum Phase {
    /// There is no input yet.
    Empty,
    /// A job runs.
    Working(Step, Progress),
    /// Everything shown is up to date.
    Ready,
    /// The user canceled a job. The previous results are shown.
    Cancelled(Step),
    /// The input or the settings are invalid. The previous results are shown.
    Failed(String),
    /// The file is not UTF-8. There are no results until the user chooses its encoding.
    NeedsEncoding(InvalidLine),
}

/// All that the page shows, cheap to clone.
#[derive(Clone, Debug, PartialEq)]
pub struct View {
    /// Clients, partition counts and parse options.
    pub settings: Rc<Settings>,
    /// The content of the text field.
    pub text: AttrValue,
    /// Name and size of an input that is not in the text field.
    pub input_name: Option<AttrValue>,
    pub phase: Phase,
    pub outcome: Option<Shared<Outcome>>,
    /// What the table shows.
    pub rows: Option<Shared<Rows>>,
    /// The filter that the table has or is about to have.
    pub filter: Filter,
    /// The order that the table has or is about to have.
    pub order: Order,
}

/// A handle to the lab.
#[derive(Clone)]
pub struct Lab(Rc<Inner>);

struct Inner {
    view: RefCell<View>,
    source: RefCell<Option<Source>>,
    is_input_from_link: Cell<bool>,
    changed: RefCell<Callback<()>>,
    input: Cell<u32>,
    job: Cell<u32>,
    running: Cell<Option<Step>>,
}

impl PartialEq for Lab {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// Longer texts are not put into the text field: browsers become slow with them.
pub const TYPED_BYTES_MAX: usize = 128 << 10;

/// The keys that the lab opens with: few enough for the picture to name each.
pub fn sample() -> AttrValue {
    AttrValue::Static("alice\nbob\ncarol\nnoah\nerin\nfrank\ngrace\nheidi\nivan\njudy\nkai\nmax\n")
}

impl Lab {
    /// An empty lab.
    pub fn new() -> Self {
        let view = View {
            settings: Rc::new(Settings::default()),
            text: AttrValue::default(),
            input_name: None,
            phase: Phase::Empty,
            outcome: None,
            rows: None,
            filter: Filter::default(),
            order: Order::default(),
        };
        Self(Rc::new(Inner {
            view: RefCell::new(view),
            source: RefCell::new(None),
            is_input_from_link: Cell::new(false),
            changed: RefCell::new(Callback::noop()),
            input: Cell::new(0),
            job: Cell::new(0),
            running: Cell::new(None),
        }))
    }

    /// Calls `changed` whenever the view changes. Replaces the previous listener.
    pub fn listen(&self, changed: Callback<()>) {
        *self.0.changed.borrow_mut() = changed;
    }

    pub fn view(&self) -> View {
        self.0.view.borrow().clone()
    }

    /// Loads the settings and keys in a link. An invalid link changes only the phase.
    pub fn open_link(&self, text: &str) {
        let checked = Settings::from_link(text).map_err(|error| error.to_string()).and_then(|mut settings| {
            Plan::new(&settings.clients, &settings.counts)
                .map_err(|error| format!("the link cannot be opened: {error}"))?;
            let input = settings.input.take().map(String::from_utf8).transpose();
            Ok((settings, input.map_err(|_| "the keys in this link are not valid UTF-8")?))
        });
        match checked {
            Ok((settings, input)) => {
                let is_read_differently = settings.parse != self.view().settings.parse;
                self.edit(|view| view.settings = Rc::new(settings));
                match input {
                    Some(input) => {
                        self.put_text(&input);
                        self.0.is_input_from_link.set(true);
                    }
                    None if is_read_differently => self.renew_input(),
                    None => self.replan(),
                }
            }
            Err(error) => self.fail(error),
        }
    }

    /// Replaces the input by a text; a long one is kept outside the text field.
    pub fn put_text(&self, text: &str) {
        if text.len() > TYPED_BYTES_MAX {
            let name = format!("Pasted text, {}", units::bytes(text.len() as u64));
            self.put(Source::Pasted(Shared::new(text.to_owned())), AttrValue::default(), Some(name.into()));
        } else {
            let text = AttrValue::from(text.to_owned());
            self.put(Source::Typed(text.clone()), text, None);
        }
    }

    /// Replaces the input by a file.
    pub fn put_file(&self, file: web_sys::File) {
        let name = format!("{}, {}", file.name(), units::bytes(file.size() as u64));
        self.put(Source::File(file, None), AttrValue::default(), Some(name.into()));
    }

    /// Reads the open file again, in another encoding.
    pub fn reopen(&self, source: Source) {
        *self.0.source.borrow_mut() = Some(source);
        self.edit(|view| {
            (view.outcome, view.rows) = (None, None);
            view.phase = Phase::Working(Step::Reading, Progress::default());
        });
        self.renew_input();
    }

    /// Clears the input and the results.
    pub fn clear(&self) {
        self.stop_job();
        *self.0.source.borrow_mut() = None;
        self.edit(|view| {
            view.text = AttrValue::default();
            view.input_name = None;
            (view.outcome, view.rows) = (None, None);
            view.phase = Phase::Empty;
        });
    }

    /// The input, unless it is the sample.
    pub fn own_input(&self) -> Option<Source> {
        self.0.source.borrow().clone().filter(|source| !matches!(source, Source::Typed(text) if **text == *sample()))
    }

    /// Whether the input came in a link and has not been edited.
    pub fn is_input_from_link(&self) -> bool {
        self.0.is_input_from_link.get()
    }

    fn put(&self, source: Source, text: AttrValue, name: Option<AttrValue>) {
        self.0.is_input_from_link.set(false);
        if text.is_empty() && name.is_none() {
            return self.clear();
        }
        *self.0.source.borrow_mut() = Some(source);
        self.edit(|view| (view.text, view.input_name) = (text, name));
        self.renew_input();
    }

    /// Changes how the input is read, and reads it again.
    pub fn set_parse(&self, change: impl FnOnce(&mut ParseOptions)) {
        self.edit(|view| change(&mut Rc::make_mut(&mut view.settings).parse));
        self.renew_input();
    }

    fn renew_input(&self) {
        self.0.input.set(self.0.input.get() + 1);
        self.reread();
    }

    /// Changes clients and counts, and places the keys again. Invalid settings change nothing.
    ///
    /// # Errors
    /// A message that says what is invalid.
    pub fn set_plan(&self, change: impl FnOnce(&mut Settings)) -> Result<(), String> {
        let mut settings = (*self.0.view.borrow().settings).clone();
        change(&mut settings);
        Plan::new(&settings.clients, &settings.counts).map_err(|error| error.to_string())?;
        settings.counts.sort_unstable();
        settings.counts.dedup();
        self.edit(|view| view.settings = Rc::new(settings));
        self.replan();
        Ok(())
    }

    /// Reads the input from its beginning.
    pub fn reread(&self) {
        let Some(source) = self.0.source.borrow().clone() else { return };
        job::read(self.clone(), source, self.0.input.get());
    }

    /// Places the keys that were read; if the input has changed since, it is read first.
    fn replan(&self) {
        let outcome = self.0.view.borrow().outcome.clone();
        match outcome.filter(|outcome| outcome.input == self.0.input.get()) {
            Some(outcome) => job::place(self.clone(), outcome),
            None => self.reread(),
        }
    }

    /// Changes the table's filter and keeps its order.
    pub fn filter(&self, change: impl FnOnce(&mut Filter)) {
        let View { mut filter, order, .. } = self.view();
        change(&mut filter);
        self.select(filter, order);
    }

    /// Changes the table's order and keeps its filter.
    pub fn sort(&self, order: Order) {
        self.select(self.view().filter, order);
    }

    /// Filters and sorts the table: now, or at the end of the job that will replace its keys.
    pub fn select(&self, filter: Filter, order: Order) {
        let outcome = self.0.view.borrow().outcome.clone();
        // A click can come from a table whose clients or counts have just been replaced.
        let is_gone = |place| outcome.as_ref().is_none_or(|outcome| !outcome.report.plan().has(place));
        if filter.partition.is_some_and(|(place, _)| is_gone(place))
            || matches!(order, Order::Partition(place) if is_gone(place))
        {
            return;
        }
        self.edit(|view| (view.filter, view.order) = (filter, order));
        if let (Some(outcome), false) = (outcome, self.is_replacing()) {
            job::select(self.clone(), outcome);
        }
    }

    /// Writes the keys of the table into a file, unless they are about to be replaced.
    pub fn export(&self, guard_formulas: bool) {
        let (outcome, rows) = {
            let view = self.0.view.borrow();
            (view.outcome.clone(), view.rows.clone())
        };
        if let (Some(outcome), Some(rows), false) = (outcome, rows, self.is_replacing()) {
            job::export(self.clone(), outcome, rows, guard_formulas);
        }
    }

    fn is_replacing(&self) -> bool {
        matches!(self.0.running.get(), Some(Step::Reading | Step::Placing))
    }

    /// Cancels the running job and keeps the previous results.
    pub fn cancel(&self) {
        let phase = self.0.view.borrow().phase.clone();
        if let Phase::Working(step, _) = phase {
            self.stop_job();
            self.edit(|view| view.phase = Phase::Cancelled(step));
        }
    }

    /// Ends every job, when the page goes away.
    pub fn close(&self) {
        self.stop_job();
        self.listen(Callback::noop());
    }

    fn stop_job(&self) {
        self.0.running.set(None);
        self.0.job.set(self.0.job.get().wrapping_add(1));
    }

    /// Supersedes the running job and returns the new job's number.
    pub(super) fn start_job(&self, step: Step) -> u32 {
        self.stop_job();
        self.0.running.set(Some(step));
        self.0.job.get()
    }

    /// Whether this job has not been superseded.
    pub(super) fn is_current(&self, job: u32) -> bool {
        self.0.job.get() == job
    }

    pub(super) fn fail(&self, sentence: String) {
        self.stop_job();
        self.edit(|view| view.phase = Phase::Failed(sentence));
    }

    /// Removes the previous results too, so that nobody takes them for those of the file.
    pub(super) fn ask_for_encoding(&self, line: InvalidLine) {
        self.stop_job();
        self.edit(|view| {
            (view.outcome, view.rows) = (None, None);
            view.phase = Phase::NeedsEncoding(line);
        });
    }

    /// Ends the running job with a last change.
    pub(super) fn end_job(&self, change: impl FnOnce(&mut View)) {
        self.stop_job();
        self.edit(|view| {
            change(view);
            view.phase = Phase::Ready;
        });
    }

    /// Changes the view and notifies the listener.
    pub(super) fn edit(&self, change: impl FnOnce(&mut View)) {
        change(&mut self.0.view.borrow_mut());
        let changed = self.0.changed.borrow().clone();
        changed.emit(());
    }
}
