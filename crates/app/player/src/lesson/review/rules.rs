//! The rules of the shipped course. A teacher's own lesson need not follow them.

use course::{Goal, Index, Lesson, Question, Step};
use picture::Picture;
use views::View;

use crate::lesson::page::Page;
use crate::lesson::runner::LessonRunner;
use crate::offered::switch_for;
use crate::player::Player;

const STEPS_MAX: usize = 8;
/// The first goal is one of this many steps.
const STEPS_UNTIL_GOAL: usize = 3;

const CAPTION_WORDS_MAX: usize = 80;
/// The limit for a goal's situation and hint, for a question, and for a reply. They share a card with controls.
const CARD_TEXT_WORDS_MAX: usize = 45;
/// The limit for a goal's task and for the line that is shown while a step plays.
const LINE_WORDS_MAX: usize = 20;
const CHOICE_WORDS_MAX: usize = 12;

/// Reports a text that has more than `most` words.
fn too_long(what: &str, text: &str, most: usize) -> Option<String> {
    let words = text.split_whitespace().count();
    (words > most).then(|| format!("its {what} has {words} words, and the limit is {most}"))
}

/// The rules that a lesson's file breaks.
pub fn course_flaws(lesson: &Lesson, course: &Index) -> Vec<String> {
    // An incident is the goal of its guided examples.
    let has_incident = course.entry(&lesson.slug).is_some_and(|entry| entry.incident.is_some());
    let rules = [
        (lesson.main_path().count() <= STEPS_MAX, "the main path has more than eight steps"),
        (
            has_incident || lesson.main_path().take(STEPS_UNTIL_GOAL).any(|step| step.goal.is_some()),
            "there is no goal by the third step",
        ),
        (lesson.practice.is_some(), "the lesson names no practice item"),
    ];
    let mut flaws: Vec<String> = rules.iter().filter(|(holds, _)| !holds).map(|(_, flaw)| (*flaw).to_owned()).collect();

    // The remaining rules apply to each step, so their flaws start with the step's id.
    for act in &lesson.acts {
        for step in &act.steps {
            let mut found = question_flaws(lesson, step);
            found.extend(step.goal.iter().flat_map(goal_flaws));
            let view = step.view.as_ref().or(act.view.as_ref()).and_then(|id| View::from_id(id));
            let has_layers = view.is_some_and(|view| !view.layers().is_empty());
            if !act.deeper && has_layers && step.layers.is_none() && act.layers.is_none() {
                found.push("it does not choose its layers".to_owned());
            }
            flaws.extend(found.iter().map(|flaw| format!("{}: {flaw}", step.id)));
        }
    }
    flaws
}

fn question_flaws(lesson: &Lesson, step: &Step) -> Vec<String> {
    let Some(asked) = step.ask.as_ref().and_then(|id| lesson.prediction(id)) else { return Vec::new() };
    match &asked.compute {
        Question::Given { choices, replies, .. }
            if choices.len() <= 4 && !replies.is_empty() && asked.follows.is_some() =>
        {
            let choices = choices.iter().filter_map(|choice| too_long("choice", choice, CHOICE_WORDS_MAX));
            let replies = replies.iter().filter_map(|reply| too_long("reply", reply, CARD_TEXT_WORDS_MAX));
            choices.chain(replies).chain(too_long("question", &asked.question, CARD_TEXT_WORDS_MAX)).collect()
        }
        _ => vec!["its question needs a `follows` field and two to four choices, each with a reply".to_owned()],
    }
}

fn goal_flaws(goal: &Goal) -> Vec<String> {
    let replies = goal.mistakes.iter().map(|mistake| ("reply", &mistake.reply));
    let texts = [("goal text", &goal.text), ("hint", &goal.hint)].into_iter().chain(replies);
    let mut flaws: Vec<String> = texts.filter_map(|(what, text)| too_long(what, text, CARD_TEXT_WORDS_MAX)).collect();
    flaws.extend(too_long("task", &goal.task, LINE_WORDS_MAX));
    for check in goal.checks.iter().filter(|check| !check.after.is_empty() || check.wait.is_some()) {
        flaws.push(format!("the check \"{}\" is decided by a run that the learner does not see", check.text));
    }
    if goal.hint.is_empty() || goal.mistakes.iter().all(|mistake| mistake.moves.is_empty()) {
        flaws.push("its goal needs a hint, and a mistake with moves".to_owned());
    }
    flaws
}

/// The rules that a step breaks at its end.
pub(super) fn page_flaws(runner: &LessonRunner, page: &Page, has_played: bool) -> Vec<String> {
    let mut flaws = Vec::from_iter(too_long("caption", &page.text, CAPTION_WORDS_MAX));
    flaws.extend(too_long("watch line", &runner.text.bound.watch.text, LINE_WORDS_MAX));
    flaws.extend(page.next.iter().filter(|label| label.contains('{')).map(|label| format!("its button is {label:?}")));
    if has_played && page.goal.is_none() && runner.text.bound.watch.text.is_empty() {
        flaws.push("it plays without a watch line".to_owned());
    }
    if page.configs.len() < runner.stage.listed_configs().len() {
        flaws.push(format!("of its configs, only {:?} have a value", page.configs));
    }
    flaws
}

/// Each setting has one control: in the goal's card, in the settings panel or in the picture.
pub(super) fn repeated_controls(runner: &LessonRunner, player: &Player, picture: &Picture) -> Vec<String> {
    let in_card = runner.goal.iter().flat_map(|goal| &goal.page().settings);
    let beside: Vec<_> = in_card.chain(runner.panel_controls(player)).collect();
    let mut flaws = Vec::new();
    for (place, control) in beside.iter().enumerate() {
        let is_drawn = switch_for(picture, &control.setting).is_some();
        let has_twin = beside[..place].iter().any(|it| it.setting == control.setting || it.label == control.label);
        if has_twin || (is_drawn && runner.is_in_card(&control.setting)) {
            flaws.push(format!("the setting \"{}\" has more than one control", control.label));
        }
    }
    flaws
}
