//! Opens a lesson, at its start or with a saved run.

use std::collections::BTreeSet;
use std::rc::Rc;

use course::Settings;
use engine::timeline::TimedCommand;
use engine::{InputError, Moment};
use messages::Language;
use slices::at_once;

use super::LessonRunner;
use crate::lesson::asking::Questions;
use crate::lesson::binding;
use crate::lesson::card::GoalState;
use crate::lesson::detour::Detour;
use crate::lesson::opening::Opening;
use crate::lesson::place::Place;
use crate::lesson::sandbox::seek_first_picture;
use crate::lesson::script::Script;
use crate::lesson::stage::ActState;
use crate::lesson::text::StepText;
use crate::player::Player;
use crate::position::Position;

impl LessonRunner {
    /// Opens a lesson, paused.
    ///
    /// # Errors
    /// An unknown act or step, settings that do not fit the scenario, or a [missing console](Opening::needs_console).
    pub fn open(opening: Opening) -> Result<(LessonRunner, Player), InputError> {
        at_once(LessonRunner::open_in_slices(opening))
    }

    /// [`LessonRunner::open`] with pauses.
    pub async fn open_in_slices(mut opening: Opening) -> Result<(LessonRunner, Player), InputError> {
        let language = *opening.language.get_or_insert_with(Language::current);
        let place = opening.reachable_place()?;
        let saved = opening.saved.take();
        let given = opening.settings.clone();
        let is_solved = opening.is_solved || opening.step.as_ref().is_some_and(|id| opening.is_alias(id));
        opening.drop_later_solutions(place, is_solved);
        if saved.is_some() && opening.is_recalled {
            // Someone else's link does not continue from this learner's solutions.
            opening.drop_later_solutions(Place { step: None, ..place }, false);
        }
        let script = opening.script(place.act, &given)?;
        let [mut own, of_page] = [&given, &opening.page_settings].map(|settings| {
            binding::without(settings, &script.written_settings(place.step), |own, written| own == written)
        });
        if saved.is_some() && place.step.is_some_and(|step| script.act.steps[step].goal.is_some()) {
            // The settings of the link are moves toward the goal.
            own = of_page.clone();
        }
        let (mut player, taken) = Script { own: &own, ..script }.replay(place.step, is_solved).await?;
        player.set_language(language);
        opening.settings = if saved.is_some() { of_page } else { own.clone() };
        let detour = Detour::new(own, opening.settings.clone());
        let mut runner = LessonRunner {
            stage: ActState { opening, place, settings: Settings::default(), taken: taken.clone(), detour },
            goal: None,
            questions: Questions::default(),
            text: StepText::default(),
            panels: BTreeSet::new(),
            deferred: None,
            is_rehearsal_short: false,
            is_reported: false,
            has_card: true,
            events: Vec::new(),
        };
        // A link records the view that was on screen. If that is the lesson's own, later steps keep theirs.
        let written = runner.stage.written_view(&player);
        runner.stage.opening.view.take_if(|view| *view == written && saved.is_some());
        runner.update_for_place(&mut player, taken, true).await;
        seek_first_picture(runner.stage.opening.sandbox, &mut player).await;
        let is_revisit = runner.stage.opening.is_recalled && saved.is_none();
        let moves = std::mem::take(&mut runner.stage.opening.journal.moves);
        if let Some((commands, moment)) = saved {
            // The link may have been saved while the last move was still playing.
            let unfinished = runner.step().and_then(|step| runner.stage.opening.journal.unfinished.get(&step.id));
            let end = unfinished.filter(|run| run.moves == moves).map_or(moment, |run| run.end);
            runner.restore(&mut player, &given, &commands, end).await?;
        }
        Box::pin(runner.resume_moves(&mut player, moves)).await;
        let shows_lessons_solution =
            runner.goal_state() == Some(GoalState::Shown) && !runner.stage.detour.is_active(&player);
        if is_revisit || shows_lessons_solution {
            runner.revisit_goal(&mut player).await;
        }
        Ok((runner, player))
    }

    /// Continues with a saved run. It is the step's own run if it has the same settings and commands.
    pub(in crate::lesson) async fn restore(
        &mut self,
        player: &mut Player,
        settings: &Settings,
        commands: &[TimedCommand],
        at: Moment,
    ) -> Result<(), InputError> {
        let brief = |commands: &[TimedCommand]| -> Vec<_> {
            commands.iter().map(|timed| (timed.moment.time, Rc::clone(&timed.command))).collect()
        };
        let is_forked = *settings != self.stage.settings || brief(commands) != brief(player.timeline(0).commands());
        let attempt = self.stage.taken.attempt.as_ref();
        let shares_past = attempt.is_some_and(|attempt| attempt.shares_past(player, settings, commands));
        if is_forked {
            player.replace_with_replay(self.stage.script().player(settings, commands)?);
            self.stage.settings = settings.clone();
            self.stage.detour.fork();
        }
        if at == Moment::default() {
            player.to_start()
        } else {
            player.runs.go_in_slices(Position::at(at), None).await
        }
        if is_forked && let Some(goal) = &mut self.goal {
            goal.adopt_attempt(&mut self.stage, player, shares_past);
        }
        Ok(())
    }
}
