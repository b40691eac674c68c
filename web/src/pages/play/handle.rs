//! The playground's session and workbench, and the timer that advances long work between frames.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use engine::{InputError, Scenario};
use gloo_events::{EventListener, EventListenerOptions};
use gloo_timers::callback::Timeout;
use player::Player;
use playground::examples::DEFAULT;
use playground::recording::{Recording, StoredRecording};
use playground::{Opening, Progress, Provenance, Wanted, Workbench};
use ui::frame_loop::{self, SLICE_MS, time_slice};
use ui::router::{AddressBar, Location};
use ui::session::{Rate, Session, Subscription};
use ui::unsaved::{self, Work};
use ui::{share, store};
use yew::Properties;

use super::draft::StoredDraft;
use super::parked::{self, Parked};
use super::{address, last_run};

/// Work that is done within this time shows no progress.
const QUIET_MS: f64 = 150.0;
/// Text is compiled in slices so short that the next key does not wait.
const TEXT_SLICE_MS: f64 = 8.0;
/// By this time the first picture has been drawn, and few users have clicked.
const REHEARSAL_DELAY_MS: i32 = 700;
/// Text is compiled and checked once typing has paused for this long.
pub const TYPING_PAUSE_MS: u32 = 300;

/// The name under which the lesson that is being recorded is stored.
const RECORDING: &str = "recording";

/// A shared handle. Every change is a new revision of its session.
#[derive(Clone)]
pub struct Playground(Rc<Inner>);

/// The properties of a part that needs nothing else.
#[derive(Clone, PartialEq, Properties)]
pub struct PlaygroundProps {
    pub playground: Playground,
}

/// What a playground keeps for the next visit.
pub enum Storage {
    /// Its run, as a link.
    Run,
    /// Its script, as the draft of `#/embed`.
    Draft(StoredDraft),
    Nothing,
}

struct Inner {
    session: Session,
    storage: Storage,
    bench: RefCell<Workbench>,
    /// How many examples, files and links have been opened.
    opened_count: Cell<u32>,
    next_slice: RefCell<Option<Timeout>>,
    /// How much longer the pending change may be worked on before its progress is shown.
    quiet_ms: Cell<f64>,
    saving: RefCell<Option<[Subscription; 2]>>,
    /// A save is waiting for a change or a terminal command to finish.
    is_save_deferred: Cell<bool>,
    /// The last change is stored, so the slices that compile its text need not store it again.
    is_change_stored: Cell<bool>,
    /// A reload would lose something that is not stored.
    has_unstored_work: Cell<bool>,
    /// The link or scenario in the address, until the run is first stored.
    origin: RefCell<Option<Wanted>>,
    /// The user has done more than move the playhead since the run was stored.
    has_changes: Cell<bool>,
    stored_recording: RefCell<StoredRecording>,
    /// The link of the run when this tab last added a step. From then on, its run is stored even without a command.
    recorded_link: RefCell<Option<String>>,
    window_listeners: RefCell<Vec<EventListener>>,
}

impl PartialEq for Playground {
    fn eq(&self, other: &Playground) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl AsRef<Session> for Playground {
    fn as_ref(&self) -> &Session {
        &self.0.session
    }
}

impl Playground {
    /// With nothing open. It lives until [`Playground::close`].
    pub fn new(storage: Storage) -> Playground {
        let session = Session::new(Workbench::blank_player());
        let playground = Playground(Rc::new(Inner {
            session: session.clone(),
            storage,
            bench: RefCell::default(),
            opened_count: Cell::default(),
            next_slice: RefCell::default(),
            quiet_ms: Cell::default(),
            saving: RefCell::default(),
            is_save_deferred: Cell::default(),
            is_change_stored: Cell::default(),
            has_unstored_work: Cell::default(),
            origin: RefCell::default(),
            has_changes: Cell::default(),
            stored_recording: RefCell::default(),
            recorded_link: RefCell::default(),
            window_listeners: RefCell::default(),
        }));
        playground.load_recording();
        playground.listen_to_window();
        let saved = playground.clone();
        let regular = session.listen(Rate::Speech, move |_| saved.save());
        let saved = playground.clone();
        let deferred = session.listen(Rate::Frame, move |_| {
            if saved.0.is_save_deferred.get() {
                saved.save();
            }
        });
        let working = playground.clone();
        session.before_each_change(move || working.finish_quiet_work());
        playground.0.saving.replace(Some([regular, deferred]));
        playground
    }

    fn listen_to_window(&self) {
        let Some(window) = web_sys::window() else { return };
        let listen = |name: &'static str, handle: fn(&Playground, &web_sys::Event)| {
            let playground = self.clone();
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&window, name, options, move |event| handle(&playground, event))
        };
        self.0.window_listeners.replace(vec![
            listen("storage", |playground, _| playground.follow_other_tabs()),
            listen("beforeunload", Playground::store_before_unload),
            // Safari on iOS sends only `pagehide`.
            listen("pagehide", Playground::store_before_unload),
        ]);
    }

    fn follow_other_tabs(&self) {
        self.load_recording();
        if self.draft().is_some_and(StoredDraft::refresh) {
            self.0.session.apply(|_| ());
        }
    }

    /// Stores what has happened since the last frame. The browser asks before it loses anything else.
    fn store_before_unload(&self, event: &web_sys::Event) {
        if matches!(self.0.storage, Storage::Nothing) || !self.0.bench.borrow().is_open() {
            return;
        }
        let here = Location::current();
        self.0.session.apply(|_| ());
        self.store();
        if self.draft().is_none() && Location::current() != here {
            address::set_outdated(Some(&here));
        }
        if self.0.has_unstored_work.get() || self.is_changing() {
            event.prevent_default();
        }
    }

    /// Saves the state and ends the session. A later page can [continue from it](Playground::unpark).
    pub fn close(&self) {
        let origin = self.0.origin.borrow().clone();
        if self.0.bench.borrow().is_open() {
            self.0.session.apply(|player| {
                self.0.bench.borrow_mut().cancel(player);
                player.pause();
            });
            self.store();
            self.park(origin);
        }
        drop((self.0.next_slice.take(), self.0.saving.take(), self.0.window_listeners.take()));
        self.0.session.close();
    }

    fn park(&self, origin: Option<Wanted>) {
        if matches!(self.0.storage, Storage::Nothing) {
            return;
        }
        address::set_outdated(None);
        // A run that was only looked at must not displace one with a history.
        if self.draft().is_none() && !self.has_history() {
            return;
        }
        // A copy has no running terminal command, so the original is parked.
        let player = self.0.session.apply(|player| std::mem::replace(player, player.clone()));
        let parked = Parked {
            bench: self.0.bench.take(),
            player,
            stored_recording: self.0.stored_recording.take(),
            recorded_link: self.0.recorded_link.take(),
            origin,
        };
        parked::park(&self.0.storage, parked);
    }

    /// Continues where the page with this address was left. Returns false if there is no such page.
    pub fn unpark(&self, wanted: &Wanted) -> bool {
        if self.is_closed() {
            return false;
        }
        let Some(parked) = parked::take(&self.0.storage, wanted) else { return false };
        self.0.session.apply(|player| {
            *player = parked.player;
            self.0.bench.replace(parked.bench);
        });
        self.0.stored_recording.replace(parked.stored_recording);
        self.0.recorded_link.replace(parked.recorded_link);
        self.load_recording();
        true
    }

    fn is_closed(&self) -> bool {
        self.0.saving.borrow().is_none()
    }

    fn has_history(&self) -> bool {
        self.0.bench.borrow().can_undo_and_redo() != (false, false)
    }

    pub fn session(&self) -> Session {
        self.0.session.clone()
    }

    /// Reads the workbench and the player.
    pub fn read<R>(&self, look: impl FnOnce(&Workbench, &Player) -> R) -> R {
        self.0.session.read(|player| look(&self.0.bench.borrow(), player))
    }

    /// Changes the workbench and the player, and starts any resulting work.
    pub fn update<R>(&self, job: impl FnOnce(&mut Workbench, &mut Player) -> R) -> R {
        self.finish_quiet_work();
        let was_changing = self.is_changing();
        let result = self.0.session.apply(|player| job(&mut self.0.bench.borrow_mut(), player));
        self.0.session.set_expects_change(self.is_changing());
        self.0.has_changes.set(true);
        self.0.is_change_stored.set(false);
        if !was_changing {
            self.0.quiet_ms.set(QUIET_MS);
        }
        if self.is_changing() {
            // Until something is open, the page has nothing to show or to respond to.
            let is_open = self.0.bench.borrow().is_open();
            self.work(if is_open { SLICE_MS } else { QUIET_MS });
        } else {
            self.work_after(0);
        }
        result
    }

    /// Lets the browser compile the code of a click in the picture, soon after the page has opened.
    pub async fn rehearse_first_click(self) {
        frame_loop::delay(REHEARSAL_DELAY_MS).await;
        let picture = self.0.session.picture();
        if let Some(work) = picture.and_then(|picture| self.read(|bench, player| bench.rehearse_move(player, &picture)))
        {
            // Only the calls matter, so a refusal is as good as a result.
            drop(frame_loop::in_slices(work).await);
        }
    }

    /// Does the part of a pending change that shows no progress. The page accepts input during that part, which must
    /// apply to the changed run.
    fn finish_quiet_work(&self) {
        let is_between_slices = self.0.next_slice.borrow().is_some();
        if is_between_slices && self.is_changing() && self.0.quiet_ms.get() > 0.0 {
            self.work(self.0.quiet_ms.get());
        }
    }

    /// The progress of a pending change, once that has taken long enough to be worth a dialog.
    pub fn progress(&self) -> Option<Progress> {
        if self.0.quiet_ms.get() > 0.0 { None } else { self.0.bench.borrow().progress() }
    }

    /// Stores typed text at once, and compiles it after a pause.
    pub fn type_text(&self, text: String) {
        self.0.session.apply(|player| self.0.bench.borrow_mut().edit(player, text));
        self.0.has_changes.set(true);
        self.store();
        self.work_after(TYPING_PAUSE_MS);
    }

    /// The draft, if this is `#/embed`.
    pub fn draft(&self) -> Option<&StoredDraft> {
        match &self.0.storage {
            Storage::Draft(draft) => Some(draft),
            Storage::Run | Storage::Nothing => None,
        }
    }

    /// Changes the recording, and stores it at once.
    pub fn record<R>(&self, job: impl FnOnce(&mut Recording, &mut Player) -> R) -> R {
        self.load_recording();
        let result = self.0.session.apply(|player| job(&mut self.0.bench.borrow_mut().recording, player));
        let write = |text: Option<&str>| store::set(RECORDING, text);
        let saved = self.0.stored_recording.borrow_mut().save(&self.0.bench.borrow().recording, write);
        unsaved::report(Work::Recording, saved);
        result
    }

    /// Deletes the recording, with any stored steps that this release cannot read.
    pub fn discard_recording(&self) {
        self.record(|recording, _| recording.discard());
        unsaved::report(Work::Recording, store::set(RECORDING, None));
    }

    /// Loads what another tab has recorded.
    fn load_recording(&self) {
        let (stored, text) = (&self.0.stored_recording, store::get(RECORDING));
        if !stored.borrow().is_current(text.as_deref()) {
            self.0.session.apply(|_| stored.borrow_mut().load(&mut self.0.bench.borrow_mut().recording, text));
        }
    }

    /// Notes what the address named when the run was opened.
    pub fn set_origin(&self, origin: Option<Wanted>) {
        self.0.origin.replace(origin);
    }

    /// Whether the steps belong to a run of another tab or visit. A new step would replace that run for good.
    pub fn has_foreign_steps(&self) -> bool {
        self.read(|Workbench { recording, .. }, player| {
            self.0.recorded_link.borrow().as_ref() != Some(&recording.link)
                && recording.steps().iter().any(|step| step.is_outdated(player))
        })
    }

    /// Stores the run that a step has just been added to.
    pub fn save_recorded_run(&self) {
        let link = self.link();
        self.0.recorded_link.replace(Some(link.clone()));
        self.record(|recording, _| recording.link = link);
        self.0.has_changes.set(true);
        self.save();
    }

    /// Opens a scenario.
    pub fn open(&self, opening: Opening) -> Result<(), InputError> {
        let later = self.draft().map(|_| Opening { compiles_later: true, ..opening.clone() });
        self.update(|bench, player| bench.open(player, opening).inspect(|_| self.count_opening()))?;
        // The text and the preview of a long figure do not wait for its run.
        let Some(later) = later else { return Ok(()) };
        self.finish_quiet_work();
        if self.is_changing() {
            self.update(|bench, player| bench.open(player, later))?;
            self.0.quiet_ms.set(QUIET_MS);
            self.finish_quiet_work();
        }
        Ok(())
    }

    /// Whether another run is being simulated, which will replace the one on screen.
    fn is_changing(&self) -> bool {
        self.0.bench.borrow().progress().is_some()
    }

    /// Opens a link. `scenario` is the one that it names.
    pub fn open_link(
        &self,
        shared: course::Shared,
        scenario: &Scenario,
        provenance: Provenance,
        notices: Vec<String>,
    ) -> Result<(), InputError> {
        self.update(|bench, player| bench.open_link_as(player, shared, scenario, provenance, notices))?;
        self.count_opening();
        Ok(())
    }

    fn count_opening(&self) {
        self.0.opened_count.update(|count| count + 1);
    }

    /// It changes when other content replaces the current one, but not when that is edited.
    pub fn opened_count(&self) -> u32 {
        self.0.opened_count.get()
    }

    /// Shows an error in the status line.
    pub fn report(&self, result: Result<(), InputError>) {
        if let Err(error) = result {
            self.say(Err(error.to_string()));
        }
    }

    /// Shows a sentence or a problem in the status line.
    pub fn say(&self, result: Result<String, String>) {
        self.0.session.apply(|_| self.0.bench.borrow_mut().say(result));
    }

    /// Cancels the pending work. If nothing was open before it, the default example opens.
    pub fn cancel(&self) {
        self.update(Workbench::cancel);
        self.open_default();
    }

    /// The share link of this moment.
    pub fn link(&self) -> String {
        self.finish_quiet_work();
        self.0.session.read(|player| self.0.bench.borrow_mut().link(player))
    }

    fn open_default(&self) {
        if !self.0.bench.borrow().is_open() {
            self.report(self.open(Opening::of_example(DEFAULT)));
        }
    }

    fn work(&self, millis: f64) {
        self.0.next_slice.take();
        // A link's scenario may arrive after the page has been left.
        if self.is_closed() || !self.0.bench.borrow().is_busy() {
            return;
        }
        self.0.quiet_ms.set(self.0.quiet_ms.get() - millis);
        let has_time = time_slice(millis);
        let result = self.0.session.apply(|player| self.0.bench.borrow_mut().advance_until_replay(player, &has_time));
        self.0.session.set_expects_change(self.is_changing());
        match result {
            Ok(None) => self.work_after(0),
            Ok(Some(earlier)) => {
                self.0.session.replay_against(earlier);
                let playground = self.clone();
                self.0.session.after_work(move || playground.work_after(0));
            }
            Err(error) => {
                self.open_default();
                self.report(Err(error));
            }
        }
    }

    fn work_after(&self, delay_ms: u32) {
        let millis = if self.is_changing() { SLICE_MS } else { TEXT_SLICE_MS };
        let playground = self.clone();
        self.0.next_slice.replace(Some(Timeout::new(delay_ms, move || playground.work(millis))));
    }

    /// Keeps the link for the crash card, and for the next visit once the user has changed something.
    fn save(&self) {
        if !self.0.bench.borrow().is_open() {
            return;
        }
        let is_busy = self.read(|bench, player| bench.progress().is_some() || player.terminal.is_busy());
        self.0.is_save_deferred.set(is_busy);
        if is_busy {
            return;
        }
        if self.0.session.read(|player| self.0.bench.borrow_mut().follow(player)) {
            // What the terminal has done is a change like any other.
            self.update(|_, _| ());
        }
        let is_compiling = self.0.bench.borrow().is_busy();
        if is_compiling && self.0.next_slice.borrow().is_none() {
            self.work_after(0);
        }
        if !is_compiling || !self.0.is_change_stored.get() {
            self.store();
        }
    }

    fn store(&self) {
        self.0.is_change_stored.set(true);
        if matches!(self.0.storage, Storage::Nothing) {
            return;
        }
        self.0.session.read(|player| self.0.bench.borrow_mut().recording.follow_terminal(player));
        let link = self.link();
        share::keep(&link);
        let should_store = self.has_history() || self.0.recorded_link.borrow().is_some();
        let provenance = self.provenance();
        let is_refused = match self.draft() {
            Some(draft) => {
                let script = self.0.bench.borrow().script().clone();
                draft.save(&script, &provenance);
                unsaved::refusal(Work::Figure).is_some()
            }
            None => should_store && self.store_run(&link, &provenance).is_err(),
        };
        // A link does not hold the terminal's files and history, which may contain secrets.
        let has_terminal_input =
            self.0.session.read(|player| player.terminal.holds_input() || player.terminal.is_busy());
        let is_recording_unsaved = unsaved::refusal(Work::Recording).is_some();
        self.0.has_unstored_work.set(is_refused || has_terminal_input || is_recording_unsaved);
    }

    pub fn provenance(&self) -> Provenance {
        self.0.bench.borrow().provenance().clone()
    }

    fn store_run(&self, link: &str, provenance: &Provenance) -> Result<(), store::Refused> {
        let saved = last_run::save(link, provenance, self.0.has_changes.get());
        unsaved::report(Work::Run, saved);
        saved?;
        self.0.has_changes.set(false);
        if let Some(origin) = self.0.origin.take() {
            address::remove(&origin);
        }
        Ok(())
    }
}
