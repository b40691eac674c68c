//! The stage of a simulated figure.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use course::{LinkScenario, LinkWriter, Settings, Shared};
use embedding::options::Options;
use figure::Note;
use messages::Language;
use picture::{Action, ViewChange};
use player::Player;
use player::figures::{Alternatives, FigureError, FigureRun, OnScreen, Timing};
use slices::Slices;
use ui::figure::{Figure, Refusal, TimeBar, view_title};
use ui::frame_loop;
use ui::loading::opening::write_link;
use ui::loading::parts::{Part, lazy};
use ui::session::{Rate, Session, Subscription};
use yew::{Callback, Html, html};

use super::{FigureBody, Pieces, State};
use crate::element::content::{Mount, Simulation};
use crate::element::playback::Clip;
use crate::element::running::{Driver, Running};
use crate::element::{reports, view};

struct RunStage {
    state: Rc<State>,
    run: RefCell<Rc<FigureRun>>,
    alternatives: Rc<Alternatives>,
    notes_left_out: Vec<Note>,
    session: Session,
    /// Whether the run for some choices is being simulated.
    is_choosing: Cell<bool>,
    clip: RefCell<Option<Rc<Clip>>>,
    reports: RefCell<Option<Subscription>>,
    _refitting: Subscription,
}

/// Simulates the figure up to its result. Its view must be loaded.
pub async fn open(state: Rc<State>, mount: &Mount) -> Result<Rc<dyn FigureBody>, FigureError> {
    let opening = Slices::new(async {
        let run = Rc::new(FigureRun::new_in_slices(&state.figure, &[]).await?);
        let player = run.open().await;
        let alternatives = Rc::new(Alternatives::new(&state.figure).await);
        state.measured.set(state.measure(async |width| height(&run, &player, &alternatives, width).await).await);
        let notes_left_out = run.notes_left_out(&player).await;
        Ok::<_, FigureError>((player, run, alternatives, notes_left_out))
    });
    // Nobody reads the error of a figure that is no longer wanted.
    let (player, run, alternatives, notes_left_out) =
        frame_loop::while_wanted(opening, &*mount.is_wanted).await.ok_or(Vec::new())??;
    let session = Session::new(player);
    let stage = RunStage {
        _refitting: refit_after_commands(&state, &session),
        state,
        run: run.into(),
        alternatives,
        notes_left_out,
        session,
        is_choosing: Cell::new(false),
        clip: RefCell::default(),
        reports: RefCell::default(),
    };
    stage.start();
    Ok(Rc::new(stage))
}

/// Returns the height of the tallest choice. The run on screen can need more, after a command or with its details.
async fn height(run: &FigureRun, player: &Player, alternatives: &Alternatives, width: f32) -> f32 {
    let reserved = alternatives.height(width, player.language()).await;
    run.height_in_slices(player, width).await.max(reserved)
}

/// A picture that is measured for its script has no room for what a page's commands add.
fn refit_after_commands(state: &Rc<State>, session: &Session) -> Subscription {
    let (state, watched, fitted) = (Rc::clone(state), session.clone(), Cell::new(0));
    session.listen(Rate::Frame, move |_| {
        let commands = watched.read(|player| player.timeline(0).commands().len());
        if fitted.replace(commands) != commands {
            state.refit(None);
        }
    })
}

pub fn panels(session: &Session, names: &[String], generation: u32) -> Html {
    let (shown, named) = (session.clone(), names.to_vec());
    let panels = move || (ui::tables::panels().named)(&shown, &Settings::default(), &named, generation);
    html! { if !names.is_empty() { { lazy(Part::Panels, panels) } } }
}

fn timing(state: &State, run: &FigureRun) -> Timing {
    let options = state.options.borrow();
    let until = options.until.or(options.loops.then(|| run.end()));
    Timing { time: options.time, until: until.filter(|_| run.compiled.has_actions) }
}

impl RunStage {
    fn run(&self) -> Rc<FigureRun> {
        Rc::clone(&self.run.borrow())
    }

    fn clip(&self) -> Option<Rc<Clip>> {
        self.clip.borrow().clone()
    }

    /// Goes on to the reader's latest choices, if those have changed while `shown` were simulated.
    fn catch_up(self: Rc<Self>, shown: &[usize]) {
        self.is_choosing.set(false);
        let wanted = self.state.choices.borrow().clone();
        if wanted.iter().enumerate().any(|(index, value)| *value != shown.get(index).copied().unwrap_or(0)) {
            self.state.refusal.take();
            // A simulated figure reports a refusal later, and never here.
            self.choose(Some(&wanted)).ok();
        }
    }

    /// Applies the time attributes to a run that has just opened.
    fn start(&self) {
        let time = self.state.options.borrow().time;
        self.session.apply(|player| {
            player.skip_replay();
            time.into_iter().for_each(|time| player.seek(time));
        });
        self.play_as_asked();
    }

    /// Applies `speed`, `until`, `loop` and `autoplay`. A replay that is under way comes first.
    fn play_as_asked(&self) {
        let (options, run) = (self.state.options.borrow().clone(), self.run());
        self.session.apply(|player| options.speed.into_iter().for_each(|speed| player.transport.set_speed(speed)));
        self.reports.replace(Some(reports::follow_events(&self.state.host, &self.session)));
        let time = options.time.or(Some(run.start()).filter(|start| start.0 > 0));
        let options = Options { time, until: timing(&self.state, &run).until, ..options };
        self.clip.replace(Clip::new(&self.session, &options).filter(|_| run.compiled.has_actions));
        match self.clip() {
            clip if self.session.read(Player::is_replaying) => clip.iter().for_each(|clip| clip.follow_replay()),
            Some(clip) => clip.restart(),
            None if options.autoplay && run.compiled.has_actions => self.play(),
            None => {}
        }
    }
}

impl Drop for RunStage {
    fn drop(&mut self) {
        self.session.close();
    }
}

impl FigureBody for RunStage {
    fn choose(self: Rc<Self>, choices: Option<&[usize]>) -> Result<(), FigureError> {
        // A dragged slider passes more values than can be simulated, so only its latest one is.
        if choices.is_some() && self.is_choosing.get() {
            return Ok(());
        }
        self.session.finish_work();
        self.is_choosing.set(true);
        let (stage, is_switch) = (Rc::downgrade(&self), choices.is_some());
        let (state, choices) = (Rc::clone(&self.state), choices.unwrap_or_default().to_vec());
        let alternatives = Rc::clone(&self.alternatives);
        self.session.apply_in_slices(|mut player| {
            Slices::new(async move {
                let compiled = FigureRun::new_in_slices(&state.figure, &choices).await;
                let run = match compiled {
                    Ok(run) => Rc::new(run),
                    Err(error) => {
                        let then = move || {
                            state.refusal.replace(Some(error.message));
                            state.notify();
                            stage.upgrade().into_iter().for_each(|stage| stage.catch_up(&choices));
                        };
                        return Some((player, Box::new(then) as Box<dyn FnOnce()>));
                    }
                };
                if is_switch {
                    run.replay(&mut player, timing(&state, &run)).await;
                } else {
                    run.show(&mut player, false).await;
                }
                // If a comparison needs more room than any that was measured, the picture folds to fit.
                let reserved = async |width| match alternatives.are_complete() {
                    true => alternatives.height(width, player.language()).await,
                    false => height(&run, &player, &alternatives, width).await,
                };
                let size = state.measure(reserved).await;
                let then = move || {
                    let Some(stage) = stage.upgrade() else { return };
                    stage.run.replace(run);
                    if is_switch {
                        stage.play_as_asked()
                    } else {
                        stage.start()
                    }
                    stage.state.refit(size);
                    stage.catch_up(&choices);
                };
                Some((player, Box::new(then) as Box<dyn FnOnce()>))
            })
        });
        Ok(())
    }

    fn height(&self, width: f32) -> Slices<'_, f32> {
        // The player may play on between the slices.
        let (run, copy) = (self.run(), self.session.read(Player::clone));
        Slices::new(async move { height(&run, &copy, &self.alternatives, width).await })
    }

    fn pieces(self: Rc<Self>) -> Pieces {
        let (run, session, stage) = (self.run(), self.session.clone(), Rc::clone(&self));
        let (parts, generation) = (view::figure_bar_parts(&self.state.options.borrow()), self.state.generation.get());
        let label = session.read(|player| view_title(player.view()));
        // The time bar stays for a choice without actions, so that the widget keeps its height.
        let has_time_bar = run.compiled.has_actions || self.alternatives.have_actions();
        let notes_left_out = self.notes_left_out.clone();
        let on_action = Callback::from(move |action| {
            let done = stage.session.apply(|player| stage.run().perform(player, &action));
            if matches!(action, Action::View(ViewChange::Show(..))) {
                stage.state.refit(None);
            }
            done.map_err(Refusal::from)
        });
        let on_toggle_play = session
            .waiting_handler(move || if self.session.read(Player::is_playing) { self.pause() } else { self.play() });
        Pieces {
            panels: panels(&session, &run.compiled.look.panels, generation),
            picture: html! { <Figure session={session.clone()} {on_action} {label} /> },
            replays: has_time_bar,
            time_bar: html! { if has_time_bar { <TimeBar {session} {parts} {on_toggle_play} /> } },
            notes_left_out,
            warnings: run.compiled.warnings.clone(),
            ..Pieces::default()
        }
    }

    fn on_screen(&self) -> OnScreen {
        self.session.finish_work();
        OnScreen::Run(self.run(), self.session.read(|player| Box::new(player.clone())))
    }

    fn update(&self, before: &Options) {
        let timing = |options: &Options| (options.time, options.until, options.loops, options.autoplay);
        let now = self.state.options.borrow().clone();
        if timing(before) != timing(&now) {
            self.start();
        } else if let Some(speed) = now.speed.filter(|_| before.speed != now.speed) {
            self.session.apply(|player| player.transport.set_speed(speed));
        }
    }

    fn set_language(&self, language: Language) {
        self.session.apply(|player| player.set_language(language));
        Rc::make_mut(&mut self.run.borrow_mut()).set_language(language);
    }

    fn simulation(self: Rc<Self>) -> Option<Box<dyn Simulation>> {
        self.session.finish_work();
        Some(Box::new(Running { session: self.session.clone(), driver: self }))
    }
}

impl Driver for RunStage {
    fn play(&self) {
        match self.clip() {
            Some(clip) => clip.play(),
            None => self.session.apply(|player| self.run().play(player)),
        }
    }

    fn pause(&self) {
        match self.clip() {
            Some(clip) => clip.pause(),
            None => self.session.apply(Player::pause),
        }
    }

    fn link(&self) -> Option<String> {
        let head = Shared::new(LinkScenario::Full(Box::new(self.session.scenario(0))));
        Some(self.session.read(|player| {
            let head =
                Shared { view: Some(player.view().id().to_owned()), focus: player.subject().focus.clone(), ..head };
            write_link(&mut LinkWriter::default(), head, player)
        }))
    }
}
