//! Checks that the move ids in a lesson file have known verbs. Their values and targets depend on the picture, so
//! only playing a step can check those.

use course::{Act, Move};
use engine::InputError;
use picture::MoveId;
use views::Press;

/// The path of the error is relative to the act.
pub(super) fn check_act(act: &Act) -> Result<(), InputError> {
    check_buttons(act.buttons.as_deref()).map_err(|error| error.at("buttons"))?;
    for (place, step) in act.steps.iter().enumerate() {
        let in_field = |field: &str, error: InputError| error.at(format!("step[{place}].{field}"));
        check_buttons(step.buttons.as_deref()).map_err(|error| in_field("buttons", error))?;
        if let Some(action) = &step.action {
            check_moves(&action.by_hand).map_err(|error| in_field("action.by_hand", error))?;
            check_moves(action.press.as_slice()).map_err(|error| in_field("action.press", error))?;
        }
        let Some(goal) = &step.goal else { continue };
        check_moves(&goal.solution).map_err(|error| in_field("goal.solution", error))?;
        for (number, mistake) in goal.mistakes.iter().enumerate() {
            check_moves(&mistake.moves).map_err(|error| in_field(&format!("goal.mistake[{number}].moves"), error))?;
        }
    }
    Ok(())
}

fn check_buttons(ids: Option<&[String]>) -> Result<(), InputError> {
    ids.unwrap_or_default().iter().try_for_each(|id| check_id(id))
}

/// Settings, command lines and `wait` are not move ids.
fn check_moves(moves: &[String]) -> Result<(), InputError> {
    moves.iter().try_for_each(|written| if let Move::Press(id) = Move::read(written) { check_id(id) } else { Ok(()) })
}

fn check_id(id: &str) -> Result<(), InputError> {
    let verb = MoveId::verb_in(id);
    if Press::verbs().any(|known| known == verb) {
        return Ok(());
    }
    let verbs = Vec::from_iter(Press::verbs()).join(", ");
    let hint =
        format!("Write an id such as \"kill@broker:2\", not a button's label. An id starts with one of: {verbs}.");
    Err(InputError::new("lesson.step", format!("\"{id}\" is not a move id.")).hint(hint))
}
