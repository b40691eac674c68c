//! Converts an exercise (figure text with steps, questions or goals) to a lesson that a [`LessonRunner`] can play.

mod lesson;
mod page;
pub(super) mod slides;

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use course::Diagnostic;
use engine::{InputError, Time};
use figure::exercise::{Exercise, Move, RunExcerpt, Task};
use figure::{Figure, Note};
use messages::Language;

use super::alternatives::Alternatives;
use super::report::FigureError;
use super::run::{FigureRun, go_back_to, section};
use super::switching::switch_titles;
use super::words::{set_follows_switch, set_words};
use crate::lesson::{Director, GoalState, LessonRunner, Opening, Played, Playing};
use crate::player::Player;
use crate::position::Position;
use crate::replay::EarlierRuns;
pub use page::{AnswerChoice, ExercisePage, Feedback};
use slides::run_of;

/// An exercise that is ready to be played.
#[derive(Debug)]
pub struct ExerciseLesson {
    /// The compiled exercise. It is replaced when the language changes, and when a switch applies to every step.
    exercise: RefCell<Rc<Exercise>>,
    /// The initial and final state of each section, used to compute the picture's height.
    ends: Vec<(FigureRun, Player)>,
    /// For each section, the notes whose target its result does not draw.
    notes_left_out: Vec<Vec<Note>>,
    alternatives: Alternatives,
}

impl ExerciseLesson {
    /// Compiles and simulates the exercise. Its view must be loaded.
    ///
    /// # Errors
    ///
    /// Returns the errors of [`Exercise::new`].
    pub async fn new(figure: &Figure) -> Result<Rc<ExerciseLesson>, FigureError> {
        let exercise = Exercise::new(figure, &[], section(figure)).await?;
        let mut ends = Vec::new();
        let mut notes_left_out = Vec::new();
        for (index, section) in exercise.sections.iter().enumerate() {
            let scene = (!matches!(section.task, Task::Step)).then_some((None, &section.scene));
            for (words, take) in scene.into_iter().chain([(Some(index), &section.result)]) {
                let run = below_card(run_of(&exercise, words, take)?, &section.task);
                let mut player = run.open().await;
                set_follows_switch(&mut player, !figure.switches().is_empty());
                player.prepare().await;
                if words.is_some() {
                    notes_left_out.push(run.notes_left_out(&player).await);
                }
                ends.push((run, player));
            }
        }

        // The target of a note above the first step may appear later, so only the last section must draw it.
        let shared = figure.words(None).notes;
        for notes in notes_left_out.iter_mut().rev().skip(1) {
            notes.retain(|note| !shared.contains(note));
        }
        let alternatives = Alternatives::new(figure).await;
        Ok(Rc::new(ExerciseLesson { exercise: Rc::new(exercise).into(), ends, notes_left_out, alternatives }))
    }

    pub fn exercise(&self) -> Rc<Exercise> {
        Rc::clone(&self.exercise.borrow())
    }

    /// Regenerates the explanations of answers and the labels of buttons in the current language. The learner's actions
    /// and answers stay valid, because they do not depend on the language.
    pub async fn translate(&self) {
        let exercise = self.exercise();
        // This cannot fail, because the same figure has been compiled before.
        let figure = &exercise.figure;
        if let Ok(translated) = Exercise::new(figure, &exercise.sections[0].choices, section(figure)).await {
            self.exercise.replace(Rc::new(translated));
        }
    }

    /// Returns the parameters that open the lesson. Call [`ExerciseLesson::begin`] after opening it.
    pub fn opening(self: &Rc<Self>) -> Opening {
        let exercise = self.exercise();
        let lesson = lesson::of(&exercise);
        let mut scenarios = BTreeMap::new();
        scenarios.insert(lesson.acts[0].scenario.clone(), exercise.sections[0].scene.compiled.runs[0].scenario.clone());
        Opening { director: Some(Rc::clone(self) as _), ..Opening::new(Rc::new(lesson), scenarios) }
    }

    /// Shows the first question, if the exercise starts with a question.
    pub fn begin(runner: &mut LessonRunner, player: &mut Player) {
        if runner.step().is_some_and(|step| step.id == lesson::SCENE) && runner.page(player).question.is_none() {
            runner.advance(player);
        }
    }

    /// Returns a height that fits every step and every choice, so that the page layout does not shift.
    pub async fn height(&self, width: f32) -> f32 {
        let mut highest = self.alternatives.height(width, Language::current()).await;
        for (run, player) in &self.ends {
            highest = highest.max(run.height_in_slices(player, width).await);
        }
        highest
    }

    /// Applies the learner's action to the current goal, or starts a new attempt if the goal has ended. In an exercise
    /// without goals, a changed option value applies to every step.
    ///
    /// # Errors
    ///
    /// Fails without changing anything if the action is not possible.
    pub async fn make(&self, runner: &mut LessonRunner, player: &mut Player, made: Move) -> Result<(), InputError> {
        let exercise = self.exercise();
        if exercise.figure.points() == 0 {
            let choices = Move::switched(&exercise.sections[0].choices, &[made]);
            let switched =
                Exercise::new(&exercise.figure, &choices, section(&exercise.figure)).await.map_err(refusal)?;
            self.exercise.replace(Rc::new(switched));
            let titles = switch_titles(exercise.figure.switches(), &exercise.sections[0].choices, &choices);
            let earlier = EarlierRuns { titles, ..player.before_setting() };
            runner.try_again_in_slices(player).await;
            set_follows_switch(player, true);
            player.replay_against(&earlier);
            return Ok(());
        }
        if runner.page(player).goal.is_some_and(|goal| goal.state != GoalState::Open) {
            runner.try_again_in_slices(player).await;
        }
        runner.direct(player, &made.id()).await
    }

    /// Plays to the end of the current step or action. If playback is already there, it restarts from the beginning.
    pub fn replay(runner: &mut LessonRunner, player: &mut Player) {
        if player.runs.has_reached(runner.stop()) {
            player.seek_progress(0.0);
        }
        player.play_to(runner.stop());
    }

    /// Whether playback has reached the end of the current step or action.
    pub fn has_played(runner: &LessonRunner, player: &Player) -> bool {
        player.runs.has_reached(runner.stop())
    }

    /// Returns the id of the step from which Next plays the step `id`, if that lies ahead of `page`.
    pub fn step_before(id: &str, page: &ExercisePage) -> Option<String> {
        (page.number..page.count).find(|index| lesson::id_of(*index) == id).map(|index| lesson::id_of(index - 1))
    }

    /// Jumps to the end of the current step or action.
    pub fn skip(runner: &mut LessonRunner, player: &mut Player) {
        player.pause();
        player.runs.go(runner.stop());
        runner.settle(player);
    }

    async fn take(&self, step: usize, moves: &[Move]) -> Result<RunExcerpt, InputError> {
        let exercise = self.exercise();
        match lesson::section_of(&exercise, step) {
            Some(index) if !moves.is_empty() => exercise.attempt(index, moves).await.map_err(refusal),
            _ => Ok(written(&exercise, step, false).1.clone()),
        }
    }
}

impl Director for ExerciseLesson {
    fn play<'a>(&'a self, step: usize, moves: &'a [String], player: &'a mut Player) -> Playing<'a> {
        Box::pin(async move {
            let moves = Vec::from_iter(moves.iter().filter_map(|id| Move::from_id(id)));
            let take = self.take(step, &moves).await?;
            let run = run_of(&self.exercise(), None, &take)?;
            let is_switch = matches!(moves.last(), Some(Move::Switch(..)));
            let titles = titles_of_last(&self.exercise(), step, &moves);
            let earlier = is_switch.then(|| (EarlierRuns { titles, ..player.before_setting() }, player.as_baseline()));
            player.replace_runs(run.simulate().await);
            let stop = player.runs.position();
            set_follows_switch(player, moves.iter().any(|made| matches!(made, Move::Switch(..))));
            self.frame(step, take.meets_goal, player);
            if let Some((earlier, baseline)) = earlier {
                player.show_against((player.sides() == 1).then_some(baseline));
                player.replay_against(&earlier);
            } else {
                player.show_against(None);
                go_back_to(Time::ZERO + take.start, player).await;
                player.play_to(stop);
            }
            Ok(Played { stop, meets_goal: take.meets_goal })
        })
    }

    fn pose(&self, step: usize, player: &mut Player) {
        let exercise = self.exercise();
        let section = lesson::section_of(&exercise, step).and_then(|index| exercise.sections.get(index));
        let Some(section) = section else { return };
        if let Ok(run) = run_of(&exercise, None, &section.scene) {
            run.dress(player);
        }
        set_follows_switch(player, false);
        set_words(player, &slides::question_words(&exercise, section));
        player.runs.touch();
    }

    fn frame(&self, step: usize, meets_goal: bool, player: &mut Player) {
        let exercise = self.exercise();
        let (words, take) = written(&exercise, step, meets_goal);
        // This cannot fail, because each of these runs was already opened when the lesson was created.
        let Ok(run) = run_of(&exercise, words, take) else { return };
        let run = below_card(run, &exercise.sections[lesson::section_of(&exercise, step).unwrap_or(0)].task);
        let end = player.runs.horizon();
        let starts = exercise.sections.iter().map(|section| Time::ZERO + section.result.start);
        let stops = ordering::set(starts.filter(|time| run.start() < *time && *time < end).chain([end]));
        run.frame(player, stops.into_iter().map(Position::after).collect());
        player.runs.touch();
    }
}

/// Returns the names of the runs before and after the last move, if that move is a switch.
fn titles_of_last(exercise: &Exercise, step: usize, moves: &[Move]) -> Option<[String; 2]> {
    let first = &exercise.sections[lesson::section_of(exercise, step)?].choices;
    let (_, earlier) = moves.split_last()?;
    switch_titles(exercise.figure.switches(), &Move::switched(first, earlier), &Move::switched(first, moves))
}

/// Hides the view's headline if the question's feedback already explains the cause.
fn below_card(mut run: FigureRun, task: &Task) -> FigureRun {
    if matches!(task, Task::Ask { reason, .. } if reason.cause.is_some()) {
        run.words = slides::without_headline(run.words);
    }
    run
}

/// Returns the author's simulation run for a step, and the index of the section that provides the heading and notes.
/// The index is `None` for an unsolved goal, because the notes would reveal the solution.
fn written(exercise: &Exercise, step: usize, meets_goal: bool) -> (Option<usize>, &RunExcerpt) {
    let Some(index) = lesson::section_of(exercise, step) else { return (None, &exercise.sections[0].scene) };
    let section = &exercise.sections[index];
    match section.task {
        Task::Goal { .. } if !meets_goal => (None, &section.scene),
        _ => (Some(index), &section.result),
    }
}

/// Converts diagnostics to an error for the learner. It omits line numbers and hints, which only help the author.
fn refusal(problems: Vec<Diagnostic>) -> InputError {
    InputError::new("lesson.step", problems.into_iter().next().map(|problem| problem.message).unwrap_or_default())
}
