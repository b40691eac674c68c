//! What an exercise shows around its picture. All of it is plain text.

use course::Answer;
use figure::exercise::{Move, Offer, Reason, Task};

use super::{ExerciseLesson, lesson};
use crate::lesson::{GoalPage, GoalState, LessonRunner};
use crate::player::Player;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Card {
    /// Of the step, and of its prediction.
    pub id: String,
    /// From 1.
    pub number: usize,
    pub count: usize,
    pub text: String,
    pub choices: Vec<CardChoice>,
    pub is_asking: bool,
    pub hides_picture: bool,
    pub feedback: Feedback,
    pub goal: Option<GoalState>,
    pub has_hint: bool,
    pub moves: Vec<CardMoves>,
    /// The actions of this try, or of "Show me".
    pub made: Vec<String>,
    pub can_try_again: bool,
    /// The index of each switch's value.
    pub switches: Vec<usize>,
    pub can_switch: bool,
    /// An answer or a move is on its way to its result.
    pub is_pending: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CardChoice {
    pub text: String,
    pub is_chosen: bool,
    /// `None` until the run has shown it.
    pub is_right: Option<bool>,
}

/// The moves of one thing, with their labels.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CardMoves {
    pub subject: String,
    pub moves: Vec<(Move, String)>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Feedback {
    /// Such as "Right."
    pub verdict: &'static str,
    pub is_good: Option<bool>,
    pub detail: String,
}

impl ExerciseLesson {
    /// What to show now.
    pub fn card(&self, runner: &LessonRunner, player: &Player) -> Card {
        let (exercise, page) = (self.exercise(), runner.page(player));
        let is_asking = page.question.is_some();
        let index = lesson::section_of(&exercise, page.number - usize::from(!is_asking)).unwrap_or(0);
        let section = &exercise.sections[index];
        let mut card = Card {
            id: lesson::id_of(index),
            number: index + 1,
            count: exercise.sections.len(),
            text: section.text.clone(),
            is_asking,
            switches: section.choices.clone(),
            can_switch: exercise.figure.points() == 0,
            ..Card::default()
        };
        match (&section.task, &page.goal) {
            (Task::Ask { choices, answer, reason, hides_scene }, _) => {
                card.hides_picture = is_asking && *hides_scene;
                card.ask(runner, choices, *answer, reason);
            }
            (Task::Goal { hint, offers, .. }, Some(goal)) => {
                card.offer(offers, &Vec::from_iter(runner.moves().filter_map(Move::from_id)));
                card.judge(goal, hint.as_deref());
            }
            _ => {}
        }
        if page.has_undone && card.feedback.is_good.is_none() && !card.can_try_again {
            let note = "This continues from the author's solution, which differs from yours.";
            card.feedback.detail = format!("{} {note}", card.feedback.detail).trim_start().to_owned();
        }
        card
    }
}

impl Card {
    /// Whether this is the last step, and its question or goal is no longer open.
    pub fn is_finished(&self) -> bool {
        self.number == self.count && !self.is_asking && self.goal != Some(GoalState::Open)
    }

    fn ask(&mut self, runner: &LessonRunner, choices: &[String], answer: usize, Reason { fact, cause }: &Reason) {
        let (progress, slug) = (runner.progress(), &runner.lesson().slug);
        let (given, is_over) =
            (progress.answered(slug, &self.id), !self.is_asking && progress.is_complete(slug, &self.id));
        self.choices.extend(choices.iter().enumerate().map(|(index, text)| CardChoice {
            text: text.clone(),
            is_chosen: given == Some(&Answer::choice(text)),
            is_right: is_over.then_some(index == answer),
        }));
        self.is_pending = !self.is_asking && !is_over;
        let detail = match cause {
            Some(cause) if self.choices[answer].is_chosen => cause.clone(),
            Some(cause) => format!("{fact} {cause}"),
            None => fact.clone(),
        };
        self.feedback = match given {
            _ if self.is_asking => neutral("", "Choose an answer."),
            _ if !is_over => neutral("", "Watch what happens."),
            None => neutral("", &detail),
            Some(_) if self.choices[answer].is_chosen => Feedback { verdict: "Right.", is_good: Some(true), detail },
            Some(_) => Feedback { verdict: "Not quite.", is_good: Some(false), detail },
        };
    }

    fn offer(&mut self, offers: &[Offer], made: &[Move]) {
        for (index, Offer { subject, label, .. }) in offers.iter().enumerate() {
            let button = (Move::Act(index), label.clone());
            match self.moves.last_mut().filter(|row| row.subject == *subject) {
                Some(row) => row.moves.push(button),
                None => self.moves.push(CardMoves { subject: subject.clone(), moves: vec![button] }),
            }
        }
        let pressed =
            made.iter().filter_map(|made| if let Move::Act(index) = made { offers.get(*index) } else { None });
        self.made = pressed.map(|offer| format!("{}: {}", offer.subject, offer.label)).collect();
        (self.switches, self.can_switch) = (Move::switched(&self.switches, made), true);
        self.can_try_again = !made.is_empty();
    }

    fn judge(&mut self, goal: &GoalPage, hint: Option<&str>) {
        (self.goal, self.has_hint) = (Some(goal.state), hint.is_some() && goal.state == GoalState::Open);
        self.is_pending = goal.state == GoalState::Open && goal.is_pending && self.can_try_again;
        self.feedback = match (goal.state, hint.filter(|_| goal.hint.is_some())) {
            (GoalState::Met, _) => Feedback { is_good: Some(true), ..neutral("Goal met.", "") },
            (GoalState::Showing | GoalState::Shown, _) => neutral("One solution.", ""),
            (_, Some(hint)) => neutral("Hint:", hint),
            _ if self.is_pending => neutral("", "Watch what happens."),
            _ if self.can_try_again && self.moves.is_empty() => neutral("Not solved yet.", "Try another setting."),
            _ if self.can_try_again => neutral("Not solved yet.", "Make another move, or try again."),
            _ if self.moves.is_empty() => neutral("Your turn.", "Change a setting."),
            _ => neutral("Your turn.", "Make your moves with the buttons."),
        };
    }
}

fn neutral(verdict: &'static str, detail: &str) -> Feedback {
    Feedback { verdict, is_good: None, detail: detail.to_owned() }
}
