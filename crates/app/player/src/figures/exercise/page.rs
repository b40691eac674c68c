//! The text, choices and feedback that an exercise shows around its picture. All strings are plain text.
//! An exercise is a figure with steps, questions or goals. Each of these is one section of the exercise.

use course::Answer;
use figure::exercise::{Move, Offer, Reason, Task};
use messages::tr;

use super::{ExerciseLesson, lesson};
use crate::lesson::{GoalButton, GoalPage, GoalState, LessonRunner};
use crate::player::Player;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct ExercisePage {
    /// The id of the step, which is also the id of its question.
    pub id: String,
    /// The step number, counted from 1.
    pub number: usize,
    pub count: usize,
    pub text: String,
    /// The text below the picture. The caption of a question or a goal appears with its answer.
    pub caption: Option<String>,
    /// The notes whose target is not drawn. It is empty while a question or a goal is open, as they may give it away.
    pub notes_left_out: Vec<figure::Note>,
    pub choices: Vec<AnswerChoice>,
    pub is_asking: bool,
    pub hides_picture: bool,
    /// The lines to show in place of a hidden picture, such as the hash of a key.
    pub clues: Vec<String>,
    pub feedback: Feedback,
    pub goal: Option<GoalPage>,
    /// For each switch (an option with several values), the index of the selected value.
    pub switches: Vec<usize>,
    pub can_switch: bool,
    /// Whether the result of an answer or action is still being played.
    pub is_pending: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnswerChoice {
    /// The choice as the author wrote it, which is stored as the learner's answer.
    pub text: String,
    /// The text on its button, in the current language.
    pub label: String,
    pub is_chosen: bool,
    /// Whether this choice is correct. `None` until the simulation has shown the answer.
    pub is_right: Option<bool>,
}

/// The feedback on the learner's answer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Feedback {
    /// A short verdict, such as "Right."
    pub verdict: &'static str,
    pub is_good: Option<bool>,
    pub detail: String,
}

impl ExerciseLesson {
    /// Returns the content to show for the current step.
    pub fn page(&self, runner: &LessonRunner, player: &Player) -> ExercisePage {
        let exercise = self.exercise();
        let page = runner.page(player);

        // Find the current section. Page numbers start at 1, and an open question belongs to the next step.
        let is_asking = page.question.is_some();
        let step = page.number - usize::from(!is_asking);
        let index = lesson::section_of(&exercise, step).unwrap_or(0);
        let section = &exercise.sections[index];
        let mut shown = ExercisePage {
            id: lesson::id_of(index),
            number: index + 1,
            count: exercise.sections.len(),
            text: section.text.clone(),
            is_asking,
            switches: section.choices.clone(),
            can_switch: exercise.figure.points() == 0,
            ..ExercisePage::default()
        };

        // A question adds its choices and clues, and a goal adds its buttons.
        match (&section.task, &page.goal) {
            (Task::Ask { choices, answer, reason, replies, clues, hides_scene, .. }, _) => {
                shown.hides_picture = is_asking && *hides_scene;
                let labeled = Vec::from_iter(choices.iter().zip(section.task.choice_labels()));
                shown.ask(runner, &labeled, *answer, |chosen| explanation(reason, replies, chosen, *answer));
                if shown.hides_picture {
                    shown.clues.clone_from(clues);
                } else if is_asking && !clues.is_empty() {
                    shown.feedback.detail = clues.join(" ");
                }
            }
            (Task::Goal { offers, .. }, Some(goal)) => {
                let made = Vec::from_iter(runner.moves().filter_map(Move::from_id));
                shown.offer(goal.clone(), offers, &made);
            }
            _ => {}
        }

        shown.caption = exercise.figure.caption_in((!shown.is_open()).then_some(index)).map(str::to_owned);

        if !shown.is_open() {
            shown.notes_left_out.clone_from(&self.notes_left_out[index]);
        }

        // Explain why the learner's changes are gone, until there is a verdict or the learner acts again.
        if page.has_undone && shown.feedback.is_good.is_none() && runner.moves().next().is_none() {
            let note = tr!("This step continues from the author's solution, which differs from yours.");
            shown.feedback.detail = format!("{} {note}", shown.feedback.detail).trim_start().to_owned();
        }
        shown
    }
}

impl ExercisePage {
    /// Whether this is the last step and the learner has finished its question or goal.
    pub fn is_finished(&self) -> bool {
        self.number == self.count && !self.is_asking && self.goal_state() != Some(GoalState::Open)
    }

    /// Whether the step has a question or a goal that is not solved yet.
    pub fn is_open(&self) -> bool {
        self.is_asking || matches!(self.goal_state(), Some(GoalState::Open | GoalState::Showing))
    }

    pub fn goal_state(&self) -> Option<GoalState> {
        self.goal.as_ref().map(|goal| goal.state)
    }

    /// Adds the choices and the feedback. `explain` receives the index of the learner's choice, if there is one.
    fn ask(
        &mut self,
        runner: &LessonRunner,
        choices: &[(&String, &str)],
        answer: usize,
        explain: impl Fn(Option<usize>) -> String,
    ) {
        let progress = runner.progress();
        let slug = &runner.lesson().slug;
        let given = progress.answered(slug, &self.id);
        let is_over = !self.is_asking && progress.is_complete(slug, &self.id);

        // The correct choice is revealed only after the simulation has shown the result.
        self.choices.extend(choices.iter().enumerate().map(|(index, &(text, label))| AnswerChoice {
            text: text.clone(),
            label: label.to_owned(),
            is_chosen: given == Some(&Answer::choice(text)),
            is_right: is_over.then_some(index == answer),
        }));
        self.is_pending = !self.is_asking && !is_over;

        // The verdict also waits for the result. A learner who gave no answer sees only the explanation.
        let chosen = self.choices.iter().position(|choice| choice.is_chosen);
        let detail = explain(chosen);
        self.feedback = match given {
            _ if self.is_asking => neutral(tr!("Choose an answer.")),
            _ if !is_over => neutral(tr!("Watch what happens.")),
            None => neutral(&detail),
            Some(_) if self.choices[answer].is_chosen => {
                Feedback { verdict: tr!("Right."), is_good: Some(true), detail }
            }
            Some(_) => Feedback { verdict: tr!("Not quite."), is_good: Some(false), detail },
        };
    }

    /// Adds a button to the goal's card for each action that the exercise offers.
    fn offer(&mut self, mut goal: GoalPage, offers: &[Offer], made: &[Move]) {
        let is_open = goal.state == GoalState::Open;
        for (index, Offer { subject, label, .. }) in offers.iter().enumerate() {
            let button = GoalButton::new(&Move::Act(index).id(), label, subject);
            goal.buttons.row.push(GoalButton { is_possible: is_open, ..button });
        }
        goal.buttons.is_complete = true;
        let pressed =
            made.iter().filter_map(|made| if let Move::Act(index) = made { offers.get(*index) } else { None });
        goal.shown = pressed.map(|offer| format!("{}: {}", offer.subject, offer.label)).collect();
        self.switches = Move::switched(&self.switches, made);
        self.can_switch = true;
        self.is_pending = is_open && goal.is_pending && !made.is_empty();
        self.goal = Some(goal);
    }
}

/// Returns the text after the verdict: the author's reply to the choice, or else the reason for the right answer.
fn explanation(Reason { fact, cause }: &Reason, replies: &[String], chosen: Option<usize>, answer: usize) -> String {
    let is_right = chosen == Some(answer);
    match (chosen.and_then(|chosen| replies.get(chosen)), cause) {
        (Some(reply), _) if is_right || !reply.is_empty() => reply.clone(),
        (_, Some(cause)) if is_right => cause.clone(),
        (_, Some(cause)) => format!("{fact} {cause}"),
        (_, None) => fact.clone(),
    }
}

fn neutral(detail: &str) -> Feedback {
    Feedback { detail: detail.to_owned(), ..Feedback::default() }
}
