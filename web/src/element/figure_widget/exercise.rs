//! Displays a figure with steps, questions or goals. This code is downloaded separately, because it needs the code that
//! runs lessons.

mod header;
mod rehearsal;

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use embedding::options::{Options, Steps};
use engine::InputError;
use figure::exercise::Move;
use messages::{Language, tr};
use picture::Action;
use player::figures::{ExerciseLesson, ExercisePage, FigureError, OnScreen};
use player::{Answers, GoalState, LessonRunner, Opening, Player, Scorecard};
use slices::Slices;
use ui::figure::{Figure, Refusal, TimeBar, view_title};
use ui::frame_loop;
use ui::lesson::handle::{self, LessonHandle};
use ui::session::Subscription;
use yew::{Callback, NodeRef, html};

use super::{FigureBody, Pieces, State, run};
use crate::element::content::{Mount, Simulation};
use crate::element::running::{Driver, Running};
use crate::element::{answers, reports, view};

struct ExerciseStage {
    state: Rc<State>,
    exercise: Rc<ExerciseLesson>,
    lesson: LessonHandle,
    scorecard: Rc<RefCell<Scorecard>>,
    /// The number of the step in which an action was rejected.
    refused_in: Cell<usize>,
    /// The actions whose result is not on screen yet.
    queue: Rc<RefCell<Vec<Move>>>,
    heading: NodeRef,
    _reports: Subscription,
    _watcher: Rc<dyn Fn()>,
}

/// Opens the exercise at the learner's saved step. Without a saved step, it uses the `step` attribute or the first
/// step. The code for the figure's view must already be loaded.
pub async fn open(state: Rc<State>, mount: &Mount) -> Result<Rc<dyn FigureBody>, FigureError> {
    let planning = Slices::new(async {
        let exercise = ExerciseLesson::new(&state.figure).await?;
        state.measured.set(state.measure(async |width| exercise.height(width).await).await);
        Ok::<_, FigureError>(exercise)
    });
    // If loading was cancelled, the error is never shown, so it can be empty.
    let exercise = frame_loop::while_wanted(planning, &*mount.is_wanted).await.ok_or(Vec::new())??;
    let Options { step, speed, is_resumed, .. } = mount.options.clone();
    let opening = LessonHandle::open_in_slices(Opening { step, ..exercise.opening() });
    let mut lesson = frame_loop::unless_unwanted(opening, &*mount.is_wanted).await.ok_or(Vec::new())??;
    ui::figure::sheet::adopt(&mount.root, "exercise", || include_str!("exercise/header.css").to_owned());
    let scorecard = Rc::new(RefCell::new(lesson.read(|runner, _| Scorecard::new(runner, is_resumed))));
    if let Some(earlier) = mount.answers.as_deref().and_then(Answers::from_json) {
        let opening = earlier.opening(exercise.opening());
        if let Some(reopened) = answers::reopen(earlier, opening, &scorecard).await {
            std::mem::replace(&mut lesson, reopened).close();
        }
    }
    let _reports = reports::follow(&state.host, &lesson, Some(Rc::clone(&scorecard)));
    lesson.session().apply(|player| speed.into_iter().for_each(|speed| player.transport.set_speed(speed)));
    lesson.apply(ExerciseLesson::begin);
    let watched = Rc::clone(&state);
    let watcher: Rc<dyn Fn()> = Rc::new(move || watched.notify());
    lesson.watch(&watcher);
    let (refused_in, queue, heading) = Default::default();
    Ok(Rc::new(ExerciseStage {
        state,
        exercise,
        lesson,
        scorecard,
        refused_in,
        queue,
        heading,
        _reports,
        _watcher: watcher,
    }))
}

impl ExerciseStage {
    fn page(&self) -> ExercisePage {
        self.lesson.read(|runner, player| self.exercise.page(runner, player))
    }

    /// Queues an action. It is simulated in the background after the earlier actions.
    fn make(&self, made: Move) {
        self.queue.borrow_mut().push(made);
        if self.queue.borrow().len() > 1 {
            return;
        }
        self.refused_in.set(self.page().number);
        let (exercise, state, queue) = (Rc::clone(&self.exercise), Rc::clone(&self.state), Rc::clone(&self.queue));
        self.lesson.apply_in_slices(async move |runner: &mut LessonRunner, player: &mut Player| {
            for made in (0..usize::MAX).map_while(|index| queue.borrow().get(index).copied()) {
                let done = exercise.make(runner, player, made).await;
                state.refusal.replace(done.err().map(|error| error.message));
                // Stop when the goal is met. Another action would start a new attempt before the learner sees the
                // success.
                if exercise.page(runner, player).goal_state() == Some(GoalState::Met) {
                    break;
                }
            }
            queue.borrow_mut().clear();
        });
        self.state.notify();
    }

    /// Runs a job after the queued actions, and prepares the resulting picture without blocking the page.
    fn after_moves(&self, job: fn(&mut LessonRunner, &mut Player)) {
        let lesson = self.lesson.clone();
        self.lesson.session().after_work(move || {
            lesson.apply_in_slices(async move |runner: &mut LessonRunner, player: &mut Player| job(runner, player));
        });
    }

    /// Plays or pauses after the queued actions. Which of the two is decided now, to match the button's label.
    fn toggle_play(&self) {
        match self.lesson.session().read(Player::is_playing) {
            true => self.after_moves(|_, player| player.pause()),
            // Without the card and its Next button, the play button leads through the steps.
            false if !self.has_card() && self.is_between_steps() => _ = self.turn(true),
            false => self.after_moves(ExerciseLesson::replay),
        }
    }

    fn has_card(&self) -> bool {
        self.state.options.borrow().steps != Steps::Hidden
    }

    fn is_between_steps(&self) -> bool {
        let page = self.page();
        let has_ended = self.lesson.read(ExerciseLesson::has_played);
        page.is_open() || (has_ended && page.number < page.count)
    }

    /// Opens a step of a story by its id. A later step plays from its beginning, as if Next had been pressed.
    fn go_to(&self, id: &str) -> Result<(), InputError> {
        self.lesson.session().finish_work();
        let page = self.page();
        let Some(previous) = ExerciseLesson::step_before(id, &page) else {
            return self.lesson.apply(|runner, player| runner.open_step(player, id));
        };
        if previous != page.id {
            self.lesson.apply(|runner, player| runner.open_step(player, &previous))?;
        }
        self.lesson.apply(ExerciseLesson::skip);
        self.lesson.take(handle::Move::Next);
        Ok(())
    }

    fn restart(&self) {
        self.lesson.apply_in_slices(async |runner: &mut LessonRunner, player: &mut Player| {
            runner.forget_in_slices(player).await;
            ExerciseLesson::begin(runner, player);
        });
    }
}

impl Drop for ExerciseStage {
    fn drop(&mut self) {
        self.lesson.close();
    }
}

impl FigureBody for ExerciseStage {
    fn choose(self: Rc<Self>, choices: Option<&[usize]>) -> Result<(), FigureError> {
        if choices.is_none() {
            self.restart();
        }
        if self.queue.borrow().is_empty() {
            self.lesson.session().finish_work();
        }
        let switches = Move::switched(&self.page().switches, &self.queue.borrow());
        for (switch, before) in switches.into_iter().enumerate() {
            let value = choices.map_or(0, |choices| choices[switch]);
            if value != before {
                self.make(Move::Switch(switch, value));
            }
        }
        Ok(())
    }

    fn height(&self, width: f32) -> Slices<'_, f32> {
        Slices::new(self.exercise.height(width))
    }

    fn pieces(self: Rc<Self>) -> Pieces {
        let (page, exercise, session) = (self.page(), self.exercise.exercise(), self.lesson.session().clone());
        if self.lesson.state().wait.is_none() {
            self.state.choices.replace(page.switches.clone());
        }
        self.state.refusal.borrow_mut().take_if(|_| self.refused_in.get() != page.number);
        let (parts, label) =
            (view::figure_bar_parts(&self.state.options.borrow()), session.read(|player| view_title(player.view())));
        let stage = Rc::clone(&self);
        let on_action = Callback::from(move |action| match action {
            Action::Skip(_) => {
                stage.after_moves(ExerciseLesson::skip);
                Ok(())
            }
            // Ignore the click, because the picture is about to be replaced.
            _ if stage.lesson.state().wait.is_some() => Ok(()),
            _ => stage.lesson.session().apply(|player| player.perform(&action)).map_err(Refusal::from),
        });
        let stage = Rc::clone(&self);
        let on_toggle_play = Callback::from(move |()| stage.toggle_play());
        let stage = Rc::clone(&self);
        let compiled = &exercise.sections[0].scene.compiled;
        let panels =
            if page.hides_picture { &[] } else { &exercise.sections[page.number - 1].scene.compiled.look.panels[..] };
        Pieces {
            header: self
                .has_card()
                .then(|| Callback::from(move |switches| header::header(&stage, &stage.page(), switches))),
            locks_switches: !page.can_switch,
            replays: compiled.has_actions,
            hides_text: exercise.figure.points() > 0 && !page.is_finished(),
            story: (exercise.figure.points() == 0).then_some((page.number, page.count)),
            picture: html! {
                if !page.clues.is_empty() {
                    <div class="exercise-cover exercise-clues">
                        { for page.clues.iter().map(|clue| html! { <p>{ clue }</p> }) }
                    </div>
                } else if page.hides_picture {
                    <p class="exercise-cover">{ tr!("The picture appears when you have answered.") }</p>
                } else {
                    <Figure session={session.clone()} {on_action} {label} />
                }
            },
            panels: run::panels(&session, panels, self.state.generation.get()),
            time_bar: html! { if compiled.has_actions && !page.hides_picture { <TimeBar {session} {parts} {on_toggle_play} /> } },
            caption: page.caption,
            notes_left_out: page.notes_left_out,
            warnings: exercise.warnings().to_vec(),
        }
    }

    fn on_screen(&self) -> OnScreen {
        let session = self.lesson.session();
        session.finish_work();
        let page = self.page();
        let player = session.read(|player| Box::new(player.clone()));
        OnScreen::Section { index: page.number - 1, is_open: page.is_open(), player }
    }

    fn update(&self, before: &Options) {
        let now = self.state.options.borrow().clone();
        if let Some(speed) = now.speed.filter(|_| before.speed != now.speed) {
            self.lesson.session().apply(|player| player.transport.set_speed(speed));
        }
        if let Some(step) = now.step.as_ref().filter(|_| before.step != now.step) {
            self.go_to(step).unwrap_or_else(|error| self.state.host.problem(&error, false));
        }
    }

    fn set_language(&self, language: Language) {
        self.lesson.set_language(language);
        let exercise = Rc::clone(&self.exercise);
        self.lesson.apply_in_slices(async move |_: &mut LessonRunner, _: &mut Player| exercise.translate().await);
    }

    fn simulation(self: Rc<Self>) -> Option<Box<dyn Simulation>> {
        self.lesson.session().finish_work();
        Some(Box::new(Running { session: self.lesson.session().clone(), driver: self }))
    }

    fn rehearse(&self) -> bool {
        rehearsal::advance(self)
    }

    fn answers(&self) -> Option<String> {
        answers::save(&self.lesson, &self.scorecard, || None)
    }
}

impl Driver for ExerciseStage {
    fn play(&self) {
        self.lesson.apply(ExerciseLesson::replay);
    }

    fn pause(&self) {
        self.lesson.session().apply(Player::pause);
    }

    fn turn(&self, forward: bool) -> bool {
        let page = self.page();
        if forward && page.goal_state() != Some(GoalState::Showing) {
            self.lesson.apply(ExerciseLesson::skip);
        }
        // Show the result of an answer or action first. Advance to the next step only if there is no new result.
        if forward && !page.is_pending && page.goal_state() == self.page().goal_state() {
            self.lesson.take(handle::Move::Next);
        } else if !forward && page.number > 1 {
            self.lesson.take(handle::Move::Back);
        }
        true
    }
}
