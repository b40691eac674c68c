//! Recognizes that the learner has done the next step by hand, in the picture or in the terminal.

use std::collections::BTreeSet;

use course::{Move, Settings, StepAction};
use engine::Command;
use picture::Action;
use slices::at_once;

use super::attempt::Turn;
use super::place::Place;
use super::stage::ActState;
use crate::player::Player;

/// Whether an action does what the step's button would do.
pub(super) fn is_next_step(stage: &ActState, player: &Player, action: &Action) -> bool {
    // Only a step of the same act that has an action and no goal can be done by hand, and only on the lesson's own run.
    let Some(Place { act, step: Some(index) }) = stage.path().next().filter(|next| next.act == stage.place.act) else {
        return false;
    };
    let step = &stage.lesson().acts[act].steps[index];
    let Some(next) = &step.action else { return false };
    if step.goal.is_some() || stage.detour.is_active(player) {
        return false;
    }

    // The action counts if it gives the step's commands or leads to the step's settings.
    let is_same = match action {
        Action::Run(_) | Action::Insert(_) => gives(next, player, views::click::commands(action)),
        Action::Set(name, value) if next.settings.is_some() => {
            let effect = |settings: &Settings| (settings.apply(stage.scenario()).ok(), settings.compare.clone());
            let switched = stage.settings.switched(&Settings::default(), stage.scenario(), name, value);
            let wanted = effect(&stage.script().settings(Some(index)));
            wanted != effect(&stage.settings) && switched.is_ok_and(|switched| effect(&switched) == wanted)
                || next.by_hand.contains(&format!("{name}={value}"))
        }
        _ => false,
    };
    if is_same {
        return true;
    }

    // The step may press a control itself, or list other controls that count.
    let is_action = |name: &String| {
        let resolved = at_once(stage.script().resolve(stage.place.step, player, Move::Press(name)));
        matches!(resolved, Ok((Turn::Act(named), _)) if named == *action)
    };
    next.by_hand.iter().chain(&next.press).any(is_action)
}

/// Whether the learner has just run the next step's command line in the terminal.
pub(super) fn has_typed_next_step(stage: &ActState, player: &Player) -> bool {
    let Some(typed) = stage.detour.typed_line(player) else { return false };
    let next = stage.act().steps.get(stage.place.steps_taken());
    let written = next.and_then(|step| step.action.as_ref()?.console_line(&stage.settings));
    !player.terminal.is_busy() && written.is_some_and(|written| arguments(&written) == arguments(typed))
}

/// Whether the step begins with the `given` commands, either in its own action or in the scenario's script.
fn gives(next: &StepAction, player: &Player, given: &[Command]) -> bool {
    let is_due = |at: u64| player.now().0 <= at && next.run_to.is_some_and(|until| at <= until.0);
    let scripted = player.timeline(0).scenario().script.iter().filter(|entry| is_due(entry.at.0));
    let commands = next.commands.iter().chain(scripted.map(|entry| &entry.command));
    next.settings.is_none() && !given.is_empty() && commands.take(given.len()).eq(given)
}

/// Returns the tool and options of a command line as a set. `--bootstrap-server` is ignored, as there is one cluster.
fn arguments(line: &str) -> BTreeSet<String> {
    let words: Vec<&str> = line.split_whitespace().filter(|word| !["$", "\\"].contains(word)).collect();
    ordering::set(words.join(" ").split(" --").filter(|part| !part.starts_with("bootstrap-server")).map(str::to_owned))
}
