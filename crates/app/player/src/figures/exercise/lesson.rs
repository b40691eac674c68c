//! Builds a lesson with one step for each section of an exercise. The step texts are not copied to the lesson.
//! An exercise is a figure with steps, questions or goals. Each of these is one section of the exercise.

use course::{Act, Goal, Lesson, Prediction, Question, Step, StepAction};
use figure::exercise::{Exercise, Task};

/// The id of the extra initial step of an exercise that starts with a question.
pub const SCENE: &str = "scene";
const NAME: &str = "figure";

pub fn of(exercise: &Exercise) -> Lesson {
    let mut lesson = Lesson::around(NAME);

    // A question is asked before its step runs, so an opening question needs an earlier step to show the scene.
    let mut steps = Vec::from_iter(has_scene(exercise).then(|| step(SCENE.to_owned(), true)));

    // Each section becomes a step. A question also becomes a prediction with the same id.
    for (index, section) in exercise.sections.iter().enumerate() {
        let id = id_of(index);
        let own = match &section.task {
            Task::Step => step(id, index == 0),
            Task::Ask { choices, answer, .. } => {
                lesson.predictions.push(prediction(id.clone(), choices, *answer));
                Step { ask: Some(id.clone()), ..step(id, false) }
            }
            Task::Goal { solution, hint, .. } => {
                let solution = solution.iter().map(|made| made.id()).collect();
                let task = section.text.clone();
                let hint = hint.clone().unwrap_or_default();
                Step { goal: Some(Goal { task, hint, solution, ..Goal::default() }), ..step(id, true) }
            }
        };
        steps.push(Step { view: Some(section.result.compiled.look.view.to_owned()), ..own });
    }

    // All steps belong to one act, which opens in the view of the first.
    let view = Some(exercise.sections[0].scene.compiled.look.view.to_owned());
    lesson.acts[0] = Act { id: NAME.to_owned(), view, steps, ..lesson.acts[0].clone() };
    lesson.slug = NAME.to_owned();
    lesson.is_own = true;
    lesson
}

/// Returns the id of a section's step. The section's question has the same id.
pub fn id_of(section: usize) -> String {
    format!("step-{}", section + 1)
}

/// Returns the section index of a step, or `None` for the [`SCENE`] step.
pub fn section_of(exercise: &Exercise, step: usize) -> Option<usize> {
    step.checked_sub(usize::from(has_scene(exercise)))
}

fn has_scene(exercise: &Exercise) -> bool {
    matches!(exercise.sections[0].task, Task::Ask { .. })
}

/// Creates a step. Each step has its own simulation run, so earlier steps do not have to be replayed.
fn step(id: String, instant: bool) -> Step {
    Step { id, action: Some(StepAction { instant, reset: true, ..StepAction::default() }), ..Step::default() }
}

fn prediction(id: String, choices: &[String], answer: usize) -> Prediction {
    let compute = Question::Given { choices: choices.to_vec(), answer: choices[answer].clone(), replies: Vec::new() };
    let question = String::new();
    let after = String::new();
    Prediction { id, question, compute, commands: Vec::new(), after, follows: None }
}
