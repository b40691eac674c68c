//! The rules for a lesson that its types cannot express.

use std::collections::BTreeSet;

use engine::InputError;

use super::{Lesson, Step, StepQuestion};
use crate::goal::Goal;
use crate::settings::Settings;
use crate::suggest;

/// Steps in one lesson.
const STEPS_MAX: usize = 200;
/// Bytes in a heading, a caption or a button's label.
const TEXT_BYTES_MAX: usize = 10_000;
/// Moves, checks or mistakes in one goal.
const MOVES_MAX: usize = 20;
/// Choices in one question.
const CHOICES_MAX: usize = 12;

fn invalid(path: String, message: impl Into<String>, hint: impl Into<String>) -> InputError {
    InputError::new("lesson.invalid", message).at(path).hint(hint)
}

/// The first broken rule.
pub(super) fn lesson(lesson: &Lesson) -> Result<(), InputError> {
    if lesson.acts.is_empty() {
        return Err(invalid("act".to_owned(), "The lesson has no acts.", "Add at least one [[act]]."));
    }
    let (mut acts, mut steps) = (BTreeSet::new(), BTreeSet::new());
    for (number, act) in lesson.acts.iter().enumerate() {
        let path = format!("act[{number}]");
        for (field, value) in [("id", &act.id), ("scenario", &act.scenario)] {
            if value.is_empty() {
                return Err(invalid(path, format!("The field \"{field}\" is missing."), "Add it to this act."));
            }
        }
        if !acts.insert(&act.id) {
            return Err(invalid(path, format!("Two acts have the id \"{}\".", act.id), "Rename one of them."));
        }
        for (place, one) in act.steps.iter().enumerate() {
            let path = format!("{path}.step[{place}]");
            if let Some(id) = one.ids().find(|id| !steps.insert(*id)) {
                return Err(invalid(path, format!("Two steps have the id \"{id}\"."), "Rename one of them."));
            }
            if steps.len() > STEPS_MAX {
                return Err(invalid(
                    path,
                    format!("A lesson can have at most {STEPS_MAX} steps."),
                    "Split the lesson.",
                ));
            }
            step(lesson, one, path)?;
        }
    }
    for (number, control) in lesson.controls.iter().enumerate() {
        if lesson.controls[..number].iter().any(|other| other.setting == control.setting) {
            let message = format!("Two controls have the setting \"{}\".", control.setting);
            return Err(invalid(format!("control[{number}]"), message, "Remove one of them."));
        }
        for choice in &control.choices {
            let path = format!("control[{number}].choices");
            Settings::default().set(&control.setting, &choice.value).map_err(|error| error.at(path))?;
        }
    }
    let mut predictions = BTreeSet::new();
    for (number, one) in lesson.predictions.iter().enumerate() {
        if !predictions.insert(&one.id) {
            let message = format!("Two predictions have the id \"{}\".", one.id);
            return Err(invalid(format!("prediction[{number}]"), message, "Rename one of them."));
        }
    }
    Ok(())
}

fn step(lesson: &Lesson, step: &Step, path: String) -> Result<(), InputError> {
    if step.id.is_empty() {
        return Err(invalid(path, "The field \"id\" is missing.", "Add it to this step."));
    }
    let mut texts = step
        .heading
        .iter()
        .chain([&step.caption, &step.watch])
        .chain(step.goal.iter().flat_map(|goal| goal.prose().chain([&goal.task])))
        .chain(step.action.iter().map(|action| &action.label));
    if texts.any(|text| text.len() > TEXT_BYTES_MAX) {
        let message = format!("One of this step's texts is longer than {TEXT_BYTES_MAX} bytes.");
        return Err(invalid(path, message, "Split it into several steps."));
    }
    if let Some(ask) = step.ask.as_ref().filter(|ask| lesson.prediction(ask).is_none()) {
        let hint = match lesson.predictions.as_slice() {
            [] => "Add a [[prediction]] with that id, or give the step a question instead.".to_owned(),
            known => suggest::hint(ask, known.iter().map(|prediction| prediction.id.as_str())),
        };
        return Err(invalid(format!("{path}.ask"), format!("There is no prediction \"{ask}\"."), hint));
    }
    step.goal.iter().try_for_each(|written| goal(written, format!("{path}.goal")))?;
    if step.goal.as_ref().is_some_and(|goal| goal.board.is_some()) && step.action.as_ref().is_some_and(|it| !it.instant)
    {
        return Err(invalid(
            format!("{path}.action"),
            "If a step's goal has a \"board\" field, the step's action cannot be animated.",
            "Add instant = true.",
        ));
    }
    let id = question_id(step).unwrap_or(&step.id);
    let steps = lesson.acts.iter().flat_map(|act| &act.steps);
    match &step.question {
        Some(_) if step.ask.is_some() => {
            Err(invalid(path, "A step cannot have both \"ask\" and \"question\".", "Remove one of the two."))
        }
        Some(_)
            if lesson.prediction(id).is_some()
                || steps.filter(|other| other.id != step.id).any(|other| question_id(other) == Some(id)) =>
        {
            let message = format!("This step has a question, but a prediction already uses the step's id \"{id}\".");
            Err(invalid(path, message, "Rename one of them."))
        }
        Some(asked) => question(asked, &path),
        None => Ok(()),
    }
}

fn question_id(step: &Step) -> Option<&String> {
    Some(step.question.as_ref()?.id.as_ref().unwrap_or(&step.id))
}

fn goal(goal: &Goal, path: String) -> Result<(), InputError> {
    goal.board.iter().try_for_each(|board| board.validate(&format!("{path}.board")))?;
    let has_empty_check = goal.checks.iter().any(|check| check.needs.is_empty() && check.done.is_none());
    if has_empty_check
        || (goal.needs.is_empty() && goal.done.is_none() && goal.checks.is_empty() && goal.slider.is_none())
    {
        let hint = "Add, for example, needs = { \"audit/lost\" = \">0\" }.";
        return Err(invalid(path, "The goal or one of its checks does not say when it is met.", hint));
    }
    if goal.solution.is_empty() {
        return Err(invalid(path + ".solution", "The solution is empty.", "List the moves that meet the goal."));
    }
    if let Some(slider) = &goal.slider {
        let wrong = goal.mistakes.iter().flat_map(|mistake| &mistake.moves);
        slider.validate(&Vec::from_iter(goal.solution.iter().chain(wrong)), &format!("{path}.slider"))?;
    }
    let lengths = goal.mistakes.iter().map(|mistake| mistake.moves.len());
    if lengths.chain([goal.solution.len(), goal.checks.len(), goal.mistakes.len()]).any(|length| length > MOVES_MAX) {
        let message = format!("A goal can have at most {MOVES_MAX} moves, checks and mistakes.");
        return Err(invalid(path, message, "Split it into several steps."));
    }
    Ok(())
}

fn question(question: &StepQuestion, step: &str) -> Result<(), InputError> {
    let StepQuestion { choices, answer, replies, .. } = question;
    let path = format!("{step}.question.choices");
    if !(2..=CHOICES_MAX).contains(&choices.len()) {
        let message = format!("A question must have 2 to {CHOICES_MAX} choices.");
        return Err(invalid(path, message, "Write them as choices = [\"Yes\", \"No\"]."));
    }
    if (0..choices.len()).any(|place| choices[place].trim().is_empty() || choices[..place].contains(&choices[place])) {
        return Err(invalid(path, "A choice is empty or listed twice.", "Give each choice its own text."));
    }
    if !replies.is_empty() && replies.len() != choices.len() {
        let message = format!("The question has {} choices and {} replies.", choices.len(), replies.len());
        return Err(invalid(format!("{step}.question.replies"), message, "Write one reply for each choice."));
    }
    if !choices.contains(answer) {
        let hint = suggest::hint(answer, choices.iter().map(String::as_str));
        let message = format!("The answer \"{answer}\" is not one of the choices.");
        return Err(invalid(format!("{step}.question.answer"), message, hint));
    }
    Ok(())
}
