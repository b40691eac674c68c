//! What the steps of an act do to a player, and where each of them ends.

mod done;
mod own_solutions;
mod solving;

use std::collections::BTreeSet;

use course::{Act, Goal, Lesson, Progress, Settings, Step, StepAction};
use engine::timeline::TimedCommand;
use engine::{Command, Duration, Event, InputError, Scenario, Time};
use moves::variation::{self, Added};
use slices::{pause, pause_at_entry};
use views::View;

use super::attempt::Attempt;
use super::director::Director;
use super::journal::OwnSolution;
use crate::animation::Rehearsal;
use crate::player::Player;
use crate::position::Position;
use crate::simulated::Simulated;
pub use done::{EVENTS_SEEN_MAX, StepValues};

/// Queue entries that are searched for the end of a step.
const ENTRIES_SEARCHED_MAX: usize = 300_000;
/// A step that waits longer gets a time bar of its own, so that the steps before it need not simulate the wait.
const WAIT_MAX: Duration = Duration::from_secs(600);

/// An act under the user's own settings.
#[derive(Clone, Copy)]
pub struct Script<'a> {
    pub lesson: &'a Lesson,
    pub act: &'a Act,
    pub scenario: &'a Scenario,
    /// What `scenario` declares although the run adds it.
    pub added: Option<&'a Added>,
    pub own: &'a Settings,
    pub solutions: &'a [OwnSolution],
    pub progress: &'a Progress,
    pub simulated: &'a Simulated,
    /// Whether command lines can run.
    pub has_console: bool,
    pub director: Option<&'a dyn Director>,
}

/// A step that was taken.
#[derive(Clone, Debug)]
pub struct Taken {
    pub start: Position,
    pub stop: Position,
    /// The index of the first event that its condition may look at.
    pub first_event: u64,
    pub printed: String,
    /// Why its settings or one of its commands were refused.
    pub refused: Option<InputError>,
    /// The first line of what its terminal line printed, if that failed.
    pub console_error: Option<String>,
    /// Where its time bar begins, and where the earlier steps on that bar ended. Empty if the bar begins with it.
    pub before: Vec<Position>,
    /// The moves made so far, if the step is a goal.
    pub attempt: Option<Attempt>,
}

impl Taken {
    /// Nothing was done.
    pub fn nothing(player: &Player) -> Taken {
        let here = player.runs.position();
        let first_event = player.timeline(0).observer().event_count();
        Taken {
            start: here,
            stop: here,
            first_event,
            printed: String::new(),
            refused: None,
            console_error: None,
            before: Vec::new(),
            attempt: None,
        }
    }
}

/// A player at the start of a scenario under settings. The commands are those of its first run.
pub fn new_player(scenario: &Scenario, settings: &Settings, commands: &[TimedCommand]) -> Result<Player, InputError> {
    started_player(sides(scenario, settings, commands)?)
}

fn started_player(sides: Vec<Side>) -> Result<Player, InputError> {
    let mut player = Player::new(sides)?;
    player.to_start();
    Ok(player)
}

/// The scenario and the commands of one run.
type Side = (Scenario, Vec<TimedCommand>);

fn sides(scenario: &Scenario, settings: &Settings, commands: &[TimedCommand]) -> Result<Vec<Side>, InputError> {
    let mut sides = vec![(settings.apply(scenario)?, commands.to_vec())];
    for other in settings.apply_compare(scenario)? {
        let commands = variation::carry(&sides[0].0, &other, commands);
        sides.push((other, commands));
    }
    Ok(sides)
}

/// Whether a step starts the run afresh.
pub fn restarts(step: &Step) -> bool {
    step.action.as_ref().is_some_and(|action| action.settings.is_some() || action.reset)
}

/// Whether a step runs a command line.
pub fn uses_console(step: &Step) -> bool {
    step.action.as_ref().is_some_and(|action| action.console.is_some())
        || step.goal.as_ref().is_some_and(Goal::uses_console)
}

/// Whether a step that is taken at `now` begins a new time bar.
pub fn begins_bar(step: &Step, now: Time) -> bool {
    let until = step.action.as_ref().and_then(|action| action.run_to);
    restarts(step) || until.is_some_and(|until| until.0.saturating_sub(now.0) > WAIT_MAX.0)
}

impl Script<'_> {
    /// [`new_player`] for this act, whose run may be hand-built.
    pub fn player(&self, settings: &Settings, commands: &[TimedCommand]) -> Result<Player, InputError> {
        started_player(self.sides(settings, commands)?)
    }

    fn sides(&self, settings: &Settings, commands: &[TimedCommand]) -> Result<Vec<Side>, InputError> {
        let mut sides = sides(self.scenario, settings, commands)?;
        if let Some(added) = self.added {
            for (scenario, _) in &mut sides {
                added.check(scenario)?;
                *scenario = added.undeclare(scenario);
            }
        }
        Ok(sides)
    }

    /// The settings that the lesson itself has at a step, or before the first.
    pub fn written_settings(&self, step: Option<usize>) -> Settings {
        let count = step.map_or(0, |step| step + 1);
        self.written_until(count, count)
    }

    /// The lesson's settings after the actions of the first `actions` steps, and the solutions of the first `goals`.
    fn written_until(&self, actions: usize, goals: usize) -> Settings {
        let mut settings = self.act.settings.clone();
        for (index, step) in self.act.steps[..actions].iter().enumerate() {
            if let Some(over) = step.action.as_ref().and_then(|action| action.settings.as_ref()) {
                settings = self.act.settings.with(over);
            }
            if index >= goals {
                continue;
            }
            for (name, value) in self.solved_switches(index) {
                // A setting that is refused is reported when the solution is played.
                settings = settings.switched(&Settings::default(), self.scenario, name, value).unwrap_or(settings);
            }
        }
        settings
    }

    /// The settings after a step's action, and before the solution of its goal.
    pub fn scene_settings(&self, index: usize) -> Settings {
        self.written_until(index + 1, index).with(self.own)
    }

    pub fn settings(&self, step: Option<usize>) -> Settings {
        self.written_settings(step).with(self.own)
    }

    /// Runs a step's commands. The player ends up somewhere between the step's start and its stop.
    pub async fn take(&self, index: usize, player: &mut Player) -> Taken {
        // In an exercise, the director provides the run.
        if let Some(director) = self.director {
            let played = director.play(index, &[], player).await;
            player.pause();
            let taken = Taken::nothing(player);
            return Taken { stop: played.as_ref().map_or(taken.stop, |it| it.stop), refused: played.err(), ..taken };
        }

        // A step that restarts gets a new run, which is shown against the old one.
        player.pause();
        let step = &self.act.steps[index];
        let settings = self.scene_settings(index);
        if restarts(step) {
            match new_player(self.scenario, &settings, &[]) {
                Ok(fresh) => {
                    let before = player.as_baseline_for(&fresh);
                    player.replace_with_replay(fresh);
                    player.show_after_restart(Some(before));
                }
                // Some steps are about a config that the client refuses. The run stays as it was.
                Err(error) => return Taken { refused: Some(error), ..Taken::nothing(player) },
            }
        }

        // Give the step's commands, up to the first one that is refused.
        pause().await;
        let mut taken = Taken::nothing(player);
        let Some(action) = &step.action else { return taken };
        let given = self
            .adapted(index, &action.commands, player)
            .iter()
            .try_for_each(|command| player.act(None, &grown(command, &settings)).map(drop));
        taken.refused = given.err();
        if let Some(name) = action.press.as_ref().filter(|_| taken.refused.is_none()) {
            taken.refused = Box::pin(self.press(index, name, player)).await.err();
        }

        // Keep what the terminal line prints, because the step's condition may look at it.
        if let Some(line) = action.console_line(&settings) {
            pause().await;
            let printed = player.run_console(&line);
            let mut lines = printed.stderr.lines().chain(printed.stdout.lines());
            taken.console_error = (printed.exit != 0).then(|| lines.next().unwrap_or_default().to_owned());
            taken.printed = printed.stdout + &printed.stderr;
        }

        pause().await;
        taken.stop = self.find_stop(index, action, &taken, player).await;
        taken
    }

    /// A step's commands under the switches in force and the user's own settings.
    fn adapted(&self, index: usize, commands: &[Command], player: &Player) -> Vec<Command> {
        let written = Settings { variations: Default::default(), ..self.written_until(index + 1, index) };
        let is_varied = !commands.is_empty() && written != self.scene_settings(index);
        let Some(Ok(written)) = is_varied.then(|| written.apply(self.scenario)) else { return commands.to_vec() };
        let run = player.timeline(0);
        let mut carrier = variation::Carrier::after(&written, run.scenario(), run.commands(), run.moment());
        commands.iter().flat_map(|command| carrier.adapt(run.now(), command)).collect()
    }

    /// Goes to a step's stop and pins it to the entries processed there, so that it comes before the next step's
    /// commands.
    pub async fn finish(&self, taken: &mut Taken, player: &mut Player) {
        let is_sampled = self.act.view.as_deref().and_then(View::from_id).is_some_and(View::is_sampled);
        player.runs.go_in_slices(taken.stop, is_sampled.then_some(self.simulated)).await;
        taken.stop = player.runs.position();
    }

    async fn find_stop(&self, index: usize, action: &StepAction, taken: &Taken, player: &mut Player) -> Position {
        let here = player.runs.position();
        let horizon = player.runs.horizon();

        // The step ends at the next event of the kind `step_to`, or, with `run`, when its condition holds.
        let mut events = player.runs.timelines_mut()[0].recent_from(taken.first_event, EVENTS_SEEN_MAX, &|_| true);
        let known = events.len();
        let settings = self.scene_settings(index);
        let done = if action.run { self.act.steps[index].done.as_ref() } else { None };
        let is_over = |player: &Player, events: &[Event]| match (&action.step_to, done) {
            (Some(kind), _) => events[known..].iter().any(|event| event.kind.name() == kind),
            (None, Some(done)) => StepValues::new(*self, (index, &settings), taken, player, events).meets(done),
            (None, None) => false,
        };

        // Most steps have an end that is known without simulating.
        match (&action.step_to, action.run_to.map(|until| self.shifted(index, Time(until.0)))) {
            (None, Some(until)) if until >= here.time => return Position::after(until),
            (None, None) if action.run && done.is_none() => return Position::after(horizon),
            (None, None) if action.run && !is_over(player, &events) => {}
            (None, _) => return here,
            (Some(_), _) => {}
        }

        // Otherwise simulate one queue entry at a time until the step is over, and then return to its start.
        let mut stop = Position::after(horizon);
        for _ in 0..ENTRIES_SEARCHED_MAX {
            let timeline = &mut player.runs.timelines_mut()[0];
            let next = timeline.observer().event_count();
            if timeline.peek().is_none_or(|entry| entry.time > horizon) || !timeline.step_entry() {
                break;
            }
            if timeline.observer().event_count() > next {
                events.extend(timeline.recent_from(next, EVENTS_SEEN_MAX, &|_| true));
                if is_over(player, &events) {
                    stop = Position::at(player.timeline(0).moment());
                    break;
                }
                pause().await;
            }
            pause_at_entry(player.timeline(0).moment().sequence).await;
        }
        player.runs.go(here);
        stop
    }

    /// Whether a step's condition holds at the playhead; `None` if it has none.
    pub fn is_done(&self, index: usize, taken: &Taken, player: &mut Player) -> Option<bool> {
        let done = self.act.steps[index].done.as_ref()?;
        let events = player.runs.timelines_mut()[0].recent_from(taken.first_event, EVENTS_SEEN_MAX, &|_| true);
        Some(StepValues::new(*self, (index, &self.settings(Some(index))), taken, player, &events).meets(done))
    }

    /// The panels that the act and its steps so far have opened.
    pub fn panels(&self, step: Option<usize>) -> BTreeSet<course::Panel> {
        let actions = self.act.steps[..step.map_or(0, |step| step + 1)].iter().filter_map(|step| step.action.as_ref());
        ordering::set(actions.flat_map(|action| &action.open).chain(&self.act.panels).copied())
    }

    /// A player at the end of a step, having taken all steps up to it at once. If that step is a goal, it is left open
    /// unless `is_solved`.
    pub async fn replay(&self, step: Option<usize>, is_solved: bool) -> Result<(Player, Taken), InputError> {
        // Of the runs before the last restart, only the one before it matters, as the baseline.
        let steps = &self.act.steps[..step.map_or(0, |step| step + 1)];
        let fresh = |step: Option<usize>| self.sides(&self.settings(step), &[]).and_then(Player::new);
        // A step whose settings are refused leaves the run as it was.
        let starts = |index: &usize| {
            // Starting the cluster takes long with many partitions, and is not needed here.
            restarts(&steps[*index])
                && sides(self.scenario, &self.scene_settings(*index), &[]).and_then(Player::new).is_ok()
        };
        let first = (0..steps.len()).rev().filter(starts).nth(1).unwrap_or(0);
        let mut player = fresh(first.checked_sub(1)).or_else(|_| fresh(None))?;
        player.runs.go_to_start_in_slices().await;
        pause().await;
        let mut taken = Taken::nothing(&player);
        for (index, step) in steps.iter().enumerate().skip(first) {
            let is_first = index == first || begins_bar(step, player.now());
            let before = if is_first { Vec::new() } else { self.bar(Some(index - 1), &taken) };
            taken = Taken { before, ..self.take(index, &mut player).await };
            self.finish(&mut taken, &mut player).await;
            self.open_goal(index, &mut taken);
            if is_solved || index + 1 < steps.len() {
                self.solve(index, &mut taken, &mut player).await;
            }
        }
        Ok((player, taken))
    }

    /// Whether a step only sets the scene. In a custom lesson, an instant step that no action follows is the result.
    pub fn sets_scene(&self, index: usize) -> bool {
        let steps = &self.act.steps[index..];
        let is_last = steps[1..].iter().all(|step| step.action.is_none() && step.goal.is_none());
        steps[0].action.as_ref().is_some_and(|action| action.instant) && !(is_last && self.lesson.is_custom())
    }

    /// The start of a step's time bar, and the ends of the steps on it up to this one. What an instant step does to set
    /// the scene lies before the bar.
    pub fn bar(&self, step: Option<usize>, taken: &Taken) -> Vec<Position> {
        if let Some(attempt) = &taken.attempt {
            return vec![attempt.start, taken.stop];
        }
        let start = [if step.is_some_and(|step| self.sets_scene(step)) { taken.stop } else { taken.start }];
        [if taken.before.is_empty() { &start[..] } else { &taken.before }, &[taken.stop]].concat()
    }

    /// Rehearses the later steps of a step's time bar on a copy, so that views can reserve room and pace each of them.
    /// It ends before a goal, and without the console before the first command line.
    pub async fn rehearse(&self, step: Option<usize>, taken: &Taken, player: &Player) -> Option<Rehearsal> {
        let steps = &self.act.steps;
        if steps.is_empty() || self.director.is_some() {
            return None;
        }
        if let Some(attempt) = &taken.attempt {
            return Some(attempt.rehearsal(self, player, taken.stop));
        }
        let mut stops = self.bar(step, taken);
        let start = stops.remove(0);
        let mut player = player.copy_in_view(player.view());
        player.runs.go_in_slices(taken.stop, None).await;
        for (index, step) in steps.iter().enumerate().skip(step.map_or(0, |step| step + 1)) {
            if step.goal.is_some() || begins_bar(step, player.now()) || (uses_console(step) && !self.has_console) {
                break;
            }
            let mut later = self.take(index, &mut player).await;
            self.finish(&mut later, &mut player).await;
            stops.push(later.stop);
        }
        Some(Rehearsal { timelines: player.runs.into_timelines(), start, stops, simulated: self.simulated.clone() })
    }
}

/// The setting `grow` decides how far a lesson's topic grows.
fn grown(command: &Command, settings: &Settings) -> Command {
    match (command, settings.grow.and_then(|count| i32::try_from(count).ok())) {
        (Command::CreatePartitions { topic, assignment, .. }, Some(partitions)) => {
            Command::CreatePartitions { topic: topic.clone(), partitions, assignment: assignment.clone() }
        }
        _ => command.clone(),
    }
}
