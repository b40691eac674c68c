//! The handle that owns a lesson's runner and its session, shared by the lesson page and the widget.

use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;
use std::rc::{Rc, Weak};

use course::{Answer, Panel, Settings};
use engine::InputError;
use gloo_timers::callback::Timeout;
use messages::Language;
use picture::Action;
use player::{LessonEvent, LessonRunner, Opening, Page, Player};
use slices::Slices;
use views::View;
use yew::{Callback, hook, use_effect_with, use_force_update};

use crate::frame_loop;
use crate::loading::parts::{self, Part};
use crate::loading::prefetch;
use crate::session::{Changed, Rate, Session, Subscription};

/// How long a lesson must be at rest before its next step is prepared.
const REST_MS: u32 = 150;

/// Why the step that the user asked for is not there yet.
#[derive(Clone, Debug, PartialEq)]
pub enum Wait {
    /// It is being simulated.
    Simulation,
    /// It needs the terminal or the view of a goal, which is being downloaded.
    Download(Part),
    /// That download failed, with this message.
    Failed(Part, String),
}

/// A move through the lesson that may take long.
#[derive(Clone)]
pub enum Move {
    /// The step's button.
    Next,
    /// The same, after answering or skipping the prediction with this id.
    Answer(String, Option<Answer>),
    /// The back button.
    Back,
    /// What has waited for a part.
    Resume,
    /// The rest of a rehearsal that lacked the console.
    Rehearse,
    /// The judgment of a goal, or the next move of "Show me".
    Settle,
    /// The return to the lesson's own run.
    Reset,
    /// The return to the start of a goal.
    TryAgain,
}

impl Move {
    fn job(self) -> impl AsyncFnOnce(&mut LessonRunner, &mut Player) {
        async move |runner: &mut LessonRunner, player: &mut Player| match self {
            Move::Next => runner.advance_in_slices(player).await,
            Move::Answer(id, answer) => {
                runner.answer_in_slices(player, &id, answer).await;
                runner.advance_in_slices(player).await;
            }
            Move::Settle => runner.settle_in_slices(player).await,
            Move::Reset => runner.reset_in_slices(player).await,
            Move::TryAgain => runner.try_again_in_slices(player).await,
            Move::Back => runner.back_in_slices(player).await,
            Move::Resume => runner.resume(player).await,
            Move::Rehearse => runner.complete_rehearsal(player).await,
        }
    }
}

/// What the components of a lesson show. It changes with a step or a setting, never with a frame.
#[derive(Clone, Debug, PartialEq)]
pub struct LessonState {
    /// The current step.
    pub page: Rc<Page>,
    /// The current settings.
    pub settings: Settings,
    /// The panels that the act and its steps have opened so far, without the names that stand for a view.
    pub panels: BTreeSet<Panel>,
    /// The view on screen.
    pub view: View,
    /// The number of runs that are compared.
    pub sides: usize,
    /// The ids of the lesson's steps that were ever completed.
    pub completed: BTreeSet<String>,
    /// What the user waits for.
    pub wait: Option<Wait>,
}

/// A running lesson. Clones share it, and two handles are equal if they are of the same one.
#[derive(Clone)]
pub struct LessonHandle(Rc<Inner>);

type EventListener = Rc<dyn Fn(&LessonHandle, &LessonEvent)>;

struct Inner {
    runner: RefCell<LessonRunner>,
    session: Session,
    state: RefCell<Rc<LessonState>>,
    watchers: RefCell<Vec<Weak<dyn Fn()>>>,
    event_listeners: RefCell<Vec<EventListener>>,
    subscription: RefCell<Option<Subscription>>,
    part_watcher: RefCell<Option<Rc<dyn Fn()>>>,
    is_moving: Cell<bool>,
    /// How the download of a part is going, once a step has waited for it.
    download: RefCell<Option<Wait>>,
    /// The state for which the next step has been prepared.
    prepared: RefCell<Weak<LessonState>>,
    rest: RefCell<Option<Timeout>>,
}

impl PartialEq for LessonHandle {
    fn eq(&self, other: &LessonHandle) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl std::fmt::Debug for LessonHandle {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        out.debug_tuple("LessonHandle").field(&self.0.session).finish()
    }
}

impl LessonHandle {
    /// Opens a lesson in a new session. Call [`LessonHandle::close`] when it is no longer shown.
    ///
    /// # Errors
    /// The act, the step or a setting does not exist or does not fit.
    pub fn open(opening: Opening) -> Result<LessonHandle, InputError> {
        LessonRunner::open(opening).map(LessonHandle::new)
    }

    /// The same in short tasks. The browser compiles each function at its first call, which takes most of the time.
    ///
    /// Afterwards it loads the parts that later steps need.
    pub async fn open_in_slices(opening: Opening) -> Result<LessonHandle, InputError> {
        let later = prefetch::later_parts(&opening);
        // The caller has just parsed the lesson, which may have used up this task.
        frame_loop::next_task().await;
        let open = async {
            let (runner, mut player) = LessonRunner::open_in_slices(opening).await?;
            player.prepare().await;
            Ok::<_, InputError>((runner, player))
        };
        let lesson = LessonHandle::new(frame_loop::in_slices(Slices::new(open)).await?);
        prefetch::load_in_background(later);
        Ok(lesson)
    }

    fn new((runner, player): (LessonRunner, Player)) -> LessonHandle {
        let state = RefCell::new(Rc::new(state_of(&runner, &player)));
        let lesson = LessonHandle(Rc::new(Inner {
            runner: RefCell::new(runner),
            session: Session::new(player),
            state,
            watchers: RefCell::default(),
            event_listeners: RefCell::default(),
            subscription: RefCell::default(),
            part_watcher: RefCell::default(),
            is_moving: Cell::new(false),
            download: RefCell::default(),
            prepared: RefCell::default(),
            rest: RefCell::default(),
        }));
        let inner = Rc::downgrade(&lesson.0);
        let subscription = lesson.session().listen(Rate::Frame, move |_| {
            if let Some(inner) = inner.upgrade() {
                LessonHandle(inner).follow_playback();
            }
        });
        lesson.0.subscription.replace(Some(subscription));
        let inner = Rc::downgrade(&lesson.0);
        lesson.0.part_watcher.replace(Some(parts::watch(move || {
            if let Some(inner) = inner.upgrade() {
                LessonHandle(inner).refresh();
            }
        })));
        lesson
    }

    /// Continues a closed lesson in a new session.
    pub fn reopen(&self) -> LessonHandle {
        LessonHandle::new(self.read(|runner, player| (runner.clone(), player.clone())))
    }

    /// Stops the session and drops the listeners.
    pub fn close(&self) {
        drop(self.0.subscription.take());
        drop(self.0.part_watcher.take());
        drop(self.0.event_listeners.take());
        drop(self.0.rest.take());
        self.0.session.close();
    }

    /// The session, which is the same for the whole lesson.
    pub fn session(&self) -> &Session {
        &self.0.session
    }

    /// What is shown now.
    pub fn state(&self) -> Rc<LessonState> {
        Rc::clone(&self.0.state.borrow())
    }

    /// The current step.
    pub fn page(&self) -> Rc<Page> {
        Rc::clone(&self.0.state.borrow().page)
    }

    /// Reads the runner and the player.
    pub fn read<R>(&self, look: impl FnOnce(&LessonRunner, &Player) -> R) -> R {
        self.0.session.read(|player| look(&self.0.runner.borrow(), player))
    }

    /// Changes the runner and the player now, then updates the components.
    pub fn apply<R>(&self, job: impl FnOnce(&mut LessonRunner, &mut Player) -> R) -> R {
        let result = self.0.session.apply(|player| job(&mut self.0.runner.borrow_mut(), player));
        self.refresh();
        result
    }

    /// Makes a move in slices, and updates the components when it is done.
    pub fn take(&self, next: Move) {
        self.apply_in_slices(next.job());
    }

    /// [`LessonHandle::apply`] for a job that may take long.
    pub fn apply_in_slices(&self, job: impl AsyncFnOnce(&mut LessonRunner, &mut Player) + 'static) {
        self.0.download.borrow_mut().take_if(|wait| matches!(wait, Wait::Failed(..)));
        self.0.session.apply_in_slices(|player| {
            self.0.is_moving.set(true);
            self.moved(player, job)
        });
        self.refresh();
    }

    /// [`LessonHandle::apply_in_slices`] for a job that can be refused. `onend` receives the refusal, if there is one,
    /// when the job is done.
    pub fn try_in_slices(
        &self,
        job: impl AsyncFnOnce(&mut LessonRunner, &mut Player) -> Result<(), InputError> + 'static,
        onend: Callback<Option<InputError>>,
    ) {
        let refusal = self.begin_try(job);
        self.0.session.after_work(move || onend.emit(refusal.take()));
    }

    /// [`LessonHandle::try_in_slices`] for a caller that needs the refusal now.
    ///
    /// # Errors
    /// The job's own. It must fail before its first pause, because the rest runs after this call has returned.
    pub fn try_at_first(
        &self,
        job: impl AsyncFnOnce(&mut LessonRunner, &mut Player) -> Result<(), InputError> + 'static,
    ) -> Result<(), InputError> {
        self.begin_try(job).take().map_or(Ok(()), Err)
    }

    /// Starts a job. The result holds its refusal as soon as the job has failed.
    fn begin_try(
        &self,
        job: impl AsyncFnOnce(&mut LessonRunner, &mut Player) -> Result<(), InputError> + 'static,
    ) -> Rc<Cell<Option<InputError>>> {
        let refusal = Rc::new(Cell::new(None));
        let reported = Rc::clone(&refusal);
        self.apply_in_slices(async move |runner: &mut LessonRunner, player: &mut Player| {
            reported.set(job(runner, player).await.err());
        });
        refusal
    }

    /// Downloads the part again after a failure. The step that waits for it then runs.
    pub fn retry(&self) {
        self.0.download.take();
        self.refresh();
    }

    /// The work of a move, on copies.
    fn moved(
        &self,
        mut player: Player,
        job: impl AsyncFnOnce(&mut LessonRunner, &mut Player) + 'static,
    ) -> Slices<'static, Option<Changed>> {
        let (mut runner, inner) = (self.0.runner.borrow().clone(), Rc::downgrade(&self.0));
        Slices::new(async move {
            job(&mut runner, &mut player).await;
            player.prepare().await;
            let then = move || {
                let Some(inner) = inner.upgrade() else { return };
                inner.runner.replace(runner);
                inner.is_moving.set(false);
                LessonHandle(inner).refresh();
            };
            Some((player, Box::new(then) as Box<dyn FnOnce()>))
        })
    }

    /// Uses the time while the user reads.
    fn prepare_next(&self) {
        let state = self.state();
        if self.read(LessonRunner::can_complete_rehearsal) {
            self.0.session.work_while_idle(|player| self.moved(player, Move::Rehearse.job()));
        } else if state.page.next.is_some() && !self.0.prepared.borrow().ptr_eq(&Rc::downgrade(&state)) {
            self.0.session.work_while_idle(|player| {
                let (runner, inner) = (self.0.runner.borrow().clone(), Rc::downgrade(&self.0));
                Slices::new(async move {
                    runner.prepare_next(player).await;
                    inner.upgrade()?.prepared.replace(Rc::downgrade(&state));
                    None
                })
            });
        }
    }

    /// What the user waits for. Starts the download of a part that a step needs.
    fn wait(&self) -> Option<Wait> {
        if self.0.is_moving.get() {
            return Some(Wait::Simulation);
        }
        let runner = self.0.runner.borrow();
        let part = runner.awaits_console().then_some(Part::Console).or_else(|| runner.awaited_view().map(Part::View));
        self.0.download.borrow_mut().take_if(|wait| match wait {
            Wait::Download(loading) => part.is_some_and(|part| part != *loading),
            _ => part.is_none(),
        });
        let part = part?;
        let start = || {
            let inner = Rc::downgrade(&self.0);
            wasm_bindgen_futures::spawn_local(async move {
                if let (Err(error), Some(inner)) = (part.load().await, inner.upgrade()) {
                    inner.download.replace(Some(Wait::Failed(part, error.to_string())));
                    LessonHandle(inner).refresh();
                }
            });
            Wait::Download(part)
        };
        Some(self.0.download.borrow_mut().get_or_insert_with(start).clone())
    }

    /// An event handler that runs a method of the runner, such as `LessonRunner::hint`.
    pub fn handler<E>(&self, job: fn(&mut LessonRunner, &mut Player)) -> Callback<E> {
        let lesson = self.clone();
        self.session().waiting_handler(move || lesson.apply(job))
    }

    /// An event handler that makes a move.
    pub fn move_handler<E>(&self, next: Move) -> Callback<E> {
        let lesson = self.clone();
        self.session().waiting_handler(move || lesson.take(next.clone()))
    }

    /// Does what a control in the picture asks for.
    ///
    /// # Errors
    /// The setting or the command was refused.
    pub fn perform(&self, action: &Action) -> Result<(), InputError> {
        // The other actions only change what is shown.
        if !matches!(action, Action::Set(..) | Action::Run(_) | Action::Reset) {
            return self.apply(|runner, player| runner.perform(player, action));
        }
        let action = action.clone();
        self.try_at_first(async move |runner: &mut LessonRunner, player: &mut Player| {
            runner.perform_in_slices(player, &action).await
        })
    }

    /// Changes the language of the pictures and of the text that Logarium writes. The learner's progress stays.
    pub fn set_language(&self, language: Language) {
        if self.session().language() != language {
            self.apply(|runner, player| {
                runner.set_language(language);
                player.set_language(language);
            });
        }
    }

    /// Plays or pauses.
    pub fn toggle_play(&self) {
        self.apply(LessonRunner::toggle_play);
    }

    /// Calls `listener` for each completed step, completed act and answered prediction, until the lesson is closed.
    pub fn on_event(&self, listener: impl Fn(&LessonHandle, &LessonEvent) + 'static) {
        self.0.event_listeners.borrow_mut().push(Rc::new(listener));
    }

    /// Calls `watcher` whenever [`LessonHandle::state`] changes, for as long as the caller keeps the `Rc`.
    pub fn watch(&self, watcher: &Rc<dyn Fn()>) {
        let mut watchers = self.0.watchers.borrow_mut();
        watchers.retain(|watcher| watcher.strong_count() > 0);
        watchers.push(Rc::downgrade(watcher));
    }

    /// [`LessonHandle::refresh`] in a frame. Nobody waits for a result here, so a goal can be judged in slices.
    fn follow_playback(&self) {
        if !self.0.is_moving.get() && self.read(LessonRunner::is_goal_due) {
            self.take(Move::Settle);
        } else {
            self.refresh();
        }
    }

    /// Lets the runner see where the playhead is. Listeners run with nothing borrowed, so they may call back.
    fn refresh(&self) {
        let is_moving = self.0.is_moving.get();
        if !is_moving && self.0.runner.borrow().can_resume() {
            return self.take(Move::Resume);
        }
        if !is_moving && self.read(LessonRunner::awaits_director) {
            return self.take(Move::Settle);
        }
        if !is_moving && self.read(LessonRunner::is_unsettled) {
            self.0.session.apply(|player| self.0.runner.borrow_mut().settle(player));
        }
        let (mut state, events) = self.0.session.read(|player| {
            let mut runner = self.0.runner.borrow_mut();
            // The copy that a move works on reports the events.
            if is_moving {
                return (LessonState::clone(&self.state()), Vec::new());
            }
            runner.sync(player);
            (state_of(&runner, player), runner.take_events())
        });
        state.wait = self.wait();
        if !self.0.session.read(Player::is_playing) {
            let inner = Rc::downgrade(&self.0);
            let prepare = move || inner.upgrade().map(LessonHandle).iter().for_each(LessonHandle::prepare_next);
            self.0.rest.replace(Some(Timeout::new(REST_MS, prepare)));
        }
        if state != *self.state() {
            self.0.state.replace(Rc::new(state));
            let watchers: Vec<_> = self.0.watchers.borrow().iter().filter_map(Weak::upgrade).collect();
            watchers.iter().for_each(|watcher| watcher());
        }
        for event in &events {
            let listeners = self.0.event_listeners.borrow().clone();
            listeners.iter().for_each(|listener| listener(self, event));
        }
    }
}

fn state_of(runner: &LessonRunner, player: &Player) -> LessonState {
    let progress = runner.progress().lessons.get(&runner.lesson().slug);
    LessonState {
        page: Rc::new(runner.page(player)),
        settings: runner.settings().clone(),
        panels: runner.panels().clone(),
        view: player.view(),
        sides: player.sides(),
        completed: progress.map(|progress| progress.steps.clone()).unwrap_or_default(),
        wait: None,
    }
}

/// The lesson's state. The component re-renders when it changes.
#[hook]
pub fn use_lesson(lesson: &LessonHandle) -> Rc<LessonState> {
    let update = use_force_update();
    let state = lesson.state();
    let rendered = Rc::clone(&state);
    use_effect_with(lesson.clone(), move |lesson| {
        if !Rc::ptr_eq(&rendered, &lesson.state()) {
            update.force_update();
        }
        let watcher: Rc<dyn Fn()> = Rc::new(move || update.force_update());
        lesson.watch(&watcher);
        move || drop(watcher)
    });
    state
}
