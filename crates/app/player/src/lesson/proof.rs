//! Validates a goal by playing it. The solution must succeed. Just waiting or making a listed mistake must fail.
//! A goal is a task that the learner solves by acting on the simulation.

use course::{Goal, Move, Settings, Slider};
use engine::{Duration, InputError};
use picture::{Action, ControlKind, Picture, ViewChange};
use slices::at_once;

use super::attempt::Turn;
use super::binding::Bindings;
use super::board;
use super::formats::{FORMATS, PHONE_WITH_LONG_TEXT};
use super::goal::judge;
use super::runner::LessonRunner;
use super::script::new_player;
use crate::offered::{find_move, offered, switch_for};
use crate::player::Player;

/// Wait times that exceed the default session, transaction, delivery, poll and metadata timeouts.
const WAITS: [Duration; 2] = [Duration::from_secs(75), WAIT_MAX];
pub const WAIT_MAX: Duration = Duration::from_secs(330);
/// How many times the validation presses Wait, and how many countdowns it skips.
const TURNS_WAITED: usize = 3;

/// A callback that is called after each tested action, with the action and the resulting state.
pub type Look<'a> = &'a mut dyn FnMut(&str, &LessonRunner, &mut Player);

fn flaw(field: &str, message: String, hint: &str) -> InputError {
    InputError::new("lesson.step", message).at(field).hint(hint)
}

/// Validates a goal that has just started. The paths in the errors are relative to the goal's step.
pub(super) fn prove_goal(runner: &LessonRunner, player: &Player, look: Look<'_>) -> Vec<InputError> {
    let (Some(goal), Some(open)) = (runner.stage.written_goal(), &runner.goal) else { return Vec::new() };
    if let Some(flaw) = board::flaw(player) {
        return vec![flaw];
    }

    // At the start, every binding needs a value, every slider value must be valid, and waiting must not be enough.
    let unbound = |name| flaw("goal", format!("The binding \"{{{name}}}\" has no value when the goal starts."), "");
    let mut flaws: Vec<InputError> = open.unbound.iter().map(unbound).collect();
    flaws.extend(goal.slider.iter().find_map(|slider| refused_stop(runner, slider, player)));
    flaws.extend(wait_out(runner.clone(), goal, &mut player.clone()));

    // The solution must meet the goal.
    match after_moves(runner, &goal.solution, player, look) {
        Ok((runner, player)) if runner.has_open_goal() => {
            let unmet = at_once(judge(&runner.stage, goal, &player)).unmet.join(", and ");
            let message = format!("The solution does not meet the goal at {}: {unmet}.", player.now());
            flaws.push(flaw(
                "goal.solution",
                message,
                "Correct the solution or the \"needs\" field, or allow more time with \"play\".",
            ));
        }
        Ok(_) => {}
        Err(error) => flaws.push(error.at("goal.solution")),
    }

    // Each listed mistake must leave the goal open, and must meet the condition that selects its reply.
    for (number, mistake) in goal.mistakes.iter().enumerate().filter(|(_, mistake)| !mistake.moves.is_empty()) {
        let field = format!("goal.mistake[{number}]");
        match after_moves(runner, &mistake.moves, player, look) {
            Ok((runner, _)) if !runner.has_open_goal() => {
                flaws.push(flaw(&field, "This mistake meets the goal.".to_owned(), "Make the goal stricter."));
            }
            Ok((runner, player)) => {
                let observed = at_once(runner.stage.observe(&player, player.runs.position()));
                let unmet = observed.sources(&runner.stage.settings).unmet(&mistake.when).into_iter();
                flaws.extend(unmet.map(|why| {
                    flaw(&field, format!("The mistake's moves do not meet its `when` condition: {why}."), "")
                }));
            }
            Err(error) => flaws.push(error.at(field)),
        }
    }
    flaws
}

/// Returns an error for the first invalid value of a slider. This does not simulate the values.
fn refused_stop(runner: &LessonRunner, slider: &Slider, player: &Player) -> Option<InputError> {
    let stage = &runner.stage;
    let field = "goal.slider.stops";
    let Some(setting) = &slider.setting else {
        let offers = at_once(stage.script().offers(stage.place.step, player));
        let missing = slider.moves().find(|written| find_move(&offers, written).is_none())?;
        let message = format!("The picture has no control for the action \"{missing}\".");
        return Some(flaw(
            field,
            message,
            "Correct the slider value or the action. A throttle must be a whole number of MB/s.",
        ));
    };
    slider.stops.iter().find_map(|stop| {
        let settings = stage.settings.switched(&Settings::default(), stage.scenario(), setting, &stop.value);
        settings.and_then(|it| new_player(stage.scenario(), &it, &[])).err().map(|error| error.at(field))
    })
}

/// Returns an error if waiting alone meets the goal.
fn wait_out(mut runner: LessonRunner, goal: &Goal, player: &mut Player) -> Option<InputError> {
    let opened = runner.stage.taken.attempt.as_ref()?.opened;
    for round in 0..=2 * TURNS_WAITED + WAITS.len() {
        // Round 0 judges the start. Later rounds press Wait, then skip countdowns, and finally jump past the timeouts.
        let before = player.now();
        if round > 2 * TURNS_WAITED {
            let wait = WAITS[round - 2 * TURNS_WAITED - 1];
            player.seek(before.max(opened + goal.within.map_or(wait, |within| within.min(wait))));
        } else if round > TURNS_WAITED {
            let offers = offered(&player.picture(FORMATS[0].size).unwrap_or_default());
            let Some(skip) = offers.into_iter().find(|it| matches!(it.action, Action::Skip(_))) else { continue };
            play_out(&mut runner, player, &Turn::Act(skip.action)).ok()?;
        } else if round > 0 {
            play_out(&mut runner, player, &Turn::Wait).ok()?;
        }

        // If no time has passed, the judgment would be the same as before.
        if round > 0 && player.now() == before {
            continue;
        }
        let judgment = at_once(judge(&runner.stage, goal, player));
        if judgment.is_met() {
            let message = format!("The goal is met without any action, at {}.", player.now());
            return Some(flaw("goal", message, "Add a condition to \"needs\", or set a time limit with \"within\"."));
        } else if judgment.is_late {
            break;
        }
    }
    None
}

pub(super) fn play_out(runner: &mut LessonRunner, player: &mut Player, turn: &Turn) -> Result<(), InputError> {
    at_once(runner.take_turn(player, turn))?;
    player.pause();
    runner.stage.taken.attempt.iter().for_each(|attempt| player.runs.go(attempt.end));
    Ok(())
}

/// Applies actions to a copy of the lesson. Each action must have a control at every screen size.
fn after_moves(
    runner: &LessonRunner,
    moves: &[String],
    player: &Player,
    look: Look<'_>,
) -> Result<(LessonRunner, Player), InputError> {
    let mut runner = runner.clone();
    let mut player = player.clone();
    player.set_reduced_motion(true);
    for written in moves {
        if !runner.has_open_goal() {
            return Err(flaw("", format!("The goal is met before the action \"{written}\"."), "Remove that action."));
        }
        let (turn, _) = at_once(runner.stage.script().resolve(runner.stage.place.step, &player, Move::read(written)))?;

        // The goal's slider is in its card at every size. Any other action needs a control.
        let slider = runner.stage.script().slider(runner.stage.place.step);
        let is_on_slider = slider.is_some_and(|it| it.stop_of(written).is_some());
        if !is_on_slider {
            require_control(&runner, &mut player, &turn, written)?;
        }

        // Play the action to its end, and let the runner judge the goal.
        play_out(&mut runner, &mut player, &turn)?;
        runner.settle(&mut player);
        look(written, &runner, &mut player);
    }
    Ok((runner, player))
}

/// Fails if the learner has no control for an action at some screen size. `written` is the action's name in the file.
fn require_control(runner: &LessonRunner, player: &mut Player, turn: &Turn, written: &str) -> Result<(), InputError> {
    for format in FORMATS.into_iter().chain([PHONE_WITH_LONG_TEXT]) {
        let picture = player.picture(format.size).unwrap_or_default();
        let may_page = format == PHONE_WITH_LONG_TEXT;
        let is_reachable =
            has_control(runner, &picture, turn) || (may_page && has_it_on_next_page(runner, player, &picture, turn));
        if !is_reachable {
            let message = format!("The learner has no control for \"{written}\" at the size {}.", format.name);
            let hint = "Add the action to the buttons field, add a [[control]], or set the goal's command field.";
            return Err(flaw("", message, hint));
        }
    }
    Ok(())
}

/// Whether a click on an item such as "1 more producer" brings the control into the picture.
fn has_it_on_next_page(runner: &LessonRunner, player: &Player, picture: &Picture, turn: &Turn) -> bool {
    let clicks = picture.items.iter().filter_map(|item| item.click.as_ref());
    clicks.filter(|click| matches!(click, Action::View(ViewChange::Show(..)))).any(|click| {
        let mut copy = player.clone();
        copy.perform(click).is_ok() && has_control(runner, &copy.picture(picture.size).unwrap_or_default(), turn)
    })
}

fn has_control(runner: &LessonRunner, picture: &Picture, turn: &Turn) -> bool {
    match turn {
        Turn::Wait => true,
        Turn::Type(_) => runner.stage.written_goal().is_some_and(|goal| goal.command.is_some()),
        Turn::Act(action) if offered(picture).iter().any(|offer| offer.action == *action) => true,
        Turn::Act(Action::Set(name, value)) => match switch_for(picture, name).map(|control| &control.kind) {
            Some(ControlKind::Field { prefix, .. }) => value.starts_with(prefix),
            // In a narrow picture, a menu replaces the plus and minus buttons.
            Some(ControlKind::Menu(..)) => value.parse::<u32>().is_ok() || name.starts_with("client"),
            Some(ControlKind::Stepper { .. } | ControlKind::Libraries { .. }) => true,
            Some(_) => name.starts_with("client"),
            None => {
                let mut in_card =
                    runner.goal.iter().flat_map(|goal| goal.page().settings.iter().chain(&goal.page().hidden_settings));
                in_card.any(|control| {
                    let has_value = control.choices.iter().any(|choice| choice.value == *value);
                    control.setting == *name && (control.choices.is_empty() || has_value)
                })
            }
        },
        Turn::Act(Action::View(ViewChange::Query(_))) => switch_for(picture, picture::QUERY).is_some(),
        // Seeking is always possible through the time bar.
        Turn::Act(action) => matches!(action, Action::Seek(..)),
    }
}
