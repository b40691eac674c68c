//! Decides which settings appear in a goal's card, so that each setting has exactly one control.
//! A goal is a task that the learner solves by acting on the simulation. Its card is the panel that presents it.

use course::{Control, Goal, Move};
use picture::{ControlKind, Picture};

use crate::lesson::stage::ActState;
use crate::offered::switch_for;

/// The maximum number of settings in a goal's card, unless the solution and the listed mistakes use more.
pub const SETTINGS_MAX: usize = 4;

/// Returns each setting and value that appears in the goal's solution or in its listed mistakes.
fn switches(goal: &Goal) -> impl Iterator<Item = (&str, &str)> {
    let moves = goal.solution.iter().chain(goal.mistakes.iter().flat_map(|mistake| &mistake.moves));
    moves.filter_map(|written| Move::read(written).setting())
}

/// Removes controls from the end of the list until `most` remain. Settings that the goal refers to are never removed.
pub fn drop_spare_settings(controls: &mut Vec<Control>, most: usize, goal: &Goal) {
    let is_spare = |control: &Control| switches(goal).all(|(name, _)| name != control.setting);
    while controls.len() > most
        && let Some(place) = controls.iter().rposition(is_spare)
    {
        controls.remove(place);
    }
}

/// Moves the picture's switches (controls for settings) into the goal's card if the card already has settings.
/// Otherwise the card might offer only wrong answers. Switches in a teacher's own lesson are not moved, because the
/// lesson's text may refer to them.
pub fn gather_switches(in_card: &mut Vec<Control>, stage: &ActState, goal: &Goal, picture: &Picture) {
    if in_card.is_empty() || stage.lesson().is_own {
        return;
    }
    let can_replace_switch = |control: &Control| {
        let kind = switch_for(picture, &control.setting).map(|switch| &switch.kind);
        let mut values = switches(goal).filter(|(name, _)| *name == control.setting);
        matches!(kind, Some(ControlKind::Segments(_) | ControlKind::Menu(..)))
            && !control.choices.is_empty()
            && values.all(|(_, value)| control.choices.iter().any(|choice| choice.value == value))
    };
    let controls = stage.controls().into_iter();
    *in_card = controls.filter(|control| in_card.contains(control) || can_replace_switch(control)).cloned().collect();
}
