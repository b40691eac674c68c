//! Opens a teacher's own file, and finds a moment in it for a still picture.

use std::collections::BTreeMap;
use std::rc::Rc;

use course::{Act, FileError, Lesson, OwnLesson, suggest};
use engine::scenario::Workload;
use engine::{InputError, Scenario, Time, limits};
use slices::at_once;
use views::View;

use super::opening::Opening;
use super::proof::WAIT_MAX;
use super::runner::LessonRunner;
use super::script::{self, new_player};
use super::{layers, move_ids};
use crate::player::Player;

/// Records that a step may wait for. A step is simulated in one go, so more would freeze the page.
const RECORDS_MAX: u64 = 2_000_000;

/// Returns a shipped scenario by its name.
pub type Shipped<'a> = &'a dyn Fn(&str) -> Result<Scenario, InputError>;

impl Opening {
    /// The start of an own lesson or scenario.
    ///
    /// # Errors
    /// The file names an unknown scenario, view, layer or move, its settings do not fit, or a step runs too long.
    pub fn of_own(own: &OwnLesson, shipped: Shipped<'_>) -> Result<Opening, FileError> {
        let mut lesson = Lesson::clone(&own.lesson);
        let mut scenarios = BTreeMap::new();
        for (number, act) in lesson.acts.iter_mut().enumerate() {
            let locate = |error: InputError| {
                let path = format!("act[{number}].{}", error.path);
                own.locate(error.at(path))
            };

            // The act uses the file's own scenario, or else a shipped one with that name.
            let scenario = match own.scenario.as_ref().filter(|inline| inline.name == act.scenario) {
                Some(inline) => inline.clone(),
                None => shipped(&act.scenario).map_err(|error| locate(error.at("scenario")))?,
            };
            check_act(act, &scenario).map_err(locate)?;
            move_ids::check_act(act).map_err(locate)?;
            check_icons(act).map_err(locate)?;

            // An act that names no view gets one that suits its commands. Its layers must exist in that view.
            if act.view.is_none() && !act.steps.is_empty() {
                let commands = act.steps.iter().flat_map(|step| &step.action).flat_map(|action| &action.commands);
                act.view = Some(View::suiting(&scenario, commands)[0].id().to_owned());
            }
            let view = act.view.as_deref().and_then(View::from_id).unwrap_or_else(|| View::suiting(&scenario, [])[0]);
            layers::check_act(act, view).map_err(locate)?;
            scenarios.insert(act.scenario.clone(), scenario);
        }
        Ok(Opening::new(Rc::new(lesson), scenarios))
    }

    /// A paused player for a still picture.
    ///
    /// With a `step` it is at the end of that step, or at the time `at` of that step's run. With only `at`, the steps
    /// of the first act that start up to that time are taken. With neither it is at the end of the first act.
    ///
    /// # Errors
    /// There is no such step, a step on the way is refused, or the time is too late.
    pub fn still(self, at: Option<Time>) -> Result<Player, InputError> {
        let player = self.paused(at)?;
        // A still picture needs no room for what later steps add.
        player.viewport().set_rehearsal(None);
        Ok(player)
    }

    /// [`Opening::still`] with the lesson's time bar, for a [`crate::Film`].
    pub fn paused(mut self, at: Option<Time>) -> Result<Player, InputError> {
        let act = self.find(None, self.step.as_deref())?.act;
        if let Some(at) = at {
            check_length(self.script(act, &self.settings)?.scenario, at).map_err(|error| error.at("options.at"))?;
        }
        if self.step.is_none() {
            self.step = self.last_step_until(at)?;
        }
        let (runner, mut player) = LessonRunner::open(Opening { is_solved: true, ..self })?;
        if let Some(step) = runner.step().filter(|step| step.done.is_none())
            && let Some(refusal) = &runner.stage.taken.refused
        {
            return Err(InputError::new("lesson.step", format!("The step \"{}\" fails: {refusal}", step.id)));
        }
        if let Some(at) = at.or(runner.step().is_none().then(|| player.runs.horizon())) {
            player.seek(at);
        }
        Ok(player)
    }

    /// The id of the last step of the first act that starts up to a time, before the run starts again.
    fn last_step_until(&self, at: Option<Time>) -> Result<Option<String>, InputError> {
        let script = self.script(0, &self.settings)?;
        let mut player = new_player(script.scenario, &script.settings(None), &[])?;
        let mut last = None;
        for (index, step) in script.act.steps.iter().enumerate() {
            let now = player.now();
            if at.is_some_and(|at| now > at || (now > Time::ZERO && script::restarts(step))) {
                break;
            }
            let mut taken = at_once(script.take(index, &mut player));
            at_once(script.finish(&mut taken, &mut player));
            script.open_goal(index, &mut taken);
            at_once(script.solve(index, &mut taken, &mut player));
            last = Some(step.id.clone());
            if taken.refused.is_some() && step.done.is_none() {
                break;
            }
        }
        Ok(last)
    }
}

/// The path of the error is relative to the act.
fn check_act(act: &Act, scenario: &Scenario) -> Result<(), InputError> {
    check_view(act.view.as_deref()).map_err(|error| error.at("view"))?;
    new_player(scenario, &act.settings, &[]).map_err(|error| error.at("settings"))?;

    // After a command or a change of settings, the workloads may be others.
    let mut is_unchanged = act.settings == course::Settings::default();
    for (place, step) in act.steps.iter().enumerate() {
        check_view(step.view.as_deref()).map_err(|error| error.at(format!("step[{place}].view")))?;

        // The longest wait of a goal must be short enough to simulate.
        if let Some(goal) = &step.goal {
            let waits = goal
                .checks
                .iter()
                .filter_map(|check| check.wait)
                .chain(goal.play)
                .chain([goal.within.unwrap_or(WAIT_MAX)]);
            let longest = waits.map(|wait| Time(wait.0)).max().unwrap_or(Time::ZERO);
            let hint = "Limit the goal's duration with \"within\" and \"play\", or set a count for the workload.";
            check_length(scenario, longest).map_err(|error| error.at(format!("step[{place}].goal")).hint(hint))?;
        }

        // The same holds for the time that the step runs to.
        let Some(action) = &step.action else { continue };
        is_unchanged &= action.commands.is_empty()
            && action.press.is_none()
            && action.console.is_none()
            && action.settings.is_none();
        let Some(until) = action.run_to.map(|until| Time(until.0)) else { continue };
        let checked = if is_unchanged { check_length(scenario, until) } else { check_time(until) };
        checked.map_err(|error| error.at(format!("step[{place}].action.run_to")))?;
    }
    Ok(())
}

fn check_view(id: Option<&str>) -> Result<(), InputError> {
    let Some(id) = id.filter(|id| View::from_id(id).is_none()) else { return Ok(()) };
    let hint = suggest::hint(id, View::ALL.map(View::id));
    Err(InputError::new("view.unknown", format!("There is no view \"{id}\".")).hint(hint))
}

fn check_time(until: Time) -> Result<(), InputError> {
    if until <= limits::TIME_MAX {
        return Ok(());
    }
    let message = format!("A simulation runs for at most {}.", units::period(limits::TIME_MAX.0));
    Err(InputError::new("time.out_of_range", message).hint("Use an earlier time."))
}

pub(crate) fn check_length(scenario: &Scenario, until: Time) -> Result<(), InputError> {
    check_time(until)?;
    let workloads = scenario.producers.iter().flat_map(|producer| &producer.workload);
    let records = workloads.fold(0, |sum: u64, workload| sum.saturating_add(records_until(workload, until)));
    if records <= RECORDS_MAX || !scenario.script.is_empty() {
        return Ok(());
    }
    let message = format!("The producers would send {records} records by then, and the limit is {RECORDS_MAX}.");
    Err(InputError::new("time.out_of_range", message).hint("Use an earlier time, or set a count for the workload."))
}

/// A lower bound: a workload with keys and no count is taken to be short.
fn records_until(workload: &Workload, until: Time) -> u64 {
    let micros = until.0.saturating_sub(workload.start.map_or(0, |start| start.0));
    let bursts = match (workload.rate, workload.every) {
        (Some(rate), _) => (micros / 1_000_000).saturating_mul(rate.into()),
        (None, every) => every.and_then(|every| micros.checked_div(every.0)).unwrap_or(0),
    };
    let has_keys = !workload.keys.is_empty() || workload.key_pattern.is_some();
    let count = workload.count.unwrap_or(if has_keys { 0 } else { u64::MAX });
    bursts.saturating_mul(workload.burst.unwrap_or(1).into()).min(count)
}

fn check_icons(act: &Act) -> Result<(), InputError> {
    let Some(name) = act.icons.values().find(|name| parts::icon(name).is_none()) else { return Ok(()) };
    let error = InputError::new("lesson.invalid", format!("There is no icon \"{name}\"."));
    Err(error.at("icons").hint(suggest::hint(name, parts::icon_names())))
}
